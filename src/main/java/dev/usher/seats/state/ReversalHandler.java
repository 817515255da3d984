package dev.usher.seats.state;

import dev.usher.error.ErrorReason;
import dev.usher.seats.BookingMoney;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.RecordReversals;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.ReversalRecord.State;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.state.SeatResourceName.ResourceKey;
import java.util.Optional;

/**
 * Records the refunds and disputes that the payment provider has for a booking. Each only moves
 * forward, so a read of the provider that is repeated, stale or overtaken changes nothing:
 *
 * <pre>
 *   refund    PENDING → SUCCEEDED → FAILED
 *   dispute   OPEN → LOST → WON
 * </pre>
 *
 * The booking keeps its state and its seats. What is refunded and owed follows from the reversals.
 */
final class ReversalHandler {
  /** Far above any payment, and low enough that no sum overflows. */
  private static final long MAX_AMOUNT = Long.MAX_VALUE / (4 * SeatLimits.MAX_REVERSALS);

  private final BookingTable bookings;

  ReversalHandler(BookingTable bookings) {
    this.bookings = bookings;
  }

  SeatResult record(long index, long timeMs, RecordReversals command) {
    var key = new ResourceKey(command.getEventId(), command.getBookingId());
    var booking = bookings.find(key).orElse(null);
    if (booking == null) {
      return SeatResults.refused(SeatResults.notFound(SeatResourceName.booking(key)));
    }
    return check(booking, command)
        .map(SeatResults::refused)
        .orElseGet(() -> record(index, timeMs, booking, command));
  }

  private static Optional<Refusal> check(BookingRecord booking, RecordReversals command) {
    if (command.getReversalsCount() > SeatLimits.MAX_REVERSALS) {
      return tooMany();
    }
    for (var reversal : command.getReversalsList()) {
      if (reversal.getState() == State.STATE_UNSPECIFIED
          || reversal.getState() == State.UNRECOGNIZED
          || reversal.getAmountMinor() < 0
          || reversal.getAmountMinor() > MAX_AMOUNT) {
        return SeatCommandChecks.malformed("reversals", "each needs a state and an amount");
      }
      var malformed = SeatCommandChecks.ids("reversals.id", reversal.getId());
      if (malformed.isPresent()) {
        return malformed;
      }
    }
    if (booking.getPaymentId().equals(command.getPaymentId()) && booking.getCapturedMinor() > 0) {
      return Optional.empty();
    }
    return Optional.of(
        SeatResults.refusal(
            ErrorReason.PAYMENT_MISMATCH,
            "No capture of " + command.getPaymentId() + " is recorded for the booking.",
            "payment",
            command.getPaymentId()));
  }

  private static Optional<Refusal> tooMany() {
    return SeatCommandChecks.malformed("reversals", "at most " + SeatLimits.MAX_REVERSALS);
  }

  private SeatResult record(
      long index, long timeMs, BookingRecord booking, RecordReversals command) {
    var merged = booking.toBuilder();
    command.getReversalsList().forEach(reversal -> merge(merged, reversal));
    long refunded = BookingMoney.sum(merged, State.STATE_REFUND_SUCCEEDED);
    long accepted = refunded + BookingMoney.sum(merged, State.STATE_REFUND_PENDING);
    // A refund that RecordRefund has recorded as a sum is missing from an earlier read.
    boolean isStale =
        accepted + BookingMoney.sum(merged, State.STATE_REFUND_FAILED) < booking.getRefundedMinor();
    if (isStale || merged.getReversalsList().equals(booking.getReversalsList())) {
      return SeatResults.done(booking);
    }
    if (merged.getReversalsCount() > SeatLimits.MAX_REVERSALS) {
      return SeatResults.refused(tooMany().orElseThrow());
    }
    if (accepted > booking.getCapturedMinor()) {
      return SeatResults.refused(BookingTransitions.refundExceedsCapture(booking, accepted));
    }
    return put(index, timeMs, merged.setRefundedMinor(refunded));
  }

  private static void merge(BookingRecord.Builder booking, ReversalRecord read) {
    for (var known : booking.getReversalsBuilderList()) {
      if (known.getId().equals(read.getId())) {
        if (read.getStateValue() > known.getStateValue()) {
          known.setState(read.getState()).clearReviewed();
        }
        return;
      }
    }
    if (read.getState() == State.STATE_REFUND_PENDING
        || read.getState() == State.STATE_REFUND_SUCCEEDED) {
      // Staff have made a failed refund again.
      booking.getReversalsBuilderList().stream()
          .filter(known -> known.getState() == State.STATE_REFUND_FAILED && !known.getReviewed())
          .filter(known -> known.getAmountMinor() == read.getAmountMinor())
          .findFirst()
          .ifPresent(known -> known.setReviewed(true));
    }
    booking.addReversals(read.toBuilder().clearReviewed());
  }

  /**
   * Writes off what a booking with reversals owes, and marks its decided reversals as reviewed.
   *
   * @return empty if there is nothing to write off
   */
  Optional<SeatResult> writeOff(long index, long timeMs, BookingRecord booking, StaffAction staff) {
    if (!booking.getRefundPending()
        && BookingMoney.open(booking).stream().noneMatch(ReversalHandler::isDecided)) {
      return Optional.empty();
    }
    var reviewed =
        booking.toBuilder()
            .setWrittenOffMinor(booking.getWrittenOffMinor() + BookingMoney.owed(booking))
            .addStaffActions(staff.toBuilder().setTimeMillis(timeMs).setWriteOff(true));
    reviewed.getReversalsBuilderList().forEach(each -> each.setReviewed(isDecided(each.build())));
    return Optional.of(put(index, timeMs, reviewed));
  }

  private static boolean isDecided(ReversalRecord reversal) {
    return reversal.getState() != State.STATE_REFUND_PENDING
        && reversal.getState() != State.STATE_DISPUTE_OPEN;
  }

  private SeatResult put(long index, long timeMs, BookingRecord.Builder changed) {
    boolean isOwed =
        changed.getState() != BookingRecord.State.STATE_CONFIRMED
            && BookingMoney.refundable(changed) > 0;
    // A refund of Usher's own that failed would fail again. One that staff made says nothing.
    boolean hasFailed =
        changed.getReversalsList().stream()
            .anyMatch(
                each ->
                    each.getState() == State.STATE_REFUND_FAILED
                        && each.getNumber() > 0
                        && !each.getReviewed());
    var booking =
        changed
            .setRefundPending(isOwed)
            .setRefundFailed(isOwed && hasFailed)
            .setRevision(index)
            .build();
    bookings.put(booking, timeMs);
    return SeatResults.done(booking);
  }
}
