package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import dev.usher.app.testing.TextClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * An evening at the counter by keyboard, with callers who change their minds. A ticket costs 18.00,
 * and a child's 9.00.
 */
@OnOneNode
class CounterKeysIT {
  private static final String EVENT = "events/keys";
  private static final Map<String, String> METHODS =
      Map.of("Cash", "METHOD_CASH", "Terminal", "METHOD_TERMINAL", "Pay later", "");

  /** What a dialog showed when it opened, and the call that Enter made of it. */
  private record Confirmed(String shown, JsonObject call) {}

  @Test
  void theKeyboardDoesWhatThePageShows(EndToEndFixture fixture) throws IOException {
    var token = CounterIT.prepare(fixture, "keys", "Wozzeck");
    CounterIT.addKindForChildren(fixture, EVENT);
    new TextClient(fixture.sale().operator())
        .call("UpdateHouse", "house { bank_account: 'IBAN 1' }");
    var colleague = new TextClient(fixture.sale().operator().withToken(token));
    var counter = new BrowserCounter(fixture.browser(), fixture.site(), token);
    counter.openShift("Keys test", "0");

    sellAfterCallersWhoHangUp(counter);
    readWhatIsSaidOfRefusedSales(counter);
    payForAGiftThatWasOnlyTyped(counter);
    changeTheNumbersOfAReservation(fixture, counter, colleague);
    pressEnterInEachDialog(fixture, counter, colleague);

    assertThat(counter.closeShift("72")).containsPattern("Difference\\s+€0.00");
    assertThat(counter.scriptErrors).isEmpty();
    fixture.assertSeatsAndMoneyAgree();
  }

  /** Takes 36.00. */
  private static void sellAfterCallersWhoHangUp(BrowserCounter counter) {
    var page = counter.page;
    counter.chooseEvent("wozzeck");
    page.locator("[name=category]")
        .selectOption(page.locator("[name=category] option").last().innerText());
    counter.keys.type("4r");
    counter.addCustomer("Marie", "");
    counter.press("Escape");
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("3");
    assertThat(page.locator("[name=count]")).hasValue("3");
    counter.press("Escape");
    assertThat(page.locator("[name=category]")).hasValue("");
    sellToAWalkUp(counter);

    counter.keys.type("2r");
    counter.addCustomer("Andres", "");
    counter.press("Escape");
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("o");
    page.getByText("Show the order (1)").waitFor();
    counter.chooseEvent("wozzeck");
    page.waitForRequest("**/ReleaseSeats", () -> counter.press("Escape"));
    sellToAWalkUp(counter);
  }

  private static void sellToAWalkUp(BrowserCounter counter) {
    counter.keys.type("1\n");
    var sale = confirmByEnter(counter, "SellTickets");
    assertThat(sale.call().getAsJsonObject("customer").has("user")).isFalse();
    assertThat(counter.lastSale()).containsPattern("Tickets\\s+1\\s+Total\\s+€18.00");
  }

  /** The first two calls have no outcome, so the page must make the third by itself. */
  private static void readWhatIsSaidOfRefusedSales(BrowserCounter counter) {
    var page = counter.page;
    var calls = new AtomicInteger();
    page.route(
        "**/SellTickets",
        route -> {
          var code = calls.incrementAndGet() <= 2 ? "deadline_exceeded" : "failed_precondition";
          route.fulfill(
              new Route.FulfillOptions()
                  .setStatus(400)
                  .setBody("{\"code\": \"%s\"}".formatted(code)));
        });
    counter.choose(2);
    counter.begin("Enter", "");
    counter.press("Enter");
    var note = page.locator("p:has-text('The last payment was not recorded')");
    note.waitFor();
    assertThat(note.innerText()).contains("Wozzeck", "€36.00");
    page.locator("[name=count]:focus").waitFor();
    counter.press("Escape");
    assertThat(note).isHidden();

    counter.choose(1);
    counter.begin("t", "4711");
    counter.press("Enter");
    page.getByText("void that charge at the terminal").waitFor();
    assertThat(page.getByText("Charge this amount")).isHidden();
    page.unroute("**/SellTickets");
    counter.press("Escape");
  }

  /** Ends before the money is taken. */
  private static void payForAGiftThatWasOnlyTyped(BrowserCounter counter) {
    var page = counter.page;
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("v");
    page.locator("[name=gift]").fill("25");
    page.locator(".ways .primary").click();
    assertThat(page.locator("dialog[open] .dialog-sums")).containsText("€43.00");
    counter.press("Escape");
    page.waitForRequest("**/ReleaseSeats", () -> counter.press("Escape"));
  }

  /** Takes 18.00. */
  private static void changeTheNumbersOfAReservation(
      EndToEndFixture fixture, BrowserCounter counter, TextClient colleague) {
    var page = counter.page;
    var total = page.locator(".choice-total");
    var name = reserve(colleague, "'full', 'full', 'child', 'child'");
    page.navigate(fixture.site() + "/counter/" + name + "/change");
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("\t3");
    assertThat(total).hasText("Tickets: 5€63.00");
    counter.press("Escape");
    assertThat(total).hasText("Tickets: 4€54.00");
    counter.keys.type("\t1");
    assertThat(total).hasText("Tickets: 3€45.00");
    counter.keys.type("\n\n");
    counter.awaitBooking("");
    page.getByText("2 × Full price · 1 × Child").waitFor();

    counter.button("Cancel the reservation").click();
    page.locator("dialog[open] .primary:enabled").waitFor();
    colleague.call(
        "PayBooking",
        "name: '%s' invoice { buyer_display_name: 'Franz' buyer_postal_address: 'Leipzig' }",
        name);
    counter.press("Enter");
    assertThat(page.locator(".overtaken")).containsText("The reservation has been settled");
    assertThat(page.locator("dialog[open]")).hasCount(0);
    assertThat(page.locator(".page-header .badge")).hasText("To pay");

    open(fixture, counter, reserve(colleague, "'full'"), "#settle");
    assertThat(confirmByEnter(counter, "PayBooking").shown()).contains("€18.00");
  }

  /** Takes 18.00. */
  private static void pressEnterInEachDialog(
      EndToEndFixture fixture, BrowserCounter counter, TextClient colleague) {
    var page = counter.page;
    var invoiced =
        colleague.make(
            "SellTickets",
            "parent: '%s' choice { best_available { count: 1 } } customer { display_name: 'School'"
                + " } invoice { buyer_display_name: 'School' buyer_postal_address: 'Darmstadt' }",
            EVENT);

    open(fixture, counter, invoiced, "/exchange");
    page.getByLabel("Keep these tickets").check();
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("2\n");
    assertThat(confirmByEnter(counter, "ExchangeTickets").shown()).contains("€36.00");
    assertThat(page.locator(".exchanged")).containsText("To pay€54.00");

    open(fixture, counter, invoiced, "/exchange");
    counter.chooseNight(EVENT);
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("4\n");
    assertThat(confirmByEnter(counter, "ExchangeTickets").shown()).contains("€18.00");
    assertThat(page.locator(".exchanged")).containsText("To pay€72.00");

    // An even exchange has no field, and its button waits for the hold.
    page.getByText("Show booking").first().click();
    page.locator("a[href$='/exchange'].button").click();
    counter.chooseNight(EVENT);
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("\n");
    assertThat(confirmByEnter(counter, "ExchangeTickets").shown()).contains("€0.00");

    page.getByText("Show booking").first().click();
    counter.more("Reissue");
    page.locator("dialog[open] [type=checkbox]:focus").waitFor();
    assertThat(confirmByEnter(counter, "ReissueTicket").call().getAsJsonArray("seats")).hasSize(4);

    open(fixture, counter, reserve(colleague, "'full', 'child'"), "#return");
    assertThat(confirmByEnter(counter, "ReturnTickets").call().getAsJsonArray("seats")).hasSize(2);

    // The chosen customer has the keyboard, and not the link that would remove them.
    counter.chooseEvent("wozzeck");
    counter.keys.type("1r");
    counter.addCustomer("Margret", "");
    counter.press("Escape");
    page.locator("[name=count]:focus").waitFor();
    counter.keys.type("r");
    var reserved = confirmByEnter(counter, "ReserveTickets");
    assertThat(reserved.shown()).contains("Margret");
    assertThat(reserved.call().getAsJsonObject("customer").has("user")).isTrue();
    assertThat(page.locator(".till-pending")).hasCount(0);

    page.getByText("Show booking").click();
    counter.more("Sell on invoice");
    page.locator("[name=buyerPostalAddress]").fill("Giessen");
    page.locator("[name=days]").focus();
    assertThat(confirmByEnter(counter, "PayBooking").call().has("invoice")).isTrue();
    assertThat(page.locator(".page-header .badge")).hasText("To pay");
    page.locator("[name=settle]").press("Enter");
    assertThat(confirmByEnter(counter, "Settle").shown()).contains("€18.00");
  }

  /**
   * Presses Enter in the dialog that is about to open, which must then be done. Its one call must
   * move money in the way that was selected at first.
   */
  private static Confirmed confirmByEnter(BrowserCounter counter, String method) {
    Page page = counter.page;
    var dialog = page.locator("dialog[open]");
    dialog.locator(".primary:enabled").waitFor();
    var shown = dialog.innerText();
    var selected = dialog.locator(".switch [aria-pressed=true]").allInnerTexts();
    List<JsonObject> calls = new ArrayList<>();
    Consumer<Request> record =
        request -> {
          if (request.url().endsWith("/" + method)
              && !request.postData().contains("validateOnly")) {
            calls.add(JsonParser.parseString(request.postData()).getAsJsonObject());
          }
        };
    page.onRequest(record);
    counter.keys.type("\n");
    assertThat(dialog).hasCount(0);
    page.offRequest(record);
    assertThat(calls).as(shown).hasSize(1);
    var call = calls.getFirst();
    var tender =
        call.has("tender") ? call.getAsJsonObject("tender").get("method").getAsString() : "";
    selected.forEach(way -> assertThat(tender).as(shown).isEqualTo(METHODS.getOrDefault(way, "")));
    return new Confirmed(shown, call);
  }

  private static void open(
      EndToEndFixture fixture, BrowserCounter counter, String name, String part) {
    counter.page.navigate(fixture.site() + "/counter/" + name + part);
  }

  private static String reserve(TextClient clerk, String kinds) {
    return clerk.make(
        "ReserveTickets",
        "parent: '%s' choice { best_available { count: %d } kind_ids: [%s] }"
            + " customer { display_name: 'Franz' }",
        EVENT,
        kinds.split(",").length,
        kinds);
  }
}
