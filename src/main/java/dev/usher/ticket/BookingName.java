package dev.usher.ticket;

import java.util.Optional;
import java.util.regex.Pattern;

/** The resource name of a booking (AIP-122), which every layer needs. */
public record BookingName(String eventId, String bookingId) {
  private static final Pattern PATTERN = Pattern.compile("events/([^/]+)/bookings/([^/]+)");

  public static String of(String eventId, String bookingId) {
    return "events/" + eventId + "/bookings/" + bookingId;
  }

  public static Optional<BookingName> parse(String name) {
    var ids = PATTERN.matcher(name);
    return ids.matches()
        ? Optional.of(new BookingName(ids.group(1), ids.group(2)))
        : Optional.empty();
  }
}
