package dev.usher.payment.stripe;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * How Stripe writes amounts of a currency (docs.stripe.com/currencies). Usually in minor units of
 * ISO 4217, with these exceptions: MGA has no decimals; ISK and UGX have two, which must be 00; the
 * last of three decimals must be 0.
 *
 * @param isoDecimals of ISO 4217
 * @param decimals of Stripe's amounts
 * @param step divides every amount that Stripe accepts
 */
public record StripeCurrency(int isoDecimals, int decimals, long step) {
  private static final int USUAL_DECIMALS = 2;

  /** Decimals and step of the currencies that do not have two unrestricted decimals. */
  private static final Map<String, long[]> EXCEPTIONS =
      Map.ofEntries(
          exception("BIF", 0, 1),
          exception("CLP", 0, 1),
          exception("DJF", 0, 1),
          exception("GNF", 0, 1),
          exception("JPY", 0, 1),
          exception("KMF", 0, 1),
          exception("KRW", 0, 1),
          exception("MGA", 0, 1),
          exception("PYG", 0, 1),
          exception("RWF", 0, 1),
          exception("VND", 0, 1),
          exception("VUV", 0, 1),
          exception("XAF", 0, 1),
          exception("XOF", 0, 1),
          exception("XPF", 0, 1),
          exception("ISK", 2, 100),
          exception("UGX", 2, 100),
          exception("BHD", 3, 10),
          exception("JOD", 3, 10),
          exception("KWD", 3, 10),
          exception("OMR", 3, 10),
          exception("TND", 3, 10));

  /** The largest amount of a card payment, as Stripe writes it. */
  public static final long MAX_AMOUNT = 999_999_999_999L;

  /**
   * The minimum that is assumed for the currencies that Stripe converts, and for which it therefore
   * names none.
   */
  private static final long USUAL_MINIMUM = 50;

  /** Stripe's smallest payments, as it writes amounts. */
  private static final Map<Long, String> MINIMUMS =
      Map.of(
          30L, "GBP",
          50L, "ARS AUD BRL CAD CHF COP EUR IDR ILS INR JPY KRW NZD PHP RUB SGD USD ZAR",
          200L, "AED MYR PLN RON",
          250L, "DKK",
          300L, "NOK SEK",
          400L, "HKD",
          1_000L, "MXN THB",
          1_500L, "CZK",
          17_500L, "HUF");

  /** The other currencies with two decimals in which Stripe takes cards, in some country. */
  private static final String WITHOUT_MINIMUM =
      """
      AFN ALL AMD ANG AOA AWG AZN BAM BBD BDT BMD BND BOB BSD BWP BYN BZD CDF CNY CRC CVE DOP DZD EGP
      ETB FJD FKP GEL GIP GMD GTQ GYD HNL HTG JMD KES KGS KHR KYD KZT LAK LBP LKR LRD LSL MAD MDL MKD
      MMK MNT MOP MUR MVR MWK MZN NAD NGN NIO NPR PAB PEN PGK PKR QAR RSD SAR SBD SCR SHP SLE SOS SRD
      STD SZL TJS TOP TRY TTD TWD TZS UAH UYU UZS WST XCD XCG YER ZMW
      """;

  private static Map.Entry<String, long[]> exception(String code, long decimals, long step) {
    return Map.entry(code, new long[] {decimals, step});
  }

  /** The decimals of Stripe's amounts by currency, where they are not two. */
  public static Map<String, Integer> unusualDecimals() {
    return EXCEPTIONS.entrySet().stream()
        .filter(currency -> currency.getValue()[0] != USUAL_DECIMALS)
        .collect(Collectors.toMap(Map.Entry::getKey, currency -> (int) currency.getValue()[0]));
  }

  /**
   * Returns how Stripe writes a currency; empty if the code is not in ISO 4217, or Stripe has no
   * way to write it. The result is present for some currencies that Stripe does not take ({@link
   * #minimumAmount}), so that old payments can be refunded.
   *
   * @param code in upper or lower case
   */
  public static Optional<StripeCurrency> of(String code) {
    var upperCase = code.toUpperCase(Locale.ROOT);
    int isoDecimals;
    try {
      isoDecimals = Currency.getInstance(upperCase).getDefaultFractionDigits();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    var exception = EXCEPTIONS.get(upperCase);
    if (exception != null) {
      return Optional.of(new StripeCurrency(isoDecimals, (int) exception[0], exception[1]));
    }
    return isoDecimals == USUAL_DECIMALS
        ? Optional.of(new StripeCurrency(isoDecimals, USUAL_DECIMALS, 1))
        : Optional.empty();
  }

  /**
   * The smallest payment, as Stripe writes amounts; empty if it takes no cards in the currency. An
   * account that is paid out in another currency has that one's minimum, after conversion.
   *
   * @param code in upper or lower case
   */
  public static OptionalLong minimumAmount(String code) {
    var upperCase = code.toUpperCase(Locale.ROOT);
    if (of(upperCase).isEmpty()) {
      return OptionalLong.empty();
    }
    for (var minimum : MINIMUMS.entrySet()) {
      if (minimum.getValue().contains(upperCase)) {
        return OptionalLong.of(minimum.getKey());
      }
    }
    return EXCEPTIONS.containsKey(upperCase) || WITHOUT_MINIMUM.contains(upperCase)
        ? OptionalLong.of(USUAL_MINIMUM)
        : OptionalLong.empty();
  }

  /** {@link #minimumAmount} in minor units of ISO 4217; 0 if there is none. */
  public static long minimumMinor(String code) {
    return toMinor(minimumAmount(code).orElse(0), code);
  }

  /**
   * Why Stripe can never charge this price; empty if it can, or if the price is 0.
   *
   * @param minor in minor units of ISO 4217
   */
  public static Optional<String> whyNotChargeable(long minor, String code) {
    if (minor == 0) {
      return Optional.empty();
    }
    var minimum = minimumAmount(code);
    if (minimum.isEmpty()) {
      return Optional.of("the payment provider takes no payments in " + code);
    }
    var currency = of(code).orElseThrow();
    long maximum = MAX_AMOUNT - MAX_AMOUNT % currency.step;
    if (minor > toMinor(maximum, code)) {
      return Optional.of("the payment provider takes at most " + currency.text(maximum, code));
    }
    var amount = currency.toStripe(minor);
    if (amount.isEmpty()) {
      return Optional.of(
          "the payment provider takes only multiples of " + currency.text(currency.step, code));
    }
    return amount.getAsLong() < minimum.getAsLong()
        ? Optional.of(
            "the payment provider takes at least " + currency.text(minimum.getAsLong(), code))
        : Optional.empty();
  }

  private String text(long amount, String code) {
    return BigDecimal.valueOf(amount, decimals).toPlainString() + " " + code;
  }

  /** Converts minor units of ISO 4217 to Stripe's amount; empty if it does not accept that. */
  static OptionalLong toStripe(long minor, String code) {
    return of(code).map(currency -> currency.toStripe(minor)).orElse(OptionalLong.empty());
  }

  private OptionalLong toStripe(long minor) {
    long divisor = pow10(isoDecimals - decimals);
    long factor = pow10(decimals - isoDecimals);
    if (minor % divisor != 0 || minor > Long.MAX_VALUE / factor) {
      return OptionalLong.empty();
    }
    long amount = minor / divisor * factor;
    return amount % step == 0 ? OptionalLong.of(amount) : OptionalLong.empty();
  }

  /** Converts Stripe's amount to minor units of ISO 4217. */
  static long toMinor(long amount, String code) {
    return of(code)
        .map(c -> amount * pow10(c.isoDecimals - c.decimals) / pow10(c.decimals - c.isoDecimals))
        .orElse(amount);
  }

  /** Returns 10 to this power, or 1 for a negative exponent. */
  private static long pow10(int exponent) {
    long result = 1;
    for (int i = 0; i < exponent; i++) {
      result *= 10;
    }
    return result;
  }
}
