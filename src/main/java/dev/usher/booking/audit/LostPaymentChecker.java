package dev.usher.booking.audit;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Checks that the provider still has the money with which lost payments have paid orders. The log
 * records no refund or dispute of such a payment, since that names a purchase which the log lacks.
 * A refund that finance has written off counts as having gone back at the provider. For one thread.
 */
final class LostPaymentChecker {
  /** For each payment, the minor units that each of its orders still counts on, by name. */
  private final Map<String, Map<String, Long>> spent = new HashMap<>();

  void add(BookingRecord order) {
    for (var payment : BookingPayments.of(order)) {
      if (payment.getMethod() == Method.METHOD_LOST_PAYMENT) {
        spent
            .computeIfAbsent(payment.getReference(), id -> new TreeMap<>())
            .put(
                BookingInvariantChecker.bookingName(order),
                payment.getAmountMinor() - BookingMoney.writtenOff(order));
      }
    }
  }

  /**
   * Returns a difference for each order of a payment that has too little left. Call it after all
   * orders were added.
   *
   * @param leftMinor reads the provider, and is called only if the payment has paid an order
   */
  List<Difference> check(String paymentId, LongSupplier leftMinor) {
    var orders = spent.getOrDefault(paymentId, Map.of());
    long needed = orders.values().stream().mapToLong(Long::longValue).sum();
    long missing = needed > 0 ? needed - leftMinor.getAsLong() : 0;
    if (missing <= 0) {
      return List.of();
    }
    var description =
        "paid by the lost payment %s, of which %d minor units are refunded or disputed at the provider, but not in the log"
            .formatted(paymentId, missing);
    return orders.keySet().stream()
        .map(name -> Difference.unsettled(Promise.MONEY_ADDS_UP, name, description))
        .toList();
  }
}
