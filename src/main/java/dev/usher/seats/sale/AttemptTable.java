package dev.usher.seats.sale;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The unfinished payments of the group, by the key of the booking that each will become. A payment
 * that the provider answers immediately is never here.
 */
public final class AttemptTable {
  private static final Comparator<PaymentAttempt> OLDEST_FIRST =
      Comparator.comparingLong(PaymentAttempt::getCreateTimeMillis)
          .thenComparing(attempt -> keyOf(attempt.getOrder()));

  private final RowTable<ResourceKey, PaymentAttempt> rows;
  private final RowTable<ResourceKey, PaymentAttempt>.Index<String> byUser;
  private final RowTable<ResourceKey, PaymentAttempt>.Deadlines deadlines;

  AttemptTable(Tables tables) {
    rows =
        tables.declare(
            "attempts",
            PaymentAttempt.parser(),
            attempt -> keyOf(attempt.getOrder()),
            new Tables.Limit(SeatLimits.MAX_ATTEMPTS, SeatLimits.MAX_ATTEMPTS_BYTES));
    byUser = rows.index(attempt -> attempt.getOrder().getUserId());
    deadlines = rows.deadlines(PaymentAttempt::getExpireTimeMillis);
  }

  public static ResourceKey keyOf(CommitBooking order) {
    return new ResourceKey(order.getEventId(), order.getBookingId());
  }

  static ResourceKey holdOf(CommitBooking order) {
    return new ResourceKey(order.getEventId(), order.getHoldId());
  }

  public Optional<PaymentAttempt> find(ResourceKey key) {
    return rows.find(key);
  }

  /** Oldest first. */
  public List<PaymentAttempt> ofUser(String userId) {
    return byUser.find(userId).sorted(OLDEST_FIRST).toList();
  }

  /** Oldest first. */
  List<PaymentAttempt> ofHold(ResourceKey hold, String userId) {
    return hold.id().isEmpty()
        ? List.of()
        : byUser
            .find(userId)
            .filter(attempt -> holdOf(attempt.getOrder()).equals(hold))
            .sorted(OLDEST_FIRST)
            .toList();
  }

  public boolean hasAny(String eventId) {
    return rows.all().stream().anyMatch(attempt -> attempt.getOrder().getEventId().equals(eventId));
  }

  /** By booking id. Reads the whole table. */
  public List<PaymentAttempt> ofEvent(String eventId) {
    return rows.all().stream()
        .filter(each -> each.getOrder().getEventId().equals(eventId))
        .toList();
  }

  public boolean hasRoomFor(PaymentAttempt attempt) {
    return rows.hasRoomFor(attempt);
  }

  public void put(PaymentAttempt attempt) {
    rows.put(attempt);
  }

  Optional<PaymentAttempt> remove(ResourceKey key) {
    return rows.remove(key);
  }

  /** The first attempt whose deadline is at or before {@code timeMs}. */
  Optional<PaymentAttempt> firstDue(long timeMs) {
    return deadlines.firstDue(timeMs);
  }

  OptionalLong nextDeadlineMs() {
    return deadlines.nextMs();
  }
}
