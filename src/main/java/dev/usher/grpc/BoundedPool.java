package dev.usher.grpc;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Threads for long work of calls, which must not occupy a dispatcher that the sale needs. Work is
 * never interrupted. Idle threads end, so a pool needs no closing.
 */
public final class BoundedPool {
  private final ThreadPoolExecutor threads;

  public BoundedPool(String name, int maxRunning, int maxWaiting) {
    threads =
        new ThreadPoolExecutor(
            maxRunning,
            maxRunning,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(maxWaiting),
            Thread.ofPlatform().name("usher-" + name + "-", 1).daemon().factory());
    threads.allowCoreThreadTimeOut(true);
  }

  /** Fails with OVERLOADED if too much work waits. */
  public <T> CompletionStage<T> run(Supplier<T> work) {
    try {
      return CompletableFuture.supplyAsync(work, threads);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedStage(ApiErrors.overloaded());
    }
  }
}
