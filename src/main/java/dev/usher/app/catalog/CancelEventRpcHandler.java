package dev.usher.app.catalog;

import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.app.MoneyCodec;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.CancelEvent;
import dev.usher.seats.proto.CancellationSums;
import dev.usher.seats.proto.SeatCommand;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;

/** Cancels an event, or adds up what that would give back. */
final class CancelEventRpcHandler {
  private final Clock clock;

  /**
   * @param clock in the cluster's zone
   */
  CancelEventRpcHandler(Clock clock) {
    this.clock = clock;
  }

  CancelEventResponse cancel(CancelEventRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getName(), "events", "name", call.fields());
    var cancel =
        CancelEvent.newBuilder()
            .setEventId(eventId)
            .setStaffUserId(call.userId())
            .setReason(
                call.fields().requiredLines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH))
            .setRevision(Etags.parse("etag", in.getEtag(), call.fields()))
            .build();
    call.checkWithRequestId();
    var command = SeatCommand.newBuilder().setCancelEvent(cancel).build();
    if (in.getValidateOnly()) {
      var event = read(eventId, call);
      var totals = new CancellationTotals(event, clock.millis(), call);
      return totals.addTo(response(event, addRest(credited(event), cancel, totals::add, call)));
    }
    CatalogProposer.propose(command, call);
    var event = ApiErrors.readBack(() -> read(eventId, call));
    return response(event, credited(event));
  }

  private SeatGroupView.Event read(String eventId, CallContext call) {
    var event = call.read(eventId, view -> view.event(eventId));
    return event.orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId)));
  }

  private static CancellationSums credited(SeatGroupView.Event event) {
    return event.row().getCancellation().getSums();
  }

  /** Reads page by page, so that the group goes on selling in between. */
  private CancellationSums addRest(
      CancellationSums credited,
      CancelEvent cancel,
      Consumer<List<SeatGroupView.Refunding>> pages,
      CallContext call) {
    var total = credited;
    var lastBookingId = "";
    do {
      var after = lastBookingId;
      long nowMs = clock.millis();
      switch (call.read(
          cancel.getEventId(), view -> view.previewCancellation(cancel, after, nowMs))) {
        case SeatGroupView.Refused(var refusal) -> throw CatalogProposer.error(refusal);
        case SeatGroupView.CancellationPage(var sums, var last, var refunding) -> {
          pages.accept(refunding);
          total = plus(total, sums);
          lastBookingId = last;
        }
      }
    } while (!lastBookingId.isEmpty());
    return total;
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
