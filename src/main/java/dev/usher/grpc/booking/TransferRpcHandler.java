package dev.usher.grpc.booking;

import static dev.usher.environment.Waiting.awaitOrElse;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ReissueTicketRequest;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.recovery.PassOnRecovery;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.Contact;
import dev.usher.directory.proto.CreateRecipient;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.grpc.account.LinkMailer;
import dev.usher.grpc.account.LinkRevocation;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ReissueTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TransferTickets;
import java.util.List;
import java.util.Optional;

/**
 * Transfers and reissues tickets. A transfer first makes a guest with the friend's address, and
 * then names it in the seat group. The guest's id follows from the request, so both steps can be
 * repeated; a guest that gets no ticket is erased after a day.
 */
record TransferRpcHandler(LinkMailer mails, BuyerRules buyers) {

  Booking transfer(TransferTicketRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var seatIds = parseSeats(in.getSeatsList(), name.eventId(), call.fields());
    var language = BuyerRpcHandler.language(in.getLanguage(), call.fields());
    var requestId = call.requestId();
    call.check();
    var recipient =
        CreateRecipient.newBuilder()
            .setUserId(ResourceIds.recipientId(call.userId(), name.id(), requestId))
            .setEmail(BuyerRpcHandler.email(in.getEmail()))
            .setLanguage(language.isEmpty() ? call.user().map(User::language).orElse("") : language)
            .build();
    requireVersion(name.eventId(), call);
    mails.requireAvailable();
    var command =
        TransferTickets.newBuilder()
            .setEventId(name.eventId())
            .setBookingId(name.id())
            .setUserId(call.userId())
            .setHolderId(recipient.getUserId())
            .addAllSeatIds(seatIds)
            .build();
    var preview = call.read(name.eventId(), view -> view.previewTransfer(command));
    if (preview.hasRefusal()) {
      throw ApiErrors.refusal(preview.getRefusal());
    }
    var record = preview.getDone().getBooking();
    if (TicketHolders.issueTo(record, recipient.getUserId()) > 0) {
      requireSameAddress(recipient, record, call);
    } else {
      record = send(recipient, command, call);
    }
    var booking =
        withRecipients(HolderViews.of(record, call.userId(), false).orElseThrow(), record, call);
    return buyers.withLink(booking, Optional.of(record), call);
  }

  private BookingRecord send(CreateRecipient recipient, TransferTickets command, CallContext call) {
    mails.count(call.client(), "transfer", recipient.getEmail());
    var create = DirectoryCommand.newBuilder().setCreateRecipient(recipient).build();
    var transfer = SeatCommand.newBuilder().setTransferTickets(command).build();
    call.propose("", Bytes.EMPTY, create);
    return call.propose("", transfer).getBooking();
  }

  private void requireSameAddress(
      CreateRecipient recipient, BookingRecord record, CallContext call) {
    var typed =
        call.readDirectory(view -> PurchaseAddress.typedFor(view, recipient.getUserId(), record));
    if (!typed.isEmpty() && !typed.equals(recipient.getEmail())) {
      throw ApiErrors.of(
          ErrorReason.REQUEST_ID_REUSED,
          "This request id was already used to send the tickets to another address; use a new"
              + " one.");
    }
  }

  Booking reissue(ReissueTicketRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var command =
        ReissueTickets.newBuilder()
            .setEventId(name.eventId())
            .setBookingId(name.id())
            .setStaffUserId(call.userId())
            .addAllSeatIds(parseSeats(in.getSeatsList(), name.eventId(), call.fields()))
            .setToBuyer(in.getToBuyer());
    call.checkWithRequestId();
    requireVersion(name.eventId(), call);
    // A reissue that is refused ends no link. A repeated one may be refused only in the preview.
    var preview = call.read(name.eventId(), view -> view.previewReissue(command.build()));
    List<BookingRecord> ended = List.of();
    if (preview.hasDone()) {
      ended = endLinks(preview.getDone().getBooking(), command.build(), in, call);
    }
    var done = call.propose(SeatCommand.newBuilder().setReissueTickets(command).build());
    if (!preview.hasDone()) {
      ended = endLinks(done.getBooking(), command.build(), in, call);
    }
    // Recovery makes this step if it is not made in time.
    var passed =
        new PassOnRecovery(call.seats(), call.timeout().dividedBy(4))
            .endLinkOfOrder(done.getBooking());
    awaitOrElse(passed, done.getBooking());
    mails.offerNewLinksAfterReissue(done.getBooking(), ended, call);
    return HolderViews.of(done.getBooking(), call.userId(), true).orElseThrow();
  }

  private static List<BookingRecord> endLinks(
      BookingRecord booking, ReissueTickets command, ReissueTicketRequest in, CallContext call) {
    var holders =
        command.getToBuyer()
            ? List.of(booking.getUserId())
            : command.getSeatIdsList().stream()
                .map(id -> TicketHolders.holderOf(booking, id))
                .toList();
    return LinkRevocation.endLinks(booking, holders, in.getEndGuestSessions(), call);
  }

  /** Sorted, so that a repeated request may name them in another order. */
  private static List<String> parseSeats(
      List<String> names, String eventId, Violations violations) {
    return ResourceNames.parseSeats(names, eventId, "seats", violations).stream().sorted().toList();
  }

  private static void requireVersion(String eventId, CallContext call) {
    ApiErrors.requireSupported(ClusterFeature.TICKET_LINES.isOn(call.seats().groupOf(eventId)));
  }

  /** Adds the addresses to which the tickets went, for a booking that was just read. */
  static Booking withRecipients(Booking booking, CallContext call) {
    if (booking.getTicketsList().stream().noneMatch(Ticket::getTransferred)) {
      return booking;
    }
    var ids = ResourceNames.match(booking.getName(), "events", "bookings").orElseThrow();
    var record =
        call.readStale(ids.get(0), view -> view.booking(ids.get(0), ids.get(1)).orElseThrow());
    return withRecipients(booking, record, call);
  }

  /** Leaves the addresses out if they cannot be read in time. */
  private static Booking withRecipients(Booking booking, BookingRecord record, CallContext call) {
    var userId = call.userId();
    return awaitOrElse(
        call.directory()
            .read(
                view -> withRecipients(booking, record, userId, view), call.timeout().dividedBy(2)),
        booking);
  }

  private static Booking withRecipients(
      Booking booking, BookingRecord record, String userId, AccountDirectoryView users) {
    var described = booking.toBuilder();
    for (var ticket : described.getTicketsBuilderList()) {
      if (!ticket.getTransferred()) {
        continue;
      }
      var seatId = HolderViews.seatId(ticket.build());
      // Only staff are shown the holder.
      var email =
          ticket.getHolder().isEmpty()
              ? TicketHolders.sentBy(record, seatId, userId)
                  .map(issue -> PurchaseAddress.typedFor(users, issue.getHolderId(), record))
              : PurchaseAddress.contactOf(users, TicketHolders.holderOf(record, seatId), record)
                  .map(Contact::email);
      email.ifPresent(ticket::setRecipientEmail);
    }
    return described.build();
  }
}
