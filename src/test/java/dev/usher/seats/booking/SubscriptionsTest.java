package dev.usher.seats.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.SeatLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
  @Test
  void centsGoToTheLargestRemaindersAndThenToTheEarlierDate() {
    assertThat(Subscriptions.split(8900, List.of(3350L, 4650L, 2800L)))
        .containsExactly(2761L, 3832L, 2307L);
    assertThat(Subscriptions.split(101, List.of(0L, 0L, 0L))).containsExactly(34L, 34L, 33L);
    assertThat(
            Subscriptions.split(
                SeatLimits.MAX_PRICE_MINOR, List.of(0L, SeatLimits.MAX_PRICE_MINOR)))
        .containsExactly(0L, SeatLimits.MAX_PRICE_MINOR);
  }
}
