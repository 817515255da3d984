package dev.usher.seats.booking;

import dev.usher.api.booking.v1.BookingPayment.State;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.ticket.WayToPay;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The payments of a booking as rows, whichever release has stored them. At most one is at the
 * provider (G4). The others are taken in the entry that records its capture, or at once if there is
 * none; those of an invoice come later. Amounts are in minor units.
 */
public final class BookingPayments {
  /**
   * @param number from 1
   */
  public record Row(int number, MoneyMovement money, State state) {}

  private BookingPayments() {}

  public static List<Row> rows(BookingRecordOrBuilder booking) {
    var rows = new ArrayList<Row>();
    for (var money : of(booking)) {
      rows.add(new Row(rows.size() + 1, money, state(booking, money.getMethod())));
    }
    return rows;
  }

  /** In any state. */
  public static List<MoneyMovement> of(BookingRecordOrBuilder booking) {
    return listed(booking).isEmpty() && !booking.getPaymentId().isEmpty()
        ? List.of(byCard(booking.getTotalMinor(), booking.getPaymentId()))
        : listed(booking);
  }

  private static List<MoneyMovement> listed(BookingRecordOrBuilder booking) {
    return booking.getPaymentsCount() > 0
        ? booking.getPaymentsList()
        : booking.getCounter().getPaymentsList();
  }

  public static MoneyMovement byCard(long minor, String paymentId) {
    return MoneyMovement.newBuilder()
        .setMethod(Method.METHOD_CARD)
        .setAmountMinor(minor)
        .setReference(paymentId)
        .build();
  }

  /** Of the booking's payments by this method. */
  public static State state(BookingRecordOrBuilder booking, Method method) {
    if (booking.getCapturePending()) {
      return State.STATE_RESERVED;
    }
    if (method != Method.METHOD_CARD) {
      // A capture that comes after the booking's end takes no other payment with it.
      return taken(booking) >= sum(booking, any -> true) ? State.STATE_TAKEN : State.STATE_RELEASED;
    }
    if (booking.getVoidPending()) {
      return State.STATE_RELEASING;
    }
    return taken(booking) > 0 ? State.STATE_TAKEN : State.STATE_RELEASED;
  }

  public static long sum(BookingRecordOrBuilder booking, Predicate<Method> methods) {
    long sum = 0;
    for (var payment : of(booking)) {
      sum += methods.test(payment.getMethod()) ? payment.getAmountMinor() : 0;
    }
    return sum;
  }

  /** Whatever has gone back since. */
  public static long taken(BookingRecordOrBuilder booking) {
    return booking.getCapturedMinor();
  }

  /** Empty if the provider has no payment of the booking. */
  public static String idAtProvider(BookingRecordOrBuilder booking) {
    return booking.getPaymentId();
  }

  /** Of the payment at the provider. */
  public static WayToPay way(BookingRecordOrBuilder booking) {
    return WayToPay.ofField(booking.getWayToPay());
  }

  /** Whether the booking was refused, and the log knows of no money for it. */
  public static boolean isRefusedUnpaid(BookingRecordOrBuilder booking) {
    return taken(booking) == 0
        && (booking.getState() == BookingRecord.State.STATE_REJECTED
            || booking.getState() == BookingRecord.State.STATE_FENCED);
  }

  /** Whether the provider has taken money for a booking that had failed. */
  public static boolean isPaidLate(BookingRecordOrBuilder booking) {
    return takenAtProvider(booking) > 0
        && booking.getState() != BookingRecord.State.STATE_CONFIRMED
        && booking.getState() != BookingRecord.State.STATE_CANCELLED;
  }

  /** Whether the payment is too old for a new refund through the provider. */
  public static boolean isPastRefunds(BookingRecordOrBuilder booking, long timeMs) {
    return booking.getRefundEndMillis() > 0 && timeMs > booking.getRefundEndMillis();
  }

  /** What the provider is to take. */
  public static long shareOfProvider(BookingRecordOrBuilder booking) {
    return listed(booking).isEmpty() && !booking.hasCounter()
        ? booking.getTotalMinor()
        : sum(booking, Method.METHOD_CARD::equals);
  }

  public static long takenAtProvider(BookingRecordOrBuilder booking) {
    return listed(booking).isEmpty()
        ? taken(booking)
        : Math.min(taken(booking), shareOfProvider(booking));
  }

  public static boolean awaitsCapture(BookingRecordOrBuilder booking) {
    return booking.getCapturePending();
  }

  public static boolean awaitsVoid(BookingRecordOrBuilder booking) {
    return booking.getVoidPending();
  }

  /** Whether it is still open if the payments are taken. */
  public static boolean isUndecided(BookingRecordOrBuilder booking) {
    return awaitsCapture(booking) || awaitsVoid(booking);
  }

  /**
   * Whether a refund is to be sent or has failed. One at the counter waits for the buyer instead.
   */
  public static boolean awaitsRefund(BookingRecordOrBuilder booking) {
    return booking.getRefundPending();
  }

  public static boolean hasPendingSettlement(BookingRecordOrBuilder booking) {
    return isUndecided(booking) || awaitsRefund(booking);
  }

  /** The way by which a refund goes back. */
  public static Method methodOf(RefundRecord refund) {
    return refund.getMethod() == Method.METHOD_UNSPECIFIED
        ? Method.METHOD_CARD
        : refund.getMethod();
  }

  public static List<RefundRecord> refunds(
      BookingRecordOrBuilder booking, Method method, RefundRecord.State state) {
    return booking.getRefundsList().stream()
        .filter(refund -> methodOf(refund) == method && refund.getState() == state)
        .toList();
  }

  /**
   * Divides an amount that becomes due among the ways by which the booking was paid: its order or
   * old tickets first, then the till, then the provider or the site, then vouchers. The refunds
   * have no numbers yet, and some no amount.
   */
  public static List<RefundRecord.Builder> divide(BookingRecordOrBuilder booking, long minor) {
    var byPayer = Exchanges.methodOfPayer(booking);
    long ofPayer = notRefunded(booking, byPayer::equals);
    // An order refunds money before vouchers, so a part's own surcharge goes back first.
    long surcharge =
        booking.getCounter().getSurchargeFirst()
            ? Math.max(0, Math.min(minor, taken(booking) - Invoices.paidBack(booking) - ofPayer))
            : 0;
    long toPayer = Math.min(minor - surcharge, ofPayer);
    var toVouchers = Orders.toVouchers(booking, minor - toPayer);
    long rest =
        minor - toPayer - toVouchers.stream().mapToLong(RefundRecord.Builder::getAmountMinor).sum();
    boolean isPaidAtSite = SiteMoney.payment(booking).isPresent();
    long atTill =
        takenAtProvider(booking) == 0 && !isPaidAtSite
            ? rest
            : Math.clamp(
                notRefunded(booking, CounterMoney::goesBackAtCounter), 0, Math.max(0, rest));
    var till =
        of(booking).stream()
            .map(MoneyMovement::getMethod)
            .filter(CounterMoney::isAtTill)
            .findFirst()
            .orElse(
                Invoices.has(booking) || booking.hasOrder()
                    ? Method.METHOD_BANK_TRANSFER
                    : Method.METHOD_CASH);
    var first =
        Stream.of(
            due(toPayer).setMethod(byPayer),
            due(atTill).setMethod(till).setState(RefundRecord.State.STATE_AT_COUNTER),
            due(rest - atTill)
                .setMethod(isPaidAtSite ? Method.METHOD_SITE : Method.METHOD_UNSPECIFIED));
    return Stream.concat(first, toVouchers.stream()).toList();
  }

  private static long notRefunded(BookingRecordOrBuilder booking, Predicate<Method> methods) {
    return rows(booking).stream()
            .filter(
                row -> row.state() == State.STATE_TAKEN && methods.test(row.money().getMethod()))
            .mapToLong(row -> row.money().getAmountMinor())
            .sum()
        - booking.getRefundsList().stream()
            .filter(refund ->
                refund.getState() != RefundRecord.State.STATE_REPLACED
                    && methods.test(refund.getMethod()))
            .mapToLong(RefundRecord::getAmountMinor)
            .sum();
  }

  static RefundRecord.Builder due(long minor) {
    return RefundRecord.newBuilder().setAmountMinor(minor).setState(RefundRecord.State.STATE_DUE);
  }
}
