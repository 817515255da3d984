package dev.usher.e2e;

import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.tools.demo.WebDemo;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.Poll;
import dev.usher.tools.scenario.SaleClusterFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A visitor uses the page of {@code usher demo --web} in a real browser. */
@OnThreeNodes
class DemoPageIT {
  @Test
  void ticketsAreSoldAfterTheVisitorHasKilledTheLeader(EndToEndFixture fixture) throws IOException {
    var browser = fixture.browser();
    Page page;
    try (var demo = WebDemo.start(saleOfTheatre(fixture, "page"), 0)) {
      page = browser.open(demo.address());
      awaitSold(page, 1);
      assertThat(Chromium.barriers(page)).isEmpty();

      button(page.locator("#you"), "Take the best free seat").click();
      page.locator("#you .clock, #you .failed").waitFor();
      assertThat(page.locator("#you").textContent()).contains("is held for you");

      var leader = page.locator(".node.leads");
      String name = leader.locator("h3").textContent();
      button(leader, "Kill").click();
      page.locator(".node.dead", new Page.LocatorOptions().setHasText(name)).waitFor();

      assertThat(fixture.cluster().running(fixture.node(name))).isEmpty();
      awaitSold(page, sold(page) + 3);
      assertThat(page.locator(".errors b").textContent()).isEqualTo("0");
      button(page.locator("#you"), "Buy for").click();
      page.getByText("is yours").waitFor();

      page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Check the books"))
          .click();
      page.getByText("no difference").waitFor();
    }
    page.getByText("The demo has ended").waitFor();
  }

  @Test
  @Tag("release-long")
  void aRushSellsOutThroughAKillAndStaffFindTheirPages(EndToEndFixture fixture) throws IOException {
    var browser = fixture.browser();
    try (var demo = WebDemo.start(saleOfTheatre(fixture, "page-rush"), 0)) {
      demo.addSeason(
          saleOfTheatre(fixture, "page-next").event(),
          List.of(saleOfTheatre(fixture, "page-later").event()));
      var page = browser.open(demo.address());
      page.setDefaultTimeout((double) EndToEndFixture.LONG_TIMEOUT.toMillis());
      visitTheCounter(page);

      button(page.locator("#buttons"), "Start a rush").click();
      page.locator(".rush-counts .arrived").getByText("300").waitFor();
      button(page.locator(".node.leads"), "Kill").click();
      button(page.locator("#buttons"), "Another rush").waitFor();

      assertShows(page.locator("#rush"), "Sold out: 159 seats");
      assertThat(
              Stream.of("arrived", "waiting", "served", "late", "seen")
                  .map(kind -> rushCount(page, kind)))
          .containsExactly(300, 0, 159, 141, 0);
      assertThat(page.locator("#rush line").count()).as("kills during the rush").isOne();
      assertThat(Chromium.barriers(page)).isEmpty();
      // Payments for other events are not among those of the hall on the page.
      page.locator(".equals:not(.settling)").first().waitFor();
    }
    fixture.cluster().start(progress -> {});
    fixture.assertSeatsAndMoneyAgree();
  }

  private static void visitTheCounter(Page page) {
    button(page.locator("#buttons"), "Office, counter and gate").click();
    var password = page.locator("#password").textContent();
    assertThat(page.locator("#staff a").allTextContents()).contains("/office", "/counter", "/gate");
    assertThat(Chromium.barriers(page)).isEmpty();
    var row = page.locator("#staff tr", new Page.LocatorOptions().setHasText("Box office"));
    try (var counter = page.context().waitForPage(row.getByText("/counter")::click)) {
      BrowserOffice.logIn(counter, row.locator("code").textContent(), password);
      counter.getByText("Work at this till").first().waitFor();
    }
    button(page.locator("#staff"), "Close").click();
  }

  static int rushCount(Page page, String kind) {
    return Integer.parseInt(page.locator(".rush-counts ." + kind + " b").textContent());
  }

  /**
   * An event of which no seat is sold.
   *
   * @param id of the event and its venue
   */
  static SaleClusterFixture saleOfTheatre(EndToEndFixture fixture, String id) throws IOException {
    var sale = fixture.sale();
    var organizer = new OrganizerClient(sale.operator());
    var plan = Files.readAllBytes(Path.of("conf", "venues", "theatre.json"));
    var event =
        organizer.publish(
            id,
            "The Magic Flute",
            organizer.importVenue(id, plan),
            sale.price(),
            Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(90).plusHours(19)));
    return new SaleClusterFixture(
        sale.cluster(),
        sale.channels(),
        sale.anonymous(),
        sale.operator(),
        event,
        sale.price(),
        sale.sandbox());
  }

  static Locator button(Locator card, String name) {
    return card.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name));
  }

  private static int sold(Page page) {
    return Integer.parseInt(page.locator(".proof b").first().textContent());
  }

  static void awaitSold(Page page, int count) {
    assertThat(Poll.untilTrue(EndToEndFixture.LONG_TIMEOUT, () -> sold(page) >= count))
        .as("%d seats are sold", count)
        .isTrue();
  }
}
