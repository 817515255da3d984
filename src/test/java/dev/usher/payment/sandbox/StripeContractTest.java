package dev.usher.payment.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The check itself. {@link SimulatedSandbox} applies it to every request, answer and event of each
 * season, and {@code StripeSetupCheckTest} to every parameter in the client's source.
 */
class StripeContractTest {
  @ParameterizedTest
  @CsvSource({
    "POST, /v1/payment_intents, amount=5&capture_method=manual, manual, later",
    "POST, /v1/payment_intents, amount=5&confirm=true, true, yes",
    "POST, /v1/payment_intents, payment_method_data[type]=ideal, ideal, wero_ideal",
    "POST, /v1/payment_intents, payment_method_options[card][request_three_d_secure]=any, three_d,"
        + " 3d",
    "POST, /v1/payment_intents/pi_1/capture, amount_to_capture=5, _to_capture, ''",
    "POST, /v1/refunds, amount=5&metadata[sequence]=3, 5, 5.00",
    "POST, /v1/refunds, metadata[sequence]=3, [sequence], [a][b]",
    "GET, /v1/disputes, created[gte]=1&expand[]=data.charge, gte, from"
  })
  void aPlantedFaultInARequestIsFound(
      String method, String path, String form, String right, String wrong) {
    assertThat(StripeContract.checkRequest(method, path, form)).isEmpty();
    assertThat(StripeContract.checkRequest(method, path, form.replace(right, wrong))).hasSize(1);
    assertThat(StripeContract.checkRequest(method, path + "/pi_1/undo", form)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"object":"refund","failure_reason":"declined"}                         | failure_reason | failure_code
          {"object":"refund","amount":5}                                          | 5              | "5"
          {"object":"refund","metadata":{"sequence":"3"}}                         | "3"            | 3
          {"object":"refund","charge":{"object":"charge","paid":true}}            | paid           | payed
          {"object":"list","has_more":false,"data":[{"object":"dispute"}]}        | dispute        | chargeback
          {"object":"event","data":{"object":{"object":"dispute","created":1}}}   | 1              | true
          {"error":{"decline_code":"lost_card"}}                                  | decline_code   | decline
          """)
  void aPlantedFaultInAnAnswerOrEventIsFound(String json, String right, String wrong) {
    assertThat(StripeContract.checkJson(json)).isEmpty();
    assertThat(StripeContract.checkJson(json.replace(right, wrong))).hasSize(1);
  }
}
