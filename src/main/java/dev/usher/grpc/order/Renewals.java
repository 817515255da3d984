package dev.usher.grpc.order;

import static dev.usher.environment.Waiting.await;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.usher.api.order.v1.Subscriber.Renewal;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.grpc.CallContext;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CounterTerms;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.TicketLine;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out which subscribers of an earlier series have renewed for this one. The result follows
 * from the bookings, and is not stored.
 */
final class Renewals {
  /**
   * The state of one subscriber's renewal.
   *
   * @param bookings the open reservations first, then those with tickets, then the newest
   * @param kinds by seat, the tickets that the renewal keeps for the subscriber: those of the
   *     earlier series, or those that were agreed before they lapsed, and none that were given up
   * @param hasFreeSeats whether these seats can be had at all dates
   */
  record Progress(
      Renewal status,
      List<BookingRecord> bookings,
      SortedMap<String, String> kinds,
      boolean hasFreeSeats) {
    /** The terms of the newest reservations, if the renewal has ended because they lapsed. */
    Optional<CounterTerms> lapsed() {
      return lapsedAmong(bookings).stream().map(BookingRecord::getCounter).findFirst();
    }

    /** The seats that the subscriber has, or had until they lapsed, at most of the dates. */
    List<String> newSeatIds() {
      var held = bookings.stream().filter(BookingStatus::hasSeats).toList();
      return usual(held.isEmpty() ? lapsedAmong(bookings) : held)
          .<List<String>>map(BookingRecord::getSeatIdsList)
          .orElse(List.of());
    }
  }

  /** The newest reservations, if they have lapsed and the subscriber has nothing else. */
  private static List<BookingRecord> lapsedAmong(List<BookingRecord> sorted) {
    if (sorted.isEmpty() || BookingStatus.hasSeats(sorted.getFirst())) {
      return List.of();
    }
    var newestId = sorted.getFirst().getCounter().getKeeping().getId();
    return sorted.stream()
        .filter(each -> each.getCounter().getLapsed())
        .filter(each -> each.getCounter().getKeeping().getId().equals(newestId))
        .toList();
  }

  /** The first date that has the most frequent seats. */
  private static Optional<BookingRecord> usual(List<BookingRecord> dates) {
    var seats = dates.stream().map(each -> Set.copyOf(each.getSeatIdsList())).toList();
    return dates.stream()
        .max(
            Comparator.comparingInt(
                each -> Collections.frequency(seats, Set.copyOf(each.getSeatIdsList()))));
  }

  private final ListMultimap<String, BookingRecord> bySubscriber = ArrayListMultimap.create();
  private final Set<String> available;

  private Renewals(Set<String> available) {
    this.available = available;
  }

  /**
   * Reads the renewals by scanning the series' bookings. A held seat counts as available, since an
   * interrupted renewal may hold it.
   *
   * @param subscribers the bookings of the earlier series, by user
   */
  static Renewals read(
      SeriesRecord series, Map<String, List<BookingRecord>> subscribers, CallContext call) {
    var available =
        SeriesHolds.Hall.inAll(
            dates(series, call),
            seat ->
                isOpenTo(series, seat)
                    || (seat.block().isEmpty() && seat.state() == SeatGroupView.SeatState.HELD));
    var renewals = new Renewals(available);
    // This linearizable read makes the stale reads below see every merge.
    call.readDirectory(AccountDirectoryView::revision);
    var formerBySeat = new HashMap<String, BookingRecord>();
    subscribers
        .values()
        .forEach(
            own -> Subscriptions.seatsOf(own).forEach(id -> formerBySeat.put(id, own.getFirst())));
    for (var own : Subscribers.bookings(series, Renewals::hadSeats, call).values()) {
      for (var booking : own) {
        renewedBy(booking, formerBySeat, subscribers.keySet(), call)
            .forEach(id -> renewals.bySubscriber.put(id, booking));
      }
    }
    return renewals;
  }

  /**
   * The subscribers whose seats the same person has in this booking, or else its own user. A
   * customer renews for its duplicates, and a guest may come back with an account.
   */
  private static List<String> renewedBy(
      BookingRecord booking,
      Map<String, BookingRecord> formerBySeat,
      Set<String> subscribers,
      CallContext call) {
    var ids =
        Stream.concat(
                booking.getSeatIdsList().stream(),
                booking.getLinesList().stream().map(TicketLine::getSeatId))
            .map(formerBySeat::get)
            .filter(Objects::nonNull)
            .distinct()
            .filter(
                former ->
                    former.getUserId().equals(booking.getUserId())
                        || await(
                            call.directory()
                                .replica()
                                .readStale(view -> isSamePerson(view, former, booking))))
            .map(BookingRecord::getUserId)
            .toList();
    if (!ids.isEmpty()) {
      return ids;
    }
    var userId = booking.getUserId();
    // An invitation that went to the customer of a duplicate may have got other seats since.
    return subscribers.contains(userId) || !booking.getCounter().getKeeping().getRenewal()
        ? List.of(userId)
        : await(
            call.directory().replica().readStale(view -> List.copyOf(view.idsOfCustomer(userId))));
  }

  private static boolean hadSeats(BookingRecord booking) {
    return BookingStatus.hasSeats(booking)
        || booking.getState() == BookingRecord.State.STATE_CANCELLED
        || booking.getState() == BookingRecord.State.STATE_RELEASED;
  }

  /** Returns the dates of the series that are not cancelled. */
  static List<SeriesHolds.Hall> dates(SeriesRecord series, CallContext call) {
    return series.getEventIdsList().stream()
        .map(id -> SeriesHolds.Hall.read(id, call))
        .filter(hall -> !hall.event().row().hasCancellation())
        .toList();
  }

  static boolean isOpenTo(SeriesRecord series, SeatGroupView.Seat seat) {
    return seat.block().isEmpty()
        ? seat.state() == SeatGroupView.SeatState.FREE
        : seat.block().equals(Subscriptions.renewalBlock(series.getSeriesId()))
            || seat.block().equals(series.getBlock());
  }

  /**
   * Returns the state of one subscriber's renewal.
   *
   * @param former the subscriber's bookings of the earlier series
   */
  Progress of(String userId, List<BookingRecord> former) {
    var own =
        bySubscriber.get(userId).stream()
            .sorted(
                Comparator.comparing((BookingRecord each) -> !Reservations.isOpen(each))
                    .thenComparing(each -> !BookingStatus.hasTickets(each))
                    .thenComparingLong(
                        each -> BookingStatus.hasSeats(each) ? 0 : -each.getCreateTimeMillis()))
            .toList();
    var kinds = formerKinds(former);
    var agreed = usual(lapsedAmong(own));
    if (agreed.isPresent()) {
      kinds.clear();
      agreed.get().getLinesList().forEach(line -> kinds.put(line.getSeatId(), line.getKindId()));
    } else if (!own.isEmpty()) {
      var held =
          own.stream()
              .filter(BookingStatus::hasSeats)
              .flatMap(each -> each.getSeatIdsList().stream());
      kinds.keySet().retainAll(held.collect(Collectors.toSet()));
    }
    boolean isFree = !kinds.isEmpty() && available.containsAll(kinds.keySet());
    return new Progress(statusOf(own, isFree), own, kinds, isFree);
  }

  private static Renewal statusOf(List<BookingRecord> sorted, boolean isFree) {
    if (sorted.isEmpty()) {
      return isFree ? Renewal.RENEWAL_NOT_INVITED : Renewal.RENEWAL_SEAT_TAKEN;
    }
    if (Reservations.isOpen(sorted.getFirst())) {
      return Renewal.RENEWAL_OPEN;
    }
    return BookingStatus.hasTickets(sorted.getFirst())
        ? Renewal.RENEWAL_RENEWED
        : Renewal.RENEWAL_ENDED;
  }

  /**
   * Returns the kind of ticket for each seat of the earlier series: the first kind that a current
   * date gives the seat, or else the full price.
   */
  private static SortedMap<String, String> formerKinds(List<BookingRecord> former) {
    var kinds = new TreeMap<String, String>();
    Subscriptions.seatsOf(former).forEach(id -> kinds.put(id, ""));
    Subscriptions.currentDates(former).stream()
        .flatMap(booking -> Reservations.lines(booking).stream())
        .forEach(line -> kinds.replace(line.getSeatId(), "", line.getKindId()));
    return kinds;
  }

  private static boolean isSamePerson(
      AccountDirectoryView view, BookingRecord one, BookingRecord other) {
    var first = view.contactOf(one.getUserId(), one.getEventId(), one.getBookingId()).orElse(null);
    return first != null
        && view.contactOf(other.getUserId(), other.getEventId(), other.getBookingId())
            .filter(
                second ->
                    second.userId().equals(first.userId())
                        || (!first.email().isEmpty() && second.email().equals(first.email())))
            .isPresent();
  }
}
