package dev.usher.text;

/** Input that cannot be read, or that has two meanings. The message is for whoever typed it. */
public final class InvalidTextException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  public InvalidTextException(String message) {
    super(message);
  }
}
