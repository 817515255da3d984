package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Timestamp;
import com.google.type.Money;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.CreatePromoCodeRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListPromoCodesRequest;
import dev.usher.api.booking.v1.PromoCode;
import dev.usher.api.booking.v1.ReceiptSummary;
import dev.usher.api.booking.v1.Refund;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.CategoryPrice;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.PublishEventRequest;
import dev.usher.api.catalog.v1.TicketKind;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.LedgerSummary;
import dev.usher.api.ledger.v1.ListEventBookingsRequest;
import dev.usher.api.ledger.v1.MoneyMovement;
import dev.usher.api.ledger.v1.SummarizeLedgerRequest;
import dev.usher.api.ledger.v1.TaxedAmount;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.SandboxClient;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.Parallel;
import dev.usher.tools.scenario.Poll;
import dev.usher.tools.scenario.SeatSupply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A house sells, takes back, moves and cancels through the public API. Sums are in cents. Its
 * cluster has two seat groups: hamlet-3 is in the second, with the series B.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SeasonIT {
  private static final int CONCURRENT_CALLS = 4;
  private static final long START_SECONDS =
      Instant.now().plus(Duration.ofDays(90)).getEpochSecond();

  @AutoClose private static EndToEndFixture fixture;
  private static UsherClient staff;
  private static List<Buyer> buyers;
  private static SeasonGuests guests;

  private SandboxClient.LedgerTotals before;

  private record Sale(Buyer buyer, String name) {
    Booking read() {
      var request = GetBookingRequest.newBuilder().setName(name).build();
      return buyer.client().call(BookingServiceGrpc.getGetBookingMethod(), request);
    }

    /** Returns these seats, or all, and gives the refund. */
    long giveBack(String... seats) {
      var request =
          ReturnTicketsRequest.newBuilder()
              .setName(name)
              .addAllSeats(List.of(seats))
              .setRequestId(newId());
      var done = buyer.client().call(BookingServiceGrpc.getReturnTicketsMethod(), request.build());
      return Amounts.minor(done.getCredit().getRefund());
    }
  }

  @BeforeAll
  static void hire() {
    fixture = EndToEndFixture.open("usher.groups.seats = 2");
    var password = newId();
    var user =
        User.newBuilder()
            .setEmail("season-staff@example.org")
            .setDisplayName("Staff")
            .addRoles(Role.ROLE_ORGANIZER)
            .addRoles(Role.ROLE_GATE)
            .addRoles(Role.ROLE_FINANCE);
    var operator = fixture.sale().operator();
    operator.call(
        AuthServiceGrpc.getCreateUserMethod(),
        CreateUserRequest.newBuilder().setUser(user).setPassword(password).build());
    staff = Buyer.logIn(operator, user.getEmail(), password);
    guests = new SeasonGuests(fixture, staff);
  }

  @BeforeEach
  void settle() {
    fixture.cluster().start(progress -> {});
    fixture.assertSeatsAndMoneyAgree();
    before = fixture.sale().ledgerTotals();
  }

  /** First, so that its receipts are the first of their series. */
  @Test
  @Order(1)
  void aSeasonAddsUp() throws Exception {
    buyers = guests.accounts(16);
    var first = new ArrayList<>(soldOutWithReturns());
    first.addAll(racedForACode());
    var second = repricedAndMoved();
    var third = cancelled();

    fixture.assertSeatsAndMoneyAgree();
    var bookings = Stream.of(first, second, third).map(SeasonIT::read).toList();
    assertThat(bookings)
        .map(each -> receipts(each).stream().mapToLong(SeasonIT::signed).sum())
        .containsExactly(3889_92L, 2405_00L, 0L);
    assertThat(bookings)
        .map(each -> each.stream().flatMap(b -> b.getLinesList().stream()))
        .map(lines -> lines.filter(line -> !line.getReturned()).count())
        .containsExactly(116L, 70L, 0L);
    var all = bookings.stream().flatMap(List::stream).toList();
    assertThat(receipts(all)).filteredOn(ReceiptSummary::getCreditNote).hasSize(59);
    // A has 100 receipts and 8 credit notes, B 50 and 51.
    assertThat(receipts(all).stream().map(ReceiptSummary::getNumber).sorted())
        .containsExactlyElementsOf(Stream.concat(series("A", 108), series("B", 101)).toList());
    // 3,813.00 were sent, and a bank has returned 67.00.
    assertThat(all.stream().map(Booking::getRefunded).mapToLong(Amounts::minor).sum())
        .isEqualTo(3746_00);
    assertAtProvider(150, 10107_92, 59, 3746_00);
    assertLedgerTotals();
    var listed = ListEventBookingsRequest.newBuilder().setParent("events/hamlet-3").build();
    assertThat(staff.call(LedgerServiceGrpc.getListEventBookingsMethod(), listed).getBookingsList())
        .hasSize(50)
        .allMatch(each -> each.getBuyerEmail().contains("@"));

    guests.transfer(first.get(20).buyer(), first.get(20).name());
    guests.erase(first.get(21).buyer(), first.get(21).name());
    fixture.assertSeatsAndMoneyAgree();
    assertThat(guests.mailCounts())
        .isEqualTo(
            Map.of("tickets", 150L, "refund", 9L, "moved", 40L, "cancelled", 50L, "transfer", 1L));
  }

  private static Stream<String> series(String letter, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(n -> "%s-%06d".formatted(letter, n));
  }

  /**
   * The tickets that are left, less their fees: 138 of 32.00 with 2.09 of VAT, 12 of 22.00 with
   * 1.44, 20 of 35.00 with 2.29 and 16 of 39.37 with 2.58. Their 186 fees and 4 that were kept have
   * 0.24 each.
   */
  private static void assertLedgerTotals() {
    var summary = summarize(staff);
    var totals = summary.getTotals(0);
    assertThat(totals.getVatTotalsList())
        .extracting(TaxedAmount::getVatPercent, TaxedAmount::getVat, TaxedAmount::getGross)
        .containsExactly(
            tuple("7", eur("392.78"), eur("6009.92")), tuple("19", eur("45.60"), eur("285")));
    assertThat(totals.getSales()).isEqualTo(eur("6294.92"));
    assertThat(totals.getMoneyList())
        .extracting(MoneyMovement::getMethod, each -> Amounts.minor(each.getAmount()))
        .containsExactly(tuple("card", 10107_92L - 3746_00), tuple("other", -67_00L));
    for (int node = 0; node < 3; node++) {
      assertThat(summarize(staff.startingAt(node))).isEqualTo(summary);
    }
  }

  private static LedgerSummary summarize(UsherClient client) {
    return client.call(
        LedgerServiceGrpc.getSummarizeLedgerMethod(), SummarizeLedgerRequest.getDefaultInstance());
  }

  /** 3,364.00 are sold and 128.00 go back: buyers who return a ticket lose its fee. */
  private static List<Sale> soldOutWithReturns() throws Exception {
    var seats = openHamlet("hamlet-1");
    var sales = new ArrayList<>(sell(seats.subList(0, 40), 2));
    sales.addAll(sellToGuests(seats.subList(40, 80)));
    sales.addAll(sell(seats.subList(80, 92), 2, "full", "reduced"));
    sales.addAll(sellToGuests(seats.subList(92, 104), "full", "reduced"));

    var provider = fixture.sale().sandbox();
    provider.enableFault("down", Map.of("times", "100000"));
    try {
      assertThat(sales.get(0).giveBack(seats.get(0))).isEqualTo(32_00);
      assertThat(sales.get(0).giveBack(seats.get(1))).isEqualTo(32_00);
      assertThat(sales.get(1).giveBack()).isEqualTo(64_00);
    } finally {
      provider.enableFault("none", Map.of());
    }
    return sales;
  }

  /** Nine buyers want two tickets with a code for 16: 653.92 are sold, and one pays nothing. */
  private static List<Sale> racedForACode() {
    var event = "events/hamlet-1";
    var create = CreatePromoCodeRequest.newBuilder().setParent(event).setRequestId(newId());
    create
        .getPromoCodeBuilder()
        .setCode("Spring")
        .setTicketLimit(16)
        .getDiscountBuilder()
        .setPercent("12.5");
    staff.call(BookingServiceGrpc.getCreatePromoCodeMethod(), create.build());
    var seats = seatsOf(event, "Premium");

    List<Optional<Sale>> results =
        Parallel.map(
            9,
            9,
            i -> {
              var request = CreateBookingRequest.newBuilder().setPromoCode("SPRING");
              try {
                return Optional.of(buy(buyers.get(i), seats.subList(2 * i, 2 * i + 2), request));
              } catch (CallFailedException e) {
                assertThat(e.reason()).isEqualTo("PROMO_CODE_USED_UP");
                return Optional.empty();
              }
            });

    var sales = results.stream().flatMap(Optional::stream).toList();
    assertThat(read(sales).stream().flatMap(booking -> booking.getLinesList().stream()))
        .map(line -> line.getSold().getPrice())
        .hasSize(16)
        .containsOnly(eur("40.87"));
    var list = ListPromoCodesRequest.newBuilder().setParent(event).build();
    assertThat(staff.call(BookingServiceGrpc.getListPromoCodesMethod(), list).getPromoCodesList())
        .map(PromoCode::getSoldCount)
        .containsExactly(16);
    return sales;
  }

  /** 2,740.00 are sold, and 335.00 go back with their fees. */
  private static List<Sale> repricedAndMoved() {
    var event = "events/hamlet-2";
    var seats = openHamlet("hamlet-2");
    var sales = new ArrayList<>(sell(seats.subList(0, 58), 2));
    var buyer = buyers.getLast();
    var hold =
        CreateHoldRequest.newBuilder()
            .setParent(event)
            .setHold(Hold.newBuilder().addAllSeats(seats.subList(58, 60)))
            .setRequestId(newId());
    var held = buyer.client().call(BookingServiceGrpc.getCreateHoldMethod(), hold.build());
    update("prices", Event.newBuilder().setName(event).addAllPrices(prices("36.50")));
    var booking = fixture.confirmed(buyer, buyer.bookHold(held));
    assertThat(booking.getTotal()).isEqualTo(eur("67"));
    sales.add(new Sale(buyer, booking.getName()));
    sales.addAll(sell(seats.subList(60, 80), 2));

    var nextWeek = Timestamp.newBuilder().setSeconds(START_SECONDS + 7 * 86_400);
    update("start_time", Event.newBuilder().setName(event).setStartTime(nextWeek));
    // A buyer who has cancelled by then gets no notice.
    guests.awaitMail();
    sales.subList(0, 5).forEach(sale -> assertThat(sale.giveBack()).isEqualTo(67_00));
    return sales;
  }

  /** 3,350.00 are sold and go back. Finance pays one buyer whose bank returns the refund. */
  private static List<Sale> cancelled() throws Exception {
    var event = "events/hamlet-3";
    var seats = openHamlet("hamlet-3");
    var sales = sell(seats.subList(0, 100), 2);
    assertThat(sales.getFirst().giveBack(seats.getFirst())).isEqualTo(32_00);
    assertThat(cancel(event, true).getRefund()).isEqualTo(eur("3318"));

    guests.withoutMailServer(() -> cancelAndKillLeader(event, "groups/seats-1", () -> {}));
    fixture.assertSeatsAndMoneyAgree();

    var unlucky = sales.getLast();
    var payment = ShortNames.id(unlucky.read().getPayment());
    fixture.sale().sandbox().finishRefund(payment, "failed");
    assertThat(Poll.untilTrue(EndToEndFixture.TIMEOUT, () -> unlucky.read().getRefundFailed()))
        .isTrue();
    assertThat(unlucky.read().getRefundPending()).isEqualTo(eur("67"));
    staff.call(
        PaymentServiceGrpc.getWriteOffSettlementMethod(),
        WriteOffSettlementRequest.newBuilder()
            .setBooking(unlucky.name())
            .setReason("paid by bank transfer")
            .build());
    return sales;
  }

  @Test
  void twentyThousandTicketsAreRefundedOnceWhileTheLeaderDiesAndAnotherEventSells() {
    buyers = fixture.buyers(16);
    var arena = new OrganizerClient(staff).importVenue("season", SeatSupply.ArenaPlan.of(200, 100));
    var show =
        Event.newBuilder()
            .setVenue(arena.getName())
            .setSeatLimitPerBooking(100)
            .addPrices(price("Seat", "10"));
    var sales = sell(open("arena-show", show, "Seat"), 100);
    var others = openHamlet("hamlet-4").subList(0, 20);

    cancelAndKillLeader("events/arena-show", "groups/seats-0", () -> sell(others, 2));
    fixture.assertSeatsAndMoneyAgree();

    var result = cancel("events/arena-show", false);
    assertThat(result.getTicketCount()).isEqualTo(20_000);
    assertThat(result.getRefund()).isEqualTo(eur("200000"));
    assertThat(read(sales))
        .hasSize(200)
        .allSatisfy(
            booking -> {
              assertThat(booking.getState()).isEqualTo(Booking.State.STATE_CANCELLED);
              assertThat(booking.getRefundsList())
                  .extracting(Refund::getState)
                  .containsExactly(Refund.State.STATE_MADE);
            });
    assertAtProvider(210, 200_670_00, 200, 200_000_00);
  }

  /** Returns when all refunds are made and the node is back. */
  private static void cancelAndKillLeader(String event, String group, Runnable meanwhile) {
    var found =
        Poll.until(EndToEndFixture.TIMEOUT, () -> LeaderLookup.find(fixture.status(), group));
    var leader = fixture.node(found.orElseThrow().id());
    var cancellation = cancel(event, false).getEvent().getCancellation();
    fixture.cluster().kill(leader);
    assertThat(cancellation.getComplete()).isFalse();

    meanwhile.run();
    var request = GetEventRequest.newBuilder().setName(event).build();
    assertThat(
            Poll.untilTrue(
                EndToEndFixture.TIMEOUT,
                () ->
                    staff
                        .call(CatalogServiceGrpc.getGetEventMethod(), request)
                        .getCancellation()
                        .getComplete()))
        .as("the new leader ends the walk")
        .isTrue();
    fixture.cluster().start(progress -> {});
    fixture.awaitSettlements();
  }

  private static CancelEventResponse cancel(String event, boolean validateOnly) {
    var request =
        CancelEventRequest.newBuilder()
            .setName(event)
            .setReason("Storm warning")
            .setValidateOnly(validateOnly)
            .setRequestId(newId());
    return staff.call(CatalogServiceGrpc.getCancelEventMethod(), request.build());
  }

  private void assertAtProvider(int captures, long captured, int refunds, long refunded) {
    assertThat(fixture.sale().ledgerTotals())
        .isEqualTo(
            new SandboxClient.LedgerTotals(
                0,
                before.captures() + captures,
                before.capturedMinor() + captured,
                before.refunds() + refunds,
                before.refundedMinor() + refunded));
  }

  /** Returns its 104 Standard seats. */
  private static List<String> openHamlet(String id) {
    var reduced =
        TicketKind.newBuilder()
            .setKindId("reduced")
            .setDisplayName("Reduced")
            .addPrices(price("Standard", "23.50"));
    var event =
        Event.newBuilder()
            .setVenue(fixture.sale().event().getVenue())
            .addAllPrices(prices("33.50"))
            .addTicketKinds(reduced)
            .setFee(eur("1.50"))
            .setVatPercent("7")
            .setFeeVatPercent("19")
            .setKeepFeeOnReturn(true);
    return open(id, event, "Standard");
  }

  /** Puts an event on sale, and returns the seats of a category. */
  private static List<String> open(String id, Event.Builder event, String category) {
    event.setDisplayName(id).setStartTime(Timestamp.newBuilder().setSeconds(START_SECONDS));
    var create =
        CreateEventRequest.newBuilder().setEventId(id).setEvent(event).setRequestId(newId());
    var name = staff.call(CatalogServiceGrpc.getCreateEventMethod(), create.build()).getName();
    var publish = PublishEventRequest.newBuilder().setName(name).setRequestId(newId());
    staff.call(CatalogServiceGrpc.getPublishEventMethod(), publish.build());
    return seatsOf(name, category);
  }

  private static List<String> seatsOf(String event, String category) {
    return PageFetcher.seats(staff, event, false).stream()
        .filter(seat -> seat.getCategory().equals(category))
        .map(Seat::getName)
        .toList();
  }

  private static void update(String path, Event.Builder event) {
    var request =
        UpdateEventRequest.newBuilder()
            .setEvent(event)
            .setUpdateMask(FieldMask.newBuilder().addPaths(path))
            .setRequestId(newId());
    staff.call(CatalogServiceGrpc.getUpdateEventMethod(), request.build());
  }

  /** Sells the seats in their order, {@code each} to a booking. */
  private static List<Sale> sell(List<String> seats, int each, String... kindIds) {
    return Parallel.map(
        seats.size() / each,
        CONCURRENT_CALLS,
        i ->
            buy(
                buyers.get(i % buyers.size()),
                seats.subList(i * each, (i + 1) * each),
                CreateBookingRequest.newBuilder().addAllKindIds(List.of(kindIds))));
  }

  private static Sale buy(Buyer buyer, List<String> seats, CreateBookingRequest.Builder request) {
    request
        .setParent(seats.getFirst().substring(0, seats.getFirst().indexOf("/seats/")))
        .setBooking(Booking.newBuilder().addAllSeats(seats))
        .setPaymentMethod(buyer.paymentMethod())
        .setRequestId(newId());
    var booking = buyer.client().call(BookingServiceGrpc.getCreateBookingMethod(), request.build());
    if (booking.getState() != Booking.State.STATE_CONFIRMED) {
      fixture.confirmed(buyer, booking);
    }
    return new Sale(buyer, booking.getName());
  }

  /** Two seats to each new guest. */
  private static List<Sale> sellToGuests(List<String> seats, String... kindIds) {
    return Parallel.map(
        seats.size() / 2,
        CONCURRENT_CALLS,
        i -> {
          var sold = guests.buy(seats.subList(2 * i, 2 * i + 2), kindIds);
          return new Sale(sold.guest(), sold.booking().getName());
        });
  }

  private static List<Booking> read(List<Sale> sales) {
    return Parallel.map(sales.size(), CONCURRENT_CALLS, i -> sales.get(i).read());
  }

  private static List<ReceiptSummary> receipts(List<Booking> bookings) {
    return bookings.stream().flatMap(booking -> booking.getReceiptsList().stream()).toList();
  }

  private static long signed(ReceiptSummary receipt) {
    return Amounts.minor(receipt.getAmount()) * (receipt.getCreditNote() ? -1 : 1);
  }

  private static List<CategoryPrice> prices(String standard) {
    return List.of(
        price("Premium", "46.50"), price("Standard", standard), price("Economy", "19.50"));
  }

  private static CategoryPrice price(String category, String amount) {
    return CategoryPrice.newBuilder().setCategory(category).setPrice(eur(amount)).build();
  }

  private static Money eur(String amount) {
    return Amounts.parse(amount, "EUR");
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
