package dev.usher.sim;

import dev.usher.raft.core.RaftInternals;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Sets one wall clock at a time wrong by 5 s to a day, and right again: whichever nodes are down or
 * cut off, and also while the members change.
 */
final class ClockFaults {
  private static final long MAX_TIMER_DRIFT_MS = 500;

  private final Simulation sim;
  private final RandomGenerator random;

  /** The error of the clock that is wrong, or was wrong last. */
  long latestSkewMs;

  ClockFaults(Simulation sim, RandomGenerator random) {
    this.sim = sim;
    this.random = random;
  }

  /** Returns false if no clock may go wrong now. */
  boolean jump(SimulatedNode node) {
    if (node.wallSkewMs != 0) {
      node.wallSkewMs = 0;
      return true;
    }
    if (isAnyClockWrong() || mayFounderLeadAlone()) {
      return false;
    }
    long skewMs = (long) (5_000 * Math.pow(17_280, random.nextDouble()));
    node.wallSkewMs = random.nextBoolean() ? skewMs : -skewMs;
    latestSkewMs = node.wallSkewMs;
    return true;
  }

  /**
   * The clock of a single voter is a majority. Only a single founder is one, and a crash makes it
   * one again until the second voter is on its disk.
   */
  private boolean mayFounderLeadAlone() {
    SimulatedNode first = sim.nodes[0];
    return first.isOnlyFounder()
        && first
            .disk
            .log
            .configuration()
            .map(RaftInternals::configuration)
            .filter(stored -> stored.voters().size() > 1)
            .isEmpty();
  }

  /**
   * True also for a clock that has been set right, while a leader or candidate still counts its
   * wrong time or a response of the current term still carries it. A leader cannot tell that from a
   * clock that is wrong now.
   */
  private boolean isAnyClockWrong() {
    return Arrays.stream(sim.nodes)
            .anyMatch(node -> node.wallSkewMs != 0 || (node.up && countsWrongClock(node)))
        || sim.conditionsInFlight().anyMatch(condition -> isWrong(condition.wallMs()));
  }

  private boolean countsWrongClock(SimulatedNode node) {
    return RaftInternals.countedClocksMs(node.engine.core()).stream().anyMatch(this::isWrong);
  }

  private boolean isWrong(long clockMs) {
    long errorMs = clockMs - SimulatedNode.wallMs(sim.nowUs);
    return errorMs > MAX_TIMER_DRIFT_MS || errorMs < -LogTimeChecker.TOLERANCE_MS;
  }
}
