package dev.usher.grpc.order;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.util.Timestamps;
import com.google.rpc.Code;
import dev.usher.api.booking.v1.Booking.Action;
import dev.usher.api.order.v1.ChangeNightRequest;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.ListNightsRequest;
import dev.usher.api.order.v1.ListNightsResponse;
import dev.usher.api.order.v1.Night;
import dev.usher.api.order.v1.Order;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.FreeChange;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.booking.BuyerRules;
import dev.usher.raft.Bytes;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatOffers;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.ScannedTickets;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.SeatAccess;
import dev.usher.seats.proto.TicketLine;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Offers a subscriber the other nights of a production, and makes the change as an order that the
 * old tickets pay. An account that reaches the booking by its confirmed address acts as the
 * booking's user, so the new tickets stay that subscriber's.
 *
 * @param ordering makes an order as CreateOrder does
 */
record NightChanges(
    BuyerRules buyers,
    OrderReads reads,
    BiFunction<CreateOrderRequest, CallContext, Order> ordering) {
  private static final int MAX_NIGHTS = 100;

  /**
   * How long the hold for the new night lasts. The order locks the hold at once, so this only
   * bounds what a broken call leaves behind.
   */
  private static final long HOLD_TTL_MS = 120_000;

  /**
   * The booking that changes.
   *
   * @param run empty if the booking has no free change at this time
   */
  private record Old(BookingRecord booking, String run, String venueId, List<Ticket> tickets) {}

  private record Ticket(TicketLine line, Seat seat) {}

  private Old read(String name, CallContext owner) {
    var ids = ResourceNames.parseEventResource(name, "bookings", "name", owner.fields());
    var switchedOff = owner.read(BookingName.ORDERS, FreeChange::switchedOff);
    return owner
        .read(
            ids.eventId(),
            view ->
                view.booking(ids.eventId(), ids.id())
                    .filter(booking -> booking.getUserId().equals(owner.userId()))
                    .map(booking -> describe(view.status(booking), switchedOff, view)))
        .orElseThrow(() -> ApiErrors.notFound(name));
  }

  private Old describe(BookingStatus status, Set<String> switchedOff, SeatGroupView view) {
    var booking = status.booking();
    boolean isFree =
        FreeChange.applies(booking, status.event(), switchedOff)
            && status.allows(Action.ACTION_EXCHANGE_ONLINE, nowMs(view));
    var tickets = new ArrayList<Ticket>();
    for (var line : booking.getLinesList()) {
      var id = line.getSeatId();
      if (!line.getReturned()
          && !TicketHolders.isTransferred(booking, id)
          && ScannedTickets.redemption(booking, id).isEmpty()) {
        view.seat(booking.getEventId(), id).ifPresent(seat -> tickets.add(new Ticket(line, seat)));
      }
    }
    var event = status.event();
    return new Old(booking, isFree ? event.getRun() : "", event.getVenueId(), tickets);
  }

  private long nowMs(SeatGroupView view) {
    return Math.max(view.timeMs(), reads.clock().millis());
  }

  ListNightsResponse list(ListNightsRequest in, CallContext call) {
    var old = read(in.getName(), await(buyers.access().identify(call, "", in.getName())));
    var others =
        call.readAllStale(
            view ->
                view.events().stream()
                    .filter(event -> !old.run().isEmpty() && event.row().getRun().equals(old.run()))
                    .filter(event -> !event.eventId().equals(old.booking().getEventId()))
                    .filter(event -> event.published() && !event.row().hasCancellation())
                    .filter(event -> event.startTimeMs() > nowMs(view))
                    .toList());
    var usual = others.isEmpty() ? List.<String>of() : usualSeatIds(in.getName(), old, call);
    var answer = ListNightsResponse.newBuilder();
    others.stream()
        .sorted(Comparator.comparingLong(Event::startTimeMs))
        .limit(MAX_NIGHTS)
        .forEach(event -> answer.addNights(night(old, usual, event, call)));
    return answer.build();
  }

  /**
   * The seats that the subscriber has at most dates to come; none for a ticket of no known series.
   */
  private static List<String> usualSeatIds(String name, Old old, CallContext call) {
    return Optional.of(old.booking())
        .filter(booking -> !Subscriptions.seriesOf(booking).isEmpty())
        .map(booking -> HeldSubscription.read(name, call))
        .map(held -> held.seats().stream().map(AgreedSeat::getSeatId).toList())
        .orElse(List.of());
  }

  private Night night(Old old, List<String> usual, Event event, CallContext call) {
    var id = event.eventId();
    var night =
        Night.newBuilder()
            .setEvent(ResourceNames.event(id))
            .setStartTime(Timestamps.fromMillis(event.startTimeMs()))
            .setOnSale(event.saleState(reads.clock().millis()) == EventRows.SaleState.OPEN);
    if (!night.getOnSale() || !old.tickets().stream().allMatch(each -> sells(event, each))) {
      return night.build();
    }
    var hall = call.readStale(id, view -> view.seats(id));
    boolean isHere = event.venueId().equals(old.venueId());
    var offer = isHere ? namedSeats(old, usual, hall) : Map.<Ticket, Seat>of();
    night.setUsualSeats(offer.size() == old.tickets().size());
    if (isHere && offer.size() < old.tickets().size()) {
      offer =
          namedSeats(old, old.tickets().stream().map(each -> each.seat().seatId()).toList(), hall);
    }
    if (offer.size() < old.tickets().size()) {
      offer = bestSeats(old, hall);
    }
    if (offer.size() == old.tickets().size()) {
      for (var ticket : old.tickets()) {
        var seat = Objects.requireNonNull(offer.get(ticket));
        night
            .addTicketsBuilder()
            .setOldSeatId(ticket.line().getSeatId())
            .setKindDisplayName(ticket.line().getKindDisplayName())
            .getSeatBuilder()
            .setSeatId(seat.seatId())
            .setSection(seat.section())
            .setRow(seat.row())
            .setNumber(seat.number())
            .setRowLabel(seat.rowLabel())
            .setSeatLabel(seat.seatLabel());
      }
    }
    return night.build();
  }

  private static boolean sells(Event event, Ticket ticket) {
    return TicketPrice.of(event.priceList(), ticket.seat().category(), ticket.line().getKindId())
        .filter(price -> !price.kind().getStaffOnly())
        .isPresent();
  }

  /**
   * Offers each ticket one of the named seats that are free. A ticket keeps its own seat if that is
   * named, and otherwise takes a seat of its category and kind of access.
   */
  private static Map<Ticket, Seat> namedSeats(Old old, List<String> seatIds, EventSeatList hall) {
    var free = new ArrayList<Seat>();
    for (var seat : hall) {
      if (seatIds.contains(seat.seatId())
          && seat.state() == SeatGroupView.SeatState.FREE
          && seat.block().isEmpty()
          && !seat.isStanding()) {
        free.add(seat);
      }
    }
    var offer = new HashMap<Ticket, Seat>();
    var keepersFirst =
        Comparator.comparing((Ticket each) -> !seatIds.contains(each.seat().seatId()));
    for (var ticket : old.tickets().stream().sorted(keepersFirst).toList()) {
      var own = ticket.seat();
      free.stream()
          .filter(seat -> seat.category().equals(own.category()))
          .filter(
              seat ->
                  seatIds.contains(own.seatId())
                      ? seat.seatId().equals(own.seatId())
                      : seat.access() == own.access())
          .findFirst()
          .ifPresent(seat -> offer.put(ticket, seat));
      free.removeAll(offer.values());
    }
    return offer;
  }

  /**
   * Offers the best free seats of each ticket's category: side by side if possible, and with a
   * wheelchair space if the old seats have one.
   */
  private static Map<Ticket, Seat> bestSeats(Old old, EventSeatList hall) {
    var offer = new HashMap<Ticket, Seat>();
    var byCategory =
        old.tickets().stream().collect(Collectors.groupingBy(t -> t.seat().category()));
    byCategory.forEach(
        (category, tickets) -> {
          var wish =
              BestSeats.newBuilder()
                  .setCount(tickets.size())
                  .setAllowSplit(true)
                  .setCompact(true)
                  .setAccessible(
                      tickets.stream()
                          .anyMatch(t -> t.seat().access() == SeatAccess.SEAT_ACCESS_WHEELCHAIR));
          var free =
              hall.withFree(
                  seat ->
                      seat.state() == SeatGroupView.SeatState.FREE
                          && seat.block().isEmpty()
                          && seat.category().equals(category));
          var found =
              SeatOffers.find(
                  free, new SeatOffers.Wish(wish.build(), Long.MAX_VALUE, Set.of(), ""));
          // A kind such as a companion's stays with its sort of seat.
          var byAccess = Comparator.comparing(Seat::access);
          var seats =
              found.stream().limit(1).flatMap(best -> best.seats().stream()).sorted(byAccess);
          var takers =
              tickets.stream().sorted(Comparator.comparing(Ticket::seat, byAccess)).iterator();
          seats.forEachOrdered(seat -> offer.put(takers.next(), seat));
        });
    return offer;
  }

  Order change(ChangeNightRequest in, CallContext call) {
    var fields = call.fields();
    var requestId = fields.required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
    var night = in.getNight();
    var eventId = ResourceNames.parse(night.getEvent(), "events", "night.event", fields);
    var seats =
        night.getTicketsList().stream()
            .map(ticket -> ResourceNames.seat(eventId, ticket.getSeat().getSeatId()))
            .toList();
    var hold =
        CreateHold.newBuilder()
            .setEventId(eventId)
            .addAllSeatIds(ResourceNames.parseSeats(seats, eventId, "night.tickets", fields))
            .setHoldId(ResourceIds.holdId(call.userId(), call.requestKey()))
            .setTtlMillis(HOLD_TTL_MS);
    call.check();
    var owner = await(buyers.access().identify(call, "", in.getName()));
    var old = read(in.getName(), owner);
    var order =
        CreateOrderRequest.newBuilder()
            .setRequestId(requestId)
            .setExpectedMoney(MoneyCodec.toProto(0, old.booking().getCurrency()));
    if (night.hasStartTime()) {
      order.putExpectedStartTimes(night.getEvent(), night.getStartTime());
    }
    var items = order.getItemsBuilder().setExchange(in.getName());
    items.addHolds(ResourceNames.hold(eventId, hold.getHoldId()));
    for (var ticket : night.getTicketsList()) {
      items.addExchangeSeats(ResourceNames.seat(old.booking().getEventId(), ticket.getOldSeatId()));
      hold.addKindIds(
          old.booking().getLinesList().stream()
              .filter(line -> line.getSeatId().equals(ticket.getOldSeatId()))
              .map(TicketLine::getKindId)
              .findFirst()
              .orElse(""));
    }
    var orderId = ResourceIds.orderId(owner.userId(), requestId);
    hold.setUserId(owner.userId());
    try {
      if (await(OrderReads.saga(call).read(orderId)).isEmpty()) {
        begin(old, hold, orderId, owner, call);
      }
      return ordering.apply(order.build(), owner.withRequest(order.build()));
    } catch (ApiErrors.CallException error) {
      // A call that is to be repeated keeps its hold.
      if (error.reason().code() != Code.UNAVAILABLE) {
        SeriesHolds.giveBack(List.of(hold.build()), call);
      }
      throw error;
    }
  }

  /**
   * Holds the new seats within the limits of the calling account, and gives the order and its
   * booking the email address of the old booking.
   */
  private void begin(
      Old old, CreateHold.Builder hold, String orderId, CallContext owner, CallContext call) {
    var block = BookingMoney.ticketBlock(old.booking());
    if (block.isPresent()) {
      var name = ResourceNames.booking(old.booking().getEventId(), old.booking().getBookingId());
      throw ApiErrors.of(
          block.get(),
          "These tickets cannot be changed, because their payment is disputed or refunded.",
          Map.of("name", name));
    }
    if (old.run().isEmpty()) {
      throw ApiErrors.of(
          ErrorReason.PRICE_CHANGED,
          "These tickets cannot be changed to another date free of charge; read the booking"
              + " again.");
    }
    var eventId = hold.getEventId();
    buyers.hold(
        hold,
        hold.getSeatIdsCount(),
        call,
        marked ->
            ApiErrors.requireApplied(
                await(buyers.turns().hold("", marked, call.timeout())),
                call.seats().groupOf(eventId).leader()));
    var purchases =
        List.of(
            User.bookingKey(BookingName.ORDERS, orderId),
            User.bookingKey(eventId, ResourceIds.partId(orderId, eventId)));
    var user = owner.user().orElseThrow();
    user.passAddressOn(PurchaseAddress.keyOf(user, old.booking()), purchases)
        .ifPresent(command -> call.propose("", Bytes.EMPTY, command));
  }
}
