package dev.usher.upload.planfile;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** Reads the numbers of a list, which has either decimal points or decimal commas. */
final class SeatListNumbers {
  private static final Pattern WHOLE = Pattern.compile("(\\d{1,9})[.,]0{1,2}");
  private static final Pattern EXPONENT = Pattern.compile("\\d([.,]\\d{1,15})?[eE]\\+0\\d");
  private static final Pattern GROUPED = Pattern.compile("[-+]?[1-9]\\d{0,2}([.,]\\d{3})+");
  private static final Pattern PLAIN =
      Pattern.compile("[-+]?(\\d{1,20}\\.?\\d{0,20}|\\.\\d{1,20})([eE][-+]?\\d{1,3})?");

  private final boolean hasCommas;
  private final boolean hasPoints;

  /** Decides by all cells, because {@code 1,250} alone has two meanings. */
  SeatListNumbers(List<String> cells) {
    boolean commas = false;
    boolean points = false;
    boolean hundreds = false;
    for (var raw : cells) {
      var cell = compact(raw);
      if (!GROUPED.matcher(cell).matches() || (cell.contains(",") && cell.contains("."))) {
        commas |= cell.lastIndexOf(',') > cell.lastIndexOf('.');
        points |= cell.lastIndexOf('.') > cell.lastIndexOf(',');
        hundreds |= cell.matches("-?\\d{3}");
      }
    }
    // Beside 950, 1.000 is a thousand; beside 0 and 5, 1.250 is a fraction.
    boolean isUndecided = !commas && !points && !hundreds;
    hasCommas = commas || isUndecided;
    hasPoints = points || isUndecided;
  }

  /** Plain digits for {@code 1.0}, {@code 1E+00}, {@code ="01"} and full-width digits. */
  static String label(String cell) {
    var text = cell.replaceFirst("^=\"(.*)\"$", "$1").replaceFirst("^'(?=\\d+$)", "");
    var narrow =
        text.matches("[０-９．，－]+") ? Normalizer.normalize(text, Normalizer.Form.NFKC) : text;
    if (EXPONENT.matcher(narrow).matches()) {
      return new BigDecimal(narrow.replace(',', '.')).stripTrailingZeros().toPlainString();
    }
    var whole = WHOLE.matcher(narrow);
    return whole.matches() ? whole.group(1) : narrow;
  }

  /** A whole number, which may have its thousands separated; -1 for anything else. */
  static int count(String cell) {
    var text = compact(label(cell));
    var digits = GROUPED.matcher(text).matches() ? text.replaceAll("[.,]", "") : text;
    return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : -1;
  }

  private static String compact(String cell) {
    return cell.replaceAll("[\\h'’]", "").replace('−', '-');
  }

  OptionalDouble coordinate(String cell) {
    var text = compact(label(cell));
    int mark = Math.max(text.lastIndexOf(','), text.lastIndexOf('.'));
    if (mark >= 0) {
      boolean isDecimal = text.charAt(mark) == ',' ? hasCommas : hasPoints;
      var whole = text.substring(0, mark);
      if (!isDecimal && GROUPED.matcher(text).matches()) {
        text = text.replaceAll("[.,]", "");
      } else {
        whole = GROUPED.matcher(whole).matches() ? whole.replaceAll("[.,]", "") : whole;
        text = whole + "." + text.substring(mark + 1);
      }
    }
    return PLAIN.matcher(text).matches()
            && Math.abs(Double.parseDouble(text)) <= PlanDraft.MAX_COORDINATE
        ? OptionalDouble.of(Double.parseDouble(text))
        : OptionalDouble.empty();
  }
}
