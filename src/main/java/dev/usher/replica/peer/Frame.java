package dev.usher.replica.peer;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import java.util.Optional;

/** A message on the stream from one node to another. */
public sealed interface Frame {
  GroupId group();

  /**
   * A message of a group's consensus engine.
   *
   * @param condition of the sender; only with its responses, and its requests as the leader
   */
  record RaftMessage(GroupId group, Message message, Optional<NodeCondition> condition)
      implements Frame {}

  /**
   * A proposal sent to the group's leader.
   *
   * @param id unique among the sender's proposals, also across its restarts
   */
  record ForwardedProposal(GroupId group, long id, Bytes envelope) implements Frame {}

  record ForwardedProposalResult(GroupId group, long id, ProposalAttemptResult result)
      implements Frame {}
}
