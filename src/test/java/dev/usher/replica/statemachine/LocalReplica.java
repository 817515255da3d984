package dev.usher.replica.statemachine;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.GroupUnavailableException;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A replica without Raft, for tests of other packages. Every proposal is committed at once and
 * applied through a real {@link StateMachineHost}, so envelopes, log time and the request table
 * work as in a cluster. All results are complete when the call returns. Thread-safe.
 */
public final class LocalReplica<V> implements Replica<V> {
  /** 2026-01-01T00:00:00Z, the log time at the start. */
  public static final long START_MS = 1_767_225_600_000L;

  private static final NodeId SELF = new NodeId("node-1");

  private final GroupId group;
  private final Runnable afterEntry;
  private StateMachineHost<V> host;
  private StateMachine<V> stateMachine;
  private final List<Bytes> applied = new ArrayList<>();
  private final List<String> requestKeys = new ArrayList<>();
  private long wallMs = START_MS;
  private long logTimeMs = START_MS;
  private boolean available = true;
  private boolean losesProposal;
  private boolean losesAnswer;
  private Optional<Replica<V>> lagging = Optional.empty();
  private volatile Runnable beforeProposal = () -> {};
  private volatile Runnable beforeRead = () -> {};

  public LocalReplica(GroupId group, StateMachine<V> stateMachine) {
    this(group, stateMachine, () -> {});
  }

  /**
   * A replica whose node does more than apply the entries.
   *
   * @param afterEntry what the group's actor does after each entry
   */
  public LocalReplica(GroupId group, StateMachine<V> stateMachine, Runnable afterEntry) {
    this(group, stateMachine, afterEntry, ClusterVersion.NEWEST);
  }

  /** A replica of a cluster that may still have older nodes. */
  public LocalReplica(
      GroupId group, StateMachine<V> stateMachine, Runnable afterEntry, int clusterVersion) {
    this.group = group;
    this.afterEntry = afterEntry;
    this.stateMachine = stateMachine;
    this.host = new StateMachineHost<>(new RecordingStateMachine<>(stateMachine, applied));
    // As in a new cluster, but without an entry.
    host.restore(
        SnapshotContent.encode(
            0, host.timeMs(), clusterVersion, List.of(), stateMachine.snapshot()));
  }

  @Override
  public GroupId group() {
    return group;
  }

  @Override
  public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
    beforeProposal.run();
    return commit(proposal);
  }

  /** Runs the action on the thread of each later proposal, before that is committed. */
  public void beforeProposal(Runnable action) {
    beforeProposal = action;
  }

  private synchronized CompletionStage<ProposalOutcome> commit(Proposal proposal) {
    catchUp();
    if (!proposal.requestKey().isEmpty()) {
      requestKeys.add(proposal.requestKey());
    }
    var outcome =
        available && !losesProposal
            ? append(EnvelopeCodec.encode(proposal))
            : new ProposalOutcome.Rejected(ProposalOutcome.Reason.NO_LEADER);
    boolean timesOut = losesProposal || losesAnswer;
    losesProposal = false;
    losesAnswer = false;
    return CompletableFuture.completedFuture(timesOut ? new ProposalOutcome.Unknown() : outcome);
  }

  /** The next proposal answers at once that its outcome is unknown. */
  public synchronized void timeOutNext(boolean isApplied) {
    losesProposal = !isApplied;
    losesAnswer = isApplied;
  }

  /** The same for each later linearizable read. */
  public void beforeRead(Runnable action) {
    beforeRead = action;
  }

  @Override
  public <R> CompletionStage<R> read(Function<V, R> query, Duration timeout) {
    beforeRead.run();
    return readIfAvailable(query);
  }

  private synchronized <R> CompletionStage<R> readIfAvailable(Function<V, R> query) {
    catchUp();
    return available
        ? readStale(query)
        : CompletableFuture.failedFuture(new GroupUnavailableException(group));
  }

  @Override
  public synchronized <R> CompletionStage<R> readStale(Function<V, R> query) {
    return lagging.isPresent()
        ? lagging.get().readStale(query)
        : CompletableFuture.completedFuture(query.apply(host.view()));
  }

  /** Stale reads get an earlier state, until a linearizable read or a proposal catches up. */
  public synchronized void fallBehind(Replica<V> earlier) {
    lagging = Optional.of(earlier);
  }

  /** Ends the lag of {@link #fallBehind}. */
  public synchronized void catchUp() {
    lagging = Optional.empty();
  }

  @Override
  public synchronized int clusterVersion() {
    return host.clusterVersion();
  }

  @Override
  public synchronized boolean isLeader() {
    return available;
  }

  @Override
  public synchronized Optional<NodeId> leader() {
    return available ? Optional.of(SELF) : Optional.empty();
  }

  /** While false, proposals find no leader and reads fail, as without a quorum. */
  public synchronized void setAvailable(boolean available) {
    this.available = available;
  }

  /**
   * Sets the leader's clock, in milliseconds since 1970. Log time advances if the state machine has
   * a deadline that has passed, and never goes back.
   */
  public synchronized void setTime(long ms) {
    wallMs = ms;
    OptionalLong deadlineMs = host.nextDeadlineMs();
    if (deadlineMs.isPresent() && deadlineMs.getAsLong() <= ms) {
      append(EnvelopeCodec.TIME_ADVANCE);
    }
  }

  public synchronized void advanceTime(Duration step) {
    setTime(wallMs + step.toMillis());
  }

  /** The leader's clock, in milliseconds since 1970. */
  public synchronized long time() {
    return wallMs;
  }

  /** The commands that the state machine has applied, in order, without repeated requests. */
  public synchronized List<Bytes> applied() {
    return List.copyOf(applied);
  }

  /** The keys of the proposals since the last call. */
  public synchronized List<String> takeRequestKeys() {
    var taken = List.copyOf(requestKeys);
    requestKeys.clear();
    return taken;
  }

  /** The state machine's snapshot, without the request table. */
  public synchronized List<Bytes> pieces() {
    var pieces = new ArrayList<Bytes>();
    stateMachine.snapshot().forEachRemaining(pieces::add);
    return pieces;
  }

  /** Replaces the state machine by an empty one that is restored from a snapshot. */
  public synchronized void reinstall(StateMachine<V> empty) {
    var installed = new StateMachineHost<>(new RecordingStateMachine<>(empty, applied));
    installed.restore(host.snapshot());
    if (!installed.digest().equals(host.digest())) {
      throw new AssertionError("restoring a snapshot of " + group + " changed the state");
    }
    host = installed;
    stateMachine = empty;
  }

  /** An independent replica with the same state. */
  public synchronized LocalReplica<V> copy(StateMachine<V> empty) {
    var copy = new LocalReplica<>(group, empty);
    copy.host.restore(host.snapshot());
    return copy;
  }

  /** As the leader does when all members support the version. */
  public synchronized void raiseClusterVersion(int version) {
    append(EnvelopeCodec.encodeVersion(version));
  }

  private ProposalOutcome append(Bytes payload) {
    logTimeMs = Math.max(logTimeMs, wallMs);
    var outcome =
        host.apply(
            new LogEntry(1, host.appliedIndex() + 1, logTimeMs, LogEntry.Kind.COMMAND, payload));
    afterEntry.run();
    return outcome;
  }

  private record RecordingStateMachine<V>(StateMachine<V> delegate, List<Bytes> applied)
      implements StateMachine<V> {
    @Override
    public Bytes apply(long index, long timeMs, Bytes command) {
      applied.add(command);
      return delegate.apply(index, timeMs, command);
    }

    @Override
    public boolean isRefusal(Bytes result) {
      return delegate.isRefusal(result);
    }

    @Override
    public void clusterVersion(int version) {
      delegate.clusterVersion(version);
    }

    @Override
    public void advance(long index, long timeMs) {
      delegate.advance(index, timeMs);
    }

    @Override
    public OptionalLong nextDeadlineMs() {
      return delegate.nextDeadlineMs();
    }

    @Override
    public Iterator<Bytes> snapshot() {
      return delegate.snapshot();
    }

    @Override
    public void restore(Iterator<Bytes> pieces) {
      delegate.restore(pieces);
    }

    @Override
    public Bytes digest() {
      return delegate.digest();
    }

    @Override
    public V view() {
      return delegate.view();
    }
  }
}
