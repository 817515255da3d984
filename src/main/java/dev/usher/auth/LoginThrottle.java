package dev.usher.auth;

import dev.usher.environment.Backoff;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Throttles repeated failed logins. The first attempts are not delayed; then the delay doubles with
 * each attempt, up to a maximum. A success clears the record.
 *
 * <p>Attempts are counted when they begin, so that concurrent attempts are throttled as well.
 * Counts are per node and are lost on restart. Safe for any thread.
 */
final class LoginThrottle {
  static final Duration FIRST_DELAY = Duration.ofSeconds(1);

  /** After this time without an attempt the record is forgotten. */
  static final Duration MEMORY = Duration.ofHours(1);

  /** Above this limit, the record with the oldest last attempt is evicted. */
  static final int MAX_RECORDS = 100_000;

  private record Attempts(int count, long lastMs) {}

  private final int freeAttempts;
  private final Duration maxDelay;
  private final InstantSource clock;
  private final Map<String, Attempts> byKey =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Attempts> eldest) {
          return size() > MAX_RECORDS;
        }
      };

  LoginThrottle(int freeAttempts, Duration maxDelay, InstantSource clock) {
    this.freeAttempts = freeAttempts;
    this.maxDelay = maxDelay;
    this.clock = clock;
  }

  /** Counts an attempt, or returns how long it must wait. Zero means that it may proceed. */
  synchronized Duration begin(String key) {
    long nowMs = clock.millis();
    var before = byKey.get(key);
    if (before == null || nowMs - before.lastMs() >= MEMORY.toMillis()) {
      before = new Attempts(0, 0);
    }
    var delay = delayAfter(before.count());
    // The clock may have been set back.
    long waitedMs = Math.max(0, nowMs - before.lastMs());
    if (waitedMs < delay.toMillis()) {
      return delay.minusMillis(waitedMs);
    }
    put(key, new Attempts(before.count() + 1, nowMs));
    return Duration.ZERO;
  }

  private Duration delayAfter(int attempts) {
    return new Backoff(FIRST_DELAY, maxDelay).after(attempts - freeAttempts + 1);
  }

  synchronized void succeeded(String key) {
    byKey.remove(key);
  }

  /** The attempt ended without a check, for example because the node is overloaded. */
  synchronized void notChecked(String key) {
    var attempts = byKey.get(key);
    if (attempts != null) {
      put(key, new Attempts(attempts.count() - 1, attempts.lastMs()));
    }
  }

  private void put(String key, Attempts attempts) {
    // Removed first, because the map is in the order of insertion.
    byKey.remove(key);
    byKey.put(key, attempts);
  }
}
