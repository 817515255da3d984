package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.cli.local.ClusterLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The seller's account at the payment sandbox, read and changed without Usher. */
public record ProviderAccount(ClusterLayout layout) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** The payments of a user that took money. */
  List<JsonNode> charges(String userId) {
    var query = URLEncoder.encode("metadata['user']:'" + userId + "'", StandardCharsets.UTF_8);
    return send(request("/v1/payment_intents/search?limit=100&query=" + query))
        .get("data")
        .valueStream()
        .filter(payment -> payment.get("amount_received").asLong() > 0)
        .toList();
  }

  /** Its id. */
  String newestPayment() {
    return send(request("/v1/payment_intents?limit=1")).at("/data/0/id").textValue();
  }

  /** Returns the id of the new object. */
  String create(String path, String form) {
    return send(post(path, form)).path("id").asText();
  }

  /** For a form whose answer may be a page or a redirection. */
  public void submit(String path, String form) {
    exchange(post(path, form));
  }

  public JsonNode summary() {
    return send(request("/usher/summary"));
  }

  private HttpRequest.Builder post(String path, String form) {
    return request(path)
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(HttpRequest.BodyPublishers.ofString(form));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://" + layout.sandbox().clientAddress() + path))
        .timeout(EndToEndFixture.TIMEOUT)
        .header("Authorization", "Bearer " + layout.paymentKey());
  }

  private static JsonNode send(HttpRequest.Builder request) {
    try {
      return MAPPER.readTree(exchange(request));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String exchange(HttpRequest.Builder request) {
    try {
      var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isLessThan(400);
      return response.body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
