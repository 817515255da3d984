package dev.usher.sim;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.Input;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import dev.usher.raft.core.RaftCore;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** A node with its Raft core, disk, state machine and drifting clock. */
final class SimulatedNode {
  /** The {@link RaftCore}, or a {@link Mutant} around it. */
  interface Engine {
    List<Output> step(RaftCore.ClockReading now, Input input);

    RaftCore core();

    default RaftStatus status() {
      return core().status();
    }

    default RaftStatus.Role role() {
      return core().status().role();
    }

    default Configuration configuration() {
      return core().configuration();
    }

    default long logTimeMs() {
      return core().logTimeMs();
    }

    /** The identity of the cluster's history, once it is committed. */
    default HistoryId history() {
      return core().appliedPosition().configuration().history();
    }

    static Engine of(RaftCore core) {
      return new Engine() {
        @Override
        public List<Output> step(RaftCore.ClockReading now, Input input) {
          return core.step(now, input);
        }

        @Override
        public RaftCore core() {
          return core;
        }
      };
    }
  }

  /** What a node tells when it connects to another. */
  record Hello(NodeId from, DataDirectoryId directory, HistoryId history) {}

  private static final long WALL_START_MS = 1_700_000_000_000L;
  private static final long TIME_ADVANCE_INTERVAL_US = 250_000;
  static final GroupId GROUP = new GroupId("sim");

  final int number;
  final NodeId id;
  private final Scenario scenario;
  private final SimulationParameters parameters;
  private final double clockRate;
  private RaftSettings settings;

  Engine engine;
  Hello hello;
  int incarnation;

  /** Incremented when the disk is replaced. */
  int generation;

  /** The checks of the cluster that this node belongs to. */
  SafetyChecker safety;

  SafetyChecker.StepDownRule stepDownRule = new SafetyChecker.StepDownRule(this);

  final DiskModel disk;

  /** The disk with which each founder has first called. It outlasts a crash, as FirstDisks does. */
  private final Map<NodeId, DataDirectoryId> firstDisks = new HashMap<>();

  boolean up = true;
  long pausedUntilUs;

  /** The node's next tick is due at this time of its monotonic clock. */
  long tickDueMs;

  /** How wrong the wall clock is. Others are right, as NTP keeps them. */
  long wallSkewMs;

  /** How old the newest log time was that this process has found in its log or been told. */
  long missedMs;

  /** The log in memory: what is on disk and what is being written. */
  LogModel view = new LogModel();

  RegisterStateMachine machine = new RegisterStateMachine();
  SnapshotMeta installing;
  final ByteArrayOutputStream receiving = new ByteArrayOutputStream();
  long seenTerm;
  long seenCommit;

  boolean wasDiskFull;
  boolean isLagging;
  boolean isBusy;

  /** When this node last proposed to advance log time. */
  private long timeAdvancedUs;

  /**
   * @param founders of the group. If this node is not one of them, it waits to be added
   */
  SimulatedNode(
      int number,
      Scenario scenario,
      SimulationParameters parameters,
      SortedSet<NodeId> founders,
      double clockRate) {
    this.number = number;
    this.id = new NodeId("n" + (number + 1));
    this.scenario = scenario;
    this.parameters = parameters;
    this.clockRate = clockRate;
    settings = settings(founders);
    hello = new Hello(id, directory(), HistoryId.UNKNOWN);
    disk = new DiskModel(newLog());
    engine = boot(0);
  }

  /** With a new, empty disk. */
  private RaftSettings settings(SortedSet<NodeId> founders) {
    String disk = "disk-" + (number + 1) + "-" + generation;
    boolean isFounder = founders.contains(id);
    return parameters
        .settings(id, isFounder ? founders : new TreeSet<>())
        .withDirectory(
            isFounder ? DataDirectoryId.ofFounder(disk) : DataDirectoryId.ofJoiner(disk));
  }

  private RealLog newLog() {
    int segmentBytes = scenario.segmentBytes();
    return segmentBytes == 0 ? null : new RealLog(directory(), segmentBytes);
  }

  /**
   * False if the caller's data is of another cluster, or may be: it has no history, and is no
   * member with this disk. As in PeerServer.
   */
  boolean accepts(Hello caller) {
    return scenario.mutant() == Mutant.MIXES_HISTORIES
        || !hasHistory()
        || (caller.history().isKnown()
            ? caller.history().equals(hello.history())
            : engine.configuration().recognizes(caller.from(), caller.directory()));
  }

  /** Remembers the disk of a founder. As in KnownNodes. */
  void calledBy(Hello caller) {
    if (engine.configuration().recognizes(caller.from(), caller.directory())) {
      firstDisks.putIfAbsent(caller.from(), caller.directory());
    }
  }

  /** The disk that this node remembers of a founder, if its log names none. As in HistoryGuard. */
  Optional<Input> firstDisk(NodeId peer) {
    Configuration.Identity member = engine.configuration().members().get(peer);
    return member == null || member.directory().isKnown()
        ? Optional.empty()
        : Optional.ofNullable(firstDisks.get(peer)).map(it -> new Input.DirectoryKnown(peer, it));
  }

  boolean hasCommittedAllDisks() {
    return engine.core().appliedPosition().configuration().members().values().stream()
        .allMatch(member -> member.directory().isKnown());
  }

  DataDirectoryId directory() {
    return settings.directory();
  }

  /** True if this node knows the identity of its cluster's history. */
  boolean hasHistory() {
    return hello.history().isKnown();
  }

  boolean isFounder() {
    return !settings.voters().isEmpty();
  }

  boolean isOnlyFounder() {
    return settings.voters().size() == 1;
  }

  /** Updates {@link #missedMs}, before the engine gets the input. */
  void noteLogTime(Input input, long timeUs) {
    long toldMs =
        switch (input) {
          case Input.LogTimeReported report when report.term() >= seenTerm -> report.timeMs();
          case Input.ConditionReported report when report.term() >= seenTerm ->
              report.condition().logTimeMs();
          default -> 0;
        };
    missedMs = Math.min(missedMs, wallMs(timeUs) - toldMs);
  }

  RaftCore.ClockReading now(long timeUs) {
    return new RaftCore.ClockReading(
        (long) (timeUs * clockRate / 1000), wallMs(timeUs) + wallSkewMs);
  }

  /** What a right wall clock shows. */
  static long wallMs(long timeUs) {
    return WALL_START_MS + timeUs / 1000;
  }

  /** What this node tells with its responses, and with its requests as the leader. */
  NodeCondition condition(long timeUs) {
    return new NodeCondition(
        now(timeUs).wallMs(), disk.isFull, engine.core().isLogFull(), engine.logTimeMs());
  }

  /** True if this leader must advance log time, because a hold has ended. As in RaftActor. */
  boolean isTimeAdvanceDue(long timeUs) {
    boolean isDue =
        timeUs - timeAdvancedUs >= TIME_ADVANCE_INTERVAL_US
            && machine.isHeld()
            && engine.role() == RaftStatus.Role.LEADER
            && machine.nextDeadlineMs() <= engine.logTimeMs();
    timeAdvancedUs = isDue ? timeUs : timeAdvancedUs;
    return isDue;
  }

  /** Stops the node. Returns whether a write was torn. */
  boolean crash(RandomGenerator random) {
    up = false;
    incarnation++;
    installing = null;
    return disk.crash(random);
  }

  RegisterStateMachine decode(byte[] file) {
    return RegisterStateMachine.decode(
        file, scenario.mutant() != Mutant.FORGETS_REQUESTS_IN_SNAPSHOTS);
  }

  void restart(long timeUs) {
    up = true;
    pausedUntilUs = 0;
    tickDueMs = 0;
    view = disk.log.copy();
    machine =
        disk.log.snapshot == null
            ? new RegisterStateMachine()
            : decode(disk.files.get(disk.log.snapshot));
    seenCommit = 0;
    stepDownRule = new SafetyChecker.StepDownRule(this);
    wasDiskFull = false;
    isLagging = false;
    isBusy = false;
    seenTerm = disk.state.term();
    engine = boot(timeUs);
  }

  /**
   * Replaces the disk of the stopped node.
   *
   * @param asFounder starts a group with the other founders, otherwise waits to be added to one
   */
  void wipe(boolean asFounder) {
    generation++;
    settings = settings(asFounder ? settings.voters() : new TreeSet<>());
    hello = new Hello(id, directory(), HistoryId.UNKNOWN);
    disk.wipe(newLog());
    firstDisks.clear();
  }

  /** Starts a write. The view changes at once, the disk later. */
  void startWrite(Output.Persist write) {
    disk.startWrite(write);
    view.apply(write);
  }

  private Engine boot(long timeUs) {
    RandomGenerator random =
        RandomGeneratorFactory.of("L64X128MixRandom")
            .create(scenario.seed() * 1_000_003 + number * 101L + incarnation);
    Mutant mutant = scenario.mutant();
    RecoveredState recovered = mutant.recovered(disk.recovered());
    missedMs =
        wallMs(timeUs)
            - (recovered.entries().isEmpty()
                ? recovered.snapshot().map(SnapshotMeta::lastTimeMs).orElse(0L)
                : recovered.entries().getLast().timeMs());
    return mutant.wrap(new RaftCore(GROUP, settings, recovered, random, now(timeUs)), settings);
  }
}
