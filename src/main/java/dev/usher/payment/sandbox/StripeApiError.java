package dev.usher.payment.sandbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An error in Stripe's format (docs.stripe.com/api/errors).
 *
 * @param status the HTTP status
 * @param declineCode only for card errors
 * @param param the invalid parameter
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record StripeApiError(
    int status,
    String type,
    String code,
    @Nullable String declineCode,
    String message,
    @Nullable String param) {

  static StripeApiError card(
      String code, @Nullable String declineCode, String message, @Nullable String param) {
    return new StripeApiError(402, "card_error", code, declineCode, message, param);
  }

  static StripeApiError parameter(String param, String message) {
    return new StripeApiError(
        400, "invalid_request_error", "parameter_invalid", null, message, param);
  }

  static StripeApiError state(String code, String message) {
    return new StripeApiError(400, "invalid_request_error", code, null, message, null);
  }

  /** The payment method's earlier use does not allow the request. */
  static StripeApiError methodState(String message) {
    return state("payment_method_unexpected_state", message);
  }

  static StripeApiError methodAlreadyUsed() {
    return methodState(
        "The PaymentMethod was used before without belonging to a Customer, or was detached from"
            + " one. It may not be used again. To use one several times, attach it to a Customer"
            + " first.");
  }

  /**
   * @param status 404 if the id is in the path, 400 if it is a parameter
   */
  static StripeApiError missing(int status, String kind, String id, String param) {
    return new StripeApiError(
        status,
        "invalid_request_error",
        "resource_missing",
        null,
        "No such " + kind + ": '" + id + "'",
        param);
  }

  /** The card needs 3-D Secure, but the request does not allow it. */
  static StripeApiError authenticationRequired() {
    return card(
        "authentication_required",
        "authentication_required",
        "Your card was declined. This transaction requires authentication.",
        null);
  }

  /** The buyer failed 3-D Secure. */
  static StripeApiError authenticationFailed() {
    return state(
        "payment_intent_authentication_failure",
        "The provided PaymentMethod has failed authentication. You can provide a new PaymentMethod"
            + " to attempt to fulfill this PaymentIntent again.");
  }

  /** The response of an injected fault. */
  static StripeApiError fault(int status, String name) {
    return new StripeApiError(
        status, "api_error", "sandbox_fault", null, "The fault " + name + " is active.", null);
  }

  static StripeApiError unauthorized() {
    return new StripeApiError(
        401,
        "invalid_request_error",
        "api_key_invalid",
        null,
        "The Authorization header must be `Bearer` and the sandbox's secret key.",
        null);
  }

  static StripeApiError unknownUrl(String method, String path) {
    return new StripeApiError(
        404,
        "invalid_request_error",
        "url_unknown",
        null,
        "Unrecognized request URL (" + method + ": " + path + ").",
        null);
  }

  static StripeApiError keyReused() {
    return new StripeApiError(
        400,
        "idempotency_error",
        "idempotency_key_reused",
        null,
        "Keys for idempotent requests can only be used with the same parameters they were first"
            + " used with.",
        null);
  }

  static StripeApiError keyInUse() {
    return new StripeApiError(
        409,
        "idempotency_error",
        "idempotency_key_in_use",
        null,
        "Another request with the same Idempotency-Key is in progress. Try again shortly.",
        null);
  }

  static StripeApiError tooManyRequests() {
    return new StripeApiError(
        429,
        "api_error",
        "rate_limit",
        null,
        "Too many requests are queued. Try again shortly.",
        null);
  }

  static StripeApiError bodyTooLong() {
    return new StripeApiError(
        413,
        "invalid_request_error",
        "body_too_long",
        null,
        "The body is longer than 64 KiB.",
        null);
  }

  static StripeApiError ledgerFailed() {
    return new StripeApiError(
        500, "api_error", "ledger_failed", null, "The ledger cannot be written.", null);
  }
}
