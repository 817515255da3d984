package dev.usher.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.house.people.CancelledShowRefunds;
import dev.usher.house.people.HouseFaults;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Maven gives this class a JVM of its own, so that no other test can change a season's course. */
@Tag("slow")
class HouseSimulationTest {
  @ParameterizedTest(name = "bin/usher simulate --house --seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void theSeasonAddsUp(long seed) {
    var run = HouseRun.of(seed);

    assertThat(run.failure()).withFailMessage(run::report).isEmpty();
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
  void allNodesRefundWithinTheProvidersLimitsAndBehindTheBuyers() {
    new CancelledShowRefunds().play();
  }
}
