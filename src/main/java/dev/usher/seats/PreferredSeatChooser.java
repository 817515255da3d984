package dev.usher.seats;

import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.plan.SeatChooser;
import dev.usher.seats.plan.SeatPlanGeometry;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.PlanSeat;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Chooses seats by a preference that {@link BestSeats} in the log does not support. A reader
 * chooses them from its copy and then holds them by name, so they may be taken in the meantime; the
 * reader must then choose again. Avoids orphans like {@link SeatChooser}. Immutable; made for one
 * reading of the seats.
 */
public final class PreferredSeatChooser {
  /** The preferred part of the venue. All but {@link #NEAREST} prefer the middle of a row. */
  public enum Place {
    /** Near the middle of the stage, as the log chooses. */
    NEAREST,
    FRONT,
    MIDDLE,
    BACK
  }

  /** Weight of a seat's sideways offset, relative to the distance of its row. */
  private static final double ASIDE = 0.05;

  /**
   * Chosen seats.
   *
   * @param adjacent whether they are side by side
   */
  public record Chosen(List<Seat> seats, boolean adjacent) {}

  private final List<Seat> seats;
  private final List<PlanSeat> plan;
  private final SeatPlanGeometry rows;

  /**
   * @param seats of an event, in plan order
   */
  public PreferredSeatChooser(List<Seat> seats) {
    this.seats = seats;
    this.plan = seats.stream().map(PreferredSeatChooser::planSeat).toList();
    this.rows = new SeatPlanGeometry(plan);
  }

  private static PlanSeat planSeat(Seat seat) {
    return PlanSeat.newBuilder()
        .setSeatId(seat.seatId())
        .setSection(seat.section())
        .setRow(seat.row())
        .setNumber(seat.number())
        .setCategory(seat.category())
        .setX(seat.x())
        .setY(seat.y())
        .build();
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
    var free = new BitSet();
    for (int i = 0; i < seats.size(); i++) {
      if (seats.get(i).state() == SeatState.FREE && allowed.test(seats.get(i))) {
        free.set(rows.rank(i));
      }
    }
    var measured =
        place == Place.NEAREST && !aisle ? rows : new SeatPlanGeometry(plan, measure(place, aisle));
    var request = BestSeats.newBuilder().setCount(count).setAllowSplit(split).build();
    return switch (SeatChooser.choose(measured, free, request)) {
      case SeatChooser.Chosen chosen -> Optional.of(chosen(chosen.ranks()));
      case SeatChooser.Insufficient few -> Optional.empty();
    };
  }

  private Chosen chosen(BitSet ranks) {
    var chosen = ranks.stream().mapToObj(rank -> seats.get(rows.position(rank))).toList();
    return new Chosen(chosen, ranks.nextClearBit(ranks.nextSetBit(0)) == ranks.length());
  }

  /** Whether the seats are side by side, with no aisle between them. */
  public boolean areAdjacent(List<Seat> some) {
    var ranks = some.stream().mapToInt(seat -> rows.rank(seats.indexOf(seat))).summaryStatistics();
    return ranks.getMax() - ranks.getMin() + 1 == some.size();
  }

  /** Whether a seat is at the end of a row, or beside an aisle in it. */
  public boolean isAtAisle(Seat seat) {
    int rank = rows.rank(seats.indexOf(seat));
    var all = rows.all();
    return !all.get(rank + 1) || rank == 0 || !all.get(rank - 1);
  }

  private ToDoubleFunction<PlanSeat> measure(Place place, boolean aisle) {
    var across = seats.stream().mapToDouble(Seat::x).summaryStatistics();
    var back = seats.stream().mapToDouble(Seat::y).summaryStatistics();
    double middleX = (across.getMin() + across.getMax()) / 2;
    double middleY = (back.getMin() + back.getMax()) / 2;
    double size = Math.max(1, across.getMax() - across.getMin() + back.getMax() - back.getMin());
    var atAisle =
        seats.stream().filter(this::isAtAisle).map(Seat::seatId).collect(Collectors.toSet());
    return seat -> {
      double rowsAway =
          switch (place) {
            case NEAREST, FRONT -> seat.getY() - back.getMin();
            case MIDDLE -> Math.abs(seat.getY() - middleY);
            case BACK -> back.getMax() - seat.getY();
          };
      double aside = aisle ? 0 : ASIDE * Math.abs(seat.getX() - middleX);
      return (rowsAway + aside) / size + (aisle && !atAisle.contains(seat.getSeatId()) ? 1 : 0);
    };
  }
}
