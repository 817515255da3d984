package dev.usher.cli;

import dev.usher.api.booking.v1.Booking;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.BalanceText;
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
          line.getReleased() ? "" : Amounts.text(line.getCredited()),
          line.getReleased() ? "released" : line.getReturned() ? "yes" : "no");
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
    lines.add(BalanceText.line(booking.getBalance()));
    return String.join("\n", lines).stripTrailing();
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
