package dev.usher.house.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Every change of what the model's bookings and orders are worth, and of what was paid for them.
 */
final class MoneyHistory {
  /**
   * The money of a booking or order, or a change of it.
   *
   * @param value the worth as if no show were cancelled
   * @param back what staff have paid back
   */
  record Sums(long value, long paid, long back) {
    static final Sums NONE = new Sums(0, 0, 0);

    Sums plus(Sums other) {
      return new Sums(value + other.value, paid + other.paid, back + other.back);
    }

    Sums minus(Sums other) {
      return new Sums(value - other.value, paid - other.paid, back - other.back);
    }
  }

  /** Changes that Usher has made as one, at some instant between the two times. */
  record Step(long fromMs, long untilMs, Map<ModelPayer, Sums> changes) {
    Sums of(List<ModelPayer> payers) {
      return payers.stream()
          .map(changes::get)
          .filter(Objects::nonNull)
          .reduce(Sums.NONE, Sums::plus);
    }
  }

  private final Map<ModelPayer, Sums> last = new HashMap<>();
  private final Map<ModelPayer, Long> firstPaid = new HashMap<>();
  private final List<Step> steps = new ArrayList<>();
  private long fromMs;

  /** Notes what was entered since the last call. The dates of a subscription change one by one. */
  void beginStep(Stream<ModelPayer> payers, long sinceMs, long nowMs) {
    var byDate = new LinkedHashMap<String, Map<ModelPayer, Sums>>();
    payers.forEach(
        payer -> {
          var change = sumsOf(payer).minus(last.getOrDefault(payer, Sums.NONE));
          if (!change.equals(Sums.NONE)) {
            byDate.computeIfAbsent(dateOf(payer), any -> new LinkedHashMap<>()).put(payer, change);
          }
        });
    for (var changes : byDate.values()) {
      steps.add(new Step(fromMs, nowMs, changes));
      changes.forEach((payer, change) -> last.merge(payer, change, Sums::plus));
    }
    fromMs = sinceMs;
  }

  /**
   * Staff may pay an order before the model has its sale. Only the money that came with the order
   * waits for the sale's step.
   */
  private Sums sumsOf(ModelPayer payer) {
    long withSale = firstPaid.computeIfAbsent(payer, any -> payer.paidAtCounter);
    return payer.isPaid()
        ? new Sums(
            payer.worthUnlessCancelled(),
            payer.charge() + payer.paidAtCounter + payer.paidByVouchers(),
            payer.paidBackOtherwise)
        : new Sums(0, payer.paidAtCounter - withSale, payer.paidBackOtherwise);
  }

  /** A new member is in the same step as the order or the old tickets that pay for it. */
  private String dateOf(ModelPayer payer) {
    if (!last.containsKey(payer) && payer.payer.isPresent()) {
      return dateOf(payer.payer.get());
    }
    return payer instanceof ModelBooking date && !date.markedSeries.isEmpty()
        ? date.show.name()
        : "";
  }

  List<Step> stepsOf(Collection<ModelPayer> members) {
    return steps.stream()
        .filter(step -> members.stream().anyMatch(step.changes()::containsKey))
        .toList();
  }
}
