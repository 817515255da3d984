package dev.usher.document.sheet;

import com.google.type.Money;
import dev.usher.api.ledger.v1.LedgerTotals;
import dev.usher.api.ledger.v1.MethodTotals;
import dev.usher.api.ledger.v1.MoneyMovement;
import dev.usher.api.ledger.v1.TaxedAmount;
import dev.usher.api.report.v1.CurrencyReport;
import dev.usher.api.report.v1.GetSalesReportRequest.Grouping;
import dev.usher.api.report.v1.SalesReport;
import dev.usher.api.report.v1.SalesRow;
import dev.usher.text.MoneyDecimals;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tables of a sales report. None has a row of totals, so that the columns of one currency can
 * be added up. {@link #ENDS_COLUMN} names the last records of the report.
 */
public final class SalesRows {
  public static final String ENDS_COLUMN = "up_to_record";

  private SalesRows() {}

  /** Has two columns for each VAT rate of the report, and one for each method. */
  public static void sales(SalesReport report, Grouping grouping, SheetWriter sheet) {
    var rates = ofAllCurrencies(report, LedgerTotals::getVatTotalsList, TaxedAmount::getVatPercent);
    var methods =
        grouping == Grouping.GROUPING_CATEGORY || grouping == Grouping.GROUPING_CHANNEL
            ? List.<String>of()
            : ofAllCurrencies(report, LedgerTotals::getMoneyList, MoneyMovement::getMethod);
    var columns = new ArrayList<>(keyColumns(grouping));
    columns.addAll(Cells.columns("currency sold returned tickets sales fees discounts"));
    for (var rate : rates) {
      columns.addAll(
          rate.isEmpty() ? List.of("gross_no_vat") : List.of("gross_" + rate, "vat_" + rate));
    }
    methods.forEach(method -> columns.add("money_" + method));
    columns.addAll(Cells.columns("paid free exchanged_in exchanged_out net_discounts"));
    boolean hasImports = anyRow(report, grouping, LedgerTotals::hasImported);
    boolean hasInvoices = anyRow(report, grouping, LedgerTotals::hasUnpaid);
    columns.addAll(hasImports ? List.of("imported", "imported_gross") : List.of());
    columns.add(ENDS_COLUMN);
    columns.addAll(hasInvoices ? List.of("unpaid") : List.of());
    boolean hasOrders =
        anyRow(report, grouping, totals -> totals.hasDonations() || totals.hasVouchers());
    columns.addAll(
        hasOrders
            ? Cells.columns(
                "donations vouchers_sold vouchers_refunded vouchers_issued vouchers_imported"
                    + " vouchers_spent")
            : List.of());
    sheet.row(columns);
    for (var currency : report.getCurrenciesList()) {
      for (var row : rows(currency, grouping)) {
        var cells = new ArrayList<Object>(keyCells(row, grouping));
        cells.addAll(figures(row.getTotals(), rates, methods));
        if (hasImports) {
          cells.addAll(List.of(row.getTotals().getImportedCount(), row.getTotals().getImported()));
        }
        cells.add(Cells.ends(report.getEndsList()));
        cells.addAll(hasInvoices ? List.of(row.getTotals().getUnpaid()) : List.of());
        cells.addAll(hasOrders ? besideSales(row.getTotals()) : List.of());
        sheet.row(cells);
      }
    }
  }

  private static List<Money> besideSales(LedgerTotals totals) {
    var vouchers = totals.getVouchers();
    return List.of(
        totals.getDonations(),
        vouchers.getSold(),
        vouchers.getRefunded(),
        vouchers.getIssued(),
        vouchers.getImported(),
        vouchers.getSpent());
  }

  private static boolean anyRow(
      SalesReport report, Grouping grouping, Predicate<LedgerTotals> test) {
    return report.getCurrenciesList().stream()
        .flatMap(each -> rows(each, grouping).stream())
        .map(SalesRow::getTotals)
        .anyMatch(test);
  }

  private static <T> List<String> ofAllCurrencies(
      SalesReport report, Function<LedgerTotals, List<T>> parts, Function<T, String> name) {
    return report.getCurrenciesList().stream()
        .flatMap(currency -> parts.apply(currency.getTotals()).stream())
        .map(name)
        .distinct()
        .toList();
  }

  private static List<SalesRow> rows(CurrencyReport currency, Grouping grouping) {
    return grouping == Grouping.GROUPING_UNSPECIFIED
        ? List.of(SalesRow.newBuilder().setTotals(currency.getTotals()).build())
        : currency.getRowsList();
  }

  private static List<String> keyColumns(Grouping grouping) {
    return switch (grouping) {
      case GROUPING_HOUR -> List.of("hour");
      case GROUPING_DAY -> List.of("day");
      case GROUPING_MONTH -> List.of("month");
      case GROUPING_PERFORMANCE_DAY -> List.of("performance_day");
      case GROUPING_EVENT -> List.of("event", "event_name", "event_start");
      case GROUPING_RUN -> List.of("run", "event_name", "first_start", "events");
      case GROUPING_CATEGORY -> List.of("category", "kind", "kind_name");
      case GROUPING_CHANNEL -> List.of("channel", "buyers");
      case GROUPING_UNSPECIFIED, UNRECOGNIZED -> List.of();
    };
  }

  private static List<?> keyCells(SalesRow row, Grouping grouping) {
    var period = row.getPeriod();
    var event = row.getEvent();
    return switch (grouping) {
      case GROUPING_HOUR -> List.of(ZonedDateTime.parse(period));
      case GROUPING_DAY, GROUPING_PERFORMANCE_DAY ->
          List.of(period.isEmpty() ? "" : LocalDate.parse(period));
      case GROUPING_MONTH -> List.of(LocalDate.parse(period + "-01"));
      case GROUPING_EVENT ->
          List.of(Cells.id(event.getName()), event.getDisplayName(), Cells.start(event));
      case GROUPING_RUN ->
          List.of(row.getRun(), event.getDisplayName(), Cells.start(event), row.getEventCount());
      case GROUPING_CATEGORY ->
          List.of(row.getCategory(), row.getKindId(), row.getKindDisplayName());
      case GROUPING_CHANNEL -> List.of(row.getChannel(), buyers(row));
      case GROUPING_UNSPECIFIED, UNRECOGNIZED -> List.of();
    };
  }

  private static String buyers(SalesRow row) {
    if (row.getChannel().isEmpty()) {
      return "";
    }
    return row.getSubscription() ? "subscribers" : "single";
  }

  private static List<Object> figures(
      LedgerTotals totals, List<String> rates, List<String> methods) {
    var cells =
        new ArrayList<Object>(
            List.of(
                totals.getSales().getCurrencyCode(),
                totals.getSoldCount(),
                totals.getReturnedCount(),
                totals.getTicketCount(),
                totals.getSales(),
                totals.getFees(),
                totals.getDiscounts()));
    for (var rate : rates) {
      var taxed =
          totals.getVatTotalsList().stream()
              .filter(each -> each.getVatPercent().equals(rate))
              .findAny()
              .orElse(TaxedAmount.getDefaultInstance());
      Stream.of(taxed.getGross(), taxed.getVat()).limit(rate.isEmpty() ? 1 : 2).forEach(cells::add);
    }
    for (var method : methods) {
      cells.add(
          totals.getMoneyList().stream()
              .filter(each -> each.getMethod().equals(method))
              .map(MoneyMovement::getAmount)
              .findAny()
              .orElse(Money.getDefaultInstance()));
    }
    cells.addAll(
        List.of(
            totals.getPaidCount(),
            totals.getFreeCount(),
            totals.getExchangedInCount(),
            totals.getExchangedOutCount(),
            totals.getNetDiscounts()));
    return cells;
  }

  public static void methods(SalesReport report, SheetWriter sheet) {
    sheet.row(
        Cells.columns(
            "currency method payments received refunds refunded disputed kept "
                + ENDS_COLUMN
                + " way_to_pay"));
    for (var currency : report.getCurrenciesList()) {
      for (var method : byWay(currency.getTotals().getMethodsList())) {
        sheet.row(
            List.of(
                currency.getCurrencyCode(),
                method.getMethod(),
                method.getPaymentCount(),
                method.getReceived(),
                method.getRefundCount(),
                method.getRefunded(),
                method.getDisputed(),
                method.getKept(),
                Cells.ends(report.getEndsList()),
                method.getWayToPay()));
      }
    }
  }

  /** With the provider's money in a row for each way to pay. */
  private static List<MethodTotals> byWay(List<MethodTotals> methods) {
    return methods.stream()
        .flatMap(each -> each.getWaysCount() == 0 ? Stream.of(each) : each.getWaysList().stream())
        .toList();
  }

  public static void vat(SalesReport report, SheetWriter sheet) {
    sheet.row(Cells.columns("currency vat_percent gross vat net " + ENDS_COLUMN));
    for (var currency : report.getCurrenciesList()) {
      for (var taxed : currency.getTotals().getVatTotalsList()) {
        sheet.row(
            List.of(
                currency.getCurrencyCode(),
                Cells.percent(taxed),
                taxed.getGross(),
                taxed.getVat(),
                taxed.hasVat()
                    ? MoneyDecimals.of(taxed.getGross()).subtract(MoneyDecimals.of(taxed.getVat()))
                    : "",
                Cells.ends(report.getEndsList())));
      }
    }
  }
}
