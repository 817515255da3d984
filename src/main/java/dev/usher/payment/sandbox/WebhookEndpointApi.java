package dev.usher.payment.sandbox;

import dev.usher.payment.sandbox.SandboxSettings.WebhookEndpoint;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Stripe's requests that create and update a webhook endpoint. The sandbox sends events only where
 * its settings say, so it accepts the address of such an endpoint and changes nothing.
 */
record WebhookEndpointApi(List<WebhookEndpoint> endpoints) {
  static final String PATH = "/v1/webhook_endpoints";

  Response handle(Request request, FormParams params) {
    StripeRules.requireKnownParameters(request.method() + " " + request.pattern(), params);
    var url = params.require("url");
    if (!request.id().isEmpty()
        && endpoints.stream().noneMatch(each -> id(each).equals(request.id()))) {
      return Response.of(StripeApiError.missing(404, "webhook endpoint", request.id(), "id"));
    }
    var endpoint =
        endpoints.stream()
            .filter(each -> each.urls().stream().map(URI::toString).anyMatch(url::equals))
            .findFirst();
    if (endpoint.isEmpty()) {
      return Response.of(
          StripeApiError.parameter("url", "The address is not in usher.sandbox.webhooks"));
    }
    var json =
        Map.of(
            "id",
            id(endpoint.get()),
            "object",
            "webhook_endpoint",
            "url",
            url,
            "status",
            "enabled",
            "enabled_events",
            params.list("enabled_events"),
            "secret",
            request.id().isEmpty() ? endpoint.get().secret() : "");
    return Response.json(200, StripeJsonWriter.toText(json));
  }

  private String id(WebhookEndpoint endpoint) {
    return "we_" + (endpoints.indexOf(endpoint) + 1);
  }
}
