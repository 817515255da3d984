package dev.usher.payment.stripe;

import dev.usher.environment.Environment;
import dev.usher.payment.RequestBudget;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.Inconclusive;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.JsonResponse;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * What is done at Stripe before a node runs: trying the keys, and adding the webhook endpoint. Its
 * calls block, and fail with a message for the operator that has no key.
 */
public final class StripeAccount implements AutoCloseable {
  /** The events that nodes use. */
  static final List<String> EVENTS =
      List.of(
          "payment_intent.amount_capturable_updated",
          "payment_intent.payment_failed",
          "payment_intent.canceled",
          "payment_intent.succeeded",
          "refund.created",
          "refund.updated",
          "refund.failed",
          "charge.dispute.created",
          "charge.dispute.updated",
          "charge.dispute.closed",
          "charge.dispute.funds_reinstated");

  private static final String ENDPOINTS = "/v1/webhook_endpoints";

  /**
   * A new webhook endpoint with its secret, which Stripe tells only when it creates the endpoint.
   */
  public record Endpoint(String id, String secret) {
    @Override
    public String toString() {
      return id;
    }
  }

  private final StripeProvider.StripeSettings settings;
  private final StripeHttpClient http;

  public StripeAccount(URI baseUrl, String secretKey) {
    this(StripeProvider.StripeSettings.of(baseUrl, secretKey, "usher", baseUrl));
  }

  private StripeAccount(StripeProvider.StripeSettings settings) {
    this(settings, new HttpStripeTransport(settings.baseUrl(), settings.requestTimeout()));
  }

  StripeAccount(StripeProvider.StripeSettings settings, StripeTransport transport) {
    this.settings = settings;
    this.http =
        new StripeHttpClient(
            settings,
            Environment.system(),
            new CompositeMeterRegistry(),
            RequestBudget.unlimited(),
            transport);
  }

  /**
   * Whether the provider is Stripe itself. It is false for the sandbox, which needs no publishable
   * key.
   */
  public boolean isStripe() {
    return String.valueOf(settings.baseUrl().getHost()).endsWith("stripe.com");
  }

  public void trySecretKey() throws IOException {
    if (isStripe() && StripeMode.ofSecretKey(settings.secretKey()).isEmpty()) {
      throw new IOException(
          "the secret key begins with sk_ or rk_; Stripe's Dashboard shows it under API keys");
    }
    require(await(http.get(StripeQueries.INTENTS, Map.of("limit", "1"))));
  }

  /**
   * Checks that Stripe accepts the publishable key. Only a payment shows whether it belongs to the
   * secret key's account; see {@link StripeSetupCheck}.
   */
  public void tryPublishableKey(String key) throws IOException {
    var prefix =
        StripeMode.ofSecretKey(settings.secretKey()).orElse(StripeMode.TEST).publishablePrefix();
    if (!key.startsWith(prefix) || !key.matches("\\w+")) {
      throw new IOException("with this secret key, the publishable key begins with " + prefix);
    }
    var read =
        http.getWithKey(
            StripeQueries.INTENTS + "/pi_0", Map.of("client_secret", "pi_0_secret_0"), key);
    if (await(read).status() == 401) {
      throw new IOException("the publishable key is refused");
    }
  }

  public Endpoint createEndpoint(String url) throws IOException {
    var params = endpoint(url);
    params.put("api_version", StripeHttpClient.API_VERSION);
    params.put("description", "Usher");
    var created = require(await(http.post(ENDPOINTS, params, UUID.randomUUID().toString()))).body();
    return new Endpoint(created.path("id").asText(), created.path("secret").asText());
  }

  /** Returns false if this account has no such endpoint in this mode. */
  public boolean updateEndpoint(String id, String url) throws IOException {
    var params = endpoint(url);
    params.put("disabled", "false");
    var response = await(http.post(ENDPOINTS + "/" + StripeHttpClient.encode(id), params));
    return response.status() != 404 && require(response).isSuccess();
  }

  private static Map<String, String> endpoint(String url) {
    var params = new LinkedHashMap<String, String>();
    params.put("url", url);
    for (int i = 0; i < EVENTS.size(); i++) {
      params.put("enabled_events[" + i + "]", EVENTS.get(i));
    }
    return params;
  }

  private static JsonResponse await(CompletableFuture<HttpResult> request) throws IOException {
    return switch (request.join()) {
      case JsonResponse response -> response;
      case Inconclusive failure -> throw new IOException(failure.message());
    };
  }

  private static JsonResponse require(JsonResponse response) throws IOException {
    if (!response.isSuccess()) {
      throw new IOException(
          response.isKeyRefused()
              ? "the secret key is refused, or lacks a permission"
              : response.toRejected().message());
    }
    return response;
  }

  @Override
  public void close() {
    http.close();
  }
}
