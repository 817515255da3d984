package dev.usher.seats.plan;

import dev.usher.seats.plan.SeatChooser.Block;
import dev.usher.seats.proto.PlanSeat;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.function.Function;

/**
 * Seats a group that no row holds. Around each block of free seats it gathers the nearest others.
 * Of the tightest such patches it takes the one with the best seats.
 */
record GroupSeating(SeatPlanGeometry rows, int count) {
  /** Limits the work, which grows with the square of it. */
  static final int MAX_BLOCKS = 200;

  /** A patch may be this much wider than the tightest. */
  private static final double TOLERANCE = 1.5;

  /**
   * @param outside seats in other sections than its first block
   * @param spread sum of the seats' distances from that block
   * @param cost sum of their distances from the best place
   */
  private record Patch(BitSet ranks, int outside, double spread, long cost) {}

  /**
   * @param blocks have enough seats together
   */
  BitSet choose(Collection<Block> blocks) {
    var patches = blocks.stream().map(first -> around(first, blocks)).toList();
    var tightest =
        Collections.min(
            patches, Comparator.comparingInt(Patch::outside).thenComparingDouble(Patch::spread));
    return patches.stream()
        .filter(patch -> patch.outside() == tightest.outside())
        .filter(patch -> Double.compare(patch.spread(), TOLERANCE * tightest.spread()) <= 0)
        .min(Comparator.comparingLong(Patch::cost))
        .orElseThrow()
        .ranks();
  }

  private Patch around(Block first, Collection<Block> blocks) {
    var centre = middle(first);
    Function<Block, Boolean> isOutside =
        block -> !middle(block).getSection().equals(centre.getSection());
    var nearest =
        blocks.stream()
            .sorted(
                Comparator.comparing(isOutside)
                    .thenComparingDouble(block -> distance(centre, middle(block))))
            .iterator();
    var ranks = new BitSet();
    int outside = 0;
    double spread = 0;
    long cost = 0;
    for (int missing = count; missing > 0; ) {
      var block = nearest.next();
      int length = Math.min(missing, block.length());
      boolean isEndNearer =
          distance(centre, rows.seat(block.to() - 1)) < distance(centre, rows.seat(block.from()));
      int from = isEndNearer ? block.to() - length : block.from();
      ranks.set(from, from + length);
      outside += isOutside.apply(block) ? length : 0;
      spread += length * distance(centre, middle(block));
      cost += rows.distance(from, from + length);
      missing -= length;
    }
    return new Patch(ranks, outside, spread, cost);
  }

  private PlanSeat middle(Block block) {
    return rows.seat(block.from() + block.length() / 2);
  }

  private static double distance(PlanSeat a, PlanSeat b) {
    return StrictMath.hypot(a.getX() - b.getX(), a.getY() - b.getY());
  }
}
