package dev.usher.cli.books;

import dev.usher.api.ledger.v1.LedgerLine;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.ledger.v1.LedgerSummary;
import dev.usher.api.ledger.v1.TaxedAmount;
import dev.usher.cli.command.CsvOptions;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Times;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The ledger as CSV: one row for each line and each movement of money, so that every column of
 * amounts can be added up. A record with neither has one row.
 */
final class LedgerCsv {
  private static final List<String> COLUMNS =
      List.of(
          """
          group record time type receipt event event_name event_start booking_number \
          seat category kind tickets currency \
          ticket_gross ticket_vat_percent ticket_vat fee_gross fee_vat_percent fee_vat \
          method money reference actor staff_user reason booking promo_code discount\
          """
              .split(" ", -1));

  private final ZoneId zone;
  private final CsvOptions.Sheet sheet;

  /** Prints the headings. */
  LedgerCsv(ZoneId zone, CsvOptions csv, PrintStream out) {
    this.zone = zone;
    this.sheet = csv.begin(out, COLUMNS);
  }

  void print(LedgerRecord record) {
    record.getLinesList().forEach(line -> print(record, cells(line)));
    for (var money : record.getMoneyList()) {
      print(
          record,
          Map.of(
              "currency", money.getAmount().getCurrencyCode(),
              "method", money.getMethod(),
              "money", money.getAmount(),
              "reference", money.getReference()));
    }
    if (record.getLinesCount() + record.getMoneyCount() == 0) {
      print(record, Map.of());
    }
  }

  private static Map<String, Object> cells(LedgerLine line) {
    var cells = new HashMap<String, Object>();
    cells.put("seat", ShortNames.id(line.getSeat()));
    cells.put("category", line.getCategory());
    cells.put("kind", line.getKindId());
    cells.put("tickets", line.getCount());
    cells.put("promo_code", line.getPromoCode());
    cells.put("discount", line.hasDiscount() ? line.getDiscount() : "");
    cells.put("currency", line.getTicket().getGross().getCurrencyCode());
    Map.of("ticket", line.getTicket(), "fee", line.getFee())
        .forEach(
            (part, amount) -> {
              cells.put(part + "_gross", amount.getGross());
              cells.put(part + "_vat_percent", percent(amount));
              cells.put(part + "_vat", amount.getVat());
            });
    return cells;
  }

  private static Object percent(TaxedAmount amount) {
    return amount.getVatPercent().isEmpty() ? "" : new BigDecimal(amount.getVatPercent());
  }

  private void print(LedgerRecord record, Map<String, Object> ofRow) {
    var event = record.getEvent();
    var cells = new HashMap<>(ofRow);
    cells.put("group", record.getGroup());
    cells.put("record", record.getNumber());
    cells.put("time", Times.instant(record.getCreateTime()).atZone(zone));
    cells.put("type", record.getType());
    cells.put("receipt", record.getReceipt());
    cells.put("event", ShortNames.id(event.getName()));
    cells.put("event_name", event.getDisplayName());
    if (event.hasStartTime()) {
      var start = Times.instant(event.getStartTime());
      cells.put("event_start", start.atZone(ZoneId.of(event.getTimeZone())));
    }
    cells.put("booking_number", record.getBookingNumber());
    cells.put("actor", record.getActor());
    cells.put("staff_user", record.getStaffUser());
    cells.put("reason", record.getReason());
    cells.put("booking", record.getBooking());
    sheet.row(COLUMNS.stream().map(column -> cells.getOrDefault(column, "")).toList());
  }

  /** One row for each currency and VAT rate. */
  static void printTotals(LedgerSummary summary, CsvOptions csv, PrintStream out) {
    var sheet = csv.begin(out, List.of("currency", "vat_percent", "gross", "vat"));
    for (var totals : summary.getTotalsList()) {
      for (var total : totals.getVatTotalsList()) {
        var gross = total.getGross();
        sheet.row(List.of(gross.getCurrencyCode(), percent(total), gross, total.getVat()));
      }
    }
  }
}
