package dev.usher.text;

import java.util.regex.Pattern;

/** Compares the numbers that another system has given to its customers. */
public final class CustomerNumbers {
  private static final int MAX_LENGTH = 40;

  /** A whole number as a spreadsheet may format it: 10442, 10.442 or 10442.00. */
  private static final Pattern WHOLE =
      Pattern.compile("'?(\\d+|\\d{1,3}(?:[.,'’ ]\\d{3})+)(?:[.,]00?)?");

  private static final Pattern NO_DIGIT = Pattern.compile("^[0\\D]+|\\D");

  /** A rounded number such as 4.1E+11, or an error, which many lines would share. */
  private static final Pattern SPOILT =
      Pattern.compile("(?i)\\d([.,]\\d+)?E\\+\\d+|#.*[!?]|nan|-?inf");

  private static final Pattern PLACEHOLDER = Pattern.compile("null|n/a|[-–?]+|#(n/a|nv)");

  private CustomerNumbers() {}

  /** False for a number that is too long or garbled, or that a spreadsheet has spoilt. */
  public static boolean isValid(String number) {
    try {
      return number.length() <= MAX_LENGTH
          && key(number).length() <= MAX_LENGTH
          && !SPOILT.matcher(Names.readOptional(number)).matches();
    } catch (InvalidTextException garbled) {
      return false;
    }
  }

  /**
   * Returns a text that is equal for all spellings of one number: case, leading zeros and a
   * spreadsheet's format do not matter. It is empty for 0 and for placeholders such as "n/a". The
   * directory stores these keys, so the rule must not change.
   */
  public static String key(String number) {
    var key = Names.key(number);
    var whole = WHOLE.matcher(key);
    if (whole.matches()) {
      return NO_DIGIT.matcher(whole.group(1)).replaceAll("");
    }
    return PLACEHOLDER.matcher(key).matches() ? "" : key;
  }
}
