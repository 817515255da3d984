package dev.usher.text;

import com.google.type.Money;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;

/** Amounts as decimal numbers. */
public final class MoneyDecimals {
  private static final int NANOS_DIGITS = 9;

  private MoneyDecimals() {}

  /** With as many decimals as the currency has; two for an unknown one. */
  public static BigDecimal of(Money money) {
    return BigDecimal.valueOf(money.getUnits())
        .add(BigDecimal.valueOf(money.getNanos(), NANOS_DIGITS))
        .setScale(digits(money.getCurrencyCode()), RoundingMode.HALF_EVEN);
  }

  /** Returns "37.50 EUR" for 3750 minor units of that currency. */
  public static String text(long minor, String currency) {
    return BigDecimal.valueOf(minor, digits(currency)).toPlainString() + " " + currency;
  }

  /** The number of decimals; two for an unknown currency. */
  public static int digits(String currency) {
    try {
      return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    } catch (IllegalArgumentException unknown) {
      return 2;
    }
  }
}
