package dev.usher.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.house.people.CancelledShowRefunds;
import dev.usher.house.people.HouseFaults;
import java.security.SecureRandom;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Order(Integer.MAX_VALUE)
@Tag("slow")
class HouseSimulationTest {
  /** CI also plays seed 2, through {@code bin/usher}. */
  @Test
  void everySeasonAddsUp() {
    play(LongStream.rangeClosed(3, 31));
  }

  @Test
  @Tag("release-long")
  void freshSeasonsAddUpAndReachEverything() {
    long first = new SecureRandom().nextInt(1_000_000_000);

    var coverage = play(LongStream.range(first, first + HouseCoverage.MIN_SEEDS));

    assertThat(coverage.missing()).as("what never took effect from seed %d on", first).isEmpty();
  }

  private static HouseCoverage play(LongStream seeds) {
    var coverage = new HouseCoverage();
    for (long seed : seeds.toArray()) {
      var run = HouseRun.of(seed);
      assertThat(run.failure()).withFailMessage(run::report).isEmpty();
      coverage.add(run);
    }
    return coverage;
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    var crashes = Set.of(HouseFaults.Kind.STEP);

    var first = HouseRun.of(0, Set.of(), crashes);
    var second = HouseRun.of(0, Set.of(), crashes);

    assertThat(first.story().effects())
        .containsKey("fault: crash after a commit")
        .isEqualTo(second.story().effects());
    assertThat(first.fingerprint()).isEqualTo(second.fingerprint());
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void allNodesRefundWithinTheProvidersLimitsAndBehindTheBuyers() {
    new CancelledShowRefunds().play();
  }
}
