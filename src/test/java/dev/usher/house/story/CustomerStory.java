package dev.usher.house.story;

import static dev.usher.house.story.StoryShop.eur;
import static dev.usher.house.story.StoryShop.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.booking.v1.BestAvailable;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.counter.v1.Customer;
import dev.usher.api.counter.v1.HoldSeatsRequest;
import dev.usher.api.counter.v1.InvoiceTerms;
import dev.usher.api.counter.v1.OpenShiftRequest;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.counter.v1.RecordBankTransferRequest;
import dev.usher.api.counter.v1.RecordPayoutRequest;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.counter.v1.SellTicketsRequest;
import dev.usher.api.counter.v1.Shift;
import dev.usher.api.counter.v1.Tender;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.house.v1.House;
import dev.usher.api.house.v1.UpdateHouseRequest;
import dev.usher.api.order.v1.Bill;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.GetBillRequest;
import dev.usher.api.order.v1.HoldSeriesRequest;
import dev.usher.api.order.v1.ListSubscribersRequest;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.OrderItems;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.RenewSeriesResponse;
import dev.usher.api.order.v1.ReserveOrderRequest;
import dev.usher.api.order.v1.SaveSeriesRequest;
import dev.usher.api.order.v1.SellOrderRequest;
import dev.usher.api.order.v1.Series;
import dev.usher.api.order.v1.Subscriber;
import dev.usher.api.report.v1.DayRange;
import dev.usher.api.report.v1.GetStatementRequest;
import dev.usher.api.report.v1.Statement;
import dev.usher.house.story.Stage.Client;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A December and a January on the telephone: what is kept is paid by link and on invoice while
 * nodes die, and the statements add up to the cent. In August the subscription is renewed.
 */
public final class CustomerStory {
  private static final String LEAR = "events/winter-lear";
  private static final String TOSCA = "events/winter-tosca";
  private static final String OTHER_TOSCA = "events/winter-tosca-2";
  private static final String SWANS = "events/winter-swans";
  private static final String SERIES = "series/winter";
  private static final String NEXT_SERIES = "series/autumn";

  private static final String DECEMBER =
      "{advance_sales=-540.00, cash=50.00, donations=-5.00, invoices=456.00, owed=-21.40,"
          + " provider=48.48, sales=-324.00, terminal=21.40, transfers=400.00, vat=-60.48,"
          + " vouchers=-25.00}";
  private static final String JANUARY =
      "{cash=28.60, donations=-5.00, provider=48.48, sales=-864.00, terminal=21.40,"
          + " transfers=856.00, vat=-60.48, vouchers=-25.00}";

  private final Stage stage;
  private final Function<String, Client> byLink;
  private final StoryShop shop;
  private final Client organizer;
  private final Client clerk;
  private final Client finance;
  private final LocalDate newYear;
  private String shift = "";

  /** Follows {@link OrderStory}, whose venue it uses. */
  public CustomerStory(Stage stage, Function<String, Client> byLink) {
    this.stage = stage;
    this.byLink = byLink;
    var today = LocalDate.ofInstant(Instant.ofEpochMilli(stage.millis()), ZoneOffset.UTC);
    this.newYear = today.plusMonths(3).withDayOfYear(1).plusYears(1);
    stage.waitUntil(Timestamps.toMillis(day(-30)));
    this.shop = new StoryShop(stage, "winter");
    this.organizer = shop.account(Role.ROLE_ORGANIZER);
    this.clerk = shop.account(Role.ROLE_BOX_OFFICE);
    this.finance = shop.account(Role.ROLE_FINANCE);
  }

  public void play() {
    open();
    var before = closing(-1);
    var voucher = SellOrderRequest.newBuilder().setItems(items().addGifts(eur("50.00")));
    Order gift = clerk.call(voucher.setTender(tender(Tender.Method.METHOD_CASH)));
    var ann = annPaysByLink(gift.getGifts(0).getVoucher().getCode());
    var invoices = theSchoolIsInvoiced();
    transfer(invoices.get(LEAR), "321.00");
    transfer(invoices.get(TOSCA), "79.00");
    var bob = bobBuysAndSwansIsCancelled(ann);

    stage.waitUntil(Timestamps.toMillis(day(1)));
    publish(OTHER_TOSCA, "53.50", 24);
    var annsTosca =
        ann.getPartsList().stream()
            .map(Order.Part::getBooking)
            .filter(name -> name.startsWith(TOSCA))
            .findAny()
            .orElseThrow();
    clerk.call(
        ExchangeTicketsRequest.newBuilder()
            .setName(annsTosca)
            .setNewEvent(OTHER_TOSCA)
            .setChoice(best(1))
            .setWaive(true)
            .setReason("Subscriber"));
    transfer(invoices.get(TOSCA), "456.00");
    clerk.call(
        RecordPayoutRequest.newBuilder().setName(bob).setTender(tender(Tender.Method.METHOD_CASH)));

    assertThat(since(before, closing(-1))).isEqualTo(DECEMBER);
    assertThat(since(before, closing(30))).isEqualTo(JANUARY);
    annIsInvitedInAugust();
  }

  private void open() {
    stage
        .operator()
        .call(
            UpdateHouseRequest.newBuilder()
                .setHouse(House.newBuilder().setBankAccount("IBAN 1"))
                .setUpdateMask(FieldMask.newBuilder().addPaths("bank_account")));
    publish(LEAR, "32.10", -12);
    publish(TOSCA, "53.50", 14);
    publish(SWANS, "21.40", 19);
    saveSeries(SERIES, LEAR, TOSCA);
    shift =
        clerk
            .<Shift>call(
                OpenShiftRequest.newBuilder()
                    .setParent("tills/winter")
                    .setOpeningFloat(eur("100.00")))
            .getName();
  }

  private Order annPaysByLink(String voucherCode) {
    Order held =
        clerk.call(
            HoldSeriesRequest.newBuilder()
                .setName(SERIES)
                .setAtCounter(true)
                .addChoices(SeatChoice.newBuilder().addSeats(LEAR + "/seats/floor-a-1")));
    var kept =
        StoryShop.itemsOf(held)
            .addHolds(hold(SWANS, 1))
            .addGifts(eur("25.00"))
            .setDonation(eur("5.00"));
    var before = closing(30);
    var bill = keep(kept, Customer.newBuilder().setDisplayName("Ann").setEmail("ann@example.org"));
    assertThat(closing(30)).isEqualTo(before);
    organizer.call(
        UpdateEventRequest.newBuilder()
            .setEvent(Event.newBuilder().setName(TOSCA).setStartTime(day(15)))
            .setUpdateMask(FieldMask.newBuilder().addPaths("start_time")));

    var payment = payment(bill, "69.88");
    payment.getItemsBuilder().setKeptExtras(true).addVoucherCodes(voucherCode);
    var atTheTill =
        SellOrderRequest.newBuilder()
            .setItems(items().addAllReservations(names(bill)))
            .setTender(tender(Tender.Method.METHOD_CASH));
    var tab = byLink.apply(bill.getLink());
    stage.together(
        List.of(
            () -> tab.call(payment),
            () -> {
              shop.killBeforeTheAnswer(
                  stage.leaderOfOrders(), "capture", "/captured/count", () -> {});
              assertThat(clerk.refusal(atTheTill)).isIn("HOLD_PAYING", "NOT_RESERVED");
            }));
    stage.recover();
    var order = shop.confirmed(clerk, tab.call(payment));
    assertThat(order.getPartsList())
        .map(Order.Part::getBooking)
        .containsExactlyInAnyOrderElementsOf(names(bill));
    return order;
  }

  /** Returns the invoiced bookings by their events. */
  private Map<String, String> theSchoolIsInvoiced() {
    var kept = items(hold(LEAR, 10), hold(TOSCA, 10));
    stage.kill(stage.leaderOfOrders());
    var bill = keep(kept, Customer.newBuilder().setDisplayName("School"));
    stage.recover();
    var terms =
        InvoiceTerms.newBuilder().setBuyerDisplayName("School").setBuyerPostalAddress("Leeds");
    var invoices = new TreeMap<String, String>();
    for (var name : names(bill)) {
      clerk.call(PayBookingRequest.newBuilder().setName(name).setInvoice(terms));
      invoices.put(name.replaceFirst("/bookings/.*", ""), name);
    }
    return invoices;
  }

  private String bobBuysAndSwansIsCancelled(Order ann) {
    Booking bob =
        clerk.call(
            SellTicketsRequest.newBuilder()
                .setParent(SWANS)
                .setChoice(best(1))
                .setTender(tender(Tender.Method.METHOD_TERMINAL).setSlipNumber("1")));
    shop.killBeforeTheAnswer(
        stage.leaderOfOrders(),
        "refund",
        "/refunded/count",
        () -> organizer.call(CancelEventRequest.newBuilder().setName(SWANS).setReason("Illness")));
    stage.recover();
    shop.await(clerk, ann, order -> order.getRefunded().equals(eur("21.40")));
    return bob.getName();
  }

  private void annIsInvitedInAugust() {
    stage.waitUntil(Timestamps.toMillis(day(215)));
    publish("events/autumn-lear", "32.10", 280);
    publish("events/autumn-tosca", "53.50", 300);
    saveSeries(NEXT_SERIES, "events/autumn-lear", "events/autumn-tosca");
    var renew =
        RenewSeriesRequest.newBuilder()
            .setName(NEXT_SERIES)
            .setRenewedSeries(SERIES)
            .setRenewEndTime(day(245))
            .setReserve(true);
    assertThat(clerk.<RenewSeriesResponse>call(renew).getReservedCount()).isEqualTo(1);
    var ann = subscriber();
    assertThat(ann.getDisplayName()).isEqualTo("Ann");
    assertThat(ann.getRenewal()).isEqualTo(Subscriber.Renewal.RENEWAL_OPEN);

    Bill bill = clerk.call(GetBillRequest.newBuilder().setName(ann.getRenewalBooking() + "/bill"));
    shop.confirmed(clerk, byLink.apply(bill.getLink()).call(payment(bill, "68.48")));
    assertThat(subscriber().getRenewal()).isEqualTo(Subscriber.Renewal.RENEWAL_RENEWED);
  }

  private Subscriber subscriber() {
    return clerk
        .<ListSubscribersResponse>call(
            ListSubscribersRequest.newBuilder().setName(SERIES).setRenewingSeries(NEXT_SERIES))
        .getSubscribers(0);
  }

  private Bill keep(OrderItems.Builder items, Customer.Builder customer) {
    return clerk.call(
        ReserveOrderRequest.newBuilder()
            .setItems(items)
            .setCustomer(customer)
            .setPayByTime(shop.in(Duration.ofDays(14))));
  }

  private static List<String> names(Bill bill) {
    return bill.getReservationsList().stream().map(each -> each.getBooking().getName()).toList();
  }

  private static CreateOrderRequest.Builder payment(Bill bill, String money) {
    return StoryShop.order(items().addAllReservations(names(bill)), money, "card")
        .setBill(names(bill).getFirst() + "/bill");
  }

  private void transfer(String invoice, String amount) {
    finance.call(
        RecordBankTransferRequest.newBuilder()
            .setName(invoice)
            .setKind(RecordBankTransferRequest.Kind.KIND_RECEIVED)
            .setAmount(eur(amount)));
  }

  private String hold(String event, int count) {
    return clerk
        .<Hold>call(HoldSeatsRequest.newBuilder().setParent(event).setChoice(best(count)))
        .getName();
  }

  private static SeatChoice.Builder best(int count) {
    return SeatChoice.newBuilder().setBestAvailable(BestAvailable.newBuilder().setCount(count));
  }

  private Tender.Builder tender(Tender.Method method) {
    return Tender.newBuilder().setMethod(method).setShift(shift);
  }

  private void publish(String name, String price, int day) {
    StoryShop.publish(organizer, name, price, Event.newBuilder().setStartTime(day(day)));
  }

  private void saveSeries(String name, String... events) {
    var series =
        Series.newBuilder()
            .setName(name)
            .setDisplayName("Two evenings")
            .setSameSeat(true)
            .addAllEvents(List.of(events))
            .addPrices(Series.Price.newBuilder().setCategory("stalls").setPrice(eur("68.48")));
    organizer.call(SaveSeriesRequest.newBuilder().setSeries(series));
  }

  /** Noon of a day that is counted from 1 January. */
  private Timestamp day(int day) {
    return Timestamps.fromSeconds(
        newYear.plusDays(day).atTime(12, 0).toEpochSecond(ZoneOffset.UTC));
  }

  /** The balances at the end of that day, in cents. */
  private Map<String, Long> closing(int day) {
    var last = newYear.plusDays(day);
    var days =
        DayRange.newBuilder()
            .setFirstDay(last.withDayOfMonth(1).toString())
            .setLastDay(last.toString());
    var balances = new TreeMap<String, Long>();
    for (var currency :
        finance
            .<Statement>call(GetStatementRequest.newBuilder().setDays(days).setTimeZone("UTC"))
            .getCurrenciesList()) {
      for (var row : currency.getAccountsList()) {
        balances.put(
            row.getAccount(),
            row.getClosing().getUnits() * 100 + row.getClosing().getNanos() / 10_000_000);
      }
    }
    return balances;
  }

  private static String since(Map<String, Long> before, Map<String, Long> now) {
    var changes = new TreeMap<String, BigDecimal>();
    now.forEach((account, cents) -> changes.put(account, BigDecimal.valueOf(cents, 2)));
    before.forEach(
        (account, cents) -> changes.merge(account, BigDecimal.valueOf(-cents, 2), BigDecimal::add));
    changes.values().removeIf(change -> change.signum() == 0);
    return changes.toString();
  }
}
