package dev.usher.house.world;

/**
 * All that a season lets pass although a user might take it for a fault. Each has a cause outside
 * Usher, and counts only if that cause has occurred. Every run prints this list with the number of
 * uses. Mend the product before you add to it.
 */
public enum Excuse {
  LOST_ANSWER(
      "an answer is lost",
      "a repeated call without a request ID, or one that ends its session, meets its own effect"),
  OUTAGE(
      "nodes fail for a minute during a call",
      "its unfinished purchase is given up, or its one-time code expires"),
  FAILING_PROVIDER("the provider keeps answering with an error", "a payment is not made"),
  WRONG_CLOCK(
      "a node's clock is wrong",
      "it refuses a link, a one-time code or a call before its deadline"),
  PAID_BACK_TWICE(
      "staff refund at the provider what they have paid back in Usher", "reconcile reports it"),
  REPEATED_MAIL("a node or the relay fails while mail is sent", "a mail arrives twice"),
  QUARANTINED_MAIL(
      "two leaders fail while they send one mail", "that mail waits until an operator releases it"),
  LOST_DISKS(
      "all disks are lost while the copy's target fails",
      "the last purchases become lost payments, and the opening ends all holds");

  private final String cause;
  private final String outcome;

  Excuse(String cause, String outcome) {
    this.cause = cause;
    this.outcome = outcome;
  }

  @Override
  public String toString() {
    return cause + ": " + outcome;
  }
}
