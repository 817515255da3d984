package dev.usher.seats.state;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.replica.statemachine.UnknownFieldCheck;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOutcome;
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
 * The state of one seat group. Passes each command to the class that implements it. An entry of the
 * log is applied in three steps:
 *
 * <ol>
 *   <li>{@link #advance} advances log time, expires attempts and holds, releases blocks, credits
 *       bookings of cancelled events, and archives bookings;
 *   <li>{@link #apply} executes the command, if the entry has one;
 *   <li>{@link #publishChanges} notifies watches of all changes together.
 * </ol>
 */
public final class SeatGroupState implements StateMachine<SeatGroupView> {
  private final SeatGroupParts parts;
  private final int maxSettledBookings;
  private final SeatGroupView view;

  private int clusterVersion = ClusterVersion.V1;
  private long revision;
  private long timeMs;

  /** While a snapshot is restored: whether it is from before {@link ClusterVersion#V4}. */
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
   * @param files for the {@link BookingArchive} and the {@link Ledger}
   */
  public SeatGroupState(int group, ScratchFile.Factory files) {
    this(group, files, SeatLimits.MAX_SETTLED_BOOKINGS);
  }

  SeatGroupState(ScratchFile.Factory files, int maxSettledBookings) {
    this(0, files, maxSettledBookings);
  }

  private SeatGroupState(int group, ScratchFile.Factory files, int maxSettledBookings) {
    this.parts = new SeatGroupParts(group, files);
    this.view = new SeatGroupReader(parts, () -> revision, () -> timeMs);
    this.maxSettledBookings = maxSettledBookings;
  }

  @Override
  public void clusterVersion(int version) {
    clusterVersion = version;
    if (version > ClusterVersion.V1) {
      parts.events.followFirstRelease(false);
    }
    if (version >= ClusterVersion.V2) {
      parts.holds.limitUsers();
    }
    if (version >= ClusterVersion.V3) {
      parts.holds.giveRaceReports();
      parts.holds.limitAllSeats();
    }
    if (version >= ClusterVersion.V5) {
      parts.holds.endForGood();
      parts.holds.companions().enable();
      parts.ledger.enable();
      parts.events.allowChanges();
    }
    if (version >= ClusterVersion.V6) {
      parts.transfers.endLinks();
      parts.transitions.reversals().correctLosses();
      parts.mail.enableVersion6();
      parts.commit.honourHolds();
    }
  }

  @Override
  public void advance(long index, long timeMs) {
    if (index < revision || timeMs < this.timeMs) {
      throw new IllegalStateException(
          "entry " + index + " at " + timeMs + " after " + revision + " at " + this.timeMs);
    }
    parts.bookings.archive().requireIntact();
    parts.ledger.requireIntact();
    this.revision = index;
    this.timeMs = timeMs;
    parts.unfinished.expire(index, timeMs);
    parts.holds.expire(index, timeMs, hold -> parts.offers.renew(index, timeMs, hold));
    parts.counter.lapse(index, timeMs);
    parts.blocks.release(index, timeMs, event -> parts.offers.serve(index, timeMs, event));
    parts.cancellations.advance(index, timeMs);
    parts.bookings.purgeDue(timeMs);
    parts.scans.table().expire(timeMs);
    if (clusterVersion >= ClusterVersion.V5) {
      parts.bookings.purgeAbove(SeatLimits.MAX_REFUSED_BOOKINGS);
    }
    if (clusterVersion >= ClusterVersion.V2) {
      parts
          .events
          .findArchivable(timeMs)
          .filter(event -> !parts.cancellations.isCrediting(event.id()))
          .ifPresent(
              event -> {
                parts.blocks.removeAll(index, event);
                parts.offers.removeAll(event.id());
                parts.holds.codes().removeAll(event.id());
                parts.bookings.archivePast(event, timeMs);
                parts.pictures.removeIfArchived(index, event);
              });
    }
    if (clusterVersion >= ClusterVersion.V4) {
      parts.bookings.archiveAbove(maxSettledBookings);
    }
    parts.offers.advance(index, timeMs);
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
    return parts.events.followsFirstRelease();
  }

  private SeatResult execute(long index, long timeMs, Bytes bytes) {
    SeatCommand command;
    try {
      command =
          UnknownFieldCheck.requireKnown(
              "a seat command", SeatCommand.parseFrom(bytes.unsafeArray()));
    } catch (InvalidProtocolBufferException e) {
      return SeatResults.refused(SeatResults.malformed("command", "not a seat command"));
    }
    if (clusterVersion == ClusterVersion.V1 && FirstReleaseLog.wrote(command)) {
      parts.events.followFirstRelease(true);
    }
    var result = execute(index, timeMs, command);
    parts.offers.follow(index, timeMs, command);
    return result;
  }

  private SeatResult execute(long index, long timeMs, SeatCommand command) {
    return switch (command.getCommandCase()) {
      case CREATE_VENUE -> parts.venues.create(index, command.getCreateVenue());
      case CREATE_EVENT -> parts.events.create(index, command.getCreateEvent());
      case PUBLISH_EVENT -> parts.events.publish(index, command.getPublishEvent());
      case UPDATE_EVENT -> parts.updates.update(index, timeMs, command.getUpdateEvent());
      case HOLD_AT_COUNTER, SELL_TICKETS, PAY_BOOKING, RECORD_PAYOUT, FENCE_SHIFT ->
          parts.counter.apply(index, timeMs, command);
      case SET_EVENT_PICTURE -> parts.pictures.set(index, timeMs, command.getSetEventPicture());
      case SET_EVENT_ROOM -> parts.updates.setRoom(index, command.getSetEventRoom());
      case DELETE_EVENT -> parts.deletions.deleteEvent(index, command.getDeleteEvent());
      case UPDATE_VENUE -> parts.venues.update(index, command.getUpdateVenue());
      case COPY_VENUE_DETAILS ->
          parts.updates.copyVenue(index, timeMs, command.getCopyVenueDetails());
      case USE_VENUE -> parts.venues.use(index, command.getUseVenue());
      case DELETE_VENUE -> parts.deletions.deleteVenue(command.getDeleteVenue());
      case CANCEL_EVENT -> parts.cancellations.cancel(index, timeMs, command.getCancelEvent());
      case BLOCK_SEATS -> parts.blocks.block(index, timeMs, command.getBlockSeats());
      case UNBLOCK_SEATS -> parts.blocks.unblock(index, command.getUnblockSeats());
      case JOIN_WAITLIST -> parts.waitlist.join(index, timeMs, command.getJoinWaitlist());
      case LEAVE_WAITLIST -> parts.waitlist.leave(index, timeMs, command.getLeaveWaitlist());
      case SET_PROMO_CODE -> parts.promos.set(index, timeMs, command.getSetPromoCode());
      case DELETE_PROMO_CODE ->
          parts
              .holds
              .codes()
              .delete(
                  command.getDeletePromoCode().getEventId(), command.getDeletePromoCode().getKey());
      case CREATE_HOLD ->
          parts
              .guests
              .check(timeMs, command.getCreateHold())
              .map(SeatResults::refused)
              .orElseGet(() -> parts.holds.create(index, timeMs, command.getCreateHold()));
      case ADOPT_HOLDS -> parts.guests.adopt(index, timeMs, command.getAdoptHolds());
      case DELETE_HOLD -> parts.unfinished.deleteHold(index, timeMs, command.getDeleteHold());
      case UPDATE_HOLD -> parts.unfinished.updateHold(index, timeMs, command.getUpdateHold());
      case EXTEND_HOLD -> parts.holds.extend(index, timeMs, command.getExtendHold());
      case SHORTEN_HOLD -> parts.unfinished.shortenHold(index, timeMs, command.getShortenHold());
      case COMMIT_BOOKING -> parts.commit.commit(index, timeMs, command.getCommitBooking());
      case RECORD_ATTEMPT -> parts.unfinished.record(index, timeMs, command.getRecordAttempt());
      case REFUSE_BOOKING -> parts.unfinished.refuse(index, timeMs, command.getRefuseBooking());
      case RECORD_CAPTURE ->
          parts.transitions.recordCapture(index, timeMs, command.getRecordCapture());
      case RECORD_CAPTURES ->
          parts.transitions.recordCaptures(index, timeMs, command.getRecordCaptures());
      case RECORD_VOID -> parts.transitions.recordVoid(index, timeMs, command.getRecordVoid());
      case RECORD_REFUND ->
          parts.transitions.recordRefund(index, timeMs, command.getRecordRefund());
      case RECORD_FAILED_REFUND ->
          parts.transitions.recordFailedRefund(index, timeMs, command.getRecordFailedRefund());
      case RECORD_REVERSALS ->
          parts.transitions.reversals().record(index, timeMs, command.getRecordReversals());
      case WRITE_OFF_SETTLEMENT ->
          parts.transitions.writeOff(index, timeMs, command.getWriteOffSettlement());
      case CANCEL_BOOKING ->
          parts
              .unfinished
              .cancel(index, timeMs, command.getCancelBooking())
              .orElseGet(() -> parts.credits.cancel(index, timeMs, command.getCancelBooking()));
      case MAIL -> parts.books.ifLedger(() -> parts.mail.apply(index, timeMs, command.getMail()));
      case WEBHOOK_CURSOR ->
          parts.books.ifLedger(() -> parts.webhooks.apply(command.getWebhookCursor()));
      case RETURN_TICKETS, CREDIT_TICKETS -> parts.credits.apply(index, timeMs, command);
      case FENCE ->
          parts
              .unfinished
              .fence(index, timeMs, command.getFence())
              .orElseGet(() -> parts.transitions.fence(index, timeMs, command.getFence()));
      case RELEASE_UNPAID -> parts.transitions.release(index, timeMs, command.getReleaseUnpaid());
      case EXCHANGE -> parts.exchanges.apply(index, timeMs, command.getExchange());
      case MOVE_TICKETS -> parts.transfers.move(index, timeMs, command.getMoveTickets());
      case TRANSFER_TICKETS ->
          parts.transfers.transfer(index, timeMs, command.getTransferTickets());
      case REISSUE_TICKETS -> parts.transfers.reissue(index, timeMs, command.getReissueTickets());
      case REDIRECT_TICKETS ->
          parts.transfers.redirect(index, timeMs, command.getRedirectTickets());
      case APPLY_SCANS, UNDO_REDEMPTION -> parts.scans.apply(index, timeMs, command);
      case REDEEM_TICKET -> parts.transitions.redeem(index, timeMs, command.getRedeemTicket());
      case COMMAND_NOT_SET -> SeatResults.refused(SeatResults.malformed("command", "missing"));
    };
  }

  /** Notifies this node's watches of the changes since the last call. Not part of the state. */
  public void publishChanges() {
    parts.watches.publish(revision, eventId -> parts.events.get(eventId).seats());
  }

  @Override
  public OptionalLong nextDeadlineMs() {
    if (parts.cancellations.hasWalks()) {
      return OptionalLong.of(timeMs);
    }
    return Stream.of(
            parts.holds.table().nextExpiryMs(),
            parts.attempts.nextDeadlineMs(),
            parts.counter.nextDeadlineMs(),
            parts.blocks.nextReleaseMs(),
            parts.offers.nextOpeningMs())
        .flatMapToLong(OptionalLong::stream)
        .min();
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
            .setFirstReleaseRules(parts.events.followsFirstRelease());
    return Stream.of(
            encoded(Stream.of(SeatSnapshotPiece.newBuilder().setClock(clock).build())),
            encoded(old.map(Version4Tables::venuePieces).orElseGet(Stream::empty)),
            encoded(parts.events.snapshot(clusterVersion)),
            parts.bookings.archive().snapshot(),
            encoded(old.map(Version4Tables::holdPieces).orElseGet(Stream::empty)),
            encoded(parts.tables.snapshot(tablesInOldFormat())),
            encoded(parts.bookings.snapshot()),
            parts.ledger.snapshot())
        .reduce(Stream.empty(), Stream::concat)
        .iterator();
  }

  /** Empty from cluster version 5 on. */
  private Optional<Version4Tables> inOldFormat() {
    return clusterVersion >= ClusterVersion.V5
        ? Optional.empty()
        : Optional.of(
            new Version4Tables(
                parts.venues.rows(),
                parts.holds.table().liveByDeadline(),
                parts.holds.table().endedByDeadline(),
                parts.holds.quota().byDeadline()));
  }

  private Set<String> tablesInOldFormat() {
    return clusterVersion >= ClusterVersion.V5 ? Set.of() : Version4Tables.TABLES;
  }

  private static Stream<Bytes> encoded(Stream<SeatSnapshotPiece> pieces) {
    return pieces.map(piece -> Bytes.wrap(piece.toByteArray()));
  }

  @Override
  public void restore(Iterator<Bytes> pieces) {
    long before = revision;
    parts.plans.clear();
    parts.events.clear();
    parts.tables.clear();
    parts.bookings.clear();
    parts.ledger.clear();
    revision = 0;
    timeMs = 0;
    FirstReleaseSnapshots.seats(pieces).forEachRemaining(piece -> restore(piece, parse(piece)));
    parts.bookings.rebuildIndexes();
    parts.events.endWatchesOfDeleted(before, revision);
    parts.events.markChangedAfter(before);
  }

  private void restore(Bytes encoded, SeatSnapshotPiece piece) {
    switch (piece.getPieceCase()) {
      case CLOCK -> {
        revision = piece.getClock().getRevision();
        timeMs = piece.getClock().getTimeMillis();
        parts.events.followFirstRelease(piece.getClock().getFirstReleaseRules());
      }
      case PLAN -> parts.events.restore(piece.getPlan());
      case EVENT -> {
        isOldSnapshot = !piece.getEvent().hasSeatsOfArchivedBookings();
        parts.events.restore(piece.getEvent());
      }
      case SEATS -> parts.events.restore(piece.getSeats());
      case VENUE, HOLD, UNUSED_HOLDS -> parts.tables.restore(Version4Tables.upgrade(piece));
      case TABLE_ROWS -> parts.tables.restore(piece.getTableRows());
      case ARCHIVED_BOOKINGS -> restoreBlock(encoded, piece.getArchivedBookings());
      case BOOKING -> restoreBooking(piece.getBooking());
      case LEDGER_BLOCK -> parts.ledger.restore(encoded, piece.getLedgerBlock());
      case LEDGER_END -> parts.ledger.restore(piece.getLedgerEnd());
      case PIECE_NOT_SET -> throw new IllegalArgumentException("an empty piece of a seat snapshot");
    }
  }

  private void restoreBlock(Bytes piece, ArchivedBookings block) {
    parts.bookings.archive().addPiece(piece, block);
    parts
        .bookings
        .archive()
        .withReversals(block)
        .forEach(parts.bookings.settlements()::indexReversals);
    if (isOldSnapshot) {
      block.getBookingsList().stream()
          .filter(booking -> !booking.getCancelled() && !booking.getReleased())
          .flatMap(booking -> booking.getSeatsList().stream())
          .forEach(parts.events.get(block.getEventId()).seats()::restoreArchived);
    }
  }

  private void restoreBooking(BookingState state) {
    var booking = state.getBooking();
    var archived = parts.bookings.archive().find(BookingTable.keyOf(booking));
    parts.bookings.restore(state, archived.isPresent());
    if (archived.isEmpty()) {
      restoreSeats(booking);
    } else if (isOldSnapshot
        && BookingTable.hasSeats(archived.get().booking())
        && !BookingTable.hasSeats(booking)) {
      parts.events.get(booking.getEventId()).seats().restoreFree(booking.getSeatIdsList());
    }
  }

  private void restoreSeats(BookingRecord booking) {
    switch (booking.getState()) {
      case STATE_COMMITTED, STATE_CONFIRMED, STATE_RESERVED ->
          parts
              .events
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
      return UnknownFieldCheck.requireKnown(
          "a snapshot of seats", SeatSnapshotPiece.parseFrom(piece.unsafeArray()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not a piece of a seat snapshot", e);
    }
  }

  @Override
  public Bytes digest() {
    var digest = new StateDigest().add(revision).add(timeMs);
    var old = inOldFormat();
    old.ifPresent(format -> format.digestVenues(digest));
    var archive = parts.bookings.archive();
    if (clusterVersion >= ClusterVersion.V4) {
      parts.events.digest(digest, (event, seatId) -> "");
      old.ifPresent(format -> format.digestHolds(digest));
      digest.add(archive.digest());
    } else {
      // As older nodes compute it, which requires reading the whole archive.
      parts.events.digest(
          digest, (event, seatId) -> archive.holderOf(event, seatId).orElseThrow().key().id());
      old.ifPresent(format -> format.digestHolds(digest));
      archive.snapshot().forEachOrdered(digest::add);
    }
    parts.bookings.digest(digest, clusterVersion);
    parts.tables.digest(digest, tablesInOldFormat());
    parts.ledger.digest(digest);
    return digest.finish();
  }
}
