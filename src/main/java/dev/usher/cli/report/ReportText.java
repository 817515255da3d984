package dev.usher.cli.report;

import com.google.type.Money;
import dev.usher.api.ledger.v1.LedgerLine;
import dev.usher.api.ledger.v1.RecordedEvent;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.HistoryEntry;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.api.report.v1.Person;
import dev.usher.api.report.v1.SalesReport;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.BookingState;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import dev.usher.document.sheet.Cells;
import dev.usher.document.sheet.SalesRows;
import dev.usher.document.sheet.SheetWriter;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports for the terminal. Their tables are those of the exports. */
final class ReportText {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm");

  private ReportText() {}

  /** Empty without rows. */
  static String table(Consumer<SheetWriter> write) {
    var rows = new ArrayList<List<?>>();
    write.accept(rows::add);
    var headings = rows.removeFirst();
    int width =
        headings.contains(SalesRows.ENDS_COLUMN)
            ? headings.indexOf(SalesRows.ENDS_COLUMN)
            : headings.size();
    var table =
        Table.of(
            headings.stream()
                .limit(width)
                .map(heading -> heading.toString().replace('_', ' ').toUpperCase(Locale.ROOT))
                .toArray(String[]::new));
    rows.forEach(row -> table.row(row.stream().limit(width).map(ReportText::cell).toArray()));
    return rows.isEmpty() ? "" : table.render() + "\n";
  }

  private static String cell(Object value) {
    return switch (value) {
      case Money money ->
          money.getCurrencyCode().isEmpty() ? "-" : Amounts.decimal(money).toPlainString();
      case ZonedDateTime time -> TIME.format(time);
      default -> value.toString().isEmpty() ? "-" : value.toString();
    };
  }

  static String totals(SalesReport report) {
    var text = new StringBuilder(report.getCurrenciesCount() == 0 ? "No sales.\n" : "");
    for (var currency : report.getCurrenciesList()) {
      var totals = currency.getTotals();
      text.append(
          "Sales: %s. Tickets: %d. Money kept: %s.\n"
              .formatted(
                  Amounts.text(totals.getSales()),
                  totals.getTicketCount(),
                  Amounts.text(totals.getKept())));
      text.append(Amounts.besideSales(totals));
      if (totals.hasUnpaid()) {
        text.append("Invoiced and not yet paid: %s.\n".formatted(Amounts.text(totals.getUnpaid())));
      }
      for (var range : totals.getReceiptsList()) {
        text.append(
            "%s to %s. Receipts: %d. Credit notes: %d.\n"
                .formatted(
                    range.getFirstNumber(),
                    range.getLastNumber(),
                    range.getReceiptCount(),
                    range.getCreditNoteCount()));
      }
      if (totals.hasImported()) {
        text.append(
            "Not included: imported tickets (%s), paid elsewhere with %s.\n"
                .formatted(totals.getImportedCount(), Amounts.text(totals.getImported())));
      }
      if (totals.hasOpening()) {
        text.append(
            "Not included: %s for tickets sold before the ledger began.\n"
                .formatted(Amounts.text(totals.getOpening())));
      }
    }
    return text
        + "Days in %s. Up to %s.".formatted(report.getTimeZone(), Cells.ends(report.getEndsList()));
  }

  static String totals(OwedReport report) {
    var text =
        new StringBuilder(
            report.getTotalsCount() + report.getVouchersCount() == 0 ? "Nothing is owed.\n" : "");
    if (report.getOmittedCount() > 0) {
      text.append("%d more are only listed with --csv.\n".formatted(report.getOmittedCount()));
    }
    for (var totals : report.getTotalsList()) {
      text.append(
          "Owed: %s. Pending: %s. Returned by the bank: %s. At the counter: %s.%s\n"
              .formatted(
                  Amounts.text(totals.getTotal()),
                  Amounts.text(totals.getPending()),
                  Amounts.text(totals.getReturnedByBank()),
                  Amounts.text(totals.getAtCounter()),
                  Amounts.minor(totals.getAtSite()) == 0
                      ? ""
                      : " At your own site: " + Amounts.text(totals.getAtSite()) + "."));
    }
    for (var open : report.getVouchersList()) {
      text.append(
          "Open vouchers: %d, with %s.\n"
              .formatted(open.getCount(), Amounts.text(open.getBalance())));
    }
    return text + "Up to " + Cells.ends(report.getEndsList()) + ".";
  }

  static String history(BookingHistory history, Supplier<ZoneId> houseZone) {
    var event = history.getEvent();
    var zone = history.hasEvent() ? ZoneId.of(event.getTimeZone()) : houseZone.get();
    var table = Table.of("TIME", "WHAT", "BY", "SEATS", "MONEY", "RECEIPT", "NOTE");
    for (var entry : history.getEntriesList()) {
      var record = entry.getRecord();
      table.row(
          cell(Times.instant(record.getCreateTime()).atZone(zone)),
          record.getType().replace('_', ' '),
          entry.hasStaff() ? person(entry.getStaff()) : cell(record.getActor().replace('_', ' ')),
          joined(record.getLinesList().stream().map(LedgerLine::getSeat).map(ShortNames::id)),
          joined(
              record.getMoneyList().stream()
                  .map(money -> Amounts.text(money.getAmount()) + " " + ShortNames.method(money))),
          cell(record.getReceipt()),
          note(entry));
    }
    var booking = history.getBooking();
    return Table.oneLine(
            "%s, %s: %s. Buyer: %s."
                .formatted(
                    booking.getNumber(),
                    BookingState.of(booking),
                    history.hasEvent() ? event.getDisplayName() + ", " + start(event) : "an order",
                    person(history.getBuyer())))
        + (history.getEntriesCount() == 0
            ? "\nThe ledger has no record of it."
            : "\n\n" + table.render());
  }

  private static String note(HistoryEntry entry) {
    return joined(
        Stream.of(
            entry.hasHolder() ? "to " + person(entry.getHolder()) : "",
            entry.getRecord().getReason(),
            entry.getMailQueued() ? "mail queued" : ""));
  }

  private static String joined(Stream<String> parts) {
    return cell(parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(", ")));
  }

  static String person(Person person) {
    if (person.getErased()) {
      return "(erased)";
    }
    return person.getDisplayName().isEmpty() || person.getEmail().isEmpty()
        ? cell(person.getDisplayName() + person.getEmail())
        : person.getDisplayName() + " <" + person.getEmail() + ">";
  }

  static String start(RecordedEvent event) {
    return cell(Cells.start(event));
  }
}
