package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.cancelUnfinished;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.deleteHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.refuse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.HoldStatus;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unfinished payments, final refusals, and what the log says about a hold that has ended. */
class PaymentAttemptTest {
  private static final Duration TTL = Duration.ofMinutes(16);

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  private static SeatCommand.Builder payHold(String bookingId) {
    return commitHold(bookingId, "ann", 2500, "h1");
  }

  private void holdAndWait() {
    long endMs =
        group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1")).getHold().getExpireTimeMillis();
    var waiting = attempt(payHold("b1"), TTL);
    waiting.getRecordAttemptBuilder().setHoldExpireTimeMillis(endMs);
    group.done(waiting);
  }

  private HoldStatus status() {
    return group.view().holdStatus(EVENT, "h1", "ann").orElseThrow();
  }

  private HoldStatus.Live live() {
    return (HoldStatus.Live) status();
  }

  @Test
  void anAttemptShowsOnItsHoldAndKeepsItAlsoAfterARestart() {
    holdAndWait();
    group.restart();
    group.advanceTime(TTL.minusMillis(1));

    assertThat(live().attempt().orElseThrow().getSeatIdsList()).containsExactly("a-1");
    assertThat(group.view().holdsOf("ann")).containsExactly(live());
    assertThat(group.view().holdsOf("bob")).isEmpty();
    assertThat(group.view().holdStatus(EVENT, "h1", "bob")).isEmpty();
  }

  @Test
  void aRepeatedAttemptDoesNotMoveTheDeadline() {
    holdAndWait();
    group.after(Duration.ofMinutes(10)).done(attempt(payHold("b1"), TTL));

    group.advanceTime(Duration.ofMinutes(6));

    assertThat(status())
        .isInstanceOfSatisfying(
            HoldStatus.Ended.class,
            ended ->
                assertThat(ended.hold().getLastRefusal().getReason())
                    .isEqualTo("PAYMENT_TIMED_OUT"));
    assertThat(group.booking("b1").getVoidPending()).isTrue();
    group.refused(ErrorReason.PAYMENT_TIMED_OUT, payHold("b1"));
    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
  }

  @Test
  void anAttemptWithoutAHoldHasADeadlineToo() {
    group.done(attempt(commit("b1", "ann", 2500, "a-1"), TTL));
    assertThat(group.model.nextDeadlineMs()).hasValue(group.timeMs() + TTL.toMillis());

    group.after(TTL).refused(ErrorReason.PAYMENT_TIMED_OUT, commit("b1", "ann", 2500, "a-1"));
  }

  @Test
  void aCancelledAttemptIsVoidedAndItsHoldHasItsOldEnd() {
    holdAndWait();
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, cancelUnfinished("b1", "bob"));

    var cancelled = group.done(cancel("b1", "ann")).getBooking();

    assertThat(cancelled.getVoidPending()).isTrue();
    assertThat(group.done(cancel("b1", "ann")).getBooking()).isEqualTo(cancelled);
    assertThat(live().attempt()).isEmpty();
    assertThat(live().hold().getExpireTimeMillis()).isEqualTo(group.timeMs() + 300_000);
    group.refused(ErrorReason.PAYMENT_CANCELLED, payHold("b1"));
    group.done(payHold("b2"));
  }

  @Test
  void cancellingOnlyThePaymentLeavesABookingThatWasFaster() {
    holdAndWait();
    group.done(payHold("b1"));

    assertThat(group.done(cancelUnfinished("b1", "ann")).getBooking().getState())
        .isEqualTo(State.STATE_COMMITTED);
    assertThat(group.state("a-1")).isEqualTo(SeatState.BOOKED);
  }

  @Test
  void aPaymentCanBeCancelledBeforeTheLogKnowsIt() {
    group.done(cancelUnfinished("b1", "ann"));

    group.refused(ErrorReason.PAYMENT_CANCELLED, commit("b1", "ann", 2500, "a-1"));
    assertThat(group.booking("b1").getVoidPending()).isTrue();
  }

  @Test
  void givingTheSeatsBackCancelsTheirPayment() {
    holdAndWait();

    group.done(deleteHold("h1", "ann"));
    group.done(deleteHold("h1", "ann"));

    assertThat(status()).isInstanceOf(HoldStatus.Ended.class);
    assertThat(group.booking("b1").getVoidPending()).isTrue();
    assertThat(group.view().attemptsOf("ann")).isEmpty();
  }

  @Test
  void theFirstCommitOfAHoldEndsItsOtherPaymentsAndTellsThemTheBooking() {
    holdAndWait();

    var booking = group.done(payHold("b2")).getBooking();

    assertThat(status()).isEqualTo(new HoldStatus.Booked(booking));
    assertThat(group.booking("b1").getVoidPending()).isTrue();
    for (var late : List.of("b1", "b3")) {
      var refusal = group.refused(ErrorReason.HOLD_EXPIRED, payHold(late));
      assertThat(details(refusal)).containsEntry("booking", "events/show/bookings/b2");
    }
  }

  @Test
  void aHoldLeadsToItsBookingInTheArchive() {
    var small =
        new SeatGroupStateFixture(
                ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 0)
            .with(SeatGroupStateFixture.event(EVENT));
    small.done(hold("h1", "ann", "a-1"));
    small.done(payHold("b1"));
    var booking = small.done(SeatGroupStateFixture.captured("b1", 2500)).getBooking();
    small.advanceTime(Duration.ofDays(2));
    small.restart();

    assertThat(small.view().tableSizes()).containsEntry("archived_bookings", 1);
    assertThat(small.view().holdStatus(EVENT, "h1", "ann"))
        .contains(new HoldStatus.Booked(booking));
  }

  @Test
  void beforeVersion5TheLogDoesNotSayThatAHoldHasEnded() {
    var old = new SeatGroupStateFixture(ClusterVersion.V4).with(SeatGroupStateFixture.event(EVENT));
    old.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1"));
    old.advanceTime(Duration.ofMinutes(5));

    assertThat(old.view().holdStatus(EVENT, "h1", "ann")).isEmpty();
  }

  @Test
  void aRefusalAfterTheCommitGetsTheBooking() {
    var booking = group.committed("b1", "ann", "a-1");

    var done = group.done(refuse(commit("b1", "ann", 2500, "a-1"), "SEAT_UNAVAILABLE"));

    assertThat(done.getBooking()).isEqualTo(booking);
    assertThat(done.hasRefusal()).isFalse();
  }

  @Test
  @Tag("slow")
  void refusalsAreBoundedInNumberAndSize() {
    for (int i = 0; i <= SeatLimits.MAX_REFUSED_BOOKINGS; i++) {
      var command = refuse(commit("b" + i, "ann", 0, "a-1"), "RESOURCE_NOT_FOUND");
      command.getRefuseBookingBuilder().getOrderBuilder().clearPaymentId();
      command
          .getRefuseBookingBuilder()
          .getRefusalBuilder()
          .setMessage("x".repeat(i == 1 ? 20_000 : 20));
      group.after(Duration.ofMillis(1)).propose(command);
    }
    group.advanceTime(Duration.ZERO);

    assertThat(group.view().tableSizes())
        .containsEntry("bookings", SeatLimits.MAX_REFUSED_BOOKINGS);
    assertThat(group.view().refusal(EVENT, "b0")).isEmpty();
    assertThat(group.view().refusal(EVENT, "b1").orElseThrow().getSerializedSize())
        .isLessThan(SeatLimits.MAX_REFUSAL_BYTES);
  }

  @Test
  @Tag("slow")
  void anAttemptAboveTheLimitIsRejectedAndVoided() {
    for (int i = 0; i < SeatLimits.MAX_ATTEMPTS; i++) {
      group.propose(attempt(commit("b" + i, "user-" + i, 2500, "a-1"), TTL));
    }

    var done = group.done(attempt(commit("more", "ann", 2500, "a-1"), TTL));

    assertThat(done.getRefusal().getReason()).isEqualTo("GROUP_FULL");
    assertThat(done.getBooking().getVoidPending()).isTrue();
    group.advanceTime(TTL);
    assertThat(group.view().tableSizes()).containsEntry("attempts", 0);
  }
}
