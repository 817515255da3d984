package dev.usher.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Controls a payment sandbox: injects faults (docs/reference/sandbox.md, Faults), refunds and
 * disputes, and reads its ledger. Thread-safe.
 */
public final class SandboxClient implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final String baseUrl;
  private final String key;
  private final HttpClient http;

  /**
   * Totals of all payments in one currency.
   *
   * @param openAuthorizations authorized, neither captured nor voided
   * @param captures number of captured payments
   * @param capturedMinor sum of the captures in the currency's smallest unit
   * @param refunds number of refunds
   * @param refundedMinor sum of the refunds
   */
  public record LedgerTotals(
      int openAuthorizations, int captures, long capturedMinor, int refunds, long refundedMinor) {}

  /**
   * @param baseUrl for example {@code http://127.0.0.1:7500}
   * @param key the sandbox's secret key
   */
  public SandboxClient(String baseUrl, String key) {
    this.baseUrl = baseUrl;
    this.key = key;
    this.http = HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build();
  }

  /** A client for the sandbox of a local cluster. */
  public static SandboxClient of(LocalCluster cluster) {
    return new SandboxClient(
        "http://" + cluster.layout().sandbox().clientAddress(), cluster.layout().paymentKey());
  }

  public HttpResponse<String> listFaults() throws IOException, InterruptedException {
    return send(request("/usher/faults"));
  }

  /** How many requests the fault {@code rate-limit} has answered with 429. */
  public long tooManyRequests() throws IOException, InterruptedException {
    return required(MAPPER.readTree(send(request("/usher/rate-limited")).body()), "/count")
        .asLong();
  }

  /**
   * Turns a fault on.
   *
   * @param options {@code on}, {@code times} and {@code millis}; each has a default
   */
  public HttpResponse<String> enableFault(String name, Map<String, String> options)
      throws IOException, InterruptedException {
    String form =
        options.entrySet().stream()
            .map(option -> "&" + option.getKey() + "=" + encode(option.getValue()))
            .collect(Collectors.joining("", "name=" + encode(name), ""));
    return send(request("/usher/faults").POST(BodyPublishers.ofString(form)));
  }

  /**
   * Refunds a payment as staff do in the provider's dashboard.
   *
   * @param amount in Stripe's units; empty for all that is left
   */
  public HttpResponse<String> refund(String paymentId, Optional<Long> amount)
      throws IOException, InterruptedException {
    return post("/v1/refunds", paymentId, amount.map(units -> "&amount=" + units).orElse(""));
  }

  /**
   * Ends a payment's newest refund.
   *
   * @param status {@code succeeded} or {@code failed}
   */
  public HttpResponse<String> finishRefund(String paymentId, String status)
      throws IOException, InterruptedException {
    return post("/usher/refunds", paymentId, "&status=" + encode(status));
  }

  /**
   * Opens or decides a payment's dispute.
   *
   * @param status {@code open}, {@code won} or {@code lost}
   */
  public HttpResponse<String> dispute(String paymentId, String status)
      throws IOException, InterruptedException {
    return post("/usher/disputes", paymentId, "&status=" + encode(status));
  }

  private HttpResponse<String> post(String path, String paymentId, String more)
      throws IOException, InterruptedException {
    return send(
        request(path).POST(BodyPublishers.ofString("payment_intent=" + encode(paymentId) + more)));
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /**
   * Reads the ledger.
   *
   * @param currency ISO 4217 code
   * @throws LocalCluster.LocalClusterException if the sandbox does not answer
   */
  public LedgerTotals ledgerTotals(String currency) {
    return readTotals(currency, "/usher/summary");
  }

  /** Only the payments for one event, {@code events/…}. */
  public LedgerTotals ledgerTotals(String currency, String event) {
    return readTotals(currency, "/usher/summary?event=" + event);
  }

  private LedgerTotals readTotals(String currency, String path) {
    try {
      JsonNode summary = MAPPER.readTree(send(request(path)).body());
      return new LedgerTotals(
          required(summary, "/open/count").asInt(),
          required(summary, "/captured/count").asInt(),
          required(summary, "/captured/total").path(currency.toLowerCase(Locale.ROOT)).asLong(),
          required(summary, "/refunded/count").asInt(),
          required(summary, "/refunded/total").path(currency.toLowerCase(Locale.ROOT)).asLong());
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException(
          "cannot read the payment sandbox's ledger at " + baseUrl + " (" + e + ")", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LocalCluster.LocalClusterException("interrupted", e);
    }
  }

  private static JsonNode required(JsonNode json, String pointer) throws IOException {
    JsonNode node = json.at(pointer);
    if (node.isMissingNode()) {
      throw new IOException("missing " + pointer + " in " + json);
    }
    return node;
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(baseUrl + path))
        .timeout(REQUEST_TIMEOUT)
        .header("Authorization", "Bearer " + key);
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), BodyHandlers.ofString());
  }

  @Override
  public void close() {
    http.close();
  }
}
