package dev.usher.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Time is simulated. PageCallsTest runs the same table with the pages' silence.js. */
class SilenceWatchTest {
  private record Due(long ms, long order, Runnable task) {}

  private final PriorityQueue<Due> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Due::ms).thenComparingLong(Due::order));
  private final List<String> left = new ArrayList<>();
  private final IntConsumer call = places -> left.add(places + " at " + now());
  private long nowMs;
  private long tasks;
  private int questions;

  private long now() {
    return nowMs;
  }

  private void after(long ms, Runnable task) {
    agenda.add(new Due(nowMs + ms, tasks++, task));
  }

  private void runAgenda() {
    while (!agenda.isEmpty()) {
      var next = agenda.remove();
      nowMs = next.ms();
      next.task().run();
    }
  }

  /** As the column {@code answers} of the table. */
  private SilenceWatch watch(String answers) {
    var byPlace = Stream.of(answers.split(" +", -1)).toList();
    return new SilenceWatch(
        places -> {
          questions++;
          var answer = byPlace.get(Math.min(places, byPlace.size() - 1));
          var result = new CompletableFuture<Boolean>();
          if (!answer.equals("-")) {
            after(Math.abs(Long.parseLong(answer)), () -> result.complete(!answer.startsWith("-")));
          }
          return result;
        },
        (delay, task) -> after(delay.toMillis(), task));
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/silence.csv", delimiter = '|')
  void onlyASilentNodeIsLeft(String name, long callMs, String answers, String outcome, int asked) {
    var watch = watch(answers);
    watch.add(call);
    after(callMs, () -> watch.remove(call));

    runAgenda();

    assertThat(left.isEmpty() ? "stays" : String.join(", ", left)).isEqualTo(outcome);
    assertThat(questions).isEqualTo(asked);
  }

  @Test
  void anIdleWatchAsksOnlyWhenItsKeepAliveIsOverdue() {
    var watch = watch("- 10");
    watch.add(call, true);
    List.of(50, 15_050, 30_050).forEach(ms -> after(ms, watch::heard));

    runAgenda();

    assertThat(left).containsExactly("1 at 47100");
    assertThat(questions).isEqualTo(2);
  }

  @Test
  void aCallBesideAnIdleWatchIsNotKeptWaiting() {
    var watch = watch("- 10");
    watch.add(places -> {}, true);
    after(50, watch::heard);
    after(5_050, () -> watch.add(call));

    runAgenda();

    assertThat(left).containsExactly("1 at 6100");
  }

  @Test
  void aNodeThatAnswersOtherCallsIsNotAsked() {
    var watch = watch("- 10");
    watch.add(call);
    for (int ms = 350; ms < 10_000; ms += 350) {
      after(ms, watch::heard);
    }
    after(10_000, () -> watch.remove(call));

    runAgenda();

    assertThat(questions).isZero();
  }

  @Test
  void aNodeThatIsHeardAtTheLastMomentStays() {
    var watch = watch("- 10");
    watch.add(call);
    after(1_050, watch::heard);
    after(1_450, () -> watch.remove(call));

    runAgenda();

    assertThat(left).isEmpty();
  }

  @Test
  void aCallThatBeginsLaterLeavesWithTheFirst() {
    var watch = watch("- 10");
    watch.add(call);
    after(950, () -> watch.add(places -> left.add("the later one at " + now())));

    runAgenda();

    assertThat(left).containsExactly("1 at 1100", "the later one at 1100");
  }
}
