package dev.usher.document.statement;

import java.time.LocalDate;

/**
 * An amount that one account is debited with, and another credited. In minor units.
 *
 * @param grossMinor not negative
 * @param vatMinor inside {@code grossMinor}. The side that is Sales passes it on to the VAT account
 */
public record Posting(Key key, long grossMinor, long vatMinor) {
  /**
   * The day, currency and accounts of a posting. An export adds up the postings that have equal
   * keys.
   */
  public record Key(LocalDate day, String currency, LedgerAccount debit, LedgerAccount credit) {}

  /** Creates a posting. A negative amount becomes positive, and debit and credit swap. */
  static Posting of(Key key, long grossMinor, long vatMinor) {
    return grossMinor >= 0
        ? new Posting(key, grossMinor, vatMinor)
        : new Posting(
            new Key(key.day, key.currency, key.credit, key.debit), -grossMinor, -vatMinor);
  }

  public Posting plus(Posting other) {
    return new Posting(key, grossMinor + other.grossMinor, vatMinor + other.vatMinor);
  }
}
