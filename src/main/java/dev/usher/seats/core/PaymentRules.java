package dev.usher.seats.core;

import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import java.util.List;

/**
 * Changes the {@link BookingPayments} of a booking. {@link RefundRules} gives them back.
 *
 * <pre>
 *   RESERVED → TAKEN                   the sale
 *   RESERVED → RELEASING → RELEASED    the booking ends first
 *              RELEASING → TAKEN       the provider had captured it, so it is refunded
 * </pre>
 */
public final class PaymentRules {
  private PaymentRules() {}

  static void reserve(
      BookingRecord.Builder booking, List<MoneyMovement> payments, GroupVersion version) {
    for (var payment : payments) {
      if (payment.getMethod() == Method.METHOD_CARD) {
        booking.setPaymentId(payment.getReference()).setCapturePending(true);
      }
    }
    if (BookingPayments.of(booking).equals(payments)) {
      return;
    }
    if (version.has(ClusterFeature.PAYMENT_ROWS)) {
      booking.addAllPayments(payments);
    } else {
      booking.getCounterBuilder().addAllPayments(payments);
    }
  }

  static BookingRecord.Builder take(BookingRecord.Builder booking, long minor) {
    return booking.setCapturedMinor(minor).setCapturePending(false).setVoidPending(false);
  }

  /** Adds a payment after the sale, or with a negative amount takes one of an invoice back. */
  public static void takeLater(BookingRecord.Builder booking, MoneyMovement payment) {
    moveRows(booking);
    take(booking.addPayments(payment), booking.getCapturedMinor() + payment.getAmountMinor());
  }

  /** For a change of the total, which a card's payment without a row would follow. */
  public static BookingRecord.Builder withRows(BookingRecord booking) {
    return booking.getPaymentsCount() == 0 && BookingPayments.takenAtProvider(booking) > 0
        ? booking.toBuilder().addAllPayments(BookingPayments.of(booking))
        : booking.toBuilder();
  }

  /** Takes back a payment that was recorded by mistake. */
  public static void remove(BookingRecord.Builder booking, int position) {
    moveRows(booking);
    long minor = booking.getPayments(position).getAmountMinor();
    take(booking.removePayments(position), booking.getCapturedMinor() - minor);
  }

  /** Replaces a recorded payment with others of the same sum. The other rows keep their numbers. */
  public static void replace(
      BookingRecord.Builder booking, int position, List<MoneyMovement> right) {
    moveRows(booking);
    booking.setPayments(position, right.getFirst()).addAllPayments(right.subList(1, right.size()));
  }

  /** Cluster version 5 kept them with the counter's terms. */
  private static void moveRows(BookingRecord.Builder booking) {
    booking
        .addAllPayments(booking.getCounter().getPaymentsList())
        .getCounterBuilder()
        .clearPayments();
  }

  /** For a booking that is cancelled. Before cluster version 5 it has no lines, and refunds all. */
  public static void release(BookingRecord.Builder booking) {
    booking.setVoidPending(booking.getCapturePending()).setCapturePending(false);
    if (booking.getLinesCount() == 0) {
      booking.setRefundPending(BookingMoney.refundable(booking) > 0);
    }
  }

  /**
   * @param paymentId what the provider has reserved for an order that is refused; may be empty
   */
  public static void reject(BookingRecord.Builder booking, String paymentId) {
    booking.setPaymentId(paymentId).setVoidPending(!paymentId.isEmpty());
  }
}
