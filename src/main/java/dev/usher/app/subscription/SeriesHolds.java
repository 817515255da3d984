package dev.usher.app.subscription;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import dev.usher.api.booking.v1.LostTerm;
import dev.usher.api.booking.v1.SeatMap;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.order.v1.GetSeriesSeatsRequest;
import dev.usher.api.order.v1.HoldSeriesRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.SeriesSeats;
import dev.usher.app.account.BookingAccess;
import dev.usher.app.agreement.AgreedSeats;
import dev.usher.app.booking.BuyerRules;
import dev.usher.app.booking.SeatRequests;
import dev.usher.app.catalog.VisibleSeries;
import dev.usher.app.order.OrderReads;
import dev.usher.app.party.Destination;
import dev.usher.app.party.Party;
import dev.usher.auth.Role;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.Basket;
import dev.usher.booking.order.OrderSaga;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOffers;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers GetSeriesSeats and HoldSeries: shows which seats a series can sell, and holds the chosen
 * seats at all its dates or at none.
 *
 * <p>Each date is an event with a hold of its own. The events may be in different seat groups, so
 * the holds are made one after the other, and released again if one is refused. A client may send
 * its request again while the first call still runs. Such calls are called copies of the request
 * here, and {@link #holdAll} explains how they agree.
 */
record SeriesHolds(BuyerRules buyers, OrderReads reads) {
  /** The most bookings of one subscriber that are read at one event. */
  private static final int MAX_BOOKINGS = 100;

  /**
   * Errors that mean that an earlier call with the same request ID has made the holds. The buyer
   * may be paying for those holds, so this call must not release them.
   */
  private static final Set<ErrorReason> AFTER_ANOTHER_COPY =
      Set.of(ErrorReason.REQUEST_ID_REUSED, ErrorReason.HOLD_PAYING);

  /**
   * Errors of a quote that mean that the existing holds cannot be bought as a subscription. The
   * call then starts over, and either makes the holds again or releases them.
   */
  private static final Set<ErrorReason> USELESS_HOLDS =
      Set.of(
          ErrorReason.HOLD_EXPIRED, ErrorReason.KIND_NOT_SOLD, ErrorReason.SUBSCRIPTION_INCOMPLETE);

  /**
   * How often one call tries to hold all dates. An attempt fails with HOLD_EXPIRED if another copy
   * of the request releases the holds meanwhile.
   */
  private static final int MAX_ATTEMPTS = 4;

  /**
   * What a series can sell to the caller.
   *
   * @param kept the ids of the caller's own seats, which the series keeps in its renewal block
   */
  record Offer(SeriesRecord series, List<String> kept) {
    /**
     * Whether the caller can get the seat. The series must have a price for it, and the seat must
     * be free, in the series' block, or kept for the caller's renewal.
     */
    boolean has(SeatGroupView.Seat seat) {
      boolean isOpen =
          seat.block().isEmpty()
              ? seat.state() == SeatGroupView.SeatState.FREE
              : seat.block().equals(series.getBlock())
                  || (seat.block().equals(Subscriptions.renewalBlock(series.getSeriesId()))
                      && kept.contains(seat.seatId()));
      return isOpen && sells(seat);
    }

    /** Whether the series has a price for the seat's category. */
    boolean sells(SeatGroupView.Seat seat) {
      return series.getPricesList().stream()
          .anyMatch(price -> price.getCategory().equals(seat.category()));
    }
  }

  /**
   * A subscription of the earlier series that the caller can renew.
   *
   * @param name the name of one of its bookings, by which the API identifies a subscription
   */
  private record Renewable(String name, List<String> seatIds) {}

  private static Offer offer(SeriesRecord series, List<Renewable> own) {
    var kept = own.stream().flatMap(each -> each.seatIds().stream());
    return new Offer(series, kept.distinct().sorted().toList());
  }

  /**
   * Returns the caller's subscriptions in the series that this one renews. The list is empty for a
   * visitor, and after the renewal block has ended.
   */
  private List<Renewable> renewable(SeriesRecord series, CallContext call) {
    var oldId = series.getRenewedSeriesId();
    long endMs = Subscriptions.renewalBlockEndMs(series);
    // Log time decides when the block ends, and may be ahead of this node's clock.
    if (call.user().isEmpty()
        || reads.clock().millis() >= endMs
        || call.readStale(BookingName.ORDERS, SeatGroupView::timeMs) >= endMs) {
      return List.of();
    }
    var old =
        call.read(
            BookingName.ORDERS,
            view ->
                view.orders()
                    .subscriptions()
                    .toRenew(oldId)
                    .orElse(SeriesRecord.getDefaultInstance()));
    var userIds =
        old.getEventIdsList().stream()
            .flatMap(id -> ownBookings(id, call))
            .filter(booking -> booking.getSeriesId().equals(oldId))
            .map(BookingRecord::getUserId)
            .distinct()
            .toList();
    return await(HeldSubscription.reader(call).holders(oldId, userIds)).stream()
        .filter(holder -> !holder.seatIdsToRenew().isEmpty())
        .map(holder ->
            new Renewable(BookingRefs.nameOf(holder.firstBooking()), holder.seatIdsToRenew()))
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

  /** Returns the ids of the named events, or all events of the series if none is named. */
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
    if (in.getSeatIdsCount() > most) {
      call.fields().add("seat_ids", "must be at most " + most, ViolationCode.TOO_MANY, most);
    }
    var series = VisibleSeries.find(in.getName(), "name", call);
    var own = renewable(series, call);
    var offer = offer(series, own);
    var eventIds = chosen(in.getEventsList(), series, call);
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
    if (in.getSeatIdsCount() > 0 && (in.hasFollows() || !own.isEmpty())) {
      var party =
          in.hasFollows() ? buyers.parties().read(in.getFollows(), call) : partyOf(own, call);
      var hold =
          CreateHold.newBuilder()
              .setEventId(eventIds.getFirst())
              .addAllSeatIds(
                  in.getSeatIdsList().stream().distinct().filter(halls.getFirst()::has).toList());
      if (hold.getSeatIdsCount() > 0) {
        var inSeries = within(offer, halls, call.has(Role.BOX_OFFICE));
        answer.addAllNotKept(buyers.parties().follow(party, hold, inSeries, call));
      }
      for (int i = 0; i < hold.getSeatIdsCount(); i++) {
        var kindId = hold.getKindIdsCount() == 0 ? "" : hold.getKindIds(i);
        answer.putKindIds(hold.getSeatIds(i), kindId.isEmpty() ? TicketPrice.FULL : kindId);
      }
    }
    return answer.build();
  }

  /** Joins the parties of all subscriptions that the caller can renew into one. */
  private static Party partyOf(List<Renewable> own, CallContext call) {
    var all = own.stream().map(each -> SeriesRpcHandler.agreedParty(each.name(), call)).toList();
    return all.getFirst().with(all.stream().flatMap(each -> each.members().stream()).toList());
  }

  /**
   * Returns a function that narrows a party's choices at an event. It leaves only the seats and
   * kinds of ticket that the series sells at all the given dates, and allows no promo code.
   */
  private static UnaryOperator<Destination> within(Offer offer, List<Hall> halls, boolean byStaff) {
    var open = Hall.inAll(halls, offer::has);
    BiPredicate<String, String> isSold =
        (category, kindId) ->
            Subscriptions.priceOf(offer.series(), category, kindId).isPresent()
                && halls.stream()
                    .allMatch(hall -> Destination.sells(hall.event(), category, kindId, byStaff));
    return to ->
        to.withOpen(seat -> open.contains(seat.seatId()))
            .withOnly(isSold)
            .withCode(Destination.Code.NONE);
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
        .filter(booking ->
            Reservations.isOpen(booking) && booking.getSeriesId().equals(series.getSeriesId()))
        .map(booking -> BookingRefs.nameOf(booking))
        .findFirst();
  }

  private static List<String> best(GetSeriesSeatsRequest in, Hall hall, Set<String> open) {
    var category = in.getBestCategory();
    var fitting =
        hall.seats()
            .withFree(seat ->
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

  /** One date of a series: its event, and the state of all its seats. */
  record Hall(SeatGroupView.Event event, String planId, EventSeatList seats) {
    static Hall read(String eventId, CallContext call) {
      var found =
          call.read(
              eventId,
              view ->
                  view.event(eventId)
                      .filter(event -> event.published() || call.canSeeDrafts())
                      .flatMap(event ->
                          view.seatMap(eventId)
                              .map(map -> new Hall(event, map.planId(), view.seats(eventId)))));
      return found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId)));
    }

    boolean has(String seatId) {
      return seats.stream().anyMatch(seat -> seat.seatId().equals(seatId));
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

    /** Returns the ids of the seats that match the predicate at every date. */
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
    var series = VisibleSeries.find(in.getName(), "name", call);
    var offer = offer(series, renewable(series, call));
    var wanted = parse(in, offer, call);
    var notKept = in.hasFollows() ? follow(in, wanted, offer, call) : List.<LostTerm>of();
    var holds = wanted.stream().map(hold -> SeatRequests.spell(hold, call)).toList();
    if (in.getDatesLeft()) {
      var eventIds = holds.stream().map(CreateHold::getEventId).toList();
      AgreedSeats.read(series, eventIds, Set.copyOf(holds.getFirst().getSeatIdsList()), "", call)
          .requireNone();
    }
    return holdOrRepeat(offer, holds, in.getAtCounter(), call).toBuilder()
        .addAllNotKept(notKept)
        .build();
  }

  /**
   * Returns the quote for the holds, and makes them first unless an earlier copy of the request has
   * made them all.
   *
   * <p>A copy whose quote is refused releases its holds, and the log does not store why. This call
   * then sees only HOLD_EXPIRED. It tries again, so that it gets the real refusal itself.
   */
  private Order holdOrRepeat(
      Offer offer, List<CreateHold> holds, boolean atCounter, CallContext call) {
    if (holds.stream().allMatch(hold -> isHeld(hold, call))) {
      try {
        return quote(holds, atCounter, call);
      } catch (ApiErrors.CallException error) {
        if (!USELESS_HOLDS.contains(error.reason())) {
          throw error;
        }
      }
    }
    for (int attempt = 1; ; attempt++) {
      try {
        return holdAll(offer, holds, atCounter, call);
      } catch (ApiErrors.CallException error) {
        if (error.reason() != ErrorReason.HOLD_EXPIRED || attempt == MAX_ATTEMPTS) {
          throw error;
        }
      }
    }
  }

  /** Whether an earlier copy of the request has made this hold. */
  private static boolean isHeld(CreateHold hold, CallContext call) {
    return call.read(hold.getEventId(), view -> view.hold(hold.getEventId(), hold.getHoldId()))
        .filter(held -> held.getSeatIdsCount() == SeatRequests.count(hold))
        .filter(held -> held.getSeatIdsList().containsAll(hold.getSeatIdsList()))
        .filter(held -> held.getAtCounter() || held.getBest().equals(hold.getBest()))
        .isPresent();
  }

  /**
   * Fills in the holds for the party that the request's {@code follows} names, such as its kinds of
   * ticket. Returns what the party had and cannot keep in this series.
   */
  private List<LostTerm> follow(
      HoldSeriesRequest in, List<CreateHold.Builder> holds, Offer offer, CallContext call) {
    var party = buyers.parties().read(in.getFollows(), call);
    var halls = holds.stream().map(hold -> Hall.read(hold.getEventId(), call)).toList();
    var notKept = new LinkedHashSet<LostTerm>();
    boolean sameSeat = offer.series().getSameSeat();
    var atAll = within(offer, halls, in.getAtCounter());
    for (int i = 0; i < holds.size(); i++) {
      var hold = holds.get(i);
      if (sameSeat && i > 0 && hold.getSeatIdsCount() == 0) {
        hold.addAllSeatIds(holds.getFirst().getSeatIdsList());
      }
      var inSeries = sameSeat ? atAll : within(offer, List.of(halls.get(i)), in.getAtCounter());
      notKept.addAll(buyers.parties().follow(party, hold, inSeries, call));
    }
    return List.copyOf(notKept);
  }

  /**
   * Checks the request, and returns one hold for each date, in the order of the series. Two buyers
   * who want the same seats thus compete at their first common date, and the winner gets all dates.
   * In different orders each could get some dates, and both would fail.
   */
  private static List<CreateHold.Builder> parse(
      HoldSeriesRequest in, Offer offer, CallContext call) {
    var series = offer.series();
    var skipped = in.getDatesLeft() ? gone(in, series, call) : List.<String>of();
    var eventIds = new ArrayList<>(chosen(in.getEventsList(), series, call));
    if (in.getEventsCount() > 0) {
      eventIds.stream().filter(skipped::contains).forEach(id -> requireNotCancelled(id, call));
    }
    // A date may have begun since the caller has named it.
    boolean namesSkipped = eventIds.removeAll(skipped) && in.getEventsCount() > 0;
    int count = Subscriptions.dateCount(series) - skipped.size();
    if (count == 0) {
      call.fields().add("dates_left", "needs a series with a date that has not begun");
    } else if (eventIds.size() != count || namesSkipped) {
      call.fields()
          .add(
              "events",
              "must be "
                  + count
                  + " of the series' events"
                  + (skipped.isEmpty() ? "" : ", those that have not begun"));
    }
    call.check();
    var choices =
        in.hasFollows() && in.getChoicesCount() == 0
            ? List.of(SeatChoice.getDefaultInstance())
            : in.getChoicesList();
    if (choices.size() != 1 && choices.size() != eventIds.size()) {
      call.fields().add("choices", "must have one choice for all events, or one for each event");
    }
    if (in.getChoicesList().stream()
        .anyMatch(choice ->
            !choice.getPromoCode().isEmpty()
                || (series.getSameSeat() && choice.getSeatsCount() == 0))) {
      call.fields()
          .add(
              "choices",
              "must have no promo code, and must name their seats if the series has same_seat");
    }
    var holds = new ArrayList<CreateHold.Builder>();
    for (var eventId : eventIds) {
      call.check();
      int own = choices.size() == 1 ? 0 : holds.size();
      var hold = CreateHold.newBuilder().setEventId(eventIds.get(own));
      var field = "choices[" + own + "].seats";
      if (in.hasFollows()) {
        SeatRequests.parseFollowing(choices.get(own), field, hold, call.fields());
      } else {
        SeatRequests.parse(choices.get(own), field, hold, call.fields());
      }
      hold.getSeriesBuilder()
          .setSeriesId(series.getSeriesId())
          .setBlock(series.getBlock())
          .addAllKeptSeatIds(offer.kept())
          .addAllSkippedEventIds(skipped);
      holds.add(
          hold.setEventId(eventId)
              .setUserId(call.userId())
              .setHoldId(ResourceIds.holdId(call.userId(), call.requestKey() + "/" + eventId)));
    }
    call.check();
    holds.sort(
        Comparator.comparingInt(hold -> series.getEventIdsList().indexOf(hold.getEventId())));
    return holds;
  }

  /**
   * Returns the ids of the series' events that have begun or are cancelled. A subscription that is
   * sold with {@code dates_left} skips them.
   */
  private static List<String> gone(HoldSeriesRequest in, SeriesRecord series, CallContext call) {
    if (!in.getAtCounter() || series.getChoiceCount() > 0) {
      call.fields().add("dates_left", "needs at_counter, and a series without choice_count");
    }
    return call.readAll(
        view ->
            series.getEventIdsList().stream()
                .filter(id ->
                    view.event(id)
                        .filter(event -> !HeldSubscription.isToCome(event, view))
                        .isPresent())
                .toList(),
        Comparator.naturalOrder());
  }

  private static void requireNotCancelled(String eventId, CallContext call) {
    if (call.read(
            eventId, view -> view.event(eventId).filter(event -> event.row().hasCancellation()))
        .isPresent()) {
      var name = ResourceNames.event(eventId);
      throw ApiErrors.of(
          ErrorReason.EVENT_CANCELLED, name + " is cancelled; leave it out.", Map.of("name", name));
    }
  }

  /** Fails outside the series' sale, unless all wanted seats are kept for the caller's renewal. */
  private void requireOnSale(Offer offer, List<CreateHold> holds) {
    if (holds.stream()
        .allMatch(hold ->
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
   * Makes one attempt to hold all dates, and returns their quote. If a date or the quote is
   * refused, it releases the holds.
   *
   * <p>Copies of a request may run at the same time, and use the same hold ids. A slow copy must
   * not release the holds that a later attempt has made. So each attempt has a number, which is the
   * revision of the first date's hold. That hold is proposed without an idempotency key: the log
   * returns it if it exists, and makes it with a new revision if it was released.
   *
   * <p>The keys of all other holds, and of all releases, contain the attempt's number. So all
   * copies in one attempt get the same outcome at each date, and each hold is released only once.
   */
  private Order holdAll(Offer offer, List<CreateHold> holds, boolean atCounter, CallContext call) {
    if (!atCounter) {
      requireOnSale(offer, holds);
    }
    var marked = new ArrayList<CreateHold>();
    var attempt = OptionalLong.empty();
    try {
      // A guest's limit is counted by each node, so it may refuse one copy and admit another. It is
      // checked for all dates before the first hold, when a refusal has nothing to release.
      for (var hold : holds) {
        int count = SeatRequests.count(hold);
        marked.add(atCounter ? hold : buyers.hold(hold.toBuilder(), count, call, each -> each));
      }
      long revision = propose("", marked.getFirst(), atCounter, call).getRevision();
      attempt = OptionalLong.of(revision);
      for (var hold : marked.subList(1, marked.size())) {
        propose(keyOf("HoldSeries", hold, revision), hold, atCounter, call);
      }
      return quote(holds, atCounter, call);
    } catch (ApiErrors.CallException error) {
      if (!atCounter && error.reason().code() != Code.UNAVAILABLE) {
        marked.forEach(hold -> buyers.seatsRefused(SeatRequests.count(hold), call));
      }
      // After UNAVAILABLE the holds stay, because the client repeats the call.
      if (attempt.isPresent()
          && error.reason().code() != Code.UNAVAILABLE
          && !AFTER_ANOTHER_COPY.contains(error.reason())) {
        // The first date is released last, because a new attempt can begin as soon as it is free.
        for (var hold : holds.reversed()) {
          giveBack(keyOf("ReleaseSeries", hold, attempt.getAsLong()), hold, call);
        }
      }
      throw error;
    }
  }

  private static String keyOf(String step, CreateHold hold, long attempt) {
    return RequestIds.idempotencyKey(hold.getUserId(), step, hold.getHoldId() + "/" + attempt);
  }

  private HoldRecord propose(String key, CreateHold hold, boolean atCounter, CallContext call) {
    var command = SeatCommand.newBuilder().setHoldAtCounter(hold).build();
    var outcome =
        atCounter
            ? call.seats().propose(key, command, call.timeout())
            : buyers.turns().hold(key, hold, call.timeout());
    return requireHeld(hold, await(outcome), call).done().getHold();
  }

  private static SeatOutcome.Applied requireHeld(
      CreateHold hold, SeatOutcome outcome, CallContext call) {
    if (outcome instanceof SeatOutcome.Refused refused) {
      throw ApiErrors.refusal(OrderSaga.naming(partOf(hold), refused.refusal()));
    }
    return ApiErrors.requireApplied(outcome, call.seats().groupOf(hold.getEventId()).leader());
  }

  private static OrderPart partOf(CreateHold hold) {
    return OrderPart.newBuilder()
        .setBooking(BookingRefs.of(hold.getEventId(), hold.getHoldId()))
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
  static void giveBack(List<CreateHold> holds, CallContext call) {
    holds.forEach(hold -> giveBack("", hold, call));
  }

  private static void giveBack(String key, CreateHold hold, CallContext call) {
    var command = SeatCommand.newBuilder();
    command
        .getDeleteHoldBuilder()
        .setEventId(hold.getEventId())
        .setHoldId(hold.getHoldId())
        .setUserId(hold.getUserId());
    await(call.seats().propose(key, command.build(), call.timeout()));
  }
}
