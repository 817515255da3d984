package dev.usher.app.counter;

import static dev.usher.environment.Waiting.awaitOrElse;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.counter.v1.CorrectKindRequest;
import dev.usher.api.counter.v1.CorrectMethodRequest;
import dev.usher.app.MoneyCodec;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.app.booking.BookingProtoMapper;
import dev.usher.app.booking.NightCall;
import dev.usher.app.ledger.ShiftName;
import dev.usher.auth.Role;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.order.SettleSteps;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.environment.Environment;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.CorrectKind;
import dev.usher.seats.proto.CorrectMethod;
import dev.usher.seats.proto.Correction;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Corrects a wrong method or a wrong kind of ticket. */
record CorrectionRpcHandler(CounterLog log, BookingCoordinator bookings, Environment environment) {
  /** Finance may call it too, so the booking has no ticket codes. */
  Booking method(CorrectMethodRequest in, CallContext call) {

    var command =
        CorrectMethod.newBuilder()
            .setCorrection(withCause(payerOf(in, call), in.getReason(), in.getRequestId(), call))
            .setNumber(in.getNumber())
            .setPayout(in.getPayout())
            .setWithTransfers(call.has(Role.FINANCE));
    if (in.hasExpectedTotal()) {
      command.setExpected(TillPayment.expected(in.getExpectedTotal(), call.fields()));
    }
    if (in.getNotPaid() || in.hasBankTransfer()) {
      withoutTill(in, command, call);
    } else {
      var right = TillPayment.parseWithoutShift(in.getTender(), call.fields());
      command.addAllPayments(right.payments()).setCurrency(right.cashPart().currency());
    }
    if (!in.getShift().isEmpty() && command.getWithTransfers()) {
      command.setShift(
          ShiftName.refOf(ShiftName.parse(in.getShift(), "shift", call.fields()).find(call)));
    }
    call.check();
    if (in.getNotPaid()) {
      NewInvoice.dueOf(refOf(command.getCorrection()), call).ifPresent(command::setDue);
    }
    var done = call.propose("", SeatCommand.newBuilder().setCorrectMethod(command).build());
    return afterRecalls(done.getBooking(), call);
  }

  /**
   * Returns a booking once the other invoices that its wrong payment had paid are open again. If
   * that fails, recovery opens them.
   */
  static Booking afterRecalls(BookingRecord corrected, CallContext call) {
    var parts = new SeatSteps(call.seats(), call.timeout().dividedBy(4));
    var after =
        awaitOrElse(new SettleSteps(parts).recall(corrected), false)
            ? awaitOrElse(
                    parts.read(corrected.getEventId(), corrected.getBookingId()), Optional.empty())
                .orElse(corrected)
            : corrected;
    return BookingProtoMapper.booking(after).orElseThrow();
  }

  private static void withoutTill(
      CorrectMethodRequest in, CorrectMethod.Builder command, CallContext call) {
    if (in.hasTender() || (in.getNotPaid() && in.hasBankTransfer())) {
      call.fields().add("tender", "give one of tender, bank_transfer and not_paid");
    }
    if (in.getNotPaid() && in.getPayout()) {
      call.fields().add("not_paid", "is only for a payment, so it cannot be combined with payout");
    }
    if (in.getNotPaid()) {
      command.setInvoiceDays(Invoices.DEFAULT_DAYS).setTellBuyer(true);
    } else {
      command.addPayments(TillPayment.transfer(in.getBankTransfer().getReference(), call));
    }
  }

  Booking kind(CorrectKindRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    ResourceNames.validateId(in.getKindId(), "kind_id", call.fields());
    var seatIds =
        in.getWholeNight() && in.getSeatsCount() == 0
            ? List.<String>of()
            : NightCall.parseSeats(
                in.getSeatsList(), name.eventId(), "seats", in.getWholeNight(), call);
    var command =
        CorrectKind.newBuilder()
            .setKindId(in.getKindId().equals(TicketPrice.FULL) ? "" : in.getKindId())
            .setExpected(TillPayment.expected(in.getExpectedTotal(), call.fields()));
    var correction = command.getCorrectionBuilder().setEventId(name.eventId());
    if (!in.getValidateOnly()) {
      withCause(correction, in.getReason(), in.getRequestId(), call);
    }
    var rules = NightCall.Rules.changing(line -> !line.getKindId().equals(command.getKindId()));
    var parts = NightCall.plan(name, seatIds, in.getWholeNight(), in, _ -> rules, call);
    if (in.getValidateOnly()) {
      return preview(parts, command, call);
    }
    command.setPayLater(in.getPayLater());
    if (parts.all().size() > 1 && (!in.getPayLater() || in.hasTender() || in.hasExpectedTotal())) {
      call.fields()
          .add(
              "pay_later",
              "is required for tickets of several bookings, without tender and expected_total");
    }
    if (in.hasTender()) {
      var payment = TillPayment.parse(in.getTender(), call.fields());
      command.addAllPayments(payment.payments()).setShift(payment.findShift(call));
    } else {
      NewInvoice.dueOf(BookingRefs.of(name.eventId(), name.id()), call).ifPresent(command::setDue);
    }
    parts.act().ifPresent(command::setAct);
    var corrected = parts.run(part -> correction(commandOf(part, command), call));
    var refunded = corrected.stream().map(done -> refund(done.getBooking(), call)).toList();
    return log.show(parts.named(refunded), call);
  }

  private static CorrectKind.Builder commandOf(NightCall.Part part, CorrectKind.Builder ofAll) {
    var command = ofAll.clone().addAllSeatIds(part.tickets());
    command.getCorrectionBuilder().setBookingId(part.bookingId());
    return command;
  }

  private static SeatCommand correction(CorrectKind.Builder command, CallContext call) {
    command.setPaidByVouchers(isPaidByVouchers(refOf(command.getCorrection()), call));
    return SeatCommand.newBuilder().setCorrectKind(command).build();
  }

  private static BookingRef refOf(Correction correction) {
    return BookingRefs.of(correction.getEventId(), correction.getBookingId());
  }

  private static boolean isPaidByVouchers(BookingRef booking, CallContext call) {
    return call.readBooking(booking)
        .filter(Orders::isPart)
        .flatMap(part -> call.readBooking(Exchanges.payer(part)))
        .filter(order -> !Orders.byVoucher(order.getOrder()).isEmpty())
        .isPresent();
  }

  /** Tries the refund once, so that an order has its new sum at once. Recovery does the rest. */
  private BookingRecord refund(BookingRecord corrected, CallContext call) {
    return BookingPayments.awaitsRefund(corrected)
        ? awaitOrElse(
            environment.orElseAfter(
                bookings.refund(corrected), call.timeout().dividedBy(2), corrected),
            corrected)
        : corrected;
  }

  private record Previewed(Optional<BookingRecord> before, SeatResult result) {}

  private static Previewed preview(CorrectKind command, CallContext call) {
    var eventId = command.getCorrection().getEventId();
    return call.read(
        eventId,
        view ->
            new Previewed(
                view.booking(eventId, command.getCorrection().getBookingId()),
                view.counter().preview(command)));
  }

  private static Booking preview(NightCall parts, CorrectKind.Builder command, CallContext call) {
    var before = new ArrayList<BookingRecord>();
    var after = new ArrayList<BookingRecord>();
    for (var part : parts.all()) {
      var read = preview(commandOf(part, command).build(), call);
      if (read.result().hasRefusal()) {
        throw ApiErrors.refusal(read.result().getRefusal());
      }
      before.add(read.before().orElseThrow());
      after.add(read.result().getDone().getBooking());
    }
    long moreMinor = totalMinor(after) - totalMinor(before);
    var named = parts.named(after);
    var currency = named.getCurrency();
    var preview = repriced(named).setPriceDifference(MoneyCodec.toProto(moreMinor, currency));
    after.stream()
        .filter(each -> !each.equals(named))
        .forEach(each -> preview.addNight(repriced(each)));
    long paidMinor = BalanceMessages.paidByRefund(before.getFirst(), moreMinor, call);
    if (paidMinor > 0) {
      preview
          .setPaidByRefund(MoneyCodec.toProto(paidMinor, currency))
          .setLeftToPay(MoneyCodec.toProto(moreMinor - paidMinor, currency));
    }
    return preview.build();
  }

  private static long totalMinor(List<BookingRecord> bookings) {
    return bookings.stream().mapToLong(BookingRecord::getTotalMinor).sum();
  }

  /** A preview has new prices and old payments, so it gets the present balance instead. */
  private static Booking.Builder repriced(BookingRecord booking) {
    return BookingProtoMapper.booking(booking).orElseThrow().toBuilder().clearBalance();
  }

  /** Returns the named booking, or its order if that has the money and has bought nothing else. */
  private static Correction.Builder payerOf(CorrectMethodRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    call.check();
    var named = BookingRefs.of(name.eventId(), name.id());
    var order =
        call.readBooking(named)
            .filter(part ->
                Orders.isPart(part)
                    && !in.getPayout()
                    && !hasRecordedPayment(part)
                    && call.eventScope().isEmpty())
            .flatMap(part -> call.readBooking(Exchanges.payer(part)))
            .filter(CorrectionRpcHandler::hasRecordedPayment);
    if (order
        .filter(found ->
            found.getOrder().getPartsCount() > 1
                || found.getOrder().getGiftsCount() > 0
                || found.getOrder().getDonationMinor() > 0)
        .isPresent()) {
      call.fields()
          .add(
              "name",
              "was paid together with other things; name the order "
                  + BookingRefs.nameOf(order.orElseThrow()));
    }
    var payer = order.map(BookingRefs::of).orElse(named);
    return Correction.newBuilder()
        .setEventId(payer.getEventId())
        .setBookingId(payer.getBookingId());
  }

  private static boolean hasRecordedPayment(BookingRecord booking) {
    return BookingPayments.of(booking).stream()
        .anyMatch(row -> CounterMoney.isRecorded(row.getMethod()));
  }

  private static Correction.Builder withCause(
      Correction.Builder correction, String reason, String requestId, CallContext call) {
    if (reason.isBlank()) {
      call.fields().add("reason", "is required", ViolationCode.REQUIRED);
    }
    return correction
        .setStaffUserId(call.userId())
        .setRequestId(OpenBookingRpcHandler.requestId(requestId, call))
        .setReason(call.fields().lines("reason", reason, SeatLimits.MAX_TEXT_LENGTH));
  }
}
