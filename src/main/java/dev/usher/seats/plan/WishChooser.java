package dev.usher.seats.plan;

import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.PlanStandingArea;
import dev.usher.seats.proto.WishTerms;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Chooses seats for a wish of the waiting list. Unlike a buyer's own request, a wish never gets a
 * seat for a wheelchair or a companion unless it asks for one.
 */
public final class WishChooser {
  private WishChooser() {}

  /**
   * What does not fit some seats fits no subset of them.
   *
   * @param bestSeatId the venue's; may be empty
   * @param available ranks of the seats to choose from, see {@link SeatPlanGeometry}
   * @return positions in the plan, row by row; empty if the wish does not fit
   */
  public static List<Integer> choose(
      SeatPlan plan, String bestSeatId, BitSet available, WishTerms wish) {
    var seats =
        wish.getStandingAreaId().isEmpty() && StandingAreas.numberedSeats(plan.definition()) > 0
            ? numbered(plan, plan.rowsAround(bestSeatId), available, wish)
            : Optional.<BitSet>empty();
    return seats
        .or(() -> standing(plan, available, wish))
        .map(ranks -> ranks.stream().mapToObj(plan.rows()::position).toList())
        .orElse(List.of());
  }

  private static Optional<BitSet> numbered(
      SeatPlan plan, SeatPlanGeometry rows, BitSet available, WishTerms wish) {
    var request =
        BestSeats.newBuilder()
            .setCount(wish.getCount())
            .setCategory(wish.getCategory())
            .setAllowSplit(wish.getAllowSplit())
            .setAccessible(wish.getAccessible())
            .build();
    if (wish.getAccessible()) {
      return SeatChooser.chooseAdjacent(rows, available, request, plan::hasAllSpaces)
          .map(SeatChooser.Chosen::ranks);
    }
    var ordinary = rows.ordinary(available);
    rows.preferSeats(ordinary);
    return SeatChooser.choose(rows, ordinary, request) instanceof SeatChooser.Chosen(var ranks)
        ? Optional.of(ranks)
        : Optional.empty();
  }

  /** All in one area. */
  private static Optional<BitSet> standing(SeatPlan plan, BitSet available, WishTerms wish) {
    for (var area : plan.definition().getStandingAreasList()) {
      int from = plan.rows().rank(area.getFirstPosition());
      if (matches(plan, area, wish)) {
        var places = available.get(from, from + area.getCapacity());
        if (places.cardinality() >= wish.getCount()) {
          var ranks = new BitSet();
          places.stream().limit(wish.getCount()).forEach(place -> ranks.set(from + place));
          return Optional.of(ranks);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean matches(SeatPlan plan, PlanStandingArea area, WishTerms wish) {
    if (wish.getAccessible()) {
      return false;
    }
    if (!wish.getStandingAreaId().isEmpty()) {
      return wish.getStandingAreaId().equals(area.getAreaId());
    }
    return wish.getCategory().isEmpty()
        ? StandingAreas.numberedSeats(plan.definition()) == 0
        : wish.getCategory().equals(area.getCategory());
  }
}
