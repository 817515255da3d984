package dev.usher.raft.core;

import dev.usher.raft.Configuration;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Message;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends the leader's log to its followers (§5.3) and computes what a majority has reached. Keeps
 * one {@link FollowerProgress} per follower.
 */
final class Replicator {
  private final RaftState state;
  private final List<FollowerProgress> followers = new ArrayList<>();
  private Configuration configuration = Configuration.EMPTY;

  /** Sent with every request; see {@link ReadIndex}. */
  private long readRound;

  Replicator(RaftState state) {
    this.state = state;
    configurationChanged();
  }

  /** Starts to probe new members and forgets removed ones. */
  void configurationChanged() {
    configuration = state.configurations.current();
    followers.removeIf(follower -> !configuration.isMember(follower.peer));
    for (NodeId peer : state.configurations.others()) {
      if (find(peer) == null) {
        followers.add(
            new FollowerProgress(
                peer,
                state.log.lastIndex() + 1,
                state.settings.maxInFlightAppends(),
                state.settings.maxInFlightBytes(),
                state.timeoutClockMs()));
      }
    }
  }

  List<FollowerProgress> followers() {
    return followers;
  }

  @Nullable FollowerProgress find(NodeId peer) {
    for (FollowerProgress follower : followers) {
      if (follower.peer.equals(peer)) {
        return follower;
      }
    }
    return null;
  }

  FollowerProgress get(NodeId peer) {
    FollowerProgress follower = find(peer);
    if (follower == null) {
      throw new Invariant.ViolationException(
          "broken invariant: a leader tracks every member, but not " + peer);
    }
    return follower;
  }

  // ---- sending ----

  /** Sends new entries to every follower, as far as the windows allow. */
  void replicate() {
    followers.forEach(this::replicate);
  }

  void replicate(FollowerProgress follower) {
    startSnapshotIfCompacted(follower);
    RaftSettings settings = state.settings;
    RaftLog log = state.log;
    while (follower.next() <= log.lastIndex()
        && follower.canSend()
        && state.takesEntries(follower.peer)) {
      long from = follower.next();
      long to = log.endOfBatch(from, settings.maxAppendEntries(), settings.maxAppendBytes());
      if (to == log.lastIndex() && !follower.isIdle()) {
        // The last entries wait for the response, and then share a request with those that came
        // meanwhile.
        return;
      }
      send(follower, log.slice(from, to));
      follower.onSent(to, log.bytes(from, to));
    }
  }

  /** Sends a heartbeat to every follower. Does not wait for the disk. */
  void heartbeat() {
    followers.forEach(this::heartbeat);
  }

  /**
   * During a snapshot transfer the heartbeat names the last entry of the snapshot as the previous
   * one. The follower rejects it until the snapshot is installed, and then confirms it, even if its
   * first confirmation was lost.
   */
  private void heartbeat(FollowerProgress follower) {
    startSnapshotIfCompacted(follower);
    send(follower, List.of());
  }

  /**
   * Sends the new commit index to idle followers. Busy followers get it with their next entries,
   * which saves a message per commit.
   */
  void announceCommit() {
    for (FollowerProgress follower : followers) {
      if (lacksOnlyCommit(follower)) {
        heartbeat(follower);
      }
    }
  }

  boolean hasCommitToAnnounce() {
    return followers.stream().anyMatch(this::lacksOnlyCommit);
  }

  private boolean lacksOnlyCommit(FollowerProgress follower) {
    return follower.isIdle()
        && follower.mode() == FollowerProgress.Mode.REPLICATE
        && follower.next() > state.log.lastIndex()
        && follower.commitSent < state.commitIndex();
  }

  private void send(FollowerProgress follower, List<LogEntry> entries) {
    Snapshotter.ChunkSender sender = follower.sender();
    long prevIndex = sender == null ? follower.next() - 1 : sender.snapshot().lastIndex();
    long prevTerm = sender == null ? state.log.term(prevIndex) : sender.snapshot().lastTerm();
    follower.commitSent = state.commitIndex();
    state.send(
        follower.peer,
        new Message.AppendRequest(
            state.term(), prevIndex, prevTerm, entries, state.commitIndex(), readRound));
  }

  // ---- snapshots (§7) ----

  /**
   * Starts a snapshot transfer if the follower needs entries that this log no longer has.
   * Heartbeats check this too, so that a new follower of an idle group gets the snapshot
   * (openraft#1828, RATIS-2523).
   */
  private void startSnapshotIfCompacted(FollowerProgress follower) {
    if (follower.sender() == null && follower.next() <= state.log.baseIndex()) {
      follower.becomeSnapshot(new Snapshotter.ChunkSender(state, follower.peer));
    }
  }

  /** Sends chunks again that were not acknowledged. */
  void resendChunks() {
    for (FollowerProgress follower : followers) {
      Snapshotter.ChunkSender sender = follower.sender();
      if (sender != null) {
        sender.tick();
      }
    }
  }

  /** True if a snapshot is being sent to a follower that responds. */
  boolean isSendingSnapshot() {
    return followers.stream()
        .anyMatch(follower -> follower.sender() != null && isResponsive(follower));
  }

  boolean isResponsive(FollowerProgress follower) {
    return state.timeoutClockMs() - follower.heardMs < state.settings.electionTimeoutMaxMs();
  }

  /** True if another voter has the entry on its disk. */
  boolean hasVoterWith(long index) {
    return followers.stream()
        .anyMatch(follower -> follower.match() >= index && configuration.isVoter(follower.peer));
  }

  /** True if the disks of a majority have space, according to their nodes' reports. */
  boolean hasQuorumWithSpace() {
    return Quorum.holdsForMajority(configuration, voter -> !state.isDiskFull(voter));
  }

  // ---- what a majority has reached ----

  /** The last index that is durable on a majority. The leader, too, counts only durable entries. */
  long quorumMatch() {
    return reached(FollowerProgress::match, state.durability.durableIndex());
  }

  /** The latest time since which a majority has responded, on the timeout clock. */
  long quorumHeardMs() {
    return reached(follower -> follower.heardMs, state.timeoutClockMs());
  }

  /** The latest read round that a majority has confirmed. */
  long quorumReadRound() {
    return reached(follower -> follower.readRound, readRound);
  }

  void startReadRound(long round) {
    readRound = round;
  }

  /** {@code own} counts only while this node is a voter: it may be leaving (thesis §4.2.2). */
  private long reached(ToLongFunction<FollowerProgress> value, long own) {
    return Quorum.reached(
        configuration, voter -> voter.equals(state.self()) ? own : value.applyAsLong(get(voter)));
  }
}
