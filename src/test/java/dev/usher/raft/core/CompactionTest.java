package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.append;
import static dev.usher.raft.core.TestNode.entry;
import static dev.usher.raft.core.TestNode.messages;
import static dev.usher.raft.core.TestNode.n;
import static dev.usher.raft.core.TestNode.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Configuration;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Message;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Taking snapshots and compacting the log, §7. */
class CompactionTest {
  private static final Configuration THREE = Configuration.of(TestNode.ids(3));

  /** Takes a snapshot of five entries, of which two stay in memory. */
  static TestNode compacted() {
    TestNode node =
        new TestNode(
            TestNode.config(1, 3)
                .withSnapshots(new RaftSettings.SnapshotSettings(Long.MAX_VALUE, 2, 100)),
            RecoveredState.EMPTY);
    node.receive(2, append(1, 0, 0, 5, TestNode.log(1, 1, 1, 1, 1).toArray(LogEntry[]::new)));
    node.step(new Input.TakeSnapshot());
    return node;
  }

  /** etcd#13766: a snapshot's last index is exactly the last entry applied before it. */
  @Test
  void appliedIndexAtomicWithState() {
    TestNode node = TestNode.ofThree();
    node.snapshotFiles.works = false;
    node.receive(2, append(1, 0, 0, 2, entry(1, 1), entry(1, 2), entry(1, 3)));
    assertThat(node.applied).hasSize(2);
    assertThat(node.step(new Input.TakeSnapshot()))
        .containsExactly(new Output.StartSnapshot(2, 1, TestNode.WALL, THREE));
  }

  @Test
  void aSnapshotIsTakenWhenTheLogHasGrownEnough() {
    RaftSettings often =
        TestNode.config(1, 3).withSnapshots(new RaftSettings.SnapshotSettings(200, 0, 100));
    TestNode node = new TestNode(often, RecoveredState.EMPTY);
    node.receive(2, append(1, 0, 0, 2, entry(1, 1), entry(1, 2)));
    assertThat(only(node.outputs, Output.StartSnapshot.class)).isEmpty();
    node.receive(2, append(1, 2, 1, 3, entry(1, 3)));
    assertThat(only(node.outputs, Output.StartSnapshot.class))
        .extracting(Output.StartSnapshot::lastIndex)
        .containsExactly(3L);
  }

  /** Otherwise all disks would be slow at the same time. */
  @Test
  void nodesTakeTheirSnapshotsAtDifferentEntries() {
    List<Long> indexes = new ArrayList<>();
    for (int number = 1; number <= 3; number++) {
      TestNode node =
          new TestNode(
              TestNode.config(number, 3)
                  .withSnapshots(new RaftSettings.SnapshotSettings(3000, 0, 100)),
              RecoveredState.EMPTY);
      for (long index = 1; index <= 100; index++) {
        node.receive(
            number % 3 + 1, append(1, index - 1, index == 1 ? 0 : 1, index, entry(1, index)));
      }
      only(node.outputs, Output.StartSnapshot.class).forEach(s -> indexes.add(s.lastIndex()));
    }
    assertThat(indexes).hasSize(6).doesNotHaveDuplicates();
  }

  @Test
  void theLogForgetsWhatTheSnapshotHoldsButForATail() {
    TestNode node = compacted();
    assertThat(node.core.state.log.baseIndex()).isEqualTo(3);
    assertThat(node.core.snapshot()).map(SnapshotMeta::lastIndex).contains(5L);
    assertThat(node.diskLog).isEmpty();
    assertThat(node.status().lastIndex()).isEqualTo(5);
  }

  @Test
  void theLogForgetsNothingBeforeTheFileIsThere() {
    TestNode node = TestNode.ofThree();
    node.snapshotFiles.works = false;
    node.receive(2, append(1, 0, 0, 2, entry(1, 1), entry(1, 2)));
    node.step(new Input.TakeSnapshot());
    assertThat(node.core.state.log.baseIndex()).isZero();
    assertThat(node.core.snapshot()).isEmpty();
  }

  @Test
  void aRestartBeginsWithTheSnapshot() {
    TestNode node = compacted();
    node.receive(2, append(1, 5, 1, 5, entry(1, 6)));
    node.restart();
    assertThat(node.status().commitIndex()).isEqualTo(5);
    assertThat(node.status().lastIndex()).isEqualTo(6);
    node.receive(2, append(1, 6, 1, 6));
    assertThat(node.applied).containsExactly(entry(1, 6));
  }

  /** openraft#511: a late request whose previous entry is compacted is not a conflict. */
  @Test
  void purgedPrevLogIsNotConflict() {
    TestNode node = compacted();
    node.outbox.clear();
    var answers = node.receive(2, append(1, 1, 1, 5, entry(1, 2), entry(1, 3)));
    assertThat(messages(answers, Message.AppendSucceeded.class))
        .containsExactly(new Message.AppendSucceeded(1, 5, 0));
    node.receive(
        2,
        append(1, 1, 1, 6, TestNode.log(1, 1, 1, 1, 1, 1).subList(1, 6).toArray(LogEntry[]::new)));
    assertThat(node.status().lastIndex()).isEqualTo(6);
    assertThat(node.status().commitIndex()).isEqualTo(6);
  }

  /**
   * lerna#111, lerna#113: a snapshot that completes during an install, or after it, is discarded,
   * and none is started during an install.
   */
  @Test
  void compactionAndInstallSnapshotDoNotInterleave() {
    TestNode node = TestNode.ofThree();
    node.snapshotFiles.works = false;
    node.receive(2, append(1, 0, 0, 2, entry(1, 1), entry(1, 2)));
    node.step(new Input.TakeSnapshot());
    SnapshotMeta own = TestSnapshotFiles.meta(2, 1, THREE);
    SnapshotMeta sent = TestSnapshotFiles.meta(9, 1, THREE);
    node.receive(2, TestSnapshotFiles.chunk(1, sent, 0, 250));
    assertThat(node.step(new Input.ChunkWritten(sent, 250)))
        .contains(new Output.InstallSnapshot(sent));
    assertThat(node.step(new Input.SnapshotTaken(own)))
        .containsExactly(new Output.DiscardSnapshot(own));
    assertThat(node.step(new Input.TakeSnapshot())).isEmpty();
    assertThat(node.core.state.log.baseIndex()).isZero();
    node.step(new Input.SnapshotInstalled(sent));
    assertThat(node.core.snapshot()).contains(sent);
    assertThat(node.step(new Input.SnapshotTaken(own)))
        .containsExactly(new Output.DiscardSnapshot(own));
  }

  /** A follower that has installed a snapshot needs the log after it. */
  @Test
  void aTransferDelaysTheNextSnapshot() {
    TestNode leader = sendingASnapshotTo(2);
    grow(leader, 500);
    assertThat(only(leader.outputs, Output.StartSnapshot.class)).isEmpty();
    leader.ack(n(2), leader.status().lastIndex(), 0);
    assertThat(only(leader.outputs, Output.StartSnapshot.class)).hasSize(1);
  }

  /** For example, a follower whose disk is full answers heartbeats and never installs. */
  @Test
  void aFollowerThatCannotFinishASnapshotDoesNotStopCompaction() {
    TestNode leader = sendingASnapshotTo(2);
    for (int i = 0; i < 100; i++) {
      grow(leader, 200);
      assertThat(leader.core.state.log.lastIndex() - leader.core.state.log.baseIndex())
          .isLessThan(15);
      leader.receive(2, new Message.AppendRejected(2, 5, 0, 0, 0));
      leader.advance(50);
    }
  }

  /** Old segments of the log stay on disk until the snapshot is there. */
  @Test
  void aTransferDoesNotDelayASnapshotThatTheLogNeeds() {
    TestNode leader = sendingASnapshotTo(2);
    grow(leader, 1);
    assertThat(only(leader.step(new Input.TakeSnapshot()), Output.StartSnapshot.class)).hasSize(1);
  }

  @Test
  void timeToSpareIsUsedOnlyForALogThatIsWorthASnapshot() {
    TestNode leader = TestNode.ofThree().lead();
    commit(leader, Snapshotter.MIN_SAVED_BYTES / 2);
    assertThat(leader.step(new Input.ShortenRestart())).isEmpty();

    commit(leader, Snapshotter.MIN_SAVED_BYTES / 2);
    assertThat(only(leader.step(new Input.ShortenRestart()), Output.StartSnapshot.class))
        .extracting(Output.StartSnapshot::lastIndex)
        .containsExactly(leader.status().lastIndex());

    commit(leader, 1);
    assertThat(leader.step(new Input.ShortenRestart())).isEmpty();
  }

  @Test
  void aLargeSnapshotIsWorthReplacingOnlyForALongLog() {
    long worthBytes = 2 * Snapshotter.MIN_SAVED_BYTES;
    var large =
        new SnapshotMeta(
            TestSnapshotFiles.meta(5, 1, THREE).group(),
            5,
            1,
            0,
            THREE,
            worthBytes * Snapshotter.REPLAY_COST,
            0);
    var recovered =
        new RecoveredState(
            new RecoveredState.HardState(1, Optional.empty()),
            Optional.of(large),
            List.of(),
            OptionalLong.empty());
    TestNode leader = new TestNode(TestNode.config(1, 3), recovered).lead();

    commit(leader, worthBytes * 3 / 4);
    assertThat(leader.step(new Input.ShortenRestart())).isEmpty();

    commit(leader, worthBytes / 4);
    assertThat(only(leader.step(new Input.ShortenRestart()), Output.StartSnapshot.class))
        .hasSize(1);
  }

  private static void commit(TestNode leader, long bytes) {
    leader.propose(1, "x".repeat((int) bytes));
    leader.ack(n(3), leader.status().lastIndex(), 0);
  }

  /** Snapshots are taken every 400 bytes of log. */
  private static TestNode sendingASnapshotTo(int follower) {
    TestNode leader =
        new TestNode(
                TestNode.config(1, 3).withSnapshots(new RaftSettings.SnapshotSettings(400, 0, 100)),
                new RecoveredState(
                    new RecoveredState.HardState(1, Optional.empty()),
                    Optional.of(TestSnapshotFiles.meta(5, 1, THREE)),
                    List.of(entry(1, 6)),
                    OptionalLong.empty()))
            .lead();
    leader.receive(follower, new Message.AppendRejected(2, 6, 0, 0, 0));
    assertThat(messages(leader.outputs, Message.SnapshotChunk.class)).hasSize(1);
    return leader;
  }

  /** Commits commands with the help of n3 until the log has grown by this much. */
  private static void grow(TestNode leader, int bytes) {
    for (int grown = 0; grown < bytes; grown += 64) {
      leader.propose(1, "");
      leader.ack(n(3), leader.status().lastIndex(), 0);
    }
  }

  @Test
  void aFailedSnapshotChangesNothingAndIsTakenAgain() {
    TestNode node = TestNode.ofThree();
    node.snapshotFiles.works = false;
    node.receive(2, append(1, 0, 0, 1, entry(1, 1)));
    node.step(new Input.TakeSnapshot());
    assertThat(node.step(new Input.SnapshotFailed())).isEmpty();
    assertThat(node.core.state.log.baseIndex()).isZero();
    assertThat(only(node.advance(9_000), Output.StartSnapshot.class)).isEmpty();
    assertThat(only(node.advance(1_000), Output.StartSnapshot.class)).hasSize(1);
  }
}
