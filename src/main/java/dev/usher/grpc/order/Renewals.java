package dev.usher.grpc.order;

import dev.usher.api.order.v1.Subscriber.Renewal;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.grpc.CallContext;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SeriesRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How far the subscribers of an earlier series have got with this one. It follows from the
 * bookings, and is not stored.
 */
final class Renewals {
  /**
   * @param bookings the open reservations first
   */
  record Progress(Renewal status, List<BookingRecord> bookings) {}

  private final Map<String, List<BookingRecord>> byUser;
  private final Map<String, String> userBySeat = new HashMap<>();
  private final Set<String> available;
  private final CallContext call;

  private Renewals(
      Map<String, List<BookingRecord>> byUser, Set<String> available, CallContext call) {
    this.byUser = byUser;
    this.available = available;
    this.call = call;
    byUser.forEach(
        (userId, own) ->
            Subscriptions.seatsOf(own).forEach(seatId -> userBySeat.put(seatId, userId)));
  }

  /**
   * Scans the series' bookings. A held seat counts as available, since an interrupted renewal may
   * hold it.
   */
  static Renewals read(SeriesRecord series, CallContext call) {
    var available =
        SeriesHolds.Hall.inAll(
            dates(series, call),
            seat ->
                isOpenTo(series, seat)
                    || (seat.block().isEmpty() && seat.state() == SeatGroupView.SeatState.HELD));
    return new Renewals(Subscribers.bookings(series, Renewals::hadSeats, call), available, call);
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
        Stream.concat(
                byUser.getOrDefault(userId, List.of()).stream(),
                underAnotherUser(userId, seatIds).stream())
            .sorted(
                Comparator.comparing((BookingRecord each) -> !Reservations.isOpen(each))
                    .thenComparing(each -> !BookingStatus.hasTickets(each)))
            .toList();
    if (own.isEmpty()) {
      return new Progress(
          !seatIds.isEmpty() && available.containsAll(seatIds)
              ? Renewal.RENEWAL_NOT_INVITED
              : Renewal.RENEWAL_SEAT_TAKEN,
          own);
    }
    if (Reservations.isOpen(own.getFirst())) {
      return new Progress(Renewal.RENEWAL_OPEN, own);
    }
    return new Progress(
        BookingStatus.hasTickets(own.getFirst()) ? Renewal.RENEWAL_RENEWED : Renewal.RENEWAL_ENDED,
        own);
  }

  /** A guest may have bought the same seats with an account, or as another guest at the counter. */
  private List<BookingRecord> underAnotherUser(String userId, List<String> seatIds) {
    var buyerId = seatIds.isEmpty() ? userId : userBySeat.getOrDefault(seatIds.getFirst(), userId);
    return !buyerId.equals(userId)
            && call.readDirectory(view -> isSamePerson(view, userId, buyerId))
        ? byUser.getOrDefault(buyerId, List.of())
        : List.of();
  }

  private static boolean isSamePerson(AccountDirectoryView view, String oneId, String otherId) {
    var email = view.user(oneId).map(User::email).filter(address -> !address.isEmpty());
    var customerId = view.customerOf(oneId).map(User::userId);
    return (email.isPresent() && email.equals(view.user(otherId).map(User::email)))
        || (customerId.isPresent()
            && customerId.equals(view.customerOf(otherId).map(User::userId)));
  }
}
