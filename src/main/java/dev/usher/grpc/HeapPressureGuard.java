package dev.usher.grpc;

import dev.usher.grpc.policy.MethodPolicy;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Refuses calls that add to the replicated state when it fills most of the heap. All replicas have
 * the same state, so without this limit all nodes would run out of memory at about the same time.
 * Redemptions, cancellations and settlements continue.
 *
 * <p>A high figure may be garbage, so calls are refused only after a collection has confirmed it.
 * Refused calls add no entries and allocate little, so nothing would be compacted or collected by
 * itself. While the heap is full, the guard therefore has the node release memory and collects
 * again, once in each interval. Thread-safe.
 */
public final class HeapPressureGuard {
  /** The rest is for requests, snapshots and the collector. */
  private static final int MAX_PERCENT = 75;

  private static final Duration CONCURRENT_INTERVAL = Duration.ofSeconds(30);

  /** For a JVM whose explicit collections stop it, which can cost a leader its term. */
  private static final Duration PAUSING_INTERVAL = Duration.ofMinutes(10);

  /**
   * A full heap has at most a quarter for young objects, so this causes eight collections or more.
   */
  private static final int MAX_GARBAGE_HEAPS = 2;

  private static final int GARBAGE_ARRAY_BYTES = 64 << 10;

  /** Keeps the compiler from removing the allocation of garbage. */
  private static final AtomicReference<byte[]> GARBAGE = new AtomicReference<>();

  private static final List<MemoryPoolMXBean> OLD_GENERATION =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && isOldGeneration(pool.getName()))
          .toList();

  private final LongSupplier usedBytes;
  private final long maxHeapBytes;
  private final Supplier<CompletionStage<?>> collect;
  private final Duration interval;
  private final LongSupplier nanoTime;
  private Supplier<CompletionStage<?>> release = () -> CompletableFuture.completedStage(true);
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
    boolean isConcurrent =
        ManagementFactory.getRuntimeMXBean()
            .getInputArguments()
            .contains("-XX:+ExplicitGCInvokesConcurrent");
    return new HeapPressureGuard(
        HeapPressureGuard::oldGenerationBytes,
        Runtime.getRuntime().maxMemory(),
        () ->
            CompletableFuture.runAsync(
                isConcurrent ? HeapPressureGuard::collectAndCompact : System::gc,
                Thread.ofPlatform().daemon().name("heap-check")::start),
        isConcurrent ? CONCURRENT_INTERVAL : PAUSING_INTERVAL,
        System::nanoTime);
  }

  /**
   * A concurrent cycle of G1 frees only regions without live objects. The others are compacted by
   * the young collections that follow, and only allocation starts those. A full collection would
   * compact them too, but stops the node.
   */
  private static void collectAndCompact() {
    System.gc();
    long maxHeapBytes = Runtime.getRuntime().maxMemory();
    for (long left = MAX_GARBAGE_HEAPS * maxHeapBytes;
        left > 0 && isAboveLimit(oldGenerationBytes(), maxHeapBytes);
        left -= GARBAGE_ARRAY_BYTES) {
      GARBAGE.set(new byte[GARBAGE_ARRAY_BYTES]);
    }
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

  /**
   * @param newRelease frees what the node can do without, and must not block
   */
  synchronized void setRelease(Supplier<CompletionStage<?>> newRelease) {
    release = newRelease;
  }

  /** Whether a collection has confirmed a full heap. Starts the next one if it is due. */
  synchronized boolean isFull() {
    if (!looksFull()) {
      isConfirmed = false;
    } else if (nanoTime.getAsLong() - nextCollectionNanos >= 0) {
      nextCollectionNanos = nanoTime.getAsLong() + interval.toNanos();
      if (isConfirmed) {
        releaseAndCollect();
      } else {
        collect.get().thenRun(this::collected);
      }
    }
    return isConfirmed;
  }

  private void releaseAndCollect() {
    release.get().thenCompose(released -> collect.get()).thenRun(this::collected);
  }

  private synchronized void collected() {
    boolean wasConfirmed = isConfirmed;
    isConfirmed = looksFull();
    if (isConfirmed && !wasConfirmed) {
      releaseAndCollect();
    }
  }

  private boolean looksFull() {
    return isAboveLimit(usedBytes.getAsLong(), maxHeapBytes);
  }

  private static boolean isAboveLimit(long usedBytes, long maxHeapBytes) {
    return usedBytes > maxHeapBytes / 100 * MAX_PERCENT;
  }
}
