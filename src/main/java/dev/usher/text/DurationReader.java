package dev.usher.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads lengths of time: {@code 90}, {@code 1h30}, {@code 2 Std. 15 Min.}, {@code 1,5 hours}. */
public final class DurationReader {
  private static final int MAX_LENGTH = 60;

  /** Three decimals could be thousands. */
  private static final Pattern PART =
      Pattern.compile(
          "\\G([0-9]{1,10}(?:[.,][0-9]{1,2})?)(?![0-9.,]) ?([a-z]*)\\.?(?:,| and| und)? ?");

  private static final Map<ChronoUnit, String> UNITS =
      Map.of(
          ChronoUnit.MILLIS, "ms millis millisecond milliseconds millisekunden",
          ChronoUnit.SECONDS, "s sec secs second seconds sek sekunde sekunden",
          ChronoUnit.MINUTES, "m min mins minute minutes minuten",
          ChronoUnit.HOURS, "h hr hrs hour hours std stunde stunden",
          ChronoUnit.DAYS, "d day days tag tage tagen",
          ChronoUnit.WEEKS, "w week weeks woche wochen");

  private DurationReader() {}

  /**
   * The length as a whole number of units.
   *
   * @param unit of the result, and of a number that has none
   * @throws InvalidTextException if the text is no such length
   */
  public static int read(String text, ChronoUnit unit) {
    var plain = text.length() > MAX_LENGTH ? "" : Characters.asciiDigits(Names.key(text));
    if (unit == ChronoUnit.MINUTES) {
      plain = plain.replaceFirst("^([0-9]{1,2}):([0-5][0-9])(?: ?(?:h|std\\.?))?$", "$1h$2");
    }
    var parts = PART.matcher(plain.replaceFirst("^(pt?|\\+)(?=[0-9])", ""));
    var millis = BigDecimal.ZERO;
    var previous = ChronoUnit.FOREVER;
    boolean complete = false;
    while (!complete && parts.find()) {
      var ofPart = parts.group(2).isEmpty() ? bare(previous, unit) : unit(parts.group(2));
      if (ofPart.compareTo(previous) >= 0) {
        break;
      }
      var number = new BigDecimal(parts.group(1).replace(',', '.'));
      millis = millis.add(number.multiply(millis(ofPart.getDuration())));
      previous = ofPart;
      complete = parts.end() == parts.regionEnd();
    }
    var count = millis.divideAndRemainder(millis(unit.getDuration()));
    if (!complete
        || count[1].signum() != 0
        || count[0].compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) > 0) {
      throw new InvalidTextException(
          "%s is not a whole number of %s; expected a number, or a length such as 48h"
              .formatted(Characters.quote(text), unit.toString().toLowerCase(Locale.ROOT)));
    }
    return count[0].intValue();
  }

  /** A number alone has the option's unit, and one after hours is minutes. */
  private static ChronoUnit bare(ChronoUnit previous, ChronoUnit unit) {
    return previous == ChronoUnit.FOREVER
        ? unit
        : previous == ChronoUnit.HOURS ? ChronoUnit.MINUTES : ChronoUnit.FOREVER;
  }

  private static ChronoUnit unit(String word) {
    return UNITS.entrySet().stream()
        .filter(unit -> List.of(unit.getValue().split(" ")).contains(word))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(ChronoUnit.FOREVER);
  }

  private static BigDecimal millis(Duration duration) {
    return BigDecimal.valueOf(duration.toMillis());
  }
}
