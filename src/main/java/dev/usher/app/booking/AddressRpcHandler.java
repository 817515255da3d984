package dev.usher.app.booking;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.RedirectBookingRequest;
import dev.usher.app.Contacts;
import dev.usher.app.account.AddressMove;
import dev.usher.app.account.BookingAccess;
import dev.usher.app.account.BuyerRpcHandler;
import dev.usher.app.account.LinkMailer;
import dev.usher.app.account.LinkRevocation;
import dev.usher.auth.Role;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.booking.recovery.CodeReplacement;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.Contact;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.raft.Bytes;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.RedirectTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.ticket.BookingName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shows and corrects the address of a booking or order. The system group takes the new address
 * first, which ends the link. Then the seat groups renew the codes of tickets and vouchers, and
 * queue the mail. Any later call for the booking completes the second step if it was lost.
 */
record AddressRpcHandler(LinkMailer mails, BuyerRules buyers) {
  /** A link may have been passed on, so it does not reveal the address. */
  static Booking withEmail(Booking booking, CallContext call) {
    var buyerId =
        ResourceNames.match(booking.getUser(), "users").map(ids -> ids.getFirst()).orElse("");
    if (!call.has(Role.BOX_OFFICE)
        && (!buyerId.equals(call.userId()) || call.principal().sessionId().isEmpty())) {
      return booking;
    }
    var buyer = call.readDirectory(view -> Contacts.ofBuyer(view, booking));
    return booking.toBuilder().setEmail(buyer.map(Contact::email).orElse("")).build();
  }

  Booking redirect(RedirectBookingRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    if (in.getKeepCodes() && (!call.has(Role.BOX_OFFICE) || in.getMove().getReplaceCodes())) {
      call.fields()
          .add("keep_codes", "is only for the box office, and not with move.replace_codes");
    }
    call.checkWithRequestId();
    var email = BuyerRpcHandler.email(in.getEmail());
    mails.requireAvailable();

    var booking =
        call.read(name.eventId(), view -> view.booking(name.eventId(), name.id()))
            .filter(each ->
                Orders.isOrder(name.eventId())
                    ? each.getOrder().getDelivered()
                    : BookingProtoMapper.booking(each).isPresent()
                        && each.getAttemptEndValue() == 0)
            .filter(each -> call.has(Role.BOX_OFFICE) || each.getUserId().equals(call.userId()))
            .orElseThrow(() -> notFound(in.getName(), call));
    BuyerRpcHandler.refuseSiteBuyer(call);
    var before = buyerOf(booking, call);
    var order =
        orderToCorrect(before, booking, !in.hasCorrectOrder() || in.getCorrectOrder(), call);
    var purchase = order.orElse(booking);
    var move =
        AddressMove.ofGuest(before.userId(), in.getMove(), call.has(Role.BOX_OFFICE), call)
            .replacingByDefault(!in.getKeepCodes());
    var night =
        !in.hasWholeNight() || in.getWholeNight()
            ? nightAtSameAddress(before, booking, purchase, call)
            : List.<BookingRecord>of();
    var own =
        Stream.concat(withParts(purchase).stream(), night.stream().map(BookingRefs::of)).toList();
    move.replaceCodesOf(in.getKeepCodes() ? List.of() : own);
    var mailLinks = setAddress(before, purchase, own, email, in, move, call);
    var buyer = buyerOf(booking, call); // with the new address
    var renewal = renewal(buyer, BookingRefs.of(purchase), call);
    if (in.getKeepCodes()) {
      renewal.clearAddressVersion();
    } else {
      renewParts(buyer, purchase, call);
      renewVouchers(buyer, purchase, call);
    }
    for (var other : night) {
      var step = renewal(buyer, BookingRefs.of(other), call).setWithOrder(true);
      if (in.getKeepCodes()) {
        step.clearAddressVersion();
      } else {
        renewVouchers(buyer, other, call);
      }
      call.propose("", SeatCommand.newBuilder().setRedirectTickets(step).build());
    }
    renewal.setWholeNight(!night.isEmpty());
    var mailed =
        call.propose(SeatCommand.newBuilder().setRedirectTickets(renewal).build()).getBooking();
    if (order.isPresent() && !in.getKeepCodes()) {
      renewVouchers(buyer, booking, call);
    }
    mailLinks.run();
    return show(
        buyer,
        order.isEmpty() ? mailed : call.readBooking(BookingRefs.of(booking)).orElse(booking),
        call);
  }

  /**
   * Returns the other bookings of the night that move with a booking, or with any part of an order.
   * One that has only its order's address stays with that order.
   *
   * @param corrected the booking, or the order that is corrected in its place
   */
  private static List<BookingRecord> nightAtSameAddress(
      User buyer, BookingRecord booking, BookingRecord corrected, CallContext call) {
    var email = PurchaseAddress.emailOf(buyer, booking);
    var purchase = Nights.read(booking, call).purchase();
    return withParts(corrected).stream()
        .flatMap(ref -> purchase.member(ref).stream())
        .flatMap(each -> Nights.of(purchase, each, call).others().stream())
        .distinct()
        .filter(other -> !withParts(corrected).contains(BookingRefs.of(other)))
        .filter(other -> buyer.isGuestOf(other.getEventId(), other.getBookingId()))
        .filter(other -> PurchaseAddress.of(buyer, other).equals(BookingRefs.of(other)))
        .filter(other -> PurchaseAddress.emailOf(buyer, other).equals(email))
        .toList();
  }

  /** Returns a booking, or an order and then its parts. */
  private static List<BookingRef> withParts(BookingRecord purchase) {
    return Stream.concat(
            Stream.of(BookingRefs.of(purchase)),
            purchase.getOrder().getPartsList().stream().map(OrderPart::getBooking))
        .toList();
  }

  /**
   * Returns the order that is corrected in place of its part. An order that keeps the wrong address
   * would stay there when the part or the guest moves, and its mail would go on reaching a
   * stranger.
   */
  private static Optional<BookingRecord> orderToCorrect(
      User buyer, BookingRecord part, boolean isWanted, CallContext call) {
    var order = Orders.ref(part.getOrderId());
    // A correction stores the payer's address with the parts. A repeated call must still find the
    // order.
    boolean isPaidLetter = !buyer.hasEmail() && part.getCounter().getPayByMillis() != 0;
    boolean sharesAddress =
        PurchaseAddress.of(buyer, part).equals(order)
            || ((isWanted || isPaidLetter)
                && buyer.keepsAddressFor(order.getEventId(), order.getBookingId())
                && buyer.hasSameEmail(
                    PurchaseAddress.keyOf(buyer, part),
                    User.bookingKey(order.getEventId(), order.getBookingId())));
    return sharesAddress && speaksForGuest(buyer, call)
        ? call.readBooking(order).filter(found -> found.getOrder().getDelivered())
        : Optional.empty();
  }

  private User buyerOf(BookingRecord booking, CallContext call) {
    var buyer = call.readDirectory(view -> view.user(booking.getUserId()));
    if (buyer.isEmpty() || buyer.get().isErasedFor(booking.getEventId(), booking.getBookingId())) {
      throw ApiErrors.of(
          ErrorReason.EMAIL_REQUIRED, "The buyer is erased or unknown. Print the tickets instead.");
    }
    if (!buyer.get().isGuestOf(booking.getEventId(), booking.getBookingId())) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID,
          "name",
          "must be the booking of a guest; an account's bookings are mailed to the account's"
              + " address");
    }
    return buyer.get();
  }

  /**
   * Changes the address. Returns the step that renews and mails all but this purchase.
   *
   * @param own the booking or order, and then the bookings that move with it
   */
  private Runnable setAddress(
      User buyer,
      BookingRecord booking,
      List<BookingRef> own,
      String email,
      RedirectBookingRequest in,
      AddressMove move,
      CallContext call) {
    var address = buyer.addressOf(booking.getEventId(), booking.getBookingId());
    var wrong = PurchaseAddress.emailOf(buyer, booking);
    boolean isNew = !wrong.equals(email);
    boolean isStaff = call.has(Role.BOX_OFFICE);
    if (!isStaff) {
      if (address.getLinkVersion() >= AddressMove.MAX_CORRECTIONS_BY_BUYER && isNew) {
        throw AddressMove.changedTooOften(booking);
      }
      mails.count(call.client(), "tickets", email);
    }
    if (!isNew && !wrong.equals(address.getEmail())) {
      return () -> {}; // It goes on following its order.
    }
    var ended = isNew ? LinkRevocation.endLinks(booking, call) : List.<BookingRecord>of();

    boolean isGuests = buyer.guest() && wrong.equals(buyer.email()) && speaksForGuest(buyer, call);
    boolean movesGuest = isGuests && (!in.hasCorrectGuest() || in.getCorrectGuest());
    if (isNew && isGuests && !movesGuest && !isStaff) {
      setLaterAddress(email, call);
    }
    if (isNew) {
      pinParts(buyer, booking, call);
    }
    var change = DirectoryCommand.newBuilder();
    if (movesGuest) {
      change
          .getSetContactBuilder()
          .setUserId(buyer.userId())
          .setEmail(email)
          .setCredentialsVersion(isStaff ? 0 : -1)
          .setByStaff(isStaff)
          .setCorrects(!isStaff);
    } else {
      change
          .getSetBookingAddressBuilder()
          .setUserId(buyer.userId())
          .setBooking(address.getBooking())
          .setEmail(email)
          .addAllParts(
              own.stream()
                  .skip(1)
                  .map(part -> User.bookingKey(part.getEventId(), part.getBookingId()))
                  .toList());
    }
    var name = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    move.propose(call.requestKey(), change, User.bookingKey(name.eventId(), name.id()), email);
    var others = ended.stream().filter(each -> !own.contains(BookingRefs.of(each))).toList();
    boolean hasMoved = isNew && (movesGuest || move.hasFollowers());
    return () -> {
      mails.offerNewLinksExceptAt(hasMoved ? email : "", others, call);
      if (hasMoved) {
        move.finish(email, Set.copyOf(own), any -> true, mails);
      } else {
        move.replaceCodes(Set.copyOf(own));
      }
    };
  }

  /**
   * Whether the caller may move more than one purchase of a guest. A limited key reaches only its
   * events, and a session that a link has given only what that link was mailed for.
   */
  private static boolean speaksForGuest(User guest, CallContext call) {
    if (call.has(Role.BOX_OFFICE)) {
      return call.eventScope().isEmpty();
    }
    return call.readDirectory(view -> view.sessionsOf(guest.userId())).stream()
        .anyMatch(session ->
            session.sessionId().equals(call.principal().sessionId()) && !session.isByLink(guest));
  }

  /** Gives the calling guest an address for its later purchases. */
  private static void setLaterAddress(String email, CallContext call) {
    var command = DirectoryCommand.newBuilder();
    command
        .getSetContactBuilder()
        .setUserId(call.userId())
        .setEmail(email)
        // No account has this version, so a guest who has just signed up is refused.
        .setCredentialsVersion(-1)
        .addAllKeptBookings(BookingAccess.keptBookings(call, email));
    call.propose("", Bytes.EMPTY, command.build());
  }

  /**
   * Stores an order's address with the parts that have none, so that they move with the order and
   * get new codes.
   */
  private static void pinParts(User buyer, BookingRecord order, CallContext call) {
    var parts =
        order.getOrder().getPartsList().stream()
            .map(OrderPart::getBooking)
            .filter(part -> buyer.hasNoEmailFor(part.getEventId(), part.getBookingId()))
            .flatMap(part -> call.readBooking(part).stream())
            .filter(part -> Orders.isPartOf(part, order.getBookingId()))
            .map(part -> User.bookingKey(part.getEventId(), part.getBookingId()))
            .toList();
    if (!parts.isEmpty()) {
      buyer
          .passAddressOn(User.bookingKey(order.getEventId(), order.getBookingId()), parts)
          .ifPresent(command -> call.propose("", Bytes.EMPTY, command));
    }
  }

  private static void renewParts(User buyer, BookingRecord order, CallContext call) {
    var email = buyer.addressOf(order.getEventId(), order.getBookingId()).getEmail();
    for (var part : order.getOrder().getPartsList()) {
      var ref = part.getBooking();
      if (buyer.addressOf(ref.getEventId(), ref.getBookingId()).getEmail().equals(email)) {
        renewPart(buyer, ref, order.getBookingId(), call);
      }
    }
  }

  /** After a restore a part may have no booking. */
  private static void renewPart(User buyer, BookingRef part, String orderId, CallContext call) {
    var command =
        SeatCommand.newBuilder().setRedirectTickets(renewal(buyer, part, call).setWithOrder(true));
    var found =
        call.read(part.getEventId(), view -> view.booking(part.getEventId(), part.getBookingId()));
    if (found.filter(booking -> Orders.isPartOf(booking, orderId)).isPresent()) {
      call.propose("", command.build());
    }
  }

  /** The gifts and the credit whose codes were mailed to the earlier address. */
  private static void renewVouchers(User buyer, BookingRecord booking, CallContext call) {
    var renewal = renewal(buyer, BookingRefs.of(booking), call);
    var group = call.seats().groupOf(BookingName.ORDERS);
    if (renewal.getAddressVersion() == 0) {
      return;
    }
    for (var id : CodeReplacement.voucherIds(booking).toList()) {
      if (call.read(BookingName.ORDERS, view -> view.orders().voucher(id)).isPresent()) {
        call.propose(group, "", CodeReplacement.ofVoucher(id, renewal.build()));
      }
    }
  }

  private static RedirectTickets.Builder renewal(User buyer, BookingRef booking, CallContext call) {
    return CodeReplacement.ofTickets(
        buyer, booking, buyer.userId().equals(call.userId()) ? "" : call.userId());
  }

  private Booking show(User buyer, BookingRecord record, CallContext call) {
    boolean isBuyer = buyer.userId().equals(call.userId());
    var seen =
        HolderViews.of(record, call.userId(), !isBuyer).orElseThrow().toBuilder()
            .setEmail(PurchaseAddress.emailOf(buyer, record))
            .build();
    return isBuyer ? BuyerRules.withLink(seen, buyer, record, buyers.signer(call)) : seen;
  }

  /**
   * Tells other staff which role they lack. The answer is the same whether the booking exists or
   * not.
   */
  private static ApiErrors.CallException notFound(String name, CallContext call) {
    return call.has(Role.BOX_OFFICE) || call.principal().roles().equals(Set.of(Role.CUSTOMER))
        ? ApiErrors.notFound(name)
        : ApiErrors.of(
            ErrorReason.RESOURCE_NOT_FOUND,
            name
                + " is none of your bookings. Correcting a buyer's address requires the role"
                + " BOX_OFFICE.",
            Map.of("name", name));
  }
}
