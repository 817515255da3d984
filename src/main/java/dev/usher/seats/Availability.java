package dev.usher.seats;

import dev.usher.seats.plan.SeatPlanGeometry;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * What an event still has for buyers. Every count, "from" price and "sold out" that they are shown
 * comes from here. An <em>ordinary</em> seat or standing place is for anybody, and not for a
 * wheelchair or a companion.
 *
 * @param seats free ordinary ones
 * @param wheelchairSpaces free ones
 * @param categories those with a free ordinary seat
 */
public record Availability(int seats, int wheelchairSpaces, Set<String> categories) {
  /**
   * @param free by rank
   */
  public static Availability of(SeatPlanGeometry rows, BitSet free) {
    var ordinary = rows.ordinary(free);
    return new Availability(
        ordinary.cardinality(), rows.countWheelchairSpaces(free), rows.categoriesOf(ordinary));
  }

  /**
   * The full prices at which ordinary seats are left, lowest first. Seats that cost nothing count
   * only if no others are left: they are usually meant for companions, also where a plan does not
   * say so.
   */
  public List<Long> pricesMinor(List<SeatGroupView.Price> all) {
    var left =
        all.stream()
            .filter(price -> categories.contains(price.category()))
            .map(SeatGroupView.Price::priceMinor)
            .distinct()
            .sorted()
            .toList();
    return left.size() > 1 && left.getFirst() == 0 ? left.subList(1, left.size()) : left;
  }
}
