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
  /** Longer bodies are refused. */
  int MAX_BODY_BYTES = 256 << 10;

  /** Called from any thread; must not block. */
  @FunctionalInterface
  interface PaymentListener {
    /**
     * A booking's payment may have changed. May be called more than once or never, so it can speed
     * up a query but must not replace it.
     */
    void paymentChanged(String bookingId);

    /** A payment's refunds or disputes may have changed. Called under the same conditions. */
    default void paymentReversed(String paymentId) {}

    /** A way that pays first may have taken the money. Called under the same conditions. */
    default void paidFirst(String bookingName, String paymentId) {}

    /** Whether other events are of interest now; otherwise it is not even read. */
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
