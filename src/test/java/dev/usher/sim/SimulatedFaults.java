package dev.usher.sim;

import dev.usher.raft.Input;
import dev.usher.raft.RaftStatus;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Injects faults at random times, weighted per kind. */
final class SimulatedFaults {
  private final Simulation sim;
  private final RandomGenerator random;
  private final Map<FaultKind, Integer> weights;
  private final FaultCoverage coverage;
  final MemberFaults memberFaults;
  final DiskFaults disks;
  final ClockFaults clocks;

  SimulatedFaults(
      Simulation sim,
      RandomGenerator random,
      Map<FaultKind, Integer> weights,
      FaultCoverage coverage) {
    this.sim = sim;
    this.random = random;
    this.weights = weights;
    this.coverage = coverage;
    memberFaults = new MemberFaults(sim, random);
    disks = new DiskFaults(sim, random);
    clocks = new ClockFaults(sim, random);
  }

  void inject() {
    SimulatedNode victim = sim.nodes[random.nextInt(sim.nodes.length)];
    inject(draw(), victim);
  }

  void inject(FaultKind kind, SimulatedNode victim) {
    sim.trace.note(sim.nowUs, victim.number, kind.name());
    if (strike(kind, victim)) {
      coverage.saw(kind);
    }
  }

  /** Returns false if the fault has no effect, such as a crash of a stopped node. */
  private boolean strike(FaultKind kind, SimulatedNode victim) {
    return switch (kind) {
      case CRASH -> crash(victim);
      case CRASH_ALL -> crashAll();
      case PAUSE -> pause(victim);
      case ISOLATE -> isolate(victim);
      case ISOLATE_LEADER -> isolate(leaderOr(victim));
      case LATE_LEADER -> delayThenSilence(leaderOr(victim));
      case SPLIT -> split();
      case ONE_WAY -> cutOneWay(victim);
      case HEAL_LINKS -> healLinks();
      case DISK_HANG -> disks.hang(victim);
      case DISK_FULL -> disks.fill(random.nextBoolean() ? victim : leaderOr(victim));
      case SLOW_DISKS -> disks.slow();
      case CLOCK_JUMP -> clocks.jump(victim);
      case TRANSFER -> transfer();
      case SNAPSHOT -> snapshot(victim);
      case DISK_FAIL -> disks.fail(victim);
      case MEMBERS -> memberFaults.change();
      case DAMAGE -> disks.damage(victim);
      case DAMAGE_MORE -> disks.damageMore(victim);
      case DAMAGE_SNAPSHOT ->
          disks.damageSnapshot(random.nextBoolean() ? victim : leaderOr(victim));
      case WIPE -> disks.wipe(victim);
      case EMPTY_FOUNDERS -> disks.emptyFounders(victim);
      case DISCONNECT -> disconnect(victim);
      case LOSS, DUPLICATION, STRAGGLER, DRIFT, LAG, EMPTY_FOUNDER, INSTALL, TORN ->
          throw new IllegalStateException(kind + " is not injected at random times");
    };
  }

  private FaultKind draw() {
    int sum = weights.values().stream().mapToInt(Integer::intValue).sum();
    int choice = sum == 0 ? 0 : random.nextInt(sum);
    for (Map.Entry<FaultKind, Integer> entry : weights.entrySet()) {
      choice -= entry.getValue();
      if (choice < 0) {
        return entry.getKey();
      }
    }
    return FaultKind.HEAL_LINKS;
  }

  private boolean crashAll() {
    for (SimulatedNode node : sim.nodes) {
      crash(node);
    }
    return true;
  }

  private boolean pause(SimulatedNode node) {
    node.pausedUntilUs = sim.nowUs + random.nextLong(10_000, 1_000_000);
    return node.up;
  }

  private boolean delayThenSilence(SimulatedNode leader) {
    sim.network.slow(leader.number, random.nextLong(100_000, 500_000));
    sim.schedule(
        random.nextLong(20_000, 150_000), new Simulation.SimulationEvent.Silence(leader.number));
    return true;
  }

  private boolean cutOneWay(SimulatedNode node) {
    sim.network.cut(node.number, random.nextInt(sim.nodes.length));
    return true;
  }

  private boolean healLinks() {
    sim.network.healLinks();
    return true;
  }

  private boolean snapshot(SimulatedNode node) {
    sim.step(node, new Input.TakeSnapshot());
    if (node.up && sim.nowUs % 4 == 0) {
      sim.step(node, new Input.ReleaseLog());
    }
    return false; // counted when it succeeds
  }

  boolean crash(SimulatedNode node) {
    if (!node.up) {
      return false;
    }
    sim.crash(node);
    disconnect(node);
    sim.schedule(
        restartDelayUs(), new Simulation.SimulationEvent.Restart(node.number, node.incarnation));
    return true;
  }

  /** The other nodes notice it one after the other. Also happens to a node that runs. */
  private boolean disconnect(SimulatedNode node) {
    for (SimulatedNode other : sim.nodes) {
      if (other != node) {
        sim.schedule(
            random.nextLong(20_000),
            new Simulation.SimulationEvent.Late(
                other.number, other.incarnation, new Input.Disconnected(node.id)));
      }
    }
    return sim.nodes.length > 1;
  }

  /** Log-uniform from 1 ms to 2 s. After a quick restart, the term is still the same. */
  private long restartDelayUs() {
    return (long) (1_000 * Math.pow(2_000, random.nextDouble()));
  }

  private boolean isolate(SimulatedNode node) {
    for (SimulatedNode other : sim.nodes) {
      sim.network.cut(node.number, other.number);
      sim.network.cut(other.number, node.number);
    }
    return sim.nodes.length > 1;
  }

  void silence(SimulatedNode node) {
    for (SimulatedNode other : sim.nodes) {
      sim.network.cut(node.number, other.number);
    }
  }

  private boolean split() {
    int sides = random.nextInt(1 << sim.nodes.length);
    for (SimulatedNode from : sim.nodes) {
      for (SimulatedNode to : sim.nodes) {
        if (((sides >> from.number) & 1) != ((sides >> to.number) & 1)) {
          sim.network.cut(from.number, to.number);
        }
      }
    }
    return true;
  }

  private boolean transfer() {
    SimulatedNode target = sim.nodes[random.nextInt(sim.nodes.length)];
    Input request =
        new Input.TransferLeadership(
            random.nextBoolean() ? Optional.empty() : Optional.of(target.id));
    SimulatedNode leader = leaderOr(target);
    sim.step(leader, request);
    if (random.nextInt(3) == 0) {
      // The old leader learns of the new one late, and must not serve reads meanwhile.
      sim.network.slow(leader.number, random.nextLong(50_000, 300_000));
    }
    return leader.up && leader.engine.role() == RaftStatus.Role.LEADER;
  }

  private SimulatedNode leaderOr(SimulatedNode fallback) {
    for (SimulatedNode node : sim.nodes) {
      if (node.up && node.engine.role() == RaftStatus.Role.LEADER) {
        return node;
      }
    }
    return fallback;
  }

  /** Counts how often each fault had an effect in a run. */
  static final class FaultCoverage {
    private final Map<FaultKind, Long> times = new EnumMap<>(FaultKind.class);

    void saw(FaultKind kind) {
      times.merge(kind, 1L, Long::sum);
    }

    long times(FaultKind kind) {
      return times.getOrDefault(kind, 0L);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof FaultCoverage coverage && times.equals(coverage.times);
    }

    @Override
    public int hashCode() {
      return times.hashCode();
    }

    @Override
    public String toString() {
      return times.toString();
    }
  }
}
