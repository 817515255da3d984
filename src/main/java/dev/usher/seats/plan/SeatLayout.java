package dev.usher.seats.plan;

import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanPoint;
import dev.usher.seats.proto.PlanSeat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * What follows from the positions of a plan's seats and its stage: which seats are side by side,
 * how far each row is from the stage, and how far each seat is from the centre of its row
 * (docs/reference/seats.md). Seats are named by their position in the plan. Immutable.
 *
 * <p>The log's choice of seats depends on it, so a change needs a new cluster version.
 */
public final class SeatLayout {
  /** Five seats off the centre of a row are as good as the centre of the row behind. */
  private static final double ASIDE_WEIGHT = 0.2;

  /** A gap of this many times the row's usual one is an aisle. */
  private static final double AISLE_GAP_FACTOR = 1.5;

  // In pitches, the usual distance between neighbours in the plan.
  /** A wider gap is an aisle even if it is the row's usual one. */
  private static final double MAX_NEIGHBOUR_GAP = 3;

  /** Beyond a wider gap, seats with the same row name are another row. */
  private static final double MAX_AISLE_GAP = 8;

  private static final double DEFAULT_STAGE_DISTANCE = 3;

  private record Label(String section, String row) {}

  private final int numbered;
  private final RowOrder places;
  private final List<int[]> blocks = new ArrayList<>();
  private final double[] depths;
  private final double[] asides;
  private final PlanPoint stage;
  private final DoubleSummaryStatistics across;
  private final DoubleSummaryStatistics down;
  private final double size;

  public SeatLayout(Plan plan) {
    numbered = StandingAreas.numberedSeats(plan);
    var seats = plan.getSeatsList().subList(0, numbered);
    var listed = rowsAsListed(seats);
    places = places(seats, listed);
    across = Arrays.stream(places.x()).summaryStatistics();
    down = Arrays.stream(places.y()).summaryStatistics();
    var walks = listed.stream().map(places::walk).toList();
    double pitch = median(walks.stream().flatMapToDouble(this::gaps).filter(gap -> gap > 0), 1);
    stage = plan.hasStage() ? plan.getStage().getFocus() : guessStage(pitch);
    depths = new double[plan.getSeatsCount()];
    asides = new double[plan.getSeatsCount()];
    for (var walk : walks) {
      double usual = median(gaps(walk), 0);
      double widest = usual > 0 ? usual * AISLE_GAP_FACTOR : Double.MAX_VALUE;
      for (var row : cut(walk, pitch * MAX_AISLE_GAP)) {
        measure(row, pitch);
        blocks.addAll(cut(row, Math.min(widest, pitch * MAX_NEIGHBOUR_GAP)));
      }
    }
    new Floors(places, pitch).moveUpperBack(seats, depths);
    for (var area : plan.getStandingAreasList()) {
      int first = area.getFirstPosition();
      blocks.add(IntStream.range(first, first + area.getCapacity()).toArray());
    }
    size = pitch + Arrays.stream(depths).max().orElse(0) + Arrays.stream(asides).max().orElse(0);
  }

  private static List<int[]> rowsAsListed(List<PlanSeat> seats) {
    var rows = new LinkedHashMap<Label, IntStream.Builder>();
    for (int i = 0; i < seats.size(); i++) {
      var label = new Label(seats.get(i).getSection(), seats.get(i).getRow());
      rows.computeIfAbsent(label, l -> IntStream.builder()).add(i);
    }
    return rows.values().stream().map(row -> row.build().toArray()).toList();
  }

  /** In a plan without positions, rows follow each other as they are listed. */
  private static RowOrder places(List<PlanSeat> seats, List<int[]> rows) {
    var x = seats.stream().mapToDouble(PlanSeat::getX).toArray();
    var y = seats.stream().mapToDouble(PlanSeat::getY).toArray();
    if (IntStream.range(0, x.length).allMatch(i -> x[i] == x[0] && y[i] == y[0])) {
      for (int r = 0; r < rows.size(); r++) {
        var row = rows.get(r);
        for (int i = 0; i < row.length; i++) {
          x[row[i]] = i - (row.length - 1) / 2.0;
          y[row[i]] = r;
        }
      }
    }
    return new RowOrder(x, y);
  }

  private DoubleStream gaps(int[] walk) {
    return IntStream.range(1, walk.length).mapToDouble(i -> places.distance(walk[i - 1], walk[i]));
  }

  private static double median(DoubleStream values, double ifEmpty) {
    var sorted = values.sorted().toArray();
    return sorted.length == 0 ? ifEmpty : sorted[(sorted.length - 1) / 2];
  }

  private List<int[]> cut(int[] walk, double widestGap) {
    var parts = new ArrayList<int[]>();
    int from = 0;
    for (int i = 1; i <= walk.length; i++) {
      if (i == walk.length || places.distance(walk[i - 1], walk[i]) > widestGap) {
        parts.add(Arrays.copyOfRange(walk, from, i));
        from = i;
      }
    }
    return parts;
  }

  private void measure(int[] row, double pitch) {
    double depth = Double.MAX_VALUE;
    var along = new double[row.length];
    for (int i = 0; i < row.length; i++) {
      depth = Math.min(depth, places.distance(row[i], stage.getX(), stage.getY()));
      if (i > 0) {
        double gap = places.distance(row[i - 1], row[i]);
        along[i] = along[i - 1] + (gap > 0 ? gap : pitch);
      }
    }
    for (int i = 0; i < row.length; i++) {
      depths[row[i]] = depth;
      asides[row[i]] = Math.abs(along[i] - along[row.length - 1] / 2);
    }
  }

  /** Above the plan, unless the seats are on all sides of an empty middle. */
  private PlanPoint guessStage(double pitch) {
    double middleX = (across.getMin() + across.getMax()) / 2;
    double middleY = (down.getMin() + down.getMax()) / 2;
    int sides = 0;
    boolean isEmpty = true;
    for (int i = 0; i < numbered; i++) {
      double x = (places.x()[i] - middleX) / (across.getMax() - across.getMin() + pitch);
      double y = (places.y()[i] - middleY) / (down.getMax() - down.getMin() + pitch);
      isEmpty &= x * x + y * y >= 0.04;
      sides |= Math.abs(x) >= 0.1 ? 0 : y < 0 ? 1 : 2;
      sides |= Math.abs(y) >= 0.1 ? 0 : x < 0 ? 4 : 8;
    }
    double y = isEmpty && sides == 15 ? middleY : down.getMin() - DEFAULT_STAGE_DISTANCE * pitch;
    return PlanPoint.newBuilder().setX(middleX).setY(y).build();
  }

  /**
   * Seats side by side without an aisle, from one end to the other. A standing area is one block.
   */
  List<int[]> blocks() {
    return blocks;
  }

  /** The point that the best seats are nearest to. */
  public PlanPoint stage() {
    return stage;
  }

  public boolean isStanding(int seat) {
    return seat >= numbered;
  }

  /** The lower, the better the seat; 0 to 1. */
  public double cost(int seat) {
    return depth(seat) + ASIDE_WEIGHT * aside(seat);
  }

  /**
   * As {@link #cost(int)}, where a seat is the best place. Rows before and behind it are equally
   * good.
   */
  public double cost(int seat, int best) {
    return isStanding(seat)
        ? 0
        : (1 - ASIDE_WEIGHT) * Math.abs(depth(seat) - depth(best))
            + ASIDE_WEIGHT * distance(seat, best);
  }

  /** From the stage to the nearest seat of this seat's row, more on an upper floor; 0 to 1. */
  public double depth(int seat) {
    return depths[seat] / size;
  }

  /** From the centre of its row, in the unit of {@link #depth}. */
  public double aside(int seat) {
    return asides[seat] / size;
  }

  /** In the unit of {@link #depth}; 0 for a standing place. */
  public double distance(int one, int other) {
    return isStanding(one) || isStanding(other) ? 0 : places.distance(one, other) / size;
  }

  /** For each seat: from 0 at the hall's left to 1 at its right, for somebody facing the stage. */
  public double[] sides() {
    double forwardX = stage.getX() - (across.getMin() + across.getMax()) / 2;
    double forwardY = stage.getY() - (down.getMin() + down.getMax()) / 2;
    var right = new double[numbered];
    Arrays.setAll(right, i -> places.y()[i] * forwardX - places.x()[i] * forwardY);
    var range = Arrays.stream(right).summaryStatistics();
    double width = range.getMax() - range.getMin();
    var sides = new double[depths.length];
    Arrays.setAll(
        sides, i -> i < numbered && width > 0 ? (right[i] - range.getMin()) / width : 0.5);
    return sides;
  }
}
