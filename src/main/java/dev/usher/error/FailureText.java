package dev.usher.error;

import java.net.ConnectException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Words an exception for an operator. */
public final class FailureText {
  private FailureText() {}

  /**
   * Returns a phrase such as "no permission for /etc/usher". The JDK's own messages for files and
   * connections are often only a path, or missing. An unchecked wrapper gives its cause's text.
   */
  public static String describe(Exception failure) {
    return switch (failure) {
      case AccessDeniedException denied -> "no permission for " + denied.getFile();
      case NoSuchFileException missing -> "there is no " + missing.getFile();
      case ConnectException refused -> "no connection";
      case RuntimeException wrapper when wrapper.getCause() instanceof Exception cause ->
          describe(cause);
      default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    };
  }
}
