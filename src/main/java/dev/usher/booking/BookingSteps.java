package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.booking.BookingTerms.BookingIntent;
import dev.usher.booking.SagaStep.StepKind;
import dev.usher.payment.PaymentProvider.Lookup;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the steps of one booking's saga, and the calls that several of them share. */
record BookingSteps(BookingTerms order, BookingDependencies backend) {
  private static final Logger log = LoggerFactory.getLogger(SagaFlow.class);

  /**
   * @param action its stage never fails
   */
  <R> SagaStep step(
      StepKind kind,
      Result interim,
      Duration pause,
      Supplier<CompletionStage<R>> action,
      Function<R, SagaStep> next) {
    return new SagaStep(kind, order, interim, pause, changed -> action.get().thenApply(next));
  }

  /** Ends a saga whose remaining work is all recorded in the seat log. */
  SagaStep end(Result result) {
    return SagaStep.last(StepKind.END, order, result);
  }

  /** Ends without touching the journal: the journal holds a decline or an unfinished saga. */
  SagaStep suspend(Result result) {
    return SagaStep.last(StepKind.SUSPEND, order, result);
  }

  /** Returns the cluster version of the order's seat group. */
  int clusterVersion() {
    return backend.seats().groupOf(order.eventId()).clusterVersion();
  }

  CompletionStage<SeatOutcome> propose(String keyPrefix, SeatCommand command) {
    return backend
        .seats()
        .propose(order.userId() + "/" + keyPrefix + order.bookingId(), command, backend.timeout())
        .exceptionally(failure -> new SeatOutcome.Unknown());
  }

  /** The payments with the order's booking id. Empty if the provider does not answer. */
  CompletionStage<Optional<List<Payment>>> findPayments(StepKind step, BookingIntent intent) {
    var payments = backend.payments();
    var lookup =
        intent.paymentId().isEmpty()
            ? payments.findByBooking(SagaFlow.authorizationRequest(intent))
            : payments.find(intent.paymentId()).thenApply(BookingSteps::asList);
    return lookup.thenApply(found -> found.orElse(reason -> logUnknown(step, reason)));
  }

  /**
   * Looks up a known payment as a routine check. The result is empty if the provider does not
   * answer, or is too busy for such checks.
   */
  CompletionStage<Optional<List<Payment>>> pollPayment(BookingIntent intent) {
    return backend
        .payments()
        .poll(intent.paymentId())
        .thenApply(
            found ->
                asList(found)
                    .orElse(
                        reason ->
                            log.debug("booking={} poll=failed reason={}", order.name(), reason)));
  }

  private static Lookup<List<Payment>> asList(Lookup<Optional<Payment>> found) {
    return found.map(payment -> payment.stream().toList());
  }

  void logUnknown(StepKind step, String reason) {
    log.warn("booking={} step={} reason={}", order.name(), step, reason);
  }
}
