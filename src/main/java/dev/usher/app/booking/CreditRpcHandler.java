package dev.usher.app.booking;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitOrElse;

import com.google.protobuf.Message;
import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Credit;
import dev.usher.api.booking.v1.CreditTicketsRequest;
import dev.usher.api.booking.v1.CreditTicketsResponse;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.ReturnTicketsResponse;
import dev.usher.app.MoneyCodec;
import dev.usher.app.booking.NightCall.Part;
import dev.usher.auth.Role;
import dev.usher.booking.BookingCoordinator;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.ResourceNames.EventResource;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreditSummary;
import dev.usher.seats.proto.CreditTickets;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.ReturnTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Balance.Line;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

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
    var seatIds = parseSeats(in.getSeatsList(), name, in.getWholeNight(), call);
    var command = parseReturn(in, name, call);
    boolean paysOut = in.hasPayout() && !in.getValidateOnly();
    if (paysOut) {
      command.setPayoutId(payouts.idOf(in.getPayout(), in.getName(), call));
    }
    // A repetition may pay out in another way.
    var repeated = in.toBuilder().clearPayout().build();
    var parts = plan(name, seatIds, in.getWholeNight(), repeated, line -> true, call);
    parts.act().ifPresent(command::setAct);
    Function<Part, SeatCommand> commandOf = part -> returnOf(command.clone(), part, parts);
    if (in.getValidateOnly()) {
      return previewReturn(in, name, parts, command, call);
    }
    if (in.getAsCredit()) {
      requireRoomForCredit(call);
    }
    if (paysOut) {
      // A repeated call has nothing left to return, and gets the outcome of the first from the log.
      var planned =
          parts.left().stream()
              .map(part -> preview(name, commandOf.apply(part), call).getDone())
              .filter(done -> done.getCredit().getSeatIdsCount() > 0)
              .toList();
      if (!planned.isEmpty()) {
        payouts.requirePossible(in.getPayout(), bookingsOf(planned), call);
      }
    }
    var outcome = run(parts, commandOf, call);
    var response = ReturnTicketsResponse.newBuilder().setCredit(outcome.credit());
    if (!paysOut) {
      return response.setBooking(outcome.message()).build();
    }
    payouts.pay(in.getPayout(), in.getName(), call).ifPresent(response::setPaidOut);
    return response
        .setBooking(BookingProtoMapper.booking(parts.named(List.of())).orElseThrow())
        .build();
  }

  /** Returns the command without its booking and its seats. */
  private static ReturnTickets.Builder parseReturn(
      ReturnTicketsRequest in, EventResource name, CallContext call) {
    var command =
        ReturnTickets.newBuilder()
            .setEventId(name.eventId())
            .setUserId(call.userId())
            .setKeepFee(in.getKeepFee())
            .setAsCredit(in.getAsCredit());
    call.requestId(); // its violation comes before those of the reason
    var reason = call.fields().lines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    boolean isStaff = call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE);
    boolean releases =
        isStaff && (reason.isEmpty() || in.getWholeNight()) && isCustomersReservation(name, call);
    if (reason.isEmpty() && !releases && !call.has(Role.CUSTOMER)) {
      call.fields()
          .add("reason", "required to return the tickets of a customer", ViolationCode.REQUIRED);
    } else if (reason.isEmpty() && in.getKeepFee()) {
      call.fields().add("keep_fee", "is for box office and finance, and needs a reason");
    }
    if (in.hasPayout() && !in.getValidateOnly()) {
      call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
      if (reason.isEmpty() || in.getAsCredit()) {
        call.fields().add("payout", "needs a reason, and does not go with as_credit");
      }
    }
    call.check();
    if (!reason.isEmpty() && !isStaff) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "Only box office and finance give a reason; leave it out to return your own tickets.",
          Map.of("roles", "BOX_OFFICE,FINANCE"));
    }
    if (!reason.isEmpty() || releases) {
      command.setStaff(staff(call, reason));
    }
    call.check();
    return command.setReleases(releases);
  }

  /** A reservation that has ended counts too, so that the call can be repeated. */
  private static boolean isCustomersReservation(EventResource name, CallContext call) {
    return call.fields().isEmpty()
        && call.readBooking(BookingRefs.of(name.eventId(), name.id()))
            .filter(booking -> !booking.getUserId().equals(call.userId()))
            .filter(Reservations::wasNeverSold)
            .isPresent();
  }

  private static SeatCommand returnOf(ReturnTickets.Builder command, Part part, NightCall parts) {
    command.setBookingId(part.bookingId()).addAllSeatIds(part.seatIds());
    if (!command.hasStaff()) {
      command.addAllOtherSeatIds(parts.ticketsBeside(part));
    }
    return SeatCommand.newBuilder().setReturnTickets(command).build();
  }

  private ReturnTicketsResponse previewReturn(
      ReturnTicketsRequest in,
      EventResource name,
      NightCall parts,
      ReturnTickets.Builder command,
      CallContext call) {
    var planned = previewAll(name, parts, part -> returnOf(command.clone(), part, parts), call);
    var outcome = foreseen(parts, planned, in.getWholeNight(), call);
    var response = ReturnTicketsResponse.newBuilder();
    if (command.hasStaff() && !in.getAsCredit()) {
      payouts.payable(bookingsOf(planned), call).ifPresent(response::setPayable);
    }
    var asCredit =
        previewAll(
            name, parts, part -> returnOf(command.clone().setAsCredit(true), part, parts), call);
    var after = purchaseAfter(asCredit, call);
    outcome
        .credit()
        .setCreditPossible(
            asCredit.stream()
                .flatMap(done -> shares(done, after).stream())
                .anyMatch(share -> share.destination() == RefundTrail.Destination.CREDIT));
    return response.setBooking(outcome.message()).setCredit(outcome.credit()).build();
  }

  CreditTicketsResponse creditTickets(CreditTicketsRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var reason = call.fields().requiredLines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH);
    var seatIds = parseSeats(in.getSeatsList(), name, in.getWholeNight(), call);
    var command =
        CreditTickets.newBuilder().setEventId(name.eventId()).setStaff(staff(call, reason));
    if (in.getFeeOnly() || in.getExplainsRefund()) {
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
    Predicate<TicketLine> hasValue =
        line -> (in.getFeeOnly() ? TicketLines.feeLeft(line) : TicketLines.left(line)) > 0;
    var parts = plan(name, seatIds, in.getWholeNight(), in, hasValue, call);
    parts.act().ifPresent(command::setAct);
    Function<Part, SeatCommand> commandOf =
        part ->
            SeatCommand.newBuilder()
                .setCreditTickets(
                    command.clone().setBookingId(part.bookingId()).addAllSeatIds(part.seatIds()))
                .build();
    var outcome =
        in.getValidateOnly()
            ? foreseen(parts, previewAll(name, parts, commandOf, call), in.getWholeNight(), call)
            : run(parts, commandOf, call);
    return CreditTicketsResponse.newBuilder()
        .setBooking(outcome.message())
        .setCredit(outcome.credit())
        .build();
  }

  private static List<String> parseSeats(
      List<String> names, EventResource booking, boolean wholeNight, CallContext call) {
    return names.isEmpty()
        ? names
        : NightCall.parseSeats(names, booking.eventId(), "seats", wholeNight, call);
  }

  private static StaffAction staff(CallContext call, String reason) {
    return StaffAction.newBuilder().setUserId(call.userId()).setReason(reason).build();
  }

  private static NightCall plan(
      EventResource name,
      List<String> seatIds,
      boolean wholeNight,
      Message request,
      Predicate<TicketLine> changes,
      CallContext call) {
    return NightCall.plan(
        name,
        seatIds,
        wholeNight,
        request,
        night -> new NightCall.Rules(changes, parts -> unpaidFirst(parts, night.purchase())),
        call);
  }

  /**
   * Otherwise the refund of one part might pay the invoice that the next part is about to lower.
   */
  private static List<Part> unpaidFirst(List<Part> parts, Purchase purchase) {
    var unpaid = purchase.debtors().stream().map(BookingRecord::getBookingId).toList();
    return parts.stream()
        .sorted(Comparator.comparing(part -> !unpaid.contains(part.bookingId())))
        .toList();
  }

  /**
   * @param booking the one that the call has named
   */
  private record Outcome(BookingRecord booking, Credit.Builder credit) {
    Booking message() {
      return BookingProtoMapper.booking(booking).orElseThrow();
    }
  }

  private Outcome run(NightCall parts, Function<Part, SeatCommand> commandOf, CallContext call) {
    var made = new ArrayList<>(parts.run(commandOf));
    for (int i = 0; i < made.size(); i++) {
      var part = parts.all().get(i);
      if (part.isDone()) {
        made.set(i, recorded(part.records().getFirst(), made.get(i).getBooking()));
      }
    }
    var settled = bookingsOf(made).stream().map(booking -> settle(booking, call)).toList();
    return new Outcome(parts.named(settled), credit(made));
  }

  /** Returns the result of a part that an earlier call has made. */
  private static Done recorded(LedgerRecord record, BookingRecord booking) {
    var seatIds = record.getLinesList().stream().map(LedgerLine::getSeatId).toList();
    var credit =
        CreditSummary.newBuilder()
            .addAllSeatIds(seatIds)
            .setAmountMinor(-TicketLines.gross(record.getLinesList()))
            .setRefundMinor(record.getRefund().getAmountMinor())
            .setPayoutMinor(record.getRefund().getPayoutMinor());
    if (record.getType() == LedgerRecord.Type.TYPE_RETURN) {
      credit.setKeptFeeMinor(
          TicketLines.left(
              booking.getLinesList().stream()
                  .filter(line -> seatIds.contains(line.getSeatId()))
                  .toList()));
    }
    if (record.hasReceipt()) {
      credit.setCreditNote(record.getReceipt());
    }
    return Done.newBuilder().setBooking(booking).setCredit(credit).build();
  }

  private SeatResult preview(EventResource name, SeatCommand command, CallContext call) {
    long nowMs = environment.millis();
    return call.read(name.eventId(), view -> view.previewCredit(command, nowMs));
  }

  private List<Done> previewAll(
      EventResource name,
      NightCall parts,
      Function<Part, SeatCommand> commandOf,
      CallContext call) {
    var planned = new ArrayList<Done>();
    for (var part : parts.all()) {
      var result = preview(name, commandOf.apply(part), call);
      if (result.hasRefusal()) {
        throw ApiErrors.refusal(result.getRefusal());
      }
      planned.add(result.getDone());
    }
    return planned;
  }

  /** Returns the named booking as it is, and what all parts together would give back. */
  private static Outcome foreseen(
      NightCall parts, List<Done> planned, boolean wholeNight, CallContext call) {
    var credit = credit(planned);
    var after = purchaseAfter(planned, call);
    for (var done : planned) {
      shares(done, after)
          .forEach(
              share -> credit.addShares(BookingMessages.describe(share, done.getBooking(), call)));
    }
    var asItIs = parts.named(List.of());
    if (wholeNight) {
      var before = await(PurchaseReader.read(asItIs, call.seats(), call.timeout()));
      long offMinor = before.balance().get(Line.INVOICED) - after.balance().get(Line.INVOICED);
      if (offMinor > 0) {
        credit.setOffInvoice(MoneyCodec.toProto(offMinor, asItIs.getCurrency()));
      }
    }
    return new Outcome(asItIs, credit);
  }

  private static List<BookingRecord> bookingsOf(List<Done> parts) {
    return parts.stream().map(Done::getBooking).toList();
  }

  private static Purchase purchaseAfter(List<Done> planned, CallContext call) {
    var changed = bookingsOf(planned);
    return await(PurchaseReader.read(changed, call.seats(), call.timeout())).of(changed.getFirst());
  }

  private static List<RefundTrail.Share> shares(Done planned, Purchase after) {
    return after.expectedRefundsOf(planned.getBooking()).last(planned.getCredit().getRefundMinor());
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
    var full = call.readStale(BookingName.ORDERS, view -> view.orders().checkRoomForVoucher());
    if (full.isPresent()) {
      throw ApiErrors.refusal(full.get());
    }
  }

  /** Adds up the credits of the parts. */
  private static Credit.Builder credit(List<Done> parts) {
    var booking = parts.getFirst().getBooking();
    var all = parts.stream().map(Done::getCredit).toList();
    Function<ToLongFunction<CreditSummary>, Money> sum =
        minor -> MoneyCodec.toProto(all.stream().mapToLong(minor).sum(), booking.getCurrency());
    var credit =
        Credit.newBuilder()
            .setAmount(sum.apply(CreditSummary::getAmountMinor))
            .setRefund(sum.apply(CreditSummary::getRefundMinor))
            .setKeptFee(sum.apply(CreditSummary::getKeptFeeMinor))
            .setCreditNote(
                all.stream()
                    .filter(CreditSummary::hasCreditNote)
                    .map(each -> ReceiptNumbers.format(each.getCreditNote()))
                    .collect(Collectors.joining(", ")));
    all.stream()
        .flatMap(each -> each.getSeatIdsList().stream())
        .forEach(id -> credit.addSeats(ResourceNames.seat(booking.getEventId(), id)));
    if (all.stream().anyMatch(each -> each.getPayoutMinor() > 0)) {
      credit.setPayout(sum.apply(CreditSummary::getPayoutMinor));
    }
    return credit;
  }
}
