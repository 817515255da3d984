package dev.usher.replica.statemachine;

import com.google.protobuf.MessageLite;
import java.util.HexFormat;

/**
 * The etag (AIP-154) of a row that stores no revision: a hash of what an edit can change. Commands
 * carry it and the log compares it, so the etag of a given row must never change.
 */
public final class ContentEtag {
  public static final int LENGTH = 16;

  private ContentEtag() {}

  public static String of(MessageLite editable) {
    return HexFormat.of()
        .formatHex(new StateDigest().add(editable).finish().unsafeArray(), 0, LENGTH / 2);
  }

  /** An empty etag matches anything. */
  public static boolean isStale(String given, String current) {
    return !given.isEmpty() && !given.equals(current);
  }

  /** The message of ETAG_MISMATCH. */
  public static String mismatch(String subject) {
    return subject + " has changed since it was read; read it again.";
  }
}
