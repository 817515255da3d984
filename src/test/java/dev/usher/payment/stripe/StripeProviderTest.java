package dev.usher.payment.stripe;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.RequiresAction;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.sandbox.SandboxFixture;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** 3-D Secure, partial capture, and attempts that are older than their keys (row 20). */
class StripeProviderTest {
  private static final Instant START = Instant.parse("2026-06-01T12:00:00Z");
  private static final String THREE_D_SECURE = "4000002500003155";

  @TempDir Path dir;
  private final AtomicReference<Instant> now = new AtomicReference<>(START);
  private SandboxFixture fixture;

  @BeforeEach
  void open() {
    fixture = SandboxFixture.open(dir, now::get);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private AuthorizeOutcome authorize(String bookingId, String method, boolean interactive) {
    return await(
        fixture.provider.authorize(
            new AuthorizationRequest(
                "events/e1/bookings/" + bookingId,
                bookingId,
                "ann",
                1,
                4_200,
                "EUR",
                method,
                interactive,
                START.toEpochMilli(),
                "")));
  }

  private RequiresAction waiting(String bookingId) {
    return (RequiresAction) authorize(bookingId, fixture.method(THREE_D_SECURE), true);
  }

  private Payment ofBooking(String bookingId) {
    return SandboxFixture.found(fixture.provider.findByBooking(bookingId)).getFirst();
  }

  private static void press(String page, String button) throws Exception {
    try (var browser = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create(page))
              .POST(BodyPublishers.ofString("answer=" + button))
              .build();
      assertThat(browser.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(303);
    }
  }

  @Test
  void aCardThatNeedsAuthenticationIsAuthorizedAfterApproval() throws Exception {
    var action = waiting("b1");
    assertThat(ofBooking("b1").state()).isEqualTo(PaymentState.REQUIRES_ACTION);
    assertThat(ofBooking("b1").nextActionUri()).contains(action.nextActionUri());
    press(action.nextActionUri(), "approve");

    assertThat(ofBooking("b1").state()).isEqualTo(PaymentState.AUTHORIZED);
    assertThat(ofBooking("b1").nextActionUri()).isEmpty();
  }

  @Test
  void aFailedAuthenticationIsADeclineWithItsCode() throws Exception {
    press(waiting("b1").nextActionUri(), "fail");

    assertThat(ofBooking("b1").state()).isEqualTo(PaymentState.DECLINED);
    assertThat(ofBooking("b1").declineCode()).contains("payment_intent_authentication_failure");
  }

  @Test
  void aPaymentThatAwaitsAuthenticationCanBeVoided() {
    var id = waiting("b1").paymentId();

    assertThat(await(fixture.provider.voidAuthorization(id, "b1"))).isInstanceOf(Settled.class);
    assertThat(ofBooking("b1").state()).isEqualTo(PaymentState.VOIDED);
  }

  @Test
  void withoutInteractionACardThatNeedsAuthenticationIsDeclined() {
    assertThat(authorize("b1", fixture.method(THREE_D_SECURE), false))
        .isInstanceOfSatisfying(
            Declined.class,
            no -> assertThat(no.declineCode()).isEqualTo("authentication_required"));
  }

  @Test
  void aPartialCaptureReleasesTheRest() {
    var id = fixture.authorized("b1");
    var part = (Settled) await(fixture.provider.capture(id, "b1", OptionalLong.of(1_500)));
    var again = (Settled) await(fixture.provider.capture(id, "b1"));

    assertThat(part.payment().capturedMinor()).isEqualTo(1_500);
    assertThat(again.payment().capturedMinor()).isEqualTo(1_500);
  }

  /** Otherwise each cluster would void the other's authorizations as orphans. */
  @Test
  void anAuthorizationIsNoOrphanOfAnotherClusterWithTheSameAccount() {
    var id = fixture.authorized("b1");
    long later = START.plusSeconds(60).toEpochMilli();
    var account = URI.create(fixture.sandbox.baseUrl());
    var settings =
        StripeProvider.StripeSettings.of(
            account, SandboxFixture.SECRET, "other", SandboxFixture.RETURN_URL);
    try (var other = new StripeProvider(settings)) {
      assertThat(SandboxFixture.found(other.uncapturedAuthorizations(later))).isEmpty();
      assertThat(SandboxFixture.found(other.find(id)).orElseThrow().ownCluster()).isFalse();
    }
    assertThat(SandboxFixture.found(fixture.provider.uncapturedAuthorizations(later))).hasSize(1);
    assertThat(fixture.payment(id).ownCluster()).isTrue();
  }

  @Test
  void row20AnAttemptOlderThanItsKeyIsFoundAndNotRepeated() {
    var method = fixture.method();
    var first = authorize("b1", method, false);
    now.set(START.plus(Duration.ofDays(2)));

    assertThat(authorize("b1", method, false)).isEqualTo(first);
    assertThat(SandboxFixture.found(fixture.provider.findByBooking("b1"))).hasSize(1);
  }

  @Test
  void row20AnOldAttemptThatWasNeverMadeIsNotMadeNow() {
    var method = fixture.method();
    now.set(START.plus(StripeProvider.ATTEMPT_LIFETIME));

    assertThat(authorize("b1", method, false))
        .isInstanceOfSatisfying(
            RequestRejected.class, no -> assertThat(no.code()).isEqualTo("attempt_too_old"));
    assertThat(SandboxFixture.found(fixture.provider.findByBooking("b1"))).isEmpty();
  }

  /** The attempt is a day old, and Stripe has forgotten its key. */
  @Test
  void row20ANodeWhoseClockIsElevenHoursBehindDoesNotRepeatAnOldAttempt() {
    var method = fixture.method();
    now.set(START.plus(Duration.ofHours(24 - 11)));

    assertThat(authorize("b1", method, false))
        .isInstanceOfSatisfying(
            RequestRejected.class, no -> assertThat(no.code()).isEqualTo("attempt_too_old"));
  }

  @Test
  void row20AnOldDeclineIsTheSameDecline() {
    var method = fixture.method("4000000000000341");
    authorize("b1", method, false);
    now.set(START.plus(Duration.ofDays(2)));

    assertThat(authorize("b1", method, false))
        .isInstanceOfSatisfying(
            Declined.class, no -> assertThat(no.declineCode()).isEqualTo("generic_decline"));
  }

  @Test
  void row20ARefundOlderThanItsKeyIsNotMadeAgain() {
    var id = fixture.authorized("b1");
    await(fixture.provider.capture(id, "b1"));
    await(fixture.provider.refund(id, "b1", 200, 1));
    now.set(START.plus(Duration.ofDays(2)));
    var again = (Settled) await(fixture.provider.refund(id, "b1", 200, 1));

    assertThat(again.payment().refundedMinor()).isEqualTo(200);
    assertThat(await(fixture.provider.refund(id, "b1", 300, 1)))
        .isInstanceOf(RequestRejected.class);
  }
}
