package dev.usher.app.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.order.v1.Order;
import dev.usher.api.payment.v1.PaymentOutcome;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.booking.recovery.LatePaymentRecovery;
import dev.usher.mail.outbox.TestOutbox;
import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A site's server pays through Usher's provider, with its own number, mail and return address. */
class SiteTermsTest {
  private static final String VISA = " provider_payment_method: 'pm_card_visa'";
  private static final String ASKING_CARD =
      " provider_payment_method: 'pm_card_threeDSecure2Required' interactive: true";
  private static final String TERMS = " buyer_order_number: '=SHOP 1' without_mail: true";

  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  private final ApiScene scene = ApiScene.first(edge);
  private final TestOutbox outbox = new TestOutbox(edge);

  @ParameterizedTest
  @CsvSource({"Booking, true", "Booking, false", "Order, true", "Order, false"})
  void aPurchaseHasItsNumberAndIsMailedUnlessTheSiteDelivers(String kind, boolean withoutMail) {
    var request = pay(kind) + VISA + " buyer_order_number: '=SHOP 1' without_mail: " + withoutMail;

    var name = scene.field("siteBuyer", "Create" + kind + " name", request);
    outbox.send();

    assertThat(numberOf(kind, name)).isEqualTo("=SHOP 1");
    assertThat(scene.field("siteBuyer", "Create" + kind + " name", request)).isEqualTo(name);
    assertThat(edge.inbox.to(scene.get("$siteEmail"))).hasSize(withoutMail ? 0 : 1);
    assertThat(scene.reason("siteBuyer", "Create" + kind, request.replace("SHOP 1", "SHOP 2")))
        .isEqualTo("REQUEST_ID_REUSED");
  }

  @ParameterizedTest
  @CsvSource({"Booking, card", "Booking, paypal", "Order, card", "Order, ideal"})
  void theBankReturnsToTheRequestsAddressAndTheTermsStay(String kind, String way) {
    var request =
        pay(kind)
            + (way.equals("card") ? ASKING_CARD : " way_to_pay: '" + way + "'")
            + TERMS
            + " return_uri: 'https://tickets.example.org/back?cart=7'";
    var name = scene.field("siteBuyer", "Create" + kind + " name", request);
    var bank = scene.field("siteBuyer", "Create" + kind + " next_action_uri", request);

    var back = edge.sandbox.answerAtBank(bank, true);
    edge.paymentChanged(name);
    edge.awaitValue(
        () -> scene.call("siteBuyer", "Create" + kind, request).toString(),
        purchase -> purchase.contains("STATE_CONFIRMED"));
    outbox.send();

    assertThat(back)
        .startsWith(
            "https://tickets.example.org/back?cart=7&purchase=" + URLEncoder.encode(name, UTF_8));
    assertThat(numberOf(kind, name)).isEqualTo("=SHOP 1");
    assertThat(edge.inbox.to(scene.get("$siteEmail"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Booking", "Order"})
  void onlyASitesBuyerNamesAnOrderNumberOrSwitchesMailOff(String kind) {
    var request = pay(kind).replace("$siteHold", "$hold") + VISA;

    for (var field : List.of("buyer_order_number: 'SHOP-1'", "without_mail: true")) {
      assertThatThrownBy(() -> scene.call("owner", "Create" + kind, request + " " + field))
          .hasMessageContaining("is only for a token of CreateSiteSession");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Booking", "Order"})
  void anAddressOutsideTheAllowedOriginsIsRefusedBeforeAnyMoneyMoves(String kind) {
    var request = scene.fill(pay(kind)) + ASKING_CARD + " return_uri: '%s'";
    long atProvider = edge.sandboxLedgerBytes();

    for (var address :
        List.of(
            "https://example.com/back",
            "http://tickets.example.org/back",
            "https://tickets.example.org:8443/back",
            "https://tickets.example.org.example.com/back",
            "https://tickets.example.org@example.com/back",
            "https://ann@tickets.example.org/back",
            "https://tickets.example.org/back\\043part",
            "https://tickets.example.org/a b",
            "https://tickets.example.org/" + "a".repeat(1_000),
            "javascript://tickets.example.org/back",
            "//tickets.example.org/back",
            "/back")) {
      assertThatThrownBy(
              () -> scene.call("siteBuyer", "Create" + kind, request.formatted(address)), address)
          .hasMessageContaining("return_uri");
    }
    assertThat(edge.sandboxLedgerBytes()).isEqualTo(atProvider);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://shop.example.org",
        "https://shop.example.net",
        "https://TICKETS.example.org:443"
      })
  void anyBuyerMayReturnToTheShopOrAnAllowedOrigin(String origin) {
    var request = pay("Booking").replace("$siteHold", "$hold") + ASKING_CARD;

    var bank =
        scene.field(
            "owner", "CreateBooking next_action_uri", request + " return_uri: '" + origin + "/b'");

    assertThat(edge.sandbox.answerAtBank(bank, false)).startsWith(origin + "/b?purchase=events");
  }

  @Test
  void theReturnPageLearnsThatNoMailFollows() {
    var request = pay("Booking") + " way_to_pay: 'paypal'" + TERMS;
    var booking = scene.call(Booking.class, "siteBuyer", "CreateBooking", request);
    var purchase = "purchase: '" + booking.getName() + "'";

    edge.answerAtBank(booking.getName(), booking.getNextActionUri(), true);

    var outcome =
        edge.awaitValue(
            () -> scene.call(PaymentOutcome.class, "anonymous", "GetPaymentOutcome", purchase),
            found -> found.getState() == PaymentOutcome.State.STATE_PAID);
    assertThat(outcome.getWithoutMail()).isTrue();
  }

  @Test
  void anExchangeKeepsTheNumberOfTheOldPurchase() {
    var old = scene.field("siteBuyer", "CreateBooking name", pay("Booking") + VISA + TERMS);
    var hold =
        scene.field(
            "siteBuyer",
            "CreateHold name",
            "parent: '$otherEvent' hold { seats: '$otherEvent/seats/A-1' seats:"
                + " '$otherEvent/seats/A-2' }");

    var order =
        scene.call(
            Order.class,
            "siteBuyer",
            "CreateOrder",
            "items { holds: '%s' exchange: '%s' } request_id: 'x' buyer_order_number: 'SHOP 2'"
                .formatted(hold, old));

    assertThat(numberOf("Booking", order.getParts(0).getBooking())).isEqualTo("=SHOP 1");
  }

  @ParameterizedTest
  @CsvSource({"false, true", "false, false", "true, true", "true, false"})
  void aLatePaymentIsMailedUnlessTheSiteDelivers(boolean isExchange, boolean withoutMail) {
    var request = pay("Order") + " without_mail: " + withoutMail;
    if (isExchange) {
      var old = scene.call(Order.class, "siteBuyer", "CreateOrder", request + VISA).getParts(0);
      var seats = "parent: '$event' hold { $seats seats: '$event/seats/A-3' }";
      request =
          "items { holds: '%s' exchange: '%s' } request_id: 'x'"
              .formatted(scene.field("siteBuyer", "CreateHold name", seats), old.getBooking());
    }
    var order =
        scene.call(Order.class, "siteBuyer", "CreateOrder", request + " way_to_pay: 'ideal'");
    scene.call("siteBuyer", "CancelOrder", "name: '" + order.getName() + "'");

    edge.sandbox.fault("paid-late", "");
    edge.sandbox.answerAtBank(order.getNextActionUri(), true);
    var recovery = new LatePaymentRecovery(edge.backend);
    recovery.paidFirst(order.getName(), order.getNextActionUri().replaceFirst(".*/", ""));
    var late = EdgeFixture.await(recovery.find(Set.of()).toCompletableFuture());
    late.forEach(paid -> EdgeFixture.await(recovery.complete(paid).toCompletableFuture()));
    outbox.send();

    assertThat(late).hasSize(1);
    assertThat(edge.inbox.to(scene.get("$siteEmail")))
        .filteredOn(mail -> mail.text().contains("too late"))
        .hasSize(withoutMail ? 0 : 1);
  }

  private static String pay(String kind) {
    return (kind.equals("Order")
            ? "items { holds: '$siteHold' }"
            : "parent: '$event' hold: '$siteHold'")
        + " request_id: 'pay'";
  }

  private String numberOf(String kind, String name) {
    return scene.field(
        "siteBuyer", "Get" + kind + " balance.buyer_order_number", "name: '" + name + "'");
  }
}
