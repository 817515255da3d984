package dev.usher.payment.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.house.world.EventLoop;
import dev.usher.house.world.HouseNode;
import dev.usher.house.world.SimulatedProcess;
import dev.usher.payment.sandbox.FaultInjector.SandboxOperation;
import dev.usher.payment.sandbox.SandboxLedger.LedgerEntry;
import dev.usher.payment.stripe.StripeTransport;
import dev.usher.payment.stripe.StripeWebhookHandler.StripeSignature;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The payment sandbox as a process of a simulation: its own API, faults and ledger, without sockets
 * or files. Its events go to any node, at any pace, and some get lost.
 */
public final class SimulatedSandbox {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Duration MAX_EVENT_DELAY = Duration.ofSeconds(2);
  private static final int LOST_EVENTS_PERCENT = 10;
  private static final int REPEATED_EVENTS_PERCENT = 10;

  private final SimulatedProcess process;
  private final EventLoop loop;
  private final SandboxSettings settings;
  private final Supplier<List<HouseNode>> nodes;
  private final FaultInjector.ActiveFaults faults = new FaultInjector.ActiveFaults();
  private final SandboxLedger ledger;
  private final StripeJsonWriter json;
  private final SandboxApi api;
  private final List<Arrival> arrivals = new ArrayList<>();
  private final Set<String> breaches = new HashSet<>();
  private Predicate<String> isSubscribed = type -> true;
  private long resetsUntilMs;
  private long refundFailedAtMs;

  /** A request of a node. Its endpoint is such as {@code GET /v1/payment_intents/ID}. */
  public record Arrival(long timeMs, String endpoint) {}

  public SimulatedSandbox(
      SimulatedProcess process,
      String secretKey,
      String webhookSecret,
      Supplier<List<HouseNode>> nodes) {
    this.process = process;
    this.loop = process.loop();
    this.nodes = nodes;
    var endpoints =
        List.of(new SandboxSettings.WebhookEndpoint(URI.create("http://cluster"), webhookSecret));
    this.settings =
        new SandboxSettings("provider", 0, Path.of(""), secretKey, endpoints, List.of());
    this.ledger =
        new SandboxLedger(new LedgerState(endpoints), new EventSender(), process::millis, process);
    this.json = new StripeJsonWriter(id -> ThreeDSecurePage.PATH + id, ledger);
    this.api =
        new SandboxApi(
            ledger,
            prefix -> PaymentSandbox.newId(prefix, process.random()),
            new FaultInjector(faults, this::delay, process::millis),
            new GetRequestHandler(ledger, json, faults, process::millis),
            json,
            settings);
  }

  private CompletionStage<Boolean> delay(Duration time) {
    return process.timer(time).thenApplyAsync(fired -> true, process.virtualThreads());
  }

  /** A node's connection to it. */
  public StripeTransport transportFrom(SimulatedProcess node, Duration timeout) {
    return request -> {
      var target = request.target().split("\\?", 2);
      var sent =
          new Request(
              request.method(),
              target[0],
              target.length == 2 ? target[1] : request.form(),
              request.headers().getOrDefault("Authorization", ""),
              Optional.ofNullable(request.headers().get("Idempotency-Key")),
              Optional.ofNullable(request.headers().get("Stripe-Version")));
      var operation = SandboxOperation.of(sent.method(), sent.path()).orElseThrow();
      var answer =
          node.request(process, "the provider's " + operation.label(), () -> serve(node, sent));
      var response =
          node.orElseAfter(answer.thenApply(Optional::of), timeout, Optional.<Response>empty())
              .join()
              .orElseThrow(InterruptedIOException::new);
      if (loop.millis() < resetsUntilMs && loop.chance(50)) {
        loop.story().count("fault: provider resets a connection");
        throw new IOException("connection reset");
      }
      return new StripeTransport.Response(
          response.status(),
          response.body(),
          "",
          response.headers().containsKey("Idempotent-Replayed"));
    };
  }

  private Response serve(SimulatedProcess node, Request request) {
    arrivals.add(
        new Arrival(
            loop.millis(),
            request.method() + " " + request.path().replaceFirst("/(pi|pm|cus)_\\w+", "/ID")));
    var before = faults.all();
    var used = process.timer(Duration.ZERO).thenRun(() -> countUsed(before));
    var response = handle(request);
    used.join();
    breaches.addAll(StripeContract.checkRequest(request.method(), request.path(), request.form()));
    breaches.addAll(StripeContract.checkJson(response.body()));
    if (request.key().isPresent()
        && request.path().equals("/v1/refunds")
        && response.status() >= 400) {
      refundFailedAtMs = loop.millis();
    }
    if (request.isPost()) {
      loop.story()
          .tell(
              node.name(),
              () ->
                  "sends the provider "
                      + request
                      + " "
                      + request.key().orElse("")
                      + ": "
                      + response.status());
    }
    return response;
  }

  /** Where the nodes' requests, its answers or its events have differed from Stripe's API. */
  public Set<String> breachesOfContract() {
    return Set.copyOf(breaches);
  }

  private void countUsed(List<FaultInjector.ActiveFaults.ActiveFault> before) {
    var after = faults.all();
    before.stream()
        .filter(fault -> !after.contains(fault))
        .forEach(fault -> loop.story().count("fault: provider " + fault.fault().label()));
  }

  private Response handle(Request request) {
    try {
      return api.handle(request);
    } catch (StripeApiError.ApiException e) {
      return Response.of(e.error());
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts a simulated thread", e);
    }
  }

  /**
   * What a person does at the provider: in its card form, its Dashboard or a bank's page. It meets
   * the active faults too. Blocks.
   *
   * @return empty unless it succeeds
   */
  public Optional<JsonNode> call(String method, String path, String form) {
    var response =
        handle(
            new Request(
                method,
                path,
                form,
                "Bearer " + settings.secretKey(),
                Optional.empty(),
                Optional.empty()));
    try {
      return response.status() >= 400
          ? Optional.empty()
          : Optional.of(
              MAPPER.readTree(response.format() == Response.Format.JSON ? response.body() : "{}"));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** All objects of a list such as {@code /v1/refunds}, while no fault is active. */
  public List<JsonNode> list(String path) {
    var all = new ArrayList<JsonNode>();
    JsonNode page;
    do {
      var after = all.isEmpty() ? "" : "&starting_after=" + all.getLast().path("id").asText();
      page = call("GET", path, "limit=100" + after).orElseThrow();
      page.path("data").forEach(all::add);
    } while (page.path("has_more").asBoolean());
    return all;
  }

  public List<Arrival> arrivals() {
    return List.copyOf(arrivals);
  }

  public void sendOnlyEvents(Predicate<String> ofType) {
    isSubscribed = ofType;
  }

  /** Whether it has answered a refund with an error in the last minute. */
  public boolean repeatsAFailedRefund() {
    return loop.millis() - refundFailedAtMs < Duration.ofMinutes(1).toMillis();
  }

  /** For this time, half of the responses to nodes are lost with their connection. */
  public void resetConnections(Duration time) {
    resetsUntilMs = loop.millis() + time.toMillis();
  }

  /** Stores nothing, since the provider never crashes. Sends the events that it is given. */
  private final class EventSender implements SandboxLedger.LedgerStorage {
    @Override
    public void append(List<LedgerEntry> batch) {
      for (var entry : batch) {
        for (var object : entry.objects()) {
          if (object instanceof LedgerObject.WebhookEvent event
              && isSubscribed.test(event.type())) {
            send(event);
          }
        }
      }
    }

    private void send(LedgerObject.WebhookEvent event) {
      if (loop.chance(LOST_EVENTS_PERCENT)) {
        loop.story().count("fault: provider loses an event");
        return;
      }
      var unused = delay(loop.between(Duration.ZERO, MAX_EVENT_DELAY)).thenRun(() -> post(event));
    }

    private void post(LedgerObject.WebhookEvent event) {
      var body = json.write(event, false).toString();
      breaches.addAll(StripeContract.checkJson(body));
      var signature =
          StripeSignature.sign(
              settings.webhooks().getFirst().secret(), process.millis() / 1000, body);
      var node = loop.anyOf(nodes.get());
      if (node.isListening()) {
        node.process()
            .receive(() -> node.providerEvents().receive(signature, body.getBytes(UTF_8)));
      }
      if (!node.isListening() || loop.chance(REPEATED_EVENTS_PERCENT)) {
        send(event);
      }
    }

    @Override
    public boolean isDueForCompaction() {
      return false;
    }

    @Override
    public void replace(Stream<LedgerEntry> entries) {
      throw new UnsupportedOperationException("it is never due");
    }

    @Override
    public void close() {}
  }
}
