package dev.usher.replica.statemachine;

import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Passes every call on to another replica. A test overrides those that it disturbs. */
public interface ForwardingReplica<V> extends Replica<V> {
  Replica<V> origin();

  @Override
  default GroupId group() {
    return origin().group();
  }

  @Override
  default CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
    return origin().propose(proposal, timeout);
  }

  @Override
  default <R> CompletionStage<R> read(Function<V, R> query, Duration timeout) {
    return origin().read(query, timeout);
  }

  @Override
  default <R> CompletionStage<R> readStale(Function<V, R> query) {
    return origin().readStale(query);
  }

  @Override
  default int clusterVersion() {
    return origin().clusterVersion();
  }

  @Override
  default boolean isLeader() {
    return origin().isLeader();
  }

  @Override
  default Optional<NodeId> leader() {
    return origin().leader();
  }
}
