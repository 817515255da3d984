package dev.usher.booking.audit;

import static dev.usher.booking.audit.PaymentReconciliation.await;
import static dev.usher.booking.audit.PaymentReconciliation.requireWaiting;

import dev.usher.booking.audit.PaymentReconciliation.PaymentsUnavailableException;
import dev.usher.booking.tender.ReversalRecorder;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.Lookup;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.Reversal;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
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
          found(reversals.payments().list(Optional.empty(), PAYMENTS_PER_PAGE, startingAfter));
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
    readReversals(sinceMs, isExpired, page -> page.unrecorded().forEach(consumer));
  }

  /** Reads all refunds and disputes, and compares them with the log. */
  void readReversals(
      long sinceMs, BooleanSupplier isExpired, Consumer<ReversalRecorder.ComparedPage> consumer) {
    for (var kind : Reversal.Kind.values()) {
      var next = "";
      do {
        requireWaiting(isExpired);
        var page = comparePage(kind, sinceMs, next);
        consumer.accept(page);
        next = page.next();
      } while (!next.isEmpty());
    }
  }

  /** Returns what is neither refunded nor disputed of a payment. Makes two requests. */
  long readLeftMinor(String paymentId) {
    var disputes = new Reversal.Query(Reversal.Kind.DISPUTE, paymentId, 0, "");
    long disputed =
        found(reversals.payments().reversals(disputes)).reversals().stream()
            .filter(each -> each.state() != Reversal.State.DISPUTE_WON)
            .mapToLong(Reversal::amountMinor)
            .sum();
    return found(reversals.payments().find(paymentId))
        .map(payment -> Math.max(0, payment.capturedMinor() - payment.refundedMinor() - disputed))
        .orElse(0L);
  }

  private static <T> T found(CompletionStage<Lookup<T>> lookup) {
    return switch (await(lookup)) {
      case LookupFailed<T>(var reason) -> throw new PaymentsUnavailableException(reason);
      case Found<T>(var value) -> value;
    };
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
