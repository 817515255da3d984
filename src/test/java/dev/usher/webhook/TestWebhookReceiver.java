package dev.usher.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.usher.TestRandom;
import dev.usher.api.webhook.v1.CreateWebhookEndpointRequest;
import dev.usher.api.webhook.v1.WebhookEndpoint;
import dev.usher.api.webhook.v1.WebhookServiceGrpc;
import dev.usher.cli.client.UsherClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/**
 * A house's system on loopback. It checks each message with the verifier of the Standard Webhooks
 * project, and answers 401 to one that fails. Nodes need {@link #SETTING}.
 */
public final class TestWebhookReceiver implements AutoCloseable {
  public static final String SETTING = "usher.webhooks.private-networks = [\"127.0.0.1\"]";

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A request, and the status that it gets. */
  public record Delivery(HttpHeaders headers, String body, JsonNode json, int status) {
    public String id() {
      return headers.firstValue("webhook-id").orElseThrow();
    }

    public String type() {
      return json.get("type").asText();
    }

    /** Of the booking or event. */
    public String name() {
      return json.at("/data/name").asText();
    }

    public long number() {
      return json.at("/data/number").asLong();
    }

    public boolean isSignedWith(String secret) {
      try {
        new Webhook(secret).verify(body, headers.map());
        return true;
      } catch (WebhookVerificationException | EmptyWebhookSecretException e) {
        return false;
      }
    }
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private final List<Delivery> requests = new ArrayList<>();
  private String secret = "";
  private String endpointName = "";
  private int status = 204;
  private CompletableFuture<Void> mayAnswer = CompletableFuture.completedFuture(null);

  public TestWebhookReceiver() {
    this(Optional.empty());
  }

  /** With a context, it speaks HTTPS. */
  TestWebhookReceiver(Optional<SSLContext> tls) {
    try {
      server = tls.isPresent() ? https(tls.get()) : HttpServer.create();
      server.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::receive);
    server.setExecutor(threads);
    server.start();
  }

  private static HttpsServer https(SSLContext tls) throws IOException {
    var server = HttpsServer.create();
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    return server;
  }

  public String uri() {
    var scheme = server instanceof HttpsServer ? "https" : "http";
    return scheme + "://127.0.0.1:" + server.getAddress().getPort() + "/usher";
  }

  /**
   * Creates an endpoint for this receiver. On a shared cluster, delete it before closing.
   *
   * @param types none for all
   */
  public synchronized WebhookEndpoint subscribe(UsherClient operator, String... types) {
    var request = CreateWebhookEndpointRequest.newBuilder().setRequestId(TestRandom.id());
    request.getWebhookEndpointBuilder().setUri(uri()).addAllTypes(List.of(types));
    var endpoint =
        operator.call(WebhookServiceGrpc.getCreateWebhookEndpointMethod(), request.build());
    secret = endpoint.getSecret();
    endpointName = endpoint.getName();
    return endpoint;
  }

  public synchronized String endpointName() {
    return endpointName;
  }

  public synchronized void verifyWith(String newSecret) {
    secret = newSecret;
  }

  /** A redirect leads to this receiver. */
  public synchronized void answerWith(int newStatus) {
    status = newStatus;
  }

  /** Takes requests, but answers none until {@link #answerAgain}. */
  public synchronized void stopAnswering() {
    mayAnswer = new CompletableFuture<>();
  }

  public synchronized void answerAgain() {
    mayAnswer.complete(null);
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      var headers = HttpHeaders.of(exchange.getRequestHeaders(), (name, value) -> true);
      Delivery delivery;
      CompletableFuture<Void> permission;
      synchronized (this) {
        delivery = new Delivery(headers, body, JSON.readTree(body), status);
        if (!delivery.isSignedWith(secret)) {
          delivery = new Delivery(headers, body, delivery.json(), 401);
        }
        requests.add(delivery);
        permission = mayAnswer;
        notifyAll();
      }
      permission.join();
      exchange.getResponseHeaders().add("Location", uri() + "/moved");
      exchange.sendResponseHeaders(delivery.status(), -1);
    }
  }

  /** Every request so far, also the repeated and the refused. */
  public synchronized List<Delivery> requests() {
    return List.copyOf(requests);
  }

  /** What a receiver acts on: the first accepted request of each id, in their order. */
  public synchronized List<Delivery> messages() {
    var ids = new HashSet<String>();
    return requests.stream().filter(each -> each.status() < 300 && ids.add(each.id())).toList();
  }

  /** Waits for such a request, and returns the first. */
  public synchronized Delivery await(Predicate<Delivery> wanted) throws InterruptedException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (requests.stream().noneMatch(wanted)) {
      if (end - System.nanoTime() <= 0) {
        throw new AssertionError("no such webhook among " + requests);
      }
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return requests.stream().filter(wanted).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    answerAgain();
    server.stop(0);
    threads.shutdown();
  }
}
