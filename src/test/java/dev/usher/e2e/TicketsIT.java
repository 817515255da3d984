package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.e2e.BrowserBuyer.click;
import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.FieldMaskUtil;
import com.google.protobuf.util.Timestamps;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Proxy;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.RedeemTicketRequest;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.catalog.v1.UpdateVenueRequest;
import dev.usher.app.testing.TextClient;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.document.TestPdfs;
import dev.usher.mail.TestInbox;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.OrganizerClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tickets after the sale, on a small phone: by the mail's link, and without a network. */
@OnOneNode
class TicketsIT {
  private static final String TITLE = "Drömspel <b>Agnes</b> הצגה 演劇 " + "W".repeat(40);

  private static EndToEndFixture fixture;
  private static String event;
  private static UsherClient gate;

  private final List<String> scriptErrors = new ArrayList<>();

  @BeforeAll
  static void publish(EndToEndFixture running) throws IOException {
    fixture = running;
    var operator = fixture.sale().operator();
    var organizer = new OrganizerClient(operator);
    var venue =
        organizer.importVenue("tickets", Files.readAllBytes(Path.of("conf/venues/theatre.json")));
    operator.call(
        CatalogServiceGrpc.getUpdateVenueMethod(),
        UpdateVenueRequest.newBuilder()
            .setVenue(venue.toBuilder().clearEtag().setAddress("Market 1, 2611 GS Delft"))
            .setUpdateMask(FieldMaskUtil.fromString("address"))
            .build());
    var price = fixture.sale().price();
    var start = Instant.parse("2042-03-05T19:30:00Z");
    var details =
        organizer.publish("tickets", TITLE, venue, price, start).toBuilder()
            .clearEtag()
            .setTimeZone("Europe/London")
            .setDoorsOpenTime(Timestamps.fromSeconds(start.getEpochSecond() - 45 * 60))
            .setDuration(Durations.fromMinutes(150))
            .setFee(price.toBuilder().setUnits(2))
            .setVatPercent("7");
    var mask = FieldMaskUtil.fromString("time_zone,doors_open_time,duration,fee,vat_percent");
    operator.call(
        CatalogServiceGrpc.getUpdateEventMethod(),
        UpdateEventRequest.newBuilder().setEvent(details).setUpdateMask(mask).build());
    event = details.getName();

    var usher =
        User.newBuilder()
            .setEmail(newEmail())
            .setDisplayName("Gate")
            .addRoles(Role.ROLE_GATE)
            .addRoles(Role.ROLE_BOX_OFFICE);
    var password = UUID.randomUUID().toString();
    operator.call(
        AuthServiceGrpc.getCreateUserMethod(),
        CreateUserRequest.newBuilder().setUser(usher).setPassword(password).build());
    gate = Buyer.logIn(operator, usher.getEmail(), password);
  }

  @AfterEach
  void closeWindows() {
    assertThat(scriptErrors).isEmpty();
  }

  @Test
  void theMailsLinkShowsWholeTicketsAndReturnsThem() throws IOException {
    var email = newEmail();
    var booking = book(email, "k-1", "k-2", "k-3", "k-4");
    var link = mailedLink(email, "tickets");
    var tab = open(link, new Browser.NewContextOptions());

    tab.getByText("You paid €180.").waitFor();
    assertShows(
        ticket(tab, 0),
        TITLE,
        "5 March 2042, 19:30",
        "Doors 18:45 · 2 h 30 min",
        "Market 1",
        "Stalls",
        "Wheelchair space",
        "Full price · €45",
        "a fee of €2",
        "€2.94 VAT",
        "Can be returned until",
        booking.getNumber());
    assertShows(ticket(tab, 1), "Companion seat");
    assertFits(tab);
    var calendar =
        Files.readString(tab.waitForDownload(tab.getByText("Add to calendar")::click).path());
    assertThat(calendar.replace("\r\n ", ""))
        .contains("Market 1", "Row K", link.substring(0, link.indexOf('#')))
        .doesNotContain("#");
    var pdf = tab.waitForDownload(() -> click(tab, "Download PDF"));
    assertThat(TestPdfs.qrCodes(ByteString.copyFrom(Files.readAllBytes(pdf.path())))).hasSize(4);

    click(tab, "Return this ticket");
    tab.locator(".note:focus")
        .getByText("You get €90 back. A wheelchair space and its companion")
        .waitFor();
    click(tab, "Return the ticket");
    tab.getByText("We have refunded €90").waitFor();
    assertShows(tab.locator(".receipts"), "Receipt", "Credit note", "−€90");
    tab.getByText("Name and address on the receipt").click();
    tab.getByLabel("Name, school or firm").fill("Hill School");
    tab.getByLabel("Postal address").fill("York");
    tab.locator(".receipt-buyer .quiet").click();
    tab.getByText("Name and address on the receipt").click();
    assertThat(tab.getByLabel("Postal address").inputValue()).isEqualTo("York");

    redeem(booking.getTickets(2).getCode());
    tab.reload();
    ticket(tab, 0).getByText("Used").waitFor();
    assertThat(tab.getByText("Return this ticket")).hasCount(1);
    assertThat(tab.getByText("Cancel this booking")).hasCount(0);
    assertFits(tab);
    tab.navigate(site() + "/bookings");
    assertThat(tab.locator(".programme .price")).hasText(Pattern.compile("2 tickets\\s*€90"));

    tab.navigate(site() + link.substring(0, link.length() - 5));
    tab.getByText("This link does not work").waitFor();
    assertThat(tab.locator(".ticket")).hasCount(0);
    assertThat(tab.getByText("Get your tickets by email")).hasAttribute("href", "/find-tickets");
    assertFits(tab);
  }

  @Test
  void aLinkCancelsItsBooking() {
    var email = newEmail();
    book(email, "k-5");
    var tab = open(mailedLink(email, "tickets"), new Browser.NewContextOptions());

    click(tab, "Cancel this booking");
    click(tab, "Cancel the booking");

    tab.getByText("We have refunded €45").waitFor();
    assertFits(tab);
    tab.getByText("My tickets").click();
    tab.getByText("Past and cancelled").waitFor();
  }

  @Test
  void withSiteDataBlockedTicketsAndProgrammeOpenAndReservingAsksForCookies() {
    var email = newEmail();
    book(email, "j-1");
    var tab = open("/", new Browser.NewContextOptions());
    tab.addInitScript(
        """
        for (const name of ['localStorage', 'sessionStorage', 'caches']) {
          Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError'); } });
        }\
        """);

    tab.navigate(site() + mailedLink(email, "tickets"));
    assertThat(tab.locator(".qr")).hasCount(1);
    tab.locator(".brand").click();
    tab.locator("main a[href^='/events/']").first().waitFor();
    tab.navigate(site() + "/" + event);
    click(tab, "Find the best seats");
    click(tab, "Reserve 2 seats");

    tab.getByText("Please allow cookies for this site").waitFor();
  }

  @Test
  void ticketsThatWereOpenedOnceOpenWithoutANetwork() throws IOException {
    var email = newEmail();
    book(email, "k-6");
    Page tab;
    try (var network = new ClientProxy(fixture.cluster().layout())) {
      var proxy = new Proxy(network.address()).setBypass("<-loopback>");
      tab = open(mailedLink(email, "tickets"), new Browser.NewContextOptions().setProxy(proxy));
      tab.getByText("This page opens without a network").waitFor();
    }
    var code = tab.locator(".qr").getAttribute("src");
    tab.context().newCDPSession(tab).send("Network.clearBrowserCache");

    tab.reload();

    tab.locator(".not-live").getByText("Saved on this device on").waitFor();
    assertThat(tab.locator(".qr")).hasAttribute("src", code);
    assertThat(tab.getByText("Cancel this booking")).hasCount(0);
    assertFits(tab);

    // As an earlier release kept it.
    tab.evaluate(
        """
        () => {
          const [{ booking: { status, actions, ...booking }, ...copy }] = JSON.parse(localStorage['usher.bookings']);
          localStorage['usher.bookings'] = JSON.stringify([{ ...copy, booking }]);
        }
        """);
    tab.navigate(site() + "/bookings");
    tab.getByText("Upcoming").waitFor();
    assertFits(tab);
    tab.locator(".programme a").click();
    assertThat(tab.locator(".qr").getAttribute("src")).isEqualTo(code);
  }

  @Test
  void anAccountsTicketsOutliveItsSessionButNotALogout() throws IOException {
    try (var buyer = new BrowserBuyer(fixture)) {
      var tab = buyer.reserve(event);
      BrowserBuyer.pay(tab, BrowserBuyer.GOOD_CARD);
      tab.getByText("We also send the tickets to").waitFor();
      tab.getByText("Saved on this device on").waitFor();
      assertThat((String) tab.evaluate("JSON.stringify(localStorage)"))
          .doesNotContain("/tickets/tickets/", "token");

      var session = buyer.window.cookies();
      buyer.window.clearCookies();
      tab.reload();
      tab.getByText("You are not logged in").waitFor();
      assertThat(tab.locator(".qr")).hasCount(2);

      buyer.window.addCookies(session);
      var list = buyer.openTab("bookings");
      list.locator(".programme").getByText("Saved on this device").waitFor();
      list.locator("header a[href='/account']").click();
      click(list, "Log out");
      list.waitForURL(site() + "/");
      list.getByText("My tickets").click();
      list.getByText("There are no tickets on this device").waitFor();
      assertThat((String) list.evaluate("JSON.stringify(localStorage)")).doesNotContain("bookings");
      assertThat(buyer.scriptErrors).isEmpty();
    }
  }

  @Test
  void aGuestFindsTheTicketsOnTheDeviceAfterTheSession() throws IOException {
    try (var guest = BrowserBuyer.guest(fixture)) {
      var tab = guest.reserve(event);
      tab.locator(".contact input").fill(newEmail());
      BrowserBuyer.pay(tab, BrowserBuyer.GOOD_CARD);
      tab.getByText("This page opens without a network").waitFor();
      var session = guest.window.cookies();
      guest.window.clearCookies();

      var list = guest.openTab("bookings");
      list.getByText("Get your tickets by email").waitFor();
      list.locator(".programme a").click();

      list.getByText("Cancel this booking").waitFor();
      assertThat(list.locator(".qr")).hasCount(2);

      new TextClient(gate)
          .call(
              "ExchangeTickets",
              "name: '%s' new_event: '%s' add: true choice { best_available { count: 1 } }",
              guest.nameIn(tab),
              event);
      list.reload();
      list.getByText("These sums also cover").waitFor();
      assertThat(list.locator(".qr")).hasCount(2);
      guest.window.addCookies(session);
      cancelTheWholeNight(guest.openTab(guest.nameIn(tab)));
      assertThat(guest.scriptErrors).isEmpty();
    }
  }

  /** The buyer's session also opens the ticket that the counter has added. */
  private static void cancelTheWholeNight(Page tab) throws IOException {
    tab.getByText("Ticket 3 of 3").waitFor();
    var pdf = tab.waitForDownload(() -> click(tab, "Download PDF"));
    assertThat(TestPdfs.qrCodes(ByteString.copyFrom(Files.readAllBytes(pdf.path())))).hasSize(3);

    click(tab, "Cancel this booking");
    tab.getByText("Cancel 3 tickets?").waitFor();
    click(tab, "Cancel the booking");

    tab.getByText("We have refunded €90").waitFor();
    assertThat(tab.locator(".ticket")).hasCount(0);
    assertThat(tab.getByText("Also for this performance")).hasCount(0);
  }

  @Test
  void aTicketThatIsSentToAFriendAdmitsOnlyTheFriend() {
    var email = newEmail();
    var oldCode = book(email, "k-7", "k-8").getTickets(0).getCode();
    var tab = open(mailedLink(email, "tickets"), new Browser.NewContextOptions());
    var friend = newEmail();

    click(tab, "Send to a friend");
    tab.getByLabel("Your friend’s email").fill(friend);
    click(tab, "Continue");
    tab.getByText("Send it to " + friend).waitFor();
    assertFits(tab);
    click(tab, "Send the ticket");

    ticket(tab, 0).getByText("to " + friend).waitFor();
    assertThat(tab.locator(".qr")).hasCount(1);
    assertThat(tab.getByText("Cancel this booking")).hasCount(0);
    assertFits(tab);

    tab.navigate(site() + mailedLink(friend, "transfer"));
    tab.getByText("Sent to you").waitFor();
    assertThat(tab.locator(".qr")).hasCount(1);
    assertThat(tab.locator("main").innerText()).doesNotContain("€", "Return", "Cancel", "Receipt");
    assertFits(tab);
    tab.getByText("My tickets").click();
    tab.locator(".programme a").nth(1).waitFor();

    assertThat(catchThrowableOfType(CallFailedException.class, () -> redeem(oldCode)).reason())
        .isEqualTo("TICKET_REPLACED");
    var pdf = TestPdfs.attachment(fixture.mail().await(friend, "transfer"), ".pdf");
    redeem(TestPdfs.qrCodes(pdf).getFirst());
  }

  private static Booking book(String email, String... seats) {
    var buyer = Buyer.create(fixture.sale().anonymous(), email, "A buyer", TestCard.OK.card());
    var request = buyer.bookingRequest(event, "").toBuilder();
    request.getBookingBuilder().clearSeats();
    for (var seat : seats) {
      request.getBookingBuilder().addSeats(event + "/seats/stalls-" + seat);
    }
    return fixture.confirmed(
        buyer, buyer.client().call(BookingServiceGrpc.getCreateBookingMethod(), request.build()));
  }

  private static void redeem(String code) {
    var request = RedeemTicketRequest.newBuilder().setEvent(event).setCode(code);
    gate.call(BookingServiceGrpc.getRedeemTicketMethod(), request.build());
  }

  private static String newEmail() {
    return UUID.randomUUID() + "@example.org";
  }

  /** Without its origin. */
  private static String mailedLink(String email, String kind) {
    var link = URI.create(TestInbox.links(fixture.mail().await(email, kind).text()).getFirst());
    return link.getPath() + "#" + link.getFragment();
  }

  private static String site() {
    return fixture.site();
  }

  /** In a window without a session. */
  private Page open(String path, Browser.NewContextOptions options) {
    var window = fixture.browser().newWindow(options.setViewportSize(320, 640));
    window.onWebError(error -> scriptErrors.add(error.error()));
    var tab = window.newPage();
    tab.navigate(site() + path);
    return tab;
  }

  private static Locator ticket(Page tab, int index) {
    return tab.locator(".ticket").nth(index);
  }

  private static void assertFits(Page tab) {
    assertThat(tab.evaluate("document.documentElement.scrollWidth - innerWidth")).isEqualTo(0);
    assertThat(Chromium.barriers(tab)).isEmpty();
  }
}
