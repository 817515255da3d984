package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class TimeLimitTest {
  private static final List<FutureTask<?>> TIMERS = new ArrayList<>();

  @Test
  void onlyWhatIsRunningAtTheLimitIsReportedWithItsPlace() {
    var reports = new ArrayList<Throwable>();

    SampleTests.run(new TimeLimit(TimeLimitTest::timer, reports::add), Slow.class);
    reachLimit();

    assertThat(reports)
        .satisfiesExactly(
            report -> assertThat(report).hasStackTraceContaining("Slow.open("),
            report ->
                assertThat(report)
                    .hasMessageContaining("[method:check()]")
                    .hasStackTraceContaining("Slow.check("),
            report -> assertThat(report).hasStackTraceContaining("Slow.close("));
  }

  private static Future<?> timer(Duration time, Runnable action) {
    TIMERS.add(new FutureTask<>(action, time));
    return TIMERS.getLast();
  }

  private static void reachLimit() {
    TIMERS.forEach(FutureTask::run);
  }

  static class Slow {
    @BeforeAll
    static void open() {
      reachLimit();
    }

    @Test
    void check() {
      reachLimit();
    }

    @Test
    void endsInTime() {}

    @AfterAll
    static void close() {
      reachLimit();
    }
  }
}
