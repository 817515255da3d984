package dev.usher.seats;

import com.google.protobuf.Message;
import dev.usher.environment.trace.LogLine;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the bookings and orders that a message names, for a {@link LogLine}. It gets the request
 * and the response of each call, and each command of the seat log with its result. So no method has
 * to name its bookings itself.
 */
public final class LoggedBookings {
  /** The name of a ticket or a bill begins with that of its booking. */
  private static final Pattern NAME =
      Pattern.compile("(?:events/[^/]+/bookings|orders)/[^/]+(?=/|$)");

  private LoggedBookings() {}

  public static void add(LogLine line, String eventId, String bookingId) {
    line.concerns(BookingName.of(eventId, bookingId), BookingNumber.of(eventId, bookingId));
  }

  /** The API names a booking by a string, and the log by two ids. */
  public static void addAll(LogLine line, Message message) {
    var bookingId = text(message, "booking_id");
    if (!bookingId.isEmpty()) {
      add(line, text(message, "event_id"), bookingId);
    }
    var orderId = text(message, "order_id");
    if (!orderId.isEmpty()) {
      add(line, BookingName.ORDERS, orderId);
    }
    message.getAllFields().values().forEach(value -> addValue(line, value));
  }

  private static void addValue(LogLine line, Object value) {
    switch (value) {
      case Message part -> addAll(line, part);
      case List<?> values -> values.forEach(each -> addValue(line, each));
      case String text -> {
        var name = NAME.matcher(text);
        if (name.lookingAt()) {
          BookingName.parse(name.group())
              .ifPresent(found -> add(line, found.eventId(), found.bookingId()));
        }
      }
      default -> {}
    }
  }

  private static String text(Message message, String name) {
    var field = message.getDescriptorForType().findFieldByName(name);
    return field != null && message.getField(field) instanceof String text ? text : "";
  }
}
