package dev.usher.booking;

import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CancelBooking;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.StaffAction;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Books and cancels; used by the edge and the chatbot. Safe for any thread. */
public interface BookingCoordinator {
  /**
   * Authorizes the payment, commits the seats and captures the payment. Idempotent: a repeated
   * request id of the same user gives the same booking on any node and never a second charge.
   */
  CompletionStage<Result> book(BookingRequest request, Duration timeout);

  /**
   * Frees the seats of a booking, then refunds what was captured; or ends an unfinished payment.
   * Idempotent.
   */
  CompletionStage<Result> cancel(CancellationRequest request, Duration timeout);

  /**
   * Tries once to make the pending refunds or the void of a booking that has just changed. What
   * fails stays pending in the log, and recovery makes it.
   *
   * @return the booking afterwards
   */
  default CompletionStage<BookingRecord> refund(BookingRecord booking) {
    return CompletableFuture.completedFuture(booking);
  }

  /**
   * Call this before an open order is cancelled. A payment that pays first is cancelled at the
   * provider; if that has the money already, the order is paid instead.
   *
   * @return false if the payment may still succeed
   */
  default CompletionStage<Boolean> stopPayment(PaymentAttempt attempt) {
    return CompletableFuture.completedFuture(true);
  }

  /**
   * A call for an order. The buyer's session was checked linearizably when it arrived (T0).
   *
   * @param interactive whether the buyer can be sent to the card issuer's page (3-D Secure)
   * @param waitFor the earliest state in which the caller wants the booking: COMMITTED or CONFIRMED
   */
  record BookingRequest(
      BookingTerms order, boolean interactive, BookingRecord.State waitFor, CardUse cardUse) {}

  /**
   * @param caller the owner, or a staff member who gives a reason
   * @param staffReason empty for the owner
   * @param unfinishedOnly whether a booking that is committed is left as it is
   */
  record CancellationRequest(
      Principal caller,
      String requestId,
      String eventId,
      String bookingId,
      String staffReason,
      boolean unfinishedOnly) {
    /** Creates the request of an owner who cancels a booking. */
    public CancellationRequest(
        Principal owner, String requestId, String eventId, String bookingId) {
      this(owner, requestId, eventId, bookingId, "", false);
    }

    public SeatCommand command() {
      var command =
          CancelBooking.newBuilder()
              .setEventId(eventId)
              .setBookingId(bookingId)
              .setUnfinishedOnly(unfinishedOnly)
              .setUserId(caller.userId());
      if (!staffReason.isEmpty()) {
        command.setStaff(
            StaffAction.newBuilder().setUserId(caller.userId()).setReason(staffReason));
      }
      return SeatCommand.newBuilder().setCancelBooking(command).build();
    }
  }

  sealed interface Result {}

  /**
   * The booking is COMMITTED, CONFIRMED or CANCELLED; REJECTED if an unfinished payment was
   * cancelled.
   */
  record Booked(BookingRecord booking) implements Result {}

  /**
   * The call was refused. If the refusal {@linkplain #isOutcome is the order's outcome}, no node
   * captures anything for the order.
   */
  record Refused(Refusal refusal) implements Result {
    /**
     * Whether the refusal is the order's final outcome. It is false if only this call was refused,
     * for its form or by a limit; an earlier call with the same request id may still book.
     */
    public boolean isOutcome() {
      return !BookingRefusals.isOfCall(refusal);
    }
  }

  /**
   * The payment's outcome is not known yet, and the seat log has its attempt. The saga continues;
   * repeat the request with the same request id to learn the result.
   */
  record PaymentUnknown(String eventId, String bookingId) implements Result {}

  /**
   * The buyer has to authenticate with the card's issuer, after which the saga continues. Repeat
   * the request with the same request id to learn the result.
   *
   * @param nextActionUri the page to send the buyer to
   */
  record Authorizing(String eventId, String bookingId, String nextActionUri) implements Result {}

  /**
   * The call was not completed in time, or its outcome is not known. It is safe to repeat with the
   * same request id.
   *
   * @param reason NO_LEADER, OVERLOADED, DISK_FULL, NOT_READY, PROVIDER_UNAVAILABLE or
   *     OUTCOME_UNKNOWN
   */
  record Unavailable(String reason, String message) implements Result {}
}
