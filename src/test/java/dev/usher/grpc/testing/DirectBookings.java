package dev.usher.grpc.testing;

import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.ResourceIds;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.RecordCapture;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Books without a saga and captures at once. With the payment method {@code pm_slow} a booking
 * never completes, with {@code pm_unknown} its payment has an unknown outcome, and {@code
 * pm_refused} is declined.
 */
public final class DirectBookings implements BookingCoordinator {
  private final SeatGroups seats;

  /** Timeouts of the calls of {@link #book}. */
  public final List<Duration> timeouts = new CopyOnWriteArrayList<>();

  DirectBookings(SeatGroups seats) {
    this.seats = seats;
  }

  @Override
  public CompletionStage<Result> book(BookingRequest order, Duration timeout) {
    timeouts.add(timeout);
    var bookingId = ResourceIds.bookingId(order.userId(), order.requestId());
    return switch (order.paymentMethodId()) {
      case "pm_slow" -> new CompletableFuture<>();
      case "pm_refused" ->
          CompletableFuture.completedFuture(
              new Refused(
                  Refusal.newBuilder()
                      .setReason("PAYMENT_DECLINED")
                      .setMessage("Declined.")
                      .build()));
      case "pm_unknown" ->
          CompletableFuture.completedFuture(new PaymentUnknown(order.eventId(), bookingId));
      default -> commit(order, bookingId, timeout);
    };
  }

  private CompletionStage<Result> commit(BookingRequest order, String bookingId, Duration timeout) {
    return seats
        .groupOf(order.eventId())
        .read(
            view ->
                order.holdId().isEmpty()
                    ? order.seatIds().stream()
                        .mapToLong(id -> view.seat(order.eventId(), id).orElseThrow().priceMinor())
                        .sum()
                    : view.hold(order.eventId(), order.holdId()).orElseThrow().getTotalMinor(),
            timeout)
        .thenCompose(
            total ->
                propose(
                        "commit/" + bookingId,
                        SeatCommand.newBuilder()
                            .setCommitBooking(
                                CommitBooking.newBuilder()
                                    .setEventId(order.eventId())
                                    .setBookingId(bookingId)
                                    .setUserId(order.userId())
                                    .addAllSeatIds(order.seatIds())
                                    .setHoldId(order.holdId())
                                    .setTotalMinor(total)
                                    .setCurrency("EUR")
                                    .setPaymentId("pi_" + bookingId))
                            .build(),
                        timeout)
                    .thenCompose(
                        result ->
                            result instanceof Booked
                                ? captured(order.eventId(), bookingId, total, timeout)
                                : CompletableFuture.completedFuture(result)));
  }

  private CompletionStage<Result> captured(
      String eventId, String bookingId, long total, Duration timeout) {
    return propose(
        "captured/" + bookingId,
        SeatCommand.newBuilder()
            .setRecordCapture(
                RecordCapture.newBuilder()
                    .setEventId(eventId)
                    .setBookingId(bookingId)
                    .setCapturedMinor(total))
            .build(),
        timeout);
  }

  @Override
  public CompletionStage<Result> cancel(CancellationRequest cancellation, Duration timeout) {
    return propose("", cancellation.command(), timeout);
  }

  private CompletionStage<Result> propose(String key, SeatCommand command, Duration timeout) {
    return seats
        .propose(key, command, timeout)
        .thenApply(
            outcome ->
                switch (outcome) {
                  case SeatOutcome.Applied applied -> new Booked(applied.done().getBooking());
                  case SeatOutcome.Refused refused -> new Refused(refused.refusal());
                  case SeatOutcome.Rejected rejected -> new Unavailable("NO_LEADER", "No leader.");
                  case SeatOutcome.Unknown unknown ->
                      new Unavailable("OUTCOME_UNKNOWN", "Not known.");
                });
  }
}
