package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Deleted;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.Settled;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stripe repeats its first response to an idempotency key for 24 hours, even a 500
 * (docs.stripe.com/api/idempotent_requests). Only a refund has to wait that long.
 */
class ReplayedErrorTest {
  @TempDir Path dir;
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
  private SandboxFixture fixture;

  @BeforeEach
  void open() {
    fixture = SandboxFixture.open(dir, now::get);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private void errorIsKept(String operation) throws Exception {
    var answer = fixture.post("/usher/faults", "", "name", "error-500-kept", "on", operation);
    assertThat(answer.statusCode()).isEqualTo(200);
  }

  @Test
  void theErrorIsRepeatedForItsKeyOnly() throws Exception {
    var cancel = "/v1/payment_intents/" + fixture.authorized("b1") + "/cancel";
    errorIsKept("cancel");
    var first = fixture.post(cancel, "k");

    assertThat(first.statusCode()).isEqualTo(500);
    assertThat(fixture.post(cancel, "k").body()).isEqualTo(first.body());
    assertThat(fixture.post(cancel, "other").statusCode()).isEqualTo(200);
    assertThat(fixture.post(cancel, "k").statusCode()).isEqualTo(500);
  }

  @Test
  void aCaptureIsTriedAgainAtOnce() throws Exception {
    var id = fixture.authorized("b1");
    errorIsKept("capture");
    assertThat(await(fixture.provider.capture(id, "b1"))).isInstanceOf(OutcomeUnknown.class);
    assertThat(await(fixture.provider.capture(id, "b1"))).isInstanceOf(Settled.class);
    assertThat(await(fixture.provider.capture(id, "b1"))).isInstanceOf(Settled.class);
    assertThat(fixture.payment(id).capturedMinor()).isEqualTo(4_200);
  }

  @Test
  void aVoidIsTriedAgainAtOnce() throws Exception {
    var id = fixture.authorized("b1");
    errorIsKept("cancel");
    assertThat(await(fixture.provider.voidAuthorization(id, "b1")))
        .isInstanceOf(OutcomeUnknown.class);
    assertThat(await(fixture.provider.voidAuthorization(id, "b1"))).isInstanceOf(Settled.class);
    assertThat(fixture.payment(id).state()).isEqualTo(PaymentState.VOIDED);
  }

  @Test
  void aCardIsDeletedAtTheNextTry() throws Exception {
    var method = fixture.method();
    errorIsKept("payment-method");
    assertThat(await(fixture.provider.deletePaymentMethod(method)))
        .isInstanceOf(OutcomeUnknown.class);
    assertThat(await(fixture.provider.deletePaymentMethod(method))).isEqualTo(new Deleted());
    assertThat(fixture.authorize("b1", 1, method)).isNotInstanceOf(Authorized.class);
  }

  /** The error does not prove that nothing was refunded. */
  @Test
  void aRefundWaitsUntilItsKeyExpires() throws Exception {
    var id = fixture.authorized("b1");
    await(fixture.provider.capture(id, "b1"));
    errorIsKept("refund");
    for (int tries = 0; tries < 2; tries++) {
      assertThat(await(fixture.provider.refund(id, "b1", 4_200, 1)))
          .isInstanceOf(OutcomeUnknown.class);
    }
    now.set(now.get().plus(Duration.ofHours(24)));
    for (int tries = 0; tries < 2; tries++) {
      assertThat(await(fixture.provider.refund(id, "b1", 4_200, 1))).isInstanceOf(Settled.class);
    }
    assertThat(fixture.payment(id).refundedMinor()).isEqualTo(4_200);
  }

  @Test
  void anAuthorizationThatIsNotAmongTheCustomersPaymentsWasNotMade() throws Exception {
    var method = fixture.method();
    errorIsKept("authorize");
    assertThat(fixture.authorize("b1", 1, method)).isInstanceOf(OutcomeUnknown.class);
    for (int tries = 0; tries < 2; tries++) {
      assertThat(fixture.authorize("b1", 1, method))
          .isInstanceOfSatisfying(
              RequestRejected.class, no -> assertThat(no.code()).isEqualTo("attempt_failed"));
    }
    assertThat(SandboxFixture.found(fixture.provider.findByBooking("b1"))).isEmpty();
    assertThat(fixture.authorize("b2", 1, method)).isInstanceOf(Authorized.class);
  }
}
