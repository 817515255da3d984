package dev.usher.auth.link;

import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;

/**
 * Says whose address finds a booking. A part without any has that of its order, which the payer of
 * a posted bill may have typed.
 */
public final class PurchaseAddress {
  private PurchaseAddress() {}

  /** The booking itself, or its order. */
  public static BookingRef of(User buyer, BookingRecord booking) {
    return Orders.isPart(booking)
            && buyer.hasNoEmailFor(booking.getEventId(), booking.getBookingId())
        ? Orders.ref(booking.getOrderId())
        : Exchanges.refOf(booking);
  }

  /** The same as a {@link User#bookingKey}. */
  public static String keyOf(User buyer, BookingRecord booking) {
    var purchase = of(buyer, booking);
    return User.bookingKey(purchase.getEventId(), purchase.getBookingId());
  }
}
