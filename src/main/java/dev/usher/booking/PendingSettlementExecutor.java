package dev.usher.booking;

import dev.usher.booking.tender.CardTender;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.booking.tender.TicketTender;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundRecord;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Passes the captures, voids and refunds that are pending in the log to their tenders. Idempotent.
 * Stages complete with the settled booking, or empty if the settlement stays pending. They never
 * fail.
 */
public record PendingSettlementExecutor(CardTender card, TicketTender tickets) {
  public PendingSettlementExecutor(BookingDependencies backend) {
    this(backend.card(), new TicketTender(backend.steps()));
  }

  /** Makes one pending settlement of a booking: a capture before a void before the refunds. */
  public CompletionStage<Optional<BookingRecord>> settle(BookingRecord booking) {
    if (BookingPayments.awaitsCapture(booking)) {
      return card.take(booking);
    }
    if (BookingPayments.awaitsVoid(booking)) {
      return card.release(booking, BookingPayments.idAtProvider(booking));
    }
    if (!BookingPayments.refunds(
                booking, MoneyMovement.Method.METHOD_VOUCHER, RefundRecord.State.STATE_DUE)
            .isEmpty()
        || !Exchanges.setOffs(booking, RefundRecord.State.STATE_DUE).isEmpty()) {
      return tickets
          .refundToVouchers(booking)
          .thenCompose(tickets::makeSetOffs)
          .thenCompose(made -> settle(made).thenApply(rest -> rest.or(() -> Optional.of(made))))
          .exceptionallyCompose(
              failure -> SeatSteps.pending(booking, String.valueOf(failure.getMessage())));
    }
    if (SiteMoney.awaitsOnlySite(booking)) {
      return CompletableFuture.completedStage(Optional.of(booking));
    }
    if (Exchanges.handBacks(booking, RefundRecord.State.STATE_DUE).isEmpty()) {
      return card.refund(booking);
    }
    return tickets
        .refund(booking)
        .thenCompose(
            refunded -> passOn(Exchanges.payer(booking)).handle((old, failure) -> refunded))
        .exceptionallyCompose(
            failure -> SeatSteps.pending(booking, String.valueOf(failure.getMessage())));
  }

  /** Tries once to refund what an order or the old booking of an exchange has got back. */
  private CompletionStage<?> passOn(BookingRef old) {
    return tickets
        .log()
        .read(old.getEventId(), old.getBookingId())
        .thenCompose(found -> settle(found.orElseThrow()));
  }
}
