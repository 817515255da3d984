package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.PaymentLabel;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.RequiresAction;
import dev.usher.ticket.WayToPay;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways to pay that have a page of their own, between Usher's client and the sandbox. */
class RedirectPaymentsTest {
  @TempDir Path dir;
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.ofEpochSecond(1_800_000_000));
  private SandboxFixture fixture;

  @BeforeEach
  void open() {
    fixture = SandboxFixture.open(dir, now::get);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private AuthorizeOutcome begin(WayToPay way, long minor, String currency) {
    return await(
        fixture.provider.authorize(
            new AuthorizationRequest(
                "events/e1/bookings/b1",
                "b1",
                "ann",
                1,
                minor,
                currency,
                way.paymentMethodId(),
                true,
                now.get().toEpochMilli(),
                "",
                CardUse.ONCE,
                PaymentLabel.NONE,
                "")));
  }

  @ParameterizedTest
  @CsvSource({
    "PAYPAL, GBP, AUTHORIZED, 180, 200",
    "KLARNA, SEK, AUTHORIZED, 180, 200",
    "IDEAL, EUR, CAPTURED, 180, 400",
    "BANCONTACT, EUR, CAPTURED, 730, 400",
    "TWINT, CHF, CAPTURED, 180, 200"
  })
  void eachWayHasItsOwnTerms(
      WayToPay way, String currency, PaymentState approved, int refundDays, int disputeStatus)
      throws Exception {
    var open = (RequiresAction) begin(way, 500_000, currency);
    var id = open.paymentId();

    assertThat(fixture.answerAtBank(open.nextActionUri(), true))
        .startsWith(SandboxFixture.RETURN_URL + "?purchase=events%2Fe1%2Fbookings%2Fb1&");
    assertThat(fixture.payment(id).state()).isEqualTo(approved);
    assertThat(fixture.payment(id).way()).isEqualTo(way);
    assertThat(way.refundPeriod()).hasDays(refundDays);

    await(fixture.provider.capture(id, "b1"));
    now.set(now.get().plus(way.refundPeriod()).minusSeconds(1));
    assertThat(fixture.post("/v1/refunds", "", "payment_intent", id, "amount", "1").body())
        .contains(way.paysFirst() ? "pending" : "succeeded");
    now.set(now.get().plusSeconds(1));
    assertThat(((RequestRejected) await(fixture.provider.refund(id, "b1", 1, 3))).code())
        .isEqualTo(RequestRejected.NOT_REFUNDABLE);
    assertThat(
            fixture
                .post("/usher/disputes", "", "payment_intent", id, "status", "open")
                .statusCode())
        .isEqualTo(disputeStatus);
  }

  @ParameterizedTest
  @CsvSource({
    "PAYPAL, 1000, JPY",
    "KLARNA, 1000, SGD",
    "IDEAL, 1000, CHF",
    "BANCONTACT, 1000, GBP",
    "TWINT, 1000, EUR",
    "TWINT, 500001, CHF"
  })
  void usherAndTheSandboxRefuseTheSameAmounts(WayToPay way, long minor, String currency) {
    assertThat(way.whyNot(minor, currency)).isPresent();
    assertThat(begin(way, minor, currency)).isInstanceOf(RequestRejected.class);
  }

  @ParameterizedTest
  @CsvSource({
    "ideal, return_url, capture_method",
    "paypal, description, return_url",
    "sepa_debit, return_url, payment_method_data[type]"
  })
  void aManualCaptureNeedsAWayThatReservesAndAReturnAddress(String type, String given, String wrong)
      throws Exception {
    var response =
        fixture.post(
            "/v1/payment_intents",
            "",
            "amount",
            "1000",
            "currency",
            "eur",
            "confirm",
            "true",
            "capture_method",
            "manual",
            "payment_method_data[type]",
            type,
            given,
            "https://shop.example");

    assertThat(response.body()).contains("\"param\":\"" + wrong);
  }

  @Test
  void aProcessingPaymentIsUnfinishedAndCannotBeCancelled() throws Exception {
    var open = (RequiresAction) begin(WayToPay.IDEAL, 1_000, "EUR");
    fixture.post("/usher/faults", "", "name", "processing", "millis", "3600000");

    fixture.answerAtBank(open.nextActionUri(), true);

    assertThat(fixture.payment(open.paymentId()).state()).isEqualTo(PaymentState.REQUIRES_ACTION);
    assertThat(await(fixture.provider.voidAuthorization(open.paymentId(), "b1")))
        .isInstanceOf(RequestRejected.class);
  }

  @Test
  void onlyAFaultLetsACancelledPaymentSucceed() {
    var open = (RequiresAction) begin(WayToPay.IDEAL, 1_000, "EUR");
    await(fixture.provider.voidAuthorization(open.paymentId(), "b1"));

    fixture.answerAtBank(open.nextActionUri(), true);
    assertThat(fixture.payment(open.paymentId()).state()).isEqualTo(PaymentState.VOIDED);

    fixture.fault("paid-late", "");
    fixture.answerAtBank(open.nextActionUri(), true);
    assertThat(fixture.payment(open.paymentId()).capturedMinor()).isEqualTo(1_000);
  }
}
