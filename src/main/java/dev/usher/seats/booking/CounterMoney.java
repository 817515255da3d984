package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.RefundRecord.State;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.List;

/** The prices, payments and refunds of bookings made at the counter, in minor units. */
public final class CounterMoney {
  private CounterMoney() {}

  public static TicketLine withoutFee(TicketLine line) {
    return line.toBuilder()
        .setPriceMinor(line.getPriceMinor() - line.getFeeMinor())
        .clearFeeMinor()
        .build();
  }

  public static TicketLine givenAway(TicketLine line) {
    return line.toBuilder().clearPriceMinor().clearFeeMinor().clearDiscountMinor().build();
  }

  /** Whether such money belongs to a shift. */
  public static boolean isAtTill(Method method) {
    return method == Method.METHOD_CASH || method == Method.METHOD_TERMINAL;
  }

  /** Whether staff record such money by hand, and so can get it wrong. */
  public static boolean isRecorded(Method method) {
    return isAtTill(method) || method == Method.METHOD_BANK_TRANSFER;
  }

  /** Whether the counter has sold or reserved it, and not only corrected it. */
  public static boolean isSoldAtCounter(BookingRecordOrBuilder booking) {
    return booking.hasCounter() && !booking.getCounter().getOnline();
  }

  /** Whether the counter has sold, reserved or changed it. A site's terms alone do not count. */
  public static boolean involvesCounter(BookingRecordOrBuilder booking) {
    return isSoldAtCounter(booking)
        || booking.getCounter().toBuilder()
                .clearOnline()
                .clearPurchase()
                .build()
                .getSerializedSize()
            > 0;
  }

  public static long sum(List<MoneyMovement> money) {
    return money.stream().mapToLong(MoneyMovement::getAmountMinor).sum();
  }

  /**
   * Gives the last payment the rest of the total if it has no amount, and leaves out payments of 0.
   * The result may still differ from the total.
   */
  public static List<MoneyMovement> completed(List<MoneyMovement> payments, long totalMinor) {
    var all = new ArrayList<>(payments);
    if (!all.isEmpty() && all.getLast().getAmountMinor() == 0) {
      long rest = Math.max(0, totalMinor - sum(payments));
      all.add(all.removeLast().toBuilder().setAmountMinor(rest).build());
    }
    all.removeIf(payment -> payment.getAmountMinor() == 0);
    return all;
  }

  /** What tills have paid back, from cluster version 6 on. The amounts are negative. */
  public static List<MoneyMovement> payouts(BookingRecordOrBuilder booking) {
    return booking.getRefundsList().stream()
        .flatMap(refund -> refund.getPayoutsList().stream())
        .toList();
  }

  /** What the customer can collect at the counter. */
  public static long payoutDue(BookingRecordOrBuilder booking) {
    return booking.getRefundsList().stream()
        .filter(refund -> refund.getState() == State.STATE_AT_COUNTER)
        .mapToLong(RefundRecord::getAmountMinor)
        .sum();
  }

  /** Whether a correction has set a refund off, so that it is not paid out as it was made due. */
  public static boolean isSetOff(BookingRecordOrBuilder booking, int refundNumber) {
    return booking.getRefundsList().stream()
        .filter(refund -> refund.getNumber() == refundNumber && isRecorded(refund.getMethod()))
        .anyMatch(
            refund -> refund.getState() == State.STATE_REPLACED && refund.getSuccessor() == 0);
  }

  /** What a reservation costs, or what is left to pay of an invoice. */
  public static long paymentDue(BookingRecordOrBuilder booking) {
    return booking.getState() == BookingRecord.State.STATE_RESERVED
        ? BookingMoney.value(booking)
        : Invoices.open(booking);
  }

  /** Whether a refund of such money waits at the counter. Only such money is ever set off. */
  static boolean goesBackAtCounter(Method method) {
    return isRecorded(method) || method == Method.METHOD_SET_OFF;
  }

  /**
   * Returns the refunds that staff can pay out or set off: those at the counter, and failed ones
   * unless the buyer's bank may yet take the payment back.
   */
  public static List<RefundRecord> payable(BookingRecordOrBuilder booking) {
    return booking.getRefundsList().stream()
        .filter(refund ->
            refund.getState() == State.STATE_AT_COUNTER
                || (refund.getState() == State.STATE_FAILED
                    && !BookingMoney.has(booking, ReversalRecord.State.STATE_DISPUTE_OPEN)))
        .toList();
  }

  public static long payableMinor(BookingRecordOrBuilder booking) {
    return payable(booking).stream().mapToLong(RefundRecord::getAmountMinor).sum();
  }
}
