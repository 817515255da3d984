package dev.usher.tools.onsale;

import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.TestCard;
import dev.usher.tools.onsale.StrangerBrowser.ShownError;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** What a buyer does at the payment sandbox: its card form, and the bank's page. */
record ProviderForms(BrowserNetwork network, NodeAddress sandbox, String key) {
  private static final long TIMEOUT_MS = 60_000;

  /** Returns the id of the new card. */
  String enterCard(TestCard test) throws ShownError {
    var card = test.card();
    var form =
        "type=card&card[number]=%s&card[exp_month]=%d&card[exp_year]=%d&card[cvc]=%s"
            .formatted(card.getNumber(), card.getExpMonth(), card.getExpYear(), card.getCvc());
    try {
      return StrangerBrowser.MAPPER.readTree(post("/v1/payment_methods", form)).path("id").asText();
    } catch (IOException e) {
      throw new ShownError("card form: " + e.getMessage());
    }
  }

  void approve(String nextActionUri) throws ShownError {
    try {
      post(URI.create(nextActionUri).getRawPath(), "answer=approve");
    } catch (IOException e) {
      throw new ShownError("bank: " + e.getMessage());
    }
  }

  private byte[] post(String path, String form) throws IOException {
    try (var connection = new BrowserConnection(network, sandbox, false)) {
      var response =
          connection.send(
              new RequestOptions()
                  .setMethod(HttpMethod.POST)
                  .setURI(path)
                  .addHeader("authorization", "Bearer " + key)
                  .addHeader("content-type", "application/x-www-form-urlencoded"),
              form.getBytes(StandardCharsets.UTF_8),
              TIMEOUT_MS);
      if (response.status() >= 400) {
        throw new IOException("HTTP " + response.status());
      }
      return response.unpacked();
    }
  }
}
