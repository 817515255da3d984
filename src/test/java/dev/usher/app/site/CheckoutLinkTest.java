package dev.usher.app.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.order.v1.Order;
import dev.usher.api.site.v1.CheckoutLink;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.GrpcTestClient;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.mail.outbox.TestOutbox;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A site hands its buyer over to the shop's checkout. */
class CheckoutLinkTest {
  private static final String BOOKING = "parent: '$event' hold: '$siteHold'";
  private static final String ORDER = "items { holds: '$siteHold' }";
  private static final String VISA = " provider_payment_method: 'pm_card_visa' request_id: 'p' ";

  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  private final ApiScene scene = ApiScene.first(edge);
  private final TestOutbox outbox = new TestOutbox(edge);

  @Test
  void aLinkGivesItsBuyersSessionOnce() {
    var session =
        scene.call(Session.class, "anonymous", "OpenCheckoutLink", "token: '$checkoutSecret'");

    assertThat(scene.get("$checkoutLink")).startsWith("https://shop.example.org/checkout#");
    assertThat(session.getUser().getName()).isEqualTo(scene.get("$siteBuyer"));
    assertThat(session.getCheckout().getHoldsList()).containsExactly(scene.get("$siteHold"));
    assertThat(session.getCheckout().getReturnUri()).isEqualTo("https://tickets.example.org/back");
    assertThat(session.getCheckout().getWithoutMail()).isTrue();
    assertThat(open("$checkoutSecret")).isEqualTo("LINK_INVALID");
  }

  @Test
  void ofSeveralWhoOpenALinkAtOnceOneGetsASession() {
    var secret = scene.get("$checkoutSecret");

    var calls =
        Stream.generate(
                () -> CompletableFuture.supplyAsync(() -> open(secret), Thread::startVirtualThread))
            .limit(8)
            .toList();

    assertThat(calls.stream().map(CompletableFuture::join))
        .containsOnly("", "LINK_INVALID")
        .containsOnlyOnce("");
  }

  @Test
  void aLinkIsNoTokenAndATokenIsNoLink() {
    var asToken = GrpcTestClient.bearer(scene.get("$checkoutSecret"));

    assertThatThrownBy(() -> scene.call(asToken, "GetUser", "name: 'users/me'"))
        .hasMessageContaining("UNAUTHENTICATED");
    assertThat(open("$siteToken")).isEqualTo("LINK_INVALID");
    assertThat(open("$checkoutToken")).isEqualTo("LINK_INVALID");
  }

  @Test
  void aLinkEndsAfterFiveMinutes() {
    var link = scene.call(CheckoutLink.class, "site", "CreateCheckoutLink", "$checkout");
    long endMs = Timestamps.toMillis(link.getExpireTime());
    assertThat(Duration.ofMillis(endMs - edge.system.time()))
        .isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5));

    edge.system.setTime(endMs);

    assertThat(open(ApiScene.tokenOf(link.getLink()))).isEqualTo("LINK_INVALID");
  }

  @Test
  void aLinkEndsWithItsBuyer() {
    scene.call("site", "EraseSiteBuyer", "$siteUser # $checkoutSecret");

    assertThat(open("$checkoutSecret")).isEqualTo("LINK_INVALID");
  }

  @Test
  void aLinkNeedsLiveHoldsOfItsBuyerAndAnAllowedAddress() {
    var back = " return_uri: 'https://tickets.example.org/back'";

    assertThat(create("$siteUser holds: '$siteHold' return_uri: 'https://example.com/'"))
        .isEqualTo("FIELD_INVALID");
    assertThat(create("$siteUser holds: '$siteHold'")).isEqualTo("FIELD_INVALID");
    assertThat(create("$siteUser" + back)).isEqualTo("FIELD_INVALID");
    assertThat(create("$checkout holds: '$siteHold'")).isEqualTo("FIELD_INVALID");
    assertThat(create("$siteUser holds: '$hold'" + back)).isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(create("site_user_id: 'nobody' holds: '$siteHold'" + back))
        .isEqualTo("RESOURCE_NOT_FOUND");

    scene.call("siteBuyer", "DeleteHold", "name: '$siteHold'");

    assertThat(create("$checkout")).isEqualTo("RESOURCE_NOT_FOUND");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Booking", "Order"})
  void theBrowserCanNeitherAlterNorOmitTheTerms(String kind) {
    var request = (kind.equals("Order") ? ORDER : BOOKING) + VISA;
    for (var field :
        List.of(
            "buyer_order_number: 'MINE'",
            "without_mail: true",
            "return_uri: 'https://tickets.example.org/mine'")) {
      assertThat(scene.reason("atCheckout", "Create" + kind, request + field))
          .isEqualTo("FIELD_INVALID");
    }

    var name = scene.field("atCheckout", "Create" + kind + " name", request);
    outbox.send();

    assertThat(
            scene.field(
                "siteBuyer", "Get" + kind + " balance.buyer_order_number", "name: '" + name + "'"))
        .isEqualTo(scene.fill("SHOP-$n"));
    assertThat(edge.inbox.to(scene.get("$siteEmail"))).isEmpty();
  }

  @Test
  void theSessionBuysNothingElseUnderTheSitesNumber() {
    var other =
        scene.field(
            "atCheckout",
            "CreateHold name",
            "parent: '$otherEvent' hold { seats: '$otherEvent/seats/A-1' }");
    scene.put("$other", other);

    for (var booking : List.of("hold: '$other'", "booking { seats: '$otherEvent/seats/A-2' }")) {
      assertThatThrownBy(() ->
              scene.call("atCheckout", "CreateBooking", "parent: '$otherEvent' " + booking + VISA))
          .hasMessageContaining("only holds of the checkout link");
    }
    for (var items : List.of("holds: '$siteHold' holds: '$other'", "gifts { $euros }")) {
      assertThatThrownBy(
              () -> scene.call("atCheckout", "CreateOrder", "items { " + items + " }" + VISA))
          .hasMessageContaining("only holds of the checkout link");
    }
  }

  @Test
  void theLargestLinkOpensAndBuysAllItsHolds() {
    var holds = new StringBuilder();
    for (int i = 0; i < AccountDirectoryLimits.MAX_CHECKOUT_HOLDS; i++) {
      var event = new ApiScene(edge).get("$event");
      var seat = "parent: '%s' hold { seats: '%s/seats/A-1' }".formatted(event, event);
      holds.append(" holds: '%s'".formatted(scene.field("siteBuyer", "CreateHold name", seat)));
    }
    var origin = "https://tickets.example.org/";
    var back = origin + "a".repeat(AccountDirectoryLimits.MAX_RETURN_URI_LENGTH - origin.length());
    scene.put("$checkout", scene.fill("$siteUser%s return_uri: '%s'".formatted(holds, back)));

    var session =
        scene.call(Session.class, "anonymous", "OpenCheckoutLink", "token: '$checkoutSecret'");
    scene.put("$checkoutToken", session.getToken());
    var order =
        scene.call(Order.class, "atCheckout", "CreateOrder", "items {" + holds + "}" + VISA);

    assertThat(session.getCheckout().getReturnUri()).isEqualTo(back);
    assertThat(order.getState()).isEqualTo(Booking.State.STATE_CONFIRMED);
    assertThat(order.getPartsList()).hasSize(AccountDirectoryLimits.MAX_CHECKOUT_HOLDS);
    assertThat(create("$checkout holds: '$siteHold'")).isEqualTo("FIELD_INVALID");
  }

  private String create(String request) {
    return scene.reason("site", "CreateCheckoutLink", request);
  }

  private String open(String secret) {
    return scene.reason("anonymous", "OpenCheckoutLink", "token: '" + secret + "'");
  }
}
