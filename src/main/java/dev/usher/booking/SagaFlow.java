package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.Unavailable;
import dev.usher.booking.BookingSaga.SagaSettings;
import dev.usher.booking.BookingTerms.BookingIntent;
import dev.usher.environment.Environment;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.seats.SeatOutcome;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Gives each {@link BookingSaga} of a node its first step (docs/internals/bookings.md). Each step
 * returns the next one; read {@link BookingSteps} for their order. Safe for any thread.
 */
public final class SagaFlow {
  static final Unavailable NO_LEADER =
      new Unavailable("NO_LEADER", "The seat group has no leader at the moment; try again.");
  static final Unavailable OUTCOME_UNKNOWN =
      new Unavailable(
          "OUTCOME_UNKNOWN",
          "The outcome of the booking is not known yet; repeat the request with the same"
              + " request_id.");

  /** A booking has one authorization (G4), so its idempotency key always has this number. */
  private static final int ATTEMPT = 1;

  private final Saga.Services services;
  private volatile SagaStep.Listener listener = SagaStep.Listener.NONE;

  /**
   * @param wallClock milliseconds since 1970
   */
  public SagaFlow(
      BookingDependencies backend,
      PendingSettlementExecutor settlements,
      SagaStore store,
      DeclineLimiter declines,
      SagaSettings settings,
      LongSupplier wallClock) {
    this.services =
        new Saga.Services(
            backend,
            new PreflightCheck(backend, wallClock),
            settlements.card(),
            new SavedCards(backend),
            store,
            declines,
            settings,
            wallClock);
  }

  Environment environment() {
    return services.backend().environment();
  }

  SagaStep.Listener listener() {
    return listener;
  }

  void setListener(SagaStep.Listener listener) {
    this.listener = listener;
  }

  SagaSettings settings() {
    return services.settings();
  }

  /**
   * The first step of a request.
   *
   * @param deadlineNear completes when a caller has just enough time left for the saga to record
   *     its attempt
   */
  SagaStep check(
      BookingTerms terms,
      boolean interactive,
      CardUse cardUse,
      Duration timeout,
      CompletableFuture<?> deadlineNear) {
    return new Saga(services, terms, deadlineNear).booking().check(interactive, cardUse, timeout);
  }

  /** The first step of a saved saga. */
  SagaStep resume(BookingIntent intent) {
    return new Saga(services, intent.order(), new CompletableFuture<>()).saving().resume(intent);
  }

  /** Forgets a saga that has ended. */
  void forget(BookingTerms terms) {
    services.store().delete(terms.bookingId());
  }

  static AuthorizationRequest authorizationRequest(BookingIntent intent) {
    return authorizationRequest(intent, intent.firstRequestedMs());
  }

  static AuthorizationRequest authorizationRequest(BookingIntent intent, long sinceMs) {
    var terms = intent.order();
    return new AuthorizationRequest(
        terms.name(),
        terms.bookingId(),
        terms.userId(),
        ATTEMPT,
        intent.price().totalMinor(),
        intent.price().currency(),
        terms.paymentMethodId(),
        intent.interactive(),
        sinceMs,
        HexFormat.of().formatHex(terms.digest(intent.price()).toByteArray()),
        intent.cardUse(),
        intent.label(),
        terms.site().returnUri());
  }

  CompletionStage<SeatOutcome> commitSeats(BookingIntent intent) {
    return new Saga(services, intent.order(), new CompletableFuture<>()).commitSeats(intent);
  }
}
