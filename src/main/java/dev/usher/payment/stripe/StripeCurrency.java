package dev.usher.payment.stripe;

import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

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

  private static Map.Entry<String, long[]> exception(String code, long decimals, long step) {
    return Map.entry(code, new long[] {decimals, step});
  }

  /**
   * Empty if the code is not in ISO 4217, or Stripe does not support the currency. Stripe may also
   * lack support for other currencies, and then rejects the payment.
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

  /** Whether Stripe accepts the amount, given in minor units of ISO 4217. */
  public static boolean isChargeable(long minor, String code) {
    return minor == 0 || toStripe(minor, code).isPresent();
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

  /** 1 for negative exponents. */
  private static long pow10(int exponent) {
    long result = 1;
    for (int i = 0; i < exponent; i++) {
      result *= 10;
    }
    return result;
  }
}
