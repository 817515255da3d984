package dev.usher.grpc.limit;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Gives each caller one turn at a time, in request order. A rate limit allows bursts, and a burst
 * of expensive calls would occupy all threads for seconds. Callers without a turn are forgotten.
 * Thread-safe.
 */
final class PerCallerSerialQueue {
  /** Limit of waiting turns, for all callers together. */
  static final int MAX_WAITING = 1_024;

  private final int maxTurns;
  private int waiting;

  /** By caller. The first turn of each is in progress. */
  private final Map<String, Queue<CompletableFuture<Boolean>>> turns = new HashMap<>();

  /**
   * @param maxTurns of one caller, the current one included
   */
  PerCallerSerialQueue(int maxTurns) {
    this.maxTurns = maxTurns;
  }

  /** Completes when the turn begins; it lasts until {@link #end}. Empty if too many are waiting. */
  synchronized Optional<CompletionStage<?>> request(String caller) {
    var queue = turns.computeIfAbsent(caller, first -> new ArrayDeque<>());
    if (queue.size() >= maxTurns || (!queue.isEmpty() && waiting == MAX_WAITING)) {
      return Optional.empty();
    }
    var turn = new CompletableFuture<Boolean>();
    if (queue.isEmpty()) {
      turn.complete(true);
    } else {
      waiting++;
    }
    queue.add(turn);
    return Optional.of(turn);
  }

  void end(String caller) {
    var next = advance(caller);
    if (next != null) {
      next.complete(true);
    }
  }

  private synchronized @Nullable CompletableFuture<Boolean> advance(String caller) {
    var queue = Objects.requireNonNull(turns.get(caller), "no turn has begun");
    var unusedEnded = queue.remove();
    if (queue.isEmpty()) {
      turns.remove(caller);
    } else {
      waiting--;
    }
    return queue.peek();
  }
}
