package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.WALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.RecoveredState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Log time is the time that the clocks of a majority have reached. */
class LogClockTest {
  private static final long DAY_MS = 24 * 60 * 60 * 1000L;

  @Test
  void aLeaderWhoseClockJumpsAheadDoesNotMoveLogTime() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode leader = cluster.awaitLeader();
    leader.wallSkewMs = DAY_MS;
    assertThat(propose(cluster, leader)).isBetween(WALL, WALL + leader.nowMs);
    assertThat(leader.core.clockErrorsMs().get(leader.id)).isBetween(DAY_MS - 100, DAY_MS + 100);
  }

  @Test
  void aNewLeaderKnowsTheOtherClocksFromItsVotes() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    cluster.node(1).wallSkewMs = DAY_MS;
    lead(cluster, cluster.node(1));
    assertThat(cluster.node(1).diskLog)
        .allSatisfy(entry -> assertThat(entry.timeMs()).isLessThan(WALL + DAY_MS / 2));
  }

  /** Of three clocks, only one is wrong at a time. */
  @Test
  void aNewLeaderForgetsAWrongClockThatWasCorrectedSinceItLastLed() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode first = cluster.awaitLeader();
    TestNode second = cluster.others(first).getFirst();
    TestNode third = cluster.others(first).getLast();
    third.wallSkewMs = DAY_MS;
    cluster.run(500);
    lead(cluster, second);
    third.wallSkewMs = 0;
    cluster.crash(third);

    first.wallSkewMs = DAY_MS;
    lead(cluster, first);

    assertThat(first.diskLog)
        .allSatisfy(entry -> assertThat(entry.timeMs()).isLessThan(WALL + DAY_MS / 2));
  }

  @Test
  void theClockInAResponseOfAnEarlierTermDoesNotCount() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode first = cluster.awaitLeader();
    TestNode second = cluster.others(first).getFirst();
    first.wallSkewMs = DAY_MS;
    var late = first.condition();
    first.wallSkewMs = 0;
    lead(cluster, second);

    second.wallSkewMs = DAY_MS;
    second.step(late);

    assertThat(propose(cluster, second)).isLessThan(WALL + DAY_MS / 2);
  }

  @Test
  void aLeaderWhoseClockIsBehindDoesNotSlowLogTime() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode leader = cluster.awaitLeader();
    leader.wallSkewMs = -DAY_MS;
    cluster.run(5000);
    assertThat(propose(cluster, leader)).isGreaterThan(WALL + leader.nowMs - 100);
  }

  /** With two nodes left, nobody could say which of their clocks is right. */
  @Test
  void theClockOfAStoppedNodeStillCounts() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode leader = cluster.awaitLeader();
    cluster.run(100);
    cluster.crash(cluster.others(leader).getFirst());
    cluster.others(leader).getLast().wallSkewMs = -DAY_MS;
    cluster.run(5000);
    assertThat(propose(cluster, leader)).isGreaterThan(WALL + leader.nowMs - 100);
    leader.wallSkewMs = DAY_MS;
    cluster.others(leader).getLast().wallSkewMs = 0;
    assertThat(propose(cluster, leader)).isLessThan(WALL + leader.nowMs + 100);
  }

  /** An older version may have followed a wrong clock. Holds that are made meanwhile must end. */
  @Test
  void logTimeFarAheadGoesOnAtHalfSpeed() {
    long aheadMs = WALL + DAY_MS;
    LogEntry wrong = new LogEntry(1, 1, aheadMs, LogEntry.Kind.COMMAND, TestNode.payload("a"));
    RecoveredState recovered =
        new RecoveredState(new RecoveredState.HardState(1, Optional.empty()), List.of(wrong));
    RaftTestCluster cluster = new RaftTestCluster(3, number -> recovered);
    TestNode leader = cluster.awaitLeader();
    long startMs = propose(cluster, leader);
    assertThat(startMs).isBetween(aheadMs, aheadMs + 1000);
    for (int i = 0; i < 1000; i++) {
      cluster.run(5);
      propose(cluster, leader);
    }
    assertThat(propose(cluster, leader) - startMs).isBetween(2400L, 2600L);
    leader.wallSkewMs = 2 * DAY_MS;
    cluster.others(leader).getFirst().wallSkewMs = 2 * DAY_MS;
    cluster.run(100);
    assertThat(propose(cluster, leader))
        .as("the clocks have caught up")
        .isGreaterThan(WALL + 2 * DAY_MS);
  }

  @Test
  void withoutTheClocksOfAMajorityOfNewVotersTheEarliestKnownOneCounts() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    cluster.crash(cluster.node(3));
    TestNode leader = cluster.awaitLeader();
    TestNode voter = cluster.others(leader).getFirst();
    cluster.run(100);
    leader.wallSkewMs = DAY_MS;

    leader.step(new Input.ChangeMembership(1, new MembershipChange.Remove(voter.id)));

    assertThat(propose(cluster, leader)).isLessThan(WALL + DAY_MS / 2);
  }

  /** Nodes of older versions do not tell their clocks. */
  @Test
  void withAMajorityThatTellsNoTimeTheLeadersClockCounts() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.propose(1, "a");
    assertThat(leader.diskLog.getLast().timeMs()).isEqualTo(WALL + leader.nowMs);
  }

  private static void lead(RaftTestCluster cluster, TestNode node) {
    cluster.runUntil(
        node.id + " leads",
        () -> {
          cluster.transfer(node);
          return cluster.leader().filter(node::equals).isPresent();
        });
  }

  private static long propose(RaftTestCluster cluster, TestNode leader) {
    leader.propose(1, "a");
    cluster.settle();
    return leader.diskLog.getLast().timeMs();
  }
}
