package dev.usher.seats.core;

import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.AcceptHandBack;
import dev.usher.seats.proto.BookingRecord;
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
    var record = makeDue(payer, timeMs, minor, command.getAsCredit());
    if (command.getNoPayout()) {
      RefundRules.forbidPayout(payer, first);
    }
    if (payer.hasOrder() || Orders.isOrder(command.getNewBooking().getEventId())) {
      payer.getRefundsBuilderList().stream()
          .skip(first)
          .forEach(
              refund ->
                  refund
                      .setPartId(command.getNewBooking().getBookingId())
                      .setPartRefundNumber(command.getRefundNumber()));
    }
    return Bookkeeper.addMoney(
            record, payer.hasOrder() ? Method.METHOD_ORDER : Method.METHOD_EXCHANGE, minor, "")
        .setExchangeBooking(Exchanges.name(command.getNewBooking()));
  }

  /**
   * Adds the refunds for an amount that has come back, and returns the record without its money.
   */
  public static LedgerRecord.Builder makeDue(
      BookingRecord.Builder payer, long timeMs, long minor, boolean asCredit) {
    var before = payer.build();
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
    var record = Bookkeeper.record(LedgerRecord.Type.TYPE_HAND_BACK);
    for (var due :
        payer.getRefundsList().subList(before.getRefundsCount(), payer.getRefundsCount())) {
      var refund = record.getRefundBuilder();
      refund
          .setNumber(due.getNumber())
          .setAmountMinor(refund.getAmountMinor() + due.getAmountMinor())
          .setPayoutMinor(CounterMoney.payoutDue(payer) - CounterMoney.payoutDue(before));
    }
    return record;
  }
}
