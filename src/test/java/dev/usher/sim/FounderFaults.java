package dev.usher.sim;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Gives a cluster a rough start, in which one founder comes back with an empty disk while some log
 * does not name its first disk yet. All founders have met before; otherwise no rule could keep the
 * acknowledged entries (ADR 55).
 */
final class FounderFaults {
  private static final long ROUGH_START_US = 3_000_000;
  private static final long MAX_INTERVAL_US = 200_000;
  private static final List<FaultKind> EARLY_FAULTS =
      List.of(
          FaultKind.CRASH,
          FaultKind.CRASH_ALL,
          FaultKind.ISOLATE,
          FaultKind.ISOLATE_LEADER,
          FaultKind.HEAL_LINKS,
          FaultKind.HEAL_LINKS);

  private final Simulation sim;
  private final RandomGenerator random;
  private final SimulatedFaults.FaultCoverage coverage;
  private final List<SimulatedNode> founders;

  FounderFaults(Simulation sim, RandomGenerator random, SimulatedFaults.FaultCoverage coverage) {
    this.sim = sim;
    this.random = random;
    this.coverage = coverage;
    founders = Stream.of(sim.nodes).filter(SimulatedNode::isFounder).toList();
  }

  void begin() {
    if (founders.size() >= 3) {
      founders.forEach(node -> founders.forEach(other -> node.calledBy(other.hello)));
      sim.faults().inject(FaultKind.ISOLATE, anyFounder());
      scheduleNext();
    }
  }

  private void scheduleNext() {
    sim.schedule(random.nextLong(MAX_INTERVAL_US), new Simulation.SimulationEvent.EarlyFault());
  }

  private SimulatedNode anyFounder() {
    return founders.get(random.nextInt(founders.size()));
  }

  void strike() {
    if (sim.nowUs >= ROUGH_START_US) {
      return;
    }
    if (sim.isCommitted(1) && mayEmpty() && random.nextBoolean()) {
      empty(anyFounder());
    } else if (sim.nowUs > 2 * MAX_INTERVAL_US) {
      sim.faults().inject(EARLY_FAULTS.get(random.nextInt(EARLY_FAULTS.size())), anyFounder());
    }
    scheduleNext();
  }

  /** No node has lost data, the members are still the founders, and a log lacks their disks. */
  private boolean mayEmpty() {
    var names = founders.stream().map(node -> node.id).toList();
    return Stream.of(sim.nodes).allMatch(node -> node.generation == 0 && !node.disk.isDamaged())
        && founders.stream()
            .map(node -> node.engine.configuration())
            .allMatch(each -> !each.isJoint() && List.copyOf(each.voters()).equals(names))
        && founders.stream().anyMatch(node -> !node.hasCommittedAllDisks());
  }

  private void empty(SimulatedNode victim) {
    sim.trace.note(sim.nowUs, victim.number, FaultKind.EMPTY_FOUNDER.name());
    sim.faults().crash(victim);
    victim.wipe(true);
    coverage.saw(FaultKind.EMPTY_FOUNDER);
  }
}
