package dev.usher.sim.tla;

import dev.usher.raft.NodeId;
import dev.usher.sim.Mutant;
import dev.usher.sim.SimulationObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The trace of one simulation, from its start.
 *
 * @param steps recorded steps; each has several events
 */
record RecordedRun(long seed, int steps, List<TraceEvent> events) {
  private static final int STEPS = 400;

  /** Limits the search. About one seed in forty is suitable, for three nodes. */
  private static final int MAX_SEEDS = 20_000;

  static RecordedRun of(long seed) {
    TraceRecorder recorder = new TraceRecorder(STEPS);
    SimulationObserver.observe(seed, Mutant.NONE, recorder);
    return new RecordedRun(seed, recorder.steps(), List.copyOf(recorder.events()));
  }

  /** The first seeds with this number of nodes and an interesting trace. */
  static Stream<RecordedRun> troubled(long firstSeed, int nodes) {
    return LongStream.range(firstSeed, firstSeed + MAX_SEEDS)
        .filter(seed -> SimulationObserver.nodesOf(seed) == nodes)
        .mapToObj(RecordedRun::of)
        .filter(recording -> recording.nodes() == nodes && recording.isTroubled());
  }

  String name() {
    return "seed" + seed;
  }

  long nodes() {
    return events.stream().map(TraceEvent::node).distinct().count();
  }

  long count(String act) {
    return events.stream().filter(event -> event.act().equals(act)).count();
  }

  /** The number of truncations because of conflicting entries. */
  long conflicts() {
    Map<NodeId, Long> last = new HashMap<>();
    long conflicts = 0;
    for (TraceEvent event : events) {
      if (event.act().equals("is") || event.act().equals("restart")) {
        last.put(event.node(), event.number("last"));
      } else if (event.act().equals("persist")
          && event.number("from") <= last.getOrDefault(event.node(), 0L)) {
        conflicts++;
      }
    }
    return conflicts;
  }

  /** The trace must be complete, and have elections, restarts, conflicts and reads. */
  private boolean isTroubled() {
    return steps == STEPS
        && count("lead") > 1
        && count("restart") > 0
        && conflicts() > 0
        && count("grant read") > 0;
  }

  @Override
  public String toString() {
    return ("seed=%d steps=%d events=%d nodes=%d leaders=%d restarts=%d conflicts=%d commits=%d"
            + " reads=%d")
        .formatted(
            seed,
            steps,
            events.size(),
            nodes(),
            count("lead"),
            count("restart"),
            conflicts(),
            count("commit"),
            count("grant read"));
  }
}
