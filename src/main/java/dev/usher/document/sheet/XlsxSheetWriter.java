package dev.usher.document.sheet;

import com.google.type.Money;
import dev.usher.text.Characters;
import dev.usher.text.MoneyDecimals;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/**
 * An Excel workbook with numbers and dates as such. It keeps at most {@link #ROWS_PER_FLUSH} rows
 * in memory. Rows that do not fit on a worksheet go to the next, under the same headings.
 */
public final class XlsxSheetWriter implements SheetWriter {
  private static final int ROWS_PER_FLUSH = 500;
  private static final int MIN_WIDTH = 11;
  private static final int MAX_WIDTH = 40;

  /** Room for the button of a filter. */
  private static final int HEADING_PADDING = 4;

  private static final int TIME_WIDTH = 18;

  private final Workbook workbook;
  private final String name;
  private final int maxRows;
  private List<?> headings = List.of();
  private Worksheet sheet;
  private int sheetCount = 1;
  private int rowCount;
  private int[] widths = new int[0];

  /**
   * @param name of the worksheet, at most 25 characters
   */
  public XlsxSheetWriter(OutputStream out, String name) {
    this(out, name, Worksheet.MAX_ROWS);
  }

  XlsxSheetWriter(OutputStream out, String name, int maxRows) {
    this.workbook = new Workbook(out, "Usher", null);
    this.name = name;
    this.maxRows = maxRows;
    this.sheet = workbook.newWorksheet(name);
  }

  @Override
  public void row(List<?> cells) {
    try {
      if (rowCount == maxRows) {
        sheet.finish();
        sheet = workbook.newWorksheet(name + " " + ++sheetCount);
        writeHeadings();
      }
      if (headings.isEmpty()) {
        headings = cells;
        writeHeadings();
        return;
      }
      for (int column = 0; column < cells.size(); column++) {
        write(column, cells.get(column));
      }
      if (++rowCount % ROWS_PER_FLUSH == 0) {
        sheet.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void writeHeadings() {
    widths = new int[headings.size()];
    for (int column = 0; column < headings.size(); column++) {
      var heading = headings.get(column).toString();
      sheet.inlineString(0, column, heading);
      sheet.style(0, column).bold().set();
      widen(column, Math.max(MIN_WIDTH, heading.length() + HEADING_PADDING));
    }
    sheet.freezePane(0, 1);
    rowCount = 1;
  }

  private void write(int column, Object value) {
    switch (value) {
      case Money money -> {
        if (!money.getCurrencyCode().isEmpty()) {
          var amount = MoneyDecimals.of(money);
          sheet.value(rowCount, column, amount);
          format(column, amount.scale() == 0 ? "#,##0" : "#,##0." + "0".repeat(amount.scale()));
        }
      }
      case Number number -> sheet.value(rowCount, column, number);
      case LocalDate day -> {
        sheet.value(rowCount, column, day);
        format(column, "yyyy-mm-dd");
      }
      case ZonedDateTime time -> {
        sheet.value(rowCount, column, time);
        format(column, "yyyy-mm-dd hh:mm");
        widen(column, TIME_WIDTH);
      }
      default -> {
        var text =
            value instanceof Verbatim verbatim
                ? verbatim.printable()
                : Characters.printable(value.toString());
        if (!text.isEmpty()) {
          // A shared string would stay in memory. The format keeps it text when it is edited.
          sheet.inlineString(rowCount, column, text);
          format(column, "@");
          widen(column, Math.min(MAX_WIDTH, text.length() + 2));
        }
      }
    }
  }

  private void format(int column, String format) {
    sheet.style(rowCount, column).format(format).set();
  }

  /** Takes effect until the first rows are flushed. */
  private void widen(int column, int width) {
    if (width > widths[column]) {
      widths[column] = width;
      sheet.width(column, width);
    }
  }

  @Override
  public void finish() {
    try {
      workbook.finish();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
