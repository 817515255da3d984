package dev.usher.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.house.people.SimulatedStage;
import org.junit.jupiter.api.Test;

/** A quick look at the simulator of the house. {@link HouseSimulationTest} plays more. */
class OneSeasonTest {
  /** The cost of a seed changes with the errands. Choose another if this one exceeds the budget. */
  @Test
  void aSeasonWithFaultsAddsUp() {
    var run = HouseRun.of(42);

    assertThat(run.failure()).withFailMessage(run::report).isEmpty();
  }

  @Test
  void theStoryOfOrdersAddsUp() {
    SimulatedStage.playOrderStory();
  }
}
