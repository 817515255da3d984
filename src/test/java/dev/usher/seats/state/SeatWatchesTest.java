package dev.usher.seats.state;

import static dev.usher.seats.SeatGroupView.SeatState.FREE;
import static dev.usher.seats.SeatGroupView.SeatState.HELD;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.deleteHold;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatGroupView.SeatChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeatWatchesTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();
  private final List<SeatChanges> seen = new ArrayList<>();

  @Test
  void everyEntryThatChangesSeatsIsToldOnceInLogOrder() {
    watchFromHere();

    group.done(hold("h1", "ann", "a-1", "a-2"));
    group.done(SeatGroupStateFixture.publish(EVENT));
    group.done(deleteHold("h1", "ann"));

    assertThat(seen).hasSize(2);
    assertThat(seen.get(0).seats()).extracting(Seat::seatId).containsExactly("a-1", "a-2");
    assertThat(seen.get(0).seats()).extracting(Seat::state).containsOnly(HELD);
    assertThat(seen.get(0).revision()).isEqualTo(group.index() - 2);
    assertThat(seen.get(1).seats()).extracting(Seat::state).containsOnly(FREE);
    assertThat(seen.get(1).revision()).isEqualTo(group.index());
  }

  @Test
  void anExpiryAndACommandInOneEntryAreToldInOneCallEachSeatOnceAsItIsNow() {
    group.done(hold("h1", "ann", Duration.ofMinutes(1), "a-2", "a-1"));
    watchFromHere();

    group.after(Duration.ofMinutes(1)).done(hold("h2", "bob", "a-1", "a-3"));

    assertThat(seen).hasSize(1);
    assertThat(seen.getFirst().seats())
        .extracting(Seat::seatId)
        .containsExactly("a-1", "a-2", "a-3");
    assertThat(seen.getFirst().seats()).extracting(Seat::state).containsExactly(HELD, FREE, HELD);
  }

  @Test
  void anExpiryIsToldWithoutACommand() {
    group.done(hold("h1", "ann", Duration.ofMinutes(1), "a-1"));
    watchFromHere();

    group.advanceTime(Duration.ofMinutes(1));

    assertThat(seen).extracting(SeatChanges::revision).containsExactly(group.index());
  }

  @Test
  void aWatchBeginsWithWhatWasMissedInOneCall() {
    long known = group.index();
    group.done(hold("h1", "ann", "a-3"));
    group.done(hold("h2", "ann", "a-1"));
    group.done(deleteHold("h1", "ann"));

    watch(known);

    assertThat(seen).hasSize(1);
    assertThat(seen.getFirst().revision()).isEqualTo(group.index());
    assertThat(seen.getFirst().seats()).extracting(Seat::seatId).containsExactly("a-1", "a-3");
    assertThat(seen.getFirst().seats()).extracting(Seat::state).containsExactly(HELD, FREE);
  }

  @Test
  void aWatchThatMissedNothingBeginsInSilence() {
    watchFromHere();

    assertThat(seen).isEmpty();
  }

  @Test
  void aWatchFromBeforeTheEventBeginsWithAllItsSeats() {
    watch(0);

    assertThat(seen.getFirst().seats()).hasSize(10);
  }

  @Test
  void changesAreNeverTooFarBack() {
    long known = group.index();
    group.done(hold("h0", "ann", "b-1"));
    for (int i = 0; i < 10_000; i++) {
      group.done(hold("h", "ann", "a-1"));
      group.done(deleteHold("h", "ann"));
    }

    watch(known);

    assertThat(seen.getFirst().seats()).extracting(Seat::seatId).containsExactly("a-1", "b-1");
  }

  @Test
  void aReaderThatIsAheadOfThisReplicaIsNotToldWhatItKnows() {
    watch(group.index() + 1);

    group.done(hold("h1", "ann", "a-1"));
    assertThat(seen).isEmpty();
    group.done(hold("h2", "ann", "a-2"));
    assertThat(seen).hasSize(1);
  }

  @Test
  void otherEventsAreNotTold() {
    group.done(SeatGroupStateFixture.event("other"));
    group.done(SeatGroupStateFixture.publish("other"));
    watchFromHere();

    var command = hold("h1", "ann", "a-1");
    command.getCreateHoldBuilder().setEventId("other");
    group.done(command);

    assertThat(seen).isEmpty();
  }

  @Test
  void aCancelledWatchIsSilent() {
    var subscription = group.view().watch(EVENT, group.index(), seen::add).orElseThrow();
    subscription.cancel();
    subscription.cancel();

    group.done(hold("h1", "ann", "a-1"));

    assertThat(seen).isEmpty();
  }

  @Test
  void aWatcherThatThrowsIsDroppedAndTheOthersAndTheLogGoOn() {
    group
        .view()
        .watch(
            EVENT,
            group.index(),
            changes -> {
              seen.add(changes);
              throw new IllegalStateException("the reader is broken");
            });
    var others = new ArrayList<SeatChanges>();
    group.view().watch(EVENT, group.index(), others::add);

    group.done(hold("h1", "ann", "a-1"));
    group.done(hold("h2", "ann", "a-2"));

    assertThat(seen).hasSize(1);
    assertThat(others).hasSize(2);
  }

  @Test
  void anUnknownEventCannotBeWatched() {
    assertThat(group.view().watch("nowhere", 0, seen::add)).isEmpty();
  }

  private void watchFromHere() {
    watch(group.index());
  }

  private void watch(long afterRevision) {
    assertThat(group.view().watch(EVENT, afterRevision, seen::add)).isPresent();
  }
}
