package dev.usher.seats.state;

import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.TimedQueue;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.state.SeatResourceName.ResourceKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The unfinished payments of the group, by the key of the booking that each will become. A payment
 * that the provider answers immediately is never here.
 */
final class AttemptTable {
  /** Estimated heap of an attempt with the address of a bank's page. */
  private static final long ATTEMPT_BYTES = 1500;

  private static final Comparator<PaymentAttempt> OLDEST_FIRST =
      Comparator.comparingLong(PaymentAttempt::getCreateTimeMillis)
          .thenComparing(attempt -> keyOf(attempt.getOrder()));

  private final Map<ResourceKey, PaymentAttempt> rows = new HashMap<>();
  private final Map<String, Set<ResourceKey>> byUser = new HashMap<>();
  private final TimedQueue<ResourceKey> deadlines = new TimedQueue<>();

  static ResourceKey keyOf(CommitBooking order) {
    return new ResourceKey(order.getEventId(), order.getBookingId());
  }

  static ResourceKey holdOf(CommitBooking order) {
    return new ResourceKey(order.getEventId(), order.getHoldId());
  }

  Optional<PaymentAttempt> find(ResourceKey key) {
    return Optional.ofNullable(rows.get(key));
  }

  /** Oldest first. */
  List<PaymentAttempt> ofUser(String userId) {
    return byUser.getOrDefault(userId, Set.of()).stream()
        .map(this::get)
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /** Oldest first. */
  List<PaymentAttempt> ofHold(ResourceKey hold, String userId) {
    return hold.id().isEmpty()
        ? List.of()
        : byUser.getOrDefault(userId, Set.of()).stream()
            .map(this::get)
            .filter(attempt -> holdOf(attempt.getOrder()).equals(hold))
            .sorted(OLDEST_FIRST)
            .toList();
  }

  private PaymentAttempt get(ResourceKey key) {
    return Objects.requireNonNull(rows.get(key));
  }

  void put(PaymentAttempt attempt) {
    var key = keyOf(attempt.getOrder());
    remove(key);
    rows.put(key, attempt);
    byUser.computeIfAbsent(attempt.getOrder().getUserId(), user -> new HashSet<>()).add(key);
    deadlines.add(attempt.getExpireTimeMillis(), key);
  }

  Optional<PaymentAttempt> remove(ResourceKey key) {
    var attempt = rows.remove(key);
    if (attempt == null) {
      return Optional.empty();
    }
    deadlines.remove(attempt.getExpireTimeMillis(), key);
    byUser.computeIfPresent(
        attempt.getOrder().getUserId(),
        (user, keys) -> {
          keys.remove(key);
          return keys.isEmpty() ? null : keys;
        });
    return Optional.of(attempt);
  }

  /** The first attempt whose deadline is at or before {@code timeMs}. */
  Optional<PaymentAttempt> firstDue(long timeMs) {
    return deadlines.firstDue(timeMs).map(this::get);
  }

  OptionalLong nextDeadlineMs() {
    return deadlines.firstTimeMs();
  }

  int size() {
    return rows.size();
  }

  long bytes() {
    return ATTEMPT_BYTES * rows.size();
  }

  void clear() {
    rows.clear();
    byUser.clear();
    deadlines.clear();
  }

  Stream<SeatSnapshotPiece> snapshot() {
    return byDeadline().stream().map(row -> SeatSnapshotPiece.newBuilder().setAttempt(row).build());
  }

  /** An empty table adds nothing, like the state of a release without it. */
  void digest(StateDigest digest) {
    byDeadline().forEach(digest::add);
  }

  private List<PaymentAttempt> byDeadline() {
    var all = new ArrayList<PaymentAttempt>(rows.size());
    deadlines.forEach(due -> all.add(get(due.key())));
    return all;
  }
}
