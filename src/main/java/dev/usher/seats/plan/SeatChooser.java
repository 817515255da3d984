package dev.usher.seats.plan;

import dev.usher.seats.plan.SeatPlanGeometry.Row;
import dev.usher.seats.proto.BestSeats;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Chooses the best free seats for a request (docs/reference/seats.md). Considers all blocks of
 * seats side by side in one row and takes the best, by these criteria in order:
 *
 * <ol>
 *   <li>It leaves no orphan, a single free seat between others.
 *   <li>An even number of seats does not leave an odd number free on both sides, because couples
 *       who book there next would leave two orphans.
 *   <li>It has the lowest {@link SeatLayout#cost}; then, first in the plan.
 * </ol>
 *
 * A pure function of the plan, the free seats and the request. Takes at most one pass over the
 * seats and stops early when no remaining row can be better.
 */
public final class SeatChooser {
  private static final int FLAWLESS = 0;
  private static final int ODD = 1;
  private static final int ORPHAN = 2;

  public sealed interface Choice {}

  /**
   * @param ranks of the chosen seats, see {@link SeatPlanGeometry}
   */
  public record Chosen(BitSet ranks) implements Choice {}

  /**
   * @param free number of free seats that match the request
   * @param adjacent the most of them that are side by side
   */
  public record Insufficient(int free, int adjacent) implements Choice {}

  /** Whether the seats from rank {@code from} to before {@code to} may be sold together. */
  public interface RangeFilter {
    boolean allows(int from, int to);
  }

  /** Receives each maximal block of matching free seats side by side, as a range of ranks. */
  private interface BlockVisitor {
    void add(int from, int to);
  }

  private final SeatPlanGeometry rows;
  private final BitSet free;
  private final BestSeats request;
  private final BitSet matching;
  private RangeFilter filter = (from, to) -> true;

  private SeatChooser(SeatPlanGeometry rows, BitSet free, BestSeats request) {
    this(rows, free, matching(rows, free, request), request);
  }

  private SeatChooser(SeatPlanGeometry rows, BitSet free, BitSet matching, BestSeats request) {
    this.rows = rows;
    this.free = free;
    this.request = request;
    this.matching = matching;
  }

  /**
   * Excludes seats for wheelchair users and companions unless their category is named, and standing
   * places unless their category or area is.
   */
  private static BitSet matching(SeatPlanGeometry rows, BitSet free, BestSeats request) {
    var matching =
        request.getCategory().isEmpty()
            ? (BitSet) free.clone()
            : rows.ofCategory(request.getCategory(), free);
    if (request.getAccessible()) {
      return rows.accessible(matching);
    }
    if (request.getCategory().isEmpty()) {
      matching.andNot(rows.accessible(matching));
      if (request.getSection().isEmpty()) {
        rows.preferSeats(matching);
      }
    }
    return matching;
  }

  /** An accessible block must include a wheelchair place, not only companion seats. */
  private boolean isAllowed(int from, int to) {
    return !request.getAccessible() || rows.hasWheelchair(from, to);
  }

  /**
   * @param free ranks of the free seats; not changed
   * @param request for at least one seat
   */
  public static Choice choose(SeatPlanGeometry rows, BitSet free, BestSeats request) {
    return new SeatChooser(rows, free, request).choose();
  }

  /**
   * @param among ranks of the seats that may be chosen, in place of the request's category
   * @param filter for an accessible request, whose seats are never split
   */
  public static Choice chooseAmong(
      SeatPlanGeometry rows, BitSet free, BitSet among, BestSeats request, RangeFilter filter) {
    var matching = (BitSet) among.clone();
    matching.and(free);
    var chooser = new SeatChooser(rows, free, matching, request);
    if (request.getAccessible()) {
      chooser.filter = filter;
    }
    return chooser.choose();
  }

  private Choice choose() {
    var block = best(request.getCount());
    return block.found() ? new Chosen(block.addTo(new BitSet())) : split();
  }

  /** Like {@link #choose}, but only seats side by side that the filter allows. */
  public static Optional<Chosen> chooseAdjacent(
      SeatPlanGeometry rows, BitSet free, BestSeats request, RangeFilter filter) {
    var chooser = new SeatChooser(rows, free, request);
    chooser.filter = filter;
    var block = chooser.best(request.getCount());
    return block.found() ? Optional.of(new Chosen(block.addTo(new BitSet()))) : Optional.empty();
  }

  /** Whether the plan has a matching seat, free or not. */
  public static boolean hasMatch(SeatPlanGeometry rows, BestSeats request) {
    return new SeatChooser(rows, rows.all(), request).matchingRows().hasNext();
  }

  private Iterator<Row> matchingRows() {
    return rows.nearestFirst(matching)
        .filter(row -> request.getSection().isEmpty() || request.getSection().equals(row.section()))
        .filter(row -> request.getRow().isEmpty() || request.getRow().equals(row.name()))
        .iterator();
  }

  private void visitBlocks(Row row, BlockVisitor visitor) {
    int from = matching.nextSetBit(row.from());
    while (from >= 0 && from < row.to()) {
      int to = matching.nextClearBit(from);
      if (isAllowed(from, to)) {
        visitor.add(from, to);
      }
      from = matching.nextSetBit(to);
    }
  }

  private BestBlock best(int count) {
    var best = new BestBlock(count);
    for (var rowsLeft = matchingRows(); rowsLeft.hasNext(); ) {
      var row = rowsLeft.next();
      if (best.isBetterThanAllOf(row)) {
        break;
      }
      visitBlocks(row, best);
    }
    return best;
  }

  /** The best place for {@code count} seats so far. */
  private final class BestBlock implements BlockVisitor {
    private final int count;
    private int flaw = Integer.MAX_VALUE;
    private long distance = Long.MAX_VALUE;
    private int from = Integer.MAX_VALUE;

    BestBlock(int count) {
      this.count = count;
    }

    boolean found() {
      return from < Integer.MAX_VALUE;
    }

    BitSet addTo(BitSet ranks) {
      ranks.set(from, from + count);
      return ranks;
    }

    boolean isBetterThanAllOf(Row row) {
      return flaw == FLAWLESS && distance < row.nearest() * count;
    }

    @Override
    public void add(int begin, int end) {
      if (rows.isStanding(begin)) {
        if (end - begin >= count) {
          offer(FLAWLESS, rows.distance(begin, begin + count), begin);
        }
        return;
      }
      // Free neighbours count even if they do not match the request: they may become orphans.
      int left = free.previousClearBit(begin) + 1;
      int right = free.nextClearBit(begin);
      for (int at = begin; at + count <= end; at++) {
        if (isAllowed(at, at + count) && filter.allows(at, at + count)) {
          offer(flaw(at - left, count, right - at - count), rows.distance(at, at + count), at);
        }
      }
    }

    private void offer(int newFlaw, long newDistance, int at) {
      int order = Integer.compare(newFlaw, flaw);
      order = order == 0 ? Long.compare(newDistance, distance) : order;
      order = order == 0 ? Integer.compare(at, from) : order;
      if (order < 0) {
        flaw = newFlaw;
        distance = newDistance;
        from = at;
      }
    }
  }

  private static int flaw(int freeLeft, int count, int freeRight) {
    if (freeLeft == 1 || freeRight == 1) {
      return ORPHAN;
    }
    return count % 2 == 0 && freeLeft % 2 == 1 && freeRight % 2 == 1 ? ODD : FLAWLESS;
  }

  /** Uses as few blocks as possible: the longest ones whole, then a part of the next. */
  private Choice split() {
    int count = request.getCount();
    var search =
        new SplitSearch(request.getCompact() ? Math.max(count, GroupSeating.MAX_BLOCKS) : count);
    matchingRows().forEachRemaining(row -> visitBlocks(row, search));
    boolean maySplit = request.getAllowSplit() && !request.getAccessible();
    if (!maySplit || search.free < count) {
      return new Insufficient(search.free, search.adjacent);
    }
    if (request.getCompact()) {
      return new Chosen(new GroupSeating(rows, count).choose(search.longest));
    }
    var taken = new BitSet();
    int missing = count;
    for (var block : search.longest) {
      if (block.length() >= missing) {
        break;
      }
      taken.set(block.from(), block.to());
      missing -= block.length();
    }
    var left = (BitSet) free.clone();
    left.andNot(taken);
    var stillMatching = (BitSet) matching.clone();
    stillMatching.andNot(taken);
    var rest = new SeatChooser(rows, left, stillMatching, request);
    return new Chosen(rest.best(missing).addTo(taken));
  }

  record Block(int from, int to, long distance) {
    static final Comparator<Block> LONGEST_FIRST =
        Comparator.comparingInt(Block::length)
            .reversed()
            .thenComparingLong(Block::distance)
            .thenComparingInt(Block::from);

    int length() {
      return to - from;
    }
  }

  /** Finds the longest blocks when no single one has enough seats. */
  private final class SplitSearch implements BlockVisitor {
    private final int count;
    // At most count blocks: each has at least one seat.
    private final TreeSet<Block> longest = new TreeSet<>(Block.LONGEST_FIRST);
    private int free;
    private int adjacent;

    SplitSearch(int count) {
      this.count = count;
    }

    @Override
    public void add(int from, int to) {
      free += to - from;
      adjacent = Math.max(adjacent, to - from);
      if (request.getAllowSplit()) {
        keep(new Block(from, to, rows.distance(from, to)));
      }
    }

    private void keep(Block block) {
      if (longest.size() < count) {
        longest.add(block);
      } else if (Block.LONGEST_FIRST.compare(block, longest.last()) < 0) {
        longest.add(block);
        longest.pollLast();
      }
    }
  }
}
