package dev.usher.grpc.report;

import dev.usher.api.report.v1.GetSeatReportRequest;
import dev.usher.api.report.v1.SeatReport;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.CounterView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.counter.CounterItems;
import dev.usher.seats.proto.BookingRecord;
import java.util.concurrent.CompletionStage;

/** Counts the seats of an event in one read, so that the counts add up during a sale. */
final class SeatReports {
  private SeatReports() {}

  static CompletionStage<SeatReport> report(
      SeatGroups seats, GetSeatReportRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getName(), "events", "name", call.fields());
    call.check();
    return seats
        .groupOf(eventId)
        .read(view -> view.event(eventId).map(event -> count(view, event)), call.timeout())
        .thenApply(report -> report.orElseThrow(() -> ApiErrors.notFound(in.getName())));
  }

  private static SeatReport count(SeatGroupView view, SeatGroupView.Event event) {
    var eventId = event.eventId();
    var map = view.seatMap(eventId).orElseThrow();
    var page =
        new CounterView.Page(
            eventId, "", Math.min(event.seatCount(), CounterItems.MAX_RESERVATIONS));
    int reserved =
        view.counter().reservations(page).stream().mapToInt(BookingRecord::getSeatIdsCount).sum();
    int blocked = view.blocks(eventId).stream().mapToInt(SeatGroupView.SeatBlock::blocked).sum();
    // The map shows reserved seats as booked, and blocked ones as held.
    return SeatReport.newBuilder()
        .setSeatCount(event.seatCount())
        .setSoldCount(map.booked().cardinality() - reserved)
        .setReservedCount(reserved)
        .setHeldCount(map.held().cardinality() - blocked)
        .setBlockedCount(blocked)
        .setFreeCount(event.freeSeatCount())
        .setCancelled(event.row().hasCancellation())
        .build();
  }
}
