package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.proto.SeatCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A model restored from a snapshot behaves like the original. */
@Tag("slow")
class SeatSnapshotCodecProperties {
  private static final int TRIES = 100;

  @Provide
  Arbitrary<List<RandomLogEntry>> logs() {
    return RandomLogEntry.logs();
  }

  @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
  void aRestoredModelIsTheSameAndStaysTheSame(@ForAll("logs") List<RandomLogEntry> log) {
    var group = SeatGroupStateFixture.withEvent();
    group.done(SeatGroupStateFixture.event("another"));
    int half = log.size() / 2;
    log.subList(0, half).forEach(step -> group.play(step));
    var digest = group.model.digest();
    // Copied now, but serialized after the rest of the log is applied.
    var later = group.model.snapshot();
    var restored = group.restored(group.model.snapshot());
    assertThat(restored.model.digest()).isEqualTo(digest);

    for (var step : log.subList(half, log.size())) {
      group.play(step, restored);
      assertThat(restored.model.digest()).isEqualTo(group.model.digest());
      assertThat(restored.model.nextDeadlineMs()).isEqualTo(group.model.nextDeadlineMs());
    }
    assertThat(restored.view().pendingSettlements(100))
        .isEqualTo(group.view().pendingSettlements(100));
    assertThat(restored.view().bookingsOf(UserBookingsQuery.oldest("user-1", 1_000)))
        .isEqualTo(group.view().bookingsOf(UserBookingsQuery.oldest("user-1", 1_000)));
    assertThat(drain(restored.model.snapshot())).isEqualTo(drain(group.model.snapshot()));
    assertThat(group.restored(later).model.digest()).isEqualTo(digest);
  }

  @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
  void aWatchGoesOnWhenASnapshotIsInstalledUnderIt(@ForAll("logs") List<RandomLogEntry> log) {
    var ahead = SeatGroupStateFixture.withEvent();
    var behind = ahead.restored(ahead.model.snapshot());
    Map<String, Seat> known = new HashMap<>();
    behind.view().seats(EVENT).forEach(seat -> known.put(seat.seatId(), seat));
    var ends = new ArrayList<SeatGroupView.WatchEnd>();
    var watch =
        behind
            .view()
            .watch(
                EVENT,
                behind.index(),
                changes -> {
                  ends.add(changes.end());
                  changes.seats().forEach(seat -> known.put(seat.seatId(), seat));
                });
    assertThat(watch).isPresent();
    log.forEach(step -> ahead.play(step));

    behind.model.restore(ahead.model.snapshot());
    behind.model.publishChanges();

    if (ahead.view().event(EVENT).orElseThrow().row().getPlanCorrectionsCount() > 0) {
      assertThat(ends).containsExactly(SeatGroupView.WatchEnd.PLAN_CORRECTED);
    } else {
      assertThat(known.values()).containsExactlyInAnyOrderElementsOf(ahead.view().seats(EVENT));
    }
  }

  @ParameterizedTest
  @CsvSource({"11, 6", "12, 4"})
  void aLargePlanIsSplitIntoBoundedPieces(int clusterVersion, int pieceCount) {
    var group = new SeatGroupStateFixture(clusterVersion);
    var plan = SeatGroupStateFixture.plan().toBuilder();
    var template = plan.getSeats(0);
    for (int i = 0; i < 10_000; i++) {
      plan.addSeats(template.toBuilder().setSeatId("x-" + i));
    }
    group.done(
        SeatCommand.newBuilder()
            .setCreateEvent(SeatGroupStateFixture.eventOf("arena").setPlan(plan)));

    var pieces = drain(group.model.snapshot());

    assertThat(pieces).hasSize(pieceCount);
    assertThat(pieces)
        .allSatisfy(
            piece -> assertThat(piece.size()).isLessThanOrEqualTo(StateMachine.MAX_PIECE_BYTES));
    assertThat(group.restored(pieces.iterator()).model.digest()).isEqualTo(group.model.digest());
  }

  @Test
  void anInvalidPieceIsRefused() {
    var invalid = List.of(Bytes.wrap(new byte[] {(byte) 0xff, 1})).iterator();

    assertThatThrownBy(() -> new SeatGroupState().restore(invalid))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not a piece");
  }

  private static List<Bytes> drain(Iterator<Bytes> pieces) {
    List<Bytes> drained = new ArrayList<>();
    pieces.forEachRemaining(drained::add);
    return drained;
  }
}
