package dev.usher.sim;

import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Clients that swap and read seats, and check the results. A swap succeeds if its entry is applied
 * at the accepted (term, index). Otherwise its outcome is unknown, and the client repeats it with
 * the same sequence number or gives up.
 */
final class SimulatedClients {
  private static final long TIMEOUT_US = 1_000_000;

  /** One attempt of an operation, on one run of a node. */
  private record Attempt(
      int client, long id, int node, int incarnation, long minIndex, History.Operation operation) {}

  private record LogPosition(int node, long index) {}

  private record Accepted(Attempt attempt, long term) {}

  private record Ready(Attempt attempt, long index) {}

  private final Simulation sim;
  private final RandomGenerator random;
  private final SimulationParameters.Load load;
  private final History history = new History();
  private final Attempt[] current;
  private final History.Operation[] unfinished;
  private final long[] sequences;
  private final Map<LogPosition, Accepted> accepted = new HashMap<>();
  private final Map<Integer, ArrayDeque<Ready>> ready = new HashMap<>();
  private final Set<Long> rejectedIds = new HashSet<>();
  private long nextId = 1;
  private long acknowledgedIndex;
  boolean stopped;
  long writes;
  long reads;

  SimulatedClients(Simulation sim, RandomGenerator random, SimulationParameters.Load load) {
    this.sim = sim;
    this.random = random;
    this.load = load;
    current = new Attempt[load.clients()];
    unfinished = new History.Operation[load.clients()];
    sequences = new long[load.clients()];
  }

  long newId() {
    return nextId++;
  }

  /** Repeats the client's unfinished operation or starts a new one. */
  void turn(int client) {
    if (stopped) {
      return;
    }
    long id = newId();
    History.Operation operation = unfinished[client];
    if (operation == null || random.nextInt(3) == 0) {
      boolean isRead = random.nextDouble() < load.readShare();
      int seat = random.nextInt(RegisterStateMachine.SEATS);
      operation = history.call(seat, isRead ? 0 : id, sim.nowUs);
      if (!isRead) {
        sequences[client]++;
      }
      unfinished[client] = isRead ? null : operation;
    }
    SimulatedNode node = choose();
    Attempt attempt =
        new Attempt(client, id, node.number, node.incarnation, acknowledgedIndex, operation);
    current[client] = attempt;
    if (!node.up) {
      finish(attempt);
      return;
    }
    sim.schedule(TIMEOUT_US, new Simulation.SimulationEvent.GiveUp(client, id));
    RegisterStateMachine.Swap swap =
        new RegisterStateMachine.Swap(
            id, client, sequences[client], operation.seat, operation.value);
    sim.step(node, operation.isRead() ? new Input.Read(id) : new Input.Propose(id, swap.encode()));
  }

  void giveUp(int client, long attempt) {
    Attempt now = current[client];
    if (now != null && now.id() == attempt) {
      finish(now);
    }
  }

  void accepted(SimulatedNode node, Output.ProposalAccepted output) {
    Attempt attempt = find(node, output.proposalId());
    if (attempt != null) {
      accepted.put(
          new LogPosition(node.number, output.index()), new Accepted(attempt, output.term()));
    }
  }

  void rejected(SimulatedNode node, Output.ProposalRejected output) {
    rejectedIds.add(output.proposalId());
    end(find(node, output.proposalId()));
  }

  void readReady(SimulatedNode node, Output.ReadReady output) {
    Attempt attempt = find(node, output.readId());
    if (attempt != null) {
      ready
          .computeIfAbsent(node.number, ignored -> new ArrayDeque<>())
          .add(new Ready(attempt, output.index()));
      serveReads(node);
    }
  }

  void readRejected(SimulatedNode node, Output.ReadRejected output) {
    end(find(node, output.readId()));
  }

  /** Completes the operation that waits for this entry. */
  void applied(SimulatedNode node, LogEntry entry, long result) {
    if (entry.kind() == LogEntry.Kind.COMMAND && !rejectedIds.isEmpty()) {
      SimulationFailure.check(
          !rejectedIds.contains(RegisterStateMachine.idOf(entry)),
          "a rejected proposal is never applied",
          entry);
    }
    Accepted waiting = accepted.remove(new LogPosition(node.number, entry.index()));
    if (waiting == null || waiting.attempt().incarnation() != node.incarnation) {
      return;
    }
    Attempt attempt = waiting.attempt();
    if (waiting.term() == entry.term()) {
      SimulationFailure.check(
          RegisterStateMachine.idOf(entry) == attempt.id(),
          "(term, index) names one proposal",
          entry);
      acknowledgedIndex = Math.max(acknowledgedIndex, entry.index());
      writes++;
      if (isCurrent(attempt) && result != RegisterStateMachine.STALE) {
        attempt.operation().completed(sim.nowUs, result);
        unfinished[attempt.client()] = null;
      }
    }
    end(attempt);
  }

  void serveReads(SimulatedNode node) {
    ArrayDeque<Ready> waiting = ready.get(node.number);
    if (waiting != null && !waiting.isEmpty() && node.installing == null) {
      waiting.removeIf(
          read -> read.attempt().incarnation() != node.incarnation || isServed(node, read));
    }
  }

  private boolean isServed(SimulatedNode node, Ready read) {
    if (read.index() > node.machine.index) {
      return false;
    }
    Attempt attempt = read.attempt();
    SimulationFailure.check(
        node.machine.index >= attempt.minIndex(),
        "a read sees everything acknowledged before it",
        node.machine.index,
        read);
    acknowledgedIndex = Math.max(acknowledgedIndex, node.machine.index);
    reads++;
    if (isCurrent(attempt)) {
      attempt.operation().completed(sim.nowUs, node.machine.seats[attempt.operation().seat]);
      finish(attempt);
    }
    return true;
  }

  /** Called at the end of a run. */
  void check(long lastIndex) {
    SimulationFailure.check(
        acknowledgedIndex <= lastIndex, "acknowledged entries are not lost", this);
    history.check();
  }

  private void end(Attempt attempt) {
    if (attempt != null && isCurrent(attempt)) {
      finish(attempt);
    }
  }

  private void finish(Attempt attempt) {
    current[attempt.client()] = null;
    sim.schedule(
        1 + (long) (random.nextDouble() * 2 * load.thinkMeanUs()),
        new Simulation.SimulationEvent.Turn(attempt.client()));
  }

  private Attempt find(SimulatedNode node, long id) {
    for (Attempt attempt : current) {
      if (attempt != null && attempt.id() == id && attempt.incarnation() == node.incarnation) {
        return attempt;
      }
    }
    return null;
  }

  private boolean isCurrent(Attempt attempt) {
    Attempt now = current[attempt.client()];
    return now != null && now.id() == attempt.id();
  }

  /** Usually a node that believes to be the leader, sometimes any node. */
  private SimulatedNode choose() {
    int start = random.nextInt(sim.nodes.length);
    if (random.nextInt(4) != 0) {
      for (int i = 0; i < sim.nodes.length; i++) {
        SimulatedNode node = sim.nodes[(start + i) % sim.nodes.length];
        if (node.up && node.engine.role() == RaftStatus.Role.LEADER) {
          return node;
        }
      }
    }
    return sim.nodes[start];
  }

  @Override
  public String toString() {
    return "writes=" + writes + " reads=" + reads + " acknowledged index=" + acknowledgedIndex;
  }
}
