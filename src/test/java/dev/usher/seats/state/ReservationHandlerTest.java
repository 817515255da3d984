package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.TestCounter.change;
import static dev.usher.seats.state.TestCounter.payOnline;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reservation is for two seats of 25.00, and for an hour. Settled bookings are archived. */
class ReservationHandlerTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final SeatGroupStateFixture group =
      new SeatGroupStateFixture(
              ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 0)
          .with(SeatGroupStateFixture.event(EVENT));
  private final BookingRecord reserved =
      group
          .done(TestCounter.reserve("r", group.timeMs() + HOUR.toMillis(), "a-1", "a-2"))
          .getBooking();

  @Test
  void oldTicketsKeepTheirPriceAndACardPaysExactlyThat() {
    group.done(
        TestPrices.reprice(3000, PriceList.newBuilder().addKinds(TestPrices.kind("child", 900))));
    var change = change("r", "a-2", "a-3", "a-4", "a-5");
    change
        .getChangeReservationBuilder()
        .getSeatsBuilder()
        .addAllKindIds(List.of("", "", "", "child"));
    var changed = group.done(change).getBooking();
    group.done(TestPrices.reprice(9900, PriceList.newBuilder().setFeeMinor(150)));

    group.done(payOnline("b", changed));
    group.done(SeatGroupStateFixture.captured("b", 8900));
    group.idle();
    group.restart();

    assertThat(group.booking("b").getLinesList())
        .map(TicketLine::getPriceMinor)
        .containsExactly(2500L, 2500L, 3000L, 900L);
    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
    assertThat(group.after(HOUR).state("a-2")).isEqualTo(SeatState.BOOKED);
    group.refused(ErrorReason.NOT_RESERVED, TestCounter.pay("r", "p", 1));
  }

  @Test
  void aRefusedChangeChangesNothing() {
    group.done(TestCounter.cash("other", "a-4"));
    var stale = change("r", "a-3");
    stale.getChangeReservationBuilder().setRevision(reserved.getRevision() - 1);
    var past = change("r", "a-3");
    past.getChangeReservationBuilder().setPayByMillis(1);

    group.refused(ErrorReason.SEAT_UNAVAILABLE, change("r", "a-3", "a-4"));
    group.refused(ErrorReason.ETAG_MISMATCH, stale);
    group.refused(ErrorReason.FIELD_INVALID, past);
    group.refused(ErrorReason.NOT_RESERVED, change("other", "a-3"));
    group.refused(ErrorReason.NOT_RESERVED, TestCounter.replace("other"));

    assertThat(group.booking("r")).isEqualTo(reserved);
    assertThat(group.state("a-3")).isEqualTo(SeatState.FREE);
  }

  @Test
  void itsOwnStandingPlacesCountTowardsMore() {
    var yard =
        SeatGroupStateFixture.withEvent(
            TestSeats.event(TestSeats.yard(SeatGroupStateFixture.plan(), 3)));
    yard.done(TestCounter.reserve("r", 0, "a-1"));
    yard.done(change("r", "yard-standing-2", "yard-standing-3"));
    var change = change("r");
    var seats =
        change.getChangeReservationBuilder().getSeatsBuilder().addStanding(TestSeats.places(4));
    yard.refused(ErrorReason.NOT_ENOUGH_ADJACENT_SEATS, change);

    seats.setStanding(0, TestSeats.places(3));

    assertThat(yard.done(change).getBooking().getSeatIdsList())
        .containsExactly("yard-standing-2", "yard-standing-3", "yard-standing-1");
  }

  @Test
  void itLapsesAtItsNewDeadline() {
    var later = change("r");
    later
        .getChangeReservationBuilder()
        .clearSeats()
        .setPayByMillis(group.timeMs() + 2 * HOUR.toMillis());
    group.done(later);

    group.after(HOUR).idle();
    assertThat(group.state("a-1")).isEqualTo(SeatState.BOOKED);
    group.after(HOUR).idle();
    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
  }

  enum Rival {
    DEADLINE,
    CANCELLATION,
    CHANGE,
    MOVE,
    COUNTER,
    CANCELLED_SHOW,
    SECOND_TAB
  }

  @ParameterizedTest
  @EnumSource
  void aCardThatLosesARaceIsVoided(Rival rival) {
    group.after(HOUR.minusMinutes(1));
    group.done(SeatGroupStateFixture.attempt(payOnline("slow", reserved), HOUR));
    switch (rival) {
      case DEADLINE -> group.after(Duration.ofMinutes(1));
      case CANCELLATION -> group.done(SeatGroupStateFixture.cancel("r", "customer"));
      case CHANGE -> group.done(change("r", "a-1"));
      case MOVE -> group.done(TestCounter.replace("r"));
      case COUNTER -> group.done(TestCounter.pay("r", "p", 1));
      case CANCELLED_SHOW -> group.done(SeatGroupStateFixture.cancelEvent(EVENT));
      case SECOND_TAB -> group.done(payOnline("first", reserved));
    }

    for (var id : List.of("slow", "quick")) {
      assertThat(group.propose(payOnline(id, reserved)).hasRefusal()).isTrue();
      assertThat(group.booking(id).getState()).isEqualTo(State.STATE_REJECTED);
      assertThat(group.booking(id).getVoidPending()).isTrue();
    }
  }

  @Test
  void aStrangerCannotTakeItByPaying() {
    group.refused(
        ErrorReason.RESOURCE_NOT_FOUND,
        payOnline("b", reserved.toBuilder().setUserId("eve").build()));
  }

  @Test
  void aClassSitsInNeighbouringRowsThoughTheLongestAreFarApart() {
    var event = SeatGroupStateFixture.event(EVENT);
    var plan = event.getCreateEventBuilder().getPlanBuilder();
    var seat = plan.getSeats(0).toBuilder();
    for (int row = 0; row < 20; row++) {
      for (int number = 0; number < (row % 6 == 0 ? 18 : 16); number++) {
        plan.addSeats(
            seat.setSeatId(row + "-" + number)
                .setRow("R" + row)
                .setNumber("" + number)
                .setX(number)
                .setY(50 + row));
      }
    }
    var sale = TestCounter.reserve("class", 0);
    sale.getSellTicketsBuilder()
        .getSeatsBuilder()
        .getBestBuilder()
        .setCount(60)
        .setAllowSplit(true);

    var rows =
        SeatGroupStateFixture.withEvent(event).done(sale).getBooking().getSeatIdsList().stream()
            .mapToInt(id -> Integer.parseInt(id.substring(0, id.indexOf('-'))))
            .summaryStatistics();

    assertThat(rows.getCount()).isEqualTo(60);
    assertThat(rows.getMax() - rows.getMin()).isEqualTo(3);
  }
}
