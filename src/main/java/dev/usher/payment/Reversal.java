package dev.usher.payment;

import java.util.List;

/**
 * A refund or a dispute at the provider: captured money that goes back to the buyer, or may.
 *
 * @param bookingName empty for a payment of no booking. It may be another cluster's: a restore can
 *     change the cluster's name, so only the log knows which payments are its own
 * @param amountMinor of a lost dispute, what the bank has kept, without fees
 * @param sequence of a refund that Usher made; 0 for one that staff made at the provider
 * @param createTimeMs milliseconds since 1970
 * @param failureReason the provider's code for why a refund has failed; otherwise empty
 */
public record Reversal(
    String id,
    String paymentId,
    String bookingName,
    State state,
    long amountMinor,
    int sequence,
    long createTimeMs,
    String failureReason) {
  public enum Kind {
    REFUND,
    DISPUTE
  }

  public enum State {
    REFUND_PENDING,
    REFUND_SUCCEEDED,
    /** The buyer's bank returned it, or the seller's balance was too low. */
    REFUND_FAILED,
    DISPUTE_OPEN,
    DISPUTE_LOST,
    DISPUTE_WON
  }

  /**
   * Asks for one page.
   *
   * @param paymentId empty for all payments
   * @param sinceMs for all payments: leaves out reversals that were created earlier
   * @param startingAfter {@link Listing#next} of the previous page; empty for the first
   */
  public record Query(Kind kind, String paymentId, long sinceMs, String startingAfter) {}

  /**
   * A page of up to 100, newest first.
   *
   * @param next empty on the last page
   */
  public record Listing(List<Reversal> reversals, String next) {
    public Listing {
      reversals = List.copyOf(reversals);
    }
  }
}
