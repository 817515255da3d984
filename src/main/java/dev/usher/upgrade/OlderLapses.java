package dev.usher.upgrade;

import dev.usher.seats.proto.BookingRecord;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what has taken a reservation again that lapsed before cluster version 10. Nothing links the
 * two, so it is the customer's later reservation of any of the same places.
 */
public final class OlderLapses {
  private OlderLapses() {}

  public static boolean isOlder(BookingRecord lapsed) {
    return !lapsed.getCounter().hasTakenAgainBy();
  }

  /**
   * @param later the customer's bookings with seats that were made since the lapse
   * @param placeOf returns the standing area of a seat of the event, or else the seat's own id
   */
  public static Optional<BookingRecord> takenAgainBy(
      BookingRecord lapsed, Stream<BookingRecord> later, UnaryOperator<String> placeOf) {
    var places = lapsed.getSeatIdsList().stream().map(placeOf).collect(Collectors.toSet());
    return later
        .filter(each -> each.getEventId().equals(lapsed.getEventId()))
        .filter(each -> each.getCounter().getPayByMillis() != 0)
        .filter(each -> each.getSeatIdsList().stream().map(placeOf).anyMatch(places::contains))
        .findFirst();
  }
}
