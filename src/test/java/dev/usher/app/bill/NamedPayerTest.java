package dev.usher.app.bill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.customer.v1.CustomerFile;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.Person;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.Interruption;
import dev.usher.app.testing.StaffScene;
import dev.usher.replica.ClusterVersion;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The $sale was made to nobody, and gets its customer afterwards. */
class NamedPayerTest {
  private static final String REPLACE = "name: '$sale' customer: '$otto' replace_customer: true";

  @AutoClose private StaffScene house = new StaffScene();
  private ApiScene scene = house.things;

  private void name(String customer) {
    scene.call("clerk", "UpdatePurchase", "name: '$sale' customer: '" + customer + "'");
  }

  private String save(String thing, String fields) {
    house.keep(thing, "SaveCustomer name", "customer { " + fields + " }");
    return thing;
  }

  private String saveAccount() {
    scene.get("$confirmed");
    return save("$payer", "name: '$user' display_name: 'Quin'");
  }

  private List<String> listed() {
    return scene
        .call(ListBookingsResponse.class, "owner", "ListBookings", "parent: 'events/-'")
        .getBookingsList()
        .stream()
        .map(Booking::getName)
        .toList();
  }

  private CustomerFile file(String user) {
    return scene.call(CustomerFile.class, "clerk", "GetCustomer", "name: '" + user + "'");
  }

  private Person buyer() {
    return scene
        .call(BookingHistory.class, "clerk", "GetBookingHistory", "name: '$sale'")
        .getBuyer();
  }

  private String code() {
    return scene.field("clerk", "GetBooking tickets.code", "name: '$sale'");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void thePayerHasThePurchaseAsIfItWereSoldToThem(boolean isAccount) {
    scene.get("$confirmed");
    name(isAccount ? saveAccount() : save("$payer", "display_name: 'Quin' email: '$email'"));

    assertThat(listed()).containsExactly(scene.get("$sale"));
    assertThat(scene.field("owner", "GetBooking tickets.code", "name: '$sale'")).isEqualTo(code());
    assertThat(file("$payer").getBookingsList()).hasSize(1);
    assertThat(file("$payer").getMergedList()).isEmpty();
    assertThat(
            new ApiScene(house.edge)
                .reason("owner", "GetBooking", "name: '%s'".formatted(scene.get("$sale"))))
        .isEqualTo("RESOURCE_NOT_FOUND");
  }

  @Test
  void thePurchaseHasNoNameOfItsOwnAndCannotBeSeparated() {
    name(save("$payer", "display_name: 'Quin' email: '$email'"));
    var etag = scene.field("clerk", "GetCustomer customer.etag", "name: '$payer'");
    save("$payer", "name: '$payer' email: '$email' etag: '" + etag + "'");

    assertThat(buyer().getDisplayName()).isEmpty();
    assertThat(
            scene.reason(
                "clerk",
                "MergeCustomer",
                "name: '$payer' other: '%s' undo: true".formatted(buyer().getUser())))
        .isEqualTo("RESOURCE_NOT_FOUND");
  }

  @Test
  void aMergeOfThePayerShowsTheOtherSideNothing() {
    name(save("$pam", "display_name: 'Pam' email: 'pam@example.org'"));
    scene.call("clerk", "MergeCustomer", "name: '%s' other: '$pam'".formatted(saveAccount()));

    assertThat(listed()).isEmpty();
    assertThat(buyer().getEmail()).isEqualTo("pam@example.org");
    scene.call("OPERATOR", "EraseUser", "name: '$pam'");
    assertThat(listed()).isEmpty();
    assertThat(buyer().getErased()).isTrue();
  }

  @Test
  void thePurchaseFollowsItsAccountAndIsErasedWithIt() {
    name(saveAccount());
    var link = scene.field("owner", "GetBooking link", "name: '$sale'");
    scene.call("OPERATOR", "GiveBackAccount", "name: '$user' email: 'next@example.org'");

    assertThat(buyer().getEmail()).isEqualTo("next@example.org");
    assertThat(scene.reasonByLink(link, "GetBooking", "name: '$sale'")).isEqualTo("LINK_INVALID");
    scene.call("OPERATOR", "EraseUser", "name: '$user'");
    assertThat(buyer().getErased()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWrongChoiceIsReplacedAndKeepsNoLink(boolean replacesCodes) {
    name(saveAccount());
    var link = scene.field("owner", "GetBooking link", "name: '$sale'");
    var code = code();
    save("$otto", "display_name: 'Otto' email: 'otto@example.org'");

    scene.call("clerk", "UpdatePurchase", REPLACE + " replace_codes: " + replacesCodes);

    assertThat(buyer().getDisplayName() + " " + buyer().getEmail())
        .isEqualTo("Otto otto@example.org");
    assertThat(listed()).isEmpty();
    assertThat(file("$payer").getBookingsList()).isEmpty();
    assertThat(file("$otto").getBookingsList()).hasSize(1);
    assertThat(scene.reasonByLink(link, "GetBooking", "name: '$sale'")).isEqualTo("LINK_INVALID");
    assertThat(code().equals(code)).isNotEqualTo(replacesCodes);
  }

  @Test
  void aReplacementThatBreaksOffIsFinishedByItsRepetition() {
    var shift = scene.get("$shift");
    Interruption.atEachStep(at -> {
      scene = new ApiScene(house.edge).put("$shift", shift);
      scene.put(
          "$otto", scene.field("clerk", "SaveCustomer name", "customer { display_name: 'Otto' }"));
      name("$customer");
      var code = code();
      var request = REPLACE + " replace_codes: true request_id: 'again$n'";

      at.breakOffAndRepeat(
          house.edge.groups(), () -> scene.reason("clerk", "UpdatePurchase", request));

      assertThat(buyer().getDisplayName()).isEqualTo("Otto");
      assertThat(code()).isNotEqualTo(code);
    });
  }

  @Test
  void aGuestWithAnotherPurchaseKeepsThatOne() {
    save("$otto", "display_name: 'Otto'");
    var sale =
        "parent: '$event' choice { best_available { count: 1 } } $cash customer { %s } request_id:"
            + " '%s'";
    house.keep("$other", "SellTickets name", sale.formatted("display_name: 'Smith'", "b"));
    var smith = scene.field("clerk", "GetBooking user", "name: '$other'");
    house.keep("$sale", "SellTickets name", sale.formatted("user: '" + smith + "'", "c"));

    scene.call("clerk", "UpdatePurchase", REPLACE);

    assertThat(buyer().getDisplayName()).isEqualTo("Otto");
    assertThat(scene.field("clerk", "GetBookingHistory buyer.display_name", "name: '$other'"))
        .isEqualTo("Smith");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPayerWhoWasNamedBeforeTheUpgradeListsThePurchaseAndCanBeReplaced(boolean isUndone) {
    house.close();
    house = new StaffScene(ClusterVersion.V10);
    scene = house.things;
    name(saveAccount());
    save("$otto", "display_name: 'Otto'");
    house.upgradeTo(ClusterVersion.V11);
    assertThat(listed()).containsExactly(scene.get("$sale"));
    if (isUndone) {
      var undo = "name: '$payer' other: '%s' undo: true".formatted(buyer().getUser());
      scene.call("clerk", "MergeCustomer", undo);
    }

    assertThat(buyer().getReplaceable()).isTrue();
    scene.call("clerk", "UpdatePurchase", REPLACE);

    assertThat(buyer().getDisplayName()).isEqualTo("Otto");
    assertThat(listed()).isEmpty();
    assertThat(List.of(file("$payer"), file("$otto"))).allMatch(each -> each.getMergedCount() == 0);
  }
}
