package dev.usher.grpc.catalog;

import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.CancelEvent;
import dev.usher.seats.proto.CancellationSums;
import dev.usher.seats.proto.SeatCommand;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Cancels an event, or adds up what that would give back. */
final class CancelEventRpcHandler {
  private final SeatGroups seats;
  private final CatalogProposer proposer;
  private final RequestIds requestIds;
  private final Clock clock;

  /**
   * @param clock in the cluster's zone
   */
  CancelEventRpcHandler(SeatGroups seats, RequestIds requestIds, Clock clock) {
    this.seats = seats;
    this.proposer = new CatalogProposer(seats);
    this.requestIds = requestIds;
    this.clock = clock;
  }

  CompletionStage<CancelEventResponse> cancel(CancelEventRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getName(), "events", "name", violations);
    var cancel =
        CancelEvent.newBuilder()
            .setEventId(eventId)
            .setStaffUserId(call.userId())
            .setReason(
                violations.requiredLines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH))
            .setRevision(Etags.parse("etag", in.getEtag(), violations))
            .build();
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command = SeatCommand.newBuilder().setCancelEvent(cancel).build();
    if (in.getValidateOnly()) {
      CatalogProposer.requireVersion(command, seats.groupOf(eventId).clusterVersion());
      return read(eventId, call)
          .thenCompose(
              event ->
                  addRest(credited(event), cancel, "", call)
                      .thenApply(sums -> response(event, sums)));
    }
    return proposer
        .propose(call, "CancelEvent", requestId, eventId, command)
        .thenCompose(done -> ApiErrors.readBack(read(eventId, call)))
        .thenApply(event -> response(event, credited(event)));
  }

  private CompletionStage<SeatGroupView.Event> read(String eventId, CallContext call) {
    return seats
        .groupOf(eventId)
        .read(view -> view.event(eventId), call.timeout())
        .thenApply(
            event -> event.orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId))));
  }

  private static CancellationSums credited(SeatGroupView.Event event) {
    return event.row().getCancellation().getSums();
  }

  /** Reads page by page, so that the group goes on selling in between. */
  private CompletionStage<CancellationSums> addRest(
      CancellationSums before, CancelEvent cancel, String afterBookingId, CallContext call) {
    long nowMs = clock.millis();
    return seats
        .groupOf(cancel.getEventId())
        .read(view -> view.previewCancellation(cancel, afterBookingId, nowMs), call.timeout())
        .thenCompose(
            preview ->
                switch (preview) {
                  case SeatGroupView.Refused(var refusal) -> throw CatalogProposer.error(refusal);
                  case SeatGroupView.CancellationPage(var sums, var lastBookingId) ->
                      lastBookingId.isEmpty()
                          ? CompletableFuture.completedStage(plus(before, sums))
                          : addRest(plus(before, sums), cancel, lastBookingId, call);
                });
  }

  private static CancellationSums plus(CancellationSums a, CancellationSums b) {
    return CancellationSums.newBuilder()
        .setBookingCount(a.getBookingCount() + b.getBookingCount())
        .setTicketCount(a.getTicketCount() + b.getTicketCount())
        .setRefundMinor(a.getRefundMinor() + b.getRefundMinor())
        .setPayoutMinor(a.getPayoutMinor() + b.getPayoutMinor())
        .setVoidedMinor(a.getVoidedMinor() + b.getVoidedMinor())
        .build();
  }

  private CancelEventResponse response(SeatGroupView.Event event, CancellationSums sums) {
    return CancelEventResponse.newBuilder()
        .setEvent(EventMapper.toProto(event, clock.getZone(), clock.millis()))
        .setBookingCount(sums.getBookingCount())
        .setTicketCount(sums.getTicketCount())
        .setRefund(MoneyCodec.toProto(sums.getRefundMinor(), event.currency()))
        .setPayout(MoneyCodec.toProto(sums.getPayoutMinor(), event.currency()))
        .setVoided(MoneyCodec.toProto(sums.getVoidedMinor(), event.currency()))
        .build();
  }
}
