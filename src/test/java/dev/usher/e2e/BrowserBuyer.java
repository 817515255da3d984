package dev.usher.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.util.Durations;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.Proxy;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateGuestSessionRequest;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.BestAvailable;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.cli.client.UsherClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A new account or guest, with its session in a phone's browser window of its own, behind a {@link
 * ClientProxy}.
 */
final class BrowserBuyer implements AutoCloseable {
  static final String GOOD_CARD = "4242424242424242";
  static final String CARD_WITH_3D_SECURE = "4000002500003155";

  final ClientProxy proxy;
  final BrowserContext window;
  final ProviderAccount provider;

  /** Calls with the buyer's session, as from another device. */
  final UsherClient client;

  /** Exceptions that the pages' scripts did not catch. */
  final List<String> scriptErrors = new ArrayList<>();

  final String site;
  private final String userId;

  BrowserBuyer(EndToEndFixture fixture) throws IOException {
    this(fixture, new Browser.NewContextOptions());
  }

  BrowserBuyer(EndToEndFixture fixture, Browser.NewContextOptions options) throws IOException {
    this(fixture, options, signUp(fixture.sale().anonymous()));
  }

  /** One who has not given an address yet. */
  static BrowserBuyer guest(EndToEndFixture fixture) throws IOException {
    var session =
        fixture
            .sale()
            .anonymous()
            .call(
                AuthServiceGrpc.getCreateGuestSessionMethod(),
                CreateGuestSessionRequest.getDefaultInstance());
    return new BrowserBuyer(fixture, new Browser.NewContextOptions(), session);
  }

  private BrowserBuyer(EndToEndFixture fixture, Browser.NewContextOptions options, Session session)
      throws IOException {
    userId = session.getUser().getName().substring("users/".length());
    client = fixture.sale().anonymous().withToken(session.getToken());
    site = fixture.site();
    provider = new ProviderAccount(fixture.cluster().layout());
    proxy = new ClientProxy(fixture.cluster().layout());
    window =
        fixture
            .browser()
            .newWindow(
                options
                    .setViewportSize(390, 700)
                    .setProxy(new Proxy(proxy.address()).setBypass("<-loopback>")));
    window.addCookies(List.of(new Cookie("usher_session", session.getToken()).setUrl(site)));
    window.addInitScript(
        "if (origin === '%s') localStorage['usher.logged-in'] = 1".formatted(site));
    window.onWebError(error -> scriptErrors.add(error.error()));
  }

  private static Session signUp(UsherClient anonymous) {
    return signUp(anonymous, UUID.randomUUID() + "@example.org");
  }

  static Session signUp(UsherClient anonymous, String email) {
    var password = UUID.randomUUID().toString();
    anonymous.call(
        AuthServiceGrpc.getCreateUserMethod(),
        CreateUserRequest.newBuilder()
            .setUser(User.newBuilder().setEmail(email).setDisplayName("Buyer"))
            .setPassword(password)
            .setRequestId(UUID.randomUUID().toString())
            .build());
    return anonymous.call(
        AuthServiceGrpc.getCreateSessionMethod(),
        CreateSessionRequest.newBuilder().setEmail(email).setPassword(password).build());
  }

  /**
   * @param name of an event, hold or booking, or another path without its first slash
   */
  Page openTab(String name) {
    var tab = window.newPage();
    tab.navigate(site + "/" + name);
    return tab;
  }

  /** Opens the event in a new tab and reserves its two best seats. */
  Page reserve(String event) {
    var tab = openTab(event);
    click(tab, "Find the best seats");
    click(tab, "Reserve 2 seats");
    tab.locator(".countdown").waitFor();
    return tab;
  }

  /** Reserves the two best seats as on another device. Returns the hold's name. */
  String reserveElsewhere(String event, Duration ttl) {
    var request =
        CreateHoldRequest.newBuilder()
            .setParent(event)
            .setBestAvailable(BestAvailable.newBuilder().setCount(2))
            .setTtl(Durations.fromMillis(ttl.toMillis()))
            .setRequestId(UUID.randomUUID().toString());
    return client.call(BookingServiceGrpc.getCreateHoldMethod(), request.build()).getName();
  }

  /** The name of the hold or booking that a tab shows. */
  String nameIn(Page tab) {
    return tab.url().substring(site.length() + 1);
  }

  /** By the provider's ledger. */
  List<JsonNode> charges() {
    return provider.charges(userId);
  }

  static void click(Page tab, String button) {
    tab.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).first().click();
  }

  /** A guest who is asked for an address enters one too. */
  static void enterCard(Page tab, String number) {
    var form = tab.frameLocator(".card-form[aria-busy=false]");
    form.locator("#number").fill(number);
    form.locator("#expiry").fill("1239");
    form.locator("#cvc").fill("123");
    var email = tab.locator(".contact input");
    if (email.isVisible() && email.inputValue().isEmpty()) {
      email.fill(UUID.randomUUID() + "@example.org");
    }
  }

  /** By keyboard, because the box moves when the card form above it reports its height. */
  static void askToSaveCard(Page tab) {
    tab.locator(".card-form[aria-busy=false]").waitFor();
    tab.getByLabel("Save this card").press("Space");
    tab.locator("label.check [type=checkbox]:checked").waitFor();
  }

  static void pay(Page tab, String cardNumber) {
    enterCard(tab, cardNumber);
    click(tab, "Pay €");
  }

  @Override
  public void close() {
    window.close();
    proxy.close();
  }
}
