package dev.usher.app.booking;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Booking.Action;
import dev.usher.api.booking.v1.BookingLine;
import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TicketPrice;
import dev.usher.api.counter.v1.CounterService;
import dev.usher.api.exchange.v1.ExchangeService;
import dev.usher.api.mail.v1.MailService;
import dev.usher.api.order.v1.OrderService;
import dev.usher.auth.Role;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.ReturnRight;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What buyer, recipients and staff each see of a booking, and may do with it. */
public final class HolderViews {
  private static final Map<Action, MethodPolicy> OF_HOLDERS =
      Map.of(
          Action.ACTION_CANCEL,
          policy(BookingService.name, "CancelBooking"),
          Action.ACTION_RETURN,
          policy(BookingService.name, "ReturnTickets"),
          Action.ACTION_EXCHANGE_ONLINE,
          policy(OrderService.name, "CreateOrder"),
          Action.ACTION_TAKE_CREDIT,
          policy(OrderService.name, "TakeCredit"),
          Action.ACTION_SEND_ON,
          policy(BookingService.name, "TransferTicket"),
          Action.ACTION_PRINT,
          policy(BookingService.name, "GetBookingPdf"));
  private static final Map<Action, MethodPolicy> OF_STAFF =
      Map.ofEntries(
          Map.entry(Action.ACTION_PRINT, policy(BookingService.name, "GetBookingPdf")),
          Map.entry(Action.ACTION_TAKE_BACK, policy(BookingService.name, "ReturnTickets")),
          Map.entry(Action.ACTION_REISSUE, policy(BookingService.name, "ReissueTicket")),
          Map.entry(Action.ACTION_MOVE, policy(ExchangeService.name, "MoveTicket")),
          Map.entry(Action.ACTION_EXCHANGE, policy(ExchangeService.name, "ExchangeTickets")),
          Map.entry(
              Action.ACTION_EXCHANGE_PAY_LATER, policy(ExchangeService.name, "ExchangeTickets")),
          Map.entry(
              Action.ACTION_CHANGE_RESERVATION, policy(CounterService.name, "UpdateReservation")),
          Map.entry(Action.ACTION_RESERVE_AGAIN, policy(CounterService.name, "ReserveTickets")),
          Map.entry(Action.ACTION_CREDIT, policy(BookingService.name, "CreditTickets")),
          Map.entry(Action.ACTION_TAKE_CREDIT, policy(OrderService.name, "TakeCredit")),
          Map.entry(Action.ACTION_PAY, policy(CounterService.name, "PayBooking")),
          Map.entry(Action.ACTION_PAY_OUT, policy(CounterService.name, "RecordPayout")),
          Map.entry(Action.ACTION_BANK_TRANSFER, policy(CounterService.name, "RecordBankTransfer")),
          Map.entry(Action.ACTION_RESEND, policy(MailService.name, "ResendTickets")),
          Map.entry(Action.ACTION_CORRECT_METHOD, policy(CounterService.name, "CorrectMethod")),
          Map.entry(Action.ACTION_CORRECT_KIND, policy(CounterService.name, "CorrectKind")));

  private HolderViews() {}

  private static MethodPolicy policy(String service, String method) {
    return MethodPolicy.find(service + "/" + method).orElseThrow();
  }

  /** With the actions that the booking allows, and the policies of their methods. */
  static Optional<Booking> withActions(
      BookingStatus status, CallContext call, boolean isStaff, long timeMs) {
    var actions = actions(status, call, timeMs);
    return of(status, call.userId(), isStaff)
        .map(found -> withTerms(found.toBuilder().addAllActions(actions), status, timeMs));
  }

  /** Returns what the caller can do with a booking, without the actions of its purchase. */
  public static Set<Action> actions(BookingStatus status, CallContext call, long timeMs) {
    var own = status.readBy(call.userId());
    var actions = EnumSet.noneOf(Action.class);
    for (var role : call.principal().roles()) {
      var reader = role == Role.CUSTOMER ? own : status;
      for (var each : (role == Role.CUSTOMER ? OF_HOLDERS : OF_STAFF).entrySet()) {
        if (each.getValue().roles().contains(role) && reader.allows(each.getKey(), timeMs)) {
          actions.add(each.getKey());
        }
      }
    }
    // An exchange needs more than the link, and a site's buyer has no login to the shop.
    if (call.isSiteBuyer() && call.isByLink() && !call.alsoOpens(status.booking())) {
      actions.remove(Action.ACTION_EXCHANGE_ONLINE);
    }
    return actions;
  }

  private static Booking withTerms(Booking.Builder shown, BookingStatus status, long timeMs) {
    if (!shown.getReceived() && BookingStatus.hasTickets(status.booking())) {
      shown.setReturnTerms(ReturnRight.of(status.booking(), status.event(), timeMs).toProto());
    }
    return shown.build();
  }

  /** The buyer's view for a stranger, whom the caller has to turn away. */
  public static Optional<Booking> of(BookingRecord record, String userId, boolean isStaff) {
    return of(BookingStatus.withoutEvent(record), userId, isStaff);
  }

  private static Optional<Booking> of(BookingStatus status, String userId, boolean isStaff) {
    var record = status.booking();
    var booking = BookingProtoMapper.booking(status);
    if (record.getIssuesCount() == 0 || record.getUserId().equals(userId)) {
      return booking;
    }
    if (isStaff) {
      return booking.map(found -> forStaff(found, record));
    }
    return TicketHolders.issueTo(record, userId) == 0
        ? booking
        : booking.map(found -> forRecipient(found, status, userId));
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
  private static Booking forRecipient(Booking booking, BookingStatus status, String userId) {
    var record = status.booking();
    var seen =
        Booking.newBuilder()
            .setName(booking.getName())
            .setNumber(booking.getNumber())
            .setStatus(status.readBy(userId).status())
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
