package dev.usher.retry;

import java.time.Duration;

/**
 * Exponential backoff: pauses that double from {@code first} up to {@code max}. The caller waits in
 * its own way, with an actor's timer, a sleeping thread or a simulated clock.
 */
public record Backoff(Duration first, Duration max) {
  /** Reaches three weeks from a millisecond, and cannot overflow. */
  private static final int MAX_DOUBLINGS = 31;

  /** The pause after this number of failures in a row; zero without any. */
  public Duration after(int failures) {
    return failures <= 0
        ? Duration.ZERO
        : limit(first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS)));
  }

  /** The pause that follows this one; the first follows zero. */
  public Duration next(Duration pause) {
    return limit(pause.isZero() ? first : pause.multipliedBy(2));
  }

  /** The pause, or {@code max} if that is shorter. */
  public Duration limit(Duration pause) {
    return pause.compareTo(max) < 0 ? pause : max;
  }
}
