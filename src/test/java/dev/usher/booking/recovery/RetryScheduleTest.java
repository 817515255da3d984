package dev.usher.booking.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.environment.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryScheduleTest {
  private final RetrySchedule<String> schedule = schedule(2);

  private static RetrySchedule<String> schedule(int maxInFlight) {
    return new RetrySchedule<>(
        new RecoveryTask.Timing(
            Duration.ofSeconds(2),
            Duration.ofSeconds(3),
            new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5)),
            maxInFlight),
        item -> Duration.ofSeconds(item.equals("urgent") ? 0 : 3),
        item -> item);
  }

  /** As {@link RecoveryActor} does, when these items are unfinished. */
  private List<String> due(long nowMs, String... unfinished) {
    var waiting = schedule.waiting(nowMs);
    schedule.update(
        List.of(unfinished).stream().filter(item -> !waiting.contains(item)).toList(), nowMs);
    return schedule.takeDue();
  }

  @Test
  void aNewItemIsLeftAloneForAWhile() {
    assertThat(due(1000, "b1")).isEmpty();
    assertThat(due(3999, "b1")).isEmpty();
    assertThat(due(4000, "b1")).containsExactly("b1");
  }

  @Test
  void anUrgentItemIsTriedAtOnce() {
    assertThat(due(1000, "b1", "urgent")).containsExactly("urgent");
  }

  @Test
  void anItemInFlightIsNotStartedAgain() {
    due(0, "b1");

    assertThat(due(3000, "b1")).containsExactly("b1");
    assertThat(due(9000, "b1")).isEmpty();
  }

  @Test
  void theBackoffDoublesUpToItsLimit() {
    due(0, "b1");
    long nowMs = 3000;
    for (long pauseMs : List.of(1000, 2000, 4000, 5000, 5000)) {
      assertThat(due(nowMs, "b1")).containsExactly("b1");
      schedule.finished("b1", false, nowMs);
      assertThat(due(nowMs + pauseMs - 1, "b1")).isEmpty();
      nowMs += pauseMs;
    }
  }

  @Test
  void anItemThatCompletedByItselfStartsAnewWhenItIsUnfinishedAgain() {
    due(0, "b1");
    due(3000);

    assertThat(due(3100, "b1")).isEmpty();
    assertThat(due(6100, "b1")).containsExactly("b1");
  }

  @Test
  void theNextItemStartsAsSoonAsOneEnds() {
    due(0, "b1", "b2", "b3");
    assertThat(due(3000, "b1", "b2", "b3")).containsExactly("b1", "b2");

    schedule.finished("b1", true, 3001);

    assertThat(schedule.takeDue()).containsExactly("b3");
  }

  /** Otherwise a search, whose result is limited, would find nothing else. */
  @Test
  void anItemThatNeverSucceedsIsLeftOutOfTheSearchWhileItWaits() {
    due(0, "blocked");
    due(3000, "blocked");
    schedule.finished("blocked", false, 3000);

    assertThat(schedule.waiting(3999)).containsExactly("blocked");
    assertThat(schedule.waiting(4000)).isEmpty();
  }

  @Test
  void theNumberOfItemsIsLimited() {
    var many = IntStream.range(0, RetrySchedule.MAX_ITEMS + 1).mapToObj(i -> "b" + i).toList();

    schedule.update(many, 0);

    assertThat(schedule.waiting(0)).hasSize(RetrySchedule.MAX_ITEMS);
  }
}
