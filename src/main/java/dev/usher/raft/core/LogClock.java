package dev.usher.raft.core;

import dev.usher.raft.Configuration;
import dev.usher.raft.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The leader's source of log time: the latest time that the clocks of a majority have reached. One
 * wrong clock changes nothing, even if it is the leader's own.
 *
 * <p>Voters report their clocks in their responses, so a new leader has learned a majority's clocks
 * from the votes. A clock is remembered as its offset from this node's monotonic clock, so it still
 * counts after its node has stopped. A response that was delayed makes a correct clock look late,
 * which can slow log time for a moment. It also makes a corrected clock look wrong again until the
 * next response.
 *
 * <p>Log time never decreases. When it is ahead of the clocks, because they were set back or an
 * entry of an older version followed a wrong clock, it advances at half their speed until they have
 * caught up. If it stood still, holds made meanwhile would not expire until then.
 */
final class LogClock {
  private final RaftState state;

  /** How far each member's wall clock is ahead of this node's monotonic clock. */
  private final Map<NodeId, Long> offsetsMs = new HashMap<>();

  /** The latest log time that was taken from the clocks, and when. */
  private long baseTimeMs;

  private long baseMonotonicMs;

  LogClock(RaftState state) {
    this.state = state;
  }

  /** A member has reported the time of its clock. */
  void reported(NodeId member, long wallMs) {
    offsetsMs.put(member, wallMs - state.monotonicMs());
  }

  /**
   * This node campaigns. The votes report the clocks again: a clock reported in an earlier term may
   * have been corrected since, and its old value could agree with this node's wrong clock.
   */
  void startCampaign() {
    offsetsMs.clear();
  }

  /** This node now leads and continues the log time of its log. */
  void startTerm() {
    baseTimeMs = state.log.lastTimeMs();
    baseMonotonicMs = state.monotonicMs();
  }

  /** The time of an entry that is appended now. */
  long timeMs() {
    long clockMs = majorityMs();
    long slowMs = baseTimeMs + (state.monotonicMs() - baseMonotonicMs) / 2;
    if (clockMs < slowMs) {
      return slowMs;
    }
    baseTimeMs = clockMs;
    baseMonotonicMs = state.monotonicMs();
    return clockMs;
  }

  /**
   * How far the clocks of the voters are ahead of the majority's time; negative if they are behind.
   */
  SortedMap<NodeId, Long> errorsMs() {
    long majorityMs = majorityMs();
    SortedMap<NodeId, Long> errors = new TreeMap<>();
    Configuration configuration = state.configurations.current();
    for (NodeId member : configuration.members().keySet()) {
      long clockMs = clockMs(member);
      if (configuration.isVoter(member) && clockMs > 0) {
        errors.put(member, clockMs - majorityMs);
      }
    }
    return errors;
  }

  /**
   * Without the clocks of a majority, the earliest known one counts, so that nothing expires early.
   * That happens when the voters change, and with nodes of older versions, which report no time.
   */
  private long majorityMs() {
    long reached = Quorum.reached(state.configurations.current(), this::clockMs);
    return reached > 0
        ? reached
        : offsetsMs.keySet().stream().mapToLong(this::clockMs).reduce(state.wallMs(), Math::min);
  }

  /** The time of the member's clock now, 0 if it is not known. */
  private long clockMs(NodeId member) {
    if (member.equals(state.self())) {
      return state.wallMs();
    }
    Long offsetMs = offsetsMs.get(member);
    return offsetMs == null ? 0 : state.monotonicMs() + offsetMs;
  }
}
