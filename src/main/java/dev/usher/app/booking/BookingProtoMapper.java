package dev.usher.app.booking;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingExchange;
import dev.usher.api.booking.v1.BookingLine;
import dev.usher.api.booking.v1.CounterDetails;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.MailProblem;
import dev.usher.api.booking.v1.ReceiptSummary;
import dev.usher.api.booking.v1.Refund;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.app.MoneyCodec;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.booking.BookingCoordinator;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.MailView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.HoldStatus;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.CancelledNights;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.PaymentStandings;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.proto.BookingReceipt;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.proto.TicketRedemption;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Purchase;
import dev.usher.ticket.BookingNumber;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Converts seats, holds and bookings to messages of the public API. */
public final class BookingProtoMapper {
  private BookingProtoMapper() {}

  static Hold hold(HoldStatus status) {
    return switch (status) {
      case HoldStatus.Live(var hold, var attempt) ->
          attempt
              .map(open ->
                  hold(hold).toBuilder()
                      .setState(Hold.State.STATE_PAYING)
                      .setBooking(booking(open))
                      .clearLastRefusal()
                      .build())
              .orElseGet(() -> hold(hold));
      case HoldStatus.Ended(var hold) ->
          hold(hold).toBuilder().setState(Hold.State.STATE_ENDED).build();
      case HoldStatus.Booked(var record) -> {
        var booking = booking(record).orElseThrow();
        yield Hold.newBuilder()
            .setName(booking.getHold())
            .setState(Hold.State.STATE_BOOKED)
            .addAllSeats(booking.getSeatsList())
            .addAllTicketPrices(
                booking.getLinesList().stream()
                    .map(BookingLine::getSold)
                    .filter(sold -> booking.getSeatsList().contains(sold.getSeat()))
                    .toList())
            .setTotal(booking.getTotal())
            .setPromoCode(booking.getPromoCode())
            .setExpireTime(booking.getCreateTime())
            .setRevision(booking.getRevision())
            .setBooking(booking)
            .build();
      }
    };
  }

  public static Hold.Refusal refusal(Refusal refusal) {
    var message =
        Hold.Refusal.newBuilder().setReason(refusal.getReason()).setMessage(refusal.getMessage());
    refusal
        .getDetailsList()
        .forEach(detail -> message.putMetadata(detail.getKey(), detail.getValue()));
    return message.build();
  }

  /** A booking whose payment is unfinished. */
  public static Booking booking(PaymentAttempt attempt) {
    var order = attempt.getOrder();
    var eventId = order.getEventId();
    var message =
        paymentUnknown(eventId, order.getBookingId(), order.getUserId()).toBuilder()
            .setTotal(MoneyCodec.toProto(order.getTotalMinor(), order.getCurrency()))
            .setHold(holdName(eventId, order.getHoldId()))
            .setWayToPay(order.getWayToPay())
            .setCreateTime(Timestamps.fromMillis(attempt.getCreateTimeMillis()))
            .setRevision(attempt.getRevision());
    attempt.getSeatIdsList().forEach(id -> message.addSeats(ResourceNames.seat(eventId, id)));
    if (!attempt.getNextActionUri().isEmpty()) {
      message
          .setState(Booking.State.STATE_AUTHORIZING)
          .setNextActionUri(attempt.getNextActionUri());
    }
    return message.build();
  }

  private static String holdName(String eventId, String holdId) {
    return holdId.isEmpty() ? "" : ResourceNames.hold(eventId, holdId);
  }

  public static Hold hold(HoldRecord hold) {
    var message =
        Hold.newBuilder()
            .setName(ResourceNames.hold(hold.getEventId(), hold.getHoldId()))
            .setTotal(MoneyCodec.toProto(hold.getTotalMinor(), hold.getCurrency()))
            .setExpireTime(Timestamps.fromMillis(hold.getExpireTimeMillis()))
            .setRevision(hold.getRevision())
            .setState(Hold.State.STATE_ACTIVE)
            .setPromoCode(hold.getPromo().getSpelling())
            .setSeries(Subscriptions.name(hold.getSeriesId()))
            .setOffer(hold.getOfferEndTimeMillis() > 0)
            .setAdjacent(hold.getAdjacent());
    for (var line : hold.getLinesList()) {
      message.addTicketPrices(TicketKinds.toProto(hold.getEventId(), hold.getCurrency(), line));
    }
    if (hold.hasLock()) {
      message.setState(Hold.State.STATE_PAYING).setOrder(Orders.name(hold.getLock().getOrderId()));
    }
    if (hold.hasLastRefusal()) {
      message.setLastRefusal(refusal(hold.getLastRefusal()));
    }
    hold.getSeatIdsList()
        .forEach(id -> message.addSeats(ResourceNames.seat(hold.getEventId(), id)));
    return message.build();
  }

  /** For an answer that has not read the event, and so cannot say that it is cancelled. */
  public static Optional<Booking> booking(BookingRecord record) {
    return booking(BookingStatus.withoutEvent(record));
  }

  /**
   * Empty for records of bookings that were refused or fenced before their buyer could see them.
   */
  public static Optional<Booking> booking(BookingStatus status) {
    var record = status.booking();
    var state =
        switch (record.getAttemptEnd()) {
          case ATTEMPT_END_FAILED -> Optional.of(Booking.State.STATE_PAYMENT_FAILED);
          case ATTEMPT_END_CANCELLED -> Optional.of(Booking.State.STATE_CANCELLED);
          case ATTEMPT_END_UNSPECIFIED, UNRECOGNIZED -> state(record.getState());
        };
    // An order that was cancelled before the log knew it has no price.
    return state
        .map(known ->
            record.getCurrency().isEmpty()
                ? paymentUnknown(record.getEventId(), record.getBookingId(), record.getUserId())
                    .toBuilder()
                    .setState(known)
                : booking(record, known))
        .map(message -> message.setStatus(status.status()).build());
  }

  static Booking withMailProblem(Booking booking, ResourceNames.EventResource name, MailView mail) {
    if (booking.getReceived()) {
      return booking;
    }
    return mail.failure(name.eventId(), name.id())
        .map(failed -> mailProblem(failed.getStatus(), failed.getTimeMillis()).setFailed(true))
        .or(() ->
            mail.deferred(name.eventId(), name.id())
                .map(waiting -> mailProblem(waiting.getStatus(), waiting.getSinceMillis())))
        .map(problem -> booking.toBuilder().setMailProblem(problem).build())
        .orElse(booking);
  }

  private static MailProblem.Builder mailProblem(String status, long timeMs) {
    return MailProblem.newBuilder().setStatus(status).setProblemTime(Timestamps.fromMillis(timeMs));
  }

  /** A booking whose payment has no known outcome yet. */
  static Booking paymentUnknown(String eventId, String bookingId, String userId) {
    return Booking.newBuilder()
        .setName(ResourceNames.booking(eventId, bookingId))
        .setNumber(BookingNumber.of(eventId, bookingId))
        .setState(Booking.State.STATE_PAYMENT_UNKNOWN)
        .setStatus(Booking.Status.STATUS_PAYING)
        .setUser(ResourceNames.user(userId))
        .build();
  }

  /** A booking that waits for the buyer's 3-D Secure authentication. */
  static Booking authorizing(BookingCoordinator.Authorizing booking, String userId) {
    return paymentUnknown(booking.eventId(), booking.bookingId(), userId).toBuilder()
        .setState(Booking.State.STATE_AUTHORIZING)
        .setNextActionUri(booking.nextActionUri())
        .build();
  }

  private static Optional<Booking.State> state(BookingRecord.State state) {
    return switch (state) {
      case STATE_COMMITTED -> Optional.of(Booking.State.STATE_COMMITTED);
      case STATE_RESERVED -> Optional.of(Booking.State.STATE_RESERVED);
      case STATE_CONFIRMED -> Optional.of(Booking.State.STATE_CONFIRMED);
      case STATE_CANCELLED -> Optional.of(Booking.State.STATE_CANCELLED);
      case STATE_RELEASED -> Optional.of(Booking.State.STATE_PAYMENT_FAILED);
      case STATE_FENCED, STATE_REJECTED, STATE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }

  private static Booking.Builder booking(BookingRecord record, Booking.State state) {
    var eventId = record.getEventId();
    var currency = record.getCurrency();
    var paymentId = BookingPayments.idAtProvider(record);
    var message =
        Booking.newBuilder()
            .setName(ResourceNames.booking(eventId, record.getBookingId()))
            .setNumber(BookingNumber.of(eventId, record.getBookingId()))
            .setState(state)
            .setUser(ResourceNames.user(record.getUserId()))
            .setTotal(MoneyCodec.toProto(record.getTotalMinor(), currency))
            .setCaptured(MoneyCodec.toProto(BookingPayments.taken(record), currency))
            .setRefunded(MoneyCodec.toProto(BookingMoney.refunded(record), currency))
            .setPayment(paymentId.isEmpty() ? "" : ResourceNames.payment(paymentId))
            .setCreateTime(Timestamps.fromMillis(record.getCreateTimeMillis()))
            .setHold(holdName(eventId, record.getHoldId()))
            .setPromoCode(record.getPromoSpelling())
            .setSeries(Subscriptions.name(Subscriptions.seriesOf(record)))
            .setSubscription(Subscriptions.keyOf(record))
            .setWayToPay(record.getWayToPay())
            .setRevision(record.getRevision());
    record.getSeatIdsList().forEach(id -> message.addSeats(ResourceNames.seat(eventId, id)));
    if (state == Booking.State.STATE_CONFIRMED) {
      message.addAllTickets(tickets(record));
    }
    if (state == Booking.State.STATE_CANCELLED) {
      record.getStaffActionsList().stream()
          .filter(action -> !action.getWriteOff())
          .findFirst()
          .ifPresent(action -> message.setCancelReason(action.getReason()));
    }
    record.getLinesList().forEach(line -> message.addLines(line(record, line)));
    for (var row : BookingPayments.rows(record)) {
      message
          .addPaymentsBuilder()
          .setNumber(row.number())
          .setMethod(method(row.money().getMethod()))
          .setAmount(MoneyCodec.toProto(row.money().getAmountMinor(), currency))
          .setState(row.state());
    }
    record.getRefundsList().forEach(refund -> message.addRefunds(refund(currency, refund)));
    record.getReceiptsList().forEach(receipt -> message.addReceipts(receipt(currency, receipt)));
    if (record.getRefundEndMillis() > 0) {
      message.setProviderRefundEndTime(Timestamps.fromMillis(record.getRefundEndMillis()));
    }
    var share = Balance.shareOf(record);
    BalanceMessages.set(message::setRefundPending, share.refundsDue(), currency);
    if (record.hasCounter() && CounterMoney.involvesCounter(record)) {
      message.setCounter(counter(record, share));
    }
    if (Invoices.has(record)) {
      Purchase.alone(record)
          .ifPresent(
              purchase -> withDueDate(message, purchase).setBalance(BalanceMessages.of(purchase)));
    } else if (!Purchase.isLinked(record)) {
      message.setBalance(BalanceMessages.of(record, share, message.getName()));
    }
    if (Orders.isPart(record)) {
      message.setOrder(Orders.name(record.getOrderId()));
    }
    if (record.getCounter().hasOrigin()) {
      message.setExchangedFrom(BookingRefs.name(Exchanges.oldBooking(record)));
    }
    record.getExchangesList().forEach(exchange -> message.addExchanges(exchange(record, exchange)));
    message.setExchanged(Exchanges.isExchanged(record));
    if (record.getCounter().getNoCustomer()) {
      message.clearUser();
    }
    withReversals(message, record);
    return Orders.isPart(record)
        ? withOrderRefunds(message, RefundTrail.alone(record), BookingProtoMapper::share)
        : message;
  }

  /** Gives an open invoice the due date of its purchase. */
  static Booking.Builder withDueDate(Booking.Builder member, Purchase purchase) {
    if (member.getCounter().hasInvoiceDueTime() && member.getCounter().hasPaymentDue()) {
      member.getCounterBuilder().setInvoiceDueTime(Timestamps.fromMillis(purchase.dueMs()));
    }
    return member;
  }

  static Booking.Builder withOrderRefunds(
      Booking.Builder part, RefundTrail trail, Function<RefundTrail.Share, Refund> shown) {
    var currency = trail.booking().getCurrency();
    part.clearOrderRefunds().clearRefundPending();
    trail.all().forEach(share -> part.addOrderRefunds(shown.apply(share)));
    if (trail.dueMinor() > 0) {
      part.setRefundPending(MoneyCodec.toProto(trail.dueMinor(), currency));
    }
    return part.setRefunded(MoneyCodec.toProto(trail.refundedMinor(), currency))
        .setRefundFailed(trail.hasFailed());
  }

  static Refund share(RefundTrail.Share share) {
    var currency = share.payer().getCurrency();
    return refund(currency, share.refund()).toBuilder()
        .setAmount(MoneyCodec.toProto(share.minor(), currency))
        .setPayer(BookingRefs.nameOf(share.payer()))
        .setWayToPay(share.payer().getWayToPay())
        .setSpentVoucher(share.destination() == RefundTrail.Destination.SPENT_VOUCHER)
        .setOffInvoice(share.destination() == RefundTrail.Destination.UNPAID)
        .setWithheld(share.destination() == RefundTrail.Destination.WITHHELD)
        .build();
  }

  private static CounterDetails counter(BookingRecord record, Balance share) {
    var currency = record.getCurrency();
    var details =
        CounterDetails.newBuilder()
            .setLapsed(record.getCounter().getLapsed())
            .setImported(record.getCounter().getImported());
    for (var payout : CounterMoney.payouts(record)) {
      details
          .addPayoutsBuilder()
          .setMethod(method(payout.getMethod()))
          .setAmount(MoneyCodec.toProto(-payout.getAmountMinor(), currency));
    }
    for (var payment : BookingPayments.of(record)) {
      details
          .addPaymentsBuilder()
          .setMethod(method(payment.getMethod()))
          .setAmount(MoneyCodec.toProto(payment.getAmountMinor(), currency));
    }
    if (record.getState() == BookingRecord.State.STATE_RESERVED) {
      details
          .setPaymentDue(MoneyCodec.toProto(share.toPay(), currency))
          .setEtag(Long.toString(record.getRevision()))
          .setPayByTime(Timestamps.fromMillis(record.getCounter().getPayByMillis()));
    }
    if (record.hasLock()) {
      details.setPayingOrder(Orders.name(record.getLock().getOrderId()));
    }
    if (record.getCounter().hasSuccessor()) {
      details.setSuccessor(BookingRefs.name(record.getCounter().getSuccessor()));
    }
    if (Invoices.has(record)) {
      details.setInvoiceDueTime(Timestamps.fromMillis(Invoices.dueMs(record)));
    }
    BalanceMessages.set(details::setPaymentDue, share.get(Balance.Line.INVOICED), currency);
    BalanceMessages.set(details::setPayoutDue, share.get(Balance.Line.OWED_AT_COUNTER), currency);
    return details.build();
  }

  private static String method(MoneyMovement.Method method) {
    return method.name().replace("METHOD_", "").toLowerCase(Locale.ROOT);
  }

  private static BookingExchange.Builder exchange(BookingRecord record, ExchangeRecord exchange) {
    long carried = exchange.getCarriedMinor() - exchange.getHandedBackMinor();
    var message =
        BookingExchange.newBuilder()
            .setNewBooking(BookingRefs.name(exchange.getNewBooking()))
            .setLocked(exchange.getLocked())
            .setCarried(MoneyCodec.toProto(carried, record.getCurrency()));
    exchange
        .getSeatIdsList()
        .forEach(id -> message.addSeats(ResourceNames.seat(record.getEventId(), id)));
    return message;
  }

  private static BookingLine line(BookingRecord record, TicketLine line) {
    var currency = record.getCurrency();
    return BookingLine.newBuilder()
        .setSold(TicketKinds.toProto(record.getEventId(), currency, line))
        .setCredited(MoneyCodec.toProto(line.getCreditedMinor(), currency))
        .setReturned(line.getReturned())
        .setReleased(Reservations.isReleased(record, line))
        .setLapsed(Reservations.hasLapsed(record, line))
        .setToMakeUp(CancelledNights.hasRight(record, line))
        .build();
  }

  private static Refund refund(String currency, RefundRecord refund) {
    var message =
        Refund.newBuilder()
            .setNumber(refund.getNumber())
            .setMethod(method(BookingPayments.methodOf(refund)))
            .setAmount(MoneyCodec.toProto(refund.getAmountMinor(), currency))
            .setState(
                switch (refund.getState()) {
                  case STATE_DUE, STATE_PENDING -> Refund.State.STATE_PENDING;
                  case STATE_AT_COUNTER -> Refund.State.STATE_AT_COUNTER;
                  case STATE_MADE -> Refund.State.STATE_MADE;
                  case STATE_FAILED -> Refund.State.STATE_FAILED;
                  case STATE_WRITTEN_OFF -> Refund.State.STATE_WRITTEN_OFF;
                  case STATE_REPLACED -> Refund.State.STATE_REPLACED;
                  case STATE_UNSPECIFIED, UNRECOGNIZED -> Refund.State.STATE_UNSPECIFIED;
                });
    if (!refund.getVoucherId().isEmpty()) {
      message.setVoucher(VoucherStatus.name(refund.getVoucherId()));
    }
    if (refund.getCreateTimeMillis() > 0) {
      message.setCreateTime(Timestamps.fromMillis(refund.getCreateTimeMillis()));
    }
    return message.build();
  }

  private static ReceiptSummary receipt(String currency, BookingReceipt receipt) {
    return ReceiptSummary.newBuilder()
        .setNumber(ReceiptNumbers.format(receipt.getNumber()))
        .setAmount(MoneyCodec.toProto(Math.abs(receipt.getAmountMinor()), currency))
        .setCreditNote(receipt.getAmountMinor() < 0)
        .setCreateTime(Timestamps.fromMillis(receipt.getTimeMillis()))
        .build();
  }

  private static Booking.Builder withReversals(Booking.Builder message, BookingRecord record) {
    message.setDispute(
        switch (PaymentStandings.dispute(record)) {
          case STATE_DISPUTE_OPEN -> Booking.Dispute.DISPUTE_OPEN;
          case STATE_DISPUTE_LOST -> Booking.Dispute.DISPUTE_LOST;
          case STATE_DISPUTE_WON -> Booking.Dispute.DISPUTE_WON;
          default -> Booking.Dispute.DISPUTE_UNSPECIFIED;
        });
    if (message.getState() == Booking.State.STATE_CONFIRMED) {
      BookingMoney.ticketBlock(record)
          .map(reason ->
              reason == ErrorReason.TICKET_DISPUTED
                  ? Booking.TicketBlock.TICKET_BLOCK_DISPUTED
                  : Booking.TicketBlock.TICKET_BLOCK_REFUNDED)
          .ifPresent(message::setTicketBlock);
    }
    return message.setRefundFailed(BookingMoney.hasFailedRefund(record));
  }

  private static List<Ticket> tickets(BookingRecord record) {
    Map<String, TicketRedemption> redeemed = new HashMap<>();
    record
        .getRedemptionsList()
        .forEach(redemption -> redeemed.put(redemption.getSeatId(), redemption));
    return record.getSeatIdsList().stream()
        .map(seatId -> {
          var name = ResourceNames.ticket(record.getEventId(), record.getBookingId(), seatId);
          var redemption = redeemed.get(seatId);
          var ticket =
              redemption == null
                  ? Ticket.newBuilder().setName(name).build()
                  : ticket(name, redemption);
          return HolderViews.seenBy(ticket, record, record.getUserId());
        })
        .toList();
  }

  static Booking withSeats(Booking booking, String eventId, SeatGroupView view) {
    var described = booking.toBuilder();
    for (var ticket : described.getTicketsBuilderList()) {
      var seatId = ticket.getName().substring(ticket.getName().lastIndexOf('/') + 1);
      view.seat(eventId, seatId)
          .ifPresent(seat ->
              ticket
                  .getSeatBuilder()
                  .setSeatId(seatId)
                  .setSection(seat.section())
                  .setRow(seat.row())
                  .setNumber(seat.number())
                  .setCategory(seat.category())
                  .setX(seat.x())
                  .setY(seat.y())
                  .setAccessValue(seat.access().getNumber())
                  .setRowLabel(seat.rowLabel())
                  .setSeatLabel(seat.seatLabel())
                  .setStandingArea(seat.standingAreaId())
                  .setCompanionOf(view.wheelchairSpace(eventId, seat.position()).orElse("")));
    }
    return described.build();
  }

  static Ticket ticket(String name, TicketRedemption redemption) {
    return Ticket.newBuilder()
        .setName(name)
        .setRedeemTime(Timestamps.fromMillis(redemption.getTimeMillis()))
        .setRevision(redemption.getRevision())
        .build();
  }
}
