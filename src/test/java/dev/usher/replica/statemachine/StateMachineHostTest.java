package dev.usher.replica.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.raft.Bytes;
import dev.usher.raft.LogEntry;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateMachineHostTest {
  private final VersionedList stateMachine = new VersionedList();
  private final StateMachineHost<?> host = new StateMachineHost<>(stateMachine);
  private long index;

  @Test
  void aRepeatedRequestGetsItsFirstAnswerAndIsAppliedOnce() {
    ProposalOutcome first = apply(0, ListStateMachine.proposal("k", "a"));
    apply(0, ListStateMachine.proposal("other", "b"));

    ProposalOutcome second = apply(0, ListStateMachine.proposal("k", "a"));

    assertThat(second)
        .isEqualTo(first)
        .isEqualTo(new ProposalOutcome.Done(1, ListStateMachine.command("#1")));
    assertThat(stateMachine.view()).containsExactly("a", "b");
  }

  @Test
  void aRequestKeyWithOtherParametersIsRefused() {
    apply(0, ListStateMachine.proposal("k", "a"));

    assertThat(apply(0, ListStateMachine.proposal("k", "b")))
        .isEqualTo(new ProposalOutcome.Rejected(ProposalOutcome.Reason.REQUEST_ID_REUSED));
    assertThat(stateMachine.view()).containsExactly("a");
  }

  @Test
  void anEmptyRequestKeyIsNotDeduplicated() {
    apply(0, ListStateMachine.proposal("", "a"));
    apply(0, ListStateMachine.proposal("", "a"));

    assertThat(stateMachine.view()).containsExactly("a", "a");
  }

  @Test
  void anAnswerIsKeptForTwentyFourHoursOfLogTimeAndForgottenAfter() {
    apply(1_000, ListStateMachine.proposal("k", "a"));

    apply(1_000 + StateMachineHost.RequestTable.RETENTION_MS, ListStateMachine.proposal("k", "a"));
    assertThat(stateMachine.view()).containsExactly("a");

    apply(1_001 + StateMachineHost.RequestTable.RETENTION_MS, ListStateMachine.proposal("k", "a"));
    assertThat(stateMachine.view()).containsExactly("a", "a");
  }

  @Test
  void aRefusalIsNotKeptSoTheSameRequestIsDecidedAnew() {
    assertThat(apply(0, ListStateMachine.proposal("k", "refuse")))
        .isEqualTo(new ProposalOutcome.Done(1, ListStateMachine.command("refused")));
    assertThat(host.requestTableBytes()).isZero();

    assertThat(apply(0, ListStateMachine.proposal("k", "a")))
        .isEqualTo(new ProposalOutcome.Done(2, ListStateMachine.command("#1")));
  }

  @Test
  void anAccountWithTooManyResultsIsOverloadedUntilTheyExpireAndOthersAreNot() {
    long limit = StateMachineHost.RequestTable.MAX_ACCOUNT_BYTES;
    int count = 0;
    while (host.requestTableBytes() < limit) {
      apply(0, ListStateMachine.proposal("ann/Do/" + count++, "a"));
    }
    int applied = stateMachine.view().size();

    assertThat(apply(0, ListStateMachine.proposal("ann/Do/more", "a")))
        .isEqualTo(new ProposalOutcome.Rejected(ProposalOutcome.Reason.OVERLOADED));
    assertThat(apply(0, ListStateMachine.proposal("ann/Do/0", "a")))
        .isEqualTo(new ProposalOutcome.Done(1, ListStateMachine.command("#1")));
    assertThat(stateMachine.view()).hasSize(applied);
    assertThat(apply(0, ListStateMachine.proposal("bob/Do/more", "a")))
        .isInstanceOf(ProposalOutcome.Done.class);
    assertThat(apply(0, ListStateMachine.proposal("", "a")))
        .isInstanceOf(ProposalOutcome.Done.class);

    long later = StateMachineHost.RequestTable.RETENTION_MS + 1;
    assertThat(apply(later, ListStateMachine.proposal("ann/Do/more", "a")))
        .isInstanceOf(ProposalOutcome.Done.class);
    assertThat(host.requestTableBytes()).isLessThan(1_000);
  }

  @Test
  void theTableHasNoMoreBytesThanItMayAndTheRestoredOneIsAsFull() {
    StateMachineHost.RequestTable table = new StateMachineHost.RequestTable();
    Bytes result = Bytes.wrap(new byte[100_000]);
    int count = 0;
    while (table.hasRoom("account-" + count + "/Do")) {
      table.put(
          "account-" + count + "/Do",
          new StateMachineHost.RequestTable.RequestResult(Bytes.EMPTY, ++count, result, 0));
    }

    assertThat(table.bytes())
        .isBetween(
            StateMachineHost.RequestTable.MAX_BYTES,
            StateMachineHost.RequestTable.MAX_BYTES + 2L * result.size());
    table.clear();
    assertThat(table.bytes()).isZero();
    assertThat(table.hasRoom("account-0/Do")).isTrue();
  }

  @Test
  void expiryForgetsTheOldOnesOnly() {
    StateMachineHost.RequestTable table = new StateMachineHost.RequestTable();
    for (int i = 0; i < 10; i++) {
      table.put(
          "k" + i,
          new StateMachineHost.RequestTable.RequestResult(Bytes.EMPTY, i + 1, Bytes.EMPTY, i));
    }

    table.expire(StateMachineHost.RequestTable.RETENTION_MS + 4);

    assertThat(table.size()).isEqualTo(6);
    assertThat(table.find("k3")).isEmpty();
    assertThat(table.find("k4")).isPresent();
  }

  @Test
  void appliedIndexAtomicWithState() {
    // etcd#13766: a snapshot with a wrong applied index skips an entry or applies it twice.
    for (int i = 1; i <= 20; i++) {
      apply(i, ListStateMachine.proposal("key-" + i, i % 5 == 0 ? "due:" + (i + 2) : "line-" + i));
      StateMachineHost<List<String>> restored = new StateMachineHost<>(new ListStateMachine());
      restored.restore(host.snapshot());

      assertThat(restored.appliedIndex()).isEqualTo(i);
      assertThat(restored.digest()).isEqualTo(host.digest());
      LogEntry same =
          new LogEntry(
              1,
              i,
              i,
              LogEntry.Kind.COMMAND,
              EnvelopeCodec.encode(ListStateMachine.proposal("", "x")));
      assertThatThrownBy(() -> restored.apply(same))
          .hasMessageContaining("entry " + i + " cannot follow applied index " + i);
    }
  }

  @Test
  void theAnswersAlreadyGivenAreInTheSnapshotWithTheirAge() {
    ProposalOutcome first = apply(1_000, ListStateMachine.proposal("k", "a"));
    StateMachineHost<List<String>> restored = new StateMachineHost<>(new ListStateMachine());
    restored.restore(host.snapshot());
    Bytes again = EnvelopeCodec.encode(ListStateMachine.proposal("k", "a"));

    assertThat(
            restored.apply(
                new LogEntry(
                    2,
                    2,
                    1_000 + StateMachineHost.RequestTable.RETENTION_MS,
                    LogEntry.Kind.COMMAND,
                    again)))
        .isEqualTo(first);
    assertThat(
            restored.apply(
                new LogEntry(
                    2,
                    3,
                    1_001 + StateMachineHost.RequestTable.RETENTION_MS,
                    LogEntry.Kind.COMMAND,
                    again)))
        .isEqualTo(new ProposalOutcome.Done(3, ListStateMachine.command("#2")));
  }

  @Test
  void poisonCommandDoesNotStallApply() {
    // sofa-jraft#1246: an entry that cannot be decoded must not throw.
    Bytes poison = Bytes.wrap(new byte[] {(byte) 0xff, 1, 2, 3});

    ProposalOutcome answer = host.apply(new LogEntry(1, ++index, 0, LogEntry.Kind.COMMAND, poison));

    assertThat(answer).isEqualTo(new ProposalOutcome.Done(1, Bytes.EMPTY));
    assertThat(apply(0, ListStateMachine.proposal("k", "a")))
        .isInstanceOf(ProposalOutcome.Done.class);
    assertThat(stateMachine.view()).containsExactly("a");
  }

  @Test
  void aProposalBeyondTheLimitsIsRefusedBeforeItIsProposed() {
    Bytes large = Bytes.wrap(new byte[Proposal.MAX_COMMAND_BYTES + 1]);

    assertThatThrownBy(() -> new Proposal("k".repeat(257), Bytes.EMPTY, Bytes.EMPTY))
        .hasMessageContaining("at most 256 characters");
    assertThatThrownBy(() -> new Proposal("k", large, Bytes.EMPTY))
        .hasMessageContaining("at most 64 bytes");
    assertThatThrownBy(() -> new Proposal("k", Bytes.EMPTY, large))
        .hasMessageContaining("a command has at most");
  }

  @Test
  void everyEntryLetsLogTimeAdvance() {
    apply(0, ListStateMachine.proposal("", "due:50"));

    host.apply(new LogEntry(2, ++index, 50, LogEntry.Kind.NO_OP, Bytes.EMPTY));

    assertThat(stateMachine.view()).containsExactly("due:50", "rang:50");
  }

  @Test
  void anEmptyCommandOnlyLetsTimeAdvance() {
    apply(0, ListStateMachine.proposal("", "due:50"));

    host.apply(new LogEntry(1, ++index, 60, LogEntry.Kind.COMMAND, EnvelopeCodec.TIME_ADVANCE));

    assertThat(stateMachine.view()).containsExactly("due:50", "rang:50");
  }

  @Test
  void theClusterVersionIsRaisedAtOneEntryAndNeverLowered() {
    apply(0, ListStateMachine.proposal("", "before"));
    raise(ClusterVersion.V2);
    apply(0, ListStateMachine.proposal("", "after"));
    raise(ClusterVersion.V1);
    raise(ClusterVersion.V2);

    assertThat(stateMachine.calls).containsExactly("2 after [before]");
    assertThat(host.clusterVersion()).isEqualTo(2);
  }

  @Test
  void theClusterVersionIsInSnapshotsAndDigestsFromVersionTwoOn() {
    apply(5, ListStateMachine.proposal("", "a"));
    assertThat(SnapshotContent.readHeader(host.snapshot()).getClusterVersion())
        .as("unknown to releases that only support version 1")
        .isZero();
    assertThat(host.digest()).isEqualTo(stateMachine.digest());

    raise(ClusterVersion.V2);
    VersionedList copy = new VersionedList();
    StateMachineHost<List<String>> restored = new StateMachineHost<>(copy);
    restored.restore(host.snapshot());

    assertThat(restored.clusterVersion()).isEqualTo(2);
    assertThat(copy.calls).containsExactly("2 after [a]");
    assertThat(restored.digest()).isEqualTo(host.digest()).isNotEqualTo(stateMachine.digest());
  }

  @Test
  void aLaterClusterVersionThanThisProgramKnowsStopsIt() {
    assertThatThrownBy(() -> raise(ClusterVersion.NEWEST + 1))
        .isInstanceOf(UnknownFieldCheck.NewerVersionException.class)
        .hasMessageContaining(
            "the group has cluster version %d, this program supports up to %d",
            ClusterVersion.NEWEST + 1, ClusterVersion.NEWEST)
        .hasMessageContaining("Upgrade this node");
  }

  @Test
  void aGapInTheLogIsAnInvariantBroken() {
    assertThatThrownBy(() -> host.apply(new LogEntry(1, 2, 0, LogEntry.Kind.NO_OP, Bytes.EMPTY)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("entry 2 cannot follow applied index 0");
  }

  private void raise(int version) {
    host.apply(
        new LogEntry(1, ++index, 0, LogEntry.Kind.COMMAND, EnvelopeCodec.encodeVersion(version)));
  }

  private static final class VersionedList extends ListStateMachine {
    private final List<String> calls = new ArrayList<>();

    @Override
    public void clusterVersion(int version) {
      calls.add(version + " after " + view());
    }
  }

  private ProposalOutcome apply(long timeMs, Proposal proposal) {
    return host.apply(
        new LogEntry(1, ++index, timeMs, LogEntry.Kind.COMMAND, EnvelopeCodec.encode(proposal)));
  }
}
