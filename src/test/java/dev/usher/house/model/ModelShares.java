package dev.usher.house.model;

import dev.usher.house.model.ModelNight.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * What each seat of a changed subscription costs at each agreed date. A category and kind that were
 * agreed keep their shares. Any other kind's price is split in proportion to its single tickets:
 * each share is rounded down, and the cents that are left go to the largest remainders.
 *
 * <p>That rule has one result, unless an organizer changes prices during the call, two equal
 * remainders compete for a cent, or two agreed seats of a kind were sold at different shares.
 * Usher's sums must then be those of one of the results.
 */
final class ModelShares {
  private static final String CATEGORY = "Standard";
  private static final List<String> KINDS = List.of("full", "reduced");

  /**
   * One way to split the series' prices.
   *
   * @param shares by the kind of ticket and the date
   * @param agreed the agreed seats, in the order in which a new seat looks for their shares
   */
  private record Split(Map<String, Map<ModelShow, Long>> shares, List<ModelSeat> agreed) {
    Optional<Long> of(Place place, ModelShow date) {
      return Optional.ofNullable(shares.get(place.kind()).get(date));
    }
  }

  /** The results that the rule allows, and that Usher's sums have not ruled out. */
  private List<Split> splits = new ArrayList<>();

  private boolean areKnown = true;

  /**
   * @param evenings one for each show over which the price is split
   * @param prices of a seat at all these shows, by the kind
   */
  ModelShares(List<ModelSeat> agreed, List<ModelPurchase> evenings, ToLongFunction<String> prices) {
    var orders = orders(agreed);
    var shows = evenings.stream().map(ModelPurchase::show).toList();
    for (var tariffs : choices(evenings, ModelPurchase::tariffsSinceItBegan)) {
      Function<String, List<Map<ModelShow, Long>>> ofKind =
          kind -> {
            var singles = new HashMap<ModelShow, Long>();
            tariffs.forEach((each, tariff) ->
                singles.put(each.show, tariff.prices().get(kind + "/" + CATEGORY)));
            return split(prices.applyAsLong(kind), shows, singles);
          };
      for (var shares : choices(KINDS, ofKind)) {
        orders.forEach(order -> splits.add(new Split(shares, order)));
      }
    }
  }

  /** Returns the seats in every order, as far as that can change a new seat's shares. */
  private static List<List<ModelSeat>> orders(List<ModelSeat> seats) {
    if (seats.stream().noneMatch(one -> seats.stream().anyMatch(one::contradicts))) {
      return List.of(seats);
    }
    var orders = new ArrayList<List<ModelSeat>>();
    for (var first : seats) {
      for (var rest : orders(seats.stream().filter(each -> !each.equals(first)).toList())) {
        orders.add(Stream.concat(Stream.of(first), rest.stream()).toList());
      }
    }
    return orders;
  }

  /** Returns every way to choose one option for each key. */
  private static <K, V> List<Map<K, V>> choices(List<K> keys, Function<K, List<V>> options) {
    List<Map<K, V>> all = List.of(Map.of());
    for (var key : keys) {
      var longer = new ArrayList<Map<K, V>>();
      for (var option : options.apply(key)) {
        for (var start : all) {
          longer.add(new HashMap<>(start));
          longer.getLast().put(key, option);
        }
      }
      all = longer;
    }
    return all;
  }

  /**
   * Returns the roundings that add up to the price, and in which no share is rounded up while one
   * with a larger remainder is rounded down.
   */
  private static List<Map<ModelShow, Long>> split(
      long price, List<ModelShow> shows, Map<ModelShow, Long> singles) {
    long all = ModelPayer.sum(singles.values());
    Function<ModelShow, Long> down = show -> price * singles.get(show) / all;
    Function<ModelShow, Long> remainder = show -> price * singles.get(show) % all;
    return choices(shows, show -> List.of(down.apply(show), down.apply(show) + 1)).stream()
        .filter(shares -> ModelPayer.sum(shares.values()) == price)
        .filter(shares -> {
          var up = shows.stream().filter(show -> shares.get(show) > down.apply(show)).toList();
          long least = up.stream().mapToLong(remainder::apply).min().orElse(all);
          return shows.stream()
              .allMatch(show -> up.contains(show) || remainder.apply(show) <= least);
        })
        .toList();
  }

  /** Whether every share that was asked for so far is known. */
  boolean areKnown() {
    return areKnown;
  }

  /** Compares Usher's sum for each date with the shares of the new seats. */
  void compare(Map<ModelSeat, Place> seats, Map<ModelShow, Long> sums) {
    Function<Split, List<Long>> sumsOf =
        split -> sums.keySet().stream().map(date -> sum(seats, date, split)).toList();
    var shown = List.copyOf(sums.values());
    var allowed = splits.stream().map(sumsOf).distinct().toList();
    Expect.that(
        allowed.contains(shown),
        "G27: the shares of %s at %s are %s, but should be one of %s",
        seats.values(),
        sums.keySet().stream().map(ModelShow::name).toList(),
        shown,
        allowed);
    splits = splits.stream().filter(split -> sumsOf.apply(split).equals(shown)).toList();
  }

  private long sum(Map<ModelSeat, Place> seats, ModelShow date, Split split) {
    return seats.entrySet().stream()
        .mapToLong(each -> share(each.getKey(), each.getValue(), date, split).orElseThrow())
        .sum();
  }

  private Optional<Long> share(ModelSeat holder, Place place, ModelShow date, Split split) {
    return known(holder, place, date, split.agreed()).or(() -> split.of(place, date));
  }

  /** A seat that the series does not sell has come by an exchange, and keeps the old shares. */
  private static Optional<Long> known(
      ModelSeat holder, Place place, ModelShow date, List<ModelSeat> agreed) {
    var category = ModelShow.categoryOf(place.seat());
    boolean isSold = category.equals(CATEGORY) && KINDS.contains(place.kind());
    return agreed.stream()
        .filter(each -> !each.isImported || each.equals(holder))
        .filter(each -> each.category.equals(category) && each.kind.equals(place.kind()))
        .filter(each -> each.shares.containsKey(date))
        .min(Comparator.comparing(each -> !each.equals(holder)))
        .map(each -> each.shares.get(date))
        .or(() -> isSold ? Optional.empty() : Optional.of(holder.shares.getOrDefault(date, 0L)));
  }

  long of(ModelSeat holder, Place place, ModelShow date) {
    var share = find(holder, place, date);
    areKnown &= share.isPresent();
    return share.orElse(0L);
  }

  /** Returns a seat's shares at those of the dates at which they are known. */
  Map<ModelShow, Long> at(ModelSeat holder, Place place, List<ModelShow> dates) {
    var shares = new HashMap<ModelShow, Long>();
    dates.forEach(date -> find(holder, place, date).ifPresent(share -> shares.put(date, share)));
    return shares;
  }

  /** A share is known if all results that are left agree on it. */
  private Optional<Long> find(ModelSeat holder, Place place, ModelShow date) {
    var shares =
        splits.stream().map(split -> share(holder, place, date, split)).distinct().toList();
    return shares.size() == 1 ? shares.getFirst() : Optional.empty();
  }
}
