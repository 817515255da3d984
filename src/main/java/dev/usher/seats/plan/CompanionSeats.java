package dev.usher.seats.plan;

import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds the wheelchair space of each companion seat, which plans do not state. Spaces and companion
 * seats that follow each other in a row are paired one to one. Any other companion seat belongs to
 * the nearest space.
 */
public final class CompanionSeats {
  /** Bounds the search for nearest spaces. Only a plan that is no real venue needs more. */
  private static final long MAX_COMPARISONS = 4_000_000;

  /** Of squared distances: a neighbour that is 1.5 times as far as the other is across an aisle. */
  private static final double AISLE_FACTOR = 2.25;

  private CompanionSeats() {}

  /** The position of the space by that of the companion seat. Empty if the plan has no space. */
  public static SortedMap<Integer, Integer> spaces(List<PlanSeat> plan) {
    var found = pairNeighbours(plan);
    var spaces = positions(plan, SeatAccess.SEAT_ACCESS_WHEELCHAIR);
    if (!spaces.isEmpty()) {
      positions(plan, SeatAccess.SEAT_ACCESS_COMPANION).stream()
          .filter(seat -> !found.containsKey(seat))
          .limit(MAX_COMPARISONS / spaces.size())
          .toList()
          .forEach(
              seat ->
                  found.put(
                      seat,
                      Collections.min(
                          spaces,
                          Comparator.comparingDouble(space -> squared(plan, seat, space)))));
    }
    return Collections.unmodifiableSortedMap(found);
  }

  /** Matches like brackets, so that two spaces followed by two seats make two pairs. */
  private static TreeMap<Integer, Integer> pairNeighbours(List<PlanSeat> plan) {
    var pairs = new TreeMap<Integer, Integer>();
    var unpaired = new ArrayDeque<Integer>();
    for (int i = 0; i < plan.size(); i++) {
      var access = plan.get(i).getAccess();
      if (!isBesidePrevious(plan, i)) {
        unpaired.clear();
      }
      if (access == SeatAccess.SEAT_ACCESS_UNSPECIFIED) {
        continue;
      }
      if (unpaired.isEmpty() || plan.get(unpaired.getLast()).getAccess() == access) {
        unpaired.addLast(i);
      } else if (access == SeatAccess.SEAT_ACCESS_COMPANION) {
        pairs.put(i, unpaired.removeLast());
      } else {
        pairs.put(unpaired.removeLast(), i);
      }
    }
    return pairs;
  }

  private static boolean isBesidePrevious(List<PlanSeat> plan, int i) {
    return isAccessiblePair(plan, i)
        && !(isAccessiblePair(plan, i + 1)
            && plan.get(i + 1).getAccess() != plan.get(i).getAccess()
            && squared(plan, i - 1, i) > AISLE_FACTOR * squared(plan, i, i + 1));
  }

  /** Whether this seat and the one before it are accessible seats of the same row. */
  private static boolean isAccessiblePair(List<PlanSeat> plan, int i) {
    if (i == 0 || i >= plan.size()) {
      return false;
    }
    var one = plan.get(i - 1);
    var next = plan.get(i);
    return one.getAccess() != SeatAccess.SEAT_ACCESS_UNSPECIFIED
        && next.getAccess() != SeatAccess.SEAT_ACCESS_UNSPECIFIED
        && one.getSection().equals(next.getSection())
        && one.getRow().equals(next.getRow());
  }

  private static List<Integer> positions(List<PlanSeat> plan, SeatAccess access) {
    return IntStream.range(0, plan.size())
        .filter(i -> plan.get(i).getAccess() == access)
        .boxed()
        .toList();
  }

  private static double squared(List<PlanSeat> plan, int one, int other) {
    double x = plan.get(one).getX() - plan.get(other).getX();
    double y = plan.get(one).getY() - plan.get(other).getY();
    return x * x + y * y;
  }
}
