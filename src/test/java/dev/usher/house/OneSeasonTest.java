package dev.usher.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.house.people.SimulatedStage;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;

/** A quick look at the simulator of the house. {@link HouseSimulationTest} plays more. */
@Isolated("beside other tests, its thread allocates over a quarter more")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OneSeasonTest {
  /**
   * The season is quiet because most full seasons exceed the budget of a fast test, and each new
   * errand changes what a seed plays.
   */
  @Test
  void aSeasonWithFaultsAddsUp() {
    var run = HouseRun.quiet(47);

    assertThat(run.failure()).withFailMessage(run::report).isEmpty();
  }

  /** Runs first, so that the season does not also pay for loading classes and fonts. */
  @Test
  @Order(1)
  void theStoryOfOrdersAddsUp() {
    SimulatedStage.playOrderStory();
  }
}
