package dev.usher.seats.purchase;

import dev.usher.api.booking.v1.PurchaseBalance.Standing;
import dev.usher.seats.CustomerBill;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The money of one or more purchases in one currency, in minor units. It always adds up:
 *
 * <pre>
 * value − paid − set off + paid back + written off + charged back − uncredited = to pay − owed
 * </pre>
 *
 * <p>A balance is the sum of the {@linkplain #shareOf shares} of a purchase's members. Each share
 * adds up by itself, so the sum does too, even if the members were read at different moments.
 */
public final class Balance {
  /** The amounts that a balance consists of. */
  public enum Line {
    /** The prices of tickets, gifts and donation, less their credits. */
    VALUE,
    PAID,
    /** Another purchase has passed this amount on. Set-offs within a purchase add up to 0. */
    SET_OFF,
    PAID_BACK,
    WRITTEN_OFF,
    /** The buyer's bank has taken this amount back. */
    CHARGED_BACK,
    /** This amount is to pay for reserved seats. */
    RESERVED,
    /** An online payment of this amount is under way. */
    PAYING,
    /** This amount is to pay for tickets that are issued. */
    INVOICED,
    /** Finance has written off this much of what is invoiced. It is no part of the equation. */
    BAD_DEBT,
    OWED_THROUGH_PROVIDER,
    OWED_BY_SITE,
    OWED_TO_VOUCHER,
    OWED_AT_COUNTER,
    OWED_AFTER_FAILURE,
    /** Staff can pay this much of what is owed. It is no part of the equation. */
    PAYABLE,
    /** One member is handing this amount to another. It is no part of the equation. */
    HANDING_ON
  }

  private final String currency;
  private final Map<Line, Long> lines = new EnumMap<>(Line.class);
  private long payByMs = Long.MAX_VALUE;
  private boolean isReserved;
  private boolean isDisputed;

  private Balance(String currency) {
    this.currency = currency;
  }

  /** Returns the balance of the gifts and the donation that are kept with reservations. */
  public static Balance of(CustomerBill.Extras extras) {
    var balance = new Balance(extras.currency());
    balance.add(Line.VALUE, extras.totalMinor());
    balance.add(Line.RESERVED, extras.totalMinor());
    return balance;
  }

  /** Returns the balance of a reservation, which is always a purchase of its own. */
  public static Balance of(CustomerBill.Item reservation) {
    return shareOf(reservation.booking());
  }

  /** Returns the balance of an open order, which is always a purchase of its own. */
  public static Balance ofOpen(StoredOrder order) {
    return shareOf(order);
  }

  /** Returns the balance of a booking that is reserved. */
  public static Balance ofReserved(BookingRecord reservation) {
    return shareOf(reservation);
  }

  /** Returns the balance of a purchase, whose open invoices are all due on one day. */
  static Balance ofMembers(Collection<BookingRecord> members, long dueMs) {
    var sum = sums(members.stream().map(Balance::shareOf)).getFirst();
    if (sum.get(Line.INVOICED) > 0) {
      sum.payByMs = dueMs;
    }
    return sum;
  }

  /** Returns an order's share. An undecided order counts the vouchers that it holds as paid. */
  public static Balance shareOf(StoredOrder order) {
    if (!order.isUndecided()) {
      return shareOf(order.record());
    }
    var share = new Balance(order.record().getCurrency());
    share.isReserved = order.waitsAtCounter();
    share.add(Line.VALUE, Orders.totalMinor(order.terms()));
    share.add(Line.PAID, CounterMoney.sum(order.terms().getPrepaidList()));
    share.add(share.isReserved ? Line.RESERVED : Line.PAYING, Orders.moneyMinor(order.terms()));
    order.attempt().ifPresent(open -> share.payByMs = open.getExpireTimeMillis());
    return share;
  }

  /**
   * Returns what one booking or order adds to the balance of its purchase. Value counts at the
   * member that was paid for it, so a part of an order usually adds nothing. A share is for sums
   * over all members, and has no due date of an invoice; what people are told about a booking comes
   * from {@link Purchase#balance}.
   */
  public static Balance shareOf(BookingRecord member) {
    if (member.hasOrder() && BookingPayments.awaitsCapture(member)) {
      return shareOf(StoredOrder.ofSold(member));
    }
    var share = new Balance(member.getCurrency());
    var byPayer = Exchanges.methodOfPayer(member);
    long fromPayer = Purchase.hasPayer(member) ? BookingPayments.sum(member, byPayer::equals) : 0;
    share.add(Line.VALUE, Invoices.charged(member) - fromPayer);
    long setOff =
        member.getCounter().getSetsOff()
            ? BookingPayments.sum(member, Method.METHOD_SET_OFF::equals)
            : 0;
    share.add(Line.PAID, BookingPayments.taken(member) - fromPayer - setOff);
    share.add(Line.SET_OFF, setOff);
    share.add(Line.PAID_BACK, BookingMoney.refunded(member));
    share.add(Line.WRITTEN_OFF, BookingMoney.writtenOff(member));
    share.addDebt(member);
    if (member.getRefundsCount() > 0
        || member.getReversalsCount() > 0
        || BookingPayments.awaitsRefund(member)) {
      member.getRefundsList().forEach(refund -> share.addRefund(refund, byPayer));
      share.addWhatIsAtProvider(member);
      share.add(Line.PAYABLE, CounterMoney.payableMinor(member));
    }
    return share;
  }

  private void addDebt(BookingRecord member) {
    if (Reservations.isOpen(member)) {
      isReserved = true;
      add(Line.RESERVED, get(Line.VALUE));
      payByMs = member.getCounter().getPayByMillis();
    } else if (BookingPayments.awaitsCapture(member)) {
      add(Line.PAYING, get(Line.VALUE));
    } else if (Invoices.open(member) > 0) {
      add(Line.INVOICED, Invoices.open(member));
      add(Line.BAD_DEBT, Invoices.badDebt(member));
    }
  }

  private void addRefund(RefundRecord refund, Method byPayer) {
    long minor = refund.getAmountMinor();
    boolean isDue = refund.getState() == RefundRecord.State.STATE_DUE;
    boolean isMade = refund.getState() == RefundRecord.State.STATE_MADE;
    boolean isSetOff = refund.getMethod() == Method.METHOD_SET_OFF;
    if ((isSetOff || refund.getMethod() == byPayer) && (isDue || isMade)) {
      // The buyer gets nothing by this refund. The other member's share falls once it has arrived.
      add(isSetOff ? Line.SET_OFF : Line.VALUE, isSetOff ? -minor : minor);
      add(isDue ? Line.HANDING_ON : Line.PAID_BACK, isDue ? minor : -minor);
    } else if (refund.getState() == RefundRecord.State.STATE_AT_COUNTER) {
      add(Line.OWED_AT_COUNTER, minor);
    } else if (refund.getMethod() == Method.METHOD_VOUCHER && isDue) {
      add(Line.OWED_TO_VOUCHER, minor);
    } else if (refund.getMethod() == Method.METHOD_SITE && isDue) {
      add(Line.OWED_BY_SITE, minor);
    }
  }

  /** Whatever is due and has no other way to go goes through the provider, or has failed there. */
  private void addWhatIsAtProvider(BookingRecord member) {
    long unsent = Math.max(0, BookingMoney.owed(member) - owed() - get(Line.HANDING_ON));
    long failedOwn =
        FailedRefunds.of(member).stream().mapToLong(RefundRecord::getAmountMinor).sum();
    // Before cluster version 5 a booking does not list its refunds.
    long failed =
        member.getRefundsCount() == 0 && BookingMoney.hasFailedRefund(member)
            ? unsent
            : Math.min(unsent, failedOwn + BookingMoney.owedByStaff(member));
    long sent = BookingMoney.sum(member, ReversalRecord.State.STATE_REFUND_PENDING);
    add(Line.OWED_AFTER_FAILURE, failed);
    add(Line.OWED_THROUGH_PROVIDER, sent + unsent - failed);
    add(Line.CHARGED_BACK, BookingMoney.sum(member, ReversalRecord.State.STATE_DISPUTE_LOST));
    isDisputed =
        get(Line.CHARGED_BACK) > 0
            || BookingMoney.has(member, ReversalRecord.State.STATE_DISPUTE_OPEN);
  }

  private void add(Line line, long minor) {
    if (minor != 0) {
      lines.merge(line, minor, Long::sum);
    }
  }

  /** Adds balances up. The result has one balance for each currency, in alphabetical order. */
  public static List<Balance> sums(Stream<Balance> all) {
    var sums = new TreeMap<String, Balance>();
    all.forEach(each -> {
      var sum = sums.computeIfAbsent(each.currency, Balance::new);
      each.lines.forEach(sum::add);
      sum.payByMs = Math.min(sum.payByMs, each.payByMs);
      sum.isReserved |= each.isReserved;
      sum.isDisputed |= each.isDisputed;
    });
    return List.copyOf(sums.values());
  }

  public String currency() {
    return currency;
  }

  public long get(Line line) {
    return lines.getOrDefault(line, 0L);
  }

  public long toPay() {
    return unpaid() + get(Line.PAYING);
  }

  /** Returns what the buyer is asked for: {@link #toPay} without the payments under way. */
  public long unpaid() {
    return get(Line.RESERVED) + get(Line.INVOICED);
  }

  /**
   * Returns the deadline of a reservation, or the due date of a purchase that has an open invoice.
   * A sum of several purchases has the earliest.
   */
  public OptionalLong payByMs() {
    return payByMs == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(payByMs);
  }

  /** Whether an invoice is open after its due date. The buyer has all of that day. */
  public boolean isOverdue(long timeMs) {
    return get(Line.INVOICED) > 0 && timeMs - Duration.ofDays(1).toMillis() > payByMs;
  }

  public long owed() {
    return refunding() + waitingForStaff();
  }

  /** Returns the part of {@link #owed} that is on its way without the help of staff. */
  public long refunding() {
    return get(Line.OWED_THROUGH_PROVIDER) + get(Line.OWED_BY_SITE) + get(Line.OWED_TO_VOUCHER);
  }

  /** Returns {@link #owed} with the refunds that a member has yet to hand to its payer. */
  public long refundsDue() {
    return owed() + get(Line.HANDING_ON);
  }

  private long waitingForStaff() {
    return get(Line.OWED_AT_COUNTER) + get(Line.OWED_AFTER_FAILURE);
  }

  /** Returns what disputes and staff's refunds at the provider give back beyond the credits. */
  public long uncredited() {
    return get(Line.VALUE) - kept() - toPay() + owed();
  }

  private long kept() {
    return get(Line.PAID)
        + get(Line.SET_OFF)
        - get(Line.PAID_BACK)
        - get(Line.WRITTEN_OFF)
        - get(Line.CHARGED_BACK);
  }

  /** Returns what staff take to clear the balance, or if negative what they pay out. */
  public long toSettle() {
    return unpaid() - get(Line.PAYABLE);
  }

  /** Returns how much of a further price is paid by what staff have yet to pay out. */
  public long paidByRefund(long priceMinor) {
    return Math.clamp(-toSettle(), 0, priceMinor);
  }

  /** Whether settling has anything to do. It may be only a set-off, or a free reservation. */
  public boolean isOpen() {
    return isReserved || unpaid() > 0 || get(Line.PAYABLE) > 0;
  }

  /** Whether either side owes money for something that was sold. */
  public boolean hasDebt() {
    return get(Line.INVOICED) > 0 || refundsDue() > 0;
  }

  /** Returns the balance in one word. What somebody has to do comes before what has happened. */
  public Standing standing() {
    if (isReserved) {
      return Standing.STANDING_RESERVED;
    } else if (get(Line.PAYING) > 0) {
      return Standing.STANDING_PAYING;
    } else if (get(Line.INVOICED) > waitingForStaff()) {
      return Standing.STANDING_TO_PAY;
    } else if (waitingForStaff() > 0) {
      return Standing.STANDING_OWED;
    } else if (isDisputed) {
      return Standing.STANDING_DISPUTED;
    } else if (owed() > 0) {
      return Standing.STANDING_REFUNDING;
    } else if (kept() > 0) {
      return Standing.STANDING_PAID;
    }
    return get(Line.PAID) > 0 ? Standing.STANDING_PAID_BACK : Standing.STANDING_NOTHING_TO_PAY;
  }

  @Override
  public String toString() {
    return currency + " " + lines;
  }
}
