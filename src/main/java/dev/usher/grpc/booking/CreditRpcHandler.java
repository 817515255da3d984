package dev.usher.grpc.booking;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitOrElse;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Credit;
import dev.usher.api.booking.v1.CreditTicketsRequest;
import dev.usher.api.booking.v1.CreditTicketsResponse;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.ReturnTicketsResponse;
import dev.usher.auth.Role;
import dev.usher.booking.BookingCoordinator;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.ResourceNames.EventResource;
import dev.usher.grpc.Violations;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreditTickets;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.ReturnTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Returns and credits tickets. */
public final class CreditRpcHandler {
  private final BookingCoordinator bookings;
  private final Payouts payouts;
  private final Environment environment;

  CreditRpcHandler(BookingCoordinator bookings, Payouts payouts, Environment environment) {
    this.payouts = payouts;
    this.bookings = bookings;
    this.environment = environment;
  }

  ReturnTicketsResponse returnTickets(ReturnTicketsRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var command =
        ReturnTickets.newBuilder()
            .setEventId(name.eventId())
            .setBookingId(name.id())
            .setUserId(call.userId())
            .addAllSeatIds(parseSeats(in.getSeatsList(), name.eventId(), call.fields()))
            .setKeepFee(in.getKeepFee())
            .setAsCredit(in.getAsCredit());
    call.requestId(); // its violation comes before those of the reason
    var reason = call.fields().lines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    if (reason.isEmpty() && !call.has(Role.CUSTOMER)) {
      call.fields()
          .add("reason", "required to return the tickets of a customer", ViolationCode.REQUIRED);
    } else if (reason.isEmpty() && in.getKeepFee()) {
      call.fields().add("keep_fee", "is for box office and finance, and needs a reason");
    }
    boolean paysOut = in.hasPayout() && !in.getValidateOnly();
    if (paysOut) {
      call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
      if (reason.isEmpty() || in.getAsCredit()) {
        call.fields().add("payout", "needs a reason, and does not go with as_credit");
      }
    }
    call.check();
    if (!reason.isEmpty()) {
      if (!call.has(Role.BOX_OFFICE) && !call.has(Role.FINANCE)) {
        throw ApiErrors.of(
            ErrorReason.ROLE_REQUIRED,
            "Only box office and finance give a reason; leave it out to return your own tickets.",
            Map.of("roles", "BOX_OFFICE,FINANCE"));
      }
      command.setStaff(staff(call, reason));
    }
    if (paysOut) {
      return returnAndPayOut(in, name, command, call);
    }
    var wanted = SeatCommand.newBuilder().setReturnTickets(command).build();
    var outcome = run(name, wanted, in.getValidateOnly(), call);
    var response = ReturnTicketsResponse.newBuilder();
    if (in.getValidateOnly() && command.hasStaff() && !in.getAsCredit()) {
      payouts.payable(outcome.planned(), call).ifPresent(response::setPayable);
    }
    if (in.getValidateOnly() && ClusterFeature.ORDERS.isOn(call.seats().all())) {
      var asCredit = SeatCommand.newBuilder().setReturnTickets(command.setAsCredit(true)).build();
      outcome
          .credit()
          .setCreditPossible(
              shares(preview(name, asCredit, call), call).stream()
                  .anyMatch(share -> share.destination() == RefundTrail.Destination.CREDIT));
    }
    return response.setBooking(booking(outcome)).setCredit(outcome.credit()).build();
  }

  private ReturnTicketsResponse returnAndPayOut(
      ReturnTicketsRequest in,
      EventResource name,
      ReturnTickets.Builder command,
      CallContext call) {
    command.setPayoutId(payouts.idOf(in.getPayout(), in.getName(), call));
    var wanted = SeatCommand.newBuilder().setReturnTickets(command).build();
    long nowMs = environment.millis();
    var planned = call.read(name.eventId(), view -> view.previewCredit(wanted, nowMs)).getDone();
    // A repeated call has nothing left to return, and gets the outcome of the first from the log.
    if (planned.getCredit().getSeatIdsCount() > 0) {
      payouts.requirePossible(in.getPayout(), planned.getBooking(), call);
    }
    var outcome = run(name, wanted, false, call);
    var response = ReturnTicketsResponse.newBuilder().setCredit(outcome.credit());
    payouts.pay(in.getPayout(), in.getName(), call).ifPresent(response::setPaidOut);
    var after =
        ApiErrors.readBack(() -> call.readBooking(BookingRefs.of(name.eventId(), name.id())));
    return response.setBooking(after.flatMap(BookingProtoMapper::booking).orElseThrow()).build();
  }

  CreditTicketsResponse creditTickets(CreditTicketsRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var reason = call.fields().requiredLines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    var command =
        CreditTickets.newBuilder()
            .setEventId(name.eventId())
            .setBookingId(name.id())
            .setStaff(staff(call, reason))
            .addAllSeatIds(parseSeats(in.getSeatsList(), name.eventId(), call.fields()));
    if (in.getFeeOnly() || in.getExplainsRefund()) {
      ApiErrors.requireSupported(ClusterFeature.ORDER_CREDITS.isOn(call.seats().all()));
      command.setFeeOnly(in.getFeeOnly()).setExplains(in.getExplainsRefund());
    }
    if (in.getFeeOnly() && in.hasAmount()) {
      call.fields().add("amount", "give either amount or fee_only");
    }
    if (in.hasAmount()) {
      var amount = MoneyCodec.parse(in.getAmount(), "amount", call.fields());
      amount.ifPresent(each -> command.setAmountMinor(each.minor()).setCurrency(each.currency()));
      if (amount.isPresent() && command.getAmountMinor() <= 0) {
        call.fields()
            .add(
                "amount",
                "must be above 0; leave it out to credit all that is left",
                ViolationCode.CREDIT_IS_ZERO);
      }
    }
    if (!in.getValidateOnly()) {
      call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
    }
    call.check();
    var wanted = SeatCommand.newBuilder().setCreditTickets(command).build();
    var outcome = run(name, wanted, in.getValidateOnly(), call);
    return CreditTicketsResponse.newBuilder()
        .setBooking(booking(outcome))
        .setCredit(outcome.credit())
        .build();
  }

  private static List<String> parseSeats(
      List<String> names, String eventId, Violations violations) {
    return names.isEmpty() ? names : ResourceNames.parseSeats(names, eventId, "seats", violations);
  }

  private static StaffAction staff(CallContext call, String reason) {
    return StaffAction.newBuilder().setUserId(call.userId()).setReason(reason).build();
  }

  /**
   * @param planned the booking after the change, also if that was only a preview
   */
  private record Outcome(BookingRecord booking, BookingRecord planned, Credit.Builder credit) {}

  private Outcome run(
      EventResource name, SeatCommand command, boolean validateOnly, CallContext call) {
    ApiErrors.requireSupported(ClusterFeature.LEDGER.isOn(call.seats().groupOf(name.eventId())));
    if (validateOnly) {
      var planned = preview(name, command, call);
      var credit = credit(planned);
      shares(planned, call)
          .forEach(
              share ->
                  credit.addShares(BookingMessages.describe(share, planned.getBooking(), call)));
      var asItIs = call.readStale(name.eventId(), view -> view.booking(name.eventId(), name.id()));
      return new Outcome(asItIs.orElseThrow(), planned.getBooking(), credit);
    }
    if (command.getReturnTickets().getAsCredit()) {
      requireRoomForCredit(call);
    }
    var done = call.propose(command);
    return new Outcome(settle(done.getBooking(), call), done.getBooking(), credit(done));
  }

  private Done preview(EventResource name, SeatCommand command, CallContext call) {
    long nowMs = environment.millis();
    var result = call.read(name.eventId(), view -> view.previewCredit(command, nowMs));
    if (result.hasRefusal()) {
      throw ApiErrors.refusal(result.getRefusal());
    }
    return result.getDone();
  }

  private static List<RefundTrail.Share> shares(Done planned, CallContext call) {
    return await(PurchaseReader.read(planned.getBooking(), call.seats(), call.timeout()))
        .expectedRefundsOf(planned.getBooking())
        .last(planned.getCredit().getRefundMinor());
  }

  /**
   * Tries the refund once, and leaves it to recovery if that takes long. Reads the booking first:
   * the stored result of a repeated request may have a refund that was written off since.
   */
  private BookingRecord settle(BookingRecord changed, CallContext call) {
    var timeout = call.timeout().dividedBy(2);
    var refunded = call.start(() -> refund(changed, timeout, call));
    return awaitOrElse(environment.orElseAfter(refunded, timeout, changed), changed);
  }

  private BookingRecord refund(BookingRecord changed, Duration timeout, CallContext call) {
    var group = call.seats().groupOf(changed.getEventId());
    var current =
        await(
            group.read(
                view -> view.booking(changed.getEventId(), changed.getBookingId()), timeout));
    return await(bookings.refund(current.orElseThrow()));
  }

  /** Once credit is due its voucher cannot be refused, so the limit is checked before. */
  public static void requireRoomForCredit(CallContext call) {
    ApiErrors.requireSupported(ClusterFeature.ORDERS.isOn(call.seats().all()));
    var full = call.readStale(BookingName.ORDERS, view -> view.orders().checkRoomForVoucher());
    if (full.isPresent()) {
      throw ApiErrors.refusal(full.get());
    }
  }

  private static Booking booking(Outcome outcome) {
    return BookingProtoMapper.booking(outcome.booking()).orElseThrow();
  }

  private static Credit.Builder credit(Done done) {
    var summary = done.getCredit();
    var booking = done.getBooking();
    var credit =
        Credit.newBuilder()
            .setAmount(MoneyCodec.toProto(summary.getAmountMinor(), booking.getCurrency()))
            .setRefund(MoneyCodec.toProto(summary.getRefundMinor(), booking.getCurrency()))
            .setKeptFee(MoneyCodec.toProto(summary.getKeptFeeMinor(), booking.getCurrency()));
    summary
        .getSeatIdsList()
        .forEach(id -> credit.addSeats(ResourceNames.seat(booking.getEventId(), id)));
    if (summary.getPayoutMinor() > 0) {
      credit.setPayout(MoneyCodec.toProto(summary.getPayoutMinor(), booking.getCurrency()));
    }
    if (summary.hasCreditNote()) {
      credit.setCreditNote(ReceiptNumbers.format(summary.getCreditNote()));
    }
    return credit;
  }
}
