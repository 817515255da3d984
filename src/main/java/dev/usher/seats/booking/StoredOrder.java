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

  public boolean isOpen() {
    return attempt.isPresent();
  }

  public boolean waitsAtCounter() {
    return isOpen() && !terms().getStaffUserId().isEmpty() && !Orders.isRebooking(terms());
  }

  /** Open, or committed with its capture pending. Its locks and its claims on vouchers stay. */
  public boolean isUndecided() {
    return isOpen() || BookingPayments.awaitsCapture(record);
  }

  public boolean isPaid() {
    return Orders.isPaid(record);
  }
}
