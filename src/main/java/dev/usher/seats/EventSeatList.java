package dev.usher.seats;

import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.plan.SeatPlanGeometry;
import java.util.AbstractList;
import java.util.BitSet;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** All seats of an event at one revision, in plan order, with their plan. Immutable. */
public final class EventSeatList extends AbstractList<Seat> implements RandomAccess {
  /** Of an event that does not exist. */
  public static final EventSeatList NONE =
      new EventSeatList(
          SeatPlan.EMPTY,
          SeatPlan.EMPTY.rows(),
          new BitSet(),
          position -> {
            throw new IndexOutOfBoundsException(position);
          });

  private final SeatPlan plan;
  private final SeatPlanGeometry rows;
  private final BitSet free;
  private final IntFunction<Seat> seats;

  /**
   * @param free by the ranks of {@link SeatPlan#rows}; must not change
   */
  public EventSeatList(SeatPlan plan, SeatPlanGeometry rows, BitSet free, IntFunction<Seat> seats) {
    this.plan = plan;
    this.rows = rows;
    this.free = free;
    this.seats = seats;
  }

  SeatPlan plan() {
    return plan;
  }

  /** Measured from the venue's best place. */
  SeatPlanGeometry rows() {
    return rows;
  }

  BitSet free() {
    return free;
  }

  /** The same hall for a choice among other seats than the free ones. */
  public EventSeatList withFree(Predicate<Seat> isFree) {
    var ranks = new BitSet();
    rows.all().stream().filter(rank -> isFree.test(get(rows.position(rank)))).forEach(ranks::set);
    return new EventSeatList(plan, rows, ranks, this::get);
  }

  @Override
  public Seat get(int position) {
    return seats.apply(position);
  }

  @Override
  public int size() {
    return plan.count();
  }
}
