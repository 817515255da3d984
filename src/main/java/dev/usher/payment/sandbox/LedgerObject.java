package dev.usher.payment.sandbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An object in the ledger. Amounts are in Stripe's units, times in milliseconds since 1970. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "object")
@JsonSubTypes({
  @JsonSubTypes.Type(value = LedgerObject.StoredPaymentMethod.class, name = "payment_method"),
  @JsonSubTypes.Type(value = LedgerObject.Customer.class, name = "customer"),
  @JsonSubTypes.Type(value = LedgerObject.PaymentIntent.class, name = "payment_intent"),
  @JsonSubTypes.Type(value = LedgerObject.Refund.class, name = "refund"),
  @JsonSubTypes.Type(value = LedgerObject.WebhookEvent.class, name = "event"),
  @JsonSubTypes.Type(value = LedgerObject.EventDelivered.class, name = "event_delivered")
})
@JsonInclude(JsonInclude.Include.NON_NULL)
sealed interface LedgerObject {
  String id();

  /**
   * A card without its number.
   *
   * @param expMonth 1 to 12
   * @param customerId the customer to whom it is attached
   * @param used whether it was used without a customer, or detached from one: it cannot be used
   *     again
   */
  record StoredPaymentMethod(
      String id,
      long createdMs,
      String brand,
      String last4,
      int expMonth,
      int expYear,
      TestCards.CardOutcome outcome,
      @Nullable String customerId,
      boolean used)
      implements LedgerObject {
    StoredPaymentMethod attached(String customer) {
      return with(customer, false);
    }

    StoredPaymentMethod detached() {
      return with(null, true);
    }

    private StoredPaymentMethod with(@Nullable String customer, boolean nowUsed) {
      return new StoredPaymentMethod(
          id, createdMs, brand, last4, expMonth, expYear, outcome, customer, nowUsed);
    }
  }

  /** A payment method that is attached to a customer can be used more than once. */
  record Customer(String id, long createdMs, Map<String, String> metadata) implements LedgerObject {
    public Customer {
      metadata = Map.copyOf(metadata);
    }
  }

  /**
   * A payment.
   *
   * @param currency ISO 4217 in lower case, as Stripe writes it
   * @param lastError why the last attempt failed
   * @param automaticCapture whether it is captured as soon as it is authorized
   * @param returnUrl where the buyer is sent after the authentication
   */
  record PaymentIntent(
      String id,
      long createdMs,
      PaymentIntentStatus status,
      long amountMinor,
      String currency,
      @Nullable String methodId,
      @Nullable String customerId,
      Map<String, String> metadata,
      long capturedMinor,
      long refundedMinor,
      @Nullable StripeApiError lastError,
      boolean automaticCapture,
      @Nullable String returnUrl)
      implements LedgerObject {
    public PaymentIntent {
      metadata = Map.copyOf(metadata);
    }

    PaymentIntent with(String method, @Nullable String newReturnUrl) {
      return with(status, method, capturedMinor, refundedMinor, lastError, newReturnUrl);
    }

    PaymentIntent requiresAction() {
      return with(PaymentIntentStatus.REQUIRES_ACTION, methodId, 0, 0, null, returnUrl);
    }

    PaymentIntent authorized() {
      return automaticCapture
          ? captured(amountMinor)
          : with(PaymentIntentStatus.REQUIRES_CAPTURE, methodId, 0, 0, null, returnUrl);
    }

    PaymentIntent failed(StripeApiError error) {
      return with(PaymentIntentStatus.REQUIRES_PAYMENT_METHOD, methodId, 0, 0, error, returnUrl);
    }

    PaymentIntent captured(long minor) {
      return with(PaymentIntentStatus.SUCCEEDED, methodId, minor, 0, null, returnUrl);
    }

    PaymentIntent canceled() {
      return with(PaymentIntentStatus.CANCELED, methodId, 0, 0, lastError, returnUrl);
    }

    PaymentIntent refunded(long minor) {
      return with(status, methodId, capturedMinor, refundedMinor + minor, lastError, returnUrl);
    }

    String metadata(String key) {
      return metadata.getOrDefault(key, "");
    }

    private PaymentIntent with(
        PaymentIntentStatus newStatus,
        @Nullable String method,
        long captured,
        long refunded,
        @Nullable StripeApiError error,
        @Nullable String newReturnUrl) {
      return new PaymentIntent(
          id,
          createdMs,
          newStatus,
          amountMinor,
          currency,
          method,
          customerId,
          metadata,
          captured,
          refunded,
          error,
          automaticCapture,
          newReturnUrl);
    }
  }

  /**
   * Money given back.
   *
   * @param failed whether the bank returned it
   */
  record Refund(
      String id,
      long createdMs,
      String intentId,
      long amountMinor,
      String currency,
      Map<String, String> metadata,
      boolean failed)
      implements LedgerObject {
    public Refund {
      metadata = Map.copyOf(metadata);
    }

    Refund returned() {
      return new Refund(id, createdMs, intentId, amountMinor, currency, metadata, true);
    }
  }

  /**
   * An event for the webhook endpoints.
   *
   * @param intent its state at the time of the event
   * @param refund the failed refund, if the event reports one
   */
  record WebhookEvent(
      String id, long createdMs, String type, PaymentIntent intent, @Nullable Refund refund)
      implements LedgerObject {}

  /** An endpoint accepted an event, or the event expired. */
  record EventDelivered(String id, String endpoint) implements LedgerObject {}

  enum PaymentIntentStatus {
    REQUIRES_PAYMENT_METHOD("requires_payment_method"),
    REQUIRES_CONFIRMATION("requires_confirmation"),
    REQUIRES_ACTION("requires_action"),
    REQUIRES_CAPTURE("requires_capture"),
    SUCCEEDED("succeeded"),
    CANCELED("canceled");

    private final String wireName;

    PaymentIntentStatus(String wireName) {
      this.wireName = wireName;
    }

    String wireName() {
      return wireName;
    }
  }
}
