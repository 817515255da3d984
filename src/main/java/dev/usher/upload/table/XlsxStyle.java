package dev.usher.upload.table;

import dev.usher.upload.table.TableLine.Cell;
import dev.usher.upload.table.TableLine.Type;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/**
 * What the style of a workbook's cell says about its value.
 *
 * @param digits a whole number is padded with zeros to this length
 */
record XlsxStyle(boolean isDate, boolean isPercentage, int digits, boolean isStruckOut) {
  static final XlsxStyle PLAIN = new XlsxStyle(false, false, 0, false);

  private static final MathContext EXCEL_PRECISION = new MathContext(15);
  private static final int LAST_DAY = 2_958_465;
  private static final int MAX_NUMBER_LENGTH = 100;

  private static final Pattern LITERALS =
      Pattern.compile("\"[^\"]{0,100}\"|\\[[^\\]]{0,100}]|[\\\\_*].");
  private static final Pattern DATE = Pattern.compile("(?i)[^#?]*([dy]|mm)[^#?]*");

  /**
   * @param code empty for a format that is built in, and known by its id
   */
  static XlsxStyle of(int id, String code, boolean isStruckOut) {
    if (code.isEmpty()) {
      boolean isDate =
          (id >= 14 && id <= 22)
              || (id >= 27 && id <= 36)
              || (id >= 45 && id <= 47)
              || (id >= 50 && id <= 58);
      return new XlsxStyle(isDate, id == 9 || id == 10, 0, isStruckOut);
    }
    var bare = LITERALS.matcher(code).replaceAll("");
    return new XlsxStyle(
        DATE.matcher(bare).matches(),
        bare.contains("%"),
        code.matches("0{2,30}") ? code.length() : 0,
        isStruckOut);
  }

  Cell cell(String text, Type type) {
    return new Cell(text, type, isStruckOut, false);
  }

  /**
   * @param dayZero from which the workbook counts days
   */
  Cell number(String value, LocalDate dayZero) {
    if (value.isEmpty() || value.length() > MAX_NUMBER_LENGTH) {
      return cell(value, Type.TEXT);
    }
    BigDecimal exact;
    try {
      exact = new BigDecimal(value);
    } catch (NumberFormatException e) {
      return cell(value, Type.TEXT);
    }
    if (isDate && exact.signum() >= 0 && exact.doubleValue() <= LAST_DAY) {
      var time = dayZero.atStartOfDay().plusSeconds(Math.round(exact.doubleValue() * 86_400));
      return exact.doubleValue() < 1 ? cell(time.toLocalTime().toString(), Type.DATE) : date(time);
    }
    var number = exact.scale() == 0 ? exact : exact.round(EXCEL_PRECISION).stripTrailingZeros();
    if (Math.abs(number.scale()) > 30) {
      return cell(number.toString(), Type.NUMBER);
    } else if (isPercentage) {
      return cell(number.movePointRight(2).toPlainString() + "%", Type.TEXT);
    }
    var text = number.toPlainString();
    int zeros = number.scale() <= 0 && number.signum() >= 0 ? digits - text.length() : 0;
    return cell(zeros > 0 ? "0".repeat(zeros) + text : text, Type.NUMBER);
  }

  /** Excel saves 19:30 as 19:29:59.99999999 here, so it is rounded to seconds. */
  Cell isoDate(String value) {
    var text = value.replaceFirst("(\\.\\d{3})\\d+", "$1").replaceAll("^T|Z$", "");
    long half = 500_000_000;
    try {
      if (text.contains("T")) {
        return date(LocalDateTime.parse(text).plusNanos(half).truncatedTo(ChronoUnit.SECONDS));
      }
      return text.contains(":")
          ? cell(
              LocalTime.parse(text).plusNanos(half).truncatedTo(ChronoUnit.SECONDS).toString(),
              Type.DATE)
          : date(LocalDate.parse(text).atStartOfDay());
    } catch (DateTimeParseException e) {
      return cell(value, Type.TEXT);
    }
  }

  private Cell date(LocalDateTime time) {
    boolean isDay = time.toLocalTime().equals(LocalTime.MIDNIGHT);
    return cell(isDay ? time.toLocalDate().toString() : time.toString(), Type.DATE);
  }
}
