package dev.usher.grpc;

import dev.usher.grpc.policy.MethodPolicy;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.function.LongSupplier;

/**
 * Refuses calls that add to the replicated state when it fills most of the heap. All replicas have
 * the same state, so without this limit all nodes would run out of memory at about the same time.
 * Redemptions, cancellations and settlements continue.
 *
 * @param usedBytes of the old generation after its last collection
 */
record HeapPressureGuard(LongSupplier usedBytes, long maxHeapBytes) {
  /** The rest is for requests, snapshots and the collector. */
  private static final int MAX_PERCENT = 75;

  static HeapPressureGuard ofProcess() {
    var oldGeneration =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && isOldGeneration(pool.getName()))
            .toList();
    return new HeapPressureGuard(
        () -> oldGeneration.stream().mapToLong(HeapPressureGuard::usedAfterCollection).sum(),
        Runtime.getRuntime().maxMemory());
  }

  /** Works for all JDK collectors except Epsilon and Shenandoah, which have a single pool. */
  private static boolean isOldGeneration(String pool) {
    return pool.contains("Old Gen") || pool.contains("Tenured Gen");
  }

  private static long usedAfterCollection(MemoryPoolMXBean pool) {
    var usage = pool.getCollectionUsage();
    return usage == null ? 0 : usage.getUsed();
  }

  /**
   * @param path of the request: {@code /service/method}
   */
  boolean refuses(String path) {
    return MethodPolicy.declaredFor(path.substring(Math.min(1, path.length()))).getAddsState()
        && usedBytes.getAsLong() > maxHeapBytes / 100 * MAX_PERCENT;
  }
}
