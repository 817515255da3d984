package dev.usher.e2e;

import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.counter.v1.Customer;
import dev.usher.api.counter.v1.ReserveTicketsRequest;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.exchange.v1.ExchangeServiceGrpc;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.gate.v1.Attendance;
import dev.usher.api.gate.v1.GateServiceGrpc;
import dev.usher.api.gate.v1.GetAttendanceRequest;
import dev.usher.api.gate.v1.Scan;
import dev.usher.api.gate.v1.ScanTicketRequest;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.OrganizerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An evening at the door: a phone that the office sets up loses its network, and gets it back. */
@OnOneNode
class GateIT {
  private static final String RUSSIAN = "0123456789ФИСВУАПРШОЛДЬТЩЗЙКЫЕГМЦЧНЯ";

  private final EndToEndFixture fixture;
  private final String site;
  private final String event;
  private final String clerkToken;
  private final UsherClient clerk;

  GateIT(EndToEndFixture fixture) throws IOException {
    this.fixture = fixture;
    this.site = fixture.site();
    var operator = fixture.sale().operator();
    var organizer = new OrganizerClient(operator);
    var venue =
        organizer.importVenue("gate", Files.readAllBytes(Path.of("conf/venues/theatre.json")));
    var start = Instant.parse("2042-04-05T19:30:00Z");
    event =
        organizer
            .publish("gate", "Huis <b>clos</b>", venue, fixture.sale().price(), start)
            .getName();
    var user =
        User.newBuilder()
            .setEmail(UUID.randomUUID() + "@example.org")
            .setDisplayName("Clerk")
            .addRoles(Role.ROLE_BOX_OFFICE);
    var password = UUID.randomUUID().toString();
    operator.call(
        AuthServiceGrpc.getCreateUserMethod(),
        CreateUserRequest.newBuilder().setUser(user).setPassword(password).build());
    var login = CreateSessionRequest.newBuilder().setEmail(user.getEmail()).setPassword(password);
    clerkToken = operator.call(AuthServiceGrpc.getCreateSessionMethod(), login.build()).getToken();
    clerk = operator.withToken(clerkToken);
  }

  @Test
  void aPhoneScansWithAndWithoutANetworkAndListsItsConflict(@TempDir Path files)
      throws IOException {
    var film = files.resolve("camera.y4m");
    var party = book("a-1", "a-2", "a-3", "a-4");
    BrowserGate.film(film, code(party, 0));
    try (var browser = Chromium.launch(BrowserGate.cameraFlags(film))) {
      var office = openOffice(browser);
      var returned =
          ReturnTicketsRequest.newBuilder().setName(party.getName()).addSeats(party.getSeats(3));
      clerk.call(BookingServiceGrpc.getReturnTicketsMethod(), returned.setReason("ill").build());
      var gate = new BrowserGate(browser, new BrowserOffice(office).setUpDevice("North door"));
      assertThat(gate.page.url()).isEqualTo(site + "/gate");

      scanByCamera(gate, party);
      var late = scanOffline(gate, party, film);
      gate.goOnline();

      gate.awaitCount(3, 4);
      gate.button("Conflicts: 1").click();
      assertShows(
          gate.page.locator("dialog tbody"),
          "North door",
          party.getNumber(),
          "Already used",
          "South door");
      assertFits(gate.page);
      admitByNumber(gate, party);
      undoInTheOffice(office, late);
      gate.awaitCount(3, 4);
      scanInGermanWithALogin(office, party);
      findAddedTicketsAndAReservationOffline(gate, late);
      assertThat(gate.scriptErrors).isEmpty();
    }
    assertThat(
            clerk.call(
                GateServiceGrpc.getGetAttendanceMethod(),
                GetAttendanceRequest.newBuilder().setParent(event).build()))
        .isEqualTo(
            Attendance.newBuilder()
                .setTicketCount(5)
                .setInsideCount(3)
                .setConflictCount(1)
                .build());
  }

  private Page openOffice(Chromium browser) {
    var window = browser.newWindow(new Browser.NewContextOptions().setViewportSize(1280, 800));
    window.addCookies(List.of(new Cookie("usher_session", clerkToken).setUrl(site)));
    window.addInitScript("localStorage['usher.logged-in'] = 1");
    var office = window.newPage();
    office.navigate(site + "/office/" + event + "/gate");
    return office;
  }

  private static void scanByCamera(BrowserGate gate, Booking party) {
    gate.toggleCamera();
    gate.awaitVerdict("Come in", "row A, seat 1");
    assertFits(gate.page);
    // The code stays in sight while the colour fades, and is not scanned again.
    gate.page.locator(".verdict[data-tone=good][data-fresh=false]").waitFor();
    gate.toggleCamera();
    gate.awaitOnline();

    gate.type(withCapsLockAndGermanLayout(code(party, 0)));
    gate.awaitVerdict("Already used", "North door");
    assertFits(gate.page);
  }

  /** Returns a booking that was sold after the phone had lost its network. */
  private Booking scanOffline(BrowserGate gate, Booking party, Path film) throws IOException {
    gate.goOffline();
    var late = book("b-1");
    var elsewhere =
        Scan.newBuilder().setScanId("south").setCode(code(party, 1)).setGate("South door");
    clerk.call(
        GateServiceGrpc.getScanTicketMethod(),
        ScanTicketRequest.newBuilder().setParent(event).setScan(elsewhere).build());

    gate.type(withCapsLockAndGermanLayout(code(party, 1)));
    gate.awaitVerdict("Come in", "seat 2", "Decided without a network");
    gate.page.reload();
    gate.page.getByText("1 scan to upload").waitFor();
    gate.type(code(party, 1));
    gate.awaitVerdict("Already used", "North door", "seat 2");
    gate.type(code(party, 3), RUSSIAN);
    gate.awaitVerdict("Returned", "seat 4");
    gate.type(code(party, 2).replaceFirst(".{8}$", "00000000"));
    gate.awaitVerdict("Not genuine");

    BrowserGate.film(film, code(late, 0));
    gate.toggleCamera();
    gate.awaitVerdict("Come in", "Seat as on the ticket", "Decided without a network");
    assertFits(gate.page);
    gate.toggleCamera();
    return late;
  }

  private static void admitByNumber(BrowserGate gate, Booking party) {
    // All within one frame, so the browser reports the end of the open dialog after the next began.
    gate.page.evaluate(
        """
        number => {
          document.querySelector('dialog').close();
          const field = document.querySelector('.gate-input input');
          field.value = number;
          field.form.requestSubmit();
          return new Promise(requestAnimationFrame);
        }\
        """,
        party.getNumber().toLowerCase(Locale.ROOT));
    gate.button("Let in").waitFor();
    assertFits(gate.page);
    // The next visitor is scanned while the booking is open.
    gate.type(code(party, 3), TimedKeys.FRENCH);
    gate.awaitVerdict("Returned", "seat 4");
    gate.type(party.getNumber());
    gate.button("Let in").click();
    gate.awaitVerdict("Come in", "seat 3");
    gate.awaitCount(4, 4);
  }

  private void findAddedTicketsAndAReservationOffline(BrowserGate gate, Booking booking) {
    var one = SeatChoice.newBuilder();
    one.getBestAvailableBuilder().setCount(1);
    var reservation =
        clerk.call(
            CounterServiceGrpc.getReserveTicketsMethod(),
            ReserveTicketsRequest.newBuilder()
                .setParent(event)
                .setChoice(one)
                .setCustomer(Customer.newBuilder().setDisplayName("Garcin"))
                .setRequestId("reserve")
                .build());
    clerk.call(
        ExchangeServiceGrpc.getExchangeTicketsMethod(),
        ExchangeTicketsRequest.newBuilder()
            .setName(booking.getName())
            .setNewEvent(event)
            .setChoice(one)
            .setAdd(true)
            .setRequestId("add")
            .build());
    gate.awaitCount(3, 5);
    gate.goOffline();

    gate.type(booking.getNumber());
    gate.button("Let all in (2)").waitFor();
    gate.page.keyboard().press("Escape");
    gate.type(reservation.getNumber());
    gate.page.getByText("This reservation is not paid").waitFor();
    assertFits(gate.page);
  }

  private static void undoInTheOffice(Page office, Booking booking) {
    office.getByText("Already used").waitFor();
    assertFits(office);
    office.locator("tr:has-text('%s')".formatted(booking.getNumber())).getByText("Undo").click();
    office.locator("dialog .primary").click();
    office.getByText("The scan is undone.").waitFor();
  }

  private void scanInGermanWithALogin(Page page, Booking party) {
    page.setViewportSize(320, 640);
    page.navigate(site + "/gate");
    page.getByText("Deutsch").click();
    page.getByText("Huis <b>clos</b>").waitFor();
    assertFits(page);
    page.getByText("Huis <b>clos</b>").click();
    page.getByText("3 von 4 im Haus").waitFor();
    page.getByText("Ja, ich meine diesen Termin").click();
    page.getByLabel("Name, Nummer, Code").fill(code(party, 0));
    page.keyboard().press("Tab");
    page.getByText("Schon benutzt").waitFor();
    assertFits(page);
  }

  private Booking book(String... seats) {
    var email = UUID.randomUUID() + "@example.org";
    var buyer = Buyer.create(fixture.sale().anonymous(), email, "A buyer", TestCard.OK.card());
    var request = buyer.bookingRequest(event, "").toBuilder();
    request.getBookingBuilder().clearSeats();
    for (var seat : seats) {
      request.getBookingBuilder().addSeats(event + "/seats/stalls-" + seat);
    }
    return fixture.confirmed(
        buyer, buyer.client().call(BookingServiceGrpc.getCreateBookingMethod(), request.build()));
  }

  private static String code(Booking booking, int ticket) {
    return booking.getTickets(ticket).getCode();
  }

  private static String withCapsLockAndGermanLayout(String code) {
    return code.replace('Y', 'z').replace('Z', 'y').toLowerCase(Locale.ROOT);
  }

  private static void assertFits(Page page) {
    assertThat(page.evaluate("document.documentElement.scrollWidth - innerWidth")).isEqualTo(0);
    assertThat(Chromium.barriers(page)).isEmpty();
  }
}
