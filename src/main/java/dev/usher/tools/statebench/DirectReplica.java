package dev.usher.tools.statebench;

import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A replica without Raft. It runs one query or proposal at a time on the caller's thread, and
 * measures the longest one. It leads nothing, so a node does no background work for it.
 */
final class DirectReplica<V> implements Replica<V> {
  private final GroupId group;
  private final V view;
  private final Function<Proposal, ProposalOutcome> log;
  private long longestQueryNanos;

  DirectReplica(String group, V view, Function<Proposal, ProposalOutcome> log) {
    this.log = log;
    this.group = new GroupId(group);
    this.view = view;
  }

  /**
   * Returns the longest time since the last call for which a state machine could have applied no
   * entry.
   */
  synchronized Duration resetLongestQuery() {
    var longest = Duration.ofNanos(longestQueryNanos);
    longestQueryNanos = 0;
    return longest;
  }

  @Override
  public GroupId group() {
    return group;
  }

  @Override
  public synchronized CompletionStage<ProposalOutcome> propose(
      Proposal proposal, Duration timeout) {
    return timed(() -> log.apply(proposal));
  }

  @Override
  public <R> CompletionStage<R> read(Function<V, R> query, Duration timeout) {
    return readStale(query);
  }

  @Override
  public synchronized <R> CompletionStage<R> readStale(Function<V, R> query) {
    return timed(() -> query.apply(view));
  }

  private <R> CompletionStage<R> timed(Supplier<R> work) {
    long startNanos = System.nanoTime();
    var result = work.get();
    longestQueryNanos = Math.max(longestQueryNanos, System.nanoTime() - startNanos);
    return CompletableFuture.completedStage(result);
  }

  @Override
  public int clusterVersion() {
    return ClusterVersion.NEWEST;
  }

  @Override
  public boolean isLeader() {
    return false;
  }

  @Override
  public Optional<NodeId> leader() {
    return Optional.empty();
  }
}
