package dev.usher.document.statement;

import java.util.Comparator;
import java.util.Locale;

/**
 * An account of the statement, or a part of one.
 *
 * @param part a till, a VAT rate or a kind of movement at the provider; empty for none
 */
public record LedgerAccount(Kind kind, String part) implements Comparable<LedgerAccount> {
  /** The part of sales that state no VAT. */
  public static final String NO_RATE = "none";

  /** Shorter parts come first, so that 7 % stands before 19 %. */
  private static final Comparator<LedgerAccount> ORDER =
      Comparator.comparing(LedgerAccount::kind)
          .thenComparingInt(account -> account.kind.hasRates() ? account.part.length() : 0)
          .thenComparing(LedgerAccount::part);

  /** The accounts, in the order in which the statement lists them. */
  public enum Kind {
    PROVIDER,
    CASH,
    TERMINAL,
    TRANSFERS,
    SITE,
    PAID_OUTSIDE,
    INVOICES,
    VOUCHERS,
    OWED,
    ADVANCE_SALES,
    VAT,
    SALES,
    DEFERRED_SALES,
    DONATIONS,
    VOIDED,
    GIVEN_AWAY,
    LOSSES,
    OLD_SYSTEM,
    CLEARING,
    CUSTOMERS;

    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }

    public LedgerAccount whole() {
      return new LedgerAccount(this, "");
    }

    public boolean hasRates() {
      return this == SALES || this == DEFERRED_SALES || this == ADVANCE_SALES || this == VAT;
    }
  }

  /** Returns the account's id, such as {@code owed} or {@code sales:7}. */
  public String id() {
    return part.isEmpty() ? kind.id() : kind.id() + ":" + part;
  }

  /** Another account's part for the same VAT rate. */
  public LedgerAccount as(Kind other) {
    return new LedgerAccount(other, part);
  }

  @Override
  public int compareTo(LedgerAccount other) {
    return ORDER.compare(this, other);
  }
}
