package dev.usher.ticket;

/** The resource name of a booking (AIP-122), which every layer needs. */
public final class BookingName {
  private BookingName() {}

  public static String of(String eventId, String bookingId) {
    return "events/" + eventId + "/bookings/" + bookingId;
  }
}
