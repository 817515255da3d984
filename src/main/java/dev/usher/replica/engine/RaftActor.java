package dev.usher.replica.engine;

import dev.usher.raft.Bytes;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.Input;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.core.RaftCore;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.NodeStatus;
import dev.usher.replica.TransferResult;
import dev.usher.replica.peer.Frame;
import dev.usher.replica.peer.KnownNodes;
import dev.usher.replica.peer.PeerTransport;
import dev.usher.replica.peer.ProposalAttemptResult;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.StateExport;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link RaftCore} of one group: turns messages into its inputs, and its outputs into
 * messages to the disk, the peers, the state machine and the callers. The core decides, except that
 * this actor, on the leader, proposes an empty command when log time must advance, and a later
 * {@link ClusterVersion} when all members support it.
 */
public final class RaftActor extends AbstractBehavior<RaftActor.Command> {
  public sealed interface Command
      permits Tick,
          PeerMessage,
          Propose,
          ProposeBatch,
          Read,
          Transfer,
          ChangeMembership,
          GetStatus,
          Export,
          ShortenRestart,
          ReleaseLog,
          EngineInput,
          LogWriterActor.Reply,
          StateMachineActor.Installed {}

  private enum Tick implements Command {
    NOW
  }

  /**
   * A Raft message from another node.
   *
   * @param directory identity of the sender's disk
   * @param condition of the sender; only with its responses, and its requests as the leader
   */
  public record PeerMessage(
      NodeId from, DataDirectoryId directory, Message message, Optional<NodeCondition> condition)
      implements Command {}

  /** The reply is called once, on the callbacks executor. */
  public record Propose(Bytes envelope, Consumer<ProposalAttemptResult> reply) implements Command {}

  /** Sent to self with the first proposal, so it is handled after all that are in the mailbox. */
  private enum ProposeBatch implements Command {
    NOW
  }

  /**
   * Requests a read index. Exactly one of the two is called, on this actor's thread.
   *
   * @param ready gets the index that the state machine must have applied before the read
   * @param rejected no leader has confirmed an index; try again
   */
  record Read(LongConsumer ready, Runnable rejected) implements Command {}

  /**
   * Transfers leadership; NO_LEADER if this node is not the leader.
   *
   * @param target empty: the most up-to-date follower
   */
  public record Transfer(Optional<NodeId> target, Consumer<TransferResult> reply)
      implements Command {}

  public record ChangeMembership(MembershipChange change, Consumer<MembershipChange.Outcome> reply)
      implements Command {}

  public record GetStatus(Consumer<NodeStatus.GroupStatus> reply) implements Command {}

  /** Exports this node's state; empty before the first entry and while a snapshot is installed. */
  record Export(Consumer<Optional<StateExport>> reply) implements Command {}

  /**
   * Takes a snapshot if it is {@linkplain Input.ShortenRestart worth it}.
   *
   * @param done runs once a restart would begin with that snapshot, or none is being taken. A later
   *     message replaces it.
   */
  public record ShortenRestart(Runnable done) implements Command {}

  /**
   * {@linkplain Input.ReleaseLog Frees the memory} of applied entries.
   *
   * @param done runs once no snapshot is being taken. A later message replaces it.
   */
  record ReleaseLog(Runnable done) implements Command {}

  /** An input that is passed to the core unchanged. */
  public record EngineInput(Input input) implements Command {}

  /**
   * Dependencies of a group.
   *
   * @param random for election timeouts
   * @param progress of the state machine; may lag behind
   * @param onLeaderChanged must not block
   */
  record Dependencies(
      GroupId group,
      NodeContext node,
      RandomGenerator random,
      ActorRef<StateMachineActor.Command> stateMachine,
      Supplier<StateMachineActor.AppliedProgress> progress,
      Consumer<GroupReplica.KnownLeader> onLeaderChanged) {}

  private static final Logger LOG = LoggerFactory.getLogger(RaftActor.class);

  /** Shortest time between two entries that only advance log time. */
  private static final long TIME_ADVANCE_INTERVAL_MS = 250;

  /** Time between two checks whether all members support a later cluster version. */
  private static final long VERSION_CHECK_INTERVAL_MS = 1000;

  private static final long CLOCK_CHECK_INTERVAL_MS = 60_000;

  /** With more committed entries still to apply, a node lags: it would keep callers waiting. */
  static final long MAX_APPLY_LAG = 1000;

  private static final Runnable NOTHING = () -> {};

  private final GroupId group;
  private final NodeContext node;
  private final KnownNodes knownNodes;
  private final PeerTransport transport;
  private final ActorRef<StateMachineActor.Command> stateMachine;
  private final Supplier<StateMachineActor.AppliedProgress> progress;
  private final Consumer<GroupReplica.KnownLeader> onLeaderChanged;
  private final RaftCore core;
  private final HistoryGuard historyGuard;
  private final Lateness lateness;
  private final PendingProposals pendingProposals;
  private final PendingRequests pendingRequests = new PendingRequests();
  private final ActorRef<SnapshotActor.Command> snapshots;
  private Runnable cancelTick = NOTHING;
  private long tickDueMs = Long.MAX_VALUE;
  private Output.@Nullable Persist lastCompaction;
  private Runnable afterSnapshot = NOTHING;
  private Runnable afterRelease = NOTHING;
  private long nextId;
  private long timeAdvancedMs;
  private long versionCheckedMs;
  private int clusterVersion;
  private long clocksCheckedMs;
  private long publishedCommitIndex;

  /** This node's condition as last reported to the core. */
  private NodeCondition reported = NodeCondition.UNKNOWN;

  private boolean isLagging;
  private boolean isLogFull;
  private boolean isBusy;

  private RaftActor(
      ActorContext<Command> context, Dependencies dependencies, RecoveredState recovered) {
    super(context);
    this.group = dependencies.group();
    this.node = dependencies.node();
    this.knownNodes = node.peers().nodes();
    this.transport = node.peers().transport();
    this.stateMachine = dependencies.stateMachine();
    this.progress = dependencies.progress();
    this.onLeaderChanged = dependencies.onLeaderChanged();
    NodeContext.Environment environment = node.environment();
    RaftCore.ClockReading now = environment.clock().now();
    this.core = new RaftCore(group, node.settings(), recovered, dependencies.random(), now);
    this.historyGuard = new HistoryGuard(group, node, core);
    this.lateness = new Lateness(node.settings().heartbeatMs());
    if (recovered.damagedUntil().isPresent()
        && core.configuration().voters().equals(Set.of(node.settings().self()))) {
      LOG.error(
          "log cannot be repaired: group={}; no other voter has the lost entries. Save the"
              + " remaining data with 'usher snapshot save FILE --offline --data DIR', then restore"
              + " it with 'usher snapshot restore'",
          group);
    }
    this.timeAdvancedMs = now.monotonicMs();
    this.versionCheckedMs = now.monotonicMs();
    this.clocksCheckedMs = now.monotonicMs();
    this.snapshots =
        context.spawn(
            SnapshotActor.create(
                new SnapshotActor.Dependencies(
                    group,
                    node.storage().snapshots(),
                    context.getSelf(),
                    stateMachine,
                    environment.blocking())),
            "snapshots",
            DispatcherSelector.blocking());
    // This actor does not handle Terminated, so it fails when its child does.
    context.watch(snapshots);
    recovered.snapshot().ifPresent(current -> snapshots.tell(new SnapshotActor.RemoveOld(current)));
    // Includes entries that are committed and not yet applied, so the limit is above the core's.
    this.pendingProposals =
        new PendingProposals(
            4 * node.settings().maxInFlightProposals(),
            4 * node.settings().maxInFlightBytes(),
            environment.callbacks());
    publishMembers();
    scheduleTick();
  }

  /** Waking a thread is most of what an idle node pays for, so it ticks only when one is due. */
  private void scheduleTick() {
    long dueMs = core.nextTickMs();
    if (dueMs < tickDueMs) {
      tickDueMs = dueMs;
      cancelTick.run();
      var delay = Duration.ofMillis(dueMs - node.environment().clock().now().monotonicMs());
      ActorRef<Command> self = getContext().getSelf();
      cancelTick = transport.eventLoop().schedule(delay, () -> self.tell(Tick.NOW));
    }
  }

  static Behavior<Command> create(Dependencies dependencies, RecoveredState recovered) {
    // Pekko keeps this behavior as long as the actor runs, so it must not keep the recovered log.
    var untilStart = new AtomicReference<@Nullable RecoveredState>(recovered);
    return Behaviors.setup(context -> {
      context.setLoggerName(RaftActor.class);
      return new RaftActor(
          context, dependencies, Objects.requireNonNull(untilStart.getAndSet(null)));
    });
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::on)
        .onSignal(PostStop.class, stop -> stopped())
        .build();
  }

  private Behavior<Command> on(Command command) {
    reportLoad();
    handle(command);
    scheduleTick();
    return this;
  }

  private Behavior<Command> stopped() {
    cancelTick.run();
    historyGuard.stop();
    return this;
  }

  private void handle(Command command) {
    switch (command) {
      case Tick tick -> tick();
      case PeerMessage peer -> received(peer);
      case Propose propose -> propose(propose);
      case ProposeBatch batch -> step(pendingProposals.takeBatch());
      case Read read -> read(read);
      case Transfer transfer -> transfer(transfer);
      case ChangeMembership change -> changeMembership(change);
      case GetStatus getStatus -> getStatus.reply().accept(status());
      case Export export ->
          stateMachine.tell(new StateMachineActor.Export(core.appliedPosition(), export.reply()));
      case ShortenRestart shorten -> {
        step(new Input.ShortenRestart());
        afterSnapshot = shorten.done();
      }
      case ReleaseLog release -> {
        step(new Input.ReleaseLog());
        afterRelease = release.done();
      }
      case EngineInput input -> step(input.input());
      case LogWriterActor.Persisted persisted -> {
        reportCondition();
        step(new Input.Persisted(persisted.sequence()));
        removeOldSnapshots(persisted.sequence());
      }
      case LogWriterActor.Failed failed -> step(new Input.DiskFailed());
      case LogWriterActor.SnapshotNeeded needed -> step(new Input.TakeSnapshot());
      case StateMachineActor.Installed installed -> snapshotInstalled(installed);
    }
  }

  /** Reports a change of this node's condition to the core. */
  private void reportCondition() {
    NodeCondition condition = condition();
    if (condition.isDiskFull() != reported.isDiskFull()
        || condition.isBehind() != reported.isBehind()) {
      reported = condition;
      step(new Input.ConditionReported(node.settings().self(), 0, condition));
    }
  }

  private void reportLag() {
    boolean lags = core.status().commitIndex() - progress.get().index() > MAX_APPLY_LAG;
    if (lags != isLagging) {
      isLagging = lags;
      step(new Input.LagChanged(lags));
    }
  }

  /** Runs before each message, since a vote request may be ahead of the late tick in the queue. */
  private void reportLoad() {
    if (lateness.isBusy(node.environment().clock().now().monotonicMs(), tickDueMs) != isBusy) {
      isBusy = !isBusy;
      step(new Input.LoadChanged(isBusy));
    }
  }

  private void warnOfFullLog() {
    if (core.isLogFull() && !isLogFull) {
      LOG.warn("log full: group={}; accepting no entries until a snapshot is written", group);
    }
    isLogFull = core.isLogFull();
  }

  private void tick() {
    tickDueMs = Long.MAX_VALUE;
    reportCondition();
    reportLag();
    warnOfFullLog();
    long nowMs = step(new Input.Tick()).monotonicMs();
    publishClusterVersion();
    if (core.status().commitIndex() != publishedCommitIndex) {
      publishMembers();
    }
    if (!core.isTakingSnapshot() && lastCompaction == null) {
      afterSnapshot.run();
      afterSnapshot = NOTHING;
      afterRelease.run();
      afterRelease = NOTHING;
    }
    if (core.status().role() == RaftStatus.Role.LEADER) {
      leaderTick(nowMs);
    }
    // A leader has now told its core the founders' disks, which are recorded before the identity.
    historyGuard.identify().ifPresent(this::step);
  }

  private void publishMembers() {
    publishedCommitIndex = core.status().commitIndex();
    knownNodes.logChanged(group, core.members());
  }

  /**
   * Passes on the cluster version when the state machine has applied a new one that peers can have.
   */
  private void publishClusterVersion() {
    int applied = progress.get().clusterVersion();
    if (applied != clusterVersion && applied >= ClusterVersion.PREVIOUS) {
      clusterVersion = applied;
      knownNodes.clusterVersionRaised(clusterVersion);
      LOG.info("cluster version: group={} version={}", group, clusterVersion);
    }
  }

  private void leaderTick(long nowMs) {
    for (NodeId member : core.configuration().members().keySet()) {
      historyGuard.firstDisk(member).ifPresent(this::step);
    }
    if (isDeadlineDue() && nowMs - timeAdvancedMs >= TIME_ADVANCE_INTERVAL_MS) {
      timeAdvancedMs = nowMs;
      step(new Input.Propose(nextId++, EnvelopeCodec.TIME_ADVANCE));
    }
    if (nowMs - versionCheckedMs >= VERSION_CHECK_INTERVAL_MS) {
      versionCheckedMs = nowMs;
      proposeClusterVersion(supportedVersions());
    }
    if (nowMs - clocksCheckedMs >= CLOCK_CHECK_INTERVAL_MS) {
      clocksCheckedMs = nowMs;
      logDifferingClocks(core.compareClocks());
    }
  }

  /** Whether the state machine waits for an entry with a later log time, as to expire a hold. */
  private boolean isDeadlineDue() {
    OptionalLong deadlineMs = progress.get().nextDeadlineMs();
    return deadlineMs.isPresent() && deadlineMs.getAsLong() <= core.logTimeMs();
  }

  /** The latest cluster version of each member; 0 for one that is not connected. */
  private IntStream supportedVersions() {
    return core.configuration().members().keySet().stream().mapToInt(transport::clusterVersion);
  }

  /**
   * Proposes the lowest of these versions, if the group has an earlier one. The previous release's
   * version waits for no member: older peers are refused, so any majority that commits it supports
   * it.
   */
  private void proposeClusterVersion(IntStream supported) {
    int version = Math.max(ClusterVersion.PREVIOUS, supported.min().orElse(0));
    if (version > progress.get().clusterVersion()) {
      getContext()
          .getSelf()
          .tell(new EngineInput(new Input.Propose(nextId++, EnvelopeCodec.encodeVersion(version))));
    }
  }

  private static void logDifferingClocks(RaftCore.ClockComparison clocks) {
    String message =
        clocks.hasMajority()
            ? "wrong clock: node={} error={} ms; log time follows the other nodes. Synchronize its"
                + " clock (NTP)"
            : "clocks differ: node={} difference={} ms; no majority shows which clock is right."
                + " Check the clocks of all nodes (NTP)";
    clocks.differencesMs().forEach((member, ms) -> LOG.warn(message, member, ms));
  }

  private NodeCondition condition() {
    return new NodeCondition(
        node.environment().clock().now().wallMs(),
        node.logWriter().isDiskFull().getAsBoolean(),
        pendingProposals.isBehind() || core.isLogFull(),
        core.logTimeMs());
  }

  private void received(PeerMessage peer) {
    if (historyGuard.refuses(peer.message())) {
      return;
    }
    historyGuard.firstDisk(peer.from()).ifPresent(this::step);
    if (isResponse(peer.message())) {
      // A downgraded node sends no condition, so its last one must be reset.
      step(
          new Input.ConditionReported(
              peer.from(), peer.message().term(), peer.condition().orElse(NodeCondition.UNKNOWN)));
    } else if (peer.message() instanceof Message.LeaderRequest request) {
      peer.condition()
          .ifPresent(leader -> step(new Input.LogTimeReported(request.term(), leader.logTimeMs())));
    }
    step(new Input.Received(peer.from(), peer.directory(), peer.message()));
  }

  private void propose(Propose propose) {
    if (pendingProposals.isFull()) {
      pendingProposals.reply(propose.reply(), new ProposalAttemptResult.Overloaded());
    } else if (pendingProposals.addToBatch(nextId++, propose)) {
      getContext().getSelf().tell(ProposeBatch.NOW);
    }
  }

  private void read(Read read) {
    long id = nextId++;
    pendingRequests.addRead(id, read);
    step(new Input.Read(id));
  }

  private void transfer(Transfer transfer) {
    if (core.status().role() != RaftStatus.Role.LEADER) {
      transfer.reply().accept(TransferResult.NO_LEADER);
    } else if (pendingRequests.addTransfer(transfer.reply())) {
      step(new Input.TransferLeadership(transfer.target()));
    }
  }

  private void changeMembership(ChangeMembership change) {
    long id = nextId++;
    if (pendingRequests.addChange(id, change.reply())) {
      step(new Input.ChangeMembership(id, change.change()));
    }
  }

  private void snapshotInstalled(StateMachineActor.Installed installed) {
    long lastIndex = installed.snapshot().lastIndex();
    LOG.info("snapshot installed: group={} index={}", group, lastIndex);
    pendingProposals.snapshotInstalled(lastIndex);
    step(new Input.SnapshotInstalled(installed.snapshot()));
  }

  /** Keeps old snapshots until the compaction is durable: crash recovery needs them. */
  private void removeOldSnapshots(long persistedSequence) {
    Output.Persist compaction = lastCompaction;
    if (compaction != null && compaction.sequence() <= persistedSequence) {
      lastCompaction = null;
      compaction
          .compaction()
          .ifPresent(done -> snapshots.tell(new SnapshotActor.RemoveOld(done.snapshot())));
    }
  }

  private RaftCore.ClockReading step(Input input) {
    RaftCore.ClockReading now = node.environment().clock().now();
    for (Output output : core.step(now, input)) {
      execute(output);
    }
    return now;
  }

  private void execute(Output output) {
    switch (output) {
      case Output.Persist persist -> {
        if (persist.compaction().isPresent()) {
          lastCompaction = persist;
        }
        tellLogWriter(new LogWriterActor.Append(group, persist, getContext().getSelf().narrow()));
      }
      case Output.RepairCompleted repaired -> tellLogWriter(new LogWriterActor.LogRepaired(group));
      case Output.Send send -> send(send);
      case Output.Apply apply ->
          stateMachine.tell(
              new StateMachineActor.Apply(
                  apply.entries(), pendingProposals.committed(apply.entries())));
      case Output.ProposalAccepted accepted -> pendingProposals.accepted(accepted);
      case Output.ProposalRejected rejected -> pendingProposals.rejected(rejected);
      case Output.ReadReady ready -> pendingRequests.completeRead(ready);
      case Output.ReadRejected rejected -> pendingRequests.rejectRead(rejected);
      case Output.StateChanged changed -> stateChanged(changed);
      case Output.TransferAborted aborted ->
          pendingRequests.completeTransfers(TransferResult.ABORTED);
      case Output.ConfigurationChanged changed -> publishMembers();
      case Output.MembershipChangeResult result -> pendingRequests.completeChange(result);
      case Output.StartSnapshot start ->
          stateMachine.tell(new StateMachineActor.TakeSnapshot(start, snapshots));
      case Output.DiscardSnapshot discard ->
          snapshots.tell(new SnapshotActor.Discard(discard.snapshot()));
      case Output.ReadChunk read ->
          snapshots.tell(
              new SnapshotActor.Read(read.to(), read.snapshot(), read.offset(), read.maxBytes()));
      case Output.WriteChunk write ->
          snapshots.tell(new SnapshotActor.Write(write.snapshot(), write.offset(), write.data()));
      case Output.InstallSnapshot install ->
          snapshots.tell(new SnapshotActor.Install(install.snapshot()));
    }
  }

  private static boolean isResponse(Message message) {
    return message instanceof Message.FollowerResponse || message instanceof Message.VoterResponse;
  }

  private void send(Output.Send send) {
    transport.send(
        send.to(),
        new Frame.RaftMessage(
            group,
            send.message(),
            isResponse(send.message()) || send.message() instanceof Message.LeaderRequest
                ? Optional.of(condition())
                : Optional.empty()));
  }

  /** Runs after the frames of this step are sent, so that followers write while this disk does. */
  private void tellLogWriter(LogWriterActor.Command command) {
    transport.eventLoop().execute(() -> node.logWriter().actor().tell(command));
  }

  private void stateChanged(Output.StateChanged changed) {
    LOG.info(
        "role changed: group={} term={} role={} leader={}",
        group,
        changed.term(),
        changed.role(),
        changed.leader().map(NodeId::value).orElse("unknown"));
    boolean isLeader = changed.role() == RaftStatus.Role.LEADER;
    if (isLeader && core.status().lastIndex() == 1) {
      // A new group: the version precedes its first command. Members that are not connected have
      // no state of an older version, so they are not waited for.
      proposeClusterVersion(supportedVersions().filter(version -> version > 0));
    }
    if (isLeader) {
      pendingProposals.failOtherTerms(changed.term());
    } else {
      pendingProposals.failAll();
    }
    onLeaderChanged.accept(
        new GroupReplica.KnownLeader(changed.term(), isLeader, changed.leader()));
    if (changed.leader().isPresent()) {
      // A transfer has failed if the election made this node the leader again.
      pendingRequests.completeTransfers(isLeader ? TransferResult.ABORTED : TransferResult.DONE);
    }
  }

  private NodeStatus.GroupStatus status() {
    RaftStatus status = core.status();
    return new NodeStatus.GroupStatus(
        group,
        status.role(),
        status.term(),
        status.leader(),
        status.lastIndex(),
        status.commitIndex(),
        progress.get().index(),
        progress.get().clusterVersion(),
        core.configuration(),
        status.shouldLead());
  }
}
