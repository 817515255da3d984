package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.WALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.Message;
import dev.usher.raft.RecoveredState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One wrong clock does not move log time, also while another node is away. */
class LogClockTest {
  private static final long DAY_MS = 24 * 60 * 60 * 1000L;

  /** Short enough to stay idle for longer, so that the last entry says nothing about the time. */
  private static final long SKEW_MS = 10_000;

  /** Node 1 or 2 has the wrong clock. Node 3 goes away. */
  record WrongClock(int node, long skewMs) {}

  static List<WrongClock> wrongClocks() {
    return List.of(
        new WrongClock(1, -SKEW_MS),
        new WrongClock(2, -SKEW_MS),
        new WrongClock(1, SKEW_MS),
        new WrongClock(2, SKEW_MS));
  }

  @ParameterizedTest
  @MethodSource("wrongClocks")
  void aNewLeaderOfTwoContinuesLogTimeUntilTheThirdReturns(WrongClock wrong) {
    RaftTestCluster cluster = idleUnderNodeThree(wrong);
    cluster.isolate(cluster.node(3));
    lead(cluster, cluster.node(1));
    assertStaysOnTime(cluster);

    cluster.heal();
    assertStaysOnTime(cluster);
  }

  @ParameterizedTest
  @MethodSource("wrongClocks")
  void correctingTheClockWhileANodeIsAwayDoesNotMoveLogTime(WrongClock wrong) {
    RaftTestCluster cluster = idleUnderNodeThree(wrong);
    cluster.crash(cluster.node(3));
    lead(cluster, cluster.node(1));
    assertStaysOnTime(cluster);

    cluster.node(wrong.node()).wallSkewMs = 0;
    assertStaysOnTime(cluster);
  }

  @ParameterizedTest
  @MethodSource("wrongClocks")
  void aRestartedCandidateLearnsLogTimeFromItsVoter(WrongClock wrong) {
    RaftTestCluster cluster = idleUnderNodeThree(wrong);
    cluster.crash(cluster.node(3));
    cluster.restart(cluster.node(1));
    cluster.node(1).receive(3, new Message.TimeoutNow(cluster.node(1).status().term()));
    cluster.settle();

    assertThat(cluster.leader()).contains(cluster.node(1));
    assertStaysOnTime(cluster);
  }

  @ParameterizedTest
  @MethodSource("wrongClocks")
  void twoNodesThatRestartTogetherContinueTheTimeOfTheirLastEntry(WrongClock wrong) {
    RaftTestCluster cluster = idleUnderNodeThree(wrong);
    propose(cluster, cluster.node(3));
    cluster.nodes.forEach(cluster::crash);
    cluster.run(SKEW_MS / 4);
    cluster.restart(cluster.node(1));
    cluster.restart(cluster.node(2));

    assertStaysOnTime(cluster);
  }

  /** Nothing shows which of the two clocks is right, and the later one could end every hold. */
  @ParameterizedTest
  @MethodSource("wrongClocks")
  void twoNodesThatRestartLongAfterTheirLastEntryFollowTheEarlierClock(WrongClock wrong) {
    RaftTestCluster cluster = idleUnderNodeThree(wrong);
    cluster.crash(cluster.node(3));
    cluster.restart(cluster.node(1));
    cluster.restart(cluster.node(2));
    TestNode leader = cluster.awaitLeader();

    assertThat(propose(cluster, leader) - WALL - leader.nowMs)
        .isCloseTo(Math.min(0, wrong.skewMs()), within(100L));
  }

  @ParameterizedTest
  @MethodSource("wrongClocks")
  void nodesLearnLogTimeFromTheEntriesOfALeaderThatDoesNotTellIt(WrongClock wrong) {
    RaftTestCluster cluster = new RaftTestCluster(3);
    cluster.nodes.forEach(node -> node.tellsLogTime = false);
    cluster.node(wrong.node()).wallSkewMs = wrong.skewMs();
    lead(cluster, cluster.node(3));
    propose(cluster, cluster.node(3));
    cluster.run(2 * SKEW_MS);
    cluster.crash(cluster.node(3));
    lead(cluster, cluster.node(1));

    assertStaysOnTime(cluster);
  }

  @ParameterizedTest
  @MethodSource("wrongClocks")
  void noClockIsCalledWrongWithoutAMajority(WrongClock wrong) {
    RaftTestCluster cluster = idleUnderNodeThree(wrong);
    cluster.crash(cluster.node(3));
    lead(cluster, cluster.node(1));
    assertThat(cluster.node(1).core.compareClocks().hasMajority()).isFalse();

    cluster.restart(cluster.node(3));
    cluster.run(100);

    var clocks = cluster.node(1).core.compareClocks();
    assertThat(clocks.hasMajority()).isTrue();
    assertThat(clocks.differencesMs()).containsOnlyKeys(TestNode.n(wrong.node()));
  }

  @ParameterizedTest
  @ValueSource(longs = {-DAY_MS, DAY_MS})
  void theWrongClockOfAStoppedNodeDoesNotSideWithASecondOne(long skewMs) {
    RaftTestCluster cluster = idleUnderNodeThree(new WrongClock(1, skewMs));
    cluster.crash(cluster.node(1));
    cluster.run(500);
    cluster.node(2).wallSkewMs = skewMs;

    assertStaysOnTime(cluster);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 5})
  void aBareMajorityOfOtherSizesToleratesOneClockThatIsBehind(int voters) {
    RaftTestCluster cluster = new RaftTestCluster(voters);
    lead(cluster, cluster.node(voters));
    cluster.node(1).wallSkewMs = -DAY_MS;
    cluster.nodes.subList(Quorum.size(voters), voters).forEach(cluster::crash);
    lead(cluster, cluster.node(1));

    assertStaysOnTime(cluster);
  }

  @Test
  void responsesThatWaitedDuringAPauseOfTheLeaderDoNotSlowLogTime() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode leader = cluster.awaitLeader();
    var waiting = cluster.others(leader).stream().map(TestNode::condition).toList();
    cluster.nodes.forEach(node -> node.nowMs += SKEW_MS);
    waiting.forEach(leader::step);

    assertThat(propose(cluster, leader)).isCloseTo(WALL + leader.nowMs, within(100L));
  }

  private static RaftTestCluster idleUnderNodeThree(WrongClock wrong) {
    RaftTestCluster cluster = new RaftTestCluster(3);
    lead(cluster, cluster.node(3));
    cluster.node(wrong.node()).wallSkewMs = wrong.skewMs();
    cluster.run(2 * SKEW_MS);
    return cluster;
  }

  private static void assertStaysOnTime(RaftTestCluster cluster) {
    for (int second = 0; second < 3; second++) {
      TestNode leader = cluster.awaitLeader();
      assertThat(propose(cluster, leader)).isCloseTo(WALL + leader.nowMs, within(100L));
      cluster.run(1000);
    }
  }

  @Test
  void aLeaderWhoseClockJumpsAheadDoesNotMoveLogTime() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode leader = cluster.awaitLeader();
    leader.wallSkewMs = DAY_MS;
    assertThat(propose(cluster, leader)).isBetween(WALL, WALL + leader.nowMs);
    assertThat(leader.core.compareClocks().differencesMs().get(leader.id))
        .isCloseTo(DAY_MS, within(100L));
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

  @Test
  void aClockThatGoesWrongWhileAFollowerIsAwayDoesNotMoveLogTime() {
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
  void withoutTheClocksOfAMajorityOfNewVotersLogTimeRunsOn() {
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
