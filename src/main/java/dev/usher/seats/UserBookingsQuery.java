package dev.usher.seats;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.BookingName;
import java.util.Comparator;

/**
 * Selects one page of a user's bookings, without rejected and fenced ones.
 *
 * @param eventId empty for all events; {@code BookingName.ORDERS} for orders
 * @param afterTimeMs with {@code afterId}: only bookings that were created after this one match
 * @param limit maximum number of bookings
 */
public record UserBookingsQuery(
    String userId, String eventId, long afterTimeMs, String afterId, Order order, int limit) {
  /** By creation time, then by id. New bookings do not move older ones to another page. */
  public enum Order implements Comparator<BookingRecord> {
    OLDEST_FIRST,
    NEWEST_FIRST;

    private static final Comparator<BookingRecord> BY_CREATION =
        Comparator.comparingLong(BookingRecord::getCreateTimeMillis)
            .thenComparing(BookingRecord::getBookingId);

    @Override
    public int compare(BookingRecord a, BookingRecord b) {
      return this == OLDEST_FIRST ? BY_CREATION.compare(a, b) : BY_CREATION.compare(b, a);
    }
  }

  public static UserBookingsQuery oldest(String userId, int limit) {
    return new UserBookingsQuery(userId, "", 0, "", Order.OLDEST_FIRST, limit);
  }

  public static UserBookingsQuery newest(String userId, int limit) {
    return new UserBookingsQuery(userId, "", 0, "", Order.NEWEST_FIRST, limit);
  }

  public static UserBookingsQuery newestOrders(String userId, int limit) {
    return newest(userId, limit).atEvent(BookingName.ORDERS);
  }

  public UserBookingsQuery ofUser(String id, int newLimit) {
    return new UserBookingsQuery(id, eventId, afterTimeMs, afterId, order, newLimit);
  }

  public UserBookingsQuery atEvent(String id) {
    return new UserBookingsQuery(userId, id, afterTimeMs, afterId, order, limit);
  }

  public UserBookingsQuery after(long createTimeMs, String bookingId) {
    return new UserBookingsQuery(userId, eventId, createTimeMs, bookingId, order, limit);
  }

  /** Checks the event and the creation time of one of the user's bookings. */
  public boolean matches(BookingRecord booking) {
    long timeMs = booking.getCreateTimeMillis();
    return (eventId.isEmpty() ? !booking.hasOrder() : eventId.equals(booking.getEventId()))
        && (timeMs > afterTimeMs
            || (timeMs == afterTimeMs && booking.getBookingId().compareTo(afterId) > 0));
  }
}
