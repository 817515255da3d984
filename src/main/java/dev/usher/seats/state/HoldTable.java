package dev.usher.seats.state;

import dev.usher.error.ErrorReason;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.TimedQueue;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.SeatChooser.Chosen;
import dev.usher.seats.plan.SeatChooser.Insufficient;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.DeleteHold;
import dev.usher.seats.proto.ExtendHold;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.HoldState;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.ShortenHold;
import dev.usher.seats.proto.UnusedHoldsState;
import dev.usher.seats.proto.UpdateHold;
import dev.usher.seats.state.SeatResourceName.ResourceKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The holds of the group. A hold ends at its deadline by log time (G10), when its owner deletes it,
 * or when it is booked. A hold that ends without a booking is kept for {@link
 * SeatLimits#EXPIRED_HOLD_RETENTION}, without its seats.
 */
final class HoldTable {
  private static final long HOLD_BYTES = 800;

  private final EventTable events;
  private final BookingTable bookings;
  // Hash maps: iterate over the queues instead, whose order is the same on all replicas.
  private final Map<ResourceKey, HoldRecord> live = new HashMap<>();
  private final Map<ResourceKey, HoldRecord> expired = new HashMap<>();
  private final TimedQueue<ResourceKey> expiries = new TimedQueue<>();
  private final TimedQueue<ResourceKey> purgeQueue = new TimedQueue<>();

  /** Seats in live holds by event and user. */
  private final Map<ResourceKey, Integer> heldSeats = new HashMap<>();

  private final Map<String, Set<ResourceKey>> liveByUser = new HashMap<>();

  private final HoldQuotaTable unused = new HoldQuotaTable();
  private boolean limitsUsers;
  private boolean limitsAllSeats;
  private boolean givesReceipts;
  private boolean endsForGood;

  HoldTable(EventTable events, BookingTable bookings) {
    this.events = events;
    this.bookings = bookings;
  }

  /** See {@link SeatLimits#HELD_SEATS_FACTOR}. */
  void limitUsers() {
    limitsUsers = true;
  }

  /** See {@link #checkAllSeats} and {@link HoldQuotaTable}. */
  void limitAllSeats() {
    limitsAllSeats = true;
  }

  /** See {@link #seatsUnavailable}. */
  void giveReceipts() {
    givesReceipts = true;
  }

  /** From now on a deleted hold is kept like an expired one, and neither can be booked. */
  void endForGood() {
    endsForGood = true;
  }

  boolean endsForGood() {
    return endsForGood;
  }

  SeatResult create(long index, long timeMs, CreateHold command) {
    var event = events.find(command.getEventId());
    if (event.isEmpty()) {
      return SeatResults.refused(
          SeatResults.notFound(SeatResourceName.event(command.getEventId())));
    }
    var key = new ResourceKey(command.getEventId(), command.getHoldId());
    var existing = live.get(key);
    if (existing != null) {
      return repeat(key, existing, command);
    }
    var problem = check(event.get(), timeMs, command);
    if (problem.isPresent()) {
      return SeatResults.refused(problem.get());
    }
    return switch (SeatAssignment.select(event.get(), command)) {
      case SeatAssignment.Unavailable(var refusal) -> SeatResults.refused(refusal);
      case SeatAssignment.Taken(var seatIds) ->
          SeatResults.refused(seatsUnavailable(event.get(), seatIds, index, timeMs));
      case SeatAssignment.Found(var seatIds) ->
          switch (OrderPrice.of(
              event.get().plan(),
              event.get().priceList(),
              seatIds,
              command.getKindIdsList(),
              command.getByStaff())) {
            case OrderPrice.NotSold(var refusal) -> SeatResults.refused(refusal);
            case OrderPrice.Priced price -> {
              purgeExpired(key);
              yield SeatResults.done(
                  hold(event.get(), key, index, timeMs, command, seatIds, price));
            }
          };
    };
  }

  /** Prices a live hold again, with other kinds but by its own list. */
  SeatResult update(long index, UpdateHold command) {
    var key = new ResourceKey(command.getEventId(), command.getHoldId());
    var hold = live.get(key);
    if (hold == null) {
      return SeatResults.refused(SeatResults.holdExpired(key.id(), List.of(), index));
    }
    if (!hold.getUserId().equals(command.getUserId())) {
      return SeatResults.refused(SeatResults.notFound(SeatResourceName.hold(key)));
    }
    var event = events.get(key.eventId());
    return switch (OrderPrice.of(
        event.plan(),
        event.priceList(hold.getPriceList()),
        hold.getSeatIdsList(),
        command.getKindIdsList(),
        command.getByStaff())) {
      case OrderPrice.NotSold(var refusal) -> SeatResults.refused(refusal);
      case OrderPrice.Priced price when price.kindIds().equals(hold.getKindIdsList()) ->
          SeatResults.done(hold);
      case OrderPrice.Priced price -> {
        var changed = priced(hold.toBuilder(), price).setRevision(index).build();
        live.put(key, changed);
        yield SeatResults.done(changed);
      }
    };
  }

  private HoldRecord.Builder priced(HoldRecord.Builder hold, OrderPrice.Priced price) {
    return hold.setTotalMinor(price.totalMinor())
        .setPriceList(price.list())
        .clearKindIds()
        .addAllKindIds(price.kindIds())
        .clearLines()
        .addAllLines(endsForGood ? price.lines() : List.of());
  }

  private static SeatResult repeat(ResourceKey key, HoldRecord existing, CreateHold command) {
    boolean same =
        existing.getUserId().equals(command.getUserId())
            && existing.getBest().equals(command.getBest())
            && (command.hasBest() || existing.getSeatIdsList().equals(command.getSeatIdsList()));
    var name = SeatResourceName.hold(key);
    return same
        ? SeatResults.done(existing)
        : SeatResults.refused(
            ErrorReason.REQUEST_ID_REUSED,
            name,
            name + " already exists for other seats; use another request id.");
  }

  private Optional<Refusal> check(EventTable.LiveEvent event, long timeMs, CreateHold command) {
    return SeatCommandChecks.ids("hold_id", command.getHoldId(), "user_id", command.getUserId())
        .or(() -> checkTtl(command.getTtlMillis()))
        .or(() -> event.checkOnSale(timeMs))
        .or(() -> checkUnusedHolds(event, timeMs, command.getUserId()))
        .or(() -> checkHeldSeats(event, command))
        .or(() -> checkAllSeats(event, command.getUserId(), wantedSeats(command)));
  }

  private static int wantedSeats(CreateHold command) {
    return command.hasBest() ? command.getBest().getCount() : command.getSeatIdsCount();
  }

  private Optional<Refusal> checkUnusedHolds(
      EventTable.LiveEvent event, long timeMs, String userId) {
    return limitsAllSeats
        ? unused.waitingTime(event, userId, timeMs).map(HoldTable::tooManyUnused)
        : Optional.empty();
  }

  private static Refusal tooManyUnused(Duration wait) {
    return SeatResults.refusal(
        ErrorReason.SEAT_LIMIT_PER_USER,
        "You held seats of this event for hours without booking them. You can book free seats"
            + " now, or hold seats again in "
            + (wait.toHours() + 1)
            + " hours.",
        "retryAfterSeconds",
        Long.toString(wait.toSeconds() + 1));
  }

  /**
   * Enforces the event's limit on a user's seats, held and booked together.
   *
   * @param wanted seats to be held, or to be booked without a hold
   */
  Optional<Refusal> checkAllSeats(EventTable.LiveEvent event, String userId, int wanted) {
    int limit = event.userSeatLimit();
    if (!limitsAllSeats || limit == EventTable.LiveEvent.NO_LIMIT) {
      return Optional.empty();
    }
    var eventId = event.id();
    int has =
        heldSeats.getOrDefault(new ResourceKey(eventId, userId), 0)
            + bookings.seatsOf(userId, eventId);
    return has + wanted <= limit
        ? Optional.empty()
        : Optional.of(
            SeatResults.refusal(
                ErrorReason.SEAT_LIMIT_PER_USER,
                "You have "
                    + has
                    + " seats of this event; one person can have at most "
                    + limit
                    + ".",
                "limit",
                Integer.toString(limit),
                "held",
                Integer.toString(has)));
  }

  private Optional<Refusal> checkHeldSeats(EventTable.LiveEvent event, CreateHold command) {
    int held =
        heldSeats.getOrDefault(new ResourceKey(command.getEventId(), command.getUserId()), 0);
    int wanted = wantedSeats(command);
    int limit = SeatLimits.HELD_SEATS_FACTOR * event.seatLimit();
    boolean tooMany = held > 0 && wanted <= event.seatLimit() && wanted > limit - held;
    return limitsUsers && tooMany
        ? Optional.of(
            SeatResults.refusal(
                ErrorReason.SEAT_LIMIT_PER_USER,
                "You hold "
                    + held
                    + " seats of this event; at most "
                    + limit
                    + " can be held at a time. Book or release them first.",
                "limit",
                Integer.toString(limit),
                "held",
                Integer.toString(held)))
        : Optional.empty();
  }

  private static Optional<Refusal> checkTtl(long ttlMs) {
    if (ttlMs < 0) {
      return SeatCommandChecks.malformed("ttl_millis", "must not be negative; 0 is the default");
    }
    long limitMs = SeatLimits.MAX_HOLD_TTL.toMillis();
    return ttlMs <= limitMs
        ? Optional.empty()
        : Optional.of(
            SeatResults.refusal(
                ErrorReason.HOLD_MAX_TTL,
                "A hold lasts at most " + SeatLimits.MAX_HOLD_TTL.toMinutes() + " minutes.",
                "limit",
                Long.toString(limitMs)));
  }

  private HoldRecord hold(
      EventTable.LiveEvent event,
      ResourceKey key,
      long index,
      long timeMs,
      CreateHold command,
      List<String> seatIds,
      OrderPrice.Priced price) {
    long ttlMs =
        command.getTtlMillis() == 0
            ? SeatLimits.DEFAULT_HOLD_TTL.toMillis()
            : command.getTtlMillis();
    var builder =
        priced(HoldRecord.newBuilder(), price)
            .setEventId(key.eventId())
            .setHoldId(key.id())
            .setUserId(command.getUserId())
            .addAllSeatIds(seatIds)
            .setCurrency(event.currency())
            .setExpireTimeMillis(timeMs + ttlMs)
            .setCreateTimeMillis(timeMs)
            .setRevision(index)
            .setAdjacent(event.seats().adjacent(seatIds));
    if (command.hasBest()) {
      builder.setBest(command.getBest());
    }
    var record = builder.build();
    event.seats().hold(record.getSeatIdsList(), key.id(), index);
    put(key, record);
    return record;
  }

  private void put(ResourceKey key, HoldRecord hold) {
    live.put(key, hold);
    expiries.add(hold.getExpireTimeMillis(), key);
    countHeldSeats(hold, hold.getSeatIdsCount());
    liveByUser.computeIfAbsent(hold.getUserId(), user -> new TreeSet<>()).add(key);
  }

  private void countHeldSeats(HoldRecord hold, int change) {
    heldSeats.merge(
        new ResourceKey(hold.getEventId(), hold.getUserId()),
        change,
        (before, more) -> before + more == 0 ? null : before + more);
  }

  /**
   * Moves the deadline to {@code ttl_millis} from now, but at most {@link SeatLimits#MAX_HOLD_TTL}
   * after the hold's creation. Never shortens a hold. Refused when it has expired.
   */
  SeatResult extend(long index, long timeMs, ExtendHold command) {
    if (command.getTtlMillis() < 0) {
      return SeatResults.refused(SeatResults.malformed("ttl_millis", "must not be negative"));
    }
    long maxMs = SeatLimits.MAX_HOLD_TTL.toMillis();
    long latestMs = timeMs + Math.min(command.getTtlMillis(), maxMs);
    return moveDeadline(
        index,
        new ResourceKey(command.getEventId(), command.getHoldId()),
        command.getUserId(),
        hold ->
            Math.max(
                hold.getExpireTimeMillis(),
                Math.min(latestMs, hold.getCreateTimeMillis() + maxMs)));
  }

  /**
   * Moves the deadline back to where it was before {@link #extend}, but at least {@link
   * SeatLimits#MIN_HOLD_AFTER_DECLINE} from now. Never extends a hold. Refused when it has expired.
   */
  SeatResult shorten(long index, long timeMs, ShortenHold command) {
    long earliestMs = timeMs + SeatLimits.MIN_HOLD_AFTER_DECLINE.toMillis();
    return moveDeadline(
        index,
        new ResourceKey(command.getEventId(), command.getHoldId()),
        command.getUserId(),
        hold ->
            Math.min(
                hold.getExpireTimeMillis(), Math.max(earliestMs, command.getExpireTimeMillis())));
  }

  /** Tells the owner of a live hold why its payment attempt failed. */
  void noteRefusal(ResourceKey key, Refusal refusal) {
    live.computeIfPresent(key, (same, hold) -> hold.toBuilder().setLastRefusal(refusal).build());
  }

  private SeatResult moveDeadline(
      long index, ResourceKey key, String userId, ToLongFunction<HoldRecord> newExpireMs) {
    var hold = live.get(key);
    if (hold == null) {
      return SeatResults.refused(SeatResults.holdExpired(key.id(), List.of(), index));
    }
    if (!hold.getUserId().equals(userId)) {
      return SeatResults.refused(SeatResults.notFound(SeatResourceName.hold(key)));
    }
    long expireMs = newExpireMs.applyAsLong(hold);
    if (expireMs == hold.getExpireTimeMillis()) {
      return SeatResults.done(hold);
    }
    var moved = hold.toBuilder().setExpireTimeMillis(expireMs).setRevision(index).build();
    removeLive(key, hold);
    put(key, moved);
    return SeatResults.done(moved);
  }

  /** Idempotent. Another user's hold is reported as not found. */
  SeatResult delete(long index, long timeMs, DeleteHold command) {
    var event = events.find(command.getEventId());
    if (event.isEmpty()) {
      return SeatResults.refused(
          SeatResults.notFound(SeatResourceName.event(command.getEventId())));
    }
    var key = new ResourceKey(command.getEventId(), command.getHoldId());
    var hold = live.get(key);
    if (hold == null) {
      if (!endsForGood) {
        purgeIfOwnedBy(key, command.getUserId());
      }
      return SeatResults.done();
    }
    if (!hold.getUserId().equals(command.getUserId())) {
      return SeatResults.refused(SeatResults.notFound(SeatResourceName.hold(key)));
    }
    event.get().seats().free(hold.getSeatIdsList(), key.id(), index);
    removeLive(key, hold);
    countUnused(hold, timeMs);
    if (endsForGood) {
      keepEnded(key, hold.toBuilder().setExpireTimeMillis(timeMs).setRevision(index).build());
    }
    return SeatResults.done();
  }

  /**
   * Refuses seats that are taken. With a receipt, the buyer learns when the first of them was
   * taken, and nothing about who has it. The seats need no memory for that: each has the revision
   * of its last change, and its hold or booking has the time.
   */
  Refusal seatsUnavailable(
      EventTable.LiveEvent event, List<String> taken, long index, long timeMs) {
    if (!givesReceipts) {
      return SeatResults.seatsUnavailable(taken, index);
    }
    var first =
        taken.stream()
            .map(seatId -> receipt(event, seatId))
            .min(Comparator.comparingLong(Receipt::revision))
            .orElseThrow();
    return SeatResults.seatsUnavailable(taken, index, first.revision(), timeMs - first.timeMs());
  }

  /** The revision and log time at which a seat was taken. */
  private record Receipt(long revision, long timeMs) {}

  private Receipt receipt(EventTable.LiveEvent event, String seatId) {
    var seats = event.seats();
    if (seats.isHolderArchived(seatId)) {
      var sold = bookings.archive().holderOf(event, seatId);
      return new Receipt(sold.soldRevision(), sold.booking().getCreateTimeMillis());
    }
    var holder = new ResourceKey(event.id(), seats.holder(seatId));
    long takenMs =
        find(holder)
            .map(HoldRecord::getCreateTimeMillis)
            .or(() -> bookings.find(holder).map(BookingRecord::getCreateTimeMillis))
            .orElseThrow(() -> new IllegalStateException("seat " + seatId + " has no holder"));
    return new Receipt(seats.changedRevision(seatId), takenMs);
  }

  Optional<HoldRecord> find(ResourceKey key) {
    return Optional.ofNullable(live.get(key));
  }

  List<HoldRecord> ofUser(String userId) {
    return liveByUser.getOrDefault(userId, Set.of()).stream()
        .map(key -> require(live, key))
        .toList();
  }

  Optional<HoldRecord> findExpired(ResourceKey key) {
    return Optional.ofNullable(expired.get(key));
  }

  /** Removes a hold that was booked, live or expired. The caller changes its seats. */
  void end(ResourceKey key) {
    var hold = live.get(key);
    if (hold != null) {
      removeLive(key, hold);
    }
    purgeExpired(key);
  }

  private void removeLive(ResourceKey key, HoldRecord hold) {
    expiries.remove(hold.getExpireTimeMillis(), key);
    removeUnqueued(key, hold);
  }

  private void removeUnqueued(ResourceKey key, HoldRecord hold) {
    live.remove(key);
    countHeldSeats(hold, -hold.getSeatIdsCount());
    liveByUser.computeIfPresent(
        hold.getUserId(),
        (user, keys) -> {
          keys.remove(key);
          return keys.isEmpty() ? null : keys;
        });
  }

  private void keepEnded(ResourceKey key, HoldRecord hold) {
    expired.put(key, hold.toBuilder().clearLines().build());
    purgeQueue.add(purgeTimeMs(hold), key);
  }

  private void countUnused(HoldRecord hold, long timeMs) {
    if (limitsAllSeats) {
      unused.add(hold, timeMs);
    }
  }

  /** Frees the seats of all holds with a deadline at or before {@code timeMs}. */
  void expire(long index, long timeMs) {
    expiries.drainDue(timeMs, key -> expire(index, key));
    unused.expire(timeMs);
    purgeQueue.drainDue(timeMs, expired::remove);
    while (expired.size() > SeatLimits.MAX_EXPIRED_HOLDS) {
      purgeQueue.pollFirst().ifPresent(expired::remove);
    }
  }

  private void expire(long index, ResourceKey key) {
    var hold = require(live, key);
    removeUnqueued(key, hold);
    events.get(key.eventId()).seats().free(hold.getSeatIdsList(), key.id(), index);
    keepEnded(key, hold);
    countUnused(hold, hold.getExpireTimeMillis());
  }

  private void purgeIfOwnedBy(ResourceKey key, String userId) {
    findExpired(key)
        .filter(hold -> hold.getUserId().equals(userId))
        .ifPresent(h -> purgeExpired(key));
  }

  private void purgeExpired(ResourceKey key) {
    var hold = expired.remove(key);
    if (hold != null) {
      purgeQueue.remove(purgeTimeMs(hold), key);
    }
  }

  private static long purgeTimeMs(HoldRecord hold) {
    return hold.getExpireTimeMillis() + SeatLimits.EXPIRED_HOLD_RETENTION.toMillis();
  }

  /** Log time of the next deadline. Purges are not included: they can wait for the next entry. */
  OptionalLong nextExpiryMs() {
    return expiries.firstTimeMs();
  }

  Stream<SeatSnapshotPiece> snapshot() {
    return Stream.of(
            snapshot(expiries, live, false), snapshot(purgeQueue, expired, true), unused.snapshot())
        .reduce(Stream.empty(), Stream::concat);
  }

  /** Copies references now; the pieces are created lazily. */
  private static Stream<SeatSnapshotPiece> snapshot(
      TimedQueue<ResourceKey> queue, Map<ResourceKey, HoldRecord> holds, boolean expired) {
    List<HoldRecord> holdsNow = new ArrayList<>(queue.size());
    queue.forEach(due -> holdsNow.add(require(holds, due.key())));
    return holdsNow.stream()
        .map(
            hold ->
                SeatSnapshotPiece.newBuilder()
                    .setHold(HoldState.newBuilder().setHold(hold).setExpired(expired))
                    .build());
  }

  void restore(UnusedHoldsState state) {
    unused.restore(state);
  }

  void restore(HoldState state) {
    var hold = state.getHold();
    var key = new ResourceKey(hold.getEventId(), hold.getHoldId());
    if (state.getExpired()) {
      keepEnded(key, hold);
    } else {
      put(key, hold);
      events
          .get(key.eventId())
          .seats()
          .restoreHolder(hold.getSeatIdsList(), SeatState.HELD, key.id());
    }
  }

  /** Live holds only. */
  int size() {
    return live.size();
  }

  /** Live and expired ones. */
  long bytes() {
    return HOLD_BYTES * (live.size() + expired.size()) + unused.bytes();
  }

  void clear() {
    live.clear();
    expired.clear();
    expiries.clear();
    purgeQueue.clear();
    heldSeats.clear();
    liveByUser.clear();
    unused.clear();
  }

  void digest(StateDigest digest) {
    digest(digest, expiries, live);
    digest(digest, purgeQueue, expired);
    unused.digest(digest);
  }

  private static void digest(
      StateDigest digest, TimedQueue<ResourceKey> queue, Map<ResourceKey, HoldRecord> holds) {
    digest.add(queue.size());
    queue.forEach(due -> digest.add(due.timeMs()).add(require(holds, due.key())));
  }

  private static HoldRecord require(Map<ResourceKey, HoldRecord> holds, ResourceKey key) {
    var hold = holds.get(key);
    if (hold == null) {
      throw new IllegalStateException(SeatResourceName.hold(key) + " is queued but missing");
    }
    return hold;
  }

  /**
   * Selects the seats of a new hold: the named ones if they are free, or the best free ones. Chosen
   * while the entry is applied, so no other request can take them in between (docs/booking.md §2).
   */
  private static final class SeatAssignment {
    private SeatAssignment() {}

    sealed interface Result {}

    record Found(List<String> seatIds) implements Result {}

    /** The named seats that are not free. */
    record Taken(List<String> seatIds) implements Result {}

    record Unavailable(Refusal refusal) implements Result {}

    static Result select(EventTable.LiveEvent event, CreateHold command) {
      if (command.hasBest() && command.getSeatIdsCount() > 0) {
        return new Unavailable(
            SeatResults.malformed("best", "exactly one of seat_ids and best is needed"));
      }
      return command.hasBest()
          ? best(event, command.getBest())
          : named(event, command.getSeatIdsList());
    }

    private static Result named(EventTable.LiveEvent event, List<String> seatIds) {
      var invalid = event.checkSeats(seatIds);
      if (invalid.isPresent()) {
        return new Unavailable(invalid.get());
      }
      var taken = event.seats().taken(seatIds);
      return taken.isEmpty() ? new Found(seatIds) : new Taken(taken);
    }

    private static Result best(EventTable.LiveEvent event, BestSeats request) {
      if (request.getCount() < 1) {
        return new Unavailable(SeatResults.malformed("best.count", "at least one seat is needed"));
      }
      if (request.getCount() > event.seatLimit()) {
        return new Unavailable(SeatResults.seatLimit(event.seatLimit()));
      }
      return switch (event.seats().best(request)) {
        case Chosen chosen -> new Found(event.seats().ids(chosen.ranks()));
        case Insufficient found -> new Unavailable(insufficient(event, request, found));
      };
    }

    private static Refusal insufficient(
        EventTable.LiveEvent event, BestSeats request, Insufficient found) {
      var name = SeatResourceName.event(event.id());
      if (found.free() == 0 && !event.seats().hasMatch(request)) {
        return SeatResults.refusal(
            ErrorReason.RESOURCE_NOT_FOUND,
            name + " has no seat" + describeScope(request) + ".",
            "name",
            name);
      }
      var details =
          new String[] {
            "name", name,
            "count", Integer.toString(request.getCount()),
            "free", Integer.toString(found.free()),
            "adjacent", Integer.toString(found.adjacent()),
            "event_free", Integer.toString(event.seats().freeCount())
          };
      if (found.free() == 0) {
        return SeatResults.refusal(
            ErrorReason.SOLD_OUT,
            name + " has no free seat" + describeScope(request) + ".",
            details);
      }
      boolean apart = found.free() >= request.getCount();
      return SeatResults.refusal(
          ErrorReason.NOT_ENOUGH_ADJACENT_SEATS,
          "Seats free%s%s: %d; ask for fewer%s."
              .formatted(
                  describeScope(request),
                  apart ? ", side by side" : "",
                  apart ? found.adjacent() : found.free(),
                  apart && !request.getAccessible() ? ", or with allow_split" : ""),
          details);
    }

    /** For example {@code in section 'Stalls', row 'A'}, or nothing. */
    private static String describeScope(BestSeats request) {
      var parts = new ArrayList<String>();
      add(parts, "section", request.getSection());
      add(parts, "row", request.getRow());
      add(parts, "category", request.getCategory());
      return (request.getAccessible() ? " for a wheelchair" : "")
          + (parts.isEmpty() ? "" : " in " + String.join(", ", parts));
    }

    private static void add(List<String> parts, String what, String name) {
      if (!name.isEmpty()) {
        parts.add(what + " '" + name + "'");
      }
    }
  }
}
