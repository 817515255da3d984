package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatPlanFixture.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.PreferredSeatChooser;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatOffers;
import dev.usher.seats.plan.WishChooser;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.WishTerms;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Holds for the best free seats (docs/reference/seats.md). */
class BestSeatsTest {
  @Test
  void theMiddleOfTheFrontIsBest() {
    assertThat(SeatPlanFixture.of("sssssss", "sssssss").best(1)).containsExactly("A-4");
    assertThat(SeatPlanFixture.of("sssssss", "sssssss").best(3))
        .containsExactly("A-3", "A-4", "A-5");
  }

  @Test
  void ofEquallyNearSeatsTheFirstOfThePlanAreBest() {
    assertThat(SeatPlanFixture.of("ssssss").best(1)).containsExactly("A-3");
  }

  @Test
  void sideBySideFurtherBackIsBetterThanApartInFront() {
    assertThat(SeatPlanFixture.of("sSsSsS", "ssssss").best(2)).containsExactly("B-3", "B-4");
  }

  @Test
  void nobodyIsLeftASingleSeat() {
    assertThat(SeatPlanFixture.of("ssss").best(2))
        .as("one on each side otherwise")
        .containsExactly("A-1", "A-2");
    assertThat(SeatPlanFixture.of("SsssS", "sssss").best(2)).containsExactly("B-1", "B-2");
  }

  @Test
  void aSingleSeatIsLeftWhenThereIsNoOtherWay() {
    assertThat(SeatPlanFixture.of("SsssS").best(2)).containsExactly("A-2", "A-3");
  }

  @Test
  void aSingleSeatThatIsThereAlreadyIsTheBestForOne() {
    assertThat(SeatPlanFixture.of("ssSsS", "sssss").best(1)).containsExactly("A-4");
  }

  @Test
  void couplesCanFillWhatIsLeftOfARow() {
    assertThat(SeatPlanFixture.of("ssssssss").best(2))
        .as("not three on each side")
        .containsExactly("A-3", "A-4");
  }

  @Test
  void aWheelchairUserSitsBesideTheCompanion() {
    assertThat(SeatPlanFixture.of("cccwss").best(request(1).setAccessible(true)))
        .containsExactly("A-4");
    assertThat(SeatPlanFixture.of("ccc", "cws").best(request(2).setAccessible(true)))
        .containsExactly("B-1", "B-2");
  }

  @Test
  void seatsForWheelchairUsersAreLeftToThem() {
    assertThat(SeatPlanFixture.of("wcwc", "ssss").best(2)).containsExactly("B-1", "B-2");
    var last = SeatPlanFixture.of("wcwc", "SSSS");
    last.group.refused(ErrorReason.SOLD_OUT, last.holdBest(request(1)));
    assertThat(last.best(request(1).setCategory("Stalls"))).isNotEmpty();
  }

  @Test
  void withoutAFreeSeatForAWheelchairCompanionsGetNone() {
    var taken = SeatPlanFixture.of("Wcss", "cc w");
    taken.group.refused(
        ErrorReason.NOT_ENOUGH_ADJACENT_SEATS,
        taken.holdBest(request(2).setAccessible(true).setAllowSplit(true)));
    assertThat(taken.best(request(1).setAccessible(true))).containsExactly("B-3");
    taken.group.refused(ErrorReason.SOLD_OUT, taken.holdBest(request(1).setAccessible(true)));
    var none = SeatPlanFixture.of("ssss");
    none.group.refused(
        ErrorReason.RESOURCE_NOT_FOUND, none.holdBest(request(1).setAccessible(true)));
  }

  @Test
  void anAisleParts() {
    assertThat(SeatPlanFixture.of("ss ss").best(request(3).setAllowSplit(true))).hasSize(3);
    var refusal = SeatPlanFixture.of("ss ss");
    refusal.group.refused(ErrorReason.NOT_ENOUGH_ADJACENT_SEATS, refusal.holdBest(request(3)));
  }

  @Test
  void seatsApartAreInAsFewPlacesAsCanBe() {
    var plan = SeatPlanFixture.of("sSsSs", "ssSss");

    var hold = plan.group.done(plan.holdBest(request(4).setAllowSplit(true))).getHold();

    assertThat(hold.getSeatIdsList()).containsExactly("B-1", "B-2", "B-4", "B-5");
    assertThat(hold.getAdjacent()).isFalse();
  }

  @Test
  void whoMaySitApartStillSitsTogetherIfPossible() {
    var plan = SeatPlanFixture.of("sSsSs", "sssss");

    var hold = plan.group.done(plan.holdBest(request(3).setAllowSplit(true))).getHold();

    assertThat(hold.getSeatIdsList()).containsExactly("B-1", "B-2", "B-3");
    assertThat(hold.getAdjacent()).isTrue();
  }

  @Test
  void seatsByNameSayWhetherTheyAreAdjacent() {
    var group = SeatGroupStateFixture.withEvent();

    assertThat(
            group
                .done(SeatGroupStateFixture.hold("h1", "ann", "a-2", "a-1"))
                .getHold()
                .getAdjacent())
        .isTrue();
    assertThat(
            group
                .done(SeatGroupStateFixture.hold("h2", "ann", "a-3", "a-5"))
                .getHold()
                .getAdjacent())
        .isFalse();
    assertThat(
            group
                .done(SeatGroupStateFixture.hold("h3", "ann", "a-4", "b-1"))
                .getHold()
                .getAdjacent())
        .isFalse();
  }

  @Test
  void aSectionARowOrACategoryMayBeWishedFor() {
    var plan = SeatPlanFixture.of("ssss", "ssss", "bbbb");

    assertThat(plan.best(request(2).setRow("B"))).containsExactly("B-1", "B-2");
    assertThat(plan.best(request(2).setSection("Balcony"))).containsExactly("C-1", "C-2");
    assertThat(plan.best(request(2).setCategory("Balcony"))).containsExactly("C-3", "C-4");
  }

  @Test
  void aNeighbourOfAnotherCategoryIsNotLeftAloneEither() {
    assertThat(SeatPlanFixture.of("bssss").best(request(3).setCategory("Stalls")))
        .containsExactly("A-3", "A-4", "A-5");
  }

  @Test
  void aPlaceThatIsNotInThePlanIsNotFound() {
    var plan = SeatPlanFixture.of("ssss");

    var refusal =
        plan.group.refused(
            ErrorReason.RESOURCE_NOT_FOUND,
            plan.holdBest(request(1).setSection("Lodge").setRow("A")));

    assertThat(refusal.getMessage()).contains("section 'Lodge', row 'A'");
    assertThat(details(refusal)).containsEntry("name", "events/show");
  }

  @Test
  void nothingFreeIsSoldOutAndSaysWhatIsLeftElsewhere() {
    var plan = SeatPlanFixture.of("SSSS", "bbbb");

    var refusal =
        plan.group.refused(ErrorReason.SOLD_OUT, plan.holdBest(request(2).setSection("Stalls")));

    assertThat(details(refusal))
        .containsEntry("free", "0")
        .containsEntry("event_free", "4")
        .containsEntry("count", "2");
  }

  @Test
  void tooFewOrTooFarApartIsRefusedWithWhatThereIs() {
    var plan = SeatPlanFixture.of("ssSss", "bSSSS");

    var apart = plan.holdBest(request(3));
    assertThat(details(plan.group.refused(ErrorReason.NOT_ENOUGH_ADJACENT_SEATS, apart)))
        .containsEntry("free", "5")
        .containsEntry("adjacent", "2");
    var few = plan.holdBest(request(5).setSection("Stalls").setAllowSplit(true));
    assertThat(details(plan.group.refused(ErrorReason.NOT_ENOUGH_ADJACENT_SEATS, few)))
        .containsEntry("free", "4")
        .containsEntry("event_free", "5");
  }

  @Test
  void theSameWishAgainIsTheSameHold() {
    var group = SeatGroupStateFixture.withEvent();
    var first = group.done(SeatGroupStateFixture.best("h1", "ann", request(2))).getHold();

    assertThat(group.done(SeatGroupStateFixture.best("h1", "ann", request(2))).getHold())
        .isEqualTo(first);
    assertThat(group.free()).isEqualTo(8);
    group.refused(
        ErrorReason.REQUEST_ID_REUSED, SeatGroupStateFixture.best("h1", "ann", request(3)));
    group.refused(
        ErrorReason.REQUEST_ID_REUSED, SeatGroupStateFixture.hold("h1", "ann", "a-1", "a-2"));
  }

  @Test
  void aWishIsForOneSeatToTheEventsLimit() {
    var group = SeatGroupStateFixture.withEvent();

    group.refused(
        ErrorReason.MALFORMED_COMMAND, SeatGroupStateFixture.best("h1", "ann", request(0)));
    assertThat(
            details(
                group.refused(
                    ErrorReason.SEAT_LIMIT_PER_BOOKING,
                    SeatGroupStateFixture.best("h1", "ann", request(11)))))
        .containsEntry("limit", "10");
  }

  @Test
  void seatsAreNamedOrWishedForNotBoth() {
    var both = SeatGroupStateFixture.hold("h1", "ann", "a-1");
    both.getCreateHoldBuilder().setBest(request(1));

    SeatGroupStateFixture.withEvent().refused(ErrorReason.MALFORMED_COMMAND, both);
  }

  @Test
  void plansWithoutPositionsHaveNoNearAndNoAisles() {
    var event = SeatGroupStateFixture.event(SeatGroupStateFixture.EVENT);
    event.getCreateEventBuilder().getPlanBuilder().getSeatsBuilderList().forEach(s -> s.setX(0));

    var hold =
        SeatGroupStateFixture.withEvent(event)
            .done(SeatGroupStateFixture.best("h1", "ann", request(5)))
            .getHold();

    assertThat(hold.getSeatIdsList()).containsExactly("a-1", "a-2", "a-3", "a-4", "a-5");
  }

  @Test
  void offersAmongOtherSeatsThanTheFreeOnesReachEveryRow() {
    var seats =
        SeatPlanFixture.of("sss", "sss", "sss").group.view().seats(SeatGroupStateFixture.EVENT);
    var wish = new SeatOffers.Wish(request(2).build(), Long.MAX_VALUE, Set.of(), "");
    var open = Set.of("A-1", "C-2", "C-3");

    assertThat(
            SeatOffers.find(seats.withFree(seat -> open.contains(seat.seatId())), wish)
                .getFirst()
                .seats())
        .extracting(SeatGroupView.Seat::seatId)
        .containsExactly("C-2", "C-3");
  }

  @Test
  void theBestSeatsAreAroundTheSeatThatTheVenueNames() {
    var hall = SeatPlanFixture.of("sssssss", "sssssss", "sssssss", "sssssss", "sssssss");
    var copy = SeatCommand.newBuilder();
    copy.getCopyVenueDetailsBuilder()
        .setVenueId("plan")
        .getDetailsBuilder()
        .setBestSeatId("D-4")
        .setRevision(1);
    hall.group.done(copy);
    hall.group.restart();
    var seats = hall.group.view().seats(SeatGroupStateFixture.EVENT);
    var wish = new SeatOffers.Wish(request(3).build(), Long.MAX_VALUE, Set.of(), "");
    var atAisle =
        new PreferredSeatChooser(seats)
            .choose(1, seat -> true, PreferredSeatChooser.Place.NEAREST, true, false);

    assertThat(SeatOffers.find(seats, wish).getFirst().seats())
        .extracting(SeatGroupView.Seat::seatId)
        .containsExactly("D-3", "D-4", "D-5");
    var plan = hall.group.view().planOfEvent(SeatGroupStateFixture.EVENT).orElseThrow();
    assertThat(
            WishChooser.choose(
                plan, "D-4", plan.rows().all(), WishTerms.newBuilder().setCount(3).build()))
        .map(position -> plan.seat(position).getSeatId())
        .containsExactly("D-3", "D-4", "D-5");
    assertThat(atAisle.orElseThrow().seats().getFirst().row()).isEqualTo("D");
    assertThat(hall.best(3)).containsExactly("D-3", "D-4", "D-5");
    assertThat(List.of(hall.best(3).get(1), hall.best(3).get(1)))
        .containsExactlyInAnyOrder("C-4", "E-4");
  }
}
