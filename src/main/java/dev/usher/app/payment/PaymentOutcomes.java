package dev.usher.app.payment;

import dev.usher.api.payment.v1.GetPaymentOutcomeRequest;
import dev.usher.api.payment.v1.PaymentOutcome;
import dev.usher.api.payment.v1.PaymentOutcome.State;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.BookingName;
import java.util.Optional;

/**
 * Tells whether a purchase is paid, and nothing more. Anybody may ask who has the web address to
 * which a bank sends the buyer back.
 */
final class PaymentOutcomes {
  private PaymentOutcomes() {}

  static PaymentOutcome get(GetPaymentOutcomeRequest in, CallContext call) {
    var name =
        BookingName.parse(in.getPurchase())
            .orElseThrow(() ->
                ApiErrors.invalidField(
                    ErrorReason.FIELD_INVALID,
                    "purchase",
                    "must be the name of a booking or an order"));
    var found = call.read(name.eventId(), view -> find(view, name));
    return found.orElseThrow(() -> ApiErrors.notFound(in.getPurchase())).build();
  }

  private static Optional<PaymentOutcome.Builder> find(SeatGroupView view, BookingName name) {
    return view.attempt(name.eventId(), name.bookingId())
        .filter(attempt -> !attempt.getOrder().getWayToPay().isEmpty())
        .map(attempt -> PaymentOutcome.newBuilder().setState(State.STATE_PAYING))
        .or(() ->
            view.booking(name.eventId(), name.bookingId())
                .filter(booking -> !booking.getWayToPay().isEmpty())
                .map(booking ->
                    PaymentOutcome.newBuilder()
                        .setState(stateOf(booking))
                        .setWithoutMail(booking.getCounter().getPurchase().getWithoutMail())));
  }

  private static State stateOf(BookingRecord booking) {
    if (BookingPayments.isUndecided(booking)) {
      return BookingPayments.awaitsCapture(booking) ? State.STATE_PAYING : State.STATE_CANCELLING;
    }
    if (BookingPayments.takenAtProvider(booking) == 0) {
      return State.STATE_NOT_PAID;
    }
    return BookingPayments.isPaidLate(booking) ? State.STATE_PAID_LATE : State.STATE_PAID;
  }
}
