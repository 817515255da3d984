package dev.usher.mail.outbox;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Holds the outbox back while buyers wait in line, since its PDFs would take their processor. */
final class RushPause {

  /** From the first time that it waited. It then goes on until it has caught up. */
  static final Duration MAX_PAUSE = Duration.ofMinutes(2);

  private final BooleanSupplier isRush;
  private final LongSupplier nanoTime;
  private OptionalLong sinceNanos = OptionalLong.empty();

  RushPause(BooleanSupplier isRush, LongSupplier nanoTime) {
    this.isRush = isRush;
    this.nanoTime = nanoTime;
  }

  /**
   * @param turn false if there was nothing to do
   * @return whether the turn was taken, and did something
   */
  boolean unlessPaused(BooleanSupplier turn) {
    if (isRush.getAsBoolean()) {
      long now = nanoTime.getAsLong();
      sinceNanos = OptionalLong.of(sinceNanos.orElse(now));
      if (now - sinceNanos.getAsLong() < MAX_PAUSE.toNanos()) {
        return false;
      }
    }
    boolean hasWorked = turn.getAsBoolean();
    if (!hasWorked) {
      sinceNanos = OptionalLong.empty();
    }
    return hasWorked;
  }
}
