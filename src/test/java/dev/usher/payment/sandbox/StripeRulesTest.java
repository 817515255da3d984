package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.StripeJavaFixture.params;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.exception.CardException;
import com.stripe.exception.StripeException;
import com.stripe.param.CustomerCreateParams;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentCreateParams.AllowedPaymentMethodType;
import com.stripe.param.PaymentIntentCreateParams.SetupFutureUsage;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sandbox takes the requests that Stripe takes, and refuses those that Stripe refuses. */
class StripeRulesTest {
  @TempDir Path dir;
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.ofEpochSecond(1_800_000_000));
  private SandboxFixture fixture;
  private StripeJavaFixture stripe;

  @BeforeEach
  void open() {
    fixture = SandboxFixture.open(dir, now::get);
    stripe = new StripeJavaFixture(fixture.sandbox);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private String customer() throws StripeException {
    return stripe.stripe.v1().customers().create(CustomerCreateParams.builder().build()).getId();
  }

  private String customerOf(String method) throws StripeException {
    return stripe.stripe.v1().paymentMethods().retrieve(method).getCustomer();
  }

  private static PaymentIntentCreateParams saving(String method, String customer) {
    return params(method, "b1")
        .setCustomer(customer)
        .setSetupFutureUsage(SetupFutureUsage.ON_SESSION)
        .build();
  }

  @Test
  void aTestIdPaysAgainAndAgain() throws StripeException {
    var request =
        params("pm_card_visa", "b1")
            .setDescription("Carmen, 2 tickets")
            .addAllowedPaymentMethodType(AllowedPaymentMethodType.CARD)
            .addExpand("payment_method")
            .build();
    var first = stripe.create(request);

    assertThat(first.getStatus()).isEqualTo("requires_capture");
    assertThat(first.getPaymentMethodObject().getCard().getLast4()).isEqualTo("4242");
    assertThat(first.getLastResponse().requestId()).startsWith("req_");
    assertThat(stripe.retrieve(first.getId()).getDescription()).isEqualTo("Carmen, 2 tickets");
    assertThat(stripe.create(request).getPaymentMethod()).isNotEqualTo(first.getPaymentMethod());
  }

  @ParameterizedTest
  @CsvSource({
    "pm_card_chargeDeclined, generic_decline",
    "pm_card_visa_chargeDeclinedInsufficientFunds, insufficient_funds"
  })
  void aDecliningTestIdNeitherPaysNorAttaches(String id, String code) {
    assertThatThrownBy(() -> stripe.pay(id))
        .isInstanceOfSatisfying(
            CardException.class, e -> assertThat(e.getDeclineCode()).isEqualTo(code));
    assertThatThrownBy(() -> stripe.customer(id))
        .isInstanceOfSatisfying(
            CardException.class, e -> assertThat(e.getDeclineCode()).isEqualTo(code));
  }

  @Test
  void aCardIsKeptOnlyIfThePaymentAsksForIt() throws StripeException {
    var customer = customer();
    var kept = stripe.create(saving("pm_card_visa", customer)).getPaymentMethod();
    var once = stripe.pay("pm_card_visa", customer).getPaymentMethod();

    assertThat(customerOf(kept)).isEqualTo(customer);
    assertThat(stripe.pay(kept, customer).getStatus()).isEqualTo("requires_capture");
    assertThat(customerOf(once)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"approve, true", "fail, false"})
  void aCardThatNeedsAuthenticationIsKeptOnceItIsApproved(String answer, boolean kept)
      throws Exception {
    var customer = customer();
    var intent = stripe.create(saving("pm_card_threeDSecure2Required", customer));
    assertThat(customerOf(intent.getPaymentMethod())).isNull();

    StripeJavaFixture.press(intent.getNextAction().getRedirectToUrl().getUrl(), answer);

    assertThat(customerOf(intent.getPaymentMethod())).isEqualTo(kept ? customer : null);
  }

  @Test
  void paymentsAreListedByCustomerAndTime() throws Exception {
    var customer = customer();
    var early = stripe.pay("pm_card_visa", customer).getId();
    now.set(now.get().plusSeconds(10));
    var late = stripe.pay("pm_card_visa", customer).getId();
    var other = stripe.pay("pm_card_visa").getId();
    var list = "/v1/payment_intents?customer=" + customer;

    assertThat(fixture.get(list + "&created%5Bgte%5D=1800000010").body())
        .contains(late)
        .doesNotContain(early, other);
    assertThat(fixture.get(list + "&created%5Blt%5D=1800000010").body())
        .contains(early)
        .doesNotContain(late, other);
  }

  @ParameterizedTest
  @CsvSource({
    "49, eur, amount_too_small",
    "50, eur, requires_payment_method",
    "30, gbp, requires_payment_method",
    "1499, czk, amount_too_small",
    "1000000000000, eur, amount_too_large",
    "100000000, idr, requires_payment_method",
    "5000, kpw, Invalid currency"
  })
  void amountsAndCurrenciesHaveStripesLimits(String amount, String currency, String answer)
      throws Exception {
    assertThat(
            fixture.post("/v1/payment_intents", "", "amount", amount, "currency", currency).body())
        .contains(answer);
  }

  @ParameterizedTest
  @CsvSource({
    "capture_methd, manual, parameter_unknown",
    "description[de], Carmen, parameter_unknown",
    "automatic_payment_methods[enable], true, parameter_unknown",
    "setup_future_usage, always, parameter_invalid",
    "allowed_payment_method_types[], cart, parameter_invalid",
    "expand[], latest_chrge, parameter_invalid"
  })
  void aMisspeltParameterCreatesNothing(String name, String value, String code) throws Exception {
    var response =
        fixture.post("/v1/payment_intents", "", "amount", "500", "currency", "eur", name, value);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(code);
    assertThat(fixture.get("/usher/summary").body()).contains("\"payments\":0");
  }

  @Test
  void aListRefusesAnUnknownFilter() throws Exception {
    assertThat(fixture.get("/v1/refunds?status=failed").body()).contains("parameter_unknown");
  }

  @Test
  void anotherApiVersionIsRefused() throws Exception {
    try (var http = HttpClient.newHttpClient()) {
      var request = fixture.request("/v1/refunds").header("Stripe-Version", "2031-01-01.zinnia");
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());

      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body()).contains(StripeRules.API_VERSION);
    }
  }

  @ParameterizedTest
  @CsvSource({"rate-limit, 4", "rate-limit-test-mode, 1"})
  void theRateLimitAlsoCountsAllEndpointsTogether(String fault, int allowed) throws Exception {
    fixture.post("/usher/faults", "", "name", fault, "millis", "1000");
    var paths = List.of("customers", "refunds", "payment_intents", "payment_intents/pi_1/cancel");
    for (var path : paths.subList(0, allowed)) {
      assertThat(fixture.post("/v1/" + path, "").statusCode()).isNotEqualTo(429);
    }

    assertThat(fixture.get("/v1/refunds").headers().firstValue("Stripe-Rate-Limited-Reason"))
        .hasValue("global-rate");
  }
}
