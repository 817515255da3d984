package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.DeleteHoldRequest;
import dev.usher.e2e.ClientProxy.Delay;
import dev.usher.tools.scenario.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Whatever a buyer does during a payment, there is one charge, and the page says what the
 * provider's ledger says. Each pair of a {@link Step} and an {@link Interruption} has a buyer of
 * its own, in a real browser behind a proxy. The buyers are impatient: they pay wherever a page
 * offers it. A pair is played by a guest in one of {@link #play} and {@link #playAcross}, and by an
 * account in the other.
 *
 * <p>Only {@code bin/check-release} plays all pairs. Otherwise each of the two methods plays every
 * step once, with a different interruption, and every interruption twice.
 */
final class InterruptedPurchases implements AutoCloseable {
  enum Payment {
    PLAIN(Step.CARD_ENTERED, Step.TICKETS_SHOWN, Step.ANSWER_UNDER_WAY, Step.ORDER_UNDER_WAY),
    THREE_D_SECURE(Step.BANK_ASKS, Step.APPROVAL_UNSEEN),
    SILENT_PROVIDER(Step.OUTCOME_UNKNOWN, Step.ORDER_SENT);

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<Step> steps;

    Payment(Step... steps) {
      this.steps = List.of(steps);
    }
  }

  private enum Step {
    CARD_ENTERED,
    /** The order reaches a node only after the interruption, and after a second payment. */
    ORDER_UNDER_WAY,
    /** The money is taken, and the page does not know it. */
    ANSWER_UNDER_WAY,
    TICKETS_SHOWN,
    BANK_ASKS,
    /** The buyer has approved and the money is taken, and the page does not know it. */
    APPROVAL_UNSEEN,
    /** The page waits for its first answer. */
    ORDER_SENT,
    OUTCOME_UNKNOWN;

    boolean isCharged() {
      return this == ANSWER_UNDER_WAY || this == TICKETS_SHOWN || this == APPROVAL_UNSEEN;
    }
  }

  private enum Interruption {
    RELOAD,
    BACK,
    SECOND_TAB,
    DROPPED_TAB
  }

  private static final String UNKNOWN = "We do not know yet whether your payment went through";

  /** No hold ends in these tests, so each of these sentences is false, however briefly it shows. */
  private static final String REPORT_FALSE_SENTENCES =
      """
      new MutationObserver(() => {
        const said = /Nothing was charged|reservation has ended|cannot find/.exec(document.body?.textContent);
        if (said) throw new Error(`The page says "${said}".`);
      }).observe(document, { subtree: true, childList: true, characterData: true });
      """;

  /** For a button that the page may replace at any moment. */
  private static final int ATTEMPT_MS = 5_000;

  private final EndToEndFixture fixture;
  private final Payment payment;
  private final List<Purchase> purchases = new ArrayList<>();

  private InterruptedPurchases(EndToEndFixture fixture, Payment payment) {
    this.fixture = fixture;
    this.payment = payment;
  }

  static void play(EndToEndFixture fixture, Payment payment) throws Exception {
    try (var all = new InterruptedPurchases(fixture, payment)) {
      all.prepare(0);
      for (var purchase : all.purchases) {
        purchase.reachStep();
        purchase.interrupt();
      }
      all.finish();
    }
  }

  /** The outage comes when all purchases are at their steps, before their interruptions. */
  static void playAcross(EndToEndFixture fixture, Payment payment, Runnable outage)
      throws Exception {
    try (var all = new InterruptedPurchases(fixture, payment)) {
      all.prepare(1);
      all.purchases.forEach(Purchase::reachStep);
      outage.run();
      all.purchases.forEach(Purchase::interrupt);
      all.finish();
    }
  }

  @Override
  public void close() {
    for (var purchase : purchases) {
      purchase.buyer.close();
      // After a failure, other tests must not wait for its payments.
      purchase.buyer.client.call(
          BookingServiceGrpc.getDeleteHoldMethod(),
          DeleteHoldRequest.newBuilder().setName(purchase.hold).build());
    }
  }

  /**
   * @param variant 0 or 1
   */
  private void prepare(int variant) throws Exception {
    var id = "interrupted-" + UUID.randomUUID().toString().substring(0, 8);
    var event = DemoPageIT.saleOfTheatre(fixture, id).event().getName();
    var card =
        payment == Payment.THREE_D_SECURE
            ? BrowserBuyer.CARD_WITH_3D_SECURE
            : BrowserBuyer.GOOD_CARD;
    for (var step : payment.steps) {
      int row = List.of(Step.values()).indexOf(step);
      for (var interruption : Interruption.values()) {
        int pair = row + List.of(Interruption.values()).indexOf(interruption);
        boolean isGuest = (pair + variant) % 2 == 0;
        // Half of these are guests in each variant.
        boolean isCovering = pair % 4 == (row / 4 + 2 * variant) % 4;
        if (isCovering || Boolean.getBoolean("usher.exhaustive")) {
          var buyer = isGuest ? BrowserBuyer.guest(fixture) : new BrowserBuyer(fixture);
          purchases.add(new Purchase(buyer, event, card, step, interruption));
        }
      }
    }
    if (payment == Payment.SILENT_PROVIDER) {
      var fault = Map.of("on", "authorize,query", "times", "100000", "millis", "15000");
      assertThat(fixture.sale().sandbox().enableFault("timeout-after", fault).statusCode())
          .isEqualTo(200);
      // They wait for the nodes' time limit together.
      purchases.stream()
          .filter(purchase -> purchase.step == Step.OUTCOME_UNKNOWN)
          .forEach(Purchase::pay);
    }
  }

  private void finish() throws Exception {
    if (payment == Payment.SILENT_PROVIDER) {
      goOnUntilAllSay(UNKNOWN);
      fixture.sale().sandbox().enableFault("none", Map.of());
    }
    goOnUntilAllSay("You paid €");
    // A payment that lost may still be on its way.
    fixture.startAll();
    fixture.assertSeatsAndMoneyAgree();
    purchases.forEach(Purchase::assertPageAndLedgerAgree);
  }

  private void goOnUntilAllSay(String text) {
    var open = new ArrayList<>(purchases);
    Poll.untilTrue(
        EndToEndFixture.LONG_TIMEOUT,
        () -> {
          open.removeIf(purchase -> purchase.goOnTowards(text));
          return open.isEmpty();
        });
    assertThat(open).as("purchases whose pages do not say \"%s\"", text).isEmpty();
  }

  private static final class Purchase {
    final BrowserBuyer buyer;
    final Step step;
    final String hold;
    private final Interruption interruption;
    private final String card;
    private final List<Page> tabs = new ArrayList<>();
    private int furtherPayments;

    Purchase(BrowserBuyer buyer, String event, String card, Step step, Interruption interruption) {
      this.buyer = buyer;
      this.card = card;
      this.step = step;
      this.interruption = interruption;
      buyer.window.addInitScript(REPORT_FALSE_SENTENCES);
      // Only Back needs the way through the hall, which takes longer than the payment.
      tabs.add(
          interruption == Interruption.BACK
              ? buyer.reserve(event)
              : buyer.openTab(buyer.reserveElsewhere(event, Duration.ofMinutes(15))));
      hold = buyer.nameIn(tabs.getFirst());
    }

    void pay() {
      BrowserBuyer.pay(tabs.getFirst(), card);
    }

    void reachStep() {
      var tab = tabs.getFirst();
      switch (step) {
        case CARD_ENTERED -> BrowserBuyer.enterCard(tab, card);
        case ORDER_UNDER_WAY, ORDER_SENT -> {
          buyer.proxy.delay(step == Step.ORDER_SENT ? Delay.NOTHING : Delay.ORDERS);
          pay();
          await(() -> buyer.proxy.orders() > 0);
        }
        case ANSWER_UNDER_WAY -> {
          BrowserBuyer.enterCard(tab, card);
          buyer.proxy.delay(Delay.ANSWERS);
          BrowserBuyer.click(tab, "Pay €");
        }
        case TICKETS_SHOWN -> {
          pay();
          tab.locator(".ticket").first().waitFor();
        }
        case BANK_ASKS, APPROVAL_UNSEEN -> {
          pay();
          var approve = tab.frameLocator(".bank").getByText("Approve");
          approve.waitFor();
          if (step == Step.APPROVAL_UNSEEN) {
            buyer.proxy.delay(Delay.ANSWERS);
            approve.click();
          }
        }
        case OUTCOME_UNKNOWN -> tab.locator("h2").getByText(UNKNOWN).waitFor();
      }
      if (step.isCharged()) {
        await(() -> !buyer.charges().isEmpty());
      }
    }

    private void await(BooleanSupplier condition) {
      assertThat(Poll.untilTrue(EndToEndFixture.TIMEOUT, condition)).as("%s", this).isTrue();
    }

    void interrupt() {
      buyer.proxy.delay(Delay.NOTHING);
      switch (interruption) {
        case RELOAD -> tabs.getFirst().reload();
        case BACK -> {
          // The bank's frame adds its pages to the tab's history.
          for (int i = 0; i < 3 && !hold.startsWith(buyer.nameIn(tabs.getFirst()) + "/"); i++) {
            tabs.getFirst().goBack();
          }
          tabs.getFirst().locator(".legend .own").waitFor();
        }
        case SECOND_TAB -> tabs.addFirst(buyer.openTab(hold));
        case DROPPED_TAB -> {
          tabs.removeFirst().close();
          tabs.add(buyer.openTab(hold));
        }
      }
      tabs.getFirst()
          .locator(".legend .own, .payment .primary, .payment .quiet, .money")
          .first()
          .waitFor();
      act(tabs.getFirst());
      buyer.proxy.deliverDelayed();
    }

    /** Returns whether all tabs show the text; otherwise does the next thing in the others. */
    boolean goOnTowards(String text) {
      var others = tabs.stream().filter(tab -> !textOf(tab).contains(text)).toList();
      others.forEach(this::act);
      return others.isEmpty();
    }

    private void act(Page tab) {
      tab.setDefaultTimeout(ATTEMPT_MS);
      try {
        if (tab.locator(".payment .primary:enabled").isVisible()) {
          furtherPayments++;
          BrowserBuyer.pay(tab, card);
        } else if (tab.locator(".bank").isVisible()) {
          var approve = tab.frameLocator(".bank").getByText("Approve");
          if (approve.isVisible()) {
            approve.click();
          }
        } else if (tab.locator(".reservation a").isVisible()) {
          tab.locator(".reservation a").click();
        } else if (tab.locator(".legend .own").isVisible()) {
          tab.getByText("My tickets").click();
        } else if (tab.locator(".programme a").count() > 0) {
          tab.locator(".programme a").first().click();
        }
      } catch (PlaywrightException pageWentOn) {
        // The next round sees what it shows instead.
      }
    }

    void assertPageAndLedgerAgree() {
      var charges = buyer.charges();
      assertThat(charges).as("charges of %s", this).hasSize(1);
      var charge = charges.getFirst();
      for (var tab : tabs) {
        assertThat(buyer.nameIn(tab)).isEqualTo(charge.at("/metadata/booking").asText());
        assertThat(tab.locator(".money").textContent())
            .isEqualTo("You paid €%d.", charge.get("amount_received").asLong() / 100);
        assertThat(tab.locator(".ticket .qr").count()).isEqualTo(2);
      }
      assertThat(buyer.scriptErrors).as("%s", this).isEmpty();
      if (step.isCharged()) {
        assertThat(furtherPayments).as("offers to pay again, in %s", this).isZero();
      }
    }

    private static String textOf(Page tab) {
      return (String) tab.evaluate("document.querySelector('main')?.innerText ?? ''");
    }

    @Override
    public String toString() {
      var name = (interruption + " at " + step).toLowerCase(Locale.ROOT);
      return name + " " + tabs.stream().map(Purchase::textOf).toList();
    }
  }
}
