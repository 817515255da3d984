package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.cli.term.Amounts;
import dev.usher.e2e.BrowserOffice.RowsOfHall;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Staff use {@code /office} in a real browser. */
@OnOneNode
class OfficeIT {
  private static final String NAME = "Woyzeck <b>&";

  @Test
  void anEventGoesFromADrawnHallToItsCancellation(EndToEndFixture fixture) {
    var browser = fixture.browser();
    var address = fixture.site() + "/office";
    var layout = fixture.cluster().layout();
    var office =
        BrowserOffice.logIn(
            browser.open(address), layout.operatorEmail(), layout.operatorPassword());

    office.drawHall(
        "Drawn studio",
        "Asia/Tokyo",
        List.of(
            new RowsOfHall("Stalls", "A-B", "2+4+2", "Front"),
            new RowsOfHall("Stalls", "C-E", "10", "Back")));
    var name =
        office.createEvent(
            NAME,
            "Drawn studio",
            LocalDate.of(2042, 3, 1),
            "7.30 pm",
            Map.of("Front", "12,50", "Back", "9.5"));
    office.publish();

    var event = onlyEvent(fixture);
    assertThat(event.getName()).isEqualTo(name);
    assertThat(event.getSeatCount()).isEqualTo(46);
    assertThat(Timestamps.toString(event.getStartTime())).isEqualTo("2042-03-01T10:30:00Z");
    assertThat(event.getPricesList().stream().map(price -> price.getPrice()))
        .containsExactlyInAnyOrder(Amounts.parse("12.50", "EUR"), Amounts.parse("9.50", "EUR"));

    editWhileSomebodyElseDoes(office, fixture, name);
    typeBadValuesInGermanAndLeave(office);
    blockARow(office);
    assertThat(onlyEvent(fixture).getFreeSeatCount()).isEqualTo(36);
    correctThePlan(office, browser.open(fixture.site() + "/" + name));
    assertThat(onlyEvent(fixture))
        .extracting(Event::getSeatCount, Event::getFreeSeatCount)
        .containsExactly(48, 38);
    cancel(office);
    assertThat(onlyEvent(fixture).getCancellation().getReason()).isEqualTo("Storm");
    editARunThatFailsHalfway(office);
    aNewColleagueSeesOnlyTheirRole(office, browser.open(address + "/staff"));
  }

  @Test
  void theBannerLeadsToTheChecklistWhichIsInBothLanguages(EndToEndFixture fixture) {
    var layout = fixture.cluster().layout();
    var page = fixture.browser().open(fixture.site() + "/office");
    var office = BrowserOffice.logIn(page, layout.operatorEmail(), layout.operatorPassword());

    // A real fault takes three minutes.
    var faults = "{\"faults\":[{\"code\":\"NODES_DOWN\",\"message\":\"No answer: node-2.\"}]}";
    page.route(
        "**/GetFaults",
        route ->
            route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(faults)));
    page.reload();
    page.getByText("No answer: node-2.").waitFor();
    office.assertAccessible();
    office.link("Open the checklist").click();
    page.getByText("The shop has no public HTTPS address.").waitFor();
    office.assertAccessible();
    office.button("Deutsch").click();
    page.getByText("Der Shop hat keine öffentliche HTTPS-Adresse.").waitFor();
  }

  private static void correctThePlan(BrowserOffice office, Page shop) {
    var address = office.page().url();
    shop.locator(".legend").first().waitFor();
    office.link("Venues").click();
    office.link("Drawn studio").click();
    office.link("Correct the plan").click();
    office.button("Add").click();
    office.field("Section").fill("Stalls");
    office.field("Row").fill("A");
    office.field("Numbers").fill("9-10");
    office.field("Price category").fill("Sofa");
    office.button("Preview…").click();
    office.field("Full price for Sofa").fill("77");
    office.button("Check again").click();
    office.confirm("Apply");

    shop.locator(".legend").getByText("€77").waitFor();
    shop.close();
    office.field("Seats").selectOption("Stalls, Row A");
    office.field("Price category").fill("Front");
    office.assertAccessible();
    office.button("Preview…").click();
    office.confirm("Apply");
    office.page().navigate(address);
  }

  private static Event onlyEvent(EndToEndFixture fixture) {
    var request = ListEventsRequest.newBuilder().setQuery(NAME).build();
    var events = fixture.sale().operator().call(CatalogServiceGrpc.getListEventsMethod(), request);
    assertThat(events.getEventsList()).hasSize(1);
    return events.getEvents(0);
  }

  private static void editWhileSomebodyElseDoes(
      BrowserOffice office, EndToEndFixture fixture, String name) {
    office.link("Edit").click();
    office.field("Description").fill("Mine");
    var theirs = Event.newBuilder().setName(name).setDescription("Theirs").setMinimumAge(12);
    fixture
        .sale()
        .operator()
        .call(
            CatalogServiceGrpc.getUpdateEventMethod(),
            UpdateEventRequest.newBuilder().setEvent(theirs).build());

    office.button("Save").click();
    assertThat(office.page().getByRole(AriaRole.ALERT).textContent())
        .contains("Not saved yet", "“Theirs”", "From age");
    assertThat(office.field("Description")).hasValue("Mine");
    office.button("Save").click();
    office.page().getByText("Saved.").waitFor();

    assertThat(onlyEvent(fixture))
        .extracting(Event::getDescription, Event::getMinimumAge)
        .containsExactly("Mine", 12);
  }

  private static void typeBadValuesInGermanAndLeave(BrowserOffice office) {
    var page = office.page();
    office.button("Deutsch").click();
    office.field("Name").fill(" ");
    office.field("Beschreibung").fill("x".repeat(4001));
    office.field("Ab Alter").fill("1.5");
    office.button("Speichern").click();
    assertThat(page.locator(".field .fault"))
        .containsText(new String[] {"Bitte füllen Sie", "höchstens 4.000", "ganze Zahl"});
    assertThat(office.field("Name")).isFocused();
    office.assertAccessible();

    office.field("Name").fill(NAME);
    office.field("Beschreibung").fill("Meins");
    office.field("Ab Alter").fill("");
    office.field("Verkaufsbeginn: Datum").fill("2043-01-01");
    office.field("Verkaufsbeginn: Uhrzeit").fill("10");
    office.button("Speichern").click();
    page.locator(".field .fault").waitFor();
    assertThat(office.field("Verkaufsbeginn: Datum"))
        .hasAccessibleDescription("Der Verkauf muss vor seinem Ende beginnen.");
    office.assertAccessible();
    office.button("English").click();

    // Playwright answers "Cancel" unless a listener does otherwise.
    var address = page.url();
    office.link("Venues").click();
    page.evaluate(
        "new Promise((done) => { navigation.onnavigatesuccess = done; history.back(); })");
    page.waitForURL(address);
    assertThat(office.field("Description")).hasValue("Meins");
    page.onceDialog(Dialog::accept);
    office.link("Overview").click();
  }

  private static void editARunThatFailsHalfway(BrowserOffice office) {
    var page = office.page();
    office.link("Venues").click();
    office.link("Drawn studio").click();
    office.link("New event").click();
    office.field("Name").fill("Lenz");
    office.field("Front").fill("10");
    office.field("Back").fill("10");
    for (int i = 0; i < 3; i++) {
      if (i > 0) {
        office.button("Add another date").click();
      }
      office.field("Start: Date").nth(i).fill("2042-04-0" + (i + 1));
      office.field("Start: Time").nth(i).fill("20");
    }
    office.button("Create 3 drafts").click();
    office.link("Edit").click();
    office.field("Name").fill("Leonce");
    var changes = new AtomicInteger();
    page.route(
        "**/UpdateEvent",
        route -> {
          boolean isChange = String.valueOf(route.request().postData()).contains("Only\":false");
          if (isChange && changes.incrementAndGet() == 2) {
            route.fulfill(
                new Route.FulfillOptions()
                    .setStatus(429)
                    .setContentType("application/json")
                    .setBody("{\"code\": \"resource_exhausted\", \"message\": \"Full.\"}"));
          } else {
            route.resume();
          }
        });

    office.button("Save for 3 dates").click();
    assertThat(page.getByRole(AriaRole.ALERT).textContent())
        .containsPattern(
            "Changed \\(1\\): Wed,? 2 Apr.*Not changed \\(2\\): Tue,? 1 Apr.*Thu,? 3 Apr");
    office.assertAccessible();
    office.button("Save for 3 dates").click();
    office.link("Add dates").waitFor();
    assertThat(page.locator("h1")).hasText("Leonce");
    assertThat(changes).as("one change for each date, and the one that failed").hasValue(4);
  }

  private static void blockARow(BrowserOffice office) {
    office.link("Seats").click();
    office.page().reload();
    office.button("Block a row or an area…").click();
    office.field("Label").fill("press");
    office.field("Row").selectOption("E");
    office.confirm("Block");
  }

  private static void cancel(BrowserOffice office) {
    office.link("Overview").click();
    office.page().getByText("of 48 seats").waitFor();
    assertThat(office.page().locator(".figures b"))
        .hasText(new String[] {"0", "0", "0", "10", "38"});
    office.assertAccessible();
    office.button("Cancel…").click();
    office.field("Reason").fill("Storm");
    office.confirm("Cancel the event and refund");
    office.page().getByText("Every booking is credited").waitFor();
  }

  private static void aNewColleagueSeesOnlyTheirRole(BrowserOffice office, Page theirs) {
    var email = "office-books@example.org";
    var password = office.addPerson("Books", email, "Reports, exports");
    var colleague = BrowserOffice.logInForTheFirstTime(theirs, email, password);

    theirs.getByText("This page is not for your role").waitFor();
    assertThat(colleague.link("Venues")).hasCount(0);
    assertThat(theirs.navigate(theirs.url() + "/nothing").status()).isEqualTo(404);
    theirs.getByText("There is no such page").waitFor();
  }
}
