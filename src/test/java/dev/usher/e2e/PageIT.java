package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import com.microsoft.playwright.options.WaitForSelectorState;
import dev.usher.Tool;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.site.v1.CreateCheckoutLinkRequest;
import dev.usher.api.site.v1.SiteServiceGrpc;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.SiteShopper;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** Buyers use the pages in a real browser. */
@OnOneNode
class PageIT {
  private static final String GOOD_CARD = "4242424242424242";
  private static final String CARD_WITHOUT_MONEY = "4000000000009995";
  private static final String CARD_WITH_3D_SECURE = "4000002500003155";
  private static final int MAX_TABS = 80;

  private static final String FIRST_VIEW_MS =
      """
      () => new Promise((resolve, reject) => {
        setTimeout(() => reject(new Error('The hall is not shown.')), 60_000);
        new PerformanceObserver((marks) => resolve(Math.round(marks.getEntries()[0].startTime)))
          .observe({ type: 'mark', buffered: true });
      })\
      """;

  @Test
  void aBuyerBooksWithTheMouse(EndToEndFixture fixture) throws Exception {
    var page = searchEvent(fixture);
    page.locator(".bill").getByText(title(fixture)).click();
    clickFreeSeatOnMap(page);
    click(page, "Reserve 1 seat");
    page.locator(".contact").getByText("Log in").click();
    signUp(page);
    pay(page, GOOD_CARD);

    var tickets = page.locator(".ticket");
    tickets.first().waitFor();
    assertThat(tickets.count()).isEqualTo(1);
    var booking = bookingOf(page);
    assertThat(fixture.stateOf(booking.seat())).isEqualTo(Seat.State.STATE_BOOKED);
    assertThat(readQrCode(page.locator(".qr"))).isEqualTo(booking.code());
    for (var media : List.of(Media.PRINT, Media.SCREEN)) {
      page.emulateMedia(
          new Page.EmulateMediaOptions().setMedia(media).setColorScheme(ColorScheme.DARK));
      assertThat(readQrCode(page.locator(".qr"))).as("dark %s", media).isEqualTo(booking.code());
    }

    page.locator("header a[href='/account']").click();
    click(page, "Log out");
    page.waitForCondition(() -> !page.url().endsWith("/account"));
    page.goBack();
    page.goBack();
    click(page, "Close");
    page.getByText("Please log in").waitFor();
  }

  @Test
  void aBuyerBooksWithTheKeyboardAlone(EndToEndFixture fixture) {
    var page = searchEvent(fixture);
    press(page, title(fixture));
    press(page, "List");
    press(page, "Balcony");
    press(page, "Row C");
    press(page, "Seat ");
    var reserveOrFooter = page.locator(".choice .primary:focus, footer :focus");
    tabTo(page, () -> reserveOrFooter.count() > 0, "Reserve or the footer");
    assertThat(reserveOrFooter).containsText("Reserve 1 seat");
    press(page, "Reserve 1 seat");
    typeInto(page, "email", newEmail());
    var form = page.frameLocator(".card-form[aria-busy=false]");
    tabTo(page, () -> isFocused(form.locator("#number")), "the card number");
    page.keyboard().type(GOOD_CARD);
    page.keyboard().press("Tab");
    page.keyboard().type("1239");
    page.keyboard().press("Tab");
    page.keyboard().type("123");
    page.keyboard().press("Enter");
    page.locator(".ticket").waitFor();
  }

  @Test
  void aWheelchairUserSitsBesideTheCompanion(EndToEndFixture fixture) throws Exception {
    var sale = DemoPageIT.saleOfTheatre(fixture, "accessible");
    var page = open(fixture, "/" + sale.event().getName());
    page.getByLabel("With a wheelchair space").check();
    click(page, "Find the best seats");

    page.locator(".choice li").nth(1).waitFor();
    assertThat(page.locator(".choice li").allTextContents())
        .satisfiesExactlyInAnyOrder(
            seat -> assertThat(seat).contains("wheelchair space"),
            seat -> assertThat(seat).contains("companion seat"));
    click(page, "List");
    page.getByLabel("Only wheelchair and companion seats").check();
    assertThat(page.locator(".opener")).hasCount(1);
    page.locator(".opener", new Page.LocatorOptions().setHasText("wheelchair space")).click();
    page.locator(".opener").getByText("Row K").click();
    page.locator(".seats").getByText("companion seat").first().waitFor();
    assertOpenToAll(page);
  }

  /**
   * Prints the time until a phone's processor shows the hall. The node is warm, the browser's cache
   * empty.
   */
  @Test
  @Tool("usher.test.output")
  void theFirstViewOfTheHallIsMeasured(EndToEndFixture fixture) throws Exception {
    var theatre = DemoPageIT.saleOfTheatre(fixture, "measured").event().getName();
    var processor = new JsonObject();
    processor.addProperty("rate", 4);
    for (var event : List.of(theatre, publishArena(fixture, "measured-arena"))) {
      open(fixture, "/" + event).locator("canvas").waitFor();
      var millis = new ArrayList<Object>();
      for (int i = 0; i < 7; i++) {
        fixture.browser().closeWindows();
        var page = fixture.browser().open("about:blank");
        page.screenshot(); // waits until the new window has started, which is not the page's time
        page.context().newCDPSession(page).send("Emulation.setCPUThrottlingRate", processor);
        page.navigate(fixture.site() + "/" + event);
        millis.add(page.evaluate(FIRST_VIEW_MS));
      }
      System.out.println("First view of " + event + " after " + millis + " ms");
    }
  }

  @Test
  void ofTwoBrowsersOneGetsTheSeatAndTheOtherIsOfferedTheNext(EndToEndFixture fixture) {
    var pages = List.of(openEvent(fixture), openEvent(fixture));
    for (var page : pages) {
      click(page, "Log in");
      signUp(page);
      click(page, "One seat less");
      click(page, "Find the best seats");
    }
    // Both requests are under way before either browser hears of the other's.
    var requests = new ArrayList<Route>();
    for (var page : pages) {
      page.route("**/CreateHold", requests::add);
      click(page, "Reserve 1 seat");
    }
    pages.getLast().waitForCondition(() -> requests.size() >= 2);
    pages.forEach(page -> page.route("**/CreateHold", Route::resume));
    List.copyOf(requests).forEach(Route::resume);

    pages.forEach(page -> page.locator(".countdown, [role=alert]").first().waitFor());
    var losers = pages.stream().filter(page -> !page.url().contains("/holds/")).toList();
    assertThat(losers).hasSize(1);
    var loser = losers.getFirst();
    loser.getByText("Still free").waitFor();
    assertThat(loser.getByRole(AriaRole.ALERT).textContent())
        .contains("taken in the meantime", "Still free")
        .containsPattern("Entry [0-9,]+ took the seat. Yours .*came [0-9,]+ \\w+ later");
    click(loser, "Take this seat");
    click(loser, "Reserve 1 seat");
    loser.waitForURL("**/holds/*");
  }

  @Test
  void afterADeclinedCardTheSeatsWaitForAnother(EndToEndFixture fixture) {
    var page = reserveBest(openEvent(fixture));
    pay(page, CARD_WITHOUT_MONEY);
    page.getByRole(AriaRole.ALERT).getByText("your seats are still reserved").waitFor();
    pay(page, GOOD_CARD);
    page.locator(".ticket").first().waitFor();
  }

  @Test
  void threeDSecureComesBackToThePage(EndToEndFixture fixture) {
    var page = reserveBest(openEvent(fixture));
    pay(page, CARD_WITH_3D_SECURE);
    page.frameLocator(".bank").getByText("Approve").click();
    page.locator(".ticket").first().waitFor();
  }

  @Test
  void aSitesLinkLeadsThroughThreeDSecureAndBackAndEndsNoLogin(EndToEndFixture fixture)
      throws Exception {
    try (var site = SiteShopper.Site.create(fixture.sale().operator());
        var visitor = new BrowserBuyer(fixture)) {
      var shopper = site.shoppers(1).getFirst();
      var request =
          CreateCheckoutLinkRequest.newBuilder()
              .setSiteUserId(shopper.siteUserId())
              .addHolds(shopper.buyer().hold(fixture.event(), fixture.freshSeat()).getName())
              .setReturnUri(fixture.site() + "/bookings?cart=7")
              .setWithoutMail(true);
      var link = site.client().call(SiteServiceGrpc.getCreateCheckoutLinkMethod(), request.build());
      var address = link.getLink().substring(link.getLink().indexOf("checkout#"));

      var page = visitor.openTab(address);
      assertThat(page.locator(".goes-to")).hasText("You are buying as user-0@load.invalid");
      assertThat(page.getByText("Log in")).hasCount(0);
      pay(page, CARD_WITH_3D_SECURE);
      page.frameLocator(".bank").getByText("Approve").click();

      page.waitForCondition(() -> page.url().contains("/bookings?cart=7&purchase=events%2F"));
      page.locator("header a[href='/account']").waitFor();
      visitor.openTab(address).getByText("This link was already used").waitFor();
      assertThat(visitor.scriptErrors).isEmpty();
    }
  }

  @Test
  void noPageKeepsPeopleOut(EndToEndFixture fixture) {
    var title = title(fixture);
    var page = open(fixture, "/");
    page.locator(".bill a").first().waitFor();
    assertOpenToAll(page);
    page.getByRole(AriaRole.SEARCHBOX).fill(title);
    page.locator(".bill").getByText(title).click();
    page.locator("canvas").waitFor();
    click(page, "Find the best seats");
    assertOpenToAll(page);
    click(page, "List");
    page.locator(".opener").getByText("Stalls").click();
    page.locator(".opener").getByText("Row H").click();
    assertOpenToAll(page);
    click(page, "Reserve 2 seats");
    page.locator(".contact").getByText("Log in").click();
    page.getByRole(AriaRole.DIALOG).waitFor();
    assertOpenToAll(page);
    signUp(page);
    cardForm(page).locator("#number").waitFor();
    assertOpenToAll(page);
    pay(page, GOOD_CARD);
    page.locator(".ticket").first().waitFor();
    assertOpenToAll(page);
    page.getByRole(AriaRole.LINK, name("My tickets")).click();
    page.locator(".programme a").waitFor();
    click(page, "Assistant");
    assertOpenToAll(page);
  }

  @Test
  void aPhoneShowsThePriceAndThenWhereTheBestSeatsAre(EndToEndFixture fixture) {
    var page = openEvent(fixture);
    page.setViewportSize(360, 640);
    page.getByText("€45 a seat").waitFor();
    click(page, "Find the best seats");

    page.waitForCondition(() -> {
      var map = page.locator("canvas").boundingBox();
      return map.y + map.height / 2 < page.locator(".choice").boundingBox().y;
    });
  }

  @Test
  void aHallOfTwentyThousandSeatsIsDrawnAndChosenFrom(EndToEndFixture fixture) {
    var page = open(fixture, "/" + publishArena(fixture, "arena"));
    page.evaluate(FIRST_VIEW_MS);
    var frames =
        page.evaluate(
            """
            async () => {
              const canvas = document.querySelector('canvas');
              const times = [];
              for (let i = 0, last = await new Promise(requestAnimationFrame); i < 70; i++) {
                // The last frames include the painting of all seats when the hall rests.
                if (i < 60) canvas.dispatchEvent(new WheelEvent('wheel',
                  { deltaY: i < 30 ? -40 : 40, clientX: 800, clientY: 400, cancelable: true }));
                const now = await new Promise(requestAnimationFrame);
                times.push(now - last);
                last = now;
              }
              times.sort((a, b) => a - b);
              const [median, p95, longest] = [35, 66, 69].map((i) => times[i].toFixed(1));
              return `20,000 seats: a frame took ${median} ms (median), ${p95} ms (p95), ${longest} ms at most`;
            }\
            """);
    System.out.println(frames);
    page.locator("canvas").press("ArrowDown");
    page.locator("canvas").press("Enter");
    page.getByRole(AriaRole.BUTTON, name("Reserve 1 seat")).waitFor();
  }

  // ---- what a buyer does

  private static Page open(EndToEndFixture fixture, String path) {
    return fixture.browser().open(fixture.site() + path);
  }

  private static String title(EndToEndFixture fixture) {
    return fixture.ownEvent().getDisplayName();
  }

  /** The programme without the events of other tests. */
  private static Page searchEvent(EndToEndFixture fixture) {
    return open(fixture, "/?q=" + title(fixture).replace(' ', '+'));
  }

  private static Page openEvent(EndToEndFixture fixture) {
    return open(fixture, "/" + fixture.event());
  }

  private static Page reserveBest(Page page) {
    click(page, "Find the best seats");
    click(page, "Reserve 2 seats");
    return page;
  }

  private static Page.GetByRoleOptions name(String part) {
    return new Page.GetByRoleOptions().setName(part);
  }

  private static void click(Page page, String button) {
    page.getByRole(AriaRole.BUTTON, name(button)).first().click();
  }

  private static String newEmail() {
    return UUID.randomUUID() + "@example.org";
  }

  private static void signUp(Page page) {
    var dialog = page.getByRole(AriaRole.DIALOG);
    dialog.getByText("New here?").click();
    dialog.getByLabel("Name").fill("Ada");
    dialog.getByLabel("Email").fill(newEmail());
    dialog.getByLabel("Password").fill("correct horse battery");
    dialog.locator(".primary").click();
    dialog.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.HIDDEN));
  }

  private static FrameLocator cardForm(Page page) {
    return page.frameLocator(".card-form");
  }

  private static void pay(Page page, String card) {
    BrowserBuyer.enterCard(page, card);
    page.getByRole(AriaRole.BUTTON, name("Pay ")).click();
  }

  /** Moves over the map until it shows a price, as it does for free seats only. */
  private static void clickFreeSeatOnMap(Page page) {
    var map = page.locator("canvas");
    map.scrollIntoViewIfNeeded();
    var box = map.boundingBox();
    for (int y = (int) (box.height / 2); y < box.height; y += 12) {
      for (int x = (int) (box.width * 0.3); x < box.width * 0.7; x += 12) {
        page.mouse().move(box.x + x, box.y + y);
        if (showsPrice(page)) {
          // The price may still be that of the seat before.
          page.mouse().move(box.x + x + 1, box.y + y);
          if (showsPrice(page)) {
            page.mouse().down();
            page.mouse().up();
            page.locator(".choice").waitFor();
            return;
          }
        }
      }
    }
    throw new AssertionError("no free seat on the map");
  }

  private static boolean showsPrice(Page page) {
    return page.locator(".seat-facts", new Page.LocatorOptions().setHasText("€")).count() > 0;
  }

  // ---- by keyboard

  /**
   * Presses Tab until the element whose text or label starts like this has the focus, then Enter.
   */
  private static void press(Page page, String text) {
    page.getByText(text).first().waitFor();
    var focused =
        "text => { const e = document.activeElement; const t = (e.ariaLabel ||"
            + " e.textContent).trim(); return e !== document.body && e.id !== 'main' &&"
            + " t.includes(text.trim()); }";
    tabTo(page, () -> (boolean) page.evaluate(focused, text), text);
    page.keyboard().press("Enter");
  }

  private static void typeInto(Page page, String field, String text) {
    tabTo(page, () -> isFocused(page.locator("[name=" + field + "]")), field);
    page.keyboard().type(text);
  }

  private static boolean isFocused(Locator element) {
    return (boolean) element.evaluate("e => e === document.activeElement && document.hasFocus()");
  }

  private static void tabTo(Page page, BooleanSupplier isThere, String description) {
    for (int i = 0; i < MAX_TABS; i++) {
      if (isThere.getAsBoolean()) {
        return;
      }
      page.keyboard().press("Tab");
    }
    throw new AssertionError("Tab does not reach " + description);
  }

  // ---- what is checked

  private static void assertOpenToAll(Page page) {
    assertThat(Chromium.barriers(page)).as(page.url()).isEmpty();
  }

  private record BookedSeat(String seat, String code) {}

  /** The booking that the page shows, read with the page's own session. */
  private static BookedSeat bookingOf(Page page) {
    var text =
        (String)
            page.evaluate(
                """
                async () => {
                  const response = await fetch('/usher.booking.v1.BookingService/GetBooking', {
                    method: 'POST',
                    headers: { 'content-type': 'application/json', 'usher-page': '1' },
                    body: JSON.stringify({ name: location.pathname.slice(1) }),
                  });
                  const { seats, tickets } = await response.json();
                  return `${seats[0]} ${tickets[0].code}`;
                }\
                """);
    var parts = text.split(" ", 2);
    return new BookedSeat(parts[0], parts[1]);
  }

  /** The detector misses some codes in one picture, so it gets several, as from a camera. */
  private static String readQrCode(Locator code) throws Exception {
    for (int pixels = 200; ; pixels += 13) {
      try {
        return decodeQrCode(code.screenshot());
      } catch (ReaderException e) {
        if (pixels > 300) {
          throw e;
        }
        code.evaluate(
            "(svg, px) => { svg.style.width = `${px}px`; svg.style.rotate = `${px * 90}deg`; }",
            pixels);
      }
    }
  }

  private static String decodeQrCode(byte[] png) throws Exception {
    var image = ImageIO.read(new ByteArrayInputStream(png));
    int width = image.getWidth();
    int height = image.getHeight();
    var pixels = image.getRGB(0, 0, width, height, null, 0, width);
    var bitmap =
        new BinaryBitmap(new HybridBinarizer(new RGBLuminanceSource(width, height, pixels)));
    return new QRCodeReader().decode(bitmap).getText();
  }

  /** Returns the name of a new event with 20,000 seats. */
  private static String publishArena(EndToEndFixture fixture, String id) {
    var organizer = new OrganizerClient(fixture.sale().operator());
    var venue = organizer.importVenue(id, arena());
    var start = Instant.now().plus(Duration.ofDays(9));
    return organizer.publish(id, "Cup final", venue, fixture.sale().price(), start).getName();
  }

  /** A seating plan of 20 blocks with 25 rows of 40 seats. */
  private static byte[] arena() {
    var zones =
        IntStream.range(0, 20)
            .mapToObj(block ->
                """
                {"name":"Block %d","position":{"x":%d,"y":%d},"rows":[%s]}\
                """
                    .formatted(block + 1, block % 5 * 1100, block / 5 * 700, rows()))
            .collect(Collectors.joining(","));
    return """
    {"name":"Arena","categories":[{"name":"Seat","color":"#000000"}],"zones":[%s],"size":{"width":5500,"height":2800}}\
    """
        .formatted(zones)
        .getBytes(StandardCharsets.UTF_8);
  }

  private static String rows() {
    return IntStream.range(0, 25)
        .mapToObj(row ->
            """
            {"row_number":"%d","position":{"x":0,"y":%d},"seats":[%s]}\
            """
                .formatted(row + 1, row * 25, seats()))
        .collect(Collectors.joining(","));
  }

  private static String seats() {
    return IntStream.range(0, 40)
        .mapToObj(seat ->
            """
            {"seat_number":"%d","position":{"x":%d,"y":0},"category":"Seat"}\
            """
                .formatted(seat + 1, seat * 25))
        .collect(Collectors.joining(","));
  }
}
