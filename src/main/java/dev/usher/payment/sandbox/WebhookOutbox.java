package dev.usher.payment.sandbox;

import static java.util.Objects.requireNonNull;

import dev.usher.payment.sandbox.LedgerObject.Dispute;
import dev.usher.payment.sandbox.LedgerObject.EventDelivered;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntent;
import dev.usher.payment.sandbox.LedgerObject.Refund;
import dev.usher.payment.sandbox.LedgerObject.WebhookEvent;
import dev.usher.payment.sandbox.PostRequestHandler.Decision;
import dev.usher.payment.sandbox.SandboxSettings.WebhookEndpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Events that were not delivered yet: at most {@value #MAX_PENDING_EVENTS} for each endpoint, then
 * the oldest is dropped. Not thread-safe.
 */
final class WebhookOutbox {
  static final int MAX_PENDING_EVENTS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(WebhookOutbox.class);

  private final List<WebhookEndpoint> endpoints;

  /**
   * The pending events, by endpoint address and event id. The events of an endpoint are in order,
   * oldest first.
   */
  private final SortedMap<String, Map<String, WebhookEvent>> pending = new TreeMap<>();

  WebhookOutbox(List<WebhookEndpoint> endpoints) {
    this.endpoints = endpoints;
    endpoints.forEach(endpoint -> pending.put(endpoint.address(), new LinkedHashMap<>()));
  }

  boolean hasSubscriber(String eventType, boolean paysFirst) {
    return endpoints.stream().anyMatch(endpoint -> endpoint.isSubscribedTo(eventType, paysFirst));
  }

  void put(WebhookEvent event) {
    for (var endpoint : endpoints) {
      if (endpoint.isSubscribedTo(event.type(), event.intent().paysFirst())) {
        put(event, endpoint.address());
      }
    }
  }

  private void put(WebhookEvent event, String endpoint) {
    var events = requireNonNull(pending.get(endpoint), endpoint);
    events.put(event.id(), event);
    if (events.size() > MAX_PENDING_EVENTS) {
      var oldest = events.keySet().iterator();
      LOG.warn("event=dropped id={} endpoint={} reason=too-many-pending", oldest.next(), endpoint);
      oldest.remove();
    }
  }

  void delivered(EventDelivered delivery) {
    var events = pending.get(delivery.endpoint());
    if (events != null) {
      events.remove(delivery.id());
    }
  }

  /** The oldest events of each endpoint, at most {@code limit}. */
  Map<String, List<WebhookEvent>> pending(int limit) {
    return pending.entrySet().stream()
        .collect(
            Collectors.toUnmodifiableMap(
                Map.Entry::getKey,
                entry -> entry.getValue().values().stream().limit(limit).toList()));
  }

  /** The ledger objects from which this outbox can be restored. */
  Stream<LedgerObject> objects() {
    var events = new LinkedHashMap<String, WebhookEvent>();
    pending.values().forEach(events::putAll);
    return events.values().stream()
        .flatMap(event -> Stream.concat(Stream.of(event), delivered(event.id())));
  }

  private Stream<EventDelivered> delivered(String eventId) {
    return pending.entrySet().stream()
        .filter(entry -> !entry.getValue().containsKey(eventId))
        .map(entry -> new EventDelivered(eventId, entry.getKey()));
  }

  /**
   * Adds the webhook events of a decision to the same ledger entry, so that the change and its
   * events become durable together.
   */
  static final class WebhookEvents {
    private final Function<String, String> newId;

    WebhookEvents(Function<String, String> newId) {
      this.newId = newId;
    }

    Decision addEvents(Decision decision, LedgerState state, long nowMs) {
      var objects = new ArrayList<>(decision.objects());
      var changed =
          decision.objects().stream()
              .filter(PaymentIntent.class::isInstance)
              .map(PaymentIntent.class::cast)
              .findFirst();
      for (var object : decision.objects()) {
        for (var type : types(object, decision, state)) {
          if (state
              .outbox()
              .hasSubscriber(type, changed.filter(PaymentIntent::paysFirst).isPresent())) {
            var dispute = object instanceof Dispute each ? each : null;
            var refund = object instanceof Refund each && type.startsWith("refund.") ? each : null;
            objects.add(
                new WebhookEvent(
                    newId.apply("evt_"),
                    nowMs,
                    type,
                    changed.orElseGet(() -> intentOf(dispute, state)),
                    refund,
                    dispute));
          }
        }
      }
      return new Decision(List.copyOf(objects), decision.error());
    }

    private static PaymentIntent intentOf(@Nullable Dispute dispute, LedgerState state) {
      return state.intent(requireNonNull(dispute).intentId()).orElseThrow();
    }

    private static List<String> types(LedgerObject object, Decision decision, LedgerState state) {
      if (object instanceof Refund refund) {
        if (state.refund(refund.id()).isEmpty()) {
          return List.of("charge.refunded", "refund.created");
        }
        return refund.failed()
            ? List.of("refund.failed", "refund.updated")
            : List.of("refund.updated");
      }
      if (object instanceof Dispute dispute) {
        if (state.dispute(dispute.id()).isEmpty()) {
          return List.of("charge.dispute.created");
        }
        return List.of(
            dispute.status().isClosed() ? "charge.dispute.closed" : "charge.dispute.updated");
      }
      // A payment that follows its refund or dispute has not changed its status.
      return object instanceof PaymentIntent intent && intent.equals(decision.objects().getFirst())
          ? types(intent, state.intent(intent.id()))
          : List.of();
    }

    private static List<String> types(PaymentIntent intent, Optional<PaymentIntent> before) {
      var types = new ArrayList<String>();
      if (before.isEmpty()) {
        types.add("payment_intent.created");
      }
      switch (intent.status()) {
        case REQUIRES_ACTION -> types.add("payment_intent.requires_action");
        case REQUIRES_CAPTURE -> types.add("payment_intent.amount_capturable_updated");
        case PROCESSING -> types.add("payment_intent.processing");
        case SUCCEEDED -> types.add("payment_intent.succeeded");
        case CANCELED -> types.add("payment_intent.canceled");
        case REQUIRES_PAYMENT_METHOD -> {
          if (intent.lastError() != null) {
            types.add("payment_intent.payment_failed");
          }
        }
        case REQUIRES_CONFIRMATION -> {
          // No payment was attempted yet.
        }
      }
      return types;
    }
  }
}
