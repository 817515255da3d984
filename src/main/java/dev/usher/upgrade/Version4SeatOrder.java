package dev.usher.upgrade;

import dev.usher.seats.proto.PlanSeat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * Which seats are neighbours and which are best, below cluster version 5: rows are in the order of
 * the plan, and the stage is at the middle of its upper edge. Old logs replay through this, so no
 * result may change.
 */
public final class Version4SeatOrder {
  private static final double AISLE_GAP_FACTOR = 1.5;

  private Version4SeatOrder() {}

  private record Label(String section, String row) {}

  /** Positions of seats side by side, a block each. */
  public static List<int[]> blocks(List<PlanSeat> plan) {
    var labelled = new LinkedHashMap<Label, List<Integer>>();
    for (int i = 0; i < plan.size(); i++) {
      var label = new Label(plan.get(i).getSection(), plan.get(i).getRow());
      labelled.computeIfAbsent(label, l -> new ArrayList<>()).add(i);
    }
    var blocks = new ArrayList<int[]>();
    for (var row : labelled.values()) {
      blocks.addAll(cutAtAisles(plan, row.stream().mapToInt(i -> i).toArray()));
    }
    return blocks;
  }

  private static Collection<int[]> cutAtAisles(List<PlanSeat> plan, int[] row) {
    var gaps = new double[row.length - 1];
    for (int i = 0; i < gaps.length; i++) {
      var one = plan.get(row[i]);
      var next = plan.get(row[i + 1]);
      gaps[i] = length(one.getX() - next.getX(), one.getY() - next.getY());
    }
    var sorted = gaps.clone();
    Arrays.sort(sorted);
    double median = gaps.length == 0 ? 0 : sorted[(gaps.length - 1) / 2];
    var parts = new ArrayList<int[]>();
    int from = 0;
    for (int i = 0; i < gaps.length; i++) {
      if (median > 0 && gaps[i] > median * AISLE_GAP_FACTOR) {
        parts.add(Arrays.copyOfRange(row, from, i + 1));
        from = i + 1;
      }
    }
    parts.add(Arrays.copyOfRange(row, from, row.length));
    return parts;
  }

  /** By position: the distance from the stage, as a fraction of the plan's size. */
  public static IntToDoubleFunction distances(List<PlanSeat> plan) {
    double left = Double.MAX_VALUE;
    double right = -Double.MAX_VALUE;
    double top = Double.MAX_VALUE;
    double bottom = -Double.MAX_VALUE;
    for (var seat : plan) {
      left = Math.min(left, seat.getX());
      right = Math.max(right, seat.getX());
      top = Math.min(top, seat.getY());
      bottom = Math.max(bottom, seat.getY());
    }
    double x = (left + right) / 2;
    double y = top;
    double size = length(right - left, bottom - top);
    return i -> size > 0 ? length(plan.get(i).getX() - x, plan.get(i).getY() - y) / size : 0;
  }

  private static double length(double x, double y) {
    return Math.sqrt(x * x + y * y);
  }
}
