package dev.usher.e2e;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;

/** The report of one day in {@code /office/reports}, in English. Its figures are those in euros. */
record DayReport(BrowserOffice office) {
  /** From any page of the office. Checks the report with axe. */
  static DayReport open(BrowserOffice office, LocalDate day) {
    office.link("Reports").click();
    office.field("From").fill(day.toString());
    office.field("To").fill(day.toString());
    var report = new DayReport(office);
    report.ends();
    office.assertAccessible();
    return report;
  }

  /**
   * @param rows {@code Time of sale}, {@code Day of performance}, {@code Event} or {@code Category}
   */
  DayReport by(String rows) {
    office.button(rows).click();
    table("Sales: " + rows).waitFor();
    return this;
  }

  /** The last line of a table, as in {@link #row}. */
  List<String> totals(String table) {
    table(table).waitFor();
    return table(table).locator("tfoot td").allTextContents();
  }

  /**
   * The cells of a row, without their small print.
   *
   * @param table {@code Methods of payment}, {@code VAT}, {@code Statement}, or {@code Sales: } and
   *     the rows
   * @param name part of the row's text, such as {@code Cash}
   */
  List<String> row(String table, String name) {
    var row = table(table).locator("tbody tr").filter(new Locator.FilterOptions().setHasText(name));
    row.waitFor();
    return row.locator("td").allInnerTexts().stream()
        .map(cell -> cell.lines().findFirst().orElse("").strip())
        .toList();
  }

  /** Finds a cell by its heading, since the sales of other tests can add columns. */
  String cell(String table, String name, String heading) {
    var cells = row(table, name);
    return cells.get(table(table).locator("thead th").allTextContents().indexOf(heading));
  }

  /** The sentence that names the report's last records. */
  String ends() {
    return office.page().getByText("Up to the records").textContent();
  }

  /**
   * @param what the title of a card, or {@code Ledger}
   * @param format {@code Excel} or {@code CSV}
   */
  Path download(String what, String format) {
    var button = office.button("Download " + what + " as " + format).first();
    return office.page().waitForDownload(button::click).path();
  }

  private Locator table(String name) {
    return office
        .page()
        .getByRole(
            AriaRole.REGION, new Page.GetByRoleOptions().setName(name + ", EUR").setExact(true));
  }
}
