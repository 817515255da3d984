package dev.usher.e2e;

import static dev.usher.e2e.BrowserBuyer.GOOD_CARD;
import static dev.usher.e2e.BrowserBuyer.click;
import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.Cookie;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.DeleteHoldRequest;
import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.house.v1.HouseServiceGrpc;
import dev.usher.api.house.v1.SetTranslationsRequest;
import dev.usher.api.order.v1.HoldSeriesRequest;
import dev.usher.api.order.v1.Series;
import dev.usher.api.order.v1.SeriesServiceGrpc;
import dev.usher.document.TestPdfs;
import dev.usher.mail.transport.Mail;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A German guest buys in each way, is refused, returns tickets and loses a show. */
final class GermanWalk implements AutoCloseable {
  static final String SERIES = "classics";

  /** Words that German lacks, and the untranslated name of the series. */
  private static final Pattern ENGLISH =
      Pattern.compile(
          "\\b(the|your?|and|with|for|this|is|are|of|to|from|not|please|paid|pay|order|booking|seats?"
              + "|voucher|refund|subscription|total|%s)\\b".formatted(SERIES),
          Pattern.CASE_INSENSITIVE);

  private static final Map<String, String> TRANSLATIONS =
      Map.of(SERIES, "Klassiker", "For the roof", "Für das Dach", "Tosca", "Floria Tosca");

  private final EndToEndFixture fixture;
  private final BrowserBuyer guest;
  private final Series series;
  private final String email = UUID.randomUUID() + "@example.org";
  private final Page tab;

  GermanWalk(EndToEndFixture fixture, BrowserBuyer guest, Series series) {
    this.fixture = fixture;
    this.guest = guest;
    this.series = series;
    translate(true);
    tab = guest.openTab("contact");
    tab.evaluate("localStorage['usher.language'] = 'de'");
  }

  void run() {
    var code = buyAGift();
    payByCardAndReturn();
    var byIdeal = payByIdeal();
    payByVoucherAndReturn(code);
    payABasketAndReturnAPart();
    subscribe();
    cancelTheShow(byIdeal);
    var mails = fixture.mail().to(email);
    mails.forEach(GermanWalk::assertGerman);
    // By card, iDEAL and voucher.
    assertThat(mails)
        .filteredOn(mail -> mail.subject().startsWith("Ihre Karten: Floria Tosca"))
        .hasSize(3);
  }

  private String buyAGift() {
    open("vouchers/buy?amount=20");
    tab.locator(".contact input").fill(email);
    pay(GOOD_CARD);
    read(".voucher code");
    return tab.locator(".voucher code").innerText();
  }

  private void payByCardAndReturn() {
    open(hold(0));
    pay("4000000000000002");
    read(".payment .note");
    OrdersIT.moveByAnHour(fixture, series.getEvents(0));
    // The guest orders again while the page still waits for the moved event.
    tab.route("**/GetEvent", route -> {});
    pay(GOOD_CARD);
    read("text=Der neue Termin ist");
    tab.waitForRequest("**/CreateBooking", this::submit);
    tab.unrouteAll();
    awaitTickets();
    giveBack("auf Ihre Zahlungskarte");
  }

  private String payByIdeal() {
    open(hold(0));
    tab.getByLabel("iDEAL").check();
    submit();
    click(tab, "Approve");
    awaitTickets();
    assertThat(tab.getByText("Bestellung").count()).isZero();
    return guest.nameIn(tab);
  }

  private void payByVoucherAndReturn(String code) {
    tab.evaluate(
        "code => sessionStorage['usher.extras'] = JSON.stringify({ vouchers: [{ code }], donation:"
            + " '3' })",
        code);
    open(hold(0));
    pay(GOOD_CARD);
    awaitTickets();
    assertShows(tab.locator(".order-extras"), "Gutschein Nr.", "Spende");
    giveBack("auf den Gutschein zurück");
  }

  private void payABasketAndReturnAPart() {
    hold(0);
    var ending = DeleteHoldRequest.newBuilder().setName(hold(1)).build();
    int charges = guest.charges().size();
    open("basket");
    tab.route(
        "**/CreateOrder",
        route -> {
          guest.client.call(BookingServiceGrpc.getDeleteHoldMethod(), ending);
          route.resume();
        });
    pay(GOOD_CARD);
    read("text=/Floria Tosca, .*: Ihre Reservierung/");
    assertThat(guest.charges()).hasSize(charges);
    tab.unrouteAll();

    hold(1);
    open("basket");
    pay(GOOD_CARD);
    read(".order-page .basket-part a");
    tab.locator(".basket-part a").last().click();
    giveBack("auf Ihre Zahlungskarte");
    tab.goBack();
    read("text=Buchung storniert");
    assertThat(tab.locator(".basket-part a.primary").count()).isOne();
  }

  /** It needs an account. */
  private void subscribe() {
    var request = HoldSeriesRequest.newBuilder().setName(series.getName());
    request.addChoicesBuilder().addSeats(series.getEvents(0) + "/seats/stalls-a-1");
    var token = BrowserBuyer.signUp(fixture.sale().anonymous(), "abo-" + email).getToken();
    tab.context().addCookies(List.of(new Cookie("usher_session", token).setUrl(guest.site)));
    guest.client.withToken(token).call(SeriesServiceGrpc.getHoldSeriesMethod(), request.build());
    open("basket");
    pay(GOOD_CARD);
    read(".order-page .basket-part a");
    tab.locator(".basket-part a").first().click();
    read("text=Umtausch ist möglich, Rückgabe nicht");
    var mail = fixture.mail().await("abo-" + email, "tickets");
    assertGerman(mail);
    assertThat(mail.text()).contains("Klassiker");
  }

  private void cancelTheShow(String booking) {
    var request = CancelEventRequest.newBuilder().setName(series.getEvents(0)).setReason("Sturm");
    fixture.sale().operator().call(CatalogServiceGrpc.getCancelEventMethod(), request.build());
    open(booking);
    read("text=über iDEAL");
    fixture
        .mail()
        .await(email, mail -> mail.id().startsWith("cancelled") && mail.text().contains("iDEAL"));
  }

  /** The page and the mail have the same number. */
  private void awaitTickets() {
    read(".ticket");
    var number = tab.locator("b.booking-number").innerText();
    fixture.mail().await(email, mail -> mail.text().contains(number));
  }

  private void giveBack(String promise) {
    tab.locator(".booking > .cancel > button").click();
    read(".shares:has-text('" + promise + "')");
    tab.locator(".asking button.quiet").click();
    read(".over-booking");
  }

  private String hold(int date) {
    return guest.reserveElsewhere(series.getEvents(date), Duration.ofMinutes(5));
  }

  private void open(String path) {
    tab.navigate(guest.site + "/" + path);
  }

  private void pay(String card) {
    BrowserBuyer.enterCard(tab, card);
    submit();
  }

  private void submit() {
    read(".payment > button.primary:enabled");
    tab.locator(".payment > button.primary").click();
  }

  private void read(String awaited) {
    try {
      tab.locator(awaited).first().waitFor();
    } catch (TimeoutError e) {
      throw new AssertionError(
          "%s is missing on the page: %s".formatted(awaited, tab.locator("main").innerText()), e);
    }
    assertGerman(tab.locator("main").innerText());
  }

  private static void assertGerman(Mail mail) {
    assertGerman(mail.subject() + "\n" + mail.text());
    mail.attachments().stream()
        .filter(file -> file.fileName().endsWith(".pdf"))
        .forEach(file -> assertGerman(file.fileName() + "\n" + TestPdfs.text(file.content())));
  }

  private static void assertGerman(String text) {
    var prose = text.replaceAll("http\\S+", "");
    assertThat(ENGLISH.matcher(prose).results().map(MatchResult::group)).as(text).isEmpty();
  }

  private void translate(boolean isOn) {
    var request = SetTranslationsRequest.newBuilder().setLanguageCode("de");
    TRANSLATIONS.forEach((original, text) ->
        request.addTranslationsBuilder().setOriginal(original).setText(isOn ? text : ""));
    fixture.sale().operator().call(HouseServiceGrpc.getSetTranslationsMethod(), request.build());
  }

  @Override
  public void close() {
    translate(false);
  }
}
