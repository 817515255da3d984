package dev.usher.payment;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Limits the declined cards of an account, to prevent testing of stolen cards. Each node counts
 * separately, so an account's total limit grows with the number of nodes it uses. Safe for any
 * thread.
 */
public final class DeclineLimiter {
  static final int MAX_DECLINES = 10;

  /** How long declines are counted, measured from the first one. */
  static final Duration PERIOD = Duration.ofHours(1);

  /**
   * The most accounts that are tracked. Above this, the account whose period began first is
   * forgotten.
   */
  static final int MAX_ACCOUNTS = 100_000;

  private record Declines(int count, long sinceMs) {}

  private final LongSupplier monotonicMs;
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<String>> paidListeners = new CopyOnWriteArrayList<>();
  private final Map<String, Declines> byUser =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Declines> eldest) {
          return size() > MAX_ACCOUNTS;
        }
      };

  /**
   * @param monotonicMs milliseconds of a monotonic clock
   */
  public DeclineLimiter(LongSupplier monotonicMs) {
    this.monotonicMs = monotonicMs;
  }

  /** How long the account must wait before it may try another card; empty if it need not. */
  public synchronized Optional<Duration> waitingTime(String userId) {
    var declines = byUser.get(userId);
    return declines == null || declines.count() < MAX_DECLINES
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(declines.sinceMs() - monotonicMs.getAsLong()).plus(PERIOD))
            .filter(Duration::isPositive);
  }

  /** The listener gets the id of each order that is declined at this node. */
  public void onDecline(Consumer<String> listener) {
    listeners.add(listener);
  }

  /** The listener gets the id of each order that this node commits. */
  public void onPaid(Consumer<String> listener) {
    paidListeners.add(listener);
  }

  public void recordPaid(String orderId) {
    paidListeners.forEach(listener -> listener.accept(orderId));
  }

  /**
   * @param orderId of the booking, or of the request that saves the card
   */
  public void recordDecline(String userId, String orderId) {
    count(userId);
    listeners.forEach(listener -> listener.accept(orderId));
  }

  private synchronized void count(String userId) {
    long nowMs = monotonicMs.getAsLong();
    var before = byUser.get(userId);
    if (before != null && nowMs - before.sinceMs() < PERIOD.toMillis()) {
      byUser.put(userId, new Declines(before.count() + 1, before.sinceMs()));
    } else {
      // Removed first, because the map is in the order of insertion.
      byUser.remove(userId);
      byUser.put(userId, new Declines(1, nowMs));
    }
  }
}
