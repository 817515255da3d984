package dev.usher.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.house.people.CancelledShowRefunds;
import dev.usher.house.people.HouseFaults;
import dev.usher.house.people.SimulatedStage;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class HouseSimulationTest {
  private static final int SEEDS =
      Boolean.getBoolean("usher.exhaustive") ? HouseCoverage.MIN_SEEDS : 8;

  @Test
  void everySeasonAddsUp() {
    var coverage = new HouseCoverage();
    for (long seed = 1; seed <= SEEDS; seed++) {
      var run = HouseRun.of(seed);
      assertThat(run.failure()).withFailMessage(run::report).isEmpty();
      coverage.add(run);
    }
    if (SEEDS >= HouseCoverage.MIN_SEEDS) {
      assertThat(coverage.missing()).as("what never took effect").isEmpty();
    }
  }

  @Test
  void theStoryOfOrdersAddsUp() {
    SimulatedStage.playOrderStory();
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
