package dev.usher.seats.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Where the seats of a plan are in its corrected plan. Immutable. */
public final class PositionMap {
  /**
   * Seats that follow each other in both plans.
   *
   * @param from the first seat's position in the old plan
   * @param to the first seat's position in the corrected plan
   */
  public record Stretch(int from, int to, int length) {}

  private static final int REMOVED = -1;

  private final int[] targets;
  private final List<Stretch> stretches;

  public PositionMap(SeatPlan before, SeatPlan after) {
    targets = new int[before.count()];
    for (int from = 0; from < targets.length; from++) {
      Integer to = after.position(before.seat(from).getSeatId());
      targets[from] = to == null ? REMOVED : to;
    }
    var found = new ArrayList<Stretch>();
    for (int from = 0, length; from < targets.length; from += length) {
      length = 1;
      if (targets[from] != REMOVED) {
        while (from + length < targets.length && targets[from + length] == targets[from] + length) {
          length++;
        }
        found.add(new Stretch(from, targets[from], length));
      }
    }
    stretches = List.copyOf(found);
  }

  /** Returns the new position of a seat that is not removed. */
  public int target(int position) {
    return targets[position];
  }

  /** Returns the new positions of these seats, without the removed ones. */
  public BitSet targets(BitSet positions) {
    var moved = new BitSet();
    for (int from = positions.nextSetBit(0); from >= 0; from = positions.nextSetBit(from + 1)) {
      if (targets[from] != REMOVED) {
        moved.set(targets[from]);
      }
    }
    return moved;
  }

  /** All seats that are not removed. */
  public List<Stretch> stretches() {
    return stretches;
  }
}
