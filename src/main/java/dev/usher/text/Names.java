package dev.usher.text;

import static java.util.Map.entry;

import dev.usher.error.ViolationCode;
import java.text.Normalizer.Form;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads and compares names and other texts that people give to things. The message of a refusal
 * follows the name of a field: "must not be empty".
 */
public final class Names {
  private static final int MAX_LISTED = 20;

  /** Latin letters that Unicode does not decompose. */
  private static final Map<Character, String> PLAIN_LETTERS =
      Map.ofEntries(
          entry('æ', "ae"),
          entry('œ', "oe"),
          entry('ø', "o"),
          entry('đ', "d"),
          entry('ð', "d"),
          entry('þ', "th"),
          entry('ł', "l"),
          entry('ħ', "h"));

  private Names() {}

  /**
   * One line, trimmed and in NFC.
   *
   * @throws InvalidTextException if it is empty, or as {@link #readOptional}
   */
  public static String read(String text) {
    var name = readOptional(text);
    if (name.isEmpty()) {
      throw new InvalidTextException("must not be empty", ViolationCode.REQUIRED);
    }
    return name;
  }

  /**
   * One line, trimmed and in NFC; may be empty.
   *
   * @throws InvalidTextException for a control character, a bidi override or garbled text
   */
  public static String readOptional(String text) {
    return checked(Characters.trim(text), false);
  }

  /** Like {@link #readOptional}, but tabs and line breaks are allowed. Lines end with LF. */
  public static String readLines(String text) {
    var lines = text.replace("\r\n", "\n").replaceAll("[\\r\\x0B\\x85\\x{2028}\\x{2029}]", "\n");
    return checked(Characters.trim(lines), true);
  }

  /**
   * Like {@link #readLines}, for a long text: a page break ends a line, other controls are dropped
   * unless they begin an escape sequence, and a refusal names its line.
   */
  public static String readDocument(String text) {
    var lines = text.split("\\R", -1);
    for (int i = 0; i < lines.length; i++) {
      var kept = new StringBuilder();
      lines[i]
          .codePoints()
          .filter(c -> c == '\t' || c == '\u001b' || !Characters.isControl(c))
          .forEach(kept::appendCodePoint);
      try {
        lines[i] = checked(kept.toString(), true);
      } catch (InvalidTextException e) {
        throw new InvalidTextException(e.getMessage() + " (line " + (i + 1) + ")", e.code());
      }
    }
    return Characters.trim(String.join("\n", lines));
  }

  private static String checked(String text, boolean lines) {
    text.codePoints().filter(c -> !lines || (c != '\n' && c != '\t')).forEach(Names::check);
    if (Characters.hasTooManyMarks(text)) {
      throw new InvalidTextException(
          "must not have more than " + Characters.MAX_MARKS_IN_A_ROW + " accents on one letter");
    }
    return Characters.normalize(text, Form.NFC);
  }

  private static void check(int c) {
    if (c == '\n' || c == '\r') {
      throw new InvalidTextException(
          "must be one line; remove the line break", ViolationCode.LINE_BREAK);
    }
    if (Characters.isControl(c)) {
      throw new InvalidTextException(
          "must not contain the control character U+%04X; remove it".formatted(c),
          ViolationCode.CONTROL_CHARACTER);
    }
    if (c == 0xFFFD || Character.getType(c) == Character.SURROGATE) {
      throw new InvalidTextException(
          "has a character that was lost in a change of encoding; type it again, in UTF-8",
          ViolationCode.BROKEN_CHARACTER);
    }
  }

  /** Equal for names that differ only in case, Unicode form or white space. Not for display. */
  public static String key(String name) {
    var folded =
        Characters.normalize(Characters.singleSpaced(name), Form.NFKC)
            .toLowerCase(Locale.ROOT)
            .toUpperCase(Locale.ROOT)
            .toLowerCase(Locale.ROOT);
    return Characters.normalize(folded, Form.NFC);
  }

  /** Like {@link #key}, and ignores accents. A fallback only: rows A and Å are different rows. */
  public static String looseKey(String name) {
    var result = new StringBuilder();
    for (char c : Characters.normalize(key(name), Form.NFD).toCharArray()) {
      if (c < 0x300 || c > 0x36F) {
        result.append(PLAIN_LETTERS.getOrDefault(c, String.valueOf(c)));
      }
    }
    return result.toString();
  }

  /**
   * The candidates that a typed name means: those with exactly this name, else those with its
   * {@link #key}, else those with its {@link #looseKey}. Several mean that it is ambiguous.
   */
  public static <T> List<T> matching(
      String typed, Collection<T> candidates, Function<T, String> nameOf) {
    for (var form : List.<UnaryOperator<String>>of(name -> name, Names::key, Names::looseKey)) {
      var wanted = form.apply(typed);
      var found =
          candidates.stream()
              .filter(each -> form.apply(nameOf.apply(each)).equals(wanted))
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  /** The one name that a typed one means; else, or if it is empty, as it was typed. */
  public static String spelledAs(String typed, Collection<String> names) {
    if (typed.isEmpty() || names.contains(typed)) {
      return typed;
    }
    var found = matching(typed, names, name -> name);
    return found.size() == 1 ? found.getFirst() : typed;
  }

  /**
   * Lower-case ASCII letters and digits, joined by single hyphens: {@code theatre} for Théâtre.
   * Empty if the name has no Latin letter and no digit.
   */
  public static String id(String name, int maxLength) {
    var id =
        Characters.asciiDigits(looseKey(name))
            .replaceAll("['’]", "")
            .replaceAll("[^a-z0-9]+", "-")
            .replaceFirst("^-", "");
    return id.substring(0, Math.min(id.length(), maxLength)).replaceFirst("-$", "");
  }

  /** The names for an error message: quoted, each once, at most 20. */
  public static String listed(Collection<String> names) {
    var distinct = names.stream().distinct().toList();
    var shown =
        distinct.stream()
            .limit(MAX_LISTED)
            .map(Characters::quote)
            .collect(Collectors.joining(", "));
    int more = distinct.size() - MAX_LISTED;
    return more > 0 ? shown + " and " + more + " more" : shown;
  }
}
