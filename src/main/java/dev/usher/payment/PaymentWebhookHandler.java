package dev.usher.payment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Receives the provider's webhook events. An event may be late, duplicated, reordered or lost
 * (crash matrix, row 13), so it only prompts a query for the payment's current state. Safe for any
 * thread.
 */
@FunctionalInterface
public interface PaymentWebhookHandler {
  /** The largest body of an event. Longer bodies are refused. */
  int MAX_BODY_BYTES = 256 << 10;

  /** Called from any thread; must not block. */
  @FunctionalInterface
  interface PaymentListener {
    /**
     * A booking's payment may have changed. May be called more than once or never, so it can speed
     * up a query but must not replace it.
     */
    void paymentChanged(String bookingId);

    /**
     * A payment's refunds or disputes may have changed. It may be called more than once or never.
     */
    default void paymentReversed(String paymentId) {}

    /** A way that pays first may have taken the money. It may be called more than once or never. */
    default void paidFirst(String bookingName, String paymentId) {}

    /**
     * Whether a saga may be waiting for a payment's event. If not, events other than reversals and
     * payments that pay first are not even parsed.
     */
    default CompletionStage<Boolean> isWaiting() {
      return CompletableFuture.completedFuture(true);
    }
  }

  /**
   * Verifies an event and notifies the listener.
   *
   * @param signature the signature header; empty if there is none
   * @return false when the signature is missing, wrong or too old; the event was ignored
   */
  boolean receive(String signature, byte[] body);

  /** Refuses every event: for a node that has no webhook secret to verify them with. */
  static PaymentWebhookHandler disabled() {
    return (signature, body) -> false;
  }
}
