package dev.usher.replica.engine;

import dev.usher.raft.Bytes;
import dev.usher.raft.LogEntry;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.StateMachineHost;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;

/** The actor of a group without Raft: the test commits the entries. */
public final class StateMachineActorFixture<V> {
  private final GroupSpec<V> spec;
  private final BehaviorTestKit<StateMachineActor.Command> actor;
  private long index;

  public StateMachineActorFixture(GroupSpec<V> spec) {
    this.spec = spec;
    this.actor =
        BehaviorTestKit.create(
            StateMachineActor.create(
                spec,
                new StateMachineHost<>(spec.stateMachine().get()),
                new AtomicReference<>(
                    new StateMachineActor.AppliedProgress(0, 1, OptionalLong.empty())),
                16));
  }

  /** Applies a command as the next entry. */
  public void apply(Bytes command, Consumer<ProposalOutcome> reply) {
    var payload = EnvelopeCodec.encode(new Proposal("", Bytes.EMPTY, command));
    var entry = new LogEntry(1, ++index, 0, LogEntry.Kind.COMMAND, payload);
    actor.run(
        new StateMachineActor.Apply(List.of(entry), outcomes -> reply.accept(outcomes.getFirst())));
  }

  /** Reads the state as soon as the next {@code entries} are applied. */
  public <R> CompletableFuture<R> readAfter(int entries, Function<V, R> query) {
    var call = new ReplicaCall.ReadCall<>(spec.id(), query, Runnable::run, Long.MAX_VALUE);
    actor.run(new StateMachineActor.Read(index + entries, call));
    return call.result();
  }
}
