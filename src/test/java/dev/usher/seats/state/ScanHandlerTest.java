package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.TestScans.apply;
import static dev.usher.seats.state.TestScans.scan;
import static dev.usher.seats.state.TestScans.undo;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.gate.ScanRules;
import dev.usher.seats.gate.ScanTable;
import dev.usher.seats.proto.ScanEnd;
import dev.usher.seats.proto.ScanEnd.Kind;
import dev.usher.seats.proto.ScanRecord;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScanHandlerTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @BeforeEach
  void sell() {
    group.confirmed("b1", "alice", "a-1", "a-2");
  }

  private ScanEnd upload(String id, String seatId) {
    return group.done(apply(scan(id, "b1", seatId, true))).getScanEnds(0);
  }

  @Test
  void aScanStaysTheRedemptionAfterItsEventIsCancelledAndANewOneIsAConflict() {
    upload("s1", "a-1");
    group.done(SeatGroupStateFixture.cancelEvent(EVENT));
    group.idle();

    assertThat(upload("s1", "a-1").getKind()).isEqualTo(Kind.KIND_ADMITTED);
    assertThat(upload("s2", "a-2"))
        .returns(Kind.KIND_CONFLICT, ScanEnd::getKind)
        .returns("EVENT_CANCELLED", ScanEnd::getReason);
  }

  @Test
  void aScanNamesAKindThatNeedsProof() {
    var priced = SeatGroupStateFixture.withEvent(TestPrices.event());
    priced.done(
        TestPrices.ofKinds(SeatGroupStateFixture.commit("b1", "alice", 1500, "a-1"), "reduced"));
    priced.done(SeatGroupStateFixture.captured("b1", 1500));

    var end = priced.done(apply(scan("s1", "b1", "a-1", false))).getScanEnds(0);

    assertThat(end.getKind()).isEqualTo(Kind.KIND_ADMITTED);
    assertThat(end.getTicket().getKindDisplayName()).isEqualTo("reduced");
    assertThat(end.getTicket().getNeedsProof()).isTrue();
  }

  @Test
  void aBuyerCanCancelOnceTheScanIsUndone() {
    upload("s1", "a-1");
    group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, SeatGroupStateFixture.cancel("b1", "alice"));

    group.done(undo("b1", "a-1"));

    group.done(SeatGroupStateFixture.cancel("b1", "alice"));
  }

  @Test
  void aFullListOnlyCountsConflictsAndTakesNoUndoingButTicketsStillAdmitAndItEmptiesInTime() {
    upload("first", "a-1");
    fill(EVENT);
    long records = group.view().ledger().lastNumber();
    assertThat(group.view().scans().unlistedCount(EVENT)).isZero();

    assertThat(upload("more", "a-1").getKind()).isEqualTo(Kind.KIND_UNLISTED);
    group.refused(ErrorReason.GROUP_FULL, undo("b1", "a-1"));
    assertThat(group.view().ledger().lastNumber()).isEqualTo(records);
    assertThat(group.view().scans().conflictCount(EVENT)).isEqualTo(ScanTable.MAX_PER_EVENT + 1);
    assertThat(group.view().scans().conflicts(EVENT)).hasSize(ScanTable.MAX_PER_EVENT);
    assertThat(group.view().scans().unlistedCount(EVENT)).isOne();
    assertThat(upload("valid", "a-2").getKind()).isEqualTo(Kind.KIND_ADMITTED);

    group.advanceTime(ScanTable.RETENTION);
    assertThat(group.view().scans().conflicts()).isEmpty();
    assertThat(group.view().scans().conflictCount(EVENT)).isZero();
  }

  @Test
  void otherEventsCanFillTheListOfTheGroup() {
    for (int i = 0; i < ScanTable.MAX_PER_GROUP / ScanTable.MAX_PER_EVENT; i++) {
      assertThat(group.view().scans().isFull(EVENT)).isFalse();
      group.done(SeatGroupStateFixture.event("other-" + i));
      fill("other-" + i);
    }

    assertThat(group.view().scans().isFull(EVENT)).isTrue();
  }

  private void fill(String eventId) {
    for (int from = 0; from < ScanTable.MAX_PER_EVENT; from += 25) {
      var command = apply(forged(from, 25));
      command.getApplyScansBuilder().setEventId(eventId);
      group.done(command);
    }
  }

  private static ScanRecord[] forged(int from, int count) {
    return IntStream.range(from, from + count)
        .mapToObj(
            i -> scan("f" + i, "", "", true).toBuilder().setCodeProblem("TICKET_FORGED").build())
        .toArray(ScanRecord[]::new);
  }

  @Test
  void anEntryHasABoundedNumberOfScans() {
    group.done(apply(forged(0, ScanRules.MAX_SCANS_PER_ENTRY)));
    group.refused(
        ErrorReason.MALFORMED_COMMAND, apply(forged(0, ScanRules.MAX_SCANS_PER_ENTRY + 1)));
  }

  @Test
  void theCommandsWaitForClusterVersion5() {
    var old = new SeatGroupStateFixture(ClusterVersion.V4).with(SeatGroupStateFixture.event(EVENT));

    old.refused(ErrorReason.NOT_READY, apply(forged(0, 1)));
    old.refused(ErrorReason.NOT_READY, undo("b1", "a-1"));
  }
}
