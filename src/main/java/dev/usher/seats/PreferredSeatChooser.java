package dev.usher.seats;

import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.plan.SeatChooser;
import dev.usher.seats.plan.SeatLayout;
import dev.usher.seats.plan.SeatPlanGeometry;
import dev.usher.seats.proto.BestSeats;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;

/**
 * Chooses seats with the log's {@link SeatChooser}, by a preference that {@link BestSeats} does not
 * support. A reader chooses them from its copy and then holds them by name, so they may be taken in
 * the meantime; the reader must then choose again. Immutable; made for one reading of the seats.
 */
public final class PreferredSeatChooser {
  /** The preferred part of the venue. Within a row, all prefer its centre. */
  public enum Place {
    /** As the log chooses. */
    NEAREST,
    FRONT,
    MIDDLE,
    BACK
  }

  /** So small that it only decides within a row. */
  private static final double ASIDE_WEIGHT = 0.001;

  /**
   * Chosen seats.
   *
   * @param adjacent whether they are side by side
   */
  public record Chosen(List<Seat> seats, boolean adjacent) {}

  private final EventSeatList seats;
  private final SeatLayout layout;
  private final SeatPlanGeometry rows;

  public PreferredSeatChooser(EventSeatList seats) {
    this.seats = seats;
    this.layout = seats.plan().layout();
    this.rows = seats.rows();
  }

  /**
   * Chooses free seats.
   *
   * @param allowed which seats may be chosen
   * @param aisle whether one of them should be {@link #isAtAisle}
   * @param split whether they may be apart when there are not enough side by side
   */
  public Optional<Chosen> choose(
      int count, Predicate<Seat> allowed, Place place, boolean aisle, boolean split) {
    var among = new BitSet();
    var all = seats.stream().filter(allowed).mapToInt(Seat::position).toArray();
    for (int position : all) {
      among.set(rows.rank(position));
    }
    var measured = place == Place.NEAREST && !aisle ? rows : rows.by(measure(all, place, aisle));
    var request = BestSeats.newBuilder().setCount(count).setAllowSplit(split).build();
    return choose(seats, measured, among, request);
  }

  /**
   * @param among by rank
   */
  static Optional<Chosen> choose(
      EventSeatList seats, SeatPlanGeometry rows, BitSet among, BestSeats request) {
    return switch (SeatChooser.chooseAmong(
        rows, seats.free(), among, request, seats.plan()::hasAllSpaces)) {
      case SeatChooser.Chosen(var ranks) ->
          Optional.of(
              new Chosen(
                  ranks.stream().mapToObj(rank -> seats.get(rows.position(rank))).toList(),
                  ranks.nextClearBit(ranks.nextSetBit(0)) == ranks.length()));
      case SeatChooser.Insufficient few -> Optional.empty();
    };
  }

  /** Whether the seats are side by side, with no aisle between them. */
  public boolean areAdjacent(List<Seat> some) {
    return rows.areAdjacent(some.stream().mapToInt(Seat::position));
  }

  /** Whether a seat is at the end of a row, or beside an aisle in it. */
  public boolean isAtAisle(Seat seat) {
    return rows.isAtEnd(seat.position());
  }

  /** Grows with the distance of the seat's row from the stage. The same for all seats of a row. */
  public double depth(Seat seat) {
    return layout.depth(seat.position());
  }

  /** Where seats are on average: 0 is left and 1 is right, for somebody who faces the stage. */
  public double side(List<Seat> some) {
    var sides = layout.sides();
    return some.stream().mapToDouble(seat -> sides[seat.position()]).average().orElseThrow();
  }

  /** The middle is that of the allowed seats, such as those of the balcony. */
  private IntToDoubleFunction measure(int[] allowed, Place place, boolean aisle) {
    var depths = Arrays.stream(allowed).mapToDouble(layout::depth).summaryStatistics();
    // A little behind it, so that of two middle rows the one further from the stage wins.
    double middle = allowed.length == 0 ? 0 : 0.49 * depths.getMin() + 0.51 * depths.getMax();
    double bestDepth = allowed.length == 0 ? 0 : layout.depth(rows.inBestRow());
    return seat -> {
      double rowsAway =
          switch (place) {
            case NEAREST -> Math.abs(layout.depth(seat) - bestDepth);
            case FRONT -> layout.depth(seat);
            case MIDDLE -> Math.abs(layout.depth(seat) - middle);
            case BACK -> 1 - layout.depth(seat);
          };
      return rowsAway + ASIDE_WEIGHT * layout.aside(seat) + (aisle && !rows.isAtEnd(seat) ? 1 : 0);
    };
  }
}
