package dev.usher.house.world;

/**
 * All that a season lets pass although a user might take it for a fault. Every run prints this list
 * with the number of uses. Mend the product before you add to it.
 */
public enum Excuse {
  REPEATED_CALL("a repeated call is told that something is missing, exists already or has changed"),
  STALE_NODE("a node that is behind refuses a call by its old state"),
  SLOW_PAYMENT("a payment that was repeated, or took over a second, times out or is declined"),
  WRONG_CLOCK("a node with a wrong clock refuses a link, a one-time code or an exchange"),
  PAID_BACK_TWICE(
      "reconcile names a buyer whom staff have refunded both in Usher and at the provider"),
  REFUSED_JOURNAL_WRITE(
      "Pekko logs an error when the journal refuses a write, and the saga recovers"),
  QUARANTINED_MAIL("a mail is quarantined after several nodes have crashed while they sent it");

  private final String text;

  Excuse(String text) {
    this.text = text;
  }

  @Override
  public String toString() {
    return text;
  }
}
