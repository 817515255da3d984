package dev.usher.replica.cluster;

import dev.usher.raft.NodeId;
import dev.usher.replica.PeerAddress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Changes the members of all groups, for operators. Every call is idempotent and can be made on any
 * node. Thread-safe.
 */
public interface MemberControl {
  /** The outcome of a change. */
  sealed interface MemberOutcome {
    /** All groups are as requested, by this call or an earlier one. */
    record Done() implements MemberOutcome {}

    record NoSuchMember() implements MemberOutcome {}

    /** The change is not possible now. Some groups may have been changed. */
    record Rejected(String reason) implements MemberOutcome {}

    /** The call timed out. Repeating it continues where it stopped. */
    record Incomplete(String reason) implements MemberOutcome {}
  }

  /**
   * Adds a new node to every group as a learner. The node must run and answer at this address: it
   * reports the identity of its disk.
   */
  CompletionStage<MemberOutcome> add(NodeId node, PeerAddress address, Duration timeout);

  /** Makes a learner a voter of every group, as soon as it has caught up. */
  CompletionStage<MemberOutcome> promote(NodeId node, Duration timeout);

  /** Removes a node from every group. A node that runs is drained first. */
  CompletionStage<MemberOutcome> remove(NodeId node, Duration timeout);

  /** Drains a node; done when it leads no group and serves no call. */
  CompletionStage<MemberOutcome> drain(NodeId node, Duration timeout);

  /** Ends draining. */
  CompletionStage<MemberOutcome> undrain(NodeId node, Duration timeout);
}
