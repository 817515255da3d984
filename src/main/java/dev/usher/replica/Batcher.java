package dev.usher.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Combines concurrent requests into one log entry or one read. A request is sent at once if no
 * batch is in flight; otherwise it waits for the next batch. Safe for any thread.
 *
 * @param <T> a request
 * @param <R> its result
 */
public final class Batcher<T, R> {
  /** More waiting requests are refused. */
  private static final int MAX_QUEUED = 50_000;

  private record Pending<T, R>(T request, CompletableFuture<R> result) {}

  private final int maxBatch;
  private final Function<List<T>, CompletionStage<List<R>>> send;
  private final Queue<Pending<T, R>> queue = new ArrayDeque<>();
  private boolean inFlight;

  /**
   * @param maxBatch requests in one batch
   * @param send must return one result for each request, in their order
   */
  public Batcher(int maxBatch, Function<List<T>, CompletionStage<List<R>>> send) {
    this.maxBatch = maxBatch;
    this.send = send;
  }

  /**
   * @return fails as {@code send} does, or with {@link RejectedExecutionException} if too many
   *     requests wait
   */
  public CompletionStage<R> submit(T request) {
    var pending = new Pending<>(request, new CompletableFuture<R>());
    synchronized (this) {
      if (queue.size() >= MAX_QUEUED) {
        return CompletableFuture.failedFuture(
            new RejectedExecutionException(MAX_QUEUED + " requests are waiting"));
      }
      queue.add(pending);
    }
    sendNext();
    return pending.result();
  }

  private void sendNext() {
    List<Pending<T, R>> batch = new ArrayList<>();
    synchronized (this) {
      if (inFlight || queue.isEmpty()) {
        return;
      }
      inFlight = true;
      while (batch.size() < maxBatch && !queue.isEmpty()) {
        batch.add(queue.remove());
      }
    }
    CompletionStage<List<R>> sent;
    try {
      sent = send.apply(batch.stream().map(Pending::request).toList());
    } catch (RuntimeException e) {
      sent = CompletableFuture.failedFuture(e);
    }
    sent.whenComplete((results, failure) -> complete(batch, results, failure));
  }

  private void complete(
      List<Pending<T, R>> batch, @Nullable List<R> results, @Nullable Throwable failure) {
    synchronized (this) {
      inFlight = false;
    }
    sendNext();
    for (int i = 0; i < batch.size(); i++) {
      if (results != null) {
        batch.get(i).result().complete(results.get(i));
      } else if (failure != null) {
        batch.get(i).result().completeExceptionally(failure);
      }
    }
  }
}
