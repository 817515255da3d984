package dev.usher.raft.log;

import java.io.IOException;
import java.nio.file.Path;

/** A file was written by a newer version of this program. */
public final class UnsupportedFormatException extends IOException {
  private static final long serialVersionUID = 1;

  public UnsupportedFormatException(Path file, int found, int supported) {
    super(
        file
            + (found > supported ? " was written by a newer release: it" : "")
            + " has format version "
            + found
            + ", but this program supports only up to "
            + supported
            + ": start the version that wrote the file, or a newer one");
  }
}
