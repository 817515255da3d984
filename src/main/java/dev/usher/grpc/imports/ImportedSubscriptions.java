package dev.usher.grpc.imports;

import static dev.usher.environment.Waiting.await;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.EditSubscriptions;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.subscription.SeriesHolder;
import dev.usher.seats.subscription.SubscriptionReader;
import dev.usher.ticket.BookingName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Stores what a file of subscribers has agreed. The rows follow the bookings, so an import that
 * breaks off never leaves a subscription without tickets. Blocks.
 *
 * @param linesByUser the lines that get a ticket at some date, with their whole price
 * @param before what those users had in the series before the import
 */
record ImportedSubscriptions(
    ImportDates dates,
    Map<String, List<SoldLine>> linesByUser,
    Map<String, SeriesHolder> before,
    CallContext call) {
  private static final int HOLDERS_PER_ENTRY = 200;

  /** Call it before anything is booked. It refuses an import for which there is no room. */
  static ImportedSubscriptions prepare(
      ImportDates dates, Map<String, List<SoldLine>> linesByUser, CallContext call) {
    int count = linesByUser.size();
    call.read(BookingName.ORDERS, view -> view.orders().subscriptions().checkRoom(count))
        .ifPresent(
            refusal -> {
              throw ApiErrors.refusal(refusal);
            });
    var holders =
        new SubscriptionReader(call.seats(), call.timeout())
            .holders(dates.series().getSeriesId(), List.copyOf(linesByUser.keySet()));
    return new ImportedSubscriptions(
        dates, linesByUser, Maps.uniqueIndex(await(holders), SeriesHolder::userId), call);
  }

  /**
   * Stores one row for each user.
   *
   * @param isBooked whether a line has got its tickets
   */
  void store(String importId, Predicate<SoldLine> isBooked) {
    for (var some : Iterables.partition(linesByUser.entrySet(), HOLDERS_PER_ENTRY)) {
      var edit = EditSubscriptions.newBuilder();
      for (var each : some) {
        var holder =
            before.getOrDefault(
                each.getKey(), SeriesHolder.empty(dates.series().getSeriesId(), each.getKey()));
        var agreed = holder.isGuessed() ? Set.of() : Set.copyOf(holder.seatIds());
        var lines =
            each.getValue().stream()
                .filter(line -> isBooked.test(line) && !agreed.contains(line.ticket().getPlaceId()))
                .toList();
        if (!lines.isEmpty()) {
          holder.add(row(importId, lines), edit.getWriteBuilder());
        }
      }
      if (edit.hasWrite()) {
        var command = SeatCommand.newBuilder().setEditSubscriptions(edit).build();
        call.propose(call.seats().groupOf(BookingName.ORDERS), "", command);
      }
    }
  }

  private SubscriptionRow row(String importId, List<SoldLine> lines) {
    var row =
        SubscriptionRow.newBuilder()
            .setId(importId + "-" + lines.getFirst().source().getLine())
            .setImportId(importId)
            .setNoCustomer(!lines.getFirst().hasBuyer());
    dates.booked().forEach(date -> row.addEventIds(date.event().eventId()));
    lines.forEach(line -> row.addSeats(seat(line)));
    return row.build();
  }

  /** A standing place is another one at each date. */
  private AgreedSeat seat(SoldLine line) {
    var ticket = line.ticket();
    var seat =
        AgreedSeat.newBuilder()
            .setSeatId(ticket.getStanding() ? "" : ticket.getPlaceId())
            .setCategory(dates.first().category(ticket))
            .setKindId(dates.first().kindId(ticket));
    dates
        .booked()
        .forEach(date -> seat.addSharesMinor(dates.at(date, line).ticket().getPriceMinor()));
    return seat.build();
  }
}
