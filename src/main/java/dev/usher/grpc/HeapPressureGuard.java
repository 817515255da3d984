package dev.usher.grpc;

import dev.usher.grpc.policy.MethodPolicy;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Refuses calls that add to the replicated state when it fills most of the heap. All replicas have
 * the same state, so without this limit all nodes would run out of memory at about the same time.
 * Redemptions, cancellations and settlements continue.
 *
 * <p>A high figure may be garbage, so calls are refused only after a collection has confirmed it.
 * Thread-safe.
 */
public final class HeapPressureGuard {
  /** The rest is for requests, snapshots and the collector. */
  private static final int MAX_PERCENT = 75;

  private static final Duration CONCURRENT_INTERVAL = Duration.ofSeconds(30);

  /** For a JVM whose explicit collections stop it, which can cost a leader its term. */
  private static final Duration PAUSING_INTERVAL = Duration.ofMinutes(10);

  private static final List<MemoryPoolMXBean> OLD_GENERATION =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && isOldGeneration(pool.getName()))
          .toList();

  private final LongSupplier usedBytes;
  private final long maxHeapBytes;
  private final Supplier<CompletionStage<?>> collect;
  private final Duration interval;
  private final LongSupplier nanoTime;
  private long nextCollectionNanos;
  private boolean isConfirmed;

  /**
   * @param usedBytes of the old generation, with its garbage
   * @param collect starts a collection, and must not block
   * @param interval the least time between two collections
   */
  HeapPressureGuard(
      LongSupplier usedBytes,
      long maxHeapBytes,
      Supplier<CompletionStage<?>> collect,
      Duration interval,
      LongSupplier nanoTime) {
    this.usedBytes = usedBytes;
    this.maxHeapBytes = maxHeapBytes;
    this.collect = collect;
    this.interval = interval;
    this.nanoTime = nanoTime;
    this.nextCollectionNanos = nanoTime.getAsLong();
  }

  static HeapPressureGuard ofProcess() {
    return new HeapPressureGuard(
        HeapPressureGuard::oldGenerationBytes,
        Runtime.getRuntime().maxMemory(),
        () ->
            CompletableFuture.runAsync(
                System::gc, Thread.ofPlatform().daemon().name("heap-check")::start),
        ManagementFactory.getRuntimeMXBean()
                .getInputArguments()
                .contains("-XX:+ExplicitGCInvokesConcurrent")
            ? CONCURRENT_INTERVAL
            : PAUSING_INTERVAL,
        System::nanoTime);
  }

  /** How much of this process's heap was in use after the last collection. */
  public static int usedPercent() {
    return (int) (100 * oldGenerationBytes() / Runtime.getRuntime().maxMemory());
  }

  private static long oldGenerationBytes() {
    return OLD_GENERATION.stream().mapToLong(HeapPressureGuard::usedAfterCollection).sum();
  }

  /** Works for all JDK collectors except Epsilon and Shenandoah, which have a single pool. */
  private static boolean isOldGeneration(String pool) {
    return pool.contains("Old Gen") || pool.contains("Tenured Gen");
  }

  /** G1 frees regions in a concurrent cycle without updating the usage after collection. */
  private static long usedAfterCollection(MemoryPoolMXBean pool) {
    var usage = pool.getCollectionUsage();
    return usage == null ? 0 : Math.min(usage.getUsed(), pool.getUsage().getUsed());
  }

  /**
   * @param path of the request: {@code /service/method}
   */
  boolean refuses(String path) {
    return MethodPolicy.declaredFor(path.substring(Math.min(1, path.length()))).getAddsState()
        && isFull();
  }

  private synchronized boolean isFull() {
    if (!looksFull()) {
      isConfirmed = false;
    } else if (nanoTime.getAsLong() - nextCollectionNanos >= 0) {
      nextCollectionNanos = nanoTime.getAsLong() + interval.toNanos();
      collect.get().thenRun(this::collected);
    }
    return isConfirmed;
  }

  private synchronized void collected() {
    isConfirmed = looksFull();
  }

  private boolean looksFull() {
    return usedBytes.getAsLong() > maxHeapBytes / 100 * MAX_PERCENT;
  }
}
