package dev.usher.cli.term;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingExchange;
import dev.usher.api.booking.v1.BookingLine;
import dev.usher.api.booking.v1.Ticket;
import java.util.ArrayList;
import java.util.List;

/** Puts a booking's state into words, so that every command says the same. */
public final class BookingState {
  private BookingState() {}

  /** The state, and whatever else decides about its tickets and its money. */
  public static String of(Booking booking) {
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

  /** Money that is open, disputes, and tickets that do not admit. */
  public static List<String> remarks(Booking booking) {
    var parts = new ArrayList<>(BalanceText.remarks(booking));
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
}
