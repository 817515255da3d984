package dev.usher.booking.recovery;

import dev.usher.environment.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * A kind of work that a crash or a failure can leave unfinished. Two nodes may do the same work at
 * the same time, so it must be idempotent. Safe for any thread.
 *
 * @param <T> an unfinished item
 */
public interface RecoveryTask<T> {
  /**
   * When the items of a task are tried.
   *
   * @param interval between two searches for unfinished items
   * @param grace how long a new item is left alone, because it may complete by itself
   * @param backoff after failures
   * @param maxInFlight items that are tried concurrently
   */
  record Timing(Duration interval, Duration grace, Backoff backoff, int maxInFlight) {}

  Timing timing();

  /** How long a new item is left alone; see {@link Timing}. */
  default Duration grace(T item) {
    return timing().grace();
  }

  /**
   * The unfinished items that this node has to complete; none if another node is responsible.
   *
   * @param waiting keys of items to leave out: they are in progress, or not due yet
   */
  CompletionStage<List<T>> find(Set<String> waiting);

  String key(T item);

  /** Returns false if the item has to be tried again. */
  CompletionStage<Boolean> complete(T item);
}
