package dev.usher.house;

import dev.usher.house.people.SimulatedStage;
import org.junit.jupiter.api.Test;

/** Plays a scripted story in the simulator. {@link HouseSimulationTest} plays random seasons. */
class HouseStoryTest {
  @Test
  void theStoryOfOrdersAndCustomersAddsUp() {
    SimulatedStage.playOrderStory();
  }
}
