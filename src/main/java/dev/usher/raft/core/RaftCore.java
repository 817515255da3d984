package dev.usher.raft.core;

import dev.usher.raft.Configuration;
import dev.usher.raft.GroupId;
import dev.usher.raft.Input;
import dev.usher.raft.LoggedMembers;
import dev.usher.raft.Message;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The Raft algorithm for one group on one node. {@link #step} takes one {@link Input} and returns
 * the {@link Output}s to carry out, in order; nothing else happens. Not thread-safe.
 *
 * <p>Messages may be lost, repeated, reordered and delayed. The disk may be slow, but confirms its
 * writes in order, and a restart must find everything that it confirmed.
 */
public final class RaftCore {
  /**
   * The time of a step.
   *
   * @param monotonicMs for timeouts; milliseconds since any fixed point, never decreasing
   * @param wallMs for the log time of entries; milliseconds since 1970, may jump
   */
  public record ClockReading(long monotonicMs, long wallMs) {}

  /**
   * The voters' wall clocks, compared with the one that log time follows.
   *
   * @param differencesMs of the clocks that are more than a second ahead (positive) or behind
   * @param hasMajority a majority agrees with the followed clock, so those that differ are wrong
   */
  public record ClockComparison(SortedMap<NodeId, Long> differencesMs, boolean hasMajority) {}

  private final GroupId group;
  private final RaftSettings settings;
  final RaftState state;
  private Output.StateChanged announcedState;
  private Configuration announcedConfiguration;
  private Invariant.@Nullable ViolationException violation;

  /**
   * Starts or restarts a node as a follower.
   *
   * @param group named in errors
   * @param recovered what is durable on this node's disk
   * @param random for election timeouts and request ids; a restart must not repeat the numbers
   * @param start the beginning of the first election timeout
   * @throws Invariant.ViolationException if {@code recovered} is not a possible log
   */
  public RaftCore(
      GroupId group,
      RaftSettings settings,
      RecoveredState recovered,
      RandomGenerator random,
      ClockReading start) {
    this.group = group;
    this.settings = settings;
    try {
      state = new RaftState(settings, recovered, random, start);
    } catch (Invariant.ViolationException e) {
      throw new Invariant.ViolationException(group, settings.self(), e);
    }
    announcedConfiguration = state.configurations.current();
    announcedState = currentState();
  }

  /**
   * Handles one input and returns what to do, in order.
   *
   * @throws Invariant.ViolationException if an impossible state is found. Every later call throws
   *     it again
   */
  public List<Output> step(ClockReading now, Input input) {
    if (violation != null) {
      throw violation;
    }
    try {
      state.startStep(now);
      dispatch(input);
      finishStep();
      return state.takeOutputs();
    } catch (Invariant.ViolationException e) {
      violation = new Invariant.ViolationException(group, settings.self(), e);
      throw violation;
    }
  }

  public RaftStatus status() {
    return new RaftStatus(
        state.role().role(),
        state.term(),
        Optional.ofNullable(state.role().leader()),
        state.log.lastIndex(),
        state.commitIndex(),
        state.mayCampaign() && !state.prefersOtherLeader());
  }

  /**
   * When the next {@link Input.Tick} is due, on the monotonic clock. That is at most one heartbeat
   * after the last step. Ask after every step, and keep the earliest answer since the last tick.
   */
  public long nextTickMs() {
    long nowMs = state.timeoutClockMs();
    long dueMs =
        Math.clamp(state.role().tickDueMs(), nowMs + 1, nowMs + state.settings.heartbeatMs());
    return state.monotonicMs() + dueMs - nowMs;
  }

  /** The configuration in effect on this node, committed or not. */
  public Configuration configuration() {
    return state.configurations.current();
  }

  /** What this node's log says about the members. */
  public LoggedMembers members() {
    return state.configurations.members(state.knownCommitIndex());
  }

  /** The position of a state machine that has applied every {@link Output.Apply} so far. */
  public RaftStatus.AppliedPosition appliedPosition() {
    long index = state.appliedIndex();
    return new RaftStatus.AppliedPosition(
        index, state.log.term(index), state.configurations.at(index));
  }

  /** Log time at the last step, as far as this node knows it. */
  public long logTimeMs() {
    return state.logClock.timeMs();
  }

  /** Only a leader knows the other clocks. */
  public ClockComparison compareClocks() {
    return state.logClock.compare();
  }

  /** The snapshot that a restart begins with. */
  public Optional<SnapshotMeta> snapshot() {
    return Optional.ofNullable(state.snapshotter.current());
  }

  /** True while this node accepts no entries, because its log must be compacted first. */
  public boolean isLogFull() {
    return state.snapshotter.isLogFull();
  }

  public boolean isTakingSnapshot() {
    return state.snapshotter.isTaking();
  }

  private void dispatch(Input input) {
    switch (input) {
      case Input.Tick ignored -> state.role().tick();
      case Input.Received received -> received(received);
      case Input.Propose proposal -> state.role().propose(List.of(proposal));
      case Input.ProposeAll all -> state.role().propose(all.proposals());
      case Input.Read read -> state.role().read(read.readId());
      case Input.TransferLeadership request -> state.role().transferLeadership(request);
      case Input.ChangeMembership request -> state.role().changeMembership(request);
      case Input.ConditionReported report -> state.reported(report);
      case Input.LoadChanged changed -> state.setBusy(changed.isBusy());
      case Input.LagChanged changed -> state.setLagging(changed.isLagging());
      case Input.LogTimeReported report -> {
        if (report.term() >= state.term()) {
          state.logClock.followLeader(report.timeMs());
        }
      }
      case Input.Disconnected disconnected -> state.role().disconnected(disconnected.node());
      case Input.DirectoryKnown known ->
          state.configurations.reportDirectory(known.node(), known.directory());
      case Input.RecordHistory request -> state.role().recordHistory(request.history());
      case Input.Persisted persisted -> {
        state.durability.confirmed(persisted.sequence(), state.timeoutClockMs());
        state.logRepair.persisted();
        state.role().persisted();
      }
      case Input.DiskFailed ignored -> {
        state.durability.failed();
        state.role().tick();
      }
      case Input.TakeSnapshot ignored -> state.snapshotter.request();
      case Input.ShortenRestart ignored -> state.snapshotter.shortenRestart();
      case Input.ReleaseLog ignored -> state.snapshotter.releaseLog();
      case Input.SnapshotTaken taken -> state.snapshotter.taken(taken.snapshot());
      case Input.SnapshotFailed ignored -> state.snapshotter.takeFailed();
      case Input.ChunkRead chunk -> state.role().chunkRead(chunk);
      case Input.ChunkUnreadable chunk -> state.role().chunkUnreadable(chunk);
      case Input.ChunkWritten chunk -> state.role().chunkWritten(chunk);
      case Input.SnapshotInstalled installed -> {
        if (state.snapshotter.installed(installed.snapshot())) {
          state.role().snapshotInstalled(installed.snapshot());
        }
      }
      case Input.InstallFailed failed -> {
        state.snapshotter.installFailed(failed.snapshot());
        state.role().installFailed(failed.snapshot());
      }
    }
  }

  // ---- terms (§5.1): the same rules in every role ----

  private void received(Input.Received received) {
    NodeId from = received.from();
    Message message = received.message();
    state.configurations.reportDirectory(from, received.directory());
    boolean isMember = state.configurations.recognizes(from, received.directory());
    if (from.equals(settings.self()) || !(isMember || isAcceptedFromAnyone(message))) {
      return;
    }
    // An emptied founder would count its own vote, although it has forgotten what it acknowledged.
    if (message instanceof Message.CandidateRequest
        && state.configurations.isEmptiedFounder(
            from, received.directory(), state.knownCommitIndex())) {
      return;
    }
    if (!isForAnyTerm(message)) {
      if (message instanceof Message.VoteRequest request && state.role().isDisruptive(request)) {
        return;
      }
      if (message.term() < state.term()) {
        rejectStale(from, message);
        return;
      }
      if (message.term() > state.term()) {
        state.adoptTerm(message.term());
      }
    }
    state.role().received(from, message);
  }

  /** Leaders and candidates may be members that this node's log does not name yet (§6). */
  private static boolean isAcceptedFromAnyone(Message message) {
    return message instanceof Message.CandidateRequest || message instanceof Message.LeaderRequest;
  }

  /**
   * A pre-vote request and a granted pre-vote count in any term and change none (thesis §9.6), and
   * so do lost entries.
   */
  private static boolean isForAnyTerm(Message message) {
    return message instanceof Message.PreVoteRequest
        || message instanceof Message.LostEntriesRequest
        || message instanceof Message.LostEntries
        || (message instanceof Message.PreVoteResponse response && response.granted());
  }

  /** Reports the current term to the sender of a request from an older term. */
  private void rejectStale(NodeId from, Message message) {
    long term = state.term();
    switch (message) {
      case Message.VoteRequest ignored -> state.send(from, new Message.VoteResponse(term, false));
      case Message.AppendRequest request ->
          state.send(from, new Message.AppendRejected(term, request.prevIndex(), 0, 0, 0));
      case Message.SnapshotChunk chunk ->
          state.send(from, new Message.AppendRejected(term, chunk.snapshot().lastIndex(), 0, 0, 0));
      case Message.ReadIndexRequest request ->
          state.send(from, new Message.ReadIndexRejected(term, request.readId()));
      case Message.PreVoteRequest ignored -> {}
      case Message.LostEntriesRequest ignored -> {}
      case Message.TimeoutNow ignored -> {}
      case Message.LogEndRequest ignored -> {}
      case Message.VoterResponse ignored -> {}
      case Message.LeaderResponse ignored -> {}
      case Message.FollowerResponse ignored -> {}
    }
  }

  // ---- end of a step ----

  private void finishStep() {
    Output.Persist persist = state.durability.flush(state.timeoutClockMs(), state.commitIndex());
    if (persist != null) {
      state.emit(persist);
    }
    state.applyCommitted();
    state.snapshotter.startIfDue();
    announceConfiguration();
    announceState();
  }

  private void announceConfiguration() {
    Configuration current = state.configurations.current();
    if (!announcedConfiguration.equals(current)) {
      state.emit(new Output.ConfigurationChanged(current));
    }
    announcedConfiguration = current;
  }

  private void announceState() {
    RoleState role = state.role();
    if (announcedState.role() != role.role()
        || announcedState.term() != state.term()
        || !Objects.equals(announcedState.leader().orElse(null), role.leader())) {
      announcedState = currentState();
      state.emit(announcedState);
    }
  }

  private Output.StateChanged currentState() {
    RoleState role = state.role();
    return new Output.StateChanged(role.role(), state.term(), Optional.ofNullable(role.leader()));
  }
}
