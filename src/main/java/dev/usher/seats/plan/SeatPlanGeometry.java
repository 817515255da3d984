package dev.usher.seats.plan;

import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The seats of a plan, indexed for {@link SeatChooser}: which are neighbours, and how far each is
 * from the best place. Immutable.
 *
 * <p>Seats are numbered by rank: row by row, from one end of a row to the other, with one unused
 * rank after each row. So seats are side by side exactly when their ranks are consecutive.
 */
public final class SeatPlanGeometry {
  /** Distances are integer fractions of the plan's size, so that sums do not depend on order. */
  private static final double DISTANCE_SCALE = 1e9;

  /**
   * Seats side by side without an aisle: a row of the plan, or a part of one.
   *
   * @param from first rank
   * @param to last rank + 1
   * @param nearest distance of the seat nearest to the best place
   */
  record Row(String section, String name, int from, int to, long nearest) {}

  private final Plan definition;
  private final List<int[]> blocks;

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

  private final BitSet standing = new BitSet();
  private final Map<String, BitSet> sections = new HashMap<>();

  /**
   * @param blocks the positions of seats side by side; each seat is in one
   * @param measure by position: the distance from the best place, on the order of 1
   */
  SeatPlanGeometry(Plan definition, List<int[]> blocks, IntToDoubleFunction measure) {
    this.definition = definition;
    this.blocks = blocks;
    var plan = definition.getSeatsList();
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

  /** With the same ranks, and another best place. */
  public SeatPlanGeometry by(IntToDoubleFunction measure) {
    return new SeatPlanGeometry(definition, blocks, measure);
  }

  private Row add(int from, int[] block, List<PlanSeat> plan, IntToDoubleFunction measure) {
    long nearest = Long.MAX_VALUE;
    int rank = from;
    for (int position : block) {
      long distance = (long) (measure.applyAsDouble(position) * DISTANCE_SCALE);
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
    sections.computeIfAbsent(first.getSection(), s -> new BitSet()).set(from, rank);
    standing.set(from, rank, block[0] >= StandingAreas.numberedSeats(definition));
    return new Row(first.getSection(), first.getRow(), from, rank, nearest);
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

  /** The position of a seat in the row with the best place. */
  public int inBestRow() {
    return positions[
        rows.stream()
            .filter(row -> !isStanding(row.from()))
            .findFirst()
            .orElseGet(rows::getFirst)
            .from()];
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

  /** Those that are not {@link #accessible}. */
  public BitSet ordinary(BitSet ranks) {
    var rest = (BitSet) ranks.clone();
    rest.andNot(wheelchairs);
    rest.andNot(companions);
    return rest;
  }

  public int countWheelchairSpaces(BitSet ranks) {
    return (int) wheelchairs.stream().filter(ranks::get).count();
  }

  public Set<String> categoriesOf(BitSet ranks) {
    return categories.entrySet().stream()
        .filter(category -> category.getValue().intersects(ranks))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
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

  PlanSeat seat(int rank) {
    return definition.getSeats(positions[rank]);
  }

  public int position(int rank) {
    return positions[rank];
  }

  /** Whether the seats at these positions are side by side, with no aisle between them. */
  public boolean areAdjacent(IntStream some) {
    var found = some.map(this::rank).summaryStatistics();
    return found.getMax() - found.getMin() + 1 == found.getCount();
  }

  /** Whether the seat at a position has a neighbour on at most one side. */
  public boolean isAtEnd(int position) {
    int rank = ranks[position];
    return rank == 0 || !seats.get(rank - 1) || !seats.get(rank + 1);
  }

  /** The ranks of a section's seats. */
  public BitSet ofSection(String section) {
    return (BitSet) sections.getOrDefault(section, new BitSet()).clone();
  }

  boolean isStanding(int rank) {
    return standing.get(rank);
  }

  /** Removes standing places, unless the plan has nothing else. */
  void preferSeats(BitSet ranks) {
    if (StandingAreas.numberedSeats(definition) > 0) {
      ranks.andNot(standing);
    }
  }
}
