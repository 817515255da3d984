package dev.usher.raft.core;

import dev.usher.raft.Message;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads without log entries (§8, thesis §6.4). A read may use the commit index at the
 * time of its request, once a majority has confirmed that this node was still the leader then.
 *
 * <p>Confirmations are counted in rounds. Every request to the followers carries the current round
 * and every response repeats it. A read waits for a round that starts after it was requested. Only
 * one round is in flight; reads that arrive meanwhile share the next one.
 *
 * <p>A new leader learns the commit index of earlier terms only by committing an entry of its own,
 * so reads wait for that first (etcd#7331).
 */
final class ReadIndex {
  /** {@code requester} is the follower that asked, or null for a read on this node. */
  private record PendingRead(@Nullable NodeId requester, long readId, long round, long index) {}

  private final RaftState state;
  private final Replicator replicator;
  private final ArrayDeque<PendingRead> beforeFirstCommit = new ArrayDeque<>();
  private final ArrayDeque<PendingRead> pending = new ArrayDeque<>();
  private boolean committedInTerm;
  private long round;
  private long confirmedRound;

  ReadIndex(RaftState state, Replicator replicator) {
    this.state = state;
    this.replicator = replicator;
  }

  /** Rejects the read if pending reads have reached the limit for proposals in flight. */
  void request(@Nullable NodeId requester, long readId) {
    if (beforeFirstCommit.size() + pending.size() >= state.settings.maxInFlightProposals()) {
      reject(requester, readId);
    } else if (!committedInTerm) {
      beforeFirstCommit.addLast(new PendingRead(requester, readId, 0, 0));
    } else {
      enqueue(requester, readId);
      startRoundIfDue();
    }
  }

  /** The leader has committed an entry of its own term. */
  void committedInTerm() {
    if (committedInTerm) {
      return;
    }
    committedInTerm = true;
    for (PendingRead read : beforeFirstCommit) {
      enqueue(read.requester(), read.readId());
    }
    beforeFirstCommit.clear();
    startRoundIfDue();
  }

  /** Starts the next round, if one is needed, with the heartbeat that is about to be sent. */
  void beforeHeartbeat() {
    if (isNextRoundNeeded()) {
      startRound();
      acknowledged();
    }
  }

  /** A follower has responded, perhaps to a new round. */
  void acknowledged() {
    if (pending.isEmpty()) {
      return;
    }
    long reached = replicator.quorumReadRound();
    if (reached <= confirmedRound) {
      return;
    }
    confirmedRound = reached;
    for (PendingRead read = pending.peekFirst();
        read != null && read.round() <= confirmedRound;
        read = pending.peekFirst()) {
      pending.removeFirst();
      grant(read);
    }
    startRoundIfDue();
  }

  void rejectAll() {
    for (PendingRead read : beforeFirstCommit) {
      reject(read.requester(), read.readId());
    }
    for (PendingRead read : pending) {
      reject(read.requester(), read.readId());
    }
    beforeFirstCommit.clear();
    pending.clear();
  }

  private void enqueue(@Nullable NodeId requester, long readId) {
    pending.addLast(new PendingRead(requester, readId, round + 1, state.commitIndex()));
  }

  private boolean isNextRoundNeeded() {
    return !pending.isEmpty() && pending.getLast().round() > round;
  }

  private void startRoundIfDue() {
    if (isNextRoundNeeded() && round <= confirmedRound) {
      startRound();
      replicator.heartbeat();
      acknowledged();
    }
  }

  private void startRound() {
    round++;
    replicator.startReadRound(round);
  }

  private void grant(PendingRead read) {
    NodeId requester = read.requester();
    if (requester == null) {
      state.emit(new Output.ReadReady(read.readId(), read.index()));
    } else {
      state.send(
          requester, new Message.ReadIndexGranted(state.term(), read.readId(), read.index()));
    }
  }

  private void reject(@Nullable NodeId requester, long readId) {
    if (requester == null) {
      state.emit(new Output.ReadRejected(readId));
    } else {
      state.send(requester, new Message.ReadIndexRejected(state.term(), readId));
    }
  }

  /**
   * A follower's reads, which wait for a read index from the leader. The messages carry request ids
   * of their own, which start at a random number. So a late response, or one to an earlier run of
   * this node, cannot release another read (etcd#20418).
   */
  static final class ForwardedReads {
    private record ForwardedRead(long requestId, long readId, long deadlineMs) {}

    private final RaftState state;
    private final ArrayDeque<ForwardedRead> pending = new ArrayDeque<>();
    private long nextRequestId;

    ForwardedReads(RaftState state) {
      this.state = state;
      nextRequestId = state.randomRequestId();
    }

    /** Rejects the read if pending reads have reached the limit for proposals in flight. */
    void forward(NodeId leader, long readId) {
      if (pending.size() >= state.settings.maxInFlightProposals()) {
        state.emit(new Output.ReadRejected(readId));
        return;
      }
      long requestId = nextRequestId++;
      pending.addLast(
          new ForwardedRead(
              requestId, readId, state.timeoutClockMs() + state.settings.electionTimeoutMaxMs()));
      state.send(leader, new Message.ReadIndexRequest(state.term(), requestId));
    }

    void granted(long requestId, long index) {
      ForwardedRead read = remove(requestId);
      if (read != null) {
        state.emit(new Output.ReadReady(read.readId(), index));
      }
    }

    void rejected(long requestId) {
      ForwardedRead read = remove(requestId);
      if (read != null) {
        state.emit(new Output.ReadRejected(read.readId()));
      }
    }

    /** Rejects reads that the leader has not answered for the longest election timeout. */
    void expire() {
      for (ForwardedRead read = pending.peekFirst();
          read != null && read.deadlineMs() <= state.timeoutClockMs();
          read = pending.peekFirst()) {
        pending.removeFirst();
        state.emit(new Output.ReadRejected(read.readId()));
      }
    }

    void rejectAll() {
      for (ForwardedRead read : pending) {
        state.emit(new Output.ReadRejected(read.readId()));
      }
      pending.clear();
    }

    /** Responses almost always arrive in order, so the first read usually matches. */
    private @Nullable ForwardedRead remove(long requestId) {
      for (var reads = pending.iterator(); reads.hasNext(); ) {
        ForwardedRead read = reads.next();
        if (read.requestId() == requestId) {
          reads.remove();
          return read;
        }
      }
      return null;
    }
  }
}
