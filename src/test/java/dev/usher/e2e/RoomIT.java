package dev.usher.e2e;

import static dev.usher.e2e.BrowserBuyer.click;
import static dev.usher.e2e.PageText.assertShowsOnly;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.FieldMaskUtil;
import com.google.protobuf.util.Timestamps;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.WaitForSelectorState;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.api.customer.v1.ImportCustomersRequest;
import dev.usher.api.room.v1.CreateRoomRequest;
import dev.usher.api.room.v1.EnterRoomRequest;
import dev.usher.api.room.v1.RoomServiceGrpc;
import dev.usher.cli.term.Amounts;
import dev.usher.directory.draw.Lots;
import dev.usher.mail.TestInbox;
import dev.usher.tools.scenario.OrganizerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A waiting room in a buyer's and in the organizer's browser. */
@OnThreeNodes
class RoomIT {
  private static final String ID = "queued-gala";
  private static final String EVENT = "events/" + ID;
  private static final String EMAIL = "in-the-queue@example.org";
  private static final String ORGANIZER = "queue-organizer@example.org";
  private static final String PASSWORD = "a foyer full of umbrellas";

  /** On a machine that is too slow for this, the buyer is a latecomer and the rest is the same. */
  private static final Duration UNTIL_CLOSE = Duration.ofSeconds(15);

  private final List<String> scriptErrors = new ArrayList<>();
  private EndToEndFixture fixture;
  private String site;

  @Test
  void aStrangerEntersWaitsAndReservesAndTheOfficeEndsTheRoom(EndToEndFixture running)
      throws IOException {
    fixture = running;
    site = fixture.site();
    var browser = fixture.browser();
    var tab = newTab(browser, 360);
    announce();
    enter(tab);
    var second = waitInTwoTabs(tab);
    reserveWithoutTheFirstNode(second);
    endAndAnnounceAgain(newTab(browser, 1280));
    assertThat(scriptErrors).isEmpty();
  }

  @Test
  void aPageOfALargeRoomEstimatesItsPlaceAndKnowsItsTurnExactly(EndToEndFixture running)
      throws IOException {
    var lots = new Lots("0".repeat(64), "gala");
    var order = lots.order(10_000);
    var module = Files.readString(Path.of("src/main/resources/web/shop/room-place.js"));
    var script =
        """
        async ([number, admittedLot]) => {
          %s
          const room = { name: 'rooms/gala', randomness: '0'.repeat(64), seal: { count: 10000 } };
          return positionOf({ ...room, admittedCount: 3000, admittedLot }, await withLot(room, { number }));
        }\
        """
            .formatted(module.replace("export ", ""));
    try (var tab = newTab(running.browser(), 360)) {
      tab.navigate(running.site());
      IntUnaryOperator positionAt =
          place -> (int) tab.evaluate(script, List.of(order[place - 1], lots.hexOf(order[2_999])));

      assertThat(positionAt.applyAsInt(3_000)).isZero();
      assertThat(positionAt.applyAsInt(3_001)).isBetween(1, 5);
      assertThat(positionAt.applyAsInt(8_000)).isBetween(4_900, 5_100);
    }
  }

  /** With a paused sale, so that the queue stands until the test lets it move. */
  private void announce() throws IOException {
    var staff = fixture.sale().operator();
    var organizer = new OrganizerClient(staff);
    var venue = organizer.importVenue(ID, Files.readAllBytes(Path.of("conf/venues/theatre.json")));
    var start = Instant.now().plus(Duration.ofDays(30));
    organizer.publish(ID, "A Night in Line", venue, Amounts.parse("45", "EUR"), start);
    setPaused(true);
    var others = ImportCustomersRequest.newBuilder().setCreateSessions(true);
    IntStream.range(0, 20).forEach(i -> others.addEmails("queued-" + i + "@example.org"));
    var imported = staff.call(CustomerServiceGrpc.getImportCustomersMethod(), others.build());
    var request = CreateRoomRequest.newBuilder().setRoomId(ID);
    request
        .getRoomBuilder()
        .addEvents(EVENT)
        .setCloseTime(Timestamps.fromMillis(Instant.now().plus(UNTIL_CLOSE).toEpochMilli()));
    var room = staff.call(RoomServiceGrpc.getCreateRoomMethod(), request.build());
    var entry = EnterRoomRequest.newBuilder().setName(room.getName()).build();
    for (var other : imported.getCustomersList()) {
      staff.withToken(other.getToken()).call(RoomServiceGrpc.getEnterRoomMethod(), entry);
    }
  }

  private void setPaused(boolean isPaused) {
    var update =
        UpdateEventRequest.newBuilder()
            .setEvent(Event.newBuilder().setName(EVENT).setPaused(isPaused))
            .setUpdateMask(FieldMaskUtil.fromString("paused"));
    fixture.sale().operator().call(CatalogServiceGrpc.getUpdateEventMethod(), update.build());
  }

  private void enter(Page tab) {
    tab.navigate(site + "/" + EVENT);
    tab.getByText("You cannot check that it was picked fairly").waitFor();
    assertFits(tab);
    click(tab, "Enter the waiting room");
    click(tab, "Create an account");
    tab.getByRole(AriaRole.DIALOG).getByLabel("Name").fill("Ada");
    submit(tab.getByRole(AriaRole.DIALOG), EMAIL);
    tab.getByText("You are not in yet").waitFor();

    var mail = fixture.mail().await(EMAIL, one -> one.text().contains("/account/confirm"));
    var link = TestInbox.links(mail.text()).getFirst();
    try (var fromMail = tab.context().newPage()) {
      fromMail.navigate(site + link.substring(link.indexOf("/account/confirm")));
      fromMail.getByText("Your address is confirmed").waitFor();
    }
    tab.locator(".room h2").getByText("You are in").waitFor();
    assertFits(tab);
  }

  private static void submit(Locator form, String email) {
    form.getByLabel("Email").fill(email);
    form.getByLabel("Password").fill(PASSWORD);
    form.locator(".primary").click();
  }

  private Page waitInTwoTabs(Page tab) {
    var calls = new ArrayList<String>();
    tab.onRequest(request -> calls.add(request.url()));
    tab.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
    tab.getByText("The queue moves on when the sale is open").waitFor();
    assertThat(calls).noneMatch(url -> url.contains("GetRoomEntry"));
    var place = tab.locator(".place b").innerText();
    assertThat(Integer.parseInt(place)).isBetween(1, 21);

    var second = tab.context().newPage();
    second.setViewportSize(1280, 800);
    second.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    second.navigate(site + "/" + EVENT);
    tab.reload();

    assertShowsOnly(second.locator(".place b"), place);
    assertShowsOnly(tab.locator(".place b"), place);
    second.getByText("Check the draw").click();
    assertFits(second);
    var list = second.waitForDownload(() -> second.getByText("list.json").click());
    assertThat(list.path()).content().contains("\\n20 ");
    tab.close();
    return second;
  }

  private void reserveWithoutTheFirstNode(Page tab) {
    tab.route(url -> url.startsWith(site + "/usher."), Route::abort);
    setPaused(false);

    tab.locator("main [role=timer]").waitFor();
    tab.waitForCondition(() -> tab.title().startsWith("It is your turn · A Night in Line"));
    assertThat(tab.locator("main [role=timer]").innerText()).matches("(10|[5-9]):\\d\\d");
    click(tab, "Find the best seats");
    tab.getByText("Show other seats").waitFor();
    assertFits(tab);
    click(tab, "Reserve 2 seats");
    tab.locator(".countdown").waitFor();
  }

  private void endAndAnnounceAgain(Page office) {
    var organizer = User.newBuilder().setEmail(ORGANIZER).addRoles(Role.ROLE_ORGANIZER);
    var create = CreateUserRequest.newBuilder().setUser(organizer).setPassword(PASSWORD);
    fixture.sale().operator().call(AuthServiceGrpc.getCreateUserMethod(), create.build());
    office.navigate(site + "/office/rooms");
    submit(office.locator("form"), ORGANIZER);
    var card = office.locator(".card", new Page.LocatorOptions().setHasText(ID));
    card.getByText("Nobody is waiting").waitFor();
    assertFits(office);
    endAndDelete(office, card);

    click(office, "Announce a room");
    var dialog = office.getByRole(AriaRole.DIALOG);
    dialog.getByLabel("A Night in Line").check();
    dialog.locator("input[type=date]").fill(LocalDate.now(ZoneOffset.UTC).plusDays(3).toString());
    dialog.getByLabel("Time").fill("10");
    assertFits(office);
    dialog.locator(".primary").click();
    card.getByText("Open for entries").waitFor();
    endAndDelete(office, card);
  }

  private static void endAndDelete(Page office, Locator card) {
    for (var action : List.of("End the room", "Delete")) {
      var button = new Locator.GetByRoleOptions().setName(action);
      card.getByRole(AriaRole.BUTTON, button).click();
      office.getByRole(AriaRole.DIALOG).getByRole(AriaRole.BUTTON, button).click();
    }
    card.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
  }

  private Page newTab(Chromium browser, int width) {
    var window = browser.newWindow(new Browser.NewContextOptions().setViewportSize(width, 800));
    window.onWebError(error -> scriptErrors.add(error.error()));
    return window.newPage();
  }

  private static void assertFits(Page tab) {
    assertThat(tab.evaluate("document.documentElement.scrollWidth - innerWidth")).isEqualTo(0);
    assertThat(Chromium.barriers(tab)).as(tab.url()).isEmpty();
  }
}
