package dev.usher.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

  @Test
  void pausesDoubleUpToTheMaximum() {
    assertThat(Stream.iterate(Duration.ZERO, backoff::next).limit(6).map(Duration::toSeconds))
        .containsExactly(0L, 1L, 2L, 4L, 5L, 5L);
  }

  @Test
  void noNumberOfFailuresOverflowsThePause() {
    assertThat(
            Stream.of(0, 1, 3, 64, 65, Integer.MAX_VALUE)
                .map(backoff::after)
                .map(Duration::toSeconds))
        .containsExactly(0L, 1L, 4L, 5L, 5L, 5L);
  }
}
