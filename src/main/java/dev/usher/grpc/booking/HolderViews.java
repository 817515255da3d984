package dev.usher.grpc.booking;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingLine;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TicketPrice;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import java.util.Optional;

/** What buyer, recipients and staff each see of a booking whose tickets were sent on. */
public final class HolderViews {
  private HolderViews() {}

  /** The buyer's view for a stranger, whom the caller has to turn away. */
  public static Optional<Booking> of(BookingRecord record, String userId, boolean isStaff) {
    var booking = BookingProtoMapper.booking(record);
    if (record.getIssuesCount() == 0 || record.getUserId().equals(userId)) {
      return booking;
    }
    if (isStaff) {
      return booking.map(found -> forStaff(found, record));
    }
    return TicketHolders.issueTo(record, userId) == 0
        ? booking
        : booking.map(found -> forRecipient(found, record, userId));
  }

  /** Sets the issue, and whether and when this user has sent the ticket on. */
  static Ticket seenBy(Ticket ticket, BookingRecord record, String userId) {
    if (record.getIssuesCount() == 0) {
      return ticket;
    }
    var seatId = seatId(ticket);
    var seen =
        ticket.toBuilder()
            .setIssue(TicketHolders.issueOf(record, seatId))
            .setTransferred(!TicketHolders.holderOf(record, seatId).equals(userId))
            .clearTransferTime();
    TicketHolders.sentBy(record, seatId, userId)
        .ifPresent(issue -> seen.setTransferTime(Timestamps.fromMillis(issue.getTimeMillis())));
    return seen.build();
  }

  static Booking forStaff(Booking booking, BookingRecord record) {
    var seen = booking.toBuilder();
    for (var ticket : seen.getTicketsBuilderList()) {
      if (ticket.getTransferred()) {
        var holder = TicketHolders.holderOf(record, seatId(ticket.build()));
        long timeMs = record.getIssues(TicketHolders.issueTo(record, holder) - 1).getTimeMillis();
        ticket.setHolder(ResourceNames.user(holder)).setTransferTime(Timestamps.fromMillis(timeMs));
      }
    }
    return seen.build();
  }

  /** Copies field by field, so that what is added to a booking later stays the buyer's. */
  private static Booking forRecipient(Booking booking, BookingRecord record, String userId) {
    var seen =
        Booking.newBuilder()
            .setName(booking.getName())
            .setNumber(booking.getNumber())
            .setReceived(true);
    for (var ticket : booking.getTicketsList()) {
      var seatId = seatId(ticket);
      if (!TicketHolders.holderOf(record, seatId).equals(userId)
          && TicketHolders.sentBy(record, seatId, userId).isEmpty()) {
        continue;
      }
      var seat = ResourceNames.seat(record.getEventId(), seatId);
      seen.addSeats(seat).addTickets(seenBy(ticket, record, userId));
      booking.getLinesList().stream()
          .map(BookingLine::getSold)
          .filter(sold -> sold.getSeat().equals(seat))
          .forEach(sold -> seen.addLines(BookingLine.newBuilder().setSold(withoutAmounts(sold))));
    }
    return seen.getTicketsCount() == 0
        ? seen.setState(Booking.State.STATE_CANCELLED).build()
        : seen.setState(booking.getState()).setTicketBlock(booking.getTicketBlock()).build();
  }

  private static TicketPrice withoutAmounts(TicketPrice sold) {
    return TicketPrice.newBuilder()
        .setSeat(sold.getSeat())
        .setKindId(sold.getKindId())
        .setKindDisplayName(sold.getKindDisplayName())
        .setNeedsProof(sold.getNeedsProof())
        .build();
  }

  static String seatId(Ticket ticket) {
    return ticket.getName().substring(ticket.getName().lastIndexOf('/') + 1);
  }
}
