package dev.usher.chat.language;

import com.google.common.base.CharMatcher;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Splits a message into tokens with their offsets. */
public final class Tokenizer {
  /**
   * A word, number or mark.
   *
   * @param text normalized: lower case, no accents, plain apostrophes
   * @param begin offset in the message, in UTF-16 units
   * @param end exclusive
   */
  public record Token(String text, int begin, int end) {
    /** A hyphen, slash, colon, point or comma between words or digits, or a currency sign. */
    public boolean isMark() {
      return text.length() == 1 && !Character.isLetterOrDigit(text.charAt(0));
    }
  }

  private static final String DIAERESIS = "\u0308";

  private Tokenizer() {}

  public static List<Token> tokens(String message) {
    var tokens = new ArrayList<Token>();
    int at = 0;
    while (at < message.length()) {
      int end = endOfWord(message, at);
      if (end > at) {
        tokens.add(new Token(spelling(message.substring(at, end)), at, end));
        at = end;
      } else {
        if (isJoiningMark(message, at) || isCurrencySign(message, at)) {
          tokens.add(new Token(mark(message.charAt(at)), at, at + 1));
        }
        at++;
      }
    }
    return tokens;
  }

  /** The words of a phrase, without marks. */
  public static List<String> words(String phrase) {
    return tokens(phrase).stream().filter(token -> !token.isMark()).map(Token::text).toList();
  }

  /**
   * The ways to spell a name: with umlauts as two letters ("Muenchen"), as Germans do, and without
   * the dots ("Munchen"). Only one when the name has no umlaut.
   */
  public static List<List<String>> spellings(String name) {
    var german = words(name);
    var plain = words(Normalizer.normalize(name, Normalizer.Form.NFD).replace(DIAERESIS, ""));
    return german.equals(plain) ? List.of(german) : List.of(german, plain);
  }

  private static int endOfWord(String message, int begin) {
    int at = begin;
    while (at < message.length()) {
      int codePoint = message.codePointAt(at);
      boolean inside = Character.isLetterOrDigit(codePoint) || isCombining(codePoint);
      boolean apostrophe = at > begin && isApostrophe(codePoint) && wordAt(message, at + 1);
      if (!inside && !apostrophe) {
        break;
      }
      at += Character.charCount(codePoint);
    }
    return at;
  }

  /** Points and commas count only between digits: "3.12.2026", "1.234,50". */
  private static boolean isJoiningMark(String message, int at) {
    return switch (mark(message.charAt(at))) {
      case "-", "/", ":" ->
          at > 0
              && Character.isLetterOrDigit(message.codePointBefore(at))
              && wordAt(message, at + 1);
      case ".", "," -> digitAt(message, at - 1) && digitAt(message, at + 1);
      default -> false;
    };
  }

  private static boolean isCurrencySign(String message, int at) {
    return Character.getType(message.charAt(at)) == Character.CURRENCY_SYMBOL
        && (digitAt(message, at + 1) || digitAt(message, at - 1) || digitBeforeBlank(message, at));
  }

  /** "50 €". */
  private static boolean digitBeforeBlank(String message, int at) {
    return at > 1 && Character.isWhitespace(message.charAt(at - 1)) && digitAt(message, at - 2);
  }

  private static boolean digitAt(String message, int at) {
    return at >= 0 && at < message.length() && Character.isDigit(message.charAt(at));
  }

  private static boolean wordAt(String message, int at) {
    return at < message.length() && Character.isLetterOrDigit(message.codePointAt(at));
  }

  private static String mark(char c) {
    return switch (c) {
      case '-', '\u2010', '\u2011', '\u2013' -> "-";
      case '/', ':', '.', ',' -> String.valueOf(c);
      default -> Character.getType(c) == Character.CURRENCY_SYMBOL ? String.valueOf(c) : "";
    };
  }

  private static boolean isApostrophe(int codePoint) {
    return codePoint == '\'' || codePoint == '\u2019' || codePoint == '\u02bc';
  }

  private static boolean isCombining(int codePoint) {
    return Character.getType(codePoint) == Character.NON_SPACING_MARK;
  }

  /** A German umlaut becomes two letters ("fuer"); other accents, as in "Zoë", are dropped. */
  private static String spelling(String word) {
    if (CharMatcher.ascii().matchesAllOf(word)) {
      return word.toLowerCase(Locale.ROOT);
    }
    return Normalizer.normalize(word, Normalizer.Form.NFKD)
        .toLowerCase(Locale.ROOT)
        .replaceAll("(?<=[aou])" + DIAERESIS, "e")
        .replaceAll("\\p{Mn}", "")
        .replaceAll("[\u2019\u02bc]", "'")
        .replace("ß", "ss");
  }
}
