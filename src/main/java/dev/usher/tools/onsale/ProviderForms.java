package dev.usher.tools.onsale;

import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.TestCard;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;

/** What a buyer does at the payment sandbox: its card form, and the bank's page. */
record ProviderForms(BrowserNetwork network, NodeAddress sandbox, String key) {
  private static final long TIMEOUT_MS = 60_000;
  private static final int TOO_MANY_REQUESTS = 429;

  /** As the card forms do above the provider's rate. */
  private static final int MAX_ATTEMPTS = 6;

  /** Returns the id of the new card. */
  String enterCard(TestCard test) throws ShownError, InterruptedException {
    var card = test.card();
    var form =
        "type=card&card[number]=%s&card[exp_month]=%d&card[exp_year]=%d&card[cvc]=%s"
            .formatted(card.getNumber(), card.getExpMonth(), card.getExpYear(), card.getCvc());
    try {
      return StrangerBrowser.MAPPER
          .readTree(post("/v1/payment_methods", form, MAX_ATTEMPTS))
          .path("id")
          .asText();
    } catch (IOException e) {
      throw new ShownError("card form: " + e.getMessage());
    }
  }

  void approve(String nextActionUri) throws ShownError, InterruptedException {
    try {
      post(URI.create(nextActionUri).getRawPath(), "answer=approve", 1);
    } catch (IOException e) {
      throw new ShownError("bank: " + e.getMessage());
    }
  }

  private byte[] post(String path, String form, int maxAttempts)
      throws IOException, InterruptedException {
    try (var connection = new BrowserConnection(network, sandbox, false)) {
      for (int attempt = 1; ; attempt++) {
        var response =
            connection.send(
                new RequestOptions()
                    .setMethod(HttpMethod.POST)
                    .setURI(path)
                    .addHeader("authorization", "Bearer " + key)
                    .addHeader("content-type", "application/x-www-form-urlencoded"),
                form.getBytes(StandardCharsets.UTF_8),
                TIMEOUT_MS);
        if (response.status() < 400) {
          return response.unpacked();
        }
        if (response.status() != TOO_MANY_REQUESTS || attempt == maxAttempts) {
          throw new IOException("HTTP " + response.status());
        }
        Thread.sleep(attempt * ThreadLocalRandom.current().nextLong(500, 1_000));
      }
    }
  }
}
