package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.RedirectBookingRequest;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.SetBookingAddress;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.grpc.account.LinkMailer;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.RedirectTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.ticket.BookingName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Shows and corrects the address of a booking or order. The system group takes the new address
 * first, which ends the link. Then the seat group renews the codes and queues the mail. Any later
 * call for the booking completes the second step if it was lost.
 */
record AddressRpcHandler(LinkMailer mails, BuyerRules buyers) {
  /** Each one is a reissue of the tickets, and leaves the other half of those to staff. */
  private static final int MAX_CORRECTIONS_BY_BUYER = 5;

  /** A link may have been passed on, so it does not reveal the address. */
  CompletionStage<Booking> withEmail(Booking booking, CallContext call) {
    var buyerId =
        ResourceNames.match(booking.getUser(), "users").map(ids -> ids.getFirst()).orElse("");
    if (!call.has(Role.BOX_OFFICE)
        && (!buyerId.equals(call.userId()) || call.principal().sessionId().isEmpty())) {
      return CompletableFuture.completedStage(booking);
    }
    var ids = ResourceNames.match(booking.getName(), "events", "bookings").orElseThrow();
    return call.readDirectoryAsync(view -> view.user(buyerId))
        .thenApply(
            buyer ->
                buyer
                    .map(user -> user.addressOf(ids.getFirst(), ids.getLast()).getEmail())
                    .orElse(""))
        .thenApply(email -> booking.toBuilder().setEmail(email).build());
  }

  CompletionStage<Booking> redirect(RedirectBookingRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    call.checkWithRequestId();
    var email = BuyerRpcHandler.email(in.getEmail());
    var group = call.seats().groupOf(name.eventId());
    mails.requireAvailable();
    ApiErrors.requireSupported(
        ClusterFeature.PROVED_ADDRESSES.isOn(List.of(group, call.directory().replica())));

    return call.readAsync(name.eventId(), view -> view.booking(name.eventId(), name.id()))
        .thenApply(
            found ->
                found
                    .filter(
                        booking ->
                            Orders.isOrder(name.eventId())
                                ? booking.getOrder().getDelivered()
                                : BookingProtoMapper.booking(booking).isPresent()
                                    && booking.getAttemptEndValue() == 0)
                    .filter(
                        booking ->
                            call.has(Role.BOX_OFFICE) || booking.getUserId().equals(call.userId()))
                    .orElseThrow(() -> ApiErrors.notFound(in.getName())))
        .thenCompose(
            booking ->
                buyerOf(booking, call)
                    .thenCompose(buyer -> setAddress(buyer, booking, email, call))
                    .thenCompose(set -> buyerOf(booking, call))
                    .thenCompose(buyer -> renewParts(buyer, booking, call))
                    .thenCompose(buyer -> mailAgain(buyer, booking, call)));
  }

  private CompletionStage<User> buyerOf(BookingRecord booking, CallContext call) {
    return call.readDirectoryAsync(view -> view.user(booking.getUserId()))
        .thenApply(
            buyer -> {
              if (buyer.isEmpty()) {
                throw ApiErrors.of(
                    ErrorReason.EMAIL_REQUIRED,
                    "The buyer is erased or unknown. Print the tickets instead.");
              }
              if (!buyer.get().isGuestOf(booking.getEventId(), booking.getBookingId())) {
                throw ApiErrors.invalidField(
                    ErrorReason.FIELD_INVALID,
                    "name",
                    "must be the booking of a guest; that of an account goes to the account's"
                        + " address");
              }
              return buyer.get();
            });
  }

  private CompletionStage<?> setAddress(
      User buyer, BookingRecord booking, String email, CallContext call) {
    var address = buyer.addressOf(booking.getEventId(), booking.getBookingId());
    if (!call.has(Role.BOX_OFFICE)) {
      if (address.getLinkVersion() >= MAX_CORRECTIONS_BY_BUYER
          && !address.getEmail().equals(email)) {
        throw ApiErrors.of(
            ErrorReason.TRANSFER_LIMIT,
            "This booking's address has been changed too often; ask the box office.",
            Map.of(
                "name",
                BookingName.of(booking.getEventId(), booking.getBookingId()),
                "limit",
                Integer.toString(MAX_CORRECTIONS_BY_BUYER)));
      }
      mails.count(call.client(), "tickets", email);
    }
    var command =
        SetBookingAddress.newBuilder()
            .setUserId(buyer.userId())
            .setBooking(address.getBooking())
            .setEmail(email);
    for (var part : booking.getOrder().getPartsList()) {
      command.addParts(
          User.bookingKey(part.getBooking().getEventId(), part.getBooking().getBookingId()));
    }
    var fingerprint = Bytes.wrap(RequestIds.sha256(address.getBooking(), email));
    return call.proposeAsync(
        call.requestKey(),
        fingerprint,
        DirectoryCommand.newBuilder().setSetBookingAddress(command).build());
  }

  private static CompletionStage<User> renewParts(
      User buyer, BookingRecord order, CallContext call) {
    var email = buyer.addressOf(order.getEventId(), order.getBookingId()).getEmail();
    CompletionStage<?> renewed = CompletableFuture.completedStage(buyer);
    for (var part : order.getOrder().getPartsList()) {
      var ref = part.getBooking();
      if (buyer.addressOf(ref.getEventId(), ref.getBookingId()).getEmail().equals(email)) {
        renewed = renewed.thenCompose(before -> renewPart(buyer, ref, call));
      }
    }
    return renewed.thenApply(all -> buyer);
  }

  /** After a restore a part may have no booking. */
  private static CompletionStage<Done> renewPart(User buyer, BookingRef part, CallContext call) {
    var command =
        SeatCommand.newBuilder().setRedirectTickets(renewal(buyer, part, call).setWithOrder(true));
    return call.readAsync(
            part.getEventId(), view -> view.booking(part.getEventId(), part.getBookingId()))
        .thenCompose(
            found ->
                found.filter(Orders::isPart).isPresent()
                    ? call.proposeAsync("", command.build())
                    : CompletableFuture.completedStage(Done.getDefaultInstance()));
  }

  private static RedirectTickets.Builder renewal(User buyer, BookingRef booking, CallContext call) {
    return RedirectTickets.newBuilder()
        .setEventId(booking.getEventId())
        .setBookingId(booking.getBookingId())
        .setStaffUserId(buyer.userId().equals(call.userId()) ? "" : call.userId())
        .setAddressVersion(
            buyer.addressOf(booking.getEventId(), booking.getBookingId()).getLinkVersion());
  }

  private CompletionStage<Booking> mailAgain(User buyer, BookingRecord booking, CallContext call) {
    var address = buyer.addressOf(booking.getEventId(), booking.getBookingId());
    boolean isBuyer = buyer.userId().equals(call.userId());
    var command = renewal(buyer, Exchanges.refOf(booking), call);
    return call.proposeAsync(SeatCommand.newBuilder().setRedirectTickets(command).build())
        .thenApply(Done::getBooking)
        .thenCompose(
            record -> {
              var seen =
                  HolderViews.of(record, call.userId(), !isBuyer).orElseThrow().toBuilder()
                      .setEmail(address.getEmail())
                      .build();
              return isBuyer
                  ? buyers
                      .signer(call)
                      .thenApply(signer -> BuyerRules.withLink(seen, buyer, record, signer))
                  : CompletableFuture.completedStage(seen);
            });
  }
}
