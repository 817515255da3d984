package dev.usher.seats.state;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.replica.statemachine.UnknownFieldCheck;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.proto.ArchivedBookings;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingState;
import dev.usher.seats.proto.SeatClock;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.upgrade.FirstReleaseLog;
import dev.usher.upgrade.FirstReleaseSnapshots;
import dev.usher.upgrade.Version4Tables;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of one seat group. Passes each command to the {@linkplain SeatModules module} that
 * declares it. An entry of the log is applied in three steps:
 *
 * <ol>
 *   <li>{@link #advance} advances log time, expires attempts and holds, releases blocks, credits
 *       bookings of cancelled events, and archives bookings;
 *   <li>{@link #apply} executes the command, if the entry has one;
 *   <li>{@link #publishChanges} notifies watches of all changes together.
 * </ol>
 */
public final class SeatGroupState implements StateMachine<SeatGroupView> {
  private final SeatCore core;
  private final SeatModules modules;
  private final SeatGroupView view;

  private long revision;
  private long timeMs;

  /**
   * While a snapshot is restored: whether it is from before {@link ClusterFeature#EARLY_ARCHIVE}.
   */
  private boolean isOldSnapshot;

  /** With the archive in the temporary directory. */
  public SeatGroupState() {
    this(ScratchFile.Factory.inTemporaryDirectory());
  }

  /** The first group. */
  public SeatGroupState(ScratchFile.Factory files) {
    this(0, files);
  }

  /**
   * @param group its number, which gives the first series of receipts
   * @param files for the {@code BookingArchive} and the {@link Ledger}
   */
  public SeatGroupState(int group, ScratchFile.Factory files) {
    this(group, files, SeatLimits.MAX_SETTLED_BOOKINGS);
  }

  SeatGroupState(ScratchFile.Factory files, int maxSettledBookings) {
    this(0, files, maxSettledBookings);
  }

  private SeatGroupState(int group, ScratchFile.Factory files, int maxSettledBookings) {
    this.core = SeatCore.create(group, files);
    this.modules = new SeatModules(core, maxSettledBookings);
    this.view = new SeatGroupReader(modules, () -> revision, () -> timeMs);
  }

  @Override
  public void clusterVersion(int version) {
    core.setVersion(version);
  }

  @Override
  public void advance(long index, long timeMs) {
    if (index < revision || timeMs < this.timeMs) {
      throw new IllegalStateException(
          "entry " + index + " at " + timeMs + " after " + revision + " at " + this.timeMs);
    }
    core.bookings().archive().requireIntact();
    core.ledger().requireIntact();
    this.revision = index;
    this.timeMs = timeMs;
    modules.handlers.advance(index, timeMs);
  }

  @Override
  public Bytes apply(long index, long timeMs, Bytes command) {
    return Bytes.wrap(execute(index, timeMs, command).toByteArray());
  }

  @Override
  public boolean isRefusal(Bytes result) {
    return SeatOutcome.parse(result).hasRefusal();
  }

  @Override
  public boolean keepsAllResults() {
    return core.events().followsFirstRelease();
  }

  private SeatResult execute(long index, long timeMs, Bytes bytes) {
    SeatCommand command;
    try {
      command = UnknownFieldCheck.parse("a seat command", SeatCommand.parser(), bytes);
    } catch (InvalidProtocolBufferException e) {
      return SeatResults.refused(SeatResults.malformed("command", "not a seat command"));
    }
    if (core.version().number() == ClusterVersion.V1 && FirstReleaseLog.wrote(command)) {
      core.events().followFirstRelease(true);
    }
    return modules.handlers.apply(index, timeMs, command);
  }

  /** Notifies this node's watches of the changes since the last call. Not part of the state. */
  public void publishChanges() {
    core.watches().publish(revision, eventId -> core.events().get(eventId).seats());
  }

  @Override
  public OptionalLong nextDeadlineMs() {
    return modules.handlers.nextDeadlineMs(timeMs);
  }

  @Override
  public SeatGroupView view() {
    return view;
  }

  /**
   * See {@code seat_snapshot.proto}. The tables copy their references now; the pieces are
   * serialized lazily, possibly on another thread. Archived bookings are serialized already.
   */
  @Override
  public Iterator<Bytes> snapshot() {
    var old = inOldFormat();
    var clock =
        SeatClock.newBuilder()
            .setRevision(revision)
            .setTimeMillis(timeMs)
            .setFirstReleaseRules(core.events().followsFirstRelease());
    return Stream.of(
            encoded(Stream.of(SeatSnapshotPiece.newBuilder().setClock(clock).build())),
            encoded(old.map(Version4Tables::venuePieces).orElseGet(Stream::empty)),
            encoded(core.events().snapshot(core.version().number())),
            core.bookings().archive().snapshot(),
            encoded(old.map(Version4Tables::holdPieces).orElseGet(Stream::empty)),
            encoded(core.tables().snapshot(tablesInOldFormat())),
            encoded(core.bookings().snapshot()),
            core.ledger().snapshot())
        .reduce(Stream.empty(), Stream::concat)
        .iterator();
  }

  /** Empty from cluster version 5 on. */
  private Optional<Version4Tables> inOldFormat() {
    return core.version().has(ClusterFeature.ROW_TABLES)
        ? Optional.empty()
        : Optional.of(
            new Version4Tables(
                modules.catalog.venues().rows(),
                modules.hold.holds().table().liveByDeadline(),
                modules.hold.holds().table().endedByDeadline(),
                modules.hold.holds().quota().byDeadline()));
  }

  private Set<String> tablesInOldFormat() {
    return core.version().has(ClusterFeature.ROW_TABLES) ? Set.of() : Version4Tables.TABLES;
  }

  private static Stream<Bytes> encoded(Stream<SeatSnapshotPiece> pieces) {
    return pieces.map(piece -> Bytes.wrap(piece.toByteArray()));
  }

  @Override
  public void restore(Iterator<Bytes> pieces) {
    long before = revision;
    core.plans().clear();
    core.events().clear();
    core.tables().clear();
    core.bookings().clear();
    core.ledger().clear();
    revision = 0;
    timeMs = 0;
    FirstReleaseSnapshots.seats(pieces).forEachRemaining(piece -> restore(piece, parse(piece)));
    core.events().finishRestore();
    core.bookings().rebuildIndexes();
    core.events().endOutdatedWatches(before, revision);
    core.events().markChangedAfter(before);
  }

  private void restore(Bytes encoded, SeatSnapshotPiece piece) {
    switch (piece.getPieceCase()) {
      case CLOCK -> {
        revision = piece.getClock().getRevision();
        timeMs = piece.getClock().getTimeMillis();
        core.events().followFirstRelease(piece.getClock().getFirstReleaseRules());
      }
      case PLAN -> core.events().restore(piece.getPlan());
      case EVENT -> {
        isOldSnapshot = !piece.getEvent().hasSeatsOfArchivedBookings();
        core.events().restore(piece.getEvent());
      }
      case SEATS -> core.events().restore(piece.getSeats());
      case VENUE, HOLD, UNUSED_HOLDS -> core.tables().restore(Version4Tables.upgrade(piece));
      case TABLE_ROWS -> core.tables().restore(piece.getTableRows());
      case ARCHIVED_BOOKINGS -> restoreBlock(encoded, piece.getArchivedBookings());
      case BOOKING -> restoreBooking(piece.getBooking());
      case LEDGER_BLOCK -> core.ledger().restore(encoded, piece.getLedgerBlock());
      case LEDGER_END -> core.ledger().restore(piece.getLedgerEnd());
      case PIECE_NOT_SET -> throw new IllegalArgumentException("an empty piece of a seat snapshot");
    }
  }

  private void restoreBlock(Bytes piece, ArchivedBookings block) {
    core.bookings().archive().addPiece(piece, block);
    core.bookings()
        .archive()
        .withReversals(block)
        .forEach(core.bookings().settlements()::indexReversals);
    if (isOldSnapshot) {
      block.getBookingsList().stream()
          .filter(booking -> !booking.getCancelled() && !booking.getReleased())
          .flatMap(booking -> booking.getSeatsList().stream())
          .forEach(core.events().get(block.getEventId()).seats()::restoreArchived);
    }
  }

  private void restoreBooking(BookingState state) {
    var booking = state.getBooking();
    var archived = core.bookings().archive().find(BookingTable.keyOf(booking));
    core.bookings().restore(state, archived.isPresent());
    if (booking.hasOrder()) {
      return;
    }
    if (archived.isEmpty()) {
      restoreSeats(booking);
    } else if (isOldSnapshot
        && BookingStatus.hasSeats(archived.get().booking())
        && !BookingStatus.hasSeats(booking)) {
      core.events().get(booking.getEventId()).seats().restoreFree(booking.getSeatIdsList());
    }
  }

  private void restoreSeats(BookingRecord booking) {
    switch (booking.getState()) {
      case STATE_COMMITTED, STATE_CONFIRMED, STATE_RESERVED ->
          core.events()
              .get(booking.getEventId())
              .seats()
              .restoreHolder(
                  booking.getSeatIdsList(), SeatGroupView.SeatState.BOOKED, booking.getBookingId());
      case STATE_CANCELLED, STATE_FENCED, STATE_REJECTED, STATE_RELEASED -> {}
      case STATE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("a booking without a state");
    }
  }

  private static SeatSnapshotPiece parse(Bytes piece) {
    try {
      return UnknownFieldCheck.parse("a snapshot of seats", SeatSnapshotPiece.parser(), piece);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not a piece of a seat snapshot", e);
    }
  }

  @Override
  public Bytes digest() {
    var digest = new StateDigest().add(revision).add(timeMs);
    var old = inOldFormat();
    old.ifPresent(format -> format.digestVenues(digest));
    var archive = core.bookings().archive();
    if (core.version().has(ClusterFeature.EARLY_ARCHIVE)) {
      core.events().digest(digest, (event, seatId) -> "");
      old.ifPresent(format -> format.digestHolds(digest));
      digest.add(archive.digest());
    } else {
      // As older nodes compute it, which requires reading the whole archive.
      core.events()
          .digest(
              digest, (event, seatId) -> archive.holderOf(event, seatId).orElseThrow().key().id());
      old.ifPresent(format -> format.digestHolds(digest));
      archive.snapshot().forEachOrdered(digest::add);
    }
    core.bookings().digest(digest, core.version().number());
    core.tables().digest(digest, tablesInOldFormat());
    core.ledger().digest(digest);
    return digest.finish();
  }
}
