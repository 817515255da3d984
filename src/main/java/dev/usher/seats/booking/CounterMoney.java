package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.RefundRecord.State;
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
    return line.toBuilder().clearPriceMinor().clearFeeMinor().build();
  }

  /** Whether such money belongs to a shift. */
  public static boolean isAtTill(Method method) {
    return method == Method.METHOD_CASH || method == Method.METHOD_TERMINAL;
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

  /** What the customer can collect at the counter. */
  public static long payoutDue(BookingRecordOrBuilder booking) {
    return booking.getRefundsList().stream()
        .filter(refund -> refund.getState() == State.STATE_AT_COUNTER)
        .mapToLong(RefundRecord::getAmountMinor)
        .sum();
  }

  /**
   * Divides an amount that becomes due into refunds, without numbers. Money from an exchange goes
   * back first, and is due like that of a card; the rest is owed at the counter.
   */
  public static List<RefundRecord.Builder> refunds(BookingRecordOrBuilder booking, long minor) {
    var payments = booking.getCounter().getPaymentsList();
    long exchanged =
        sum(payments.stream().filter(each -> each.getMethod() == Method.METHOD_EXCHANGE).toList());
    long handedBack =
        booking.getRefundsList().stream()
            .filter(each -> each.getMethod() == Method.METHOD_EXCHANGE)
            .filter(each -> each.getState() != State.STATE_REPLACED)
            .mapToLong(RefundRecord::getAmountMinor)
            .sum();
    long back = Math.min(minor, exchanged - handedBack);
    var atTill =
        payments.stream()
            .map(MoneyMovement::getMethod)
            .filter(CounterMoney::isAtTill)
            .findFirst()
            .orElse(Method.METHOD_CASH);
    return List.of(
        refund(Method.METHOD_EXCHANGE, back, State.STATE_DUE),
        refund(atTill, minor - back, State.STATE_AT_COUNTER));
  }

  private static RefundRecord.Builder refund(Method method, long minor, State state) {
    return RefundRecord.newBuilder().setMethod(method).setAmountMinor(minor).setState(state);
  }
}
