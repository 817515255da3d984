package dev.usher.seats.core;

import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.proto.AcceptHandBack;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.RefundRecord.State;
import dev.usher.seats.proto.ReversalRecord;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Keeps a booking's refunds in step with its lines and with the provider (G9).
 *
 * <pre>
 *   DUE → PENDING → MADE → FAILED      as the provider reports it, by number
 *   DUE → FAILED                       the provider refuses it, or the payment is too old
 *   DUE → MADE                         the site that has taken the payment confirms it
 *   DUE, FAILED → WRITTEN_OFF          by finance
 *   AT_COUNTER → MADE, WRITTEN_OFF     by a payout, or by finance
 *   DUE, FAILED → REPLACED             see {@link #balance} and {@link #resend}
 * </pre>
 *
 * A refund that is DUE may have been made without the log knowing. So it is replaced only where the
 * provider cannot make both it and its successor.
 */
public final class RefundRules {
  /** Lower numbers may have been used before cluster version 5. */
  private static final int FIRST_NUMBER = 3;

  private RefundRules() {}

  /** The pending refund of a booking from before cluster version 5, under the key it had then. */
  static RefundRecord ofOldBooking(BookingRecord booking) {
    return RefundRecord.newBuilder()
        .setNumber(BookingMoney.numberOfOldRefund(booking))
        .setAmountMinor(BookingMoney.refundable(booking))
        .setState(booking.getRefundFailed() ? State.STATE_FAILED : State.STATE_DUE)
        .build();
  }

  /**
   * Makes due what the buyer has paid beyond the booking's value and has not got back. Replaces
   * refunds that the payment no longer covers, and failed or unchecked ones that staff have made
   * again. Sets {@code refund_pending} and {@code refund_failed}.
   *
   * @param failedMinor this much of what is missing has failed, and is not sent again
   */
  public static void balance(BookingRecord.Builder booking, long timeMs, long failedMinor) {
    booking.clearRefundPending();
    long left = BookingMoney.leftAtProvider(booking);
    long failed = failedMinor;
    var notSent = RefundRecord.newBuilder().setState(State.STATE_FAILED);
    for (var refund : booking.getRefundsBuilderList()) {
      if (isDueAtProvider(refund) && refund.getAmountMinor() > left) {
        refund.setState(State.STATE_REPLACED);
      }
    }
    for (var refund : booking.getRefundsBuilderList()) {
      if (refund.getState() == State.STATE_FAILED && BookingMoney.surplus(booking) < 0) {
        refund.setState(State.STATE_REPLACED);
        failed += refund.getAmountMinor();
        if (!refund.getFailureReason().isEmpty()) {
          notSent.setFailureReason(refund.getFailureReason());
        }
      } else if (isDueAtProvider(refund)
          && refund.getUnchecked()
          && BookingMoney.surplus(booking) < 0) {
        refund.setState(State.STATE_REPLACED);
      }
    }
    int first = booking.getRefundsCount();
    add(booking, timeMs, notSent.setAmountMinor(Math.min(failed, BookingMoney.surplus(booking))));
    long due = Math.max(0, BookingMoney.surplus(booking));
    BookingPayments.divide(booking, due).forEach(refund -> add(booking, timeMs, refund));
    nameSuccessor(booking, first, refund -> booking.hasOrder() || !refund.getPartId().isEmpty());
    var outstanding = BookingMoney.outstanding(booking);
    booking
        .setRefundPending(
            outstanding.stream().anyMatch(r -> r.getState() != State.STATE_AT_COUNTER))
        .setRefundFailed(outstanding.stream().anyMatch(r -> r.getState() == State.STATE_FAILED));
  }

  /** Lets {@code RefundTrail} follow replaced refunds to the one at a position, if there is one. */
  private static void nameSuccessor(
      BookingRecord.Builder booking, int position, Predicate<RefundRecord.Builder> isFollowed) {
    int number =
        position < booking.getRefundsCount() ? booking.getRefunds(position).getNumber() : 0;
    booking.getRefundsBuilderList().stream()
        .filter(refund -> refund.getState() == State.STATE_REPLACED && !refund.hasSuccessor())
        .filter(isFollowed)
        .forEach(refund -> refund.setSuccessor(number));
  }

  static boolean isDueAtProvider(RefundRecord.Builder refund) {
    return refund.getState() == State.STATE_DUE
        && refund.getMethod() == MoneyMovement.Method.METHOD_UNSPECIFIED;
  }

  /**
   * Whether Usher will make the refund without anybody's help, so that it cannot be written off.
   */
  static boolean isCertain(BookingRecord booking, RefundRecord refund) {
    return refund.getMethod() == MoneyMovement.Method.METHOD_ORDER
        || refund.getMethod() == MoneyMovement.Method.METHOD_VOUCHER
        || refund.getMethod() == MoneyMovement.Method.METHOD_SET_OFF
        || (booking.hasOrder() && refund.getMethod() == MoneyMovement.Method.METHOD_EXCHANGE);
  }

  /**
   * Makes vouchers of the refunds of money that this entry has added. During a dispute they stay
   * money, which waits for the decision.
   *
   * @param first the position of the first new refund
   */
  public static void asCredit(BookingRecord.Builder booking, long timeMs, int first) {
    makeVouchers(booking, first);
    balance(booking, timeMs, 0);
  }

  private static void makeVouchers(BookingRecord.Builder booking, int first) {
    for (int i = first; i < booking.getRefundsCount(); i++) {
      var refund = booking.getRefundsBuilder(i);
      if (refund.getMethod() == Exchanges.methodOfPayer(booking)) {
        refund.setAsCredit(true);
      } else if (refund.getVoucherId().isEmpty()
          && !BookingMoney.has(booking, ReversalRecord.State.STATE_DISPUTE_OPEN)) {
        var id =
            new StateDigest()
                .add(booking.getEventId())
                .add(booking.getBookingId())
                .add(refund.getNumber())
                .finish();
        refund
            .setState(State.STATE_DUE)
            .setMethod(MoneyMovement.Method.METHOD_VOUCHER)
            .setVoucherId("v" + HexFormat.of().formatHex(id.unsafeArray(), 0, 16));
      }
    }
  }

  /**
   * Makes due what an order has withheld from its parts, as far as it has the money. Forgets what
   * no unexplained refund can stand for any more. Call {@link #balance} afterwards.
   */
  static void releaseWithheld(BookingRecord.Builder order, long timeMs) {
    if (order.getOrder().getWithheldCount() == 0) {
      return;
    }
    var left = new ArrayList<AcceptHandBack>();
    long room = BookingMoney.unexplained(order);
    for (var withheld : order.getOrder().getWithheldList()) {
      long minor = Math.clamp(BookingMoney.surplus(order), 0, withheld.getAmountMinor());
      int first = order.getRefundsCount();
      for (var refund : BookingPayments.divide(order, minor)) {
        add(order, timeMs, HandBacks.named(refund, withheld));
      }
      if (withheld.getAsCredit()) {
        makeVouchers(order, first);
      }
      long rest = Math.min(room, withheld.getAmountMinor() - minor);
      room -= rest;
      if (rest > 0) {
        left.add(withheld.toBuilder().setAmountMinor(rest).build());
      }
    }
    order.getOrderBuilder().clearWithheld().addAllWithheld(left);
  }

  /** Marks the refunds from this position on as credit that is never paid out. */
  public static void forbidPayout(BookingRecord.Builder booking, int first) {
    booking.getRefundsBuilderList().stream().skip(first).forEach(each -> each.setNoPayout(true));
  }

  /** Replaces all {@link BookingMoney#creditable} refunds with one voucher. */
  public static void takeCredit(BookingRecord.Builder booking, long timeMs) {
    takeCredit(booking, timeMs, 0);
  }

  /**
   * Does the same for at least an amount, even if more has left at the provider than was credited.
   */
  public static void takeCredit(BookingRecord.Builder booking, long timeMs, long leastMinor) {
    for (var owed : BookingMoney.creditable(booking)) {
      find(booking, owed.getNumber()).orElseThrow().setState(State.STATE_REPLACED);
    }
    int first = booking.getRefundsCount();
    add(
        booking,
        timeMs,
        RefundRecord.newBuilder()
            .setAmountMinor(Math.max(leastMinor, BookingMoney.surplus(booking))));
    nameSuccessor(booking, first, refund -> true);
    asCredit(booking, timeMs, first);
  }

  /** Replaces one of {@link FailedRefunds#replaceable} with one that is due, and returns that. */
  static RefundRecord resend(BookingRecord.Builder booking, long timeMs, int number) {
    var failed = find(booking, number).orElseThrow().setState(State.STATE_REPLACED);
    var due = RefundRecord.newBuilder().setState(State.STATE_DUE).setUnchecked(true);
    add(booking, timeMs, due.setAmountMinor(failed.getAmountMinor()));
    failed.setSuccessor(due.getNumber());
    balance(booking, timeMs, 0);
    return due.build();
  }

  /** Marks one of the booking's refunds as made without the provider, and returns its record. */
  public static LedgerRecord.Builder make(
      BookingRecord.Builder booking, RefundRecord.Builder refund) {
    long minor = refund.setState(State.STATE_MADE).getAmountMinor();
    booking.setRefundedMinor(booking.getRefundedMinor() + minor);
    return Bookkeeper.record(LedgerRecord.Type.TYPE_REFUND_MADE, refund.getNumber(), minor);
  }

  /** Replaces one of {@link CounterMoney#payouts} with others of the same sum. */
  public static void replacePayout(
      BookingRecord.Builder booking, int position, List<MoneyMovement> right) {
    int own = position;
    for (var refund : booking.getRefundsBuilderList()) {
      if (own < refund.getPayoutsCount()) {
        refund.setPayouts(own, right.getFirst()).addAllPayouts(right.subList(1, right.size()));
        refund.setMethod(refund.getPayoutsList().getLast().getMethod());
        return;
      }
      own -= refund.getPayoutsCount();
    }
  }

  /** Like {@link #balance}, and the record gets what becomes due. */
  public static void balance(
      BookingRecord.Builder booking, long timeMs, LedgerRecord.Builder record) {
    var before = booking.build();
    balance(booking, timeMs, 0);
    describeNew(before, booking, record);
  }

  /** Gives a record the number of the last new refund, and the sums of all new ones. */
  static void describeNew(
      BookingRecord before, BookingRecord.Builder after, LedgerRecord.Builder record) {
    for (var due :
        after.getRefundsList().subList(before.getRefundsCount(), after.getRefundsCount())) {
      var refund = record.getRefundBuilder();
      refund
          .setNumber(due.getNumber())
          .setAmountMinor(refund.getAmountMinor() + due.getAmountMinor())
          .setPayoutMinor(CounterMoney.payoutDue(after) - CounterMoney.payoutDue(before));
    }
  }

  static void add(BookingRecord.Builder booking, long timeMs, RefundRecord.Builder refund) {
    long minor = refund.getAmountMinor();
    if (minor <= 0) {
      return;
    }
    if (isDueAtProvider(refund) && BookingPayments.isPastRefunds(booking, timeMs)) {
      refund.setState(State.STATE_FAILED);
    }
    // After a restore from a backup the provider may have numbers that the log has not given.
    int last =
        IntStream.concat(
                booking.getRefundsList().stream().mapToInt(RefundRecord::getNumber),
                booking.getReversalsList().stream().mapToInt(ReversalRecord::getNumber))
            .reduce(FIRST_NUMBER - 1, Math::max);
    booking.addRefunds(refund.setNumber(last + 1).setCreateTimeMillis(timeMs));
    coverFailedRefunds(booking, minor);
  }

  /**
   * Notes that the buyer gets this amount in place of refunds by staff that have failed at the
   * provider.
   */
  static void coverFailedRefunds(BookingRecord.Builder booking, long minor) {
    long covered = minor;
    for (var reversal : booking.getReversalsBuilderList()) {
      if (reversal.getState() == ReversalRecord.State.STATE_REFUND_FAILED
          && !reversal.getReviewed()
          && reversal.getAmountMinor() <= covered
          && !BookingMoney.isOwn(booking, reversal.build())) {
        reversal.setReviewed(true);
        covered -= reversal.getAmountMinor();
      }
    }
  }

  public static Optional<RefundRecord.Builder> find(BookingRecord.Builder booking, int number) {
    return booking.getRefundsBuilderList().stream()
        .filter(refund -> refund.getNumber() == number)
        .findFirst();
  }

  /** Takes over a new state of a reversal. Call {@link #balance} afterwards. */
  public static void follow(BookingRecord.Builder booking, ReversalRecord reversal) {
    switch (reversal.getState()) {
      case STATE_REFUND_PENDING -> follow(booking, reversal, State.STATE_PENDING);
      case STATE_REFUND_SUCCEEDED -> follow(booking, reversal, State.STATE_MADE);
      case STATE_REFUND_FAILED -> follow(booking, reversal, State.STATE_FAILED);
      case STATE_DISPUTE_LOST, STATE_DISPUTE_WON -> renew(booking);
      case STATE_DISPUTE_OPEN, STATE_UNSPECIFIED, UNRECOGNIZED -> {}
    }
  }

  private static void follow(BookingRecord.Builder booking, ReversalRecord reversal, State state) {
    int number = reversal.getNumber();
    var refund =
        find(booking, number)
            .filter(own -> own.getMethod() == MoneyMovement.Method.METHOD_UNSPECIFIED)
            .orElse(null);
    if (refund == null) {
      if (number > 0
          && number < FIRST_NUMBER
          && booking.getState() != BookingRecord.State.STATE_CONFIRMED) {
        booking.addRefunds(
            RefundRecord.newBuilder()
                .setNumber(number)
                .setAmountMinor(reversal.getAmountMinor())
                .setState(state));
      }
    } else if (refund.getAmountMinor() != reversal.getAmountMinor()) {
      // Its key is spent.
      if (refund.getState() == State.STATE_DUE) {
        refund.setState(State.STATE_REPLACED);
      }
    } else if (refund.getState() != State.STATE_WRITTEN_OFF
        && (refund.getState() != State.STATE_REPLACED || state != State.STATE_FAILED)) {
      refund.setState(state).setFailureReason(reversal.getFailureReason());
    }
  }

  /**
   * The provider refuses a refund during a dispute, and repeats that for the same key for a day. A
   * refund of all that is left cannot be made twice, so it gets a new number at once.
   */
  private static void renew(BookingRecord.Builder booking) {
    long left = BookingMoney.leftAtProvider(booking);
    booking.getRefundsBuilderList().stream()
        .filter(refund -> isDueAtProvider(refund) && refund.getAmountMinor() == left)
        .forEach(refund -> refund.setState(State.STATE_REPLACED));
  }

  /**
   * For commands that have only the sum of the refunds: moves the first refund of this amount.
   *
   * @return its number; 0 if there is none
   */
  public static int moveByAmount(BookingRecord.Builder booking, long minor, State from, State to) {
    return booking.getRefundsBuilderList().stream()
        .filter(refund -> refund.getState() == from && refund.getAmountMinor() == minor)
        .findFirst()
        .map(refund -> refund.setState(to).getNumber())
        .orElse(0);
  }
}
