package dev.usher.replica.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.usher.raft.Bytes;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.raft.core.RaftCore;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.peer.Frame;
import dev.usher.replica.peer.PeerTransport;
import dev.usher.replica.peer.ProposalAttemptResult;
import dev.usher.replica.peer.ProposalForwarder;
import dev.usher.replica.peer.TestPeerNetwork;
import dev.usher.replica.statemachine.ListStateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outcomes of proposals and reads over several attempts. The test sets time and results. */
class GroupReplicaTest {
  private static final NodeId SELF = new NodeId("node-1");
  private static final NodeId PEER = new NodeId("node-2");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long ATTEMPT_TIMEOUT_MS = 1_000;
  private static final int MAX_PROPOSAL_BYTES = 1 << 20;
  private static final ProposalOutcome DONE = new ProposalOutcome.Done(5, Bytes.EMPTY);

  private final TestPeerNetwork network = new TestPeerNetwork();
  private final TestInbox<RaftActor.Command> raft = TestInbox.create();
  private final TestInbox<RetryActor.Command> retryInbox = TestInbox.create();
  private final TestInbox<StateMachineActor.Command> stateMachine = TestInbox.create();
  private long nowMs;
  private long appliedIndex;
  private final GroupReplica<List<String>> replica =
      new GroupReplica<>(
          new GroupReplica.Dependencies(
              new GroupId("system"),
              SELF,
              this::now,
              new ProposalForwarder(network.transport(SELF), new SplittableRandom(1)),
              stateMachine.getRef(),
              () -> new StateMachineActor.AppliedProgress(appliedIndex, 1, OptionalLong.empty()),
              Runnable::run,
              2,
              MAX_PROPOSAL_BYTES));
  private final BehaviorTestKit<RetryActor.Command> retryActor =
      BehaviorTestKit.create(RetryActor.create(replica, this::now, ATTEMPT_TIMEOUT_MS));

  @BeforeEach
  void connect() {
    replica.connect(raft.getRef(), retryInbox.getRef());
  }

  @Test
  void aSettledProposalIsAnsweredAtTheFirstTry() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("k");

    nextAttempt().reply().accept(new ProposalAttemptResult.Completed(DONE));

    assertThat(outcome).isCompletedWithValue(DONE);
  }

  @Test
  void withoutALeaderAProposalIsRejectedWhenItsTimeIsUp() {
    CompletableFuture<ProposalOutcome> outcome = propose("k");
    runRetries();
    assertThat(outcome).isNotDone();

    advanceTime(TIMEOUT);

    assertThat(outcome)
        .isCompletedWithValue(new ProposalOutcome.Rejected(ProposalOutcome.Reason.NO_LEADER));
  }

  @Test
  void aProposalThatFoundNoLeaderIsTriedWhenThereIsOne() {
    CompletableFuture<ProposalOutcome> outcome = propose("k");
    leaderIs(SELF, 1);

    nextAttempt().reply().accept(new ProposalAttemptResult.Completed(DONE));

    assertThat(outcome).isCompletedWithValue(DONE);
  }

  @Test
  void aLostProposalIsTriedAgainWithItsKey() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("k");
    RaftActor.Propose first = nextAttempt();
    first.reply().accept(new ProposalAttemptResult.Unknown());
    runRetries();
    leaderIs(SELF, 3);

    RaftActor.Propose second = nextAttempt();
    assertThat(second.envelope()).isEqualTo(first.envelope());
    second.reply().accept(new ProposalAttemptResult.Completed(DONE));

    assertThat(outcome).isCompletedWithValue(DONE);
  }

  @Test
  void aLostProposalThatIsIdempotentIsTriedAgainWithoutAKey() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome =
        replica
            .propose(Proposal.idempotent(ListStateMachine.command("line")), TIMEOUT)
            .toCompletableFuture();
    nextAttempt().reply().accept(new ProposalAttemptResult.Unknown());
    runRetries();
    leaderIs(SELF, 2);

    nextAttempt().reply().accept(new ProposalAttemptResult.Completed(DONE));

    assertThat(outcome).isCompletedWithValue(DONE);
  }

  @Test
  void aLostProposalWithoutAKeyIsUnknownAtOnce() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("");

    nextAttempt().reply().accept(new ProposalAttemptResult.Unknown());
    runRetries();

    assertThat(outcome).isCompletedWithValue(new ProposalOutcome.Unknown());
    assertThat(raft.hasMessages()).isFalse();
  }

  @Test
  void onceLostItIsNeverCalledRejected() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("k");
    nextAttempt().reply().accept(new ProposalAttemptResult.Unknown());
    runRetries();
    leaderIs(SELF, 2);
    nextAttempt().reply().accept(new ProposalAttemptResult.Overloaded());
    runRetries();
    assertThat(outcome).isNotDone();

    advanceTime(TIMEOUT);

    assertThat(outcome).isCompletedWithValue(new ProposalOutcome.Unknown());
  }

  @Test
  void anOverloadedLeaderIsToldToTheCaller() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("k");

    nextAttempt().reply().accept(new ProposalAttemptResult.Overloaded());
    runRetries();

    assertThat(outcome)
        .isCompletedWithValue(new ProposalOutcome.Rejected(ProposalOutcome.Reason.OVERLOADED));
  }

  @Test
  void aTryWithoutAnAnswerIsGivenUpAndMadeAgain() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("k");
    RaftActor.Propose first = nextAttempt();

    advanceTime(Duration.ofMillis(ATTEMPT_TIMEOUT_MS + 1));
    nextAttempt();
    first.reply().accept(new ProposalAttemptResult.Completed(DONE));

    assertThat(outcome).isCompletedWithValue(DONE);
  }

  @Test
  void lateWordOfAnOlderTryIsIgnored() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("k");
    RaftActor.Propose first = nextAttempt();
    advanceTime(Duration.ofMillis(ATTEMPT_TIMEOUT_MS + 1));
    nextAttempt();

    first.reply().accept(new ProposalAttemptResult.Overloaded());
    runRetries();

    assertThat(outcome).isNotDone();
    assertThat(raft.hasMessages()).isFalse();
  }

  @Test
  void anotherLeaderIsAskedInsteadOfTheOldOne() {
    leaderIs(SELF, 1);
    CompletableFuture<ProposalOutcome> outcome = propose("k");
    nextAttempt();
    network.attach(
        PEER,
        new PeerTransport.Receiver() {
          @Override
          public void received(NodeId from, DataDirectoryId directory, Frame frame) {
            assertThat(frame).isInstanceOf(Frame.ForwardedProposal.class);
            outcome.complete(DONE);
          }

          @Override
          public void disconnected(NodeId peer, boolean closedByPeer) {}
        });

    leaderIs(PEER, 2);

    assertThat(outcome).isCompletedWithValue(DONE);
  }

  @Test
  void oneProposalTooManyIsOverloadedUntilAnotherIsAnswered() {
    leaderIs(SELF, 1);
    var first = propose("a");
    var second = propose("b");
    assertThat(first).isNotDone();
    assertThat(second).isNotDone();

    assertThat(propose("c"))
        .isCompletedWithValue(new ProposalOutcome.Rejected(ProposalOutcome.Reason.OVERLOADED));
    nextAttempt().reply().accept(new ProposalAttemptResult.Completed(DONE));
    assertThat(propose("d")).isNotDone();
  }

  @Test
  @SuppressWarnings("unchecked") // the replica reads only its own view
  void aSlowReadThatIsTriedAgainRunsItsQueryOnce() {
    leaderIs(SELF, 1);
    var seen = new ArrayList<String>();
    var result = replica.read(seen::addAll, TIMEOUT).toCompletableFuture();
    advanceTime(Duration.ofMillis(ATTEMPT_TIMEOUT_MS + 1));

    for (int attempt = 0; attempt < 2; attempt++) {
      ((RaftActor.Read) raft.receiveMessage()).ready().accept(appliedIndex);
      var call = ((StateMachineActor.Read) stateMachine.receiveMessage()).call();
      ((ReplicaCall.ReadCall<List<String>, ?>) call).run(List.of("line"));
    }

    assertThat(result).isCompleted();
    assertThat(seen).containsExactly("line");
  }

  @Test
  void theLargestProposalFitsAndOverloadsOthersUntilItIsAnswered() {
    leaderIs(SELF, 1);
    var largest = Proposal.idempotent(Bytes.wrap(new byte[Proposal.MAX_COMMAND_BYTES]));
    assertThat(replica.propose(largest, TIMEOUT).toCompletableFuture()).isNotDone();

    assertThat(propose("a"))
        .isCompletedWithValue(new ProposalOutcome.Rejected(ProposalOutcome.Reason.OVERLOADED));
    nextAttempt().reply().accept(new ProposalAttemptResult.Completed(DONE));
    assertThat(propose("b")).isNotDone();
  }

  @Test
  @SuppressWarnings("unchecked") // the replica reads only its own view
  void oneStaleReadTooManyFailsUntilAnotherHasRun() {
    for (int i = 0; i < GroupReplica.MAX_STALE_READS; i++) {
      var unused = replica.readStale(List::size);
    }
    assertThat(replica.readStale(List::size).toCompletableFuture()).isCompletedExceptionally();

    var oldest = ((StateMachineActor.Read) stateMachine.receiveMessage()).call();
    ((ReplicaCall.ReadCall<List<String>, ?>) oldest).run(List.of());

    assertThat(replica.readStale(List::size).toCompletableFuture()).isNotDone();
  }

  @Test
  void oneReadTooManyFails() {
    for (int i = 0; i < 2; i++) {
      var unused = replica.read(List::size, TIMEOUT);
    }

    assertThat(replica.read(List::size, TIMEOUT).toCompletableFuture()).isCompletedExceptionally();
  }

  /** Each item is one read: the entries that are applied during it, or its failure. */
  @ParameterizedTest
  @ValueSource(strings = {"0", "1000", "1001 0", "5000 1001 1000", "fails 0", "5000 fails 5000 1"})
  @SuppressWarnings("unchecked") // the replica reads only its own view
  void itHasCaughtUpAfterTheFirstReadDuringWhichLittleWasApplied(String reads) {
    appliedIndex = 7_000;
    leaderIs(PEER, 1);

    for (var read : Splitter.on(' ').split(reads)) {
      assertThat(List.of(replica.hasCaughtUp(), replica.hasCaughtUp())).containsOnly(false);
      ((RaftActor.Read) raft.receiveMessage()).ready().accept(appliedIndex);
      var call = ((StateMachineActor.Read) stateMachine.receiveMessage()).call();
      if (read.equals("fails")) {
        call.expire();
      } else {
        appliedIndex += Long.parseLong(read);
        ((ReplicaCall.ReadCall<List<String>, ?>) call).run(List.of());
      }
    }

    assertThat(replica.hasCaughtUp()).isTrue();
    assertThat(raft.hasMessages()).isFalse();
  }

  private CompletableFuture<ProposalOutcome> propose(String requestKey) {
    return replica
        .propose(ListStateMachine.proposal(requestKey, "line"), TIMEOUT)
        .toCompletableFuture();
  }

  private void leaderIs(NodeId leader, long term) {
    replica.leaderChanged(
        new GroupReplica.KnownLeader(term, leader.equals(SELF), Optional.of(leader)));
    runRetries();
  }

  private void advanceTime(Duration time) {
    nowMs += time.toMillis();
    retryActor.run(RetryActor.Sweep.NOW);
  }

  private void runRetries() {
    while (retryInbox.hasMessages()) {
      retryInbox.getAllReceived().forEach(retryActor::run);
    }
  }

  private RaftActor.Propose nextAttempt() {
    return (RaftActor.Propose) raft.receiveMessage();
  }

  private RaftCore.ClockReading now() {
    return new RaftCore.ClockReading(nowMs, nowMs);
  }
}
