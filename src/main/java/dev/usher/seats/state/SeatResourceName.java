package dev.usher.seats.state;

/** Resource names (AIP-122) of a seat group's resources. */
final class SeatResourceName {
  /**
   * Identifies a hold or booking. Ordered by its own id first, so that equal ids of different
   * events are neighbours.
   */
  record ResourceKey(String eventId, String id) implements Comparable<ResourceKey> {
    @Override
    public int compareTo(ResourceKey other) {
      int byId = id.compareTo(other.id);
      return byId != 0 ? byId : eventId.compareTo(other.eventId);
    }
  }

  private SeatResourceName() {}

  static String venue(String venueId) {
    return "venues/" + venueId;
  }

  static String event(String eventId) {
    return "events/" + eventId;
  }

  static String seat(String eventId, String seatId) {
    return event(eventId) + "/seats/" + seatId;
  }

  static String hold(ResourceKey hold) {
    return event(hold.eventId()) + "/holds/" + hold.id();
  }

  static String booking(ResourceKey booking) {
    return event(booking.eventId()) + "/bookings/" + booking.id();
  }

  /** A ticket has the id of its seat. */
  static String ticket(ResourceKey booking, String seatId) {
    return booking(booking) + "/tickets/" + seatId;
  }
}
