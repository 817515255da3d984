package dev.usher.seats.core;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.BookingReceipt;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.LedgerEvent;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Channel;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.LedgerRefund;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stores each change of a booking together with its records in the ledger, so that a booking is the
 * sum of its records (G13). Before cluster version 5 it only stores the booking.
 *
 * <p>Older bookings are not migrated in bulk. They are {@linkplain #upgraded upgraded} when they
 * are read, and get an opening record when they first change.
 */
public final class Bookkeeper {
  public interface RecordObserver {
    void recorded(long timeMs, LedgerRecord record, BookingRecord before, BookingRecord after);
  }

  private final GroupVersion version;
  private final EventTable events;
  private final BookingTable bookings;
  private final Ledger ledger;
  private final List<RecordObserver> recordObservers = new ArrayList<>();
  private final List<Consumer<BookingRecord>> observers = new ArrayList<>();

  Bookkeeper(GroupVersion version, EventTable events, BookingTable bookings, Ledger ledger) {
    this.version = version;
    this.events = events;
    this.bookings = bookings;
    this.ledger = ledger;
  }

  /** Passes each booking that is stored to a table that lists some of them. */
  public void afterChange(Consumer<BookingRecord> observer) {
    observers.add(observer);
  }

  /** Passes on each record about a change of a booking. */
  public void afterRecord(RecordObserver observer) {
    recordObservers.add(observer);
  }

  public boolean hasLedger() {
    return ledger.isEnabled();
  }

  public static SeatResult noLedger() {
    return SeatResults.refused(
        SeatResults.refusal(
            ErrorReason.NOT_READY, "Some nodes run an older version; upgrade them first."));
  }

  /** Applies a command about a cursor on the ledger. */
  public SeatResult ifLedger(Supplier<Optional<Refusal>> command) {
    return hasLedger()
        ? command.get().map(SeatResults::refused).orElseGet(SeatResults::done)
        : noLedger();
  }

  public <C> EntryHandlers.Handler<C> needsLedger(EntryHandlers.Handler<C> handler) {
    return (index, timeMs, command) ->
        hasLedger() ? handler.apply(index, timeMs, command) : noLedger();
  }

  /** Passes the {@linkplain #upgraded upgraded} booking to a command, or refuses the command. */
  public SeatResult withBooking(ResourceKey key, Function<BookingRecord, SeatResult> command) {
    return Orders.isOrder(key.eventId()) ? notFound(key) : withBookingOrOrder(key, command);
  }

  /** The same for a command that is only about money. */
  public SeatResult withBookingOrOrder(
      ResourceKey key, Function<BookingRecord, SeatResult> command) {
    return bookings.find(key).map(this::upgraded).map(command).orElseGet(() -> notFound(key));
  }

  /** The same for a command about an invoice. */
  public SeatResult withDebtor(ResourceKey key, Function<BookingRecord, SeatResult> command) {
    return version.has(ClusterFeature.OPEN_AMOUNTS)
        ? withBookingOrOrder(key, command)
        : withBooking(key, command);
  }

  public static SeatResult notFound(ResourceKey key) {
    return SeatResults.refused(SeatResults.notFound(SeatResourceName.booking(key)));
  }

  /** Adds the lines and the pending refund that a booking from before the ledger lacks. */
  public BookingRecord upgraded(BookingRecord booking) {
    boolean lacksLines =
        booking.getLinesCount() == 0 && !booking.hasOrder() && BookingTable.isSold(booking);
    boolean lacksRefund = booking.getRefundsCount() == 0 && booking.getRefundPending();
    if (!hasLedger() || !(lacksLines || lacksRefund)) {
      return booking;
    }
    var upgraded = booking.toBuilder();
    if (lacksLines) {
      for (var line : linesAsSold(events.get(booking.getEventId()), booking)) {
        upgraded.addLines(
            BookingStatus.hasSeats(booking) ? line : TicketLines.returned(line, false));
      }
    }
    if (lacksRefund) {
      upgraded.addRefunds(RefundRules.ofOldBooking(booking));
    }
    return upgraded.build();
  }

  /** The lines that follow from the price list, for a booking that has returned no ticket. */
  static List<TicketLine> linesAsSold(EventTable.LiveEvent event, BookingRecordOrBuilder booking) {
    return listedLines(event, booking)
        .orElseThrow(() -> new IllegalStateException("no price for " + booking));
  }

  /** Returns nothing if a ticket has a kind that the list does not sell in its seat's category. */
  static Optional<List<TicketLine>> listedLines(
      EventTable.LiveEvent event, BookingRecordOrBuilder booking) {
    var prices = event.priceList(booking.getPriceList());
    var lines = new ArrayList<TicketLine>(booking.getSeatIdsCount());
    for (int i = 0; i < booking.getSeatIdsCount(); i++) {
      var seatId = booking.getSeatIds(i);
      var kindId = booking.getKindIdsCount() == 0 ? "" : booking.getKindIds(i);
      var price = TicketPrice.of(prices, event.categoryOf(seatId, booking.getPriceList()), kindId);
      if (price.isEmpty()) {
        return Optional.empty();
      }
      lines.add(TicketLines.sold(seatId, price.get()));
    }
    return Optional.of(lines);
  }

  /**
   * The sale behind every entrance. The booking is COMMITTED while a payment at the provider waits
   * for its capture, and otherwise CONFIRMED at once.
   *
   * @param draft has its seats
   * @param payments add up to its value; none for an invoice
   * @param cause says who sells
   */
  public BookingRecord sell(
      long index,
      long timeMs,
      BookingRecord.Builder draft,
      List<MoneyMovement> payments,
      LedgerRecord.Builder cause) {
    PaymentRules.reserve(draft.setState(State.STATE_COMMITTED), payments, version);
    var booking = upgraded(draft.build());
    return booking.getCapturePending()
        ? put(index, timeMs, booking.toBuilder())
        : confirm(index, timeMs, booking, cause);
  }

  /** Takes all payments of a committed booking. */
  BookingRecord confirm(
      long index, long timeMs, BookingRecord booking, LedgerRecord.Builder cause) {
    var payments = BookingPayments.of(booking);
    var paid = PaymentRules.take(booking.toBuilder(), CounterMoney.sum(payments));
    cause
        .setType(booking.getCounter().getImported() ? Type.TYPE_IMPORT : Type.TYPE_SALE)
        .addAllLines(saleLines(booking))
        .setInvoiceDueMillis(Invoices.dueMs(booking))
        .addAllMoney(payments);
    if (booking.hasOrder()) {
      carryOut(paid, cause.setType(Type.TYPE_ORDER));
    }
    if (booking.getCounter().hasOrigin() || booking.getOrder().hasOldTickets()) {
      cause.setExchangeBooking(BookingRefs.name(Exchanges.oldBooking(booking)));
    } else if (booking.getLinesList().stream().anyMatch(TicketLine::hasExchanged)) {
      cause.setExchangeBooking(Orders.name(booking.getOrderId()));
    }
    return put(index, timeMs, booking, paid.setState(State.STATE_CONFIRMED), List.of(cause));
  }

  /** An order keeps only its donation. The rest goes to its parts and its gifts (G25). */
  private static void carryOut(BookingRecord.Builder order, LedgerRecord.Builder record) {
    var terms = order.getOrder();
    for (var part : terms.getPartsList()) {
      order
          .addExchangesBuilder()
          .setNewBooking(part.getBooking())
          .setValueMinor(part.getAmountMinor())
          .setCarriedMinor(part.getAmountMinor());
    }
    addMoney(record, Method.METHOD_ORDER, -Orders.ticketsMinor(terms), "");
    for (var gift : terms.getGiftsList()) {
      addMoney(record, Method.METHOD_VOUCHER, -gift.getAmountMinor(), gift.getVoucherId());
    }
    record.setDonationMinor(terms.getDonationMinor());
  }

  /** Whether an exchange marks the credit that it makes of tickets that cannot be returned. */
  public boolean marksCredit() {
    return version.has(ClusterFeature.EXCHANGE_MARKS);
  }

  /** Whether a line notes that its seat was given up while it was only reserved. */
  public boolean marksGivenUp() {
    return version.has(ClusterFeature.SETTLING);
  }

  /** Whether the cancellation of an event notes a subscriber's right to another night. */
  public boolean marksCalledOff() {
    return version.has(ClusterFeature.MAKE_UPS);
  }

  /** Whether a refund stays owed if no voucher can take its place. */
  public boolean keepsRefunds() {
    return version.has(ClusterFeature.KEPT_REFUNDS);
  }

  /** Returns by how much a change has raised the refunds that Usher has to make. */
  public long newlyDue(BookingRecord before, BookingRecord.Builder after) {
    long covered =
        version.has(ClusterFeature.WHOLE_REFUNDS)
            ? BookingMoney.owedByStaff(before) - BookingMoney.owedByStaff(after)
            : 0;
    return BookingMoney.due(after) - BookingMoney.due(before) + covered;
  }

  /** Whether an exchange notes that it has taken a booking's last tickets. */
  public boolean marksLastExchange() {
    return version.has(ClusterFeature.SETTLING);
  }

  /** Stores a change that the ledger does not record. */
  public BookingRecord put(long index, long timeMs, BookingRecord.Builder changed) {
    return store(index, timeMs, changed, List.of());
  }

  /**
   * Stores a change and appends its records. One that changes the booking's value gets a receipt.
   *
   * @param before as {@link #upgraded} gives it
   * @param records without event and booking
   */
  public BookingRecord put(
      long index,
      long timeMs,
      BookingRecord before,
      BookingRecord.Builder changed,
      List<LedgerRecord.Builder> records) {
    if (hasLedger() && !before.getInLedger() && hasHistory(before)) {
      append(index, timeMs, changed, opening(before));
    }
    if (Invoices.has(changed) && !records.isEmpty()) {
      // The end of an exchange passes a state in between, which counts the carried value twice.
      long unpaidBefore =
          bookings.find(BookingTable.keyOf(before)).map(Invoices::receivable).orElse(0L);
      records.getLast().setUnpaidChangeMinor(Invoices.receivable(changed) - unpaidBefore);
    }
    var after = store(index, timeMs, changed, records);
    for (var record : records) {
      var written = record.setRevision(index).build();
      recordObservers.forEach(observer -> observer.recorded(timeMs, written, before, after));
    }
    return after;
  }

  private static boolean hasHistory(BookingRecord booking) {
    return booking.getState() == State.STATE_CONFIRMED || booking.getCapturedMinor() > 0;
  }

  private BookingRecord store(
      long index, long timeMs, BookingRecord.Builder changed, List<LedgerRecord.Builder> records) {
    if (hasLedger()) {
      records.forEach(record -> append(index, timeMs, changed, record));
      announceSiteRefunds(index, timeMs, changed);
    }
    Invoices.updateAsked(changed);
    Invoices.updateBadDebt(changed);
    if (closesReservation(changed)) {
      changed.getCounterBuilder().setCloseTimeMillis(timeMs);
    }
    var booking = changed.setRevision(index).build();
    bookings.put(booking, timeMs);
    observers.forEach(observer -> observer.accept(booking));
    return booking;
  }

  /** Appends a record for each new refund that a site owes, so that a webhook tells the site. */
  private void announceSiteRefunds(long index, long timeMs, BookingRecord.Builder changed) {
    for (var refund : SiteMoney.due(changed)) {
      var stored = bookings.get(new ResourceKey(changed.getEventId(), changed.getBookingId()));
      if (stored.getRefundsList().stream()
          .noneMatch(old -> old.getNumber() == refund.getNumber())) {
        var due = record(Type.TYPE_SITE_REFUND_DUE, refund.getNumber(), refund.getAmountMinor());
        append(index, timeMs, changed, due);
      }
    }
  }

  private boolean closesReservation(BookingRecord.Builder changed) {
    return changed.getCounter().getPayByMillis() != 0
        && changed.getState() != State.STATE_RESERVED
        && version.has(ClusterFeature.ENDED_LINKS)
        && bookings
            .find(new ResourceKey(changed.getEventId(), changed.getBookingId()))
            .filter(Reservations::isOpen)
            .isPresent();
  }

  private void append(
      long index, long timeMs, BookingRecord.Builder booking, LedgerRecord.Builder record) {
    // An order has no event, and a fenced booking may name one that does not exist.
    var event =
        events
            .find(booking.getEventId())
            .map(Bookkeeper::label)
            .orElseGet(() ->
                LedgerEvent.newBuilder()
                    .setEventId(booking.getEventId())
                    .setCurrency(booking.getCurrency())
                    .build());
    record
        .setEvent(event)
        .setBookingId(booking.getBookingId())
        .setOrderId(booking.getOrderId())
        .setImported(booking.getCounter().getImported());
    if (record.getLinesCount() > 0 && record.getType() != Type.TYPE_REDEMPTION) {
      record.setPriceList(booking.getPriceList());
    }
    if (!version.has(ClusterFeature.TERMS_OF_RETURNS)) {
      record
          .getLinesBuilderList()
          .forEach(line -> line.clearDiscountChangeMinor().clearFullyCredited());
    }
    if (version.has(ClusterFeature.SALES_CHANNELS)
        && record.getLinesList().stream().anyMatch(LedgerLine::hasTicket)) {
      record
          .setChannel(
              CounterMoney.isSoldAtCounter(booking)
                  ? Channel.CHANNEL_COUNTER
                  : Channel.CHANNEL_ONLINE)
          // An exchange before cluster version 8 passed on only that there is no return.
          .setSubscription(Subscriptions.isDate(booking));
    }
    if (!booking.getWayToPay().isEmpty()) {
      record.getMoneyBuilderList().stream()
          .filter(money -> money.getMethod() == Method.METHOD_CARD)
          .forEach(money -> money.setWayToPay(booking.getWayToPay()));
    }
    booking.setInLedger(true);
    long gross = TicketLines.gross(record.getLinesList());
    if (gross == 0 || record.getType() == Type.TYPE_OPENING || record.getImported()) {
      ledger.append(index, timeMs, record);
      return;
    }
    booking.addReceipts(
        BookingReceipt.newBuilder()
            .setNumber(ledger.appendWithReceipt(index, timeMs, record).getReceipt())
            .setAmountMinor(gross)
            .setTimeMillis(timeMs));
  }

  /** Appends a record about an event itself, and returns its number. */
  public long append(
      long index, long timeMs, EventTable.LiveEvent event, LedgerRecord.Builder record) {
    ledger.append(index, timeMs, record.setEvent(label(event)));
    return ledger.lastNumber();
  }

  /** The event as a record names it. */
  public static LedgerEvent label(EventTable.LiveEvent event) {
    return LedgerEvent.newBuilder()
        .setEventId(event.id())
        .setDisplayName(event.row().getDisplayName())
        .setStartTimeMillis(event.row().getStartTimeMillis())
        .setCurrency(event.currency())
        .setTimeZone(
            event.row().getTimeZone().isEmpty()
                ? event.row().getVenue().getTimeZone()
                : event.row().getTimeZone())
        .setVenueDisplayName(event.row().getVenue().getDisplayName())
        .build();
  }

  private List<LedgerLine> saleLines(BookingRecord booking) {
    return booking.getLinesList().stream()
        .filter(line -> !line.getReturned())
        .map(line ->
            TicketLines.sale(
                line,
                events
                    .get(booking.getEventId())
                    .categoryOf(line.getSeatId(), booking.getPriceList())))
        .map(line -> line.toBuilder().setPromoSpelling(booking.getPromoSpelling()).build())
        .toList();
  }

  private LedgerRecord.Builder opening(BookingRecord booking) {
    var record = record(Type.TYPE_OPENING).addAllLines(saleLines(booking));
    long kept =
        booking.getCapturedMinor()
            - booking.getRefundedMinor()
            - BookingMoney.sum(booking, ReversalRecord.State.STATE_DISPUTE_LOST);
    addMoney(record, Method.METHOD_CARD, kept, booking.getPaymentId());
    return addMoney(record, Method.METHOD_OTHER, -booking.getWrittenOffMinor(), "");
  }

  public static LedgerRecord.Builder record(Type type) {
    return LedgerRecord.newBuilder().setType(type);
  }

  /** A record about a refund or dispute. */
  public static LedgerRecord.Builder record(Type type, int refundNumber, long amountMinor) {
    return record(type)
        .setRefund(LedgerRefund.newBuilder().setNumber(refundNumber).setAmountMinor(amountMinor));
  }

  public static LedgerRecord.Builder byBuyer() {
    return LedgerRecord.newBuilder().setActor(LedgerRecord.Actor.ACTOR_BUYER);
  }

  public static LedgerRecord.Builder byStaff(LedgerRecord.Builder record, StaffAction staff) {
    return record
        .setActor(LedgerRecord.Actor.ACTOR_STAFF)
        .setStaffUserId(staff.getUserId())
        .setReason(staff.getReason());
  }

  /** Adds nothing for an amount of 0. */
  public static LedgerRecord.Builder addMoney(
      LedgerRecord.Builder record, Method method, long amountMinor, String reference) {
    return amountMinor == 0
        ? record
        : record.addMoney(
            MoneyMovement.newBuilder()
                .setMethod(method)
                .setAmountMinor(amountMinor)
                .setReference(reference));
  }
}
