package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.PreferredSeatChooser;
import dev.usher.seats.PreferredSeatChooser.Chosen;
import dev.usher.seats.PreferredSeatChooser.Place;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatOffers;
import dev.usher.seats.plan.StandingAreas;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log, the assistant and the page's offers choose the same seats, by their positions. */
class SeatLayoutTest {
  private final Plan.Builder plan =
      Plan.newBuilder().addCategories("Stalls").addCategories("Balcony");
  private SeatGroupStateFixture group = new SeatGroupStateFixture();
  private int holds;

  @ParameterizedTest
  @ValueSource(ints = {0, 30, 90, 135, 180, 270})
  void rowsNumberedFromTheMiddleFillFromTheStageOnAnySide(int degrees) {
    oddAndEven("B", 1);
    oddAndEven("A", 0);
    stage(3.5, -3);
    rotate(degrees);
    publish();

    assertThat(best(4)).containsExactlyInAnyOrder("A-3", "A-1", "A-2", "A-4");
    assertThat(best(4)).containsExactlyInAnyOrder("B-3", "B-1", "B-2", "B-4");
    assertThat(List.of(Set.copyOf(best(2)), Set.copyOf(best(2))))
        .containsExactlyInAnyOrder(Set.of("A-5", "A-7"), Set.of("A-6", "A-8"));
  }

  @Test
  void belowVersion5RowsAreInTheOrderOfThePlan() {
    group = new SeatGroupStateFixture(ClusterVersion.V4);
    oddAndEven("A", 0);
    publish();

    assertThat(List.of(hold(request(2)), hold(request(2)), hold(request(2))))
        .containsExactly(List.of("A-1", "A-2"), List.of("A-3", "A-4"), List.of("A-5", "A-6"));

    group.model.clusterVersion(ClusterVersion.V5);
    assertThat(group.propose(SeatGroupStateFixture.best("apart", "ann", request(2))).hasRefusal())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 180, 270})
  void theBestSeatsOfACurvedRowAreAtItsCentre(int degrees) {
    // Listed out of order; the ends are nearer to the stage than the centre.
    for (int i = 0; i < 14; i++) {
      int number = i * 5 % 14 + 1;
      double angle = Math.toRadians(degrees * (number - 7.5) / 13);
      seat("A", number, 10 * Math.sin(angle), 10 * Math.cos(angle));
    }
    stage(0, -12);
    publish();

    for (var place : Place.values()) {
      assertThat(ids(assistant(2, place))).containsExactlyInAnyOrder("A-7", "A-8");
    }
    assertThat(best(2)).containsExactlyInAnyOrder("A-7", "A-8");
    assertThat(best(6)).isIn(numbers(1, 6), numbers(9, 14));
  }

  @Test
  void aRowThatIsListedInTwoPartsHasAnAisleOnlyWhereThereIsAGap() {
    IntStream.of(4, 5, 6).forEach(number -> seat("A", number, number + 2, 0));
    IntStream.of(4, 5, 6).forEach(number -> seat("B", number, number + 1, 1));
    IntStream.of(1, 2, 3).forEach(number -> seat("A", number, number, 0));
    IntStream.of(1, 2, 3).forEach(number -> seat("B", number, number + 1, 1));
    publish();

    assertThat(best(6)).allMatch(id -> id.startsWith("B-"));
    assertThat(offers(request(4), Set.of(), "")).isEmpty();
  }

  @Test
  void twoSeatsAtTheEndsOfARowAreNoNeighbours() {
    seat("A", 1, 0, 0);
    seat("A", 2, 5, 0);
    IntStream.range(0, 6).forEach(i -> seat("B", i + 1, i, 1));
    publish();

    assertThat(best(2)).containsExactly("B-3", "B-4");
  }

  @Test
  void aPartySitsAroundATable() {
    for (int i : new int[] {0, 3, 1, 4, 2, 5}) {
      seat("T", i + 1, Math.cos(i * Math.PI / 3), Math.sin(i * Math.PI / 3));
    }
    publish();

    var three = best(3).stream().map(id -> Integer.parseInt(id.substring(2))).toList();

    assertThat(Math.floorMod(three.get(1) - three.get(0), 6))
        .isIn(1, 5)
        .isEqualTo(Math.floorMod(three.get(2) - three.get(1), 6));
  }

  @Test
  void withoutPositionsTheFirstRowIsInFront() {
    List.of("A", "B").forEach(row -> IntStream.rangeClosed(1, 6).forEach(i -> seat(row, i, 0, 0)));
    publish();

    assertThat(ids(assistant(2, Place.BACK))).containsExactly("B-3", "B-4");
    assertThat(best(2)).containsExactly("A-3", "A-4");
  }

  @Test
  void leftIsWhereItIsForSomebodyWhoFacesTheStage() {
    oddAndEven("A", 0);
    stage(3.5, 5);
    publish();
    var seats = group.view().seats(EVENT);

    assertThat(new PreferredSeatChooser(seats).side(List.of(seats.get(7)))).isZero();
  }

  @Test
  void standingPlacesAreChosenOnlyByName() {
    oddAndEven("A", 5);
    plan.mergeFrom(StandingAreas.add(clearPlan(), "Yard", "Balcony", 3, List.of()));
    publish();

    assertThat(best(4)).containsExactlyInAnyOrder("A-3", "A-1", "A-2", "A-4");
    assertThat(hold(request(2).setSection("Yard")))
        .containsExactly("yard-standing-1", "yard-standing-2");
  }

  @Test
  void threeOffersSpreadOverThePrices() {
    plan.clearCategories();
    var event = SeatGroupStateFixture.event(EVENT);
    var create = event.getCreateEventBuilder().clearPrices();
    for (int row = 0; row < 5; row++) {
      var name = "ABCDE".substring(row, row + 1);
      plan.addCategories(name);
      create.addPricesBuilder().setCategory(name).setPriceMinor(5000 - 1000 * row);
      for (int i = 1; i <= 6; i++) {
        seat(name, i, i, row).setCategory(name);
      }
    }
    create.setPlan(plan);
    group.with(event);

    assertThat(offers(request(2), Set.of(), ""))
        .containsExactly(List.of("A-3", "A-4"), List.of("C-3", "C-4"), List.of("E-3", "E-4"));
    assertThat(offers(request(2), Set.of("A-3", "A-4"), "").getFirst())
        .containsExactly("A-1", "A-2");
    assertThat(offers(request(2), Set.of(), "D-6").getFirst()).containsExactly("D-5", "D-6");
    var upTo = new SeatOffers.Wish(request(2).build(), 2000, Set.of(), "");
    assertThat(SeatOffers.find(group.view().seats(EVENT), upTo).stream().map(SeatLayoutTest::ids))
        .containsExactly(List.of("D-3", "D-4"), List.of("E-3", "E-4"));
  }

  @Test
  void aLargerPartyWithAWheelchairIsOfferedTheSeatsBeside() {
    seat("A", 1, 1, 0).setAccess(SeatAccess.SEAT_ACCESS_WHEELCHAIR);
    seat("A", 2, 2, 0).setAccess(SeatAccess.SEAT_ACCESS_COMPANION);
    IntStream.rangeClosed(3, 8).forEach(i -> seat("A", i, i, 0));
    publish();

    assertThat(offers(request(3).setAccessible(true), Set.of(), "")).containsExactly(numbers(1, 3));
    assertThat(offers(request(6), Set.of(), "")).containsExactly(numbers(3, 8));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, -0.04, -0.45})
  void floorsThatAreDrawnOnTopOfEachOtherFillFromTheFirstInThePlan(double offset) {
    var rows = List.of("A", "B", "C", "D", "E", "F");
    for (int r = 0; r < rows.size(); r++) {
      int floor = r / 2;
      for (int number = 1; number <= 4; number++) {
        double shift = floor == 0 ? 0 : offset;
        seat(rows.get(r), number, number + shift, r % 2 + shift).setSection("Floor " + floor);
      }
    }
    stage(2.5, -3);
    publish();

    rows.forEach(row -> assertThat(best(4)).allMatch(id -> id.startsWith(row)));
  }

  @Test
  void aSectionBesideAnotherIsNoFloor() {
    for (int number = 1; number <= 2; number++) {
      seat("A", number, number, 0);
      seat("B", number, number, 1);
      seat("C", number, number + 2, 0).setSection("Right");
    }
    stage(3, -3);
    publish();

    assertThat(best(2)).containsExactly("C-1", "C-2");
  }

  @Test
  void oneRowOfTwentyThousandShuffledSeatsIsOrdered() {
    IntStream.range(0, 20_000).map(i -> i * 7919 % 20_000).forEach(i -> seat("A", i + 1, i, 0));
    publish();

    assertThat(best(4)).containsExactlyInAnyOrderElementsOf(numbers(9999, 10_002));
  }

  private PlanSeat.Builder seat(String row, int number, double x, double y) {
    return plan.addSeatsBuilder()
        .setSeatId(row + "-" + number)
        .setSection("Stalls")
        .setCategory("Stalls")
        .setRow(row)
        .setNumber(Integer.toString(number))
        .setX(x)
        .setY(y);
  }

  /** 7 5 3 1 2 4 6 8, listed by number. */
  private void oddAndEven(String row, double y) {
    for (int number = 1; number <= 8; number++) {
      int x = number % 2 == 0 ? 3 + number / 2 : 3 - number / 2;
      seat(row, number, x, y);
    }
  }

  private void stage(double x, double y) {
    var stage = plan.getStageBuilder();
    stage.getFocusBuilder().setX(x).setY(y);
    stage.addOutlineBuilder().setX(x - 1).setY(y);
    stage.addOutlineBuilder().setX(x + 1).setY(y);
    stage.addOutlineBuilder().setX(x).setY(y - 1);
  }

  private void rotate(int degrees) {
    double sin = Math.sin(Math.toRadians(degrees));
    double cos = Math.cos(Math.toRadians(degrees));
    for (var seat : plan.getSeatsBuilderList()) {
      double x = seat.getX();
      seat.setX(x * cos - seat.getY() * sin).setY(x * sin + seat.getY() * cos);
    }
    var focus = plan.getStage().getFocus();
    plan.clearStage();
    stage(focus.getX() * cos - focus.getY() * sin, focus.getX() * sin + focus.getY() * cos);
  }

  private Plan clearPlan() {
    var before = plan.build();
    plan.clear();
    return before;
  }

  private void publish() {
    var event = SeatGroupStateFixture.event(EVENT);
    event.getCreateEventBuilder().setPlan(plan).setSeatLimitPerBooking(10);
    group.with(event);
  }

  /** Holds the best seats after a restart, and checks that assistant and page agree. */
  private List<String> best(int count) {
    var ofAssistant = ids(assistant(count, Place.NEAREST));
    var ofPage = offers(request(count), Set.of(), "").getFirst();
    group.restart();
    var held = hold(request(count));
    assertThat(held).isEqualTo(ofAssistant).isEqualTo(ofPage);
    return held;
  }

  private List<String> hold(BestSeats.Builder request) {
    holds++;
    var command = SeatGroupStateFixture.best("h" + holds, "user" + holds, request);
    return group.done(command).getHold().getSeatIdsList();
  }

  private Chosen assistant(int count, Place place) {
    return new PreferredSeatChooser(group.view().seats(EVENT))
        .choose(count, seat -> !seat.isStanding(), place, false, false)
        .orElseThrow();
  }

  private List<List<String>> offers(BestSeats.Builder request, Set<String> except, String near) {
    var wish = new SeatOffers.Wish(request.build(), Long.MAX_VALUE, except, near);
    return SeatOffers.find(group.view().seats(EVENT), wish).stream()
        .map(SeatLayoutTest::ids)
        .toList();
  }

  private static BestSeats.Builder request(int count) {
    return SeatPlanFixture.request(count);
  }

  private static List<String> ids(Chosen chosen) {
    return chosen.seats().stream().map(Seat::seatId).toList();
  }

  private static List<String> numbers(int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(number -> "A-" + number).toList();
  }
}
