package dev.usher.seats.state;

import static dev.usher.seats.SeatLimits.MAX_SEATS_PER_PLAN;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.CorrectPlan;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the largest hall together with each limit that multiplies it. After each test the state must
 * be a small part of a node's heap, and its snapshot must restore it.
 */
@Isolated
@Tag("release-long")
class LimitPairsTest {
  private static final int MAX_DATES = 400;
  private static final long MAX_HEAP_BYTES = 150L << 20;
  private static final long MAX_SNAPSHOT_BYTES = 40L << 20;
  private static final int SECTION_SEATS = MAX_SEATS_PER_PLAN / SeatLimits.MAX_BLOCKS_PER_EVENT;

  private final SeatGroupStateFixture group = new SeatGroupStateFixture();
  private final Plan arena = arena();
  private long heapBefore;

  private static Plan arena() {
    var plan = Plan.newBuilder().addCategories("Stalls").addCategories("Balcony");
    for (int i = 0; i < MAX_SEATS_PER_PLAN; i++) {
      plan.addSeats(
          PlanSeat.newBuilder()
              .setSeatId("a-" + i)
              .setSection("Block " + i / SECTION_SEATS)
              .setRow("R" + i / 50)
              .setNumber(Integer.toString(i % 50))
              .setCategory(i < MAX_SEATS_PER_PLAN / 2 ? "Stalls" : "Balcony"));
    }
    return plan.build();
  }

  @BeforeEach
  void createVenue() {
    heapBefore = SeatMemory.usedHeap();
    var venue = TestCatalog.venue("arena");
    venue.getCreateVenueBuilder().setPlan(arena);
    group.done(venue);
  }

  @AfterEach
  void isSmallAndRestores() {
    assertThat(SeatMemory.usedHeap() - heapBefore).isLessThan(MAX_HEAP_BYTES);
    assertThat(
            Streams.stream(group.model.snapshot())
                .mapToLong(piece -> piece.unsafeArray().length)
                .sum())
        .isLessThan(MAX_SNAPSHOT_BYTES);
    assertThat(group.restored(group.model.snapshot()).model.digest())
        .isEqualTo(group.model.digest());
  }

  private List<String> createDates(int count) {
    var planId = SeatPlan.idOf(arena);
    var ids = IntStream.range(0, count).mapToObj(i -> "date-" + i).toList();
    for (var id : ids) {
      var create = SeatGroupStateFixture.event(id);
      create.getCreateEventBuilder().clearPlan().setPlanId(planId);
      group.done(create);
      group.done(SeatGroupStateFixture.publish(id));
    }
    return ids;
  }

  private CorrectPlan.Builder correction(List<String> dates) {
    return CorrectPlan.newBuilder()
        .setId(dates.getFirst())
        .addAllOtherEventIds(dates.subList(1, dates.size()))
        .setPlanId(group.view().planOfEvent(dates.getFirst()).orElseThrow().id());
  }

  private static SeatCommand.Builder command(CorrectPlan.Builder correction) {
    return SeatCommand.newBuilder().setCorrectEventPlan(correction);
  }

  @Test
  void everyEventOfAFullGroupSellsASeat() {
    for (var id : createDates(SeatLimits.MAX_EVENTS_PER_GROUP)) {
      var sale = SeatGroupStateFixture.commit("b", "ann-" + id, STALLS_PRICE, "a-777");
      sale.getCommitBookingBuilder().setEventId(id);
      group.done(sale);
    }

    group.refused(ErrorReason.GROUP_FULL, SeatGroupStateFixture.event("more"));
    assertThat(group.view().seat("date-9999", "a-777").orElseThrow().state())
        .isEqualTo(SeatState.BOOKED);
  }

  @Test
  void everyDateHasAllSeatsInTheMostBlocksAndEverySeatIsRenamed() {
    var dates = createDates(MAX_DATES);
    for (var id : dates) {
      for (int i = 0; i < SeatLimits.MAX_BLOCKS_PER_EVENT; i++) {
        var block = TestSeats.block("b" + i, SeatSelection.newBuilder().setSection("Block " + i));
        block.getBlockSeatsBuilder().setEventId(id);
        group.done(block);
      }
    }
    var correction = correction(dates);
    arena
        .getSeatsList()
        .forEach(seat -> correction.addSeats(seat.toBuilder().setRow("N" + seat.getRow())));

    group.done(command(correction));

    assertThat(group.view().blocks(dates.getLast())).hasSize(SeatLimits.MAX_BLOCKS_PER_EVENT);
    assertThat(group.view().event(dates.getLast()).orElseThrow().freeSeatCount()).isZero();
    assertThat(group.view().tableSizes()).containsEntry("plans", 2);
  }

  @Test
  void everyDateGetsTheMostCorrections() {
    var dates = createDates(MAX_DATES);

    for (int i = 0; i < SeatLimits.MAX_PLAN_CORRECTIONS; i++) {
      group.done(command(correction(dates).addRemovedSeatIds("a-" + i * 100)));
    }

    group.refused(ErrorReason.FIELD_INVALID, command(correction(dates).addRemovedSeatIds("a-1")));
    assertThat(group.view().tableSizes()).containsEntry("plans", 2);
  }

  @Test
  void everyDateGetsTheMostPriceLists() {
    var dates = createDates(MAX_DATES);

    for (int i = 1; i < SeatLimits.MAX_PRICE_LISTS; i++) {
      for (var id : dates) {
        var change = TestPrices.reprice(STALLS_PRICE + i, TestPrices.terms());
        change.getUpdateEventBuilder().setEventId(id);
        group.done(change);
      }
    }

    assertThat(group.view().tableSizes())
        .containsEntry("price_lists", MAX_DATES * (SeatLimits.MAX_PRICE_LISTS - 1));
  }
}
