package dev.usher.raft;

import java.util.Optional;

/**
 * The state of one group as one node sees it.
 *
 * @param shouldLead false if another node should lead: this one's disk is full, hung or failed, its
 *     log is damaged or cannot be compacted, its state machine lags, or it is not a voter
 */
public record RaftStatus(
    Role role,
    long term,
    Optional<NodeId> leader,
    long lastIndex,
    long commitIndex,
    boolean shouldLead) {
  /** The status of a node that may lead. */
  public RaftStatus(
      Role role, long term, Optional<NodeId> leader, long lastIndex, long commitIndex) {
    this(role, term, leader, lastIndex, commitIndex, true);
  }

  /** Figure 4, with the pre-candidate of thesis §9.6. */
  public enum Role {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
  }

  /**
   * The last entry that was passed to the state machine.
   *
   * @param index 0 before the first entry
   * @param configuration the latest configuration up to {@code index}
   */
  public record AppliedPosition(long index, long term, Configuration configuration) {}
}
