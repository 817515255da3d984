package dev.usher.cli.command;

import dev.usher.document.sheet.CsvSheetWriter;
import dev.usher.document.sheet.CsvSheetWriter.Dialect;
import dev.usher.document.sheet.SheetWriter;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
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

  public SheetWriter writer(PrintStream out) {
    return new CsvSheetWriter(out, dialect());
  }

  /** Prints the row of headings. */
  public SheetWriter begin(PrintStream out, List<String> headings) {
    var sheet = writer(out);
    sheet.row(headings);
    return sheet;
  }

  public Dialect dialect() {
    return excel
        .map(language -> language == ExcelLanguage.DE ? Dialect.EXCEL_SEMICOLON : Dialect.EXCEL)
        .orElse(Dialect.PLAIN);
  }
}
