package dev.usher.ticket;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The resource name of a booking or an order (AIP-122), which every layer needs. */
public record BookingName(String eventId, String bookingId) {
  /** Stands for the event of an order, which has none. No request can name it as an event. */
  public static final String ORDERS = "$orders";

  private static final Pattern PATTERN =
      Pattern.compile("(?:events/([^/]+)/bookings|orders)/([^/]+)");

  /** Appended to the name of a reservation or a user, it names the open reservations. */
  public static final String BILL = "/bill";

  public static String of(String eventId, String bookingId) {
    return (eventId.equals(ORDERS) ? "orders/" : "events/" + eventId + "/bookings/") + bookingId;
  }

  public static Optional<BookingName> parse(String name) {
    var ids = PATTERN.matcher(name);
    return ids.matches()
        ? Optional.of(
            new BookingName(Objects.requireNonNullElse(ids.group(1), ORDERS), ids.group(2)))
        : Optional.empty();
  }
}
