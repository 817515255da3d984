package dev.usher.sim;

import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.RecoveredState;
import java.util.List;

/** Observes a simulation without affecting it. */
public interface SimulationObserver {
  SimulationObserver NONE =
      new SimulationObserver() {
        @Override
        public void stepped(NodeId node, Input input, List<Output> outputs, RaftStatus after) {}

        @Override
        public void restarted(
            NodeId node, RecoveredState.HardState hardState, List<LogEntry> log) {}
      };

  /** Thrown by an observer to end the run. */
  final class StopSimulation extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  void stepped(NodeId node, Input input, List<Output> outputs, RaftStatus after);

  /** A node restarted with this durable state. */
  void restarted(NodeId node, RecoveredState.HardState hardState, List<LogEntry> log);

  /** The number of nodes that {@link #observe} runs for this seed. */
  static int nodesOf(long seed) {
    Scenario scenario = Scenario.of(seed).specified();
    return scenario.draw(scenario.newRandom()).all();
  }

  /**
   * Runs a seed with only the features that the specification has (see {@link
   * SimulationParameters#asSpecified}).
   *
   * @param mutant if it is a bug, the run ends when the simulator finds it
   * @throws SimulationFailure if a check fails without a mutant
   */
  static void observe(long seed, Mutant mutant, SimulationObserver observer) {
    try {
      Simulation.run(Scenario.of(seed).specified().with(mutant), observer);
    } catch (SimulationFailure e) {
      if (!(e.getCause() instanceof StopSimulation) && mutant == Mutant.NONE) {
        throw e;
      }
    }
  }
}
