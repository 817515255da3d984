package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.e2e.BrowserBuyer.GOOD_CARD;
import static dev.usher.e2e.BrowserBuyer.click;
import static dev.usher.e2e.BrowserBuyer.pay;
import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.util.FieldMaskUtil;
import com.google.protobuf.util.Timestamps;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.BlockSeatsRequest;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreatePromoCodeRequest;
import dev.usher.api.booking.v1.PromoCode;
import dev.usher.api.booking.v1.RedeemTicketRequest;
import dev.usher.api.booking.v1.SeatSelector;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.house.v1.HouseServiceGrpc;
import dev.usher.api.house.v1.UpdateHouseRequest;
import dev.usher.api.newsletter.v1.Consent;
import dev.usher.api.newsletter.v1.GetConsentRequest;
import dev.usher.api.newsletter.v1.NewsletterServiceGrpc;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.Amounts;
import dev.usher.document.TestPdfs;
import dev.usher.mail.TestInbox;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.OrganizerClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Buyers who come without an account, in a phone's browser, with a real SMTP server. */
@OnOneNode
class GuestIT {
  private static final String PASSWORD = "a foyer full of umbrellas";
  private static final String NEW_PASSWORD = "three unusual words";

  private final String email = UUID.randomUUID() + "@example.org";
  private final List<String> scriptErrors = new ArrayList<>();
  private EndToEndFixture fixture;

  @BeforeEach
  void findCluster(EndToEndFixture running) {
    fixture = running;
  }

  @AfterEach
  void closeWindows() {
    assertThat(scriptErrors).isEmpty();
  }

  @Test
  void aStrangerBuysWithAnAddressAndACardAndEntersWithTheMailedTicket() throws IOException {
    var event = publish("stranger", "A Stranger Calls", "45");
    var tab = open("/");
    tab.getByText("A Stranger Calls").first().click();
    reserve(tab);
    tab.locator(".contact input").fill(email);
    tab.reload();
    BrowserBuyer.enterCard(tab, GOOD_CARD);

    assertThat(tab.locator("main input:not([name=way])").count()).isOne();
    assertShows(tab.locator("header.site"), "Log in");
    assertShows(
        tab.locator("main"), "€45", "€90", "No booking fee", "You can return tickets online until");
    assertFits(tab);
    click(tab, "Pay €90");
    tab.locator(".ticket").nth(1).waitFor();

    var mail = fixture.mail().await(email, "tickets");
    var codes = TestPdfs.qrCodes(TestPdfs.attachment(mail, ".pdf"));
    assertThat(codes).hasSize(2).doesNotHaveDuplicates();
    var gate = hireGate();
    codes.forEach(code -> redeem(gate, event, code));
    assertThat(
            catchThrowableOfType(
                    CallFailedException.class, () -> redeem(gate, event, codes.getFirst()))
                .reason())
        .isEqualTo("TICKET_ALREADY_REDEEMED");

    var elsewhere = open("/");
    click(elsewhere, "Log in");
    elsewhere.getByRole(AriaRole.DIALOG).getByText("Bought without an account?").click();
    elsewhere.locator("main").getByLabel("Email").fill(email);
    click(elsewhere, "Send me my tickets");
    elsewhere.getByText("the links are on their way").waitFor();
    assertFits(elsewhere);
    assertThat(mailedLink(email, "find")).isEqualTo(mailedLink(email, "tickets"));
  }

  @Test
  void aGuestTicksTheNewsletterAndOnlyTheButtonsOfItsLinksAct() throws IOException {
    var wording = "Send me <b>news</b> & offers.";
    setNewsletterWording(wording);
    try {
      var tab = open("/" + publish("news", "The Front Page", "45"));
      reserve(tab);
      tab.locator(".contact input").fill(email);
      assertThat(tab.getByLabel(wording).isChecked()).isFalse();
      tab.getByLabel(wording).check();
      BrowserBuyer.enterCard(tab, GOOD_CARD);
      assertFits(tab);
      click(tab, "Pay €90");
      tab.locator(".ticket").nth(1).waitFor();

      var mailed = open(mailedLink(email, "newsletter"));
      mailed.getByText(wording).waitFor();
      assertThat(consent().getState()).isEqualTo(Consent.State.STATE_UNSPECIFIED);
      click(mailed, "Subscribe");
      mailed.getByText("You have subscribed").first().waitFor();
      assertThat(consent().getWording()).isEqualTo(wording);

      mailed.navigate(site() + consent().getWithdrawalLink() + "?utm_source=tool");
      mailed.getByText("No more newsletters?").first().waitFor();
      assertFits(mailed);
      assertThat(consent().getState()).isEqualTo(Consent.State.STATE_GIVEN);
      click(mailed, "Unsubscribe");
      mailed.getByText("You have unsubscribed").first().waitFor();
      assertThat(consent().getState()).isEqualTo(Consent.State.STATE_WITHDRAWN);
    } finally {
      setNewsletterWording("");
    }
  }

  private void setNewsletterWording(String text) {
    var request = UpdateHouseRequest.newBuilder();
    request.getHouseBuilder().setNewsletterWording(text);
    request.getUpdateMaskBuilder().addPaths("newsletter_wording");
    fixture.sale().operator().call(HouseServiceGrpc.getUpdateHouseMethod(), request.build());
  }

  private Consent consent() {
    var request = GetConsentRequest.newBuilder().setEmail(email).build();
    return fixture.sale().operator().call(NewsletterServiceGrpc.getGetConsentMethod(), request);
  }

  @Test
  void aGuestIsAskedAboutATypoAndCorrectsTheAddressAfterTheSale() {
    var name = UUID.randomUUID().toString();
    var tab = open("/" + fixture.event());
    reserve(tab);
    tab.locator(".contact input").fill(name + "@gmial.com");
    tab.getByText("Did you mean gmail.com?").waitFor();
    assertFits(tab);
    pay(tab, GOOD_CARD);
    tab.getByText("We also send the tickets to " + name + "@gmial.com").waitFor();
    var wrong = mailedLink(name + "@gmial.com", "tickets");

    click(tab, "Wrong address?");
    click(tab, "Did you mean gmail.com?");
    assertFits(tab);
    click(tab, "Send the tickets");

    tab.locator("main").getByText("We also send the tickets to " + name + "@gmail.com").waitFor();
    tab.reload();
    tab.locator(".ticket").nth(1).waitFor();
    open(wrong).getByText("This link does not work").waitFor();
    open(mailedLink(name + "@gmail.com", "tickets")).locator(".ticket").nth(1).waitFor();
  }

  @Test
  void anAccountThatIsConfirmedOnAnotherDeviceShowsWhatWasBoughtAsAGuest() {
    var guest = open("/" + fixture.event());
    reserve(guest);
    guest.locator(".contact input").fill(email);
    pay(guest, GOOD_CARD);
    guest.locator(".ticket").nth(1).waitFor();
    signUp(open("/account"));

    var tab = open(mailedLink(email, "confirm"));
    tab.getByText("Please log in first").waitFor();
    assertFits(tab);
    tab.locator("main").getByText("Log in", new Locator.GetByTextOptions().setExact(true)).click();
    logIn(tab, PASSWORD);
    tab.getByText("Your address is confirmed").waitFor();

    tab.navigate(site() + "/bookings");
    tab.locator(".programme a").click();
    tab.locator(".ticket").nth(1).waitFor();
  }

  @Test
  void aGuestWhoLogsInAtTheCheckoutKeepsTheSeatsInEveryTab() {
    signUp(open("/account"));
    var tab = open("/" + fixture.event());
    reserve(tab);
    var other = tab.context().newPage();
    other.navigate(tab.url());
    other.locator(".contact").waitFor();
    tab.locator(".contact input").fill("ada@example");
    pay(tab, GOOD_CARD);
    tab.getByText("This is not an email address").waitFor();

    tab.locator(".contact").getByText("Log in").click();
    logIn(tab, "not the password");
    tab.getByText("Email or password is wrong").waitFor();
    assertFits(tab);
    logIn(tab, PASSWORD);

    other.locator(".goes-to").getByText(email).waitFor();
    assertThat(tab.getByLabel("Save this card").isChecked()).isFalse();
    click(tab, "Pay €90");
    tab.locator(".ticket").nth(1).waitFor();
    other.locator(".ticket").nth(1).waitFor();
    fixture.mail().await(email, "tickets");
  }

  @Test
  void anEventThatSellsToAccountsOnlySaysWhyAndKeepsTheChoice() throws IOException {
    var tab = open("/" + publish("open-day", "Open day", "0"));
    click(tab, "Find the best seats");
    click(tab, "Reserve 2 seats");
    tab.getByRole(AriaRole.DIALOG).getByText("tickets for each person is limited").waitFor();
    assertFits(tab);

    tab.getByText("New here?").click();
    fillSignUp(tab);
    click(tab, "Get tickets");

    tab.locator(".ticket").nth(1).waitFor();
  }

  @Test
  void aCodeOpensThePresaleAndABlockAndTakesItsDiscountOff() throws IOException {
    var event = publishPresale();
    var tab = open("/" + event);
    tab.getByText("The sale has not started yet").waitFor();
    enterCode(tab, "Have a presale code?", "strangers");
    tab.getByText("This code is unknown, or for another performance").waitFor();
    assertFits(tab);
    tab.getByLabel("Code").fill(" friends ");
    click(tab, "Apply");
    click(tab, "Find the best seats");
    tab.getByText("Reserve 2 seats · €82").waitFor();

    tab = open("/" + event + "?code=friends");
    tab.getByText("10% off each ticket").waitFor();
    assertThat(tab.url()).doesNotContain("code");
    click(tab, "List");
    tab.locator(".opener").getByText("Stalls").click();
    tab.locator(".opener").getByText("Row A").click();
    tab.locator(".seats").getByText("Seat ").first().click();
    assertFits(tab);
    click(tab, "Reserve 1 seat · €41");
    tab.locator(".countdown").waitFor();
    click(tab, "Remove the code");
    tab.getByText("These seats come only with your code").waitFor();
    assertShows(
        tab.locator(".checkout"),
        "Stalls, row A",
        "saves you €4",
        "fees of €5",
        "Includes €2.69 VAT at 7%");
    tab.setViewportSize(1280, 800);
    BrowserBuyer.enterCard(tab, GOOD_CARD);
    assertFits(tab);
    click(tab, "Pay €41");
    tab.getByText("You paid €41").waitFor();
  }

  /** Seats cost 45 euros with a fee of 5. Row A of the stalls is blocked. */
  private String publishPresale() throws IOException {
    var event = publish("presale", "For friends first", "45");
    var change =
        Event.newBuilder()
            .setName(event)
            .setFee(Amounts.parse("5", "EUR"))
            .setVatPercent("7")
            .setSaleStartTime(
                Timestamps.fromMillis(Instant.now().plus(Duration.ofHours(1)).toEpochMilli()));
    var organizer = fixture.sale().operator();
    organizer.call(
        CatalogServiceGrpc.getUpdateEventMethod(),
        UpdateEventRequest.newBuilder()
            .setEvent(change)
            .setUpdateMask(FieldMaskUtil.fromString("fee,vat_percent,sale_start_time"))
            .build());
    organizer.call(
        BookingServiceGrpc.getBlockSeatsMethod(),
        BlockSeatsRequest.newBuilder()
            .setParent(event)
            .setLabel("friends")
            .setSelector(SeatSelector.newBuilder().setSection("Stalls").setRow("A"))
            .build());
    createCode(
        event,
        "10",
        PromoCode.newBuilder().setCode("FRIENDS").setOpensPresale(true).setBlock("friends"));
    return event;
  }

  @Test
  void aCodeAtTheCheckoutCanMakeTheCardNeedless() throws IOException {
    var event = publish("invited", "By invitation", "45");
    createCode(event, "100", PromoCode.newBuilder().setCode("ON-THE-HOUSE"));
    var tab = open("/" + event);
    reserve(tab);
    tab.locator(".contact input").fill(email);

    enterCode(tab, "Have a code or voucher?", "on the house");
    tab.locator(".total").getByText("Free").waitFor();
    click(tab, "Remove the code");
    tab.locator(".total").getByText("€90").waitFor();
    enterCode(tab, "Have a code or voucher?", "on the house");
    tab.locator(".total").getByText("Free").waitFor();
    assertThat(tab.locator(".card-form")).hasCount(0);
    assertFits(tab);
    click(tab, "Get tickets");

    tab.locator(".ticket").nth(1).waitFor();
    fixture.mail().await(email, "tickets");
  }

  private void createCode(String event, String percent, PromoCode.Builder code) {
    code.getDiscountBuilder().setPercent(percent);
    var request = CreatePromoCodeRequest.newBuilder().setParent(event).setPromoCode(code).build();
    fixture.sale().operator().call(BookingServiceGrpc.getCreatePromoCodeMethod(), request);
  }

  private static void enterCode(Page tab, String opener, String code) {
    click(tab, opener);
    tab.locator(".code-field input").fill(code);
    click(tab, "Apply");
  }

  @Test
  void anAccountIsConfirmedRecoveredChangedAndErased() {
    var tab = open("/account");
    signUp(tab);
    tab.getByText("Not confirmed yet").waitFor();
    tab.navigate(site() + mailedLink(email, "confirm"));
    tab.getByText("Your address is confirmed").waitFor();
    assertFits(tab);

    tab = open("/");
    tab.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    click(tab, "Log in");
    click(tab, "Forgot your password?");
    tab.getByRole(AriaRole.DIALOG).getByLabel("Email").fill(email);
    click(tab, "Send the link");
    tab.getByText("a link is on its way").waitFor();
    var reset = site() + mailedLink(email, "reset");
    tab.navigate(reset);
    tab.getByLabel("New password").fill(NEW_PASSWORD);
    assertFits(tab);
    click(tab, "Save");
    tab.getByText("Your new password is set").waitFor();
    tab.reload();
    tab.getByLabel("New password").fill(PASSWORD);
    click(tab, "Save");
    tab.getByText("This link does not work").waitFor();
    // The page cannot know whether an attempt without an answer has used the link.
    tab.reload();
    tab.route("**/RecoverAccount", Route::abort, new Page.RouteOptions().setTimes(1));
    tab.getByLabel("New password").fill(NEW_PASSWORD);
    click(tab, "Save");
    tab.getByText("Your new password is probably set").waitFor();

    tab.navigate(site() + "/" + fixture.event());
    reserve(tab);
    BrowserBuyer.askToSaveCard(tab);
    assertFits(tab);
    pay(tab, GOOD_CARD);
    tab.getByText("You paid €").waitFor();
    changeAndErase(tab);
  }

  private void changeAndErase(Page tab) {
    tab.navigate(site() + "/account");
    // The card is saved a moment after the booking.
    tab.waitForCondition(() -> {
      tab.reload();
      tab.locator(".saved-card").or(tab.getByText("You have saved no card")).waitFor();
      return tab.locator(".saved-card").isVisible();
    });
    tab.getByLabel("Language of our emails").selectOption("de");
    tab.getByText("Saved.").waitFor();

    var password = unfold(tab, "Change the password");
    password.getByLabel("Current password").fill(NEW_PASSWORD);
    password.getByLabel("New password").fill(PASSWORD);
    password.getByText("Save").click();
    tab.getByText("Your password is changed").waitFor();

    var address = unfold(tab, "Change the address");
    address.getByLabel("New email address").fill("new-" + email);
    address.getByLabel("Current password").fill(NEW_PASSWORD);
    address.getByText("Save").click();
    tab.getByText("This is not your current password").waitFor();
    address.getByLabel("Current password").fill(PASSWORD);
    address.getByText("Save").click();
    tab.getByText("Until then nothing changes").waitFor();
    assertThat(fixture.mail().await("new-" + email, "confirm").subject()).contains("E-Mail");
    tab.navigate(site() + mailedLink("new-" + email, "confirm"));
    tab.getByLabel("was mistyped, or somebody else can read it").check();
    assertFits(tab);
    click(tab, "Confirm the address");
    tab.getByText("Your new tickets and vouchers are on their way").waitFor();
    tab.getByRole(AriaRole.LINK).getByText("Go to your account").click();

    var erasure = unfold(tab, "Delete your account");
    erasure.getByText("You still have:").waitFor();
    assertFits(tab);
    click(tab, "Remove Visa ending in 4242");
    tab.getByText("You have saved no card").waitFor();
    erasure.getByRole(AriaRole.CHECKBOX).check();
    erasure.getByLabel("Password").fill(PASSWORD);

    click(tab, "Delete my account for good");
    tab.getByText("Your account is deleted").waitFor();
    assertFits(tab);
    click(tab, "Log in");
    tab.getByRole(AriaRole.DIALOG).getByLabel("Email").fill("new-" + email);
    tab.getByRole(AriaRole.DIALOG).getByLabel("Password").fill(PASSWORD);
    tab.keyboard().press("Enter");
    tab.getByText("Email or password is wrong").waitFor();
  }

  private String site() {
    return fixture.site();
  }

  /** In a window of its own, without a session. */
  private Page open(String path) {
    var window =
        fixture.browser().newWindow(new Browser.NewContextOptions().setViewportSize(360, 700));
    window.onWebError(error -> scriptErrors.add(error.error()));
    var tab = window.newPage();
    tab.navigate(site() + path);
    return tab;
  }

  private String publish(String id, String title, String euros) throws IOException {
    var organizer = new OrganizerClient(fixture.sale().operator());
    var venue = organizer.importVenue(id, Files.readAllBytes(Path.of("conf/venues/theatre.json")));
    var start = Instant.now().plus(Duration.ofHours(2));
    return organizer.publish(id, title, venue, Amounts.parse(euros, "EUR"), start).getName();
  }

  private static void reserve(Page tab) {
    click(tab, "Find the best seats");
    click(tab, "Reserve 2 seats");
    tab.locator(".countdown").waitFor();
  }

  private void signUp(Page accountPage) {
    click(accountPage, "Create an account");
    fillSignUp(accountPage);
    accountPage.getByText("Saved cards").first().waitFor();
  }

  private void fillSignUp(Page tab) {
    tab.getByRole(AriaRole.DIALOG).getByLabel("Name").fill("Ada");
    logIn(tab, PASSWORD);
  }

  private void logIn(Page tab, String password) {
    var dialog = tab.getByRole(AriaRole.DIALOG);
    dialog.getByLabel("Email").fill(email);
    dialog.getByLabel("Password").fill(password);
    dialog.locator(".primary").click();
  }

  private static Locator unfold(Page tab, String summary) {
    var details = tab.locator("details").filter(hasText(summary));
    details.locator("summary").click();
    return details;
  }

  /** Path and fragment of the first link in a mail. */
  private String mailedLink(String address, String kind) {
    var link = URI.create(TestInbox.links(fixture.mail().await(address, kind).text()).getFirst());
    return link.getPath() + "#" + link.getFragment();
  }

  private UsherClient hireGate() {
    var user =
        User.newBuilder().setEmail("gate-" + email).setDisplayName("Gate").addRoles(Role.ROLE_GATE);
    var operator = fixture.sale().operator();
    operator.call(
        AuthServiceGrpc.getCreateUserMethod(),
        CreateUserRequest.newBuilder().setUser(user).setPassword(PASSWORD).build());
    return Buyer.logIn(operator, user.getEmail(), PASSWORD);
  }

  private static void redeem(UsherClient gate, String event, String code) {
    var request =
        RedeemTicketRequest.newBuilder()
            .setEvent(event)
            .setCode(code)
            .setRequestId(UUID.randomUUID().toString());
    gate.call(BookingServiceGrpc.getRedeemTicketMethod(), request.build());
  }

  private static Locator.FilterOptions hasText(String text) {
    return new Locator.FilterOptions().setHasText(text);
  }

  private static void assertFits(Page tab) {
    assertThat(tab.evaluate("document.documentElement.scrollWidth - innerWidth"))
        .as(tab.url())
        .isEqualTo(0);
    assertThat(Chromium.barriers(tab)).as(tab.url()).isEmpty();
  }
}
