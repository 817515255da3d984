package dev.usher.e2e;

import static dev.usher.e2e.BrowserBuyer.click;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreatePromoCodeRequest;
import dev.usher.api.payment.v1.CreatePaymentMethodRequest;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.cli.client.TestCard;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Buyers use the assistant in a real browser. */
@OnOneNode
class AssistantIT {
  private static String event = "";

  @BeforeAll
  static void publishTheEvent(EndToEndFixture fixture) throws IOException {
    event = DemoPageIT.saleOfTheatre(fixture, "assistant").event().getName();
  }

  @Test
  void aNewBuyerPaysTheAssistantsHoldAtTheCheckout(EndToEndFixture fixture) throws IOException {
    try (var buyer = new BrowserBuyer(fixture)) {
      var tab = askForTickets(buyer);
      tab.getByText("Go to the checkout").click();
      BrowserBuyer.pay(tab, BrowserBuyer.GOOD_CARD);
      tab.locator(".ticket").first().waitFor();

      tab.reload();
      click(tab, "Assistant");
      tab.locator(".assistant .mine").getByText("two tickets for this show").waitFor();
      assertThat(tab.locator(".read-back").count()).isZero();
      say(tab, "has the payment worked?");
      tab.locator(".assistant").getByText("€90.00 was charged").waitFor();
      say(tab, "can we come on another day instead?");
      tab.locator(".assistant").getByText("More tickets").waitFor();
      assertThat(buyer.charges()).hasSize(1);

      tab.navigate(fixture.site() + "/account");
      click(tab, "Log out");
      tab.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Log in")).waitFor();
      assertThat(tab.evaluate("sessionStorage.getItem('usher.talk')")).isNull();
      click(tab, "Assistant");
      tab.locator(".assistant li").waitFor();
      assertThat(tab.locator(".assistant .mine").count()).isZero();
      assertThat(buyer.scriptErrors).isEmpty();
    }
  }

  @Test
  void theButtonPaysWithASavedCardThatNeedsAuthentication(EndToEndFixture fixture)
      throws IOException {
    try (var buyer = new BrowserBuyer(fixture)) {
      buyer.client.call(
          PaymentServiceGrpc.getCreatePaymentMethodMethod(),
          CreatePaymentMethodRequest.newBuilder().setCard(TestCard.THREE_D_SECURE.card()).build());
      var tab = askForTickets(buyer);
      click(tab, "More or fewer");
      click(tab, "3 tickets");
      tab.locator(".read-back").getByText("3 tickets").waitFor();
      tab.setViewportSize(360, 640);
      assertOrderIsInSight(tab);
      click(tab, "Close");
      click(tab, "DE: Deutsch");
      click(tab, "Hilfe");
      say(tab, "doch lieber zwei Karten");
      tab.locator(".read-back").getByText("Zahlungspflichtig").waitFor();
      assertOrderIsInSight(tab);
      tab.keyboard().press("Escape");
      click(tab, "EN: English");
      click(tab, "Assistant");
      say(tab, "yes");
      tab.getByText("please press the button").waitFor();

      tab.locator(".assistant").getByText("no statutory right of withdrawal").waitFor();
      click(tab, "Pay €");
      tab.getByText("Go to the checkout").click();
      tab.frameLocator(".bank").getByText("Approve").click();
      tab.locator(".ticket").first().waitFor();
      assertThat(buyer.charges()).hasSize(1);
      assertThat(buyer.scriptErrors).isEmpty();
    }
  }

  @Test
  void aVisitorAsksWithoutALoginAndGetsSeatsAsAGuest(EndToEndFixture fixture) {
    try (var window = fixture.browser().newWindow(new Browser.NewContextOptions())) {
      var tab = window.newPage();
      tab.navigate(fixture.site() + "/" + event);
      click(tab, "Assistant");
      say(tab, "how much are tickets?");
      tab.getByText("Would you like to book?").waitFor();
      assertThat(window.cookies()).isEmpty();

      say(tab, "two tickets please");
      tab.locator(".read-back").getByText(", row ").waitFor();
      tab.getByText("Go to the checkout").click();
      tab.locator(".contact input").waitFor();
    }
  }

  @Test
  void theCodeOfALinkAppliesAndTheWayToPayStaysInSight(EndToEndFixture fixture) {
    var code = CreatePromoCodeRequest.newBuilder().setParent(event);
    code.getPromoCodeBuilder().setCode("Newsletter").setOpensPresale(true);
    fixture.sale().operator().call(BookingServiceGrpc.getCreatePromoCodeMethod(), code.build());
    try (var window = fixture.browser().newWindow(new Browser.NewContextOptions())) {
      var tab = window.newPage();
      tab.navigate(fixture.site() + "/" + event + "?code=Newsletter");
      click(tab, "Assistant");
      say(tab, "two tickets please");
      tab.locator(".assistant").getByText("The code Newsletter is applied").waitFor();

      say(tab, "do you take PayPal?");
      tab.getByText("Credit and debit cards").waitFor();
      tab.getByText("Go to the checkout").click();

      tab.locator(".contact input").waitFor();
    }
  }

  /** Nothing covers or clips the four lines and the button. */
  private static void assertOrderIsInSight(Page tab) {
    var inSight =
        tab.locator(".read-back .order-line, .read-back .primary")
            .evaluateAll(
                """
                (parts) => parts.map((part) => {
                  const { left, width, top, bottom } = part.getBoundingClientRect();
                  return [top + 1, bottom - 1].every((y) => part.contains(document.elementFromPoint(left + width / 2, y)));
                })
                """);
    assertThat(inSight).isEqualTo(Collections.nCopies(5, true));
  }

  private static Page askForTickets(BrowserBuyer buyer) {
    var tab = buyer.openTab(event);
    click(tab, "Assistant");
    say(tab, "two tickets for this show");
    return tab;
  }

  private static void say(Page tab, String text) {
    tab.locator(".assistant input").fill(text);
    tab.locator(".assistant input").press("Enter");
  }
}
