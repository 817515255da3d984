package dev.usher.tools.statebench;

import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.GroupUnavailableException;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A replica without Raft. It runs one query or proposal at a time on the caller's thread, and
 * measures the longest query. It leads nothing, so a node does no background work for it.
 */
final class DirectReplica<V> implements Replica<V> {
  private final GroupId group;
  private final V view;
  private final @Nullable Function<Proposal, ProposalOutcome> log;
  private long longestQueryNanos;

  /** Makes a replica that can only be read. */
  DirectReplica(String group, V view) {
    this(group, view, null);
  }

  DirectReplica(String group, V view, @Nullable Function<Proposal, ProposalOutcome> log) {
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
    return log == null
        ? CompletableFuture.failedStage(new GroupUnavailableException(group))
        : CompletableFuture.completedStage(log.apply(proposal));
  }

  @Override
  public <R> CompletionStage<R> read(Function<V, R> query, Duration timeout) {
    return readStale(query);
  }

  @Override
  public synchronized <R> CompletionStage<R> readStale(Function<V, R> query) {
    long startNanos = System.nanoTime();
    var result = query.apply(view);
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
