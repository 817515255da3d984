package dev.usher.raft.core;

import dev.usher.raft.Configuration;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.NodeId;
import java.util.Collection;
import java.util.List;

/** Breaks the rules of {@link RaftCore}, for the simulator's mutants, and reads its internals. */
public final class RaftInternals {
  private RaftInternals() {}

  public static void commitTo(RaftCore core, long index) {
    core.state.commitTo(Math.min(index, core.state.log.lastIndex()));
  }

  /** Truncates uncommitted entries without a conflict. */
  public static void truncateFrom(RaftCore core, long index) {
    if (index > core.state.commitIndex() && index <= core.state.log.lastIndex()) {
      core.state.truncateFrom(index);
    }
  }

  public static long durableIndex(RaftCore core) {
    return core.state.durability.durableIndex();
  }

  /** The term at this index, or -1 if unknown. */
  public static long term(RaftCore core, long index) {
    RaftLog log = core.state.log;
    return index >= log.baseIndex() && index <= log.lastIndex() ? log.term(index) : -1;
  }

  /** The wall clocks that count for this node's next entry. */
  public static Collection<Long> countedClocksMs(RaftCore core) {
    return switch (core.status().role()) {
      case LEADER -> core.state.logClock.recentClocks().values();
      case CANDIDATE -> core.state.logClock.clocksSince(Long.MIN_VALUE).values();
      case FOLLOWER, PRE_CANDIDATE -> List.of();
    };
  }

  public static void reportClock(RaftCore core, NodeId member, long wallMs) {
    core.state.logClock.reported(member, new NodeCondition(wallMs, false));
  }

  /** A candidate begins anew. */
  public static void restartCampaign(RaftCore core) {
    core.state.become(new Campaign.PreCandidate(core.state, false));
  }

  public static boolean isRepairPending(RaftCore core) {
    return core.state.logRepair.isPending();
  }

  public static boolean isSendingSnapshot(RaftCore core) {
    return core.state.role().isSendingSnapshot();
  }

  public static long baseIndex(RaftCore core) {
    return core.state.log.baseIndex();
  }

  /** Changes the configuration in one step, without joint consensus or other checks. */
  public static void changeAtOnce(RaftCore core, MembershipChange change) {
    Configuration now = core.configuration();
    NodeId node = change.node();
    Configuration next =
        switch (change) {
          case MembershipChange.AddLearner add ->
              now.isMember(node) ? now : now.withLearner(node, add.identity());
          case MembershipChange.Promote promote ->
              now.learners().contains(node) ? now.jointWithVoter(node).leaveJoint() : now;
          case MembershipChange.Remove remove ->
              now.voters().contains(node) && now.voters().size() > 1
                  ? now.jointWithoutVoter(node).leaveJoint()
                  : now;
        };
    if (!next.equals(now) && core.state.role() instanceof Leader leader) {
      leader.appendConfiguration(next);
    }
  }

  /** Puts a configuration into effect that is no longer in the log. */
  public static void appendedConfiguration(RaftCore core, LogEntry entry) {
    core.state.configurations.appended(entry);
  }

  public static Configuration configuration(LogEntry entry) {
    return Configuration.decode(entry.payload());
  }

  public static void stepDownIfDiskIsStuck(RaftCore core) {
    if (core.state.isDiskStuck()) {
      core.state.becomeFollower();
    }
  }
}
