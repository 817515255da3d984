package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.n;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.raft.Bytes;
import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.Message;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.RecoveredState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member is identified by its node id and its data directory. */
class DirectoryIdentityTest {
  private static final DataDirectoryId OLD = new DataDirectoryId("old-disk");
  private static final DataDirectoryId NEW = new DataDirectoryId("new-disk");
  private static final HistoryId HISTORY = new HistoryId("history");

  private static Configuration withOldDirectory() {
    return Configuration.of(TestNode.ids(3)).withDirectory(n(2), OLD);
  }

  /**
   * KAFKA-20740: a node whose disk was wiped has forgotten its votes and entries. If it still
   * counted as the old voter, two quorums might not overlap.
   */
  @Test
  void wipedDiskSameNameIsRefused() {
    TestNode candidate =
        TestNode.ofThree(
            new RecoveredState(
                new RecoveredState.HardState(1, Optional.empty()),
                List.of(ReconfigurationTest.configuration(1, 1, withOldDirectory()))));
    candidate.advance(300);
    candidate.step(new Input.Received(n(2), NEW, new Message.PreVoteResponse(1, 2, true)));
    assertThat(candidate.status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
    candidate.step(new Input.Received(n(2), OLD, new Message.PreVoteResponse(1, 2, true)));
    candidate.step(new Input.Received(n(2), NEW, new Message.VoteResponse(2, true)));
    assertThat(candidate.status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);
    candidate.step(new Input.Received(n(2), OLD, new Message.VoteResponse(2, true)));
    assertThat(candidate.status().role()).isEqualTo(RaftStatus.Role.LEADER);
    candidate.step(new Input.Received(n(2), NEW, new Message.AppendSucceeded(2, 2, 0)));
    assertThat(candidate.status().commitIndex()).isZero();
    candidate.step(new Input.Received(n(2), OLD, new Message.AppendSucceeded(2, 2, 0)));
    assertThat(candidate.status().commitIndex()).isEqualTo(2);
  }

  /**
   * Found by the simulator (seed 1077936). A voter lost the entry with the directory ids and
   * accepted another voter's new, empty disk as the founder's. Together they elected a leader that
   * lacked committed entries.
   */
  @Test
  void aJoinersDiskIsNobodyWhereDisksAreNotNamed() {
    DataDirectoryId joiner = DataDirectoryId.ofJoiner("new-disk");
    TestNode candidate =
        new TestNode(TestNode.config(1, 3).withDirectory(OLD), RecoveredState.EMPTY);
    candidate.advance(300);
    candidate.step(new Input.Received(n(2), joiner, new Message.PreVoteResponse(0, 1, true)));
    assertThat(candidate.status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
    candidate.step(new Input.Received(n(2), NEW, new Message.PreVoteResponse(0, 1, true)));
    candidate.step(new Input.Received(n(2), joiner, new Message.VoteResponse(1, true)));
    assertThat(candidate.status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);
    candidate.step(new Input.Received(n(2), NEW, new Message.VoteResponse(1, true)));
    assertThat(candidate.status().role()).isEqualTo(RaftStatus.Role.LEADER);
    candidate.step(new Input.Received(n(3), joiner, new Message.AppendSucceeded(1, 1, 0)));
    assertThat(candidate.status().commitIndex()).isZero();
    candidate.step(new Input.Received(n(2), NEW, new Message.AppendSucceeded(1, 1, 0)));
    assertThat(candidate.status().commitIndex()).isEqualTo(1);
    candidate.advance(50);
    assertThat(candidate.core.configuration().members())
        .containsEntry(n(2), new Configuration.Identity(NEW, ""))
        .containsEntry(n(3), Configuration.Identity.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFounderKeepsItsFirstDiskBeforeTheLogNamesIt(boolean isFromBeforeARestart) {
    TestNode leader = new TestNode(TestNode.config(1, 3), RecoveredState.EMPTY);
    leader.step(
        isFromBeforeARestart
            ? new Input.DirectoryKnown(n(2), OLD)
            : new Input.Received(n(2), OLD, new Message.PreVoteResponse(0, 1, false)));
    leader.advance(300);
    leader.step(new Input.Received(n(2), NEW, new Message.PreVoteResponse(0, 1, true)));
    assertThat(leader.status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
    leader.step(new Input.Received(n(3), new Message.PreVoteResponse(0, 1, true)));
    leader.step(new Input.Received(n(3), new Message.VoteResponse(1, true)));

    leader.step(new Input.Received(n(2), NEW, new Message.AppendSucceeded(1, 1, 0)));
    assertThat(leader.status().commitIndex()).isZero();

    leader.step(new Input.Received(n(3), new Message.AppendSucceeded(1, 1, 0)));
    leader.advance(50);
    assertThat(leader.core.configuration().members())
        .containsEntry(n(2), new Configuration.Identity(OLD, ""));
  }

  @Test
  void aJoinerThatHasCalledFirstDoesNotBecomeTheFounder() {
    TestNode leader = new TestNode(TestNode.config(1, 3), RecoveredState.EMPTY).leadInStep();

    leader.step(new Input.DirectoryKnown(n(2), DataDirectoryId.ofJoiner("new-disk")));
    leader.advance(50);

    assertThat(leader.core.configuration().members())
        .containsEntry(n(2), Configuration.Identity.UNKNOWN);
  }

  @Test
  void theDisksAreRecordedBeforeTheMembersChange() {
    TestNode leader = new TestNode(TestNode.config(1, 3).withDirectory(OLD), RecoveredState.EMPTY);
    leader.advance(300);
    leader.step(new Input.Received(n(2), NEW, new Message.PreVoteResponse(0, 1, true)));
    leader.step(new Input.Received(n(2), NEW, new Message.VoteResponse(1, true)));
    leader.step(new Input.Received(n(2), NEW, new Message.AppendSucceeded(1, 1, 0)));

    leader.step(new Input.ChangeMembership(1, new MembershipChange.Remove(n(2))));

    assertThat(leader.core.configuration().isJoint()).isFalse();
    assertThat(leader.core.configuration().members())
        .containsEntry(n(2), new Configuration.Identity(NEW, ""));
  }

  @Test
  void aNodeWhoseDiskIsNotTheMembersDoesNotCampaign() {
    LogEntry members =
        ReconfigurationTest.configuration(
            1, 1, Configuration.of(TestNode.ids(3)).withDirectory(n(1), OLD));
    TestNode wiped =
        new TestNode(
            TestNode.config(1, 3).withDirectory(NEW),
            new RecoveredState(
                new RecoveredState.HardState(1, Optional.empty()), List.of(members)));
    wiped.advance(10_000);
    assertThat(wiped.status().role()).isEqualTo(RaftStatus.Role.FOLLOWER);
  }

  @Test
  void theFirstLeaderNamesTheDisks() {
    TestNode leader =
        new TestNode(TestNode.config(1, 3).withDirectory(NEW), RecoveredState.EMPTY).leadInStep();
    leader.step(new Input.Received(n(2), OLD, new Message.AppendSucceeded(1, 1, 0)));
    leader.advance(50);
    Configuration named = leader.core.configuration();
    assertThat(named.members())
        .containsEntry(n(1), new Configuration.Identity(NEW, ""))
        .containsEntry(n(2), new Configuration.Identity(OLD, ""))
        .containsEntry(n(3), Configuration.Identity.UNKNOWN);
    assertThat(named.isJoint()).isFalse();
  }

  /** A node that knows the history must recognize the founders that have been met. */
  @Test
  void theHistoryIsRecordedOnceAllKnownDisksAreNamed() {
    TestNode leader = leaderThatHasNamedTwoDisks();
    leader.step(new Input.DirectoryKnown(n(3), new DataDirectoryId("third-disk")));
    leader.step(new Input.RecordHistory(HISTORY));
    assertThat(leader.core.configuration().history()).isEqualTo(HistoryId.UNKNOWN);

    leader.advance(50);
    leader.step(new Input.Received(n(2), OLD, new Message.AppendSucceeded(1, 3, 0)));
    leader.step(new Input.RecordHistory(HISTORY));
    assertThat(leader.core.configuration().history()).isEqualTo(HISTORY);
  }

  @Test
  void theHistoryDoesNotWaitForAFounderThatWasNeverMet() {
    TestNode leader = leaderThatHasNamedTwoDisks();

    leader.step(new Input.RecordHistory(HISTORY));

    assertThat(leader.core.configuration().history()).isEqualTo(HISTORY);
  }

  private static TestNode leaderThatHasNamedTwoDisks() {
    TestNode leader =
        new TestNode(TestNode.config(1, 3).withDirectory(NEW), RecoveredState.EMPTY).leadInStep();
    leader.step(new Input.Received(n(2), OLD, new Message.AppendSucceeded(1, 1, 0)));
    leader.advance(50);
    leader.step(new Input.Received(n(2), OLD, new Message.AppendSucceeded(1, 2, 0)));
    return leader;
  }

  /** The emptied founder may have got the log's first entry again, and then campaigns. */
  @ParameterizedTest
  @CsvSource({"old-disk, true", "new-disk, false", "join-disk, true"})
  void anEmptiedFounderGetsNoVote(String disk, boolean getsVote) {
    var uncommitted = List.of(ReconfigurationTest.configuration(1, 1, withOldDirectory()));
    var term = new RecoveredState.HardState(1, Optional.empty());
    for (var state : List.of(RecoveredState.EMPTY, new RecoveredState(term, uncommitted))) {
      TestNode voter = TestNode.ofThree(state);
      voter.step(new Input.DirectoryKnown(n(2), OLD));

      assertThat(votesFor(voter, new DataDirectoryId(disk))).isEqualTo(getsVote);
    }
  }

  /** That disk has been added under the founder's name, and the voter is behind. */
  @Test
  void anotherDiskGetsAVoteOnceTheFirstOneIsCommitted() {
    TestNode voter = TestNode.ofThree(RecoveredState.EMPTY);
    var entries = List.of(ReconfigurationTest.configuration(1, 1, withOldDirectory()));
    voter.receive(3, new Message.AppendRequest(1, 0, 0, entries, 1, 0));
    voter.advance(300);

    assertThat(votesFor(voter, NEW)).isTrue();
  }

  private static boolean votesFor(TestNode voter, DataDirectoryId disk) {
    return voter
        .step(new Input.Received(n(2), disk, new Message.VoteRequest(3, 9, 2, false)))
        .contains(new Output.Send(n(2), new Message.VoteResponse(3, true)));
  }

  @Test
  void membersAreTextThatCanBeReadBack() {
    Configuration joint =
        Configuration.of(TestNode.ids(3))
            .withLearner(n(4), new Configuration.Identity(NEW, "10.0.0.4:7000"))
            .withDirectory(n(2), OLD)
            .jointWithoutVoter(n(3));
    Bytes text = joint.encode();
    assertThat(Configuration.decode(text)).isEqualTo(joint);
    assertThat(new String(text.toArray(), StandardCharsets.UTF_8))
        .isEqualTo("vo\tn1\t\t\nvo\tn2\told-disk\t\no\tn3\t\t\nl\tn4\tnew-disk\t10.0.0.4:7000\n");
    for (String other : List.of("v", "x\tn1\t\t\n", "vl\tn1\t\t\n", "v\tN\t\t\n")) {
      assertThatThrownBy(() -> Configuration.decode(TestNode.payload(other)))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
