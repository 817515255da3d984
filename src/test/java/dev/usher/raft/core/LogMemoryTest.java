package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.append;
import static dev.usher.raft.core.TestNode.messages;
import static dev.usher.raft.core.TestNode.n;
import static dev.usher.raft.core.TestNode.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.raft.Configuration;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RecoveredState;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The log in memory is bounded in bytes. Sizes are in entries of 1 MiB with their overhead. */
class LogMemoryTest {
  private static final int ENTRY_BYTES = 1 << 20;
  private static final Bytes COMMAND =
      Bytes.wrap(new byte[ENTRY_BYTES - RaftLog.ENTRY_OVERHEAD_BYTES]);
  private static final int IN_FLIGHT = 2;
  private static final int INTERVAL = 10;
  private static final int TRAILING = 3;
  private static final int FULL = 2 * INTERVAL + 4 * IN_FLIGHT;
  private static final RaftSettings SETTINGS =
      new RaftSettings(
              n(1), TestNode.ids(3), 50, 150, 300, 4096, IN_FLIGHT * ENTRY_BYTES, 1024, 1 << 20, 16)
          .withSnapshots(
              new RaftSettings.SnapshotSettings(
                  INTERVAL * ENTRY_BYTES, 4096, TRAILING * ENTRY_BYTES, 100));

  private final TestNode node = new TestNode(SETTINGS, RecoveredState.EMPTY);

  @Test
  void largeEntriesLeaveOnlyAShortTail() {
    for (int i = 0; i < 30 * INTERVAL; i++) {
      follow(1);
      assertThat(entriesInMemory()).isLessThan(INTERVAL + TRAILING);
    }

    assertThat(node.applied).hasSize(30 * INTERVAL);
    assertThat(entriesInMemory()).isEqualTo(TRAILING);
  }

  @Test
  void theGroupsOfANodeShareTheTail() {
    var shared =
        new TestNode(
            SETTINGS.withSnapshots(SETTINGS.snapshots().sharedBy(TRAILING)), RecoveredState.EMPTY);

    shared.receive(2, append(1, 0, 0, INTERVAL, entries(1, INTERVAL).toArray(LogEntry[]::new)));

    assertThat(shared.core.state.log.baseIndex()).isEqualTo(INTERVAL - 1);
  }

  @Test
  void aFollowerWithAFullLogTakesNoEntriesUntilItsSnapshotIsWritten() {
    node.snapshotFiles.works = false;
    follow(2 * FULL);
    assertThat(entriesInMemory()).isEqualTo(FULL);

    snapshotTaken(INTERVAL);
    follow(1);

    assertThat(node.applied).hasSize(FULL + 1);
  }

  @Test
  void aLeaderWithAFullLogIsOverloadedUntilItsSnapshotIsWritten() {
    node.snapshotFiles.works = false;
    node.leadInStep();
    assertThat(commitUntilOverloaded()).isEqualTo(FULL);
    assertThat(messages(node.advance(50), Message.TimeoutNow.class)).isEmpty();

    snapshotTaken(INTERVAL + 1);

    assertThat(accepts(COMMAND)).isTrue();
  }

  @Test
  void aLeaderThatCannotCompactItsFullLogHandsOverToAFollowerThatTakesEntries() {
    node.snapshotFiles.works = false;
    node.leadInStep();
    assertThat(commitUntilOverloaded()).isEqualTo(FULL);
    node.step(new Input.SnapshotFailed());
    assertThat(node.status().shouldLead()).isFalse();

    node.step(new Input.ConditionReported(n(3), 1, new NodeCondition(0, false, true, 0)));
    assertThat(messages(node.advance(50), Message.TimeoutNow.class)).isEmpty();

    node.step(new Input.ConditionReported(n(3), 1, NodeCondition.UNKNOWN));
    assertThat(messages(node.advance(50), Message.TimeoutNow.class)).hasSize(1);
  }

  /** Otherwise the entries could never be committed, and so never be compacted. */
  @Test
  void aRestartedFollowerWithALongLogTakesTheNoOpAndThenCompacts() {
    int last = 10 * FULL;
    var restarted = new TestNode(SETTINGS, recovered(last));
    var noOp = new LogEntry(2, last + 1, TestNode.WALL, LogEntry.Kind.NO_OP, Bytes.EMPTY);

    restarted.receive(2, append(2, last, 1, 0, noOp));
    restarted.receive(2, append(2, last + 1, 2, last + 1));

    assertThat(restarted.applied).hasSize(last + 1);
    assertThat(restarted.core.state.log.baseIndex()).isGreaterThan(last - TRAILING);
  }

  @Test
  void uncommittedEntriesOfEarlierTermsCountAsInFlight() {
    var leader = new TestNode(SETTINGS, recovered(IN_FLIGHT + 1)).lead();
    assertThat(leader.propose(1, "a"))
        .containsExactly(new Output.ProposalRejected(1, Output.RejectReason.OVERLOADED));

    leader.ack(2, leader.status().lastIndex());

    assertThat(only(leader.propose(2, "a"), Output.ProposalAccepted.class)).hasSize(1);
  }

  @Test
  void entriesThatOnlyTheLeadersDiskLacksCountAsInFlight() {
    node.leadInStep();
    node.diskWorks = false;
    assertThat(commitUntilOverloaded()).isEqualTo(IN_FLIGHT + 1);

    node.persistAll();

    assertThat(accepts(COMMAND)).isTrue();
  }

  @Test
  void anEntryThatIsLargerThanEveryLimitIsCommittedAndCompacted() {
    var huge = Bytes.wrap(new byte[(FULL + 1) * ENTRY_BYTES]);
    node.leadInStep();

    for (int i = 0; i < 2; i++) {
      assertThat(accepts(huge)).isTrue();
      node.ack(3, node.status().lastIndex());
      assertThat(entriesInMemory()).isZero();
    }
  }

  @Test
  void aReleaseFreesTheTailAndTheLogAfterTheSnapshot() {
    follow(INTERVAL + 2);
    assertThat(entriesInMemory()).isEqualTo(TRAILING + 2);

    node.step(new Input.ReleaseLog());
    assertThat(entriesInMemory()).isZero();

    follow(INTERVAL);
    assertThat(entriesInMemory()).as("a later snapshot keeps a tail again").isEqualTo(TRAILING);
  }

  @Test
  void aReleaseTakesNoSnapshotOfAShortLog() {
    follow(INTERVAL);
    node.receive(2, append(1, INTERVAL, 1, INTERVAL + 1, TestNode.entry(1, INTERVAL + 1)));

    assertThat(node.step(new Input.ReleaseLog())).isEmpty();

    assertThat(entriesInMemory()).isOne();
  }

  /** Sends the node its next entry this many times, each one committed. */
  private void follow(int times) {
    for (int i = 0; i < times; i++) {
      long last = node.status().lastIndex();
      node.receive(
          2, append(1, last, last == 0 ? 0 : 1, last + 1, entries(last + 1, last + 1).getFirst()));
    }
  }

  /** Returns how many commands the leader has accepted. */
  private int commitUntilOverloaded() {
    int accepted = 0;
    for (; accepted < 10 * FULL && accepts(COMMAND); accepted++) {
      node.ack(3, node.status().lastIndex());
      if (!node.diskWorks) {
        node.ack(2, node.status().lastIndex());
      }
    }
    return accepted;
  }

  private boolean accepts(Bytes command) {
    return !node.step(new Input.Propose(1, command))
        .contains(new Output.ProposalRejected(1, Output.RejectReason.OVERLOADED));
  }

  private void snapshotTaken(long index) {
    node.step(
        new Input.SnapshotTaken(
            TestSnapshotFiles.meta(index, 1, Configuration.of(TestNode.ids(3)))));
  }

  private long entriesInMemory() {
    return node.status().lastIndex() - node.core.state.log.baseIndex();
  }

  private static RecoveredState recovered(long lastIndex) {
    return new RecoveredState(
        new RecoveredState.HardState(1, Optional.empty()), entries(1, lastIndex));
  }

  private static List<LogEntry> entries(long from, long to) {
    return LongStream.rangeClosed(from, to)
        .mapToObj(index -> new LogEntry(1, index, TestNode.WALL, LogEntry.Kind.COMMAND, COMMAND))
        .toList();
  }
}
