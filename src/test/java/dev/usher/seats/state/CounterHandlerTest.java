package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.START_MS;
import static dev.usher.seats.state.TestCounter.TILL;
import static dev.usher.seats.state.TestCounter.cash;
import static dev.usher.seats.state.TestCounter.fence;
import static dev.usher.seats.state.TestCounter.pay;
import static dev.usher.seats.state.TestCounter.payOut;
import static dev.usher.seats.state.TestCounter.reserve;
import static dev.usher.seats.state.TestCounter.sale;
import static dev.usher.seats.state.TestCounter.shift;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.api.booking.v1.Booking;
import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.CounterView.Page;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.counter.CounterItems;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A seat in the stalls costs 25.00 online, with a fee of 1.50. No booking stays in the heap. */
class CounterHandlerTest {
  private static final long PRICE = 2350;
  private static final Page ALL = new Page("", "", 100);

  private final SeatGroupStateFixture group =
      new SeatGroupStateFixture(
              ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 0)
          .with(SeatGroupStateFixture.event(EVENT));

  @BeforeEach
  void addFee() {
    group.done(TestPrices.reprice(2500, PriceList.newBuilder().setFeeMinor(150)));
  }

  @Test
  void aCashSaleIsConfirmedInOneEntryWithoutTheFee() {
    var booking = group.done(cash("b1", "a-1", "a-2")).getBooking();

    assertThat(booking.getState()).isEqualTo(State.STATE_CONFIRMED);
    assertThat(booking.getCapturedMinor()).isEqualTo(booking.getTotalMinor()).isEqualTo(2 * PRICE);
    assertThat(booking.getReceiptsList()).hasSize(1);
    assertThat(group.view().pendingSettlements(10)).isEmpty();
    var record = records("b1").getFirst();
    assertThat(record.getStaffUserId()).isEqualTo(TestCounter.CLERK);
    assertThat(record.getMoneyList())
        .extracting(
            MoneyMovement::getMethod, MoneyMovement::getAmountMinor, MoneyMovement::getTillId)
        .containsExactly(tuple(Method.METHOD_CASH, 2 * PRICE, TILL));
  }

  @Test
  void aRepeatedSaleIsCountedOnceAlsoAfterItsShiftHasClosedAndItIsArchived() {
    var first = group.done(cash("b1", "a-1"));
    group.done(fence(1));
    group.restart();

    assertThat(group.done(cash("b1", "a-1"))).isEqualTo(first);
    group.refused(ErrorReason.REQUEST_ID_REUSED, cash("b1", "a-2"));
    assertThat(group.done(fence(1)).getShift().getCashInMinor()).isEqualTo(PRICE);
  }

  @Test
  void aRefusedSaleStaysRefusedWhenItsSeatBecomesFree() {
    group.done(SeatGroupStateFixture.hold("h1", "ada", "a-1"));
    group.refused(ErrorReason.SEAT_UNAVAILABLE, cash("b1", "a-1"));
    group.done(SeatGroupStateFixture.deleteHold("h1", "ada"));

    group.refused(ErrorReason.SEAT_UNAVAILABLE, cash("b1", "a-1"));
  }

  @Test
  void aFencedOrOlderShiftTakesNoMoneyButFreeTicketsNeedNone() {
    group.done(fence(1));
    group.refused(ErrorReason.SHIFT_CLOSED, cash("b1", "a-1"));
    group.done(inShift(9, cash("b2", "a-1")));
    group.refused(ErrorReason.SHIFT_CLOSED, inShift(8, cash("b3", "a-2")));

    var free = group.done(sale("b4", sale -> sale.setFreeReason("Press"), "a-2")).getBooking();

    assertThat(free.getTotalMinor()).isZero();
    assertThat(free.getReceiptsList()).isEmpty();
    assertThat(records("b4").getFirst().getReason()).isEqualTo("Press");
  }

  @Test
  void theCounterSellsBlockedSeatsAfterTheStartButNotAfterACancellation() {
    group.done(TestSeats.block("house", TestSeats.named("a-1")));
    group.after(Duration.ofDays(30).plusMinutes(10)).done(cash("b1", "a-1"));
    group.done(SeatGroupStateFixture.cancelEvent(EVENT));

    group.refused(ErrorReason.EVENT_CANCELLED, cash("b2", "a-2"));
  }

  @Test
  void aHoldKeepsItsPriceAndIsOnlyForTheCounter() {
    var hold = group.done(TestCounter.hold("h1", "a-1")).getHold();
    group.done(TestPrices.reprice(9900, PriceList.newBuilder()));
    group.refused(
        ErrorReason.RESOURCE_NOT_FOUND,
        SeatGroupStateFixture.commitHold("b1", TestCounter.CLERK, PRICE, "h1"));
    var sale = cash("b2");
    sale.getSellTicketsBuilder().getSeatsBuilder().setHoldId("h1");

    assertThat(group.done(sale).getBooking().getTotalMinor())
        .isEqualTo(hold.getTotalMinor())
        .isEqualTo(PRICE);
  }

  @Test
  void aReservationAdmitsOnlyAfterItsOnePayment() {
    group.done(reserve("b1", 0, "a-1", "a-2", "a-3"));
    group.restart();
    group.refused(ErrorReason.TICKET_UNPAID, SeatGroupStateFixture.redeem("b1", "a-1", "r1"));
    group.done(TestCredits.takeBack("b1", false, "a-3"));

    var paid = group.done(pay("b1", "r1", 1));

    assertThat(paid.getBooking().getCapturedMinor()).isEqualTo(2 * PRICE);
    assertThat(paid.getBooking().getReceiptsList()).hasSize(1);
    assertThat(group.done(pay("b1", "r1", 1))).isEqualTo(paid);
    group.refused(ErrorReason.NOT_RESERVED, pay("b1", "r2", 1));
    group.done(SeatGroupStateFixture.redeem("b1", "a-1", "r1"));
    assertThat(group.state("a-3")).isEqualTo(SeatState.FREE);
    assertThat(group.model.nextDeadlineMs()).hasValue(SeatGroupStateFixture.EVENT_START_MS);
  }

  @Test
  void aReservationLapsesAtItsDeadlineWithoutARecord() {
    group.done(reserve("b1", 0, "a-1"));
    long deadlineMs = SeatGroupStateFixture.EVENT_START_MS - Duration.ofMinutes(30).toMillis();
    assertThat(group.model.nextDeadlineMs()).hasValue(deadlineMs);

    group.advanceTime(Duration.ofMillis(deadlineMs - group.timeMs() - 1));
    assertThat(group.state("a-1")).isEqualTo(SeatState.BOOKED);
    group.advanceTime(Duration.ofMillis(1));

    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
    assertThat(group.booking("b1").getCounter().getLapsed()).isTrue();
    assertThat(group.view().status(group.booking("b1")).status())
        .isEqualTo(Booking.Status.STATUS_LAPSED);
    assertThat(records("b1")).isEmpty();
    group.refused(ErrorReason.NOT_RESERVED, pay("b1", "r1", 1));
  }

  @Test
  void onlyADefaultDeadlineMovesWithTheEvent() {
    long weekMs = Duration.ofDays(7).toMillis();
    long before = payByMs(group.done(reserve("b1", 0, "a-1")).getBooking());
    group.done(reserve("b2", START_MS + weekMs, "a-2"));
    group.refused(
        ErrorReason.FIELD_INVALID,
        reserve("b3", SeatGroupStateFixture.EVENT_START_MS + weekMs, "a-3"));
    var move = SeatCommand.newBuilder();
    move.getUpdateEventBuilder()
        .setEventId(EVENT)
        .addFields("start_time")
        .getValuesBuilder()
        .setStartTimeMillis(SeatGroupStateFixture.EVENT_START_MS + weekMs);

    group.done(move);

    assertThat(group.view().counter().reservations(ALL))
        .extracting(CounterHandlerTest::payByMs)
        .containsExactly(before + weekMs, START_MS + weekMs);
  }

  @Test
  @Tag("release-long")
  void aGroupTakesTheReservationsOfFiveFullArenas() {
    var plan = SeatGroupStateFixture.plan().toBuilder();
    var seat = plan.getSeats(0);
    IntStream.range(plan.getSeatsCount(), CounterItems.MAX_RESERVATIONS / 5)
        .forEach(i -> plan.addSeats(seat.toBuilder().setSeatId("s" + i).setRow("r" + i)));
    var full = new SeatGroupStateFixture(ClusterVersion.V7);
    for (int night = 1; night <= 5; night++) {
      var eventId = "night-" + night;
      full.with(
          SeatCommand.newBuilder()
              .setCreateEvent(SeatGroupStateFixture.eventOf(eventId).setPlan(plan)));
      for (var each : plan.getSeatsList()) {
        var command = reserve(eventId + each.getSeatId(), START_MS + 1, each.getSeatId());
        command.getSellTicketsBuilder().getSeatsBuilder().setEventId(eventId);
        full.done(command);
      }
    }

    full.with(SeatGroupStateFixture.event(EVENT))
        .refused(ErrorReason.GROUP_FULL, reserve("b1", 0, "a-1"));
  }

  @Test
  @Tag("slow")
  void aGroupTakesOnlySoManyReservationsAndLapsesFewInOneEntry() {
    var plan = SeatGroupStateFixture.plan().toBuilder();
    var seat = plan.getSeats(0);
    IntStream.range(plan.getSeatsCount(), CounterItems.EARLIER_MAX_RESERVATIONS)
        .forEach(i -> plan.addSeats(seat.toBuilder().setSeatId("s" + i).setRow("r" + i)));
    var full =
        new SeatGroupStateFixture(ClusterVersion.V6)
            .with(
                SeatCommand.newBuilder()
                    .setCreateEvent(SeatGroupStateFixture.eventOf(EVENT).setPlan(plan)));
    plan.getSeatsList()
        .forEach(each -> full.done(reserve(each.getSeatId(), START_MS + 1, each.getSeatId())));
    var another = reserve("b1", 0, "a-1");
    another.getSellTicketsBuilder().getSeatsBuilder().setEventId("other");

    full.with(SeatGroupStateFixture.event("other")).refused(ErrorReason.GROUP_FULL, another);
    full.advanceTime(Duration.ofMillis(1));

    assertThat(full.free()).isEqualTo(CounterItems.MAX_LAPSED_PER_ENTRY);
    assertThat(full.model.nextDeadlineMs()).hasValue(START_MS + 1);
  }

  @Test
  void aReturnIsOwedAtTheCounterUntilItsOnePayout() {
    group.done(cash("b1", "a-1", "a-2"));
    var credit = group.done(TestCredits.takeBack("b1", false, "a-1")).getCredit();
    group.advanceTime(Duration.ZERO);
    group.restart();
    assertThat(credit.getPayoutMinor()).isEqualTo(credit.getRefundMinor()).isEqualTo(PRICE);
    assertThat(group.view().settlementBacklog()).isEmpty();
    assertThat(group.view().counter().payoutsDue(ALL)).hasSize(1);

    var paid = group.done(payOut("b1", "r1", 1));

    assertThat(paid.getBooking().getRefundedMinor()).isEqualTo(PRICE);
    assertThat(group.done(payOut("b1", "r1", 1))).isEqualTo(paid);
    group.refused(ErrorReason.NO_PAYOUT_DUE, payOut("b1", "r2", 1));
    assertThat(group.view().counter().payoutsDue(ALL)).isEmpty();
    assertThat(group.view().counter().shift(TILL, 1).getCashOutMinor()).isEqualTo(PRICE);
  }

  @Test
  void aCancelledEventOwesCashAtTheCounterAndEndsReservations() {
    group.done(cash("b1", "a-1"));
    group.done(reserve("b2", 0, "a-2"));
    group.done(SeatGroupStateFixture.cancelEvent(EVENT));
    group.idle();

    var sums = group.view().event(EVENT).orElseThrow().row().getCancellation().getSums();
    assertThat(sums.getPayoutMinor()).isEqualTo(PRICE);
    assertThat(sums.getRefundMinor()).isZero();
    assertThat(group.view().pendingSettlements(10)).isEmpty();
    assertThat(group.view().counter().reservations(ALL)).isEmpty();
  }

  @Test
  void theCounterWaitsForClusterVersion5() {
    new SeatGroupStateFixture(ClusterVersion.V4)
        .with(SeatGroupStateFixture.event(EVENT))
        .refused(ErrorReason.NOT_READY, cash("b1", "a-1"));
  }

  private static SeatCommand.Builder inShift(long number, SeatCommand.Builder sale) {
    sale.getSellTicketsBuilder().setShift(shift(number));
    return sale;
  }

  private static long payByMs(BookingRecord booking) {
    return booking.getCounter().getPayByMillis();
  }

  private List<LedgerRecord> records(String bookingId) {
    return group.view().ledger().ofBooking(EVENT, bookingId);
  }
}
