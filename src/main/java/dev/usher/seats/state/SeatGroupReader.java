package dev.usher.seats.state;

import com.google.protobuf.ByteString;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.counter.CounterView;
import dev.usher.seats.exchange.ExchangeView;
import dev.usher.seats.gate.ScanView;
import dev.usher.seats.ledger.LedgerView;
import dev.usher.seats.mail.MailView;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CancelEvent;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PromoCodeStatus;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.TransferTickets;
import dev.usher.seats.proto.UpdateEvent;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.proto.WishTerms;
import dev.usher.seats.state.SeatResourceName.ResourceKey;
import dev.usher.seats.waitlist.WaitlistView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers the queries of a seat group from its parts. For the state machine's thread. */
final class SeatGroupReader implements SeatGroupView {
  private final SeatGroupParts parts;
  private final LongSupplier revision;
  private final LongSupplier timeMs;

  SeatGroupReader(SeatGroupParts parts, LongSupplier revision, LongSupplier timeMs) {
    this.parts = parts;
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
    return parts.venues.find(venueId);
  }

  @Override
  public List<Venue> venues() {
    return parts.venues.all();
  }

  @Override
  public Optional<Plan> plan(String venueId) {
    return parts.venues.plan(venueId);
  }

  @Override
  public Optional<Event> event(String eventId) {
    return parts.events.find(eventId).map(EventTable.LiveEvent::view);
  }

  @Override
  public List<Event> events() {
    return parts.events.all().stream().map(EventTable.LiveEvent::view).toList();
  }

  @Override
  public Optional<ByteString> picture(String pictureId) {
    return parts.pictures.find(pictureId);
  }

  @Override
  public EventPreview preview(UpdateEvent command, long nowMs) {
    return parts.updates.preview(Math.max(timeMs(), nowMs), command);
  }

  @Override
  public EventSeatList seats(String eventId) {
    return parts.events.find(eventId).map(event -> event.seats().all()).orElse(EventSeatList.NONE);
  }

  @Override
  public Optional<Seat> seat(String eventId, String seatId) {
    return parts.events.find(eventId).flatMap(event -> event.seats().find(seatId));
  }

  @Override
  public Optional<String> wheelchairSpace(String eventId, int position) {
    return planOfEvent(eventId).flatMap(plan -> plan.wheelchairSpace(position));
  }

  @Override
  public Optional<SeatMap> seatMap(String eventId) {
    return parts.events.find(eventId).map(event -> event.seats().map());
  }

  @Override
  public int heldSeatCount(String eventId) {
    return parts.holds.table().ofEvent(eventId).stream()
        .mapToInt(HoldRecord::getSeatIdsCount)
        .sum();
  }

  @Override
  public List<SeatBlock> blocks(String eventId) {
    return parts.events.find(eventId).map(parts.blocks::views).orElse(List.of());
  }

  @Override
  public List<PromoCodeStatus> promoCodes(String eventId) {
    return parts.holds.codes().ofEvent(eventId);
  }

  @Override
  public Optional<PromoCodeStatus> promoCode(String eventId, String key) {
    return parts.holds.codes().find(eventId, key);
  }

  @Override
  public List<PromoCodeStatus> promoCodesWithKey(String key) {
    return parts.holds.codes().withKey(key);
  }

  @Override
  public Optional<Plan> seatingPlan(String planId) {
    return parts.plans.find(planId);
  }

  @Override
  public Optional<SeatPlan> planOfEvent(String eventId) {
    return parts.events.find(eventId).map(event -> event.plan());
  }

  @Override
  public Optional<HoldRecord> hold(String eventId, String holdId) {
    return parts.holds.table().find(new ResourceKey(eventId, holdId));
  }

  @Override
  public Optional<HoldStatus> holdStatus(String eventId, String holdId, String userId) {
    return parts.unfinished.status(new ResourceKey(eventId, holdId), userId);
  }

  @Override
  public List<HoldStatus.Live> holdsOf(String userId) {
    return parts.holds.table().ofUser(userId).stream()
        .filter(hold -> !hold.getAtCounter())
        .map(parts.unfinished::status)
        .toList();
  }

  @Override
  public Optional<PaymentAttempt> attempt(String eventId, String bookingId) {
    return parts.attempts.find(new ResourceKey(eventId, bookingId));
  }

  @Override
  public List<PaymentAttempt> attemptsOf(String userId) {
    return parts.attempts.ofUser(userId);
  }

  @Override
  public Optional<Refusal> refusal(String eventId, String bookingId) {
    return booking(eventId, bookingId).flatMap(parts.rejections::refusalOf);
  }

  @Override
  public Optional<BookingRecord> booking(String eventId, String bookingId) {
    return parts.bookings.find(new ResourceKey(eventId, bookingId)).map(parts.books::upgraded);
  }

  @Override
  public Optional<BookingRecord> findSoldBooking(String bookingId) {
    return parts.bookings.findSold(bookingId).map(parts.books::upgraded);
  }

  @Override
  public Quote quote(CommitBooking order, long nowMs) {
    return parts.commit.quote(revision(), Math.max(timeMs(), nowMs), order);
  }

  @Override
  public Stream<SoldBooking> soldBookings(String eventId) {
    return parts.bookings.soldBookings(eventId);
  }

  @Override
  public List<BookingRecord> bookingsOf(UserBookingsQuery query) {
    return upgraded(parts.bookings.bookingsOf(query));
  }

  @Override
  public List<BookingRecord> bookingsSentTo(String userId) {
    return parts.bookings.sentTo(userId);
  }

  @Override
  public SeatResult previewTransfer(TransferTickets command) {
    return parts.transfers.preview(command);
  }

  private List<BookingRecord> upgraded(List<BookingRecord> stored) {
    return stored.stream().map(parts.books::upgraded).toList();
  }

  @Override
  public SeatResult previewCredit(SeatCommand command, long nowMs) {
    return parts.credits.preview(Math.max(timeMs(), nowMs), command);
  }

  @Override
  public List<BookingRecord> pendingSettlements(Predicate<String> except, int limit) {
    return upgraded(parts.bookings.settlements().pending(except, limit));
  }

  @Override
  public List<BookingRecord> pendingCapturesAndVoids(Predicate<String> except, int limit) {
    return upgraded(parts.bookings.settlements().pendingCapturesAndVoids(except, limit));
  }

  @Override
  public CancellationPreview previewCancellation(
      CancelEvent command, String afterBookingId, long nowMs) {
    return parts.cancellations.preview(Math.max(timeMs(), nowMs), command, afterBookingId);
  }

  @Override
  public List<BookingRecord> withOpenReversals(int limit) {
    return upgraded(parts.bookings.settlements().withOpenReversals(limit));
  }

  @Override
  public Map<SettlementKind, SettlementBacklog> settlementBacklog() {
    return parts.bookings.settlements().backlog();
  }

  @Override
  public CounterView counter() {
    return parts.counter;
  }

  @Override
  public WaitlistView waitlist() {
    return parts.offers.wishes();
  }

  @Override
  public ScanView scans() {
    return parts.scans.table();
  }

  @Override
  public List<WebhookCursor> webhookCursors() {
    return parts.webhooks.all();
  }

  @Override
  public ExchangeView exchanges() {
    return parts.exchanges;
  }

  @Override
  public MailView mail() {
    return parts.mail;
  }

  @Override
  public LedgerView ledger() {
    return parts.ledger;
  }

  @Override
  public Map<String, Integer> tableSizes() {
    return joined(
        parts.tables.sizes(),
        Map.of(
            "events",
            parts.events.all().size(),
            "seats",
            parts.events.all().stream().mapToInt(event -> event.seats().count()).sum(),
            "bookings",
            parts.bookings.size(),
            "archived_bookings",
            parts.bookings.archive().size(),
            "ledger",
            Math.clamp(parts.ledger.lastNumber(), 0, Integer.MAX_VALUE)));
  }

  @Override
  public Map<String, Long> tableBytes() {
    return joined(
        parts.tables.heapBytes(),
        Map.of(
            "plans",
            parts.plans.bytes(),
            "seats",
            parts.events.bytes(),
            "bookings",
            parts.bookings.bytes(),
            "archived_bookings",
            parts.bookings.archive().heapBytes(),
            "ledger",
            parts.ledger.heapBytes()));
  }

  private static <T> Map<String, T> joined(Map<String, T> declared, Map<String, T> others) {
    var all = new HashMap<>(declared);
    all.putAll(others);
    return all;
  }

  @Override
  public long archiveDiskBytes() {
    return parts.bookings.archive().diskBytes() + parts.ledger.diskBytes();
  }

  @Override
  public List<BookingRecord> bookingsAfter(String eventId, String bookingId, int limit) {
    return upgraded(parts.bookings.pageAfter(new ResourceKey(eventId, bookingId), limit));
  }

  /** Costs one pass over the event's seats, each of which has the revision() of its last change. */
  @Override
  public Optional<Subscription> watch(
      String eventId, long afterRevision, Consumer<SeatChanges> consumer) {
    return parts
        .events
        .find(eventId)
        .map(
            event -> {
              var missed = new SeatChanges(revision(), event.seats().changedAfter(afterRevision));
              return parts.watches.subscribe(eventId, afterRevision, missed, consumer);
            });
  }

  @Override
  public Optional<Refusal> previewWish(String eventId, WishTerms terms, long nowMs) {
    return parts
        .events
        .find(eventId)
        .flatMap(event -> parts.waitlist.preview(event, terms, Math.max(timeMs(), nowMs)));
  }
}
