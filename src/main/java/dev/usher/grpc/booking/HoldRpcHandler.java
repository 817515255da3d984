package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.GetHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListHoldsRequest;
import dev.usher.api.booking.v1.ListHoldsResponse;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.seats.SeatGroupView.HoldStatus;
import dev.usher.seats.SeatGroups;
import java.util.concurrent.CompletionStage;

/** Reads the caller's holds, and what became of them. */
final class HoldRpcHandler {
  private final SeatGroups seats;

  HoldRpcHandler(SeatGroups seats) {
    this.seats = seats;
  }

  CompletionStage<Hold> get(GetHoldRequest in, CallContext call) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getName(), "holds", "name", violations);
    violations.check();
    return seats
        .groupOf(name.eventId())
        .read(view -> view.holdStatus(name.eventId(), name.id(), call.userId()), call.timeout())
        .thenApply(
            status ->
                status
                    .filter(found -> in.getShowEnded() || found instanceof HoldStatus.Live)
                    .map(BookingProtoMapper::hold)
                    .orElseThrow(() -> ApiErrors.notFound(in.getName())));
  }

  CompletionStage<ListHoldsResponse> list(ListHoldsRequest in, CallContext call) {
    var listing =
        new OwnListing<HoldStatus.Live>(
            "ListHolds",
            view -> view.holdsOf(call.userId()),
            live -> live.hold().getEventId(),
            live ->
                OwnListing.position(live.hold().getCreateTimeMillis(), live.hold().getHoldId()));
    return listing
        .read(seats, in.getParent(), in.getPageSize(), in.getPageToken(), call)
        .thenApply(
            page ->
                ListHoldsResponse.newBuilder()
                    .addAllHolds(page.items().stream().map(BookingProtoMapper::hold).toList())
                    .setNextPageToken(page.nextToken())
                    .build());
  }
}
