package dev.usher.app.bill;

import static dev.usher.app.testing.PurchaseScene.eur;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.app.testing.Interruption;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.mail.outbox.TestOutbox;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller has reserved at 40.00, and for children at 30.00. */
class CollectedSeatsTest {
  private static final String TWO = "['$event/seats/A-1', '$event/seats/A-3']";
  private static final String SETTLE =
      "name: '$it' request_id: 'settle$n' $cash seats: " + TWO + " expected_balance";

  @AutoClose private final StaffScene house = new StaffScene();
  private final TestOutbox outbox = new TestOutbox(house.edge);

  private PurchaseScene reserve() {
    var scene = new PurchaseScene(house, outbox);
    scene.things.put(
        "$it",
        scene.act(
            "clerk",
            "ReserveTickets name",
            """
            parent: '$event' $to choice { kind_ids: ['full', 'full', 'child', 'child']
              seats: ['$event/seats/A-1', '$event/seats/A-2', '$event/seats/A-3', '$event/seats/A-4'] }
            """));
    scene.mails();
    return scene;
  }

  private static List<String> seatsOf(PurchaseScene scene) {
    return scene.booking("clerk").getSeatsList().stream()
        .map(name -> name.replaceAll(".*/", ""))
        .toList();
  }

  private static void assertTwoAreSold(PurchaseScene scene) {
    var booking = scene.booking("clerk");
    assertThat(booking.getStatus()).isEqualTo(Booking.Status.STATUS_CONFIRMED);
    assertThat(booking.getBalance().getValue().getUnits()).isEqualTo(70);
    assertThat(seatsOf(scene)).containsExactly("A-1", "A-3");
    assertThat(scene.mails())
        .singleElement()
        .satisfies(mail -> assertThat(mail.text()).contains("70.00").doesNotContain("140.00"));
    scene.act(
        "clerk",
        "SellTickets",
        "parent: '$event' $cash choice { seats: ['$event/seats/A-2', '$event/seats/A-4'] }");
  }

  @Test
  void settleSellsTheCollectedSeatsAndReleasesTheRestWithOneMail() {
    var scene = reserve();
    var preview = "name: '$it' validate_only: true seats: " + TWO;

    assertThat(scene.things.field("clerk", "Settle balance.to_settle.units", preview))
        .isEqualTo("70");
    scene.things.call("clerk", "Settle", SETTLE + eur(70));
    scene.things.call("clerk", "Settle", SETTLE + eur(70));

    assertTwoAreSold(scene);
  }

  @Test
  void theCollectedSeatsCanGoOnAnInvoice() {
    var scene = reserve();
    var items = "items { reservations: '$it' reservation_seats: " + TWO + " } ";

    assertThat(scene.things.field("clerk", "QuoteCounterOrder money.units", items)).isEqualTo("70");
    assertThat(scene.things.reason("owner", "QuoteOrder", items)).isEqualTo("FIELD_INVALID");
    scene.act("clerk", "SellOrder", items + "$school");

    assertTwoAreSold(scene);
  }

  @Test
  void aSaleThatIsRefusedReleasesNothing() {
    var scene = reserve();

    assertThat(scene.things.reason("clerk", "Settle", SETTLE + eur(140)))
        .isEqualTo("PRICE_CHANGED");

    assertThat(seatsOf(scene)).hasSize(4);
  }

  @Test
  void aSaleThatBreaksOffReleasesOnlyOnceItIsPaid() {
    Interruption.atEachStepWithEachFault(at -> {
      var scene = reserve();

      at.breakOff(
          house.edge.groups(), () -> scene.things.reason("clerk", "Settle", SETTLE + eur(70)));
      boolean isReserved = scene.booking("clerk").getState() == Booking.State.STATE_RESERVED;
      assertThat(seatsOf(scene)).hasSize(isReserved ? 4 : 2);
      scene.things.call("clerk", "Settle", SETTLE + eur(70));

      assertThat(seatsOf(scene)).containsExactly("A-1", "A-3");
      assertThat(scene.booking("clerk").getBalance().getPaid().getUnits()).isEqualTo(70);
    });
  }

  @ParameterizedTest
  @CsvSource({"CancelBooking, reason: \"Ill\"", "PayBooking, $cash"})
  void theSeatsOfAReservationThatAColleagueHasEndedAreNotReserved(String method, String fields) {
    var scene = reserve();
    assertThat(scene.things.reason("clerk", method, "name: '$it' request_id: 'end' " + fields))
        .isEmpty();

    assertThat(
            scene.things.reason("clerk", "Settle", SETTLE + " { currency_code: 'EUR' units: 1 }"))
        .isEqualTo("NOT_RESERVED");
  }

  @ParameterizedTest
  @CsvSource({"A-1, A-9", "A-1, A-1"})
  void onlyReservedSeatsAreCollected(String one, String other) {
    var seats = "seats: ['$event/seats/%s', '$event/seats/%s']".formatted(one, other);

    assertThat(
            reserve().things.reason("clerk", "Settle", "name: '$it' validate_only: true " + seats))
        .isEqualTo("FIELD_INVALID");
  }

  @Test
  void seatsThatWereReleasedBeforeDoNotCountAsReturned() {
    var scene = reserve();
    scene.act("clerk", "ReturnTickets", "name: '$it' seats: '$event/seats/A-2'");

    scene.act("clerk", "Settle", "name: '$it' $cash expected_balance" + eur(100));

    assertThat(scene.booking("clerk").getStatus()).isEqualTo(Booking.Status.STATUS_CONFIRMED);
  }
}
