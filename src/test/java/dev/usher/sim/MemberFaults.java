package dev.usher.sim;

import dev.usher.raft.Configuration;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftStatus;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Changes the membership, and says when a node may lose its data or its disk space: only one node
 * of a group of three or more at a time, and no voter is removed meanwhile.
 */
final class MemberFaults {
  private final Simulation sim;
  private final RandomGenerator random;
  private long nextId = 1;

  MemberFaults(Simulation sim, RandomGenerator random) {
    this.sim = sim;
    this.random = random;
  }

  /** Requests a random membership change from a leader. */
  boolean change() {
    for (SimulatedNode node : sim.nodes) {
      if (node.up
          && node.pausedUntilUs <= sim.nowUs
          && node.engine.role() == RaftStatus.Role.LEADER) {
        request(node, draw(node));
        return false; // counted when it succeeds
      }
    }
    return false;
  }

  /** Removes a member whose disk was wiped, as an operator would. */
  void repair() {
    for (SimulatedNode leader : sim.nodes) {
      if (leader.up
          && leader.pausedUntilUs <= sim.nowUs
          && leader.engine.role() == RaftStatus.Role.LEADER) {
        for (NodeId member : leader.engine.configuration().members().keySet()) {
          if (isWiped(leader.engine.configuration(), member)) {
            request(leader, new MembershipChange.Remove(member));
            return;
          }
        }
      }
    }
  }

  private void request(SimulatedNode leader, MembershipChange change) {
    sim.step(leader, new Input.ChangeMembership(nextId++, change));
  }

  private MembershipChange draw(SimulatedNode leader) {
    Configuration now = leader.engine.configuration();
    for (NodeId member : now.members().keySet()) {
      if (isWiped(now, member)) {
        return new MembershipChange.Remove(member);
      }
    }
    SimulatedNode any = sim.nodes[random.nextInt(sim.nodes.length)];
    if (!now.isMember(any.id)) {
      return new MembershipChange.AddLearner(
          any.id, new Configuration.Identity(any.directory(), ""));
    }
    if (now.learners().contains(any.id) && random.nextInt(4) != 0) {
      return new MembershipChange.Promote(any.id);
    }
    boolean mayRemove = !isAnyDamaged() && now.voters().size() > 2;
    return mayRemove || now.learners().contains(any.id)
        ? new MembershipChange.Remove(any.id)
        : new MembershipChange.Promote(any.id);
  }

  /** True if this node may lose data: no other has, and the group is settled. */
  boolean mayLose(SimulatedNode victim) {
    return victim.up && !isAnyDamaged() && isSettled(victim.engine.configuration());
  }

  /**
   * True if a group with this configuration tolerates the loss of a node: it has at least three
   * voters, and all members are up, keep their disks and have the same committed configuration.
   */
  private boolean isSettled(Configuration agreed) {
    return !sim.isDataLost
        && !agreed.isJoint()
        && agreed.voters().size() >= 3
        && Arrays.stream(sim.nodes)
            .filter(node -> agreed.isMember(node.id))
            .allMatch(node ->
                node.up
                    && node.engine.configuration().equals(agreed)
                    && sim.isCommitted(node.view.configuration().map(LogEntry::index).orElse(0L))
                    && !isWiped(agreed, node.id));
  }

  private boolean isAnyDamaged() {
    return Arrays.stream(sim.nodes).anyMatch(node -> node.disk.isDamaged());
  }

  private boolean isWiped(Configuration configuration, NodeId node) {
    SimulatedNode machine = sim.nodes[Simulation.numberOf(node)];
    // A member without a disk in the log is a founder, with the disk that it had at first.
    return !configuration.recognizes(node, machine.directory())
        || (machine.generation > 0 && !configuration.members().get(node).directory().isKnown());
  }
}
