package dev.usher.sim;

import dev.usher.raft.Input;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * Tells nodes at random that their state machines lag or that they are busy, in two of five runs,
 * until the faults end. Any number of nodes may lag or be busy at once. This fault has a generator
 * of its own, so a seed without it gives the same run as if the fault did not exist.
 */
final class LagFaults {
  private final Simulation sim;
  private final SimulatedFaults.FaultCoverage coverage;
  private final RandomGenerator random;

  /** A node begins or ceases to lag once in this many ticks, on average. Zero means never. */
  private final int meanTicks;

  LagFaults(Simulation sim, Scenario scenario, SimulatedFaults.FaultCoverage coverage) {
    this.sim = sim;
    this.coverage = coverage;
    random = RandomGeneratorFactory.of("L64X128MixRandom").create(~scenario.seed());
    meanTicks = scenario.allowsLag() && random.nextInt(5) < 2 ? random.nextInt(20, 600) : 0;
  }

  /** Call it at each tick of a node. */
  void tick(SimulatedNode node) {
    boolean changes =
        sim.faultsEnded ? node.isLagging : meanTicks > 0 && random.nextInt(meanTicks) == 0;
    if (changes && node.up) {
      node.isLagging = !node.isLagging;
      if (node.isLagging) {
        coverage.saw(FaultKind.LAG);
      }
      sim.step(node, new Input.LagChanged(node.isLagging));
    }
    boolean loadChanges =
        sim.faultsEnded ? node.isBusy : meanTicks > 0 && random.nextInt(meanTicks) == 0;
    if (loadChanges && node.up) {
      node.isBusy = !node.isBusy;
      sim.step(node, new Input.LoadChanged(node.isBusy));
    }
  }
}
