package dev.usher.booking;

import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CancelBooking;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.StaffAction;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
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
   * A buyer's order.
   *
   * @param buyer the caller, whose session was checked linearizably when the call arrived (T0)
   * @param requestId 1 to 128 characters
   * @param seatIds empty if {@code holdId} is given
   * @param holdId empty if {@code seatIds} are given
   * @param paymentMethodId may be empty if the total is 0
   * @param expectedTotalMinor if given, another price is refused with PRICE_CHANGED
   * @param interactive whether the buyer can be sent to the card issuer's page (3-D Secure)
   * @param waitFor the earliest state in which the caller wants the booking: COMMITTED or CONFIRMED
   * @param kindIds one for each of {@code seatIds}, empty for a full-price ticket; none if all are
   * @param standing places that follow {@code seatIds}, also in {@code kindIds}
   * @param byStaff whether the box office orders, and the cluster version lets the log know
   */
  record BookingRequest(
      Principal buyer,
      String requestId,
      String eventId,
      List<String> seatIds,
      String holdId,
      String paymentMethodId,
      OptionalLong expectedTotalMinor,
      String expectedCurrency,
      boolean interactive,
      BookingRecord.State waitFor,
      CardUse cardUse,
      List<String> kindIds,
      List<BookingOrder.Places> standing,
      boolean byStaff,
      String promoKey) {
    /** With a saved card, for full-price tickets or a hold. */
    public BookingRequest(
        Principal buyer,
        String requestId,
        String eventId,
        List<String> seatIds,
        String holdId,
        String paymentMethodId,
        OptionalLong expectedTotalMinor,
        String expectedCurrency,
        boolean interactive,
        BookingRecord.State waitFor) {
      this(
          buyer,
          requestId,
          eventId,
          seatIds,
          holdId,
          paymentMethodId,
          expectedTotalMinor,
          expectedCurrency,
          interactive,
          waitFor,
          CardUse.SAVED,
          List.of(),
          List.of(),
          false,
          "");
    }

    /** For a customer, and without standing places. */
    public BookingRequest(
        Principal buyer,
        String requestId,
        String eventId,
        List<String> seatIds,
        String holdId,
        String paymentMethodId,
        OptionalLong expectedTotalMinor,
        String expectedCurrency,
        boolean interactive,
        BookingRecord.State waitFor,
        CardUse cardUse,
        List<String> kindIds) {
      this(
          buyer,
          requestId,
          eventId,
          seatIds,
          holdId,
          paymentMethodId,
          expectedTotalMinor,
          expectedCurrency,
          interactive,
          waitFor,
          cardUse,
          kindIds,
          List.of(),
          false,
          "");
    }

    public BookingRequest {
      seatIds = List.copyOf(seatIds);
      kindIds = List.copyOf(kindIds);
      standing = List.copyOf(standing);
    }

    public String userId() {
      return buyer.userId();
    }
  }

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
    /** For the owner. */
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

  /** If it {@linkplain #isOutcome is the outcome}, no node captures anything for the order. */
  record Refused(Refusal refusal) implements Result {
    /**
     * False if only this call was refused, for its form or by a limit: an earlier one may go on.
     */
    public boolean isOutcome() {
      return !BookingRefusals.isOfCall(refusal);
    }
  }

  /**
   * The payment's outcome is not known yet. The saga continues; repeat the request with the same
   * request id to learn the result.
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
   * Not completed in time, or the outcome is not known. Safe to repeat with the same request id.
   *
   * @param reason NO_LEADER, OVERLOADED, DISK_FULL, NOT_READY, PROVIDER_UNAVAILABLE or
   *     OUTCOME_UNKNOWN
   */
  record Unavailable(String reason, String message) implements Result {}
}
