package dev.usher.booking;

import dev.usher.booking.exchange.ExchangeSaga;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.PaymentProvider.SettlementOutcome;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the captures, voids and refunds that are pending in the log: calls the provider, then
 * records the result in the log. Used by sagas and by recovery. Idempotent. If the provider rejects
 * a settlement, the payment's actual state decides what is recorded. Stages complete with the
 * settled booking, or empty if the settlement stays pending in the log. They never fail. Safe for
 * any thread.
 */
public final class PendingSettlementExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(PendingSettlementExecutor.class);

  private final PaymentProvider payments;
  private final SeatGroups seats;
  private final Duration timeout;
  private final ReversalRecorder reversals;

  public PendingSettlementExecutor(BookingDependencies backend) {
    this.payments = backend.payments();
    this.seats = backend.seats();
    this.timeout = backend.timeout();
    this.reversals = new ReversalRecorder(backend);
  }

  /** Makes one pending settlement of a booking: a capture before a void before a refund. */
  public CompletionStage<Optional<BookingRecord>> settle(BookingRecord booking) {
    if (booking.getCapturePending()) {
      return capture(booking);
    }
    if (booking.getVoidPending()) {
      return voidAuthorization(booking);
    }
    if (booking.getRefundPending() && booking.getCounter().hasOrigin()) {
      return handBack(booking);
    }
    return booking.getRefundsCount() == 0
            && booking.getRefundPending()
            && !booking.getRefundFailed()
        ? refundAsSum(booking)
        : refund(booking, true);
  }

  /** What old tickets have paid goes back through their booking, whose refund is tried once. */
  private CompletionStage<Optional<BookingRecord>> handBack(BookingRecord booking) {
    return new ExchangeSaga(seats, timeout)
        .handBack(booking)
        .thenCompose(
            both -> settle(both.oldBooking()).thenApply(old -> Optional.of(both.newBooking())))
        .exceptionallyCompose(failure -> pending(booking, String.valueOf(failure.getMessage())));
  }

  /** Captures the payment and records it (T5, T6). */
  CompletionStage<Optional<BookingRecord>> capture(BookingRecord booking) {
    return afterAttempt(
        booking,
        payments.capture(booking.getPaymentId(), booking.getBookingId()),
        (payment, rejection) ->
            switch (payment.state()) {
              case CAPTURED, REFUNDED -> recordCapture(booking, payment);
              case VOIDED, DECLINED -> release(booking);
              // Void it first: nothing may stay reserved once the seats are free.
              case AUTHORIZED, REQUIRES_ACTION ->
                  payments
                      .voidAuthorization(booking.getPaymentId(), booking.getBookingId())
                      .thenCompose(
                          outcome ->
                              outcome instanceof Settled
                                  ? release(booking)
                                  : pending(booking, "capture rejected: " + rejection));
            });
  }

  /** Voids the authorization and records it. */
  CompletionStage<Optional<BookingRecord>> voidAuthorization(BookingRecord booking) {
    return afterAttempt(
        booking,
        payments.voidAuthorization(booking.getPaymentId(), booking.getBookingId()),
        (payment, rejection) ->
            switch (payment.state()) {
              // It was captured meanwhile: recording that turns the void into a refund.
              case CAPTURED, REFUNDED -> recordCapture(booking, payment);
              case VOIDED, DECLINED -> recordVoid(booking);
              case AUTHORIZED, REQUIRES_ACTION -> pending(booking, "void rejected: " + rejection);
            });
  }

  /**
   * Sends each refund that is due, and records the refunds that the provider has then. Number and
   * amount of a refund never change, so one from a stale log does no harm.
   *
   * @param mayRepeat whether to try once more if the provider's answer has brought news
   */
  private CompletionStage<Optional<BookingRecord>> refund(
      BookingRecord booking, boolean mayRepeat) {
    if (!booking.getRefundPending()) {
      return CompletableFuture.completedFuture(Optional.of(booking));
    }
    if (due(booking).isEmpty()) {
      return pending(booking, "the refund has failed; pay another way, then write it off");
    }
    if (BookingMoney.has(booking, ReversalRecord.State.STATE_DISPUTE_OPEN)) {
      return pending(booking, "the payment is disputed; the refund waits for the decision");
    }
    return sendDue(booking)
        .thenCompose(
            outcomes ->
                outcomes.stream().allMatch(OutcomeUnknown.class::isInstance)
                    ? pending(booking, describe(outcomes.getFirst()))
                    : reversals
                        .record(
                            booking, outcomes.stream().anyMatch(RequestRejected.class::isInstance))
                        .thenCompose(
                            recorded ->
                                afterRefund(booking, recorded, outcomes.getFirst(), mayRepeat)))
        .exceptionallyCompose(failure -> pending(booking, String.valueOf(failure.getMessage())));
  }

  private static List<RefundRecord> due(BookingRecord booking) {
    return booking.getRefundsList().stream()
        .filter(refund -> refund.getState() == RefundRecord.State.STATE_DUE)
        .toList();
  }

  /** One after the other. One that gets no answer does not hold up the next. */
  private CompletionStage<List<SettlementOutcome>> sendDue(BookingRecord booking) {
    CompletionStage<List<SettlementOutcome>> sent = CompletableFuture.completedFuture(List.of());
    for (var refund : due(booking)) {
      sent =
          sent.thenCompose(
              earlier ->
                  send(booking, refund.getAmountMinor(), refund.getNumber())
                      .thenApply(
                          outcome -> Stream.concat(earlier.stream(), Stream.of(outcome)).toList()));
    }
    return sent;
  }

  private CompletionStage<SettlementOutcome> send(BookingRecord booking, long minor, int number) {
    return payments.refund(booking.getPaymentId(), booking.getBookingId(), minor, number);
  }

  private CompletionStage<Optional<BookingRecord>> afterRefund(
      BookingRecord before, BookingRecord recorded, SettlementOutcome first, boolean mayRepeat) {
    if (due(recorded).equals(due(before))
        && recorded.getReversalsList().equals(before.getReversalsList())) {
      return pending(before, describe(first));
    }
    return mayRepeat
        ? refund(recorded, false).thenApply(settled -> settled.or(() -> Optional.of(recorded)))
        : CompletableFuture.completedFuture(Optional.of(recorded));
  }

  private static String describe(SettlementOutcome unrecorded) {
    return switch (unrecorded) {
      case OutcomeUnknown(var message) -> message;
      case RequestRejected(var code, var message) -> "refund not made: " + code;
      case Settled settled -> "refund not made: not listed";
    };
  }

  /** Before cluster version 5 the log has only the sum of the refunds. */
  private CompletionStage<Optional<BookingRecord>> refundAsSum(BookingRecord booking) {
    return afterAttempt(
        booking,
        send(booking, BookingMoney.refundable(booking), BookingMoney.numberOfOldRefund(booking)),
        (payment, rejection) ->
            payment.refundedMinor() > booking.getRefundedMinor()
                ? recordRefund(booking, payment)
                : pending(booking, "refund rejected: " + rejection));
  }

  /**
   * Records the outcome of an attempt. After a rejection the payment is looked up, because it may
   * have been settled earlier.
   *
   * @param record gets the payment as it is now, and the provider's rejection code or nothing
   */
  private CompletionStage<Optional<BookingRecord>> afterAttempt(
      BookingRecord booking,
      CompletionStage<SettlementOutcome> attempt,
      BiFunction<Payment, String, CompletionStage<Optional<BookingRecord>>> record) {
    return attempt.thenCompose(
        outcome ->
            switch (outcome) {
              case Settled(var payment) -> record.apply(payment, "");
              case OutcomeUnknown(var message) -> pending(booking, message);
              case RequestRejected(var code, var message) ->
                  payments
                      .find(booking.getPaymentId())
                      .thenCompose(
                          lookup ->
                              switch (lookup) {
                                case LookupFailed<Optional<Payment>>(var reason) ->
                                    pending(booking, reason);
                                case Found<Optional<Payment>>(var payment) ->
                                    payment
                                        .map(found -> record.apply(found, code))
                                        .orElseGet(() -> unknownPayment(booking));
                              });
            });
  }

  /**
   * The money may still be reserved, so nothing is recorded: the secret key is probably for another
   * account, or for the other mode.
   */
  private static CompletionStage<Optional<BookingRecord>> unknownPayment(BookingRecord booking) {
    LOG.error(
        "payment=unknown-to-provider id={} booking={} hint=check usher.payment.secret-key-file",
        booking.getPaymentId(),
        booking.getBookingId());
    return pending(booking, "the provider does not know the payment " + booking.getPaymentId());
  }

  private CompletionStage<Optional<BookingRecord>> release(BookingRecord booking) {
    var command = SeatCommand.newBuilder();
    command
        .getReleaseUnpaidBuilder()
        .setEventId(booking.getEventId())
        .setBookingId(booking.getBookingId());
    return propose(booking, command);
  }

  private CompletionStage<Optional<BookingRecord>> recordCapture(
      BookingRecord booking, Payment payment) {
    if (!payment.bookingName().equals(nameOf(booking))) {
      return pending(
          booking, "payment %s is for %s".formatted(payment.paymentId(), payment.bookingName()));
    }
    var command = SeatCommand.newBuilder();
    command
        .getRecordCaptureBuilder()
        .setEventId(booking.getEventId())
        .setBookingId(booking.getBookingId())
        .setCapturedMinor(payment.capturedMinor());
    return propose(booking, command);
  }

  private CompletionStage<Optional<BookingRecord>> recordVoid(BookingRecord booking) {
    var command = SeatCommand.newBuilder();
    command
        .getRecordVoidBuilder()
        .setEventId(booking.getEventId())
        .setBookingId(booking.getBookingId())
        .setPaymentId(booking.getPaymentId());
    return propose(booking, command);
  }

  private CompletionStage<Optional<BookingRecord>> recordRefund(
      BookingRecord booking, Payment payment) {
    var command = SeatCommand.newBuilder();
    command
        .getRecordRefundBuilder()
        .setEventId(booking.getEventId())
        .setBookingId(booking.getBookingId())
        .setRefundedMinor(payment.refundedMinor());
    return propose(booking, command);
  }

  /** These commands are idempotent, so they need no request key. */
  private CompletionStage<Optional<BookingRecord>> propose(
      BookingRecord booking, SeatCommand.Builder command) {
    return seats
        .propose("", command.build(), timeout)
        .exceptionally(failure -> new SeatOutcome.Unknown())
        .thenCompose(
            outcome ->
                outcome instanceof SeatOutcome.Applied(var revision, var done)
                    ? CompletableFuture.completedFuture(Optional.of(done.getBooking()))
                    : pending(booking, "not recorded: " + outcome));
  }

  private static CompletionStage<Optional<BookingRecord>> pending(
      BookingRecord booking, String reason) {
    LOG.warn("booking={} settlement=pending reason={}", nameOf(booking), reason);
    return CompletableFuture.completedFuture(Optional.empty());
  }

  private static String nameOf(BookingRecord booking) {
    return BookingRefusals.bookingName(booking.getEventId(), booking.getBookingId());
  }
}
