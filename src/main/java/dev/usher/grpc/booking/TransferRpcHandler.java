package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ReissueTicketRequest;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.CreateRecipient;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.grpc.account.LinkMailer;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ReissueTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketIssue;
import dev.usher.seats.proto.TransferTickets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Transfers and reissues tickets. A transfer first makes a guest with the friend's address, and
 * then names it in the seat group. The guest's id follows from the request, so both steps can be
 * repeated; a guest that gets no ticket is erased after a day.
 */
public record TransferRpcHandler(
    SeatGroups seats, AccountDirectoryClient directory, LinkMailer mails, RequestIds requestIds) {

  CompletionStage<Booking> transfer(TransferTicketRequest in, CallContext call, BuyerRules buyers) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", violations);
    var seatIds = parseSeats(in.getSeatsList(), name.eventId(), violations);
    var language = BuyerRpcHandler.language(in.getLanguage(), violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var recipient =
        CreateRecipient.newBuilder()
            .setUserId(ResourceIds.recipientId(call.userId(), name.id(), requestId))
            .setEmail(BuyerRpcHandler.email(in.getEmail()))
            .setLanguage(language.isEmpty() ? call.user().map(User::language).orElse("") : language)
            .build();
    requireVersion(name.eventId());
    mails.requireAvailable();
    var command =
        TransferTickets.newBuilder()
            .setEventId(name.eventId())
            .setBookingId(name.id())
            .setUserId(call.userId())
            .setHolderId(recipient.getUserId())
            .addAllSeatIds(seatIds)
            .build();
    return seats
        .groupOf(name.eventId())
        .read(view -> view.previewTransfer(command), call.timeout())
        .thenCompose(
            preview -> {
              if (preview.hasRefusal()) {
                throw ApiErrors.refusal(preview.getRefusal());
              }
              var booking = preview.getDone().getBooking();
              return TicketHolders.issueTo(booking, recipient.getUserId()) > 0
                  ? requireSameAddress(recipient, call).thenApply(same -> booking)
                  : send(recipient, command, call);
            })
        .thenCompose(
            record ->
                withRecipients(
                        HolderViews.of(record, call.userId(), false).orElseThrow(), record, call)
                    .thenCompose(booking -> buyers.withLink(booking, Optional.of(record), call)));
  }

  private CompletionStage<BookingRecord> send(
      CreateRecipient recipient, TransferTickets command, CallContext call) {
    mails.count(call.client(), "transfer", recipient.getEmail());
    var create = DirectoryCommand.newBuilder().setCreateRecipient(recipient).build();
    var transfer = SeatCommand.newBuilder().setTransferTickets(command).build();
    return directory
        .propose("", Bytes.EMPTY, create, call.timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, directory.replica().leader()))
        .thenCompose(created -> propose("", command.getEventId(), transfer, call));
  }

  private CompletionStage<Void> requireSameAddress(CreateRecipient recipient, CallContext call) {
    return directory
        .read(view -> view.user(recipient.getUserId()), call.timeout())
        .thenAccept(
            known -> {
              if (known.isPresent() && !known.get().email().equals(recipient.getEmail())) {
                throw ApiErrors.of(
                    ErrorReason.REQUEST_ID_REUSED,
                    "This request id has sent the tickets to another address.");
              }
            });
  }

  CompletionStage<Booking> reissue(ReissueTicketRequest in, CallContext call) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", violations);
    var command =
        ReissueTickets.newBuilder()
            .setEventId(name.eventId())
            .setBookingId(name.id())
            .setStaffUserId(call.userId())
            .addAllSeatIds(parseSeats(in.getSeatsList(), name.eventId(), violations))
            .setToBuyer(in.getToBuyer());
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    requireVersion(name.eventId());
    return propose(
            RequestIds.idempotencyKey(call.userId(), "ReissueTicket", requestId),
            name.eventId(),
            SeatCommand.newBuilder().setReissueTickets(command).build(),
            call)
        .thenApply(record -> HolderViews.of(record, call.userId(), true).orElseThrow());
  }

  /** Sorted, so that a repeated request may name them in another order. */
  private static List<String> parseSeats(
      List<String> names, String eventId, Violations violations) {
    return ResourceNames.parseSeats(names, eventId, "seats", violations).stream().sorted().toList();
  }

  private void requireVersion(String eventId) {
    ApiErrors.requireSupported(ClusterFeature.TICKET_LINES.isOn(seats.groupOf(eventId)));
  }

  private CompletionStage<BookingRecord> propose(
      String key, String eventId, SeatCommand command, CallContext call) {
    return seats
        .propose(key, command, call.timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, seats.groupOf(eventId).leader()))
        .thenApply(applied -> applied.done().getBooking());
  }

  /** Adds the addresses to which the tickets went, for a booking that was just read. */
  CompletionStage<Booking> withRecipients(Booking booking, CallContext call) {
    if (booking.getTicketsList().stream().noneMatch(Ticket::getTransferred)) {
      return CompletableFuture.completedStage(booking);
    }
    var ids = ResourceNames.match(booking.getName(), "events", "bookings").orElseThrow();
    return seats
        .groupOf(ids.get(0))
        .readStale(view -> view.booking(ids.get(0), ids.get(1)).orElseThrow())
        .thenCompose(record -> withRecipients(booking, record, call));
  }

  /** Leaves the addresses out if they cannot be read in time. */
  private CompletionStage<Booking> withRecipients(
      Booking booking, BookingRecord record, CallContext call) {
    var userId = call.userId();
    return directory
        .read(view -> withRecipients(booking, record, userId, view), call.timeout().dividedBy(2))
        .exceptionally(noLeader -> booking);
  }

  private static Booking withRecipients(
      Booking booking, BookingRecord record, String userId, AccountDirectoryView users) {
    var described = booking.toBuilder();
    for (var ticket : described.getTicketsBuilderList()) {
      if (!ticket.getTransferred()) {
        continue;
      }
      var seatId = HolderViews.seatId(ticket.build());
      var recipient =
          ticket.getHolder().isEmpty()
              ? TicketHolders.sentBy(record, seatId, userId).map(TicketIssue::getHolderId)
              : Optional.of(TicketHolders.holderOf(record, seatId));
      recipient
          .flatMap(users::user)
          .ifPresent(
              user ->
                  ticket.setRecipientEmail(
                      user.addressOf(record.getEventId(), record.getBookingId()).getEmail()));
    }
    return described.build();
  }
}
