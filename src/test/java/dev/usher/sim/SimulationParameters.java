package dev.usher.sim;

import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.random.RandomGenerator;

/**
 * The random parameters of a run. Each seed enables only some faults (swarm testing), because too
 * many faults at once can hide a bug. Times are microseconds of simulated time.
 */
record SimulationParameters(
    int nodes,
    int spares,
    Net net,
    double diskMeanUs,
    double drift,
    long faultMeanUs,
    Map<FaultKind, Integer> faultWeights,
    Load load,
    Limits limits,
    RaftSettings.SnapshotSettings snapshots,
    long faultyUs) {
  private static final int FREQUENT_WEIGHT = 20;

  /** Faults that happen in every run. */
  private static final Map<FaultKind, Integer> BASIC_WEIGHTS =
      Map.of(FaultKind.CRASH, 1, FaultKind.ISOLATE_LEADER, 1, FaultKind.LATE_LEADER, 2);

  /** {@code loss}, {@code duplication} and {@code stragglers} are shares of all messages. */
  record Net(double loss, double duplication, double delayMeanUs, double stragglers) {}

  record Load(int clients, long thinkMeanUs, double readShare) {}

  record Limits(
      int maxInFlightProposals, int maxAppendEntries, int maxAppendBytes, int maxInFlightAppends) {
    int entriesPerRequest() {
      return Math.clamp(maxAppendBytes / RegisterStateMachine.SWAP_BYTES, 1, maxAppendEntries);
    }
  }

  static SimulationParameters draw(RandomGenerator random) {
    int[] sizes = {1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 6, 7};
    Map<FaultKind, Integer> weights = new EnumMap<>(FaultKind.class);
    for (FaultKind kind : FaultKind.striking()) {
      weights.put(kind, random.nextInt(5) < 3 ? 0 : random.nextInt(1, 10));
    }
    if (random.nextInt(4) != 0) {
      weights.remove(FaultKind.EMPTY_FOUNDERS); // rare, since it ends the run early
    }
    BASIC_WEIGHTS.forEach((kind, weight) -> weights.merge(kind, weight, Integer::sum));
    return new SimulationParameters(
            sizes[random.nextInt(sizes.length)],
            random.nextInt(3),
            new Net(
                random.nextBoolean() ? 0 : random.nextDouble(0.3),
                random.nextBoolean() ? 0 : random.nextDouble(0.5),
                between(random, 100, 30_000),
                random.nextBoolean() ? 0 : random.nextDouble(0.3)),
            between(random, 50, 20_000),
            random.nextDouble(0.05),
            (long) between(random, 100_000, 2_000_000),
            weights,
            new Load(
                random.nextInt(1, 8), (long) between(random, 500, 50_000), random.nextDouble(0.8)),
            new Limits(
                random.nextInt(2, 200),
                random.nextInt(1, 50),
                random.nextInt(1, 2000),
                random.nextInt(1, 10)),
            new RaftSettings.SnapshotSettings(
                random.nextInt(4) == 0 ? Long.MAX_VALUE : (long) between(random, 200, 100_000),
                random.nextInt(100),
                random.nextInt(100, 3000)),
            random.nextLong(3_000_000, 8_000_000))
        .withTrailingBytes();
  }

  /**
   * Limits the trailing entries in bytes in half of the runs. The limit comes from a number that is
   * drawn anyway, since one more draw would change the runs of all seeds that tests name.
   */
  private SimulationParameters withTrailingBytes() {
    long bytes = faultyUs % 2 == 0 ? snapshots.trailingBytes() : faultyUs % 4000;
    var limited =
        new RaftSettings.SnapshotSettings(
            snapshots.intervalBytes(), snapshots.trailingEntries(), bytes, snapshots.chunkBytes());
    return with(nodes, spares, net, drift, faultWeights, limited);
  }

  /** Without the features that src/test/tla does not specify. */
  SimulationParameters asSpecified() {
    SimulationParameters specified = with(nodes, 0, net, drift, faultWeights, snapshots);
    for (FaultKind kind : FaultKind.NOT_SPECIFIED) {
      specified = specified.without(kind);
    }
    return specified;
  }

  /** With this number of voters, and no other nodes. */
  SimulationParameters withNodes(int voters) {
    return with(voters, 0, net, drift, faultWeights, snapshots);
  }

  SimulationParameters without(FaultKind kind) {
    Map<FaultKind, Integer> less = new EnumMap<>(faultWeights);
    less.remove(kind);
    Net calmer =
        new Net(
            kind == FaultKind.LOSS ? 0 : net.loss,
            kind == FaultKind.DUPLICATION ? 0 : net.duplication,
            net.delayMeanUs,
            kind == FaultKind.STRAGGLER ? 0 : net.stragglers);
    RaftSettings.SnapshotSettings fewer =
        kind == FaultKind.SNAPSHOT
            ? new RaftSettings.SnapshotSettings(
                Long.MAX_VALUE,
                snapshots.trailingEntries(),
                snapshots.trailingBytes(),
                snapshots.chunkBytes())
            : snapshots;
    return with(nodes, spares, calmer, kind == FaultKind.DRIFT ? 0 : drift, less, fewer);
  }

  /** With no other faults than those of every run. */
  SimulationParameters withBasicFaults() {
    return with(nodes, spares, net, drift, new EnumMap<>(BASIC_WEIGHTS), snapshots);
  }

  /** With this fault much more often. */
  SimulationParameters withMore(FaultKind kind) {
    Map<FaultKind, Integer> more = new EnumMap<>(faultWeights);
    more.merge(kind, FREQUENT_WEIGHT, Integer::sum);
    int spare = kind == FaultKind.MEMBERS ? Math.max(1, spares) : spares;
    return with(nodes, spare, net, drift, more, snapshots);
  }

  private SimulationParameters with(
      int nodes,
      int spares,
      Net net,
      double drift,
      Map<FaultKind, Integer> faultWeights,
      RaftSettings.SnapshotSettings snapshots) {
    return new SimulationParameters(
        nodes,
        spares,
        net,
        diskMeanUs,
        drift,
        faultMeanUs,
        faultWeights,
        load,
        limits,
        snapshots,
        faultyUs);
  }

  /**
   * True if nodes tell each other their clocks and disk space. Otherwise they are like nodes of an
   * older version, and the run is faster.
   */
  boolean tellsConditions() {
    return faultWeights.getOrDefault(FaultKind.CLOCK_JUMP, 0) > 0
        || faultWeights.getOrDefault(FaultKind.DISK_FULL, 0) > 0;
  }

  /** False for a cluster of older versions. */
  boolean hasHistory() {
    return faultWeights.getOrDefault(FaultKind.EMPTY_FOUNDERS, 0) > 0;
  }

  int all() {
    return nodes + spares;
  }

  RaftSettings settings(NodeId id, SortedSet<NodeId> voters) {
    return new RaftSettings(
            id,
            voters,
            50,
            150,
            300,
            limits.maxInFlightProposals(),
            4096,
            limits.maxAppendEntries(),
            limits.maxAppendBytes(),
            limits.maxInFlightAppends())
        .withSnapshots(snapshots);
  }

  /** A log-uniform random number. */
  private static double between(RandomGenerator random, double low, double high) {
    return low * Math.pow(high / low, random.nextDouble());
  }
}
