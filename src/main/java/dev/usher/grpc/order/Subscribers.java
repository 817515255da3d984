package dev.usher.grpc.order;

import com.google.common.collect.Lists;
import dev.usher.api.order.v1.ListSubscribersRequest;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.RenewSeriesResponse;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BlockSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SetSeries;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the subscribers of a series in its events' bookings, and keeps their seats. */
final class Subscribers {
  private static final int BOOKINGS_PER_READ = 500;
  private static final int PAGE_SIZE = 5_000;

  private Subscribers() {}

  /** By user. Of each booking only what says who has which seats. */
  private static TreeMap<String, List<BookingRecord>> bookings(
      SeriesRecord series, CallContext call) {
    var byUser = new TreeMap<String, List<BookingRecord>>();
    for (var eventId : series.getEventIdsList()) {
      for (var page = page(eventId, "", call);
          !page.isEmpty();
          page = page(eventId, page.getLast().getBookingId(), call)) {
        for (var booking : page) {
          if (booking.getSeriesId().equals(series.getSeriesId())
              && BookingStatus.hasTickets(booking)) {
            var seats =
                BookingRecord.newBuilder()
                    .setEventId(eventId)
                    .setBookingId(booking.getBookingId())
                    .setState(booking.getState())
                    .addAllSeatIds(booking.getSeatIdsList());
            byUser.computeIfAbsent(booking.getUserId(), id -> new ArrayList<>()).add(seats.build());
          }
        }
      }
    }
    return byUser;
  }

  private static List<BookingRecord> page(String eventId, String afterId, CallContext call) {
    ScanPool.requireWanted(call);
    return call
        .read(eventId, view -> view.bookingsAfter(eventId, afterId, BOOKINGS_PER_READ))
        .stream()
        .filter(booking -> booking.getEventId().equals(eventId))
        .toList();
  }

  static ListSubscribersResponse list(ListSubscribersRequest in, CallContext call) {
    var pages = new Paginator("ListSubscribers " + in.getName(), PAGE_SIZE, PAGE_SIZE);
    var window = pages.window(in.getPageSize(), in.getPageToken(), call.fields());
    var all = bookings(SeriesRpcHandler.find(in.getName(), "name", call), call);
    var page =
        pages.pageOfNext(
            List.copyOf(all.tailMap(window.after(), false).entrySet()), window, Map.Entry::getKey);
    var users =
        call.readDirectory(
                view -> page.items().stream().map(own -> view.user(own.getKey())).toList())
            .iterator();
    var answer = ListSubscribersResponse.newBuilder().setNextPageToken(page.nextToken());
    for (var own : page.items()) {
      var first = own.getValue().getFirst();
      var subscriber =
          answer
              .addSubscribersBuilder()
              .setUser(ResourceNames.user(own.getKey()))
              .addAllSeatIds(Subscriptions.seatsOf(own.getValue()))
              .setBooking(Exchanges.name(Exchanges.refOf(first)));
      users
          .next()
          .ifPresent(
              user ->
                  subscriber
                      .setDisplayName(user.displayName())
                      .setAccount(!user.guest())
                      .setEmail(
                          user.addressOf(first.getEventId(), first.getBookingId()).getEmail()));
    }
    return answer.build();
  }

  static RenewSeriesResponse renew(RenewSeriesRequest in, CallContext call) {
    long endMs = SeriesMapper.millis(in.getRenewEndTime(), "renew_end_time", call.fields());
    var series = SeriesRpcHandler.find(in.getName(), "name", call);
    var old = SeriesRpcHandler.find(in.getRenewedSeries(), "renewed_series", call);
    if (!series.getSameSeat() || !old.getSameSeat() || series.equals(old)) {
      call.fields().add("renewed_series", "must be another series, and both must have same_seat");
    }
    if (endMs <= call.read(BookingName.ORDERS, SeatGroupView::timeMs)) {
      call.fields().add("renew_end_time", "must be in the future");
    }
    var label = Subscriptions.renewalBlock(series.getSeriesId());
    var theirs =
        bookings(old, call).values().stream()
            .flatMap(own -> Subscriptions.seatsOf(own).stream())
            .distinct()
            .sorted()
            .toList();
    var dates =
        series.getEventIdsList().stream()
            .map(id -> SeriesHolds.Hall.read(id, call))
            .filter(hall -> !hall.event().row().hasCancellation())
            .toList();
    var open =
        SeriesHolds.Hall.inAll(
            dates,
            seat ->
                seat.block().isEmpty()
                    ? seat.state() == SeatGroupView.SeatState.FREE
                    : seat.block().equals(label) || seat.block().equals(series.getBlock()));
    var kept = theirs.stream().filter(open::contains).toList();
    for (var date : dates) {
      for (var seatIds : Lists.partition(kept, SeatLimits.MAX_SEATS_PER_BOOKING)) {
        var block =
            BlockSeats.newBuilder()
                .setEventId(date.event().eventId())
                .setLabel(label)
                .setReleaseTimeMillis(endMs)
                .setSelection(SeatSelection.newBuilder().addAllSeatIds(seatIds));
        call.propose("", SeatCommand.newBuilder().setBlockSeats(block).build());
      }
    }
    var renewing =
        series.toBuilder().setRenewedSeriesId(old.getSeriesId()).setRenewEndTimeMillis(endMs);
    SeriesRpcHandler.propose("", SetSeries.newBuilder().setSeries(renewing), call);
    return RenewSeriesResponse.newBuilder()
        .setKeptCount(kept.size())
        .addAllTakenSeatIds(theirs.stream().filter(id -> !open.contains(id)).toList())
        .build();
  }
}
