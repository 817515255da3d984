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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How far the subscribers of an earlier series have got with this one. It follows from the
 * bookings, and is not stored.
 */
final class Renewals {
  /**
   * @param bookings the open reservations first, then those with tickets, then the newest
   * @param hasFreeSeats whether the subscriber's seats can be had at all dates
   */
  record Progress(Renewal status, List<BookingRecord> bookings, boolean hasFreeSeats) {
    /** The terms of the newest reservations, if the renewal has ended because they lapsed. */
    Optional<CounterTerms> lapsed() {
      if (status != Renewal.RENEWAL_ENDED) {
        return Optional.empty();
      }
      var newestId = bookings.getFirst().getCounter().getKeeping().getId();
      return bookings.stream()
          .map(BookingRecord::getCounter)
          .filter(terms -> terms.getLapsed() && terms.getKeeping().getId().equals(newestId))
          .findFirst();
    }

    /** Whether the subscriber has declined, or has paid and was refunded. */
    boolean hasDeclined() {
      return status == Renewal.RENEWAL_ENDED && lapsed().isEmpty();
    }
  }

  private final ListMultimap<String, BookingRecord> bySubscriber = ArrayListMultimap.create();
  private final Set<String> available;

  private Renewals(Set<String> available) {
    this.available = available;
  }

  /**
   * Scans the series' bookings. A held seat counts as available, since an interrupted renewal may
   * hold it.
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
    call.readDirectory(
        AccountDirectoryView::revision); // so that the stale reads below see every merge
    var formerBySeat = new HashMap<String, BookingRecord>();
    subscribers
        .values()
        .forEach(
            own -> Subscriptions.seatsOf(own).forEach(id -> formerBySeat.put(id, own.getFirst())));
    for (var own : Subscribers.bookings(series, Renewals::hadSeats, call).values()) {
      for (var booking : own) {
        renewedBy(booking, formerBySeat, call)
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
      BookingRecord booking, Map<String, BookingRecord> formerBySeat, CallContext call) {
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
    return ids.isEmpty() ? List.of(booking.getUserId()) : ids;
  }

  private static boolean hadSeats(BookingRecord booking) {
    return BookingStatus.hasSeats(booking)
        || booking.getState() == BookingRecord.State.STATE_CANCELLED
        || booking.getState() == BookingRecord.State.STATE_RELEASED;
  }

  /** Those that are not cancelled. */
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
   * @param seatIds the subscriber's in the earlier series
   */
  Progress of(String userId, List<String> seatIds) {
    var own =
        bySubscriber.get(userId).stream()
            .sorted(
                Comparator.comparing((BookingRecord each) -> !Reservations.isOpen(each))
                    .thenComparing(each -> !BookingStatus.hasTickets(each))
                    .thenComparingLong(
                        each -> BookingStatus.hasSeats(each) ? 0 : -each.getCreateTimeMillis()))
            .toList();
    boolean isFree = !seatIds.isEmpty() && available.containsAll(seatIds);
    if (own.isEmpty()) {
      return new Progress(
          isFree ? Renewal.RENEWAL_NOT_INVITED : Renewal.RENEWAL_SEAT_TAKEN, own, isFree);
    }
    if (Reservations.isOpen(own.getFirst())) {
      return new Progress(Renewal.RENEWAL_OPEN, own, isFree);
    }
    return new Progress(
        BookingStatus.hasTickets(own.getFirst()) ? Renewal.RENEWAL_RENEWED : Renewal.RENEWAL_ENDED,
        own,
        isFree);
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
