package dev.usher.cli.term;

import com.google.type.Money;
import dev.usher.text.AmountReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;

/** Formats and parses {@code google.type.Money}, without floating point. */
public final class Amounts {
  private static final int NANOS_DIGITS = 9;

  private Amounts() {}

  /** For example {@code 45.00 EUR}, or {@code -} without a currency. */
  public static String text(Money money) {
    if (money.getCurrencyCode().isEmpty()) {
      return "-";
    }
    return decimal(money).toPlainString() + " " + money.getCurrencyCode();
  }

  /** With as many decimals as the currency has. */
  public static BigDecimal decimal(Money money) {
    var value =
        BigDecimal.valueOf(money.getUnits())
            .add(BigDecimal.valueOf(money.getNanos(), NANOS_DIGITS));
    return value.setScale(digits(money.getCurrencyCode()), RoundingMode.HALF_EVEN);
  }

  /** The amount in the currency's smallest unit, for example cents. */
  public static long minor(Money money) {
    return decimal(money).movePointRight(digits(money.getCurrencyCode())).longValueExact();
  }

  private static int digits(String currency) {
    try {
      return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    } catch (IllegalArgumentException unknown) {
      return 2;
    }
  }

  /** As {@link AmountReader#read}. */
  public static Money parse(String amount, String currencyCode) {
    return AmountReader.read(amount, currencyCode);
  }
}
