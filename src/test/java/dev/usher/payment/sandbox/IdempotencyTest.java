package dev.usher.payment.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Idempotency-Key header, as in docs.stripe.com/api/idempotent_requests. */
class IdempotencyTest {
  private static final String INTENTS = "/v1/payment_intents";

  @TempDir Path dir;
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-06-01T12:00:00Z"));
  private SandboxFixture fixture;

  @BeforeEach
  void open() {
    fixture = SandboxFixture.open(dir, now::get);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /** The parameters that {@code StripeProvider} sends for a card and its customer. */
  private static String[] intent(String method, String amount) {
    var parts = method.split("\\.", -1);
    return new String[] {
      "amount",
      amount,
      "currency",
      "eur",
      "payment_method",
      parts[0],
      "customer",
      parts[1],
      "confirm",
      "true",
      "capture_method",
      "manual",
      "metadata[booking_id]",
      "b1"
    };
  }

  @Test
  void theSameKeyWithTheSameParametersGivesTheSameAnswer() throws Exception {
    var method = fixture.method();
    var first = fixture.post(INTENTS, "k", intent(method, "100"));
    var second = fixture.post(INTENTS, "k", intent(method, "100"));

    assertThat(first.statusCode()).isEqualTo(200);
    assertThat(second.body()).isEqualTo(first.body());
    assertThat(first.headers().firstValue("Idempotent-Replayed")).isEmpty();
    assertThat(second.headers().firstValue("Idempotent-Replayed")).contains("true");
  }

  @Test
  void aReplayShowsThePaymentAsItWasThen() throws Exception {
    var method = fixture.method();
    var first = fixture.post(INTENTS, "k", intent(method, "100"));
    var id = first.body().replaceAll(".*\"id\":\"(pi_\\w+)\".*", "$1");
    fixture.post(INTENTS + "/" + id + "/cancel", "c");

    assertThat(fixture.post(INTENTS, "k", intent(method, "100")).body())
        .isEqualTo(first.body())
        .contains("\"requires_capture\"");
  }

  @Test
  void theSameKeyWithOtherParametersIsRefused() throws Exception {
    var method = fixture.method();
    fixture.post(INTENTS, "k", intent(method, "100"));
    var other = fixture.post(INTENTS, "k", intent(method, "200"));

    assertThat(other.statusCode()).isEqualTo(400);
    assertThat(other.body()).contains("\"type\":\"idempotency_error\"");
  }

  @Test
  void aDeclineIsReplayedToo() throws Exception {
    var method = fixture.method("4000000000000341");
    var first = fixture.post(INTENTS, "k", intent(method, "100"));
    var second = fixture.post(INTENTS, "k", intent(method, "100"));

    assertThat(first.statusCode()).isEqualTo(402);
    assertThat(first.body())
        .contains("\"decline_code\":\"generic_decline\"")
        .contains("\"last_payment_error\"");
    assertThat(second.body()).isEqualTo(first.body());
  }

  @Test
  void anInvalidRequestDoesNotUseItsKey() throws Exception {
    var wrong = fixture.post(INTENTS, "k", "amount", "100");
    var right = fixture.post(INTENTS, "k", intent(fixture.method(), "100"));

    assertThat(wrong.statusCode()).isEqualTo(400);
    assertThat(wrong.body()).contains("parameter_missing").contains("\"param\":\"currency\"");
    assertThat(right.statusCode()).isEqualTo(200);
  }

  @Test
  void aKeyExpiresAfter24HoursAndNotBefore() throws Exception {
    var method = fixture.method();
    var first = fixture.post(INTENTS, "k", intent(method, "100"));
    now.set(now.get().plus(Duration.ofHours(24)).minusMillis(1));
    var justBefore = fixture.post(INTENTS, "k", intent(method, "100"));
    now.set(now.get().plusMillis(1));
    var after = fixture.post(INTENTS, "k", intent(method, "100"));

    assertThat(justBefore.body()).isEqualTo(first.body());
    assertThat(after.body()).isNotEqualTo(first.body());
  }

  @Test
  void keysSurviveARestart() throws Exception {
    var method = fixture.method();
    var first = fixture.post(INTENTS, "k", intent(method, "100"));
    fixture.close();
    fixture = SandboxFixture.open(dir, now::get);

    assertThat(fixture.post(INTENTS, "k", intent(method, "100")).body()).isEqualTo(first.body());
    assertThat(fixture.post(INTENTS, "k", intent(method, "101")).statusCode()).isEqualTo(400);
  }
}
