package dev.usher.app.subscription;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitAll;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.rpc.Code;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.RenewSeriesResponse;
import dev.usher.app.Paginator;
import dev.usher.app.catalog.VisibleSeries;
import dev.usher.app.ledger.ScanPool;
import dev.usher.app.order.Bills;
import dev.usher.app.order.CounterOrderRpcHandler;
import dev.usher.app.order.OrderReads;
import dev.usher.app.party.Successor;
import dev.usher.auth.Role;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.Basket;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.booking.TakenAgain;
import dev.usher.seats.proto.BlockSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.Keeping;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.proto.SeriesMark;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SetSeries;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.subscription.SeriesHolder;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One call of RenewSeries: blocks the seats of an earlier series' subscribers, and reserves them
 * for some of these. Each subscriber gets all dates or none, and one who has got them is passed
 * over until they lapse, so any call can be repeated.
 */
record SeriesRenewal(SeriesRecord series, long endMs, CallContext call) {
  /**
   * How long the block outlasts the reservations, since a bank reports a transfer some days late.
   */
  private static final Duration GRACE = Duration.ofDays(7);

  /**
   * The longest invitation text. With this length and the limit on lines, a letter about 32 dates
   * fits one page.
   */
  private static final int MAX_TEXT_LENGTH = 600;

  private static final int MAX_TEXT_LINES = 8;

  private static final int SUBSCRIBERS_PER_CALL = 50;

  /**
   * How many subscribers are served at once. The number is small, so that the logs have room for
   * other sales.
   */
  private static final int AT_ONCE = 10;

  private static final int MAX_ATTEMPTS = 5;

  private record Candidate(SeriesHolder former, Renewals.Progress progress) {}

  /**
   * @param problem empty unless its reservations were refused
   */
  private record Outcome(boolean isReserved, String problem) {}

  /**
   * Runs the call, and begins again if the series has changed meanwhile, for example by a second
   * renewal. The blocks and the series then end with the same deadline.
   */
  static RenewSeriesResponse run(RenewSeriesRequest in, ScanPool scans, CallContext call) {
    for (int attempt = 1; ; attempt++) {
      try {
        return runOnce(in, scans, call);
      } catch (ApiErrors.CallException error) {
        if (error.reason() != ErrorReason.ETAG_MISMATCH || attempt == MAX_ATTEMPTS) {
          throw error;
        }
      }
    }
  }

  private static RenewSeriesResponse runOnce(
      RenewSeriesRequest in, ScanPool scans, CallContext call) {
    long endMs = SeriesMapper.millis(in.getRenewEndTime(), "renew_end_time", call.fields());
    var pages =
        new Paginator(
            "RenewSeries " + in.getName() + " " + in.getRenewedSeries(),
            SUBSCRIBERS_PER_CALL,
            SUBSCRIBERS_PER_CALL);
    var window = pages.window(0, in.getPageToken(), call.fields());
    var text = call.fields().lines("invitation_text", in.getInvitationText(), MAX_TEXT_LENGTH);
    if (text.lines().count() > MAX_TEXT_LINES) {
      call.fields().add("invitation_text", "must have at most " + MAX_TEXT_LINES + " lines");
    }
    boolean isForOne = !in.getSubscriber().isEmpty();
    if (isForOne && (!in.getReserve() || in.hasInvitationText())) {
      call.fields().add("subscriber", "is allowed only with reserve, and without invitation_text");
    }
    call.checkWithRequestId();
    var series = VisibleSeries.find(in.getName(), "name", call);
    var old = VisibleSeries.findToRenew(in.getRenewedSeries(), "renewed_series", call);
    var renewal = new SeriesRenewal(series, endMs, call);
    long graceMs = renewal.check(old, in.getReserve());

    var subscribers = scans.run(() -> Subscribers.of(old, call));
    var answer = RenewSeriesResponse.newBuilder();
    var served = new TreeMap<>(subscribers.tailMap(window.after(), false));
    if (isForOne) {
      served.keySet().removeIf(id -> !ResourceNames.user(id).equals(in.getSubscriber()));
      if (served.isEmpty()) {
        throw ApiErrors.notFound(in.getSubscriber());
      }
    } else if (in.getPageToken().isEmpty()) {
      var renewing =
          series.toBuilder()
              .setRenewedSeriesId(old.getSeriesId())
              .setRenewEndTimeMillis(endMs)
              .setRenewGraceMillis(graceMs)
              .setInvitationText(in.hasInvitationText() ? text : series.getInvitationText())
              .build();
      scans.run(() ->
          new SeriesRenewal(renewing, endMs, call)
              .block(renewal.seatsToKeep(subscribers, in.getReserve()), answer));
    }
    if (!in.getReserve()) {
      return answer.build();
    }
    var page = pages.pageOfNext(List.copyOf(served.entrySet()), window, Map.Entry::getKey);
    var renewals = scans.run(() -> Renewals.read(series, subscribers, endMs, call));
    var candidates =
        page.items().stream()
            .map(own -> new Candidate(own.getValue(), renewals.of(own.getValue())))
            .toList();
    var outcomes = new ArrayList<Outcome>();
    for (var some : Lists.partition(candidates, AT_ONCE)) {
      ScanPool.requireWanted(call);
      outcomes.addAll(
          awaitAll(some.stream().map(each -> call.start(() -> renewal.serve(each))).toList()));
    }
    return answer
        .setNextPageToken(page.nextToken())
        .setReservedCount((int) outcomes.stream().filter(Outcome::isReserved).count())
        .addAllProblems(
            outcomes.stream()
                .map(Outcome::problem)
                .filter(problem -> !problem.isEmpty())
                .distinct()
                .toList())
        .build();
  }

  /** Returns how long the block may last beyond the deadline, in milliseconds. */
  private long check(SeriesRecord old, boolean reserves) {
    if (!series.getSameSeat() || !old.getSameSeat() || series.equals(old)) {
      call.fields().add("renewed_series", "must be another series, and both must have same_seat");
    }
    if (endMs <= call.read(BookingName.ORDERS, SeatGroupView::timeMs)) {
      call.fields().add("renew_end_time", "must be in the future");
    }
    if (!reserves) {
      return 0;
    }
    if (!call.has(Role.BOX_OFFICE)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "Only the box office reserves seats.",
          Map.of("roles", Role.BOX_OFFICE.name()));
    }
    var events =
        call.readAll(
            view ->
                series.getEventIdsList().stream()
                    .flatMap(id -> view.event(id).stream())
                    .filter(event -> event.published() && !event.row().hasCancellation())
                    .toList(),
            Comparator.comparingLong(SeatGroupView.Event::startTimeMs));
    if (events.size() != Subscriptions.dateCount(series)
        || events.size() != series.getEventIdsCount()) {
      call.fields()
          .add(
              "reserve",
              "needs a series whose subscribers take all dates, each of them published and not"
                  + " cancelled");
    } else if (endMs > events.getFirst().startTimeMs()) {
      call.fields()
          .add(
              "renew_end_time",
              "is after the start of " + ResourceNames.event(events.getFirst().eventId()),
              ViolationCode.ORDER_DUE_OUT_OF_RANGE);
    }
    call.check();
    return Math.min(GRACE.toMillis(), events.getFirst().startTimeMs() - endMs);
  }

  /**
   * The seats that a renewal keeps for its subscribers.
   *
   * @param held the seats that their subscribers have reserved or bought, or get again with a
   *     changed night. They stay as they are, so that a night which was changed is not blocked
   *     again.
   * @param isFirst whether no renewal of the series has been stored yet
   */
  private record Seats(Set<String> all, Set<String> held, boolean isFirst) {}

  /**
   * Returns the seats to keep for the subscribers. A repeated invitation leaves out the seats that
   * a subscriber has given up.
   */
  private Seats seatsToKeep(Map<String, SeriesHolder> subscribers, boolean reserves) {
    var seats = new TreeSet<String>();
    var held = new TreeSet<String>();
    if (reserves && !series.getRenewedSeriesId().isEmpty()) {
      var renewals = Renewals.read(series, subscribers, endMs, call);
      for (var former : subscribers.values()) {
        var progress = renewals.of(former);
        seats.addAll(progress.kinds().keySet());
        if (progress.nights().isPresent()
            || progress.bookings().stream().anyMatch(BookingStatus::hasSeats)) {
          held.addAll(progress.kinds().keySet());
        }
      }
    } else {
      subscribers.values().forEach(former -> seats.addAll(former.seatIdsToRenew()));
    }
    return new Seats(seats, held, series.getRenewedSeriesId().isEmpty());
  }

  /** Blocks the seats, and then stores the series. */
  private RenewSeriesResponse.Builder block(Seats theirs, RenewSeriesResponse.Builder answer) {
    var dates = Renewals.dates(series, call);
    var open = SeriesHolds.Hall.inAll(dates, seat -> Renewals.isOpenTo(series, seat));
    var kept = new TreeSet<>(theirs.all());
    kept.retainAll(open);
    var toBlock = Sets.difference(kept, theirs.held());
    for (int i = 0; i < dates.size(); i++) {
      var eventId = dates.get(i).event().eventId();
      var taken =
          awaitAll(
                  Lists.partition(List.copyOf(toBlock), SeatLimits.MAX_SEATS_PER_BOOKING).stream()
                      .map(some -> call.start(() -> blockWhatIsFree(eventId, some)))
                      .toList())
              .stream()
              .flatMap(List::stream)
              .collect(Collectors.toSet());
      kept.removeAll(taken);
      dates.subList(0, i).forEach(earlier -> undoBlock(earlier, taken));
    }
    if (theirs.isFirst()) {
      dates.forEach(date -> freeLeftovers(date, Sets.difference(theirs.all(), kept)));
    }
    if (toBlock.isEmpty() && (!kept.isEmpty() || series.getRenewGraceMillis() > 0)) {
      dates.forEach(date -> moveRelease(date.event().eventId()));
    }
    SeriesRpcHandler.propose("", SetSeries.newBuilder().setSeries(series), call);
    return answer
        .setKeptCount(kept.size())
        .addAllTakenSeatIds(theirs.all().stream().filter(id -> !kept.contains(id)).toList());
  }

  /** Frees the seats that a call has blocked before it broke off, and that are taken elsewhere. */
  private void freeLeftovers(SeriesHolds.Hall date, Set<String> taken) {
    var label = Subscriptions.renewalBlock(series.getSeriesId());
    for (var seat : date.seats()) {
      if (taken.contains(seat.seatId()) && seat.block().equals(label)) {
        var command = SeatCommand.newBuilder();
        command
            .getUnblockSeatsBuilder()
            .setEventId(date.event().eventId())
            .setSelection(SeatSelection.newBuilder().addSeatIds(seat.seatId()));
        proposeUnlessTaken(command);
      }
    }
  }

  /** Gives the new end to a block whose seats are all reserved or sold, if the date has one. */
  private void moveRelease(String eventId) {
    try {
      blockWhatIsFree(eventId, List.of());
    } catch (ApiErrors.CallException error) {
      if (error.reason() != ErrorReason.RESOURCE_NOT_FOUND) {
        throw error;
      }
    }
  }

  /**
   * Blocks those of the seats that are still free, and returns the others, which somebody has taken
   * since they were read.
   */
  private List<String> blockWhatIsFree(String eventId, List<String> seatIds) {
    var block =
        BlockSeats.newBuilder()
            .setEventId(eventId)
            .setLabel(Subscriptions.renewalBlock(series.getSeriesId()))
            .setReleaseTimeMillis(Subscriptions.renewalBlockEndMs(series))
            .setSelection(SeatSelection.newBuilder().addAllSeatIds(seatIds));
    if (proposeUnlessTaken(SeatCommand.newBuilder().setBlockSeats(block))) {
      return List.of();
    }
    // A command blocks all its seats or none, so halving finds the taken ones.
    return seatIds.size() == 1
        ? seatIds
        : Lists.partition(seatIds, Math.ceilDiv(seatIds.size(), 2)).stream()
            .flatMap(half -> blockWhatIsFree(eventId, half).stream())
            .toList();
  }

  /**
   * Puts seats back on sale, or into the series' own block.
   *
   * @param before the date as it was before this call blocked them
   */
  private void undoBlock(SeriesHolds.Hall before, Set<String> seatIds) {
    var label = Subscriptions.renewalBlock(series.getSeriesId());
    var eventId = before.event().eventId();
    for (var seat : before.seats()) {
      if (!seatIds.contains(seat.seatId()) || seat.block().equals(label)) {
        continue;
      }
      var one = SeatSelection.newBuilder().addSeatIds(seat.seatId());
      var command = SeatCommand.newBuilder();
      if (seat.block().isEmpty()) {
        command.getUnblockSeatsBuilder().setEventId(eventId).setSelection(one);
      } else {
        command.getBlockSeatsBuilder().setEventId(eventId).setLabel(seat.block()).setSelection(one);
      }
      proposeUnlessTaken(command);
    }
  }

  /** Returns false if the command is refused because one of its seats is held or sold. */
  private boolean proposeUnlessTaken(SeatCommand.Builder command) {
    try {
      call.propose("", command.build());
      return true;
    } catch (ApiErrors.CallException error) {
      if (error.reason() != ErrorReason.SEAT_UNAVAILABLE) {
        throw error;
      }
      return false;
    }
  }

  /**
   * Reserves or extends the seats of one subscriber. A refusal concerns only this subscriber. Any
   * other error ends the call, which the client then repeats.
   */
  private Outcome serve(Candidate subscriber) {
    try {
      return switch (subscriber.progress().status()) {
        case RENEWAL_NOT_INVITED -> reserve(subscriber);
        case RENEWAL_OPEN -> extend(subscriber.progress().bookings());
        case RENEWAL_ENDED ->
            isInvitedAgain(subscriber.progress()) ? reserve(subscriber) : new Outcome(false, "");
        case RENEWAL_RENEWED, RENEWAL_SEAT_TAKEN, RENEWAL_UNSPECIFIED, UNRECOGNIZED ->
            new Outcome(false, "");
      };
    } catch (ApiErrors.CallException error) {
      if (!isRefusal(error)) {
        throw error;
      }
      return new Outcome(
          false, Objects.requireNonNullElse(error.getMessage(), error.reason().name()));
    }
  }

  private boolean isInvitedAgain(Renewals.Progress progress) {
    return progress.hasFreeSeats()
        && progress.lapsed().filter(terms -> terms.getPayByMillis() < endMs).isPresent();
  }

  private static boolean isRefusal(ApiErrors.CallException error) {
    return Set.of(Code.FAILED_PRECONDITION, Code.ABORTED, Code.NOT_FOUND, Code.INVALID_ARGUMENT)
        .contains(error.reason().code());
  }

  /**
   * Extends a subscriber's reservations to the new deadline. The mail is sent with the last of
   * them, so that a call which is interrupted and repeated still sends it.
   */
  private Outcome extend(List<BookingRecord> bookings) {
    var early =
        withUndelivered(bookings).stream()
            .filter(each ->
                Reservations.isOpen(each)
                    && each.getCounter().getKeeping().getRenewal()
                    && each.getCounter().getPayByMillis() < endMs)
            .toList();
    for (var each : early) {
      Bills.setDeadline(each, endMs, each.equals(early.getLast()), call);
    }
    return new Outcome(false, "");
  }

  /**
   * Adds the dates of an invitation that broke off while they were being made. Recovery would make
   * them with the old deadline, and the mail would ask only for the others.
   */
  private List<BookingRecord> withUndelivered(List<BookingRecord> bookings) {
    var saga = OrderReads.saga(call);
    var all = new ArrayList<>(bookings);
    var known = bookings.stream().map(BookingRefs::of).toList();
    var orderIds =
        bookings.stream()
            .filter(Reservations::isOpen)
            .map(each -> each.getCounter().getKeeping().getId())
            .distinct();
    for (var order : orderIds.flatMap(id -> await(saga.read(id)).stream()).toList()) {
      var missing =
          order.terms().getPartsList().stream()
              .map(OrderPart::getBooking)
              .filter(part -> !known.contains(part))
              .toList();
      if (!missing.isEmpty()) {
        await(saga.finish(order));
        missing.forEach(part -> call.readBooking(part).ifPresent(all::add));
      }
    }
    return all;
  }

  /**
   * Reserves all dates for one subscriber. An erased subscriber cannot be invited, so those seats
   * only stay blocked.
   */
  private Outcome reserve(Candidate subscriber) {
    var to =
        call.readDirectory(view -> Subscribers.recipient(subscriber.former(), view)).orElse(null);
    if (to == null) {
      return new Outcome(false, "");
    }
    // A second invitation is a new order, even under the request id of the first.
    var lapsedId = subscriber.progress().lapsed().map(old -> old.getKeeping().getId()).orElse("");
    var pendingId = subscriber.progress().pendingId();
    var id =
        !pendingId.isEmpty()
            ? pendingId
            : ResourceIds.renewalId(
                call.userId(),
                series.getSeriesId(),
                subscriber.former().userId(),
                call.requestId() + lapsedId);
    var nights = subscriber.progress().nights();
    var tickets =
        nights
            .map(ChangedNights::tickets)
            .orElseGet(() -> atAllDates(subscriber.progress().kinds()));
    var terms =
        OrderTerms.newBuilder()
            .setStaffUserId(call.userId())
            .setKeeping(Keeping.newBuilder().setRenewal(true).setPayByMillis(endMs));
    terms.setRenewedUserId(subscriber.former().userId());
    var holds = new ArrayList<CreateHold>();
    for (var date : tickets.entrySet()) {
      var eventId = date.getKey();
      var holdId = ResourceIds.holdId(call.userId(), id + "/" + eventId);
      terms
          .addPartsBuilder()
          .setHoldId(holdId)
          .setLapsedId(lapsedAt(eventId, subscriber.progress()))
          .setBooking(BookingRefs.of(eventId, ResourceIds.partId(id, eventId)));
      holds.add(
          CreateHold.newBuilder()
              .setEventId(eventId)
              .setHoldId(holdId)
              .setUserId(call.userId())
              .addAllSeatIds(Lists.transform(date.getValue(), TicketLine::getSeatId))
              .addAllKindIds(Lists.transform(date.getValue(), TicketLine::getKindId))
              .setSeries(SeriesMark.newBuilder().setSeriesId(series.getSeriesId()))
              .build());
    }
    nights.ifPresent(each -> each.addTo(terms, id, to.user().userId(), call));
    try {
      // An interrupted call may have locked the holds, which are then refused.
      if (await(OrderReads.saga(call).read(id)).isEmpty()) {
        passOn(subscriber.former(), to, terms, call);
        call.proposeAll(
            holds.stream()
                .map(hold -> SeatCommand.newBuilder().setHoldAtCounter(hold).build())
                .toList());
      }
      Bills.keep(
          Basket.ofHolds(id, to.user().userId(), terms.build(), CounterOrderRpcHandler.TTL), call);
      return new Outcome(true, "");
    } catch (ApiErrors.CallException error) {
      if (isRefusal(error)) {
        SeriesHolds.giveBack(holds, call);
      }
      throw error;
    }
  }

  /** Returns the id of the lapsed reservation that an invitation repeats at an event, if any. */
  private String lapsedAt(String eventId, Renewals.Progress progress) {
    return progress.bookings().stream()
        .filter(each -> each.getEventId().equals(eventId) && each.getCounter().getLapsed())
        .filter(each -> TakenAgain.idsOf(each).isEmpty())
        .findFirst()
        .map(lapsed -> lapsed.getBookingId())
        .orElse("");
  }

  /** Returns the same tickets, as yet without prices, for each event of the series. */
  private Map<String, List<TicketLine>> atAllDates(Map<String, String> kinds) {
    var lines = new ArrayList<TicketLine>();
    kinds.forEach((seatId, kindId) ->
        lines.add(
            TicketLine.newBuilder().setSeatId(seatId).setKindId(kindOf(seatId, kindId)).build()));
    return Maps.toMap(series.getEventIdsList(), eventId -> lines);
  }

  /** An address that somebody has typed to pay a letter was given for that order only. */
  private static void passOn(
      SeriesHolder former, Subscribers.Recipient to, OrderTerms.Builder terms, CallContext call) {
    new Successor(former.firstBooking().toBuilder().clearOrderId().build(), call)
        .passOnToRenewal(
            to.user().userId(), Lists.transform(terms.getPartsList(), OrderPart::getBooking));
  }

  /** The kind that the seat had, unless the new series has no price for it. */
  private String kindOf(String seatId, String oldKindId) {
    var eventId = series.getEventIds(0);
    boolean isSold =
        !oldKindId.isEmpty()
            && call.readStale(eventId, view -> view.seat(eventId, seatId))
                .flatMap(seat -> Subscriptions.priceOf(series, seat.category(), oldKindId))
                .isPresent();
    return isSold ? oldKindId : "";
  }
}
