package dev.usher.seats.plan;

import dev.usher.seats.proto.PlanSeat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds sections that are drawn on top of each other, as the floors of a hall are. A section is
 * above those listed before it if most of its seats are in the places of theirs.
 */
final class Floors {
  /** In pitches. Every point of a block is this near to a seat, but no seat beside the block. */
  private static final double SAME_PLACE = 0.75;

  /** Seats compared in one square of the grid. Keeps the work linear. */
  private static final int MAX_SEATS_IN_A_SQUARE = 8;

  private record Square(long x, long y) {}

  /**
   * @param backDepth of the last row of the seat's section
   */
  private record Placed(int seat, double backDepth) {}

  private final RowOrder places;
  private final double pitch;
  private final Map<Square, ArrayDeque<Placed>> grid = new HashMap<>();

  Floors(RowOrder places, double pitch) {
    this.places = places;
    this.pitch = pitch;
  }

  /** Raises depths, so that an upper section begins one row behind the sections below it. */
  void moveUpperBack(List<PlanSeat> seats, double[] depths) {
    var sections = new LinkedHashMap<String, List<Integer>>();
    for (int i = 0; i < seats.size(); i++) {
      sections.computeIfAbsent(seats.get(i).getSection(), name -> new ArrayList<>()).add(i);
    }
    for (var section : sections.values()) {
      var own = section.stream().mapToDouble(seat -> depths[seat]).summaryStatistics();
      var below =
          section.stream()
              .mapToDouble(this::backDepthBelow)
              .filter(d -> d >= 0)
              .summaryStatistics();
      boolean isAbove = 2 * below.getCount() > section.size();
      double shift = isAbove ? Math.max(0, below.getMax() + pitch - own.getMin()) : 0;
      for (int seat : section) {
        depths[seat] += shift;
        var square = grid.computeIfAbsent(square(seat, 0, 0), empty -> new ArrayDeque<>(2));
        if (square.size() == MAX_SEATS_IN_A_SQUARE) {
          square.removeFirst();
        }
        square.add(new Placed(seat, own.getMax() + shift));
      }
    }
  }

  /** Negative if no seat of an earlier section is in this seat's place. */
  private double backDepthBelow(int seat) {
    double depth = -1;
    for (int n = 0; n < 9; n++) {
      var square = grid.get(square(seat, n % 3 - 1, n / 3 - 1));
      if (square != null) {
        for (var other : square) {
          if (places.distance(seat, other.seat()) < SAME_PLACE * pitch) {
            depth = Math.max(depth, other.backDepth());
          }
        }
      }
    }
    return depth;
  }

  private Square square(int seat, int right, int down) {
    return new Square(
        (long) Math.floor(places.x()[seat] / pitch) + right,
        (long) Math.floor(places.y()[seat] / pitch) + down);
  }
}
