package dev.usher.app.report;

import static dev.usher.app.report.ReportSources.buyerOf;
import static dev.usher.app.report.ReportSources.read;
import static dev.usher.app.report.ReportSources.readAgain;
import static dev.usher.environment.Waiting.await;

import com.google.type.Money;
import dev.usher.api.ledger.v1.LedgerPosition;
import dev.usher.api.ledger.v1.RecordedEvent;
import dev.usher.api.report.v1.OwedItem.Kind;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.api.report.v1.OwedTotals;
import dev.usher.app.MoneyCodec;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.app.ledger.EventBookingScan;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.replica.Replica;
import dev.usher.seats.CounterView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.counter.CounterItems;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists what is due to buyers, from the tables of open items. */
final class OwedReports {
  static final int MAX_ITEMS = 2_000;

  /** Includes all bookings that were owed money at a record, as they were then. */
  private record Open(long lastNumber, Collection<BookingRecord> bookings) {}

  private record Item(BookingRecord booking, Kind kind, long minor) {}

  private final ReportSources sources;

  OwedReports(ReportSources sources) {
    this.sources = sources;
  }

  OwedReport report(int maxItems, CallContext call) {
    var report = OwedReport.newBuilder();
    var items = new ArrayList<Item>();
    for (var group : sources.seats().all()) {
      var open = open(group, call);
      report.addEnds(
          LedgerPosition.newBuilder().setGroup(group.group().value()).setNumber(open.lastNumber()));
      open.bookings().stream().flatMap(OwedReports::items).forEach(items::add);
    }
    long timeMs =
        readAgain(sources.seats().groupOf(BookingName.ORDERS), SeatGroupView::timeMs, call);
    items.stream()
        .map(item -> item.booking().getCurrency())
        .distinct()
        .sorted()
        .forEach(currency -> report.addTotals(totals(currency, items, timeMs)));
    readAgain(
            sources.seats().groupOf(BookingName.ORDERS), view -> view.orders().openVouchers(), call)
        .forEach((currency, balances) ->
            report
                .addVouchersBuilder()
                .setCount(balances.getCount())
                .setBalance(MoneyCodec.toProto(balances.getSum(), currency)));
    items.sort(
        Comparator.<Item>comparingLong(item -> item.booking().getCreateTimeMillis())
            .thenComparing(item -> item.booking().getBookingId()));
    var listed = items.subList(0, Math.min(maxItems, items.size()));
    addItems(report, listed, timeMs, call);
    return report.setOmittedCount(items.size() - listed.size()).build();
  }

  /**
   * Those that are owed money at the counter may be archived, so they are read in steps. The last
   * step reads again what has changed meanwhile.
   */
  private static Open open(Replica<SeatGroupView> group, CallContext call) {
    long firstNumber = read(group, view -> view.ledger().lastNumber(), call) + 1;
    var byName = new HashMap<String, BookingRecord>();
    var step = payoutsAfter("", group, call);
    while (!step.isEmpty()) {
      step.forEach(booking -> byName.put(name(booking), booking));
      step =
          payoutsAfter(
              CounterItems.position(step.getLast().getEventId(), step.getLast().getBookingId()),
              group,
              call);
    }
    var last = readAgain(group, view -> changedOrPending(view, firstNumber), call);
    last.bookings().forEach(booking -> byName.put(name(booking), booking));
    return new Open(last.lastNumber(), byName.values());
  }

  private static List<BookingRecord> payoutsAfter(
      String position, Replica<SeatGroupView> group, CallContext call) {
    var page = new CounterView.Page("", position, EventBookingScan.BOOKINGS_PER_STEP);
    return readAgain(group, view -> view.counter().payoutsDue(page), call);
  }

  private static Open changedOrPending(SeatGroupView view, long firstNumber) {
    var bookings = new ArrayList<>(view.pendingSettlements(Integer.MAX_VALUE));
    bookings.addAll(view.withOpenReversals(Integer.MAX_VALUE));
    long lastNumber = view.ledger().lastNumber();
    view.ledger()
        .range(firstNumber, lastNumber)
        .filter(record ->
            record.hasRefund()
                || record.getType() == LedgerRecord.Type.TYPE_INVOICE_PAYMENT
                || record.getType() == LedgerRecord.Type.TYPE_METHOD_CORRECTION)
        .flatMap(
            record -> view.booking(record.getEvent().getEventId(), record.getBookingId()).stream())
        .forEach(bookings::add);
    return new Open(lastNumber, bookings);
  }

  private static Stream<Item> items(BookingRecord booking) {
    var share = Balance.shareOf(booking);
    long failed = share.get(Balance.Line.OWED_AFTER_FAILURE);
    long atCounter = share.get(Balance.Line.OWED_AT_COUNTER);
    long atSite = share.get(Balance.Line.OWED_BY_SITE);
    return Stream.of(
            new Item(booking, Kind.KIND_PENDING, share.refundsDue() - failed - atCounter - atSite),
            new Item(booking, Kind.KIND_AT_SITE, atSite),
            new Item(booking, Kind.KIND_AT_COUNTER, atCounter),
            new Item(booking, Kind.KIND_RETURNED_BY_BANK, failed))
        .filter(item -> item.minor() > 0);
  }

  private static OwedTotals totals(String currency, List<Item> items, long timeMs) {
    var own = items.stream().filter(item -> item.booking().getCurrency().equals(currency)).toList();
    long resendable =
        own.stream()
            .filter(item -> item.kind() == Kind.KIND_RETURNED_BY_BANK)
            .flatMap(item -> FailedRefunds.resendable(item.booking(), timeMs).stream())
            .mapToLong(RefundRecord::getAmountMinor)
            .sum();
    return OwedTotals.newBuilder()
        .setResendable(MoneyCodec.toProto(resendable, currency))
        .setTotal(sum(own, kind -> true, currency))
        .setPending(sum(own, Kind.KIND_PENDING::equals, currency))
        .setReturnedByBank(sum(own, Kind.KIND_RETURNED_BY_BANK::equals, currency))
        .setAtCounter(sum(own, Kind.KIND_AT_COUNTER::equals, currency))
        .setAtSite(sum(own, Kind.KIND_AT_SITE::equals, currency))
        .build();
  }

  private static Money sum(List<Item> items, Predicate<Kind> is, String currency) {
    return MoneyCodec.toProto(
        items.stream().filter(item -> is.test(item.kind())).mapToLong(Item::minor).sum(), currency);
  }

  private void addItems(
      OwedReport.Builder report, List<Item> items, long timeMs, CallContext call) {
    Map<String, RecordedEvent> events = new HashMap<>();
    Function<String, RecordedEvent> eventOf =
        eventId ->
            events.computeIfAbsent(
                eventId,
                id ->
                    readAgain(sources.seats().groupOf(id), view -> sources.event(view, id), call));
    var people = sources.people(items.stream().map(item -> buyerOf(item.booking())).toList(), call);
    var purchases =
        await(
            PurchaseReader.read(
                items.stream().map(Item::booking).toList(), sources.seats(), call.timeout()));
    for (var item : items) {
      var booking = item.booking();
      var purchase = purchases.of(booking);
      boolean hasFailed = item.kind() == Kind.KIND_RETURNED_BY_BANK;
      report
          .addItemsBuilder()
          .setBooking(name(booking))
          .setBookingNumber(BookingNumber.of(booking.getEventId(), booking.getBookingId()))
          .setEvent(eventOf.apply(booking.getEventId()))
          .addAllRefundedEvents(refundedEvents(booking, purchase).map(eventOf).toList())
          .setBuyer(people.of(booking, buyerOf(booking)))
          .setKind(item.kind())
          .setBalance(BalanceMessages.of(purchase))
          .setAmount(MoneyCodec.toProto(item.minor(), booking.getCurrency()))
          .addAllFailureReasons(hasFailed ? FailedRefunds.reasons(booking) : List.of())
          .setResendable(hasFailed && !FailedRefunds.resendable(booking, timeMs).isEmpty());
    }
  }

  /** Returns the ids of the events whose tickets have handed an open refund to this payer. */
  private static Stream<String> refundedEvents(BookingRecord payer, Purchase purchase) {
    var own = BookingRefs.of(payer);
    return purchase.members().stream()
        .filter(member -> !member.hasOrder() && !BookingRefs.of(member).equals(own))
        .filter(member ->
            hasHandedBackUntraced(member, payer)
                || purchase.refundsOf(member).all().stream()
                    .anyMatch(share -> share.isDue() && BookingRefs.of(share.payer()).equals(own)))
        .map(BookingRecord::getEventId)
        .distinct();
  }

  /** An exchange without {@code pay_later} does not record which refund a hand-back has become. */
  private static boolean hasHandedBackUntraced(BookingRecord member, BookingRecord payer) {
    return !payer.hasOrder()
        && Exchanges.find(payer, BookingRefs.of(member))
            .filter(exchange -> !exchange.getTraced() && exchange.getHandedBackMinor() > 0)
            .isPresent();
  }

  private static String name(BookingRecord booking) {
    return ResourceNames.booking(booking.getEventId(), booking.getBookingId());
  }
}
