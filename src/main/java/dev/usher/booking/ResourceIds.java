package dev.usher.booking;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Resource ids derived from the user and the request id, so that a retry on any node gives the same
 * id (AIP-155).
 */
public final class ResourceIds {
  private ResourceIds() {}

  /** Returns the id of a booking made online: {@code b} and 32 hex digits. */
  public static String bookingId(String userId, String requestId) {
    return "b" + digest("booking", userId, requestId);
  }

  /**
   * Returns the id of a booking that pays a reservation. It includes the reservation, because the
   * reservation's link must not reach the user's other bookings.
   */
  public static String reservationPaymentId(String userId, String reservationId, String requestId) {
    return "b" + digest("reservation payment", userId, reservationId, requestId);
  }

  /**
   * Returns the id of a sale or reservation at the counter. It never equals the id of a booking
   * made online.
   */
  public static String counterBookingId(String staffUserId, String eventId, String requestId) {
    return "b" + digest("counter booking", staffUserId, eventId, requestId);
  }

  /**
   * Returns the id of a payment, a payout or a shift at the counter: {@code c} and 32 hex digits.
   */
  public static String counterRequestId(String staffUserId, String requestId) {
    return "c" + digest("counter request", staffUserId, requestId);
  }

  /**
   * Returns the id of the booking that a site makes of a hold with one payment. It needs no request
   * id, so a site that has lost its notes still gets its booking, and not a refusal.
   */
  public static String siteBookingId(String siteId, String holdId, String paymentReference) {
    return "b" + digest("site booking", siteId, holdId, paymentReference);
  }

  /** The new booking of an exchange: {@code b} and 32 hex digits. */
  public static String exchangeId(
      String userId, String oldBookingId, String newEventId, String requestId) {
    return "b" + digest("exchange", userId, oldBookingId, newEventId, requestId);
  }

  /** Returns the id of an order: {@code o} and 32 hex digits. */
  public static String orderId(String userId, String requestId) {
    return "o" + digest("order", userId, requestId);
  }

  /**
   * Returns the id of an order that pays a bill. It includes the bill, because the bill's link must
   * not reach the user's other orders.
   */
  public static String billPaymentId(String userId, String bill, String requestId) {
    return "o" + digest("bill payment", userId, bill, requestId);
  }

  /** Returns the id of the order that reserves a subscriber's seats in the next series. */
  public static String renewalId(
      String staffUserId, String seriesId, String subscriberId, String requestId) {
    return "o" + digest("renewal", staffUserId, seriesId, subscriberId, requestId);
  }

  /** Returns the id of the booking that an order makes at one of its events. */
  public static String partId(String orderId, String eventId) {
    return "b" + digest("part", orderId, eventId);
  }

  /** Returns the id of the booking that sells the places of a lapsed reservation. */
  public static String lateSaleId(String reservationId) {
    return "b" + digest("late sale", reservationId);
  }

  /** Returns the id of the hold from which the places of a lapsed reservation are sold. */
  public static String lateHoldId(String reservationId) {
    return "h" + digest("late hold", reservationId);
  }

  /** Returns the id of a voucher: {@code v} and 32 hex digits. */
  public static String voucherId(String maker, String name) {
    return "v" + digest("voucher", maker, name);
  }

  /** Returns the id of a hold: {@code h} and 32 hex digits. */
  public static String holdId(String userId, String requestId) {
    return "h" + digest("hold", userId, requestId);
  }

  /**
   * Returns the id of a wish: {@code w} and 32 hex digits. The hold that is offered to the wish has
   * the same id.
   */
  public static String wishId(String userId, String requestId) {
    return "w" + digest("wish", userId, requestId);
  }

  /** Returns the id of a redemption: {@code r} and 32 hex digits. */
  public static String redemptionId(String userId, String requestId) {
    return "r" + digest("redemption", userId, requestId);
  }

  /** The guest to whom a request sends tickets: {@code u} and 32 hex digits. */
  public static String recipientId(String userId, String bookingId, String requestId) {
    return "u" + digest("recipient", userId, bookingId, requestId);
  }

  /**
   * Returns the id of the user who stands in for a purchase's customer, once staff have replaced
   * the one that it was sold to.
   */
  public static String standInId(String purchase) {
    return "u" + digest("stand-in", purchase);
  }

  private static String digest(String... parts) {
    try {
      var sha256 = MessageDigest.getInstance("SHA-256");
      for (var part : parts) {
        byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
        sha256.update((byte) (bytes.length >>> 8));
        sha256.update((byte) bytes.length);
        sha256.update(bytes);
      }
      return HexFormat.of().formatHex(sha256.digest(), 0, 16);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
