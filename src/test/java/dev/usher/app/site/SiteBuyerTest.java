package dev.usher.app.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.auth.v1.Session;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Booking.Action;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.ledger.v1.ListLedgerRecordsResponse;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.GrpcTestClient;
import dev.usher.booking.recovery.ErasureRecording;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.grpc.CallAuthorizer;
import io.grpc.Metadata;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SiteBuyerTest {
  private static final String SAME_USER = "$siteUser email: '$siteEmail'";

  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  private final ApiScene scene = ApiScene.first(edge);

  @Test
  void aRepeatedPurchaseWithANewTokenIsChargedOnce() {
    var purchase =
        "parent: '$event' booking { $seats } provider_payment_method: 'pm_card_visa'"
            + " request_id: 'order-1'";
    var first = scene.field("siteBuyer", "CreateBooking payment", purchase);

    scene.put("$siteToken", session("site", SAME_USER).getToken());

    assertThat(scene.field("siteBuyer", "CreateBooking payment", purchase)).isEqualTo(first);
  }

  @Test
  void theSameIdAtAnotherSiteAndTheAddressOfAnAccountAreOtherBuyers() {
    scene.fill("$siteBooking $confirmed $booking");

    for (var other :
        Set.of(session("SITE", SAME_USER), session("site", "site_user_id: 'x' email: '$email'"))) {
      assertThat(other.getUser().getName()).isNotIn(scene.get("$siteBuyer"), scene.get("$user"));
      scene.put("$siteToken", other.getToken());
      assertThat(bookings().getBookingsList()).isEmpty();
    }
  }

  @Test
  void aKeyThatNamesTheSiteReachesItsBuyers() {
    var secret =
        scene.field(
            "OPERATOR",
            "CreateApiKey secret",
            "api_key { display_name: 'New' roles: ROLE_SITE site: 'sites/site' }");
    scene.get("$siteBuyer");

    var session = scene.call(GrpcTestClient.bearer(secret), "CreateSiteSession", SAME_USER);

    assertThat(session.toString()).contains(scene.get("$siteBuyer"));
  }

  @Test
  void theNewRolesStandAloneAndOnlyInKeys() {
    for (var key :
        Set.of(
            "roles: [ROLE_SITE, ROLE_FINANCE]",
            "roles: [ROLE_READER, ROLE_GATE]",
            "roles: ROLE_SITE events: '$event'",
            "roles: ROLE_FINANCE site: 'sites/site'")) {
      var request = "api_key { display_name: 'Key' %s }".formatted(key);
      assertThat(scene.reason("OPERATOR", "CreateApiKey", request)).isEqualTo("FIELD_INVALID");
    }
    var account = "user { email: '$email' roles: ROLE_SITE } password: '$password'";
    assertThat(scene.reason("OPERATOR", "CreateUser", account)).isEqualTo("FIELD_INVALID");
  }

  @Test
  void theLimitPerBuyerCountsAcrossTokens() {
    scene.call(
        "ORGANIZER",
        "UpdateEvent",
        "event { name: '$event' seat_limit_per_user: 2 } update_mask { paths: 'seat_limit_per_user'"
            + " }");
    scene.get("$siteBooking");

    scene.put("$siteToken", session("site", SAME_USER).getToken());

    assertThat(scene.reason("siteBuyer", "CreateHold", "parent: '$event' hold { $seats }"))
        .contains("LIMIT");
  }

  @Test
  void aWaitingRoomHasOneEntryForTheBuyer() {
    var entry = scene.field("siteBuyer", "EnterRoom pseudonym", "name: '$room'");

    scene.put("$siteToken", session("site", SAME_USER).getToken());

    assertThat(scene.field("siteBuyer", "EnterRoom pseudonym", "name: '$room'")).isEqualTo(entry);
    assertThat(scene.reason("siteBuyer", "CreateHold", "parent: '$event' hold { $seats }"))
        .isNotEmpty();
  }

  @Test
  void onlyTheSiteChangesTheAddressAndThatEndsOldLinks() {
    var link = scene.field("site", "GetBooking link", "name: '$siteBooking'");
    assertThat(scene.reason("siteBuyer", "UpdateContact", "name: 'users/me' email: '$email'"))
        .isEqualTo("FIELD_INVALID");
    assertThat(scene.reason("siteBuyer", "RedirectBooking", "name: '$siteBooking' email: '$email'"))
        .isEqualTo("FIELD_INVALID");

    var changed = session("site", "$siteUser email: ' New@Example.org'").getUser();

    assertThat(changed.getEmail()).isEqualTo("new@example.org");
    assertThat(changed.getDisplayName()).isEqualTo("Sina");
    assertThat(scene.reasonByLink(link, "GetBooking", "name: '$siteBooking'"))
        .isEqualTo("LINK_INVALID");
  }

  @Test
  void aNewAddressGetsTheNewLinksOfThePurchasesThatUsherHasMailed() {
    scene.get("$siteBooking");

    session("site", "$siteUser email: 'new@example.org'");

    var link = scene.mailedToken("new@example.org", "/tickets/");
    assertThat(scene.reasonByLink(link, "GetBooking", "name: '$siteBooking'")).isEmpty();
  }

  @Test
  void aNewAddressKeepsTheCodesAndCanAskForItsLinks() {
    var code = scene.field("site", "GetBooking tickets.code", "name: '$siteBooking'");
    session("site", "$siteUser email: 'new@example.org'");
    scene.mailedToken("new@example.org", "/tickets/");

    scene.call("anonymous", "SendBookingLinks", "email: 'new@example.org'");

    var link = scene.mailedToken("new@example.org", "/tickets/");
    assertThat(byLink(link).getTickets(0).getCode()).isEqualTo(code);
  }

  @Test
  void theLinkOffersNoExchangeSinceThatNeedsASession() {
    var link = scene.field("site", "GetBooking link", "name: '$siteBooking'");

    assertThat(byLink(link).getActionsList())
        .containsExactlyInAnyOrder(
            Action.ACTION_CANCEL, Action.ACTION_RETURN, Action.ACTION_SEND_ON, Action.ACTION_PRINT);
    assertThat(actionsOf("siteBuyer")).contains(Action.ACTION_EXCHANGE_ONLINE);
    assertThat(actionsOf("site")).contains(Action.ACTION_EXCHANGE_ONLINE);
  }

  @Test
  void anAccountThatHasConfirmedTheAddressCanExchange() {
    scene.put("$siteEmail", scene.get("$email")).fill("$confirmed $siteBooking");
    var exchange = "items { holds: '$hold' exchange: '$siteBooking' } request_id: 'x'";

    assertThat(actionsOf("owner")).contains(Action.ACTION_EXCHANGE_ONLINE);
    assertThat(scene.reason("owner", "CreateOrder", exchange)).isEmpty();
  }

  @Test
  void theBuyerJoinsAWaitingListAsItself() {
    var request = "parent: '$event' wish { count: 3 } # $allBlocked";

    var wish = scene.field("siteBuyer", "JoinWaitlist name", request);

    assertThat(scene.field("siteBuyer", "ListWishes wishes.name", "parent: '$event'"))
        .isEqualTo(wish);
  }

  @Test
  void theBuyerDoesNotBecomeAnAccount() {
    var account =
        scene.field("siteBuyer", "SignUp user.name", "email: '$email' password: '$password'");

    assertThat(account).isNotEqualTo(scene.get("$siteBuyer"));
  }

  @Test
  void anErasedBuyerIsRecordedAndItsIdIsANewBuyer() {
    var buyer = scene.get("$siteBuyer");
    scene.fill("$siteBooking $booking");
    var sameAddress = session("SITE", SAME_USER);

    scene.call("site", "EraseSiteBuyer", "$siteUser");
    scene.call("site", "EraseSiteBuyer", "$siteUser");

    assertThat(scene.reason("siteBuyer", "GetUser", "name: 'users/me'"))
        .isEqualTo("SESSION_EXPIRED");
    assertThat(session("SITE", SAME_USER).getUser()).isEqualTo(sameAddress.getUser());
    scene.put("$siteToken", session("site", SAME_USER).getToken());
    assertThat(bookings().getBookingsList()).isEmpty();

    var recording = new ErasureRecording(new AccountDirectoryClient(edge.system), edge.seats);
    for (int round = 0; round < 2; round++) {
      for (var batch : EdgeFixture.await(recording.find(Set.of()).toCompletableFuture())) {
        assertThat(EdgeFixture.await(recording.complete(batch).toCompletableFuture())).isTrue();
      }
    }
    var erasures = "filter { types: 'buyer_erased' }";
    assertThat(
            scene
                .call(ListLedgerRecordsResponse.class, "READER", "ListLedgerRecords", erasures)
                .getRecordsList())
        .extracting(LedgerRecord::getErasedUser)
        .containsExactly(buyer);
    assertThat(scene.reason("FINANCE", "GetStatement", "")).isEmpty();
  }

  private Session session(String site, String request) {
    return scene.call(Session.class, site, "CreateSiteSession", request);
  }

  private Booking byLink(String link) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of(CallAuthorizer.LINK_HEADER, Metadata.ASCII_STRING_MARSHALLER),
        ApiScene.tokenOf(link));
    var policy = ApiScene.policyOf("GetBooking");
    var request = scene.request(policy, "name: '$siteBooking'");
    return edge.client.call(policy.name(), request, Booking.getDefaultInstance(), headers);
  }

  private List<Action> actionsOf(String caller) {
    return scene.call(Booking.class, caller, "GetBooking", "name: '$siteBooking'").getActionsList();
  }

  private ListBookingsResponse bookings() {
    return scene.call(
        ListBookingsResponse.class, "siteBuyer", "ListBookings", "parent: 'events/-'");
  }
}
