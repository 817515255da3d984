package dev.usher.sim;

import dev.usher.raft.Input;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Makes disks slow, full, damaged or empty. Data is lost only within the limits that Raft tolerates
 * (see {@link MemberFaults#mayLose}).
 */
final class DiskFaults {
  private final Simulation sim;
  private final RandomGenerator random;

  DiskFaults(Simulation sim, RandomGenerator random) {
    this.sim = sim;
    this.random = random;
  }

  boolean hang(SimulatedNode node) {
    node.disk.hangsUntilUs = sim.nowUs + random.nextLong(10_000, 1_500_000);
    return node.up;
  }

  /** Fails the disk. The process stops soon after, as a real node does. */
  boolean fail(SimulatedNode node) {
    if (!node.up) {
      return false;
    }
    node.disk.fail();
    sim.step(node, new Input.DiskFailed());
    sim.schedule(
        random.nextLong(1, 200_000),
        new Simulation.SimulationEvent.Crash(node.number, node.incarnation));
    return true;
  }

  /** Fills the disk, or frees space on it. */
  boolean fill(SimulatedNode node) {
    node.disk.isFull = !node.disk.isFull;
    return node.disk.isFull;
  }

  /** Makes all disks slow, as if they shared one storage, or fast again. */
  boolean slow() {
    long forceUs = sim.nodes[0].disk.slowForceUs == 0 ? random.nextLong(20_000, 200_000) : 0;
    for (SimulatedNode node : sim.nodes) {
      node.disk.slowForceUs = forceUs;
    }
    return forceUs > 0;
  }

  /**
   * Called when the other faults end. Slow disks and one full disk remain: a cluster must work with
   * them.
   */
  void endMost() {
    boolean keepsOne = false;
    for (SimulatedNode node : sim.nodes) {
      keepsOne |= node.disk.isFull &= !keepsOne && sim.faults().memberFaults.mayLose(node);
    }
  }

  void endAll() {
    for (SimulatedNode node : sim.nodes) {
      node.disk.isFull = false;
      node.disk.slowForceUs = 0;
    }
  }

  /** Damages the end of a durable log. */
  boolean damage(SimulatedNode node) {
    boolean isLastConfirmed = node.disk.nextSequence() == 0;
    return sim.faults().memberFaults.mayLose(node) && crashAndDamage(node, isLastConfirmed);
  }

  private boolean crashAndDamage(SimulatedNode node, boolean mayHitLastBatch) {
    sim.faults().crash(node);
    return node.disk.hasEntries() && node.disk.damage(random, mayHitLastBatch);
  }

  /**
   * Damages the logs of all nodes but one voter that has everything the others had or were writing.
   * Their last batches stay intact: without it a node does not know how far its log had reached and
   * does not vote, so a group in which half of the voters lost theirs rightly elects no leader.
   */
  boolean damageMore(SimulatedNode intact) {
    List<SimulatedNode> others =
        Stream.of(sim.nodes)
            .filter(node -> node != intact && intact.engine.configuration().isMember(node.id))
            .toList();
    boolean possible =
        sim.faults().memberFaults.mayLose(intact)
            && intact.engine.configuration().isVoter(intact.id)
            && others.stream().allMatch(node -> intact.disk.log.isUpToDate(node.view));
    if (possible) {
      others.forEach(node -> crashAndDamage(node, false));
    }
    return possible;
  }

  /** Damages the file of the latest snapshot. The node notices when it reads it. */
  boolean damageSnapshot(SimulatedNode node) {
    boolean possible =
        sim.faults().memberFaults.mayLose(node)
            && node.disk.log.snapshot != null
            && Objects.equals(node.disk.log.snapshot, node.view.snapshot);
    if (possible) {
      node.disk.files.remove(node.disk.log.snapshot);
      if (random.nextBoolean()) {
        sim.faults().crash(node);
      }
    }
    return possible;
  }

  /**
   * All nodes restart, and all founders but one with empty disks, for example because a mount is
   * missing. They found a new cluster, which must not overrule the old one. That has lost its
   * quorum. A log that lacks a founder's disk cannot tell that disk from an empty one (ADR 55).
   */
  boolean emptyFounders(SimulatedNode intact) {
    List<SimulatedNode> empty =
        Stream.of(sim.nodes)
            .filter(node -> node != intact && (node.isFounder() || !node.hasHistory()))
            .toList();
    boolean possible =
        !sim.isDataLost
            && !intact.disk.isDamaged()
            && intact.engine.configuration().voters().size() >= 2
            && empty.size() >= 2
            && Stream.of(sim.nodes)
                .allMatch(node ->
                    empty.contains(node) || (node.hasHistory() && node.hasCommittedAllDisks()));
    if (possible) {
      sim.faults().crash(intact);
      SafetyChecker newCluster = new SafetyChecker(sim.nodes);
      for (SimulatedNode node : empty) {
        sim.faults().crash(node);
        node.wipe(node.isFounder());
        node.safety = newCluster;
      }
      sim.dataLost();
    }
    return possible;
  }

  /** Replaces the disk by an empty one. The node then waits to be added again. */
  boolean wipe(SimulatedNode node) {
    boolean possible = sim.faults().memberFaults.mayLose(node);
    if (possible) {
      sim.faults().crash(node);
      node.wipe(false);
    }
    return possible;
  }
}
