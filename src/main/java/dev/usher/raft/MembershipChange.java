package dev.usher.raft;

/** A change of a group's members (§6, thesis §4). A group makes one change at a time. */
public sealed interface MembershipChange {
  NodeId node();

  /**
   * Adds a node that receives the log but does not vote. A node whose disk was wiped must be
   * removed first.
   */
  record AddLearner(NodeId node, Configuration.Identity identity) implements MembershipChange {}

  /** Makes a learner that has caught up a voter, by joint consensus. */
  record Promote(NodeId node) implements MembershipChange {}

  /** Removes a learner, or a voter by joint consensus. The node may be the leader. */
  record Remove(NodeId node) implements MembershipChange {}

  enum Outcome {
    /** The change is committed. */
    DONE,
    NOT_LEADER,
    /** The leader has not committed an entry of its own term yet. Try again. */
    NOT_READY,
    /** Another change or a leadership transfer is pending. Try again. */
    BUSY,
    /** The learner to promote is too far behind or does not respond. Try again. */
    NOT_CAUGHT_UP,
    /** The node is already, or not, a member; no voter would remain; or the group is full. */
    NOT_POSSIBLE,
    /** Leadership was lost before the change was committed. It may still happen. */
    UNKNOWN
  }
}
