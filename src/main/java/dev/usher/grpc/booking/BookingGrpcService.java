package dev.usher.grpc.booking;

import com.google.protobuf.Empty;
import com.google.protobuf.util.Durations;
import dev.usher.api.booking.v1.BlockChange;
import dev.usher.api.booking.v1.BlockSeatsRequest;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingCalendar;
import dev.usher.api.booking.v1.BookingPdf;
import dev.usher.api.booking.v1.BookingServicePowerApi;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.CheckPromoCodeRequest;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.CreatePromoCodeRequest;
import dev.usher.api.booking.v1.CreditTicketsRequest;
import dev.usher.api.booking.v1.CreditTicketsResponse;
import dev.usher.api.booking.v1.DeleteHoldRequest;
import dev.usher.api.booking.v1.DeletePromoCodeRequest;
import dev.usher.api.booking.v1.ExtendHoldRequest;
import dev.usher.api.booking.v1.FindPromoCodeRequest;
import dev.usher.api.booking.v1.FindPromoCodeResponse;
import dev.usher.api.booking.v1.GetBookingCalendarRequest;
import dev.usher.api.booking.v1.GetBookingPdfRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.GetHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListBlocksRequest;
import dev.usher.api.booking.v1.ListBlocksResponse;
import dev.usher.api.booking.v1.ListBookingsRequest;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.ListHoldsRequest;
import dev.usher.api.booking.v1.ListHoldsResponse;
import dev.usher.api.booking.v1.ListPromoCodesRequest;
import dev.usher.api.booking.v1.ListPromoCodesResponse;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.booking.v1.ListTicketKeysRequest;
import dev.usher.api.booking.v1.ListTicketKeysResponse;
import dev.usher.api.booking.v1.PromoCode;
import dev.usher.api.booking.v1.PromoCodeOffer;
import dev.usher.api.booking.v1.RedeemTicketRequest;
import dev.usher.api.booking.v1.RedirectBookingRequest;
import dev.usher.api.booking.v1.ReissueTicketRequest;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.ReturnTicketsResponse;
import dev.usher.api.booking.v1.RotateTicketKeyRequest;
import dev.usher.api.booking.v1.SuggestSeatsRequest;
import dev.usher.api.booking.v1.SuggestSeatsResponse;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.api.booking.v1.UnblockSeatsRequest;
import dev.usher.api.booking.v1.UpdateHoldRequest;
import dev.usher.api.booking.v1.UpdatePromoCodeRequest;
import dev.usher.api.booking.v1.WatchSeatsRequest;
import dev.usher.api.booking.v1.WatchSeatsResponse;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.auth.Role;
import dev.usher.booking.ResourceIds;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.DrainControl;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.DeleteHold;
import dev.usher.seats.proto.ExtendHold;
import dev.usher.seats.proto.RedeemTicket;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.UpdateHold;
import dev.usher.ticket.TicketCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.grpc.javadsl.Metadata;
import org.apache.pekko.stream.javadsl.Source;

/** Seats, holds, bookings and tickets. The holds and bookings of other users are NOT_FOUND. */
public final class BookingGrpcService implements BookingServicePowerApi {
  private static final int DEFAULT_SEATS_PAGE_SIZE = 1000;
  private static final int MAX_SEATS_PAGE_SIZE = 5000;
  private static final Duration DEFAULT_HOLD_TTL = Duration.ofMinutes(15);

  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final HoldRpcHandler holds;
  private final SeatOfferRpcHandler offers;
  private final BlockRpcHandler blocks;
  private final PromoCodeRpcHandler promoCodes;
  private final BookingRpcHandler bookings;
  private final CreditRpcHandler credits;
  private final PdfRpcHandler pdfs;
  private final TransferRpcHandler transfers;
  private final BuyerRules buyers;
  private final AddressRpcHandler addresses;
  private final TicketCodeService ticketCodes;
  private final RequestIds requestIds;
  private final SeatWatch.WatchSettings watchSettings;
  private final BooleanSupplier isRush;
  private final DrainControl drainControl;
  private final Semaphore watchPermits;

  public BookingGrpcService(
      CallAuthorizer authorizer,
      SeatGroups seats,
      BookingRpcHandler bookings,
      CreditRpcHandler credits,
      PdfRpcHandler pdfs,
      TransferRpcHandler transfers,
      TicketCodeService ticketCodes,
      RequestIds requestIds,
      SeatWatch.WatchSettings watchSettings,
      BooleanSupplier isRush,
      DrainControl drainControl) {
    this.authorizer = authorizer;
    this.seats = seats;
    this.holds = new HoldRpcHandler(seats);
    this.offers = new SeatOfferRpcHandler(seats);
    this.blocks = new BlockRpcHandler(seats, requestIds);
    this.bookings = bookings;
    this.credits = credits;
    this.pdfs = pdfs;
    this.transfers = transfers;
    this.buyers = bookings.buyers();
    this.addresses =
        new AddressRpcHandler(seats, transfers.directory(), transfers.mails(), buyers, requestIds);
    this.promoCodes = new PromoCodeRpcHandler(seats, requestIds, buyers, credits.clock());
    this.ticketCodes = ticketCodes;
    this.requestIds = requestIds;
    this.watchSettings = watchSettings;
    this.isRush = isRush;
    this.drainControl = drainControl;
    this.watchPermits = new Semaphore(watchSettings.maxWatches());
  }

  @Override
  public CompletionStage<ListSeatsResponse> listSeats(ListSeatsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> listSeats(in, call));
  }

  private CompletionStage<ListSeatsResponse> listSeats(ListSeatsRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", violations);
    var pages = new Paginator("ListSeats " + eventId, DEFAULT_SEATS_PAGE_SIZE, MAX_SEATS_PAGE_SIZE);
    var window = pages.window(in.getPageSize(), in.getPageToken(), violations);
    violations.check();
    if (in.getMapOnly()) {
      return readSeats(in, eventId, call, BookingGrpcService::mapResponse);
    }
    return authorizer
        .inTurn(call, () -> readSeats(in, eventId, call, SeatSnapshot::new))
        .thenApply(snapshot -> response(snapshot, pages, window, BlockRpcHandler.seesLabels(call)));
  }

  @Override
  public CompletionStage<SuggestSeatsResponse> suggestSeats(
      SuggestSeatsRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> authorizer.inTurn(call, () -> offers.suggest(in, call)));
  }

  private <R> CompletionStage<R> readSeats(
      ListSeatsRequest in,
      String eventId,
      CallContext call,
      BiFunction<SeatGroupView, SeatGroupView.Event, R> read) {
    boolean withDrafts = call.canSeeDrafts();
    Function<SeatGroupView, Optional<R>> query =
        view ->
            view.event(eventId)
                .filter(event -> event.published() || withDrafts)
                .map(event -> read.apply(view, event));
    var group = seats.groupOf(eventId);
    var found = in.getAllowStale() ? group.readStale(query) : group.read(query, call.timeout());
    return found.thenApply(result -> result.orElseThrow(() -> ApiErrors.notFound(in.getParent())));
  }

  private static ListSeatsResponse mapResponse(SeatGroupView view, SeatGroupView.Event event) {
    var response = ListSeatsResponse.newBuilder().setRevision(view.revision());
    view.seatMap(event.eventId()).map(BookingProtoMapper::map).ifPresent(response::setMap);
    return response.build();
  }

  /** All seats of an event at one revision. */
  private record SeatSnapshot(
      SeatGroupView.Event event, List<SeatGroupView.Seat> seats, long revision) {
    SeatSnapshot(SeatGroupView view, SeatGroupView.Event event) {
      this(event, view.seats(event.eventId()), view.revision());
    }
  }

  private static ListSeatsResponse response(
      SeatSnapshot snapshot, Paginator pages, Paginator.Window window, boolean withLabels) {
    var page = pages.pageOfFixedList(snapshot.seats(), window, SeatGroupView.Seat::seatId);
    var response =
        ListSeatsResponse.newBuilder()
            .setNextPageToken(page.nextToken())
            .setRevision(snapshot.revision());
    for (var seat : page.items()) {
      var message =
          BookingProtoMapper.seat(snapshot.event().eventId(), snapshot.event().currency(), seat);
      response.addSeats(withLabels ? message.toBuilder().setBlock(seat.block()).build() : message);
    }
    return response.build();
  }

  @Override
  public Source<WatchSeatsResponse, NotUsed> watchSeats(WatchSeatsRequest in, Metadata metadata) {
    return authorizer.stream(in, metadata, call -> watchSeats(in, call));
  }

  private Source<WatchSeatsResponse, NotUsed> watchSeats(WatchSeatsRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", violations);
    if (in.getStartRevision() < 0) {
      violations.add("start_revision", "must not be negative");
    }
    violations.check();
    var start =
        new SeatWatch.WatchStart(
            seats.groupOf(eventId),
            eventId,
            in.getStartRevision(),
            in.getMapOnly(),
            call.canSeeDrafts(),
            watchSettings.openTimeout());
    SeatWatch.Opener opener =
        in.getMapOnly()
            ? start::open
            : consumer -> authorizer.inTurn(call, () -> start.open(consumer));
    return Source.fromGraph(new SeatWatch(start, opener, watchSettings, watchPermits, isRush))
        .via(drainControl.untilDraining());
  }

  @Override
  public CompletionStage<BlockChange> blockSeats(BlockSeatsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> blocks.block(in, call));
  }

  @Override
  public CompletionStage<BlockChange> unblockSeats(UnblockSeatsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> blocks.unblock(in, call));
  }

  @Override
  public CompletionStage<ListBlocksResponse> listBlocks(ListBlocksRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> blocks.list(in, call));
  }

  @Override
  public CompletionStage<PromoCode> createPromoCode(CreatePromoCodeRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> promoCodes.create(in, call));
  }

  @Override
  public CompletionStage<PromoCode> updatePromoCode(UpdatePromoCodeRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> promoCodes.update(in, call));
  }

  @Override
  public CompletionStage<ListPromoCodesResponse> listPromoCodes(
      ListPromoCodesRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> promoCodes.list(in, call));
  }

  @Override
  public CompletionStage<PromoCode> deletePromoCode(DeletePromoCodeRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> promoCodes.delete(in, call));
  }

  @Override
  public CompletionStage<PromoCodeOffer> checkPromoCode(
      CheckPromoCodeRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> promoCodes.check(in, call));
  }

  @Override
  public CompletionStage<FindPromoCodeResponse> findPromoCode(
      FindPromoCodeRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> promoCodes.find(in, call));
  }

  @Override
  public CompletionStage<Hold> createHold(CreateHoldRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> createHold(in, call));
  }

  private CompletionStage<Hold> createHold(CreateHoldRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", violations);
    var hold = CreateHold.newBuilder().setEventId(eventId).setUserId(call.userId());
    var choice =
        SeatChoice.newBuilder()
            .addAllSeats(in.getHold().getSeatsList())
            .addAllStanding(in.getStandingList())
            .addAllKindIds(in.getKindIdsList());
    if (in.hasBestAvailable()) {
      choice.setBestAvailable(in.getBestAvailable());
    }
    int seatCount = SeatRequests.parse(choice.build(), "hold.seats", hold, violations);
    hold.setTtlMillis(parseTtl(in.hasTtl(), in.getTtl(), violations));
    hold.setPromoKey(PromoCodeRpcHandler.key(in.getPromoCode(), violations));
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    boolean hasLines = ClusterFeature.TICKET_LINES.isOn(seats.groupOf(eventId));
    StandingRequests.requireAllowed(in.getStandingList(), call);
    hold.setByStaff(hasLines && call.has(Role.BOX_OFFICE));
    hold.setHoldId(ResourceIds.holdId(call.userId(), requestId));
    return SeatRequests.spell(hold, seats, call)
        .thenCompose(spelled -> proposeHold(spelled.toBuilder(), seatCount, requestId, call));
  }

  private CompletionStage<Hold> proposeHold(
      CreateHold.Builder hold, int seatCount, String requestId, CallContext call) {
    var group = seats.groupOf(hold.getEventId());
    var key = RequestIds.idempotencyKey(call.userId(), "CreateHold", requestId);
    return buyers
        .tryCode(
            hold.getPromoKey(),
            call,
            () ->
                buyers.hold(
                    hold,
                    seatCount,
                    call,
                    command ->
                        buyers
                            .turns()
                            .hold(key, command, call.timeout())
                            .thenApply(
                                outcome -> ApiErrors.requireApplied(outcome, group.leader()))))
        .thenApply(applied -> BookingProtoMapper.hold(applied.done().getHold()));
  }

  /** The maximum is checked when the command is applied. */
  private static long parseTtl(
      boolean given, com.google.protobuf.Duration ttl, Violations violations) {
    if (!given) {
      return DEFAULT_HOLD_TTL.toMillis();
    }
    if (!Durations.isValid(ttl) || Durations.toMillis(ttl) < 1) {
      violations.add("ttl", "must be at least 1 ms");
      return 0;
    }
    return Durations.toMillis(ttl);
  }

  @Override
  public CompletionStage<Hold> getHold(GetHoldRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> holds.get(in, call));
  }

  @Override
  public CompletionStage<ListHoldsResponse> listHolds(ListHoldsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> holds.list(in, call));
  }

  @Override
  public CompletionStage<Hold> updateHold(UpdateHoldRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> updateHold(in, call));
  }

  private CompletionStage<Hold> updateHold(UpdateHoldRequest in, CallContext call) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getName(), "holds", "name", violations);
    var update =
        UpdateHold.newBuilder()
            .setEventId(name.eventId())
            .setHoldId(name.id())
            .setUserId(call.userId())
            .addAllKindIds(TicketKinds.parse(in.getKindIdsList(), violations))
            .setByStaff(call.has(Role.BOX_OFFICE));
    if (in.hasPromoCode()) {
      update.setPromoKey(PromoCodeRpcHandler.key(in.getPromoCode(), violations));
    }
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command = SeatCommand.newBuilder().setUpdateHold(update).build();
    return buyers
        .tryCode(
            update.getPromoKey(),
            call,
            () -> propose(call, "UpdateHold", requestId, name.eventId(), command))
        .thenApply(applied -> BookingProtoMapper.hold(applied.done().getHold()));
  }

  @Override
  public CompletionStage<Hold> extendHold(ExtendHoldRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> extendHold(in, call));
  }

  private CompletionStage<Hold> extendHold(ExtendHoldRequest in, CallContext call) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getName(), "holds", "name", violations);
    var ttlMs = parseTtl(in.hasTtl(), in.getTtl(), violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command =
        SeatCommand.newBuilder()
            .setExtendHold(
                ExtendHold.newBuilder()
                    .setEventId(name.eventId())
                    .setHoldId(name.id())
                    .setUserId(call.userId())
                    .setTtlMillis(ttlMs)
                    .setByGuest(buyers.holdsAsGuest(call)))
            .build();
    return propose(call, "ExtendHold", requestId, name.eventId(), command)
        .thenApply(applied -> BookingProtoMapper.hold(applied.done().getHold()));
  }

  @Override
  public CompletionStage<Empty> deleteHold(DeleteHoldRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> deleteHold(in, call));
  }

  private CompletionStage<Empty> deleteHold(DeleteHoldRequest in, CallContext call) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getName(), "holds", "name", violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command =
        SeatCommand.newBuilder()
            .setDeleteHold(
                DeleteHold.newBuilder()
                    .setEventId(name.eventId())
                    .setHoldId(name.id())
                    .setUserId(call.userId()))
            .build();
    return propose(call, "DeleteHold", requestId, name.eventId(), command)
        .thenApply(applied -> Empty.getDefaultInstance());
  }

  @Override
  public CompletionStage<Booking> createBooking(CreateBookingRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> bookings.create(in, call));
  }

  @Override
  public CompletionStage<Booking> getBooking(GetBookingRequest in, Metadata metadata) {
    return authorizer.unary(
        in,
        metadata,
        call ->
            bookings
                .get(in, call)
                .thenCompose(booking -> transfers.withRecipients(booking, call))
                .thenCompose(
                    booking ->
                        in.getIncludeEmail()
                            ? addresses.withEmail(booking, call)
                            : CompletableFuture.completedStage(booking)));
  }

  @Override
  public CompletionStage<Booking> redirectBooking(RedirectBookingRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> addresses.redirect(in, call));
  }

  @Override
  public CompletionStage<BookingPdf> getBookingPdf(GetBookingPdfRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> pdfs.get(in, call));
  }

  @Override
  public CompletionStage<BookingCalendar> getBookingCalendar(
      GetBookingCalendarRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> pdfs.calendar(in, call));
  }

  @Override
  public CompletionStage<ListBookingsResponse> listBookings(
      ListBookingsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> bookings.list(in, call));
  }

  @Override
  public CompletionStage<Booking> cancelBooking(CancelBookingRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> bookings.cancel(in, call));
  }

  @Override
  public CompletionStage<ReturnTicketsResponse> returnTickets(
      ReturnTicketsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> credits.returnTickets(in, call));
  }

  @Override
  public CompletionStage<CreditTicketsResponse> creditTickets(
      CreditTicketsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> credits.creditTickets(in, call));
  }

  @Override
  public CompletionStage<Booking> transferTicket(TransferTicketRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> transfers.transfer(in, call, buyers));
  }

  @Override
  public CompletionStage<Booking> reissueTicket(ReissueTicketRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> transfers.reissue(in, call));
  }

  @Override
  public CompletionStage<Ticket> redeemTicket(RedeemTicketRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> redeemTicket(in, call));
  }

  private CompletionStage<Ticket> redeemTicket(RedeemTicketRequest in, CallContext call) {
    var violations = new Violations();
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    var admittedEvent =
        in.getEvent().isEmpty()
            ? ""
            : ResourceNames.parse(in.getEvent(), "events", "event", violations);
    if (!in.getCode().isEmpty()) {
      if (!in.getName().isEmpty()) {
        violations.add("name", "must be empty when code is given");
      }
      violations.check();
      return ticketCodes
          .read(in, call.timeout())
          .thenCompose(
              code ->
                  redeem(
                      ticketOf(code),
                      OptionalInt.of(code.issue()),
                      admittedEvent,
                      requestId,
                      call));
    }
    var ticket = ResourceNames.parseTicket(in.getName(), "name", violations);
    violations.check();
    return redeem(ticket, OptionalInt.empty(), admittedEvent, requestId, call);
  }

  private static ResourceNames.TicketResource ticketOf(TicketCode code) {
    return new ResourceNames.TicketResource(code.eventId(), code.bookingId(), code.seatId());
  }

  /**
   * @param issue of the scanned code; empty if the ticket was named
   * @param admittedEvent id of the only event whose tickets are accepted; empty for any
   */
  private CompletionStage<Ticket> redeem(
      ResourceNames.TicketResource ticket,
      OptionalInt issue,
      String admittedEvent,
      String requestId,
      CallContext call) {
    var name = ResourceNames.ticket(ticket.eventId(), ticket.bookingId(), ticket.seatId());
    if (!admittedEvent.isEmpty() && !admittedEvent.equals(ticket.eventId())) {
      var event = ResourceNames.event(ticket.eventId());
      throw ApiErrors.of(
          ErrorReason.TICKET_OF_OTHER_EVENT,
          "This ticket is for " + event + ", not for " + ResourceNames.event(admittedEvent) + ".",
          Map.of("name", name, "event", event));
    }
    boolean hasIssues = ClusterFeature.TICKET_LINES.isOn(seats.groupOf(ticket.eventId()));
    var command =
        SeatCommand.newBuilder()
            .setRedeemTicket(
                RedeemTicket.newBuilder()
                    .setEventId(ticket.eventId())
                    .setBookingId(ticket.bookingId())
                    .setSeatId(ticket.seatId())
                    .setIssue(issue.orElse(0))
                    .setByName(issue.isEmpty() && hasIssues)
                    .setRedemptionId(ResourceIds.redemptionId(call.userId(), requestId)))
            .build();
    return propose(call, "RedeemTicket", requestId, ticket.eventId(), command)
        .thenApply(applied -> BookingProtoMapper.ticket(name, applied.done().getRedemption()));
  }

  @Override
  public CompletionStage<ListTicketKeysResponse> listTicketKeys(
      ListTicketKeysRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> ticketCodes.list(call.timeout()));
  }

  @Override
  public CompletionStage<ListTicketKeysResponse> rotateTicketKey(
      RotateTicketKeyRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> ticketCodes.rotate(in, requestIds, call));
  }

  private CompletionStage<SeatOutcome.Applied> propose(
      CallContext call, String method, String requestId, String eventId, SeatCommand command) {
    var key = RequestIds.idempotencyKey(call.userId(), method, requestId);
    return seats
        .propose(key, command, call.timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, seats.groupOf(eventId).leader()));
  }
}
