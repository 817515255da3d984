package dev.usher.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.param.WebhookEndpointCreateParams;
import com.stripe.param.WebhookEndpointUpdateParams;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What only Stripe itself does. {@code InterviewTest} runs the rest against the sandbox. */
class StripeAccountTest {
  private static final String URL = "https://tickets.example.org/webhooks/stripe";

  private final List<StripeTransport.Request> sent = new ArrayList<>();

  private StripeAccount account(String key, int status) {
    var stripe = URI.create("https://api.stripe.com");
    return new StripeAccount(
        StripeProvider.StripeSettings.of(stripe, key, "usher", stripe),
        request -> {
          sent.add(request);
          return new StripeTransport.Response(status, "{}", "", false);
        });
  }

  private Map<String, String> lastForm() {
    return Arrays.stream(sent.getLast().form().split("&"))
        .map(pair -> URLDecoder.decode(pair, UTF_8).split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  private static List<String> withoutIndexes(Map<String, String> form) {
    return form.keySet().stream()
        .map(name -> name.replaceFirst("\\[\\d+]", ""))
        .distinct()
        .toList();
  }

  @Test
  void stripesLibraryKnowsEachParameterAndEventOfTheEndpoint() throws IOException {
    var account = account("sk_live_1", 200);
    account.createEndpoint(URL);
    var version =
        Arrays.stream(WebhookEndpointCreateParams.ApiVersion.values())
            .filter(known -> known.getValue().equals(lastForm().get("api_version")))
            .findAny()
            .orElseThrow();
    var create =
        WebhookEndpointCreateParams.builder()
            .setUrl(URL)
            .setDescription("")
            .setApiVersion(version)
            .addEnabledEvent(WebhookEndpointCreateParams.EnabledEvent.ALL);
    assertThat(withoutIndexes(lastForm())).hasSameElementsAs(create.build().toMap().keySet());

    account.updateEndpoint("we_1", URL);
    var update =
        WebhookEndpointUpdateParams.builder()
            .setUrl(URL)
            .setDisabled(false)
            .addEnabledEvent(WebhookEndpointUpdateParams.EnabledEvent.ALL);
    assertThat(withoutIndexes(lastForm())).hasSameElementsAs(update.build().toMap().keySet());

    assertThat(WebhookEndpointCreateParams.EnabledEvent.values())
        .extracting(WebhookEndpointCreateParams.EnabledEvent::getValue)
        .containsAll(StripeAccount.EVENTS);
    assertThat(Files.readString(Path.of("docs/operating/stripe.md")))
        .contains(StripeAccount.EVENTS);
  }

  @Test
  void aKeyOfTheWrongKindOrModeIsSentNowhere() {
    assertThatThrownBy(account("pk_live_1", 200)::trySecretKey).hasMessageContaining("sk_");
    assertThatThrownBy(() -> account("sk_live_1", 200).tryPublishableKey("pk_test_1"))
        .hasMessageContaining("pk_live_");
    assertThatThrownBy(() -> account("sk_live_1", 200).tryPublishableKey("sk_live_1"))
        .hasMessageContaining("pk_live_");
    assertThat(sent).isEmpty();
  }

  @Test
  void aPublishableKeyIsRefusedOnlyIfStripeDoesNotKnowIt() throws IOException {
    account("rk_live_1", 404).tryPublishableKey("pk_live_1");

    assertThat(sent.getLast().headers()).containsEntry("Authorization", "Bearer pk_live_1");
    assertThatThrownBy(() -> account("rk_live_1", 401).tryPublishableKey("pk_live_1"))
        .hasMessageContaining("refused");
  }
}
