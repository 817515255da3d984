package dev.usher.cli.local;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * When to give up on a process that starts. The time begins anew with each reason that it has not
 * given before, because a node names its position while it replays a log of any length.
 */
final class StartDeadline {
  private final Duration timeout;
  private final Set<String> reasons = new HashSet<>();
  private long endNanos;

  StartDeadline(Duration timeout) {
    this.timeout = timeout;
  }

  boolean hasPassed(String notReadyReason, long nowNanos) {
    if (reasons.add(notReadyReason)) {
      endNanos = nowNanos + timeout.toNanos();
    }
    return nowNanos - endNanos >= 0;
  }
}
