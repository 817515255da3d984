package dev.usher.seats.state;

import static dev.usher.seats.state.RandomChoices.USERS;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;

import com.google.common.collect.Lists;
import dev.usher.booking.exchange.TestExchanges;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Corrections;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.ImportPart;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CorrectPlan;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.ExchangeLock;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailOutcome;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import dev.usher.seats.proto.SellTickets;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.TakeBackImport;
import dev.usher.seats.proto.VenueDetails;
import dev.usher.seats.proto.WebhookCursor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes one random seat command that suits a group's state, so that random logs get as far as paid,
 * refunded, exchanged and redeemed tickets. The group has the event of {@link
 * SeatGroupStateFixture}; only the event "side" and the venue "annex" come and go.
 */
final class RandomCommands {
  /** The counter's commands use the shifts up to this one. */
  static final int SHIFTS = 2;

  private static final List<String> CODES = List.of("CODE0", "CODE1");

  private final SeatGroupView view;
  private final Random random;
  private final RandomChoices choose;
  private final RandomOrders orders;
  private final RandomSettling settling;
  private final SeatGroupView.Event event;

  RandomCommands(SeatGroupView view, Random random) {
    this.view = view;
    this.random = random;
    this.choose = new RandomChoices(view, random);
    this.orders = new RandomOrders(view, random, choose);
    this.settling = new RandomSettling(view, random, choose);
    this.event = view.event(EVENT).orElseThrow();
  }

  /**
   * @param favoured tried first, half of the time
   */
  SeatCommand next(List<CommandCase> kinds, List<CommandCase> favoured) {
    var weighted =
        kinds.stream().flatMap(kind -> Collections.nCopies(weight(kind), kind).stream()).toList();
    var kind = choose.any(favoured.isEmpty() || choose.oneIn(2) ? weighted : favoured);
    while (true) {
      var command = make(kind);
      if (command.isPresent()) {
        return command.get().build();
      }
      kind = choose.any(weighted);
    }
  }

  /** High for the steps that others depend on, and for those that are seldom possible. */
  private static int weight(CommandCase kind) {
    return switch (kind) {
      case COMMIT_BOOKING, RECORD_CAPTURE, RECORD_REVERSALS, EXCHANGE, ORDER -> 10;
      case CREATE_HOLD, SELL_TICKETS, RETURN_TICKETS, UPDATE_HOLD, ADOPT_HOLDS, PAY_BOOKING -> 6;
      case RECORD_REFUND, RECORD_FAILED_REFUND, LEAVE_WAITLIST, HOLD_AT_COUNTER -> 4;
      case MAIL, SETTLE_BOOKING, CORRECT_KIND, CHANGE_BOOKINGS -> 7;
      case ACCEPT_SET_OFF, RESEND_REFUNDS, CLEAR_REFUND, PASS_OFFER, RECORD_SITE_REFUND -> 20;

      case RECORD_ATTEMPT, CANCEL_BOOKING, CREDIT_TICKETS, REDEEM_TICKET, UPDATE_EVENT -> 3;
      case COMMAND_NOT_SET -> 0;
      default -> kind.name().contains("VENUE") || kind.name().contains("EVENT") ? 1 : 2;
    };
  }

  /** Empty if the state has nothing for this kind. */
  private Optional<SeatCommand.Builder> make(CommandCase kind) {
    return switch (kind) {
      case CREATE_VENUE -> always(TestCatalog.venue("annex"));
      case USE_VENUE -> always(TestCatalog.useVenue("annex"));
      case UPDATE_VENUE ->
          always(c ->
              c.getUpdateVenueBuilder().setVenueId("annex").addFields("city").setValues(city()));
      case COPY_VENUE_DETAILS ->
          always(c ->
              c.getCopyVenueDetailsBuilder()
                  .setVenueId(event.venueId())
                  .setDetails(city().setRevision(random.nextInt(4))));
      case DELETE_VENUE ->
          always(TestCatalog.deleteVenue("annex", choose.oneIn(3) ? 0 : view.revision()));
      case CREATE_EVENT -> always(createEvent());
      case CORRECT_EVENT_PLAN -> always(c -> c.setCorrectEventPlan(correctionOfEvents()));
      case CORRECT_VENUE_PLAN ->
          view.planOfVenue("annex")
              .map(plan -> command(c -> c.setCorrectVenuePlan(correction("annex", plan))));
      case PUBLISH_EVENT -> always(SeatGroupStateFixture.publish("side"));
      case DELETE_EVENT -> always(TestCatalog.deleteEvent("side"));
      case UPDATE_EVENT -> always(updateEvent());
      case SET_EVENT_PICTURE ->
          always(
              TestCatalog.picture(
                  choose.any(List.of(EVENT, "side")),
                  choose.any(List.of("", "1.png", "2.png")),
                  8));
      case SET_EVENT_ROOM ->
          always(TurnRuleTest.setRoom("room-" + random.nextInt(2), choose.oneIn(2)));
      // It ends the sale.
      case CANCEL_EVENT ->
          always(SeatGroupStateFixture.cancelEvent(EVENT)).filter(c -> choose.oneIn(5));
      case BLOCK_SEATS -> choose.freeSeats().map(this::block);
      case UNBLOCK_SEATS ->
          choose
              .seats(seat -> !seat.block().isEmpty())
              .map(seats -> TestSeats.unblock("", TestSeats.named(seats)));
      case RESTORE -> choose.seats(seat -> true).map(this::restoreStep);
      case SET_PROMO_CODE -> always(setPromoCode());
      case DELETE_PROMO_CODE ->
          always(TestPromoCodes.delete(choose.any(CODES))).filter(c -> choose.oneIn(3));
      case JOIN_WAITLIST -> always(joinWaitlist());
      case LEAVE_WAITLIST -> always(TestWishes.leave(choose.any(USERS)));
      case PASS_OFFER ->
          choose
              .hold(hold -> hold.getOfferEndTimeMillis() != 0)
              .map(offer -> {
                var command = SeatCommand.newBuilder();
                command
                    .getPassOfferBuilder()
                    .setEventId(offer.getEventId())
                    .setWishId(offer.getHoldId())
                    .setUserId(choose.any(USERS));
                return command;
              });

      case CREATE_HOLD -> choose.freeSeats().map(this::createHold);
      case UPDATE_HOLD -> buyersHold().map(this::updateHold);
      case EXTEND_HOLD ->
          buyersHold()
              .map(hold ->
                  SeatGroupStateFixture.extendHold(
                      hold.getHoldId(), owner(hold), Duration.ofMinutes(12L * random.nextInt(12))));
      case SHORTEN_HOLD ->
          buyersHold()
              .map(hold ->
                  SeatGroupStateFixture.shortenHold(
                      hold.getHoldId(), owner(hold), minutesFromNow(12)));
      case DELETE_HOLD ->
          choose
              .hold(hold -> true)
              .map(hold -> SeatGroupStateFixture.deleteHold(hold.getHoldId(), owner(hold)));
      case ADOPT_HOLDS ->
          choose
              .hold(HoldRecord::getGuest)
              .map(hold -> {
                var adopt = GuestHoldsTest.adopt(hold.getUserId(), choose.any(USERS));
                adopt.getAdoptHoldsBuilder().setStayInShare(choose.oneIn(3));
                return adopt;
              });

      case COMMIT_BOOKING -> order().map(order -> choose.oneIn(5) ? paidAtSite(order) : order);
      case RECORD_SITE_REFUND -> confirmSiteRefund();
      case RECORD_ERASED_BUYERS ->
          always(c -> c.getRecordErasedBuyersBuilder().addUserIds(choose.any(USERS)));
      case SET_SERIES ->
          always(c ->
              c.getSetSeriesBuilder()
                  .setDeletes(choose.oneIn(3))
                  .setSeries(
                      view.orders()
                          .series("abo")
                          .orElse(SeriesRecord.newBuilder().setSeriesId("abo").build())));
      case EDIT_SUBSCRIPTIONS -> always(orders.editSubscriptions());
      case ORDER -> orders.step();
      case ISSUE_VOUCHERS -> always(orders.issue());
      case CHANGE_VOUCHER -> orders.changeVoucher();
      case TAKE_CREDIT -> orders.takeCredit();
      case PASS_ON -> orders.passOn();
      case RESEND_REFUNDS -> orders.resend();
      case CLEAR_REFUND -> orders.clearRefund();
      case TAKE_BACK_TICKETS ->
          always(SeatCommand.newBuilder().setTakeBackTickets(takeBack(view.imports().parts())));
      case TAKE_BACK_VOUCHERS ->
          always(
              SeatCommand.newBuilder().setTakeBackVouchers(takeBack(view.orders().importParts())));
      case IMPORT_BOOKINGS -> choose.freeSeats().map(this::importBookings);
      case RECORD_ATTEMPT ->
          order()
              .map(order ->
                  SeatGroupStateFixture.attempt(order, Duration.ofMinutes(1 + random.nextInt(12))));
      case REFUSE_BOOKING ->
          order().map(order -> SeatGroupStateFixture.refuse(order, "PAYMENT_DECLINED"));
      case FENCE -> always(SeatGroupStateFixture.fence(idToFence()));
      case RECORD_CAPTURE -> choose.booking(BookingRecord::getCapturePending).map(this::capture);
      case RECORD_CAPTURES ->
          choose
              .booking(BookingRecord::getCapturePending)
              .map(booking ->
                  command(c ->
                      c.getRecordCapturesBuilder()
                          .addCaptures(capture(booking).getRecordCapture())));
      case RELEASE_UNPAID ->
          choose
              .booking(BookingRecord::getCapturePending)
              .map(booking -> SeatGroupStateFixture.release(booking.getBookingId()));
      case RECORD_VOID ->
          choose
              .booking(BookingRecord::getVoidPending)
              .map(booking -> SeatGroupStateFixture.voided(booking.getBookingId()));
      case CANCEL_BOOKING -> cancel();
      case RETURN_TICKETS ->
          confirmed()
              .map(this::giveBack)
              .map(command -> {
                command.getReturnTicketsBuilder().setAsCredit(choose.oneIn(4));
                return command;
              });
      case CREDIT_TICKETS ->
          confirmed()
              .map(booking ->
                  TestCredits.credit(
                      booking.getBookingId(), 250L * random.nextInt(6), choose.seatsOf(booking)));
      case RECORD_REFUND ->
          choose
              .booking(BookingRecord::getRefundPending)
              .map(booking ->
                  SeatGroupStateFixture.refunded(
                      booking.getBookingId(),
                      choose.amount(booking.getRefundedMinor() + BookingMoney.owed(booking))));
      case RECORD_FAILED_REFUND ->
          choose
              .booking(booking -> booking.getRefundedMinor() > 0)
              .map(booking ->
                  command(c ->
                      c.getRecordFailedRefundBuilder()
                          .setEventId(EVENT)
                          .setBookingId(booking.getBookingId())
                          .setRefundedMinor(choose.amount(0))))
              .or(this::refuseRefund);
      case RECORD_REVERSALS -> reversals();
      case WRITE_OFF_SETTLEMENT ->
          choose
              .booking(booking ->
                  BookingPayments.hasPendingSettlement(booking)
                      || !BookingMoney.open(booking).isEmpty()
                      || Invoices.open(booking) > 0)
              .map(this::writeOff);

      case HOLD_AT_COUNTER ->
          choose.freeSeats().map(seats -> TestCounter.hold(choose.newHoldId(), seats));
      case SELL_TICKETS -> saleOfExchange().or(this::saleAtCounter);
      case CHANGE_RESERVATION ->
          choose
              .booking(Reservations::isOpen)
              .map(booking ->
                  TestCounter.change(
                      booking.getBookingId(),
                      Stream.concat(
                              booking.getSeatIdsList().stream().skip(random.nextInt(2)),
                              choose.freeSeats().stream().flatMap(Stream::of))
                          .toArray(String[]::new)));
      case REPLACE_RESERVATION ->
          choose
              .booking(Reservations::isOpen)
              .map(booking -> TestCounter.replace(booking.getBookingId()));
      case PAY_BOOKING ->
          choose
              .booking(booking ->
                  booking.getState() == State.STATE_RESERVED || Invoices.open(booking) > 0)
              .map(booking -> TestCounter.pay(booking.getBookingId(), requestId(), shift()));
      case SETTLE_BOOKING -> settling.settle();
      case EDIT_PURCHASE -> settling.edit();
      case ACCEPT_SET_OFF -> settling.setOffStep();
      case RECORD_PAYOUT ->
          choose
              .booking(booking -> CounterMoney.payoutDue(booking) > 0)
              .map(booking -> TestCounter.payOut(booking.getBookingId(), requestId(), shift()));
      case RECORD_BANK_TRANSFER ->
          choose
              .booking(Invoices::has)
              .map(booking ->
                  TestCounter.bankTransfer(
                      booking.getBookingId(), requestId(), 500L * random.nextInt(-3, 9)));
      case CORRECT_METHOD -> choose.booking(Corrections::allowsMethod).map(this::correctMethod);
      case CORRECT_KIND ->
          choose
              .booking(
                  booking -> booking.hasCounter() && booking.getState() == State.STATE_CONFIRMED)
              .filter(booking -> booking.getLinesCount() > 0)
              .map(this::correctKind);
      case FENCE_SHIFT -> always(TestCounter.fence(shift())).filter(c -> choose.oneIn(4));
      case EXCHANGE -> handBack().or(this::endLock).or(this::lock);

      case MOVE_TICKETS -> confirmed().flatMap(this::move);
      case CHANGE_BOOKINGS -> changeBookings();
      case TRANSFER_TICKETS -> confirmed().map(this::transfer);
      case REISSUE_TICKETS ->
          confirmed()
              .map(booking ->
                  TestTransfers.reissue(
                      booking.getBookingId(), choose.oneIn(2), choose.seatsOf(booking)));
      case REDIRECT_TICKETS ->
          confirmed()
              .map(booking -> {
                var command = SeatCommand.newBuilder();
                command
                    .getRedirectTicketsBuilder()
                    .setEventId(booking.getEventId())
                    .setBookingId(booking.getBookingId())
                    .setStaffUserId(choose.oneIn(2) ? "" : "clerk")
                    .setWithOrder(choose.oneIn(4))
                    .setAddressVersion(random.nextInt(4));
                return command;
              });
      case REDEEM_TICKET -> confirmed().map(this::redeem);
      case APPLY_SCANS -> confirmed().map(this::scan);
      case UNDO_REDEMPTION ->
          choose
              .booking(booking -> booking.getRedemptionsCount() > 0)
              .map(booking -> TestScans.undo(booking.getBookingId(), choose.seatsOf(booking)[0]));

      case MAIL -> always(mail());
      case WEBHOOK_CURSOR -> always(webhookCursor());
      case COMMAND_NOT_SET -> Optional.empty();
    };
  }

  private static Optional<SeatCommand.Builder> always(SeatCommand.Builder command) {
    return Optional.of(command);
  }

  private static Optional<SeatCommand.Builder> always(Consumer<SeatCommand.Builder> fill) {
    return Optional.of(command(fill));
  }

  private static SeatCommand.Builder command(Consumer<SeatCommand.Builder> fill) {
    var command = SeatCommand.newBuilder();
    fill.accept(command);
    return command;
  }

  /** The event names or carries its plan. The group may lack a named plan. */
  private SeatCommand.Builder createEvent() {
    var command = SeatGroupStateFixture.event("side");
    if (view.revision() % 2 == 0) {
      var planId = SeatPlan.idOf(SeatGroupStateFixture.plan());
      command.getCreateEventBuilder().clearPlan().setPlanId(planId);
    }
    return command;
  }

  private CorrectPlan.Builder correctionOfEvents() {
    var correction = correction(EVENT, view.planOfEvent(EVENT).orElseThrow());
    return view.event("side").isPresent() && view.revision() % 2 == 0
        ? correction.addOtherEventIds("side")
        : correction;
  }

  /** Removes one of the fixture's seats, or changes it, or adds it again. */
  private CorrectPlan.Builder correction(String id, SeatPlan plan) {
    var correction =
        CorrectPlan.newBuilder().setId(id).setPlanId(choose.oneIn(8) ? "old" : plan.id());
    var seat = choose.any(SeatGroupStateFixture.plan().getSeatsList()).toBuilder();
    return switch (random.nextInt(4)) {
      case 0 -> correction.addSeats(seat.setRow("z"));
      case 1 ->
          correction
              .addSeats(seat.setCategory(choose.any(List.of("Stalls", "Balcony", "Box"))))
              .addPrices(
                  PriceRecord.newBuilder().setCategory("Box").setPriceMinor(2 * STALLS_PRICE));
      default -> correction.addRemovedSeatIds(seat.getSeatId());
    };
  }

  private VenueDetails.Builder city() {
    return VenueDetails.newBuilder().setCity("City " + random.nextInt(4));
  }

  private long minutesFromNow(int max) {
    return view.timeMs() + 60_000L * random.nextInt(max + 1);
  }

  private String requestId() {
    return "r" + random.nextInt(3);
  }

  private long shift() {
    return 1L + random.nextInt(SHIFTS);
  }

  private SeatCommand.Builder updateEvent() {
    if (event.row().getPaused()) {
      return TestCatalog.pause(false);
    }
    return switch (random.nextInt(10)) {
      case 0 -> TestCatalog.pause(true);
      case 1 ->
          TestCatalog.move(
              SeatGroupStateFixture.START_MS + Duration.ofDays(20 + random.nextInt(4)).toMillis());
      case 2 ->
          TestCatalog.update(
              EventRecord.newBuilder().setDescription("Act " + random.nextInt(4)), "description");
      case 3 -> TestCredits.keepingFees();
      default -> {
        var terms =
            PriceList.newBuilder()
                .setFeeMinor(50L * random.nextInt(4))
                .setVatRate(700 * random.nextInt(3));
        if (!choose.oneIn(5)) {
          terms.addKinds(TestPrices.kind("reduced", choose.oneIn(4) ? 0 : STALLS_PRICE / 2));
        }
        yield TestPrices.reprice(choose.oneIn(2) ? STALLS_PRICE : STALLS_PRICE * 3 / 2, terms);
      }
    };
  }

  private SeatCommand.Builder block(String[] seats) {
    return TestSeats.until(
        TestSeats.block("block-" + random.nextInt(3), TestSeats.named(seats[0])),
        choose.oneIn(3) ? 0 : minutesFromNow(30));
  }

  private TakeBackImport.Builder takeBack(List<ImportPart> parts) {
    return TakeBackImport.newBuilder()
        .setImportId(parts.isEmpty() ? "none" : choose.any(parts).importId())
        .setEventId(EVENT)
        .setStaffUserId("olga")
        .setUntilMillis(view.timeMs());
  }

  /** Few barcodes, so that some are known or have changed. */
  private SeatCommand.Builder importBookings(String[] seats) {
    var command = ImportHandlerTest.importing();
    command.getImportBookingsBuilder().setImportId(choose.oneIn(3) ? "" : "t" + random.nextInt(9));
    for (var some : Lists.partition(List.of(seats), 2)) {
      var booking =
          command
              .getImportBookingsBuilder()
              .addBookingsBuilder()
              .setBookingId(choose.newBookingId())
              .setUserId(choose.any(USERS));
      some.forEach(seat ->
          booking.addTickets(
              ImportHandlerTest.ticket(
                  "code-" + random.nextInt(20), seat, 700L * random.nextInt(3))));
    }
    return command;
  }

  private SeatCommand.Builder setPromoCode() {
    var key = choose.any(CODES);
    var code = TestPromoCodes.code(key, 1000 * (1 + random.nextInt(2)), 2 * random.nextInt(5));
    return view.promoCode(EVENT, key).isEmpty() || choose.oneIn(4)
        ? TestPromoCodes.create(code)
        : TestPromoCodes.replace(code);
  }

  private SeatCommand.Builder joinWaitlist() {
    var join =
        TestWishes.join(
            choose.any(USERS), TestWishes.seats(1 + random.nextInt(3)).setCategory("Stalls"));
    join.getJoinWaitlistBuilder().setHasTurn(hasTurn());
    return join;
  }

  private boolean hasTurn() {
    return !event.row().getRoomId().isEmpty() && !choose.oneIn(8);
  }

  private String promoKey() {
    return choose
        .fitting(CODES, key -> view.promoCode(EVENT, key).isPresent())
        .filter(key -> !choose.oneIn(3))
        .orElse("");
  }

  /** Empty for full prices only. */
  private List<String> kindIds(List<String> seatIds) {
    var kind =
        choose.fitting(
            List.of("reduced"),
            id ->
                event.priceList().getKindsList().stream()
                    .map(KindRecord::getKindId)
                    .anyMatch(id::equals));
    var kindIds =
        seatIds.stream()
            .map(id -> id.startsWith("a") && choose.oneIn(2) ? kind.orElse("") : "")
            .toList();
    return kindIds.stream().allMatch(String::isEmpty) ? List.of() : kindIds;
  }

  private SeatCommand.Builder createHold(String[] seats) {
    var command =
        SeatGroupStateFixture.hold(
            choose.newHoldId(),
            choose.any(USERS),
            Duration.ofSeconds(30L + random.nextInt(900)),
            seats);
    var hold = command.getCreateHoldBuilder().setHasTurn(hasTurn()).setPromoKey(promoKey());
    if (choose.oneIn(4)) {
      hold.clearSeatIds()
          .setBest(BestSeats.newBuilder().setCount(seats.length).setAllowSplit(choose.oneIn(2)));
    } else {
      hold.addAllKindIds(kindIds(List.of(seats)));
    }
    if (!choose.oneIn(3)) {
      return command;
    }
    hold.setOfAccount(choose.oneIn(3));
    return GuestHoldsTest.asGuest(command);
  }

  private Optional<HoldRecord> buyersHold() {
    return choose.hold(hold -> !hold.getAtCounter());
  }

  private String owner(HoldRecord hold) {
    return choose.user(hold.getUserId());
  }

  private SeatCommand.Builder updateHold(HoldRecord hold) {
    var update =
        TestPrices.updateHold(
            hold.getHoldId(), owner(hold), kindIds(hold.getSeatIdsList()).toArray(String[]::new));
    return choose.oneIn(3) ? update : TestPromoCodes.with(promoKey(), update);
  }

  /** A commit of a payment attempt's order, of a hold, or of free seats. */
  private Optional<SeatCommand.Builder> order() {
    var waiting =
        choose.anyOf(RandomChoices.attempts(view).stream()).filter(attempt -> choose.oneIn(2));
    return waiting
        .map(attempt -> SeatCommand.newBuilder().setCommitBooking(attempt.getOrder()))
        .or(() ->
            buyersHold()
                .filter(hold -> !choose.oneIn(4))
                .map(hold -> priced(owner(hold), order -> order.setHoldId(hold.getHoldId()))))
        .or(() ->
            choose
                .booking(Reservations::isOpen)
                .filter(any -> choose.oneIn(2))
                .map(reserved ->
                    priced(
                        reserved.getUserId(),
                        order -> order.setReservationId(reserved.getBookingId()))))
        .or(() -> choose.freeSeats().map(List::of).map(this::orderOfSeats))
        .map(order -> {
          if (choose.oneIn(6)) {
            order.getCommitBookingBuilder().setWayToPay("paypal");
          }
          return order;
        });
  }

  /** A site pays only holds, and its booking is never an unfinished payment. */
  private SeatCommand.Builder paidAtSite(SeatCommand.Builder command) {
    var order = command.getCommitBookingBuilder();
    if (!order.getHoldId().isEmpty()
        && view.attempt(order.getEventId(), order.getBookingId()).isEmpty()) {
      order.clearPaymentId().clearWayToPay();
      order.getSitePaymentBuilder().setSiteId("site").setReference(order.getBookingId());
      order.getPurchaseBuilder().setBuyerOrderNumber("SHOP-" + random.nextInt(3));
    }
    return command;
  }

  private Optional<SeatCommand.Builder> confirmSiteRefund() {
    return choose
        .anyOf(choose.bookings().stream().filter(booking -> !SiteMoney.due(booking).isEmpty()))
        .map(booking ->
            command(c ->
                c.getRecordSiteRefundBuilder()
                    .setEventId(EVENT)
                    .setBookingId(booking.getBookingId())
                    .setSiteId(choose.oneIn(8) ? "other" : "site")
                    .setNumber(choose.any(booking.getRefundsList()).getNumber())));
  }

  private SeatCommand.Builder orderOfSeats(List<String> seatIds) {
    var kindIds = kindIds(seatIds);
    var promoKey = promoKey();
    boolean hasTurn = hasTurn();
    return priced(
        choose.any(USERS),
        order ->
            order
                .addAllSeatIds(seatIds)
                .addAllKindIds(kindIds)
                .setPromoKey(promoKey)
                .setHasTurn(hasTurn));
  }

  private SeatCommand.Builder priced(String userId, Consumer<CommitBooking.Builder> selection) {
    var id = choose.newBookingId();
    var unpriced = SeatGroupStateFixture.commitOf(id, userId, 0, selection).getCommitBooking();
    long total =
        view.quote(unpriced) instanceof SeatGroupView.Offer offer
            ? offer.totalMinor()
            : STALLS_PRICE;
    return SeatGroupStateFixture.commitOf(id, userId, choose.amount(total), selection);
  }

  private String idToFence() {
    return undecidedLock()
        .map(lock -> lock.getNewBooking().getBookingId())
        .or(() ->
            choose
                .anyOf(RandomChoices.attempts(view).stream())
                .map(attempt -> attempt.getOrder().getBookingId()))
        .orElseGet(choose::newBookingId);
  }

  private SeatCommand.Builder capture(BookingRecord booking) {
    var command =
        SeatGroupStateFixture.captured(
            booking.getBookingId(), choose.amount(booking.getTotalMinor()));
    command
        .getRecordCaptureBuilder()
        .setTimeForRefundsMillis(booking.getWayToPay().isEmpty() ? 0 : 300_000);
    return command;
  }

  private Optional<SeatCommand.Builder> refuseRefund() {
    return choose
        .booking(booking -> !booking.getWayToPay().isEmpty())
        .filter(booking -> booking.getRefundsCount() > 0)
        .map(booking ->
            command(c ->
                c.getRecordFailedRefundBuilder()
                    .setEventId(EVENT)
                    .setBookingId(booking.getBookingId())
                    .setRefusedNumber(choose.any(booking.getRefundsList()).getNumber())));
  }

  /** The parts may name one booking or one new seat twice, and some would be refused alone. */
  private Optional<SeatCommand.Builder> changeBookings() {
    var kind =
        choose.any(
            List.of(
                CommandCase.RETURN_TICKETS,
                CommandCase.CREDIT_TICKETS,
                CommandCase.REISSUE_TICKETS,
                CommandCase.MOVE_TICKETS,
                CommandCase.CORRECT_KIND));
    var change = SeatCommand.newBuilder();
    for (int i = random.nextInt(2, 4); i > 0; i--) {
      make(kind).ifPresent(change.getChangeBookingsBuilder().setEventId(EVENT)::addParts);
    }
    return Optional.of(change).filter(each -> each.getChangeBookings().getPartsCount() > 1);
  }

  private Optional<BookingRecord> confirmed() {
    return choose.booking(booking -> booking.getState() == State.STATE_CONFIRMED);
  }

  private Optional<SeatCommand.Builder> cancel() {
    if (choose.oneIn(3)) {
      return choose
          .anyOf(RandomChoices.attempts(view).stream().map(PaymentAttempt::getOrder))
          .map(order ->
              SeatGroupStateFixture.cancelUnfinished(
                  order.getBookingId(), choose.user(order.getUserId())))
          .or(() ->
              confirmed()
                  .map(booking ->
                      SeatGroupStateFixture.cancelUnfinished(
                          booking.getBookingId(), booking.getUserId())));
    }
    return choose
        .booking(BookingStatus::hasSeats)
        .map(booking ->
            SeatGroupStateFixture.cancel(booking.getBookingId(), choose.user(booking.getUserId())));
  }

  private SeatCommand.Builder giveBack(BookingRecord booking) {
    var seats = choose.seatsOf(booking);
    return choose.oneIn(2)
        ? TestCredits.giveBack(booking.getBookingId(), choose.user(booking.getUserId()), seats)
        : TestCredits.takeBack(booking.getBookingId(), choose.oneIn(2), seats);
  }

  /** Makes a refund that is due, moves a reversal on, or adds one that Usher did not make. */
  private Optional<SeatCommand.Builder> reversals() {
    Predicate<BookingRecord> byCard =
        booking ->
            BookingPayments.takenAtProvider(booking) > 0 && !CounterMoney.isSoldAtCounter(booking);
    return choose
        .booking(byCard.and(BookingRecord::getRefundPending))
        .or(() -> choose.booking(byCard).filter(booking -> choose.oneIn(3)))
        .map(booking -> SeatGroupStateFixture.reversed(booking.getBookingId(), reversal(booking)));
  }

  private ReversalRecord reversal(BookingRecord booking) {
    var id = "rev_" + booking.getReversalsCount();
    var due =
        choose.anyOf(
            booking.getRefundsList().stream()
                .filter(refund -> refund.getState() == RefundRecord.State.STATE_DUE));
    if (due.isPresent() && !choose.oneIn(4)) {
      var state = ReversalRecord.State.forNumber(1 + random.nextInt(3));
      return SeatGroupStateFixture.reversal(id, state, choose.amount(due.get().getAmountMinor()))
          .toBuilder()
          .setNumber(due.get().getNumber())
          .build();
    }
    if (booking.getReversalsCount() > 0 && !choose.oneIn(3)) {
      var known = choose.any(booking.getReversalsList());
      int first = known.getStateValue() <= ReversalRecord.State.STATE_REFUND_FAILED_VALUE ? 2 : 5;
      return known.toBuilder().clearReviewed().setStateValue(first + random.nextInt(2)).build();
    }
    return SeatGroupStateFixture.reversal(
        id,
        ReversalRecord.State.forNumber(1 + random.nextInt(6)),
        (1 + random.nextInt(4)) * STALLS_PRICE / 5);
  }

  private Optional<SeatCommand.Builder> saleAtCounter() {
    var id = choose.newBookingId();
    var sale =
        choose
            .hold(HoldRecord::getAtCounter)
            .map(hold ->
                TestCounter.sale(
                    id,
                    terms ->
                        terms
                            .addPayments(TestCounter.money(Method.METHOD_CASH, 0))
                            .getSeatsBuilder()
                            .setHoldId(hold.getHoldId())))
            .or(() ->
                choose
                    .freeSeats()
                    .map(seats ->
                        switch (random.nextInt(6)) {
                          case 5 -> TestCounter.invoice(id, seats);
                          case 0 ->
                              TestCounter.sale(id, terms -> terms.setFreeReason("Press"), seats);
                          case 1, 2 -> TestCounter.reserve(id, minutesFromNow(30), seats);
                          default -> TestCounter.cash(id, seats);
                        }));
    sale.ifPresent(command -> command.getSellTicketsBuilder().setShift(TestCounter.shift(shift())));
    // A careless choice must not give a command this field before its cluster version.
    sale.map(SeatCommand.Builder::getSellTicketsBuilder)
        .filter(SellTickets.Builder::hasPayByMillis)
        .ifPresent(again ->
            choose
                .booking(each -> each.getCounter().hasTakenAgainBy())
                .filter(each -> each.getCounter().hasTakenAgainBy())
                .ifPresent(lapsed -> again.setLapsedId(lapsed.getBookingId())));
    return sale.map(command -> TestPromoCodes.with(promoKey(), command));
  }

  private SeatCommand.Builder writeOff(BookingRecord booking) {
    var command = SeatGroupStateFixture.writtenOff(booking.getBookingId());
    command
        .getWriteOffSettlementBuilder()
        .setKeepPayouts(choose.oneIn(2))
        .setInvoice(Invoices.open(booking) > 0 && !choose.oneIn(4));
    return command;
  }

  private SeatCommand.Builder correctMethod(BookingRecord booking) {
    return TestCounter.correctMethod(
        booking.getBookingId(),
        requestId(),
        !CounterMoney.payouts(booking).isEmpty() && choose.oneIn(2),
        random.nextInt(3),
        TestCounter.money(Method.METHOD_CASH, 500L * random.nextInt(3)),
        TestCounter.money(Method.METHOD_TERMINAL, 0));
  }

  private SeatCommand.Builder correctKind(BookingRecord booking) {
    var line = choose.any(booking.getLinesList());
    var command =
        TestCounter.correctKind(
            booking.getBookingId(),
            requestId(),
            shift(),
            line.getKindId().isEmpty() ? "reduced" : "",
            line.getSeatId());
    if (choose.oneIn(2)) {
      command.getCorrectKindBuilder().clearPayments().setPayLater(true);
    }
    return command;
  }

  /** New bookings of exchanges have ids of their own, as they have in the product. */
  private Optional<SeatCommand.Builder> lock() {
    return confirmed()
        .filter(booking -> choose.oneIn(2))
        .map(booking ->
            ExchangeHandlerTest.lock(
                booking.getBookingId(), choose.seatsOf(booking)[0], "x" + view.revision()))
        .map(command -> {
          command.getExchangeBuilder().getLockBuilder().setPayLater(choose.oneIn(2));
          return command;
        });
  }

  private Optional<ExchangeLock> undecidedLock() {
    return choose.anyOf(
        view.exchanges().locks().stream().filter(lock -> newBooking(view, lock).isEmpty()));
  }

  private static Optional<BookingRecord> newBooking(SeatGroupView view, ExchangeLock lock) {
    return view.booking(EVENT, lock.getNewBooking().getBookingId());
  }

  private Optional<SeatCommand.Builder> saleOfExchange() {
    return undecidedLock()
        .flatMap(lock ->
            choose
                .freeSeats()
                .map(seats -> {
                  var order =
                      TestExchanges.order(
                          lock.getOldBooking(), List.of(), lock.getNewBooking(), List.of(seats));
                  var locked =
                      view.booking(EVENT, lock.getOldBooking().getBookingId()).orElseThrow();
                  var command =
                      SeatCommand.newBuilder()
                          .setSellTickets(
                              (choose.oneIn(4) ? TestExchanges.waiving(order) : order)
                                  .sale(locked));
                  if (command.getSellTickets().getExchange().getPayLater() && choose.oneIn(2)) {
                    command.getSellTicketsBuilder().clearPayments();
                  }
                  return command;
                }));
  }

  /** Never careless: only the saga proposes it, and the log takes its word. */
  private Optional<SeatCommand.Builder> endLock() {
    return choose
        .anyOf(view.exchanges().locks().stream().filter(lock -> newBooking(view, lock).isPresent()))
        .map(lock -> endLock(view, lock));
  }

  static SeatCommand.Builder endLock(SeatGroupView view, ExchangeLock lock) {
    var end =
        ExchangeHandlerTest.unlock(
            lock.getOldBooking().getBookingId(), lock.getNewBooking().getBookingId());
    newBooking(view, lock)
        .filter(BookingTable::isSold)
        .ifPresent(sold ->
            end.getExchangeBuilder()
                .getEndLockBuilder()
                .setCarriedMinor(Exchanges.carriedIn(sold)));
    return end;
  }

  /** The next of the two steps that pass a refund of a new booking to the old one. */
  private Optional<SeatCommand.Builder> handBack() {
    return choose.anyOf(choose.bookings().stream().flatMap(this::handBacks));
  }

  private Stream<SeatCommand.Builder> handBacks(BookingRecord booking) {
    var oldRef = Exchanges.payer(booking);
    return Exchanges.handBacks(booking, RefundRecord.State.STATE_DUE).stream()
        .flatMap(refund -> {
          var old = view.booking(oldRef.getEventId(), oldRef.getBookingId()).orElseThrow();
          var exchange = Exchanges.find(old, BookingRefs.of(booking)).orElseThrow();
          var command = SeatCommand.newBuilder();
          var step = command.getExchangeBuilder();
          if (exchange.getRefundNumbersList().contains(refund.getNumber())) {
            step.setBooking(BookingRefs.of(booking))
                .getRecordHandBackBuilder()
                .setRefundNumber(refund.getNumber());
          } else {
            step.setBooking(oldRef)
                .getAcceptHandBackBuilder()
                .setNewBooking(BookingRefs.of(booking))
                .setRefundNumber(refund.getNumber())
                .setAmountMinor(refund.getAmountMinor())
                .setAsCredit(refund.getAsCredit());
          }
          return exchange.getLocked() ? Stream.empty() : Stream.of(command);
        });
  }

  private Optional<SeatCommand.Builder> move(BookingRecord booking) {
    return choose
        .freeSeats()
        .map(free ->
            TestTransfers.move(booking.getBookingId(), choose.seatsOf(booking)[0], free[0]));
  }

  private SeatCommand.Builder transfer(BookingRecord booking) {
    var seat = choose.seatsOf(booking)[0];
    return TestTransfers.transfer(
        booking.getBookingId(),
        choose.user(TicketHolders.holderOf(booking, seat)),
        "friend-" + random.nextInt(20),
        seat);
  }

  private SeatCommand.Builder redeem(BookingRecord booking) {
    var seat = choose.seatsOf(booking)[0];
    var redeem = SeatGroupStateFixture.redeem(booking.getBookingId(), seat, requestId());
    redeem.getRedeemTicketBuilder().setIssue(issue(booking, seat));
    return redeem;
  }

  private SeatCommand.Builder scan(BookingRecord booking) {
    var seat = choose.seatsOf(booking)[0];
    var id = booking.getBookingId();
    var scan = TestScans.scan(requestId() + id + seat, id, seat, choose.oneIn(2));
    return TestScans.apply(scan.toBuilder().setIssue(issue(booking, seat)).build());
  }

  /** Sometimes that of the ticket's first code. */
  private int issue(BookingRecord booking, String seatId) {
    return choose.oneIn(4) ? 0 : TicketHolders.issueOf(booking, seatId);
  }

  private SeatCommand.Builder mail() {
    var command = SeatCommand.newBuilder();
    var mail = command.getMailBuilder();
    var cursor = view.mail().cursor();
    var bookingId = confirmed().map(BookingRecord::getBookingId).orElse("b0");
    var job =
        MailJob.newBuilder()
            .setKind(MailJob.Kind.KIND_TICKETS)
            .setEventId(EVENT)
            .setBookingId(bookingId);
    if (view.mail().waitingCount() > 0 && choose.oneIn(3)) {
      mail.getReleaseBuilder();
      return command;
    }
    if (view.mail().failureCountSince(0) > 0 && choose.oneIn(3)) {
      mail.getRetryFailedBuilder();
      return command;
    }
    switch (cursor.isEmpty() && !choose.oneIn(4) ? 0 : random.nextInt(10)) {
      case 0 -> mail.getStartBuilder();
      case 1 -> mail.getSkipBuilder();
      case 2 -> mail.getQueueTicketsBuilder().setEventId(EVENT).setBookingId(bookingId);
      case 3 -> mail.getQueueMessageBuilder().setEventId(EVENT).setSubject("News").setText("Hello");
      case 4 -> mail.getBeginBuilder().setJob(job).setCount(random.nextInt(3));
      default -> {
        var advance = mail.getAdvanceBuilder();
        advance
            .addOutcomesBuilder()
            .setResultValue(
                choose.oneIn(8)
                    ? MailOutcome.Result.RESULT_POSTPONED_VALUE
                    : Math.min(1 + random.nextInt(7), MailOutcome.Result.RESULT_QUARANTINED_VALUE))
            .setStatus("450")
            .setJob(job);
        if (!choose.oneIn(4)) {
          long from = cursor.isEmpty() || choose.oneIn(6) ? 0 : cursor.get().getLedgerNumber();
          advance.getLedgerBuilder().setFromNumber(from).setToNumber(from + 1);
        }
      }
    }
    return command;
  }

  private SeatCommand.Builder webhookCursor() {
    var command = SeatCommand.newBuilder();
    var endpointId = "endpoint-" + random.nextInt(2);
    if (choose.oneIn(3)) {
      command.getWebhookCursorBuilder().setRemove(endpointId);
    } else {
      command
          .getWebhookCursorBuilder()
          .setPut(
              WebhookCursor.newBuilder()
                  .setEndpointId(endpointId)
                  .setRun(random.nextInt(2))
                  .setStep(random.nextInt(3))
                  .setLedgerNumber(random.nextInt(5)));
    }
    return command;
  }

  private SeatCommand.Builder restoreStep(String[] seats) {
    var command = SeatCommand.newBuilder();
    var step = command.getRestoreBuilder();
    switch (random.nextInt(4)) {
      case 0 -> step.getBlockBuilder().setEventId(EVENT).addAllSeatIds(List.of(seats));
      case 1, 2 -> {
        return new RandomOrders(view, random, choose).lostPaymentStep();
      }
      default ->
          step.getOpenBuilder()
              .setRestoredRevision(choose.oneIn(2) ? 0 : view.revision())
              .setReceiptSeries("AR" + view.revision())
              .setSkippedVoucherNumbers(view.revision() % 2 == 0 ? 0 : 100);
    }
    return command;
  }
}
