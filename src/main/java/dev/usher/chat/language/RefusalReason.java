package dev.usher.chat.language;

/**
 * Why a booking or cancellation can fail in a conversation: the names are {@code ErrorInfo.reason}
 * values. Every language has a sentence for each.
 */
public enum RefusalReason {
  SEAT_UNAVAILABLE,
  SOLD_OUT,
  PRICE_CHANGED,
  PAYMENT_DECLINED,
  PAYMENT_REJECTED,
  PAYMENT_CANCELLED,
  PAYMENT_TIMED_OUT,
  PAYMENT_THROTTLED,
  HOLD_EXPIRED,
  NOT_ENOUGH_ADJACENT_SEATS,
  ORPHAN_SEAT,
  REQUEST_ID_REUSED,
  BOOKING_FENCED,
  PAYMENT_METHOD_REQUIRED,
  SALE_NOT_STARTED,
  SALE_PAUSED,
  EVENT_CANCELLED,
  SALE_ENDED,
  REFUND_WINDOW_CLOSED,
  TICKET_ALREADY_REDEEMED,
  SEAT_LIMIT_PER_BOOKING,
  SEAT_LIMIT_PER_USER,
  SESSION_REQUIRED,
  SESSION_EXPIRED,
  SESSION_REVOKED,
  QUEUE_TURN_REQUIRED,
  RESOURCE_NOT_FOUND,
  NO_LEADER,
  OVERLOADED,
  DISK_FULL,
  NOT_READY,
  DRAINING,
  PROVIDER_UNAVAILABLE,
  OUTCOME_UNKNOWN,
  /** Any other reason. */
  OTHER;

  public static RefusalReason of(String name) {
    for (var reason : values()) {
      if (reason.name().equals(name)) {
        return reason;
      }
    }
    return OTHER;
  }
}
