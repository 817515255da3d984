package dev.usher.app.payment;

import com.google.common.collect.Lists;
import com.google.protobuf.Empty;
import dev.usher.api.payment.v1.ListPendingSettlementsResponse;
import dev.usher.api.payment.v1.PendingSettlement;
import dev.usher.api.payment.v1.PendingSettlement.Kind;
import dev.usher.api.payment.v1.ResendRefundsRequest;
import dev.usher.api.payment.v1.ResendRefundsResponse;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.app.MoneyCodec;
import dev.usher.environment.Waiting;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.payment.Settlement;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.RefundRef;
import dev.usher.seats.proto.ResendRefunds;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.PurchaseReader;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lists pending settlements and open reversals of bookings, sends failed refunds again, and writes
 * off what cannot be completed.
 */
public final class SettlementRpcHandler {
  private static final int MAX_PER_GROUP = 500;

  private final Supplier<Map<Settlement, String>> refusals;
  private final InstantSource clock;

  /**
   * @param refusals the provider's message for each kind of settlement that it refuses; may block
   */
  public SettlementRpcHandler(Supplier<Map<Settlement, String>> refusals, InstantSource clock) {
    this.refusals = refusals;
    this.clock = clock;
  }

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
    var refused = refusals.get();
    var response = ListPendingSettlementsResponse.newBuilder();
    for (var booking : bookings) {
      for (var pending : toMessages(booking)) {
        var message = atProvider(booking, pending).map(refused::get).orElse("");
        response.addSettlements(pending.toBuilder().setProviderMessage(message));
      }
    }
    return response.build();
  }

  /** What Usher keeps asking the provider for; empty if the entry waits for something else. */
  private static Optional<Settlement> atProvider(BookingRecord booking, PendingSettlement pending) {
    var due =
        BookingPayments.refunds(
            booking, MoneyMovement.Method.METHOD_CARD, RefundRecord.State.STATE_DUE);
    boolean isDue =
        pending.getRefundNumber() == 0
            ? !pending.getRefundFailed()
            : due.stream().anyMatch(refund -> refund.getNumber() == pending.getRefundNumber());
    return switch (pending.getKind()) {
      case KIND_CAPTURE -> Optional.of(Settlement.CAPTURE);
      case KIND_VOID -> Optional.of(Settlement.VOID);
      case KIND_REFUND -> isDue ? Optional.of(Settlement.REFUND) : Optional.empty();
      case KIND_REFUND_PENDING_AT_PROVIDER,
          KIND_REFUNDED_AT_PROVIDER,
          KIND_DISPUTE_OPEN,
          KIND_DISPUTE_LOST,
          KIND_UNSPECIFIED,
          UNRECOGNIZED ->
          Optional.empty();
    };
  }

  private List<PendingSettlement> toMessages(BookingRecord booking) {
    var found = new ArrayList<PendingSettlement>();
    if (BookingPayments.awaitsCapture(booking)) {
      found.add(message(booking, Kind.KIND_CAPTURE, BookingPayments.shareOfProvider(booking)));
    } else if (BookingPayments.awaitsRefund(booking) || BookingMoney.hasFailedRefund(booking)) {
      found.addAll(refunds(booking));
    } else if (BookingPayments.awaitsVoid(booking)) {
      found.add(message(booking, Kind.KIND_VOID, BookingPayments.shareOfProvider(booking)));
    } else if (!BookingMoney.open(booking).isEmpty()
        && !BookingMoney.outstanding(booking).isEmpty()) {
      // A write-off covers what the counter has yet to pay out too, so finance must see it.
      found.addAll(refunds(booking));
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
        found.add(
            message(booking, kind, reversal.getAmountMinor()).toBuilder()
                .setUnexplained(reversal.getUnexplainedMinor() > 0)
                .build());
      }
    }
    return found;
  }

  private List<PendingSettlement> refunds(BookingRecord booking) {
    var found = new ArrayList<PendingSettlement>();
    var resendable = FailedRefunds.resendable(booking, clock.millis());
    for (var refund : BookingMoney.outstanding(booking)) {
      boolean isFailed = refund.getState() == RefundRecord.State.STATE_FAILED;
      found.add(
          refund(booking, refund.getNumber(), refund.getAmountMinor(), isFailed).toBuilder()
              .setFailureReason(isFailed ? FailedRefunds.reason(booking, refund) : "")
              .setResendable(resendable.contains(refund))
              .setSite(
                  SiteMoney.due(booking).contains(refund)
                      ? ResourceNames.site(SiteMoney.siteId(booking))
                      : "")
              .build());
    }
    if (found.isEmpty()) {
      // Before cluster version 5 refunds have no numbers.
      var share = Balance.shareOf(booking);
      long failed = share.get(Balance.Line.OWED_AFTER_FAILURE);
      return List.of(
          refund(
              booking,
              0,
              failed > 0 ? failed : share.owed(),
              BookingMoney.hasFailedRefund(booking)));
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
        .setFailureReason(isFailed ? FailedRefunds.reasonOfStaffRefund(booking) : "")
        .build();
  }

  /**
   * Returns the kind under which a reversal is listed. A failed refund has none, since it is listed
   * as the refund that is owed.
   */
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
    var paymentId = BookingPayments.idAtProvider(booking);
    return PendingSettlement.newBuilder()
        .setBooking(ResourceNames.booking(booking.getEventId(), booking.getBookingId()))
        .setKind(kind)
        .setAmount(MoneyCodec.toProto(minor, booking.getCurrency()))
        .setPayment(paymentId.isEmpty() ? "" : ResourceNames.payment(paymentId))
        .build();
  }

  ResendRefundsResponse resend(ResendRefundsRequest in, CallContext call) {
    if (in.getAll() && (!in.getBooking().isEmpty() || in.getRefundNumber() != 0)) {
      call.fields().add("all", "give either all or booking");
    }
    if (in.getRefundNumber() < 0) {
      call.fields().add("refund_number", "must not be negative", ViolationCode.NEGATIVE);
    }
    var refunds = in.getAll() ? allResendable(call) : resendable(in, call);
    for (var group : call.seats().all()) {
      var ofGroup =
          refunds.stream()
              .filter(each -> call.seats().groupOf(each.getEventId()).equals(group))
              .toList();
      for (var some : Lists.partition(ofGroup, SeatLimits.MAX_RESENT_PER_ENTRY)) {
        var command = ResendRefunds.newBuilder().addAllRefunds(some).setStaffUserId(call.userId());
        call.propose(group, "", SeatCommand.newBuilder().setResendRefunds(command).build());
      }
    }
    return ResendRefundsResponse.newBuilder().setResentCount(refunds.size()).build();
  }

  private List<RefundRef> allResendable(CallContext call) {
    return call.readAll(
        view ->
            view.pendingSettlements(Integer.MAX_VALUE).stream().flatMap(this::resendable).toList(),
        Comparator.comparing(RefundRef::getBookingId));
  }

  private List<RefundRef> resendable(ResendRefundsRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getBooking(), "booking", call.fields());
    var booking =
        call.read(name.eventId(), view -> view.booking(name.eventId(), name.id()))
            .orElseThrow(() -> ApiErrors.notFound(in.getBooking()));
    int number = in.getRefundNumber();
    var refunds =
        resendable(booking).filter(each -> number == 0 || each.getNumber() == number).toList();
    boolean isRepeated =
        booking.getRefundsList().stream()
            .anyMatch(each -> each.getNumber() == number && each.getSuccessor() > 0);
    if (refunds.isEmpty() && !isRepeated) {
      throw ApiErrors.of(
          ErrorReason.SETTLEMENT_NOT_PENDING,
          in.getBooking()
              + " has no failed refund that the provider can still make. Pay the buyer another way,"
              + " and write the refund off. If the booking is part of an order, the order has the"
              + " refund; see usher settlement list.",
          Map.of("name", in.getBooking()));
    }
    return refunds;
  }

  private Stream<RefundRef> resendable(BookingRecord booking) {
    return FailedRefunds.resendable(booking, clock.millis()).stream()
        .map(refund ->
            RefundRef.newBuilder()
                .setEventId(booking.getEventId())
                .setBookingId(booking.getBookingId())
                .setNumber(refund.getNumber())
                .build());
  }

  Empty writeOff(WriteOffSettlementRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getBooking(), "booking", call.fields());
    var reason = call.fields().requiredLines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    if (in.getRefundNumber() < 0) {
      call.fields().add("refund_number", "must not be negative", ViolationCode.NEGATIVE);
    }
    if (in.getInvoice() && in.getRefundNumber() != 0) {
      call.fields().add("invoice", "give either invoice or refund_number");
    }
    call.check();
    var command = SeatCommand.newBuilder();
    var writeOff =
        command
            .getWriteOffSettlementBuilder()
            .setStaff(StaffAction.newBuilder().setUserId(call.userId()).setReason(reason.strip()));
    if (in.getInvoice()) {
      // A call that is repeated after it broke off writes off the members that are left.
      for (var debtor : debtors(in.getBooking(), BookingRefs.of(name.eventId(), name.id()), call)) {
        writeOff
            .setEventId(debtor.getEventId())
            .setBookingId(debtor.getBookingId())
            .setInvoice(true);
        call.propose("", command.build());
      }
    } else {
      writeOff
          .setEventId(name.eventId())
          .setBookingId(name.id())
          .setRefundNumber(in.getRefundNumber())
          .setKeepPayouts(in.getRefundNumber() == 0);
      try {
        call.propose("", command.build());
      } catch (ApiErrors.CallException refused) {
        throw refused.reason() == ErrorReason.SETTLEMENT_NOT_PENDING && in.getRefundNumber() == 0
            ? namingPayouts(BookingRefs.of(name.eventId(), name.id()), call).orElse(refused)
            : refused;
      }
    }
    return Empty.getDefaultInstance();
  }

  /** Says how to write off what waits at the counter, if anything does. */
  private static Optional<ApiErrors.CallException> namingPayouts(
      BookingRef booking, CallContext call) {
    var numbers =
        call.readBooking(booking).stream()
            .flatMap(found -> found.getRefundsList().stream())
            .filter(refund -> refund.getState() == RefundRecord.State.STATE_AT_COUNTER)
            .map(refund -> Integer.toString(refund.getNumber()))
            .toList();
    var name = BookingRefs.name(booking);
    return numbers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ApiErrors.of(
                ErrorReason.SETTLEMENT_NOT_PENDING,
                "%s owes only what waits at the counter. To write that off, name the refund (--refund, refund_number): %s."
                    .formatted(name, String.join(", ", numbers)),
                Map.of("name", name)));
  }

  /** Returns the members of a purchase that have an open invoice, and refuses if there is none. */
  private static List<BookingRecord> debtors(String name, BookingRef member, CallContext call) {
    var debtors =
        Waiting.await(PurchaseReader.readNamed(List.of(member), call.seats(), call.timeout()))
            .find(member)
            .orElseThrow(() -> ApiErrors.notFound(name))
            .debtors();
    if (debtors.isEmpty()) {
      throw ApiErrors.of(
          ErrorReason.SETTLEMENT_NOT_PENDING, name + " has no open invoice.", Map.of("name", name));
    }
    return debtors;
  }
}
