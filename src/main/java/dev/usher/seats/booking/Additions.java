package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the links between a booking and the tickets that were added to its purchase later. Both
 * bookings are of one event, so one entry links them. Neither pays for the other.
 */
public final class Additions {
  public static final int MAX_PER_BOOKING = 20;

  private Additions() {}

  public static Optional<BookingRef> addedTo(BookingRecord booking) {
    var id = booking.getCounter().getAddedTo();
    return id.isEmpty() ? Optional.empty() : Optional.of(BookingRefs.of(booking.getEventId(), id));
  }

  public static Stream<BookingRef> of(BookingRecord booking) {
    return booking.getCounter().getAdditionsList().stream()
        .map(id -> BookingRefs.of(booking.getEventId(), id));
  }
}
