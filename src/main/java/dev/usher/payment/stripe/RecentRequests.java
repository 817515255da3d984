package dev.usher.payment.stripe;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Counts the last five minutes' requests to the provider, and tells whether too many have failed.
 * Statuses and share are those of the alert rules. Times are monotonic. Thread-safe.
 */
public final class RecentRequests {
  public static final Pattern FAILED = Pattern.compile("none|401|429|5..");
  public static final double MAX_FAILED_SHARE = 0.05;

  private static final int MINUTES = 5;

  private static final class Counts {
    long all;
    long failed;
  }

  private final NavigableMap<Long, Counts> byMinute = new TreeMap<>();
  private String lastFailure = "";

  /**
   * @param status the HTTP status, or {@code none} without a response
   */
  synchronized void add(String status, long nowMs) {
    var counts = byMinute.computeIfAbsent(advanceTo(nowMs), minute -> new Counts());
    counts.all++;
    if (FAILED.matcher(status).matches()) {
      counts.failed++;
      lastFailure = status;
    }
  }

  /**
   * The status of the last failure while too many requests fail; else empty. Failures within one
   * minute do not count, since a single one is a large share in a quiet house.
   */
  synchronized String problem(long nowMs) {
    advanceTo(nowMs);
    long all = byMinute.values().stream().mapToLong(counts -> counts.all).sum();
    long failed = byMinute.values().stream().mapToLong(counts -> counts.failed).sum();
    boolean lasts = byMinute.values().stream().filter(counts -> counts.failed > 0).count() > 1;
    return lasts && failed > all * MAX_FAILED_SHARE ? lastFailure : "";
  }

  /** Forgets the old minutes, and returns the current one. */
  private long advanceTo(long nowMs) {
    long minute = TimeUnit.MILLISECONDS.toMinutes(nowMs);
    byMinute.headMap(minute - MINUTES, true).clear();
    return minute;
  }
}
