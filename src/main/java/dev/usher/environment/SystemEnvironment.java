package dev.usher.environment;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The JDK's timers, threads and random numbers. */
record SystemEnvironment(InstantSource clock) implements Environment {
  private static final SecureRandom RANDOM = new SecureRandom();

  @Override
  public Instant instant() {
    return clock.instant();
  }

  @Override
  public long millis() {
    return clock.millis();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public SecureRandom random() {
    return RANDOM;
  }

  @Override
  public CompletableFuture<Void> timer(Duration delay) {
    return new CompletableFuture<Void>()
        .completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public Executor virtualThreads() {
    return Thread::startVirtualThread;
  }

  @Override
  public ExecutorService pool(String name, int maxRunning, int maxWaiting) {
    var count = new AtomicInteger();
    var threads =
        new ThreadPoolExecutor(
            maxRunning,
            maxRunning,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(maxWaiting),
            work -> new Waiting.PoolThread(work, "usher-" + name + "-" + count.incrementAndGet()));
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }
}
