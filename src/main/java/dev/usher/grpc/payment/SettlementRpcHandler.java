package dev.usher.grpc.payment;

import com.google.protobuf.Empty;
import dev.usher.api.payment.v1.ListPendingSettlementsResponse;
import dev.usher.api.payment.v1.PendingSettlement;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ErrorReason;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.proto.WriteOffSettlement;
import java.util.Comparator;
import java.util.concurrent.CompletionStage;

/** Lists pending settlements of bookings, and writes off those that cannot be completed. */
public final class SettlementRpcHandler {
  private static final int MAX_PER_GROUP = 500;

  private final SeatGroups seats;

  public SettlementRpcHandler(SeatGroups seats) {
    this.seats = seats;
  }

  CompletionStage<ListPendingSettlementsResponse> list(CallContext call) {
    return seats
        .readAll(
            view -> view.pendingSettlements(MAX_PER_GROUP),
            Comparator.comparingLong(BookingRecord::getCreateTimeMillis),
            call.timeout())
        .thenApply(
            bookings ->
                ListPendingSettlementsResponse.newBuilder()
                    .addAllSettlements(
                        bookings.stream().map(SettlementRpcHandler::toMessage).toList())
                    .build());
  }

  private static PendingSettlement toMessage(BookingRecord booking) {
    boolean refund = booking.getRefundPending();
    long minor =
        refund ? booking.getCapturedMinor() - booking.getRefundedMinor() : booking.getTotalMinor();
    return PendingSettlement.newBuilder()
        .setBooking(ResourceNames.booking(booking.getEventId(), booking.getBookingId()))
        .setKind(
            booking.getCapturePending()
                ? PendingSettlement.Kind.KIND_CAPTURE
                : refund ? PendingSettlement.Kind.KIND_REFUND : PendingSettlement.Kind.KIND_VOID)
        .setAmount(MoneyCodec.toProto(minor, booking.getCurrency()))
        .setRefundFailed(booking.getRefundFailed())
        .setPayment(ResourceNames.payment(booking.getPaymentId()))
        .build();
  }

  CompletionStage<Empty> writeOff(WriteOffSettlementRequest in, CallContext call) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getBooking(), "bookings", "booking", violations);
    var reason = violations.required("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    violations.check();
    var group = seats.groupOf(name.eventId());
    if (group.clusterVersion() < ClusterVersion.V2) {
      throw ApiErrors.of(
          ErrorReason.NOT_READY, "Some nodes run an older version; upgrade them first.");
    }
    var command =
        SeatCommand.newBuilder()
            .setWriteOffSettlement(
                WriteOffSettlement.newBuilder()
                    .setEventId(name.eventId())
                    .setBookingId(name.id())
                    .setStaff(
                        StaffAction.newBuilder()
                            .setUserId(call.userId())
                            .setReason(reason.strip())))
            .build();
    return seats
        .propose("", command, call.timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, group.leader()))
        .thenApply(done -> Empty.getDefaultInstance());
  }
}
