package dev.usher.sim;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;

/**
 * The parameters that determine a run completely.
 *
 * @param nodes number of voters, or 0 to draw it from the seed
 * @param plenty faults that are frequent, whatever the seed draws
 * @param without faults that are switched off
 * @param asSpecified without features that src/test/tla does not specify
 */
record Scenario(
    long seed,
    int nodes,
    SortedSet<FaultKind> plenty,
    SortedSet<FaultKind> without,
    boolean asSpecified,
    Mutant mutant) {
  private static final int REAL_LOG_EVERY = 8;
  private static final int EMPTY_FOUNDER_EVERY = 10;
  private static final int MIN_SEGMENT_BYTES = 4096;
  private static final int SEGMENT_SIZES = 5;

  Scenario {
    plenty = Collections.unmodifiableSortedSet(new TreeSet<>(plenty));
    without = Collections.unmodifiableSortedSet(new TreeSet<>(without));
  }

  /** The scenario drawn from a seed, without a mutant. */
  static Scenario of(long seed) {
    return new Scenario(seed, 0, new TreeSet<>(), new TreeSet<>(), false, Mutant.NONE);
  }

  Scenario withSeed(long other) {
    return new Scenario(other, nodes, plenty, without, asSpecified, mutant);
  }

  Scenario with(Mutant other) {
    return new Scenario(seed, nodes, plenty, without, asSpecified, other);
  }

  Scenario withNodes(int voters) {
    return new Scenario(seed, voters, plenty, without, asSpecified, mutant);
  }

  Scenario without(FaultKind kind) {
    SortedSet<FaultKind> less = new TreeSet<>(without);
    less.add(kind);
    return new Scenario(seed, nodes, plenty, less, asSpecified, mutant);
  }

  Scenario withPlenty(FaultKind kind) {
    SortedSet<FaultKind> more = new TreeSet<>(plenty);
    more.add(kind);
    return new Scenario(seed, nodes, more, without, asSpecified, mutant);
  }

  Scenario specified() {
    return new Scenario(seed, nodes, plenty, without, true, mutant);
  }

  RandomGenerator newRandom() {
    return RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
  }

  SimulationParameters draw(RandomGenerator random) {
    SimulationParameters drawn = mutant.withFrequentFaults(SimulationParameters.draw(random));
    if (nodes > 0) {
      drawn = drawn.withNodes(nodes);
    }
    for (FaultKind kind : plenty) {
      drawn = kind == FaultKind.EMPTY_FOUNDER ? drawn : drawn.withMore(kind);
    }
    for (FaultKind kind : without) {
      drawn = drawn.without(kind);
    }
    return asSpecified ? drawn.asSpecified() : drawn;
  }

  /** One seed in eight uses the real log, with small segments. 0 for the model. */
  int segmentBytes() {
    boolean isReal =
        seed % REAL_LOG_EVERY == 0 && !asSpecified && !without.contains(FaultKind.TORN);
    return isReal ? MIN_SEGMENT_BYTES << Math.floorMod(seed / REAL_LOG_EVERY, SEGMENT_SIZES) : 0;
  }

  /**
   * Whether the seed may draw lagging nodes. The specification has none, and no mutant needs them
   * to be caught.
   */
  boolean allowsLag() {
    return !asSpecified && mutant == Mutant.NONE && !without.contains(FaultKind.LAG);
  }

  /**
   * Whether a founder is emptied at the start. That is so for one seed in ten. No number is drawn
   * for it, since that would change the runs of all seeds that tests name.
   */
  boolean emptiesAFounder() {
    boolean isWanted =
        mutant == Mutant.NONE ? seed % EMPTY_FOUNDER_EVERY == 1 : mutant.needsAnEmptiedFounder();
    return (isWanted || plenty.contains(FaultKind.EMPTY_FOUNDER))
        && !asSpecified
        && !without.contains(FaultKind.EMPTY_FOUNDER);
  }

  /** The command that repeats the run. */
  String command() {
    if (asSpecified) {
      return "SimulationObserver.observe("
          + seed
          + "L, Mutant."
          + mutant
          + ", SimulationObserver.NONE)";
    }
    StringBuilder command = new StringBuilder("bin/usher simulate --seed ").append(seed);
    if (nodes > 0) {
      command.append(" --nodes ").append(nodes);
    }
    append(command, " --plenty ", plenty);
    append(command, " --without ", without);
    if (mutant != Mutant.NONE) {
      command.append(" --mutant ").append(mutant.option());
    }
    return command.toString();
  }

  private static void append(StringBuilder command, String option, SortedSet<FaultKind> kinds) {
    if (!kinds.isEmpty()) {
      command
          .append(option)
          .append(kinds.stream().map(FaultKind::option).collect(Collectors.joining(",")));
    }
  }
}
