package dev.usher.text;

/** Tells a telephone number from words such as "ex-directory". */
public final class TelephoneNumbers {
  public static final int MIN_DIGITS = 3;

  private TelephoneNumbers() {}

  public static boolean isNumber(String text) {
    return text.codePoints().filter(Character::isDigit).count() >= MIN_DIGITS;
  }

  /** Whether the text is neither empty nor a number. */
  public static boolean isWords(String text) {
    return !text.isEmpty() && !isNumber(text);
  }
}
