package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.START_MS;
import static dev.usher.seats.state.SeatGroupStateFixture.best;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.cancelEvent;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.withEvent;
import static dev.usher.seats.state.TestSeats.block;
import static dev.usher.seats.state.TestSeats.byStaff;
import static dev.usher.seats.state.TestSeats.named;
import static dev.usher.seats.state.TestSeats.places;
import static dev.usher.seats.state.TestSeats.standing;
import static dev.usher.seats.state.TestSeats.unblock;
import static dev.usher.seats.state.TestSeats.until;
import static dev.usher.seats.state.TestSeats.withYard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.SeatBlock;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.SeatSelection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Seats that only staff sell. */
class BlockHandlerTest {
  private final SeatGroupStateFixture group = withEvent(withYard(250));

  private List<SeatBlock> blocks() {
    return group.view().blocks(EVENT);
  }

  private String label(String seatId) {
    return group.view().seat(EVENT, seatId).orElseThrow().block();
  }

  private static SeatSelection.Builder row(String row) {
    return SeatSelection.newBuilder().setRow(row);
  }

  private static SeatSelection.Builder ofYard(int count) {
    return SeatSelection.newBuilder().setStanding(places(count));
  }

  @Test
  void aBlockedSeatLooksHeldAndNoBuyerGetsIt() {
    group.done(block("press", row("a")));

    assertThat(group.state("a-1")).isEqualTo(SeatState.HELD);
    assertThat(label("a-1")).isEqualTo("press");
    var refusal = group.refused(ErrorReason.SEAT_UNAVAILABLE, hold("h", "ann", "a-1"));
    assertThat(refusal.toString()).doesNotContain("press");
    group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b", "ann", STALLS_PRICE, "a-1"));
    group.refused(
        ErrorReason.SOLD_OUT,
        byStaff(best("h", "sam", BestSeats.newBuilder().setCount(1).setRow("a"))));
  }

  @Test
  void aSeatThatStaffHoldOrSellGoesBackToItsBlock() {
    group.done(block("press", named("a-1", "a-2")));
    group.done(byStaff(hold("h", "sam", "a-1")));
    group.done(byStaff(commit("b", "sam", STALLS_PRICE, "a-2")));
    group.restart();
    assertThat(blocks()).containsExactly(new SeatBlock("press", 0, 2, 0));

    group.done(cancel("b", "sam"));
    group.advanceTime(SeatLimits.DEFAULT_HOLD_TTL);

    assertThat(blocks()).containsExactly(new SeatBlock("press", 2, 0, 0));
  }

  @Test
  void staffTakeBlockedPlacesByLabel() {
    group.done(block("guests", ofYard(2)));

    var buyer = group.done(standing(hold("h1", "ann"), places(1).setBlock("guests")));
    var staff = group.done(byStaff(standing(hold("h2", "sam"), places(2).setBlock("guests"))));

    assertThat(buyer.getHold().getSeatIdsList()).containsExactly("yard-standing-3");
    assertThat(staff.getHold().getSeatIdsList())
        .containsExactly("yard-standing-1", "yard-standing-2");
  }

  @Test
  void namedSeatsAreBlockedAllOrNoneAndARowSkipsTakenSeats() {
    group.confirmed("b", "ann", "a-3");

    group.refused(ErrorReason.SEAT_UNAVAILABLE, block("desk", named("a-2", "a-3")));
    group.refused(ErrorReason.NOT_ENOUGH_ADJACENT_SEATS, block("desk", ofYard(251)));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, block("desk", row("z")));
    assertThat(blocks()).isEmpty();

    var change = group.done(block("desk", row("a"))).getBlockChange();
    assertThat(change.getSeatIdsList()).containsExactly("a-1", "a-2", "a-4", "a-5");
    assertThat(change.getSkippedCount()).isOne();
    group.refused(ErrorReason.SEAT_UNAVAILABLE, block("other", row("a")));
    group.done(cancel("b", "ann"));
    assertThat(group.state("a-3")).isEqualTo(SeatState.FREE);
  }

  @Test
  void aNamedSeatMovesBetweenBlocksAndABlockEndsWithItsLastSeat() {
    group.done(block("press", named("a-1")));
    group.done(block("broken", named("a-1", "a-2")));
    assertThat(blocks()).containsExactly(new SeatBlock("broken", 2, 0, 0));

    group.done(unblock("", named("a-1")));
    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
    group.done(unblock("broken", named()));

    assertThat(group.free()).isEqualTo(260);
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, unblock("broken", named()));
  }

  @Test
  void aBlockIsReleasedAHundredSeatsToAnEntry() {
    group.done(until(block("agency", ofYard(250)), START_MS + 1000));
    group.restart();
    assertThat(group.model.nextDeadlineMs()).hasValue(START_MS + 1000);
    var freed = new ArrayList<Integer>();
    group.view().watch(EVENT, group.index(), changes -> freed.add(changes.seats().size()));

    group.advanceTime(Duration.ofMillis(999));
    assertThat(freed).isEmpty();
    group.after(Duration.ofMillis(1)).idle();

    assertThat(freed).containsExactly(100, 100, 50);
    assertThat(group.free()).isEqualTo(260);
    assertThat(group.model.nextDeadlineMs()).hasValue(SeatGroupStateFixture.EVENT_START_MS);
  }

  @Test
  void theReleaseTimeStaysUntilItIsChangedOrRemoved() {
    group.refused(ErrorReason.FIELD_INVALID, until(block("house", named("a-1")), START_MS));
    group.done(until(block("house", named("a-1")), START_MS + 5));
    group.done(block("house", named("a-2")));
    assertThat(blocks()).containsExactly(new SeatBlock("house", 2, 0, START_MS + 5));

    group.done(block("house", named()));

    assertThat(blocks()).containsExactly(new SeatBlock("house", 2, 0, 0));
  }

  @Test
  void anEventHasAtMostTwentyBlocks() {
    IntStream.range(0, SeatLimits.MAX_BLOCKS_PER_EVENT)
        .forEach(i -> group.done(block("label " + i, ofYard(1))));

    group.refused(ErrorReason.BLOCK_LIMIT, block("one more", ofYard(1)));
    group.refused(ErrorReason.MALFORMED_COMMAND, block("x".repeat(41), ofYard(1)));
    group.done(block("label 0", ofYard(1)));
  }

  @Test
  void aCancelledEventTakesNoBlock() {
    group.done(cancelEvent(EVENT));

    group.refused(ErrorReason.EVENT_CLOSED, block("press", named("a-1")));
  }
}
