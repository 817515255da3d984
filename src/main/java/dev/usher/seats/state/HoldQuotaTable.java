package dev.usher.seats.state;

import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.TimedQueue;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.UnusedHoldsState;
import dev.usher.seats.state.SeatResourceName.ResourceKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How long each user has kept the seats of an event from others without booking them. A user who
 * has done so for {@link SeatLimits#MAX_UNUSED_HOLD_TIME} with all seats of a booking must wait
 * before the next hold, so nobody can hold seats indefinitely.
 */
final class HoldQuotaTable {
  private static final long ROW_BYTES = 300;

  /**
   * @param seatMs milliseconds of all seats together
   * @param forgetMs log time at which the user may start again
   */
  private record Use(long seatMs, long forgetMs) {}

  // A hash map: iterate over the queue instead, whose order is the same on all replicas.
  private final Map<ResourceKey, Use> uses = new HashMap<>();
  private final TimedQueue<ResourceKey> forgetQueue = new TimedQueue<>();

  /** A hold ended at log time {@code timeMs} without a booking. */
  void add(HoldRecord hold, long timeMs) {
    var key = new ResourceKey(hold.getEventId(), hold.getUserId());
    long seatMs = hold.getSeatIdsCount() * (timeMs - hold.getCreateTimeMillis());
    var before = uses.get(key);
    if (before == null) {
      put(key, new Use(seatMs, timeMs + SeatLimits.UNUSED_HOLDS_RETENTION.toMillis()));
      if (uses.size() > SeatLimits.MAX_UNUSED_HOLDS) {
        forgetQueue.pollFirst().ifPresent(uses::remove);
      }
    } else {
      uses.put(key, new Use(before.seatMs() + seatMs, before.forgetMs()));
    }
  }

  private void put(ResourceKey key, Use use) {
    uses.put(key, use);
    forgetQueue.add(use.forgetMs(), key);
  }

  /** How long a user has to wait before the next hold; empty if there is no wait. */
  Optional<Duration> waitingTime(EventTable.LiveEvent event, String userId, long timeMs) {
    var use = uses.get(new ResourceKey(event.id(), userId));
    long limitMs = event.seatLimit() * SeatLimits.MAX_UNUSED_HOLD_TIME.toMillis();
    return use == null || use.seatMs() < limitMs
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(use.forgetMs() - timeMs));
  }

  void expire(long timeMs) {
    forgetQueue.drainDue(timeMs, uses::remove);
  }

  Stream<SeatSnapshotPiece> snapshot() {
    var pieces = new ArrayList<SeatSnapshotPiece>(forgetQueue.size());
    forgetQueue.forEach(
        due ->
            pieces.add(
                SeatSnapshotPiece.newBuilder()
                    .setUnusedHolds(
                        UnusedHoldsState.newBuilder()
                            .setEventId(due.key().eventId())
                            .setUserId(due.key().id())
                            .setSeatMillis(use(due.key()).seatMs())
                            .setForgetTimeMillis(due.timeMs()))
                    .build()));
    return pieces.stream();
  }

  void restore(UnusedHoldsState state) {
    put(
        new ResourceKey(state.getEventId(), state.getUserId()),
        new Use(state.getSeatMillis(), state.getForgetTimeMillis()));
  }

  /** Adds nothing when the table is empty, as it is in older cluster versions. */
  void digest(StateDigest digest) {
    forgetQueue.forEach(
        due ->
            digest
                .add(due.timeMs())
                .add(due.key().eventId())
                .add(due.key().id())
                .add(use(due.key()).seatMs()));
  }

  private Use use(ResourceKey key) {
    return Objects.requireNonNull(uses.get(key), () -> key + " is queued but missing");
  }

  long bytes() {
    return ROW_BYTES * uses.size();
  }

  void clear() {
    uses.clear();
    forgetQueue.clear();
  }
}
