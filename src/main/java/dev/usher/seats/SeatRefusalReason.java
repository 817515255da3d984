package dev.usher.seats;

/**
 * Why a seat command was refused. The names are the values of {@code Refusal.reason}; the details
 * that come with each are listed after the semicolon.
 */
public enum SeatRefusalReason {
  /** Not a command, or one that fails a stateless check; field. */
  MALFORMED_COMMAND,
  /** No such venue, event, seat, hold or booking, or it belongs to another user; name. */
  RESOURCE_NOT_FOUND,
  /** The venue id is in use for another plan; name. */
  VENUE_EXISTS,
  /** The event id is in use for another event; name. */
  EVENT_EXISTS,
  /** The group has the maximum number of venues, events or payment attempts; limit. */
  GROUP_FULL,
  /** The event is not published; name. */
  SALE_NOT_STARTED,
  /** Too late to hold or book seats of the event; name. */
  SALE_ENDED,
  /** Too late to cancel bookings of the event; name. */
  REFUND_WINDOW_CLOSED,
  /** More seats than the event allows in one hold or booking; limit. */
  SEAT_LIMIT_PER_BOOKING,
  /** The user holds too many seats of the event; limit, held. */
  SEAT_LIMIT_PER_USER,
  /**
   * At least one seat is held or booked; seats, revision. From cluster version 3 on also
   * winnerRevision, at which the first of them was taken, and laterMillis, the time since then.
   */
  SEAT_UNAVAILABLE,
  /**
   * No free seat matches the request; name, count, free, adjacent (the most free seats side by
   * side), event_free (free seats of the whole event).
   */
  SOLD_OUT,
  /** Too few matching seats are free, or not side by side; as SOLD_OUT. */
  NOT_ENOUGH_ADJACENT_SEATS,
  /** The hold would last too long; limit, in milliseconds. */
  HOLD_MAX_TTL,
  /**
   * The hold has ended; hold, seats (those that are taken), revision, and booking if it became one.
   */
  HOLD_EXPIRED,
  /** The id of the hold or booking is in use for another order; name. */
  REQUEST_ID_REUSED,
  /** The total in the command is not the price of the seats; total, currency. */
  PRICE_CHANGED,
  /** The booking id was fenced, so it can never be committed; name. */
  BOOKING_FENCED,
  /** The buyer or staff cancelled the unfinished payment, or deleted its hold; name. */
  PAYMENT_CANCELLED,
  /** The payment was still unfinished at its deadline; name. */
  PAYMENT_TIMED_OUT,
  /** The captured amount differs from the total; captured, total. */
  CAPTURE_MISMATCH,
  /** The voided payment is not the booking's; payment. */
  PAYMENT_MISMATCH,
  /** More was refunded than captured; refunded, captured. */
  REFUND_EXCEEDS_CAPTURE,
  /** No refund is pending for the booking; name. */
  REFUND_NOT_OWED,
  /** The booking has no pending void or refund; name. */
  SETTLEMENT_NOT_PENDING,
  /** The booking is paid, so it can be cancelled but not released; name. */
  BOOKING_PAID,
  /** The capture for the ticket's booking is still pending; name. */
  TICKET_UNPAID,
  /** The ticket's booking was cancelled; name. */
  TICKET_CANCELLED,
  /** The payment of the ticket's booking was refunded in full at the provider; name. */
  TICKET_REFUNDED,
  /** The payment of the ticket's booking has an open or lost dispute; name. */
  TICKET_DISPUTED,
  /**
   * The ticket was redeemed before; name, redeemTime. Or the booking to cancel has redeemed
   * tickets; name, tickets, redeemed.
   */
  TICKET_ALREADY_REDEEMED
}
