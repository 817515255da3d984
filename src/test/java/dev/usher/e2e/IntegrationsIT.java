package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.usher.api.apikey.v1.ApiKeyServiceGrpc;
import dev.usher.api.apikey.v1.GetCurrentApiKeyRequest;
import dev.usher.api.webhook.v1.DeleteWebhookEndpointRequest;
import dev.usher.api.webhook.v1.WebhookServiceGrpc;
import dev.usher.webhook.TestWebhookReceiver;
import dev.usher.webhook.TestWebhookReceiver.Delivery;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Webhooks and API keys with real processes (G23), and their office pages. */
@ExtendWith(EndToEndFixture.FixtureResolver.class)
class IntegrationsIT {
  @Test
  void everySaleArrivesInOrderAlthoughTheLeaderDiesWhileItDelivers(EndToEndFixture fixture)
      throws Exception {
    var operator = fixture.sale().operator();
    var buyer = fixture.sharedBuyers(1).getFirst();
    try (var receiver = new TestWebhookReceiver()) {
      var endpoint = receiver.subscribe(operator, "sale");
      receiver.stopAnswering();
      var sold = new ArrayList<String>();
      for (int i = 0; i < 2; i++) {
        sold.add(
            fixture.confirmed(buyer, buyer.book(fixture.event(), fixture.freshSeat())).getName());
      }
      var unanswered = receiver.await(each -> true);
      var leader = fixture.leaderExcept(Set.of()).id();

      fixture.cluster().kill(fixture.node(leader));
      receiver.answerAgain();
      fixture.leaderExcept(Set.of(leader));
      var last = buyer.book(fixture.event(), fixture.freshSeat()).getName();
      sold.add(last);

      receiver.await(each -> each.name().equals(last));
      operator.call(
          WebhookServiceGrpc.getDeleteWebhookEndpointMethod(),
          DeleteWebhookEndpointRequest.newBuilder()
              .setName(endpoint.getName())
              .setRequestId(last)
              .build());
      assertThat(receiver.messages()).extracting(Delivery::name).isEqualTo(sold);
      assertThat(receiver.requests())
          .filteredOn(each -> each.id().equals(unanswered.id()))
          .hasSizeGreaterThan(1);
      for (var node : fixture.cluster().layout().nodes()) {
        assertThat(Files.readString(node.runDir().resolve("node.log")))
            .doesNotContain("whsec_", "usk_");
      }
    }
  }

  @Test
  void anOperatorManagesAKeyAndAnEndpointInTheOffice(EndToEndFixture fixture) {
    var found = Chromium.find();
    assumeTrue(found.isPresent(), "Install Chromium and Node.js to test the pages.");
    var layout = fixture.cluster().layout();
    try (var browser = found.get();
        var receiver = new TestWebhookReceiver()) {
      var page = browser.open("http://" + layout.clientAddresses().getFirst() + "/office/api-keys");
      page.locator("dialog input[name=email]").fill(layout.operatorEmail());
      page.locator("dialog input[name=password]").fill(layout.operatorPassword());
      page.keyboard().press("Enter");

      click(page, "New key");
      page.getByLabel("Name").fill("North <door>");
      page.locator(".choice-list").nth(1).getByRole(AriaRole.CHECKBOX).first().check();
      assertThat(Chromium.barriers(page)).isEmpty();
      confirm(page, "Save");
      var key =
          fixture
              .sale()
              .anonymous()
              .withToken(takeSecret(page))
              .call(
                  ApiKeyServiceGrpc.getGetCurrentApiKeyMethod(),
                  GetCurrentApiKeyRequest.getDefaultInstance());
      assertThat(key.getEventsList()).hasSize(1);
      var row = page.locator("tr", new Page.LocatorOptions().setHasText("North <door>"));
      row.getByText("New secret").click();
      confirm(page, "New secret");
      takeSecret(page);
      assertThat(Chromium.barriers(page)).isEmpty();
      row.getByText("Revoke").click();
      confirm(page, "Revoke");
      page.getByText("The key is revoked.").waitFor();

      page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Webhooks")).click();
      click(page, "New endpoint");
      page.getByLabel("URL").fill(receiver.uri());
      assertThat(Chromium.barriers(page)).isEmpty();
      confirm(page, "Save");
      receiver.verifyWith(takeSecret(page));
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
      click(page, "Send a test");
      confirm(page, "Send a test");
      page.getByText("The test was delivered.").waitFor();
      click(page, "Resume");
      confirm(page, "Resume");
      page.getByText("The endpoint is resumed.").waitFor();
      page.setViewportSize(390, 800);
      assertThat(Chromium.barriers(page)).isEmpty();
      click(page, "Delete");
      confirm(page, "Delete");
      page.getByText("The endpoint is deleted.").waitFor();
    }
  }

  private static void click(Page page, String button) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).last().click();
  }

  private static void confirm(Page page, String button) {
    page.getByRole(AriaRole.DIALOG)
        .getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button))
        .click();
  }

  private static String takeSecret(Page page) {
    var secret = page.locator(".shown-once").textContent();
    confirm(page, "Done");
    return secret;
  }
}
