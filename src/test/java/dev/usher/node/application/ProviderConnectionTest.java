package dev.usher.node.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.node.settings.PaymentSettings.Rates;
import dev.usher.payment.PaymentSetupCheck.Status;
import dev.usher.payment.stripe.StripeMode;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderConnectionTest {
  @ParameterizedTest
  @CsvSource({"LIVE,6,24,3,OK", "LIVE,6,24,5,WARNING", "TEST,6,24,3,WARNING", "LIVE,9,9,3,WARNING"})
  void theCheckWarnsOfRatesAboveStripesLimits(
      StripeMode mode, int perEndpoint, int total, int nodes, Status status) {
    var rates = new Rates(perEndpoint, total);

    assertThat(ProviderConnection.checkRates(Optional.of(mode), rates, nodes).status())
        .isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"https://shop.org/r,OK", "http://shop.org/r,WARNING", "https://10.0.0.1/r,WARNING"})
  void theCheckWarnsOfAReturnAddressThatBuyersCannotOpen(URI url, Status status) {
    assertThat(ProviderConnection.checkReturnUrl(Optional.of(StripeMode.TEST), url).status())
        .isEqualTo(status);
  }
}
