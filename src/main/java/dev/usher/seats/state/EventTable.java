package dev.usher.seats.state;

import com.google.protobuf.ByteString;
import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.TimedQueue;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.EventState;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.SeatStates;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The events of the group with their seats. */
final class EventTable {
  private static final Pattern CURRENCY = Pattern.compile("[A-Z]{3}");

  private final TreeMap<String, LiveEvent> events = new TreeMap<>();
  private final SeatPlan.Plans plans;
  private final SeatStateMachine.SeatWatches watches;
  private final TimedQueue<String> archiveQueue = new TimedQueue<>();

  // While a snapshot is restored: the event of the next seats, and how many it has already.
  private String restoredEventId = "";
  private int restoredSeats;
  private final List<SeatPlan> restoredPlans = new ArrayList<>();

  private boolean followsFirstRelease;

  EventTable(SeatPlan.Plans plans, SeatStateMachine.SeatWatches watches) {
    this.plans = plans;
    this.watches = watches;
  }

  /** While this is on, sales and cancellations do not end; see {@code FirstReleaseLog}. */
  void followFirstRelease(boolean follows) {
    followsFirstRelease = follows;
  }

  boolean followsFirstRelease() {
    return followsFirstRelease;
  }

  SeatResult create(long index, CreateEvent command) {
    var problem = check(command);
    if (problem.isPresent()) {
      return SeatResults.refused(problem.get());
    }
    var eventId = command.getEventId();
    var existing = events.get(eventId);
    if (existing != null) {
      return existing.isDefinedBy(command)
          ? SeatResults.done()
          : SeatResults.refused(
              ErrorReason.EVENT_EXISTS,
              SeatResourceName.event(eventId),
              SeatResourceName.event(eventId) + " already exists; use another id.");
    }
    if (events.size() >= SeatLimits.MAX_EVENTS_PER_GROUP) {
      return SeatResults.refused(SeatResults.groupFull("events", SeatLimits.MAX_EVENTS_PER_GROUP));
    }
    add(command.toBuilder().clearPlan().build(), plans.share(command.getPlan()), index);
    return SeatResults.done();
  }

  private LiveEvent add(CreateEvent definition, SeatPlan plan, long revision) {
    var id = definition.getEventId();
    var event =
        new LiveEvent(
            definition,
            plan,
            revision,
            position -> watches.recordChange(id, position),
            this::followsFirstRelease);
    events.put(id, event);
    archiveQueue.add(event.archiveMs, id);
    return event;
  }

  /** The next event whose bookings can be archived at log time {@code timeMs}. */
  Optional<LiveEvent> findArchivable(long timeMs) {
    return archiveQueue.firstDue(timeMs).map(this::get);
  }

  void postponeArchive(LiveEvent event, long timeMs) {
    archiveQueue.remove(event.archiveMs, event.id());
    event.archiveMs = timeMs;
    archiveQueue.add(timeMs, event.id());
  }

  /** Archives the event's seats, after its last booking. */
  void archiveSeats(LiveEvent event) {
    archiveQueue.remove(event.archiveMs, event.id());
    event.isArchived = true;
    event.seats.compactIfIdle();
    if (!event.seats.isCompact()) {
      throw new IllegalStateException(event.id() + " is archived while seats have holders");
    }
  }

  private static Optional<Refusal> check(CreateEvent command) {
    int limit = command.getSeatLimitPerBooking();
    if (limit < 0 || limit > SeatLimits.MAX_SEATS_PER_BOOKING) {
      return SeatCommandChecks.malformed(
          "seat_limit_per_booking", "0 to " + SeatLimits.MAX_SEATS_PER_BOOKING);
    }
    int userLimit = command.getSeatLimitPerUser();
    if (userLimit < 0 || userLimit > SeatLimits.MAX_SEATS_PER_PLAN) {
      return SeatCommandChecks.malformed(
          "seat_limit_per_user", "0 to " + SeatLimits.MAX_SEATS_PER_PLAN);
    }
    if (!CURRENCY.matcher(command.getCurrency()).matches()) {
      return SeatCommandChecks.malformed("currency", "an ISO 4217 code is needed, such as EUR");
    }
    return SeatCommandChecks.ids("event_id", command.getEventId(), "venue_id", command.getVenueId())
        .or(() -> SeatCommandChecks.text("display_name", command.getDisplayName()))
        .or(() -> SeatCommandChecks.text("venue_display_name", command.getVenueDisplayName()))
        .or(() -> SeatCommandChecks.text("city", command.getCity()))
        .or(() -> SeatCommandChecks.info(command.getInfo()))
        .or(() -> SeatCommandChecks.plan(command.getPlan()))
        .or(() -> checkPrices(command));
  }

  private static Optional<Refusal> checkPrices(CreateEvent command) {
    Set<String> missing = new HashSet<>(command.getPlan().getCategoriesList());
    for (PriceRecord price : command.getPricesList()) {
      if (!missing.remove(price.getCategory())) {
        return SeatCommandChecks.malformed(
            "prices", "'" + price.getCategory() + "' is not a category of the plan, or repeated");
      }
      if (price.getPriceMinor() < 0 || price.getPriceMinor() > SeatLimits.MAX_PRICE_MINOR) {
        return SeatCommandChecks.malformed(
            "prices", "0 to " + SeatLimits.MAX_PRICE_MINOR + " minor units");
      }
    }
    return missing.stream()
        .sorted()
        .findFirst()
        .map(category -> SeatResults.malformed("prices", "'" + category + "' has no price"));
  }

  SeatResult publish(long index, PublishEvent command) {
    var event = find(command.getEventId());
    if (event.isEmpty()) {
      return SeatResults.refused(
          SeatResults.notFound(SeatResourceName.event(command.getEventId())));
    }
    event.get().publish(index);
    return SeatResults.done();
  }

  Optional<LiveEvent> find(String eventId) {
    return Optional.ofNullable(events.get(eventId));
  }

  /** The event's own instance of the id string, to save memory. */
  String sharedId(String eventId) {
    var event = events.get(eventId);
    return event == null ? eventId : event.definition().getEventId();
  }

  /** For events that must exist, because something refers to them. */
  LiveEvent get(String eventId) {
    return find(eventId)
        .orElseThrow(() -> new IllegalStateException("no " + SeatResourceName.event(eventId)));
  }

  Collection<LiveEvent> all() {
    return List.copyOf(events.values());
  }

  long bytes() {
    return events.values().stream().mapToLong(event -> event.seats().bytes()).sum();
  }

  Stream<SeatSnapshotPiece> snapshot(int clusterVersion) {
    IdentityHashMap<SeatPlan, Integer> planIndexes = new IdentityHashMap<>();
    List<Stream<SeatSnapshotPiece>> pieces = new ArrayList<>();
    for (var event : events.values()) {
      int next = planIndexes.size();
      int index = planIndexes.computeIfAbsent(event.plan, plan -> next);
      if (index == next) {
        pieces.add(
            Stream.of(event.plan)
                .map(p -> SeatSnapshotPiece.newBuilder().setPlan(p.definition()).build()));
      }
      pieces.add(event.snapshot(index, clusterVersion));
    }
    // flatMap is lazy: it serializes the seats of one event at a time.
    return pieces.stream().flatMap(event -> event);
  }

  /** A plan of the events that follow. */
  void restore(Plan plan) {
    restoredPlans.add(plans.share(plan));
  }

  /** The seats of the event follow. */
  void restore(EventState state) {
    if (state.getPlanIndex() < 0 || state.getPlanIndex() >= restoredPlans.size()) {
      throw new IllegalArgumentException("no plan " + state.getPlanIndex());
    }
    var plan = restoredPlans.get(state.getPlanIndex());
    var event = add(state.getDefinition(), plan, state.getRevision());
    event.published = state.getPublished();
    if (state.getArchiveTimeMillis() > 0) {
      postponeArchive(event, state.getArchiveTimeMillis());
    }
    if (state.getArchivedSeatsRevision() > 0) {
      archiveQueue.remove(event.archiveMs, event.id());
      event.isArchived = true;
      event.seats.compact(state.getArchivedSeatsRevision());
    } else if (state.getCompactSeatsRevision() > 0) {
      event.seats.compact(state.getCompactSeatsRevision());
    }
    BitSet.valueOf(state.getSeatsOfArchivedBookings().toByteArray()).stream()
        .forEach(event.seats::restoreArchived);
    restoredEventId = event.id();
    restoredSeats = 0;
  }

  void restore(SeatStates states) {
    get(restoredEventId).seats().restore(restoredSeats, states);
    restoredSeats += states.getChangedRevisionsCount();
  }

  /** After a restore: reports all seats that changed after a revision to the watches. */
  void markChangedAfter(long revision) {
    events.forEach(
        (eventId, event) ->
            event
                .seats()
                .positionsChangedAfter(revision)
                .forEach(position -> watches.recordChange(eventId, position)));
  }

  void clear() {
    events.clear();
    archiveQueue.clear();
    restoredPlans.clear();
  }

  /**
   * @param archivedHolder see {@link SeatInventory#digest}
   */
  void digest(StateDigest digest, BiFunction<LiveEvent, String, String> archivedHolder) {
    digest.add(events.size());
    for (var event : events.values()) {
      event.digest(digest);
      event.seats.digest(digest, seatId -> archivedHolder.apply(event, seatId));
    }
  }

  static final class LiveEvent {
    /** Without the plan. */
    private final CreateEvent definition;

    private final SeatPlan plan;
    private final SeatInventory seats;
    private final BooleanSupplier neverEnds;
    private boolean published;
    private boolean isArchived;
    private long revision;

    /** Log time from which its settled bookings are archived. */
    private long archiveMs;

    LiveEvent(
        CreateEvent definition,
        SeatPlan plan,
        long revision,
        IntConsumer changed,
        BooleanSupplier neverEnds) {
      this.neverEnds = neverEnds;
      this.definition = definition;
      this.plan = plan;
      this.revision = revision;
      Map<String, Long> prices = new HashMap<>();
      definition.getPricesList().forEach(p -> prices.put(p.getCategory(), p.getPriceMinor()));
      this.seats = new SeatInventory(plan, prices, revision, changed);
      this.archiveMs = usualArchiveMs();
    }

    private long usualArchiveMs() {
      long delayMs = SeatLimits.ARCHIVE_DELAY.toMillis();
      long endMs = Math.max(definition.getStartTimeMillis(), Math.max(saleEndMs(), refundEndMs()));
      return Math.min(endMs, Long.MAX_VALUE - delayMs) + delayMs;
    }

    String id() {
      return definition.getEventId();
    }

    /** Whether the event is long past, so that its seats no longer change. */
    boolean isArchived() {
      return isArchived;
    }

    SeatPlan plan() {
      return plan;
    }

    boolean isDefinedBy(CreateEvent command) {
      return plan.definition().equals(command.getPlan())
          && definition.equals(command.toBuilder().clearPlan().build());
    }

    void publish(long index) {
      if (!published) {
        published = true;
        revision = index;
      }
    }

    CreateEvent definition() {
      return definition;
    }

    SeatInventory seats() {
      return seats;
    }

    /** One of the lists that the event has had. List 0 has the prices that it was created with. */
    PriceList priceList(int number) {
      if (number != 0) {
        throw new IllegalArgumentException(id() + " has no price list " + number);
      }
      return PriceList.newBuilder().addAllPrices(definition.getPricesList()).build();
    }

    String currency() {
      return definition.getCurrency();
    }

    static final int NO_LIMIT = Integer.MAX_VALUE;

    /**
     * Seats that one user can hold and book together. If the organizer sets no limit, one applies
     * only where seats are free of charge, because one user could take them all.
     */
    int userSeatLimit() {
      int limit = definition.getSeatLimitPerUser();
      if (limit > 0) {
        return limit;
      }
      return definition.getPricesList().stream().allMatch(price -> price.getPriceMinor() > 0)
          ? NO_LIMIT
          : SeatLimits.HELD_SEATS_FACTOR * seatLimit();
    }

    int seatLimit() {
      int limit = definition.getSeatLimitPerBooking();
      return limit == 0 ? SeatLimits.DEFAULT_SEATS_PER_BOOKING : limit;
    }

    private long saleEndMs() {
      long endMs = definition.getSaleEndTimeMillis();
      return endMs == 0 ? definition.getStartTimeMillis() : endMs;
    }

    private long refundEndMs() {
      long endMs = definition.getRefundEndTimeMillis();
      return endMs == 0 ? definition.getStartTimeMillis() : endMs;
    }

    /** At log time {@code timeMs}. */
    Optional<Refusal> checkOnSale(long timeMs) {
      if (!published) {
        return Optional.of(
            refusal(ErrorReason.SALE_NOT_STARTED, "The sale of %s has not started."));
      }
      return timeMs < saleEndMs() || neverEnds.getAsBoolean()
          ? Optional.empty()
          : Optional.of(refusal(ErrorReason.SALE_ENDED, "The sale of %s has ended."));
    }

    /** At log time {@code timeMs}. */
    Optional<Refusal> checkRefundable(long timeMs) {
      return timeMs < refundEndMs() || neverEnds.getAsBoolean()
          ? Optional.empty()
          : Optional.of(
              refusal(
                  ErrorReason.REFUND_WINDOW_CLOSED, "Bookings of %s can no longer be cancelled."));
    }

    private Refusal refusal(ErrorReason reason, String message) {
      var name = SeatResourceName.event(definition.getEventId());
      return SeatResults.refusal(reason, message.formatted(name), "name", name);
    }

    /** Refuses duplicates, unknown seats and too many seats; the seats may be taken. */
    Optional<Refusal> checkSeats(List<String> seatIds) {
      var malformed = SeatCommandChecks.seatIds(seatIds);
      if (malformed.isPresent()) {
        return malformed;
      }
      if (seatIds.size() > seatLimit()) {
        return Optional.of(SeatResults.seatLimit(seatLimit()));
      }
      var unknown = seats.unknown(seatIds);
      return unknown.isEmpty()
          ? Optional.empty()
          : Optional.of(SeatResults.seatsNotFound(definition.getEventId(), unknown));
    }

    SeatGroupView.Event view() {
      return new SeatGroupView.Event(
          definition.getEventId(),
          definition.getDisplayName(),
          definition.getVenueId(),
          definition.getVenueDisplayName(),
          definition.getCity(),
          definition.getStartTimeMillis(),
          saleEndMs(),
          refundEndMs(),
          definition.getCurrency(),
          definition.getPricesList().stream()
              .map(price -> new SeatGroupView.Price(price.getCategory(), price.getPriceMinor()))
              .toList(),
          published,
          seatLimit(),
          seats.count(),
          seats.freeCount(),
          revision,
          SeatGroupView.VisitorInfo.of(definition.getInfo()));
    }

    /** Copies mutable state now; the pieces are serialized lazily. */
    Stream<SeatSnapshotPiece> snapshot(int planIndex, int clusterVersion) {
      var event =
          EventState.newBuilder()
              .setDefinition(definition)
              .setPublished(published)
              .setRevision(revision)
              .setPlanIndex(planIndex)
              .setArchiveTimeMillis(archiveMs == usualArchiveMs() ? 0 : archiveMs)
              .setArchivedSeatsRevision(isArchived ? seats.compactRevision() : 0)
              .setCompactSeatsRevision(isArchived ? 0 : seats.compactRevision());
      if (clusterVersion >= ClusterVersion.V4) {
        event.setSeatsOfArchivedBookings(
            ByteString.copyFrom(seats.seatsOfArchivedBookings().toByteArray()));
      }
      return Stream.concat(
          Stream.of(SeatSnapshotPiece.newBuilder().setEvent(event).build()), seats.snapshot());
    }

    void digest(StateDigest digest) {
      digest.add(definition).add(plan.digest()).add(published ? 1 : 0).add(revision);
      if (archiveMs != usualArchiveMs()) {
        digest.add(archiveMs);
      }
      if (seats.isCompact() && !isArchived) {
        digest.add("compact");
      }
    }
  }
}
