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
  @JsonSubTypes.Type(value = LedgerObject.Dispute.class, name = "dispute"),
  @JsonSubTypes.Type(value = LedgerObject.WebhookEvent.class, name = "event"),
  @JsonSubTypes.Type(value = LedgerObject.EventDelivered.class, name = "event_delivered")
})
@JsonInclude(JsonInclude.Include.NON_NULL)
sealed interface LedgerObject {
  String id();

  /**
   * A card without its number, or another type of payment method, which {@code brand} names.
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

    /**
     * Returns the card as a payment with {@code setup_future_usage} leaves it. Without a customer
     * it can be attached to one later.
     */
    StoredPaymentMethod keptFor(@Nullable String customer) {
      return with(customer, false);
    }

    private StoredPaymentMethod with(@Nullable String customer, boolean nowUsed) {
      return new StoredPaymentMethod(
          id, createdMs, brand, last4, expMonth, expYear, outcome, customer, nowUsed);
    }
  }

  /**
   * A payment method that is attached to a customer can be used more than once.
   *
   * @param texts fields such as {@code email}, by Stripe's names
   */
  record Customer(
      String id, long createdMs, Map<String, String> metadata, @Nullable Map<String, String> texts)
      implements LedgerObject {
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
   * @param texts fields such as {@code description}, by Stripe's names
   * @param futureUsage {@code setup_future_usage}: the card is kept if the payment succeeds
   * @param type of its payment method; null for a card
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
      @Nullable String returnUrl,
      @Nullable Map<String, String> texts,
      @Nullable String futureUsage,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean disputed,
      @Nullable String type)
      implements LedgerObject {
    public PaymentIntent {
      metadata = Map.copyOf(metadata);
    }

    PaymentIntent confirmed(String method, @Nullable String newReturnUrl, @Nullable String usage) {
      return with(method, newReturnUrl, usage, disputed);
    }

    PaymentIntent withDispute() {
      return with(methodId, returnUrl, futureUsage, true);
    }

    PaymentIntent requiresAction() {
      return with(PaymentIntentStatus.REQUIRES_ACTION, 0, 0, null);
    }

    PaymentIntent processing() {
      return with(PaymentIntentStatus.PROCESSING, 0, 0, null);
    }

    boolean paysFirst() {
      return StripeRules.redirect(type).filter(rules -> !rules.reserves()).isPresent();
    }

    PaymentIntent authorized() {
      return automaticCapture
          ? captured(amountMinor)
          : with(PaymentIntentStatus.REQUIRES_CAPTURE, 0, 0, null);
    }

    PaymentIntent failed(StripeApiError error) {
      return with(PaymentIntentStatus.REQUIRES_PAYMENT_METHOD, 0, 0, error);
    }

    PaymentIntent captured(long minor) {
      return with(PaymentIntentStatus.SUCCEEDED, minor, 0, null);
    }

    PaymentIntent canceled() {
      return with(PaymentIntentStatus.CANCELED, 0, 0, lastError);
    }

    PaymentIntent refunded(long minor) {
      return with(status, capturedMinor, refundedMinor + minor, lastError);
    }

    String metadata(String key) {
      return metadata.getOrDefault(key, "");
    }

    private PaymentIntent with(
        PaymentIntentStatus newStatus,
        long captured,
        long refunded,
        @Nullable StripeApiError error) {
      return new PaymentIntent(
          id,
          createdMs,
          newStatus,
          amountMinor,
          currency,
          methodId,
          customerId,
          metadata,
          captured,
          refunded,
          error,
          automaticCapture,
          returnUrl,
          texts,
          futureUsage,
          disputed,
          type);
    }

    private PaymentIntent with(
        @Nullable String method, @Nullable String url, @Nullable String usage, boolean isDisputed) {
      return new PaymentIntent(
          id,
          createdMs,
          status,
          amountMinor,
          currency,
          method,
          customerId,
          metadata,
          capturedMinor,
          refundedMinor,
          lastError,
          automaticCapture,
          url,
          texts,
          usage,
          isDisputed,
          type);
    }
  }

  /**
   * Money given back.
   *
   * @param failed whether the bank returned it
   * @param pending whether it has neither succeeded nor failed yet
   */
  record Refund(
      String id,
      long createdMs,
      String intentId,
      long amountMinor,
      String currency,
      Map<String, String> metadata,
      boolean failed,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean pending,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean lowBalance)
      implements LedgerObject {
    public Refund {
      metadata = Map.copyOf(metadata);
    }

    Refund finished(boolean fails) {
      return new Refund(
          id,
          createdMs,
          intentId,
          amountMinor,
          currency,
          metadata,
          fails,
          false,
          lowBalance && fails);
    }
  }

  /**
   * The buyer has asked their bank for the money. A payment has at most one.
   *
   * @param reinstatedMinor what has come back although it is lost
   */
  record Dispute(
      String id,
      long createdMs,
      String intentId,
      long amountMinor,
      String currency,
      DisputeStatus status,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long reinstatedMinor)
      implements LedgerObject {
    Dispute with(DisputeStatus newStatus, long reinstated) {
      return new Dispute(id, createdMs, intentId, amountMinor, currency, newStatus, reinstated);
    }

    /** Returns the amount that the buyer's bank has taken and not given back. */
    long takenMinor() {
      return status == DisputeStatus.WON ? 0 : amountMinor - reinstatedMinor;
    }
  }

  enum DisputeStatus {
    NEEDS_RESPONSE,
    UNDER_REVIEW,
    WON,
    LOST;

    boolean isClosed() {
      return this == WON || this == LOST;
    }
  }

  /**
   * An event for the webhook endpoints.
   *
   * @param intent its state at the time of the event
   * @param refund if the event is about one
   * @param dispute if the event is about one
   */
  record WebhookEvent(
      String id,
      long createdMs,
      String type,
      PaymentIntent intent,
      @Nullable Refund refund,
      @Nullable Dispute dispute)
      implements LedgerObject {}

  /** An endpoint accepted an event, or the event expired. */
  record EventDelivered(String id, String endpoint) implements LedgerObject {}

  enum PaymentIntentStatus {
    REQUIRES_PAYMENT_METHOD("requires_payment_method"),
    REQUIRES_CONFIRMATION("requires_confirmation"),
    REQUIRES_ACTION("requires_action"),
    PROCESSING("processing"),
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
