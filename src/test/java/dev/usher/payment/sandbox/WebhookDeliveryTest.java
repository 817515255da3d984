package dev.usher.payment.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.exception.SignatureVerificationException;
import com.stripe.exception.StripeException;
import com.stripe.model.Dispute;
import com.stripe.model.Event;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.net.Webhook;
import com.stripe.param.DisputeUpdateParams;
import com.stripe.param.RefundCreateParams;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.usher.cli.local.SandboxClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events as an endpoint receives them, checked by Stripe's Java client. */
class WebhookDeliveryTest {
  private static final String WEBHOOK_SECRET = "whsec_a-secret-of-the-tests";

  private record ReceivedEvent(String signature, String body) {
    Event event(Instant now) throws SignatureVerificationException {
      return Webhook.constructEvent(
          body, signature, WEBHOOK_SECRET, 300, Clock.fixed(now, ZoneOffset.UTC));
    }
  }

  @TempDir Path dir;
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-06-01T12:00:00Z"));
  private final BlockingQueue<ReceivedEvent> received = new LinkedBlockingQueue<>();
  private final Queue<Integer> refusals = new ConcurrentLinkedQueue<>();
  private HttpServer endpoint;
  private PaymentSandbox sandbox;
  private StripeJavaFixture stripeJava;

  @BeforeEach
  void open() throws IOException {
    endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    endpoint.createContext("/hook", this::take);
    endpoint.start();
    start(List.of(url()), Set.of());
  }

  private URI url() {
    return URI.create("http://127.0.0.1:" + endpoint.getAddress().getPort() + "/hook");
  }

  private void start(List<URI> urls, Set<String> events) {
    var webhook = new SandboxSettings.WebhookEndpoint(urls, WEBHOOK_SECRET, events);
    sandbox =
        PaymentSandbox.start(
            new SandboxSettings(
                "127.0.0.1", 0, dir, SandboxFixture.SECRET, List.of(webhook), List.of()),
            now::get);
    stripeJava = new StripeJavaFixture(sandbox);
  }

  @AfterEach
  void close() {
    sandbox.close();
    endpoint.stop(0);
  }

  private void take(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      received.add(
          new ReceivedEvent(exchange.getRequestHeaders().getFirst("Stripe-Signature"), body));
      var refusal = refusals.poll();
      exchange.sendResponseHeaders(refusal == null ? 200 : refusal, -1);
    }
  }

  private ReceivedEvent delivery() throws InterruptedException {
    var delivery = received.poll(30, TimeUnit.SECONDS);
    assertThat(delivery).as("an event within 30 s").isNotNull();
    return delivery;
  }

  private Event event() throws Exception {
    return delivery().event(now.get());
  }

  /** Advances the sandbox's clock, which the backoff depends on. */
  private Event eventWhileTimeGoesOn() throws Exception {
    for (int second = 0; second < 3_600; second++) {
      var delivery = received.poll(20, TimeUnit.MILLISECONDS);
      if (delivery != null) {
        return delivery.event(now.get());
      }
      now.set(now.get().plusSeconds(1));
    }
    throw new AssertionError("no event within an hour of the sandbox's clock");
  }

  private void fault(String name) throws Exception {
    try (var http = java.net.http.HttpClient.newHttpClient()) {
      var request =
          java.net.http.HttpRequest.newBuilder(URI.create(sandbox.baseUrl() + "/usher/faults"))
              .header("Authorization", "Bearer " + SandboxFixture.SECRET)
              .POST(java.net.http.HttpRequest.BodyPublishers.ofString("name=" + name))
              .build();
      var answer = http.send(request, java.net.http.HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).isEqualTo(200);
    }
  }

  private PaymentIntent authorized() throws StripeException {
    return stripeJava.authorized("b1");
  }

  private String captured(String card, String... eventTypes) throws StripeException {
    sandbox.close();
    start(List.of(url()), Set.of(eventTypes));
    var id = stripeJava.pay(card).getId();
    return stripeJava.stripe.v1().paymentIntents().capture(id).getId();
  }

  @Test
  void theTestCardForDisputesIsDisputedAndEvidenceWins() throws Exception {
    var payment =
        captured("pm_card_createDispute", "charge.dispute.created", "charge.dispute.closed");
    var opened = (Dispute) event().getDataObjectDeserializer().getObject().orElseThrow();
    assertThat(opened.getPaymentIntent()).isEqualTo(payment);
    assertThat(opened.getStatus()).isEqualTo("needs_response");

    var evidence = DisputeUpdateParams.Evidence.builder().setUncategorizedText("winning_evidence");
    stripeJava
        .stripe
        .v1()
        .disputes()
        .update(
            opened.getId(), DisputeUpdateParams.builder().setEvidence(evidence.build()).build());

    var closed = (Dispute) event().getDataObjectDeserializer().getObject().orElseThrow();
    assertThat(closed.getStatus()).isEqualTo("won");
  }

  @Test
  void theRefundOfTheTestCardIsPendingUntilItEnds() throws Exception {
    var payment = captured("pm_card_pendingRefund", "refund.updated");
    var refund =
        stripeJava
            .stripe
            .v1()
            .refunds()
            .create(RefundCreateParams.builder().setPaymentIntent(payment).build());
    assertThat(refund.getStatus()).isEqualTo("pending");

    try (var bank = new SandboxClient(sandbox.baseUrl(), SandboxFixture.SECRET)) {
      bank.finishRefund(payment, "succeeded");
    }

    var updated = (Refund) event().getDataObjectDeserializer().getObject().orElseThrow();
    assertThat(updated.getStatus()).isEqualTo("succeeded");
  }

  @Test
  void anEventGoesToOneServerOfItsEndpointThatIsUp() throws Exception {
    sandbox.close();
    var down = URI.create("http://127.0.0.1:1/hook");
    start(List.of(url(), down, url()), Set.of("payment_intent.canceled"));

    for (int i = 0; i < 8; i++) {
      var id = stripeJava.authorized("b" + i).getId();
      stripeJava.stripe.v1().paymentIntents().cancel(id);

      var canceled = (PaymentIntent) event().getDataObjectDeserializer().getObject().orElseThrow();
      assertThat(canceled.getId()).isEqualTo(id);
    }
    assertThat(received).isEmpty();
  }

  @Test
  void changesOfAPaymentAreSentAsSignedEvents() throws Exception {
    var id = authorized().getId();
    var one = event();
    var other = event();
    stripeJava.stripe.v1().paymentIntents().capture(id);
    var succeeded = event();

    // Events of the same change arrive in any order, as from Stripe.
    assertThat(List.of(one.getType(), other.getType()))
        .containsExactlyInAnyOrder(
            "payment_intent.created", "payment_intent.amount_capturable_updated");
    assertThat(succeeded.getType()).isEqualTo("payment_intent.succeeded");
    var sent = (PaymentIntent) succeeded.getDataObjectDeserializer().getObject().orElseThrow();
    assertThat(sent.getId()).isEqualTo(id);
    assertThat(sent.getAmountReceived()).isEqualTo(4_200);
  }

  @Test
  void anEndpointGetsTheEventsThatItSubscribedTo() throws Exception {
    sandbox.close();
    start(List.of(url()), Set.of("payment_intent.succeeded", "payment_intent.canceled"));

    stripeJava.stripe.v1().paymentIntents().capture(authorized().getId());

    assertThat(event().getType()).as("the first").isEqualTo("payment_intent.succeeded");
  }

  @Test
  void stripesClientRefusesAnExpiredOrWrongSignature() throws Exception {
    authorized();
    var delivery = delivery();

    assertThatThrownBy(() -> delivery.event(now.get().plus(Duration.ofSeconds(301))))
        .isInstanceOf(SignatureVerificationException.class);
    assertThatThrownBy(
            () -> new ReceivedEvent(delivery.signature(), delivery.body() + " ").event(now.get()))
        .isInstanceOf(SignatureVerificationException.class);
  }

  @Test
  void anEventIsRepeatedWithTheSameIdAfterAFailure() throws Exception {
    refusals.addAll(List.of(500, 404, 503));
    authorized();
    var ids = new ArrayList<String>();
    for (int i = 0; i < 2 + 3; i++) {
      ids.add(eventWhileTimeGoesOn().getId());
    }

    assertThat(ids.stream().distinct()).hasSize(2);
  }

  @Test
  void undeliveredEventsAreSentAfterARestart() throws Exception {
    refusals.addAll(List.of(500, 500));
    authorized();
    var before = List.of(event().getId(), event().getId());
    sandbox.close();
    start(List.of(url()), Set.of());

    assertThat(List.of(event().getId(), event().getId()))
        .containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void aLateWebhookComesLate() throws Exception {
    fault("webhook-late&millis=60000");
    authorized();
    now.set(now.get().plusSeconds(59));
    stripeJava.stripe.v1().paymentIntents().list();
    assertThat(received).isEmpty();
    now.set(now.get().plusSeconds(1));

    // Both are sent at once and arrive in any order.
    assertThat(List.of(event().getType(), event().getType()))
        .containsExactlyInAnyOrder(
            "payment_intent.created", "payment_intent.amount_capturable_updated");
  }

  @Test
  void aDoubleWebhookComesTwiceWithTheSameEventId() throws Exception {
    fault("webhook-twice&times=1");
    authorized();
    var ids = List.of(event().getId(), event().getId(), event().getId());

    assertThat(ids.stream().distinct()).hasSize(2);
  }

  @Test
  void reorderedWebhooksComeTheWrongWayRound() throws Exception {
    fault("webhook-reordered");
    authorized();
    var first = event().getType();
    now.set(now.get().plusSeconds(3));
    var second = event().getType();

    assertThat(List.of(first, second))
        .containsExactly("payment_intent.amount_capturable_updated", "payment_intent.created");
  }
}
