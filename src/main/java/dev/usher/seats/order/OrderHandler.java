package dev.usher.seats.order;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.HandBacks;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.core.SetOffs;
import dev.usher.seats.counter.TillMoney;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.proto.AcceptHandBack;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.OpenOrder;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.PayOrderAtCounter;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.PurchaseDue;
import dev.usher.seats.proto.RecordDelivery;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.restore.LostPaymentTable;
import dev.usher.seats.sale.AttemptHandler;
import dev.usher.seats.sale.OrderCommit;
import dev.usher.seats.sale.SaleModule;
import dev.usher.seats.subscription.SubscriptionTable;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The commands of an order in the first group, apart from those of its payment at the provider.
 *
 * <pre>
 *   open → COMMITTED → CONFIRMED → delivered
 *     │        └─────→ RELEASED     the capture has failed
 *     └──────────────→ REJECTED     refused, cancelled, fenced or late; or kept as reservations
 * </pre>
 */
record OrderHandler(
    OrderTable orders,
    VoucherTable vouchers,
    SaleModule sale,
    SeatCore core,
    TillMoney till,
    MailTables mail,
    SubscriptionTable subscriptions,
    LostPaymentTable lost) {
  private Bookkeeper books() {
    return core.books();
  }

  SeatResult open(long index, long timeMs, String id, OpenOrder command) {
    var terms = command.getTerms();
    var known = orders.find(id).orElse(null);
    if (known != null) {
      return !known.record().hasOrder()
              || known.terms().getRequestDigest().equals(terms.getRequestDigest())
          ? current(id)
          : SeatResults.refused(
              ErrorReason.REQUEST_ID_REUSED,
              Orders.name(id),
              "This request id has made another order; use a new one.");
    }
    var order =
        CommitBooking.newBuilder()
            .setEventId(BookingName.ORDERS)
            .setBookingId(id)
            .setUserId(command.getUserId())
            .setCurrency(command.getCurrency());
    var malformed =
        SeatCommandChecks.order(order.build())
            .or(() -> SeatCommandChecks.text("purchase", terms.getPurchase().getBuyerOrderNumber()))
            .or(() -> command.hasRefusal() ? Optional.empty() : OrderChecks.check(command, timeMs));
    if (malformed.isPresent()) {
      return SeatResults.refused(malformed.get());
    }
    var attempt =
        PaymentAttempt.newBuilder()
            .setOrder(order.setTotalMinor(Orders.moneyMinor(terms)))
            .setTerms(terms)
            .setCreateTimeMillis(timeMs)
            .setExpireTimeMillis(
                command.getPayByMillis() == 0
                    ? timeMs + command.getTtlMillis()
                    : command.getPayByMillis())
            .setRevision(index)
            .build();
    var refusal =
        command.hasRefusal()
            ? Optional.of(command.getRefusal())
            : check(timeMs, attempt).or(() -> checkWaiting(command));
    sale.attempts().put(attempt);
    if (refusal.isPresent()) {
      return refuse(index, timeMs, id, refusal.get());
    }
    vouchers.reserve(id, terms);
    if (command.getPayByMillis() != 0 && !terms.getNoCustomer()) {
      mail.queueAll(timeMs, List.of(MailRules.confirmation(StoredOrder.of(attempt).record())));
    }
    return current(id);
  }

  private Optional<Refusal> check(long timeMs, PaymentAttempt attempt) {
    if (!sale.attempts().hasRoomFor(attempt)) {
      return Optional.of(SeatResults.groupFull("unfinished payments", SeatLimits.MAX_ATTEMPTS));
    }
    return orders.isFull()
        ? Optional.of(SeatResults.groupFull("undelivered orders", OrderTable.MAX_UNDELIVERED))
        : vouchers
            .check(timeMs, attempt.getTerms(), attempt.getOrder().getCurrency())
            .or(() -> subscriptions.checkRoom(attempt.getTerms().getSubscriptionWrite()));
  }

  private Optional<Refusal> checkWaiting(OpenOrder command) {
    return command.getPayByMillis() == 0
            || sale.attempts().ofEvent(BookingName.ORDERS).stream()
                    .filter(open -> !open.getTerms().getStaffUserId().isEmpty())
                    .count()
                < Orders.MAX_WAITING
        ? Optional.empty()
        : Optional.of(SeatResults.groupFull("open orders", Orders.MAX_WAITING));
  }

  SeatResult refuse(long index, long timeMs, String id, Refusal refusal) {
    orders
        .find(id)
        .flatMap(StoredOrder::attempt)
        .ifPresent(open -> {
          var ended = sale.rejections().end(index, timeMs, open, AttemptHandler.bounded(refusal));
          if (refusal.getReason().equals(ErrorReason.EVENT_CANCELLED.name())
              && wasPromised(open)
              && core.version().has(ClusterFeature.BILLS)) {
            mail.queueAll(timeMs, List.of(MailRules.cancelledOrder(ended)));
          }
        });
    return current(id);
  }

  /** Whether its customer was asked to pay it later, unlike in a sale at the till. */
  private static boolean wasPromised(PaymentAttempt open) {
    var terms = open.getTerms();
    return !terms.getStaffUserId().isEmpty()
        && !terms.getNoCustomer()
        && terms.getPartsCount() > 0
        && open.getExpireTimeMillis()
            != open.getCreateTimeMillis() + Orders.TILL_SALE_TTL.toMillis();
  }

  SeatResult keep(long index, long timeMs, String id) {
    var open =
        orders
            .find(id)
            .flatMap(StoredOrder::attempt)
            .filter(found -> found.getTerms().hasKeeping())
            .orElse(null);
    if (open == null) {
      return current(id);
    }
    var write = open.getTerms().getSubscriptionWrite();
    if (subscriptions.isOutdated(write)) {
      return refuse(index, timeMs, id, Subscriptions.changedMeanwhile());
    }
    subscriptions.write(index, write);
    sale.attempts()
        .put(open.toBuilder().setTerms(open.getTerms().toBuilder().setKept(true)).build());
    var name = Orders.name(id);
    return refuse(
        index,
        timeMs,
        id,
        SeatResults.refusal(
            ErrorReason.NOT_RESERVED, name + " has become reservations; pay those.", "name", name));
  }

  /** Writes the subscriptions of an order in the entry that makes it paid. */
  void afterRecord(long timeMs, LedgerRecord record, BookingRecord before, BookingRecord after) {
    if (record.getType() == LedgerRecord.Type.TYPE_ORDER) {
      subscriptions.write(record.getRevision(), after.getOrder().getSubscriptionWrite());
    }
  }

  SeatResult pay(long index, long timeMs, String id, PayOrderAtCounter command) {
    if (command.getBySetOff()) {
      return leaveToSetOff(index, timeMs, id, command.getDue());
    }
    var order =
        orders
            .find(id)
            .filter(found -> !found.terms().getStaffUserId().isEmpty())
            .filter(found -> found.kind() != StoredOrder.Kind.SUBSCRIPTION_CHANGE)
            .orElse(null);
    if (order == null) {
      return notFound(id);
    }
    if (!order.isOpen()) {
      return !order.isPaid()
              || order.record().getCounter().getRequestId().equals(command.getRequestId())
          ? current(id)
          : SeatResults.refused(
              ErrorReason.NOT_RESERVED,
              Orders.name(id),
              Orders.name(id)
                  + (Invoices.open(order.record()) > 0
                      ? " has an open invoice; record its money as that of an invoice."
                      : " is paid already; take no money."));
    }
    var due = order.attempt().orElseThrow().getOrder();
    boolean isOtherAmount =
        !command.hasLostPayment()
            && TillMoney.checkExpected(
                    command.getReceived(), due.getTotalMinor(), due.getCurrency())
                .isPresent();
    var refusal =
        SeatCommandChecks.ids(
                "staff_user_id", command.getStaffUserId(), "request_id", command.getRequestId())
            .or(() ->
                isOtherAmount ? checkOtherAmount(order, command) : checkPrice(order, command));
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    var draft = BookingTable.newRecord(index, timeMs, due);
    draft
        .getCounterBuilder()
        .setNoCustomer(order.terms().getNoCustomer())
        .setRequestId(command.getRequestId());
    var commit = new OrderCommit(sale.attempts(), sale.rejections(), books());
    if (command.hasLostPayment()) {
      var money = lost.spend(command.getLostPayment(), due.getTotalMinor());
      return SeatResults.done(
          commit.sell(index, timeMs, draft, money, by(command.getStaffUserId())));
    }
    if (!isOtherAmount) {
      TillMoney.invoice(timeMs, draft, command.getInvoiceDays());
      if (command.hasDue() && Invoices.has(draft)) {
        Invoices.leaveOpen(timeMs, draft, command.getDue());
      }
      Invoices.noteOrderNumber(draft, command.getBuyerOrderNumber());
      var money = till.take(due.getTotalMinor(), command.getPaymentsList(), command.getShift());
      return SeatResults.done(
          commit.sell(index, timeMs, draft, money, by(command.getStaffUserId())));
    }
    Invoices.leaveOpen(timeMs, draft, command.getDue());
    var invoiced = commit.sell(index, timeMs, draft, List.of(), by(command.getStaffUserId()));
    var record = by(command.getStaffUserId()).setType(LedgerRecord.Type.TYPE_INVOICE_PAYMENT);
    var money =
        till.take(command.getReceived().getMinor(), command.getPaymentsList(), command.getShift());
    var paid = SetOffs.receive(invoiced, timeMs, money, record);
    return SeatResults.done(books().put(index, timeMs, invoiced, paid, List.of(record)));
  }

  /** Sells an order that makes up for a cancelled night, and leaves its price to a set-off. */
  private SeatResult leaveToSetOff(long index, long timeMs, String id, PurchaseDue due) {
    var order = orders.find(id).orElse(null);
    if (order == null || !order.isOpen()) {
      return current(id);
    }
    var refusal =
        order.terms().getOldTickets().getMakeUp()
            ? till.checkInvoice(Invoices.DEFAULT_DAYS, List.of())
            : SeatCommandChecks.malformed("by_set_off", "only for a cancelled night");
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    var draft = BookingTable.newRecord(index, timeMs, order.attempt().orElseThrow().getOrder());
    SetOffs.markSetsOff(draft);
    if (draft.getTotalMinor() > 0) {
      Invoices.leaveOpen(timeMs, draft, due);
    }
    var commit = new OrderCommit(sale.attempts(), sale.rejections(), books());
    return SeatResults.done(commit.sell(index, timeMs, draft, List.of(), Bookkeeper.byBuyer()));
  }

  private Optional<Refusal> checkPrice(StoredOrder order, PayOrderAtCounter command) {
    if (command.hasLostPayment()) {
      var payment = command.getLostPayment();
      boolean isLate =
          orders.find(payment.getLateOrderId()).filter(late -> !late.isOpen()).isPresent();
      return lost.check(
          payment, isLate, order.record().getTotalMinor(), order.record().getCurrency());
    }
    return command.getInvoiceDays() != 0
        ? checkInvoice(order.terms(), command)
        : till.check(
            order.record().getTotalMinor(),
            order.record().getCurrency(),
            command.getPaymentsList(),
            command.getShift());
  }

  /**
   * A gift could be spent before it is paid, so an order with gifts takes no less than its price.
   */
  private Optional<Refusal> checkOtherAmount(StoredOrder order, PayOrderAtCounter command) {
    var due = order.record();
    var received = command.getReceived();
    if (!received.getCurrency().equals(due.getCurrency())
        || (received.getMinor() < due.getTotalMinor() && order.terms().getGiftsCount() > 0)) {
      return Optional.of(SeatResults.priceChanged(due.getTotalMinor(), due.getCurrency()));
    }
    return till.checkInvoice(Invoices.DEFAULT_DAYS, List.of())
        .or(() ->
            till.checkReceived(
                received.getMinor(),
                due.getCurrency(),
                command.getPaymentsList(),
                command.getShift()));
  }

  private Optional<Refusal> checkInvoice(OrderTerms terms, PayOrderAtCounter command) {
    return terms.getGiftsCount() > 0
        ? SeatCommandChecks.malformed("invoice_days", "not for an order with gifts")
        : till.checkInvoice(command.getInvoiceDays(), command.getPaymentsList());
  }

  SeatResult recordDelivery(long index, long timeMs, String id, RecordDelivery command) {
    var order = orders.findPaid(id).filter(paid -> !paid.getOrder().getDelivered()).orElse(null);
    if (order == null) {
      return current(id);
    }
    var delivered = order.toBuilder();
    delivered.getOrderBuilder().setDelivered(true);
    var records = new ArrayList<LedgerRecord.Builder>();
    for (var part : order.getExchangesList()) {
      if (command.getMissingList().contains(part.getNewBooking())) {
        var all =
            AcceptHandBack.newBuilder()
                .setNewBooking(part.getNewBooking())
                .setRefundNumber(Orders.REFUND_OF_MISSING_PART)
                .setAmountMinor(part.getCarriedMinor() - part.getHandedBackMinor());
        records.add(HandBacks.accept(delivered, timeMs, all.build()));
      }
    }
    records.add(Bookkeeper.record(LedgerRecord.Type.TYPE_DELIVERY));
    return SeatResults.done(books().put(index, timeMs, order, delivered, records));
  }

  /**
   * @param staffUserId empty for the buyer
   */
  static LedgerRecord.Builder by(String staffUserId) {
    return staffUserId.isEmpty()
        ? Bookkeeper.byBuyer()
        : Bookkeeper.byStaff(
            LedgerRecord.newBuilder(), StaffAction.newBuilder().setUserId(staffUserId).build());
  }

  private SeatResult current(String id) {
    return orders
        .find(id)
        .map(order -> {
          var done = Done.newBuilder();
          order.attempt().ifPresentOrElse(done::setAttempt, () -> done.setBooking(order.record()));
          order.refusal().ifPresent(done::setRefusal);
          return SeatResult.newBuilder().setDone(done).build();
        })
        .orElseGet(() -> notFound(id));
  }

  static SeatResult notFound(String id) {
    return SeatResults.refused(SeatResults.notFound(Orders.name(id)));
  }
}
