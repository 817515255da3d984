package dev.usher.seats.state;

import static dev.usher.seats.SeatGroupView.SeatState.BOOKED;
import static dev.usher.seats.SeatGroupView.SeatState.FREE;
import static dev.usher.seats.proto.BookingRecord.State.STATE_CANCELLED;
import static dev.usher.seats.proto.BookingRecord.State.STATE_CONFIRMED;
import static dev.usher.seats.proto.BookingRecord.State.STATE_RELEASED;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.fence;
import static dev.usher.seats.state.SeatGroupStateFixture.refunded;
import static dev.usher.seats.state.SeatGroupStateFixture.release;
import static dev.usher.seats.state.SeatGroupStateFixture.voided;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SeatCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

class BookingSettlementTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void aCaptureConfirmsTheBookingAndIsNoLongerPending() {
    group.committed("b1", "ann", "a-1");

    var booking = group.done(captured("b1", 2500)).getBooking();

    assertThat(booking.getState()).isEqualTo(STATE_CONFIRMED);
    assertThat(booking.getCapturedMinor()).isEqualTo(2500);
    assertThat(group.view().pendingSettlements(1000)).isEmpty();
  }

  @Test
  void onlyAPendingVoidOrRefundIsWrittenOff() {
    group.committed("b1", "ann", "a-1");
    group.refused(ErrorReason.SETTLEMENT_NOT_PENDING, writeOff("b1", "disputed"));
    group.done(captured("b1", 2500));
    group.refused(ErrorReason.SETTLEMENT_NOT_PENDING, writeOff("b1", "disputed"));
    group.done(cancel("b1", "ann"));

    var booking = group.done(writeOff("b1", "disputed")).getBooking();

    assertThat(booking.getWrittenOffMinor()).isEqualTo(2500);
    assertThat(group.view().pendingSettlements(1000)).isEmpty();
    assertThat(group.done(writeOff("b1", "disputed")).getBooking())
        .as("a repetition")
        .isEqualTo(booking);
  }

  private static SeatCommand.Builder writeOff(String bookingId, String reason) {
    var command = SeatCommand.newBuilder();
    command
        .getWriteOffSettlementBuilder()
        .setEventId(SeatGroupStateFixture.EVENT)
        .setBookingId(bookingId)
        .getStaffBuilder()
        .setReason(reason);
    return command;
  }

  @Test
  void theSettlementsThatASearchLeavesOutDoNotCountForItsLimit() {
    group.committed("b1", "ann", "a-1");
    group.committed("b2", "ann", "a-2");

    assertThat(group.view().pendingSettlements("events/show/bookings/b1"::equals, 1))
        .containsExactly(group.booking("b2"));
  }

  @Test
  void capturesInOneEntryGiveEachItsResultAndTheSameStateAfterARestore() {
    for (int i = 1; i <= 4; i++) {
      group.committed("b" + i, "ann", "a-" + i);
      group.done(release("b" + i));
    }
    var all = SeatCommand.newBuilder();
    for (var capture :
        List.of(
            captured("b4", 2500), captured("b2", 2500), captured("b3", 1), captured("b1", 2500))) {
      all.getRecordCapturesBuilder().addCaptures(capture.getRecordCapture());
    }

    var results = group.done(all).getCapturesList();

    assertThat(results.get(0).getDone().getBooking()).isEqualTo(group.booking("b4"));
    assertThat(results.get(1).getDone().getBooking()).isEqualTo(group.booking("b2"));
    assertThat(results.get(2).getRefusal().getReason()).isEqualTo("CAPTURE_MISMATCH");
    assertThat(group.view().pendingSettlements(9)).hasSize(3).allMatch(b -> b.getRefundPending());
    assertThat(group.restored(group.model.snapshot()).model.digest())
        .isEqualTo(group.model.digest());
  }

  @Test
  void aCaptureReportedTwiceIsOneCapture() {
    var booking = group.confirmed("b1", "ann", "a-1");

    assertThat(group.done(captured("b1", 2500)).getBooking()).isEqualTo(booking);
  }

  @Test
  void aCaptureOfAnotherAmountIsRefusedNamingBoth() {
    group.committed("b1", "ann", "a-1");

    var refusal = group.refused(ErrorReason.CAPTURE_MISMATCH, captured("b1", 2499));

    assertThat(details(refusal)).containsEntry("captured", "2499").containsEntry("total", "2500");
    group.refused(ErrorReason.MALFORMED_COMMAND, captured("b1", -1));
    assertThat(group.booking("b1").getCapturePending()).isTrue();
  }

  @Test
  void settlementsOfAnUnknownBookingAreRefused() {
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, captured("b1", 1));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, voided("b1"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, refunded("b1", 1));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, cancel("b1", "ann"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, release("b1"));
  }

  @Test
  void aRecordedVoidIsNoLongerPending() {
    group.committed("b0", "bob", "a-1");
    group.propose(commit("b1", "ann", 2500, "a-1"));

    group.done(voided("b1"));
    group.done(voided("b1"));

    assertThat(group.view().pendingSettlements(1000))
        .extracting(BookingRecord::getBookingId)
        .containsExactly("b0");
  }

  @Test
  void aVoidOfAnotherPaymentIsRefused() {
    group.committed("b0", "bob", "a-1");
    group.propose(commit("b1", "ann", 2500, "a-1"));

    var refusal = group.refused(ErrorReason.PAYMENT_MISMATCH, voided("b1", "pay-other"));

    assertThat(details(refusal)).containsEntry("payment", "pay-other");
    assertThat(group.booking("b1").getVoidPending()).isTrue();
  }

  @Test
  void aCancellationFreesTheSeatsAndRecordsThePendingRefund() {
    group.confirmed("b1", "ann", "a-1", "b-1");

    var booking = group.done(cancel("b1", "ann")).getBooking();

    assertThat(booking.getState()).isEqualTo(STATE_CANCELLED);
    assertThat(booking.getRefundPending()).isTrue();
    assertThat(booking.getVoidPending()).isFalse();
    assertThat(booking.getRevision()).isEqualTo(group.index());
    assertThat(group.state("a-1")).isEqualTo(FREE);
    assertThat(group.free()).isEqualTo(10);
  }

  @Test
  void cancellingTwiceIsCancellingOnce() {
    group.confirmed("b1", "ann", "a-1");
    var first = group.done(cancel("b1", "ann")).getBooking();
    group.committed("b2", "bob", "a-1");

    assertThat(group.done(cancel("b1", "ann")).getBooking()).isEqualTo(first);
    assertThat(group.state("a-1")).isEqualTo(BOOKED);
  }

  @Test
  void somebodyElsesBookingCannotBeCancelled() {
    group.confirmed("b1", "ann", "a-1");

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, cancel("b1", "bob"));
    assertThat(group.booking("b1").getState()).isEqualTo(STATE_CONFIRMED);
  }

  @Test
  void aRefusedOrFencedBookingCannotBeCancelled() {
    group.committed("b0", "bob", "a-1");
    group.propose(commit("b1", "ann", 2500, "a-1"));
    group.done(fence("b2"));

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, cancel("b1", "ann"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, cancel("b2", ""));
  }

  @Test
  void aBookingCancelledBeforeItsCaptureHasAPendingVoid() {
    group.committed("b1", "ann", "a-1");

    var booking = group.done(cancel("b1", "ann")).getBooking();

    assertThat(booking.getCapturePending()).isFalse();
    assertThat(booking.getVoidPending()).isTrue();
    assertThat(booking.getRefundPending()).isFalse();
    assertThat(group.done(voided("b1")).getBooking().getVoidPending()).isFalse();
    assertThat(group.view().pendingSettlements(1000)).isEmpty();
  }

  @Test
  void aCaptureThatOvertookTheCancellationIsRefunded() {
    group.committed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));

    var booking = group.done(captured("b1", 2500)).getBooking();

    assertThat(booking.getState()).isEqualTo(STATE_CANCELLED);
    assertThat(booking.getVoidPending()).isFalse();
    assertThat(booking.getRefundPending()).isTrue();
    assertThat(group.state("a-1")).isEqualTo(FREE);
    group.done(refunded("b1", 2500));
    assertThat(group.view().pendingSettlements(1000)).isEmpty();
  }

  @Test
  void aCaptureReportedAgainAfterTheRefundChangesNothing() {
    group.confirmed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));
    group.done(refunded("b1", 2500));

    group.done(captured("b1", 2500));

    assertThat(group.view().pendingSettlements(1000)).isEmpty();
  }

  @Test
  void aRefundInPartsIsPendingUntilItIsComplete() {
    group.confirmed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));

    assertThat(group.done(refunded("b1", 1000)).getBooking().getRefundPending()).isTrue();
    assertThat(group.done(refunded("b1", 400)).getBooking().getRefundedMinor()).isEqualTo(1000);
    assertThat(group.done(refunded("b1", 2500)).getBooking().getRefundPending()).isFalse();
    assertThat(group.view().pendingSettlements(1000)).isEmpty();
  }

  @Test
  void moreThanWasCapturedIsNeverRefunded() {
    group.confirmed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));

    var refusal = group.refused(ErrorReason.REFUND_EXCEEDS_CAPTURE, refunded("b1", 2501));

    assertThat(details(refusal))
        .containsEntry("refunded", "2501")
        .containsEntry("captured", "2500");
    group.refused(ErrorReason.MALFORMED_COMMAND, refunded("b1", -1));
  }

  @Test
  void aBookingThatIsKeptIsNotRefunded() {
    group.confirmed("b1", "ann", "a-1");

    group.refused(ErrorReason.REFUND_NOT_OWED, refunded("b1", 2500));
    assertThat(group.booking("b1").getRefundedMinor()).isZero();
  }

  @Test
  void aBookingWhoseCaptureFailedForGoodIsReleased() {
    group.committed("b1", "ann", "a-1");

    var booking = group.done(release("b1")).getBooking();

    assertThat(booking.getState()).isEqualTo(STATE_RELEASED);
    assertThat(group.state("a-1")).isEqualTo(FREE);
    assertThat(group.view().pendingSettlements(1000)).isEmpty();
    assertThat(group.done(release("b1")).getBooking()).isEqualTo(booking);
    assertThat(group.done(cancel("b1", "ann")).getBooking()).isEqualTo(booking);
  }

  @Test
  void aPaidBookingIsNotReleased() {
    group.confirmed("b1", "ann", "a-1");

    group.refused(ErrorReason.BOOKING_PAID, release("b1"));
    assertThat(group.state("a-1")).isEqualTo(BOOKED);
  }

  @Test
  void aCaptureReportedAfterTheReleaseIsRefunded() {
    group.committed("b1", "ann", "a-1");
    group.done(release("b1"));

    assertThat(group.done(captured("b1", 2500)).getBooking().getRefundPending()).isTrue();
  }

  @Test
  void pendingSettlementsAreListedOldestFirst() {
    group.committed("b9", "ann", "a-1");
    group.committed("b1", "ann", "a-2");
    group.committed("b5", "ann", "a-3");
    group.done(captured("b1", 2500));
    group.done(cancel("b9", "ann"));
    group.done(cancel("b1", "ann"));

    assertThat(group.view().pendingSettlements(1000))
        .extracting(BookingRecord::getBookingId)
        .containsExactly("b9", "b5", "b1");
  }
}
