package dev.usher.payment.sandbox;

import dev.usher.payment.sandbox.LedgerObject.Customer;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntent;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntentStatus;
import dev.usher.payment.sandbox.LedgerObject.Refund;
import dev.usher.payment.sandbox.LedgerObject.StoredPaymentMethod;
import dev.usher.payment.stripe.StripeCurrency;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides what POST requests do, with Stripe's states and errors. It does not change the ledger:
 * the returned {@link Decision} is written first and then applied. States of a PaymentIntent:
 *
 * <pre>
 * requires_payment_method ⇄ requires_confirmation → requires_action → requires_capture → succeeded
 *          ↑───── declined, or authentication failed ┘                     └─→ canceled
 * </pre>
 */
final class PostRequestHandler {
  /** Payments, cards, customers and refunds in one ledger; they take about 800 MB of memory. */
  static final int MAX_OBJECTS = 400_000;

  private static final long MAX_AMOUNT = 99_999_999;

  /**
   * The ledger changes and the response for a request. A declined card has both new objects and an
   * error.
   */
  record Decision(List<LedgerObject> objects, @Nullable StripeApiError error) {
    static Decision accept(LedgerObject... objects) {
      return new Decision(List.of(objects), null);
    }

    static Decision refuse(StripeApiError error) {
      return new Decision(List.of(), error);
    }
  }

  private final Function<String, String> newId;

  /**
   * @param newId makes an unguessable id with the given prefix
   */
  PostRequestHandler(Function<String, String> newId) {
    this.newId = newId;
  }

  /** {@code POST /v1/payment_methods}. The card number is not kept. */
  Decision createMethod(LedgerState ledger, FormParams params, long nowMs) {
    requireCapacity(ledger);
    if (!params.require("type").equals("card")) {
      throw StripeApiError.parameter("type", "The sandbox supports only card.").toException();
    }
    var number = params.require("card[number]").replace(" ", "").replace("-", "");
    if (!number.matches("[0-9]{12,19}") || !TestCards.hasValidCheckDigit(number)) {
      return Decision.refuse(
          StripeApiError.card(
              "incorrect_number", null, "Your card number is incorrect.", "card[number]"));
    }
    int month = (int) params.requireNumber("card[exp_month]", 1, 12);
    int year = (int) params.requireNumber("card[exp_year]", 1970, 9999);
    var today = YearMonth.from(Instant.ofEpochMilli(nowMs).atOffset(ZoneOffset.UTC));
    if (YearMonth.of(year, month).isBefore(today)) {
      return Decision.refuse(
          StripeApiError.card(
              "invalid_expiry_year", null, "Your card has expired.", "card[exp_year]"));
    }
    if (!params.find("card[cvc]").orElse("000").matches("[0-9]{3,4}")) {
      return Decision.refuse(
          StripeApiError.card(
              "invalid_cvc", null, "Your card's security code is invalid.", "card[cvc]"));
    }
    return TestCards.outcome(number)
        .map(
            outcome ->
                Decision.accept(
                    new StoredPaymentMethod(
                        newId.apply("pm_"),
                        nowMs,
                        TestCards.brand(number),
                        number.substring(number.length() - 4),
                        month,
                        year,
                        outcome,
                        null,
                        false)))
        .orElseGet(
            () ->
                Decision.refuse(
                    StripeApiError.card(
                        "card_declined",
                        "test_mode_live_card",
                        "Your card was declined: the sandbox accepts only Stripe's test cards.",
                        "card[number]")));
  }

  /** {@code POST /v1/payment_methods/{id}/detach}; cannot be undone. */
  Decision detach(LedgerState ledger, String id) {
    var method = requireMethod(ledger, 404, id);
    return method.customerId() == null
        ? Decision.refuse(
            StripeApiError.methodState(
                "The payment method is not attached to a customer, so it cannot be detached."))
        : Decision.accept(method.detached());
  }

  /** {@code POST /v1/customers}, optionally with a payment method to attach. */
  Decision createCustomer(LedgerState ledger, FormParams params, long nowMs) {
    requireCapacity(ledger);
    var customer = new Customer(newId.apply("cus_"), nowMs, params.metadata());
    var methodId = params.find("payment_method").orElse(null);
    if (methodId == null) {
      return Decision.accept(customer);
    }
    var method = requireMethod(ledger, 400, methodId);
    if (method.used()) {
      return Decision.refuse(StripeApiError.methodAlreadyUsed());
    }
    return method.customerId() == null
        ? Decision.accept(customer, method.attached(customer.id()))
        : Decision.refuse(
            StripeApiError.methodState(
                "The payment method has already been attached to a customer."));
  }

  /** {@code POST /v1/payment_intents}; with {@code confirm=true} also the payment. */
  Decision createIntent(LedgerState ledger, FormParams params, long nowMs) {
    requireCapacity(ledger);
    var currency = params.require("currency").toLowerCase(Locale.ROOT);
    long amount = requireAmount(params, "amount", currency);
    boolean automaticCapture =
        switch (params.find("capture_method").orElse("automatic")) {
          case "manual" -> false;
          case "automatic", "automatic_async" -> true;
          default ->
              throw StripeApiError.parameter(
                      "capture_method", "Must be automatic, automatic_async or manual.")
                  .toException();
        };
    var methodId = params.find("payment_method").orElse(null);
    var customerId = params.find("customer").orElse(null);
    if (customerId != null && ledger.customer(customerId).isEmpty()) {
      throw StripeApiError.missing(400, "customer", customerId, "customer").toException();
    }
    if (methodId != null) {
      requireUsableMethod(ledger, methodId, customerId);
    }
    var intent =
        new PaymentIntent(
            newId.apply("pi_"),
            nowMs,
            methodId == null
                ? PaymentIntentStatus.REQUIRES_PAYMENT_METHOD
                : PaymentIntentStatus.REQUIRES_CONFIRMATION,
            amount,
            currency,
            methodId,
            customerId,
            params.metadata(),
            0,
            0,
            null,
            automaticCapture,
            params.find("return_url").orElse(null));
    return params.isTrue("confirm") ? pay(ledger, intent, params) : Decision.accept(intent);
  }

  /** {@code POST /v1/payment_intents/{id}/confirm}, optionally with another payment method. */
  Decision confirm(LedgerState ledger, String id, FormParams params) {
    var intent = requireIntent(ledger, id);
    return switch (intent.status()) {
      case REQUIRES_PAYMENT_METHOD, REQUIRES_CONFIRMATION, REQUIRES_ACTION ->
          pay(ledger, intent, params);
      case REQUIRES_CAPTURE, SUCCEEDED, CANCELED ->
          Decision.refuse(unexpectedState(intent, "confirmed"));
    };
  }

  private static Decision pay(LedgerState ledger, PaymentIntent intent, FormParams params) {
    // Stripe removes the payment method from an intent that was declined.
    var previous = intent.lastError() == null ? intent.methodId() : null;
    var methodId = params.find("payment_method").orElse(previous);
    if (methodId == null) {
      throw StripeApiError.state(
              "payment_intent_unexpected_state",
              "You cannot confirm this PaymentIntent because it's missing a payment method.")
          .toException();
    }
    boolean samePayment =
        intent.status() == PaymentIntentStatus.REQUIRES_ACTION
            && methodId.equals(intent.methodId());
    var method =
        samePayment
            ? requireMethod(ledger, 400, methodId)
            : requireUsableMethod(ledger, methodId, intent.customerId());
    var confirmed = intent.with(methodId, params.find("return_url").orElse(intent.returnUrl()));
    var decision = pay(confirmed, method.outcome(), params.isTrue("error_on_requires_action"));
    // A payment method without a customer can be used once.
    return method.customerId() == null
        ? new Decision(List.of(decision.objects().getFirst(), method.detached()), decision.error())
        : decision;
  }

  private static Decision pay(
      PaymentIntent intent, TestCards.CardOutcome outcome, boolean errorOnAction) {
    if (!outcome.requiresAuthentication()) {
      return outcome
          .declineError()
          .map(error -> declined(intent, error))
          .orElse(Decision.accept(intent.authorized()));
    }
    return errorOnAction
        ? declined(intent, StripeApiError.authenticationRequired())
        : Decision.accept(intent.requiresAction());
  }

  private static Decision declined(PaymentIntent intent, StripeApiError error) {
    return new Decision(List.of(intent.failed(error)), error);
  }

  /** The buyer approved or failed the authentication on {@link ThreeDSecurePage}. */
  Decision authenticate(LedgerState ledger, String id, boolean approved) {
    var intent = requireIntent(ledger, id);
    var methodId = intent.methodId();
    if (intent.status() != PaymentIntentStatus.REQUIRES_ACTION || methodId == null) {
      return Decision.refuse(unexpectedState(intent, "authenticated"));
    }
    if (!approved) {
      return Decision.accept(intent.failed(StripeApiError.authenticationFailed()));
    }
    return requireMethod(ledger, 400, methodId)
        .outcome()
        .declineError()
        .map(error -> Decision.accept(intent.failed(error)))
        .orElseGet(() -> Decision.accept(intent.authorized()));
  }

  /** {@code POST /v1/payment_intents/{id}/capture}; the rest of the amount is released. */
  Decision capture(LedgerState ledger, String id, FormParams params) {
    var intent = requireIntent(ledger, id);
    if (intent.status() != PaymentIntentStatus.REQUIRES_CAPTURE) {
      return Decision.refuse(unexpectedState(intent, "captured"));
    }
    long amount =
        params.find("amount_to_capture").isPresent()
            ? requireAmount(params, "amount_to_capture", intent.currency())
            : intent.amountMinor();
    return amount <= intent.amountMinor()
        ? Decision.accept(intent.captured(amount))
        : Decision.refuse(
            StripeApiError.state(
                "amount_too_large",
                "The amount to capture is greater than the amount authorized."));
  }

  /** {@code POST /v1/payment_intents/{id}/cancel}. */
  Decision cancel(LedgerState ledger, String id) {
    var intent = requireIntent(ledger, id);
    return switch (intent.status()) {
      case REQUIRES_CAPTURE, REQUIRES_PAYMENT_METHOD, REQUIRES_CONFIRMATION, REQUIRES_ACTION ->
          Decision.accept(intent.canceled());
      case SUCCEEDED, CANCELED -> Decision.refuse(unexpectedState(intent, "canceled"));
    };
  }

  /** {@code POST /v1/refunds}; without an amount, refunds the remaining amount. */
  Decision refund(LedgerState ledger, FormParams params, long nowMs) {
    requireCapacity(ledger);
    var id = intentIdOfRefund(params);
    var metadata = params.metadata();
    var intent =
        ledger
            .intent(id)
            .orElseThrow(
                () ->
                    StripeApiError.missing(400, "payment_intent", id, "payment_intent")
                        .toException());
    if (intent.status() != PaymentIntentStatus.SUCCEEDED) {
      return Decision.refuse(unexpectedState(intent, "refunded"));
    }
    long refundable = intent.capturedMinor() - intent.refundedMinor();
    long amount =
        params.find("amount").isPresent()
            ? requireAmount(params, "amount", intent.currency())
            : refundable;
    if (refundable == 0) {
      return Decision.refuse(
          StripeApiError.state(
              "charge_already_refunded", "The payment has already been refunded."));
    }
    if (amount > refundable) {
      return Decision.refuse(
          StripeApiError.state(
              "amount_too_large", "The refund is greater than the unrefunded amount."));
    }
    var refund =
        new Refund(newId.apply("re_"), nowMs, id, amount, intent.currency(), metadata, false);
    return Decision.accept(refund, intent.refunded(amount));
  }

  /** The buyer's bank returns the latest refund of a payment. */
  Decision failRefund(LedgerState ledger, FormParams params) {
    var id = intentIdOfRefund(params);
    var refund =
        ledger
            .refundsOf(id)
            .filter(each -> !each.failed())
            .findFirst()
            .orElseThrow(
                () -> StripeApiError.missing(400, "refund", id, "payment_intent").toException())
            .returned();
    return Decision.accept(refund, requireIntent(ledger, id).refunded(-refund.amountMinor()));
  }

  /** An amount in Stripe's units, which are not always those of ISO 4217. */
  private static long requireAmount(FormParams params, String name, String currency) {
    var rules =
        StripeCurrency.of(currency)
            .orElseThrow(
                () -> StripeApiError.parameter("currency", "Invalid currency.").toException());
    long amount = params.requireNumber(name, 1, MAX_AMOUNT);
    if (amount % rules.step() != 0) {
      throw StripeApiError.parameter(
              name, "Must be a multiple of " + rules.step() + " in this currency.")
          .toException();
    }
    return amount;
  }

  /** A refund names its payment intent or its charge. */
  static String intentIdOfRefund(FormParams params) {
    return params
        .find("charge")
        .filter(charge -> charge.startsWith("ch_"))
        .map(charge -> "pi_" + charge.substring("ch_".length()))
        .orElseGet(() -> params.require("payment_intent"));
  }

  private static void requireCapacity(LedgerState ledger) {
    if (ledger.size() >= MAX_OBJECTS) {
      throw StripeApiError.api(
              507,
              "ledger_full",
              "The ledger holds " + MAX_OBJECTS + " objects: start with a new data directory.")
          .toException();
    }
  }

  private static PaymentIntent requireIntent(LedgerState ledger, String id) {
    return ledger
        .intent(id)
        .orElseThrow(
            () -> StripeApiError.missing(404, "payment_intent", id, "intent").toException());
  }

  /**
   * @param status 404 if the id is in the path, 400 if it is a parameter
   */
  private static StoredPaymentMethod requireMethod(LedgerState ledger, int status, String id) {
    return ledger
        .method(id)
        .orElseThrow(
            () ->
                StripeApiError.missing(status, "PaymentMethod", id, "payment_method")
                    .toException());
  }

  /** A payment method with which this customer may start a payment. */
  private static StoredPaymentMethod requireUsableMethod(
      LedgerState ledger, String id, @Nullable String customerId) {
    var method = requireMethod(ledger, 400, id);
    if (method.used()) {
      throw StripeApiError.methodAlreadyUsed().toException();
    }
    if (method.customerId() != null && !method.customerId().equals(customerId)) {
      throw StripeApiError.parameter(
              "customer",
              "The PaymentMethod "
                  + id
                  + " belongs to a Customer. Include the Customer in the `customer` parameter.")
          .toException();
    }
    return method;
  }

  private static StripeApiError unexpectedState(PaymentIntent intent, String action) {
    return StripeApiError.state(
        "payment_intent_unexpected_state",
        "This PaymentIntent could not be "
            + action
            + " because it has a status of "
            + intent.status().wireName()
            + ".");
  }
}
