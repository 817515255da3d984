package dev.usher.cli;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingExchange;
import dev.usher.api.booking.v1.BookingLine;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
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
    parts.add(ShortNames.state(booking));
    long redeemed = booking.getTicketsList().stream().filter(Ticket::hasRedeemTime).count();
    if (redeemed > 0) {
      parts.add(redeemed + " redeemed");
    }
    long returned =
        booking.getLinesList().stream().filter(BookingLine::getReturned).count()
            - booking.getExchangesList().stream()
                .filter(each -> !each.getLocked())
                .mapToInt(BookingExchange::getSeatsCount)
                .sum();
    if (returned > 0 && booking.getState() == Booking.State.STATE_CONFIRMED) {
      parts.add(returned + " returned");
    }
    parts.addAll(remarks(booking));
    return String.join(", ", parts);
  }

  /** Refunds that are not complete, disputes, and tickets that do not admit. */
  static List<String> remarks(Booking booking) {
    var parts = new ArrayList<String>();
    if (!booking.getRefundPending().equals(booking.getCounter().getPayoutDue())) {
      parts.add(
          "refund of "
              + Amounts.text(booking.getRefundPending())
              + (booking.getRefundFailed() ? " failed" : " pending"));
    }
    if (booking.getCounter().hasPayoutDue()) {
      parts.add(Amounts.text(booking.getCounter().getPayoutDue()) + " owed at the counter");
    }
    var done = booking.getExchanged() ? " now in " : " exchanged for ";
    for (var exchange : booking.getExchangesList()) {
      parts.add(
          exchange.getSeatsCount()
              + (exchange.getLocked() ? " being exchanged" : done + exchange.getNewBooking()));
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

  /** What each ticket cost and what was credited, and the numbers of the receipts. */
  static String account(Booking booking) {
    var table = Table.of("SEAT", "KIND", "PRICE", "FEE IN IT", "CREDITED", "RETURNED");
    for (var line : booking.getLinesList()) {
      var sold = line.getSold();
      table.row(
          ShortNames.id(sold.getSeat()),
          sold.getKindId(),
          Amounts.text(sold.getPrice()),
          Amounts.text(sold.getFee()),
          Amounts.text(line.getCredited()),
          line.getReturned() ? "yes" : "no");
    }
    var lines = new ArrayList<>(List.of(table.render().stripTrailing()));
    for (var receipt : booking.getReceiptsList()) {
      lines.add(
          "%s %s: %s"
              .formatted(
                  receipt.getCreditNote() ? "Credit note" : "Receipt",
                  receipt.getNumber(),
                  Amounts.text(receipt.getAmount())));
    }
    if (!booking.getExchangedFrom().isEmpty()) {
      lines.add("Exchanged from " + booking.getExchangedFrom());
    }
    for (var exchange : booking.getExchangesList()) {
      lines.add(
          "Exchanged for %s, which has %s"
              .formatted(exchange.getNewBooking(), Amounts.text(exchange.getCarried())));
    }
    for (var refund : booking.getRefundsList()) {
      lines.add(
          "Refund %d: %s, %s"
              .formatted(
                  refund.getNumber(),
                  Amounts.text(refund.getAmount()),
                  ShortNames.label(refund.getState())));
    }
    return String.join("\n", lines);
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
