package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static dev.usher.payment.sandbox.SandboxFixture.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.Settled;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code StripeProvider} against a running sandbox. Each test has its own bookings. */
class PaymentLifecycleTest {
  @TempDir static Path dir;
  private static SandboxFixture fixture;

  @BeforeAll
  static void open() {
    fixture = SandboxFixture.open(dir);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  @Test
  void anAuthorizationReservesTheAmountAndMovesNothing() {
    var payment = fixture.payment(fixture.authorized("b-reserve"));

    assertThat(payment.state()).isEqualTo(PaymentState.AUTHORIZED);
    assertThat(payment.amountMinor()).isEqualTo(4_200);
    assertThat(payment.capturedMinor()).isZero();
    assertThat(payment.currency()).isEqualTo("EUR");
    assertThat(payment.userId()).isEqualTo("ann");
    assertThat(payment.bookingName()).isEqualTo("events/e1/bookings/b-reserve");
    assertThat(payment.bookingId()).isEqualTo("b-reserve");
  }

  @Test
  void repeatingAnAttemptGivesTheSamePayment() {
    var method = fixture.method();
    var first = fixture.authorize("b-repeat", 1, method);

    assertThat(fixture.authorize("b-repeat", 1, method)).isEqualTo(first);
    assertThat(found(fixture.provider.findByBooking("b-repeat"))).hasSize(1);
  }

  @Test
  void anAttemptRepeatedWithAnotherAmountIsNotMadeAndRejected() {
    var method = fixture.method();
    fixture.authorize("b-changed", 1, method);
    var dearer =
        new AuthorizationRequest(
            "events/e1/bookings/x",
            "b-changed",
            "ann",
            1,
            9_900,
            "EUR",
            method,
            false,
            System.currentTimeMillis(),
            "");

    assertThat(await(fixture.provider.authorize(dearer))).isInstanceOf(RequestRejected.class);
    assertThat(found(fixture.provider.findByBooking("b-changed")))
        .extracting(Payment::amountMinor)
        .containsExactly(4_200L);
  }

  @Test
  void aCaptureMovesTheWholeAmountOnce() {
    var id = fixture.authorized("b-capture");
    var first = (Settled) await(fixture.provider.capture(id, "b-capture"));

    assertThat(first.payment().state()).isEqualTo(PaymentState.CAPTURED);
    assertThat(first.payment().capturedMinor()).isEqualTo(4_200);
    assertThat(await(fixture.provider.capture(id, "b-capture"))).isEqualTo(first);
  }

  @Test
  void aCaptureUnderAnotherKeyFindsThatItIsDone() {
    var id = fixture.authorized("b-again");
    await(fixture.provider.capture(id, "b-again"));

    assertThat(await(fixture.provider.capture(id, "another"))).isInstanceOf(Settled.class);
  }

  @Test
  void aVoidedAuthorizationCannotBeCaptured() {
    var id = fixture.authorized("b-void");
    var voided = (Settled) await(fixture.provider.voidAuthorization(id, "b-void"));

    assertThat(voided.payment().state()).isEqualTo(PaymentState.VOIDED);
    assertThat(await(fixture.provider.voidAuthorization(id, "b-void"))).isEqualTo(voided);
    assertThat(await(fixture.provider.capture(id, "b-void"))).isInstanceOf(RequestRejected.class);
  }

  @Test
  void aCapturedPaymentCannotBeVoided() {
    var id = fixture.authorized("b-late");
    await(fixture.provider.capture(id, "b-late"));

    assertThat(await(fixture.provider.voidAuthorization(id, "b-late")))
        .isInstanceOf(RequestRejected.class);
    assertThat(fixture.payment(id).state()).isEqualTo(PaymentState.CAPTURED);
  }

  @Test
  void aRefundIsMadeOnceForEachSequenceNumber() {
    var id = fixture.authorized("b-refund");
    await(fixture.provider.capture(id, "b-refund"));
    var part = (Settled) await(fixture.provider.refund(id, "b-refund", 1_200, 1));
    var again = (Settled) await(fixture.provider.refund(id, "b-refund", 1_200, 1));
    var rest = (Settled) await(fixture.provider.refund(id, "b-refund", 3_000, 2));

    assertThat(part.payment().state()).isEqualTo(PaymentState.CAPTURED);
    assertThat(part.payment().refundedMinor()).isEqualTo(1_200);
    assertThat(again).isEqualTo(part);
    assertThat(rest.payment().state()).isEqualTo(PaymentState.REFUNDED);
    assertThat(rest.payment().refundedMinor()).isEqualTo(4_200);
  }

  @Test
  void aRefundCannotExceedTheCapture() {
    var id = fixture.authorized("b-greedy");
    await(fixture.provider.capture(id, "b-greedy"));

    assertThat(await(fixture.provider.refund(id, "b-greedy", 4_201, 1)))
        .isInstanceOf(RequestRejected.class);
    assertThat(fixture.payment(id).refundedMinor()).isZero();
  }

  @Test
  void aSecondCardIsASecondPaymentOfTheBooking() {
    fixture.authorize("b-second", 1, fixture.method("4000000000000341"));
    var second = (Authorized) fixture.authorize("b-second", 2, fixture.method());

    assertThat(found(fixture.provider.findByBooking("b-second")))
        .extracting(Payment::state)
        .containsExactly(PaymentState.AUTHORIZED, PaymentState.DECLINED);
    assertThat(fixture.payment(second.paymentId()).state()).isEqualTo(PaymentState.AUTHORIZED);
  }

  @Test
  void anUnknownPaymentMethodIsADecline() {
    assertThat(fixture.authorize("b-nomethod", 1, "pm_unknown"))
        .isEqualTo(new RequestRejected("resource_missing", "No such PaymentMethod: 'pm_unknown'"));
  }

  @Test
  void anUnknownPaymentIsNotFoundAndCannotBeSettled() {
    assertThat(found(fixture.provider.find("pi_unknown"))).isEqualTo(Optional.empty());
    assertThat(found(fixture.provider.find("../../v1/refunds?x"))).isEqualTo(Optional.empty());
    assertThat(await(fixture.provider.capture("pi_unknown", "b")))
        .isInstanceOf(RequestRejected.class);
    assertThat(await(fixture.provider.capture("a/b?c", "b"))).isInstanceOf(RequestRejected.class);
    assertThat(found(fixture.provider.findByBooking("it's not one"))).isEqualTo(List.of());
  }
}
