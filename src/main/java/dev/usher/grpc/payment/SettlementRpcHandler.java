package dev.usher.grpc.payment;

import com.google.protobuf.Empty;
import dev.usher.api.payment.v1.ListPendingSettlementsResponse;
import dev.usher.api.payment.v1.PendingSettlement;
import dev.usher.api.payment.v1.PendingSettlement.Kind;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.proto.WriteOffSettlement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists pending settlements and open reversals of bookings, and writes off those that cannot be
 * completed.
 */
public final class SettlementRpcHandler {
  private static final int MAX_PER_GROUP = 500;

  ListPendingSettlementsResponse list(CallContext call) {
    var bookings =
        call.readAll(
            view ->
                Stream.concat(
                        view.pendingSettlements(MAX_PER_GROUP).stream(),
                        view.withOpenReversals(MAX_PER_GROUP).stream())
                    .distinct()
                    .toList(),
            Comparator.comparingLong(BookingRecord::getCreateTimeMillis));
    return ListPendingSettlementsResponse.newBuilder()
        .addAllSettlements(
            bookings.stream().flatMap(booking -> toMessages(booking).stream()).toList())
        .build();
  }

  private static List<PendingSettlement> toMessages(BookingRecord booking) {
    var found = new ArrayList<PendingSettlement>();
    if (BookingPayments.awaitsCapture(booking)) {
      found.add(message(booking, Kind.KIND_CAPTURE, BookingPayments.shareOfProvider(booking)));
    } else if (BookingPayments.awaitsRefund(booking) || BookingMoney.hasFailedRefund(booking)) {
      found.addAll(refunds(booking));
    } else if (BookingPayments.awaitsVoid(booking)) {
      found.add(message(booking, Kind.KIND_VOID, BookingPayments.shareOfProvider(booking)));
    }
    if (BookingMoney.owedByStaff(booking) == 0
        && BookingMoney.open(booking).stream()
            .anyMatch(
                reversal -> reversal.getState() == ReversalRecord.State.STATE_REFUND_FAILED)) {
      // Nothing is left to pay, but reconcile reports the refund until it is written off.
      found.add(refund(booking, 0, 0, true));
    }
    for (var reversal : BookingMoney.open(booking)) {
      var kind = kind(reversal.getState());
      if (kind != Kind.KIND_UNSPECIFIED) {
        found.add(message(booking, kind, reversal.getAmountMinor()));
      }
    }
    return found;
  }

  private static List<PendingSettlement> refunds(BookingRecord booking) {
    var found = new ArrayList<PendingSettlement>();
    for (var refund : BookingMoney.outstanding(booking)) {
      boolean isFailed = refund.getState() == RefundRecord.State.STATE_FAILED;
      found.add(refund(booking, refund.getNumber(), refund.getAmountMinor(), isFailed));
    }
    if (found.isEmpty()) {
      // Before cluster version 5 refunds have no numbers.
      return List.of(
          refund(booking, 0, BookingMoney.owed(booking), BookingMoney.hasFailedRefund(booking)));
    }
    if (BookingMoney.owedByStaff(booking) > 0) {
      found.add(refund(booking, 0, BookingMoney.owedByStaff(booking), true));
    }
    return found;
  }

  private static PendingSettlement refund(
      BookingRecord booking, int number, long minor, boolean isFailed) {
    return message(booking, Kind.KIND_REFUND, minor).toBuilder()
        .setRefundNumber(number)
        .setRefundFailed(isFailed)
        .build();
  }

  /** A failed refund is listed as the refund that is owed. */
  private static Kind kind(ReversalRecord.State state) {
    return switch (state) {
      case STATE_REFUND_PENDING -> Kind.KIND_REFUND_PENDING_AT_PROVIDER;
      case STATE_REFUND_SUCCEEDED -> Kind.KIND_REFUNDED_AT_PROVIDER;
      case STATE_DISPUTE_OPEN -> Kind.KIND_DISPUTE_OPEN;
      case STATE_DISPUTE_LOST -> Kind.KIND_DISPUTE_LOST;
      case STATE_REFUND_FAILED, STATE_DISPUTE_WON, STATE_UNSPECIFIED, UNRECOGNIZED ->
          Kind.KIND_UNSPECIFIED;
    };
  }

  private static PendingSettlement message(BookingRecord booking, Kind kind, long minor) {
    return PendingSettlement.newBuilder()
        .setBooking(ResourceNames.booking(booking.getEventId(), booking.getBookingId()))
        .setKind(kind)
        .setAmount(MoneyCodec.toProto(minor, booking.getCurrency()))
        .setPayment(ResourceNames.payment(BookingPayments.idAtProvider(booking)))
        .build();
  }

  Empty writeOff(WriteOffSettlementRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getBooking(), "booking", call.fields());
    var reason = call.fields().requiredLines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    if (in.getRefundNumber() < 0) {
      call.fields().add("refund_number", "must not be negative", ViolationCode.NEGATIVE);
    }
    call.check();
    var command =
        SeatCommand.newBuilder()
            .setWriteOffSettlement(
                WriteOffSettlement.newBuilder()
                    .setEventId(name.eventId())
                    .setBookingId(name.id())
                    .setRefundNumber(in.getRefundNumber())
                    .setStaff(
                        StaffAction.newBuilder()
                            .setUserId(call.userId())
                            .setReason(reason.strip())))
            .build();
    call.propose("", command);
    return Empty.getDefaultInstance();
  }
}
