package dev.usher.app.subscription;

import static dev.usher.environment.Waiting.await;

import dev.usher.api.order.v1.Subscription;
import dev.usher.api.order.v1.Subscription.State;
import dev.usher.app.agreement.AgreedSeats;
import dev.usher.app.party.Parties;
import dev.usher.app.party.Party;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.StandsFor;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.seats.subscription.SeriesHolder;
import dev.usher.seats.subscription.SeriesHolder.Standing;
import dev.usher.seats.subscription.SubscriptionReader;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One subscription as staff see it: what was agreed, and the tickets of its dates to come.
 *
 * @param series has only its id if it is deleted
 * @param named the date by which the caller has named the subscription
 * @param rows none if a later subscription of the holder has replaced it, or if a change has joined
 *     a partly paid reservation with other subscriptions and these are its unpaid dates
 * @param lastEventId the agreed date that has the newest plan of the hall
 * @param dates those that are still to come, by their start
 * @param ended the dates to come that a change would give back to a subscription without any
 */
record HeldSubscription(
    SeriesRecord series,
    BookingRecord named,
    SeriesHolder holder,
    List<SubscriptionRow> rows,
    String lastEventId,
    List<HeldSubscription.Date> dates,
    List<HeldSubscription.Date> ended) {

  /** A ticket, the booking that has it, and the agreed seat and date that it stands for. */
  record Ticket(BookingRecord booking, TicketLine line, String category, StandsFor link) {
    String seatId() {
      return line.getSeatId();
    }

    boolean has(String otherCategory, String kindId) {
      return category.equals(otherCategory) && line.getKindId().equals(kindId);
    }
  }

  /** The tickets at one event, which is an agreed date or a night that one was changed to. */
  record Date(SeatGroupView.Event event, List<Ticket> tickets) {
    List<BookingRecord> bookings() {
      return tickets.stream().map(Ticket::booking).distinct().toList();
    }

    String eventId() {
      return event.eventId();
    }
  }

  /** Fails with NOT_FOUND unless the name is that of a subscription's date. */
  static HeldSubscription read(String name, CallContext call) {
    var ids = ResourceNames.parseEventResource(name, "bookings", "name", call.fields());
    call.check();
    var named =
        call.readBooking(BookingRefs.of(ids.eventId(), ids.id()))
            .filter(booking -> !Subscriptions.seriesOf(booking).isEmpty())
            .orElseThrow(() -> ApiErrors.notFound(name));
    var seriesId = Subscriptions.seriesOf(named);
    var series =
        call.read(BookingName.ORDERS, view -> view.orders().series(seriesId))
            .orElse(
                SeriesRecord.newBuilder().setSeriesId(seriesId).setDisplayName(seriesId).build());
    var holder = await(reader(call).holder(seriesId, named.getUserId()));
    var own = bookingsOf(holder, named);
    var rows = holder.rowsOf(named);
    var dates =
        toCome(
            own.stream()
                .filter(each -> BookingStatus.hasSeats(each) && each.getRedemptionsCount() == 0),
            (bookings, view) ->
                bookings.stream().flatMap(each -> ticketsOf(holder, each, view)).toList(),
            call);
    var lastId = lastEventId(rows, call).orElse(named.getEventId());
    var held = new HeldSubscription(series, named, holder, rows, lastId, dates, List.of());
    return dates.isEmpty() && rows.stream().noneMatch(holder::counts)
        ? new HeldSubscription(series, named, holder, rows, lastId, dates, held.endedDates(call))
        : held;
  }

  /** A correction of the plan leaves out the events that have begun or are cancelled. */
  private static Optional<String> lastEventId(List<SubscriptionRow> rows, CallContext call) {
    var ids = rows.stream().flatMap(row -> row.getEventIdsList().stream()).distinct().toList();
    var lastFirst =
        call.readAll(
            view -> ids.stream().flatMap(id -> view.event(id).stream()).toList(),
            Comparator.comparing((SeatGroupView.Event event) -> !event.row().hasCancellation())
                .thenComparingLong(SeatGroupView.Event::startTimeMs)
                .thenComparing(SeatGroupView.Event::eventId)
                .reversed());
    return lastFirst.stream().findFirst().map(SeatGroupView.Event::eventId);
  }

  static SubscriptionReader reader(CallContext call) {
    return new SubscriptionReader(call.seats(), call.timeout());
  }

  /** Returns the subscription's bookings, also the past and the returned ones. */
  List<BookingRecord> allBookings() {
    return bookingsOf(holder, named);
  }

  private static List<BookingRecord> bookingsOf(SeriesHolder holder, BookingRecord named) {
    var key = Subscriptions.keyOf(named);
    return holder.bookings().stream()
        .filter(each -> Subscriptions.keyOf(each).equals(key))
        .toList();
  }

  static boolean isToCome(SeatGroupView.Event event, SeatGroupView view) {
    return Subscriptions.isToCome(event.row(), view.timeMs());
  }

  /** Makes a date of the bookings at each event that is to come. */
  private static List<Date> toCome(
      Stream<BookingRecord> bookings,
      BiFunction<List<BookingRecord>, SeatGroupView, List<Ticket>> tickets,
      CallContext call) {
    var byEvent = bookings.collect(Collectors.groupingBy(BookingRecord::getEventId));
    return call.readAll(
        view ->
            byEvent.entrySet().stream()
                .flatMap(each ->
                    view.event(each.getKey()).stream()
                        .filter(event -> isToCome(event, view))
                        .map(event -> new Date(event, tickets.apply(each.getValue(), view))))
                .filter(date -> !date.tickets().isEmpty())
                .toList(),
        Comparator.<Date>comparingLong(date -> date.event().startTimeMs())
            .thenComparing(Date::eventId));
  }

  /**
   * Returns the agreed dates to come, each with the agreed seats and its newest booking. A night to
   * which a reservation was moved takes the place of its date.
   */
  private List<Date> endedDates(CallContext call) {
    var last =
        allBookings().stream()
            .filter(each -> each.getState() == BookingRecord.State.STATE_CANCELLED)
            .filter(each -> !each.getCounter().hasSuccessor())
            .toList();
    var moved =
        last.stream()
            .filter(each -> !eventIds().contains(each.getEventId()))
            .flatMap(each -> reservedAt(each).map(line -> holder.standsFor(each, line)))
            .map(StandsFor::getEventId)
            .collect(Collectors.toSet());
    return toCome(
        last.stream().filter(each -> !moved.contains(each.getEventId()) || !isAgreed(each)),
        (bookings, view) ->
            isAgreed(bookings.getLast())
                ? agreedAt(bookings.getLast())
                : reservedAt(bookings.getLast(), view),
        call);
  }

  private boolean isAgreed(BookingRecord date) {
    return eventIds().contains(date.getEventId());
  }

  private Stream<TicketLine> reservedAt(BookingRecord night) {
    return night.getLinesList().stream()
        .filter(line -> !rows.isEmpty() && night.getCounter().hasKeeping());
  }

  private List<Ticket> reservedAt(BookingRecord night, SeatGroupView view) {
    return reservedAt(night)
        .map(line ->
            new Ticket(
                night,
                TicketLine.newBuilder()
                    .setSeatId(line.getSeatId())
                    .setKindId(line.getKindId())
                    .setPriceMinor(line.getPriceMinor())
                    .build(),
                categoryOf(night.getEventId(), line, view),
                holder.standsFor(night, line)))
        .toList();
  }

  private List<Ticket> agreedAt(BookingRecord date) {
    var tickets = new ArrayList<Ticket>();
    for (var row : rows) {
      int at = row.getEventIdsList().indexOf(date.getEventId());
      for (var seat : at < 0 ? List.<AgreedSeat>of() : holder.seatsOf(row)) {
        long share = seat.getSharesMinor(at);
        var line = TicketLine.newBuilder().setSeatId(seat.getSeatId()).setKindId(seat.getKindId());
        var link = StandsFor.newBuilder().setEventId(date.getEventId()).setSeatKey(seat.getKey());
        tickets.add(
            new Ticket(
                date,
                line.setPriceMinor(share).build(),
                seat.getCategory(),
                link.setShareMinor(share).build()));
      }
    }
    return tickets;
  }

  /** Reads the purchases that have dates of this subscription. */
  List<Purchase> purchases(CallContext call) {
    var all = allBookings();
    return all.stream()
        .map(await(PurchaseReader.read(all, call.seats(), call.timeout()))::of)
        .distinct()
        .toList();
  }

  private static Stream<Ticket> ticketsOf(
      SeriesHolder holder, BookingRecord booking, SeatGroupView view) {
    return Reservations.lines(booking).stream()
        .map(line ->
            new Ticket(
                booking,
                line,
                categoryOf(booking.getEventId(), line, view),
                holder.standsFor(booking, line)));
  }

  static String categoryOf(String eventId, TicketLine line, SeatGroupView view) {
    return view.seat(eventId, line.getSeatId()).map(SeatGroupView.Seat::category).orElse("");
  }

  /** Returns the holder's other rows that have the seats for which these dates' tickets stand. */
  List<SubscriptionRow> joinedRows() {
    if (!rows.isEmpty()) {
      return List.of();
    }
    return holder.sold().stream()
        .map(SeriesHolder::withKeys)
        .filter(row -> row.getSeatsList().stream().anyMatch(this::hasTicketFor))
        .toList();
  }

  private boolean hasTicketFor(AgreedSeat seat) {
    return links().anyMatch(link -> link.getSeatKey() == seat.getKey());
  }

  /** Returns what the tickets stand for, without the further ones. */
  private Stream<StandsFor> links() {
    return dates.stream()
        .flatMap(date -> date.tickets().stream())
        .map(Ticket::link)
        .filter(link -> link.getSeatKey() != 0);
  }

  /** Returns what is agreed for these dates: their own rows, or their part of the joined rows. */
  List<SubscriptionRow> agreed() {
    var parts = joinedRows().stream().map(row -> withSeats(row, this::hasTicketFor));
    return Stream.concat(rows.stream(), parts).toList();
  }

  static SubscriptionRow withSeats(SubscriptionRow row, Predicate<AgreedSeat> stays) {
    var seats = row.getSeatsList().stream().filter(stays).toList();
    return row.toBuilder().clearSeats().addAllSeats(seats).build();
  }

  /**
   * Returns the agreed seats. If the subscriber has other seats at each date, those of the first
   * date to come that has as many stand for them.
   */
  List<AgreedSeat> seats() {
    var seen = new HashSet<String>();
    return allSeats().stream()
        .filter(seat -> seat.getSeatId().isEmpty() || seen.add(seat.getSeatId()))
        .toList();
  }

  /** As {@link #seats}, but a seat that was bought twice, for different dates, is there twice. */
  List<AgreedSeat> allSeats() {
    var agreed = rows.stream().flatMap(row -> holder.seatsOf(row).stream()).toList();
    if (hasFixedSeats() || dates.isEmpty()) {
      return agreed;
    }
    var keys = agreed.stream().map(AgreedSeat::getKey).collect(Collectors.toSet());
    var shown = new LinkedHashMap<Long, AgreedSeat>();
    for (var ticket : shownDate().tickets()) {
      long key = ticket.link().getSeatKey();
      if (rows.isEmpty() ? key != 0 : keys.contains(key)) {
        shown.putIfAbsent(
            key,
            AgreedSeat.newBuilder()
                .setKey(key)
                .setSeatId(ticket.seatId())
                .setKindId(ticket.line().getKindId())
                .setCategory(ticket.category())
                .build());
      }
    }
    return List.copyOf(shown.values());
  }

  private boolean hasFixedSeats() {
    return !rows.isEmpty()
        && rows.stream()
            .flatMap(row -> row.getSeatsList().stream())
            .noneMatch(seat -> seat.getSeatId().isEmpty());
  }

  private Date shownDate() {
    int count = rows.stream().mapToInt(SubscriptionRow::getSeatsCount).sum();
    return dates.stream()
        .filter(date -> date.tickets().size() == count)
        .findFirst()
        .orElse(dates.getFirst());
  }

  /** The seat's own tickets are asked first, since an import names kinds that no event has. */
  String kindName(AgreedSeat seat, SeatGroupView.Event event) {
    return holder.bookings().reversed().stream()
        .flatMap(booking -> booking.getLinesList().stream())
        .filter(line ->
            line.getSeatId().equals(seat.getSeatId()) && line.getKindId().equals(seat.getKindId()))
        .map(TicketLine::getKindDisplayName)
        .findFirst()
        .or(() ->
            TicketPrice.of(event.priceList(), seat.getCategory(), seat.getKindId())
                .map(price -> price.kind().getDisplayName()))
        .orElse("");
  }

  /** Returns the party that has the {@link #seats}. Without any, the named date stands for them. */
  Party party(CallContext call) {
    var eventId = homeEventId();
    var agreed =
        call.readStale(
            eventId,
            view -> {
              var event = view.event(eventId).orElseThrow();
              var lines =
                  seats().stream()
                      .map(seat ->
                          TicketLine.newBuilder()
                              .setSeatId(seat.getSeatId())
                              .setKindId(seat.getKindId())
                              .setKindDisplayName(kindName(seat, event))
                              .build());
              return Party.of(eventId, lines.toList(), "", view);
            });
    return agreed.members().isEmpty() ? Parties.ofBooking(named, call) : agreed;
  }

  /** Returns the event whose plan has the {@link #seats}. */
  String homeEventId() {
    return hasFixedSeats() || (dates.isEmpty() && !rows.isEmpty())
        ? lastEventId
        : dates.isEmpty() ? named.getEventId() : shownDate().eventId();
  }

  /** Returns the agreed dates, those that are over included. */
  List<String> eventIds() {
    var stored = agreed().stream().flatMap(row -> row.getEventIdsList().stream());
    var ofTickets = rows.isEmpty() ? links().map(StandsFor::getEventId) : Stream.<String>empty();
    return Stream.concat(stored, ofTickets).distinct().toList();
  }

  /** Returns the dates whose tickets a change decides. After the last date there are none. */
  List<Date> changingDates() {
    return dates.isEmpty() ? ended : dates;
  }

  /** Returns the dates at which new seats must be free. */
  List<Date> decidingDates() {
    var own = changingDates().stream().filter(date -> eventIds().contains(date.eventId())).toList();
    return own.isEmpty() ? changingDates() : own;
  }

  /** Returns the event at which a change names its seats. */
  String choiceEventId() {
    return changingDates().isEmpty() ? homeEventId() : decidingDates().getFirst().eventId();
  }

  /** Whether the subscription counts, so that there is a renewal to give notice of. */
  boolean isRunning() {
    return rows.stream().anyMatch(holder::counts);
  }

  boolean hasNotice() {
    return isRunning() && rows.stream().allMatch(SubscriptionRow::getNotice);
  }

  Subscription.State state() {
    var all = rows.stream().map(holder::standing).collect(Collectors.toSet());
    if (!dates.isEmpty()) {
      return Reservations.isOpen(bookings().getFirst()) ? State.STATE_RESERVED : State.STATE_SOLD;
    }
    if (all.contains(Standing.SOLD) && !Subscriptions.isUnsold(named)) {
      return State.STATE_SOLD;
    }
    if (all.contains(Standing.DECLINED)) {
      return State.STATE_DECLINED;
    }
    return all.contains(Standing.LAPSED) ? State.STATE_LAPSED : State.STATE_ENDED;
  }

  /** Whether a change is possible, with {@code allow_ended} if no date is left. */
  boolean canChange() {
    return !changingDates().isEmpty()
        || (!rows.isEmpty() && !Subscriptions.isUnsold(named) && holder.hasTickets());
  }

  /** Whether a decline is possible, with {@code allow_ended} if no date is left. */
  boolean canDecline() {
    return !dates.isEmpty() || state() == State.STATE_SOLD || state() == State.STATE_LAPSED;
  }

  /** Returns those of the seats that are agreed with other subscribers of these dates. */
  AgreedSeats ofOthers(Set<String> seatIds, CallContext call) {
    return AgreedSeats.read(series, eventIds(), seatIds, holder.userId(), call);
  }

  List<BookingRecord> bookings() {
    return dates.stream().flatMap(date -> date.bookings().stream()).toList();
  }

  String currency() {
    return named.getCurrency();
  }

  long totalMinor() {
    return bookings().stream().mapToLong(each -> TicketLines.left(Reservations.lines(each))).sum();
  }

  String etag() {
    var content = OrderTerms.newBuilder();
    // A guess follows from the bookings, so a tag from before the upgrade stays valid.
    rows.stream()
        .filter(row -> row.getRevision() > 0)
        .forEach(row -> content.getSubscriptionWriteBuilder().addRemoved(SeriesHolder.refOf(row)));
    for (var booking : bookings()) {
      content
          .addPartsBuilder()
          .setBooking(BookingRefs.of(booking))
          .setReservation(Reservations.isOpen(booking))
          .getRebookingBuilder()
          .addAllLines(booking.getLinesList());
    }
    return ContentEtag.of(content.build());
  }
}
