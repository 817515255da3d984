package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.plan.PlanChange;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.SeatCommand;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After each test a restored replica must have the same state and the same plans. */
class SharedPlanTest {
  private static final String PLAN_ID = SeatPlan.idOf(SeatGroupStateFixture.plan());

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @AfterEach
  void restore() {
    var restored = group.restored(group.model.snapshot());
    assertThat(restored.model.digest()).isEqualTo(group.model.digest());
    assertThat(restored.view().tableSizes()).isEqualTo(group.view().tableSizes());
  }

  private static SeatCommand.Builder naming(String eventId, String planId) {
    var command = SeatGroupStateFixture.event(eventId);
    command.getCreateEventBuilder().clearPlan().setPlanId(planId);
    return command;
  }

  private SeatCommand.Builder removing(String seatId, String first, String... others) {
    var command = TestCatalog.correct(group.view(), List.of(), seatId);
    command.getCorrectEventPlanBuilder().setId(first).addAllOtherEventIds(List.of(others));
    return command;
  }

  private SeatPlan planOf(String eventId) {
    return group.view().planOfEvent(eventId).orElseThrow();
  }

  @Test
  void anEventThatNamesItsPlanIsTheSameAsOneThatCarriesIt() {
    var carrying = SeatGroupStateFixture.withEvent();
    carrying.done(SeatGroupStateFixture.event("second"));

    group.done(naming("second", PLAN_ID));

    assertThat(group.model.digest()).isEqualTo(carrying.model.digest());
    assertThat(planOf("second")).isSameAs(planOf(EVENT));
    group.done(SeatGroupStateFixture.event("second"));
    group.done(naming(EVENT, PLAN_ID));
    group.refused(ErrorReason.EVENT_EXISTS, naming(EVENT, "other"));
  }

  @Test
  void aNamedPlanStillNeedsAPriceForEachCategory() {
    var command = naming("second", PLAN_ID);
    command.getCreateEventBuilder().removePrices(1);

    assertThat(group.propose(command).getRefusal().getMessage()).contains("'Balcony' has no price");
  }

  @Test
  void aPlanCanBeNamedExactlyWhileAVenueOrEventHasIt() {
    group.done(TestCatalog.venue("annex"));
    group.restart();
    group.done(TestCatalog.deleteEvent(EVENT));
    group.done(naming("second", PLAN_ID));
    group.done(TestCatalog.deleteVenue("annex", group.index()));
    group.done(naming("third", PLAN_ID));
    group.done(TestCatalog.deleteEvent("second"));
    group.done(TestCatalog.deleteEvent("third"));

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, naming("fourth", PLAN_ID));
  }

  @Test
  void aPlanWithAHistoryIsNotGivenToANewEvent() {
    group.done(removing("a-1", EVENT));

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, naming("second", planOf(EVENT).id()));
    group.done(naming(EVENT, PLAN_ID));
  }

  @Test
  void oneEntryCorrectsManyEventsAsAnEntryForEachWould() {
    group.done(naming("second", PLAN_ID));
    group.done(naming("untouched", PLAN_ID));
    group.confirmed("b", "ann", "a-2");
    var correction = removing("a-1", "second", EVENT, EVENT);

    group.done(correction);
    long records = group.view().ledger().lastNumber();
    group.done(correction);

    assertThat(planOf("second")).isSameAs(planOf(EVENT));
    assertThat(planOf(EVENT).count()).isEqualTo(9);
    assertThat(planOf("untouched").id()).isEqualTo(PLAN_ID);
    assertThat(group.state("a-2")).isEqualTo(SeatState.BOOKED);
    assertThat(group.view().seat("second", "a-2").orElseThrow().state()).isEqualTo(SeatState.FREE);
    assertThat(group.view().ledger().range(records - 1, records))
        .extracting(record -> record.getEvent().getEventId())
        .containsExactly("second", EVENT);
    assertThat(group.view().ledger().lastNumber()).isEqualTo(records);
  }

  @Test
  void noEventIsCorrectedIfTheLastOneRefuses() {
    group.done(naming("second", PLAN_ID));
    group.confirmed("b", "ann", "a-1");
    var command = removing("a-1", "second", EVENT);
    var correction = command.getCorrectEventPlan();
    var change = new PlanChange(planOf(EVENT), correction);

    var refusal = group.refused(ErrorReason.SEAT_IN_USE, command);

    assertThat(details(refusal)).containsEntry("name", "events/show");
    assertThat(planOf("second").id()).isEqualTo(PLAN_ID);
    assertThat(group.view().previewCorrections(Map.of(correction, change)))
        .isEqualTo(Map.of(EVENT, refusal));
  }
}
