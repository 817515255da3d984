package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Refusal;
import java.util.Optional;

/**
 * An order as the log has it.
 *
 * @param record without a state while the order is open
 * @param attempt present while it is open
 * @param refusal of one that is rejected or fenced
 */
public record StoredOrder(
    BookingRecord record, Optional<PaymentAttempt> attempt, Optional<Refusal> refusal) {

  /** What an order is for. Only the first two kinds are ever paid. */
  public enum Kind {
    /** A buyer pays it in the shop. */
    ONLINE,
    /** Staff sell it, at once or when its money comes. */
    AT_COUNTER,
    /** It turns holds into reservations. Once it has, its record is in STATE_REJECTED. */
    RESERVING,
    /** It changes or declines a subscription. Once it has, its record is in STATE_REJECTED. */
    SUBSCRIPTION_CHANGE;

    public static Kind of(OrderTerms terms) {
      if (terms.getSubscriptionWrite().getChanges()
          || (terms.getPartsCount() > 0 && terms.getParts(0).hasRebooking())) {
        return SUBSCRIPTION_CHANGE;
      }
      if (terms.hasKeeping()) {
        return RESERVING;
      }
      return terms.getStaffUserId().isEmpty() ? ONLINE : AT_COUNTER;
    }
  }

  /**
   * @param done the result of an {@code OrderCommand} in the order's group
   */
  public static StoredOrder of(Done done) {
    return done.hasAttempt()
        ? of(done.getAttempt())
        : new StoredOrder(
            done.getBooking(),
            Optional.empty(),
            Optional.of(done.getRefusal()).filter(any -> done.hasRefusal()));
  }

  public static StoredOrder of(PaymentAttempt attempt) {
    var order = attempt.getOrder();
    var record =
        BookingRecord.newBuilder()
            .setEventId(order.getEventId())
            .setBookingId(order.getBookingId())
            .setUserId(order.getUserId())
            .setTotalMinor(order.getTotalMinor())
            .setCurrency(order.getCurrency())
            .setCreateTimeMillis(attempt.getCreateTimeMillis())
            .setRevision(attempt.getRevision())
            .setOrder(attempt.getTerms());
    return new StoredOrder(record.build(), Optional.of(attempt), Optional.empty());
  }

  public static StoredOrder ofSold(BookingRecord order) {
    return new StoredOrder(order, Optional.empty(), Optional.empty());
  }

  public String id() {
    return record.getBookingId();
  }

  public OrderTerms terms() {
    return record.getOrder();
  }

  public Kind kind() {
    return Kind.of(terms());
  }

  /** Whether an order without money has been carried out. */
  public boolean isKept() {
    return terms().getKept();
  }

  public boolean isOpen() {
    return attempt.isPresent();
  }

  public boolean waitsAtCounter() {
    return isOpen() && !terms().getStaffUserId().isEmpty() && kind() != Kind.SUBSCRIPTION_CHANGE;
  }

  /** Open, or committed with its capture pending. Its locks and its claims on vouchers stay. */
  public boolean isUndecided() {
    return isOpen() || BookingPayments.awaitsCapture(record);
  }

  public boolean isPaid() {
    return Orders.isPaid(record);
  }
}
