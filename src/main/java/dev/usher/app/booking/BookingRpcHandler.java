package dev.usher.app.booking;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.ListBookingsRequest;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.PayReservationRequest;
import dev.usher.app.MoneyCodec;
import dev.usher.app.Paginator;
import dev.usher.app.account.BookingAccess.UserBooking;
import dev.usher.app.agreement.LateSales;
import dev.usher.app.party.Successor;
import dev.usher.app.payment.PaymentChoice;
import dev.usher.app.seatmap.LostSeats;
import dev.usher.app.seatmap.StandingRequests;
import dev.usher.auth.Role;
import dev.usher.auth.link.LinkSigner;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.BookingTerms;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.FreeChange;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.purchase.Night;
import dev.usher.ticket.BookingName;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Creates, cancels and reads bookings. */
public final class BookingRpcHandler {

  /** See {@link OwnListing#position(long, String)}. */
  private static final Pattern POSITION = Pattern.compile("([0-7][0-9a-f]{15})(.+)");

  private final BookingCoordinator bookings;
  private final TicketCodeService ticketCodes;
  private final BuyerRules buyers;
  private final InstantSource clock;

  BookingRpcHandler(
      BookingCoordinator bookings,
      TicketCodeService ticketCodes,
      BuyerRules buyers,
      InstantSource clock) {
    this.bookings = bookings;
    this.ticketCodes = ticketCodes;
    this.buyers = buyers;
    this.clock = clock;
  }

  Booking create(CreateBookingRequest in, CallContext call) {
    var request = parseOrder(in, "", call);
    var order = request.order();
    if (order.byStaff()) {
      var seats =
          CreateHold.newBuilder().setEventId(order.eventId()).addAllSeatIds(order.seatIds());
      order.standing().forEach(places -> seats.addStanding(places.toProto()));
      LostSeats.requireNone(seats.build(), call);
    }
    return buyers.tryCode(
        order.promoKey(), call, () -> book(withOwnSeatIds(request, in, call), in, call));
  }

  /** Answers without codes and link, since a repetition may come after those were renewed. */
  Booking payReservation(PayReservationRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    call.check();
    var order =
        CreateBookingRequest.newBuilder()
            .setParent(ResourceNames.event(name.eventId()))
            .setProviderPaymentMethod(in.getProviderPaymentMethod())
            .setWayToPay(in.getWayToPay())
            .setInteractive(in.getInteractive())
            .setRequestId(in.getRequestId());
    if (in.hasExpectedTotal()) {
      order.setExpectedTotal(in.getExpectedTotal());
    }
    if (in.hasExpectedStartTime()) {
      order.setExpectedStartTime(in.getExpectedStartTime());
    }
    var request = parseOrder(order.build(), name.id(), call);
    var reservation =
        call.read(name.eventId(), view -> view.booking(name.eventId(), name.id()))
            .filter(booking -> booking.getUserId().equals(call.userId()))
            .orElseThrow(() -> ApiErrors.notFound(in.getName()));
    if (Reservations.isOpen(reservation)) {
      new Successor(reservation, call)
          .passAddressOn(BookingRefs.of(name.eventId(), request.order().bookingId()));
    }
    var result = place(request, order.build(), call);
    return toBooking(result, request.order());
  }

  /** The saga knows seats only by their own ids. For a hold, the log replaces the aliases. */
  private BookingCoordinator.BookingRequest withOwnSeatIds(
      BookingCoordinator.BookingRequest request, CreateBookingRequest in, CallContext call) {
    var eventId = request.order().eventId();
    if (request.order().seatIds().isEmpty()) {
      return request;
    }
    var ids =
        in.getBooking().getSeatsList().stream()
            .map(name -> name.substring(name.lastIndexOf('/') + 1))
            .toList();
    var own =
        call.readStale(eventId, view -> view.planOfEvent(eventId))
            .or(() -> call.read(eventId, view -> view.planOfEvent(eventId)))
            .map(found -> found.ownIds(ids))
            .orElse(ids);
    if (own.equals(ids)) {
      return request;
    }
    var renamed = in.toBuilder();
    renamed
        .getBookingBuilder()
        .clearSeats()
        .addAllSeats(own.stream().map(id -> in.getParent() + "/seats/" + id).toList());
    return parseOrder(renamed.build(), "", call);
  }

  private Booking book(
      BookingCoordinator.BookingRequest request, CreateBookingRequest in, CallContext call) {
    var result = place(request, in, call);
    var record =
        result instanceof BookingCoordinator.Booked(var booked)
            ? Optional.of(booked)
            : Optional.<BookingRecord>empty();
    var booking = buyers.withLink(toBooking(result, request.order()), record, call);
    return ticketCodes.sign(booking, call.timeout());
  }

  private BookingCoordinator.Result place(
      BookingCoordinator.BookingRequest request, CreateBookingRequest in, CallContext call) {
    var result =
        buyers.order(
            in, request.order(), call, () -> await(bookings.book(request, call.timeout())));
    if (result instanceof BookingCoordinator.Refused refused && refused.isOutcome()) {
      throw ApiErrors.refusal(markedFinal(refused.refusal()));
    }
    return result;
  }

  /** The mark comes first, because long metadata is cut. */
  public static Refusal markedFinal(Refusal refusal) {
    return refusal.toBuilder()
        .addDetails(0, RefusalDetail.newBuilder().setKey("final").setValue("true"))
        .build();
  }

  private BookingCoordinator.BookingRequest parseOrder(
      CreateBookingRequest in, String reservationId, CallContext call) {
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    var names = in.getBooking().getSeatsList();
    if (reservationId.isEmpty()
        && in.getHold().isEmpty() == (names.isEmpty() && in.getStandingCount() == 0)) {
      call.fields().add("hold", "give either hold or booking.seats");
    }
    var standing = StandingRequests.parse(in.getStandingList(), call.fields());
    var seatIds =
        names.isEmpty()
            ? List.<String>of()
            : ResourceNames.parseSeats(names, eventId, "booking.seats", call.fields());
    var kindIds =
        TicketKinds.parse(
            in.getKindIdsList(), names.size() + StandingRequests.count(standing), call.fields());
    var holdId = in.getHold().isEmpty() ? "" : parseHold(in.getHold(), eventId, call.fields());
    var payment =
        PaymentChoice.parse(
            in.getWayToPay(),
            in.getPaymentMethod(),
            in.getProviderPaymentMethod(),
            in.getSavePaymentMethod(),
            call);
    if (payment.way().paysFirst()) {
      call.fields()
          .add(
              "way_to_pay",
              "names a way that takes the money at once, which only CreateOrder accepts; call"
                  + " CreateOrder");
    }
    var expected =
        in.hasExpectedTotal()
            ? MoneyCodec.parse(in.getExpectedTotal(), "expected_total", call.fields())
            : Optional.<MoneyCodec.Amount>empty();
    long startMs =
        in.hasExpectedStartTime()
            ? parseExpectedStart(in.getExpectedStartTime(), "expected_start_time", call)
            : 0;
    var requestId =
        call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
    var waitFor = parseWaitFor(in.getWaitFor(), call.fields());
    var promoKey = PromoCodeRpcHandler.key(in.getPromoCode(), call.fields());
    if (!promoKey.isEmpty() && !in.getHold().isEmpty()) {
      call.fields()
          .add(
              "promo_code", "must be empty when hold is given; UpdateHold sets the code of a hold");
    }
    var site = buyers.sites().parse(in, "hold", List.of(in.getHold()), call);
    call.check();
    StandingRequests.requireAllowed(in.getStandingList(), call);
    return new BookingCoordinator.BookingRequest(
        new BookingTerms(
            call.userId(),
            reservationId.isEmpty()
                ? ResourceIds.bookingId(call.userId(), requestId)
                : ResourceIds.reservationPaymentId(call.userId(), reservationId, requestId),
            eventId,
            seatIds,
            holdId,
            payment.paymentMethodId(),
            expected.map(amount -> OptionalLong.of(amount.minor())).orElse(OptionalLong.empty()),
            expected.map(MoneyCodec.Amount::currency).orElse(""),
            kindIds,
            call.has(Role.BOX_OFFICE),
            standing,
            promoKey,
            reservationId,
            startMs,
            site),
        in.getInteractive(),
        waitFor,
        payment.cardUse());
  }

  public static long parseExpectedStart(Timestamp time, String field, CallContext call) {
    if (!Timestamps.isValid(time) || Timestamps.toMillis(time) <= 0) {
      call.fields().add(field, "must be a time after 1970");
      return 0;
    }
    return Timestamps.toMillis(time);
  }

  private static BookingRecord.State parseWaitFor(Booking.State state, Violations violations) {
    if (state == Booking.State.STATE_COMMITTED) {
      return BookingRecord.State.STATE_COMMITTED;
    }
    if (state != Booking.State.STATE_CONFIRMED && state != Booking.State.STATE_UNSPECIFIED) {
      violations.add("wait_for", "must be STATE_COMMITTED or STATE_CONFIRMED");
    }
    return BookingRecord.State.STATE_CONFIRMED;
  }

  private static String parseHold(String hold, String eventId, Violations violations) {
    var name = ResourceNames.parseEventResource(hold, "holds", "hold", violations);
    if (!name.eventId().isEmpty() && !name.eventId().equals(eventId)) {
      violations.add("hold", "must be a hold of " + ResourceNames.event(eventId));
    }
    return name.id();
  }

  Booking cancel(CancelBookingRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var requestId = call.requestId();
    call.fields().lines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    if (in.getReason().isBlank() && !call.has(Role.CUSTOMER)) {
      call.fields()
          .add("reason", "required to cancel the booking of a customer", ViolationCode.REQUIRED);
    }
    call.check();
    if (!in.getReason().isBlank() && !isStaff(call)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "Only box office and finance give a reason; leave it out to cancel your own booking.",
          Map.of("roles", "BOX_OFFICE,FINANCE"));
    }
    var cancellation =
        new BookingCoordinator.CancellationRequest(
            call.principal(),
            requestId,
            name.eventId(),
            name.id(),
            in.getReason().strip(),
            in.getUnfinishedOnly());
    var result = await(bookings.cancel(cancellation, call.timeout()));
    var booking = toBooking(result, call.userId());
    return result instanceof BookingCoordinator.Booked(var record)
        ? ApiErrors.readBack(
            () -> withNight(booking, record, GetBookingRequest.getDefaultInstance(), call))
        : booking;
  }

  private static boolean isStaff(CallContext call) {
    return call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE);
  }

  private static Booking toBooking(BookingCoordinator.Result result, BookingTerms order) {
    var booking = toBooking(result, order.userId());
    return result instanceof BookingCoordinator.Booked
        ? booking
        : booking.toBuilder().setWayToPay(order.way().field()).build();
  }

  private static Booking toBooking(BookingCoordinator.Result result, String userId) {
    return switch (result) {
      case BookingCoordinator.Booked booked ->
          BookingProtoMapper.booking(booked.booking())
              .orElseThrow(() ->
                  new IllegalStateException(
                      "unexpected state of a new booking: " + booked.booking().getState()));
      case BookingCoordinator.Refused refused -> throw ApiErrors.refusal(refused.refusal());
      case BookingCoordinator.PaymentUnknown unknown ->
          BookingProtoMapper.paymentUnknown(unknown.eventId(), unknown.bookingId(), userId);
      case BookingCoordinator.Authorizing authorizing ->
          BookingProtoMapper.authorizing(authorizing, userId);
      case BookingCoordinator.Unavailable unavailable ->
          throw ApiErrors.ofReasonName(
              unavailable.reason(), unavailable.message(), ApiErrors.RETRY_DELAY);
    };
  }

  Booking get(GetBookingRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var found = call.read(name.eventId(), view -> find(view, name, in, call));
    var caller = ResourceNames.user(call.userId());
    var booking =
        found
            .booking()
            .filter(each -> each.getUser().equals(caller) || each.getReceived() || isStaff(call))
            .orElseThrow(() -> ApiErrors.notFound(in.getName()));
    if (booking.getReturnTerms().getFreeChange()
        && call.readStale(BookingName.ORDERS, FreeChange::switchedOff)
            .contains(Subscriptions.seriesOf(found.record().orElseThrow()))) {
      booking =
          booking.toBuilder()
              .setReturnTerms(booking.getReturnTerms().toBuilder().clearFreeChange())
              .build();
    }
    booking = buyers.withLink(booking, found.record(), call);
    booking = ReservationLinks.add(booking, found.record(), buyers, call);
    booking = ticketCodes.sign(booking, call.timeout());
    if (in.getIncludeQrCodes()) {
      booking = TicketCodeService.withQrCodes(booking);
    }
    booking = SoleOrders.add(booking, call);
    if (found.record().isPresent()) {
      booking =
          booking.toBuilder()
              .addAllActions(OfferedActions.ofPurchase(found.record().get(), call))
              .build();
      booking = LateSales.addTo(booking, found.record().get(), call);
      booking = MakeUps.addTo(booking, found.record().get(), call);
    }
    boolean hasAccount = booking.getUser().equals(caller) && !call.isGuest();
    booking = booking.toBuilder().setBuyerHasAccount(hasAccount).build();
    booking = TransferRpcHandler.withRecipients(booking, call);
    if ((!in.hasIncludeNight() || in.getIncludeNight()) && found.record().isPresent()) {
      booking = withNight(booking, found.record().get(), in, call);
    }
    return in.getIncludeEmail() ? AddressRpcHandler.withEmail(booking, call) : booking;
  }

  private Booking withNight(
      Booking named, BookingRecord record, GetBookingRequest in, CallContext call) {
    if (!call.readStale(record.getEventId(), view -> Night.mayHaveOthers(record, view))) {
      return named;
    }
    var night = Nights.read(record, call);
    var others =
        night.others().stream()
            .map(other -> in.toBuilder().setName(BookingRefs.nameOf(other)).setIncludeNight(false))
            .map(request -> (Booking) BookingMessages.complete(get(request.build(), call), call))
            .toList();
    return others.isEmpty()
        ? named
        : named.toBuilder()
            .addAllNight(others)
            .setWholeNight(NightMessages.whole(night, named, others))
            .build();
  }

  private record Found(Optional<BookingRecord> record, Optional<Booking> booking) {}

  private Found find(
      SeatGroupView view,
      ResourceNames.EventResource name,
      GetBookingRequest in,
      CallContext call) {
    var stored = view.booking(name.eventId(), name.id());
    long nowMs = Math.max(view.timeMs(), clock.millis());
    return new Found(
        stored,
        stored
            .map(view::status)
            .flatMap(each -> HolderViews.withActions(each, call, isStaff(call), nowMs))
            .map(found ->
                in.getIncludeSeats()
                    ? BookingProtoMapper.withSeats(found, name.eventId(), view)
                    : found)
            .map(found -> BookingProtoMapper.withMailProblem(found, name, view.mail()))
            .map(found -> ReservationLinks.withPayment(found, stored.orElseThrow(), view, call))
            .or(() -> view.attempt(name.eventId(), name.id()).map(BookingProtoMapper::booking)));
  }

  ListBookingsResponse list(ListBookingsRequest in, CallContext call) {
    if (in.getUnfinished()) {
      return listUnfinished(in, call);
    }
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    var scope = "ListBookings " + call.userId() + " " + eventId;
    var pages = new Paginator(scope, OwnListing.DEFAULT_PAGE_SIZE, OwnListing.MAX_PAGE_SIZE);
    var window = pages.window(in.getPageSize(), in.getPageToken(), call.fields());
    // One more than the page shows whether another page follows.
    var first = UserBookingsQuery.oldest(call.userId(), window.size() + 1);
    var query = window.after().isEmpty() ? first : after(first, window.after(), call.fields());
    call.check();
    var page = eventId.equals(ResourceNames.ANY) ? query : query.atEvent(eventId);
    var user = call.user().orElseThrow();
    var order = Comparator.comparing(UserBooking::booking, page.order());
    Function<SeatGroupView, List<UserBooking>> read =
        view ->
            view.bookingsOf(page).stream()
                .map(each -> new UserBooking(user, view.status(each)))
                .toList();
    var own =
        eventId.equals(ResourceNames.ANY)
            ? call.seats().readAll(read, order, call.timeout())
            : call.seats().groupOf(eventId).read(read, call.timeout());
    var ofGuests = buyers.access().ofGuests(page, call);
    var next = Stream.concat(await(own).stream(), ofGuests.stream()).sorted(order).toList();
    if (next.isEmpty()) {
      return ListBookingsResponse.getDefaultInstance();
    }
    var listed = pages.pageOfNext(next, window, each -> position(each.booking()));
    return response(listed, buyers.signer(call));
  }

  private ListBookingsResponse listUnfinished(ListBookingsRequest in, CallContext call) {
    var listing =
        new OwnListing<PaymentAttempt>(
            "ListBookings unfinished",
            view -> view.attemptsOf(call.userId()),
            attempt -> attempt.getOrder().getEventId(),
            attempt ->
                OwnListing.position(
                    attempt.getCreateTimeMillis(), attempt.getOrder().getBookingId()));
    var page = listing.read(in.getParent(), in.getPageSize(), in.getPageToken(), call);
    return ListBookingsResponse.newBuilder()
        .addAllBookings(page.items().stream().map(BookingProtoMapper::booking).toList())
        .setNextPageToken(page.nextToken())
        .build();
  }

  private static UserBookingsQuery after(
      UserBookingsQuery query, String position, Violations violations) {
    var parts = POSITION.matcher(position);
    if (!parts.matches()) {
      violations.add("page_token", "is invalid; start again without one");
      return query;
    }
    return query.after(Long.parseLong(parts.group(1), 16), parts.group(2));
  }

  private static ListBookingsResponse response(
      Paginator.Page<UserBooking> page, Optional<LinkSigner> signer) {
    var response = ListBookingsResponse.newBuilder().setNextPageToken(page.nextToken());
    for (var item : page.items()) {
      BookingProtoMapper.booking(item.status())
          .ifPresent(booking ->
              response.addBookings(
                  BuyerRules.withLink(booking, item.user(), item.booking(), signer)));
    }
    return response.build();
  }

  private static String position(BookingRecord booking) {
    return OwnListing.position(booking.getCreateTimeMillis(), booking.getBookingId());
  }
}
