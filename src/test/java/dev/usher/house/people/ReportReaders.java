package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;

import com.google.protobuf.ByteString;
import dev.usher.api.counter.v1.CounterBooking;
import dev.usher.api.counter.v1.ListPayoutsDueRequest;
import dev.usher.api.counter.v1.ListPayoutsDueResponse;
import dev.usher.api.ledger.v1.LedgerSummary;
import dev.usher.api.ledger.v1.LedgerTotals;
import dev.usher.api.ledger.v1.SummarizeLedgerRequest;
import dev.usher.api.payment.v1.ListPendingSettlementsRequest;
import dev.usher.api.payment.v1.ListPendingSettlementsResponse;
import dev.usher.api.payment.v1.PendingSettlement;
import dev.usher.api.report.v1.CurrencyReport;
import dev.usher.api.report.v1.DayRange;
import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.api.report.v1.ExportReportResponse;
import dev.usher.api.report.v1.GetOwedReportRequest;
import dev.usher.api.report.v1.GetSalesReportRequest;
import dev.usher.api.report.v1.GetSalesReportRequest.Grouping;
import dev.usher.api.report.v1.OwedItem;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.api.report.v1.SalesReport;
import dev.usher.api.report.v1.SalesRow;
import dev.usher.house.model.Expect;
import dev.usher.house.model.HouseModel;
import dev.usher.house.model.ModelReport;
import dev.usher.house.model.ModelReport.Figures;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;

/** Finance reads the reports and their exports, and compares them with the model. */
final class ReportReaders {
  private static final List<Grouping> GROUPINGS =
      List.of(
          Grouping.GROUPING_HOUR,
          Grouping.GROUPING_DAY,
          Grouping.GROUPING_MONTH,
          Grouping.GROUPING_PERFORMANCE_DAY,
          Grouping.GROUPING_EVENT,
          Grouping.GROUPING_RUN,
          Grouping.GROUPING_CHANNEL,
          Grouping.GROUPING_CATEGORY);

  /** The figures that follow a ticket to another category or kind. */
  private static final String OF_A_CATEGORY = "tickets|sales|fees|(gross|vat)_.*";

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d\\d)?");

  private final SimulatedHouse house;
  private final ApiCaller finance;
  private final ModelReport model;
  private final Bookkeepers bookkeepers;
  private SalesReport lastReport;
  private Figures lastTotals = new Figures();
  private LocalDate lastDay = LocalDate.EPOCH;

  ReportReaders(SimulatedHouse house, ApiCaller finance) {
    this.house = house;
    this.finance = finance;
    this.model = new ModelReport(house.model);
    this.bookkeepers = new Bookkeepers(house, finance);
  }

  /**
   * G20: the same figures in every grouping, at any node, and at any later time. Only when all is
   * quiet.
   */
  void compareSales(HouseModel.AtProvider provider) {
    if (lastReport != null) {
      Expect.equal(
          finance.call(by(GROUPINGS.getLast()).addAllEnds(lastReport.getEndsList())),
          lastReport,
          "yesterday's report, asked for again,");
    }
    var expected = model.totals(provider);
    LedgerSummary summary = finance.call(SummarizeLedgerRequest.newBuilder());
    figures(summary.getTotalsList().stream()).expect(expected, "the ledger's summary");
    for (var grouping : GROUPINGS) {
      lastReport = finance.call(by(grouping));
      totals(lastReport).expect(expected, "the total by " + grouping);
      var rows = lastReport.getCurrencies(0).getRowsList();
      figures(rows.stream().map(SalesRow::getTotals))
          .expect(inRows(expected, grouping), "the sum of the rows by " + grouping);
      rows.forEach(row -> compareRow(row, grouping));
    }
    compareFilters(expected);
    compareExports(expected);
    bookkeepers.compare(expected, provider);
    lastTotals = expected;
    lastDay = ModelShow.local(house.loop.millis()).toLocalDate();
  }

  private static GetSalesReportRequest.Builder by(Grouping grouping) {
    return GetSalesReportRequest.newBuilder().setGrouping(grouping);
  }

  private static Figures inRows(Figures totals, Grouping grouping) {
    return grouping == Grouping.GROUPING_CATEGORY || grouping == Grouping.GROUPING_CHANNEL
        ? totals.only(ModelReport.OF_TICKETS)
        : totals;
  }

  private static String dayOf(ModelShow show) {
    return ModelShow.local(show.latestMs(Deadline.START)).toLocalDate().toString();
  }

  private void compareRow(SalesRow row, Grouping grouping) {
    var told = figures(Stream.of(row.getTotals())).only(ModelReport.OF_TICKETS);
    if (grouping == Grouping.GROUPING_RUN && !row.getRun().isEmpty()) {
      told.expect(
          model.ofTickets((show, ticket) -> ModelShow.runOf(show.name()).equals(row.getRun())),
          "the row of the run " + row.getRun());
    } else if (row.hasEvent()) {
      var event = row.getEvent().getName();
      told.expect(
          model.ofTickets((show, ticket) -> show.name().equals(event)), "the row of " + event);
    } else if (grouping == Grouping.GROUPING_PERFORMANCE_DAY) {
      told.expect(
          model.ofTickets((show, ticket) -> dayOf(show).equals(row.getPeriod())),
          "the row of the shows on " + row.getPeriod());
    } else if (grouping == Grouping.GROUPING_CATEGORY && model.knowsCategories()) {
      var expected =
          model.ofTickets((show, ticket) ->
              ticket.kind().equals(row.getKindId())
                  && ModelShow.categoryOf(ticket.seat()).equals(row.getCategory()));
      told.only(OF_A_CATEGORY)
          .expect(
              expected.only(OF_A_CATEGORY),
              "the row of " + row.getKindId() + "/" + row.getCategory());
    }
  }

  private void compareFilters(Figures expected) {
    var days =
        DayRange.newBuilder()
            .setFirstDay(lastDay.plusDays(1).toString())
            .setLastDay(ModelShow.local(house.loop.millis()).toLocalDate().toString());
    totals(finance.call(by(Grouping.GROUPING_DAY).setSaleDays(days)))
        .expect(new Figures().add(expected, 1).add(lastTotals, -1), "the report since " + lastDay);
    var one = house.anyShow();
    totals(finance.call(by(Grouping.GROUPING_DAY).setEvent(one.name())))
        .only(ModelReport.OF_TICKETS)
        .expect(model.ofTickets((show, ticket) -> show.equals(one)), "the report of " + one.name());
    days.setFirstDay(dayOf(one)).setLastDay(dayOf(one));
    totals(finance.call(by(Grouping.GROUPING_DAY).setPerformanceDays(days)))
        .only(ModelReport.OF_TICKETS)
        .expect(
            model.ofTickets((show, ticket) -> dayOf(show).equals(dayOf(one))),
            "the report of the shows on " + dayOf(one));
  }

  private void compareExports(Figures expected) {
    var grouping = house.loop.anyOf(GROUPINGS);
    var request = ExportReportRequest.newBuilder();
    var sales = export(request.setSales(by(grouping)));
    sales
        .add("vouchers_given", sales.get("vouchers_issued") + sales.get("vouchers_imported"))
        .only("(?!events|vouchers_i).*")
        .expect(inRows(expected, grouping).only("(?!kept|card_).*"), "the export by " + grouping);
    long gross = expected.get("sales");
    long vat =
        expected.get("vat_" + ModelShow.VAT_PERCENT)
            + expected.get("vat_" + ModelShow.FEE_VAT_PERCENT);
    export(request.setVat(by(grouping)))
        .only("gross|vat|net")
        .expect(
            new Figures().add("gross", gross).add("vat", vat).add("net", gross - vat),
            "the export of VAT");
    var methods = export(request.setMethods(by(grouping)));
    Expect.equal(
        List.of(
            methods.get("kept"),
            methods.get("received") - methods.get("refunded") - methods.get("disputed")),
        Collections.nCopies(2, expected.get("kept")),
        "what is kept in the export of methods");
    if (house.chance(25)) {
      var ledger = export(request.setLedger(by(Grouping.GROUPING_UNSPECIFIED)));
      Map.of(
              "tickets",
              "tickets",
              "ticket_gross",
              "gross_" + ModelShow.VAT_PERCENT,
              "ticket_vat",
              "vat_" + ModelShow.VAT_PERCENT,
              "fee_gross",
              "fees",
              "fee_vat",
              "vat_" + ModelShow.FEE_VAT_PERCENT,
              "money",
              "kept",
              "donation",
              "donations",
              "imported_gross",
              "imported_gross")
          .forEach((column, figure) ->
              Expect.equal(
                  ledger.get(column),
                  expected.get(figure),
                  "%s in the export of the ledger",
                  column));
    }
  }

  /** It has what clerks and finance are told to pay. Once they have, the model bears that out. */
  void compareOwed() {
    OwedReport report = finance.call(GetOwedReportRequest.newBuilder());
    var byKind = new Figures();
    var forStaff = new Figures();
    for (var item : report.getItemsList()) {
      byKind
          .add(item.getKind().name(), cents(item.getAmount()))
          .add("owed", cents(item.getAmount()));
      forStaff.add(
          item.getKind() + " " + item.getBooking(),
          item.getKind() == OwedItem.Kind.KIND_PENDING ? 0 : cents(item.getAmount()));
    }
    var totals = new Figures();
    report
        .getTotalsList()
        .forEach(each ->
            totals
                .add("owed", cents(each.getTotal()))
                .add("KIND_PENDING", cents(each.getPending()))
                .add("KIND_AT_SITE", cents(each.getAtSite()))
                .add("KIND_AT_COUNTER", cents(each.getAtCounter()))
                .add("KIND_RETURNED_BY_BANK", cents(each.getReturnedByBank())));
    totals.expect(byKind, "the total of money owed");
    bookkeepers.compareOpenItems(report);
    if (house.isBusy() || report.getItemsCount() == 0) {
      return;
    }
    var toPay = toPay();
    var exported =
        export(ExportReportRequest.newBuilder().setOwed(GetOwedReportRequest.getDefaultInstance()));
    if (report.equals(finance.call(GetOwedReportRequest.newBuilder()))
        && byKind.get("KIND_PENDING") == 0) {
      forStaff.expect(toPay, "the report of money owed");
      Expect.equal(exported.get("owed"), totals.get("owed"), "the export of money owed");
      house.count(Reached.MONEY_OWED_IS_COMPARED);
    }
  }

  private Figures toPay() {
    var all = new Figures();
    ListPayoutsDueResponse due =
        finance.call(ListPayoutsDueRequest.newBuilder().setParent("events/-"));
    due.getBookingsList().stream()
        .map(CounterBooking::getBooking)
        .forEach(each ->
            all.add("KIND_AT_COUNTER " + each.getName(), cents(each.getCounter().getPayoutDue())));
    ListPendingSettlementsResponse pending =
        finance.call(ListPendingSettlementsRequest.newBuilder());
    pending.getSettlementsList().stream()
        .filter(PendingSettlement::getRefundFailed)
        .forEach(
            each -> all.add("KIND_RETURNED_BY_BANK " + each.getBooking(), cents(each.getAmount())));
    pending.getSettlementsList().stream()
        .filter(each -> !each.getSite().isEmpty())
        .forEach(each -> all.add("KIND_AT_SITE " + each.getBooking(), cents(each.getAmount())));
    return all;
  }

  /** The sum of each column of numbers; amounts in cents. */
  private Figures export(ExportReportRequest.Builder request) {
    List<ExportReportResponse> parts = finance.call(request);
    var file = ByteString.copyFrom(parts.stream().map(ExportReportResponse::getContent).toList());
    var sums = new Figures();
    try (var rows =
        CSVParser.parse(file.toStringUtf8(), CSVFormat.RFC4180.builder().setHeader().get())) {
      for (var row : rows) {
        row.toMap()
            .forEach((column, cell) ->
                sums.add(
                    column,
                    NUMBER.matcher(cell).matches() ? Long.parseLong(cell.replace(".", "")) : 0));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sums;
  }

  private static Figures totals(SalesReport report) {
    return figures(report.getCurrenciesList().stream().map(CurrencyReport::getTotals));
  }

  private static Figures figures(Stream<LedgerTotals> rows) {
    var all = new Figures();
    for (var row : rows.toList()) {
      var vouchers = row.getVouchers();
      all.add("sold", row.getSoldCount())
          .add("returned", row.getReturnedCount())
          .add("tickets", row.getTicketCount())
          .add("paid", row.getPaidCount())
          .add("free", row.getFreeCount())
          .add("exchanged_in", row.getExchangedInCount())
          .add("exchanged_out", row.getExchangedOutCount())
          .add("sales", cents(row.getSales()))
          .add("fees", cents(row.getFees()))
          .add("discounts", cents(row.getDiscounts()))
          .add("net_discounts", cents(row.getNetDiscounts()))
          .add("imported", row.getImportedCount())
          .add("imported_gross", cents(row.getImported()))
          .add("unpaid", cents(row.getUnpaid()))
          .add("kept", cents(row.getKept()))
          .add("donations", cents(row.getDonations()))
          .add("vouchers_sold", cents(vouchers.getSold()))
          .add("vouchers_spent", cents(vouchers.getSpent()))
          .add("vouchers_refunded", cents(vouchers.getRefunded()))
          .add("vouchers_given", cents(vouchers.getIssued()) + cents(vouchers.getImported()));
      row.getVatTotalsList()
          .forEach(rate ->
              all.add("gross_" + rate.getVatPercent(), cents(rate.getGross()))
                  .add("vat_" + rate.getVatPercent(), cents(rate.getVat())));
      row.getMoneyList()
          .forEach(money -> all.add("money_" + money.getMethod(), cents(money.getAmount())));
      row.getMethodsList().stream()
          .filter(each -> each.getMethod().equals("card"))
          .forEach(card -> all.add("card_received", cents(card.getReceived())));
    }
    return all;
  }
}
