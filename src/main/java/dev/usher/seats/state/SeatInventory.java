package dev.usher.seats.state;

import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.SeatView.Seat;
import dev.usher.seats.SeatView.SeatMap;
import dev.usher.seats.SeatView.SeatState;
import dev.usher.seats.plan.SeatChooser;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.SeatStates;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The seats of one event: the state, holder and last revision of each. A seat has at most one
 * holder, a hold or a booking (G1).
 *
 * <pre>
 *   FREE → HELD → FREE | BOOKED
 *   FREE → BOOKED → FREE
 * </pre>
 *
 * Any other transition throws: the command should have been refused. After {@link #archive} no seat
 * changes, and only the states are kept.
 */
final class SeatInventory {
  private static final String NO_HOLDER = "";
  private static final int MAX_SEATS_PER_PIECE = 4096;

  private final SeatPlan plan;
  private final Map<String, Long> priceByCategory;
  private final IntConsumer changed;

  // By position in the plan.
  private String[] holders;
  private long[] changedRevisions;
  private final BitSet booked = new BitSet();

  // By rank, see SeatRows.
  private final BitSet free;

  /** Of the last change to any seat; 0 until the seats are archived. */
  private long archivedRevision;

  /**
   * @param revision at which the event is created
   * @param changed called with the position of each seat that changes
   */
  SeatInventory(
      SeatPlan plan, Map<String, Long> priceByCategory, long revision, IntConsumer changed) {
    this.plan = plan;
    this.priceByCategory = Map.copyOf(priceByCategory);
    this.changed = changed;
    this.holders = new String[plan.count()];
    this.changedRevisions = new long[plan.count()];
    Arrays.fill(holders, NO_HOLDER);
    Arrays.fill(changedRevisions, revision);
    this.free = plan.rows().all();
  }

  int count() {
    return plan.count();
  }

  /** A reference and a revision for each seat until they are archived, and two bits. */
  long bytes() {
    return 16L * holders.length + plan.count() / 4;
  }

  int freeCount() {
    return free.cardinality();
  }

  /** The seats as they are now, in two bits each. Any thread may read the list. */
  List<Seat> all() {
    var freeNow = (BitSet) free.clone();
    var bookedNow = (BitSet) booked.clone();
    return new AbstractList<>() {
      @Override
      public Seat get(int position) {
        return at(position, state(position, freeNow, bookedNow));
      }

      @Override
      public int size() {
        return plan.count();
      }
    };
  }

  Seat at(int position) {
    return at(position, state(position));
  }

  private Seat at(int position, SeatState state) {
    var seat = plan.seat(position);
    return new Seat(
        position,
        seat.getSeatId(),
        state,
        seat.getSection(),
        seat.getRow(),
        seat.getNumber(),
        seat.getCategory(),
        price(position),
        seat.getX(),
        seat.getY(),
        seat.getAccess());
  }

  SeatMap map() {
    var held = new BitSet(plan.count());
    IntStream.range(0, plan.count())
        .filter(position -> state(position) == SeatState.HELD)
        .forEach(held::set);
    return new SeatMap(plan.id(), held, (BitSet) booked.clone());
  }

  private SeatState state(int position) {
    return state(position, free, booked);
  }

  private SeatState state(int position, BitSet free, BitSet booked) {
    if (free.get(plan.rows().rank(position))) {
      return SeatState.FREE;
    }
    return booked.get(position) ? SeatState.BOOKED : SeatState.HELD;
  }

  private long price(int position) {
    return priceByCategory.getOrDefault(plan.seat(position).getCategory(), 0L);
  }

  Optional<Seat> find(String seatId) {
    return Optional.ofNullable(plan.position(seatId)).map(this::at);
  }

  /** Ids without a seat. */
  List<String> unknown(List<String> seatIds) {
    return seatIds.stream().filter(id -> plan.position(id) == null).toList();
  }

  /** Seats that are held or booked. All ids must exist. */
  List<String> taken(List<String> seatIds) {
    return seatIds.stream()
        .filter(id -> state(plan.requirePosition(id)) != SeatState.FREE)
        .toList();
  }

  /** The id of the hold or booking that has a seat which is not free. */
  String holder(String seatId) {
    return holders[plan.requirePosition(seatId)];
  }

  long changedRevision(String seatId) {
    return changedRevisions[plan.requirePosition(seatId)];
  }

  /** Sum of the prices, in minor units. */
  long total(List<String> seatIds) {
    return seatIds.stream().mapToLong(id -> price(plan.requirePosition(id))).sum();
  }

  /** Whether the plan has a matching seat, free or not. */
  boolean hasMatch(BestSeats request) {
    return SeatChooser.hasMatch(plan.rows(), request);
  }

  SeatChooser.Choice best(BestSeats request) {
    return SeatChooser.choose(plan.rows(), free, request);
  }

  /** Row by row. */
  List<String> ids(BitSet ranks) {
    return ranks.stream()
        .mapToObj(rank -> plan.seat(plan.rows().position(rank)).getSeatId())
        .toList();
  }

  /** Whether the seats are side by side in one row. */
  boolean adjacent(List<String> seatIds) {
    var ranks = new BitSet();
    seatIds.forEach(id -> ranks.set(plan.rows().rank(plan.requirePosition(id))));
    return ranks.nextClearBit(ranks.nextSetBit(0)) == ranks.length();
  }

  /** In plan order. */
  List<Seat> changedAfter(long revision) {
    return positionsChangedAfter(revision).mapToObj(this::at).toList();
  }

  IntStream positionsChangedAfter(long revision) {
    var all = IntStream.range(0, plan.count());
    if (isArchived()) {
      return archivedRevision > revision ? all : IntStream.empty();
    }
    return all.filter(i -> changedRevisions[i] > revision);
  }

  /** Forgets who has the seats and when each of them changed. None may be on hold. */
  void archive() {
    if (free.cardinality() + booked.cardinality() != plan.count()) {
      throw new IllegalStateException("archived with seats on hold");
    }
    archive(Arrays.stream(changedRevisions).max().orElseThrow());
  }

  /**
   * @param lastRevision of the last change to any seat
   */
  void archive(long lastRevision) {
    archivedRevision = lastRevision;
    holders = new String[0];
    changedRevisions = new long[0];
  }

  private boolean isArchived() {
    return archivedRevision > 0;
  }

  /** Of the last change to any seat; 0 unless the seats are archived. */
  long archivedRevision() {
    return archivedRevision;
  }

  void hold(List<String> seatIds, String holdId, long revision) {
    seatIds.forEach(id -> transition(id, NO_HOLDER, SeatState.HELD, holdId, revision));
  }

  void book(List<String> seatIds, String bookingId, long revision) {
    seatIds.forEach(id -> transition(id, NO_HOLDER, SeatState.BOOKED, bookingId, revision));
  }

  void bookHeld(List<String> seatIds, String holdId, String bookingId, long revision) {
    seatIds.forEach(id -> transition(id, holdId, SeatState.BOOKED, bookingId, revision));
  }

  void free(List<String> seatIds, String holder, long revision) {
    seatIds.forEach(id -> transition(id, holder, SeatState.FREE, NO_HOLDER, revision));
  }

  private void transition(String seatId, String from, SeatState to, String holder, long revision) {
    int i = plan.requirePosition(seatId);
    if (isArchived()) {
      throw new IllegalStateException("seat " + seatId + " is archived");
    }
    if (!holders[i].equals(from)) {
      throw new IllegalStateException(
          "seat " + seatId + " is held by '" + holders[i] + "', not by '" + from + "'");
    }
    set(i, to, holder);
    changedRevisions[i] = revision;
    changed.accept(i);
  }

  private void set(int i, SeatState state, String holder) {
    if (!isArchived()) {
      holders[i] = holder;
    }
    booked.set(i, state == SeatState.BOOKED);
    free.set(plan.rows().rank(i), state == SeatState.FREE);
  }

  /** Copies mutable state now; the pieces are serialized as they are taken. None if archived. */
  Stream<SeatSnapshotPiece> snapshot() {
    var revisionsNow = changedRevisions.clone();
    int pieces = (revisionsNow.length + MAX_SEATS_PER_PIECE - 1) / MAX_SEATS_PER_PIECE;
    return IntStream.range(0, pieces).mapToObj(i -> piece(i, revisionsNow));
  }

  private static SeatSnapshotPiece piece(int number, long[] revisions) {
    int from = number * MAX_SEATS_PER_PIECE;
    int to = Math.min(revisions.length, from + MAX_SEATS_PER_PIECE);
    var seats = SeatStates.newBuilder();
    Arrays.stream(revisions, from, to).forEach(seats::addChangedRevisions);
    return SeatSnapshotPiece.newBuilder().setSeats(seats).build();
  }

  /** Sets the last changes of the seats from position {@code from} on. */
  void restore(int from, SeatStates states) {
    int count = states.getChangedRevisionsCount();
    if (count > changedRevisions.length - from) {
      throw new IllegalArgumentException(
          count + " seat states from position " + from + " of " + changedRevisions.length);
    }
    for (int i = 0; i < count; i++) {
      changedRevisions[from + i] = states.getChangedRevisions(i);
    }
  }

  /** Gives the seats to a restored hold or booking. */
  void restoreHolder(List<String> seatIds, SeatState state, String holder) {
    for (var id : seatIds) {
      var i = plan.position(id);
      if (i == null || state(i) != SeatState.FREE) {
        throw new IllegalArgumentException("seat " + id + " is missing or has two holders");
      }
      set(i, state, holder);
    }
  }

  /** Takes the seats back from a restored booking, because a later state of it follows. */
  void restoreFree(List<String> seatIds) {
    seatIds.forEach(id -> set(plan.requirePosition(id), SeatState.FREE, NO_HOLDER));
  }

  void digest(StateDigest digest) {
    if (isArchived()) {
      digest.add(archivedRevision).add(booked.cardinality());
      booked.stream().forEach(digest::add);
    }
    for (int i = 0; i < holders.length; i++) {
      digest.add(state(i).name()).add(holders[i]).add(changedRevisions[i]);
    }
  }
}
