package dev.usher.seats.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.replica.statemachine.UnknownFieldCheck;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.counter.CounterView;
import dev.usher.seats.exchange.ExchangeView;
import dev.usher.seats.gate.ScanTable;
import dev.usher.seats.gate.ScanView;
import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.ledger.LedgerView;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.mail.MailTables;
import dev.usher.seats.mail.MailView;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.ArchivedBookings;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingState;
import dev.usher.seats.proto.CancelEvent;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PromoCodeStatus;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatClock;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.TransferTickets;
import dev.usher.seats.proto.UpdateEvent;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.state.SeatResourceName.ResourceKey;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.seats.table.Tables;
import dev.usher.seats.waitlist.WaitlistView;
import dev.usher.seats.webhook.WebhookCursors;
import dev.usher.upgrade.FirstReleaseLog;
import dev.usher.upgrade.FirstReleaseSnapshots;
import dev.usher.upgrade.Version4Tables;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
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
  private final SeatStateMachine.SeatWatches watches = new SeatStateMachine.SeatWatches();
  private final Tables tables = new Tables();
  private final SeatPlan.Plans plans = new SeatPlan.Plans();
  private final VenueTable venues = new VenueTable(plans, tables);
  private final EventTable events = new EventTable(plans, watches, tables);
  private final Ledger ledger;
  private final EventUpdateHandler updates;
  private final PictureTable pictures;
  private final CatalogDeleteHandler deletions;
  private final BookingTable bookings;
  private final BlockHandler blocks;
  private final HoldHandler holds;
  private final AttemptTable attempts = new AttemptTable(tables);
  private final BookingRejections rejections;
  private final CommitBookingHandler commit;
  private final AttemptHandler unfinished;
  private final GuestHolds guests;
  private final PromoCodeHandler promos;
  private final BookingTransitions transitions;
  private final ScanHandler scans;
  private final Bookkeeper books;
  private final CreditHandler credits;
  private final TransferHandler transfers;
  private final MailTables mail;
  private final WebhookCursors webhooks;
  private final CounterHandler counter;
  private final EventCancellationHandler cancellations;
  private final WaitlistOffers offers;
  private final WaitlistHandler waitlist;
  private final ExchangeHandler exchanges;
  private final int maxSettledBookings;
  private final SeatGroupView view = new View();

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
    this.ledger = new Ledger(files, ReceiptNumbers.firstSeries(group));
    this.updates = new EventUpdateHandler(events, ledger);
    this.bookings = new BookingTable(events, files);
    this.books = new Bookkeeper(events, bookings, ledger);
    this.blocks = new BlockHandler(events, tables);
    this.holds = new HoldHandler(events, bookings, blocks, tables);
    this.credits = new CreditHandler(events, books, holds.companions());
    this.transfers = new TransferHandler(events, books, holds.companions());
    this.pictures = new PictureTable(tables, events, updates);
    this.deletions =
        new CatalogDeleteHandler(
            venues, events, plans, pictures, bookings, attempts, holds.codes());
    this.rejections = new BookingRejections(holds, bookings, attempts);
    this.commit = new CommitBookingHandler(events, holds, bookings, attempts, rejections, books);
    this.unfinished = new AttemptHandler(holds, bookings, attempts, commit, rejections);
    this.guests = new GuestHolds(events, holds, attempts);
    this.promos = new PromoCodeHandler(events, holds.codes());
    this.transitions = new BookingTransitions(events, bookings, books);
    this.scans =
        new ScanHandler(new ScanTable(tables), events, bookings, books, transitions, ledger);
    this.cancellations =
        new EventCancellationHandler(tables, events, updates, unfinished, bookings, books, credits);
    this.offers = new WaitlistOffers(tables, events, holds, blocks, books);
    this.waitlist = new WaitlistHandler(events, holds.table(), unfinished, books, offers);
    this.exchanges =
        new ExchangeHandler(cancellations.locks(), books, credits, transfers, cancellations);
    this.mail = new MailTables(tables, ledger);
    this.webhooks = new WebhookCursors(tables, ledger);
    this.counter = new CounterHandler(tables, events, holds, bookings, rejections, books);
    updates.afterMove(counter::followStart);
    this.maxSettledBookings = maxSettledBookings;
  }

  @Override
  public void clusterVersion(int version) {
    clusterVersion = version;
    if (version > ClusterVersion.V1) {
      events.followFirstRelease(false);
    }
    if (version >= ClusterVersion.V2) {
      holds.limitUsers();
    }
    if (version >= ClusterVersion.V3) {
      holds.giveRaceReports();
      holds.limitAllSeats();
    }
    if (version >= ClusterVersion.V5) {
      holds.endForGood();
      holds.companions().enable();
      ledger.enable();
      events.allowChanges();
    }
  }

  @Override
  public void advance(long index, long timeMs) {
    if (index < revision || timeMs < this.timeMs) {
      throw new IllegalStateException(
          "entry " + index + " at " + timeMs + " after " + revision + " at " + this.timeMs);
    }
    bookings.archive().requireIntact();
    ledger.requireIntact();
    this.revision = index;
    this.timeMs = timeMs;
    unfinished.expire(index, timeMs);
    holds.expire(index, timeMs);
    counter.lapse(index, timeMs);
    blocks.release(index, timeMs, event -> offers.serve(index, timeMs, event));
    cancellations.advance(index, timeMs);
    bookings.purgeDue(timeMs);
    scans.table().expire(timeMs);
    if (clusterVersion >= ClusterVersion.V5) {
      bookings.purgeAbove(SeatLimits.MAX_REFUSED_BOOKINGS);
    }
    if (clusterVersion >= ClusterVersion.V2) {
      events
          .findArchivable(timeMs)
          .filter(event -> !cancellations.isCrediting(event.id()))
          .ifPresent(
              event -> {
                blocks.removeAll(index, event);
                offers.removeAll(event.id());
                holds.codes().removeAll(event.id());
                bookings.archivePast(event, timeMs);
                pictures.removeIfArchived(index, event);
              });
    }
    if (clusterVersion >= ClusterVersion.V4) {
      bookings.archiveAbove(maxSettledBookings);
    }
    offers.advance(index, timeMs);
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
    return events.followsFirstRelease();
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
      events.followFirstRelease(true);
    }
    var result = execute(index, timeMs, command);
    offers.follow(index, timeMs, command);
    return result;
  }

  private SeatResult execute(long index, long timeMs, SeatCommand command) {
    return switch (command.getCommandCase()) {
      case CREATE_VENUE -> venues.create(index, command.getCreateVenue());
      case CREATE_EVENT -> events.create(index, command.getCreateEvent());
      case PUBLISH_EVENT -> events.publish(index, command.getPublishEvent());
      case UPDATE_EVENT -> updates.update(index, timeMs, command.getUpdateEvent());
      case HOLD_AT_COUNTER, SELL_TICKETS, PAY_BOOKING, RECORD_PAYOUT, FENCE_SHIFT ->
          counter.apply(index, timeMs, command);
      case SET_EVENT_PICTURE -> pictures.set(index, timeMs, command.getSetEventPicture());
      case SET_EVENT_ROOM -> updates.setRoom(index, command.getSetEventRoom());
      case DELETE_EVENT -> deletions.deleteEvent(index, command.getDeleteEvent());
      case UPDATE_VENUE -> venues.update(index, command.getUpdateVenue());
      case COPY_VENUE_DETAILS -> updates.copyVenue(index, timeMs, command.getCopyVenueDetails());
      case USE_VENUE -> venues.use(index, command.getUseVenue());
      case DELETE_VENUE -> deletions.deleteVenue(command.getDeleteVenue());
      case CANCEL_EVENT -> cancellations.cancel(index, timeMs, command.getCancelEvent());
      case BLOCK_SEATS -> blocks.block(index, timeMs, command.getBlockSeats());
      case UNBLOCK_SEATS -> blocks.unblock(index, command.getUnblockSeats());
      case JOIN_WAITLIST -> waitlist.join(index, timeMs, command.getJoinWaitlist());
      case LEAVE_WAITLIST -> waitlist.leave(index, timeMs, command.getLeaveWaitlist());
      case SET_PROMO_CODE -> promos.set(index, timeMs, command.getSetPromoCode());
      case DELETE_PROMO_CODE ->
          holds
              .codes()
              .delete(
                  command.getDeletePromoCode().getEventId(), command.getDeletePromoCode().getKey());
      case CREATE_HOLD ->
          guests
              .check(timeMs, command.getCreateHold())
              .map(SeatResults::refused)
              .orElseGet(() -> holds.create(index, timeMs, command.getCreateHold()));
      case ADOPT_HOLDS -> guests.adopt(index, timeMs, command.getAdoptHolds());
      case DELETE_HOLD -> unfinished.deleteHold(index, timeMs, command.getDeleteHold());
      case UPDATE_HOLD -> unfinished.updateHold(index, timeMs, command.getUpdateHold());
      case EXTEND_HOLD -> holds.extend(index, timeMs, command.getExtendHold());
      case SHORTEN_HOLD -> unfinished.shortenHold(index, timeMs, command.getShortenHold());
      case COMMIT_BOOKING -> commit.commit(index, timeMs, command.getCommitBooking());
      case RECORD_ATTEMPT -> unfinished.record(index, timeMs, command.getRecordAttempt());
      case REFUSE_BOOKING -> unfinished.refuse(index, timeMs, command.getRefuseBooking());
      case RECORD_CAPTURE -> transitions.recordCapture(index, timeMs, command.getRecordCapture());
      case RECORD_CAPTURES ->
          transitions.recordCaptures(index, timeMs, command.getRecordCaptures());
      case RECORD_VOID -> transitions.recordVoid(index, timeMs, command.getRecordVoid());
      case RECORD_REFUND -> transitions.recordRefund(index, timeMs, command.getRecordRefund());
      case RECORD_FAILED_REFUND ->
          transitions.recordFailedRefund(index, timeMs, command.getRecordFailedRefund());
      case RECORD_REVERSALS ->
          transitions.reversals().record(index, timeMs, command.getRecordReversals());
      case WRITE_OFF_SETTLEMENT ->
          transitions.writeOff(index, timeMs, command.getWriteOffSettlement());
      case CANCEL_BOOKING ->
          unfinished
              .cancel(index, timeMs, command.getCancelBooking())
              .orElseGet(() -> credits.cancel(index, timeMs, command.getCancelBooking()));
      case MAIL -> books.ifLedger(() -> mail.apply(index, timeMs, command.getMail()));
      case WEBHOOK_CURSOR -> books.ifLedger(() -> webhooks.apply(command.getWebhookCursor()));
      case RETURN_TICKETS, CREDIT_TICKETS -> credits.apply(index, timeMs, command);
      case FENCE ->
          unfinished
              .fence(index, timeMs, command.getFence())
              .orElseGet(() -> transitions.fence(index, timeMs, command.getFence()));
      case RELEASE_UNPAID -> transitions.release(index, timeMs, command.getReleaseUnpaid());
      case EXCHANGE -> exchanges.apply(index, timeMs, command.getExchange());
      case MOVE_TICKETS -> transfers.move(index, timeMs, command.getMoveTickets());
      case TRANSFER_TICKETS -> transfers.transfer(index, timeMs, command.getTransferTickets());
      case REISSUE_TICKETS -> transfers.reissue(index, timeMs, command.getReissueTickets());
      case APPLY_SCANS, UNDO_REDEMPTION -> scans.apply(index, timeMs, command);
      case REDEEM_TICKET -> transitions.redeem(index, timeMs, command.getRedeemTicket());
      case COMMAND_NOT_SET -> SeatResults.refused(SeatResults.malformed("command", "missing"));
    };
  }

  /** Notifies this node's watches of the changes since the last call. Not part of the state. */
  public void publishChanges() {
    watches.publish(revision, eventId -> events.get(eventId).seats());
  }

  @Override
  public OptionalLong nextDeadlineMs() {
    if (cancellations.hasWalks()) {
      return OptionalLong.of(timeMs);
    }
    return Stream.of(
            holds.table().nextExpiryMs(),
            attempts.nextDeadlineMs(),
            counter.nextDeadlineMs(),
            blocks.nextReleaseMs(),
            offers.nextOpeningMs())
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
            .setFirstReleaseRules(events.followsFirstRelease());
    return Stream.of(
            encoded(Stream.of(SeatSnapshotPiece.newBuilder().setClock(clock).build())),
            encoded(old.map(Version4Tables::venuePieces).orElseGet(Stream::empty)),
            encoded(events.snapshot(clusterVersion)),
            bookings.archive().snapshot(),
            encoded(old.map(Version4Tables::holdPieces).orElseGet(Stream::empty)),
            encoded(tables.snapshot(tablesInOldFormat())),
            encoded(bookings.snapshot()),
            ledger.snapshot())
        .reduce(Stream.empty(), Stream::concat)
        .iterator();
  }

  /** Empty from cluster version 5 on. */
  private Optional<Version4Tables> inOldFormat() {
    return clusterVersion >= ClusterVersion.V5
        ? Optional.empty()
        : Optional.of(
            new Version4Tables(
                venues.rows(),
                holds.table().liveByDeadline(),
                holds.table().endedByDeadline(),
                holds.quota().byDeadline()));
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
    plans.clear();
    events.clear();
    tables.clear();
    bookings.clear();
    ledger.clear();
    revision = 0;
    timeMs = 0;
    FirstReleaseSnapshots.seats(pieces).forEachRemaining(piece -> restore(piece, parse(piece)));
    bookings.rebuildIndexes();
    events.endWatchesOfDeleted(before, revision);
    events.markChangedAfter(before);
  }

  private void restore(Bytes encoded, SeatSnapshotPiece piece) {
    switch (piece.getPieceCase()) {
      case CLOCK -> {
        revision = piece.getClock().getRevision();
        timeMs = piece.getClock().getTimeMillis();
        events.followFirstRelease(piece.getClock().getFirstReleaseRules());
      }
      case PLAN -> events.restore(piece.getPlan());
      case EVENT -> {
        isOldSnapshot = !piece.getEvent().hasSeatsOfArchivedBookings();
        events.restore(piece.getEvent());
      }
      case SEATS -> events.restore(piece.getSeats());
      case VENUE, HOLD, UNUSED_HOLDS -> tables.restore(Version4Tables.upgrade(piece));
      case TABLE_ROWS -> tables.restore(piece.getTableRows());
      case ARCHIVED_BOOKINGS -> restoreBlock(encoded, piece.getArchivedBookings());
      case BOOKING -> restoreBooking(piece.getBooking());
      case LEDGER_BLOCK -> ledger.restore(encoded, piece.getLedgerBlock());
      case LEDGER_END -> ledger.restore(piece.getLedgerEnd());
      case PIECE_NOT_SET -> throw new IllegalArgumentException("an empty piece of a seat snapshot");
    }
  }

  private void restoreBlock(Bytes piece, ArchivedBookings block) {
    bookings.archive().addPiece(piece, block);
    bookings.archive().withReversals(block).forEach(bookings::indexReversals);
    if (isOldSnapshot) {
      block.getBookingsList().stream()
          .filter(booking -> !booking.getCancelled() && !booking.getReleased())
          .flatMap(booking -> booking.getSeatsList().stream())
          .forEach(events.get(block.getEventId()).seats()::restoreArchived);
    }
  }

  private void restoreBooking(BookingState state) {
    var booking = state.getBooking();
    var archived = bookings.archive().find(BookingTable.keyOf(booking));
    bookings.restore(state, archived.isPresent());
    if (archived.isEmpty()) {
      restoreSeats(booking);
    } else if (isOldSnapshot
        && BookingTable.hasSeats(archived.get().booking())
        && !BookingTable.hasSeats(booking)) {
      events.get(booking.getEventId()).seats().restoreFree(booking.getSeatIdsList());
    }
  }

  private void restoreSeats(BookingRecord booking) {
    switch (booking.getState()) {
      case STATE_COMMITTED, STATE_CONFIRMED, STATE_RESERVED ->
          events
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
    var archive = bookings.archive();
    if (clusterVersion >= ClusterVersion.V4) {
      events.digest(digest, (event, seatId) -> "");
      old.ifPresent(format -> format.digestHolds(digest));
      digest.add(archive.digest());
    } else {
      // As older nodes compute it, which requires reading the whole archive.
      events.digest(
          digest, (event, seatId) -> archive.holderOf(event, seatId).orElseThrow().key().id());
      old.ifPresent(format -> format.digestHolds(digest));
      archive.snapshot().forEachOrdered(digest::add);
    }
    bookings.digest(digest, clusterVersion);
    tables.digest(digest, tablesInOldFormat());
    ledger.digest(digest);
    return digest.finish();
  }

  private final class View implements SeatGroupView {
    @Override
    public long revision() {
      return revision;
    }

    @Override
    public long timeMs() {
      return timeMs;
    }

    @Override
    public Optional<Venue> venue(String venueId) {
      return venues.find(venueId);
    }

    @Override
    public List<Venue> venues() {
      return venues.all();
    }

    @Override
    public Optional<Plan> plan(String venueId) {
      return venues.plan(venueId);
    }

    @Override
    public Optional<Event> event(String eventId) {
      return events.find(eventId).map(EventTable.LiveEvent::view);
    }

    @Override
    public List<Event> events() {
      return events.all().stream().map(EventTable.LiveEvent::view).toList();
    }

    @Override
    public Optional<ByteString> picture(String pictureId) {
      return pictures.find(pictureId);
    }

    @Override
    public EventPreview preview(UpdateEvent command, long nowMs) {
      return updates.preview(Math.max(timeMs, nowMs), command);
    }

    @Override
    public EventSeatList seats(String eventId) {
      return events.find(eventId).map(event -> event.seats().all()).orElse(EventSeatList.NONE);
    }

    @Override
    public Optional<Seat> seat(String eventId, String seatId) {
      return events.find(eventId).flatMap(event -> event.seats().find(seatId));
    }

    @Override
    public Optional<String> wheelchairSpace(String eventId, int position) {
      return planOfEvent(eventId).flatMap(plan -> plan.wheelchairSpace(position));
    }

    @Override
    public Optional<SeatMap> seatMap(String eventId) {
      return events.find(eventId).map(event -> event.seats().map());
    }

    @Override
    public int heldSeatCount(String eventId) {
      return holds.table().ofEvent(eventId).stream().mapToInt(HoldRecord::getSeatIdsCount).sum();
    }

    @Override
    public List<SeatBlock> blocks(String eventId) {
      return events.find(eventId).map(blocks::views).orElse(List.of());
    }

    @Override
    public List<PromoCodeStatus> promoCodes(String eventId) {
      return holds.codes().ofEvent(eventId);
    }

    @Override
    public Optional<PromoCodeStatus> promoCode(String eventId, String key) {
      return holds.codes().find(eventId, key);
    }

    @Override
    public Optional<Plan> seatingPlan(String planId) {
      return plans.find(planId);
    }

    @Override
    public Optional<SeatPlan> planOfEvent(String eventId) {
      return events.find(eventId).map(event -> event.plan());
    }

    @Override
    public Optional<HoldRecord> hold(String eventId, String holdId) {
      return holds.table().find(new ResourceKey(eventId, holdId));
    }

    @Override
    public Optional<HoldStatus> holdStatus(String eventId, String holdId, String userId) {
      return unfinished.status(new ResourceKey(eventId, holdId), userId);
    }

    @Override
    public List<HoldStatus.Live> holdsOf(String userId) {
      return holds.table().ofUser(userId).stream()
          .filter(hold -> !hold.getAtCounter())
          .map(unfinished::status)
          .toList();
    }

    @Override
    public Optional<PaymentAttempt> attempt(String eventId, String bookingId) {
      return attempts.find(new ResourceKey(eventId, bookingId));
    }

    @Override
    public List<PaymentAttempt> attemptsOf(String userId) {
      return attempts.ofUser(userId);
    }

    @Override
    public Optional<Refusal> refusal(String eventId, String bookingId) {
      return booking(eventId, bookingId).flatMap(rejections::refusalOf);
    }

    @Override
    public Optional<BookingRecord> booking(String eventId, String bookingId) {
      return bookings.find(new ResourceKey(eventId, bookingId)).map(books::upgraded);
    }

    @Override
    public Optional<BookingRecord> findSoldBooking(String bookingId) {
      return bookings.findSold(bookingId).map(books::upgraded);
    }

    @Override
    public Quote quote(CommitBooking order, long nowMs) {
      return commit.quote(revision, Math.max(timeMs, nowMs), order);
    }

    @Override
    public Stream<SoldBooking> soldBookings(String eventId) {
      return bookings.soldBookings(eventId);
    }

    @Override
    public List<BookingRecord> bookingsOf(UserBookingsQuery query) {
      return upgraded(bookings.bookingsOf(query));
    }

    @Override
    public List<BookingRecord> bookingsSentTo(String userId) {
      return bookings.sentTo(userId);
    }

    @Override
    public SeatResult previewTransfer(TransferTickets command) {
      return transfers.preview(command);
    }

    private List<BookingRecord> upgraded(List<BookingRecord> stored) {
      return stored.stream().map(books::upgraded).toList();
    }

    @Override
    public SeatResult previewCredit(SeatCommand command, long nowMs) {
      return credits.preview(Math.max(timeMs, nowMs), command);
    }

    @Override
    public List<BookingRecord> pendingSettlements(Set<String> except, int limit) {
      return upgraded(bookings.pendingSettlements(except, limit));
    }

    @Override
    public List<BookingRecord> pendingCapturesAndVoids(Set<String> except, int limit) {
      return upgraded(bookings.pendingCapturesAndVoids(except, limit));
    }

    @Override
    public CancellationPreview previewCancellation(
        CancelEvent command, String afterBookingId, long nowMs) {
      return cancellations.preview(Math.max(timeMs, nowMs), command, afterBookingId);
    }

    @Override
    public List<BookingRecord> withOpenReversals(int limit) {
      return upgraded(bookings.withOpenReversals(limit));
    }

    @Override
    public Map<SettlementKind, SettlementBacklog> settlementBacklog() {
      return bookings.settlementBacklog();
    }

    @Override
    public CounterView counter() {
      return counter;
    }

    @Override
    public WaitlistView waitlist() {
      return offers.wishes();
    }

    @Override
    public ScanView scans() {
      return scans.table();
    }

    @Override
    public List<WebhookCursor> webhookCursors() {
      return webhooks.all();
    }

    @Override
    public ExchangeView exchanges() {
      return exchanges;
    }

    @Override
    public MailView mail() {
      return mail;
    }

    @Override
    public LedgerView ledger() {
      return ledger;
    }

    @Override
    public Map<String, Integer> tableSizes() {
      return joined(
          tables.sizes(),
          Map.of(
              "events",
              events.all().size(),
              "seats",
              events.all().stream().mapToInt(event -> event.seats().count()).sum(),
              "bookings",
              bookings.size(),
              "archived_bookings",
              bookings.archive().size(),
              "ledger",
              Math.clamp(ledger.lastNumber(), 0, Integer.MAX_VALUE)));
    }

    @Override
    public Map<String, Long> tableBytes() {
      return joined(
          tables.heapBytes(),
          Map.of(
              "plans",
              plans.bytes(),
              "seats",
              events.bytes(),
              "bookings",
              bookings.bytes(),
              "archived_bookings",
              bookings.archive().heapBytes(),
              "ledger",
              ledger.heapBytes()));
    }

    private static <T> Map<String, T> joined(Map<String, T> declared, Map<String, T> others) {
      var all = new HashMap<>(declared);
      all.putAll(others);
      return all;
    }

    @Override
    public long archiveDiskBytes() {
      return bookings.archive().diskBytes() + ledger.diskBytes();
    }

    @Override
    public List<BookingRecord> bookingsAfter(String eventId, String bookingId, int limit) {
      return upgraded(bookings.pageAfter(new ResourceKey(eventId, bookingId), limit));
    }

    /** Costs one pass over the event's seats, each of which has the revision of its last change. */
    @Override
    public Optional<Subscription> watch(
        String eventId, long afterRevision, Consumer<SeatChanges> consumer) {
      return events
          .find(eventId)
          .map(
              event -> {
                var missed = new SeatChanges(revision, event.seats().changedAfter(afterRevision));
                return watches.subscribe(eventId, afterRevision, missed, consumer);
              });
    }
  }
}
