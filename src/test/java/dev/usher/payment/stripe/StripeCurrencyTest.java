package dev.usher.payment.stripe;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.sandbox.SandboxFixture;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Currency;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StripeCurrencyTest {
  /** As listed in docs.stripe.com/currencies. */
  private static final Set<String> ZERO_DECIMAL =
      Set.of(
          "BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND", "VUV", "XAF",
          "XOF", "XPF");

  private static final Set<String> THREE_DECIMAL = Set.of("BHD", "JOD", "KWD", "OMR", "TND");
  private static final Set<String> TWO_ZEROS = Set.of("ISK", "UGX");

  /** The amount that Stripe expects for 12 units; 0 if it does not support the currency. */
  private static long stripeAmountOfTwelve(Currency currency) {
    var code = currency.getCurrencyCode();
    if (ZERO_DECIMAL.contains(code)) {
      return 12;
    }
    if (THREE_DECIMAL.contains(code)) {
      return 12_000;
    }
    return TWO_ZEROS.contains(code) || currency.getDefaultFractionDigits() == 2 ? 1_200 : 0;
  }

  @Test
  void everyCurrencyOfTheJdkIsConvertedBothWays() {
    for (var currency : Currency.getAvailableCurrencies()) {
      var code = currency.getCurrencyCode();
      long minor = 12 * (long) Math.pow(10, Math.max(0, currency.getDefaultFractionDigits()));
      long amount = stripeAmountOfTwelve(currency);

      assertThat(StripeCurrency.of(code).isPresent()).as(code).isEqualTo(amount > 0);
      if (amount > 0) {
        assertThat(StripeCurrency.toStripe(minor, code)).as(code).hasValue(amount);
        assertThat(StripeCurrency.toMinor(amount, code)).as(code).isEqualTo(minor);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MGA,1250,only multiples of 1 MGA",
    "KWD,12345,only multiples of 0.010 KWD",
    "IQD,12000,no payments in IQD",
    "KPW,12000,no payments in KPW",
    "DEM,12000,no payments in DEM",
    "XAU,12,no payments in XAU",
    "EURO,12,no payments in EURO",
    "EUR,49,at least 0.50 EUR",
    "GBP,29,at least 0.30 GBP",
    "HUF,17499,at least 175.00 HUF",
    "JPY,49,at least 50 JPY",
    "EUR,1000000000000,at most 9999999999.99 EUR",
    "ISK,10000000000,at most 9999999999.00 ISK"
  })
  void aPriceThatCannotBeChargedHasACause(String currency, long minor, String cause) {
    assertThat(StripeCurrency.whyNotChargeable(minor, currency))
        .contains("the payment provider takes " + cause);
  }

  @ParameterizedTest
  @CsvSource({"EUR,0", "KPW,0", "EUR,50", "GBP,30", "JPY,50", "TRY,100", "IDR,750000000"})
  void pricesWithinTheLimitsCanBeCharged(String currency, long minor) {
    assertThat(StripeCurrency.whyNotChargeable(minor, currency)).isEmpty();
  }

  /** Prices in minor units of ISO 4217, a part of them, and what Stripe is to be sent. */
  @ParameterizedTest
  @CsvSource({
    "ISK,5900,900,590000",
    "UGX,5990,90,599000",
    "MGA,120000,20000,1200",
    "KWD,12340,1230,12340",
    "JPY,4200,200,4200",
    "EUR,4250,199,4250"
  })
  void buyersPayThePriceAndGetItBack(
      String currency, long price, long part, long stripeAmount, @TempDir Path dir)
      throws Exception {
    try (var fixture = SandboxFixture.open(dir)) {
      var order =
          new AuthorizationRequest(
              "",
              "b1",
              "ann",
              1,
              price,
              currency,
              fixture.method(),
              false,
              System.currentTimeMillis(),
              "");
      var id = ((Authorized) await(fixture.provider.authorize(order))).paymentId();
      assertThat(atStripe(fixture, id).path("amount").asLong()).isEqualTo(stripeAmount);
      var captured =
          (Settled) await(fixture.provider.capture(id, "b1", OptionalLong.of(price - part)));
      var refunded = (Settled) await(fixture.provider.refund(id, "b1", part, 1));

      assertThat(captured.payment().amountMinor()).isEqualTo(price);
      assertThat(captured.payment().capturedMinor()).isEqualTo(price - part);
      assertThat(refunded.payment().refundedMinor()).isEqualTo(part);
    }
  }

  private static JsonNode atStripe(SandboxFixture fixture, String id) throws Exception {
    var url = URI.create(fixture.sandbox.baseUrl() + "/v1/payment_intents/" + id);
    var request =
        HttpRequest.newBuilder(url)
            .header("Authorization", "Bearer " + SandboxFixture.SECRET)
            .build();
    try (var http = HttpClient.newHttpClient()) {
      return new ObjectMapper().readTree(http.send(request, BodyHandlers.ofString()).body());
    }
  }

  @Test
  void anAmountThatCannotBeChargedIsRejected(@TempDir Path dir) {
    try (var fixture = SandboxFixture.open(dir)) {
      long now = System.currentTimeMillis();
      var order =
          new AuthorizationRequest("", "b1", "ann", 1, 12_345, "KWD", "pm_1", false, now, "");

      assertThat(await(fixture.provider.authorize(order)))
          .isEqualTo(
              new RequestRejected(
                  "amount_not_chargeable",
                  "The payment service cannot charge this amount in KWD."));
    }
  }
}
