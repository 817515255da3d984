package dev.usher.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Safety during faults, and liveness after them. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("release-raft")
class SimulationTest {
  @Test
  void aFixedSetOfSeedsIsSafeAndLive() {
    var results =
        LongStream.rangeClosed(1, 250).mapToObj(Scenario::of).map(Simulation::run).toList();
    assertThat(results).allMatch(result -> result.committed() > 0);
    assertThat(results).anyMatch(result -> result.elections() > 5);
    assertThat(results).anyMatch(result -> result.reads() > 100);
    for (FaultKind kind : FaultKind.values()) {
      assertThat(results)
          .as(kind.description())
          .anyMatch(result -> result.coverage().times(kind) > 0);
    }
  }

  /**
   * One disk is full, so the quorum needs a follower that is 800 entries behind. It gets at most
   * two entries per force of 197 ms.
   */
  @Test
  void aFollowerHasTheTimeThatItsWindowAndDiskNeed() {
    assertThat(runWithoutLag(60_005_416).committed()).isPositive();
  }

  @Test
  void lifetimesLastWhileClocksJumpAndNodesAreAway() {
    assertThat(LongStream.rangeClosed(1, 100).mapToObj(SimulationTest::withClockJumps))
        .allSatisfy(scenario -> assertThat(Simulation.run(scenario).committed()).isPositive());
  }

  private static Scenario withClockJumps(long seed) {
    return Scenario.of(seed).withPlenty(FaultKind.CLOCK_JUMP);
  }

  @Test
  void aLogStillOpensWhenTheMarkOfAnEarlierDamageIsDamaged() {
    assertThat(runWithoutLag(100_025_408).committed()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 17, 8_160, 5_000_730})
  void theSameSeedGivesTheSameTrace(long seed) {
    assertThat(run(seed)).isEqualTo(run(seed));
  }

  @Test
  void differentSeedsGiveDifferentTraces() {
    assertThat(run(1).trace()).isNotEqualTo(run(2).trace());
  }

  /** Lag would lead these seeds away from the rare case that each has found. */
  private static Simulation.Result runWithoutLag(long seed) {
    return Simulation.run(Scenario.of(seed).without(FaultKind.LAG));
  }

  private static Simulation.Result run(long seed) {
    return Simulation.run(Scenario.of(seed));
  }
}
