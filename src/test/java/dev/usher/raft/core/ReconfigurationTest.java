package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.append;
import static dev.usher.raft.core.TestNode.messages;
import static dev.usher.raft.core.TestNode.n;
import static dev.usher.raft.core.TestNode.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.MembershipChange.Outcome;
import dev.usher.raft.Message;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.RecoveredState;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Membership changes: §6, thesis §4. */
class ReconfigurationTest {
  static final Configuration.Identity IDENTITY = Configuration.Identity.UNKNOWN;

  private static Input add(long id, int node) {
    return new Input.ChangeMembership(id, new MembershipChange.AddLearner(n(node), IDENTITY));
  }

  private static Input promote(long id, int node) {
    return new Input.ChangeMembership(id, new MembershipChange.Promote(n(node)));
  }

  static Input remove(long id, int node) {
    return new Input.ChangeMembership(id, new MembershipChange.Remove(n(node)));
  }

  private static List<Outcome> outcomes(List<Output> outputs) {
    return only(outputs, Output.MembershipChangeResult.class)
        .map(Output.MembershipChangeResult::outcome)
        .toList();
  }

  static LogEntry configuration(long term, long index, Configuration members) {
    return new LogEntry(term, index, TestNode.WALL, LogEntry.Kind.CONFIGURATION, members.encode());
  }

  /** Ongaro, raft-dev, July 2015: otherwise two leaders could commit conflicting changes. */
  @Test
  void reconfigOnlyAfterCommitInOwnTerm() {
    TestNode leader = TestNode.ofThree().lead();
    assertThat(outcomes(leader.step(add(1, 4)))).containsExactly(Outcome.NOT_READY);
    leader.ack(2, 1);
    assertThat(outcomes(leader.step(add(2, 4)))).isEmpty();
    assertThat(leader.core.configuration().learners()).containsExactly(n(4));
  }

  @Test
  void onlyOneUncommittedConfigChange() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.step(add(1, 4));
    assertThat(outcomes(leader.step(remove(2, 3)))).containsExactly(Outcome.BUSY);
    assertThat(outcomes(leader.ack(2, 2))).containsExactly(Outcome.DONE);
    assertThat(outcomes(leader.step(remove(3, 3)))).isEmpty();
    assertThat(leader.core.configuration().isJoint()).isTrue();
    leader.ack(2, 3);
    assertThat(outcomes(leader.step(add(4, 5))))
        .as("leaving the joint configuration is part of the change")
        .containsExactly(Outcome.BUSY);
  }

  @Test
  void onlyALeaderChangesMembers() {
    assertThat(outcomes(TestNode.ofThree().step(add(1, 4)))).containsExactly(Outcome.NOT_LEADER);
  }

  @Test
  void noChangeDuringATransferNorTheOtherWayRound() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.step(new Input.TransferLeadership(Optional.of(n(2))));
    assertThat(outcomes(leader.step(add(1, 4)))).containsExactly(Outcome.BUSY);
  }

  @Test
  void whatMakesNoSenseIsNotPossible() {
    TestNode leader = TestNode.ofThree().leadInStep();
    assertThat(outcomes(leader.step(add(1, 2)))).containsExactly(Outcome.NOT_POSSIBLE);
    assertThat(outcomes(leader.step(promote(2, 2)))).containsExactly(Outcome.NOT_POSSIBLE);
    assertThat(outcomes(leader.step(remove(3, 9)))).containsExactly(Outcome.NOT_POSSIBLE);
    TestNode alone = new TestNode(TestNode.config(1, 1), RecoveredState.EMPTY).campaign();
    assertThat(outcomes(alone.step(remove(4, 1)))).containsExactly(Outcome.NOT_POSSIBLE);
  }

  /** Its own log removes it, but the next leader's does not. */
  @Test
  void aNodeThatStaysAfterAllTakesEntriesOnceItsDiskHasSpaceAgain() {
    TestNode node = TestNode.ofThree().leadInStep();
    long nextTerm = node.status().term() + 1;
    node.step(remove(1, 1));
    node.setDiskFull(true);
    node.ack(2, 2);
    node.ack(3, 2);
    assertThat(node.core.configuration().isMember(n(1))).isFalse();
    node.setDiskFull(false);

    node.receive(
        2,
        new Message.AppendRequest(
            nextTerm,
            2,
            nextTerm - 1,
            List.of(
                new LogEntry(
                    nextTerm,
                    3,
                    TestNode.WALL + node.nowMs,
                    LogEntry.Kind.COMMAND,
                    TestNode.payload("a"))),
            2,
            0));

    assertThat(node.diskLog.getLast().term()).isEqualTo(nextTerm);
  }

  /** Thesis §4.2.1. */
  @Test
  void aLearnerCountsForNothing() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.step(add(1, 4));
    leader.ack(2, 2);
    leader.propose(9, "a");
    leader.ack(4, 3);
    assertThat(leader.status().commitIndex()).isEqualTo(2);
    assertThat(outcomes(leader.step(new Input.TransferLeadership(Optional.of(n(4)))))).isEmpty();
    assertThat(leader.outputs).contains(new Output.TransferAborted());
  }

  @Test
  void aLearnerIsPromotedOnlyWhenItHasCaughtUp() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.step(add(1, 4));
    leader.ack(2, 2);
    assertThat(outcomes(leader.step(promote(2, 4)))).containsExactly(Outcome.NOT_CAUGHT_UP);
    leader.ack(4, 2);
    assertThat(outcomes(leader.step(promote(3, 4)))).isEmpty();
    assertThat(leader.core.configuration().isJoint()).isTrue();
  }

  /** §6: for elections and for commits. */
  @Test
  void aJointConfigurationNeedsBothMajorities() {
    Configuration joint =
        new Configuration(
            new TreeSet<>(List.of(n(1), n(4), n(5))),
            TestNode.ids(3),
            new TreeSet<>(),
            Configuration.of(TestNode.ids(5)).members());
    TestNode leader =
        TestNode.ofThree(
            new RecoveredState(
                new RecoveredState.HardState(1, Optional.empty()),
                List.of(configuration(1, 1, joint))));
    leader.advance(300);
    leader.receive(2, new Message.PreVoteResponse(1, 2, true));
    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
    leader.receive(4, new Message.PreVoteResponse(1, 2, true));
    leader.receive(4, new Message.VoteResponse(2, true));
    leader.receive(5, new Message.VoteResponse(2, true));
    assertThat(leader.status().role())
        .as("needs a majority of the old voters too")
        .isEqualTo(RaftStatus.Role.CANDIDATE);
    leader.receive(3, new Message.VoteResponse(2, true));
    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.LEADER);
    leader.ack(4, 2);
    leader.ack(5, 2);
    assertThat(leader.status().commitIndex()).isZero();
    leader.ack(2, 2);
    assertThat(leader.status().commitIndex()).isEqualTo(2);
    assertThat(leader.core.configuration().isJoint())
        .as("a new leader completes the change")
        .isFalse();
  }

  /** §6. */
  @Test
  void aConfigurationIsInEffectFromTheLogAndIsTakenBack() {
    Configuration four = Configuration.of(TestNode.ids(4));
    TestNode follower = TestNode.ofThree();
    follower.receive(2, append(1, 0, 0, 0, configuration(1, 1, four)));
    assertThat(follower.core.configuration()).isEqualTo(four);
    assertThat(follower.outputs).contains(new Output.ConfigurationChanged(four));
    follower.receive(3, append(2, 0, 0, 0, TestNode.entry(2, 1)));
    assertThat(follower.core.configuration()).isEqualTo(Configuration.of(TestNode.ids(3)));
  }

  /**
   * §6, logcabin#56: it leads until the new configuration is committed, but does not count itself.
   */
  @Test
  void leaderRemovesItself() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.step(remove(1, 1));
    leader.ack(2, 2);
    leader.ack(3, 2);
    assertThat(leader.core.configuration().voters()).containsExactly(n(2), n(3));
    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.LEADER);
    leader.ack(2, 3);
    assertThat(leader.status().commitIndex()).as("the leader does not count itself").isEqualTo(2);
    var last = leader.ack(3, 3);
    assertThat(outcomes(last)).containsExactly(Outcome.DONE);
    assertThat(messages(last, Message.TimeoutNow.class)).hasSize(1);
    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.FOLLOWER);
    leader.advance(10_000);
    assertThat(leader.status().role())
        .as("it does not campaign")
        .isEqualTo(RaftStatus.Role.FOLLOWER);
  }

  /**
   * Thesis §4.2.2. The other voter still needs this one's vote, and its log is too short for it.
   */
  @Test
  void leaderThatAloneHasItsRemovalCampaigns() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.step(remove(1, 1));
    leader.ack(2, 2);
    assertThat(leader.core.configuration().isJoint()).isTrue();
    leader.ack(3, 2);
    assertThat(leader.core.configuration().isMember(n(1))).isFalse();

    leader.advance(10_000);

    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
  }

  @Test
  void configurationThatNoNodeCouldReadIsRefused() {
    TestNode leader = TestNode.ofThree().leadInStep();
    var huge = new Configuration.Identity(DataDirectoryId.UNKNOWN, "x".repeat(64 << 10));
    var change = new Input.ChangeMembership(1, new MembershipChange.AddLearner(n(4), huge));
    assertThat(outcomes(leader.step(change))).containsExactly(Outcome.NOT_POSSIBLE);

    for (int node = 4; node <= Configuration.MAX_MEMBERS; node++) {
      leader.step(add(node, node));
      assertThat(outcomes(leader.ack(2, leader.status().lastIndex())))
          .containsExactly(Outcome.DONE);
    }

    assertThat(outcomes(leader.step(add(99, 99)))).containsExactly(Outcome.NOT_POSSIBLE);
  }

  /** §6, hashicorp/raft#524: a removed node that does not know it must not replace the leader. */
  @Test
  void removedServerCannotDisrupt() {
    RaftTestCluster cluster = new RaftTestCluster(3);
    TestNode leader = cluster.awaitLeader();
    cluster.run(100);
    TestNode removed = cluster.others(leader).getFirst();
    cluster.isolate(removed);
    leader.step(new Input.ChangeMembership(1, new MembershipChange.Remove(removed.id)));
    cluster.run(1000);
    assertThat(outcomes(leader.outputs)).containsExactly(Outcome.DONE);
    cluster.heal();
    long term = leader.status().term();
    cluster.run(2000);
    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.LEADER);
    assertThat(leader.status().term()).isEqualTo(term);
  }

  @Test
  void whenLeadershipIsLostTheFateOfAChangeIsUnknown() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.step(add(1, 4));
    assertThat(outcomes(leader.receive(2, append(5, 0, 0, 0)))).containsExactly(Outcome.UNKNOWN);
  }

  /** §6: a new node does not know the members yet, and accepts entries from any leader. */
  @Test
  void aNewNodeIsToldByALeaderThatItDoesNotKnow() {
    RaftSettings joining = RaftSettings.standard(n(4), new TreeSet<>());
    TestNode fresh = new TestNode(joining, RecoveredState.EMPTY);
    fresh.advance(10_000);
    assertThat(fresh.status().role())
        .as("it waits to be added")
        .isEqualTo(RaftStatus.Role.FOLLOWER);
    fresh.receive(1, append(1, 0, 0, 0, TestNode.entry(1, 1)));
    assertThat(fresh.diskLog).hasSize(1);
    assertThat(fresh.receive(2, new Message.VoteRequest(2, 9, 9, true)))
        .as("its vote may be needed before it has the configuration")
        .isNotEmpty();
    assertThat(messages(fresh.outputs, Message.VoteResponse.class))
        .containsExactly(new Message.VoteResponse(2, true));
  }
}
