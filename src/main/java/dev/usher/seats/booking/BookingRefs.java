package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.BookingRef;
import dev.usher.ticket.BookingName;

/** Refers to a stored booking or order, by its ids or by its {@link BookingName}. */
public final class BookingRefs {
  private BookingRefs() {}

  public static BookingRef of(String eventId, String bookingId) {
    return BookingRef.newBuilder().setEventId(eventId).setBookingId(bookingId).build();
  }

  public static BookingRef of(BookingRecordOrBuilder booking) {
    return of(booking.getEventId(), booking.getBookingId());
  }

  public static String name(BookingRef booking) {
    return BookingName.of(booking.getEventId(), booking.getBookingId());
  }

  public static String nameOf(BookingRecordOrBuilder booking) {
    return BookingName.of(booking.getEventId(), booking.getBookingId());
  }
}
