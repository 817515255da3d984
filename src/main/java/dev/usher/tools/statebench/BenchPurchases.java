package dev.usher.tools.statebench;

import static dev.usher.tools.statebench.BenchReplica.eventId;

import com.google.protobuf.ByteString;
import dev.usher.booking.exchange.ExchangeOrder;
import dev.usher.booking.exchange.ExchangeSaga;
import dev.usher.booking.order.Basket;
import dev.usher.booking.order.OrderQuote;
import dev.usher.booking.order.OrderSaga;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.ExchangeCommand;
import dev.usher.seats.proto.ExpectedAmount;
import dev.usher.seats.proto.FenceShift;
import dev.usher.seats.proto.GiftRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.PayBooking;
import dev.usher.seats.proto.PayOrderAtCounter;
import dev.usher.seats.proto.RecordBankTransfer;
import dev.usher.seats.proto.RecordPayout;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SellTickets;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SetSeries;
import dev.usher.seats.proto.ShiftRef;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Makes orders, and sells at the counter. The quotes and sagas of a node decide the log entries of
 * an order and an exchange. Events are named by their numbers.
 */
final class BenchPurchases {
  private static final String CURRENCY = "EUR";
  private static final long GIFT_MINOR = 5_000;
  private static final int INVOICE_DAYS = 30;
  private static final Duration TTL = Duration.ofMinutes(10);
  private static final ByteString DIGEST =
      ByteString.copyFrom(new byte[SeatLimits.MAX_ORDER_DIGEST_BYTES]);
  private static final MoneyMovement CASH =
      MoneyMovement.newBuilder().setMethod(MoneyMovement.Method.METHOD_CASH).build();

  /** Seats of one event. */
  record Seats(int event, List<String> ids) {}

  private final BenchReplica replica;
  private final SeatSteps log;
  private final OrderSaga orders;
  private ShiftRef shift =
      ShiftRef.newBuilder().setTillId("main").setNumber(1).setCurrency(CURRENCY).build();
  private long ids;

  BenchPurchases(BenchReplica replica) {
    this.replica = replica;
    this.log = new SeatSteps(replica.groups(), TTL);
    this.orders = new OrderSaga(log);
  }

  /** Closes the till's shift. Later money goes into the next one. */
  void closeShift() {
    apply(SeatCommand.newBuilder().setFenceShift(FenceShift.newBuilder().setShift(shift)));
    shift = shift.toBuilder().setNumber(shift.getNumber() + 1).build();
  }

  /** Orders the seats online, and pays by card what the vouchers leave. */
  void order(String userId, List<Seats> parts, long donationMinor, List<String> voucherIds) {
    var terms = OrderTerms.newBuilder().setDonationMinor(donationMinor);
    for (var seats : parts) {
      var hold = hold(userId, seats);
      apply(SeatCommand.newBuilder().setCreateHold(hold));
      terms.addParts(part(hold));
    }
    payOnline(begin(userId, terms, voucherIds));
  }

  /** Buys a gift voucher online, and returns its id. */
  String buyGift(String userId) {
    var gift = GiftRecord.newBuilder().setVoucherId(id('v')).setAmountMinor(GIFT_MINOR);
    payOnline(begin(userId, OrderTerms.newBuilder().addGifts(gift), List.of()));
    return gift.getVoucherId();
  }

  void saveSeries(String seriesId, String renewedId, List<Integer> events) {
    var series =
        SeriesRecord.newBuilder()
            .setSeriesId(seriesId)
            .setRenewedSeriesId(renewedId)
            .setDisplayName("Fridays")
            .addAllEventIds(events.stream().map(BenchReplica::eventId).toList())
            .setSameSeat(true)
            .setCurrency(CURRENCY)
            .setPublished(true);
    long priceMinor = events.size() * BenchReplica.PRICE_MINOR * 4 / 5;
    series.addPricesBuilder().setCategory("Stalls").setPriceMinor(priceMinor);
    apply(SeatCommand.newBuilder().setSetSeries(SetSeries.newBuilder().setSeries(series)));
  }

  /** Deletes a series whose dates are over. */
  void deleteSeries(String seriesId) {
    var command = SetSeries.newBuilder().setDeletes(true).setDropsSubscriptions(true);
    command.setSeries(replica.host().view().orders().series(seriesId).orElseThrow());
    apply(SeatCommand.newBuilder().setSetSeries(command));
  }

  /** Sells a subscription at the counter, for cash. */
  void subscribe(String userId, String seriesId, List<Seats> dates) {
    var terms = OrderTerms.newBuilder().setStaffUserId(BenchReplica.STAFF);
    for (var seats : dates) {
      var hold = hold(BenchReplica.STAFF, seats);
      hold.getSeriesBuilder().setSeriesId(seriesId);
      apply(SeatCommand.newBuilder().setHoldAtCounter(hold));
      terms.addParts(part(hold));
    }
    var payment =
        PayOrderAtCounter.newBuilder()
            .setStaffUserId(BenchReplica.STAFF)
            .setRequestId(id('q'))
            .addPayments(CASH)
            .setShift(shift);
    deliver(join(orders.pay(begin(userId, terms, List.of()), payment.build())));
  }

  BookingRef sell(String userId, Seats seats) {
    return sell(sale(userId, seats).addPayments(CASH).setShift(shift));
  }

  BookingRef reserve(String userId, Seats seats, long payByMs) {
    return sell(sale(userId, seats).setPayByMillis(payByMs));
  }

  void payReservation(BookingRef booking) {
    var payment =
        PayBooking.newBuilder()
            .setEventId(booking.getEventId())
            .setBookingId(booking.getBookingId())
            .setStaffUserId(BenchReplica.STAFF)
            .setRequestId(id('q'))
            .addPayments(CASH)
            .setShift(shift);
    apply(SeatCommand.newBuilder().setPayBooking(payment));
  }

  BookingRef invoice(String userId, Seats seats) {
    return sell(sale(userId, seats).setInvoiceDays(INVOICE_DAYS));
  }

  void payInvoice(BookingRef booking) {
    var found = replica.host().view().booking(booking.getEventId(), booking.getBookingId());
    var transfer =
        RecordBankTransfer.newBuilder()
            .setEventId(booking.getEventId())
            .setBookingId(booking.getBookingId())
            .setStaffUserId(BenchReplica.STAFF)
            .setRequestId(id('q'))
            .setAmountMinor(found.orElseThrow().getTotalMinor())
            .setCurrency(CURRENCY);
    apply(SeatCommand.newBuilder().setRecordBankTransfer(transfer));
  }

  /** Exchanges all tickets of a booking at the counter. The new ones must not cost more. */
  void exchange(BookingRef old, Seats seats) {
    var lock = ExchangeCommand.newBuilder().setBooking(old);
    lock.getLockBuilder()
        .setNewBooking(BookingRefs.of(eventId(seats.event()), id('c')))
        .setStaffUserId(BenchReplica.STAFF)
        .setOrderDigest(DIGEST);
    var terms = SellTickets.newBuilder().setSeats(choice(BenchReplica.STAFF, seats)).build();
    join(new ExchangeSaga(log.seats(), TTL).run(new ExchangeOrder(lock.build(), terms)));
    replica.countBookings(1);
  }

  /** Pays in cash what a booking is owed. */
  void payOut(BookingRef booking) {
    var payout =
        RecordPayout.newBuilder()
            .setEventId(booking.getEventId())
            .setBookingId(booking.getBookingId())
            .setStaffUserId(BenchReplica.STAFF)
            .setRequestId(id('q'))
            .setMoney(CASH)
            .setShift(shift);
    apply(SeatCommand.newBuilder().setRecordPayout(payout));
  }

  private SellTickets.Builder sale(String userId, Seats seats) {
    return SellTickets.newBuilder()
        .setSeats(choice(BenchReplica.STAFF, seats))
        .setBookingId(id('c'))
        .setUserId(userId)
        .setOrderDigest(DIGEST);
  }

  private BookingRef sell(SellTickets.Builder sale) {
    apply(SeatCommand.newBuilder().setSellTickets(sale));
    replica.countBookings(1);
    return BookingRefs.of(sale.getSeats().getEventId(), sale.getBookingId());
  }

  private static CreateHold.Builder choice(String userId, Seats seats) {
    return CreateHold.newBuilder()
        .setEventId(eventId(seats.event()))
        .setUserId(userId)
        .addAllSeatIds(seats.ids());
  }

  private CreateHold.Builder hold(String userId, Seats seats) {
    return choice(userId, seats).setHoldId(id('h')).setTtlMillis(TTL.toMillis());
  }

  private OrderPart.Builder part(CreateHold.Builder hold) {
    return OrderPart.newBuilder()
        .setHoldId(hold.getHoldId())
        .setBooking(BookingRefs.of(hold.getEventId(), id('p')));
  }

  private StoredOrder begin(String userId, OrderTerms.Builder terms, List<String> voucherIds) {
    var wanted = terms.setRequestDigest(DIGEST).build();
    var anyAmount = ExpectedAmount.getDefaultInstance();
    var basket = new Basket(id('o'), userId, wanted, CURRENCY, voucherIds, anyAmount, TTL, false);
    return join(orders.begin(basket.orderId(), join(OrderQuote.of(basket, log))));
  }

  private void payOnline(StoredOrder order) {
    replica.payByCard(
        CommitBooking.newBuilder()
            .setEventId(BookingName.ORDERS)
            .setBookingId(order.id())
            .setUserId(order.record().getUserId())
            .setTotalMinor(order.record().getTotalMinor()),
        "pi_" + id('i').substring(0, 24));
    deliver(join(orders.read(order.id())).orElseThrow());
  }

  private void deliver(StoredOrder order) {
    join(orders.finish(order));
    replica.countBookings(order.terms().getPartsCount());
  }

  private void apply(SeatCommand.Builder command) {
    replica.apply(command);
  }

  private String id(char kind) {
    return BenchReplica.id(kind, ++ids);
  }

  /** The replica answers on this thread, so the stage is done. */
  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
