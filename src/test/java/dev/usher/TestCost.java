package dev.usher;

import java.util.concurrent.atomic.AtomicLong;

/** What makes tests slow, in counts that a busy machine does not change; see {@link TestBudget}. */
@SuppressWarnings("ImmutableEnumChecker") // counts for the whole JVM
public enum TestCost {
  CLASSES,
  NODE_STARTS,
  BROWSER_WINDOWS,
  SEASONS;

  private final AtomicLong count = new AtomicLong();

  public void add() {
    count.incrementAndGet();
  }

  long count() {
    return count.get();
  }
}
