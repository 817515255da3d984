package dev.usher.seats.booking;

import dev.usher.error.ErrorReason;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.proto.TicketLine;
import java.util.List;

/**
 * A subscriber's ticket for a cancelled night is refunded, and stays a right to another night of
 * the run at the same price. That <em>make-up</em> is an exchange in which the old ticket pays
 * nothing.
 */
public final class CancelledNights {
  private CancelledNights() {}

  /** Notes the right in a line that the cancellation of this event is about to return. */
  public static TicketLine withRight(TicketLine line, BookingRecord booking, EventRecord event) {
    return booking.getNoReturn()
            && BookingStatus.hasTickets(booking)
            && ReturnRight.changesFreely(event)
            && !line.getReturned()
        ? line.toBuilder().setCalledOffMinor(TicketLines.left(line)).build()
        : line;
  }

  /** Whether a ticket has the right, and no exchange has used it or is using it. */
  public static boolean hasRight(BookingRecord booking, TicketLine line) {
    return line.hasCalledOffMinor()
        && booking.getExchangesList().stream()
            .noneMatch(exchange -> exchange.getSeatIdsList().contains(line.getSeatId()));
  }

  /** Returns the tickets that have the right. */
  public static List<TicketLine> lines(BookingRecord booking) {
    return booking.getLinesList().stream().filter(line -> hasRight(booking, line)).toList();
  }

  public static Refusal noRight(BookingRecord booking) {
    var name = BookingRefs.nameOf(booking);
    return Refusal.newBuilder()
        .setReason(ErrorReason.TICKET_CANCELLED.name())
        .setMessage(
            "These tickets of "
                + name
                + " give no right to another night. Only a subscriber's cancelled night does, and"
                + " only once.")
        .addDetails(RefusalDetail.newBuilder().setKey("name").setValue(name))
        .build();
  }
}
