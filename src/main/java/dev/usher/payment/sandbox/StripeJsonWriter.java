package dev.usher.payment.sandbox;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.usher.payment.sandbox.LedgerObject.Customer;
import dev.usher.payment.sandbox.LedgerObject.EventDelivered;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntent;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntentStatus;
import dev.usher.payment.sandbox.LedgerObject.Refund;
import dev.usher.payment.sandbox.LedgerObject.StoredPaymentMethod;
import dev.usher.payment.sandbox.LedgerObject.WebhookEvent;
import dev.usher.payment.sandbox.SandboxLedger.LedgerEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes ledger objects as Stripe's JSON, with the fields that Stripe's Java client and Usher read.
 */
final class StripeJsonWriter {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  static final String API_VERSION = "2026-07-29.dahlia";

  private final Function<String, String> authenticationUrl;

  /**
   * @param authenticationUrl gives the page for 3-D Secure from the payment's id
   */
  StripeJsonWriter(Function<String, String> authenticationUrl) {
    this.authenticationUrl = authenticationUrl;
  }

  static String toText(Object value) {
    try {
      return MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write " + value.getClass() + " as JSON", e);
    }
  }

  ObjectNode responseBody(LedgerEntry entry, FormParams params) {
    var error = entry.error();
    if (error == null) {
      return write(entry.objects().getFirst(), params.expands("latest_charge"));
    }
    var subject = entry.objects().isEmpty() ? null : write(entry.objects().getFirst(), false);
    return error(error, subject);
  }

  static ObjectNode error(StripeApiError error, @Nullable ObjectNode intent) {
    var inner = error(error);
    if (intent != null) {
      inner.set("payment_intent", intent);
    }
    var node = node();
    node.set("error", inner);
    return node;
  }

  private static ObjectNode error(StripeApiError error) {
    var node = node();
    node.put("type", error.type()).put("code", error.code()).put("message", error.message());
    if (error.declineCode() != null) {
      node.put("decline_code", error.declineCode());
    }
    if (error.param() != null) {
      node.put("param", error.param());
    }
    return node;
  }

  ObjectNode write(LedgerObject object, boolean expandCharge) {
    return switch (object) {
      case StoredPaymentMethod method -> method(method);
      case Customer customer -> customer(customer);
      case PaymentIntent intent -> intent(intent, expandCharge);
      case Refund refund -> refund(refund);
      case WebhookEvent event -> event(event);
      case EventDelivered delivery ->
          throw new IllegalStateException("not part of the API: " + delivery);
    };
  }

  private ObjectNode event(WebhookEvent event) {
    var intent = event.intent();
    var node = node();
    node.put("id", event.id()).put("object", "event").put("type", event.type());
    node.put("api_version", API_VERSION).put("created", event.createdMs() / 1000);
    node.put("livemode", false).put("pending_webhooks", 1);
    node.putObject("request").putNull("id").putNull("idempotency_key");
    var failedRefund = event.refund();
    node.putObject("data")
        .set(
            "object",
            failedRefund != null
                ? refund(failedRefund)
                : event.type().startsWith("charge.") ? charge(intent) : intent(intent, false));
    return node;
  }

  /** A page of a list or, if the URL is that of a search, of its result. */
  ObjectNode page(
      String url, List<? extends LedgerObject> objects, boolean hasMore, boolean expandCharge) {
    boolean search = url.endsWith("/search");
    var node = node();
    node.put("object", search ? "search_result" : "list").put("url", url).put("has_more", hasMore);
    if (search) {
      node.put("next_page", hasMore ? objects.getLast().id() : null);
    }
    var data = node.putArray("data");
    objects.forEach(object -> data.add(write(object, expandCharge)));
    return node;
  }

  private static ObjectNode method(StoredPaymentMethod method) {
    var node = node();
    node.put("id", method.id()).put("object", "payment_method").put("type", "card");
    node.put("created", method.createdMs() / 1000).put("livemode", false);
    node.put("customer", method.customerId());
    node.putObject("metadata");
    node.putObject("card")
        .put("brand", method.brand())
        .put("last4", method.last4())
        .put("exp_month", method.expMonth())
        .put("exp_year", method.expYear());
    return node;
  }

  private static ObjectNode customer(Customer customer) {
    var node = node();
    node.put("id", customer.id()).put("object", "customer");
    node.put("created", customer.createdMs() / 1000).put("livemode", false);
    node.set("metadata", metadata(customer.metadata()));
    return node;
  }

  private ObjectNode intent(PaymentIntent intent, boolean expandCharge) {
    var node = node();
    boolean capturable = intent.status() == PaymentIntentStatus.REQUIRES_CAPTURE;
    node.put("id", intent.id()).put("object", "payment_intent").put("amount", intent.amountMinor());
    node.put("amount_capturable", capturable ? intent.amountMinor() : 0);
    node.put("amount_received", intent.capturedMinor());
    node.put("capture_method", intent.automaticCapture() ? "automatic" : "manual")
        .put("confirmation_method", "automatic");
    node.put("created", intent.createdMs() / 1000).put("currency", intent.currency());
    node.put("customer", intent.customerId());
    node.put("livemode", false).put("status", intent.status().wireName());
    node.put("payment_method", intent.lastError() == null ? intent.methodId() : null);
    node.putArray("payment_method_types").add("card");
    node.set("metadata", metadata(intent.metadata()));
    node.set("last_payment_error", intent.lastError() == null ? null : error(intent.lastError()));
    node.put("client_secret", intent.id() + "_secret_sandbox");
    node.put("next_action", (String) null);
    if (intent.status() == PaymentIntentStatus.REQUIRES_ACTION) {
      var redirect = node.putObject("next_action").put("type", "redirect_to_url");
      redirect
          .putObject("redirect_to_url")
          .put("return_url", intent.returnUrl())
          .put("url", authenticationUrl.apply(intent.id()));
    }
    if (!charged(intent)) {
      node.putNull("latest_charge");
    } else if (expandCharge) {
      node.set("latest_charge", charge(intent));
    } else {
      node.put("latest_charge", chargeId(intent.id()));
    }
    return node;
  }

  /** Whether a payment was attempted. */
  private static boolean charged(PaymentIntent intent) {
    return switch (intent.status()) {
      case REQUIRES_CAPTURE, SUCCEEDED -> true;
      case CANCELED -> intent.lastError() == null;
      case REQUIRES_PAYMENT_METHOD, REQUIRES_CONFIRMATION, REQUIRES_ACTION -> false;
    };
  }

  private static ObjectNode charge(PaymentIntent intent) {
    var node = node();
    node.put("id", chargeId(intent.id())).put("object", "charge");
    node.put("amount", intent.amountMinor()).put("amount_captured", intent.capturedMinor());
    node.put("amount_refunded", intent.refundedMinor()).put("currency", intent.currency());
    node.put("captured", intent.capturedMinor() > 0).put("payment_intent", intent.id());
    node.put(
        "refunded", intent.refundedMinor() > 0 && intent.refundedMinor() == intent.capturedMinor());
    return node;
  }

  private static ObjectNode refund(Refund refund) {
    var node = node();
    node.put("id", refund.id()).put("object", "refund").put("amount", refund.amountMinor());
    node.put("created", refund.createdMs() / 1000).put("currency", refund.currency());
    node.put("payment_intent", refund.intentId()).put("charge", chargeId(refund.intentId()));
    node.put("status", refund.failed() ? "failed" : "succeeded");
    node.set("metadata", metadata(refund.metadata()));
    return node;
  }

  private static String chargeId(String intentId) {
    return "ch_" + intentId.substring("pi_".length());
  }

  private static ObjectNode metadata(Map<String, String> metadata) {
    var node = node();
    new TreeMap<>(metadata).forEach(node::put);
    return node;
  }

  private static ObjectNode node() {
    return JsonNodeFactory.instance.objectNode();
  }
}
