package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;

import com.google.protobuf.ByteString;
import com.google.type.Money;
import dev.usher.api.counter.v1.ListOpenInvoicesRequest;
import dev.usher.api.counter.v1.ListOpenInvoicesResponse;
import dev.usher.api.report.v1.AccountBalance;
import dev.usher.api.report.v1.CurrencyStatement;
import dev.usher.api.report.v1.DayRange;
import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.api.report.v1.ExportReportResponse;
import dev.usher.api.report.v1.GetStatementRequest;
import dev.usher.api.report.v1.OwedItem;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.api.report.v1.Statement;
import dev.usher.house.model.Expect;
import dev.usher.house.model.HouseModel;
import dev.usher.house.model.ModelReport;
import dev.usher.house.model.ModelReport.Figures;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;

/** Finance compares the statement with the model, the lists of open items and its own postings. */
public final class Bookkeepers {
  /** The losses follow from the other accounts, since the sides agree. */
  private static final String KNOWN = "(?!losses).*";

  private final SimulatedHouse house;
  private final ApiCaller finance;
  private Statement last = Statement.getDefaultInstance();

  Bookkeepers(SimulatedHouse house, ApiCaller finance) {
    this.house = house;
    this.finance = finance;
  }

  /** By account, in cents and positive in debit. */
  public static Figures closing(Statement statement) {
    return column(statement, AccountBalance::getClosing);
  }

  private static Figures column(Statement statement, Function<AccountBalance, Money> amount) {
    var figures = new Figures();
    accounts(statement).forEach(row -> figures.add(row.getAccount(), cents(amount.apply(row))));
    return figures;
  }

  private static Stream<AccountBalance> accounts(Statement statement) {
    return statement.getCurrenciesList().stream().flatMap(each -> each.getAccountsList().stream());
  }

  private LocalDate today() {
    return ModelShow.local(house.loop.millis()).toLocalDate();
  }

  private static GetStatementRequest.Builder upTo(LocalDate day) {
    return GetStatementRequest.newBuilder()
        .setDays(DayRange.newBuilder().setLastDay(day.toString()));
  }

  /** Only when all is quiet, so nothing is owed, unpaid or on its way between groups. */
  void compare(Figures totals, HouseModel.AtProvider provider) {
    Statement whole = finance.call(upTo(today()));
    var closing = closing(whole);
    closing.only(KNOWN).expect(expected(totals), "the statement");
    Expect.equal(
        closing.sums().values().stream().mapToLong(Long::longValue).sum(),
        0L,
        "the sum of the statement's balances");
    Expect.equal(
        accounts(whole)
            .flatMap(row -> row.getPartsList().stream())
            .filter(part -> part.getPart().equals("payments"))
            .mapToLong(part -> cents(part.getClosing()))
            .sum(),
        provider.captured(),
        "the statement's payments at the provider");
    for (var currency : whole.getCurrenciesList()) {
      Expect.equal(
          List.of(cents(currency.getOpenDisputes()), cents(currency.getPendingRefunds())),
          List.of(0L, 0L),
          "what the statement calls undecided at the provider");
    }
    if (last.hasDays()) {
      comparePeriods(whole);
    }
    last = whole;
  }

  private Figures expected(Figures totals) {
    var ahead =
        new ModelReport(house.model)
            .ofTickets((show, ticket) ->
                ModelShow.local(show.latestMs(Deadline.START)).toLocalDate().isAfter(today()));
    return new Figures()
        .add("provider", totals.get("money_card"))
        .add("cash", totals.get("money_cash"))
        .add("terminal", totals.get("money_terminal"))
        .add("transfers", totals.get("money_bank_transfer"))
        .add("site", totals.get("money_site"))
        .add("paid_outside", totals.get("money_other"))
        .add("vouchers", totals.get("vouchers_spent") - totals.get("vouchers_sold"))
        .add("vouchers", -totals.get("vouchers_refunded") - totals.get("vouchers_given"))
        .add("given_away", house.model.vouchers().issued())
        .add("voided", -house.model.vouchers().voided())
        .add("old_system", house.model.oldSystem())
        .add("advance_sales", -net(ahead))
        .add("sales", net(ahead) - net(totals))
        .add("vat", net(totals) - totals.get("sales"))
        .add("donations", -totals.get("donations"));
  }

  private static long net(Figures figures) {
    return figures.get("sales")
        - figures.get("vat_" + ModelShow.VAT_PERCENT)
        - figures.get("vat_" + ModelShow.FEE_VAT_PERCENT);
  }

  /** The note on expired vouchers is no posting, and changes when a refund renews a voucher. */
  private static List<CurrencyStatement> posted(Statement statement) {
    return statement.getCurrenciesList().stream()
        .map(each -> each.toBuilder().clearExpiredVouchers().build())
        .toList();
  }

  /** The last statement stands, and it and the days since add up to the whole. */
  private void comparePeriods(Statement whole) {
    var lastDay = LocalDate.parse(last.getDays().getLastDay());
    Statement earlier = finance.call(upTo(lastDay));
    Expect.equal(posted(earlier), posted(last), "the closed period");
    var since = upTo(today());
    since.getDaysBuilder().setFirstDay(lastDay.plusDays(1).toString());
    Statement later = finance.call(since);
    column(later, AccountBalance::getOpening).expect(closing(last), "the opening balances");
    closing(later).expect(closing(whole), "the closing balances of a later period");
    column(last, AccountBalance::getDebit)
        .add(column(later, AccountBalance::getDebit), 1)
        .expect(column(whole, AccountBalance::getDebit), "the debits of two periods");
    posted(since).add(closing(last), 1).expect(closing(whole), "what the postings lead to");
  }

  private Figures posted(GetStatementRequest.Builder period) {
    List<ExportReportResponse> parts =
        finance.call(ExportReportRequest.newBuilder().setPostings(period));
    var file = ByteString.copyFrom(parts.stream().map(ExportReportResponse::getContent).toList());
    var sums = new Figures();
    try (var rows =
        CSVParser.parse(file.toStringUtf8(), CSVFormat.RFC4180.builder().setHeader().get())) {
      for (var row : rows) {
        for (var side : List.of("debit", "credit")) {
          int sign = side.equals("debit") ? 1 : -1;
          long vat = row.get("vat_side").equals(side) ? inCents(row.get("vat")) : 0;
          sums.add(row.get(side).split(":", 2)[0], sign * (inCents(row.get("gross")) - vat))
              .add("vat", sign * vat);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sums;
  }

  private static long inCents(String amount) {
    return Long.parseLong(amount.replace(".", ""));
  }

  /** At any time. A node's clock may be ahead, so the period ends tomorrow. */
  void compareOpenItems(OwedReport owed) {
    var tomorrow = today().plusDays(1);
    Statement statement = finance.call(upTo(tomorrow).addAllEnds(owed.getEndsList()));
    long told = -closing(statement).get("owed");
    long all = sum(owed.getItemsList().stream());
    // What has left at the provider past Usher is taken off, and is still on the list.
    long plain = sum(owed.getItemsList().stream().filter(this::hasPlainMoney));
    Expect.that(
        plain <= told && told <= all,
        "the statement owes %d, and the list %d to %d",
        told,
        plain,
        all);

    ListOpenInvoicesResponse invoices =
        finance.call(ListOpenInvoicesRequest.newBuilder().setParent("events/-"));
    Statement after = finance.call(upTo(tomorrow));
    if (after.getEndsList().equals(statement.getEndsList())) {
      long open =
          invoices.getBookingsList().stream()
              .mapToLong(each -> cents(each.getBooking().getCounter().getPaymentDue()))
              .sum();
      Expect.equal(closing(statement).get("invoices"), open, "the statement's open invoices");
      if (open > 0 && plain > 0) {
        house.count(Reached.STATEMENT_HAS_OPEN_ITEMS);
      }
    }
  }

  Statement untilTomorrow() {
    return finance.call(upTo(today().plusDays(1)));
  }

  private boolean hasPlainMoney(OwedItem item) {
    return house
        .model
        .payer(item.getBooking())
        .filter(payer -> payer.isUntouchedAtProvider() && !payer.mayBePaidBackTwice())
        .isPresent();
  }

  private static long sum(Stream<OwedItem> items) {
    return items.mapToLong(item -> cents(item.getAmount())).sum();
  }
}
