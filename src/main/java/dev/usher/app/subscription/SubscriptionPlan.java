package dev.usher.app.subscription;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.rpc.Code;
import dev.usher.app.agreement.RenewedSubscribers;
import dev.usher.app.booking.SeatRequests;
import dev.usher.app.subscription.HeldSubscription.Date;
import dev.usher.app.subscription.HeldSubscription.Ticket;
import dev.usher.booking.order.OrderSaga;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.booking.TicketLinks;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change, a decline or a notice: what is agreed afterwards, and which tickets each booking then
 * has at which prices. Working it out only reads.
 *
 * @param bookings the new tickets of each booking that changes, in the order of the dates
 * @param oldRows the holder's rows that go
 * @param rows the rows that take their place
 * @param keptEventIds the changed nights that keep their seats
 * @param shortEventIds those of them at which a further seat gets no ticket
 */
record SubscriptionPlan(
    Map<BookingRecord, List<TicketLine>> bookings,
    List<SubscriptionRow> oldRows,
    List<SubscriptionRow> rows,
    List<String> keptEventIds,
    List<String> shortEventIds) {

  /**
   * @param wanted the seats and kinds that replace the agreed ones
   */
  static SubscriptionPlan change(
      HeldSubscription held, CreateHold wanted, String orderId, CallContext call) {

    var terms =
        new NightPlan.Terms(
            held,
            new SeatChange(held, seatsOf(wanted, held, call), orderId),
            new AgreedShares(held, call),
            Optional.of(wanted).filter(CreateHold::hasBest).map(CreateHold::getBest));
    var changes = new LinkedHashMap<BookingRecord, List<TicketLine>>();
    var tickets = new ArrayList<Ticket>();
    var kept = new ArrayList<String>();
    var lacking = new ArrayList<String>();
    for (var date : held.changingDates()) {
      var night = plan(terms, date, call);
      tickets.addAll(night.tickets());
      if (night.keepsSeats()) {
        kept.add(date.eventId());
      }
      if (night.isShort()) {
        lacking.add(date.eventId());
      }
      for (var booking : date.bookings()) {
        var next = ticketsOf(booking, night.tickets());
        var before = terms.reinstates() ? List.<Ticket>of() : ticketsOf(booking, date.tickets());
        if (!places(next).equals(places(before))) {
          changes.put(booking, Lists.newArrayList(Lists.transform(next, each -> line(each, date))));
        }
      }
    }
    setOff(changes);
    var row = rowOf(held, call);
    terms.seats().seats().forEach(seat -> row.addSeats(agree(seat, tickets, terms)));
    var oldRows = Stream.concat(held.rows().stream(), held.joinedRows().stream());
    var rows = Stream.concat(Stream.of(row.build()), restOfJoinedRows(held, row));
    return new SubscriptionPlan(changes, oldRows.toList(), rows.toList(), kept, lacking);
  }

  /** The seats that a change replaces or gives to its new row leave the joined rows. */
  private static Stream<SubscriptionRow> restOfJoinedRows(
      HeldSubscription held, SubscriptionRow.Builder next) {
    var keys = held.allSeats().stream().map(AgreedSeat::getKey).toList();
    var ids = RenewedSubscribers.seatIds(next.build());
    Predicate<AgreedSeat> stays =
        seat -> !keys.contains(seat.getKey()) && !ids.contains(seat.getSeatId());
    return held.joinedRows().stream()
        .map(row -> HeldSubscription.withSeats(row, stays))
        .filter(row -> row.getSeatsCount() > 0);
  }

  /**
   * The row of a declined subscription keeps its seats and shares, so that a change can undo it.
   */
  static SubscriptionPlan decline(HeldSubscription held, CallContext call) {
    var ended = new LinkedHashMap<BookingRecord, List<TicketLine>>();
    held.bookings().forEach(booking -> ended.put(booking, List.of()));
    var row = rowOf(held, call).setDeclined(true);
    for (var old : held.rows()) {
      for (var seat : held.holder().seatsOf(old)) {
        var kept = row.addSeatsBuilder().mergeFrom(seat).clearSharesMinor();
        for (var id : held.eventIds()) {
          int at = old.getEventIdsList().indexOf(id);
          kept.addSharesMinor(at < 0 ? 0 : seat.getSharesMinor(at));
        }
      }
    }
    return new SubscriptionPlan(ended, held.rows(), List.of(row.build()), List.of(), List.of());
  }

  /** Gives notice or takes it back, and changes nothing else. */
  static SubscriptionPlan notice(HeldSubscription held, boolean isGiven) {
    var rows = held.rows().stream().map(row -> row.toBuilder().setNotice(isGiven).build());
    return new SubscriptionPlan(Map.of(), held.rows(), rows.toList(), List.of(), List.of());
  }

  /** Returns the one row, as yet without seats, that replaces all rows of the subscription. */
  private static SubscriptionRow.Builder rowOf(HeldSubscription held, CallContext call) {
    var named = held.named();
    var keepingId = Subscriptions.isUnsold(named) ? named.getCounter().getKeeping().getId() : "";
    var row =
        held.rows().isEmpty()
            ? SubscriptionRow.newBuilder()
                .setSeriesId(held.series().getSeriesId())
                .setUserId(named.getUserId())
                .setId(newRowId(held))
                .setKeepingId(keepingId)
            : held.rows().getFirst().toBuilder();
    // Otherwise the unpaid dates of one reservation could change or decline all that is joined.
    if (held.rows().stream().anyMatch(each -> !each.getKeepingId().equals(row.getKeepingId()))) {
      row.clearKeepingId();
    }
    var renewed =
        held.agreed().stream()
            .map(each -> RenewedSubscribers.beforeChange(held.holder(), each, call))
            .flatMap(List::stream);
    boolean hasNotice =
        held.hasNotice() || held.joinedRows().stream().anyMatch(SubscriptionRow::getNotice);
    // After the last date, a change is only about the renewal, and so takes a notice back.
    row.setNotice(hasNotice && !held.changingDates().isEmpty());
    return row.clearSeats()
        .clearDeclined()
        .clearUnsure()
        .clearEventIds()
        .addAllEventIds(held.eventIds())
        .clearRenewedUserIds()
        .addAllRenewedUserIds(renewed.distinct().toList());
  }

  /** A joined row may have the id that an earlier row of the same dates had. */
  private static String newRowId(HeldSubscription held) {
    var key = Subscriptions.keyOf(held.named());
    var used = Lists.transform(held.holder().rows(), SubscriptionRow::getId);
    var id = key;
    for (int i = 1; used.contains(id); i++) {
      id = key + "-" + i;
    }
    return id;
  }

  /** Returns the wanted seats with their categories and kinds. The best available have no ids. */
  private static List<AgreedSeat> seatsOf(
      CreateHold wanted, HeldSubscription held, CallContext call) {
    var seats = new ArrayList<AgreedSeat>();
    for (int i = 0; i < SeatRequests.count(wanted); i++) {
      var seatId = wanted.hasBest() ? "" : wanted.getSeatIds(i);
      seats.add(
          AgreedSeat.newBuilder()
              .setSeatId(seatId)
              .setKindId(wanted.getKindIdsCount() == 0 ? "" : wanted.getKindIds(i))
              .setCategory(
                  wanted.hasBest()
                      ? wanted.getBest().getCategory()
                      : categoryOf(seatId, wanted.getEventId(), held.homeEventId(), call))
              .build());
    }
    return seats;
  }

  private static String categoryOf(String seatId, String eventId, String homeId, CallContext call) {
    return call.readStale(eventId, view -> view.seat(eventId, seatId))
        .or(() -> call.readStale(homeId, view -> view.seat(homeId, seatId)))
        .orElseThrow(() -> ApiErrors.notFound(ResourceNames.seat(eventId, seatId)))
        .category();
  }

  private static NightPlan plan(NightPlan.Terms terms, Date date, CallContext call) {
    try {
      return new NightPlan(terms, date, false, call);
    } catch (ApiErrors.CallException refused) {
      if (refused.reason().code() == Code.UNAVAILABLE) {
        throw refused;
      }
      return new NightPlan(terms, date, true, call);
    }
  }

  private static List<Ticket> ticketsOf(BookingRecord booking, List<Ticket> tickets) {
    return tickets.stream().filter(each -> each.booking().equals(booking)).toList();
  }

  /** Returns what makes tickets differ, so that their booking has to be replaced. */
  private static Set<List<?>> places(List<Ticket> tickets) {
    return tickets.stream()
        .map(each -> List.of(each.seatId(), each.line().getKindId(), each.link().getSeatKey()))
        .collect(Collectors.toSet());
  }

  private static TicketLine line(Ticket ticket, Date date) {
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
    line.setStandsFor(TicketLinks.stored(date.eventId(), ticket.link()));
    return line.clearCreditedMinor().clearOldCodeDigest().build();
  }

  /**
   * Adds the shares to a new seat. Without a wanted category, it has that of its first ticket.
   *
   * @param tickets all that are to come after the change
   */
  private static AgreedSeat agree(AgreedSeat wanted, List<Ticket> tickets, NightPlan.Terms terms) {
    var first =
        tickets.stream().filter(each -> each.link().getSeatKey() == wanted.getKey()).findFirst();
    var seat =
        wanted.getCategory().isEmpty() && first.isPresent()
            ? wanted.toBuilder().setCategory(first.get().category()).build()
            : wanted;
    var agreed = seat.toBuilder();
    for (var id : terms.held().eventIds()) {
      var share = terms.shares().of(seat, id, 0);
      // Tickets that have this category and kind already need no price in the series.
      if (share.isEmpty() && first.isEmpty()) {
        throw refusal(
            id, Subscriptions.notSold(seat.getSeatId(), seat.getCategory(), seat.getKindId()));
      }
      agreed.addSharesMinor(share.or(() -> terms.shares().ofOld(seat.getKey(), id)).orElse(0L));
    }
    return agreed.build();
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

  static ApiErrors.CallException refusal(String eventId, Refusal refusal) {
    var part = OrderPart.newBuilder().setBooking(BookingRefs.of(eventId, "")).build();
    return ApiErrors.refusal(OrderSaga.naming(part, refusal));
  }
}
