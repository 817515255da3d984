package dev.usher.seats.core;

import dev.usher.ticket.BookingName;

/** Resource names (AIP-122) of a seat group's resources. */
public final class SeatResourceName {
  /**
   * Identifies a hold or booking. Ordered by its own id first, so that equal ids of different
   * events are neighbours.
   */
  public record ResourceKey(String eventId, String id) implements Comparable<ResourceKey> {
    @Override
    public int compareTo(ResourceKey other) {
      int byId = id.compareTo(other.id);
      return byId != 0 ? byId : eventId.compareTo(other.eventId);
    }
  }

  private SeatResourceName() {}

  public static String venue(String venueId) {
    return "venues/" + venueId;
  }

  public static String event(String eventId) {
    return "events/" + eventId;
  }

  static String seat(String eventId, String seatId) {
    return event(eventId) + "/seats/" + seatId;
  }

  public static String hold(ResourceKey hold) {
    return event(hold.eventId()) + "/holds/" + hold.id();
  }

  public static String booking(ResourceKey booking) {
    return BookingName.of(booking.eventId(), booking.id());
  }

  /** A ticket has the id of its seat. */
  public static String ticket(ResourceKey booking, String seatId) {
    return booking(booking) + "/tickets/" + seatId;
  }
}
