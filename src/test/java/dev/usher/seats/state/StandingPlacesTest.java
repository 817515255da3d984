package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.BALCONY_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.best;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.withEvent;
import static dev.usher.seats.state.TestCredits.giveBack;
import static dev.usher.seats.state.TestSeats.block;
import static dev.usher.seats.state.TestSeats.places;
import static dev.usher.seats.state.TestSeats.standing;
import static dev.usher.seats.state.TestSeats.withYard;
import static dev.usher.seats.state.TestSeats.yard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.SeatSelection;
import org.junit.jupiter.api.Test;

/** Holds and bookings that ask for places by count. */
class StandingPlacesTest {
  private final SeatGroupStateFixture group = withEvent(withYard(4));

  private static BestSeats.Builder count(int count) {
    return BestSeats.newBuilder().setCount(count);
  }

  @Test
  void aHoldGetsItsSeatsAndThenFreePlaces() {
    var first = group.done(standing(hold("h1", "ann"), places(2))).getHold();
    var mixed =
        group.done(standing(hold("h2", "bob", "yard-standing-3", "a-1"), places(1))).getHold();

    assertThat(first.getSeatIdsList()).containsExactly("yard-standing-1", "yard-standing-2");
    assertThat(first.getAdjacent()).isTrue();
    assertThat(mixed.getSeatIdsList()).containsExactly("yard-standing-3", "a-1", "yard-standing-4");
    assertThat(mixed.getTotalMinor()).isEqualTo(STALLS_PRICE + 2 * BALCONY_PRICE);
    assertThat(mixed.getAdjacent()).isFalse();
  }

  @Test
  void aRepeatedHoldIsTheSameAndAnotherCountIsRefused() {
    var hold = group.done(standing(hold("h", "ann", "a-1"), places(2)));

    assertThat(group.done(standing(hold("h", "ann", "a-1"), places(2)))).isEqualTo(hold);
    group.refused(ErrorReason.REQUEST_ID_REUSED, standing(hold("h", "ann", "a-1"), places(1)));
  }

  @Test
  void anAreaIsNeverOversoldAndAReturnedPlaceIsSoldAgain() {
    group.done(standing(commit("b1", "ann", 3 * BALCONY_PRICE), places(3)));
    group.done(captured("b1", 3 * BALCONY_PRICE));

    var refusal =
        group.refused(
            ErrorReason.NOT_ENOUGH_ADJACENT_SEATS,
            standing(commit("b2", "bob", STALLS_PRICE + 2 * BALCONY_PRICE, "a-1"), places(2)));
    assertThat(details(refusal)).containsEntry("free", "1").containsEntry("area", "yard");
    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
    assertThat(group.booking("b2").getVoidPending()).isTrue();

    group.done(giveBack("b1", "ann", "yard-standing-2"));
    assertThat(group.done(standing(hold("h", "bob"), places(2))).getHold().getSeatIdsList())
        .containsExactly("yard-standing-2", "yard-standing-4");
    group.refused(ErrorReason.SOLD_OUT, standing(hold("h2", "cat"), places(1)));
  }

  @Test
  void placesCountForTheLimitAndUnknownAreasAreNamed() {
    group.refused(
        ErrorReason.SEAT_LIMIT_PER_BOOKING, standing(hold("h", "ann", "a-1"), places(10)));
    group.refused(ErrorReason.MALFORMED_COMMAND, standing(hold("h", "ann"), places(0)));
    group.refused(
        ErrorReason.MALFORMED_COMMAND, standing(standing(hold("h", "ann"), places(1)), places(1)));
    assertThat(
            group
                .refused(
                    ErrorReason.RESOURCE_NOT_FOUND,
                    standing(hold("h", "ann"), places(1).setAreaId("pit")))
                .getMessage())
        .endsWith("no standing area 'pit'; it has yard.");
  }

  @Test
  void bestSeatsAreStandingPlacesOnlyIfAskedFor() {
    group.done(best("h1", "ann", count(10).setAllowSplit(true)));

    group.refused(ErrorReason.SOLD_OUT, best("h2", "bob", count(1)));
    assertThat(
            group.done(best("h3", "bob", count(1).setSection("Yard"))).getHold().getSeatIdsList())
        .containsExactly("yard-standing-1");
    assertThat(
            group
                .done(best("h4", "bob", count(1).setCategory("Balcony")))
                .getHold()
                .getSeatIdsList())
        .containsExactly("yard-standing-2");
  }

  @Test
  void aHallWithoutSeatsSellsItsLastPlaceAndKeepsItThroughTheArchive() {
    int capacity = SeatLimits.MAX_SEATS_PER_PLAN;
    var plan = yard(Plan.newBuilder().addCategories("Stalls").build(), capacity);
    var hall = withEvent(TestSeats.event(plan));
    hall.done(block("fire", SeatSelection.newBuilder().setStanding(places(capacity - 1))));

    hall.done(best("h", "ann", count(1)));
    hall.done(commitHold("b", "ann", BALCONY_PRICE, "h"));
    hall.done(captured("b", BALCONY_PRICE));
    hall.refused(ErrorReason.SOLD_OUT, best("h2", "bob", count(1)));
    hall.archive();
    hall.restart();

    assertThat(hall.booking("b").getSeatIdsList()).containsExactly("yard-standing-20000");
    assertThat(hall.view().seat(EVENT, "yard-standing-20000").orElseThrow().isStanding()).isTrue();
    assertThat(hall.view().blocks(EVENT)).isEmpty();
  }
}
