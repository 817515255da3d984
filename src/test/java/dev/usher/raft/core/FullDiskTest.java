package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.n;
import static dev.usher.raft.core.TestNode.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Input;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node whose disk is full does not lead while another can. */
class FullDiskTest {
  private final RaftTestCluster cluster = new RaftTestCluster(3);
  private final TestNode leader = cluster.awaitLeader();

  @Test
  void leadershipLeavesANodeWhoseDiskIsFull() {
    leader.setDiskFull(true);
    cluster.run(100);
    TestNode next = cluster.leader().orElseThrow();
    assertThat(next).isNotSameAs(leader);
    assertThat(next.propose(1, "a")).contains(new Output.ProposalAccepted(1, 2, 3));
    cluster.settle();
    assertThat(next.status().commitIndex()).isEqualTo(3);
  }

  /** The caller tries again, and finds the next leader. */
  @Test
  void meanwhileProposalsAreRejectedAsInATransfer() {
    leader.setDiskFull(true);
    assertThat(leader.propose(1, "a"))
        .containsExactly(new Output.ProposalRejected(1, Output.RejectReason.TRANSFERRING));
  }

  @Test
  void leadershipDoesNotComeBackWhileTheDiskIsFull() {
    leader.setDiskFull(true);
    cluster.run(100);
    TestNode next = cluster.leader().orElseThrow();
    next.step(new Input.TransferLeadership(Optional.of(leader.id)));
    assertThat(next.outputs).endsWith(new Output.TransferAborted());

    cluster.crash(next);
    cluster.run(5000);
    assertThat(leader.outputs)
        .as("wins no election")
        .filteredOn(output -> isLeadership(output, leader))
        .hasSize(1);
    assertThat(cluster.leader()).isPresent();
    assertThat(leader.status().shouldLead()).isFalse();

    leader.setDiskFull(false);
    assertThat(leader.status().shouldLead()).isTrue();
  }

  @Test
  void aNodeWithSpaceWinsTheNextElection() {
    for (int i = 0; i < 2; i++) {
      RaftTestCluster fresh = new RaftTestCluster(3);
      TestNode first = fresh.awaitLeader();
      fresh.run(100);
      TestNode full = fresh.others(first).get(i);
      full.setDiskFull(true);
      fresh.crash(first);
      assertThat(fresh.awaitLeader()).isNotSameAs(full);
    }
  }

  /** Otherwise nobody could read any more. */
  @Test
  void whenAllDisksAreFullTheLeaderStaysAndRejectsProposals() {
    long term = leader.status().term();
    cluster.nodes.forEach(node -> node.setDiskFull(true));
    cluster.run(1000);
    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.LEADER);
    assertThat(leader.status().term()).isEqualTo(term);
    assertThat(leader.propose(1, "a"))
        .containsExactly(new Output.ProposalRejected(1, Output.RejectReason.DISK_FULL));

    cluster.nodes.forEach(node -> node.setDiskFull(false));
    cluster.run(100);
    assertThat(leader.propose(1, "a")).contains(new Output.ProposalAccepted(1, term, 2));
  }

  /** Only a node with a full disk has the whole log, so it must lead until another one has. */
  @Test
  void aFullNodeLeadsWhenNobodyElseCanBeElected() {
    TestNode behind = cluster.others(leader).getFirst();
    TestNode full = cluster.others(leader).getLast();
    cluster.isolate(behind);
    leader.propose(1, "a");
    cluster.settle();
    full.setDiskFull(true);
    cluster.heal();
    cluster.crash(leader);
    cluster.runUntil("the node with space leads", () -> cluster.leader().orElse(full) == behind);
    assertThat(full.outputs).anyMatch(output -> isLeadership(output, full));
    cluster.runUntil("nothing is lost", () -> behind.applied.contains(full.diskLog.get(1)));
  }

  @Test
  void aFollowerWhoseDiskIsFullTakesNoEntriesAndAnswersHeartbeats() {
    TestNode follower = cluster.others(leader).getFirst();
    follower.setDiskFull(true);
    cluster.run(50);
    leader.propose(1, "a");
    cluster.run(1000);
    assertThat(follower.status().lastIndex()).isEqualTo(1);
    assertThat(follower.status().role()).isEqualTo(RaftStatus.Role.FOLLOWER);
    assertThat(leader.status().commitIndex()).isEqualTo(2);

    follower.setDiskFull(false);
    cluster.run(100);
    assertThat(follower.status().commitIndex()).isEqualTo(2);
  }

  /** Entries for a full follower would only load the network. */
  @Test
  void aLeaderSendsNoEntriesToAFullDisk() {
    TestNode alone = TestNode.ofThree().leadInStep();
    alone.step(new Input.ConditionReported(n(2), 1, new NodeCondition(0, true)));
    List<Output> sent = alone.propose(1, "a");
    assertThat(only(sent, Output.Send.class)).extracting(Output.Send::to).containsExactly(n(3));
  }

  private static boolean isLeadership(Output output, TestNode node) {
    return output instanceof Output.StateChanged changed
        && changed.role() == RaftStatus.Role.LEADER
        && changed.leader().equals(Optional.of(node.id));
  }
}
