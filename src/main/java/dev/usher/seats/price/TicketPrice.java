package dev.usher.seats.price;

import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PromoTerms;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The price of one ticket in minor units. Quotes, commits and receipts all get it from {@link #of}.
 *
 * @param kind the default instance for a full-price ticket
 * @param priceMinor final: the fee and VAT are inside
 * @param vatRate inside the price less the fee, in hundredths of a percent; empty if not stated
 * @param discountMinor what a promo code has taken off; {@code priceMinor} is after it
 */
public record TicketPrice(
    KindRecord kind,
    long priceMinor,
    long feeMinor,
    OptionalInt vatRate,
    OptionalInt feeVatRate,
    long discountMinor) {
  /** The id by which callers name the full-price ticket. In the log its id is empty. */
  public static final String FULL = "full";

  /** 100 %, in the unit of rates. */
  public static final int WHOLE = 10_000;

  /**
   * Empty if the list has no such kind, or does not sell it in the category.
   *
   * @param kindId empty for a full-price ticket
   */
  public static Optional<TicketPrice> of(PriceList list, String category, String kindId) {
    if (kindId.isEmpty()) {
      return of(list, KindRecord.getDefaultInstance(), list.getPricesList(), category);
    }
    return list.getKindsList().stream()
        .filter(kind -> kind.getKindId().equals(kindId))
        .findFirst()
        .flatMap(kind -> of(list, kind, kind.getPricesList(), category));
  }

  private static Optional<TicketPrice> of(
      PriceList list, KindRecord kind, List<PriceRecord> prices, String category) {
    var vatRate = list.hasVatRate() ? OptionalInt.of(list.getVatRate()) : OptionalInt.empty();
    var feeVatRate = list.hasFeeVatRate() ? OptionalInt.of(list.getFeeVatRate()) : vatRate;
    for (var price : prices) {
      if (price.getCategory().equals(category)) {
        long minor = price.getPriceMinor();
        return Optional.of(
            new TicketPrice(
                kind, minor, Math.min(minor, list.getFeeMinor()), vatRate, feeVatRate, 0));
      }
    }
    return Optional.empty();
  }

  /**
   * This price with a promo code, which takes a percentage, rounded half up, or an amount off the
   * price less the fee.
   *
   * @param promo the default instance for none
   */
  public TicketPrice with(PromoTerms promo) {
    long base = priceMinor - feeMinor;
    long byRate = (Math.multiplyExact(base, promo.getDiscountRate()) + WHOLE / 2) / WHOLE;
    long off = Math.min(base, byRate + promo.getDiscountMinor());
    return off == 0
        ? this
        : new TicketPrice(kind, priceMinor - off, feeMinor, vatRate, feeVatRate, off);
  }

  /** A rate as a percentage, such as {@code 7} or {@code 8.1}. */
  public static String percent(int rate) {
    return BigDecimal.valueOf(rate, 2).stripTrailingZeros().toPlainString();
  }

  /**
   * The VAT inside an amount that is not negative, rounded half up.
   *
   * @param rate in hundredths of a percent
   */
  public static long vatInside(long grossMinor, int rate) {
    long divisor = (long) WHOLE + rate;
    return (2 * Math.multiplyExact(grossMinor, rate) + divisor) / (2 * divisor);
  }
}
