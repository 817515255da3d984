package dev.usher.payment.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentRequestsTest {
  private static final long MINUTE = 60_000;

  private final RecentRequests recent = new RecentRequests();

  @Test
  void failuresInTwoOfFiveMinutesAreAProblem() {
    recent.add("none", 0);
    recent.add("none", 1);
    assertThat(recent.problem(MINUTE)).isEmpty();

    recent.add("503", MINUTE);
    assertThat(recent.problem(4 * MINUTE)).isEqualTo("503");
    assertThat(recent.problem(5 * MINUTE)).isEmpty();
  }

  @Test
  void declinedCardsAndOneFailureInTwentyAreNoProblem() {
    IntStream.range(0, 38).forEach(i -> recent.add("402", 0));
    recent.add("429", 0);
    recent.add("429", MINUTE);

    assertThat(recent.problem(MINUTE)).isEmpty();
  }
}
