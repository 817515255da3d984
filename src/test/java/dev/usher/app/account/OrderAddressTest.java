package dev.usher.app.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.usher.app.account.ShopFixture.Visitor;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.TestReversals;
import dev.usher.mail.TestInbox;
import dev.usher.mail.outbox.TestOutbox;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An order keeps its address, and its links and codes go to no other. */
class OrderAddressTest {
  @AutoClose private static final ShopFixture shop = new ShopFixture();
  private static final TestOutbox outbox = new TestOutbox(shop.edge);

  private final String anna = shop.newEmail();
  private final String other = shop.newEmail();
  private final Visitor buyer = shop.visitor().asGuest();

  @BeforeAll
  static void sellGifts() {
    shop.staff("ORGANIZER")
        .ok("house/UpdateHouse", Map.of("house", Map.of("giftLimit", "100 EUR")));
  }

  private Map<String, ?> basket(String email, String field, String payment) {
    var items =
        Map.of(
            "holds",
            List.of(buyer.hold(shop.event(), "a-1")),
            "gifts",
            List.of(Map.of("currencyCode", "EUR", "units", 50)));
    buyer.setEmail(email);
    return Map.of("items", items, field, payment, "requestId", email);
  }

  private JsonNode buy(String email) {
    return buyer.ok(
        "order/CreateOrder", basket(email, "providerPaymentMethod", EdgeFixture.GOOD_CARD));
  }

  private static String orderMail(String email) {
    outbox.send();
    return shop.edge
        .inbox
        .take(mail -> mail.to().equals(email) && mail.text().contains("/orders/"))
        .text();
  }

  @Test
  void anOpenOrderAndItsComingPartStayAtTheirAddress() {
    var request = basket(anna, "wayToPay", "ideal");
    var open = buyer.ok("order/CreateOrder", request);
    buyer.setEmail(other);
    shop.edge.answerAtBank(open.get("name").asText(), open.get("nextActionUri").asText(), true);
    var order =
        shop.edge.awaitValue(
            () -> buyer.ok("order/CreateOrder", request), each -> each.at("/parts/0").has("link"));

    assertThat(orderMail(anna))
        .contains(order.at("/parts/0/link").asText(), order.at("/gifts/0/voucher/code").asText());
    assertThat(shop.edge.inbox.to(other)).isEmpty();
  }

  @Test
  void anOrderDoesNotLeadToAPartWithAnotherAddress() {
    var order = buy(anna);
    shop.staff("BOX_OFFICE")
        .ok(
            "booking/RedirectBooking",
            Map.of("name", order.at("/parts/0/booking"), "email", other, "correctGuest", false));

    var newLinks =
        shop.edge.inbox.take(
            mail -> mail.to().equals(anna) && mail.subject().startsWith("New links"));
    assertThat(newLinks.text()).contains("/orders/").doesNotContain("/tickets/");
    assertThat(orderMail(anna))
        .contains("another email address")
        .doesNotContain("/tickets/", "tickets are attached", "in the attached PDF");

    // This ends the order's link, so that both links have the same version again.
    var third = shop.newEmail();
    shop.staff("BOX_OFFICE")
        .ok(
            "auth/UpdateContact",
            Map.of(
                "name", order.get("user"), "email", third, "move", Map.of("replaceCodes", false)));

    var link = shop.mailedLinks(third, "/orders/").getFirst();
    assertThat(
            shop.visitor()
                .withLink(link)
                .ok("order/GetOrder", Map.of("name", order.get("name")))
                .at("/parts/0")
                .has("link"))
        .isFalse();
  }

  @Test
  void aCorrectedOrderTakesItsTicketsAlongInOneMail() {
    var order = buy(other);
    orderMail(other);
    var name = Map.of("name", order.get("name"));
    var part = Map.of("name", order.at("/parts/0/booking"));
    var oldCode = buyer.ok("booking/GetBooking", part).at("/tickets/0/code");
    var stranger = shop.visitor().withLink(order.get("link").asText());
    var request = Map.of("name", order.get("name"), "email", anna, "requestId", "typo");
    assertThat(stranger.ok("order/GetOrder", name).has("email")).isFalse();
    assertThat(shop.visitor().asGuest().reason("booking/RedirectBooking", request))
        .isEqualTo("RESOURCE_NOT_FOUND");

    var corrected = buyer.ok("booking/RedirectBooking", request);

    assertThat(buyer.ok("booking/RedirectBooking", request)).isEqualTo(corrected);
    assertThat(buyer.ok("order/GetOrder", name).get("email").asText()).isEqualTo(anna);
    var link = corrected.get("link").asText();
    var partLink =
        shop.visitor().withLink(link).ok("order/GetOrder", name).at("/parts/0/link").asText();
    assertThat(orderMail(anna)).contains(link, partLink, "in the attached PDF");
    assertThat(List.of(anna, other)).allMatch(email -> shop.edge.inbox.to(email).isEmpty());
    assertThat(
            shop.visitor()
                .withLink(partLink)
                .ok("booking/GetBooking", part)
                .at("/tickets/0/code")
                .asText())
        .isNotEmpty()
        .isNotEqualTo(oldCode.asText());
    assertThat(stranger.reason("order/GetOrder", name)).isNotEmpty();
    assertThat(
            shop.visitor()
                .withLink(order.at("/parts/0/link").asText())
                .reason("booking/GetBooking", part))
        .isNotEmpty();
  }

  @Test
  void aCorrectedOrderLeavesAPartWithAnotherAddressAlone() {
    var order = buy(shop.newEmail());
    var part = Map.of("name", order.at("/parts/0/booking"), "includeEmail", true);
    buyer.ok(
        "booking/RedirectBooking",
        Map.of("name", part.get("name"), "email", other, "correctGuest", false));
    var clerk = shop.staff("BOX_OFFICE");
    var before = clerk.ok("booking/GetBooking", part);

    clerk.ok("booking/RedirectBooking", Map.of("name", order.get("name"), "email", anna));

    assertThat(clerk.ok("booking/GetBooking", part)).isEqualTo(before);
    assertThat(orderMail(anna)).doesNotContain("/tickets/");
  }

  @Test
  void anAddressGetsOnlyItsOwnOrdersAndVouchers() {
    var own = buy(anna);
    var others = buy(other);
    for (var order : List.of(own, others)) {
      buyer.ok(
          "booking/ReturnTickets", Map.of("name", order.at("/parts/0/booking"), "asCredit", true));
    }
    var link = own.get("link").asText();

    shop.visitor().ok("auth/SendBookingLinks", Map.of("email", anna));
    assertThat(shop.mailedLinks(anna, "/orders/")).containsExactly(link);

    var account = shop.visitor().confirmed(anna);
    assertThat(account.ok("order/ListOrders", Map.of()).get("orders"))
        .map(order -> order.get("link").asText())
        .containsExactly(link);
    assertThat(account.ok("order/ListCredit", Map.of()).findValues("source"))
        .containsExactly(own.get("name"));
    for (var reader : List.of(account, shop.visitor().withLink(link))) {
      assertThat(List.of(own, others))
          .map(order ->
              reader.reason(
                  "order/GetVoucherPdf",
                  Map.of("name", order.at("/gifts/0/voucher/name"), "source", own.get("name"))))
          .containsExactly("", "RESOURCE_NOT_FOUND");
    }
  }

  private static String check(JsonNode code) {
    return shop.visitor().reason("order/CheckVoucher", Map.of("code", code));
  }

  @Test
  void aCorrectedAddressReplacesTheCodesOfGiftsAndCreditOnceAndMailsThem() {
    var order = buy(other);
    var name = Map.of("name", order.get("name"));
    buyer.ok(
        "booking/ReturnTickets", Map.of("name", order.at("/parts/0/booking"), "asCredit", true));
    var credit = buyer.ok("order/ListCredit", name).at("/vouchers/0/code");
    orderMail(other);
    var request = Map.of("name", order.get("name"), "email", anna);

    buyer.ok("booking/RedirectBooking", request);
    var link = buyer.ok("order/GetOrder", name).get("link").asText();
    var gift = shop.visitor().withLink(link).ok("order/GetOrder", name).at("/gifts/0/voucher/code");
    buyer.ok("booking/RedirectBooking", request);

    var newCredit = buyer.ok("order/ListCredit", name).at("/vouchers/0/code");
    assertThat(List.of(order.at("/gifts/0/voucher/code"), credit, gift, newCredit))
        .map(OrderAddressTest::check)
        .containsExactly("VOUCHER_UNKNOWN", "VOUCHER_UNKNOWN", "", "");
    outbox.send();
    assertThat(shop.edge.inbox.to(anna).stream().map(mail -> mail.text()))
        .anyMatch(text -> text.contains(gift.asText()))
        .anyMatch(text -> text.contains(newCredit.asText()));
  }

  @Test
  void aReissueEndsTheOrdersLinkAndMailsOneThatLeadsToTheNewTickets() {
    var order = buy(anna);
    orderMail(anna);
    var name = Map.of("name", order.get("name"));
    var part = Map.of("name", order.at("/parts/0/booking"));
    var seats = buyer.ok("booking/GetBooking", part).get("seats");

    shop.staff("BOX_OFFICE")
        .ok("booking/ReissueTicket", Map.of("name", part.get("name"), "seats", seats));

    assertThat(shop.visitor().withLink(order.get("link").asText()).reason("order/GetOrder", name))
        .isEqualTo("LINK_INVALID");
    var link =
        TestInbox.links(orderMail(anna)).stream()
            .filter(each -> each.contains("/orders/"))
            .findFirst()
            .orElseThrow();
    var ofPart = shop.visitor().withLink(link).ok("order/GetOrder", name).at("/parts/0/link");
    assertThat(shop.visitor().withLink(ofPart.asText()).reason("booking/GetBooking", part))
        .isEmpty();
  }

  @Test
  void aReplacedCodeEndsTheLinkThatCameWithItAndMailsOneThatShowsItsSuccessor() {
    var order = buy(anna);
    orderMail(anna);
    var name = Map.of("name", order.get("name"));
    var gift = order.at("/gifts/0/voucher/name");
    var thief = shop.visitor().withLink(order.get("link").asText());

    var replaced =
        shop.staff("BOX_OFFICE")
            .call("voucher/ReplaceVoucherCode", Map.of("name", gift, "reason", "Stolen"));

    assertThat(thief.reason("order/GetOrder", name)).isEqualTo("LINK_INVALID");
    var owner = shop.visitor().withLink(shop.mailedLinks(anna, "/orders/").getFirst());
    assertThat(owner.ok("order/GetOrder", name).at("/gifts/0/voucher/code"))
        .isEqualTo(replaced.get("code"));
    assertThat(buyer.reason("order/GetOrder", name)).startsWith("SESSION_");
  }

  @Test
  void aRefundThatWaitsForTheBalanceIsMailedAsDelayedAndFinanceSendsItAgain() {
    var order = buy(anna);
    var name = order.get("name").asText();
    var finance = shop.staff("FINANCE");
    buyer.ok("booking/CancelBooking", Map.of("name", order.at("/parts/0/booking")));
    TestReversals.failLastRefund(shop.edge, name, "insufficient_funds");
    outbox.send();

    assertThat(shop.edge.inbox.take(mail -> mail.text().contains("did not reach you")).text())
        .contains("is delayed")
        .doesNotContain("could not send");
    var owed = finance.ok("report/GetOwedReport", Map.of());
    assertThat(owed.at("/items/0/failureReasons/0").asText()).isEqualTo("insufficient_funds");
    assertThat(owed.at("/items/0/resendable").asBoolean()).isTrue();
    assertThat(owed.at("/totals/0/resendable")).isEqualTo(owed.at("/items/0/amount"));
    assertThat(finance.ok("report/GetBookingHistory", Map.of("name", name)).get("resendable"))
        .isEqualTo(owed.at("/items/0/amount"));
    assertThat(finance.reason("payment/ResendRefunds", Map.of())).isNotEmpty();
    assertThat(finance.ok("payment/ResendRefunds", Map.of("all", true)).path("resentCount").asInt())
        .isOne();
    assertThat(finance.ok("payment/ResendRefunds", Map.of("all", true)).has("resentCount"))
        .isFalse();
    assertThat(buyer.ok("order/GetOrder", Map.of("name", name)).has("refundFailed")).isFalse();
  }
}
