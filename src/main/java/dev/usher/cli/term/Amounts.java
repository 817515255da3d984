package dev.usher.cli.term;

import com.google.type.Money;
import dev.usher.api.ledger.v1.LedgerTotals;
import dev.usher.text.AmountReader;
import dev.usher.text.MoneyDecimals;
import java.math.BigDecimal;

/** Formats and parses {@code google.type.Money}, without floating point. */
public final class Amounts {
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
    return MoneyDecimals.of(money);
  }

  /** The amount in the currency's smallest unit, for example cents. */
  public static long minor(Money money) {
    return decimal(money).unscaledValue().longValueExact();
  }

  /** As {@link AmountReader#read}. */
  public static Money parse(String amount, String currencyCode) {
    return AmountReader.read(amount, currencyCode);
  }

  /** The lines for donations and vouchers, if there are any. */
  public static String besideSales(LedgerTotals totals) {
    var vouchers = totals.getVouchers();
    var donations =
        totals.hasDonations() ? "Donations: " + text(totals.getDonations()) + ".\n" : "";
    return !totals.hasVouchers()
        ? donations
        : donations
            + "Vouchers sold: %s. Refunded to them: %s. Issued: %s. Imported: %s. Spent: %s.\n"
                .formatted(
                    text(vouchers.getSold()),
                    text(vouchers.getRefunded()),
                    text(vouchers.getIssued()),
                    text(vouchers.getImported()),
                    text(vouchers.getSpent()));
  }
}
