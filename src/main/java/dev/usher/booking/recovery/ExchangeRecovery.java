package dev.usher.booking.recovery;

import com.google.common.collect.Comparators;
import dev.usher.booking.tender.ClaimRecovery;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.booking.tender.TicketTender;
import dev.usher.environment.Backoff;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.ExchangeLock;
import dev.usher.seats.refund.ExchangeLocks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Finds the tickets that an exchange has left locked, and passes them to {@link ClaimRecovery}. It
 * runs on the leader of those tickets' group.
 */
public record ExchangeRecovery(SeatGroups seats) implements RecoveryTask<ExchangeRecovery.Item> {
  /** How long a lock is left alone, so that a repeated call can still make the sale. */
  public static final Duration MAX_LOCK_AGE = Duration.ofSeconds(60);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Timing TIMING =
      new Timing(
          Duration.ofSeconds(2),
          MAX_LOCK_AGE,
          new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30)),
          32);

  /**
   * @param age by log time, which no single wrong clock moves. A quiet log only makes it too small
   */
  public record Item(ExchangeLock lock, Duration age) {}

  @Override
  public Timing timing() {
    return TIMING;
  }

  @Override
  public Duration grace(Item item) {
    return Comparators.max(Duration.ZERO, MAX_LOCK_AGE.minus(item.age()));
  }

  @Override
  public CompletionStage<List<Item>> find(Set<String> waiting) {
    return SettlementRecovery.readLed(
        seats,
        view ->
            view.exchanges().locks().stream()
                // OrderRecovery ends the locks of orders, since an order may stay open for longer.
                .filter(lock -> !Orders.isOrder(lock.getNewBooking().getEventId()))
                .map(
                    lock -> new Item(lock, Duration.ofMillis(view.timeMs() - lock.getTimeMillis())))
                .filter(item -> !waiting.contains(key(item)))
                .toList());
  }

  @Override
  public String key(Item item) {
    return ExchangeLocks.key(item.lock().getOldBooking(), item.lock().getNewBooking());
  }

  @Override
  public CompletionStage<Boolean> complete(Item item) {
    var lock = item.lock();
    var log = new SeatSteps(seats, TIMEOUT);
    return new ClaimRecovery(new TicketTender(log), log)
        .fenceAndEnd(lock.getNewBooking(), BookingRefs.name(lock.getOldBooking()))
        .thenApply(ClaimRecovery.End::isFinal);
  }
}
