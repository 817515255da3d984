package dev.usher.text;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The date that was found in a text, in English or German.
 *
 * @param rest the text with a comma in place of the date
 */
record DateText(LocalDate date, String rest) {
  private static final int MIN_YEAR = 1970;
  static final int MAX_YEAR = 9999;

  private static final List<String> MONTHS =
      List.of(
          "january januar janner jaenner",
          "february februar feber",
          "march marz maerz mrz",
          "april",
          "may mai",
          "june juni",
          "july juli",
          "august",
          "september",
          "october oktober",
          "november",
          "december dezember");

  private static final List<String> WEEKDAYS =
      List.of(
          "mondays montags",
          "tuesdays dienstags",
          "wednesdays weds mittwochs",
          "thursdays donnerstags",
          "fridays freitags",
          "saturdays samstags sonnabends",
          "sundays sonntags");

  private static final Set<String> FILLERS =
      Set.of("", "at", "on", "the", "am", "um", "ab", "den", "dem", "der");

  private static final String DAY = "(?<day>[0-9]{1,2})(?:st|nd|rd|th)?";
  private static final String YEAR = "(?<year>[0-9]{4})";

  private static final List<Pattern> FORMS =
      List.of(
          form(YEAR + "([-/.])(?<month>[0-9]{1,2})\\2" + DAY),
          form(YEAR + "(?<month>[0-9]{2})(?<day>[0-9]{2})"),
          form(DAY + "\\. ?(?<month>[0-9]{1,2})\\.(?<year> ?[0-9]{4}|[0-9]{2})"),
          form(DAY + "[-./ ]{0,2}(?:of )?(?<month>[a-z]{3,})[-./, ]{0,3}" + YEAR),
          form("(?<month>[a-z]{3,})\\.? (?:the )?" + DAY + "[., ]{1,2}" + YEAR));

  /** The day comes first in Europe, and the month in the USA. */
  private static final Pattern EITHER_ORDER = form("([0-9]{1,2})([-/])([0-9]{1,2})\\2" + YEAR);

  private static Pattern form(String date) {
    return Pattern.compile("(?<![0-9:])" + date + "(?![0-9:]|\\.[0-9])");
  }

  /**
   * @param plain the text in lower case, without accents
   * @param quoted the text as it was typed, for messages
   */
  static Optional<DateText> find(String plain, String quoted) {
    for (var form : FORMS) {
      var found = form.matcher(plain);
      while (found.find()) {
        var month = found.group("month");
        int number = month.matches("[0-9]+") ? Integer.parseInt(month) : position(month, MONTHS);
        if (number >= 0) {
          return Optional.of(
              of(found, number, Integer.parseInt(found.group("day")), plain, quoted));
        }
      }
    }
    var found = EITHER_ORDER.matcher(plain);
    if (!found.find()) {
      return Optional.empty();
    }
    int first = Integer.parseInt(found.group(1));
    int second = Integer.parseInt(found.group(3));
    var date = of(found, Math.min(first, second), Math.max(first, second), plain, quoted);
    if (first != second && Math.max(first, second) <= 12) {
      throw new InvalidTextException(
          "%s can mean %s or %s; write one of these"
              .formatted(
                  quoted,
                  LocalDate.of(date.date.getYear(), second, first),
                  LocalDate.of(date.date.getYear(), first, second)));
    }
    return Optional.of(date);
  }

  private static DateText of(Matcher found, int month, int day, String plain, String quoted) {
    var digits = found.group("year").strip();
    int year = Integer.parseInt(digits) + (digits.length() == 2 ? 2000 : 0);
    if (year < MIN_YEAR || year > MAX_YEAR) {
      throw new InvalidTextException(
          "%s must be in the years %d to %d".formatted(quoted, MIN_YEAR, MAX_YEAR));
    }
    try {
      return new DateText(
          LocalDate.of(year, month, day),
          plain.substring(0, found.start()) + "," + plain.substring(found.end()));
    } catch (DateTimeException e) {
      throw new InvalidTextException(
          "%s does not exist: %d has no day %d in month %d".formatted(quoted, year, day, month));
    }
  }

  /**
   * Whether the text has only weekdays and words such as "at".
   *
   * @throws InvalidTextException if a weekday is not that of the date
   */
  boolean agreesWith(String words, String quoted) {
    for (var word : words.split("[-,.;@|·()/ ]", -1)) {
      if (FILLERS.contains(word)) {
        continue;
      }
      var named = weekday(word);
      if (named.isEmpty()) {
        return false;
      }
      if (named.get() != date.getDayOfWeek()) {
        throw new InvalidTextException(
            "%s names a %s, but %s is a %s; correct one of them"
                .formatted(quoted, english(named.get()), date, english(date.getDayOfWeek())));
      }
    }
    return true;
  }

  static Optional<DayOfWeek> weekday(String word) {
    // Sonnabend begins like Sonntag, but is never shortened so.
    if (word.matches("son{0,2}")) {
      return Optional.of(DayOfWeek.SUNDAY);
    }
    int number = word.length() < 2 ? -1 : position(word, WEEKDAYS);
    return number < 0 ? Optional.empty() : Optional.of(DayOfWeek.of(number));
  }

  /** From 1, of the only entry with a name that begins with the word; else -1. */
  private static int position(String word, List<String> names) {
    var found =
        IntStream.range(0, names.size())
            .filter(i -> (" " + names.get(i)).contains(" " + word))
            .toArray();
    return found.length == 1 ? found[0] + 1 : -1;
  }

  private static String english(DayOfWeek day) {
    return day.getDisplayName(TextStyle.FULL, Locale.ENGLISH);
  }
}
