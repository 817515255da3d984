package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.event;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.proto.Refusal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a buyer learns who comes too late. */
class RaceReportTest {
  private static final Duration STEP = Duration.ofMillis(40);

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void aLostBookingNamesTheEntryThatTookTheSeatAndTheTimeSince() {
    long won = group.committed("b1", "ann", "a-1").getRevision();

    var refusal =
        group.after(STEP).refused(ErrorReason.SEAT_UNAVAILABLE, commit("b2", "bob", 2500, "a-1"));

    assertRaceReport(refusal, won, 40);
    assertThat(refusal.toString()).doesNotContain("ann").doesNotContain("b1");
  }

  @Test
  void aLostHoldIsExplainedTheSameWay() {
    long won = group.done(hold("h1", "ann", "a-1")).getHold().getRevision();

    assertRaceReport(
        group.after(STEP).refused(ErrorReason.SEAT_UNAVAILABLE, hold("h2", "bob", "a-1")), won, 40);
  }

  @Test
  void ofSeveralSeatsTheFirstOneTakenCounts() {
    group.done(hold("h1", "ann", "a-2"));
    long won = group.after(STEP).committed("b1", "cid", "a-3").getRevision();
    group.after(STEP).done(commitHold("b2", "ann", 2500, "h1"));

    assertRaceReport(
        group
            .after(STEP)
            .refused(ErrorReason.SEAT_UNAVAILABLE, hold("h2", "bob", "a-1", "a-2", "a-3")),
        won,
        80);
  }

  @Test
  void aRepeatedRequestAndARestoredReplicaHaveTheSameRaceReport() {
    group.committed("b1", "ann", "a-1");
    var late = commit("b2", "bob", 2500, "a-1");
    var first = group.after(STEP).refused(ErrorReason.SEAT_UNAVAILABLE, late);
    var restored = group.restored(group.model.snapshot());

    assertThat(group.after(STEP).refused(ErrorReason.SEAT_UNAVAILABLE, late)).isEqualTo(first);
    assertThat(restored.after(STEP).refused(ErrorReason.SEAT_UNAVAILABLE, late)).isEqualTo(first);
    assertThat(restored.refused(ErrorReason.SEAT_UNAVAILABLE, hold("h1", "cid", "a-1")))
        .isEqualTo(group.refused(ErrorReason.SEAT_UNAVAILABLE, hold("h1", "cid", "a-1")));
  }

  @Test
  void nodesOfAnOlderReleaseDecideWithoutARaceReport() {
    var old = new SeatGroupStateFixture(ClusterVersion.V2).with(event(SeatGroupStateFixture.EVENT));
    old.committed("b1", "ann", "a-1");

    assertThat(details(old.refused(ErrorReason.SEAT_UNAVAILABLE, hold("h1", "bob", "a-1"))))
        .containsOnlyKeys("seats", "revision");
  }

  private void assertRaceReport(Refusal refusal, long winnerRevision, long laterMillis) {
    assertThat(details(refusal))
        .containsEntry("winnerRevision", Long.toString(winnerRevision))
        .containsEntry("revision", Long.toString(group.index()))
        .containsEntry("laterMillis", Long.toString(laterMillis));
  }
}
