package dev.usher.seats.state;

import com.google.protobuf.ByteString;
import dev.usher.seats.CounterView;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.ExchangeView;
import dev.usher.seats.ImportView;
import dev.usher.seats.MailView;
import dev.usher.seats.OrderView;
import dev.usher.seats.RestoreView;
import dev.usher.seats.ScanView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.TableUsage;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.WaitlistView;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.hold.BlockHandler;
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
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers the queries of a seat group from its modules. For the state machine's thread. */
final class SeatGroupReader implements SeatGroupView {
  private final SeatCore core;
  private final SeatModules modules;
  private final LongSupplier revision;
  private final LongSupplier timeMs;

  SeatGroupReader(SeatModules modules, LongSupplier revision, LongSupplier timeMs) {
    this.core = modules.core;
    this.modules = modules;
    this.revision = revision;
    this.timeMs = timeMs;
  }

  @Override
  public long revision() {
    return revision.getAsLong();
  }

  @Override
  public long timeMs() {
    return timeMs.getAsLong();
  }

  @Override
  public Optional<Venue> venue(String venueId) {
    return modules.catalog.venues().find(venueId);
  }

  @Override
  public List<Venue> venues() {
    return modules.catalog.venues().all();
  }

  @Override
  public Optional<Plan> plan(String venueId) {
    return modules.catalog.venues().plan(venueId);
  }

  @Override
  public Optional<SeatPlan> planOfVenue(String venueId) {
    return modules.catalog.venues().sharedPlan(venueId);
  }

  @Override
  public Map<String, Refusal> previewCorrections(Map<CorrectPlan, PlanChange> changes) {
    return modules.catalog.corrections().preview(timeMs(), changes);
  }

  @Override
  public Optional<Event> event(String eventId) {
    return core.events().find(eventId).map(EventTable.LiveEvent::view);
  }

  @Override
  public List<Event> events() {
    return core.events().all().stream().map(EventTable.LiveEvent::view).toList();
  }

  @Override
  public Optional<ByteString> picture(String pictureId) {
    return modules.catalog.pictures().find(pictureId);
  }

  @Override
  public EventPreview preview(UpdateEvent command, long nowMs) {
    return modules.catalog.updates().preview(Math.max(timeMs(), nowMs), command);
  }

  @Override
  public EventSeatList seats(String eventId) {
    return core.events().find(eventId).map(event -> event.seats().all()).orElse(EventSeatList.NONE);
  }

  @Override
  public Optional<Seat> seat(String eventId, String seatId) {
    return core.events().find(eventId).flatMap(event -> event.seats().find(seatId));
  }

  @Override
  public Optional<String> wheelchairSpace(String eventId, int position) {
    return planOfEvent(eventId).flatMap(plan -> plan.wheelchairSpace(position));
  }

  @Override
  public Optional<SeatMap> seatMap(String eventId) {
    return core.events().find(eventId).map(event -> event.seats().map());
  }

  @Override
  public int heldSeatCount(String eventId) {
    return modules.hold.holds().table().ofEvent(eventId).stream()
        .mapToInt(HoldRecord::getSeatIdsCount)
        .sum();
  }

  @Override
  public List<SeatBlock> blocks(String eventId) {
    return core.events().find(eventId).map(modules.hold.blocks()::views).orElse(List.of());
  }

  @Override
  public BitSet seatsOfBlock(String eventId, String label) {
    return core.events()
        .find(eventId)
        .map(event -> event.seats().seatsOfBlock(label))
        .orElseGet(BitSet::new);
  }

  @Override
  public BitSet seatsToBlock(String eventId, SeatSelection selection) {
    return core.events()
        .find(eventId)
        .map(event -> BlockHandler.seatsToBlock(event, selection))
        .orElseGet(BitSet::new);
  }

  @Override
  public boolean isChangeable(String eventId) {
    return modules.catalog.updates().checkChangeable(eventId, 0, timeMs()).isEmpty();
  }

  @Override
  public List<PromoCodeStatus> promoCodes(String eventId) {
    return modules.promo.codes().ofEvent(eventId);
  }

  @Override
  public Optional<PromoCodeStatus> promoCode(String eventId, String key) {
    return modules.promo.codes().find(eventId, key);
  }

  @Override
  public List<PromoCodeStatus> promoCodesWithKey(String key) {
    return modules.promo.codes().withKey(key);
  }

  @Override
  public Optional<Plan> seatingPlan(String planId) {
    return core.plans().find(planId).map(SeatPlan::definition);
  }

  @Override
  public Map<String, PlanTable.Use> planUses() {
    return core.plans().uses();
  }

  @Override
  public Optional<SeatPlan> planOfEvent(String eventId) {
    return core.events().find(eventId).map(event -> event.plan());
  }

  @Override
  public Optional<HoldRecord> hold(String eventId, String holdId) {
    return modules.hold.holds().table().find(new ResourceKey(eventId, holdId));
  }

  @Override
  public Optional<HoldStatus> holdStatus(String eventId, String holdId, String userId) {
    return modules.sale.unfinished().status(new ResourceKey(eventId, holdId), userId);
  }

  @Override
  public List<HoldStatus.Live> holdsOf(String userId) {
    return modules.hold.holds().table().ofUser(userId).stream()
        .filter(hold -> !hold.getAtCounter())
        .map(modules.sale.unfinished()::status)
        .toList();
  }

  @Override
  public Optional<PaymentAttempt> attempt(String eventId, String bookingId) {
    return modules.sale.attempts().find(new ResourceKey(eventId, bookingId));
  }

  @Override
  public List<PaymentAttempt> attemptsOf(String userId) {
    return modules.sale.attempts().ofUser(userId).stream()
        .filter(each -> !each.hasTerms())
        .toList();
  }

  @Override
  public Optional<Refusal> refusal(String eventId, String bookingId) {
    return booking(eventId, bookingId).flatMap(modules.sale.rejections()::refusalOf);
  }

  @Override
  public List<TimedRefusal> newestRefusals(int limit) {
    return core.bookings().newestRefusals(limit);
  }

  @Override
  public List<BookingRecord> refusedOf(String userId, int limit) {
    return core.bookings()
        .refusedOf(userId)
        .filter(each -> !each.getOrder().getKept())
        .limit(limit)
        .toList();
  }

  @Override
  public Stream<String> refusedUsersByNumber(String number) {
    return core.bookings().refusedUsersByNumber(number);
  }

  @Override
  public List<HoldRecord> endedHoldsOf(String userId, int limit) {
    return modules
        .hold
        .holds()
        .table()
        .endedOf(userId)
        .filter(hold -> !hold.getAtCounter())
        .sorted(Comparator.comparingLong(HoldRecord::getExpireTimeMillis).reversed())
        .limit(limit)
        .toList();
  }

  @Override
  public Optional<BookingRecord> booking(String eventId, String bookingId) {
    return core.bookings().find(new ResourceKey(eventId, bookingId)).map(core.books()::upgraded);
  }

  @Override
  public boolean isInArchive(BookingRef booking) {
    return core.bookings()
        .isInArchive(new ResourceKey(booking.getEventId(), booking.getBookingId()));
  }

  @Override
  public Optional<BookingRecord> findSoldBooking(String bookingId) {
    return core.bookings().findSold(bookingId).map(core.books()::upgraded);
  }

  @Override
  public Quote quote(CommitBooking order, long nowMs) {
    return modules.sale.commit().quote(revision(), Math.max(timeMs(), nowMs), order);
  }

  @Override
  public Stream<SoldBooking> soldBookings(String eventId) {
    return core.bookings().soldBookings(eventId);
  }

  @Override
  public Stream<BookingRecord> changedBookings(String eventId, long afterRevision) {
    return core.bookings().changedAfter(eventId, afterRevision);
  }

  @Override
  public boolean hasSeveralBookings(String userId, String eventId) {
    return core.bookings().hasSeveral(userId, eventId);
  }

  @Override
  public Stream<BookingRef> withNumber(String number) {
    return core.bookings().withNumber(number);
  }

  @Override
  public List<BookingRecord> withBuyerOrderNumber(String number, int limit) {
    return upgraded(core.bookings().withBuyerOrderNumber(number, limit));
  }

  @Override
  public List<BookingRecord> bookingsOf(UserBookingsQuery query) {
    return upgraded(core.bookings().bookingsOf(query));
  }

  @Override
  public BookingStatus status(BookingRecord booking) {
    return core.events()
        .find(booking.getEventId())
        .map(event ->
            new BookingStatus(booking, event.row(), event.isArchived(), booking.getUserId()))
        .orElseGet(() -> BookingStatus.withoutEvent(booking));
  }

  @Override
  public List<BookingRecord> bookingsSentTo(String userId) {
    return core.bookings().sentTo(userId);
  }

  @Override
  public SeatResult previewTransfer(TransferTickets command) {
    return modules.ticket.transfers().preview(command);
  }

  @Override
  public Optional<Refusal> check(ChangeBookings change) {
    return modules.nights.check(revision(), timeMs(), change);
  }

  private List<BookingRecord> upgraded(List<BookingRecord> stored) {
    return stored.stream().map(core.books()::upgraded).toList();
  }

  @Override
  public SeatResult previewCredit(SeatCommand command, long nowMs) {
    return modules.refund.credits().preview(Math.max(timeMs(), nowMs), command);
  }

  @Override
  public List<BookingRecord> pendingSettlements(Predicate<String> except, int limit) {
    return upgraded(core.bookings().settlements().pending(except, limit));
  }

  @Override
  public List<BookingRecord> pendingCapturesAndVoids(Predicate<String> except, int limit) {
    return upgraded(core.bookings().settlements().pendingCapturesAndVoids(except, limit));
  }

  @Override
  public List<BookingRecord> owedBySite(String siteId, int limit) {
    return core.bookings().settlements().owedBySite(siteId, limit);
  }

  @Override
  public int owedBySitesCount() {
    return core.bookings().settlements().owedBySitesCount();
  }

  @Override
  public List<BookingRecord> dueRefunds(Predicate<String> except, int limit) {
    return upgraded(core.bookings().settlements().dueRefunds(except, limit));
  }

  @Override
  public CancellationPreview previewCancellation(
      CancelEvent command, String afterBookingId, long nowMs) {
    return modules
        .refund
        .cancellations()
        .preview(Math.max(timeMs(), nowMs), command, afterBookingId);
  }

  @Override
  public List<BookingRecord> withOpenReversals(int limit) {
    return upgraded(core.bookings().settlements().withOpenReversals(limit));
  }

  @Override
  public List<BookingRecord> toPassOn(Predicate<String> except, int limit) {
    return core.bookings().settlements().toPassOn(except, limit);
  }

  @Override
  public Map<SettlementKind, SettlementBacklog> settlementBacklog() {
    return core.bookings().settlements().backlog();
  }

  @Override
  public Map<SettlementKind, SettlementBacklog> dueSettlementBacklog() {
    return core.bookings().settlements().dueBacklog();
  }

  @Override
  public CounterView counter() {
    return modules.counter.counter();
  }

  @Override
  public WaitlistView waitlist() {
    return modules.waitlist.offers().wishes();
  }

  @Override
  public ImportView imports() {
    return modules.imports.view();
  }

  @Override
  public RestoreView restores() {
    return modules.restore;
  }

  @Override
  public ScanView scans() {
    return modules.gate.view();
  }

  @Override
  public List<WebhookCursor> webhookCursors() {
    return modules.outbox.webhooks().all();
  }

  @Override
  public ExchangeView exchanges() {
    return modules.exchange.view();
  }

  @Override
  public OrderView orders() {
    return modules.order.view();
  }

  @Override
  public MailView mail() {
    return modules.outbox.mail();
  }

  @Override
  public LedgerView ledger() {
    return core.ledger();
  }

  @Override
  public List<SalesCount> salesCounts() {
    return modules.sale.counts().all();
  }

  @Override
  public Map<String, Integer> tableSizes() {
    return joined(
        core.tables().sizes(),
        Map.of(
            "events",
            core.events().all().size(),
            "plans",
            core.plans().size(),
            "seats",
            core.events().all().stream().mapToInt(event -> event.seats().count()).sum(),
            "bookings",
            core.bookings().size(),
            "archived_bookings",
            core.bookings().archive().size(),
            "ledger",
            Math.clamp(core.ledger().lastNumber(), 0, Integer.MAX_VALUE)));
  }

  @Override
  public Map<String, Integer> tablePercents() {
    int events = 100 * core.events().all().size() / SeatLimits.MAX_EVENTS_PER_GROUP;
    return joined(core.tables().percents(), Map.of("events", events));
  }

  @Override
  public Map<String, TableUsage> tableUsage() {
    var events =
        new TableUsage(
            core.events().all().size(), 0, SeatLimits.MAX_EVENTS_PER_GROUP, Long.MAX_VALUE);
    return joined(core.tables().usage(), Map.of("events", events));
  }

  @Override
  public Map<String, Long> tableBytes() {
    return joined(
        core.tables().heapBytes(),
        Map.of(
            "events",
            core.events().all().stream().mapToLong(event -> event.row().getSerializedSize()).sum(),
            "plans",
            core.plans().bytes(),
            "seats",
            core.events().bytes(),
            "bookings",
            core.bookings().bytes(),
            "archived_bookings",
            core.bookings().archive().heapBytes(),
            "ledger",
            core.ledger().heapBytes()));
  }

  private static <T> Map<String, T> joined(Map<String, T> declared, Map<String, T> others) {
    var all = new HashMap<>(declared);
    all.putAll(others);
    return all;
  }

  @Override
  public long archiveDiskBytes() {
    return core.bookings().archive().diskBytes() + core.ledger().diskBytes();
  }

  @Override
  public List<BookingRecord> bookingsAfter(String eventId, String bookingId, int limit) {
    return upgraded(core.bookings().pageAfter(new ResourceKey(eventId, bookingId), limit));
  }

  /** Costs one pass over the event's seats, each of which has the revision() of its last change. */
  @Override
  public Optional<Subscription> watch(
      String eventId, long afterRevision, Consumer<SeatChanges> consumer) {
    return core.events()
        .find(eventId)
        .filter(event -> event.planRevision() <= afterRevision)
        .map(event -> {
          var missed = new SeatChanges(revision(), event.seats().changedAfter(afterRevision));
          return core.watches().subscribe(eventId, afterRevision, missed, consumer);
        });
  }

  @Override
  public Optional<Refusal> previewWish(String eventId, WishTerms terms, long nowMs) {
    return core.events()
        .find(eventId)
        .flatMap(
            event -> modules.waitlist.wishes().preview(event, terms, Math.max(timeMs(), nowMs)));
  }
}
