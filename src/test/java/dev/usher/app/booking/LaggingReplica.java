package dev.usher.app.booking;

import com.google.protobuf.ByteString;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.ForwardingReplica;
import dev.usher.seats.CounterView;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.ExchangeView;
import dev.usher.seats.ImportView;
import dev.usher.seats.MailView;
import dev.usher.seats.OrderView;
import dev.usher.seats.RestoreView;
import dev.usher.seats.ScanView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.TableUsage;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.WaitlistView;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.ledger.LedgerView;
import dev.usher.seats.plan.PlanChange;
import dev.usher.seats.plan.PlanTable;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.CancelEvent;
import dev.usher.seats.proto.ChangeBookings;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CorrectPlan;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PromoCodeStatus;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SalesCount;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.proto.TransferTickets;
import dev.usher.seats.proto.UpdateEvent;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.proto.WishTerms;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A replica that has applied nothing yet: only linearizable reads see the state.
 *
 * @param knownFrom first revision at which watches can start
 */
record LaggingReplica(Replica<SeatGroupView> origin, long knownFrom)
    implements ForwardingReplica<SeatGroupView> {

  @Override
  public <R> CompletionStage<R> read(Function<SeatGroupView, R> query, Duration timeout) {
    return origin.read(view -> query.apply(new View(view, knownFrom, false)), timeout);
  }

  @Override
  public <R> CompletionStage<R> readStale(Function<SeatGroupView, R> query) {
    return origin.readStale(view -> query.apply(new View(view, knownFrom, true)));
  }

  @Override
  public boolean isLeader() {
    return false;
  }

  private record View(SeatGroupView now, long knownFrom, boolean empty) implements SeatGroupView {
    @Override
    public Stream<BookingRef> withNumber(String number) {
      return now.withNumber(number);
    }

    @Override
    public List<BookingRecord> withBuyerOrderNumber(String number, int limit) {
      return now.withBuyerOrderNumber(number, limit);
    }

    @Override
    public Optional<Refusal> check(ChangeBookings change) {
      return now.check(change);
    }

    @Override
    public Optional<SeatPlan> planOfVenue(String venueId) {
      return now.planOfVenue(venueId);
    }

    @Override
    public Map<String, PlanTable.Use> planUses() {
      return now.planUses();
    }

    @Override
    public Map<String, Refusal> previewCorrections(Map<CorrectPlan, PlanChange> changes) {
      return now.previewCorrections(changes);
    }

    @Override
    public Optional<Refusal> previewWish(String eventId, WishTerms terms, long nowMs) {
      return now.previewWish(eventId, terms, nowMs);
    }

    @Override
    public List<PromoCodeStatus> promoCodesWithKey(String key) {
      return now.promoCodesWithKey(key);
    }

    @Override
    public List<SeatBlock> blocks(String eventId) {
      return now.blocks(eventId);
    }

    @Override
    public BitSet seatsOfBlock(String eventId, String label) {
      return now.seatsOfBlock(eventId, label);
    }

    @Override
    public List<PromoCodeStatus> promoCodes(String eventId) {
      return now.promoCodes(eventId);
    }

    @Override
    public Optional<PromoCodeStatus> promoCode(String eventId, String key) {
      return now.promoCode(eventId, key);
    }

    @Override
    public int heldSeatCount(String eventId) {
      return now.heldSeatCount(eventId);
    }

    @Override
    public Optional<SeatPlan> planOfEvent(String eventId) {
      return now.planOfEvent(eventId);
    }

    @Override
    public long revision() {
      return empty ? 0 : now.revision();
    }

    @Override
    public CounterView counter() {
      return now.counter();
    }

    @Override
    public WaitlistView waitlist() {
      return now.waitlist();
    }

    @Override
    public ImportView imports() {
      return now.imports();
    }

    @Override
    public RestoreView restores() {
      return now.restores();
    }

    @Override
    public ScanView scans() {
      return now.scans();
    }

    @Override
    public List<WebhookCursor> webhookCursors() {
      return now.webhookCursors();
    }

    @Override
    public ExchangeView exchanges() {
      return now.exchanges();
    }

    @Override
    public OrderView orders() {
      return now.orders();
    }

    @Override
    public MailView mail() {
      return now.mail();
    }

    @Override
    public LedgerView ledger() {
      return now.ledger();
    }

    @Override
    public SeatResult previewCredit(SeatCommand command, long nowMs) {
      return now.previewCredit(command, nowMs);
    }

    @Override
    public long timeMs() {
      return now.timeMs();
    }

    @Override
    public Optional<Venue> venue(String venueId) {
      return empty ? Optional.empty() : now.venue(venueId);
    }

    @Override
    public List<Venue> venues() {
      return empty ? List.of() : now.venues();
    }

    @Override
    public Optional<Plan> plan(String venueId) {
      return empty ? Optional.empty() : now.plan(venueId);
    }

    @Override
    public Optional<Event> event(String eventId) {
      return empty ? Optional.empty() : now.event(eventId);
    }

    @Override
    public List<Event> events() {
      return empty ? List.of() : now.events();
    }

    @Override
    public Optional<ByteString> picture(String pictureId) {
      return now.picture(pictureId);
    }

    @Override
    public EventPreview preview(UpdateEvent command, long nowMs) {
      return now.preview(command, nowMs);
    }

    @Override
    public EventSeatList seats(String eventId) {
      return empty ? EventSeatList.NONE : now.seats(eventId);
    }

    @Override
    public Optional<SeatNames> seatNames(String eventId) {
      return empty ? Optional.empty() : now.seatNames(eventId);
    }

    @Override
    public Optional<Seat> seat(String eventId, String seatId) {
      return empty ? Optional.empty() : now.seat(eventId, seatId);
    }

    @Override
    public Optional<String> wheelchairSpace(String eventId, int position) {
      return empty ? Optional.empty() : now.wheelchairSpace(eventId, position);
    }

    @Override
    public Optional<SeatMap> seatMap(String eventId) {
      return empty ? Optional.empty() : now.seatMap(eventId);
    }

    @Override
    public Optional<Plan> seatingPlan(String planId) {
      return empty ? Optional.empty() : now.seatingPlan(planId);
    }

    @Override
    public Optional<HoldRecord> hold(String eventId, String holdId) {
      return empty ? Optional.empty() : now.hold(eventId, holdId);
    }

    @Override
    public Optional<HoldStatus> holdStatus(String eventId, String holdId, String userId) {
      return now.holdStatus(eventId, holdId, userId);
    }

    @Override
    public boolean isInArchive(BookingRef booking) {
      return now.isInArchive(booking);
    }

    @Override
    public List<HoldStatus.Live> holdsOf(String userId) {
      return now.holdsOf(userId);
    }

    @Override
    public Optional<PaymentAttempt> attempt(String eventId, String bookingId) {
      return now.attempt(eventId, bookingId);
    }

    @Override
    public List<PaymentAttempt> attemptsOf(String userId) {
      return now.attemptsOf(userId);
    }

    @Override
    public Optional<Refusal> refusal(String eventId, String bookingId) {
      return now.refusal(eventId, bookingId);
    }

    @Override
    public Optional<BookingRecord> booking(String eventId, String bookingId) {
      return empty ? Optional.empty() : now.booking(eventId, bookingId);
    }

    @Override
    public Optional<BookingRecord> findSoldBooking(String bookingId) {
      return empty ? Optional.empty() : now.findSoldBooking(bookingId);
    }

    @Override
    public Quote quote(CommitBooking commit, long nowMs) {
      return now.quote(commit, nowMs);
    }

    @Override
    public Stream<SoldBooking> soldBookings(String eventId) {
      return empty ? Stream.empty() : now.soldBookings(eventId);
    }

    @Override
    public Stream<BookingRecord> changedBookings(String eventId, long afterRevision) {
      return empty ? Stream.empty() : now.changedBookings(eventId, afterRevision);
    }

    @Override
    public boolean hasSeveralBookings(String userId, String eventId) {
      return !empty && now.hasSeveralBookings(userId, eventId);
    }

    @Override
    public List<BookingRecord> bookingsSentTo(String userId) {
      return empty ? List.of() : now.bookingsSentTo(userId);
    }

    @Override
    public BookingStatus status(BookingRecord booking) {
      return now.status(booking);
    }

    @Override
    public SeatResult previewTransfer(TransferTickets command) {
      return now.previewTransfer(command);
    }

    @Override
    public List<BookingRecord> bookingsOf(UserBookingsQuery query) {
      return empty ? List.of() : now.bookingsOf(query);
    }

    @Override
    public List<BookingRecord> pendingCapturesAndVoids(Predicate<String> except, int limit) {
      return empty ? List.of() : now.pendingCapturesAndVoids(except, limit);
    }

    @Override
    public List<BookingRecord> dueRefunds(Predicate<String> except, int limit) {
      return empty ? List.of() : now.dueRefunds(except, limit);
    }

    @Override
    public List<BookingRecord> owedBySite(String siteId, int limit) {
      return empty ? List.of() : now.owedBySite(siteId, limit);
    }

    @Override
    public int owedBySitesCount() {
      return empty ? 0 : now.owedBySitesCount();
    }

    @Override
    public CancellationPreview previewCancellation(
        CancelEvent command, String afterBookingId, long nowMs) {
      return now.previewCancellation(command, afterBookingId, nowMs);
    }

    @Override
    public List<BookingRecord> pendingSettlements(Predicate<String> except, int limit) {
      return empty ? List.of() : now.pendingSettlements(except, limit);
    }

    @Override
    public List<BookingRecord> toPassOn(Predicate<String> except, int limit) {
      return now.toPassOn(except, limit);
    }

    @Override
    public List<BookingRecord> withOpenReversals(int limit) {
      return now.withOpenReversals(limit);
    }

    @Override
    public Map<SettlementKind, SettlementBacklog> settlementBacklog() {
      return empty ? Map.of() : now.settlementBacklog();
    }

    @Override
    public List<SalesCount> salesCounts() {
      return now.salesCounts();
    }

    @Override
    public List<TimedRefusal> newestRefusals(int limit) {
      return now.newestRefusals(limit);
    }

    @Override
    public List<BookingRecord> refusedOf(String userId, int limit) {
      return now.refusedOf(userId, limit);
    }

    @Override
    public Stream<String> refusedUsersByNumber(String number) {
      return now.refusedUsersByNumber(number);
    }

    @Override
    public List<HoldRecord> endedHoldsOf(String userId, int limit) {
      return now.endedHoldsOf(userId, limit);
    }

    @Override
    public Map<String, Integer> tableSizes() {
      return empty ? Map.of() : now.tableSizes();
    }

    @Override
    public Map<SettlementKind, SettlementBacklog> dueSettlementBacklog() {
      return empty ? Map.of() : now.dueSettlementBacklog();
    }

    @Override
    public Map<String, Integer> tablePercents() {
      return empty ? Map.of() : now.tablePercents();
    }

    @Override
    public Map<String, TableUsage> tableUsage() {
      return now.tableUsage();
    }

    @Override
    public BitSet seatsToBlock(String eventId, SeatSelection selection) {
      return now.seatsToBlock(eventId, selection);
    }

    @Override
    public boolean isChangeable(String eventId) {
      return now.isChangeable(eventId);
    }

    @Override
    public long archiveDiskBytes() {
      return now.archiveDiskBytes();
    }

    @Override
    public Map<String, Long> tableBytes() {
      return now.tableBytes();
    }

    @Override
    public List<BookingRecord> bookingsAfter(String eventId, String bookingId, int limit) {
      return empty ? List.of() : now.bookingsAfter(eventId, bookingId, limit);
    }

    @Override
    public Optional<Subscription> watch(
        String eventId, long afterRevision, Consumer<SeatChanges> consumer) {
      return empty || afterRevision < knownFrom
          ? Optional.empty()
          : now.watch(eventId, afterRevision, consumer);
    }
  }
}
