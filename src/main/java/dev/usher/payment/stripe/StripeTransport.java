package dev.usher.payment.stripe;

import java.io.IOException;
import java.util.Map;

/** Carries requests to the provider: {@link HttpStripeTransport}, or the simulator's network. */
public interface StripeTransport extends AutoCloseable {
  /**
   * @param target the path, with the query of a GET
   * @param form the body of a POST; empty for a GET
   */
  record Request(String method, String target, Map<String, String> headers, String form) {
    boolean isGet() {
      return method.equals("GET");
    }

    /** Returns a text without the secret key and the card. */
    @Override
    public String toString() {
      return method + " " + target;
    }
  }

  /**
   * @param requestId under which Stripe's Dashboard shows the request; empty if there is none
   * @param isReplayed whether it repeats the first response to the idempotency key
   */
  record Response(int status, String body, String requestId, boolean isReplayed) {}

  /**
   * Sends once, and blocks until the response has arrived. Safe for any thread.
   *
   * @throws java.io.InterruptedIOException if there was none in time
   * @throws IllegalStateException if the transport is closed
   */
  Response send(Request request) throws IOException;

  @Override
  default void close() {}
}
