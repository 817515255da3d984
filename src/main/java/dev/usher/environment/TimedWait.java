package dev.usher.environment;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits by the real clock, for a thread that starts, stops or measures a node. A method of the API
 * uses {@link Waiting} instead.
 */
public final class TimedWait {
  private TimedWait() {}

  /**
   * Blocks until the stage completes; not for actor threads.
   *
   * @throws IllegalStateException with {@code what} when it fails or takes too long
   */
  public static <T> T await(CompletionStage<T> stage, Duration timeout, String what) {
    try {
      return stage.toCompletableFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException(what + ": " + reason(e), e);
    } catch (TimeoutException e) {
      throw new IllegalStateException(
          "timed out after " + timeout.toMillis() + " ms waiting for " + what, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + what, e);
    }
  }

  private static String reason(Throwable failure) {
    var root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return String.valueOf(root.getMessage());
  }
}
