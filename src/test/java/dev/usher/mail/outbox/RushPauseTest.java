package dev.usher.mail.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RushPauseTest {

  private boolean isRush = true;
  private long nanos;
  private final RushPause pause = new RushPause(() -> isRush, () -> nanos);

  @Test
  void mailWaitsForTheEndOfARush() {
    assertThat(sends()).isFalse();
    isRush = false;
    assertThat(sends()).isTrue();
  }

  @Test
  void aBacklogWaitsOnlyOnceHoweverOftenTheRushReturns() {
    assertThat(sends()).isFalse();
    nanos += RushPause.MAX_PAUSE.toNanos() - 1;
    isRush = false;
    assertThat(sends()).isTrue();
    isRush = true;
    assertThat(sends()).isFalse();

    nanos++;
    assertThat(sends()).isTrue();
    assertThat(sends()).isTrue();

    pause.unlessPaused(() -> false);
    assertThat(sends()).isFalse();
  }

  private boolean sends() {
    return pause.unlessPaused(() -> true);
  }
}
