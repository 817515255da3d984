package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import dev.usher.app.testing.TextClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A person still gets on where others are faster, or where a page's first call must wait. */
@OnOneNode
class FasterCrowdIT {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Takes the seats that a JSON object names, as a faster buyer would. */
  private static void take(EndToEndFixture fixture, String event, String json) throws IOException {
    new TextClient(fixture.sale().operator().withToken(CounterIT.newClerk(fixture)))
        .call(
            "SellTickets",
            "parent: 'events/%s' free_reason: 'Faster' choice { seats: %s }",
            event,
            JSON.readTree(json).required("seats"));
  }

  private static void takeTheChoice(EndToEndFixture fixture, Page page) throws IOException {
    page.getByText("Reserve 2 seats").waitFor();
    take(fixture, "raced", (String) page.evaluate("sessionStorage['usher.choice']"));
  }

  @Test
  void aBuyerWhoLosesSeatsTwiceReservesTheBestWithOnePress(EndToEndFixture fixture)
      throws IOException {
    CounterIT.prepare(fixture, "raced", "Atalanta");
    try (var window = fixture.browser().newWindow(new Browser.NewContextOptions())) {
      var page = window.newPage();
      page.navigate(fixture.site() + "/events/raced");
      page.getByText("Find the best seats").click();
      takeTheChoice(fixture, page);
      page.getByText("Take these seats").click();
      takeTheChoice(fixture, page);

      page.getByText("Reserve the best 2 seats at this price").click();

      page.waitForURL("**/holds/*");
      page.locator(".countdown").waitFor();
      assertThat(page.locator("main").innerText()).contains("€36");
    }
  }

  @Test
  void theCountersSecondPressSellsTheNextBestSeats(EndToEndFixture fixture) throws IOException {
    var clerk = CounterIT.prepare(fixture, "raced-counter", "Hippomenes");
    var counter = new BrowserCounter(fixture.browser(), fixture.site(), clerk);
    counter.openShift("Race test", "0");
    counter.chooseEvent("hippomenes");
    var first = counter.page.waitForResponse("**/QuoteSeats", () -> counter.choose(2));
    var shown = counter.page.locator(".quoted li > small");
    var firstSeats = shown.innerText();
    var firstQuote = first.text();
    var quote =
        counter.page.waitForResponse(
            "**/QuoteSeats",
            () -> assertDoesNotThrow(() -> take(fixture, "raced-counter", firstQuote)));
    var secondSeats = shown.innerText();
    assertThat(secondSeats).isNotEqualTo(firstSeats);
    counter.begin("Enter", "");
    take(fixture, "raced-counter", quote.text());

    counter.press("Enter");
    var offer = counter.page.getByText("Press again for the best free seats").innerText();
    var thirdSeats = offer.substring(offer.indexOf(": ") + 2, offer.length() - 1);
    assertThat(thirdSeats).contains("seats").isNotIn(firstSeats, secondSeats);
    counter.page.locator("dialog[open] .primary").click();

    assertThat(counter.lastSale())
        .contains(thirdSeats)
        .containsPattern("Tickets\\s+2\\s+Total\\s+€36.00");
  }

  @Test
  void anAccountEntersARoomAlthoughItsPageCannotReadWhoIsLoggedIn(EndToEndFixture fixture)
      throws IOException {
    CounterIT.prepare(fixture, "raced-room", "Melanion");
    var operator = new TextClient(fixture.sale().operator());
    operator.call(
        "CreateRoom",
        "room_id: 'raced' room { events: 'events/raced-room' close_time { seconds: %s } }",
        Instant.now().plus(Duration.ofDays(1)).getEpochSecond());
    var account =
        operator
            .call("ImportCustomers", "emails: 'late@example.org' create_sessions: true")
            .requiredAt("/customers/0");
    try (var window = fixture.browser().newWindow(new Browser.NewContextOptions())) {
      window.addCookies(
          List.of(
              new Cookie("usher_session", account.path("token").asText()).setUrl(fixture.site())));
      window.addInitScript(
          "if (location.host) localStorage['usher.logged-in'] = '%s true'"
              .formatted(account.path("user").asText()));
      var page = window.newPage();
      page.route("**/GetUser", unanswered -> {});
      page.navigate(fixture.site() + "/events/raced-room");

      page.getByText("Enter the waiting room").click();

      page.locator(".room h2").getByText("You are in").waitFor();
    }
    assertThat(operator.call("GetRoom", "name: 'rooms/raced'").path("entryCount").asInt()).isOne();
  }
}
