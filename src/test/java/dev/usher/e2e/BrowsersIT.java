package dev.usher.e2e;

import static dev.usher.e2e.BrowserBuyer.GOOD_CARD;
import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The oldest supported browsers can buy, and the others are told why they cannot. */
@OnOneNode
class BrowsersIT {
  private static String event = "";

  @BeforeAll
  static void publishTheEvent(EndToEndFixture fixture) throws IOException {
    event = DemoPageIT.saleOfTheatre(fixture, "browsers").event().getName();
  }

  @Test
  void aGuestBuysInFirefox(EndToEndFixture fixture, @TempDir Path profiles) throws Exception {
    var email = UUID.randomUUID() + "@example.org";
    try (var firefox = new Firefox(profiles)) {
      firefox.open(fixture.site() + "/" + event);
      firefox.press(".wish .primary");
      firefox.press(".choice .primary");
      firefox.press(".contact .hint .link");
      firefox.press("dialog[open] .close");
      firefox.type(".contact input", email);
      firefox.enterFrame(".card-form[aria-busy=false]");
      firefox.type("#number", GOOD_CARD);
      firefox.type("#expiry", "1239");
      firefox.type("#cvc", "123");
      firefox.leaveFrame();

      assertThat(firefox.read("body", "it.querySelectorAll('dialog').length")).isEqualTo("0");
      assertThat(firefox.read(".contact input", "getComputedStyle(it).borderTopStyle"))
          .isEqualTo("solid");
      assertThat(firefox.read(".payment", "it.innerText"))
          .containsSubsequence(
              "kein gesetzliches Widerrufsrecht", "Summe", "90", "Zahlungspflichtig");
      assertThat(firefox.read(".payment > .primary", "it.innerText"))
          .isEqualTo("Zahlungspflichtig bestellen");
      firefox.press(".payment > .primary");

      assertThat(firefox.read(".ticket", "it.innerText")).contains("Reihe");
    }
    assertThat(fixture.mail().await(email, "tickets")).isNotNull();
  }

  @Test
  void aGuestBuysWithoutTheFunctionsThatSafari15Lacks(EndToEndFixture fixture) throws IOException {
    try (var buyer = BrowserBuyer.guest(fixture)) {
      buyer.window.addInitScript(
          """
          for (const name of ['at', 'findLast', 'toReversed', 'toSorted', 'toSpliced', 'with']) delete Array.prototype[name];
          delete Object.hasOwn;
          delete AbortSignal.any;
          delete AbortSignal.timeout;
          delete Navigator.prototype.locks;
          delete HTMLFormElement.prototype.requestSubmit;
          delete CanvasRenderingContext2D.prototype.roundRect;
          """);
      var tab = buyer.reserve(event);
      assertThat(tab.locator(".contact input").boundingBox().y)
          .isLessThan(tab.viewportSize().height);
      BrowserBuyer.enterCard(tab, GOOD_CARD);
      tab.frameLocator(".card-form").locator("#cvc").press("Enter");

      tab.getByText("You paid €90").waitFor();
      assertThat(buyer.scriptErrors).isEmpty();
      assertThat(
              tab.evaluate(
                  "[3, 1, 2].toSorted().toReversed().with(-1, 5).toSpliced(0, 1, 4).join()"))
          .isEqualTo("4,2,5");
    }
  }

  @Test
  void anOlderBrowserIsToldSoInBothLanguages(EndToEndFixture fixture) throws IOException {
    try (var buyer = BrowserBuyer.guest(fixture)) {
      buyer.window.addInitScript(
          "Error = class extends Error { constructor(text) { super(text); } }");
      for (var page : List.of(event, "gate", "operator.html")) {
        assertShows(
            buyer.openTab(page).locator("body"),
            "This browser is too old",
            "Dieser Browser ist zu alt",
            "Safari 15");
      }
    }
  }

  @Test
  void aFaultOfAScriptIsNotBlamedOnTheConnection(EndToEndFixture fixture) throws IOException {
    try (var buyer = BrowserBuyer.guest(fixture)) {
      buyer.window.addInitScript("delete ReadableStream.prototype.getReader");
      var tab = buyer.openTab(event);

      // The map has come without the stream.
      tab.locator(".connection").getByText("This page has a fault").waitFor();
      assertThat(tab.locator("body").innerText()).doesNotContain("connection");

      buyer.window.addInitScript("delete Response.prototype.json");
      tab.reload();

      tab.locator("main").getByText("This page has a fault").waitFor();
      assertThat(tab.locator("body").innerText()).doesNotContain("connection");
    }
  }
}
