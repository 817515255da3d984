package dev.usher.grpc.order;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import dev.usher.api.booking.v1.SeatMap;
import dev.usher.api.order.v1.GetSeriesSeatsRequest;
import dev.usher.api.order.v1.HoldSeriesRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.SeriesSeats;
import dev.usher.auth.Role;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.Basket;
import dev.usher.booking.order.OrderSaga;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.grpc.booking.BuyerRules;
import dev.usher.grpc.booking.SeatRequests;
import dev.usher.grpc.catalog.VisibleSeries;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOffers;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.StandingRequest;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows and holds the seats of a subscription. */
record SeriesHolds(BuyerRules buyers, OrderReads reads) {
  /** The most bookings of one subscriber that are read at one event. */
  private static final int MAX_BOOKINGS = 100;

  /** The series, and the seats that it keeps for the caller. */
  record Offer(SeriesRecord series, List<String> kept) {
    boolean has(SeatGroupView.Seat seat) {
      boolean isOpen =
          seat.block().isEmpty()
              ? seat.state() == SeatGroupView.SeatState.FREE
              : seat.block().equals(series.getBlock())
                  || (seat.block().equals(Subscriptions.renewalBlock(series.getSeriesId()))
                      && kept.contains(seat.seatId()));
      return isOpen && sells(seat);
    }

    boolean sells(SeatGroupView.Seat seat) {
      return series.getPricesList().stream()
          .anyMatch(price -> price.getCategory().equals(seat.category()));
    }
  }

  private Offer offer(String name, CallContext call) {
    var series = VisibleSeries.find(name, "name", call);
    return new Offer(series, keptSeats(series, call));
  }

  private List<String> keptSeats(SeriesRecord series, CallContext call) {
    var oldId = series.getRenewedSeriesId();
    long endMs = Subscriptions.renewalBlockEndMs(series);
    // The log's time releases the block, and may be ahead of this node's clock.
    if (call.user().isEmpty()
        || reads.clock().millis() >= endMs
        || call.readStale(BookingName.ORDERS, SeatGroupView::timeMs) >= endMs) {
      return List.of();
    }
    var old =
        call.read(
            BookingName.ORDERS,
            view -> view.orders().series(oldId).orElse(SeriesRecord.getDefaultInstance()));
    var userIds =
        old.getEventIdsList().stream()
            .flatMap(id -> ownBookings(id, call))
            .filter(booking -> booking.getSeriesId().equals(oldId))
            .map(BookingRecord::getUserId)
            .distinct()
            .toList();
    return await(HeldSubscription.reader(call).holders(oldId, userIds)).stream()
        .flatMap(holder -> holder.seatIds().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns the caller's bookings at an event, including those that the counter or an import has
   * made for the caller's confirmed address.
   */
  private Stream<BookingRecord> ownBookings(String eventId, CallContext call) {
    var query = UserBookingsQuery.oldest(call.userId(), MAX_BOOKINGS).atEvent(eventId);
    var own = call.seats().groupOf(eventId).read(view -> view.bookingsOf(query), call.timeout());
    var ofGuests = buyers.access().ofGuests(query, call);
    return Stream.concat(
        await(own).stream(), ofGuests.stream().map(BookingAccess.UserBooking::booking));
  }

  private static List<String> chosen(List<String> names, SeriesRecord series, CallContext call) {
    var ids =
        names.stream()
            .map(name -> ResourceNames.parse(name, "events", "events", call.fields()))
            .distinct()
            .toList();
    if (ids.size() < names.size() || !series.getEventIdsList().containsAll(ids)) {
      call.fields().add("events", "must be different events of the series");
    }
    call.check();
    return ids.isEmpty() ? series.getEventIdsList() : ids;
  }

  SeriesSeats seats(GetSeriesSeatsRequest in, CallContext call) {
    int most = SeatLimits.MAX_SEATS_PER_BOOKING;
    if (in.getBestCount() < 0 || in.getBestCount() > most) {
      call.fields().add("best_count", "must be 0 to " + most, ViolationCode.OUT_OF_RANGE, 0, most);
    }
    var offer = offer(in.getName(), call);
    var eventIds = chosen(in.getEventsList(), offer.series(), call);
    var halls = eventIds.stream().map(id -> Hall.read(id, call)).toList();
    var open = Hall.inAll(halls, offer::has);
    var answer =
        SeriesSeats.newBuilder()
            .setMap(halls.getFirst().mapOf(open))
            .addAllKeptSeatIds(offer.kept().stream().filter(open::contains).toList());
    if (call.user().isPresent()) {
      reservationIn(offer.series(), halls, call).ifPresent(answer::setReservation);
    }
    if (in.getBestCount() > 0) {
      answer.addAllBestSeatIds(best(in, halls.getFirst(), open));
    }
    return answer.build();
  }

  /**
   * Returns the name of the caller's open reservation in this series. A subscription is reserved as
   * a whole, so it is enough to read the first date that is not cancelled.
   */
  private Optional<String> reservationIn(SeriesRecord series, List<Hall> halls, CallContext call) {
    return halls.stream()
        .map(Hall::event)
        .filter(event -> !event.row().hasCancellation())
        .limit(1)
        .flatMap(event -> ownBookings(event.eventId(), call))
        .filter(
            booking ->
                Reservations.isOpen(booking) && booking.getSeriesId().equals(series.getSeriesId()))
        .map(booking -> Exchanges.name(Exchanges.refOf(booking)))
        .findFirst();
  }

  private static List<String> best(GetSeriesSeatsRequest in, Hall hall, Set<String> open) {
    var category = in.getBestCategory();
    var fitting =
        hall.seats()
            .withFree(
                seat ->
                    open.contains(seat.seatId())
                        && (category.isEmpty() || category.equals(seat.category())));
    var wish = BestSeats.newBuilder().setCount(in.getBestCount()).build();
    return SeatOffers.find(fitting, new SeatOffers.Wish(wish, Long.MAX_VALUE, Set.of(), ""))
        .stream()
        .limit(1)
        .flatMap(found -> found.seats().stream())
        .map(SeatGroupView.Seat::seatId)
        .toList();
  }

  /** The seats of one date. */
  record Hall(SeatGroupView.Event event, String planId, EventSeatList seats) {
    static Hall read(String eventId, CallContext call) {
      var found =
          call.read(
              eventId,
              view ->
                  view.event(eventId)
                      .filter(event -> event.published() || call.canSeeDrafts())
                      .flatMap(
                          event ->
                              view.seatMap(eventId)
                                  .map(map -> new Hall(event, map.planId(), view.seats(eventId)))));
      return found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId)));
    }

    /**
     * Returns a seat map in which only these seats are free, and all others are shown as booked.
     */
    SeatMap mapOf(Set<String> openIds) {
      var taken = new BitSet();
      seats.stream()
          .filter(seat -> !openIds.contains(seat.seatId()))
          .forEach(seat -> taken.set(seat.position()));
      return SeatMap.newBuilder()
          .setSeatingPlan(ResourceNames.seatingPlan(planId))
          .setBooked(ByteString.copyFrom(taken.toByteArray()))
          .build();
    }

    /** The ids of the seats that fit at every date. */
    static Set<String> inAll(List<Hall> halls, Predicate<SeatGroupView.Seat> fits) {
      var counts =
          halls.stream()
              .flatMap(hall -> hall.seats().stream())
              .filter(fits)
              .collect(Collectors.groupingBy(SeatGroupView.Seat::seatId, Collectors.counting()));
      counts.values().removeIf(count -> count < halls.size());
      return counts.keySet();
    }
  }

  Order hold(HoldSeriesRequest in, CallContext call) {
    call.checkWithRequestId();
    var role = in.getAtCounter() ? Role.BOX_OFFICE : Role.CUSTOMER;
    if (!call.has(role)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "With at_counter this call requires the role BOX_OFFICE, and without it the role"
              + " CUSTOMER.",
          Map.of("roles", role.name()));
    }
    var offer = offer(in.getName(), call);
    var holds = parse(in, offer, call);
    if (!in.getAtCounter()) {
      requireOnSale(offer, holds);
    }
    int heldSeats = 0;
    try {
      for (var hold : holds) {
        propose(hold, in.getAtCounter(), call);
        heldSeats += seatCount(hold);
      }
      return quote(holds, in.getAtCounter(), call);
    } catch (ApiErrors.CallException error) {
      // A call that is to be repeated keeps its holds.
      if (error.reason().code() != Code.UNAVAILABLE) {
        giveBack(holds, heldSeats, call);
      }
      throw error;
    }
  }

  /**
   * Returns one hold for each date, in the order of the series. Two buyers who want the same seats
   * then meet at the first date, and one of them gets all dates.
   */
  private static List<CreateHold> parse(HoldSeriesRequest in, Offer offer, CallContext call) {
    var series = offer.series();
    var eventIds = chosen(in.getEventsList(), series, call);
    if (eventIds.size() != Subscriptions.dateCount(series)) {
      call.fields()
          .add("events", "must be " + Subscriptions.dateCount(series) + " of the series' events");
    }
    if (in.getChoicesCount() != 1 && in.getChoicesCount() != eventIds.size()) {
      call.fields().add("choices", "must have one choice for all events, or one for each event");
    }
    if (in.getChoicesList().stream()
        .anyMatch(
            choice ->
                !choice.getPromoCode().isEmpty()
                    || (series.getSameSeat() && choice.getSeatsCount() == 0))) {
      call.fields()
          .add(
              "choices",
              "must have no promo code, and must name their seats if the series has same_seat");
    }
    var holds = new ArrayList<CreateHold>();
    for (var eventId : eventIds) {
      call.check();
      int own = in.getChoicesCount() == 1 ? 0 : holds.size();
      var hold = CreateHold.newBuilder().setEventId(eventIds.get(own));
      SeatRequests.parse(in.getChoices(own), "choices[" + own + "].seats", hold, call.fields());
      hold.getSeriesBuilder()
          .setSeriesId(series.getSeriesId())
          .setBlock(series.getBlock())
          .addAllKeptSeatIds(offer.kept());
      holds.add(
          hold.setEventId(eventId)
              .setUserId(call.userId())
              .setHoldId(ResourceIds.holdId(call.userId(), call.requestKey() + "/" + eventId))
              .build());
    }
    call.check();
    holds.sort(
        Comparator.comparingInt(hold -> series.getEventIdsList().indexOf(hold.getEventId())));
    return holds;
  }

  /** Fails outside the series' sale, unless all wanted seats are kept for the caller's renewal. */
  private void requireOnSale(Offer offer, List<CreateHold> holds) {
    if (holds.stream()
        .allMatch(
            hold ->
                !hold.hasBest()
                    && hold.getStandingCount() == 0
                    && offer.kept().containsAll(hold.getSeatIdsList()))) {
      return;
    }
    var series = offer.series();
    var name = Subscriptions.name(series.getSeriesId());
    long nowMs = reads.clock().millis();
    if (!series.getPublished() || nowMs < series.getSaleStartTimeMillis()) {
      throw ApiErrors.of(
          ErrorReason.SALE_NOT_STARTED,
          "The sale of " + name + " has not started.",
          Map.of("name", name));
    }
    if (series.getSaleEndTimeMillis() != 0 && nowMs >= series.getSaleEndTimeMillis()) {
      throw ApiErrors.of(
          ErrorReason.SALE_ENDED, "The sale of " + name + " has ended.", Map.of("name", name));
    }
  }

  /**
   * Proposes one hold. It needs no request key: a live hold is found by its id, and one that was
   * given back is made anew.
   */
  private void propose(CreateHold hold, boolean atCounter, CallContext call) {
    var spelled = SeatRequests.spell(hold.toBuilder(), call);
    if (atCounter) {
      var command = SeatCommand.newBuilder().setHoldAtCounter(spelled).build();
      requireHeld(hold, await(call.seats().propose("", command, call.timeout())), call);
    } else {
      buyers.hold(
          spelled.toBuilder(),
          seatCount(hold),
          call,
          marked ->
              requireHeld(hold, await(buyers.turns().hold("", marked, call.timeout())), call));
    }
  }

  private static SeatOutcome.Applied requireHeld(
      CreateHold hold, SeatOutcome outcome, CallContext call) {
    if (outcome instanceof SeatOutcome.Refused refused) {
      throw ApiErrors.refusal(OrderSaga.naming(partOf(hold), refused.refusal()));
    }
    return ApiErrors.requireApplied(outcome, call.seats().groupOf(hold.getEventId()).leader());
  }

  private static int seatCount(CreateHold hold) {
    return hold.getSeatIdsCount()
        + hold.getBest().getCount()
        + hold.getStandingList().stream().mapToInt(StandingRequest::getCount).sum();
  }

  private static OrderPart partOf(CreateHold hold) {
    return OrderPart.newBuilder()
        .setBooking(Exchanges.ref(hold.getEventId(), hold.getHoldId()))
        .setHoldId(hold.getHoldId())
        .build();
  }

  private Order quote(List<CreateHold> holds, boolean atCounter, CallContext call) {
    var wanted =
        OrderTerms.newBuilder()
            .addAllParts(holds.stream().map(SeriesHolds::partOf).toList())
            .setStaffUserId(atCounter ? call.userId() : "");
    return reads.quote(Basket.ofHolds("quote", call.userId(), wanted.build(), Duration.ZERO), call);
  }

  /**
   * Releases the holds of a call that has failed. A hold that cannot be released now expires by
   * itself.
   */
  private void giveBack(List<CreateHold> holds, int heldSeats, CallContext call) {
    if (heldSeats > 0) {
      buyers.seatsRefused(heldSeats, call);
    }
    giveBack(holds, call);
  }

  static void giveBack(List<CreateHold> holds, CallContext call) {
    for (var hold : holds) {
      var command = SeatCommand.newBuilder();
      command
          .getDeleteHoldBuilder()
          .setEventId(hold.getEventId())
          .setHoldId(hold.getHoldId())
          .setUserId(hold.getUserId());
      await(call.seats().propose("", command.build(), call.timeout()));
    }
  }
}
