package dev.usher.booking.audit;

import static dev.usher.booking.audit.PaymentReconciliation.await;
import static dev.usher.booking.audit.PaymentReconciliation.requireWaiting;

import dev.usher.booking.audit.PaymentReconciliation.PaymentsUnavailableException;
import dev.usher.booking.tender.ReversalRecorder;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.Page;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.Reversal;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads the provider's lists page by page. Its methods block, and throw {@link
 * PaymentsUnavailableException}.
 */
public record ProviderLists(ReversalRecorder reversals) {
  private static final int PAYMENTS_PER_PAGE = 100;

  /** A booking's payment was made at most this long before its commit. */
  private static final Duration MAX_PAYMENT_LEAD = Duration.ofDays(1);

  /** Reads the payments of bookings, newest first; there are others, made by finance. */
  public void readPayments(long sinceMs, BooleanSupplier isExpired, Consumer<Payment> consumer) {
    var startingAfter = "";
    while (true) {
      requireWaiting(isExpired);
      var page =
          switch (await(
              reversals.payments().list(Optional.empty(), PAYMENTS_PER_PAGE, startingAfter))) {
            case LookupFailed<Page>(var reason) -> throw new PaymentsUnavailableException(reason);
            case Found<Page>(var value) -> value;
          };
      for (var payment : page.payments()) {
        if (payment.createTimeMs() < sinceMs - MAX_PAYMENT_LEAD.toMillis()) {
          return;
        }
        if (BookingName.parse(payment.bookingName()).isPresent()) {
          consumer.accept(payment);
        }
      }
      if (!page.hasMore() || page.payments().isEmpty()) {
        return;
      }
      startingAfter = page.payments().getLast().paymentId();
    }
  }

  /** Reads the refunds and disputes that the log lacks, also those of earlier payments. */
  public void readUnrecorded(long sinceMs, BooleanSupplier isExpired, Consumer<Reversal> consumer) {
    for (var kind : Reversal.Kind.values()) {
      var next = "";
      do {
        requireWaiting(isExpired);
        var page = comparePage(kind, sinceMs, next);
        page.unrecorded().forEach(consumer);
        next = page.next();
      } while (!next.isEmpty());
    }
  }

  private ReversalRecorder.ComparedPage comparePage(Reversal.Kind kind, long sinceMs, String next) {
    try {
      return await(reversals.compare(kind, sinceMs, next));
    } catch (CompletionException e) {
      throw e.getCause() instanceof ReversalRecorder.UnrecordedException cause
          ? new PaymentsUnavailableException(String.valueOf(cause.getMessage()))
          : e;
    }
  }
}
