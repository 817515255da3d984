package dev.usher.payment.sandbox;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A request to the sandbox, independent of the HTTP server.
 *
 * @param form the body of a POST, the query string of a GET
 * @param key the Idempotency-Key
 * @param version the Stripe-Version
 */
record Request(
    String method,
    String path,
    String form,
    String authorization,
    Optional<String> key,
    Optional<String> version) {
  static final String INTENTS = "/v1/payment_intents";
  static final String METHODS = "/v1/payment_methods";
  static final String CUSTOMERS = "/v1/customers";
  static final String REFUNDS = "/v1/refunds";
  static final String DISPUTES = "/v1/disputes";

  /** A path such as {@code /v1/payment_intents/pi_1/capture}. */
  private static final Pattern OBJECT_ACTION =
      Pattern.compile("^(/v1/\\w+)/(?!search$)([^/]*)(/\\w+|)$");

  boolean isGet() {
    return method.equals("GET");
  }

  /** The path with {@code ID} in place of an object's id. */
  String pattern() {
    return OBJECT_ACTION.matcher(path).replaceFirst("$1/ID$3");
  }

  /** The id in the path; empty if there is none. */
  String id() {
    var action = OBJECT_ACTION.matcher(path);
    return action.matches() ? action.group(2) : "";
  }

  boolean isPost() {
    return method.equals("POST");
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
