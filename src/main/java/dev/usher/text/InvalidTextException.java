package dev.usher.text;

import dev.usher.error.ViolationCode;

/** Input that cannot be read, or that has two meanings. The message is for whoever typed it. */
public final class InvalidTextException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final ViolationCode code;

  public InvalidTextException(String message) {
    this(message, ViolationCode.INVALID);
  }

  /**
   * @param code one without limits
   */
  public InvalidTextException(String message, ViolationCode code) {
    super(message);
    this.code = code;
  }

  public ViolationCode code() {
    return code;
  }
}
