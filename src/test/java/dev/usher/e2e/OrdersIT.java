package dev.usher.e2e;

import static dev.usher.e2e.BrowserBuyer.GOOD_CARD;
import static dev.usher.e2e.BrowserBuyer.click;
import static dev.usher.e2e.BrowserBuyer.pay;
import static dev.usher.e2e.PageText.assertShows;
import static dev.usher.e2e.PageText.assertShowsOnly;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreatePromoCodeRequest;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.api.house.v1.HouseServiceGrpc;
import dev.usher.api.house.v1.UpdateHouseRequest;
import dev.usher.api.order.v1.DeleteSeriesRequest;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.SaveSeriesRequest;
import dev.usher.api.order.v1.Series;
import dev.usher.api.order.v1.SeriesServiceGrpc;
import dev.usher.app.testing.TextClient;
import dev.usher.cli.term.Amounts;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A guest's basket, vouchers and exchange, on a phone; and a subscription. */
@OnOneNode
class OrdersIT {
  /** As Chrome translates: each text gives way to two nested elements, here in capitals. */
  private static final String TRANSLATE =
      """
      () => {
        const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        const texts = [];
        while (walker.nextNode()) texts.push(walker.currentNode);
        for (const text of texts.filter((each) => each.data.trim() && !each.parentNode.closest('font'))) {
          const font = document.createElement('font');
          font.appendChild(document.createElement('font')).append(text.data.toUpperCase());
          text.replaceWith(font);
        }
      }\
      """;

  private static String first = "";
  private static String second = "";
  private static long ticketMinor;

  private BrowserBuyer guest;

  @BeforeAll
  static void openTheShop(EndToEndFixture fixture) throws IOException {
    first = DemoPageIT.saleOfTheatre(fixture, "basket-1").event().getName();
    second = DemoPageIT.saleOfTheatre(fixture, "basket-2").event().getName();
    ticketMinor = Amounts.minor(fixture.sale().price());
    offer(fixture, "250 EUR", "For the roof");
  }

  @AfterAll
  static void sellOnlyTickets(EndToEndFixture fixture) {
    offer(fixture, "", "");
  }

  @BeforeEach
  void enter(EndToEndFixture fixture) throws IOException {
    guest = BrowserBuyer.guest(fixture);
  }

  @AfterEach
  void leave() {
    guest.close();
    assertThat(guest.scriptErrors).isEmpty();
  }

  @Test
  void twoShowsWithAVoucherAndIdealSurviveAReloadAtEachStep(EndToEndFixture fixture)
      throws IOException {
    String code;
    try (var friend = BrowserBuyer.guest(fixture)) {
      var gift = friend.openTab("vouchers");
      gift.getByLabel("Amount").fill("300,-");
      gift.getByText("above 0 and up to €250").waitFor();
      gift.getByLabel("Amount").fill("20 $");
      gift.getByText("Write it like").waitFor();
      gift.getByLabel("Amount").fill("20,50 €");
      click(gift, "Continue to payment");
      pay(gift, GOOD_CARD);
      code = gift.locator(".voucher code").innerText();
      theOfficeSaysThatANewAddressReplacesTheCode(fixture, friend.nameIn(gift));
    }
    for (var event : List.of(first, second)) {
      var promo = CreatePromoCodeRequest.newBuilder().setParent(event);
      promo
          .getPromoCodeBuilder()
          .setCode("BOTH")
          .getDiscountBuilder()
          .setAmount(Amounts.parse("1", "EUR"));
      fixture.sale().operator().call(BookingServiceGrpc.getCreatePromoCodeMethod(), promo.build());
    }
    long dueMinor = 4 * (ticketMinor - 100) + 300 - 2050;

    var tab = guest.reserve(first);
    reloadAt(tab, "Add another performance");
    tab.getByText("Add another performance").click();
    reloadAt(tab, "2 seats reserved");
    tab.navigate(guest.site + "/" + second);
    click(tab, "Find the best seats");
    tab.getByText("2 seats reserved").waitFor();
    click(tab, "Reserve 2 seats");
    reloadAt(tab, "Your basket");
    tab.goBack();
    tab.locator(".reservation").getByText("2 shows").waitFor();
    redeem(tab, code);
    reloadAt(tab, "This voucher has €20.50");
    assertThat(Chromium.barriers(tab)).isEmpty();
    tab.locator(".reservation a").click();
    tab.locator(".contact input").fill(UUID.randomUUID() + "@example.org");
    redeem(tab, "both");
    tab.getByText("saves you €2").nth(1).waitFor();
    tab.getByText("Add a donation").click();
    tab.getByLabel("Donation in EUR").fill("3");
    reloadAt(tab, "Pay " + euros(dueMinor));
    assertThat(Chromium.barriers(tab)).isEmpty();

    goToTheBank(tab);
    tab.goBack();
    reloadAt(tab, "Continue to iDEAL");
    var cancelled = guest.openTab(guest.nameIn(tab));
    click(tab, "Pay another way");
    reloadAt(cancelled, "We have received no money for it");
    reloadAt(tab, "Pay " + euros(dueMinor));
    assertThat(charges()).isEmpty();

    goToTheBank(tab);
    click(tab, "Approve");
    reloadAt(tab, "Thank you for your order");

    assertThat(charges()).containsExactly(dueMinor);
    assertShowsOnly(
        tab.locator(".money"),
        "You paid %s. %s of that was paid with iDEAL | Wero."
            .formatted(euros(dueMinor + 2050), euros(dueMinor)));
    assertThat(tab.getByText("See the tickets").count()).isEqualTo(2);
    assertShows(tab.locator(".order"), "Its balance is now €0.");
    assertThat(Chromium.barriers(tab)).isEmpty();
    assertThat(
            tab.waitForDownload(() -> click(tab, "Download the confirmation")).suggestedFilename())
        .startsWith("order-");
    var right = UUID.randomUUID() + "@example.org";
    click(tab, "Wrong address?");
    tab.locator(".wrong-address input").fill(right);
    click(tab, "Send the email");
    reloadAt(tab, "Emails about this order go to " + right);
    tab.getByText("See the tickets").last().click();
    reloadAt(tab, "Enjoy The Magic Flute");
  }

  @Test
  void aTranslatedCheckoutChargesTheSumOnItsButton() {
    var tab = guest.reserve(first);
    var button = tab.locator("button.primary", new Page.LocatorOptions().setHasText("Pay €"));
    tab.getByText("Add a donation").click();
    BrowserBuyer.enterCard(tab, GOOD_CARD);
    tab.evaluate(TRANSLATE);
    assertShowsOnly(button, "PAY " + euros(2 * ticketMinor));
    var countdown = tab.locator(".countdown b");
    var timeLeft = countdown.innerText();
    tab.waitForCondition(() -> !countdown.innerText().equals(timeLeft));

    for (int donation : List.of(5, 0, 10)) {
      tab.getByLabel("Donation in EUR").fill(String.valueOf(donation));
      var sum = euros(2 * ticketMinor + 100L * donation);
      tab.waitForCondition(() -> button.isEnabled() && button.innerText().equals("Pay " + sum));
      tab.evaluate(TRANSLATE);
      assertShowsOnly(button, "PAY " + sum);
    }
    button.click();

    tab.locator(".ticket").first().waitFor();
    assertThat(charges()).containsExactly(2 * ticketMinor + 1000);
  }

  @Test
  void aGermanGuestMeetsNoEnglishInAnyWayOfBuying(EndToEndFixture fixture) throws IOException {
    var operator = fixture.sale().operator();
    var hall =
        new OrganizerClient(operator)
            .importVenue("walk", Files.readAllBytes(Path.of("conf", "venues", "theatre.json")));
    var series = saveSeries(fixture, GermanWalk.SERIES, hall, Series.newBuilder());
    try (var walk = new GermanWalk(fixture, guest, series)) {
      walk.run();
    } finally {
      operator.call(
          SeriesServiceGrpc.getDeleteSeriesMethod(),
          DeleteSeriesRequest.newBuilder().setName(series.getName()).build());
    }
  }

  @Test
  void aGiftWhoseAnswerIsLostIsChargedOnceAndCanBeReturned() {
    var tab = guest.openTab("vouchers/buy?amount=30");
    tab.route(
        "**/CreateOrder",
        route -> {
          route.fetch();
          route.abort();
        });
    pay(tab, GOOD_CARD);
    reloadAt(tab, "We do not know yet");
    tab.unrouteAll();

    tab.getByLabel("A greeting").fill("Hello\n".repeat(8));
    click(tab, "Download the voucher");
    tab.getByText("Please keep the greeting to 200 characters").waitFor();
    click(tab, "Return this voucher");
    click(tab, "Return it");

    tab.getByText("You paid €30. We have refunded €30 to your card.").waitFor();
    assertThat(charges()).containsExactly(3000L);

    tab.getByText("Withdraw from contract here").click();
    tab.getByText("Withdrawal form").waitFor();
    tab.getByLabel("Your name").fill("Ada");
    tab.getByLabel("Email").first().fill(UUID.randomUUID() + "@example.org");
    tab.getByLabel("Order number").fill("12");
    click(tab, "Confirm withdrawal");
    tab.getByText("has eight characters").waitFor();
    assertThat(Chromium.barriers(tab)).isEmpty();
    tab.getByLabel("Order number").fill("");
    click(tab, "Confirm withdrawal");
    reloadAt(tab, "We have received your withdrawal");
  }

  @Test
  void anExchangeCostsTheDifferenceAndItsTicketsCanBeReturnedForCredit(EndToEndFixture fixture) {
    var tab = guest.openTab(guest.reserveElsewhere(first, Duration.ofMinutes(5)));
    tab.locator(".facts time").waitFor();
    var shown = tab.locator(".facts time").innerText();
    moveByAnHour(fixture, first);
    pay(tab, GOOD_CARD);
    tab.getByText("It now takes place on").waitFor();
    PlaywrightAssertions.assertThat(tab.locator(".facts time")).not().hasText(shown);
    assertThat(charges()).isEmpty();
    click(tab, "Pay €");
    tab.getByText("Exchange for another date").waitFor();
    var bought = tab.url();
    tab.getByText("Exchange for another date").click();
    tab.locator(".order [type=checkbox]").first().uncheck();
    click(tab, "Choose new seats");
    tab.getByText("Trading in 1 ticket").waitFor();
    tab.navigate(guest.site + "/" + guest.reserveElsewhere(second, Duration.ofMinutes(5)));
    pay(tab, GOOD_CARD);
    tab.getByText("came from your old tickets").waitFor();
    assertThat(charges()).containsExactlyInAnyOrder(2 * ticketMinor, ticketMinor);

    click(tab, "Cancel this booking");
    var asVoucher = tab.getByLabel("voucher instead");
    assertThat(asVoucher.isChecked()).isFalse();
    tab.getByText("goes back to your card").waitFor();
    asVoucher.check();
    tab.getByText("You get a new voucher for " + euros(2 * ticketMinor)).waitFor();
    click(tab, "Cancel the booking");
    tab.getByText(euros(2 * ticketMinor) + " went to a voucher").waitFor();
    // One for the old ticket, and one for the difference.
    var code = tab.locator(".voucher code").nth(1).innerText();
    assertThat(tab.waitForDownload(() -> click(tab, "Download the voucher")).path())
        .isNotEmptyFile();

    tab.navigate(guest.site + "/vouchers");
    tab.getByLabel("Voucher code").fill(code);
    click(tab, "Check");
    assertShowsOnly(tab.locator(".worth b"), euros(ticketMinor));

    try {
      setRun(fixture, "basket");
      tab.navigate(bought);
      tab.getByText("Exchange for another date").click();
      tab.getByLabel("Nothing to pay").check();
      assertThat(Chromium.barriers(tab)).isEmpty();
      click(tab, "Reserve these seats");
      tab.getByText("Your seats are reserved").waitFor();
      tab.locator(".payment .primary:enabled").click();
      tab.getByText("came from your old tickets").waitFor();
      assertThat(charges()).hasSize(2);
    } finally {
      setRun(fixture, "");
    }
  }

  private static void setRun(EndToEndFixture fixture, String run) {
    for (var name : List.of(first, second)) {
      var request = UpdateEventRequest.newBuilder();
      request.getEventBuilder().setName(name).setRun(run);
      request.getUpdateMaskBuilder().addPaths("run");
      fixture.sale().operator().call(CatalogServiceGrpc.getUpdateEventMethod(), request.build());
    }
  }

  @Test
  void aSubscriptionIsOneItemAndIsRenewedWithOnePressBeforeTheSale(EndToEndFixture fixture)
      throws IOException {
    var operator = fixture.sale().operator();
    var later = Timestamps.fromSeconds(4_000_000_000L);
    var hall =
        new OrganizerClient(operator)
            .importVenue("abo", Files.readAllBytes(Path.of("conf", "venues", "theatre.json")));
    saveSeries(fixture, "autumn", hall, Series.newBuilder());
    saveSeries(fixture, "spring", hall, Series.newBuilder().setSaleStartTime(later));
    try (var buyer = new BrowserBuyer(fixture)) {
      var tab = buyer.openTab("");
      tab.getByText("Subscriptions").first().click();
      tab.getByText("Dates and seats").first().click();
      click(tab, "One seat less");
      click(tab, "Find the best seats");
      tab.getByText("less than single tickets").waitFor();
      tab.locator(".choice .remove").click();
      List.of("List", "Stalls", "Row C", "Seat 5").forEach(button -> click(tab, button));
      reloadAt(tab, "Stalls, row C, seat 5");
      assertThat(Chromium.barriers(tab)).isEmpty();
      click(tab, "Reserve the subscription");
      reloadAt(tab, "Your basket");
      assertShows(tab.locator(".basket-part"), "autumn", "seat 5", "€19.99");
      assertShows(tab.locator(".conditions"), "no statutory right");
      tab.getByText("can be exchanged, but not returned").waitFor();
      tab.getByText("VAT at 7%.").waitFor();
      pay(tab, GOOD_CARD);
      tab.getByText("See the tickets").first().click();
      tab.locator("b.booking-number").waitFor();
      tab.getByText("Subscription autumn").waitFor();
      assertShows(tab.locator(".ticket-terms"), "but not returned");

      operator.call(
          SeriesServiceGrpc.getRenewSeriesMethod(),
          RenewSeriesRequest.newBuilder()
              .setName("series/spring")
              .setRenewedSeries("series/autumn")
              .setRenewEndTime(later)
              .build());
      tab.navigate(buyer.site + "/subscriptions/spring");
      click(tab, "Renew with these seats");
      click(tab, "Remove spring");
      tab.getByText("You have no reserved seats").waitFor();
      tab.goBack();
      click(tab, "Renew with these seats");
      tab.getByText("Subscription: Stalls, row C, seat 5").waitFor();
      pay(tab, GOOD_CARD);
      tab.getByText("Thank you for your order").waitFor();

      assertThat(buyer.charges())
          .map(charge -> charge.get("amount_received").asLong())
          .containsExactly(1999L, 1999L);
      assertThat(buyer.scriptErrors).isEmpty();
    } finally {
      for (var name : List.of("series/autumn", "series/spring")) {
        operator.call(
            SeriesServiceGrpc.getDeleteSeriesMethod(),
            DeleteSeriesRequest.newBuilder().setName(name).build());
      }
    }
  }

  @Test
  void aSubscriberOfTheBoxOfficePaysByLinkAndChangesANightWithANewAccount(EndToEndFixture fixture)
      throws IOException {
    var operator = fixture.sale().operator();
    var hall =
        new OrganizerClient(operator)
            .importVenue("nights", Files.readAllBytes(Path.of("conf", "venues", "theatre.json")));
    var series = saveSeries(fixture, "winter", hall, Series.newBuilder());
    var other =
        new OrganizerClient(operator)
            .publish(
                "winter92",
                "Tosca",
                hall,
                fixture.sale().price(),
                Instant.now().plus(Duration.ofDays(92)));
    var staff = new TextClient(operator);
    for (var event : List.of(series.getEvents(0), other.getName())) {
      staff.call("UpdateEvent", "event { name: '%s' run: 'tosca' }", event);
    }
    var clerk = new TextClient(fixture.sale().anonymous().withToken(CounterIT.newClerk(fixture)));
    var held =
        clerk.call(
            "HoldSeries",
            "name: '%s' at_counter: true choices { seats: '%s/seats/stalls-c-5' }",
            series.getName(),
            series.getEvents(0));
    var email = UUID.randomUUID() + "@example.org";
    var link =
        clerk
            .call(
                "ReserveOrder",
                "items { holds: %s } customer { email: '%s' } pay_by_time { seconds: %d }"
                    + " request_id: 'winter'",
                held.findValues("hold"),
                email,
                Instant.now().plus(Duration.ofDays(1)).getEpochSecond())
            .required("link")
            .asText();
    try (var window =
        fixture.browser().newWindow(new Browser.NewContextOptions().setViewportSize(390, 700))) {
      window.onWebError(error -> guest.scriptErrors.add(error.error()));
      window.addInitScript(
          "if (origin === '%s') localStorage['usher.language'] = 'de'".formatted(fixture.site()));
      var tab = window.newPage();
      tab.navigate(fixture.site() + link);
      BrowserBuyer.enterCard(tab, GOOD_CARD);
      tab.locator(".payment .primary").click();
      tab.locator(".order-page .basket-part a").first().waitFor();
      tab.navigate(fixture.site() + link);
      tab.getByText("Bezahlt.").waitFor();
      tab.locator(".basket-part a").click();
      tab.locator(".order-page .basket-part a").first().click();
      tab.getByText("Termin tauschen").click();
      tab.locator("main button.quiet").waitFor();
      tab.locator("main button.quiet").click();
      tab.locator("dialog [name=name]").fill("Erna");
      tab.locator("dialog [name=email]").fill(email);
      tab.locator("dialog [name=password]").fill(UUID.randomUUID().toString());
      tab.locator("dialog .primary").click();
      tab.getByText("Bitte öffnen Sie den Link").waitFor();
      var text =
          fixture.mail().await(email, mail -> mail.text().contains("/account/confirm#")).text();
      tab.navigate(fixture.site() + text.replaceFirst("(?s).*(/account/confirm#\\S+).*", "$1"));
      tab.getByText("Weiter zum Umtausch").click();
      tab.getByLabel("Ihre gewohnten Plätze").check();
      assertShows(tab.locator(".order"), "Reihe C, Platz 5", "Nichts zu zahlen");
      assertThat(Chromium.barriers(tab)).isEmpty();
      click(tab, "Auf diesen Termin tauschen");
      tab.locator(".ticket").waitFor();
      assertThat(tab.url()).contains(other.getName());

      tab.navigate(fixture.site() + "/bookings");
      tab.locator(".subscription a").first().waitFor();
      tab.locator(".subscription a[href*=winter92]").click();
      tab.getByText("Termin tauschen").click();
      click(tab, "Plätze selbst wählen");
      click(tab, "Neue Plätze wählen");
      tab.navigate(fixture.site() + "/" + series.getEvents(0));
      tab.getByText("Abo-Karten lassen sich umtauschen").waitFor();
      tab.locator(".wish > .primary").click();
      tab.locator(".choice .primary").click();
      tab.getByText("Eine Karte kostet so viel wie bisher").waitFor();
      PlaywrightAssertions.assertThat(tab.locator(".order .total")).containsText("10");
    } finally {
      staff.call("DeleteSeries", "name: '%s'", series.getName());
    }
  }

  @Test
  void aClerkReservesAgainForALapsedSubscriberAndPrintsWhatGoesByPost(EndToEndFixture fixture)
      throws IOException {
    var operator = fixture.sale().operator();
    var hall =
        new OrganizerClient(operator)
            .importVenue("post", Files.readAllBytes(Path.of("conf", "venues", "theatre.json")));
    saveSeries(fixture, "posted", hall, Series.newBuilder());
    saveSeries(fixture, "posting", hall, Series.newBuilder());
    var staff = new TextClient(operator);
    var token = CounterIT.newClerk(fixture);
    var clerk = new TextClient(fixture.sale().anonymous().withToken(token));
    var page = new BrowserCounter(fixture.browser(), fixture.site(), token).page;
    var list = "name: 'series/posted' renewing_series: 'series/posting'";
    try {
      staff.call(
          "ImportTickets",
          "parent: 'series/posted' tickets { place: 'stalls-c-5' display_name: 'Ann Lee'"
              + " postal_address: '2 Hill Road' } tickets { place: 'stalls-c-6' display_name: 'Bob"
              + " Ray' }");
      clerk.call(
          "RenewSeries",
          "name: 'series/posting' renewed_series: 'series/posted' reserve: true renew_end_time {"
              + " seconds: %d }",
          Instant.now().getEpochSecond() + 6);
      var bothLapsed =
          Poll.until(
              Duration.ofSeconds(30),
              () ->
                  Optional.of(clerk.call("ListSubscribers", list))
                      .filter(answer -> answer.findValues("canReserveAgain").size() == 2));
      assertThat(bothLapsed).isPresent();
      for (int lapsed = 2; lapsed > 0; lapsed--) {
        page.navigate(fixture.site() + "/office/series/posting");
        page.getByText("the seats stay blocked until").waitFor();
        page.getByText("Lapsed: " + lapsed).first().waitFor();
        page.getByText("Reserve again").first().click();
        page.waitForURL("**/subscription");
      }

      page.navigate(fixture.site() + "/office/series/posting");
      PlaywrightAssertions.assertThat(page.locator(".note a")).hasText("Bob Ray");
      var letter = page.waitForResponse("**/GetBookingsPdf", () -> click(page, "Print letter 1"));
      assertThat(letter.status()).isEqualTo(200);
      var ann = clerk.call("ListSubscribers", list).findParent("postalAddress").required("user");
      var bill = clerk.call("GetBill", "name: '%s/bill'", ann.asText());
      staff.call(
          "SellOrder",
          "items { reservations: [%s, %s] } bank_transfer { reference: 'Lee' } request_id: 'post'",
          bill.at("/reservations/0/booking/name"),
          bill.at("/reservations/1/booking/name"));
      page.reload();
      var tickets =
          page.waitForResponse(
              "**/GetBookingsPdf", () -> click(page, "Print the tickets of subscriber 1"));
      assertThat(tickets.request().postData()).contains("coverPages");
      assertThat(tickets.status()).isEqualTo(200);
    } finally {
      page.context().close();
      List.of("posted", "posting")
          .forEach(id -> staff.call("DeleteSeries", "name: 'series/%s'", id));
    }
  }

  @Test
  void aClerkChangesAndDeclinesASubscriptionAsOneThing(EndToEndFixture fixture) {
    var staff = new TextClient(fixture.sale().operator());
    var series = saveSeriesWithTwoCategories(fixture);
    var token = CounterIT.newClerk(fixture);
    var clerk = new TextClient(fixture.sale().anonymous().withToken(token));
    var held =
        clerk.call(
            "HoldSeries",
            "name: '%s' at_counter: true choices { seats: 'events/whole90/seats/hall-a-1'"
                + " kind_ids: 'senior' }",
            series);
    clerk.call(
        "ReserveOrder",
        "items { holds: %s } customer { display_name: 'Wilma Whole' } pay_by_time { seconds: %d }",
        held.findValues("hold"),
        Instant.now().plus(Duration.ofDays(1)).getEpochSecond());
    var counter = new BrowserCounter(fixture.printingBrowser(), fixture.site(), token);
    var page = counter.page;
    try {
      counter.openShift("whole", "100");
      page.navigate(fixture.site() + "/counter/bookings");
      var row = page.locator("tr", new Page.LocatorOptions().setHasText("Wilma Whole"));
      PlaywrightAssertions.assertThat(row).containsText("Subscription: Whole2 dates");
      row.getByText("Change").click();
      PlaywrightAssertions.assertThat(page.locator("dialog a")).hasCount(3);
      page.getByText("All dates: seats").click();
      assertThat(chooseBest(page, "circle")).contains("€60.00", "€40.00", "stay reserved");
      page.locator("dialog .primary").click();
      page.locator(".subscription-page").getByText("row b, seat 1 · Senior").waitFor();
      assertThat(Chromium.barriers(page)).isEmpty();

      page.locator(".subscription-page tbody a").first().click();
      PlaywrightAssertions.assertThat(page.locator(".balance")).containsText("To pay€40.00");
      assertThat(Chromium.barriers(page)).isEmpty();
      page.locator(".page-header a[href$='/change']:not([href*=subscription])").click();
      page.locator("[name=count-senior]").fill("0");
      page.locator("[name=count]").fill("1");
      page.getByText("Change the whole subscription").waitFor();
      assertThat(page.evaluate("scrollY")).isEqualTo(0);
      click(page, "Other night");
      counter.chooseNight("events/whole92");
      page.getByText("Move to this date").waitFor();
      PlaywrightAssertions.assertThat(page.locator(".choice-total b")).hasText("€20.00");
      click(page, "Move to this date");
      counter.awaitBooking("");
      page.locator("p > a[href$='/subscription']").click();
      page.locator(".subscription-page").waitFor();
      page.locator("[name=settle]").click();
      PlaywrightAssertions.assertThat(page.locator(".bill-lines input")).hasCount(1);
      page.locator("dialog .primary:enabled").click();
      page.getByText("Show booking").first().click();
      page.locator("p > a[href$='/subscription']").click();
      click(page, "Change");
      page.getByText("All dates: seats").click();
      assertThat(chooseBest(page, "stalls")).contains("Surcharge", "€20.00", "gets new tickets");
      click(page, "Pay later");
      page.locator("dialog .primary").click();
      page.getByText("Print the new tickets").waitFor();
      assertThat(counter.print().toStringUtf8()).startsWith("%PDF");
      PlaywrightAssertions.assertThat(page.locator(".balance"))
          .containsText("Value€60.00Paid€40.00To pay€20.00");
      page.setViewportSize(390, 800);
      assertThat(Chromium.barriers(page)).isEmpty();
      page.setViewportSize(BrowserCounter.WIDTH, BrowserCounter.HEIGHT);
      page.navigate(fixture.site() + "/office/invoices");
      PlaywrightAssertions.assertThat(row).containsText("€20.00");
      row.getByText("Settle").click();
      page.locator("dialog .primary:enabled").click();
      page.getByText("Recorded.").waitFor();
      page.navigate(fixture.site() + "/counter/bookings");
      page.getByText("Owed at the counter").waitFor();

      page.locator("[name=query]").fill("Wilma Whole");
      counter.press("Enter");
      page.locator("tbody a[href$='#decline']").waitFor();
      page.locator("tbody a[href$='#decline']").click();
      PlaywrightAssertions.assertThat(page.locator("dialog .sums")).hasText("Credited€60.00");
      page.locator("dialog .primary").click();
      // The order owes its price, and each date its surcharge.
      PlaywrightAssertions.assertThat(page.locator(".balance"))
          .containsText("Owed to the buyer€60.00");
      counter.settle();
      PlaywrightAssertions.assertThat(page.locator(".balance"))
          .hasText("Value€0.00Paid€60.00Paid back€60.00");
      page.locator(".subscription-page").getByText("Wilma Whole").click();
      PlaywrightAssertions.assertThat(page.locator("tbody a[href$='/subscription']")).hasCount(1);
      assertThat(counter.closeShift("100")).containsPattern("Expected cash\\s+€100.00");
      assertThat(counter.scriptErrors).isEmpty();
    } finally {
      page.context().close();
      staff.call("DeleteSeries", "name: '%s'", series);
    }
  }

  /** Asks for the best seats of a category, and returns the text of the confirmation. */
  private static String chooseBest(Page page, String category) {
    page.locator(".subscribing .choice li").waitFor();
    page.locator(".wish").getByLabel("Category").selectOption(category);
    click(page, "Find the best seats");
    page.locator(".choice")
        .getByText(category.equals("circle") ? "row b" : "row a")
        .first()
        .waitFor();
    click(page, "Check the change");
    page.locator("dialog .sums").waitFor();
    return page.locator("dialog").innerText();
  }

  /** The series has two of three nights. It costs 60 in row a and 40 in row b, for seniors. */
  private static String saveSeriesWithTwoCategories(EndToEndFixture fixture) {
    var staff = new TextClient(fixture.sale().operator());
    staff.call(
        "CreateVenue",
        "venue_id: 'whole' venue { display_name: 'Studio' }"
            + " seating_plan: 'section,row,seat,category"
            + "\\nHall,a,1,stalls\\nHall,a,2,stalls\\nHall,b,1,circle\\nHall,b,2,circle\\n'");
    for (int day : List.of(90, 91, 92)) {
      var event =
          staff.make(
              "CreateEvent",
              "event_id: 'whole%d' event { display_name: 'Lear' run: 'whole' venue: 'venues/whole'"
                  + " start_time { seconds: %d } %s ticket_kinds { kind_id: 'senior' display_name:"
                  + " 'Senior' %s } }",
              day,
              Instant.now().plus(Duration.ofDays(day)).getEpochSecond(),
              prices("", 50, 40),
              prices("", 45, 35));
      staff.call("PublishEvent", "name: '%s'", event);
    }
    return staff.make(
        "SaveSeries",
        "series { name: 'series/whole' display_name: 'Whole' same_seat: true"
            + " events: ['events/whole90', 'events/whole91'] %s %s }",
        prices("", 80, 70),
        prices("kind_id: 'senior'", 60, 40));
  }

  private static String prices(String kind, int stalls, int circle) {
    return "prices { category: 'stalls' %s price %s } prices { category: 'circle' %s price %s }"
        .formatted(kind, TextClient.euros(stalls), kind, TextClient.euros(circle));
  }

  private static void theOfficeSaysThatANewAddressReplacesTheCode(
      EndToEndFixture fixture, String order) {
    var page =
        new BrowserCounter(fixture.browser(), fixture.site(), CounterIT.newClerk(fixture)).page;
    page.navigate(fixture.site() + "/office/" + order);
    new BrowserOffice(page).more("Send tickets again");
    page.locator("dialog").getByLabel("Email").fill("corrected@orders.example");
    page.getByText("Tickets and vouchers get new codes").waitFor();
    page.context().close();
  }

  private static Series saveSeries(
      EndToEndFixture fixture, String id, Venue hall, Series.Builder series) {
    var sale = fixture.sale();
    for (int day : List.of(90, 91)) {
      var start = Instant.now().plus(Duration.ofDays(day));
      var name =
          new OrganizerClient(sale.operator())
              .publish(id + day, "Tosca", hall, sale.price(), start)
              .getName();
      var taxed = UpdateEventRequest.newBuilder();
      taxed.getEventBuilder().setName(name).setVatPercent("7");
      sale.operator().call(CatalogServiceGrpc.getUpdateEventMethod(), taxed.build());
      series.addEvents(name);
    }
    series.setName("series/" + id).setDisplayName(id).setSameSeat(true).setPublished(true);
    series.addPricesBuilder().setCategory("Stalls").setPrice(Amounts.parse("19.99", "EUR"));
    return sale.operator()
        .call(
            SeriesServiceGrpc.getSaveSeriesMethod(),
            SaveSeriesRequest.newBuilder().setSeries(series).build());
  }

  static void moveByAnHour(EndToEndFixture fixture, String name) {
    var operator = fixture.sale().operator();
    var event =
        operator.call(
            CatalogServiceGrpc.getGetEventMethod(),
            GetEventRequest.newBuilder().setName(name).build());
    var later = Timestamps.fromSeconds(event.getStartTime().getSeconds() + 3600);
    var request = UpdateEventRequest.newBuilder();
    request.getEventBuilder().setName(name).setStartTime(later);
    operator.call(CatalogServiceGrpc.getUpdateEventMethod(), request.build());
  }

  private static void offer(EndToEndFixture fixture, String giftLimit, String donationPurpose) {
    var request = UpdateHouseRequest.newBuilder();
    request.getHouseBuilder().setGiftLimit(giftLimit).setDonationPurpose(donationPurpose);
    request.getUpdateMaskBuilder().addPaths("gift_limit").addPaths("donation_purpose");
    fixture.sale().operator().call(HouseServiceGrpc.getUpdateHouseMethod(), request.build());
  }

  private static void redeem(Page tab, String code) {
    click(tab, "Have a code or voucher?");
    tab.getByLabel("Code or voucher").fill(code);
    tab.keyboard().press("Enter");
  }

  private static void goToTheBank(Page tab) {
    tab.getByLabel("iDEAL").check();
    click(tab, "Pay €");
    reloadAt(tab, "Approve");
  }

  private static void reloadAt(Page tab, String text) {
    tab.getByText(text).first().waitFor();
    tab.reload();
    tab.getByText(text).first().waitFor();
  }

  /** By the provider's ledger. */
  private List<Long> charges() {
    return guest.charges().stream().map(charge -> charge.get("amount_received").asLong()).toList();
  }

  private static String euros(long minor) {
    return "€" + BigDecimal.valueOf(minor, 2).toString().replace(".00", "");
  }
}
