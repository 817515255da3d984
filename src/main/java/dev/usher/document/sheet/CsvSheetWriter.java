package dev.usher.document.sheet;

import com.google.type.Money;
import dev.usher.text.Characters;
import dev.usher.text.MoneyDecimals;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;

/** CSV (RFC 4180) in UTF-8. */
public final class CsvSheetWriter implements SheetWriter {
  public enum Dialect {
    PLAIN,
    /** With a byte order mark, without which Excel garbles umlauts. */
    EXCEL,
    /** Also with semicolons and decimal commas. */
    EXCEL_SEMICOLON
  }

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

  /**
   * A spreadsheet runs a cell that begins with one of these signs as a formula. One that expects
   * the other delimiter also begins a cell after that, and after a line break.
   */
  private static final Pattern FORMULA = Pattern.compile("(^|[,;\\n])(?=[\\h\"]*+[=+\\-@＝＋－＠])");

  /** A spreadsheet drops the leading zeros of such a text, or rounds it. */
  private static final Pattern NUMBER = Pattern.compile("0\\d+|\\d{12,}");

  private final OutputStream out;
  private final boolean hasDecimalComma;
  private final CSVFormat format;
  private String prefix;

  public CsvSheetWriter(OutputStream out, Dialect dialect) {
    this.out = out;
    this.hasDecimalComma = dialect == Dialect.EXCEL_SEMICOLON;
    this.format = CSVFormat.RFC4180.builder().setDelimiter(hasDecimalComma ? ';' : ',').get();
    this.prefix = dialect == Dialect.PLAIN ? "" : "\uFEFF";
  }

  @Override
  public void row(List<?> cells) {
    var line = new StringBuilder(prefix);
    prefix = "";
    try {
      format.printRecord(line, cells.stream().map(this::cell).toArray());
      out.write(line.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String cell(Object value) {
    return switch (value) {
      case Money money -> money.getCurrencyCode().isEmpty() ? "" : cell(MoneyDecimals.of(money));
      case BigDecimal number -> number.toPlainString().replace('.', hasDecimalComma ? ',' : '.');
      case Number number -> number.toString();
      case ZonedDateTime time -> TIME.format(time);
      case Verbatim text when NUMBER.matcher(text.text()).matches() -> "'" + text.text();
      case Verbatim text -> FORMULA.matcher(text.printable()).replaceAll("$1'");
      default -> FORMULA.matcher(Characters.printable(value.toString())).replaceAll("$1'");
    };
  }
}
