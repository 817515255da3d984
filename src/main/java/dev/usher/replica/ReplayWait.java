package dev.usher.replica;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Waits until this node has the cluster version that a group had at the node's start. While it
 * replays its log it sees older ones, and would make commands without what they lack. Thread-safe.
 */
public final class ReplayWait {
  private final Replica<?> group;
  private volatile boolean hasRead;

  public ReplayWait(Replica<?> group) {
    this.group = group;
  }

  /** Fails like {@link Replica#read}. */
  public CompletionStage<Void> await(Duration timeout) {
    return hasRead || group.clusterVersion() == ClusterVersion.NEWEST
        ? CompletableFuture.completedStage(null)
        : group.read(view -> true, timeout).thenRun(() -> hasRead = true);
  }
}
