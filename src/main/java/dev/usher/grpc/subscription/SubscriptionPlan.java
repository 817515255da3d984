package dev.usher.grpc.subscription;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.usher.booking.order.OrderSaga;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.subscription.HeldSubscription.Date;
import dev.usher.grpc.subscription.HeldSubscription.Ticket;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Works out what is agreed after a change of a subscription, and which tickets each booking then
 * has at which prices. It only reads.
 */
final class SubscriptionPlan {
  private final HeldSubscription held;
  private final CreateHold wanted;
  private final CallContext call;

  /** The events over which the series' price is split, by their start. */
  private final List<SeatGroupView.Event> evenings = new ArrayList<>();

  /** Maps the event of each date to the evening whose share of the price it has. */
  private final Map<String, SeatGroupView.Event> eveningOf = new HashMap<>();

  /**
   * A change or a decline.
   *
   * @param bookings the new tickets of each booking that changes, in the order of the dates
   * @param row what is agreed from now on
   */
  record Change(Map<BookingRecord, List<TicketLine>> bookings, SubscriptionRow row) {}

  private SubscriptionPlan(HeldSubscription held, CreateHold wanted, CallContext call) {
    this.held = held;
    this.wanted = wanted;
    this.call = call;
    findEvenings();
  }

  /**
   * @param wanted the seats and kinds that replace the agreed ones
   */
  static Change of(HeldSubscription held, CreateHold wanted, CallContext call) {
    var plan = new SubscriptionPlan(held, wanted, call);
    var changes = new LinkedHashMap<BookingRecord, List<TicketLine>>();
    held.changingDates().forEach(date -> changes.putAll(plan.change(date)));
    var row = rowOf(held).addAllSeats(plan.agree(changes)).build();
    changes
        .entrySet()
        .removeIf(
            each -> places(each.getValue()).equals(places(Reservations.lines(each.getKey()))));
    setOff(changes);
    return new Change(changes, row);
  }

  /**
   * The row of a declined subscription keeps its seats and shares, so that a change can undo it.
   */
  static Change decline(HeldSubscription held) {
    var ended = new LinkedHashMap<BookingRecord, List<TicketLine>>();
    held.bookings().forEach(booking -> ended.put(booking, List.of()));
    var row = rowOf(held).setDeclined(true);
    for (var old : held.rows()) {
      for (var seat : held.holder().seatsOf(old)) {
        var kept = row.addSeatsBuilder().mergeFrom(seat).clearSharesMinor();
        held.eventIds().forEach(id -> kept.addSharesMinor(shareOf(old, seat, id).orElse(0L)));
      }
    }
    return new Change(ended, row.build());
  }

  /** Returns the one row, as yet without seats, that replaces all rows of the subscription. */
  private static SubscriptionRow.Builder rowOf(HeldSubscription held) {
    var named = held.named();
    var keepingId = Subscriptions.isUnsold(named) ? named.getCounter().getKeeping().getId() : "";
    var row =
        held.rows().isEmpty()
            ? SubscriptionRow.newBuilder()
                .setSeriesId(held.series().getSeriesId())
                .setUserId(named.getUserId())
                .setId(Subscriptions.keyOf(named))
                .setKeepingId(keepingId)
                .setNoCustomer(named.getCounter().getNoCustomer())
            : held.rows().getFirst().toBuilder();
    var renewed = held.rows().stream().flatMap(each -> each.getRenewedUserIdsList().stream());
    return row.clearSeats()
        .clearDeclined()
        .clearUnsure()
        .clearEventIds()
        .addAllEventIds(held.eventIds())
        .clearRenewedUserIds()
        .addAllRenewedUserIds(renewed.distinct().toList());
  }

  private static Optional<Long> shareOf(SubscriptionRow row, AgreedSeat seat, String eventId) {
    int at = row.getEventIdsList().indexOf(eventId);
    return at < 0 ? Optional.empty() : Optional.of(seat.getSharesMinor(at));
  }

  /** Returns the newly agreed seats. A seat of an agreed category and kind keeps its shares. */
  private List<AgreedSeat> agree(Map<BookingRecord, List<TicketLine>> tickets) {
    record Old(SubscriptionRow row, AgreedSeat seat) {}
    var unused = new ArrayList<Old>();
    held.rows().forEach(row -> row.getSeatsList().forEach(seat -> unused.add(new Old(row, seat))));
    var lines = wantedLines(tickets);
    var seats = new ArrayList<AgreedSeat>();
    for (var line : lines) {
      var category = categoryOf(line);
      var same =
          unused.stream()
              .filter(old -> old.seat().getCategory().equals(category))
              .filter(old -> old.seat().getKindId().equals(line.getKindId()))
              .max(
                  Comparator.comparing((Old old) -> old.seat().getSeatId().equals(line.getSeatId()))
                      .thenComparing(old -> !places(lines).containsKey(old.seat().getSeatId())));
      same.ifPresent(unused::remove);
      var seat =
          AgreedSeat.newBuilder()
              .setSeatId(wanted.hasBest() ? "" : line.getSeatId())
              .setKindId(line.getKindId())
              .setCategory(category);
      for (var id : held.eventIds()) {
        seat.addSharesMinor(
            same.flatMap(old -> shareOf(old.row(), old.seat(), id))
                .orElseGet(() -> newShare(id, category, line, tickets.isEmpty())));
      }
      seats.add(seat.build());
    }
    return seats;
  }

  /**
   * Returns the wanted seats with their kinds. For the best seats, the first date has found them.
   */
  private List<TicketLine> wantedLines(Map<BookingRecord, List<TicketLine>> tickets) {
    if (wanted.hasBest()) {
      return tickets.entrySet().stream()
          .filter(each -> each.getKey().getEventId().equals(wanted.getEventId()))
          .flatMap(each -> each.getValue().stream())
          .toList();
    }
    return namedLines();
  }

  private List<TicketLine> namedLines() {
    return IntStream.range(0, wanted.getSeatIdsCount())
        .mapToObj(
            i ->
                TicketLine.newBuilder()
                    .setSeatId(wanted.getSeatIds(i))
                    .setKindId(wanted.getKindIdsCount() == 0 ? "" : wanted.getKindIds(i))
                    .build())
        .toList();
  }

  private String categoryOf(TicketLine line) {
    var id = wanted.getEventId();
    return call.readStale(id, view -> view.seat(id, line.getSeatId()))
        .or(
            () ->
                call.readStale(
                    held.homeEventId(), view -> view.seat(held.homeEventId(), line.getSeatId())))
        .orElseThrow(() -> ApiErrors.notFound(ResourceNames.seat(id, line.getSeatId())))
        .category();
  }

  /**
   * Returns a new seat's share at an agreed date; 0 if the series has no price for it there.
   *
   * @param needsPrice whether to refuse such a seat, because no date's ticket has checked it
   */
  private long newShare(String eventId, String category, TicketLine line, boolean needsPrice) {
    var evening = evenings.stream().filter(each -> each.eventId().equals(eventId)).findFirst();
    boolean isSold = Subscriptions.priceOf(held.series(), category, line.getKindId()).isPresent();
    return evening
        .filter(any -> isSold || needsPrice)
        .map(each -> share(each, category, line, eventId))
        .orElse(0L);
  }

  /** Moves shares between paid dates, so that none asks for money while another gives some back. */
  private static void setOff(Map<BookingRecord, List<TicketLine>> changes) {
    var paid =
        Maps.filterEntries(
            changes, each -> !Reservations.isOpen(each.getKey()) && !each.getValue().isEmpty());
    for (var dearer : paid.entrySet()) {
      for (var cheaper : paid.entrySet()) {
        long minor = Math.min(more(dearer), -more(cheaper));
        if (minor > 0) {
          addToPrices(dearer.getValue(), -minor);
          addToPrices(cheaper.getValue(), minor);
        }
      }
    }
  }

  private static long more(Map.Entry<BookingRecord, List<TicketLine>> change) {
    return TicketLines.left(change.getValue())
        - TicketLines.left(Reservations.lines(change.getKey()));
  }

  /**
   * Adds an amount, which may be negative, to the prices of the lines. It begins with the last
   * ticket, since the new ones come last. No price falls below its fee.
   */
  private static void addToPrices(List<TicketLine> lines, long minor) {
    long left = minor;
    for (int i = lines.size() - 1; i >= 0; i--) {
      var line = lines.get(i);
      long share = Math.max(left, line.getFeeMinor() - line.getPriceMinor());
      lines.set(i, line.toBuilder().setPriceMinor(line.getPriceMinor() + share).build());
      left -= share;
    }
  }

  private static Map<String, String> places(List<TicketLine> lines) {
    return lines.stream().collect(Collectors.toMap(TicketLine::getSeatId, TicketLine::getKindId));
  }

  /**
   * Finds the events over which the price is split. Another night of a production has the share of
   * the series' night. Dates that are over or cancelled keep their shares, so a change costs only
   * what is left of the season.
   */
  private void findEvenings() {
    var ids = held.series().getEventIdsList();
    var byStart = Comparator.comparingLong(SeatGroupView.Event::startTimeMs);
    var unclaimed =
        new ArrayList<>(
            call.readAll(
                view -> ids.stream().flatMap(id -> view.event(id).stream()).toList(),
                Comparator.comparing(
                        (SeatGroupView.Event each) -> !held.eventIds().contains(each.eventId()))
                    .thenComparingInt(each -> ids.indexOf(each.eventId()))));
    var all = List.copyOf(unclaimed);
    var own = held.changingDates().stream().map(Date::event).toList();
    unclaimed.removeIf(
        each -> own.stream().anyMatch(date -> date.eventId().equals(each.eventId())));
    for (var event : own) {
      var run = ids.contains(event.eventId()) ? "" : event.row().getRun();
      Predicate<SeatGroupView.Event> isOfRun =
          each -> !run.isEmpty() && each.row().getRun().equals(run);
      var evening =
          unclaimed.stream()
              .filter(isOfRun)
              .findFirst()
              .or(() -> all.stream().filter(isOfRun).findFirst())
              .orElse(event);
      unclaimed.remove(evening);
      eveningOf.put(event.eventId(), evening);
      if (evenings.stream().noneMatch(each -> each.eventId().equals(evening.eventId()))) {
        evenings.add(evening);
      }
    }
    int missing = Math.max(0, Subscriptions.dateCount(held.series()) - evenings.size());
    evenings.addAll(unclaimed.stream().limit(missing).toList());
    evenings.sort(byStart);
  }

  private Map<BookingRecord, List<TicketLine>> change(Date date) {
    var dropped = new ArrayList<Ticket>();
    var added = CreateHold.newBuilder().setEventId(date.event().eventId());
    if (held.dates().isEmpty()) {
      dropped.addAll(date.tickets());
      added.mergeFrom(wanted).setEventId(date.eventId());
    } else if (wanted.hasBest()) {
      chooseBest(date, dropped, added);
    } else {
      chooseNamed(date, dropped, added);
    }
    var lines = new LinkedHashMap<BookingRecord, List<TicketLine>>();
    date.bookings().forEach(booking -> lines.put(booking, new ArrayList<>()));
    var all = new ArrayList<>(date.tickets());
    all.removeAll(dropped);
    all.addAll(price(date, dropped, added.build()));
    for (var ticket : all) {
      // A credit has lowered the price for good.
      var line =
          ticket.line().toBuilder()
              .setPriceMinor(TicketLines.left(ticket.line()))
              .setFeeMinor(TicketLines.feeLeft(ticket.line()))
              .clearFeeCreditedMinor();
      // An imported ticket has no VAT, but the new booking is a sale of this house.
      if (ticket.booking().getCounter().getImported() && date.event().priceList().hasVatRate()) {
        line.setVatRate(date.event().priceList().getVatRate());
      }
      Objects.requireNonNull(lines.get(ticket.booking()))
          .add(line.clearCreditedMinor().clearOldCodeDigest().build());
    }
    return lines;
  }

  /**
   * Chooses a date's seats for a request of the best available ones. The subscriber keeps the
   * present seats of the wanted category if there are enough; otherwise all seats are chosen anew.
   */
  private void chooseBest(Date date, List<Ticket> dropped, CreateHold.Builder added) {
    var best = wanted.getBest();
    var own =
        date.tickets().stream()
            .filter(
                each -> best.getCategory().isEmpty() || each.category().equals(best.getCategory()))
            .sorted(Comparator.comparing(each -> each.line().getKindId()))
            .map(Ticket::seatId)
            .toList();
    dropped.addAll(date.tickets());
    added.addAllKindIds(wanted.getKindIdsList().stream().sorted().toList());
    if (own.size() < best.getCount()) {
      added.setBest(best);
    } else {
      added.addAllSeatIds(own.subList(0, best.getCount()));
    }
  }

  /**
   * Changes only what differs from the agreed seats, so a date keeps what is special about it. A
   * seat that replaces another follows that one's tickets, and a further seat comes once for each
   * evening.
   */
  private void chooseNamed(Date date, List<Ticket> dropped, CreateHold.Builder added) {
    var agreed = held.seats();
    var agreedIds = agreed.stream().map(AgreedSeat::getSeatId).toList();
    var kinds = new LinkedHashMap<String, String>();
    namedLines().forEach(line -> kinds.put(line.getSeatId(), line.getKindId()));
    var further = new ArrayList<>(kinds.keySet());
    further.removeAll(agreedIds);
    var others = new ArrayList<>(date.tickets());
    others.removeIf(each -> agreedIds.contains(each.seatId()));
    var next = new LinkedHashMap<String, String>();
    for (var seat : agreed) {
      var kindId = kinds.get(seat.getSeatId());
      var successor =
          further.stream()
              .filter(any -> kindId == null)
              .max(Comparator.comparing(id -> seat.getKindId().equals(kinds.get(id))));
      successor.ifPresent(further::remove);
      var own =
          date.tickets().stream()
              .filter(each -> each.seatId().equals(seat.getSeatId()))
              .findFirst()
              .or(() -> takeStandIn(seat, others));
      if (own.isPresent() && !seat.getKindId().equals(kindId)) {
        dropped.add(own.get());
        if (kindId != null) {
          next.put(own.get().seatId(), kindId);
        }
        successor.ifPresent(id -> next.put(id, kinds.get(id)));
      }
    }
    if (isMainNight(date)) {
      further.forEach(id -> next.put(id, kinds.get(id)));
    }
    others.stream().filter(each -> next.containsKey(each.seatId())).forEach(dropped::add);
    added.addAllSeatIds(next.keySet()).addAllKindIds(next.values());
  }

  /** A party that has split over two nights of one evening grows at the series' own night. */
  private boolean isMainNight(Date date) {
    var evening = Objects.requireNonNull(eveningOf.get(date.eventId())).eventId();
    var nights =
        held.dates().stream()
            .map(Date::eventId)
            .filter(id -> Objects.requireNonNull(eveningOf.get(id)).eventId().equals(evening))
            .toList();
    return date.eventId().equals(nights.contains(evening) ? evening : nights.getFirst());
  }

  /** The ticket that a date has in place of an agreed seat, preferably of the same kind. */
  private static Optional<Ticket> takeStandIn(AgreedSeat agreed, List<Ticket> others) {
    var found =
        others.stream()
            .max(Comparator.comparing(each -> each.line().getKindId().equals(agreed.getKindId())));
    found.ifPresent(others::remove);
    return found;
  }

  /**
   * Prices a date's new tickets. A dropped ticket passes its price and its booking to a new one of
   * its category and kind.
   */
  private List<Ticket> price(Date date, List<Ticket> dropped, CreateHold added) {
    if (added.getSeatIdsCount() == 0 && !added.hasBest()) {
      return List.of();
    }
    var eventId = added.getEventId();
    var ownIds =
        held.dates().isEmpty() ? List.<String>of() : dropped.stream().map(Ticket::seatId).toList();
    var quote =
        call.read(
            eventId, view -> view.counter().quote(added, ownIds, view.revision(), view.timeMs()));
    if (quote.hasRefusal()) {
      throw refusal(eventId, quote.getRefusal());
    }
    var unused = new ArrayList<>(dropped);
    var tickets = new ArrayList<Ticket>();
    for (var line : quote.getDone().getHold().getLinesList()) {
      var category =
          call.readStale(eventId, view -> HeldSubscription.categoryOf(eventId, line, view));
      var sameSeat =
          dropped.stream().filter(each -> each.seatId().equals(line.getSeatId())).findFirst();
      var sameTerms =
          Stream.concat(sameSeat.stream().filter(unused::contains), unused.stream())
              .filter(each -> each.category().equals(category))
              .filter(each -> each.line().getKindId().equals(line.getKindId()))
              .findFirst();
      sameTerms.ifPresent(unused::remove);
      long minor =
          sameTerms
              .map(each -> TicketLines.left(each.line()))
              .orElseGet(
                  () ->
                      share(
                          Objects.requireNonNull(eveningOf.get(eventId)), category, line, eventId));
      var booking =
          sameSeat
              .or(() -> sameTerms)
              .or(() -> dropped.stream().findFirst())
              .orElse(date.tickets().getFirst())
              .booking();
      tickets.add(new Ticket(booking, line.toBuilder().setPriceMinor(minor).build(), category));
    }
    return tickets;
  }

  private long share(
      SeatGroupView.Event evening, String category, TicketLine line, String eventId) {
    var kindId = line.getKindId();
    var price =
        Subscriptions.priceOf(held.series(), category, kindId)
            .orElseThrow(
                () -> refusal(eventId, Subscriptions.notSold(line.getSeatId(), category, kindId)));
    var listed =
        evenings.stream()
            .map(
                each ->
                    TicketPrice.of(each.priceList(), category, kindId)
                        .map(TicketPrice::priceMinor)
                        .orElse(line.getPriceMinor()))
            .toList();
    // A subscriber with more dates than the series sells for its price pays for the further ones
    // too.
    int sold = Subscriptions.dateCount(held.series());
    long minor = price.getPriceMinor() * Math.max(sold, evenings.size()) / sold;
    return Subscriptions.split(minor, listed)
        .get(Lists.transform(evenings, SeatGroupView.Event::eventId).indexOf(evening.eventId()));
  }

  static ApiErrors.CallException refusal(String eventId, Refusal refusal) {
    var part = OrderPart.newBuilder().setBooking(BookingRefs.of(eventId, "")).build();
    return ApiErrors.refusal(OrderSaga.naming(part, refusal));
  }
}
