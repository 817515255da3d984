package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.ticket.WayToPay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Why a booking's refunds have failed at the provider, and which can be sent again. */
public final class FailedRefunds {
  private static final int MAX_REASON_LENGTH = 64;

  /** The provider's codes, in a failed refund and in an error. */
  private static final Set<String> LOW_BALANCE =
      Set.of("insufficient_funds", "balance_insufficient");

  private static final String TOO_LATE = "too_late";

  /** Usher's own reason and the provider's code for a payment that is too old. */
  private static final Set<String> TOO_OLD = Set.of(TOO_LATE, "charge_not_refundable");

  private FailedRefunds() {}

  /** Those of Usher's own that are still owed. */
  public static List<RefundRecord> of(BookingRecord booking) {
    return BookingPayments.refunds(booking, Method.METHOD_CARD, RefundRecord.State.STATE_FAILED);
  }

  /**
   * The failed refunds that staff may send again: those that a low balance has stopped. Any other
   * would only fail again, and so would every refund to a card that has returned one.
   */
  public static List<RefundRecord> resendable(BookingRecord booking, long timeMs) {
    return reasonOfCard(booking).isPresent()
        ? List.of()
        : replaceable(booking, timeMs).stream().filter(FailedRefunds::isForLowBalance).toList();
  }

  /**
   * The failed refunds for which the log accepts a successor. Old logs replay by this rule, so
   * {@link #resendable} is asked before the proposal.
   */
  public static List<RefundRecord> replaceable(BookingRecord booking, long timeMs) {
    return BookingPayments.isPastRefunds(booking, timeMs)
            || !BookingStatus.hasRoomForRefund(booking)
        ? List.of()
        : of(booking).stream()
            .filter(refund -> refund.getAmountMinor() <= BookingMoney.leftAtProvider(booking))
            .toList();
  }

  /** The reasons of all refunds that have failed and are still owed, each once. */
  public static List<String> reasons(BookingRecord booking) {
    return Stream.concat(
            of(booking).stream().map(refund -> reason(booking, refund)),
            Stream.of(reasonOfStaffRefund(booking)))
        .filter(reason -> !reason.isEmpty())
        .distinct()
        .toList();
  }

  /**
   * The provider's code, or {@code too_late} for one that was never sent; empty if unknown. A
   * refund that the provider refuses after an earlier failure has the reason of that failure.
   */
  public static String reason(BookingRecord booking, RefundRecord refund) {
    var own = refund.getFailureReason();
    if (own.isEmpty()) {
      return BookingPayments.isPastRefunds(booking, refund.getCreateTimeMillis()) ? TOO_LATE : "";
    }
    return isRefused(booking, refund)
        ? reasonOfCard(booking)
            .or(() -> predecessor(booking, refund).map(earlier -> reason(booking, earlier)))
            .orElse(own)
        : own;
  }

  /** Whether a refund has failed because its payment is too old for the provider. */
  public static boolean isTooOld(BookingRecord booking, RefundRecord refund) {
    return TOO_OLD.contains(reason(booking, refund));
  }

  /** Whether the refund was sent again, and the provider has refused to make it. */
  public static boolean isRefusedAgain(BookingRecord booking, RefundRecord refund) {
    return isRefused(booking, refund)
        && predecessor(booking, refund)
            // The rest of a refund that staff have made in part inherits its reason.
            .filter(earlier -> !earlier.getFailureReason().equals(refund.getFailureReason()))
            .isPresent();
  }

  /** The provider lists the refunds that it has accepted, also those that fail afterwards. */
  private static boolean isRefused(BookingRecord booking, RefundRecord refund) {
    return booking.getReversalsList().stream()
        .noneMatch(reversal -> reversal.getNumber() == refund.getNumber());
  }

  private static Optional<RefundRecord> predecessor(BookingRecord booking, RefundRecord refund) {
    return booking.getRefundsList().stream()
        .filter(earlier -> earlier.getSuccessor() == refund.getNumber())
        .filter(earlier -> earlier.getNumber() < refund.getNumber())
        .filter(earlier -> !earlier.getFailureReason().isEmpty())
        .findFirst();
  }

  /** Why the payment's card has returned a refund. Stripe then refuses all further ones. */
  private static Optional<String> reasonOfCard(BookingRecord booking) {
    return booking.getReversalsList().stream()
        .filter(reversal -> BookingPayments.way(booking) == WayToPay.CARD)
        .filter(reversal -> reversal.getState() == ReversalRecord.State.STATE_REFUND_FAILED)
        .map(ReversalRecord::getFailureReason)
        .filter(reason -> !reason.isEmpty() && !LOW_BALANCE.contains(reason))
        .findFirst();
  }

  /** The reason of the last failed refund that staff made at the provider. */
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
