package dev.usher.chat;

import static com.google.common.collect.Iterables.getOnlyElement;
import static com.google.common.collect.MoreCollectors.onlyElement;

import dev.usher.TestRandom;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.TestPrincipal;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.BookingTerms;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.exchange.ExchangeSaga;
import dev.usher.booking.exchange.TestExchanges;
import dev.usher.booking.order.OrderSaga;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.booking.tender.TicketTender;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.raft.GroupId;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.OpenOrder;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PlanStandingArea;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatAccess;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VisitorInfo;
import dev.usher.seats.proto.VoucherRecord;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.WayToPay;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/**
 * Four events on a real seat model: Hamlet on Friday 9 and Saturday 10 January 2026, a free jazz
 * evening, The Tempest. Each has rows A and B of six seats in the stalls (£45) and row C of four in
 * the circle (£25), and a limit of six tickets per booking. Today is Thursday 1 January.
 */
final class ChatFixture {
  static final Duration TIMEOUT = Duration.ofSeconds(25);

  private static final int SEAT_LIMIT = 6;
  private static final ZoneId LONDON = ZoneId.of("Europe/London");
  static final Languages LANGUAGES = new Languages(LONDON);

  static {
    // Beside other tests, loading the languages can use up the time of the first turn.
    LANGUAGES.load();
  }

  final LocalReplica<SeatGroupView> replica =
      new LocalReplica<>(new GroupId("seats-0"), new SeatGroupState());
  final SeatGroups seats = new SeatGroups(List.of(replica));
  final FakeBookings bookings = new FakeBookings(seats);
  final ChatDirectoryFixture directory;
  final ChatbotActor.ChatDependencies deps;

  ChatFixture() {
    this(new ChatDirectoryFixture());
  }

  ChatFixture(ChatDirectoryFixture directory) {
    this(directory, false);
  }

  /**
   * @param season whether the events are those of {@link ChatSeason} instead
   */
  ChatFixture(ChatDirectoryFixture directory, boolean season) {
    this.directory = directory;
    this.deps =
        ChatbotActor.ChatDependencies.of(
            LANGUAGES,
            LONDON,
            () -> Instant.ofEpochMilli(replica.time()),
            new ActionExecutor(
                seats,
                directory.directory,
                bookings,
                true,
                List.of(WayToPay.PAYPAL, WayToPay.IDEAL)));
    if (season) {
      ChatSeason.addTo(this);
      return;
    }
    createEvent(
        "hamlet-fri", "Hamlet", "Royal Theatre", "London", "2026-01-09T19:30:00Z", 4500, 2500);
    createEvent(
        "hamlet-sat", "Hamlet", "Royal Theatre", "London", "2026-01-10T19:30:00Z", 4500, 2500);
    createEvent("jazz", "An Evening of Jazz", "Corn Hall", "Leeds", "2026-01-16T20:00:00Z", 0, 0);
    createEvent("tempest", "The Tempest", "Corn Hall", "Leeds", "2026-02-01T19:30:00Z", 4500, 2500);
  }

  private void createEvent(
      String id, String name, String venue, String city, String start, long stalls, long circle) {
    createEvent(event(id, name, venue, city, start, stalls, circle));
  }

  /**
   * Adds Othello in New York on Friday 9 January at 15:00 and 20:00, which is Saturday in London,
   * and Carmen on 1 January at 23:30 there.
   */
  void addEventsAbroad() {
    Map.of(
            "othello-day",
            "2026-01-09T20:00:00Z",
            "othello-night",
            "2026-01-10T01:00:00Z",
            "carmen",
            "2026-01-02T04:30:00Z")
        .forEach((id, start) -> {
          var name = id.equals("carmen") ? "Carmen" : "Othello";
          var event = event(id, name, "Hudson Hall", "New York", start, 4500, 2500).toBuilder();
          event.getOtherFieldsBuilder().setTimeZone("America/New_York");
          createEvent(event.build());
        });
  }

  /** The organizer changes The Tempest. */
  void changeTempest(String change) {
    var command = SeatCommand.newBuilder();
    var update = command.getUpdateEventBuilder().setEventId("tempest").setStaffUserId("olga");
    switch (change) {
      case "cancels" ->
          command
              .getCancelEventBuilder()
              .setEventId("tempest")
              .setStaffUserId("olga")
              .setReason("storm");
      case "pauses" -> update.addFields("paused").getValuesBuilder().setPaused(true);
      case "opens_later" ->
          update
              .addFields("sale_start_time")
              .getValuesBuilder()
              .setSaleStartTimeMillis(millis("2026-01-05T10:00:00Z"));
      case "ends_sale" ->
          update
              .addFields("sale_end_time")
              .getValuesBuilder()
              .setSaleEndTimeMillis(replica.time() + 60_000);
      case "ends_refunds" ->
          update
              .addFields("refund_end_time")
              .getValuesBuilder()
              .setRefundEndTimeMillis(replica.time() + 60_000);
      case "moves" ->
          update
              .addFields("start_time")
              .getValuesBuilder()
              .setStartTimeMillis(millis("2026-02-08T18:00:00Z"));
      case "keeps_fee" -> {
        update.addFields("keep_fee_on_return").getValuesBuilder().setKeepFeeOnReturn(true);
        update
            .getPricesBuilder()
            .setCurrency("GBP")
            .addFields("fee")
            .getValuesBuilder()
            .setFeeMinor(200);
      }
      case "adds_kinds" ->
          update
              .getPricesBuilder()
              .setCurrency("GBP")
              .addFields("ticket_kinds")
              .getValuesBuilder()
              .addKinds(
                  KindRecord.newBuilder()
                      .setKindId("junior")
                      .setDisplayName("Under 16")
                      .setNeedsProof(true)
                      .addPrices(price("Premium", 2000)))
              .addKinds(
                  KindRecord.newBuilder()
                      .setKindId("press")
                      .setDisplayName("Press")
                      .setStaffOnly(true)
                      .addPrices(price("Premium", 0)));
      default -> throw new AssertionError(change);
    }
    propose(command.build());
  }

  private static long millis(String time) {
    return Instant.parse(time).toEpochMilli();
  }

  /** Anna returns one ticket for The Tempest, without the assistant. */
  void returnTicket(String seatId) {
    var command = SeatCommand.newBuilder();
    command
        .getReturnTicketsBuilder()
        .setEventId("tempest")
        .setBookingId(bookingWith("tempest", seatId))
        .setUserId("anna")
        .addSeatIds(seatId);
    propose(command.build());
  }

  /** The box office exchanges one of Anna's tickets for The Tempest for seat B-1. */
  void exchangeTicket(String seatId) {
    var order =
        TestExchanges.order(
            BookingRefs.of("tempest", bookingWith("tempest", seatId)),
            List.of(seatId),
            BookingRefs.of("tempest", "b" + "1".repeat(32)),
            List.of("B-1"));
    new ExchangeSaga(seats, TIMEOUT).run(TestExchanges.waiving(order)).toCompletableFuture().join();
  }

  /** At the checkout, Anna chooses a kind for the first of her two held seats. */
  void chooseKindAtCheckout() {
    var hold =
        replica
            .readStale(view -> getOnlyElement(view.holdsOf("anna")).hold())
            .toCompletableFuture()
            .join();
    var command = SeatCommand.newBuilder();
    command
        .getUpdateHoldBuilder()
        .setEventId(hold.getEventId())
        .setHoldId(hold.getHoldId())
        .setUserId("anna")
        .addKindIds("junior")
        .addKindIds("");
    propose(command.build());
  }

  /**
   * Adds Faust in Vienna on 5 January at 15:00, before all other events. Its hall has a Parterre
   * with two wheelchair spaces and their free companion seats, a box with labels, and a yard for
   * 20.
   */
  void addYardEvent() {
    var plan =
        Plan.newBuilder()
            .addCategories("Premium")
            .addCategories("Standard")
            .addCategories("Companion");
    addRow(plan, "Parterre", "A", 6, "Premium", 0);
    addRow(plan, "Box", "B", 2, "Premium", 20);
    plan.getSeatsBuilder(0).setAccess(SeatAccess.SEAT_ACCESS_COMPANION).setCategory("Companion");
    plan.getSeatsBuilder(1).setAccess(SeatAccess.SEAT_ACCESS_WHEELCHAIR);
    plan.getSeatsBuilder(2).setAccess(SeatAccess.SEAT_ACCESS_COMPANION).setCategory("Companion");
    plan.getSeatsBuilder(3).setAccess(SeatAccess.SEAT_ACCESS_WHEELCHAIR);
    plan.getSeatsBuilder(6).setRowLabel("Royal box").setSeatLabel("Left chair");
    plan.getSeatsBuilder(7).setRowLabel("Royal box").setSeatLabel("Right chair");
    plan.addStandingAreas(
        PlanStandingArea.newBuilder()
            .setAreaId("yard")
            .setDisplayName("Yard")
            .setCategory("Standard")
            .setCapacity(20)
            .setFirstPosition(plan.getSeatsCount()));
    IntStream.rangeClosed(1, 20)
        .forEach(n ->
            plan.addSeats(
                PlanSeat.newBuilder()
                    .setSeatId("yard-" + n)
                    .setSection("Yard")
                    .setCategory("Standard")
                    .setY(40)));
    createEvent(
        event("faust", "Faust", "Burg", "Vienna", "2026-01-05T15:00:00Z", 3000, 1000).toBuilder()
            .setPlan(plan)
            .addPrices(price("Companion", 0))
            .build());
  }

  /** Adds Macbeth, where B-1 is for a wheelchair and B-2 for a companion. */
  void addAccessibleEvent() {
    var event =
        event("macbeth", "Macbeth", "Corn Hall", "Leeds", "2026-03-01T19:30:00Z", 4500, 2500)
            .toBuilder();
    event.getPlanBuilder().getSeatsBuilder(6).setAccess(SeatAccess.SEAT_ACCESS_WHEELCHAIR);
    event.getPlanBuilder().getSeatsBuilder(7).setAccess(SeatAccess.SEAT_ACCESS_COMPANION);
    createEvent(event.build());
  }

  private static CreateEvent event(
      String id, String name, String venue, String city, String start, long stalls, long circle) {
    return CreateEvent.newBuilder()
        .setEventId(id)
        .setDisplayName(name)
        .setVenueId("venue")
        .setVenueDisplayName(venue)
        .setCity(city)
        .setStartTimeMillis(Instant.parse(start).toEpochMilli())
        .setCurrency("GBP")
        .setSeatLimitPerBooking(SEAT_LIMIT)
        .setPlan(plan())
        .addPrices(price("Premium", stalls))
        .addPrices(price("Standard", circle))
        .setInfo(
            VisitorInfo.newBuilder().setParking("under the market square").setDurationMinutes(150))
        .build();
  }

  void createEvent(CreateEvent event) {
    propose(SeatCommand.newBuilder().setCreateEvent(event).build());
    var publish = PublishEvent.newBuilder().setEventId(event.getEventId());
    propose(SeatCommand.newBuilder().setPublishEvent(publish).build());
  }

  private static PriceRecord price(String category, long minor) {
    return PriceRecord.newBuilder().setCategory(category).setPriceMinor(minor).build();
  }

  private static Plan plan() {
    var plan = Plan.newBuilder().addCategories("Premium").addCategories("Standard");
    addRow(plan, "Stalls", "A", 6, "Premium", 0);
    addRow(plan, "Stalls", "B", 6, "Premium", 10);
    addRow(plan, "Circle", "C", 4, "Standard", 30);
    return plan.build();
  }

  private static void addRow(
      Plan.Builder plan, String section, String row, int count, String category, double y) {
    IntStream.rangeClosed(1, count)
        .forEach(n ->
            plan.addSeats(
                PlanSeat.newBuilder()
                    .setSeatId(row + "-" + n)
                    .setSection(section)
                    .setRow(row)
                    .setNumber(Integer.toString(n))
                    .setCategory(category)
                    .setX(n * 10.0 + (6 - count) * 5.0)
                    .setY(y)));
  }

  void propose(SeatCommand command) {
    var outcome = seats.propose("", command, TIMEOUT).toCompletableFuture().join();
    if (!(outcome instanceof SeatOutcome.Applied)) {
      throw new AssertionError("command not applied: " + outcome);
    }
  }

  void proposeToOrders(SeatCommand.Builder command) {
    SeatGroups.propose(replica, "", command.build(), TIMEOUT).toCompletableFuture().join();
  }

  /** Another user books these seats. */
  void bookAsOther(String eventId, List<String> seatIds) {
    for (int from = 0; from < seatIds.size(); from += SEAT_LIMIT) {
      bookBatchAsOther(eventId, seatIds.subList(from, Math.min(from + SEAT_LIMIT, seatIds.size())));
    }
  }

  private void bookBatchAsOther(String eventId, List<String> seatIds) {
    long total =
        replica
            .readStale(view -> seatIds.stream().mapToLong(id -> priceOf(view, eventId, id)).sum())
            .toCompletableFuture()
            .join();
    var request =
        new BookingCoordinator.BookingRequest(
            new BookingTerms(
                TestPrincipal.customer("other-" + seatIds.getFirst()).userId(),
                ResourceIds.bookingId(
                    TestPrincipal.customer("other-" + seatIds.getFirst()).userId(),
                    "other-" + eventId + seatIds),
                eventId,
                seatIds,
                "",
                "pm_other",
                OptionalLong.of(total),
                "GBP"),
            false,
            BookingRecord.State.STATE_CONFIRMED,
            CardUse.SAVED);
    var result = bookings.commit(request).toCompletableFuture().join();
    if (!(result instanceof BookingCoordinator.Booked)) {
      throw new AssertionError("not booked: " + result);
    }
  }

  /** The user pays for their only hold, without the assistant. */
  void payAtCheckout(String userId) {
    var hold =
        replica
            .readStale(view -> getOnlyElement(view.holdsOf(userId)).hold())
            .toCompletableFuture()
            .join();
    var request =
        new BookingCoordinator.BookingRequest(
            new BookingTerms(
                userId,
                ResourceIds.bookingId(userId, "checkout"),
                hold.getEventId(),
                List.of(),
                hold.getHoldId(),
                "pm_new",
                OptionalLong.of(hold.getTotalMinor()),
                hold.getCurrency()),
            true,
            BookingRecord.State.STATE_CONFIRMED,
            CardUse.SAVED);
    bookings.book(request, TIMEOUT).toCompletableFuture().join();
  }

  /** Of Anna's hold, with a voucher of 10.00. */
  void openOrder(boolean noReturn) {
    var hold =
        replica
            .readStale(view -> getOnlyElement(view.holdsOf("anna")).hold())
            .toCompletableFuture()
            .join();
    var log = new SeatSteps(seats, TIMEOUT);
    var issue = SeatCommand.newBuilder();
    issue
        .getIssueVouchersBuilder()
        .addVouchersBuilder()
        .setVoucherId("v")
        .setOrigin(VoucherRecord.Origin.ORIGIN_ISSUED)
        .setCurrency(hold.getCurrency())
        .setInitialMinor(1000);
    log.apply(issue, BookingName.ORDERS).toCompletableFuture().join();
    var open =
        OpenOrder.newBuilder()
            .setUserId("anna")
            .setCurrency(hold.getCurrency())
            .setTtlMillis(Duration.ofHours(1).toMillis());
    open.getTermsBuilder()
        .addPartsBuilder()
        .setBooking(BookingRefs.of(hold.getEventId(), "part"))
        .setHoldId(hold.getHoldId())
        .setAmountMinor(hold.getTotalMinor())
        .setNoReturn(noReturn);
    open.getTermsBuilder()
        .addPrepaidBuilder()
        .setMethod(MoneyMovement.Method.METHOD_VOUCHER)
        .setReference("v")
        .setAmountMinor(1000);
    new OrderSaga(log).begin("o", open.build()).toCompletableFuture().join();
  }

  void payOrder() {
    var saga = new OrderSaga(new SeatSteps(seats, TIMEOUT));
    var due =
        saga.read("o")
            .toCompletableFuture()
            .join()
            .flatMap(StoredOrder::attempt)
            .orElseThrow()
            .getOrder();
    var command = SeatCommand.newBuilder().setCommitBooking(due.toBuilder().setPaymentId("pi_o"));
    propose(command.build());
    command
        .getRecordCaptureBuilder()
        .setEventId(BookingName.ORDERS)
        .setBookingId("o")
        .setCapturedMinor(due.getTotalMinor());
    propose(command.build());
    saga.read("o")
        .thenCompose(paid -> saga.finish(paid.orElseThrow()))
        .toCompletableFuture()
        .join();
  }

  void handBack() {
    replica
        .readStale(view -> view.pendingSettlements(1).getFirst())
        .thenCompose(new TicketTender(new SeatSteps(seats, TIMEOUT))::refund)
        .toCompletableFuture()
        .join();
  }

  /** The provider reports a refund or a dispute of all of the only booking. */
  void reverse(ReversalRecord.State state) {
    var booking =
        replica
            .readStale(view -> getOnlyElement(view.bookingsAfter("", "", 2)))
            .toCompletableFuture()
            .join();
    var command = SeatCommand.newBuilder();
    command
        .getRecordReversalsBuilder()
        .setEventId(booking.getEventId())
        .setBookingId(booking.getBookingId())
        .setPaymentId(booking.getPaymentId())
        .addReversals(
            ReversalRecord.newBuilder()
                .setId("re_1")
                .setNumber(booking.getState() == BookingRecord.State.STATE_CANCELLED ? 1 : 0)
                .setState(state)
                .setAmountMinor(booking.getTotalMinor()));
    propose(command.build());
  }

  /** The counter sells a seat on invoice, and 10.00 of it have arrived. */
  void sellOnInvoice(String userId, String eventId, String seatId) {
    var sale = SeatCommand.newBuilder();
    sale.getSellTicketsBuilder()
        .setBookingId("b1")
        .setUserId(userId)
        .setInvoiceDays(14)
        .getSeatsBuilder()
        .setEventId(eventId)
        .setUserId("clerk")
        .addSeatIds(seatId);
    propose(sale.build());
    var transfer = SeatCommand.newBuilder();
    transfer
        .getRecordBankTransferBuilder()
        .setEventId(eventId)
        .setBookingId("b1")
        .setStaffUserId("clerk")
        .setRequestId("t1")
        .setAmountMinor(1000)
        .setCurrency("GBP");
    propose(transfer.build());
  }

  void redeemTicket(String eventId, String seatId) {
    var redeem = SeatCommand.newBuilder();
    redeem
        .getRedeemTicketBuilder()
        .setEventId(eventId)
        .setBookingId(bookingWith(eventId, seatId))
        .setSeatId(seatId)
        .setRedemptionId("gate");
    propose(redeem.build());
  }

  String bookingWith(String eventId, String seatId) {
    return replica
        .readStale(view ->
            view.bookingsAfter("", "", 100).stream()
                .filter(booking -> booking.getEventId().equals(eventId))
                .filter(booking -> booking.getState() == BookingRecord.State.STATE_CONFIRMED)
                .filter(booking -> booking.getSeatIdsList().contains(seatId))
                .map(BookingRecord::getBookingId)
                .collect(onlyElement()))
        .toCompletableFuture()
        .join();
  }

  private static long priceOf(SeatGroupView view, String eventId, String seatId) {
    return view.seat(eventId, seatId).orElseThrow().priceMinor();
  }

  int freeSeats(String eventId) {
    return replica
        .readStale(view -> view.event(eventId).orElseThrow().freeSeatCount())
        .toCompletableFuture()
        .join();
  }

  /** The user's confirmed bookings, as {@code event:seat,seat}. */
  List<String> bookingsOf(String userId) {
    return replica
        .readStale(view ->
            view.bookingsOf(UserBookingsQuery.oldest(userId, 1_000)).stream()
                .filter(booking -> booking.getState() == BookingRecord.State.STATE_CONFIRMED)
                .map(b -> b.getEventId() + ":" + String.join(",", b.getSeatIdsList()))
                .sorted()
                .toList())
        .toCompletableFuture()
        .join();
  }

  /** Begins a conversation in a page, sends these messages, and returns the last reply. */
  static ChatClient.Reply talk(
      ActorTestKit kit,
      ChatbotActor.ChatDependencies deps,
      Principal user,
      String language,
      String... messages) {
    String id = "node-1~talk-" + TestRandom.id();
    var chat = kit.spawn(ChatbotActor.create(id, deps));
    var probe = kit.<ChatbotActor.TurnReply>createTestProbe();
    var replies = new ArrayList<ChatClient.Reply>();
    for (var text : messages) {
      var turn =
          new ChatClient.Turn(
              user,
              id,
              text,
              "pm_visa",
              "",
              "turn-" + replies.size(),
              language,
              true,
              false,
              false,
              "",
              "",
              false,
              "",
              null,
              List.of());
      chat.tell(new ChatbotActor.ProcessTurn(turn, TIMEOUT, probe.ref()));
      replies.add(probe.receiveMessage(TIMEOUT.multipliedBy(2)).reply());
    }
    return replies.getLast();
  }
}
