package dev.usher.chat.understanding;

import dev.usher.text.MoneyDecimals;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A user's seat preferences, apart from the section.
 *
 * @param budget maximum price, in main units of the currency; null when nothing was said
 * @param altogether whether the budget is for all tickets, not for each
 */
public record SeatPreferences(@Nullable BigDecimal budget, boolean altogether, Set<Wish> wishes) {
  /** A wish about price or place. */
  public enum Wish {
    CHEAPEST,
    BEST,
    FRONT,
    MIDDLE,
    BACK,
    AISLE,
    /** Room for a wheelchair; the other seats of the order are beside it. */
    ACCESSIBLE
  }

  public static final SeatPreferences NONE = new SeatPreferences(null, false, Set.of());

  private static final Set<Wish> PRICES = EnumSet.of(Wish.CHEAPEST, Wish.BEST);
  private static final Set<Wish> PLACES = EnumSet.of(Wish.FRONT, Wish.MIDDLE, Wish.BACK);

  public SeatPreferences {
    wishes = Set.copyOf(wishes);
  }

  public boolean exist() {
    return !equals(NONE);
  }

  public boolean hasPlace() {
    return has(Wish.AISLE) || PLACES.stream().anyMatch(this::has);
  }

  public boolean hasPrice() {
    return budget != null || PRICES.stream().anyMatch(this::has);
  }

  public boolean has(Wish wish) {
    return wishes.contains(wish);
  }

  /**
   * Newer wishes replace older ones that they may contradict: asking for the best seats drops the
   * budget, and asking for the front drops the wish for the cheapest.
   */
  public SeatPreferences merge(SeatPreferences newer) {
    var merged = EnumSet.noneOf(Wish.class);
    merged.addAll(wishes);
    boolean price = newer.hasPrice();
    boolean place = PLACES.stream().anyMatch(newer::has);
    if (price || place) {
      merged.removeAll(PRICES);
    }
    if (place) {
      merged.removeAll(PLACES);
    }
    merged.addAll(newer.wishes);
    return price
        ? new SeatPreferences(newer.budget, newer.altogether, merged)
        : new SeatPreferences(budget, altogether, merged);
  }

  /** For example 4500 for 45 pounds. */
  public static long minorUnits(BigDecimal amount, String currency) {
    return amount.movePointRight(MoneyDecimals.digits(currency)).longValue();
  }
}
