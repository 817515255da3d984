package dev.usher.app.booking;

import static dev.usher.environment.Waiting.awaitOrElse;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ReissueTicketRequest;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.app.account.BuyerRpcHandler;
import dev.usher.app.account.LinkMailer;
import dev.usher.app.account.LinkRevocation;
import dev.usher.app.booking.NightCall.Part;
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
import dev.usher.grpc.ResourceNames.EventResource;
import dev.usher.grpc.Violations;
import dev.usher.raft.Bytes;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.ReissueTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TransferTickets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Transfers and reissues tickets. A transfer first makes a guest with the friend's address, and
 * then names it in the seat group. The guest's id follows from the request, so both parts can be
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
    call.check();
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
    var parts = plan(in, name, call);
    Function<Part, SeatCommand> commandOf =
        part -> {
          var command =
              ReissueTickets.newBuilder()
                  .setEventId(name.eventId())
                  .setBookingId(part.bookingId())
                  .setStaffUserId(call.userId())
                  .addAllSeatIds(part.tickets())
                  .setToBuyer(in.getToBuyer());
          parts.act().ifPresent(command::setAct);
          return SeatCommand.newBuilder().setReissueTickets(command).build();
        };
    // A reissue that is refused ends no link. A repeated one may be refused only in the preview.
    boolean isPossible = parts.check(commandOf).isEmpty();
    var ended = isPossible ? endLinks(name.eventId(), parts, in, call) : List.<BookingRecord>of();
    var reissued = parts.run(commandOf).stream().map(Done::getBooking).toList();
    if (!isPossible) {
      ended = endLinks(name.eventId(), parts, in, call);
    }
    for (var booking : reissued) {
      // Recovery makes this step if it is not made in time.
      var recovery = new PassOnRecovery(call.seats(), call.timeout().dividedBy(4));
      awaitOrElse(recovery.endLinkOfOrder(booking), booking);
    }
    mails.offerNewLinksAfterReissue(
        reissued, withoutRestOfNight(ended, parts, reissued, call), call);
    return HolderViews.of(parts.named(reissued), call.userId(), true).orElseThrow();
  }

  /** The mail of a whole night also has the new links of its bookings that are not reissued. */
  private static List<BookingRecord> withoutRestOfNight(
      List<BookingRecord> ended, NightCall parts, List<BookingRecord> reissued, CallContext call) {
    if (parts.act().isEmpty()) {
      return ended;
    }
    var rest = new HashSet<BookingRef>();
    ApiErrors.readBack(() -> Nights.read(reissued.getFirst(), call))
        .others()
        .forEach(each -> rest.add(BookingRefs.of(each)));
    reissued.forEach(each -> rest.remove(BookingRefs.of(each)));
    return ended.stream().filter(each -> !rest.contains(BookingRefs.of(each))).toList();
  }

  private static NightCall plan(ReissueTicketRequest in, EventResource name, CallContext call) {
    var seatIds =
        in.getWholeNight() && in.getSeatsCount() == 0
            ? List.<String>of()
            : NightCall.parseSeats(
                    in.getSeatsList(), name.eventId(), "seats", in.getWholeNight(), call)
                .stream()
                .sorted()
                .toList();
    call.checkWithRequestId();
    var rules = NightCall.Rules.changing(_ -> true);
    return NightCall.plan(name, seatIds, in.getWholeNight(), in, _ -> rules, call);
  }

  /** Ends the links of all holders of the parts' tickets in one entry. */
  private static List<BookingRecord> endLinks(
      String eventId, NightCall parts, ReissueTicketRequest in, CallContext call) {
    var bookings = new ArrayList<BookingRecord>();
    var holders = new LinkedHashSet<String>();
    for (var part : parts.all()) {
      var booking =
          call.findStale(eventId, view -> view.booking(eventId, part.bookingId())).orElseThrow();
      bookings.add(booking);
      for (var id : part.tickets()) {
        holders.add(in.getToBuyer() ? booking.getUserId() : TicketHolders.holderOf(booking, id));
      }
    }
    return LinkRevocation.endLinks(bookings.getFirst(), holders, true, call);
  }

  /** Sorted, so that a repeated request may name them in another order. */
  private static List<String> parseSeats(
      List<String> names, String eventId, Violations violations) {
    return ResourceNames.parseSeats(names, eventId, "seats", violations).stream().sorted().toList();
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
