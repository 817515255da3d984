package dev.usher.booking.recovery;

import dev.usher.booking.BookingDependencies;
import dev.usher.booking.recovery.OrphanAuthorizationCleanup.BookingName;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.replica.ClusterVersion;
import dev.usher.retry.Backoff;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.RecordFailedRefund;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records refunds that the buyer's bank has returned, days after the provider had made them, for
 * example because the account was closed: the money is owed again. Searches daily, and when the
 * provider reports such a refund.
 */
public final class FailedRefundRecovery implements RecoveryTask<String> {
  private static final Logger log = LoggerFactory.getLogger(FailedRefundRecovery.class);

  /** Banks return refunds within this time. */
  private static final Duration MAX_AGE = Duration.ofDays(30);

  private static final Timing TIMING =
      new Timing(
          Duration.ofDays(1),
          Duration.ZERO,
          new Backoff(Duration.ofMinutes(1), Duration.ofHours(1)),
          8);

  private final SeatGroups seats;
  private final PaymentProvider payments;
  private final Duration timeout;
  private final LongSupplier wallClock;

  /**
   * @param wallClock milliseconds since 1970
   */
  public FailedRefundRecovery(BookingDependencies backend, LongSupplier wallClock) {
    this.seats = backend.seats();
    this.payments = backend.payments();
    this.timeout = backend.timeout();
    this.wallClock = wallClock;
  }

  @Override
  public Timing timing() {
    return TIMING;
  }

  @Override
  public CompletionStage<List<String>> find(Set<String> waiting) {
    return payments
        .failedRefunds(wallClock.getAsLong() - MAX_AGE.toMillis())
        .thenApply(
            lookup ->
                lookup
                    .orElse(reason -> log.warn("failed-refunds=unknown reason={}", reason))
                    .stream()
                    .flatMap(Set::stream)
                    .filter(paymentId -> !waiting.contains(paymentId))
                    .toList());
  }

  @Override
  public String key(String paymentId) {
    return paymentId;
  }

  @Override
  public CompletionStage<Boolean> complete(String paymentId) {
    return payments
        .find(paymentId)
        .thenCompose(
            lookup ->
                switch (lookup) {
                  case Found<Optional<Payment>>(var payment) ->
                      payment
                          .filter(Payment::ownCluster)
                          .flatMap(
                              found ->
                                  BookingName.parse(found.bookingName())
                                      .map(name -> record(name, found)))
                          .orElseGet(() -> CompletableFuture.completedFuture(true));
                  case LookupFailed<Optional<Payment>> failed ->
                      CompletableFuture.completedFuture(false);
                });
  }

  private CompletionStage<Boolean> record(BookingName name, Payment payment) {
    var group = seats.groupOf(name.eventId());
    return group
        .read(view -> view.booking(name.eventId(), name.bookingId()), timeout)
        .thenCompose(
            booking -> {
              if (booking.map(BookingRecord::getRefundedMinor).orElse(0L)
                  <= payment.refundedMinor()) {
                return CompletableFuture.completedFuture(true);
              }
              log.error(
                  "refund=returned-by-bank booking={} hint=pay the buyer another way, then write it"
                      + " off: usher settlement",
                  payment.bookingName());
              return group.clusterVersion() < ClusterVersion.V2
                  ? CompletableFuture.completedFuture(false)
                  : propose(name, payment.refundedMinor());
            });
  }

  private CompletionStage<Boolean> propose(BookingName name, long refundedMinor) {
    var command =
        SeatCommand.newBuilder()
            .setRecordFailedRefund(
                RecordFailedRefund.newBuilder()
                    .setEventId(name.eventId())
                    .setBookingId(name.bookingId())
                    .setRefundedMinor(refundedMinor))
            .build();
    return seats
        .propose("", command, timeout)
        .thenApply(outcome -> outcome instanceof SeatOutcome.Applied);
  }
}
