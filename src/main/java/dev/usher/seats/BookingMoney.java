package dev.usher.seats;

import dev.usher.error.ErrorReason;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.ReversalRecord.State;
import java.util.List;
import java.util.Optional;

/**
 * What follows from a booking's reversals: its refunds and disputes at the payment provider.
 * Amounts are in minor units.
 */
public final class BookingMoney {
  private BookingMoney() {}

  /** The sum of the reversals in a state. */
  public static long sum(BookingRecordOrBuilder booking, State state) {
    return booking.getReversalsList().stream()
        .filter(reversal -> reversal.getState() == state)
        .mapToLong(ReversalRecord::getAmountMinor)
        .sum();
  }

  public static boolean has(BookingRecordOrBuilder booking, State state) {
    return booking.getReversalsList().stream().anyMatch(reversal -> reversal.getState() == state);
  }

  /** Refunds that the provider has completed or accepted. */
  public static long refundedOrPending(BookingRecordOrBuilder booking) {
    return booking.getRefundedMinor() + sum(booking, State.STATE_REFUND_PENDING);
  }

  /** What the buyer has paid and has not got back in any way: a cancellation refunds this. */
  public static long refundable(BookingRecordOrBuilder booking) {
    return Math.max(
        0,
        booking.getCapturedMinor()
            - refundedOrPending(booking)
            - booking.getWrittenOffMinor()
            - sum(booking, State.STATE_DISPUTE_LOST));
  }

  /** What is due to the buyer and has not arrived: still to be refunded, pending, or failed. */
  public static long due(BookingRecordOrBuilder booking) {
    return sum(booking, State.STATE_REFUND_PENDING) + owed(booking);
  }

  /** The part of {@link #due} that no refund at the provider covers. */
  public static long owed(BookingRecordOrBuilder booking) {
    if (booking.getRefundPending()) {
      return refundable(booking);
    }
    long failed =
        open(booking).stream()
            .filter(reversal -> reversal.getState() == State.STATE_REFUND_FAILED)
            .mapToLong(ReversalRecord::getAmountMinor)
            .sum();
    return Math.min(failed, refundable(booking));
  }

  /** Whether a refund has failed, so that staff have to pay the buyer another way. */
  public static boolean hasFailedRefund(BookingRecordOrBuilder booking) {
    return booking.getRefundPending() ? booking.getRefundFailed() : owed(booking) > 0;
  }

  /** Why the tickets of a confirmed booking do not admit; empty if they do. */
  public static Optional<ErrorReason> ticketBlock(BookingRecordOrBuilder booking) {
    if (has(booking, State.STATE_DISPUTE_OPEN) || has(booking, State.STATE_DISPUTE_LOST)) {
      return Optional.of(ErrorReason.TICKET_DISPUTED);
    }
    return booking.getReversalsCount() > 0 && refundable(booking) == 0
        ? Optional.of(ErrorReason.TICKET_REFUNDED)
        : Optional.empty();
  }

  /**
   * The reversals that finance has to see: undecided ones, and until they are written off, lost
   * disputes and the refunds of a booking that keeps its seats. The failed refund of a cancelled
   * booking is a pending settlement instead.
   */
  public static List<ReversalRecord> open(BookingRecordOrBuilder booking) {
    boolean keepsSeats = booking.getState() == BookingRecord.State.STATE_CONFIRMED;
    return booking.getReversalsList().stream()
        .filter(
            reversal ->
                switch (reversal.getState()) {
                  case STATE_REFUND_PENDING, STATE_DISPUTE_OPEN -> true;
                  case STATE_REFUND_SUCCEEDED, STATE_REFUND_FAILED ->
                      keepsSeats && !reversal.getReviewed();
                  case STATE_DISPUTE_LOST -> !reversal.getReviewed();
                  case STATE_DISPUTE_WON, STATE_UNSPECIFIED, UNRECOGNIZED -> false;
                })
        .toList();
  }

  /**
   * The number of the next refund, which is part of its idempotency key. It grows with every change
   * of a reversal, so one number never stands for two amounts, and a refusal that the provider
   * repeats for an earlier key does not hold up the next attempt.
   */
  public static int nextRefundNumber(BookingRecordOrBuilder booking) {
    if (booking.getReversalsCount() == 0 && booking.getRefundedMinor() == 0) {
      return 1;
    }
    return 2 + booking.getReversalsList().stream().mapToInt(ReversalRecord::getStateValue).sum();
  }
}
