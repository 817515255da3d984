package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.event;
import static dev.usher.seats.state.SeatGroupStateFixture.eventOf;
import static dev.usher.seats.state.SeatGroupStateFixture.publish;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import dev.usher.error.ErrorReason;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.UnknownFieldCheck;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.CreateVenue;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSnapshotPiece;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogTest {
  private static final UnknownFieldSet NEWER =
      UnknownFieldSet.newBuilder()
          .addField(1000, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  private final SeatGroupStateFixture group = new SeatGroupStateFixture();

  @Test
  void eventsWithTheSamePlanShareItsMemory() {
    group.done(event("one"));
    long ofOne = group.view().tableBytes().getOrDefault("plans", 0L);

    group.done(event("two"));

    assertThat(group.view().tableBytes()).containsEntry("plans", ofOne);
  }

  @Test
  void aVenueIsKeptWithItsPlanAndRepairs() {
    group.done(venue(v -> v.addRepairs("Two rows were called A.")));

    var venue = group.view().venue("plan").orElseThrow();
    assertThat(venue.seatCount()).isEqualTo(10);
    assertThat(venue.categories()).containsExactly("Stalls", "Balcony");
    assertThat(venue.repairs()).containsExactly("Two rows were called A.");
    assertThat(venue.revision()).isEqualTo(1);
    assertThat(group.view().plan("plan")).contains(SeatGroupStateFixture.plan());
  }

  @Test
  void theSameVenueAgainIsFineAndAnotherUnderItsIdIsRefused() {
    group.done(venue(v -> {}));

    group.done(venue(v -> {}));
    var refusal = group.refused(ErrorReason.VENUE_EXISTS, venue(v -> v.setCity("Gouda")));
    assertThat(details(refusal)).containsEntry("name", "venues/plan");
  }

  @Test
  void venuesAndEventsAreListedById() {
    group.done(venue(v -> v.setVenueId("z")));
    group.done(venue(v -> v.setVenueId("a")));
    group.done(event("y"));
    group.done(event("b"));

    assertThat(group.view().venues())
        .extracting(SeatGroupView.Venue::venueId)
        .containsExactly("a", "z");
    assertThat(group.view().events())
        .extracting(SeatGroupView.Event::eventId)
        .containsExactly("b", "y");
  }

  @Test
  void anEventIsADraftWithAllSeatsFreeUntilItIsPublished() {
    group.done(event(EVENT));

    var draft = group.view().event(EVENT).orElseThrow();
    assertThat(draft.published()).isFalse();
    assertThat(draft.seatCount()).isEqualTo(10);
    assertThat(draft.freeSeatCount()).isEqualTo(10);
    assertThat(draft.seatLimitPerBooking()).isEqualTo(10);
    assertThat(draft.prices())
        .containsExactly(
            new SeatGroupView.Price("Stalls", 2500), new SeatGroupView.Price("Balcony", 1000));
    group.done(publish(EVENT));
    assertThat(group.view().event(EVENT).orElseThrow().published()).isTrue();
  }

  @Test
  void publishingTwiceIsPublishingOnce() {
    group.done(event(EVENT));
    group.done(publish(EVENT));
    long revision = group.view().event(EVENT).orElseThrow().revision();

    group.done(publish(EVENT));

    assertThat(group.view().event(EVENT).orElseThrow().revision()).isEqualTo(revision);
  }

  @Test
  void anUnknownEventCannotBePublished() {
    var refusal = group.refused(ErrorReason.RESOURCE_NOT_FOUND, publish("nowhere"));

    assertThat(details(refusal)).containsEntry("name", "events/nowhere");
  }

  @Test
  void theSameEventAgainIsFineAndAnotherUnderItsIdIsRefused() {
    group.done(event(EVENT));
    group.done(publish(EVENT));

    group.done(event(EVENT));
    group.refused(
        ErrorReason.EVENT_EXISTS,
        SeatCommand.newBuilder().setCreateEvent(eventOf(EVENT).setDisplayName("Another")));
    assertThat(group.view().event(EVENT).orElseThrow().published()).isTrue();
  }

  @Test
  void seatsAreInPlanOrderWithTheirPrices() {
    group.done(event(EVENT));

    assertThat(group.view().seats(EVENT)).hasSize(10);
    assertThat(group.view().seats(EVENT).getFirst())
        .isEqualTo(
            new SeatGroupView.Seat(
                0,
                "a-1",
                SeatGroupView.SeatState.FREE,
                "Hall",
                "a",
                "1",
                "Stalls",
                2500,
                1,
                0,
                SeatAccess.SEAT_ACCESS_UNSPECIFIED));
    assertThat(group.view().seats("nowhere")).isEmpty();
    assertThat(group.view().seat(EVENT, "z-1")).isEmpty();
  }

  @Test
  void everyCategoryNeedsExactlyOnePrice() {
    malformed("prices", e -> e.removePrices(1));
    malformed("prices", e -> e.addPrices(e.getPrices(0)));
    malformed("prices", e -> e.getPricesBuilder(0).setCategory("Loge"));
    malformed("prices", e -> e.getPricesBuilder(0).setPriceMinor(-1));
    malformed("prices", e -> e.getPricesBuilder(0).setPriceMinor(SeatLimits.MAX_PRICE_MINOR + 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "eur", "EURO", "E1R"})
  void aCurrencyIsThreeCapitals(String currency) {
    malformed("currency", e -> e.setCurrency(currency));
  }

  @Test
  void textsAndIdsAndLimitsAreBounded() {
    malformed("event_id", e -> e.setEventId(""));
    malformed("event_id", e -> e.setEventId("x".repeat(SeatLimits.MAX_ID_LENGTH + 1)));
    malformed("display_name", e -> e.setDisplayName("x".repeat(SeatLimits.MAX_TEXT_LENGTH + 1)));
    malformed("city", e -> e.setCity("x".repeat(SeatLimits.MAX_TEXT_LENGTH + 1)));
    malformed("seat_limit_per_booking", e -> e.setSeatLimitPerBooking(-1));
    malformed("seat_limit_per_booking", e -> e.setSeatLimitPerBooking(101));
  }

  @Test
  void aPlanHasSeatsOfDeclaredCategoriesAndNoneTwice() {
    malformedPlan("plan.seats", Plan.Builder::clearSeats);
    malformedPlan("plan.seats.seat_id", p -> p.addSeats(p.getSeats(0)));
    malformedPlan("plan.seats.seat_id", p -> p.getSeatsBuilder(0).setSeatId(""));
    malformedPlan("plan.seats.category", p -> p.getSeatsBuilder(0).setCategory("Loge"));
    malformedPlan("plan.seats.row", p -> p.getSeatsBuilder(0).setRow("r".repeat(61)));
    malformedPlan("plan.seats.x", p -> p.getSeatsBuilder(0).setX(Double.NaN));
    malformedPlan("plan.categories", p -> p.addCategories("Stalls"));
  }

  @Test
  void aPlanHasTwentyThousandSeatsAtMost() {
    var plan = Plan.newBuilder().addCategories("Stalls").addCategories("Balcony");
    for (int i = 0; i < SeatLimits.MAX_SEATS_PER_PLAN; i++) {
      plan.addSeats(PlanSeat.newBuilder().setSeatId("s-" + i).setCategory("Stalls"));
    }
    group.done(SeatCommand.newBuilder().setCreateEvent(eventOf("arena").setPlan(plan)));
    assertThat(group.view().event("arena").orElseThrow().freeSeatCount()).isEqualTo(20_000);

    malformedPlan("plan.seats", p -> p.addAllSeats(plan.getSeatsList()));
  }

  @Test
  void bytesThatAreNoCommandAreRefusedAndChangeNothing() {
    var garbage = Bytes.wrap("no command at all".getBytes(StandardCharsets.UTF_8));

    assertThat(group.raw(garbage).getRefusal().getReason()).isEqualTo("MALFORMED_COMMAND");
    assertThat(group.raw(Bytes.EMPTY).getRefusal().getReason()).isEqualTo("MALFORMED_COMMAND");
    assertThat(group.view().revision()).isEqualTo(2);
  }

  @Test
  void aCommandOfANewerVersionStopsTheNodeInsteadOfBeingRefused() {
    var known = SeatGroupStateFixture.best("h1", "ann", BestSeats.newBuilder().setCount(2));
    var unknownKind = SeatCommand.newBuilder().setUnknownFields(NEWER);
    var unknownField = known.clone();
    unknownField.getCreateHoldBuilder().getBestBuilder().setUnknownFields(NEWER);

    for (var command : List.of(unknownKind, unknownField)) {
      assertThatThrownBy(() -> group.propose(command))
          .isInstanceOf(UnknownFieldCheck.NewerVersionException.class)
          .hasMessageContaining("a seat command")
          .hasMessageContaining("Upgrade this node");
    }
  }

  @Test
  void aSnapshotOfANewerVersionIsNotTakenForTheWholeState() {
    var piece = SeatSnapshotPiece.newBuilder();
    piece.getBookingBuilder().getBookingBuilder().setBookingId("b1").setUnknownFields(NEWER);
    var pieces = List.of(Bytes.wrap(piece.build().toByteArray())).iterator();

    assertThatThrownBy(() -> new SeatGroupState().restore(pieces))
        .isInstanceOf(UnknownFieldCheck.NewerVersionException.class)
        .hasMessageContaining("a snapshot of seats");
  }

  private void malformed(String field, Consumer<CreateEvent.Builder> fault) {
    var event = eventOf(EVENT);
    fault.accept(event);
    var refusal =
        group.refused(
            ErrorReason.MALFORMED_COMMAND, SeatCommand.newBuilder().setCreateEvent(event));
    assertThat(details(refusal)).containsEntry("field", field);
    assertThat(group.view().event(EVENT)).isEmpty();
  }

  private void malformedPlan(String field, Consumer<Plan.Builder> fault) {
    malformed(field, e -> fault.accept(e.getPlanBuilder()));
  }

  private static SeatCommand.Builder venue(Consumer<CreateVenue.Builder> rest) {
    var venue =
        CreateVenue.newBuilder()
            .setVenueId("plan")
            .setDisplayName("The Hall")
            .setCity("Delft")
            .setPlan(SeatGroupStateFixture.plan());
    rest.accept(venue);
    return SeatCommand.newBuilder().setCreateVenue(venue);
  }

  @Test
  void anEventThatSoldNothingCanBeDeletedAfterItIsArchived() {
    var past = SeatGroupStateFixture.withEvent();
    past.archive();

    past.done(TestCatalog.deleteEvent(SeatGroupStateFixture.EVENT));

    past.restart();
    assertThat(past.view().events()).isEmpty();
  }

  @Test
  void everyTableShowsItsRowsAndItsBytes() {
    var view = SeatGroupStateFixture.withEvent().view();

    assertThat(view.tableBytes().keySet()).isEqualTo(view.tableSizes().keySet());
    assertThat(view.tableBytes().get("events")).isPositive();
  }
}
