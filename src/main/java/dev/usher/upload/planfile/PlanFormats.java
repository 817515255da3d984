package dev.usher.upload.planfile;

import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.table.FileText;
import dev.usher.upload.table.TableFiles;
import java.util.List;
import java.util.regex.Pattern;

/** Tells the format of a file by its content, and hands it to the reader for that format. */
final class PlanFormats {
  static final String MAKE_A_LIST =
      "list the seats in a spreadsheet with the columns Section, Row, Seat and Category, and import"
          + " that as xlsx or CSV";

  private static final Pattern JSON = Pattern.compile("\\{|\\[\\s*+[\\[\\]{\"]|/[/*]");

  private PlanFormats() {}

  /**
   * @throws InvalidTextException for a fault of the file as a whole
   */
  static PlanDraft read(byte[] packed, PlanOptions options, PlanReport report) {
    var file = TableFiles.unpacked(packed, PlanImport.MAX_FILE_BYTES);
    if (TableFiles.isWorkbook(file, MAKE_A_LIST)) {
      return new SeatListReader(options, report).read(TableFiles.workbook(file));
    }
    var text = FileText.of(file, report.questions);
    if (text.isGuessed()) {
      report.found(
          "Encoding: not UTF-8, so read as Windows-1252. If names look wrong, set --encoding.");
    }
    if (JSON.matcher(bare(text.start())).lookingAt()) {
      if (options.getSheetsCount() > 0 || options.getColumnsCount() > 0) {
        throw new InvalidTextException("is JSON, which has no sheets or columns to choose");
      }
      return new PretixReader(report).read(bare(text.whole()));
    }
    var sheet =
        TableFiles.csv(text, line -> SeatListColumns.known(line, report.questions), MAKE_A_LIST);
    return new SeatListReader(options, report).read(List.of(sheet));
  }

  private static String bare(String text) {
    return Characters.trim(TableFiles.FENCE.matcher(text).replaceAll(""));
  }
}
