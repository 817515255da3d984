package dev.usher.cli;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import java.util.ArrayList;
import java.util.List;

/** Describes what the cluster says about a booking and its money. */
final class BookingText {
  private BookingText() {}

  static boolean isUnfinished(Booking booking) {
    return booking.getState() == Booking.State.STATE_AUTHORIZING
        || booking.getState() == Booking.State.STATE_PAYMENT_UNKNOWN;
  }

  /** The state, and whatever else decides about its tickets and its money. */
  static String state(Booking booking) {
    var parts = new ArrayList<String>();
    parts.add(ShortNames.label(booking.getState()));
    long redeemed = booking.getTicketsList().stream().filter(Ticket::hasRedeemTime).count();
    if (redeemed > 0) {
      parts.add(redeemed + " redeemed");
    }
    parts.addAll(remarks(booking));
    return String.join(", ", parts);
  }

  /** Refunds that are not complete, disputes, and tickets that do not admit. */
  static List<String> remarks(Booking booking) {
    var parts = new ArrayList<String>();
    if (booking.hasRefundPending()) {
      parts.add(
          "refund of "
              + Amounts.text(booking.getRefundPending())
              + (booking.getRefundFailed() ? " failed" : " pending"));
    }
    switch (booking.getDispute()) {
      case DISPUTE_OPEN -> parts.add("disputed");
      case DISPUTE_LOST -> parts.add("charged back");
      case DISPUTE_WON, DISPUTE_UNSPECIFIED, UNRECOGNIZED -> {}
    }
    if (booking.getTicketBlock() != Booking.TicketBlock.TICKET_BLOCK_UNSPECIFIED) {
      parts.add("tickets not valid");
    }
    return parts;
  }

  /** How to finish or end an unfinished payment. */
  static String unfinished(Booking booking) {
    // CreateBooking leaves out the total of an unfinished payment.
    var total = booking.hasTotal() ? " of " + Amounts.text(booking.getTotal()) : "";
    var finish =
        booking.getNextActionUri().isEmpty()
            ? "The payment" + total + " has no outcome yet and may still be charged."
            : "Your bank wants you to confirm the payment"
                + total
                + ". Open:\n  "
                + booking.getNextActionUri();
    return finish
        + "\n→ To end the payment instead: usher cancel --unfinished-only "
        + booking.getName();
  }
}
