package dev.usher.replica;

import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A replicated state machine. Proposals and reads can be made on every node: they go to the group's
 * leader, and during an election they wait for the next one. Thread-safe.
 *
 * @param <V> the state machine's view
 */
public interface Replica<V> {
  GroupId group();

  /**
   * Proposes a command and waits until it is applied. Retries after a change of the leader if the
   * proposal {@linkplain Proposal#isRepeatable is repeatable}.
   *
   * @return never fails; see {@link ProposalOutcome.Unknown} for what a timeout means
   */
  CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout);

  /**
   * A linearizable read: sees every write that was acknowledged before this call, by any node.
   *
   * @param query runs at most once. It runs on the state machine's thread, so it must be short. It
   *     must not return or keep the view
   * @return fails with {@link GroupUnavailableException} when no leader answers in time
   */
  <R> CompletionStage<R> read(Function<V, R> query, Duration timeout);

  /**
   * Reads this node's state, which may lag behind the leader's. Needs no quorum.
   *
   * @return fails with {@link GroupUnavailableException} when too many of these reads wait
   */
  <R> CompletionStage<R> readStale(Function<V, R> query);

  /**
   * The group's version as far as this node has applied the log; see {@link ClusterVersion}. It is
   * never lowered, so a command of this version may be proposed from now on.
   */
  int clusterVersion();

  /** True if this node is the leader as far as it knows. A new leader may exist already. */
  boolean isLeader();

  /** The leader that this node knows of. */
  Optional<NodeId> leader();
}
