package dev.usher.document.receipt;

import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.TaxedAmount;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The sum of the amounts with one VAT rate, in minor units. The VAT is the sum of the lines' VAT,
 * and is not computed from the total.
 *
 * @param rate in hundredths of a percent; empty if it is not stated
 * @param vatMinor inside {@code grossMinor}
 */
public record VatTotal(OptionalInt rate, long grossMinor, long vatMinor) {
  /** Tickets and fees by rate: first those without one, then from the lowest. */
  public static List<VatTotal> of(List<LedgerLine> lines) {
    var totals = new TreeMap<Integer, VatTotal>();
    for (var line : lines) {
      for (var amount : List.of(line.getTicket(), line.getFee())) {
        if (amount.getGrossMinor() != 0) {
          var total = of(amount);
          totals.merge(total.rate.orElse(-1), total, VatTotal::plus);
        }
      }
    }
    return List.copyOf(totals.values());
  }

  public static VatTotal of(TaxedAmount amount) {
    var rate = amount.hasVatRate() ? OptionalInt.of(amount.getVatRate()) : OptionalInt.empty();
    return new VatTotal(rate, amount.getGrossMinor(), amount.getVatMinor());
  }

  /**
   * @param other with the same rate
   */
  public VatTotal plus(VatTotal other) {
    return new VatTotal(rate, grossMinor + other.grossMinor, vatMinor + other.vatMinor);
  }

  public long netMinor() {
    return grossMinor - vatMinor;
  }
}
