package dev.usher.retry;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** For senders with threads of their own, which try again later if a step fails. */
public final class Blocking {
  private Blocking() {}

  /**
   * @throws java.util.concurrent.CompletionException if the stage fails or takes longer
   */
  public static <T> T await(CompletionStage<T> stage, Duration limit) {
    return stage
        .toCompletableFuture()
        .copy()
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
