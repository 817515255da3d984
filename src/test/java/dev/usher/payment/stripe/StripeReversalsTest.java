package dev.usher.payment.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StripeReversalsTest {
  private final ObjectNode dispute =
      JsonNodeFactory.instance.objectNode().put("amount", 9_000).put("currency", "eur");

  private void add(String currency, long amount, Double rate) {
    dispute
        .withArray("balance_transactions")
        .addObject()
        .put("currency", currency)
        .put("amount", amount)
        .put("exchange_rate", rate)
        .put("fee", 2_000)
        .put("net", amount - 2_000);
  }

  @ParameterizedTest
  @CsvSource({
    "eur, 9000, , 0, , 9000",
    "eur, 9000, , 4500, , 4500",
    "eur, 6000, , 0, , 6000",
    "eur, 9000, , 9000, , 0",
    "gbp, 7701, 0.85567, 0, , 9000",
    "usd, 9900, 1.1, 3600, 1.2, 6000",
    "jpy, 14400, 160, 7650, 170, 4500"
  })
  void aLostDisputeCostsWhatMovedInItsOwnCurrencyWithoutFees(
      String currency, long withdrawn, Double rate, long reinstated, Double laterRate, long taken) {
    add(currency, -withdrawn, rate);
    add(currency, reinstated, laterRate);

    assertThat(StripeReversals.taken(dispute)).isEqualTo(taken);
  }

  @Test
  void noListMeansTheWholeAmountAndAnEmptyOneNothing() {
    assertThat(StripeReversals.taken(dispute)).isEqualTo(9_000);
    dispute.putArray("balance_transactions");
    assertThat(StripeReversals.taken(dispute)).isZero();
  }
}
