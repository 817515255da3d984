package dev.usher.grpc.order;

import com.google.common.collect.Maps;
import dev.usher.booking.order.OrderSaga;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.order.HeldSubscription.Date;
import dev.usher.grpc.order.HeldSubscription.Ticket;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out which tickets each booking of a subscription has after a change, and at which prices.
 * It only reads.
 */
final class SubscriptionPlan {
  private final HeldSubscription held;
  private final CreateHold wanted;
  private final CallContext call;

  /** The events over which the series' price is split, by their start. */
  private final List<SeatGroupView.Event> evenings = new ArrayList<>();

  /** Maps the event of each date to the evening whose share of the price it has. */
  private final Map<String, SeatGroupView.Event> eveningOf = new HashMap<>();

  private SubscriptionPlan(HeldSubscription held, CreateHold wanted, CallContext call) {
    this.held = held;
    this.wanted = wanted;
    this.call = call;
    findEvenings();
  }

  /**
   * The new tickets of each booking that changes, in the order of the dates.
   *
   * @param wanted the seats and kinds that replace the subscription's usual ones
   */
  static Map<BookingRecord, List<TicketLine>> of(
      HeldSubscription held, CreateHold wanted, CallContext call) {
    var plan = new SubscriptionPlan(held, wanted, call);
    var changes = new LinkedHashMap<BookingRecord, List<TicketLine>>();
    held.dates().forEach(date -> changes.putAll(plan.change(date)));
    changes
        .entrySet()
        .removeIf(
            each -> places(each.getValue()).equals(places(Reservations.lines(each.getKey()))));
    setOff(changes);
    return changes;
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
                Comparator.comparingInt(each -> ids.indexOf(each.eventId()))));
    var own = held.dates().stream().map(Date::event).toList();
    unclaimed.removeIf(
        each -> own.stream().anyMatch(date -> date.eventId().equals(each.eventId())));
    for (var event : own) {
      var run = ids.contains(event.eventId()) ? "" : event.row().getRun();
      var evening =
          unclaimed.stream()
              .filter(each -> !run.isEmpty() && each.row().getRun().equals(run))
              .findFirst()
              .orElse(event);
      unclaimed.remove(evening);
      eveningOf.put(event.eventId(), evening);
      evenings.add(evening);
    }
    int missing = Math.max(0, Subscriptions.dateCount(held.series()) - evenings.size());
    evenings.addAll(unclaimed.stream().limit(missing).toList());
    evenings.sort(byStart);
  }

  private Map<BookingRecord, List<TicketLine>> change(Date date) {
    var dropped = new ArrayList<Ticket>();
    var added = CreateHold.newBuilder().setEventId(date.event().eventId());
    if (wanted.hasBest()) {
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

  /** Changes only what differs from the usual tickets, so a date keeps what is special about it. */
  private void chooseNamed(Date date, List<Ticket> dropped, CreateHold.Builder added) {
    var usual = held.usual();
    var kinds = new LinkedHashMap<String, String>();
    for (int i = 0; i < wanted.getSeatIdsCount(); i++) {
      kinds.put(wanted.getSeatIds(i), wanted.getKindIdsCount() == 0 ? "" : wanted.getKindIds(i));
    }
    var others = new ArrayList<>(date.tickets());
    others.removeIf(each -> usual.seatIds().contains(each.seatId()));
    var next = new LinkedHashMap<String, String>();
    for (var ticket : usual.tickets()) {
      var kindId = kinds.remove(ticket.seatId());
      var own =
          date.tickets().stream()
              .filter(each -> each.seatId().equals(ticket.seatId()))
              .findFirst()
              .or(() -> takeStandIn(ticket, others));
      if (own.isPresent() && !ticket.line().getKindId().equals(kindId)) {
        dropped.add(own.get());
        if (kindId != null) {
          next.put(own.get().seatId(), kindId);
        }
      }
    }
    others.stream().filter(each -> kinds.containsKey(each.seatId())).forEach(dropped::add);
    next.putAll(kinds);
    added.addAllSeatIds(next.keySet()).addAllKindIds(next.values());
  }

  /** The ticket that a date has in place of a usual one, preferably of the same kind. */
  private static Optional<Ticket> takeStandIn(Ticket usual, List<Ticket> others) {
    var found =
        others.stream()
            .max(
                Comparator.comparing(
                    each -> each.line().getKindId().equals(usual.line().getKindId())));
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
    var ownIds = dropped.stream().map(Ticket::seatId).toList();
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
              .orElseGet(() -> share(eventId, category, line));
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

  private long share(String eventId, String category, TicketLine line) {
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
    return Subscriptions.split(minor, listed).get(evenings.indexOf(eveningOf.get(eventId)));
  }

  static ApiErrors.CallException refusal(String eventId, Refusal refusal) {
    var part = OrderPart.newBuilder().setBooking(Exchanges.ref(eventId, "")).build();
    return ApiErrors.refusal(OrderSaga.naming(part, refusal));
  }
}
