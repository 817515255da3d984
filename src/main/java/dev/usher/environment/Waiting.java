package dev.usher.environment;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The one place where a method of the API waits, for Raft, an actor or the payment provider. */
public final class Waiting {
  private Waiting() {}

  /**
   * Returns the stage's result, or throws its failure: an unchecked one as it is, and a checked
   * one, such as a timeout, in a {@link CompletionException}. The stage must have its own timeout.
   *
   * @throws IllegalStateException unless the thread is virtual or from {@link Environment#pool},
   *     even if the stage is done. An actor, a query or an event loop must never wait.
   */
  public static <T> T await(CompletionStage<T> stage) {
    var thread = Thread.currentThread();
    if (!thread.isVirtual() && !(thread instanceof PoolThread)) {
      throw new IllegalStateException("the thread " + thread.getName() + " must not wait");
    }
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException wrapper) {
      throw wrapper.getCause() instanceof RuntimeException cause ? cause : wrapper;
    }
  }

  /** As {@link #await}, but any failure gives the fallback. */
  public static <T> T awaitOrElse(CompletionStage<T> stage, T fallback) {
    return await(stage.toCompletableFuture().exceptionally(failure -> fallback));
  }

  /** The results in the order of their stages. Throws a failure only once all have ended. */
  public static <T> List<T> awaitAll(List<? extends CompletionStage<T>> stages) {
    var futures = stages.stream().map(CompletionStage::toCompletableFuture).toList();
    await(CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new)));
    return futures.stream().map(CompletableFuture::join).toList();
  }

  /** A platform thread that may wait. */
  static final class PoolThread extends Thread {
    PoolThread(Runnable work, String name) {
      super(work, name);
      setDaemon(true);
    }
  }
}
