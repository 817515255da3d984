package dev.usher.seats.core;

import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.AcceptHandBack;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;

/** Value that comes back to the order or old booking that has paid for it, which then owes it. */
public final class HandBacks {
  private HandBacks() {}

  /** Returns the record. The amount is at most what the exchange still has. */
  public static LedgerRecord.Builder accept(
      BookingRecord.Builder payer, long timeMs, AcceptHandBack command) {
    var exchange = Exchanges.find(payer, command.getNewBooking()).orElseThrow();
    long minor = command.getAmountMinor();
    payer
        .getExchangesBuilder(payer.getExchangesList().indexOf(exchange))
        .addRefundNumbers(command.getRefundNumber())
        .setHandedBackMinor(exchange.getHandedBackMinor() + minor);
    int first = payer.getRefundsCount();
    var record = makeDue(payer, timeMs, minor, command.getAsCredit(), command.getExplains());
    if (command.getNoPayout()) {
      RefundRules.forbidPayout(payer, first);
    }
    long withheld = command.getExplains() || BookingMoney.unexplained(payer) == 0 ? 0 : minor;
    if (payer.hasOrder()
        || exchange.getRebooked()
        || exchange.getTraced()
        || Orders.isOrder(command.getNewBooking().getEventId())) {
      for (var refund : payer.getRefundsBuilderList().subList(first, payer.getRefundsCount())) {
        if (refund.getPartId().isEmpty()) {
          withheld -= named(refund, command).getAmountMinor();
        }
      }
    }
    if (withheld > 0) {
      payer.getOrderBuilder().addWithheld(command.toBuilder().setAmountMinor(withheld));
    }
    return Bookkeeper.addMoney(
            record, payer.hasOrder() ? Method.METHOD_ORDER : Method.METHOD_EXCHANGE, minor, "")
        .setExchangeBooking(BookingRefs.name(command.getNewBooking()));
  }

  public static long stillCarried(ExchangeRecord exchange) {
    return exchange.getCarriedMinor() - exchange.getHandedBackMinor();
  }

  /** Says in a refund whose value it gives back. */
  static RefundRecord.Builder named(RefundRecord.Builder refund, AcceptHandBack from) {
    return refund
        .setPartId(from.getNewBooking().getBookingId())
        .setPartRefundNumber(from.getRefundNumber());
  }

  /**
   * Adds the refunds for an amount that has come back, and returns the record without its money.
   *
   * @param explains whether staff have refunded the amount at the provider
   */
  public static LedgerRecord.Builder makeDue(
      BookingRecord.Builder payer, long timeMs, long minor, boolean asCredit, boolean explains) {
    var before = payer.build();
    var record = Bookkeeper.record(LedgerRecord.Type.TYPE_HAND_BACK);
    if (explains) {
      record.setExplainedMinor(explain(payer, minor));
      RefundRules.releaseWithheld(payer, timeMs);
    }
    // It cannot be refused, so finance pays what the provider's page of refunds has no room for.
    boolean isFull =
        BookingPayments.takenAtProvider(before) > 0 && !BookingStatus.hasRoomForRefund(before);
    long ofMoney =
        !payer.hasOrder()
            ? minor
            : BookingPayments.divide(payer, minor).stream()
                .filter(refund -> refund.getMethod() == Method.METHOD_UNSPECIFIED)
                .mapToLong(RefundRecord.Builder::getAmountMinor)
                .sum();
    RefundRules.balance(payer, timeMs, isFull ? ofMoney : 0);
    if (asCredit) {
      RefundRules.asCredit(payer, timeMs, before.getRefundsCount());
    }
    RefundRules.describeNew(before, payer, record);
    return record;
  }

  /** Explains the oldest refunds first, and returns how much of the amount they have taken. */
  private static long explain(BookingRecord.Builder order, long minor) {
    long left = minor;
    for (var reversal : order.getReversalsBuilderList()) {
      long share = Math.min(left, reversal.getUnexplainedMinor());
      reversal.setUnexplainedMinor(reversal.getUnexplainedMinor() - share);
      left -= share;
    }
    return minor - left;
  }
}
