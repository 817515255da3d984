package dev.usher.e2e.season;

import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static dev.usher.e2e.season.SeasonCalls.hire;
import static dev.usher.e2e.season.SeasonCalls.withToken;

import com.google.type.Money;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.counter.v1.ListShiftsRequest;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.ListLedgerRecordsRequest;
import dev.usher.api.ledger.v1.ListLedgerRecordsResponse;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.api.report.v1.CurrencyReport;
import dev.usher.api.report.v1.GetOwedReportRequest;
import dev.usher.api.report.v1.GetSalesReportRequest;
import dev.usher.api.report.v1.ReportServiceGrpc;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ShortNames;
import dev.usher.e2e.EndToEndFixture;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finance, which reads the reports. Figures are lines of text, so that a failure shows them all.
 */
record SeasonBooks(EndToEndFixture fixture, UsherClient client) {
  SeasonBooks(EndToEndFixture fixture) {
    this(fixture, withToken(fixture, hire(fixture, Role.ROLE_FINANCE)));
  }

  SeasonBooks atNode(int node) {
    return new SeasonBooks(fixture, client.startingAt(node).withAttemptTimeout(TIMEOUT));
  }

  BigDecimal sales() {
    return salesReport().stream()
        .map(report -> amount(report.getTotals().getSales()))
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private List<CurrencyReport> salesReport() {
    var request =
        GetSalesReportRequest.newBuilder()
            .setGrouping(GetSalesReportRequest.Grouping.GROUPING_EVENT);
    return client
        .call(ReportServiceGrpc.getGetSalesReportMethod(), request.build())
        .getCurrenciesList();
  }

  List<String> figures() {
    var report = salesReport().getFirst();
    var totals = report.getTotals();
    var lines = new ArrayList<String>();
    lines.add(line("sales %s, money kept %s", totals.getSales(), totals.getKept()));
    for (var row : report.getRowsList()) {
      lines.add(
          line(
              "%s: %s for %s tickets",
              ShortNames.id(row.getEvent().getName()),
              row.getTotals().getSales(),
              row.getTotals().getTicketCount()));
    }
    for (var vat : totals.getVatTotalsList()) {
      lines.add(line("VAT %s in %s at %s %%", vat.getVat(), vat.getGross(), vat.getVatPercent()));
    }
    for (var method : totals.getMethodsList()) {
      lines.add(
          line(
              "%s: %s payments of %s, %s refunds of %s",
              method.getMethod(),
              method.getPaymentCount(),
              method.getReceived(),
              method.getRefundCount(),
              method.getRefunded()));
    }
    for (var series : totals.getReceiptsList()) {
      lines.add(
          line(
              "%s to %s: %s receipts, %s credit notes",
              series.getFirstNumber(),
              series.getLastNumber(),
              series.getReceiptCount(),
              series.getCreditNoteCount()));
    }
    lines.addAll(tills());
    lines.addAll(owed());
    return lines;
  }

  private List<String> tills() {
    var request = ListShiftsRequest.newBuilder().setParent("tills/-").build();
    return client.call(CounterServiceGrpc.getListShiftsMethod(), request).getShiftsList().stream()
        .map(
            shift ->
                line(
                    "till: terminal %s, cash %s in, %s out, %s expected, %s counted, difference %s",
                    shift.getTerminalIn(),
                    shift.getCashIn(),
                    shift.getCashOut(),
                    shift.getExpectedCash(),
                    shift.getCountedCash(),
                    shift.getDifference()))
        .toList();
  }

  private List<String> owed() {
    return client
        .call(ReportServiceGrpc.getGetOwedReportMethod(), GetOwedReportRequest.getDefaultInstance())
        .getTotalsList()
        .stream()
        .map(
            owed ->
                line(
                    "owed %s: %s returned by the bank, %s at the counter",
                    owed.getTotal(), owed.getReturnedByBank(), owed.getAtCounter()))
        .toList();
  }

  /** Of all events but the fixture's own. */
  List<LedgerRecord> records() {
    var request = ListLedgerRecordsRequest.newBuilder().setPageSize(1000);
    return PageFetcher.all(
            page ->
                client.call(
                    LedgerServiceGrpc.getListLedgerRecordsMethod(),
                    request.setPageToken(page).build()),
            ListLedgerRecordsResponse::getRecordsList,
            ListLedgerRecordsResponse::getNextPageToken)
        .stream()
        .filter(record -> !record.getEvent().getName().equals(fixture.event()))
        .toList();
  }

  void writeOff(String booking) {
    var request =
        WriteOffSettlementRequest.newBuilder().setBooking(booking).setReason("Paid by transfer");
    client.call(PaymentServiceGrpc.getWriteOffSettlementMethod(), request.build());
  }

  private static String line(String format, Object... figures) {
    return format.formatted(
        Stream.of(figures)
            .map(each -> each instanceof Money money ? amount(money) : each)
            .toArray());
  }

  private static BigDecimal amount(Money money) {
    return BigDecimal.valueOf(money.getUnits() * 100 + money.getNanos() / 10_000_000, 2);
  }
}
