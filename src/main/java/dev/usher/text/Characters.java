package dev.usher.text;

import java.text.Normalizer;

/** Unicode's white space, control characters and normal forms. Every method takes linear time. */
public final class Characters {
  /** The limit of Unicode's stream-safe format (UAX 15). Sorting a longer run is quadratic. */
  static final int MAX_MARKS_IN_A_ROW = 30;

  private static final int MAX_QUOTED_LENGTH = 80;

  private Characters() {}

  /** Removes white space from both ends, also no-break and zero-width spaces and a BOM. */
  public static String trim(String text) {
    int begin = 0;
    int end = text.length();
    while (begin < end && isBlank(text.charAt(begin))) {
      begin++;
    }
    while (end > begin && isBlank(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(begin, end);
  }

  /** Trims, removes invisible characters, and makes each run of white space one space. */
  public static String singleSpaced(String text) {
    var result = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isSpace(c)) {
        if (!result.isEmpty() && result.charAt(result.length() - 1) != ' ') {
          result.append(' ');
        }
      } else if (!isInvisible(c) && !isBidiControl(c)) {
        result.append(c);
      }
    }
    return trim(result.toString());
  }

  /** The normal form; the text itself if it has more than 30 combining marks in a row. */
  public static String normalize(String text, Normalizer.Form form) {
    return hasTooManyMarks(text) ? text : Normalizer.normalize(text, form);
  }

  /** Replaces each control character, line break and bidi override by a space. Never fails. */
  public static String printable(String text) {
    var result = new StringBuilder(text.length());
    text.codePoints().forEach(c -> result.appendCodePoint(isControl(c) ? ' ' : c));
    return result.toString();
  }

  /** Input for an error message: in single quotes, printable, and cut after 80 characters. */
  public static String quote(String text) {
    var shown =
        text.codePointCount(0, text.length()) > MAX_QUOTED_LENGTH
            ? text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED_LENGTH)) + "…"
            : text;
    return "'" + printable(shown) + "'";
  }

  /** C0 and C1 controls, line and paragraph separators, and bidi overrides and isolates. */
  public static boolean isControl(int c) {
    return Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || isBidiControl(c);
  }

  static boolean isSpace(int c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x85;
  }

  static boolean isBlank(int c) {
    return isSpace(c) || isInvisible(c);
  }

  /** Zero-width characters, direction marks, the soft hyphen and fillers that show nothing. */
  private static boolean isInvisible(int c) {
    return (c >= 0x200B && c <= 0x200F)
        || switch (c) {
          case 0xAD, 0x61C, 0x180E, 0x2060, 0x2800, 0x3164, 0xFEFF, 0xFFA0 -> true;
          default -> false;
        };
  }

  private static boolean isBidiControl(int c) {
    return (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
  }

  static boolean isMark(int c) {
    int type = Character.getType(c);
    return type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || type == Character.ENCLOSING_MARK;
  }

  static boolean hasTooManyMarks(String text) {
    int run = 0;
    for (int i = 0; i < text.length() && run <= MAX_MARKS_IN_A_ROW; ) {
      int c = text.codePointAt(i);
      // The half-width voicing marks are letters that decompose to marks.
      run = isMark(c) || c == 0xFF9E || c == 0xFF9F ? run + 1 : 0;
      i += Character.charCount(c);
    }
    return run > MAX_MARKS_IN_A_ROW;
  }

  /** Replaces the decimal digits of every script by 0 to 9. */
  static String asciiDigits(String text) {
    var result = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            c -> result.appendCodePoint(Character.isDigit(c) ? '0' + Character.digit(c, 10) : c));
    return result.toString();
  }
}
