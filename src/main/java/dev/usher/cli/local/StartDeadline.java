package dev.usher.cli.local;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * When to give up on a process that starts. The time begins anew with each reason that it has not
 * given before, because a node names its position while it replays a log of any length. It also
 * begins anew when the processes write to their log files, because a busy node may not answer at
 * all.
 */
final class StartDeadline {
  /**
   * A stuck node may repeat a warning for ever, so log lines alone give only this many timeouts.
   */
  static final int MAX_TIMEOUTS_PER_REASON = 10;

  private final long timeoutNanos;
  private final Set<String> reasons = new HashSet<>();
  private long lastLogBytes;
  private long newReasonNanos;
  private long progressNanos;

  StartDeadline(Duration timeout) {
    this.timeoutNanos = timeout.toNanos();
  }

  /**
   * @param logBytes size of the log files of all processes that start together
   */
  boolean hasPassed(String notReadyReason, long logBytes, long nowNanos) {
    boolean isNew = reasons.add(notReadyReason);
    if (isNew) {
      newReasonNanos = nowNanos;
    }
    if (isNew || logBytes != lastLogBytes) {
      progressNanos = nowNanos;
      lastLogBytes = logBytes;
    }
    return nowNanos - progressNanos >= timeoutNanos
        || nowNanos - newReasonNanos >= MAX_TIMEOUTS_PER_REASON * timeoutNanos;
  }
}
