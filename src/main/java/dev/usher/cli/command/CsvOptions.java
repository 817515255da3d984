package dev.usher.cli.command;

import com.google.type.Money;
import dev.usher.cli.term.Amounts;
import dev.usher.text.Characters;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import picocli.CommandLine.Option;

/** Options of the commands that can print a list as CSV. */
public final class CsvOptions {
  enum ExcelLanguage {
    EN,
    DE
  }

  @Option(names = "--csv", description = "Print CSV (RFC 4180) in UTF-8.", order = 90)
  boolean csv;

  @Option(
      names = "--excel",
      paramLabel = "en|de",
      description =
          "Print CSV that Excel in this language opens by a double click: with a byte order mark,"
              + " and for de with semicolons and decimal commas.",
      order = 91)
  Optional<ExcelLanguage> excel = Optional.empty();

  /** Refuses CSV together with JSON. */
  public boolean isWanted(CommonOptions common) {
    boolean isWanted = csv || excel.isPresent();
    if (isWanted && common.json()) {
      throw CliException.usage("choose either CSV or --output json");
    }
    return isWanted;
  }

  /** Prints the row of headings. */
  public Sheet begin(PrintStream out, List<String> headings) {
    if (excel.isPresent()) {
      out.writeBytes("\uFEFF".getBytes(StandardCharsets.UTF_8));
    }
    var sheet = new Sheet(out, excel.equals(Optional.of(ExcelLanguage.DE)));
    sheet.row(headings);
    return sheet;
  }

  /** Prints rows as they come. */
  public static final class Sheet {
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private final PrintStream out;
    private final boolean hasDecimalComma;
    private final CSVFormat format;

    private Sheet(PrintStream out, boolean hasDecimalComma) {
      this.out = out;
      this.hasDecimalComma = hasDecimalComma;
      this.format = CSVFormat.RFC4180.builder().setDelimiter(hasDecimalComma ? ';' : ',').get();
    }

    /**
     * @param cells numbers, {@link Money} (empty if unset), {@link ZonedDateTime} and text
     */
    public void row(List<?> cells) {
      var line = new StringBuilder();
      try {
        format.printRecord(line, cells.stream().map(this::cell).toArray());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      out.writeBytes(line.toString().getBytes(StandardCharsets.UTF_8));
    }

    private String cell(Object value) {
      return switch (value) {
        case Money money -> money.getCurrencyCode().isEmpty() ? "" : cell(Amounts.decimal(money));
        case BigDecimal number -> number.toPlainString().replace('.', hasDecimalComma ? ',' : '.');
        case Number number -> number.toString();
        case ZonedDateTime time -> TIME.format(time);
        default -> defused(value.toString());
      };
    }

    /**
     * A spreadsheet runs a cell that begins with one of these signs as a formula. One that expects
     * the other delimiter also begins a cell after that.
     */
    private static String defused(String text) {
      return Characters.printable(text).replaceAll("(^|[,;])(?=[\\h\"]*+[=+\\-@＝＋－＠])", "$1'");
    }
  }
}
