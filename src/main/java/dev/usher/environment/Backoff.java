package dev.usher.environment;

import java.time.Duration;

/**
 * Exponential backoff: pauses that double from {@code first} up to {@code max}. The caller waits in
 * its own way, with an actor's timer, a sleeping thread or a simulated clock.
 */
public record Backoff(Duration first, Duration max) {
  /** Enough to grow from a millisecond to three weeks, without overflow. */
  private static final int MAX_DOUBLINGS = 31;

  /** The pause after this number of consecutive failures; zero if there were none. */
  public Duration after(int failures) {
    return failures <= 0
        ? Duration.ZERO
        : limit(first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS)));
  }

  /** The pause that follows the given one; {@code first} follows zero. */
  public Duration next(Duration pause) {
    return limit(pause.isZero() ? first : pause.multipliedBy(2));
  }

  /** The pause, or {@code max} if that is shorter. */
  public Duration limit(Duration pause) {
    return pause.compareTo(max) < 0 ? pause : max;
  }
}
