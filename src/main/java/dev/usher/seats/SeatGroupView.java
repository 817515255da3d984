package dev.usher.seats;

import com.google.protobuf.ByteString;
import com.google.protobuf.Int64Value;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.ledger.LedgerView;
import dev.usher.seats.plan.PlanChange;
import dev.usher.seats.plan.PlanTable;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.CancelEvent;
import dev.usher.seats.proto.CancellationSums;
import dev.usher.seats.proto.ChangeBookings;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CorrectPlan;
import dev.usher.seats.proto.CreditSummary;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanStandingArea;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PromoCodeStatus;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SalesCount;
import dev.usher.seats.proto.SeatAccess;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.proto.TransferTickets;
import dev.usher.seats.proto.UpdateEvent;
import dev.usher.seats.proto.VenueDetails;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.proto.WishTerms;
import dev.usher.ticket.WayToPay;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Read access to the live state of one seat group. Use it only inside a query of a {@code Replica};
 * the returned values are immutable and may be kept. Venues and events are ordered by id, seats as
 * in the plan.
 */
public interface SeatGroupView {
  /** Log index of the last applied entry. */
  long revision();

  /** Log time of the last applied entry, in milliseconds since 1970. */
  long timeMs();

  Optional<Venue> venue(String venueId);

  List<Venue> venues();

  /** The plan that new events at this venue get. */
  Optional<Plan> plan(String venueId);

  /** The same with its look-ups. */
  Optional<SeatPlan> planOfVenue(String venueId);

  /**
   * Returns why events would refuse these corrections of their plans, by the events' ids.
   *
   * @param changes what each command does to the plan that it names
   */
  Map<String, Refusal> previewCorrections(Map<CorrectPlan, PlanChange> changes);

  Optional<Event> event(String eventId);

  List<Event> events();

  /** The content of a picture that an event of this group has. */
  Optional<ByteString> picture(String pictureId);

  /** What an update would do if it were applied at {@code nowMs}. */
  EventPreview preview(UpdateEvent command, long nowMs);

  /** All seats of an event; empty when there is no such event. */
  EventSeatList seats(String eventId);

  /** Costs no pass over the seats. */
  default Optional<SeatNames> seatNames(String eventId) {
    return planOfEvent(eventId)
        .map(plan -> new SeatNames(plan.rowsBySection(), plan.definition().getCategoriesList()));
  }

  Optional<Seat> seat(String eventId, String seatId);

  /** The id of the wheelchair space to which the companion seat at this position belongs. */
  Optional<String> wheelchairSpace(String eventId, int position);

  /** The states of all seats of an event, at a fraction of the cost of {@link #seats}. */
  Optional<SeatMap> seatMap(String eventId);

  /** Number of seats in the live holds of an event. */
  int heldSeatCount(String eventId);

  /** The blocks of an event, by label. */
  List<SeatBlock> blocks(String eventId);

  /** The seats of a block by position, also those that are held or sold. */
  BitSet seatsOfBlock(String eventId, String label);

  /** The seats that a selection would add to a block, by position. Empty if it is invalid. */
  BitSet seatsToBlock(String eventId, SeatSelection selection);

  /** Whether the event exists, and is neither cancelled nor due to be archived. */
  boolean isChangeable(String eventId);

  /** The promo codes of an event, by key. */
  List<PromoCodeStatus> promoCodes(String eventId);

  Optional<PromoCodeStatus> promoCode(String eventId, String key);

  /** Of all events of the group. */
  List<PromoCodeStatus> promoCodesWithKey(String key);

  /** The plan with this {@link SeatMap#planId}. */
  Optional<Plan> seatingPlan(String planId);

  /** The group's different plans, by their ids. */
  Map<String, PlanTable.Use> planUses();

  /** The plan of an event, with its look-ups. Immutable. */
  Optional<SeatPlan> planOfEvent(String eventId);

  /** A hold that has not expired. */
  Optional<HoldRecord> hold(String eventId, String holdId);

  /**
   * What became of a user's hold. Empty if the log does not know: the hold is another user's, or
   * ended long ago or before cluster version 5.
   */
  Optional<HoldStatus> holdStatus(String eventId, String holdId, String userId);

  /** A user's holds in this group that have not ended, in no particular order. */
  List<HoldStatus.Live> holdsOf(String userId);

  Optional<PaymentAttempt> attempt(String eventId, String bookingId);

  /** A user's unfinished payments in this group, oldest first. */
  List<PaymentAttempt> attemptsOf(String userId);

  Optional<BookingRecord> booking(String eventId, String bookingId);

  /** Whether a booking or an order has been archived. It then keeps its buyer. */
  boolean isInArchive(BookingRef booking);

  /** Why a booking can never be committed; empty unless it is rejected or fenced. */
  Optional<Refusal> refusal(String eventId, String bookingId);

  /** Why a booking or an order was rejected, how it was to be paid, and the log time. */
  record TimedRefusal(Refusal refusal, WayToPay way, long timeMs) {}

  /** The refusals of the rejected bookings and orders that changed last. */
  List<TimedRefusal> newestRefusals(int limit);

  /** A user's rejected bookings and orders, from the one that changed last. */
  List<BookingRecord> refusedOf(String userId, int limit);

  /**
   * The users whose rejected bookings or orders have this number. Like {@link #withNumber}, the
   * stream is read after the view.
   */
  Stream<String> refusedUsersByNumber(String number);

  /** A user's holds that have ended without a booking, from the one that ended last. */
  List<HoldRecord> endedHoldsOf(String userId, int limit);

  /** The booking with this id, at any event of the group, unless it was rejected or fenced. */
  Optional<BookingRecord> findSoldBooking(String bookingId);

  /**
   * The current price of a commit's seats or hold, or the reason why it would be refused. The other
   * fields of the command are ignored.
   */
  default Quote quote(CommitBooking commit) {
    return quote(commit, 0);
  }

  /**
   * @param nowMs counts if it is after log time, which stands still between entries
   */
  Quote quote(CommitBooking commit, long nowMs);

  /**
   * What a {@code ReturnTickets} or {@code CreditTickets} would answer. Changes nothing.
   *
   * @param nowMs this node's clock, since log time stands still between entries
   */
  SeatResult previewCredit(SeatCommand command, long nowMs);

  /** A booking of this group, as its buyer reads it. */
  BookingStatus status(BookingRecord booking);

  /** A page of a user's bookings in this group. */
  List<BookingRecord> bookingsOf(UserBookingsQuery query);

  /** The bookings of which a user was sent tickets, whoever has these now. */
  List<BookingRecord> bookingsSentTo(String userId);

  /** Whether a transfer would be refused; otherwise the booking as it is. */
  SeatResult previewTransfer(TransferTickets command);

  /** Returns the refusal that a change would get, and changes nothing. */
  Optional<Refusal> check(ChangeBookings change);

  /**
   * The bookings of an event that ever had seats, in no order, and some of them repeatedly. The
   * stream reads the archive lazily, under the terms of {@link LedgerView#range}.
   */
  Stream<SoldBooking> soldBookings(String eventId);

  /**
   * Returns an event's bookings that ever had seats, and have changed after a revision. It leaves
   * out archived ones. Use the stream after the query, since it decodes the bookings.
   */
  Stream<BookingRecord> changedBookings(String eventId, long afterRevision);

  /** Whether more than one of an event's bookings that ever had seats is this user's. */
  boolean hasSeveralBookings(String userId, String eventId);

  /**
   * Returns the bookings and orders that were ever sold and have this {@code BookingNumber}. Use
   * the stream after the query, since it hashes the ids of all bookings that are not archived.
   */
  Stream<BookingRef> withNumber(String number);

  /** Returns bookings and orders that have this buyer's order number, whatever its case. */
  List<BookingRecord> withBuyerOrderNumber(String number, int limit);

  /** Bookings with a pending capture, void or refund, oldest first. */
  default List<BookingRecord> pendingSettlements(int limit) {
    return pendingSettlements(name -> false, limit);
  }

  /**
   * @param except whether to leave out the booking with this name
   */
  List<BookingRecord> pendingSettlements(Predicate<String> except, int limit);

  /**
   * Like {@link #pendingSettlements(Predicate, int)}, without those that only have refunds pending.
   */
  List<BookingRecord> pendingCapturesAndVoids(Predicate<String> except, int limit);

  /** The other pending settlements, without those whose refunds have all failed. */
  List<BookingRecord> dueRefunds(Predicate<String> except, int limit);

  /**
   * What a cancellation at {@code nowMs} would credit for one page of the event's bookings.
   *
   * @param afterBookingId empty for the first page
   */
  CancellationPreview previewCancellation(CancelEvent command, String afterBookingId, long nowMs);

  /** Bookings with {@code BookingMoney.open}, by event and id. */
  List<BookingRecord> withOpenReversals(int limit);

  /**
   * Bookings and orders that have a {@code PassOn} to make, by event and id.
   *
   * @param except tests names
   */
  List<BookingRecord> toPassOn(Predicate<String> except, int limit);

  /** All pending settlements by kind; a kind without any is absent. */
  Map<SettlementKind, SettlementBacklog> settlementBacklog();

  /** The bookings with a refund that this site has yet to confirm, oldest first. */
  List<BookingRecord> owedBySite(String siteId, int limit);

  /** The number of bookings with a refund that some site has yet to confirm. */
  int owedBySitesCount();

  /** The same without the refunds that wait for the provider or a dispute. */
  Map<SettlementKind, SettlementBacklog> dueSettlementBacklog();

  LedgerView ledger();

  ScanView scans();

  ImportView imports();

  RestoreView restores();

  MailView mail();

  List<WebhookCursor> webhookCursors();

  CounterView counter();

  WaitlistView waitlist();

  /** Why a newcomer with this wish could not join the waiting list at {@code nowMs}. */
  Optional<Refusal> previewWish(String eventId, WishTerms terms, long nowMs);

  ExchangeView exchanges();

  OrderView orders();

  /** What this group has sold and refused, for metrics. */
  List<SalesCount> salesCounts();

  /** Number of rows by table, for metrics. */
  Map<String, Integer> tableSizes();

  /** How much of its limit each table uses. */
  Map<String, Integer> tablePercents();

  /** The content and the limit of each table that has one. */
  Map<String, TableUsage> tableUsage();

  /** Estimated heap of each table in bytes, for metrics. */
  Map<String, Long> tableBytes();

  /** Size of the files with archived bookings, the ledger and their indexes, for metrics. */
  long archiveDiskBytes();

  /**
   * A page of all bookings, including rejected and fenced ones, in a stable order. Starts after the
   * given booking, which need not exist.
   */
  List<BookingRecord> bookingsAfter(String eventId, String bookingId, int limit);

  /**
   * Calls the consumer after each entry that changes seats of the event, in log order. The first
   * call has all changes since {@code afterRevision}, if there are any. Runs on the state machine's
   * thread: the consumer must not block.
   *
   * @return empty when there is no such event, or its plan was corrected after that revision
   */
  Optional<Subscription> watch(String eventId, long afterRevision, Consumer<SeatChanges> consumer);

  /**
   * @param revision at which its seats were booked
   */
  record SoldBooking(long revision, String bookingId) {}

  /** Ends a watch. Safe for any thread. */
  interface Subscription {
    void cancel();
  }

  /**
   * Changes of an event's seats up to a revision.
   *
   * @param seats the current state of each changed seat, at most once each
   * @param end unless NONE, this is the last call of the watch
   */
  record SeatChanges(long revision, List<Seat> seats, WatchEnd end) {
    public SeatChanges(long revision, List<Seat> seats) {
      this(revision, seats, WatchEnd.NONE);
    }
  }

  enum WatchEnd {
    NONE,
    EVENT_DELETED,
    PLAN_CORRECTED
  }

  /** The kinds of settlement that can be pending for a booking. */
  enum SettlementKind {
    CAPTURE,
    VOID,
    REFUND
  }

  /**
   * The pending settlements of one kind.
   *
   * @param oldestSinceMs log time since which the oldest is pending, in milliseconds since 1970
   */
  record SettlementBacklog(int count, long oldestSinceMs) {
    public SettlementBacklog plus(SettlementBacklog other) {
      return new SettlementBacklog(
          count + other.count, Math.min(oldestSinceMs, other.oldestSinceMs));
    }
  }

  /** The state of a hold, also after its end. */
  sealed interface HoldStatus {
    /**
     * @param attempt the newest unfinished payment
     */
    record Live(HoldRecord hold, Optional<PaymentAttempt> attempt) implements HoldStatus {}

    record Booked(BookingRecord booking) implements HoldStatus {}

    /** Expired or deleted: it can never be booked. */
    record Ended(HoldRecord hold) implements HoldStatus {}
  }

  sealed interface Quote {}

  /**
   * @param holdExpireMs when the hold ends, in milliseconds since 1970; {@link Long#MAX_VALUE} for
   *     seats without one
   */
  record Offer(long totalMinor, String currency, long holdExpireMs) implements Quote {}

  record Refused(Refusal refusal) implements CancellationPreview, Quote, EventPreview {}

  sealed interface EventPreview {}

  sealed interface CancellationPreview {}

  /**
   * @param lastBookingId empty on the last page
   */
  record CancellationPage(CancellationSums sums, String lastBookingId, List<Refunding> refunding)
      implements CancellationPreview {}

  /**
   * A booking or order as it would be, with new refunds from this position on.
   *
   * @param credit what the booking itself would be credited
   */
  record Refunding(BookingRecord booking, int firstNew, CreditSummary credit) {
    public Refunding(BookingRecord booking, int firstNew) {
      this(booking, firstNew, CreditSummary.getDefaultInstance());
    }
  }

  enum SeatState {
    FREE,
    HELD,
    BOOKED
  }

  /**
   * Seats that are not free, by position in the plan.
   *
   * @param planId derived from the content of the plan
   */
  record SeatMap(String planId, BitSet held, BitSet booked) {}

  /**
   * A seat with its current state.
   *
   * @param position index into the event's plan
   * @param access whom the seat is for
   * @param standingAreaId empty for a numbered seat
   * @param block the label if the seat is blocked, and so HELD; otherwise empty. Only for staff.
   * @param rowLabel what a ticket says in place of "Row" and the row; usually empty
   * @param seatLabel the same for the seat
   */
  record Seat(
      int position,
      String seatId,
      SeatState state,
      String section,
      String row,
      String number,
      String category,
      long priceMinor,
      double x,
      double y,
      SeatAccess access,
      String standingAreaId,
      String block,
      String rowLabel,
      String seatLabel,
      String aliasId) {
    /** A numbered seat without labels that is not blocked. */
    public Seat(
        int position,
        String seatId,
        SeatState state,
        String section,
        String row,
        String number,
        String category,
        long priceMinor,
        double x,
        double y,
        SeatAccess access) {
      this(
          position,
          seatId,
          state,
          section,
          row,
          number,
          category,
          priceMinor,
          x,
          y,
          access,
          "",
          "",
          "",
          "",
          "");
    }

    public boolean isStanding() {
      return !standingAreaId.isEmpty();
    }
  }

  /**
   * @param blocked seats that are blocked now
   * @param taken seats of the block that staff have held or sold
   * @param releaseMs log time at which its seats go on sale; 0 for never
   */
  record SeatBlock(String label, int blocked, int taken, long releaseMs) {
    public static String etag(long releaseMs) {
      return ContentEtag.of(Int64Value.of(releaseMs));
    }
  }

  record Venue(
      String venueId,
      String aliasId,
      VenueDetails details,
      List<String> categories,
      int seatCount,
      List<PlanStandingArea> standingAreas,
      List<String> repairs,
      long revision) {}

  /**
   * An event's row with its current prices. The methods are short forms for the row.
   *
   * @param priceList the one by which new holds and bookings are priced
   */
  record Event(
      EventRecord row,
      PriceList priceList,
      int seatCount,
      int freeSeatCount,
      Availability availability)
      implements EventPreview {
    /** With ordinary seats only, and some of them free in each category unless none is. */
    public Event(EventRecord row, PriceList priceList, int seatCount, int freeSeatCount) {
      this(
          row,
          priceList,
          seatCount,
          freeSeatCount,
          new Availability(
              freeSeatCount,
              0,
              priceList.getPricesList().stream()
                  .filter(price -> freeSeatCount > 0)
                  .map(PriceRecord::getCategory)
                  .collect(Collectors.toUnmodifiableSet())));
    }

    public String eventId() {
      return row.getEventId();
    }

    public String displayName() {
      return row.getDisplayName();
    }

    public String venueId() {
      return row.getVenueId();
    }

    public String venueDisplayName() {
      return row.getVenue().getDisplayName();
    }

    public String city() {
      return row.getVenue().getCity();
    }

    public String currency() {
      return row.getCurrency();
    }

    public boolean published() {
      return row.getPublished();
    }

    public long revision() {
      return row.getRevision();
    }

    public long startTimeMs() {
      return row.getStartTimeMillis();
    }

    /** Log time from which seats are neither held nor sold. */
    public long saleEndMs() {
      return EventRows.saleEndMs(row);
    }

    /** Log time from which bookings cannot be cancelled. */
    /** Whether the event is not cancelled, and its sale has not ended by this time. */
    public boolean sellsAfter(long timeMs) {
      return !row.hasCancellation() && saleEndMs() > timeMs;
    }

    public long refundEndMs() {
      return EventRows.refundEndMs(row);
    }

    public EventRows.SaleState saleState(long timeMs) {
      return EventRows.saleState(row, timeMs);
    }

    public int seatLimitPerBooking() {
      int limit = row.getSeatLimitPerBooking();
      return limit == 0 ? SeatLimits.DEFAULT_SEATS_PER_BOOKING : limit;
    }

    /** The event's own zone, or else its venue's, or else the cluster's. */
    public ZoneId zone(ZoneId clusterZone) {
      return zoneName().isEmpty() ? clusterZone : ZoneId.of(zoneName());
    }

    /** The name of the event's own zone, or else of its venue's; empty if neither has one. */
    public String zoneName() {
      return row.getTimeZone().isEmpty() ? row.getVenue().getTimeZone() : row.getTimeZone();
    }

    /** Of a full-price ticket. */
    public List<Price> prices() {
      return priceList.getPricesList().stream()
          .map(price -> new Price(price.getCategory(), price.getPriceMinor()))
          .toList();
    }
  }

  record Price(String category, long priceMinor) {}

  /** The names of an event's sections, rows and categories. */
  record SeatNames(Map<String, Set<String>> rowsBySection, List<String> categories) {}
}
