package dev.usher.booking;

import dev.usher.house.world.SimulatedProcess;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.Reversal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Calls the {@link FakePaymentProvider} over a simulated network. During an outage a request may or
 * may not be executed, and is never answered.
 */
final class SimulatedPaymentClient implements PaymentProvider {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final OutcomeUnknown UNKNOWN = new OutcomeUnknown("down");

  private final FakePaymentProvider provider;
  private final SimulatedProcess network;
  private long downUntilMs;
  private Duration authorizationDelay = Duration.ZERO;

  SimulatedPaymentClient(FakePaymentProvider provider, SimulatedProcess network) {
    this.provider = provider;
    this.network = network;
  }

  void goDown(Duration outage) {
    downUntilMs = network.millis() + outage.toMillis();
  }

  /** Makes each authorization wait before the provider executes it. */
  void delayAuthorizations(Duration delay) {
    authorizationDelay = delay;
  }

  private <R> CompletionStage<R> call(Supplier<CompletionStage<R>> send, R noResponse) {
    var response = new CompletableFuture<R>();
    if (network.millis() < downUntilMs) {
      if (network.loop().chance(50)) {
        network.receive(() -> send.get().thenAccept(lost -> {}));
      }
      network.after(TIMEOUT, () -> response.complete(noResponse));
    } else {
      network.receive(
          () -> send.get().thenAccept(result -> network.receive(() -> response.complete(result))));
    }
    return response;
  }

  @Override
  public CompletionStage<MethodOutcome> createPaymentMethod(
      CardSource card, String userId, String idempotencyKey) {
    return call(() -> provider.createPaymentMethod(card, userId, idempotencyKey), UNKNOWN);
  }

  @Override
  public CompletionStage<DeleteOutcome> deletePaymentMethod(String paymentMethodId) {
    return call(() -> provider.deletePaymentMethod(paymentMethodId), UNKNOWN);
  }

  @Override
  public CompletionStage<AuthorizeOutcome> authorize(AuthorizationRequest authorization) {
    var delay = new CompletableFuture<Boolean>();
    if (authorizationDelay.isZero()) {
      delay.complete(true);
    } else {
      network.after(authorizationDelay, () -> delay.complete(true));
    }
    return delay.thenCompose(over -> call(() -> provider.authorize(authorization), UNKNOWN));
  }

  @Override
  public CompletionStage<SettlementOutcome> capture(
      String paymentId, String bookingId, OptionalLong amountMinor) {
    return call(() -> provider.capture(paymentId, bookingId, amountMinor), UNKNOWN);
  }

  @Override
  public CompletionStage<SettlementOutcome> voidAuthorization(String paymentId, String bookingId) {
    return call(() -> provider.voidAuthorization(paymentId, bookingId), UNKNOWN);
  }

  @Override
  public CompletionStage<SettlementOutcome> refund(
      String paymentId, String bookingId, long amountMinor, int sequence) {
    return call(() -> provider.refund(paymentId, bookingId, amountMinor, sequence), UNKNOWN);
  }

  @Override
  public CompletionStage<Lookup<Optional<Payment>>> find(String paymentId) {
    return call(() -> provider.find(paymentId), new LookupFailed<>("down"));
  }

  @Override
  public CompletionStage<Lookup<List<Payment>>> findByBooking(String bookingId) {
    return call(() -> provider.findByBooking(bookingId), new LookupFailed<>("down"));
  }

  @Override
  public CompletionStage<Lookup<Page>> list(
      Optional<String> userId, int limit, String startingAfter) {
    return call(() -> provider.list(userId, limit, startingAfter), new LookupFailed<>("down"));
  }

  @Override
  public CompletionStage<Lookup<Reversal.Listing>> reversals(Reversal.Query query) {
    return call(() -> provider.reversals(query), new LookupFailed<>("down"));
  }

  @Override
  public CompletionStage<Lookup<List<Payment>>> uncapturedAuthorizations(long createdBeforeMs) {
    return call(
        () -> provider.uncapturedAuthorizations(createdBeforeMs), new LookupFailed<>("down"));
  }
}
