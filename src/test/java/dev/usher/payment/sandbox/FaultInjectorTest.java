package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.TestRandom;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.Reversal;
import dev.usher.payment.stripe.StripeProvider;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outcome of each fault for {@code StripeProvider}, and its effect in the ledger. */
class FaultInjectorTest {
  @TempDir Path dir;
  private final AtomicReference<Duration> paused = new AtomicReference<>(Duration.ZERO);
  private final CompletableFuture<Boolean> pauseOver = new CompletableFuture<>();
  private SandboxFixture fixture;
  private StripeProvider impatient;

  @BeforeEach
  void open() {
    fixture =
        SandboxFixture.of(
            PaymentSandbox.start(
                SandboxFixture.settings(dir, 0),
                InstantSource.system(),
                time -> {
                  paused.set(time);
                  return pauseOver;
                },
                TestRandom.of("sandbox")));
    impatient =
        new StripeProvider(
            new StripeProvider.StripeSettings(
                URI.create(fixture.sandbox.baseUrl()),
                SandboxFixture.SECRET,
                SandboxFixture.CLUSTER,
                SandboxFixture.RETURN_URL,
                Duration.ofMillis(500),
                List.of()));
  }

  @AfterEach
  void close() {
    pauseOver.complete(true);
    impatient.close();
    fixture.close();
  }

  private void fault(String... form) throws Exception {
    assertThat(fixture.post("/usher/faults", "", form).statusCode()).isEqualTo(200);
  }

  @Test
  void aTimeoutBeforeLeavesNothingDone() throws Exception {
    var method = fixture.method();
    fault("name", "timeout-before", "on", "authorize");
    var lost = await(impatient.authorize(SandboxFixture.authorization("b1", 1, method)));

    assertThat(lost).isInstanceOf(OutcomeUnknown.class);
    assertThat(SandboxFixture.found(fixture.provider.findByBooking("b1"))).isEmpty();
    assertThat(fixture.authorize("b1", 1, method)).isInstanceOf(Authorized.class);
  }

  @Test
  void aTimeoutAfterLeavesItDoneAndTheNextRequestFindsIt() throws Exception {
    var method = fixture.method();
    fault("name", "timeout-after", "on", "authorize");
    var lost = await(impatient.authorize(SandboxFixture.authorization("b1", 1, method)));
    var found = SandboxFixture.found(fixture.provider.findByBooking("b1"));

    assertThat(lost).isInstanceOf(OutcomeUnknown.class);
    assertThat(found).singleElement().extracting("state").isEqualTo(PaymentState.AUTHORIZED);
    assertThat(fixture.authorize("b1", 1, method))
        .isEqualTo(new Authorized(found.getFirst().paymentId()));
  }

  @Test
  void anErrorComesOnceAndDoesNothing() throws Exception {
    var id = fixture.authorized("b1");
    fault("name", "error-500-once");

    assertThat(await(fixture.provider.capture(id, "b1"))).isInstanceOf(OutcomeUnknown.class);
    assertThat(fixture.payment(id).state()).isEqualTo(PaymentState.AUTHORIZED);
    assertThat(await(fixture.provider.capture(id, "b1"))).isInstanceOf(Settled.class);
  }

  @Test
  void aSlowAnswerIsAnAnswer() throws Exception {
    var id = fixture.authorized("b1");
    fault("name", "slow", "millis", "1234");
    var captured = fixture.provider.capture(id, "b1").toCompletableFuture();
    assertThat(fixture.payment(id)).as("queries are not slow").isNotNull();
    assertThat(captured).isNotDone();
    pauseOver.complete(true);

    assertThat(await(captured)).isInstanceOf(Settled.class);
    assertThat(paused).hasValue(Duration.ofMillis(1234));
  }

  @Test
  void aSandboxThatIsDownRefusesEverythingUntilItIsUp() throws Exception {
    var id = fixture.authorized("b1");
    fault("name", "down");
    for (int i = 0; i < 2; i++) {
      assertThat(await(fixture.provider.capture(id, "b1"))).isInstanceOf(OutcomeUnknown.class);
      assertThat(fixture.get("/v1/payment_intents/" + id).statusCode()).isEqualTo(503);
    }
    assertThat(fixture.get("/health").statusCode()).isEqualTo(200);
    fault("name", "none");

    assertThat(fixture.payment(id).state()).isEqualTo(PaymentState.AUTHORIZED);
    assertThat(await(fixture.provider.capture(id, "b1"))).isInstanceOf(Settled.class);
  }

  @Test
  void aFaultOccursAsOftenAsRequestedAndOnlyForItsOperations() throws Exception {
    fault("name", "error-500-once", "on", "refund,cancel", "times", "2");
    var id = fixture.authorized("b1");

    assertThat(await(fixture.provider.voidAuthorization(id, "b1")))
        .isInstanceOf(OutcomeUnknown.class);
    assertThat(await(fixture.provider.voidAuthorization(id, "b1")))
        .isInstanceOf(OutcomeUnknown.class);
    assertThat(await(fixture.provider.voidAuthorization(id, "b1"))).isInstanceOf(Settled.class);
    assertThat(fixture.get("/usher/faults").body()).isEqualTo("[]");
  }

  @Test
  void aRefundThatFailsLaterIsNoLongerRefunded() throws Exception {
    var id = fixture.authorized("b1");
    await(fixture.provider.capture(id, "b1"));
    fault("name", "refund-fails");

    assertThat(await(fixture.provider.refund(id, "b1", 4_200, 1))).isInstanceOf(Settled.class);
    assertThat(fixture.payment(id).state()).isEqualTo(PaymentState.REFUNDED);
    pauseOver.complete(true);

    assertThat(fixture.payment(id).state()).isEqualTo(PaymentState.CAPTURED);
    assertThat(fixture.get("/v1/refunds?payment_intent=" + id).body())
        .contains("\"status\":\"failed\"");
    long createdMs = fixture.payment(id).createTimeMs();
    assertThat(
            SandboxFixture.found(
                    fixture.provider.reversals(
                        new Reversal.Query(Reversal.Kind.REFUND, "", createdMs, "")))
                .reversals())
        .extracting(Reversal::state)
        .containsExactly(Reversal.State.REFUND_FAILED);
    assertThat(
            SandboxFixture.found(
                    fixture.provider.reversals(
                        new Reversal.Query(Reversal.Kind.REFUND, "", createdMs + 3_600_000, "")))
                .reversals())
        .isEmpty();
  }

  @Test
  void faultsNeedTheSecretKey() throws Exception {
    try (var http = java.net.http.HttpClient.newHttpClient()) {
      var request =
          java.net.http.HttpRequest.newBuilder(
                  URI.create(fixture.sandbox.baseUrl() + "/usher/faults"))
              .POST(java.net.http.HttpRequest.BodyPublishers.ofString("name=down"))
              .build();
      var answer = http.send(request, java.net.http.HttpResponse.BodyHandlers.ofString());

      assertThat(answer.statusCode()).isEqualTo(401);
    }
  }
}
