package dev.usher.replica.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.replica.GroupUnavailableException;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.ListStateMachine;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.replica.statemachine.StateMachineHost;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

class StateMachineActorTest {
  private static final GroupId GROUP = new GroupId("system");

  private final List<List<ProposalOutcome>> answers = new ArrayList<>();
  private final AtomicReference<StateMachineActor.AppliedProgress> progress =
      new AtomicReference<>(new StateMachineActor.AppliedProgress(0, 1, OptionalLong.empty()));

  @Test
  void entriesAreAppliedAndAnsweredInOrder() {
    BehaviorTestKit<StateMachineActor.Command> actor = actor(new ListStateMachine());

    actor.run(apply(1, "a", "due:50"));

    assertThat(answers)
        .containsExactly(
            List.of(
                new ProposalOutcome.Done(1, ListStateMachine.command("#1")),
                new ProposalOutcome.Done(2, ListStateMachine.command("#2"))));
  }

  @Test
  void itsProgressIsKnownBeforeTheAnswers() {
    BehaviorTestKit<StateMachineActor.Command> actor = actor(new ListStateMachine());
    List<StateMachineActor.AppliedProgress> seen = new ArrayList<>();
    List<LogEntry> entries = entries(1, "a", "due:50");

    actor.run(new StateMachineActor.Apply(entries, answer -> seen.add(progress.get())));

    assertThat(seen)
        .containsExactly(new StateMachineActor.AppliedProgress(2, 1, OptionalLong.of(50)));
  }

  @Test
  void aReadWaitsForItsIndexAndSeesExactlyThat() {
    BehaviorTestKit<StateMachineActor.Command> actor = actor(new ListStateMachine());
    ReplicaCall.ReadCall<List<String>, List<String>> late = read();
    ReplicaCall.ReadCall<List<String>, List<String>> early = read();
    actor.run(new StateMachineActor.Read(2, late));
    actor.run(new StateMachineActor.Read(1, early));
    assertThat(early.isDone()).isFalse();

    actor.run(apply(1, "a", "b", "c"));

    assertThat(early.result().join()).containsExactly("a");
    assertThat(late.result().join()).containsExactly("a", "b");
  }

  @Test
  void aNewVersionIsKnownBeforeAReadOfTheSameBatchEnds() {
    var actor = actor(new ListStateMachine());
    var read = read();
    var seen = read.result().thenApply(state -> progress.get().clusterVersion());
    var raise = new LogEntry(1, 1, 0, LogEntry.Kind.COMMAND, EnvelopeCodec.encodeVersion(2));

    actor.run(new StateMachineActor.Read(1, read));
    actor.run(new StateMachineActor.Apply(List.of(raise), answers::add));

    assertThat(seen).isCompletedWithValue(2);
  }

  @Test
  void aReadOfTheCurrentStateRunsAtOnce() {
    BehaviorTestKit<StateMachineActor.Command> actor = actor(new ListStateMachine());
    ReplicaCall.ReadCall<List<String>, List<String>> read = read();

    actor.run(new StateMachineActor.Read(0, read));

    assertThat(read.result().join()).isEmpty();
  }

  @Test
  void oneReadTooManyIsRefused() {
    BehaviorTestKit<StateMachineActor.Command> actor = actor(new ListStateMachine());
    ReplicaCall.ReadCall<List<String>, List<String>> third = read();
    actor.run(new StateMachineActor.Read(1, read()));
    actor.run(new StateMachineActor.Read(1, read()));

    actor.run(new StateMachineActor.Read(1, third));

    Assertions.assertThatThrownBy(() -> third.result().join())
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(GroupUnavailableException.class);
  }

  @Test
  void readsThatNobodyWaitsForMakeRoom() {
    BehaviorTestKit<StateMachineActor.Command> actor = actor(new ListStateMachine());
    ReplicaCall.ReadCall<List<String>, List<String>> abandoned = read();
    ReplicaCall.ReadCall<List<String>, List<String>> third = read();
    actor.run(new StateMachineActor.Read(1, read()));
    actor.run(new StateMachineActor.Read(1, abandoned));
    abandoned.expire();

    actor.run(new StateMachineActor.Read(1, third));
    actor.run(apply(1, "a"));

    assertThat(third.result().join()).containsExactly("a");
  }

  @Test
  void aQueryThatThrowsFailsItsCallerOnly() {
    BehaviorTestKit<StateMachineActor.Command> actor = actor(new ListStateMachine());
    ReplicaCall.ReadCall<List<String>, String> bad =
        new ReplicaCall.ReadCall<>(GROUP, List::getFirst, Runnable::run, Long.MAX_VALUE);

    actor.run(new StateMachineActor.Read(0, bad));
    actor.run(apply(1, "a"));

    assertThat(bad.result()).isCompletedExceptionally();
    assertThat(answers.getLast()).hasSize(1);
  }

  @Test
  void aStateMachineThatThrowsFailsItsActorAndAnswersNobody() {
    BehaviorTestKit<StateMachineActor.Command> actor =
        actor(
            new ListStateMachine() {
              @Override
              public Bytes apply(long index, long timeMs, Bytes command) {
                throw new IllegalStateException("broken");
              }
            });

    Assertions.assertThatThrownBy(() -> actor.run(apply(1, "a")))
        .hasMessageContaining("applied index")
        .hasRootCauseMessage("broken");

    assertThat(answers).isEmpty();
  }

  private BehaviorTestKit<StateMachineActor.Command> actor(
      StateMachine<List<String>> stateMachine) {
    return BehaviorTestKit.create(
        StateMachineActor.create(
            new GroupSpec<>(GROUP, () -> stateMachine),
            new StateMachineHost<>(stateMachine),
            progress,
            2));
  }

  private StateMachineActor.Apply apply(long from, String... lines) {
    return new StateMachineActor.Apply(entries(from, lines), answers::add);
  }

  private static List<LogEntry> entries(long from, String... lines) {
    List<LogEntry> entries = new ArrayList<>();
    for (String line : lines) {
      entries.add(
          new LogEntry(
              1,
              from + entries.size(),
              0,
              LogEntry.Kind.COMMAND,
              EnvelopeCodec.encode(ListStateMachine.proposal("", line))));
    }
    return entries;
  }

  private static ReplicaCall.ReadCall<List<String>, List<String>> read() {
    return new ReplicaCall.ReadCall<>(GROUP, List::copyOf, Runnable::run, Long.MAX_VALUE);
  }
}
