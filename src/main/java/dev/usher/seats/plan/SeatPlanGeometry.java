package dev.usher.seats.plan;

import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The geometry of a seating plan: which seats are neighbours, and how far each is from the focal
 * point, the middle of the plan's upper edge, where plans show the stage. Immutable.
 *
 * <p>Seats are numbered by rank: row by row, from one end of a row to the other, with one unused
 * rank after each row. So seats are side by side exactly when their ranks are consecutive.
 */
public final class SeatPlanGeometry {
  /** Two seats have an aisle between them if their distance is this many times the row's median. */
  private static final double AISLE_GAP_FACTOR = 1.5;

  /** Distances are integer fractions of the plan's size, so that sums do not depend on order. */
  private static final double DISTANCE_SCALE = 1e9;

  /**
   * Seats side by side without an aisle: a row of the plan, or a part of one.
   *
   * @param from first rank
   * @param to last rank + 1
   * @param nearest distance of the seat nearest to the focal point
   */
  record Row(String section, String name, int from, int to, long nearest) {}

  private record Label(String section, String row) {}

  // A position is an index into the plan.
  private final int[] positions;
  private final int[] ranks;
  // By rank: index into rows.
  private final int[] rowAt;
  // Prefix sums: at r, the total of all ranks below r.
  private final long[] distances;
  private final List<Row> rows;
  private final BitSet seats = new BitSet();
  private final Map<String, BitSet> categories = new HashMap<>();
  private final BitSet wheelchairs = new BitSet();
  private final BitSet companions = new BitSet();

  /**
   * @param plan seats in plan order, those of a row from one end to the other
   */
  public SeatPlanGeometry(List<PlanSeat> plan) {
    this(plan, Focus.of(plan)::distance);
  }

  /**
   * @param measure a seat's distance from the preferred place, on the order of 1
   */
  public SeatPlanGeometry(List<PlanSeat> plan, ToDoubleFunction<PlanSeat> measure) {
    var blocks = blocks(plan);
    int count = plan.size() + blocks.size();
    positions = new int[count];
    ranks = new int[plan.size()];
    rowAt = new int[count];
    distances = new long[count + 1];
    rows = new ArrayList<>(blocks.size());
    int rank = 0;
    for (var block : blocks) {
      rows.add(add(rank, block, plan, measure));
      rank += block.length + 1;
      distances[rank] = distances[rank - 1];
    }
    rows.sort(Comparator.comparingLong(Row::nearest).thenComparingInt(Row::from));
    for (int i = 0; i < rows.size(); i++) {
      Arrays.fill(rowAt, rows.get(i).from(), rows.get(i).to(), i);
    }
  }

  private Row add(int from, int[] block, List<PlanSeat> plan, ToDoubleFunction<PlanSeat> measure) {
    long nearest = Long.MAX_VALUE;
    int rank = from;
    for (int position : block) {
      long distance = (long) (measure.applyAsDouble(plan.get(position)) * DISTANCE_SCALE);
      nearest = Math.min(nearest, distance);
      positions[rank] = position;
      ranks[position] = rank;
      distances[rank + 1] = distances[rank] + distance;
      seats.set(rank);
      categories.computeIfAbsent(plan.get(position).getCategory(), c -> new BitSet()).set(rank);
      wheelchairs.set(rank, plan.get(position).getAccess() == SeatAccess.SEAT_ACCESS_WHEELCHAIR);
      companions.set(rank, plan.get(position).getAccess() == SeatAccess.SEAT_ACCESS_COMPANION);
      rank++;
    }
    var first = plan.get(block[0]);
    return new Row(first.getSection(), first.getRow(), from, rank, nearest);
  }

  /** Positions of seats side by side, a block each. */
  private static List<int[]> blocks(List<PlanSeat> plan) {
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

  /** The rows with at least one of these ranks, the row with the nearest seat first. */
  Stream<Row> nearestFirst(BitSet selected) {
    var found = new BitSet(rows.size());
    for (int rank = selected.nextSetBit(0); rank >= 0; ) {
      found.set(rowAt[rank]);
      rank = selected.nextSetBit(rows.get(rowAt[rank]).to());
    }
    return found.stream().mapToObj(rows::get);
  }

  /** The ranks of all seats. */
  public BitSet all() {
    return (BitSet) seats.clone();
  }

  BitSet ofCategory(String category, BitSet ranks) {
    var both = (BitSet) ranks.clone();
    both.and(categories.getOrDefault(category, new BitSet()));
    return both;
  }

  /** The seats for wheelchair users and companions. */
  BitSet accessible(BitSet ranks) {
    var all = (BitSet) wheelchairs.clone();
    all.or(companions);
    all.and(ranks);
    return all;
  }

  /** Whether a seat from rank {@code from} to before {@code to} is for a wheelchair. */
  boolean hasWheelchair(int from, int to) {
    int next = wheelchairs.nextSetBit(from);
    return next >= 0 && next < to;
  }

  /** Sum of the distances of the seats from rank {@code from} to before {@code to}. */
  long distance(int from, int to) {
    return distances[to] - distances[from];
  }

  public int rank(int position) {
    return ranks[position];
  }

  public int position(int rank) {
    return positions[rank];
  }

  /** Not {@code Math.hypot}, whose last bit may differ between machines. */
  private static double length(double x, double y) {
    return Math.sqrt(x * x + y * y);
  }

  private record Focus(double x, double y, double size) {
    static Focus of(List<PlanSeat> plan) {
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
      return new Focus((left + right) / 2, top, length(right - left, bottom - top));
    }

    /** 0 when all seats of the plan are at the same point. */
    double distance(PlanSeat seat) {
      return size > 0 ? length(seat.getX() - x, seat.getY() - y) / size : 0;
    }
  }
}
