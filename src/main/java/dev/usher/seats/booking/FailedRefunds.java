package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import java.util.List;
import java.util.Set;

/** Why a booking's refunds have failed at the provider, and which can be sent again. */
public final class FailedRefunds {
  private static final int MAX_REASON_LENGTH = 64;

  /** The provider's codes, in a failed refund and in an error. */
  private static final Set<String> LOW_BALANCE =
      Set.of("insufficient_funds", "balance_insufficient");

  private FailedRefunds() {}

  /** Those of Usher's own that are still owed. */
  public static List<RefundRecord> of(BookingRecord booking) {
    return BookingPayments.refunds(booking, Method.METHOD_CARD, RefundRecord.State.STATE_FAILED);
  }

  public static List<RefundRecord> resendable(BookingRecord booking, long timeMs) {
    return BookingPayments.isPastRefunds(booking, timeMs)
            || !BookingStatus.hasRoomForRefund(booking)
        ? List.of()
        : of(booking).stream()
            .filter(refund -> refund.getAmountMinor() <= BookingMoney.leftAtProvider(booking))
            .toList();
  }

  /** The provider's code, or {@code too_late} for one that was never sent; empty if unknown. */
  public static String reason(BookingRecord booking, RefundRecord refund) {
    return refund.getFailureReason().isEmpty()
            && BookingPayments.isPastRefunds(booking, refund.getCreateTimeMillis())
        ? "too_late"
        : refund.getFailureReason();
  }

  /** The same for the last one that staff made at the provider. */
  public static String reasonOfStaffRefund(BookingRecord booking) {
    return BookingMoney.open(booking).stream()
        .filter(reversal -> reversal.getState() == ReversalRecord.State.STATE_REFUND_FAILED)
        .map(ReversalRecord::getFailureReason)
        .reduce("", (earlier, later) -> later);
  }

  /** Whether it has failed because the seller's account could not pay it. */
  public static boolean isForLowBalance(RefundRecord refund) {
    return LOW_BALANCE.contains(refund.getFailureReason());
  }

  /** Cuts a reason to what the log stores. */
  public static String bounded(String reason) {
    return reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
  }
}
