package dev.usher.sim;

import dev.usher.raft.NodeId;
import dev.usher.raft.RaftStatus;

/**
 * The second phase of a run. At first one disk may still be full, or all may be slow: clients must
 * be served and the log compacted within 15 s. Then these faults end too, and within 15 s all
 * members must reach the same state and all holds end. Both limits are longer by the time that the
 * slowest follower needs to fetch the log with the limits and disks of this run.
 */
final class Convergence {
  private static final long TIMEOUT_US = 15_000_000;

  /** Two messages and a write, when the faults have ended: each takes up to 1 ms on average. */
  private static final long ROUND_TRIP_US = 10_000;

  private static final int WRITES = 5;

  /** A snapshot is overdue when the log after the last one has grown to this many intervals. */
  private static final int MAX_INTERVALS = 4;

  private final SimulatedNode[] nodes;
  private final SimulatedClients clients;
  private final DiskFaults disks;
  private final SimulationParameters parameters;
  private boolean isHealed;
  private long deadlineUs;
  private long writesBefore;

  Convergence(
      SimulatedNode[] nodes,
      SimulatedClients clients,
      DiskFaults disks,
      SimulationParameters parameters) {
    this.nodes = nodes;
    this.clients = clients;
    this.disks = disks;
    this.parameters = parameters;
  }

  void begin(long nowUs) {
    deadlineUs = nowUs + TIMEOUT_US + catchUpUs();
    writesBefore = clients.writes;
  }

  /**
   * A quorum may need the follower that is furthest behind. The network reorders, so only one
   * request of a window is sure to fit its log, and that may wait for two forces. With one entry
   * per request and slow disks this takes minutes.
   */
  private long catchUpUs() {
    long entries = 0;
    for (SimulatedNode node : nodes) {
      for (NodeId member : node.engine.configuration().members().keySet()) {
        long applied = nodes[Simulation.numberOf(member)].machine.index;
        entries = Math.max(entries, node.view.lastIndex() - applied);
      }
    }
    long requests = Math.ceilDiv(entries, parameters.limits().entriesPerRequest());
    return requests * (ROUND_TRIP_US + 2 * nodes[0].disk.slowForceUs);
  }

  boolean isReached(long nowUs) {
    String missing = missing();
    if (missing == null && !isHealed) {
      isHealed = true;
      disks.endAll();
      begin(nowUs);
      return false;
    }
    if (nowUs >= deadlineUs) {
      SimulationFailure.check(missing == null, "a healed cluster " + missing + " in time", clients);
    }
    return missing == null;
  }

  /** What the cluster has not done yet, or null. */
  private String missing() {
    clients.stopped |= clients.writes >= writesBefore + WRITES;
    if (!clients.stopped) {
      return "serves clients";
    }
    SimulatedNode leader = leader();
    if (leader == null) {
      return "elects a leader";
    }
    if (!isHealed) {
      return isSnapshotOverdue(leader) ? "compacts its log" : null;
    }
    if (!haveAllCaughtUp(leader)) {
      return "converges";
    }
    return leader.machine.isHeld() ? "ends all holds" : null;
  }

  private SimulatedNode leader() {
    for (SimulatedNode node : nodes) {
      if (node.up && node.engine.role() == RaftStatus.Role.LEADER) {
        return node;
      }
    }
    return null;
  }

  private boolean isSnapshotOverdue(SimulatedNode leader) {
    long entries = leader.machine.index - leader.view.snapshotIndex();
    return entries * RegisterStateMachine.ENTRY_BYTES / MAX_INTERVALS
        > parameters.snapshots().intervalBytes();
  }

  /** True if every member has applied the leader's whole log. */
  private boolean haveAllCaughtUp(SimulatedNode leader) {
    long last = leader.view.lastIndex();
    for (NodeId member : leader.engine.configuration().members().keySet()) {
      SimulatedNode node = nodes[Simulation.numberOf(member)];
      if (!node.up
          || node.view.lastIndex() != last
          || node.seenCommit != last
          || node.machine.index != last
          || node.disk.damagedUntil.isPresent()) {
        return false;
      }
    }
    return true;
  }
}
