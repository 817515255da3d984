package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.tools.scenario.OrganizerClient;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A visitor finds a date in the programme. */
@OnOneNode
class ShopIT {
  private static final String NAME = "Fröken <b>Julie</b> הצגה 演劇 " + "W".repeat(170);

  @Test
  void aProductionWithAnyNameIsFoundOnAPhone(EndToEndFixture fixture) throws Exception {
    var browser = fixture.browser();
    var organizer = new OrganizerClient(fixture.sale().operator());
    var venue =
        organizer.importVenue("shop", Files.readAllBytes(Path.of("conf/venues/playhouse.json")));
    for (var month : List.of("05", "06")) {
      var start = Instant.parse("2041-" + month + "-15T12:00:00Z");
      organizer.publish("julie-" + month, NAME, venue, fixture.sale().price(), start);
    }
    var shop = fixture.site();
    var page = browser.open(shop + "/?q=no+such+play");
    page.setViewportSize(320, 640);
    page.getByText("Nothing fits your search").waitFor();

    page.getByRole(AriaRole.SEARCHBOX).fill("julie FROKEN");
    page.locator(".bill").getByText("2 dates").waitFor();
    assertThat(page.locator(".bill h2").allTextContents()).containsExactly(NAME);
    assertFits(page, "programme");

    page.getByText("Calendar").click();
    page.getByText("Jun 2041").click();
    assertThat(page.locator(".date-row")).hasCount(1);
    assertFits(page, "calendar");

    page.locator(".date-row").click();
    page.locator("canvas").waitFor();
    page.getByText("There is no booking fee").waitFor();
    assertThat(page.getByLabel("Other dates").getByRole(AriaRole.LINK))
        .hasAttribute("href", "/events/julie-05");
    assertFits(page, "event");

    page.goBack();
    page.getByText("Productions").click();
    assertThat(page.getByRole(AriaRole.SEARCHBOX)).hasValue("julie FROKEN");
    page.locator(".bill a").click();
    page.getByText("May 2041", new Page.GetByTextOptions().setExact(true)).waitFor();
    assertThat(page.locator("h1")).hasText(NAME);
    assertThat(page.locator(".date-row")).hasCount(2);
    assertFits(page, "production");

    assertThat(page.navigate(shop + "/events/no-such-event").status()).isEqualTo(404);
    page.getByText("There is no such page").waitFor();
    assertFits(page, "missing");
  }

  @Test
  void aFirstVisitLoadsFewFilesAndTheCommonWordsOfOneLanguage(EndToEndFixture fixture) {
    var page = fixture.browser().open("about:blank");
    var paths = new TreeSet<String>();
    page.onRequest(request -> paths.add(URI.create(request.url()).getPath()));

    page.navigate(fixture.site() + "/" + fixture.sale().event().getName());
    page.locator("canvas").waitFor();
    page.waitForCondition(
        () -> paths.stream().filter(path -> path.endsWith(".bundle.js")).count() == 4);
    // A read that is slow causes this question.
    paths.remove("/grpc.health.v1.Health/Check");

    assertThat(paths)
        .hasSizeLessThanOrEqualTo(16)
        .filteredOn(path -> path.contains("words-"))
        .hasSize(1);
    assertThat(page.evaluate("document.documentElement.style.getPropertyValue('--accent')"))
        .as("the house's colour, which has no file")
        .asString()
        .contains("#");
  }

  private static void assertFits(Page page, String which) {
    assertThat(page.evaluate("document.documentElement.scrollWidth - innerWidth"))
        .as(which)
        .isEqualTo(0);
    assertThat(Chromium.barriers(page)).as(which).isEmpty();
  }
}
