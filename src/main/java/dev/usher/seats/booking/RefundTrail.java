package dev.usher.seats.booking;

import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.RefundRecord.State;
import dev.usher.seats.proto.ReversalRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Where the refunds of a booking or order end up. A part hands them to its order, and that perhaps
 * to old tickets. Mails, pages and the assistant only put this into words.
 *
 * @param payer of the order or old booking; empty if nothing goes there, or it was not read
 */
public record RefundTrail(BookingRecord booking, Optional<RefundTrail> payer) {

  public enum Destination {
    /** The card, or another way to pay online. */
    PROVIDER,
    /** The site that has taken the payment refunds it. */
    SITE,
    SPENT_VOUCHER,
    CREDIT,
    /** It waits to be collected. */
    COUNTER,
    /** It has failed, or the payment is too old. */
    OWED,
    /** Staff or the buyer's bank have paid it. */
    SETTLED,
    /** It has lowered what is left to pay of an invoice. */
    UNPAID,
    /** It waits until finance has said what a refund at the provider was for. */
    WITHHELD,
    /** Not known yet. */
    ORDER,
    OLD_TICKETS
  }

  /**
   * Some or all of a refund.
   *
   * @param payer the booking or order that has the refund
   */
  public record Share(BookingRecord payer, RefundRecord refund, long minor) {
    public Destination destination() {
      return switch (refund.getState()) {
        case STATE_FAILED -> Destination.OWED;
        case STATE_AT_COUNTER -> Destination.COUNTER;
        case STATE_WRITTEN_OFF -> Destination.SETTLED;
        default -> byMethod();
      };
    }

    private Destination byMethod() {
      return switch (BookingPayments.methodOf(refund)) {
        case METHOD_CARD -> Destination.PROVIDER;
        case METHOD_SITE -> Destination.SITE;
        case METHOD_ORDER -> Destination.ORDER;
        case METHOD_EXCHANGE -> Destination.OLD_TICKETS;
        case METHOD_VOUCHER ->
            Orders.byVoucher(payer.getOrder()).stream()
                    .anyMatch(spent -> spent.getReference().equals(refund.getVoucherId()))
                ? Destination.SPENT_VOUCHER
                : Destination.CREDIT;
        case METHOD_SET_OFF -> refund.getForPayout() ? Destination.SETTLED : Destination.UNPAID;
        case METHOD_OTHER -> ofRest(payer, refund.getExplains());
        default -> Destination.SETTLED;
      };
    }

    /** For a sentence about several shares that go the same way. */
    public Share plus(Share other) {
      return new Share(payer, refund, minor + other.minor);
    }

    public boolean isMade() {
      return refund.getState() == State.STATE_MADE && destination() != Destination.UNPAID;
    }

    public boolean isDue() {
      return !isMade()
          && destination() != Destination.UNPAID
          && refund.getState() != State.STATE_REPLACED
          && refund.getState() != State.STATE_WRITTEN_OFF;
    }

    /** Whether the buyer can take a voucher instead, at the payer. */
    public boolean isCreditable() {
      return BookingMoney.creditable(payer).contains(refund);
    }
  }

  /** Where an amount has gone that no refund of the payer covers. */
  private static Destination ofRest(BookingRecord payer, boolean isExplained) {
    if (!isExplained && BookingMoney.unexplained(payer) > 0) {
      return Destination.WITHHELD;
    }
    return Invoices.has(payer) && payer.getReversalsCount() == 0
        ? Destination.UNPAID
        : Destination.SETTLED;
  }

  /** Without its payers: what they have taken over counts as still due. */
  public static RefundTrail alone(BookingRecord booking) {
    return new RefundTrail(booking, Optional.empty());
  }

  /** Follows a booking's refunds through the members of its purchase. */
  public static RefundTrail of(BookingRecord booking, Map<BookingRef, BookingRecord> members) {
    var payer =
        Optional.ofNullable(leadsOn(booking) ? members.get(Exchanges.payer(booking)) : null);
    return new RefundTrail(booking, payer.map(each -> of(each, members)));
  }

  /** Whether a refund of this booking goes to a payer that says where it has gone. */
  private static boolean leadsOn(BookingRecord booking) {
    return booking.getRefundsList().stream().anyMatch(refund -> leadsOn(booking, refund));
  }

  private static boolean leadsOn(BookingRecord booking, RefundRecord refund) {
    return (Orders.isPart(booking)
            || booking.hasOrder()
            || Subscriptions.isRebooked(booking)
            || booking.getCounter().getOrigin().getTraced())
        && refund.getMethod() == Exchanges.methodOfPayer(booking);
  }

  public List<Share> all() {
    return booking.getRefundsList().stream()
        .filter(refund -> refund.getState() != State.STATE_REPLACED)
        .flatMap(refund -> follow(refund, refund.getAmountMinor()).stream())
        .toList();
  }

  /** Of one of the booking's records, which names its last refund and the sum of all. */
  public List<Share> of(LedgerRecord record) {
    return upTo(record.getRefund().getNumber(), record.getRefund().getAmountMinor());
  }

  /** As {@link #of}, with the rest of the amount that the record has credited. */
  public List<Share> of(LedgerRecord record, long creditedMinor) {
    var shares = new ArrayList<>(of(record));
    shares.addAll(
        spread(creditedMinor - record.getRefund().getAmountMinor(), none -> false, false));
    return shares;
  }

  /** As {@link #of}, with what the record has taken off the booking's own invoice. */
  public List<Share> withUnpaid(LedgerRecord record) {
    var shares = new ArrayList<>(of(record));
    // An exchange does not lower a debt, but passes it on to the new tickets.
    if (record.getExchangeBooking().isEmpty()) {
      long creditedMinor = -TicketLines.gross(record.getLinesList());
      shares.addAll(unpaid(creditedMinor - record.getRefund().getAmountMinor()));
    }
    return shares;
  }

  /**
   * Returns a part of a credit that has made no refund, if it has lowered the booking's invoice.
   */
  public List<Share> unpaid(long minor) {
    return spread(minor, none -> false, false).stream()
        .filter(share -> share.destination() == Destination.UNPAID)
        .toList();
  }

  /** The newest refunds, as far as they add up to an amount. */
  public List<Share> last(long minor) {
    return upTo(Integer.MAX_VALUE, minor);
  }

  private List<Share> upTo(int number, long minor) {
    var shares = new ArrayList<Share>();
    long left = minor;
    for (var refund : booking.getRefundsList().reversed()) {
      if (left > 0 && refund.getNumber() <= number) {
        shares.addAll(0, follow(refund, Math.min(left, refund.getAmountMinor())));
        left -= refund.getAmountMinor();
      }
    }
    return shares;
  }

  public long refundedMinor() {
    return leadsOn(booking) ? sum(Share::isMade) : BookingMoney.refunded(booking);
  }

  public long dueMinor() {
    return leadsOn(booking) ? sum(Share::isDue) : BookingMoney.due(booking);
  }

  /** Since when, in log time, a refund waits for a payer to take it over. */
  public OptionalLong underWaySinceMs() {
    return all().stream()
        .filter(share -> leadsOn(share.payer(), share.refund()))
        .mapToLong(share -> share.refund().getCreateTimeMillis())
        .max();
  }

  public boolean hasFailed() {
    return BookingMoney.hasFailedRefund(booking)
        || sum(share -> share.destination() == Destination.OWED) > 0;
  }

  public long sum(Predicate<Share> counts) {
    return all().stream().filter(counts).mapToLong(Share::minor).sum();
  }

  private List<Share> follow(RefundRecord refund, long minor) {
    if (refund.getState() == State.STATE_REPLACED && refund.hasSuccessor()) {
      return spread(
          minor,
          next ->
              next.getNumber() == refund.getSuccessor() || next.getRestOf() == refund.getNumber(),
          false);
    }
    if (!leadsOn(booking, refund)) {
      return List.of(new Share(booking, refund, minor));
    }
    return payer
        .filter(next -> next.hasTakenOver(booking, refund))
        .map(next ->
            next.spread(
                minor,
                own ->
                    own.getPartId().equals(booking.getBookingId())
                        && own.getPartRefundNumber() == refund.getNumber(),
                refund.getExplains()))
        .orElseGet(() ->
            List.of(
                new Share(booking, refund.toBuilder().setState(State.STATE_DUE).build(), minor)));
  }

  private boolean hasTakenOver(BookingRecord from, RefundRecord refund) {
    return Exchanges.find(booking, BookingRefs.of(from))
        .filter(each -> each.getRefundNumbersList().contains(refund.getNumber()))
        .isPresent();
  }

  /**
   * What these refunds do not cover was never paid, refunded by staff at the provider, or lost in a
   * dispute.
   */
  private List<Share> spread(long minor, Predicate<RefundRecord> refunds, boolean isExplained) {
    var shares = new ArrayList<Share>();
    long left = minor;
    for (var refund : booking.getRefundsList()) {
      if (left > 0 && refunds.test(refund)) {
        shares.addAll(follow(refund, Math.min(left, refund.getAmountMinor())));
        left -= refund.getAmountMinor();
      }
    }
    if (left > 0) {
      boolean isMade =
          ofRest(booking, isExplained) == Destination.SETTLED
              && !BookingMoney.has(booking, ReversalRecord.State.STATE_DISPUTE_LOST);
      var rest =
          RefundRecord.newBuilder()
              .setMethod(Method.METHOD_OTHER)
              .setExplains(isExplained)
              .setState(isMade ? State.STATE_MADE : State.STATE_REPLACED);
      shares.add(new Share(booking, rest.build(), left));
    }
    return shares;
  }
}
