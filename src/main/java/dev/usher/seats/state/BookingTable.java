package dev.usher.seats.state;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.TimedQueue;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatView.SettlementBacklog;
import dev.usher.seats.SeatView.SettlementKind;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.BookingState;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.state.BookingArchive.Sold;
import dev.usher.seats.state.SeatResourceName.ResourceKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bookings of the group, indexed by user and by pending settlement. Settled ones of past events
 * move to the {@link BookingArchive}, which all reads include; one that changes afterwards is kept
 * here again and hides the archived one.
 *
 * <p>A rejected or fenced booking is purged {@link SeatLimits#REFUSED_BOOKING_RETENTION} after its
 * last change, unless a settlement is pending.
 */
final class BookingTable {
  /**
   * A booking as it is kept: there are millions of them for years, and few are read again.
   *
   * @param key with the event id that all bookings of the event share
   * @param encoded the {@link BookingRecord} without the ids that are in the key
   * @param soldRevision revision at which the seats were booked; 0 if they never were
   */
  private record Row(ResourceKey key, Bytes encoded, long soldRevision, OpenState open) {
    static Row of(ResourceKey key, BookingRecord booking, long soldRevision, OpenState open) {
      var rest = booking.toBuilder().clearEventId().clearBookingId().build();
      return new Row(key, Bytes.wrap(rest.toByteArray()), soldRevision, open);
    }

    BookingRecord booking() {
      try {
        return BookingRecord.parseFrom(encoded.unsafeArray()).toBuilder()
            .setEventId(key.eventId())
            .setBookingId(key.id())
            .build();
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("unreadable " + SeatResourceName.booking(key), e);
      }
    }
  }

  /**
   * What a row has until the booking is settled or purged.
   *
   * @param refusal of a REJECTED booking, returned again when the commit is repeated
   * @param purgeMs log time at which the row is deleted, or {@link #NEVER}
   * @param pendingSinceRevision revision since which any settlement is pending; 0 if none is
   * @param pendingSinceMs log time since which the current settlements are pending; 0 if none is
   */
  private record OpenState(
      Optional<Refusal> refusal, long purgeMs, long pendingSinceRevision, long pendingSinceMs) {
    static final OpenState NONE = new OpenState(Optional.empty(), NEVER, 0, 0);

    /** The same object for all settled bookings. */
    OpenState shared() {
      return equals(NONE) ? NONE : this;
    }
  }

  private static final long NEVER = Long.MAX_VALUE;

  /** Heap of a booking with its part of the indexes; see docs/benchmarks.md. */
  private static final long ROW_BYTES = 450;

  /** Makes the bookings of an event neighbours. */
  private static final Comparator<ResourceKey> BY_EVENT =
      (a, b) ->
          a.eventId().equals(b.eventId())
              ? a.id().compareTo(b.id())
              : a.eventId().compareTo(b.eventId());

  private final EventTable events;
  private final BookingArchive archive;
  private final TreeMap<ResourceKey, Row> rows = new TreeMap<>(BY_EVENT);

  // Only of sold bookings.
  private final Map<String, List<ResourceKey>> byUser = new HashMap<>();
  private final Map<String, ResourceKey> soldById = new HashMap<>();
  // In the order in which the settlements became pending.
  private final LinkedHashSet<ResourceKey> pendingSettlements = new LinkedHashSet<>();
  private final TimedQueue<ResourceKey> purgeQueue = new TimedQueue<>();

  BookingTable(EventTable events) {
    this.events = events;
    this.archive = new BookingArchive(events);
  }

  static ResourceKey keyOf(BookingRecord booking) {
    return new ResourceKey(booking.getEventId(), booking.getBookingId());
  }

  static boolean hasPendingSettlement(BookingRecord booking) {
    return booking.getCapturePending() || booking.getVoidPending() || booking.getRefundPending();
  }

  static IllegalStateException missingState(ResourceKey key) {
    return new IllegalStateException(SeatResourceName.booking(key) + " has no state");
  }

  /** Whether the buyer had the seats at some time. Only such bookings are listed to the user. */
  private static boolean isSold(BookingRecord booking) {
    return switch (booking.getState()) {
      case STATE_COMMITTED, STATE_CONFIRMED, STATE_CANCELLED, STATE_RELEASED -> true;
      case STATE_FENCED, STATE_REJECTED -> false;
      case STATE_UNSPECIFIED, UNRECOGNIZED -> throw missingState(keyOf(booking));
    };
  }

  Optional<BookingRecord> find(ResourceKey key) {
    return findRow(key).map(Row::booking);
  }

  private Optional<Row> findRow(ResourceKey key) {
    return Optional.ofNullable(rows.get(key))
        .or(
            () ->
                archive
                    .find(key)
                    .map(
                        sold ->
                            Row.of(
                                sharedKeyOf(sold.booking()),
                                sold.booking(),
                                sold.soldRevision(),
                                OpenState.NONE)));
  }

  /** The sold booking with this id, whatever its event. */
  Optional<BookingRecord> findSold(String id) {
    return Optional.ofNullable(soldById.get(id))
        .map(this::get)
        .or(() -> archive.findById(id).map(Sold::key).map(this::get));
  }

  Optional<Refusal> refusal(ResourceKey key) {
    return Optional.ofNullable(rows.get(key)).flatMap(row -> row.open().refusal());
  }

  /** A user's sold bookings, oldest first. */
  List<BookingRecord> bookingsOf(String userId) {
    var archived = archive.ofUser(userId);
    var keys = byUser.getOrDefault(userId, List.of());
    if (archived.isEmpty()) {
      return keys.stream().map(this::get).toList();
    }
    return Stream.concat(
            archived.stream().map(this::current),
            keys.stream().map(key -> new Sold(get(key), row(key).soldRevision())))
        .sorted(Comparator.comparingLong(Sold::soldRevision))
        .map(Sold::booking)
        .toList();
  }

  /** Seats that a user has at an event. */
  int seatsOf(String userId, String eventId) {
    return byUser.getOrDefault(userId, List.of()).stream()
        .filter(key -> key.eventId().equals(eventId))
        .map(this::get)
        .filter(
            booking ->
                booking.getState() == State.STATE_COMMITTED
                    || booking.getState() == State.STATE_CONFIRMED)
        .mapToInt(BookingRecord::getSeatIdsCount)
        .sum();
  }

  /** The archived booking, or what it has changed to. */
  private Sold current(Sold archived) {
    var row = rows.get(archived.key());
    return row == null ? archived : new Sold(row.booking(), row.soldRevision());
  }

  /** Oldest first. */
  List<BookingRecord> pendingSettlements(Set<String> except, int limit) {
    return pendingSettlements.stream()
        .filter(key -> !except.contains(SeatResourceName.booking(key)))
        .limit(limit)
        .map(this::get)
        .toList();
  }

  Map<SettlementKind, SettlementBacklog> settlementBacklog() {
    Map<SettlementKind, SettlementBacklog> all = new EnumMap<>(SettlementKind.class);
    for (var key : pendingSettlements) {
      var row = row(key);
      var one = new SettlementBacklog(1, row.open().pendingSinceMs());
      pendingKinds(row.booking()).forEach(kind -> all.merge(kind, one, SettlementBacklog::plus));
    }
    return all;
  }

  private static Set<SettlementKind> pendingKinds(BookingRecord booking) {
    var kinds = EnumSet.noneOf(SettlementKind.class);
    if (booking.getCapturePending()) {
      kinds.add(SettlementKind.CAPTURE);
    }
    if (booking.getVoidPending()) {
      kinds.add(SettlementKind.VOID);
    }
    if (booking.getRefundPending()) {
      kinds.add(SettlementKind.REFUND);
    }
    return kinds;
  }

  /** By event and id, so that the order stays the same while bookings are archived. */
  List<BookingRecord> pageAfter(ResourceKey key, int limit) {
    var page = new ArrayList<>(pageOfEvent(key, limit));
    var eventId = nextEvent(key.eventId());
    while (page.size() < limit && eventId.isPresent()) {
      page.addAll(pageOfEvent(new ResourceKey(eventId.get(), ""), limit - page.size()));
      eventId = nextEvent(eventId.get());
    }
    return page;
  }

  private List<BookingRecord> pageOfEvent(ResourceKey after, int limit) {
    var page = new TreeMap<String, BookingRecord>();
    archive
        .ofEvent(after.eventId())
        .map(Sold::booking)
        .filter(booking -> booking.getBookingId().compareTo(after.id()) > 0)
        .forEach(booking -> page.put(booking.getBookingId(), booking));
    int live = 0;
    // A loop, because a stream of a tail map counts its elements first.
    for (var row : rows.tailMap(after, false).values()) {
      if (live++ == limit || !row.key().eventId().equals(after.eventId())) {
        break;
      }
      page.put(row.key().id(), row.booking());
    }
    return page.values().stream().limit(limit).toList();
  }

  private Optional<String> nextEvent(String eventId) {
    var successor = eventId + '\0';
    return Stream.concat(
            Stream.ofNullable(rows.ceilingKey(new ResourceKey(successor, "")))
                .map(ResourceKey::eventId),
            archive.nextEvent(successor).stream())
        .min(Comparator.naturalOrder());
  }

  BookingRecord get(ResourceKey key) {
    return row(key).booking();
  }

  private Row row(ResourceKey key) {
    return findRow(key)
        .orElseThrow(() -> new IllegalStateException("no " + SeatResourceName.booking(key)));
  }

  /** Adds or replaces a booking at log time {@code timeMs}. */
  void put(BookingRecord booking, long timeMs) {
    put(booking, refusal(keyOf(booking)), timeMs);
  }

  void putRejected(BookingRecord booking, Refusal refusal, long timeMs) {
    if (booking.getState() != State.STATE_REJECTED) {
      throw new IllegalStateException("not rejected: " + SeatResourceName.booking(keyOf(booking)));
    }
    put(booking, Optional.of(refusal), timeMs);
  }

  private void put(BookingRecord booking, Optional<Refusal> refusal, long timeMs) {
    var before = findRow(keyOf(booking)).orElse(null);
    var key = before == null ? sharedKeyOf(booking) : before.key();
    long purgeMs =
        isSold(booking) || hasPendingSettlement(booking)
            ? NEVER
            : timeMs + SeatLimits.REFUSED_BOOKING_RETENTION.toMillis();
    var openBefore = before == null ? OpenState.NONE : before.open();
    long soldRevision = before == null ? 0 : before.soldRevision();
    long pendingSince = openBefore.pendingSinceRevision();
    boolean isNewlySold = soldRevision == 0 && isSold(booking);
    boolean isNewlyPending = pendingSince == 0 && hasPendingSettlement(booking);
    var open =
        new OpenState(
            refusal,
            purgeMs,
            isNewlyPending
                ? booking.getRevision()
                : hasPendingSettlement(booking) ? pendingSince : 0,
            pendingSinceMs(before, booking, timeMs));
    rows.put(
        key,
        Row.of(key, booking, isNewlySold ? booking.getRevision() : soldRevision, open.shared()));
    if (openBefore.purgeMs() != NEVER) {
      purgeQueue.remove(openBefore.purgeMs(), key);
    }
    if (purgeMs != NEVER) {
      purgeQueue.add(purgeMs, key);
    }
    if (isNewlySold) {
      addSold(booking.getUserId(), key);
    }
    if (hasPendingSettlement(booking)) {
      pendingSettlements.add(key);
    } else {
      pendingSettlements.remove(key);
    }
  }

  private ResourceKey sharedKeyOf(BookingRecord booking) {
    return new ResourceKey(events.sharedId(booking.getEventId()), booking.getBookingId());
  }

  /** Most users have few bookings, so the lists start small. */
  private void addSold(String userId, ResourceKey key) {
    byUser.computeIfAbsent(userId, user -> new ArrayList<>(1)).add(key);
    soldById.putIfAbsent(key.id(), key);
  }

  private void removeSold(String userId, ResourceKey key) {
    byUser.computeIfPresent(
        userId,
        (user, keys) -> {
          keys.remove(key);
          return keys.isEmpty() ? null : keys;
        });
    soldById.remove(key.id(), key);
  }

  /**
   * Archives one block of the event's settled bookings; its seats, when no booking is left.
   * Postpones the rest while settlements are pending.
   */
  void archive(EventTable.LiveEvent event, long timeMs) {
    var settled = new ArrayList<Sold>();
    boolean isPending = false;
    for (var row : rows.tailMap(new ResourceKey(event.id(), "")).values()) {
      if (settled.size() == BookingArchive.MAX_BLOCK_BOOKINGS
          || !row.key().eventId().equals(event.id())) {
        break;
      }
      if (row.soldRevision() == 0 || archive.contains(row.key())) {
        continue;
      }
      if (row.open().pendingSinceRevision() > 0) {
        isPending = true;
      } else {
        settled.add(new Sold(row.booking(), row.soldRevision()));
      }
    }
    if (!settled.isEmpty()) {
      archive.add(event, settled);
      settled.forEach(sold -> rows.remove(sold.key()));
      settled.forEach(sold -> removeSold(sold.booking().getUserId(), sold.key()));
    } else if (isPending) {
      events.postponeArchive(event, timeMs + SeatLimits.ARCHIVE_RETRY.toMillis());
    } else {
      events.archiveSeats(event);
    }
  }

  private static long pendingSinceMs(@Nullable Row before, BookingRecord booking, long timeMs) {
    if (!hasPendingSettlement(booking)) {
      return 0;
    }
    return before != null && pendingKinds(before.booking()).equals(pendingKinds(booking))
        ? before.open().pendingSinceMs()
        : timeMs;
  }

  void purgeDue(long timeMs) {
    purgeQueue.drainDue(timeMs, rows::remove);
  }

  /** Without archived ones. */
  int size() {
    return rows.size();
  }

  /** Without archived ones. */
  long bytes() {
    return ROW_BYTES * rows.size();
  }

  BookingArchive archive() {
    return archive;
  }

  Stream<SeatSnapshotPiece> snapshot() {
    return List.copyOf(rows.values()).stream().map(BookingTable::piece);
  }

  private static SeatSnapshotPiece piece(Row row) {
    var open = row.open();
    var state =
        BookingState.newBuilder()
            .setBooking(row.booking())
            .setSoldRevision(row.soldRevision())
            .setPendingSinceRevision(open.pendingSinceRevision())
            .setPendingSinceMillis(open.pendingSinceMs());
    open.refusal().ifPresent(state::setRefusal);
    if (open.purgeMs() != NEVER) {
      state.setPurgeTimeMillis(open.purgeMs());
    }
    return SeatSnapshotPiece.newBuilder().setBooking(state).build();
  }

  /** Call {@link #rebuildIndexes} after the last one. */
  void restore(BookingState state) {
    var key = sharedKeyOf(state.getBooking());
    long purgeMs = state.hasPurgeTimeMillis() ? state.getPurgeTimeMillis() : NEVER;
    var open =
        new OpenState(
            state.hasRefusal() ? Optional.of(state.getRefusal()) : Optional.empty(),
            purgeMs,
            state.getPendingSinceRevision(),
            state.getPendingSinceMillis());
    rows.put(key, Row.of(key, state.getBooking(), state.getSoldRevision(), open.shared()));
    if (purgeMs != NEVER) {
      purgeQueue.add(purgeMs, key);
    }
  }

  /**
   * Revisions give the order of the indexes. An entry that changes several bookings does so in the
   * order of their keys.
   */
  void rebuildIndexes() {
    rows.values().stream()
        .filter(row -> row.soldRevision() > 0 && !archive.contains(row.key()))
        .sorted(Comparator.comparingLong(Row::soldRevision).thenComparing(Row::key))
        .forEach(row -> addSold(row.booking().getUserId(), row.key()));
    rows.values().stream()
        .filter(row -> row.open().pendingSinceRevision() > 0)
        .sorted(
            Comparator.<Row>comparingLong(row -> row.open().pendingSinceRevision())
                .thenComparing(Row::key))
        .forEach(row -> pendingSettlements.add(row.key()));
  }

  void clear() {
    archive.clear();
    rows.clear();
    byUser.clear();
    soldById.clear();
    pendingSettlements.clear();
    purgeQueue.clear();
  }

  void digest(StateDigest digest) {
    archive.digest(digest);
    digest.add(rows.size());
    rows.values().stream()
        .sorted(Comparator.comparing(Row::key))
        .forEach(
            row -> {
              add(digest, row.key());
              digest.add(row.encoded()).add(row.open().purgeMs()).add(row.open().pendingSinceMs());
              row.open().refusal().ifPresent(digest::add);
            });
    digest.add(pendingSettlements.size());
    pendingSettlements.forEach(key -> add(digest, key));
    var users = new TreeMap<>(byUser);
    users.forEach(
        (user, keys) -> {
          digest.add(user).add(keys.size());
          keys.forEach(key -> add(digest, key));
        });
  }

  private static void add(StateDigest digest, ResourceKey key) {
    digest.add(key.eventId()).add(key.id());
  }
}
