package dev.usher.raft.core;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.Input;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.MembershipChange.Outcome;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import java.util.Map;

/**
 * Membership changes on the leader (§6, thesis §4). Voters change by joint consensus, learners with
 * a single entry. Changes are made one at a time.
 *
 * <p>A leader changes nothing before it has committed an entry of its own term. Otherwise two
 * leaders could commit changes that do not know of each other (Ongaro, raft-dev, July 2015).
 */
final class Reconfiguration {
  private final Leader leader;
  private final RaftState state;
  private final Replicator replicator;
  private boolean committedInTerm;
  private boolean pending;
  private long pendingChangeId;

  Reconfiguration(Leader leader, Replicator replicator) {
    this.leader = leader;
    this.state = leader.state;
    this.replicator = replicator;
  }

  void change(Input.ChangeMembership request, boolean transferring) {
    // Without the directories in its log, a removed founder could not show whose member it was.
    recordDirectories(transferring);
    Outcome outcome;
    if (!committedInTerm) {
      outcome = Outcome.NOT_READY;
    } else if (pending || transferring || isChangeUncommitted()) {
      outcome = Outcome.BUSY;
    } else {
      outcome = start(request);
    }
    if (outcome != Outcome.DONE) {
      state.emit(new Output.MembershipChangeResult(request.changeId(), outcome));
    }
  }

  /** Returns DONE if the change has started, otherwise why it cannot. */
  private Outcome start(Input.ChangeMembership request) {
    Configuration current = state.configurations.current();
    NodeId node = request.change().node();
    Configuration next =
        switch (request.change()) {
          case MembershipChange.AddLearner add ->
              current.isMember(node) ? current : current.withLearner(node, add.identity());
          case MembershipChange.Promote promote ->
              current.learners().contains(node) ? current.jointWithVoter(node) : current;
          case MembershipChange.Remove remove -> withoutMember(current, node);
        };
    boolean isAddition = request.change() instanceof MembershipChange.AddLearner;
    if (next.equals(current) || (isAddition && !next.isWithinLimits())) {
      return Outcome.NOT_POSSIBLE;
    }
    if (request.change() instanceof MembershipChange.Promote && !hasCaughtUp(node)) {
      return Outcome.NOT_CAUGHT_UP;
    }
    pending = true;
    pendingChangeId = request.changeId();
    leader.appendConfiguration(next);
    return Outcome.DONE;
  }

  private static Configuration withoutMember(Configuration current, NodeId node) {
    if (current.learners().contains(node)) {
      return current.withoutLearner(node);
    }
    return current.voters().contains(node) && current.voters().size() > 1
        ? current.jointWithoutVoter(node)
        : current;
  }

  /** A new voter must not delay commits while it fetches the log (thesis §4.2.1). */
  private boolean hasCaughtUp(NodeId node) {
    FollowerProgress follower = replicator.find(node);
    return follower != null
        && follower.mode() == FollowerProgress.Mode.REPLICATE
        && follower.match() + state.settings.maxInFlightProposals() >= state.commitIndex()
        && replicator.isResponsive(follower);
  }

  private boolean isChangeUncommitted() {
    return state.configurations.current().isJoint()
        || state.configurations.currentIndex() > state.commitIndex();
  }

  /**
   * The commit index advanced, in this term. Completes a joint configuration, which may have been
   * started by an earlier leader.
   */
  void committed() {
    committedInTerm = true;
    if (state.configurations.currentIndex() > state.commitIndex()) {
      return;
    }
    Configuration current = state.configurations.current();
    if (current.isJoint()) {
      leader.appendConfiguration(current.leaveJoint());
      return;
    }
    complete(Outcome.DONE);
    if (!current.isVoter(state.self())) {
      leader.stepDownAfterRemoval();
    }
  }

  /**
   * Adds the directory ids that members have reported to the configuration. Voters stay the same,
   * so this needs no joint configuration.
   */
  void recordDirectories(boolean transferring) {
    if (!committedInTerm || transferring || isChangeUncommitted()) {
      return;
    }
    Configuration next = withReportedDirectories();
    if (!next.equals(state.configurations.current())) {
      leader.appendConfiguration(next);
    }
  }

  private Configuration withReportedDirectories() {
    Configuration current = state.configurations.current();
    Configuration next = current;
    for (Map.Entry<NodeId, Configuration.Identity> member : current.members().entrySet()) {
      DataDirectoryId reported = state.configurations.reportedDirectory(member.getKey());
      if (!member.getValue().directory().isKnown() && reported.isKnown()) {
        next = next.withDirectory(member.getKey(), reported);
      }
    }
    return next;
  }

  /**
   * Never changes a known history, even if that is not committed yet. First the directories that
   * this leader knows must be recorded, so that a node that knows the history recognizes these
   * founders with empty disks. A founder that was never met is not waited for: it could found a
   * second cluster with an emptied one, and only the identity keeps the two apart.
   */
  void recordHistory(HistoryId history, boolean transferring) {
    Configuration current = state.configurations.current();
    if (committedInTerm
        && !transferring
        && !isChangeUncommitted()
        && !current.history().isKnown()
        && withReportedDirectories().equals(current)) {
      leader.appendConfiguration(current.withHistory(history));
    }
  }

  void leadershipLost() {
    complete(Outcome.UNKNOWN);
  }

  private void complete(Outcome outcome) {
    if (pending) {
      pending = false;
      state.emit(new Output.MembershipChangeResult(pendingChangeId, outcome));
    }
  }
}
