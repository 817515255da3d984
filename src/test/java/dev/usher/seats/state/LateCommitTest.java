package dev.usher.seats.state;

import static dev.usher.seats.SeatGroupView.SeatState.BOOKED;
import static dev.usher.seats.SeatGroupView.SeatState.FREE;
import static dev.usher.seats.proto.BookingRecord.State.STATE_FENCED;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.commitOf;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.fence;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.voided;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Commits after the hold expired, and repeated commits after a rejection or a fence. */
class LateCommitTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void anExpiredHoldIsNeverBookedAlthoughItsSeatsAreFree() {
    group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1"));
    group.advanceTime(Duration.ofMinutes(5));

    group.refused(ErrorReason.HOLD_EXPIRED, commitHold("b1", "ann", 2500, "h1"));

    assertThat(group.booking("b1").getVoidPending()).isTrue();
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  private static SeatGroupStateFixture beforeVersion5() {
    return new SeatGroupStateFixture(ClusterVersion.V4)
        .with(SeatGroupStateFixture.event(SeatGroupStateFixture.EVENT));
  }

  @Test
  void beforeVersion5ALatePaymentGetsTheSeatsOfItsExpiredHoldWhenTheyAreStillFree() {
    var group = beforeVersion5();
    group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1"));
    group.advanceTime(Duration.ofMinutes(6));

    var booking = group.done(commitHold("b1", "ann", 2500, "h1")).getBooking();

    assertThat(booking.getSeatIdsList()).containsExactly("a-1");
    assertThat(group.state("a-1")).isEqualTo(BOOKED);
  }

  @Test
  void aLatePaymentIsRefusedWhenOneOfItsSeatsIsGone() {
    group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1", "a-2"));
    group.advanceTime(Duration.ofMinutes(6));
    group.committed("b0", "bob", "a-2");

    var refusal = group.refused(ErrorReason.HOLD_EXPIRED, commitHold("b1", "ann", 5000, "h1"));

    assertThat(details(refusal)).containsEntry("hold", "h1").containsEntry("seats", "a-2");
    assertThat(group.booking("b1").getVoidPending()).isTrue();
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void beforeVersion5AnExpiredHoldCanBeBookedForADayAndThenNoMore() {
    var group = beforeVersion5();
    group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1"));
    group.done(hold("h2", "ann", Duration.ofMinutes(5), "a-2"));
    group.advanceTime(Duration.ofMinutes(5));
    group.advanceTime(Duration.ofHours(24).minusMillis(1));

    group.done(commitHold("b1", "ann", 2500, "h1"));
    group
        .after(Duration.ofMillis(1))
        .refused(ErrorReason.HOLD_EXPIRED, commitHold("b2", "ann", 2500, "h2"));
  }

  @Test
  void somebodyElsesExpiredHoldIsNotFound() {
    group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1"));
    group.advanceTime(Duration.ofMinutes(6));

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, commitHold("b1", "bob", 2500, "h1"));
  }

  @Test
  void aHoldThatItsOwnerGaveBackIsOver() {
    group.done(hold("h1", "ann", "a-1"));
    group.done(SeatGroupStateFixture.deleteHold("h1", "ann"));

    group.refused(ErrorReason.HOLD_EXPIRED, commitHold("b1", "ann", 2500, "h1"));
  }

  @Test
  void aHoldIsGoodForOneBooking() {
    group.done(hold("h1", "ann", "a-1"));
    group.done(commitHold("b1", "ann", 2500, "h1"));

    group.refused(ErrorReason.HOLD_EXPIRED, commitHold("b2", "ann", 2500, "h1"));
  }

  @Test
  void theSameBookingAgainIsTheSameBooking() {
    var first = group.committed("b1", "ann", "a-1");

    assertThat(group.done(commit("b1", "ann", 2500, "a-1")).getBooking()).isEqualTo(first);
    assertThat(group.free()).isEqualTo(9);
  }

  @Test
  void aRefusedBookingAgainIsRefusedTheSameWayEvenWhenTheSeatIsFreeByNow() {
    group.done(hold("h1", "bob", Duration.ofMinutes(1), "a-1"));
    var first = group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b1", "ann", 2500, "a-1"));
    group.advanceTime(Duration.ofMinutes(1));

    assertThat(group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b1", "ann", 2500, "a-1")))
        .isEqualTo(first);
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void aRejectedBookingRepeatedWithAnotherPaymentHasThatVoidPendingToo() {
    group.committed("b0", "bob", "a-1");
    group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b1", "ann", 2500, "a-1"));
    group.done(voided("b1"));

    group.refused(
        ErrorReason.SEAT_UNAVAILABLE,
        commitOf("b1", "ann", 2500, b -> b.addSeatIds("a-1").setPaymentId("pay-2")));

    assertThat(group.booking("b1").getPaymentId()).isEqualTo("pay-2");
    assertThat(group.booking("b1").getVoidPending()).isTrue();
  }

  @Test
  void somebodyElsesBookingIsNotFound() {
    group.committed("b1", "ann", "a-1");

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, commit("b1", "bob", 2500, "a-1"));
    assertThat(group.booking("b1").getUserId()).isEqualTo("ann");
  }

  @Test
  void aFenceThatComesFirstWinsAndTheLateAuthorizationIsToBeVoided() {
    var tombstone = group.done(fence("b1")).getBooking();
    assertThat(tombstone.getState()).isEqualTo(STATE_FENCED);
    assertThat(group.view().pendingSettlements(1000)).isEmpty();

    group.refused(ErrorReason.BOOKING_FENCED, commit("b1", "ann", 2500, "a-1"));

    assertThat(group.booking("b1").getState()).isEqualTo(STATE_FENCED);
    assertThat(group.booking("b1").getVoidPending()).isTrue();
    assertThat(group.booking("b1").getPaymentId()).isEqualTo("pay-b1");
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void aFenceThatComesSecondFindsTheBookingAsItIs() {
    var booking = group.committed("b1", "ann", "a-1");

    assertThat(group.done(fence("b1")).getBooking()).isEqualTo(booking);
    assertThat(group.state("a-1")).isEqualTo(BOOKED);
  }

  @Test
  void aRejectedBookingIsDeletedAWeekAfterItsLastSettlement() {
    group.committed("b0", "bob", "a-1");
    group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b1", "ann", 2500, "a-1"));
    group.advanceTime(Duration.ofDays(30));
    assertThat(group.booking("b1").getVoidPending()).isTrue();

    group.done(voided("b1"));
    group.advanceTime(Duration.ofDays(7).minusMillis(1));
    assertThat(group.view().booking(EVENT, "b1")).isPresent();
    group.advanceTime(Duration.ofMillis(1));

    assertThat(group.view().booking(EVENT, "b1")).isEmpty();
    assertThat(group.view().booking(EVENT, "b0")).isPresent();
  }
}
