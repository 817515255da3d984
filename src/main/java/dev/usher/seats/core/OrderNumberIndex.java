package dev.usher.seats.core;

import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CounterTerms;
import dev.usher.text.Names;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the sold bookings and orders in the heap by their buyers' own order numbers. {@link
 * BookingArchive} has an index of its own. Both are rebuilt from a snapshot, and no command reads
 * them.
 */
final class OrderNumberIndex {
  private final Map<String, TreeSet<ResourceKey>> byNumber = new HashMap<>();
  private final Map<ResourceKey, String> numbers = new HashMap<>();

  /** Returns the order number in the form in which it is compared; empty if there is none. */
  static String numberOf(CounterTerms counter) {
    var number = counter.getPurchase().getBuyerOrderNumber();
    return number.isEmpty() ? "" : Names.key(number);
  }

  void put(ResourceKey key, BookingRecord booking) {
    remove(key);
    var number = numberOf(booking.getCounter());
    if (!number.isEmpty() && BookingTable.isSold(booking)) {
      numbers.put(key, number);
      byNumber.computeIfAbsent(number, any -> new TreeSet<>()).add(key);
    }
  }

  void remove(ResourceKey key) {
    var number = numbers.remove(key);
    if (number != null) {
      byNumber.computeIfPresent(
          number,
          (any, keys) -> {
            keys.remove(key);
            return keys.isEmpty() ? null : keys;
          });
    }
  }

  /** Takes a number in the form of {@link #numberOf}. */
  Stream<ResourceKey> find(String number) {
    var keys = byNumber.get(number);
    return keys == null ? Stream.empty() : keys.stream();
  }

  void clear() {
    byNumber.clear();
    numbers.clear();
  }
}
