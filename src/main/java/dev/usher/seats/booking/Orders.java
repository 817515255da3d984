package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.GiftRecord;
import dev.usher.seats.proto.GiftRecordOrBuilder;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTermsOrBuilder;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads orders. One is stored as a booking without seats, so that it is paid, refunded and disputed
 * like a booking. Amounts are in minor units.
 */
public final class Orders {
  public static final int MAX_PARTS = 32;
  public static final int MAX_GIFTS = 10;
  public static final int MAX_VOUCHERS = 5;

  /** How long an order of the counter can wait for its payment. */
  public static final Duration MAX_TTL = Duration.ofDays(90);

  /**
   * How long a sale at the till waits for its repeated request. Frozen: the log tells such a sale
   * from an order that is paid later by exactly this lifetime.
   */
  public static final Duration TILL_SALE_TTL = Duration.ofMinutes(15);

  /** Of such orders, so that they leave room for the unfinished payments of buyers. */
  public static final int MAX_WAITING = 5_000;

  public static final Duration GIFT_RETURN_PERIOD = Duration.ofDays(14);

  /** The refund number under which an order takes back a part that has got no booking. */
  public static final int REFUND_OF_MISSING_PART = 0;

  private Orders() {}

  public static boolean isOrder(String eventId) {
    return eventId.equals(BookingName.ORDERS);
  }

  public static boolean isPart(BookingRecordOrBuilder booking) {
    return !booking.getOrderId().isEmpty();
  }

  /** Another order may have paid a reservation whose lock a restore has lost. */
  public static boolean isPartOf(BookingRecordOrBuilder booking, String orderId) {
    return booking.getOrderId().equals(orderId);
  }

  public static BookingRef ref(String orderId) {
    return BookingRefs.of(BookingName.ORDERS, orderId);
  }

  public static String name(String orderId) {
    return BookingName.of(BookingName.ORDERS, orderId);
  }

  public static boolean isPaid(BookingRecordOrBuilder order) {
    return order.hasOrder() && order.getState() == BookingRecord.State.STATE_CONFIRMED;
  }

  /** Buyers know an order of one part as that booking. */
  public static Optional<BookingRef> solePart(OrderTermsOrBuilder terms) {
    return terms.getPartsCount() == 1
        ? Optional.of(terms.getParts(0).getBooking())
        : Optional.empty();
  }

  /** Whether an order's mail is just that of its only booking, and so lacks the order's link. */
  public static boolean isMailedAsItsPart(OrderTermsOrBuilder terms) {
    return terms.getPartsCount() == 1 && terms.getGiftsCount() == 0;
  }

  public static long ticketsMinor(OrderTermsOrBuilder terms) {
    return terms.getPartsList().stream().mapToLong(OrderPart::getAmountMinor).sum();
  }

  public static long totalMinor(OrderTermsOrBuilder terms) {
    return ticketsMinor(terms)
        + terms.getGiftsList().stream().mapToLong(GiftRecord::getAmountMinor).sum()
        + terms.getDonationMinor();
  }

  /** The donation, less what finance has credited. */
  public static long donationMinor(OrderTermsOrBuilder terms) {
    return terms.getDonationMinor() - terms.getDonationCreditedMinor();
  }

  /** What staff have not taken back of a gift, also if it is spent or returned. */
  public static long giftMinor(GiftRecordOrBuilder gift) {
    return gift.getAmountMinor() - gift.getCreditedMinor();
  }

  /** Whether a refund of the order's payment could be meant for more than one thing. */
  public static boolean hasSeveralThings(OrderTermsOrBuilder terms) {
    return terms.getPartsCount() + terms.getGiftsCount() + Long.signum(terms.getDonationMinor())
        > 1;
  }

  /** What old tickets and vouchers leave to pay. */
  public static long moneyMinor(OrderTermsOrBuilder terms) {
    return totalMinor(terms) - CounterMoney.sum(terms.getPrepaidList());
  }

  /** What old tickets are worth beyond what they pay. It becomes credit. */
  public static long surplusMinor(OrderTermsOrBuilder terms) {
    return terms.getOldTickets().getValueMinor()
        - CounterMoney.sum(terms.getPrepaidList())
        + CounterMoney.sum(byVoucher(terms));
  }

  /** What a paid order has put on vouchers, without those that were returned. */
  public static long giftsMinor(BookingRecordOrBuilder order) {
    return !isPaid(order)
        ? 0
        : order.getOrder().getGiftsList().stream()
            .filter(gift -> !gift.getReturned())
            .mapToLong(Orders::giftMinor)
            .sum();
  }

  public static List<MoneyMovement> byVoucher(OrderTermsOrBuilder terms) {
    return terms.getPrepaidList().stream()
        .filter(each -> each.getMethod() == Method.METHOD_VOUCHER)
        .toList();
  }

  /**
   * Whether the bank has taken back, or may take back, the money behind the vouchers of an order or
   * booking.
   */
  public static boolean blocksVouchers(BookingRecord order) {
    return BookingMoney.has(order, ReversalRecord.State.STATE_DISPUTE_OPEN)
        || BookingMoney.has(order, ReversalRecord.State.STATE_DISPUTE_LOST)
        || (order.getReversalsCount() > 0
            && BookingMoney.leftAtProvider(order) < giftsMinor(order));
  }

  public static boolean isInGiftReturnPeriod(BookingRecord order, long timeMs) {
    return timeMs < order.getCreateTimeMillis() + GIFT_RETURN_PERIOD.toMillis();
  }

  /**
   * The refunds to spent vouchers out of an amount that becomes due. Money goes back first, so they
   * get only what the remaining tickets no longer need; the last voucher before the first.
   */
  static List<RefundRecord.Builder> toVouchers(BookingRecordOrBuilder order, long minor) {
    if (!isPaid(order)) {
      return List.of();
    }
    var spent = byVoucher(order.getOrder());
    long unneeded =
        spent.stream().mapToLong(each -> notRefunded(order, each)).sum()
            - Exchanges.carriedOut(order);
    long left = Math.clamp(unneeded, 0, minor);
    var refunds = new ArrayList<RefundRecord.Builder>();
    for (var payment : spent.reversed()) {
      long share = Math.min(left, notRefunded(order, payment));
      left -= share;
      refunds.add(
          BookingPayments.due(share)
              .setMethod(Method.METHOD_VOUCHER)
              .setVoucherId(payment.getReference()));
    }
    return refunds;
  }

  private static long notRefunded(BookingRecordOrBuilder order, MoneyMovement byVoucher) {
    return byVoucher.getAmountMinor()
        - order.getRefundsList().stream()
            .filter(refund -> refund.getVoucherId().equals(byVoucher.getReference()))
            .mapToLong(RefundRecord::getAmountMinor)
            .sum();
  }
}
