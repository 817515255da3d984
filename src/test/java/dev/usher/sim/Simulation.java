package dev.usher.sim;

import dev.usher.raft.Bytes;
import dev.usher.raft.HistoryId;
import dev.usher.raft.Input;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.SnapshotMeta;
import java.util.ArrayDeque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Runs a Raft group in one thread, from one seed. In the first phase, faults are injected and
 * safety is checked after every step. Then all faults end, and the group must serve clients and
 * converge (liveness; see {@link Convergence}).
 */
final class Simulation {
  /** An event that is scheduled for some time. */
  sealed interface SimulationEvent {
    record Tick(int node, int incarnation) implements SimulationEvent {}

    /**
     * @param condition of the sender; null if it does not tell it
     */
    record Deliver(SimulatedNode.Hello hello, int to, Message message, NodeCondition condition)
        implements SimulationEvent {}

    record DiskDone(int node, int incarnation, long sequence) implements SimulationEvent {}

    /** A snapshot file is complete and durable. */
    record FileDone(int node, int incarnation, SnapshotMeta snapshot, Bytes file)
        implements SimulationEvent {}

    /** A received snapshot is installed. */
    record Install(int node, int incarnation, SnapshotMeta snapshot) implements SimulationEvent {}

    /** An input that was delayed, for example by a pause of the node. */
    record Late(int node, int incarnation, Input input) implements SimulationEvent {}

    record Crash(int node, int incarnation) implements SimulationEvent {}

    /** The node can no longer send messages. */
    record Silence(int node) implements SimulationEvent {}

    record Restart(int node, int incarnation) implements SimulationEvent {}

    record Turn(int client) implements SimulationEvent {}

    record GiveUp(int client, long attempt) implements SimulationEvent {}

    record InjectFault() implements SimulationEvent {}

    record EarlyFault() implements SimulationEvent {}

    record Repair() implements SimulationEvent {}

    record EndFaults() implements SimulationEvent {}
  }

  private static final long TICK_US = 5_000;
  static final long REPAIR_INTERVAL_US = 500_000;

  record Result(
      long seed,
      int voters,
      long steps,
      int elections,
      int committed,
      long reads,
      SimulatedFaults.FaultCoverage coverage,
      SimulationTrace trace) {}

  private final Scenario scenario;
  private final SimulationParameters parameters;
  private final RandomGenerator random;
  private final EventQueue events = new EventQueue();
  private final SimulatedFaults.FaultCoverage coverage = new SimulatedFaults.FaultCoverage();
  private final SimulatedFaults faults;
  private final LagFaults lag;
  private final FounderFaults founders;
  private final SimulatedClients clients;
  private final SafetyChecker safety;
  private final SimulationObserver observer;
  private final OutputHandler.SnapshotOutputHandler snapshots;
  private final OutputHandler outputHandler;
  private final Convergence convergence;
  final SimulatedNode[] nodes;
  final SimulatedNetwork network;
  final SimulationTrace trace;
  long nowUs;
  private long steps;
  boolean faultsEnded;

  /** No quorum has all data, so the group need not serve again. The run ends with the faults. */
  boolean isDataLost;

  private Simulation(Scenario scenario, SimulationObserver observer, SimulationTrace trace) {
    this.scenario = scenario;
    this.observer = observer;
    this.trace = trace;
    random = scenario.newRandom();
    parameters = scenario.draw(random);
    nodes = new SimulatedNode[parameters.all()];
    SortedSet<NodeId> voters = new TreeSet<>();
    for (int i = 1; i <= parameters.nodes(); i++) {
      voters.add(new NodeId("n" + i));
    }
    for (int number = 0; number < nodes.length; number++) {
      double rate = 1 + (random.nextDouble() * 2 - 1) * parameters.drift();
      if (rate != 1) {
        coverage.saw(FaultKind.DRIFT);
      }
      nodes[number] = new SimulatedNode(number, scenario, parameters, voters, rate);
    }
    network = new SimulatedNetwork(parameters, random, coverage);
    faults = new SimulatedFaults(this, random, parameters.faultWeights(), coverage);
    lag = new LagFaults(this, scenario, coverage);
    founders = new FounderFaults(this, random, coverage);
    clients = new SimulatedClients(this, random, parameters.load());
    convergence = new Convergence(nodes, clients, faults.disks, parameters);
    safety = new SafetyChecker(nodes);
    for (SimulatedNode node : nodes) {
      node.safety = safety;
    }
    snapshots =
        new OutputHandler.SnapshotOutputHandler(this, random, parameters.diskMeanUs(), coverage);
    outputHandler =
        new OutputHandler(
            this,
            new OutputHandler.Parts(parameters, random, clients, snapshots, coverage),
            scenario.mutant());
  }

  SimulatedFaults faults() {
    return faults;
  }

  /**
   * Runs a scenario to its end.
   *
   * @throws SimulationFailure if a check fails, with everything needed to repeat the run
   */
  static Result run(Scenario scenario) {
    return run(scenario, SimulationObserver.NONE);
  }

  static Result run(Scenario scenario, SimulationObserver observer) {
    return run(scenario, observer, SimulationTrace.TAIL);
  }

  /**
   * @param traceLines how many of the last steps to keep
   */
  static Result run(Scenario scenario, SimulationObserver observer, int traceLines) {
    SimulationTrace trace = new SimulationTrace(traceLines);
    Simulation simulation = new Simulation(scenario, observer, trace);
    try (QuietLog quiet = new QuietLog()) {
      return simulation.run();
    } catch (RuntimeException e) {
      throw new SimulationFailure(
          new SimulationFailure.RunContext(
              scenario.command(), simulation.steps, simulation.parameters, trace),
          e);
    }
  }

  private Result run() {
    for (SimulatedNode node : nodes) {
      schedule(random.nextLong(TICK_US), new SimulationEvent.Tick(node.number, 0));
    }
    for (int client = 0; client < parameters.load().clients(); client++) {
      schedule(random.nextLong(500_000), new SimulationEvent.Turn(client));
    }
    schedule(random.nextLong(1_000_000), new SimulationEvent.InjectFault());
    schedule(parameters.faultyUs(), new SimulationEvent.EndFaults());
    if (scenario.emptiesAFounder()) {
      founders.begin();
    }
    while (!(faultsEnded && (isDataLost || convergence.isReached(nowUs)))) {
      SimulationEvent next = events.next();
      nowUs = events.nowUs();
      handle(next);
    }
    if (!isDataLost) {
      clients.check(safety.committed.size());
    }
    return new Result(
        scenario.seed(),
        parameters.nodes(),
        steps,
        safety.elections(),
        safety.committed.size(),
        clients.reads,
        coverage,
        trace);
  }

  void schedule(long delayUs, SimulationEvent event) {
    events.add(nowUs + delayUs, event);
  }

  private void handle(SimulationEvent event) {
    switch (event) {
      case SimulationEvent.Tick tick -> {
        SimulatedNode node = nodes[tick.node()];
        if (node.incarnation == tick.incarnation()) {
          schedule(TICK_US, tick);
          if (node.pausedUntilUs <= nowUs) {
            lag.tick(node);
            tickIfDue(node);
          }
        }
      }
      case SimulationEvent.Deliver deliver -> deliver(nodes[deliver.to()], deliver);
      case SimulationEvent.DiskDone done -> outputHandler.diskDone(nodes[done.node()], done);
      case SimulationEvent.Late late -> {
        if (nodes[late.node()].incarnation == late.incarnation()) {
          step(nodes[late.node()], late.input());
        }
      }
      case SimulationEvent.FileDone done -> {
        if (nodes[done.node()].incarnation == done.incarnation()) {
          snapshots.done(nodes[done.node()], done);
        }
      }
      case SimulationEvent.Install install -> {
        if (nodes[install.node()].incarnation == install.incarnation()) {
          snapshots.installed(nodes[install.node()], install.snapshot());
        }
      }
      case SimulationEvent.Crash crash -> {
        if (nodes[crash.node()].incarnation == crash.incarnation()) {
          faults.crash(nodes[crash.node()]);
        }
      }
      case SimulationEvent.Silence silence -> {
        if (!faultsEnded) {
          faults.silence(nodes[silence.node()]);
        }
      }
      case SimulationEvent.Repair repair -> {
        faults.memberFaults.repair();
        schedule(REPAIR_INTERVAL_US, repair);
      }
      case SimulationEvent.Restart restart -> restart(nodes[restart.node()], restart.incarnation());
      case SimulationEvent.Turn turn -> clients.turn(turn.client());
      case SimulationEvent.GiveUp giveUp -> clients.giveUp(giveUp.client(), giveUp.attempt());
      case SimulationEvent.InjectFault inject -> {
        if (!faultsEnded) {
          faults.inject();
          schedule(1 + random.nextLong(2 * parameters.faultMeanUs()), inject);
        }
      }
      case SimulationEvent.EarlyFault ignored -> founders.strike();
      case SimulationEvent.EndFaults ignored -> endFaults();
    }
  }

  private void deliver(SimulatedNode to, SimulationEvent.Deliver event) {
    SimulatedNode.Hello hello = event.hello();
    if (!to.accepts(hello)) {
      return;
    }
    if (to.up) {
      to.calledBy(hello);
      tellFirstDisk(to, hello.from());
    }
    if (event.condition() != null && event.message() instanceof Message.LeaderRequest request) {
      step(to, new Input.LogTimeReported(request.term(), event.condition().logTimeMs()));
    } else if (event.condition() != null) {
      step(
          to, new Input.ConditionReported(hello.from(), event.message().term(), event.condition()));
    }
    step(to, new Input.Received(hello.from(), hello.directory(), event.message()));
  }

  /** The specification knows no disks. */
  private void tellFirstDisk(SimulatedNode node, NodeId peer) {
    if (!scenario.asSpecified()) {
      node.firstDisk(peer).ifPresent(input -> step(node, input));
    }
  }

  /** As in RaftActor, a node ticks only when its engine has asked for it. */
  private void tickIfDue(SimulatedNode node) {
    if (node.now(nowUs).monotonicMs() < node.tickDueMs) {
      return;
    }
    node.tickDueMs = Long.MAX_VALUE;
    if (node.wasDiskFull != node.disk.isFull) {
      node.wasDiskFull = node.disk.isFull;
      step(node, new Input.ConditionReported(node.id, 0, node.condition(nowUs)));
    }
    step(node, new Input.Tick());
    if (node.engine.role() == RaftStatus.Role.LEADER) {
      node.engine.configuration().members().keySet().forEach(peer -> tellFirstDisk(node, peer));
    }
    if (parameters.hasHistory() && !node.hasHistory()) {
      identifyHistory(node);
    }
    if (node.up && node.isTimeAdvanceDue(nowUs)) {
      long id = clients.newId();
      step(node, new Input.Propose(id, RegisterStateMachine.timeAdvance(id)));
    }
  }

  /** Gives the cluster's history an identity. As in HistoryGuard. */
  private void identifyHistory(SimulatedNode node) {
    HistoryId committed = node.engine.history();
    if (committed.isKnown()) {
      node.hello = new SimulatedNode.Hello(node.id, node.directory(), committed);
    } else if (node.engine.role() == RaftStatus.Role.LEADER) {
      step(node, new Input.RecordHistory(new HistoryId("history-" + clients.newId())));
    }
  }

  /**
   * Conditions in responses under way, without those of terms that their receivers know to be over.
   */
  Stream<NodeCondition> conditionsInFlight() {
    return events.queue.stream()
        .flatMap(next -> {
          if (next.event() instanceof SimulationEvent.Late late
              && late.input() instanceof Input.ConditionReported report
              && report.term() >= nodes[late.node()].disk.state.term()) {
            return Stream.of(report.condition());
          }
          return next.event() instanceof SimulationEvent.Deliver deliver
                  && !(deliver.message() instanceof Message.LeaderRequest)
                  && deliver.message().term() >= nodes[deliver.to()].disk.state.term()
              ? Stream.ofNullable(deliver.condition())
              : Stream.empty();
        });
  }

  boolean isCommitted(long index) {
    return index <= safety.committed.size();
  }

  /** Passes an input to a node and carries out the outputs. Ignored if the node is down. */
  void step(SimulatedNode node, Input input) {
    if (!node.up) {
      return;
    }
    if (node.pausedUntilUs > nowUs) {
      schedule(
          node.pausedUntilUs - nowUs,
          new SimulationEvent.Late(node.number, node.incarnation, input));
      return;
    }
    steps++;
    node.noteLogTime(input, nowUs);
    List<Output> outputs = node.engine.step(node.now(nowUs), input);
    node.tickDueMs = Math.min(node.tickDueMs, node.engine.core().nextTickMs());
    trace.step(nowUs, node.number, input, outputs);
    for (Output output : outputs) {
      if (output instanceof Output.Persist persist) {
        outputHandler.persist(node, persist);
      }
    }
    RaftStatus status = node.engine.status();
    observer.stepped(node.id, input, outputs, status);
    node.safety.status(node, status);
    node.stepDownRule.stepped(input, status, nowUs);
    for (Output output : outputs) {
      outputHandler.carryOut(node, output);
    }
  }

  void crash(SimulatedNode node) {
    trace.note(nowUs, node.number, "crash");
    if (node.crash(random)) {
      coverage.saw(FaultKind.TORN);
    }
  }

  private void restart(SimulatedNode node, int incarnation) {
    if (!node.up && node.incarnation == incarnation) {
      trace.note(nowUs, node.number, "restart");
      node.restart(nowUs);
      observer.restarted(node.id, node.disk.state, node.disk.log.afterSnapshot());
      schedule(random.nextLong(TICK_US), new SimulationEvent.Tick(node.number, node.incarnation));
    }
  }

  private void endFaults() {
    trace.note(nowUs, 0, "all faults end");
    faultsEnded = true;
    network.endFaults();
    schedule(REPAIR_INTERVAL_US, new SimulationEvent.Repair());
    for (SimulatedNode node : nodes) {
      node.pausedUntilUs = Math.min(node.pausedUntilUs, nowUs);
      restart(node, node.incarnation);
    }
    faults.disks.endMost();
    convergence.begin(nowUs);
  }

  /** All nodes have stopped, and with them the connections between them. */
  void dataLost() {
    isDataLost = true;
    clients.stopped = true;
    events.dropMessages();
  }

  static int numberOf(NodeId id) {
    return id.value().charAt(1) - '1';
  }

  /** Orders events by time, and events of the same time by insertion. */
  private static final class EventQueue {
    private record Scheduled(long timeUs, long order, SimulationEvent event)
        implements Comparable<Scheduled> {
      @Override
      public int compareTo(Scheduled other) {
        int byTime = Long.compare(timeUs, other.timeUs);
        return byTime != 0 ? byTime : Long.compare(order, other.order);
      }
    }

    private final PriorityQueue<Scheduled> queue = new PriorityQueue<>();

    /**
     * Most waiting events are clients' timeouts. They are equally long, so they need no sorting.
     */
    private final ArrayDeque<Scheduled> timeouts = new ArrayDeque<>();

    private long order;
    private long nowUs;

    void add(long timeUs, SimulationEvent event) {
      (event instanceof SimulationEvent.GiveUp ? timeouts : queue)
          .add(new Scheduled(timeUs, order++, event));
    }

    void dropMessages() {
      queue.removeIf(next -> next.event() instanceof SimulationEvent.Deliver);
    }

    /** Removes the next event and advances the time to it. */
    SimulationEvent next() {
      boolean isTimeout = !timeouts.isEmpty() && timeouts.getFirst().compareTo(queue.element()) < 0;
      Scheduled next = isTimeout ? timeouts.remove() : queue.remove();
      nowUs = next.timeUs();
      return next.event();
    }

    long nowUs() {
      return nowUs;
    }
  }
}
