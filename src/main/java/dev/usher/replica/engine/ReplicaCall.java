package dev.usher.replica.engine;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.GroupUnavailableException;
import dev.usher.replica.ProposalOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A proposal or read of a caller of {@link GroupReplica}, over one or more attempts. The first
 * attempt starts on the caller's thread; all others are made by the {@link RetryActor}.
 */
abstract sealed class ReplicaCall {
  private final long deadlineMs;

  /** Number of the current attempt. Results of earlier ones are ignored. */
  private volatile int attempt;

  private volatile long attemptStartedMs;

  /** Node that the current attempt was sent to; null while the call waits for a leader. */
  private volatile @Nullable NodeId attemptNode;

  private ReplicaCall(long deadlineMs) {
    this.deadlineMs = deadlineMs;
  }

  abstract boolean isDone();

  /** Completes the call because its deadline has passed. */
  abstract void expire();

  final boolean isExpired(long nowMs) {
    return nowMs >= deadlineMs;
  }

  /** Returns the number of the new attempt. */
  final int startAttempt(NodeId node, long nowMs) {
    int next = attempt + 1;
    attemptStartedMs = nowMs;
    attemptNode = node;
    attempt = next;
    return next;
  }

  /** Ends the current attempt without a result. */
  final void waitForLeader() {
    attemptNode = null;
  }

  final int attempt() {
    return attempt;
  }

  final long attemptStartedMs() {
    return attemptStartedMs;
  }

  final @Nullable NodeId attemptNode() {
    return attemptNode;
  }

  /** A proposal. Only a repeatable one may be proposed more than once. */
  static final class ProposalCall extends ReplicaCall {
    private final Bytes envelope;
    private final boolean isRepeatable;
    private final CompletableFuture<ProposalOutcome> outcome = new CompletableFuture<>();
    private volatile boolean mayBeInLog;
    private volatile long forwardId;
    private volatile long answerTerm;

    ProposalCall(Bytes envelope, boolean isRepeatable, long deadlineMs) {
      super(deadlineMs);
      this.envelope = envelope;
      this.isRepeatable = isRepeatable;
    }

    Bytes envelope() {
      return envelope;
    }

    boolean isRepeatable() {
      return isRepeatable;
    }

    CompletableFuture<ProposalOutcome> outcome() {
      return outcome;
    }

    /** Completes the call with the answer to an attempt that went to the leader of this term. */
    void answer(long term, ProposalOutcome answer) {
      if (!outcome.isDone()) {
        answerTerm = term;
        outcome.complete(answer);
      }
    }

    long answerTerm() {
      return answerTerm;
    }

    /** True if an earlier attempt was appended to the log, or may still be. */
    boolean mayBeInLog() {
      return mayBeInLog;
    }

    void markMayBeInLog() {
      mayBeInLog = true;
    }

    /** Id of the latest attempt that was forwarded to another node; 0 if there was none. */
    long forwardId() {
      return forwardId;
    }

    void setForwardId(long id) {
      forwardId = id;
    }

    @Override
    boolean isDone() {
      return outcome.isDone();
    }

    /**
     * Reads the fields in the opposite order of {@link RetryActor}'s writes, so that a lost attempt
     * never becomes Rejected.
     */
    @Override
    void expire() {
      outcome.complete(
          attemptNode() != null || mayBeInLog
              ? new ProposalOutcome.Unknown()
              : new ProposalOutcome.Rejected(ProposalOutcome.Reason.NO_LEADER));
    }
  }

  /**
   * A read. Retrying is always safe.
   *
   * @param <V> the state machine's view
   * @param <R> the query's result
   */
  static final class ReadCall<V, R> extends ReplicaCall {
    private final GroupId group;
    private final Function<V, R> query;
    private final Executor callbacks;
    private final CompletableFuture<R> result = new CompletableFuture<>();

    /** Only the state machine's thread uses it. */
    private boolean hasRun;

    ReadCall(GroupId group, Function<V, R> query, Executor callbacks, long deadlineMs) {
      super(deadlineMs);
      this.group = group;
      this.query = query;
      this.callbacks = callbacks;
    }

    CompletableFuture<R> result() {
      return result;
    }

    /**
     * Runs the query, unless an attempt that was taken for lost has done so. The caller's
     * continuations run on the callbacks executor.
     */
    void run(V view) {
      if (hasRun) {
        return;
      }
      hasRun = true;
      try {
        R answer = query.apply(view);
        callbacks.execute(() -> result.complete(answer));
      } catch (RuntimeException e) {
        callbacks.execute(() -> result.completeExceptionally(e));
      }
    }

    /** Too many reads wait for the state machine. */
    void reject() {
      callbacks.execute(
          () -> result.completeExceptionally(GroupUnavailableException.overloaded(group)));
    }

    @Override
    boolean isDone() {
      return result.isDone();
    }

    @Override
    void expire() {
      result.completeExceptionally(new GroupUnavailableException(group));
    }
  }
}
