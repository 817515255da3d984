package dev.usher.auth.link;

import dev.usher.seats.booking.Orders;

/**
 * The link that opens one booking for one user, without a login.
 *
 * @param path {@code /tickets/EVENT/BOOKING}, {@code /orders/ORDER}, or for a bill {@code
 *     /pay/EVENT/BOOKING}
 * @param token goes into the fragment, which browsers send to no server
 */
public record BookingLink(String path, String token) {
  public static String path(String eventId, String bookingId) {
    return (Orders.isOrder(eventId) ? "/orders/" : "/tickets/" + eventId + "/") + bookingId;
  }

  /** Returns the path with the token as its fragment, to be appended to the shop's address. */
  public String pathAndFragment() {
    return path + "#" + token;
  }

  @Override
  public String toString() {
    return "BookingLink[" + path + "]";
  }
}
