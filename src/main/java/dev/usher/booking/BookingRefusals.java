package dev.usher.booking;

import dev.usher.error.ErrorReason;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.stripe.StripeCurrency;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.text.MoneyDecimals;
import dev.usher.ticket.WayToPay;
import java.time.Duration;

/** Refusals of bookings that are decided before the log: by the preflight check or the payment. */
public final class BookingRefusals {
  private static final String LATER_MILLIS = "laterMillis";
  private static final String THROTTLED = "PAYMENT_THROTTLED";

  private BookingRefusals() {}

  public static Refusal notFound(String name) {
    return of(ErrorReason.RESOURCE_NOT_FOUND.name(), "There is no " + name + ".", "name", name);
  }

  static Refusal requestIdReused() {
    return of(
        "REQUEST_ID_REUSED",
        "This request_id was already used for a different request; use a new one.",
        "field",
        "request_id");
  }

  /** Whether a refusal is about the call's form or a limit, and so says nothing about the order. */
  static boolean isOfCall(Refusal refusal) {
    return refusal.getReason().equals(ErrorReason.REQUEST_ID_REUSED.name())
        || refusal.getReason().equals(ErrorReason.MALFORMED_COMMAND.name())
        || refusal.getReason().equals(THROTTLED);
  }

  static Refusal paymentMethodMissing() {
    return of(
        ErrorReason.MALFORMED_COMMAND.name(),
        "payment_method: required when the total is above 0",
        "field",
        "payment_method");
  }

  /**
   * A refusal that was read from the seats and is not in the log. Its race report measures time up
   * to the last entry; this extends it to the present.
   *
   * @param sinceLastEntryMs by this node's clock; negative if it is behind
   */
  static Refusal beforeLog(Refusal refusal, long sinceLastEntryMs) {
    var changed = refusal.toBuilder();
    for (var detail : changed.getDetailsBuilderList()) {
      if (detail.getKey().equals(LATER_MILLIS)) {
        long laterMs = Long.parseLong(detail.getValue()) + Math.max(0, sinceLastEntryMs);
        detail.setValue(Long.toString(laterMs));
        return changed
            .addDetails(RefusalDetail.newBuilder().setKey("preflight").setValue("true"))
            .build();
      }
    }
    return refusal;
  }

  /**
   * Returns the refusal of a declined payment.
   *
   * @param ofCard the message to use if the way to pay is a card
   */
  static Refusal declined(WayToPay way, String declineCode, String ofCard) {
    return way == WayToPay.CARD
        ? declined(declineCode, ofCard)
        : of(
            "PAYMENT_DECLINED",
            "The payment with " + way.displayName() + " was not completed; use a new request_id.",
            "declineCode",
            declineCode,
            "wayToPay",
            way.id());
  }

  /** Returns the refusal of a payment that the provider lists as declined. */
  public static Refusal declined(PaymentProvider.Payment payment) {
    var code = payment.declineCode().orElse("generic_decline");
    return declined(payment.way(), code, declinedMessage(code));
  }

  static Refusal declined(String declineCode, String message) {
    return of("PAYMENT_DECLINED", message, "declineCode", declineCode);
  }

  /** The provider refused the request whatever the card, for example because of the amount. */
  static Refusal rejectedByProvider(String code, String message) {
    return of(
        "PAYMENT_REJECTED",
        "The payment provider did not accept the payment; the buyer's bank was not asked. "
            + message,
        "code",
        code);
  }

  public static Refusal wayUnavailable(String why) {
    return of("PAYMENT_REJECTED", why + " Pay another way.", "code", "way_to_pay_unavailable");
  }

  /** The buyer has not finished the payment. */
  static Refusal notAuthenticated(WayToPay way) {
    return declined(
        way,
        "authentication_required",
        "The card was not authenticated in time; book again with a new request_id.");
  }

  public static Refusal orderCancelled(String name) {
    return of(ErrorReason.PAYMENT_CANCELLED.name(), "The order was cancelled.", "name", name);
  }

  /**
   * Returns the refusal of a payment that took too long. Use it only after the provider has
   * confirmed the cancellation.
   */
  static Refusal timedOut(String name) {
    return of(
        ErrorReason.PAYMENT_TIMED_OUT.name(),
        "The payment of " + name + " did not finish in time, and was cancelled.",
        "name",
        name);
  }

  /** Returns the refusal for an account that has had too many declined cards. */
  public static Refusal tooManyDeclines(Duration waitingTime) {
    return of(
        THROTTLED,
        "Too many payments of this account were declined; try again in "
            + (waitingTime.toMinutes() + 1)
            + " minutes.",
        "retryAfterSeconds",
        Long.toString(waitingTime.toSeconds() + 1));
  }

  /**
   * Returns the message for a decline that a query has found, since a query gives only the code.
   */
  static String declinedMessage(String declineCode) {
    return "The card was declined (" + declineCode + "); use a new request_id for another card.";
  }

  public static Refusal captureFailed(WayToPay way) {
    return declined(
        way, "capture_failed", "The payment could not be captured; the seats were released.");
  }

  public static Refusal belowMinimum(BookingTerms.Price price, long minimumMinor) {
    return of(
        ErrorReason.TOTAL_BELOW_MINIMUM.name(),
        "The total after the discount is too small to pay online: "
            + StripeCurrency.whyNotChargeable(price.totalMinor(), price.currency()).orElseThrow()
            + ". Nothing was charged.",
        "total",
        Long.toString(price.totalMinor()),
        "minimum",
        Long.toString(minimumMinor),
        "currency",
        price.currency());
  }

  public static Refusal priceChanged(BookingTerms.Price price) {
    return of(
        ErrorReason.PRICE_CHANGED.name(),
        "The total is %s, which is not the expected one. Confirm it, and send a new request."
            .formatted(MoneyDecimals.text(price.totalMinor(), price.currency())),
        "total",
        Long.toString(price.totalMinor()),
        "currency",
        price.currency());
  }

  public static Refusal of(String reason, String message, String... details) {
    var refusal = Refusal.newBuilder().setReason(reason).setMessage(message);
    for (int i = 0; i < details.length; i += 2) {
      refusal.addDetails(RefusalDetail.newBuilder().setKey(details[i]).setValue(details[i + 1]));
    }
    return refusal.build();
  }
}
