package dev.usher.grpc.order;

import static dev.usher.environment.Waiting.await;

import dev.usher.api.booking.v1.SeatMap;
import dev.usher.api.order.v1.Subscription;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.booking.BalanceMessages;
import dev.usher.grpc.booking.BookingProtoMapper;
import dev.usher.grpc.booking.OfferedActions;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a subscription as one thing from the bookings of its dates. It is not stored.
 *
 * @param series has only its id if it is deleted
 * @param named the date by which the caller has named the subscription
 * @param dates those that are still to come, by their start
 */
record HeldSubscription(
    SeriesRecord series, BookingRecord named, List<HeldSubscription.Date> dates) {
  /** How many of a user's bookings in one seat group are read, the newest first. */
  private static final int BOOKINGS_READ = 1_000;

  /** A ticket, and the booking that has it. */
  record Ticket(BookingRecord booking, TicketLine line, String category) {
    String seatId() {
      return line.getSeatId();
    }
  }

  record Date(SeatGroupView.Event event, List<Ticket> tickets) {
    List<BookingRecord> bookings() {
      return tickets.stream().map(Ticket::booking).distinct().toList();
    }

    List<String> seatIds() {
      return tickets.stream().map(Ticket::seatId).sorted().toList();
    }
  }

  /** Fails with NOT_FOUND unless the name is that of a subscription's date. */
  static HeldSubscription read(String name, CallContext call) {
    var ids = ResourceNames.parseEventResource(name, "bookings", "name", call.fields());
    call.check();
    var named =
        call.readBooking(Exchanges.ref(ids.eventId(), ids.id()))
            .filter(booking -> !Subscriptions.seriesOf(booking).isEmpty())
            .orElseThrow(() -> ApiErrors.notFound(name));
    var seriesId = Subscriptions.seriesOf(named);
    var series =
        call.read(BookingName.ORDERS, view -> view.orders().series(seriesId))
            .orElse(
                SeriesRecord.newBuilder().setSeriesId(seriesId).setDisplayName(seriesId).build());
    return new HeldSubscription(
        series,
        named,
        call.readAll(
            view -> datesIn(view, named),
            Comparator.<Date>comparingLong(date -> date.event().startTimeMs())
                .thenComparing(date -> date.event().eventId())));
  }

  private static List<Date> datesIn(SeatGroupView view, BookingRecord named) {
    var byEvent =
        bookingsIn(view, named)
            .filter(each -> BookingStatus.hasSeats(each) && each.getRedemptionsCount() == 0)
            .collect(Collectors.groupingBy(BookingRecord::getEventId));
    return byEvent.keySet().stream()
        .flatMap(id -> view.event(id).stream())
        .filter(event -> !event.row().hasCancellation() && event.startTimeMs() > view.timeMs())
        .map(
            event ->
                new Date(
                    event,
                    byEvent.getOrDefault(event.eventId(), List.of()).stream()
                        .flatMap(booking -> ticketsOf(booking, view))
                        .toList()))
        .toList();
  }

  /** Returns the subscription's bookings in one group, also the past and the returned ones. */
  private static Stream<BookingRecord> bookingsIn(SeatGroupView view, BookingRecord named) {
    var key = Subscriptions.keyOf(named);
    return view
        .bookingsOf(UserBookingsQuery.newest(named.getUserId(), BOOKINGS_READ))
        .reversed()
        .stream()
        .filter(each -> Subscriptions.keyOf(each).equals(key));
  }

  /** Reads the purchases that have dates of this subscription. */
  private List<Purchase> purchases(CallContext call) {
    var all = call.readAllStale(view -> bookingsIn(view, named).toList());
    return all.stream()
        .map(await(PurchaseReader.read(all, call.seats(), call.timeout()))::of)
        .distinct()
        .toList();
  }

  private static Stream<Ticket> ticketsOf(BookingRecord booking, SeatGroupView view) {
    return Reservations.lines(booking).stream()
        .map(line -> new Ticket(booking, line, categoryOf(booking.getEventId(), line, view)));
  }

  static String categoryOf(String eventId, TicketLine line, SeatGroupView view) {
    return view.seat(eventId, line.getSeatId()).map(SeatGroupView.Seat::category).orElse("");
  }

  /**
   * Returns the date whose seats count as the subscription's usual seats: the first date with the
   * most frequent seats. In a tie, a date that belongs to the series wins.
   */
  Date usual() {
    var counts =
        dates.stream().collect(Collectors.groupingBy(Date::seatIds, Collectors.counting()));
    return Collections.max(
        dates,
        Comparator.<Date>comparingLong(date -> counts.getOrDefault(date.seatIds(), 0L))
            .thenComparing(date -> series.getEventIdsList().contains(date.event().eventId())));
  }

  List<BookingRecord> bookings() {
    return dates.stream().flatMap(date -> date.bookings().stream()).toList();
  }

  String currency() {
    return bookings().getFirst().getCurrency();
  }

  long totalMinor() {
    return bookings().stream().mapToLong(each -> TicketLines.left(Reservations.lines(each))).sum();
  }

  String etag() {
    var content = OrderTerms.newBuilder();
    for (var booking : bookings()) {
      content
          .addPartsBuilder()
          .setBooking(Exchanges.refOf(booking))
          .setReservation(Reservations.isOpen(booking))
          .getRebookingBuilder()
          .addAllLines(booking.getLinesList());
    }
    return ContentEtag.of(content.build());
  }

  Subscription toProto(CallContext call) {
    var shown =
        Subscription.newBuilder()
            .setSeries(Subscriptions.name(series.getSeriesId()))
            .setDisplayName(series.getDisplayName())
            .setEtag(etag());
    var purchases = purchases(call);
    shown.addAllActions(OfferedActions.ofSubscription(bookings(), purchases, call));
    purchases.forEach(each -> shown.addPurchases(each.name()));
    BalanceMessages.sum(purchases.stream().map(Purchase::balance)).ifPresent(shown::setBalance);
    if (dates.isEmpty()) {
      return shown.build();
    }
    var first = bookings().getFirst();
    bookings().forEach(each -> shown.addBookings(BookingProtoMapper.booking(each).orElseThrow()));
    var usual = usual();
    var eventId = usual.event().eventId();
    var plan = call.readStale(eventId, view -> view.planOfEvent(eventId).orElseThrow().history());
    for (var ticket : usual.tickets()) {
      var one = BookingRecord.newBuilder().addSeatIds(ticket.seatId()).build();
      var kindId = ticket.line().getKindId();
      shown
          .addTicketsBuilder()
          .setSeat(OrderProtoMapper.seats(one, usual.event().row(), plan).getFirst())
          .setCategory(ticket.category())
          .setKindId(kindId.isEmpty() ? TicketPrice.FULL : kindId)
          .setKindDisplayName(ticket.line().getKindDisplayName());
    }
    return shown
        .setTotal(MoneyCodec.toProto(totalMinor(), currency()))
        .setReserved(Reservations.isOpen(first))
        .setMap(map(call))
        .build();
  }

  /**
   * Returns the map of the seats that are available at all dates. The usual seats count as
   * available, even where a date has other seats in their place.
   */
  private SeatMap map(CallContext call) {
    var halls =
        dates.stream().map(date -> SeriesHolds.Hall.read(date.event().eventId(), call)).toList();
    var offer = new SeriesHolds.Offer(series, List.of());
    var open = new HashSet<>(SeriesHolds.Hall.inAll(halls, offer::has));
    open.addAll(usual().seatIds());
    return halls.getFirst().mapOf(open);
  }
}
