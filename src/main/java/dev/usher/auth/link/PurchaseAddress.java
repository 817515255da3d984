package dev.usher.auth.link;

import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;

/**
 * Decides which email address finds a booking. A booking that is part of an order, and has no
 * address of its own, uses the order's address. The payer of a bill that came by post may have
 * typed that address.
 */
public final class PurchaseAddress {
  private PurchaseAddress() {}

  /** Returns the purchase whose address counts: the booking itself, or its order. */
  public static BookingRef of(User buyer, BookingRecord booking) {
    return Orders.isPart(booking)
            && buyer.hasNoEmailFor(booking.getEventId(), booking.getBookingId())
        ? Orders.ref(booking.getOrderId())
        : Exchanges.refOf(booking);
  }

  /** Returns the result of {@link #of} as a {@link User#bookingKey}. */
  public static String keyOf(User buyer, BookingRecord booking) {
    var purchase = of(buyer, booking);
    return User.bookingKey(purchase.getEventId(), purchase.getBookingId());
  }
}
