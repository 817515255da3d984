package dev.usher.grpc.limit;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.function.LongSupplier;

/**
 * Tells a crowd by the addresses that have called. It notices one that opens no streams, such as
 * the people who enter a waiting room. Thread-safe.
 */
public final class RecentCallers {
  public static final int MANY = 100;

  static final Duration RECENT = Duration.ofMinutes(1);

  private final LongSupplier nanoTime;

  /** When each of the latest addresses last called, the earliest first. */
  private final LinkedHashMap<String, Long> calledNanos = new LinkedHashMap<>();

  RecentCallers(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  synchronized void add(String network) {
    calledNanos.putLast(network, nanoTime.getAsLong());
    if (calledNanos.size() > MANY) {
      calledNanos.pollFirstEntry();
    }
  }

  public synchronized boolean areMany() {
    return calledNanos.size() == MANY
        && nanoTime.getAsLong() - calledNanos.firstEntry().getValue() < RECENT.toNanos();
  }
}
