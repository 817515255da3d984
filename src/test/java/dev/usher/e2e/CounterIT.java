package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.type.Money;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreatePromoCodeRequest;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.house.v1.House;
import dev.usher.api.house.v1.HouseServiceGrpc;
import dev.usher.api.house.v1.UpdateHouseRequest;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.SummarizeLedgerRequest;
import dev.usher.api.report.v1.GetSalesReportRequest;
import dev.usher.api.report.v1.GetSalesReportRequest.Grouping;
import dev.usher.api.report.v1.ReportServiceGrpc;
import dev.usher.app.MoneyCodec;
import dev.usher.app.testing.TextClient;
import dev.usher.document.TestPdfs;
import dev.usher.tools.scenario.OrganizerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A shift at the counter, by keyboard. A ticket costs 18.00. */
@OnOneNode
class CounterIT {
  private static final String SELL = "**/SellTickets";

  private final List<String> barriers = new ArrayList<>();

  /** A donation that stayed on offer would add a field to the checkouts of later tests. */
  @AfterAll
  static void sellOnlyTickets(EndToEndFixture fixture) {
    OrdersIT.sellOnlyTickets(fixture);
  }

  @Test
  void aShiftWithLostAnswersEndsWithTheCashOfEachSaleOnce(EndToEndFixture fixture)
      throws IOException {
    var browser = fixture.browser();
    var site = fixture.site();
    var counter = new BrowserCounter(browser, site, prepare(fixture, "counter", "Kassandra"));
    counter.openShift("Counter test", "100");
    counter.chooseEvent("kassandra");

    sellOnTheMapAndForFree(counter);
    var number = sellForCash(counter);
    sellByTerminalAcrossAReload(counter);
    counter.choose(2);
    assertThat(counter.reserve("Zoë <b>Müller</b>", "")).contains("Reserved", "€36");
    sellWithALostAnswer(counter);
    counter.findByName("zoe mueller");
    findBarriers(counter.page);
    counter.settle();
    counter.keys.type("/" + number + "\n");
    counter.awaitBooking(number);
    counter.returnTickets("ill", "Return tickets and pay out €36.00");

    assertThat(counter.closeShift("167").replaceAll("\\s+", " "))
        .isEqualTo(
            "Terminal taken €54.00 Float €100.00 Cash taken €108.00 Cash paid out €36.00"
                + " Expected cash €172.00 Counted cash €167.00 Difference -€5.00");
    findBarriers(counter.page);
    assertThat(counter.scriptErrors).isEmpty();
    assertThat(barriers).isEmpty();
    fixture.assertSeatsAndMoneyAgree();
  }

  @Test
  void ticketsAreExchangedForMoreAndThenForFewer(EndToEndFixture fixture) throws IOException {
    var browser = fixture.printingBrowser();
    var site = fixture.site();
    var counter = new BrowserCounter(browser, site, prepare(fixture, "exchange", "Tartuffe"));
    counter.openShift("Exchange test", "100");
    counter.chooseEvent("tartuffe");
    counter.choose(1);
    counter.begin("Enter", "");
    counter.confirm();
    counter.page.getByText("Show booking").click();
    counter.awaitBooking("");
    var firstBooking = counter.page.url().replace("/counter/", "/");

    counter.beginExchange("events/exchange", 3);
    findBarriers(counter.page);
    assertThat(counter.confirmExchange())
        .containsPattern("Surcharge\\s+€36.00\\s+Value\\s+€54.00\\s+Paid\\s+€54");
    counter.page.getByText("Show booking").click();
    counter.beginExchange("events/exchange", 1);
    assertThat(counter.confirmExchange()).contains("Paid out: €36.00");
    findBarriers(counter.page);
    assertThat(TestPdfs.qrCodes(counter.print())).hasSize(1);
    counter.page.getByText("Show booking").click();
    assertThat(counter.page.locator(".balance .figures"))
        .hasText("Value€18.00Paid€54.00Paid back€36.00");

    counter.page.locator("a[href$='/exchange'].button").click();
    counter.page.getByLabel("Keep these tickets").check();
    counter.page.locator("[name=exchange]:enabled").waitFor();
    findBarriers(counter.page);
    assertThat(counter.confirmExchange())
        .containsPattern("Added tickets\\s+€18.00\\s+Value\\s+€36.00");
    findBarriers(counter.page);
    counter.page.getByText("Show booking").click();
    assertThat(counter.page.locator("tbody").first())
        .containsText(Pattern.compile("row A, seat [57]"));
    assertThat(counter.page.getByLabel("Rest of the purchase").locator("tbody .badge"))
        .hasText(new String[] {"Exchanged", "Exchanged"});
    assertThat(TestPdfs.qrCodes(counter.print())).hasSize(2);
    findBarriers(counter.page);
    counter.beginExchange("events/exchange", 2);
    assertThat(counter.page.locator("summary").first()).containsText("Old tickets: 2 / 2");
    assertThat(counter.confirmExchange()).containsPattern("Difference\\s+€0.00\\s+Value\\s+€36");
    assertThat(TestPdfs.qrCodes(counter.print())).hasSize(2);
    counter.page.getByText("Show booking").click();
    counter.page.locator("a[href$='/exchange'].button").click();

    leaveADebtOnASaleToNobody(counter);
    assertThat(counter.closeShift("136")).containsPattern("Expected cash\\s+€136");

    counter.page.navigate(firstBooking);
    counter.page.locator("h1").getByText("Exchanged").waitFor();
    findBarriers(counter.page);
    counter.page.getByText("Open the new booking").click();
    counter.page.getByText("has exchanged 3 tickets").waitFor();
    assertThat(counter.scriptErrors).isEmpty();
    assertThat(barriers).isEmpty();
    fixture.assertSeatsAndMoneyAgree();
  }

  @Test
  void aSoldVoucherIsScannedForTwoPerformancesAndTheirOrderPaysOut(EndToEndFixture fixture)
      throws IOException {
    prepare(fixture, "first-part", "Agamemnon");
    var counter =
        new BrowserCounter(
            fixture.printingBrowser(),
            fixture.site(),
            prepare(fixture, "second-part", "Eumenides"));
    var page = counter.page;
    counter.openShift("Order test", "0");
    page.navigate(fixture.site() + "/counter/order");
    page.locator("[name=voucher]:focus").waitFor();
    page.locator("[name=gift]").fill("25");
    counter.press("Enter");
    counter.button("Cash").click();
    page.locator("dialog[open] .primary").click();
    var code = page.locator(".voucher-code").innerText().replace("-", "");
    assertThat(TestPdfs.qrCodes(counter.print(counter.button("Print the voucher")::click)))
        .map(printed -> printed.replace("-", ""))
        .containsExactly(code);
    assertThat(TestPdfs.text(counter.print(counter.button("Print the confirmation")::click)))
        .contains("Paid in cash: €25.00");

    counter.chooseEvent("agamemnon");
    counter.keys.type("1o");
    page.getByText("Show the order (1)").waitFor();
    counter.chooseEvent("eumenides");
    counter.keys.type("1t");
    page.locator("dialog[open] [name=slip]:focus").waitFor();
    assertThat(page.locator("dialog[open] input")).hasCount(1);
    assertThat(page.locator("dialog[open] .sums")).hasText("To pay€36.00");
    counter.press("Escape");
    counter.button("Remove").last().click();
    counter.chooseEvent("eumenides");
    counter.keys.type("1v");
    page.locator(".basket .sums").waitFor();
    counter.keys.scan(code, TimedKeys.US);
    page.locator(".ways .primary:focus").waitFor();
    page.reload();
    page.getByText("€11.00").waitFor();
    findBarriers(page);
    counter.button("Pay later").click();
    counter.addCustomer("Orestes", "");
    findBarriers(page);
    page.locator("dialog[open] .primary").click();
    page.locator("[name=settle]").click();
    BrowserCounter.unfold(page);
    page.locator("dialog[open] [name=voucherCode]").fill(code);
    counter.press("Enter");
    page.locator("dialog[open] .sums").getByText("€11.00").waitFor();
    findBarriers(page);
    page.locator("dialog[open] .primary").click();
    page.locator("h1").getByText("Order").waitFor();
    counter.button("Return").click();
    page.locator("dialog[open] a").first().click();
    page.locator("dialog[open] [name=reason]").fill("ill");
    counter.button("Not now").click();
    page.locator("dialog[open] .primary").click();
    assertThat(page.locator(".balance")).containsText("Owed to the buyer€11.00");
    findBarriers(page);
    counter.settle();
    page.locator(".booking tbody a[href*=orders]").click();
    page.locator("h1").getByText("Order").waitFor();
    page.getByText("Refunded to vouchers").waitFor();
    findBarriers(page);
    counter.keys.scan(code, TimedKeys.US);
    page.getByText("Balance: €7.00").waitFor();
    findBarriers(page);

    assertThat(counter.closeShift("25").replaceAll("\\s+", " "))
        .contains("Cash taken €36.00 Cash paid out €11.00");
    assertThat(counter.scriptErrors).isEmpty();
    assertThat(barriers).isEmpty();
    fixture.assertSeatsAndMoneyAgree();
  }

  @Test
  void keysTypedAheadSellAndAScanNeverDoes(EndToEndFixture fixture) throws IOException {
    var counter =
        new BrowserCounter(
            fixture.printingBrowser(), fixture.site(), prepare(fixture, "scans", "Elektra"));
    var page = counter.page;
    counter.openShift("Abendkasse Süd", "0");
    page.getByText("Abendkasse Süd, shift 1").waitFor();
    var quotes = new ArrayList<Route>();
    page.route("**/QuoteSeats", quotes::add);
    counter.keys.type("elektra\n2\n80\n");
    page.waitForCondition(() -> !quotes.isEmpty());
    page.unroute("**/QuoteSeats");
    var sale = counter.lastSale();
    assertThat(sale).containsPattern("Tickets\\s+2\\s+Total\\s+€36.00\\s+Change\\s+€44.00");
    page.locator("[name=paper]").selectOption("PAPER_TICKET");
    page.locator("[name=count]").focus();
    var printed = counter.print();
    assertThat(TestPdfs.structure(printed)).doesNotContain("Receipt");
    var code = TestPdfs.qrCodes(printed).getFirst();

    counter.choose(1);
    counter.keys.scan(code, TimedKeys.GERMAN);
    counter.awaitBooking(numberOf(sale));
    page.goBack();
    counter.choose(1);
    counter.begin("Enter", "");
    assertShows(page.locator("dialog.sheet"), "Elektra", "2042", "Not today");
    counter.keys.scan("96385074", TimedKeys.US);
    page.getByText("Results for “96385074”").waitFor();
    page.navigate(fixture.site() + "/counter/shift");
    assertThat(page.locator("[name=paper]")).hasValue("PAPER_TICKET");
    assertThat(counter.closeShift("36")).containsPattern("Difference\\s+€0.00");

    page.navigate(fixture.site() + "/office/events/scans/gate");
    counter.button("Set up a device").click();
    page.locator("dialog[open] input:focus").waitFor();
    counter.keys.scan(code, TimedKeys.FRENCH);
    counter.awaitBooking(numberOf(sale));
    assertThat(counter.scriptErrors).isEmpty();
  }

  @Test
  void aClassIsReservedInvoicedAndLetInWithAFewKeys(EndToEndFixture fixture) throws IOException {
    var token = prepare(fixture, "class", "Momo");
    addKindForChildren(fixture, "events/class");
    fixture
        .sale()
        .operator()
        .call(
            HouseServiceGrpc.getUpdateHouseMethod(),
            UpdateHouseRequest.newBuilder()
                .setHouse(House.newBuilder().setBankAccount("IBAN 1"))
                .build());
    var counter = new BrowserCounter(fixture.browser(), fixture.site(), token);
    var page = counter.page;
    counter.openShift("Class test", "0");
    counter.chooseEvent("momo");

    counter.keys.type("3\t57");
    page.locator(".choice-total").getByText("€567.00").waitFor();
    assertThat(counter.button("Reserve")).isInViewport();
    findBarriers(page);
    assertThat(counter.reserve("Hügelschule 7b", "")).contains("Reserved", "60", "€567.00");

    counter.findByName("huegelschule");
    page.getByText("3 × Full price · 57 × Child").waitFor();
    counter.begin("i", "\tWeg 1\t");
    findBarriers(page);
    counter.press("Enter");
    page.locator(".page-header .badge").getByText("To pay").waitFor();
    var booking = page.url();
    page.navigate(booking.replace("/counter/", "/"));
    page.getByText("Please transfer €567").waitFor();
    page.getByText(Pattern.compile("Give the reference \\w+-\\d+")).waitFor();
    page.getByText("Our account: IBAN 1").waitFor();
    page.locator(".receipts li").getByText("Invoice").waitFor();
    var invoice =
        page.waitForDownload(page.locator(".downloads").getByText("Download the invoice")::click);
    assertThat(TestPdfs.pages(ByteString.copyFrom(Files.readAllBytes(invoice.path()))))
        .hasSizeLessThan(60)
        .first()
        .asString()
        .contains("Please transfer €567.00");

    page.navigate(fixture.site() + "/gate");
    counter.button("Momo").click();
    page.getByText("0 of 60 inside").waitFor();
    findBarriers(page);
    counter.button("Yes, I mean this date").click();
    counter.keys.type("hügel\n");
    page.locator("button:focus").getByText("Let all in (60)").waitFor();
    findBarriers(page);
    counter.press("Enter");
    page.getByText("60 of 60 let in").waitFor();

    page.navigate(booking);
    counter.button("Return").click();
    page.locator("dialog.sheet button:text-is('All')").click();
    page.getByText("Already let in: 60 of the chosen tickets").waitFor();
    findBarriers(page);
    payTheInvoiceAndReturnOneTicket(fixture, counter);
    showTheBuyerAnAddedTicket(fixture, token, page);
    assertThat(counter.scriptErrors).isEmpty();
    assertThat(barriers).isEmpty();
  }

  @Test
  void aTelephoneOrderIsCorrectedMovedAndPaidByItsLinkOnAPhone(EndToEndFixture fixture)
      throws IOException {
    prepare(fixture, "second-call", "Orpheus");
    var counter =
        new BrowserCounter(
            fixture.printingBrowser(), fixture.site(), prepare(fixture, "call", "Eurydike"));
    var page = counter.page;
    counter.openShift("Telephone test", "0");
    counter.chooseEvent("eurydike");
    counter.choose(2);
    counter.reserve("Erma", "030 987654");
    pressTwiceForAKnownCaller(counter, "Erma", "030 987654");
    counter.findByName("+49 30 98 76 54");
    counter.more("Deadline and contact");
    page.locator("dialog [name=displayName]").fill("Irma");
    counter.button("Save").click();
    page.locator("strong").getByText("Irma").waitFor();
    new BrowserOffice(page).link("Change").click();
    page.locator(".choice-total").getByText("€36.00").waitFor();
    findBarriers(page);
    var seats = page.locator(".quoted small").innerText();
    page.locator("[name=count]").fill("1");
    page.locator("[name=count]").fill("3");
    assertThat(page.locator(".quoted small")).hasText(Pattern.compile("seats \\d+–\\d+$"));
    page.locator("[name=count]").fill("2");
    assertThat(page.locator(".quoted small")).hasText(seats);
    counter.button("Other night").click();
    findBarriers(page);
    counter.chooseNight("events/second-call");
    counter.button("Move to this date").click();
    page.getByText("030 987654").waitFor();
    assertThat(TestPdfs.text(counter.print())).contains("Your reservation", "Irma", "Orpheus");
    var link = page.locator("[name=paymentLink]").inputValue();

    var phone =
        fixture
            .browser()
            .newWindow(new Browser.NewContextOptions().setViewportSize(390, 700))
            .newPage();
    phone.onPageError(counter.scriptErrors::add);
    phone.navigate(fixture.site() + link.substring(link.indexOf("/pay/")));
    phone.getByText("Orpheus").first().waitFor();
    findBarriers(phone);
    BrowserBuyer.pay(phone, BrowserBuyer.CARD_WITH_3D_SECURE);
    phone.locator("iframe.bank").waitFor();
    BrowserBuyer.click(phone, "Pay another way");
    BrowserBuyer.pay(phone, BrowserBuyer.CARD_WITH_3D_SECURE);
    phone.locator("iframe.bank").waitFor();
    phone.reload();
    phone.frameLocator("iframe.bank").locator("[value=approve]").click();

    phone.locator(".tickets > li").nth(1).waitFor();
    assertThat(counter.scriptErrors).isEmpty();
    assertThat(barriers).isEmpty();
    fixture.assertSeatsAndMoneyAgree();
  }

  @Test
  void aCodeASplitPaymentAndCorrectionsEndInABlindCount(EndToEndFixture fixture)
      throws IOException {
    var token = prepare(fixture, "till", "Nora");
    addKindForChildren(fixture, "events/till");
    var code = CreatePromoCodeRequest.newBuilder().setParent("events/till");
    code.getPromoCodeBuilder().setCode("HALF").getDiscountBuilder().setPercent("50");
    fixture.sale().operator().call(BookingServiceGrpc.getCreatePromoCodeMethod(), code.build());
    var counter = new BrowserCounter(fixture.browser(), fixture.site(), token);
    var page = counter.page;
    counter.openShift("Till test", "100");
    counter.chooseEvent("nora");
    counter.keys.type("1dhalf\n");
    counter.begin("t", "17\t\n");
    page.locator("[name=cashPart]:focus").fill("4");
    assertThat(counter.confirm()).contains("€9.00");

    page.getByText("Show booking").click();
    counter.more("Correct the kind of ticket");
    page.locator("[name=kindId]").selectOption("child");
    page.locator("[name=reason]").fill("age");
    page.locator("dialog[open] .primary").click();
    page.getByText("Full price → Child").waitFor();
    counter.more("Correct the kind of ticket");
    page.locator("[name=kindId]").selectOption("full");
    page.getByText("Paid by the refund").waitFor();
    counter.press("Escape");
    counter.more("Correct a payment");
    page.locator("[name=slip]").fill("18");
    page.locator("[name=reason]").fill("two cards");
    findBarriers(page);
    counter.press("Enter");
    page.getByText("Method corrected").waitFor();

    page.navigate(fixture.site() + "/counter/shift");
    counter.button("To the safe").click();
    counter.keys.scan("96385074", TimedKeys.US);
    page.getByText("Results for “96385074”").waitFor();
    page.goBack();
    counter.button("To the safe").click();
    counter.keys.type("30\n");
    page.getByText("To the safe: €30.00").waitFor();
    assertShows(page.locator("main"), "two cards", "Clerk").doesNotContain("€70");
    findBarriers(page);
    assertThat(counter.closeShift("70"))
        .containsPattern("Terminal taken\\s+€9.00")
        .containsPattern("Difference\\s+€0.00");
    assertThat(counter.scriptErrors).isEmpty();
    assertThat(barriers).isEmpty();
  }

  @Test
  void reservationsGetOneInvoiceAndTheMoneyOfOrdersIsCorrected(EndToEndFixture fixture)
      throws IOException {
    var token = prepare(fixture, "errors", "Comedy of Errors");
    var clerk = new TextClient(fixture.sale().operator().withToken(token));
    var staff = new TextClient(fixture.sale().operator());
    staff.call("UpdateHouse", "house { bank_account: 'IBAN 1' donation_purpose: 'The roof' }");
    var reserve = "parent: 'events/errors' choice { best_available { count: 1 } } customer { %s }";
    var first = clerk.call("ReserveTickets", reserve, "display_name: 'Dromio'");
    var second =
        clerk.make("ReserveTickets", reserve, "user: '" + first.path("user").asText() + "'");
    var counter = new BrowserCounter(fixture.browser(), fixture.site(), token);
    counter.page.navigate(fixture.site() + "/counter/" + second);
    counter.more("Sell on invoice");
    counter.page.locator(".bill-lines input").first().waitFor();
    counter.page.locator(".bill-lines input").all().forEach(Locator::check);
    counter.page.locator("[name=buyerPostalAddress]").fill("Ephesus");
    counter.page.locator("dialog[open] .sums").getByText("€36.00").waitFor();
    counter.page.locator("dialog[open] .primary").click();
    new BrowserOffice(counter.page).button("Invoice").waitFor();

    var layout = fixture.cluster().layout();
    var office =
        BrowserOffice.logIn(
            fixture.browser().open(fixture.site() + "/office"),
            layout.operatorEmail(),
            layout.operatorPassword());
    var page = office.page();
    office.link("Open invoices").click();
    var row = page.locator("tbody tr:has-text('Dromio')");
    assertThat(row.locator("button")).hasText(new String[] {"Print", "Settle"});
    row.locator("a").click();
    office.more("Write off the invoice");
    page.locator("[name=reason]").fill("moved away");
    office.confirm("Write off");
    page.locator(".balance").getByText("written off").waitFor();
    page.locator("[name=settle]").click();
    office.confirm("Take payment");
    page.getByText("Show booking").first().click();
    page.locator("h1").getByText("Booking").waitFor();
    office.more("Correct a payment");
    page.getByLabel("Shift that had the money").waitFor();
    page.locator("dialog[open]")
        .getByText("Not paid", new Locator.GetByTextOptions().setExact(true))
        .click();
    page.locator("[name=reason]").fill("the twin");
    office.confirm("Correct");
    counter.page.reload();
    settleAStaleBalanceAndMoneyOfAClosedShift(counter, office);
    reserveAgainAndSettleALateTransfer(fixture, clerk, counter, office);
    settleWithWhatTheCustomerHas(fixture, clerk, office);
    giveASaleToANewCustomer(fixture, clerk, new BrowserOffice(counter.page));

    var buyer = fixture.buyers(1).getFirst();
    var order =
        new TextClient(buyer.client())
            .call(
                "CreateOrder",
                "items { holds: '%s' donation %s } payment_method: '%s'",
                buyer.holdBest("events/errors").getName(),
                TextClient.euros(50),
                buyer.paymentMethod());
    var name = order.path("name").asText();
    var payment =
        staff.await("GetOrder", name, "state", "STATE_CONFIRMED").path("payment").asText();
    new ProviderAccount(layout)
        .create("/v1/refunds", "amount=4500&payment_intent=" + payment.replace("payments/", ""));
    staff.call("ReconcilePayments", "repair: true");
    page.navigate(fixture.site() + "/office/owed");
    office.link("What was this refund for?").click();
    office.button("Donation").click();
    page.locator("[name=reason]").fill("meant 5");
    office.confirm("Lower the donation");
    page.getByText("Donation lowered").waitFor();
    assertThat(staff.call("GetOrder", "name: '%s'", name).has("unexplainedRefund")).isFalse();
    assertThat(counter.scriptErrors).isEmpty();
    assertThat(barriers).isEmpty();
  }

  @Test
  void theMapTakesADragAndLeadsFromASeatToItsBooking(EndToEndFixture fixture) throws IOException {
    var counter =
        new BrowserCounter(fixture.browser(), fixture.site(), prepare(fixture, "drag", "Medea"));
    var page = counter.page;
    counter.openShift("Map test", "0");
    counter.chooseEvent("medea");
    var map = page.locator("canvas").boundingBox();
    assertThat(page.locator(".hall").boundingBox().width)
        .as("the map fills its column")
        .isEqualTo(page.locator(".selling > :has(> .hall)").boundingBox().width);
    double x = map.x + map.width * 0.45;
    double y = map.y + map.height * 0.3;
    while (!page.locator(".seat-facts").isVisible() && y < map.y + map.height) {
      y += 5;
      page.mouse().move(x, y);
    }

    page.mouse().down();
    page.mouse().move(x + 60, y + 30);
    page.mouse().up();
    assertThat(page.locator("[name=count]")).hasValue(Pattern.compile("^([4-9]|[1-9]\\d+)$"));
    var number = numberOf(counter.reserve("Choir", ""));
    page.mouse().move(x, y);
    page.locator(".seat-facts").getByText("Reserved").waitFor();
    page.mouse().click(x, y);
    page.getByText(number + ", Choir").click();

    counter.awaitBooking(number);
    assertThat(counter.scriptErrors).isEmpty();
  }

  /** Both have the pages of a purchase with 36.00 to pay. The clerk has no shift yet. */
  private void settleAStaleBalanceAndMoneyOfAClosedShift(
      BrowserCounter counter, BrowserOffice finance) {
    var page = counter.page;
    var clerk = new BrowserOffice(page);
    var order = page.url();
    clerk.button("Settle").click();
    assertThat(page.locator("dialog .switch")).hasText("CashTerminal");
    clerk.button("Open a shift").click();
    page.locator("[name=till]").fill("Errors test");
    page.locator("[name=currency]").all().forEach(choice -> choice.selectOption("EUR"));
    page.locator("[name=cash]").fill("0");
    counter.press("Enter");
    page.locator("[name=given]:focus").waitFor();

    finance.button("Settle").click();
    record(finance, "20");
    finance.confirm("Take payment");
    clerk.button("Take payment").click();
    page.getByText("The balance has changed").waitFor();
    BrowserCounter.unfold(page);
    assertThat(clerk.field("Amount to record")).hasValue(Pattern.compile("^16"));
    clerk.field("Amount to record").fill("10");
    page.getByText("€6.00 will remain to pay.").waitFor();
    clerk.confirm("Take payment");
    assertThat(counter.closeShift("16")).containsPattern("Difference\\s+€6.00");

    page.navigate(order);
    clerk.button("Settle").click();
    BrowserCounter.unfold(page);
    page.locator("[name=isLate]").check();
    page.locator("[name=shift]").selectOption("tills/errors-test/shifts/1");
    page.locator("[name=reason]").fill("forgotten");
    findBarriers(page);
    clerk.confirm("Take payment");
    assertThat(page.locator(".balance")).hasText("Value€36.00Paid€36.00");

    finance.page().reload();
    finance.more("Record a further transfer");
    finance.field("Amount to record").fill("8");
    finance.confirm("Take payment");
    finance.button("Settle").click();
    finance.button("Voucher").click();
    finance.confirm("Pay out");
    finance.page().getByText("Balance: €8.00").waitFor();
  }

  private void reserveAgainAndSettleALateTransfer(
      EndToEndFixture fixture, TextClient clerk, BrowserCounter counter, BrowserOffice finance) {
    var lapsed =
        clerk.make(
            "ReserveTickets",
            "parent: 'events/errors' choice { best_available { count: 2 } } customer {"
                + " display_name: 'Egeon' } pay_by_time { seconds: %d }",
            Instant.now().getEpochSecond() + 6);
    clerk.await("GetBooking", lapsed, "status", "STATUS_LAPSED");
    counter.page.navigate(fixture.site() + "/counter/" + lapsed);
    counter.button("Reserve again").click();
    new BrowserOffice(counter.page).confirm("Reserve again");
    counter.page.locator("[name=settle]:focus").waitFor();
    counter.page.locator(".verb-menu summary").click();
    findBarriers(counter.page);
    clerk.call(
        "ReturnTickets",
        "name: '%s' reason: 'Not wanted'",
        counter.page.url().replaceFirst(".*/counter/", ""));

    var page = finance.page();
    page.navigate(fixture.site() + "/office/" + lapsed);
    assertThat(page.locator("tbody .badge")).hasText(new String[] {"Released", "Released"});
    assertThat(page.locator("main")).not().containsText("credited");
    finance.button("Settle").click();
    record(finance, "35");
    page.getByText("The tickets will be issued now").waitFor();
    findBarriers(page);
    finance.confirm("Take payment");
    assertThat(page.locator(".balance")).containsText("Value€36.00Paid€35.00To pay€1.00");
    finance.more("Correct a payment");
    finance.button("Less").click();
    finance.field("Recorded too much by").fill("2");
    finance.confirm("Correct");
    assertThat(page.locator(".balance")).containsText("Paid€33.00To pay€3.00");

    clerk.call(
        "SellTickets",
        "parent: 'events/errors' choice { best_available { count: 1 } } customer { user: %s }"
            + " invoice { buyer_display_name: 'Egeon' buyer_postal_address: 'Syracuse' }",
        clerk.call("GetBooking", "name: '%s'", lapsed).path("user"));
    finance.button("Settle").click();
    page.locator("[name=withOthers]").check();
    assertThat(page.locator("dialog .sums")).containsText("To pay€21.00");
    finance.confirm("Take payment");
    assertThat(page.locator(".page-header .badge")).hasText("Paid");
  }

  private static void pressTwiceForAKnownCaller(
      BrowserCounter counter, String name, String telephone) {
    var dialog = counter.page.locator("dialog[open]");
    counter.choose(1);
    counter.press("r");
    counter.typeCustomer(name, telephone);
    dialog.locator(".primary").click();
    assertThat(dialog.locator(".customer-choices button")).isInViewport();
    dialog.locator(".primary").click();
    assertThat(dialog.locator("[aria-busy=true]")).hasCount(0);
    dialog.locator(".customer-choices button").click();
    dialog.locator(".chosen-customer").getByText("Change").click();
    dialog.locator(".close").click();
  }

  /** The clerk has the page that changes a booking without a customer. */
  private void leaveADebtOnASaleToNobody(BrowserCounter counter) {
    var page = counter.page;
    var clerk = new BrowserOffice(page);
    page.getByLabel("Keep these tickets").check();
    page.locator("[name=exchange]:enabled").click();
    counter.button("Pay later").click();
    counter.addCustomer("Orgon", "");
    page.locator("dialog .primary:enabled").click();
    page.locator(".exchanged").getByText("Show booking").click();
    page.locator("main:has(.booking)").getByText("Orgon").first().waitFor();

    var day = LocalDate.now(ZoneOffset.UTC).plusDays(40);
    clerk.button("Invoice").click();
    page.locator("[name=payByTime]").fill(day.toString());
    page.locator("[name=buyerOrderNumber]").fill("PO-17");
    clerk.confirm("Save");
    page.getByText("PO-17").waitFor();
    assertThat(page.locator(".balance .figures"))
        .containsText(
            Pattern.compile("To pay€18.00by [^:]*\\b" + day.getDayOfMonth() + "\\b[^:]*$"));
  }

  /** Each ticket costs 18.00. */
  private void settleWithWhatTheCustomerHas(
      EndToEndFixture fixture, TextClient clerk, BrowserOffice finance) {
    var page = finance.page();
    var user = clerk.make("SaveCustomer", "customer { display_name: 'Luciana' }");
    var one =
        "parent: 'events/errors' choice { best_available { count: 1 } } customer { user: '%s' }";
    var invoice =
        one + " invoice { buyer_display_name: 'Luciana' buyer_postal_address: 'Ephesus' }";
    Consumer<String> settle =
        name -> {
          page.navigate(fixture.site() + "/office/" + name);
          finance.button("Settle").click();
        };
    var first = clerk.make("SellTickets", invoice, user);
    settle.accept(first);
    record(finance, "17");
    page.getByLabel("Waive the remaining €1.00").check();
    finance.confirm("Take payment");
    assertThat(page.locator(".balance")).hasText("Value€17.00Paid€17.00");

    clerk.call("ReturnTickets", "name: '%s' reason: 'Ill'", first);
    var second = clerk.make("SellTickets", invoice, user);
    settle.accept(second);
    page.getByLabel("Set off the €17.00").check();
    assertThat(page.locator("dialog .sums")).containsText("Take payment€1.00");
    finance.button("Pay later").click();
    finance.confirm("Settle");
    assertThat(page.locator(".balance")).containsText("To pay€1.00");
    finance.button("Settle").click();
    finance.confirm("Take payment");
    assertThat(page.locator(".page-header .badge")).hasText("Paid");

    clerk.call("ReturnTickets", "name: '%s' reason: 'Ill'", second);
    var third = clerk.make("ReserveTickets", one, user);
    settle.accept(third);
    page.getByLabel("Set off the €18.00").check();
    assertThat(page.locator("dialog .sums")).containsText("To pay€0.00");
    finance.confirm("Take payment");
    page.locator("h1").getByText("Order").waitFor();
    assertThat(page.locator(".balance")).not().containsText("To pay");

    clerk.call("ReturnTickets", "name: '%s' reason: 'Ill'", third);
    clerk.call(
        "Settle", "name: '%s' expected_balance %s as_voucher: true", third, TextClient.euros(-18));
    settle.accept(clerk.make("ReserveTickets", one, user));
    page.getByText("Pay with the customer’s refund voucher").click();
    assertThat(page.locator("dialog .sums")).containsText("To pay€0.00");
    finance.confirm("Take payment");
    page.locator("h1").getByText("Order").waitFor();

    var three = clerk.make("ReserveTickets", one.replace("count: 1", "count: 3"), user);
    settle.accept(three);
    page.getByText("fewer seats").click();
    page.locator("dialog .unfolded [type=checkbox]").last().uncheck();
    assertThat(page.locator("dialog .sums")).containsText("To pay€36.00");
    findBarriers(page);
    finance.confirm("Take payment");
    page.locator("h1").getByText("Order").waitFor();
    assertThat(clerk.call("GetBooking", "name: '%s'", three).path("seats").size()).isEqualTo(2);
  }

  private static void giveASaleToANewCustomer(
      EndToEndFixture fixture, TextClient clerk, BrowserOffice counter) {
    var page = counter.page();
    var unnamed =
        clerk.make(
            "SellTickets",
            "parent: 'events/errors' choice { best_available { count: 1 } } free_reason: 'Press'");
    var wrong = clerk.make("SaveCustomer", "customer { display_name: 'Angelo' }");
    clerk.call("UpdatePurchase", "name: '%s' customer: '%s'", unnamed, wrong);
    page.navigate(fixture.site() + "/counter/" + unnamed);
    counter.more("Change the customer");
    counter.button("New customer").click();
    page.locator("dialog [name=displayName]").fill("Adriana");
    counter.confirm("Change the customer");
    page.locator("main").getByText("Adriana").first().waitFor();

    var reserved =
        clerk.make(
            "ReserveTickets",
            "parent: 'events/errors' choice { best_available { count: 1 } } customer { user: '%s' }"
                .formatted(wrong));
    page.navigate(fixture.site() + "/counter/" + reserved);
    counter.more("Change the customer");
    counter.button("New customer").click();
    page.locator("dialog [name=displayName]").fill("Luciana");
    counter.confirm("Change the customer");
    page.locator("main").getByText("Luciana").first().waitFor();
  }

  private void payTheInvoiceAndReturnOneTicket(EndToEndFixture fixture, BrowserCounter counter) {
    var layout = fixture.cluster().layout();
    var finance =
        BrowserOffice.logIn(
            fixture.browser().open(fixture.site() + "/office"),
            layout.operatorEmail(),
            layout.operatorPassword());
    finance.link("Open invoices").click();
    finance.page().getByText("Hügelschule 7b").waitFor();
    finance.assertAccessible();
    finance.page().locator("tbody tr:has-text('Hügelschule 7b') button:text-is('Settle')").click();
    finance.confirm("Take payment");

    var dialog = counter.page.locator("dialog.sheet");
    dialog.locator("button:text-is('None')").click();
    dialog.getByLabel("Child").last().check();
    dialog.locator("[name=reason]").fill("ill");
    dialog.getByText("€9.00").first().waitFor();
    dialog.locator(".primary").click();
    assertThat(counter.page.locator(".balance")).containsText("Owed to the buyer€9.00");

    finance.link("Money owed").click();
    finance.page().locator("tbody tr:has-text('Hügelschule 7b') button").click();
    finance.confirm("Pay out");
    var operator = fixture.sale().operator();
    var summary = SummarizeLedgerRequest.newBuilder();
    summary.getFilterBuilder().setEvent("events/class");
    var ledger =
        operator.call(LedgerServiceGrpc.getSummarizeLedgerMethod(), summary.build()).getTotals(0);
    var report =
        operator
            .call(
                ReportServiceGrpc.getGetSalesReportMethod(),
                GetSalesReportRequest.newBuilder()
                    .setEvent("events/class")
                    .setGrouping(Grouping.GROUPING_DAY)
                    .build())
            .getCurrencies(0)
            .getTotals();
    assertThat(List.of(ledger.getSales(), ledger.getKept(), report.getSales(), report.getKept()))
        .containsOnly(MoneyCodec.toProto(55_800, "EUR"));
  }

  /** A buyer has two tickets, and the counter adds a third that is paid later. */
  private void showTheBuyerAnAddedTicket(EndToEndFixture fixture, String clerkToken, Page page) {
    var anonymous = fixture.sale().anonymous();
    var token = newUser(fixture, Role.ROLE_CUSTOMER);
    var first =
        new TextClient(anonymous.withToken(token))
            .make(
                "CreateBooking",
                "parent: 'events/class' booking { seats: %s }"
                    + " provider_payment_method: 'pm_card_visa'",
                "['events/class/seats/balcony-c-1', 'events/class/seats/balcony-c-2']");
    new TextClient(anonymous.withToken(clerkToken))
        .call(
            "ExchangeTickets",
            "name: '%s' new_event: 'events/class' add: true pay_later: true"
                + " choice { best_available { count: 1 } }",
            first);
    page.context().addCookies(List.of(new Cookie("usher_session", token).setUrl(fixture.site())));
    page.setViewportSize(390, 800);

    page.navigate(fixture.site() + "/bookings");
    assertThat(page.locator(".bookings .note"))
        .hasText(Pattern.compile("Momo: Please transfer €18 by .*-\\d+\\.Our account: IBAN 1$"));
    barriers.addAll(Chromium.barriers(page));
    page.navigate(fixture.site() + "/" + first);
    page.getByText(Pattern.compile("Momo, .* · 1 ticket · ")).waitFor();
    barriers.addAll(Chromium.barriers(page));
    page.navigate(fixture.site() + "/" + first + "/exchange");
    page.getByText("Exchange 1 ticket of booking").waitFor();
    barriers.addAll(Chromium.barriers(page));

    // The device has kept the unpaid booking, but only the server can ask for money.
    page.context().clearCookies();
    page.waitForResponse("**/GetBooking", () -> page.navigate(fixture.site() + "/bookings"));
    assertThat(page.locator(".bookings .programme")).containsText("Momo");
    assertThat(page.locator(".bookings")).not().containsText("Please transfer");
  }

  /** Types another amount than the one that is to pay. */
  private static void record(BrowserOffice staff, String amount) {
    BrowserCounter.unfold(staff.page());
    staff.field("Amount to record").fill(amount);
  }

  /** At 9.00. */
  private static void addKindForChildren(EndToEndFixture fixture, String name) {
    var operator = fixture.sale().operator();
    var event =
        operator.call(
            CatalogServiceGrpc.getGetEventMethod(),
            GetEventRequest.newBuilder().setName(name).build());
    var request = UpdateEventRequest.newBuilder();
    request.getUpdateMaskBuilder().addPaths("ticket_kinds");
    request
        .getEventBuilder()
        .setName(name)
        .addTicketKindsBuilder()
        .setKindId("child")
        .setDisplayName("Child")
        .addAllPrices(event.getPricesList())
        .getPricesBuilderList()
        .forEach(each -> each.getPriceBuilder().setUnits(9));
    operator.call(CatalogServiceGrpc.getUpdateEventMethod(), request.build());
  }

  private static String numberOf(String sale) {
    return sale.replaceFirst("(?s)\\w+: (\\S+).*", "$1");
  }

  /** Returns the booking's number. */
  private String sellForCash(BrowserCounter counter) {
    counter.choose(2);
    counter.page.locator(".choice-total b").waitFor();
    findBarriers(counter.page);
    counter.begin("Enter", "50");
    findBarriers(counter.page);
    counter.press("Enter");
    var sale = counter.confirm();
    assertThat(sale).containsPattern("Change\\s+€14");
    return numberOf(sale);
  }

  private static void sellOnTheMapAndForFree(BrowserCounter counter) {
    counter.press("m");
    counter.press("ArrowRight");
    counter.press("Enter");
    counter.begin("c", "");
    assertThat(counter.confirm()).contains("€18");
    counter.choose(1);
    counter.begin("f", "press");
    assertThat(counter.confirm()).contains("€0");
  }

  private static void sellByTerminalAcrossAReload(BrowserCounter counter) {
    counter.choose(3);
    counter.begin("t", "");
    counter.page.reload();
    counter.page.locator("dialog[open] [name=slip]").fill("4711");
    assertThat(counter.confirm()).contains("€54");
  }

  /** The node sells, and the page is reloaded before it has the answer. */
  private static void sellWithALostAnswer(BrowserCounter counter) {
    var page = counter.page;
    var answered = new boolean[1];
    page.route(
        SELL,
        route -> {
          answered[0] =
              answered[0] || (route.request().method().equals("POST") && route.fetch().ok());
          route.abort();
        });
    counter.choose(1);
    counter.begin("Enter", "");
    counter.press("Enter");
    page.waitForCondition(() -> answered[0]);
    page.reload();
    page.getByText("The last payment has no answer yet").waitFor();
    page.unroute(SELL);
    counter.awaitBooking("");
  }

  /** In both colours, and also on a phone. */
  private void findBarriers(Page page) {
    barriers.addAll(Chromium.barriers(page));
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    page.setViewportSize(390, 800);
    barriers.addAll(Chromium.barriers(page));
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
    page.setViewportSize(BrowserCounter.WIDTH, BrowserCounter.HEIGHT);
  }

  /** Publishes the event, and returns the session of a clerk. */
  static String prepare(EndToEndFixture fixture, String id, String title) throws IOException {
    var operator = fixture.sale().operator();
    var organizer = new OrganizerClient(operator);
    var venue = organizer.importVenue(id, Files.readAllBytes(Path.of("conf/venues/theatre.json")));
    var price = Money.newBuilder().setCurrencyCode("EUR").setUnits(18).build();
    organizer.publish(id, title, venue, price, Instant.parse("2042-05-03T19:30:00Z"));
    return newClerk(fixture);
  }

  /** Returns the token of a session. */
  static String newClerk(EndToEndFixture fixture) {
    return newUser(fixture, Role.ROLE_BOX_OFFICE);
  }

  private static String newUser(EndToEndFixture fixture, Role role) {
    var operator = fixture.sale().operator();
    var user =
        User.newBuilder()
            .setEmail(UUID.randomUUID() + "@example.org")
            .setDisplayName("Clerk")
            .addRoles(role);
    var password = UUID.randomUUID().toString();
    operator.call(
        AuthServiceGrpc.getCreateUserMethod(),
        CreateUserRequest.newBuilder().setUser(user).setPassword(password).build());
    var login = CreateSessionRequest.newBuilder().setEmail(user.getEmail()).setPassword(password);
    return operator.call(AuthServiceGrpc.getCreateSessionMethod(), login.build()).getToken();
  }
}
