package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.refunded;
import static dev.usher.seats.state.SeatGroupStateFixture.voided;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.SettlementBacklog;
import dev.usher.seats.SeatGroupView.SettlementKind;
import dev.usher.seats.proto.ReversalRecord;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettlementBacklogTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void theBacklogHasTheCountAndOldestLogTimeOfEachKind() {
    long startMs = group.timeMs();
    group.committed("b1", "ann", "a-1");
    group.after(MINUTE).committed("b2", "ann", "a-2");
    group.after(MINUTE).refused(ErrorReason.SEAT_UNAVAILABLE, commit("b3", "bob", 2500, "a-2"));

    assertThat(group.view().settlementBacklog())
        .isEqualTo(
            Map.of(
                SettlementKind.CAPTURE,
                new SettlementBacklog(2, startMs),
                SettlementKind.VOID,
                new SettlementBacklog(1, startMs + 2 * MINUTE.toMillis())));
  }

  @Test
  void aCompletedSettlementLeavesTheBacklog() {
    group.committed("b1", "ann", "a-1");
    group.after(MINUTE).committed("b2", "ann", "a-2");
    long secondMs = group.timeMs();

    group.after(MINUTE).done(captured("b1", 2500));

    assertThat(group.view().settlementBacklog())
        .isEqualTo(Map.of(SettlementKind.CAPTURE, new SettlementBacklog(1, secondMs)));
    group.done(captured("b2", 2500));
    assertThat(group.view().settlementBacklog()).isEmpty();
  }

  @Test
  void aSettlementOfAnotherKindIsPendingSinceItsOwnStart() {
    group.committed("b1", "ann", "a-1");
    group.after(MINUTE).done(cancel("b1", "ann"));
    long cancelledMs = group.timeMs();
    assertThat(group.view().settlementBacklog())
        .isEqualTo(Map.of(SettlementKind.VOID, new SettlementBacklog(1, cancelledMs)));

    // The capture was already made, so it has to be refunded instead of voided.
    group.after(MINUTE).done(captured("b1", 2500));

    assertThat(group.view().settlementBacklog())
        .isEqualTo(
            Map.of(
                SettlementKind.REFUND, new SettlementBacklog(1, cancelledMs + MINUTE.toMillis())));
  }

  @Test
  void aPartialRefundKeepsItsAge() {
    group.confirmed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));
    var before = group.view().settlementBacklog();

    group.after(MINUTE).done(refunded("b1", 1000));

    assertThat(group.view().settlementBacklog()).isEqualTo(before).hasSize(1);
  }

  @Test
  void aRefundThatWaitsForADisputeIsNotDue() {
    group.confirmed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));
    assertThat(group.view().dueSettlementBacklog()).containsOnlyKeys(SettlementKind.REFUND);

    var dispute =
        SeatGroupStateFixture.reversal("du", ReversalRecord.State.STATE_DISPUTE_OPEN, 2500);
    group.done(SeatGroupStateFixture.reversed("b1", dispute));

    assertThat(group.view().settlementBacklog()).hasSize(1);
    assertThat(group.view().dueSettlementBacklog()).isEmpty();
  }

  @Test
  void aSnapshotKeepsTheBacklog() {
    group.committed("b1", "ann", "a-1");
    group.after(MINUTE).refused(ErrorReason.SEAT_UNAVAILABLE, commit("b2", "bob", 2500, "a-1"));

    var restored = group.restored(group.model.snapshot());

    assertThat(restored.view().settlementBacklog())
        .isEqualTo(group.view().settlementBacklog())
        .hasSize(2);
    restored.done(voided("b2"));
    assertThat(restored.view().settlementBacklog()).containsOnlyKeys(SettlementKind.CAPTURE);
  }
}
