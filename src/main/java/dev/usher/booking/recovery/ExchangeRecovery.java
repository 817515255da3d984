package dev.usher.booking.recovery;

import dev.usher.booking.tender.ClaimRecovery;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.booking.tender.TicketTender;
import dev.usher.environment.Backoff;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.ExchangeLock;
import dev.usher.seats.refund.ExchangeLocks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Finds the tickets that an exchange has left locked, and passes them to {@link ClaimRecovery}. It
 * runs on the leader of those tickets' group.
 */
public final class ExchangeRecovery implements RecoveryTask<ExchangeLock> {
  /** How long a lock is left alone, so that a repeated call can still make the sale. */
  public static final Duration MAX_LOCK_AGE = Duration.ofSeconds(60);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Timing TIMING =
      new Timing(
          Duration.ofSeconds(2),
          MAX_LOCK_AGE,
          new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30)),
          32);

  private final SeatGroups seats;
  private final LongSupplier nowMs;

  /**
   * @param nowMs milliseconds since 1970. If this clock is behind, a lock's age counts from when
   *     this node first sees the lock
   */
  public ExchangeRecovery(SeatGroups seats, LongSupplier nowMs) {
    this.seats = seats;
    this.nowMs = nowMs;
  }

  @Override
  public Timing timing() {
    return TIMING;
  }

  @Override
  public Duration grace(ExchangeLock lock) {
    long ageMs = Math.clamp(nowMs.getAsLong() - lock.getTimeMillis(), 0, MAX_LOCK_AGE.toMillis());
    return MAX_LOCK_AGE.minusMillis(ageMs);
  }

  @Override
  public CompletionStage<List<ExchangeLock>> find(Set<String> waiting) {
    return SettlementRecovery.readLed(
        seats,
        view ->
            view.exchanges().locks().stream()
                // OrderRecovery ends the locks of orders, since an order may stay open for longer.
                .filter(lock -> !Orders.isOrder(lock.getNewBooking().getEventId()))
                .filter(lock -> !waiting.contains(key(lock)))
                .toList());
  }

  @Override
  public String key(ExchangeLock lock) {
    return ExchangeLocks.key(lock.getOldBooking(), lock.getNewBooking());
  }

  @Override
  public CompletionStage<Boolean> complete(ExchangeLock lock) {
    var log = new SeatSteps(seats, TIMEOUT);
    return new ClaimRecovery(new TicketTender(log), log)
        .fenceAndEnd(lock.getNewBooking(), Exchanges.name(lock.getOldBooking()))
        .thenApply(ClaimRecovery.End::isFinal);
  }
}
