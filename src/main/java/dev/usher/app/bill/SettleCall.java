package dev.usher.app.bill;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Message;
import com.google.type.Money;
import dev.usher.api.counter.v1.Tender;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.OrderItems;
import dev.usher.api.order.v1.PayOrderRequest;
import dev.usher.api.order.v1.SellOrderRequest;
import dev.usher.api.order.v1.SettleRequest;
import dev.usher.api.order.v1.SettleResponse;
import dev.usher.app.MoneyCodec;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.app.booking.CreditRpcHandler;
import dev.usher.app.counter.PurchaseMembers;
import dev.usher.app.counter.TillPayment;
import dev.usher.app.order.CollectedSeats;
import dev.usher.app.order.CounterOrderRpcHandler;
import dev.usher.app.order.OrderReads;
import dev.usher.app.order.TillOrTransfer;
import dev.usher.auth.Role;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.SettleSteps;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.booking.tender.TicketTender;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.replica.GroupUnavailableException;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RecordPayout;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.SettleBooking;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.seats.purchase.SetOffPlan;
import dev.usher.text.MoneyDecimals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One call of Settle. Reservations and an open order are paid by the order's saga, and lapsed
 * reservations by {@link LateSettlement}. For tickets that are issued, {@link SettleSteps} prepares
 * the purchases, and then one entry moves the money.
 */
final class SettleCall {
  /** Each round finishes a level of refunds or of set-offs, or has lost a race with a colleague. */
  private static final int MAX_ROUNDS = 40;

  /** Of a user's bookings in one group, only the newest are asked what they owe. */
  private static final int BOOKINGS_READ = 200;

  static final int MAX_PAYMENTS_TO_JOIN = 50;

  private final SettleRequest in;
  private final CounterOrderRpcHandler orders;
  private final OrderReads reads;
  private final CallContext call;
  private final String requestId;
  private final List<BookingRef> named = new ArrayList<>();
  private List<Purchase> purchases = List.of();

  SettleCall(SettleRequest in, CounterOrderRpcHandler orders, OrderReads reads, CallContext call) {
    this.in = in;
    this.orders = orders;
    this.reads = reads;
    this.call = call;
    this.requestId = ResourceIds.counterRequestId(call.userId(), in.getRequestId());
  }

  SettleResponse run() {
    parse();
    var open = openOrder();
    if (open.isPresent()) {
      refuseWhatNeedsIssuedTickets();
      refuseSeats();
      return in.getValidateOnly()
          ? preview(Balance.shareOf(open.get()), open.get().record())
          : payOrder(open.get().isOpen() ? in.getExpectedBalance() : moneyOf(open.get().record()));
    }
    read();
    members().forEach(member -> PurchaseMembers.requireNotReplaced(member, call));
    requireOneCustomer();
    if (members().stream().anyMatch(member -> member.getCounter().getLapsed())) {
      refuseWhatNeedsIssuedTickets();
      return settleLapsed();
    }
    var orderId = ResourceIds.orderId(call.userId(), in.getRequestId());
    boolean isReserved = members().stream().allMatch(Reservations::isOpen);
    boolean sells =
        isReserved || members().stream().anyMatch(member -> Orders.isPartOf(member, orderId));
    if (!sells) {
      refuseSeatsOfEndedReservation();
      refuseSeats();
    }
    var due = isReserved && in.getSeatsCount() > 0 ? collected() : balance();
    if (in.getValidateOnly()) {
      return preview(due, members().getFirst());
    }
    if (sells) {
      refuseWhatNeedsIssuedTickets();
      return payReservations(
          members().stream()
              .filter(member -> BookingRefs.of(member).equals(Orders.ref(orderId)))
              .findFirst()
              .map(SettleCall::moneyOf)
              .orElse(in.getExpectedBalance()));
    }

    var settled = settle();
    try {
      return outcome(settled);
    } catch (SeatSteps.StepException | GroupUnavailableException leftToRecovery) {
      throw ApiErrors.outcomeUnknown();
    }
  }

  private SettleResponse settleLapsed() {
    var late = new LateSettlement(in, members(), reads, call);
    if (in.getValidateOnly()) {
      return preview(late.preview(), members().getFirst());
    }
    var order = late.sell();
    named.clear();
    addName(order.getName(), "name");
    return sold(order);
  }

  /** Returns what the named seats of the open reservations cost. */
  private Balance collected() {
    var seats = CollectedSeats.of(members(), in.getSeatsList(), "seats", call).iterator();
    var shares = new ArrayList<Balance>();
    members()
        .forEach(each -> shares.add(Balance.ofReserved(Reservations.withOnly(each, seats.next()))));
    return Balance.sums(shares.stream()).getFirst();
  }

  private boolean forgives() {
    return !in.getForgiveReason().isEmpty() && !in.getValidateOnly();
  }

  private void refuseWhatNeedsIssuedTickets() {
    if (forgives()) {
      call.fields().add("forgive_reason", "is only for tickets that are issued");
    }
    if (onlySetsOff() && !in.getValidateOnly()) {
      call.fields().add("received", "can be 0 only for tickets that are issued");
    }
    call.check();
  }

  private ForgivenRest rest() {
    return ForgivenRest.parse(in, call);
  }

  /** The reservation may have been paid or cancelled since the caller has chosen its seats. */
  private void refuseSeatsOfEndedReservation() {
    if (in.getSeatsCount() > 0 && members().stream().noneMatch(Reservations::isOpen)) {
      throw ApiErrors.refusal(Reservations.checkOpen(members().getFirst()).orElseThrow());
    }
  }

  private void refuseSeats() {
    if (in.getSeatsCount() > 0) {
      call.fields().add("seats", "is only for reservations");
    }
    call.check();
  }

  private void parse() {
    var fields = call.fields();
    addName(in.getName(), "name");
    if (in.getOtherNamesCount() >= Orders.MAX_PARTS) {
      fields.add(
          "other_names",
          "must have fewer than " + Orders.MAX_PARTS + " names",
          ViolationCode.OUT_OF_RANGE,
          0,
          Orders.MAX_PARTS - 1);
    } else {
      in.getOtherNamesList().forEach(name -> addName(name, "other_names"));
    }
    if (!in.getValidateOnly()) {
      fields.required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
      if (!in.hasExpectedBalance()) {
        fields.add("expected_balance", "is required", ViolationCode.REQUIRED);
      } else if (Stream.of(in.hasTender(), in.hasBankTransfer(), in.getAsVoucher())
                  .filter(has -> has)
                  .count()
              != 1
          && !onlySetsOff()
          && (in.hasReceived() || (expectedMinor() != 0 && !forgives()))) {
        fields.add("tender", "give one of tender, bank_transfer and as_voucher");
      } else if (in.getAsVoucher() && (in.hasReceived() || expectedMinor() > 0)) {
        fields.add("as_voucher", "is only for money that is owed");
      }
    }
    call.check();
  }

  private void addName(String name, String field) {
    var ids = ResourceNames.parseBookingOrOrder(name, field, call.fields());
    var ref = BookingRefs.of(ids.eventId(), ids.id());
    if (!named.contains(ref)) {
      named.add(ref);
    }
  }

  private long expectedMinor() {
    return MoneyCodec.parseSigned(in.getExpectedBalance(), "expected_balance", call.fields());
  }

  /** Whether nothing has arrived, and the purchases are only set off against each other. */
  private boolean onlySetsOff() {
    return in.hasReceived()
        && in.getOtherNamesCount() > 0
        && !(in.hasTender() || in.hasBankTransfer() || in.getAsVoucher())
        && MoneyCodec.parseSigned(in.getReceived(), "received", call.fields()) == 0;
  }

  private boolean isPayout() {
    return !in.hasReceived() && expectedMinor() < 0;
  }

  /** Returns the named order if it waits for its payment, or if this request has paid it. */
  private Optional<StoredOrder> openOrder() {
    var ref = named.getFirst();
    return named.size() > 1 || !Orders.isOrder(ref.getEventId())
        ? Optional.empty()
        : await(OrderReads.saga(call).read(ref.getBookingId()))
            .filter(order ->
                order.isOpen() || order.record().getCounter().getRequestId().equals(requestId));
  }

  private void read() {
    var found = await(PurchaseReader.readNamed(named, call.seats(), call.timeout()));
    purchases =
        named.stream()
            .map(ref ->
                found
                    .find(ref)
                    .filter(purchase -> !purchase.balance().currency().isEmpty())
                    .orElseThrow(() -> ApiErrors.notFound(BookingRefs.name(ref))))
            .distinct()
            .toList();
  }

  private List<BookingRecord> members() {
    return purchases.stream().flatMap(purchase -> purchase.members().stream()).toList();
  }

  private Balance balance() {
    return Balance.sums(purchases.stream().map(Purchase::balance)).getFirst();
  }

  private void requireOneCustomer() {
    if (purchases.size() == 1) {
      return;
    }
    var first = members().getFirst();
    var ids = call.readDirectory(view -> view.idsOfCustomer(first.getUserId()));
    if (!purchases.stream()
        .map(Purchase::first)
        .allMatch(each ->
            ids.contains(each.getUserId()) && each.getCurrency().equals(first.getCurrency()))) {
      call.fields()
          .add("other_names", "must be purchases of the same customer, in the same currency");
    }
    call.check();
  }

  private SettleResponse preview(Balance balance, BookingRecord own) {
    var ids = call.readDirectory(view -> view.idsOfCustomer(own.getUserId()));
    var refunding =
        call.readAllStale(view ->
            ids.stream()
                .flatMap(id ->
                    Stream.of(
                        UserBookingsQuery.newest(id, BOOKINGS_READ),
                        UserBookingsQuery.newestOrders(id, BOOKINGS_READ)))
                .flatMap(query -> view.bookingsOf(query).stream())
                .filter(each ->
                    each.getRefundsCount() > 0
                        && !BookingPayments.isPaidLate(each)
                        && each.getCurrency().equals(own.getCurrency()))
                .toList());
    var found = await(PurchaseReader.read(refunding, call.seats(), call.timeout()));
    var owing =
        refunding.stream()
            .map(found::of)
            .distinct()
            .filter(each ->
                each.balance().toSettle() < 0
                    && named.stream().noneMatch(ref -> each.member(ref).isPresent()))
            .toList();
    var response = answer(balance);
    BalanceMessages.set(
        response::setOwedElsewhere,
        -owing.stream().mapToLong(each -> each.balance().toSettle()).sum(),
        own.getCurrency());
    owing.stream()
        .limit(Orders.MAX_PARTS - 1)
        .forEach(each -> response.addOwingPurchases(each.name()));
    return response.build();
  }

  private SettleResponse.Builder answer(Balance balance) {
    var message = BalanceMessages.of(balance);
    if (purchases.size() == 1) {
      BalanceMessages.describe(purchases.getFirst(), message);
    }
    return SettleResponse.newBuilder().setBalance(message);
  }

  /**
   * Returns what the call that has paid this order expected. Its repetition may have read the
   * balance anew.
   */
  private static Money moneyOf(BookingRecord order) {
    return MoneyCodec.toProto(Orders.moneyMinor(order.getOrder()), order.getCurrency());
  }

  private SettleResponse payOrder(Money expected) {
    var request =
        withMoney(PayOrderRequest.newBuilder().setName(in.getName()).setExpectedMoney(expected))
            .build();
    return sold(orders.pay(request, call.withRequest(request)));
  }

  private SettleResponse payReservations(Money expected) {
    var items =
        OrderItems.newBuilder()
            .addAllReservations(named.stream().map(BookingRefs::name).toList())
            .addAllReservationSeats(in.getSeatsList());
    var request =
        withMoney(SellOrderRequest.newBuilder().setItems(items).setExpectedMoney(expected)).build();
    return sold(orders.sell(request, call.withRequest(request)));
  }

  /** Copies the fields that the requests of PayOrder and SellOrder share with this one. */
  private <B extends Message.Builder> B withMoney(B request) {
    in.getAllFields()
        .forEach((field, value) -> {
          if (Set.of("tender", "bank_transfer", "received", "request_id")
              .contains(field.getName())) {
            request.setField(
                request.getDescriptorForType().findFieldByName(field.getName()), value);
          }
        });
    return request;
  }

  private SettleResponse sold(Order order) {
    return ApiErrors.readBack(() -> {
      read();
      return answer(balance()).setOrder(order).build();
    });
  }

  /** Returns the member at which the money has moved, or nothing if a set-off was all. */
  private Optional<BookingRecord> settle() {
    var money = money();
    var steps = new SettleSteps(OrderReads.saga(call).log());
    boolean wasStale = false;
    for (int round = 0; round < MAX_ROUNDS; round++, read()) {
      var done = members().stream().filter(this::hasThisRequest).findFirst();
      if (done.isPresent()) {
        return done;
      }
      if (forgives() && !in.hasReceived() && balance().toSettle() == 0) {
        return Optional.empty(); // A repetition finds nothing left to forgive.
      }
      boolean isStale =
          !MoneyCodec.toProto(balance().toSettle(), balance().currency())
              .equals(in.getExpectedBalance());
      // A read can fall between the two entries of a set-off, so only a second one is believed.
      if (isStale && wasStale) {
        throw balanceChanged(in.getName(), balance());
      }
      wasStale = isStale;
      if (isStale) {
        continue;
      }
      requirePossible(money);
      if (await(steps.next(members(), isPayout()))) {
        continue;
      }
      if (forgives()) {
        rest().requirePossible(members(), call);
      }
      if (money.getMoneyCase() == SettleBooking.MoneyCase.MONEY_NOT_SET) {
        return Optional.empty();
      }
      var command =
          isPayout()
              ? SetOffPlan.commandFor(SetOffPlan.owing(members()).getFirst())
              : SetOffPlan.receiving(members(), money.getReceivedMinor());
      done = await(steps.propose(command.mergeFrom(money).build()));
      if (done.isPresent()) {
        return done;
      }
    }
    throw ApiErrors.outcomeUnknown();
  }

  private boolean hasThisRequest(BookingRecord member) {
    return member.getCounter().getSettleIdsList().contains(requestId);
  }

  static ApiErrors.CallException balanceChanged(String name, Balance balance) {
    long minor = balance.toSettle();
    var currency = balance.currency();
    var now =
        minor == 0
            ? "nothing is open"
            : MoneyDecimals.text(Math.abs(minor), currency)
                + (minor > 0 ? " is to pay" : " is owed");
    return ApiErrors.of(
        ErrorReason.PRICE_CHANGED,
        "The balance has changed: " + now + ". No money was recorded.",
        Map.of("name", name, "total", Long.toString(minor), "currency", currency));
  }

  /** Refuses before the first set-off what the last entry would refuse. */
  private void requirePossible(SettleBooking money) {
    if (members().stream().anyMatch(Reservations::isOpen)) {
      call.fields().add("other_names", "must be all reservations, or none");
    }
    // A repetition may expect the balance of 0 that its first call has left. A new call may not.
    if (in.getAsVoucher() && !isPayout()) {
      call.fields().add("as_voucher", "is only for money that is owed");
    }
    // The record of a failed purchase is purged, so it takes part in no set-off.
    if (purchases.size() > 1 && members().stream().anyMatch(BookingPayments::isPaidLate)) {
      call.fields().add("other_names", "must be empty for money that has bought nothing");
    }
    // A set-off is never refused, so the record of its receiver is bounded here.
    if (purchases.size() > 1
        && members().stream()
            .anyMatch(member -> BookingPayments.of(member).size() >= MAX_PAYMENTS_TO_JOIN)) {
      call.fields()
          .add(
              "other_names",
              "must be empty for a booking or order with "
                  + MAX_PAYMENTS_TO_JOIN
                  + " payments and set-offs");
    }
    if (money.getPayout().getCashPartMinor() > Math.abs(expectedMinor())) {
      call.fields().add("tender.cash_part", "must not be more than the payout");
    }
    call.check();
    if (money.getPayout().getShift().getClosed()
        || (money.getShift().getClosed() && money.getLateReason().isEmpty())) {
      var shift = in.getTender().getShift();
      throw ApiErrors.of(
          ErrorReason.SHIFT_CLOSED,
          shift + " is closed, so no money was recorded.",
          Map.of("name", shift));
    }
    if (in.getAsVoucher()) {
      CreditRpcHandler.requireRoomForCredit(call);
    }
  }

  /** Returns the last command without its booking. It has no money if a set-off is all. */
  private SettleBooking money() {
    var command = SettleBooking.newBuilder().setStaffUserId(call.userId()).setRequestId(requestId);
    if (forgives()) {
      command.setWithoutMail(rest().minor() > 0);
    }
    if (in.getAsVoucher()) {
      command.setAsVoucher(true);
    } else if (isPayout()) {
      command.setPayout(payout());
    } else if (in.hasReceived() ? !onlySetsOff() : expectedMinor() > 0 && !forgives()) {
      var way = tillOrTransfer();
      command
          .addAllPayments(way.payments())
          .setShift(way.shift())
          .setLateReason(
              call.fields().lines("late_reason", in.getLateReason(), SeatLimits.MAX_TEXT_LENGTH))
          .setReceivedMinor(
              TillOrTransfer.received(
                  in.hasReceived() ? in.getReceived() : in.getExpectedBalance(),
                  balance().currency(),
                  way.payments(),
                  call));
    }
    return command.build();
  }

  private RecordPayout.Builder payout() {
    var payout = RecordPayout.newBuilder().setStaffUserId(call.userId()).setRequestId(requestId);
    payout.getExpectedBuilder().setMinor(-expectedMinor()).setCurrency(balance().currency());
    if (in.getTender().getMethod() == Tender.Method.METHOD_ELSEWHERE) {
      TillPayment.requireRole(Role.BOX_OFFICE, call);
      return payout.setMoney(
          MoneyMovement.newBuilder().setMethod(MoneyMovement.Method.METHOD_ELSEWHERE));
    }
    var way = tillOrTransfer();
    return payout
        .setMoney(way.payments().getLast())
        .setCashPartMinor(CounterMoney.sum(way.payments()))
        .setShift(way.shift());
  }

  private TillOrTransfer tillOrTransfer() {
    return TillOrTransfer.parse(
        in.hasTender() ? in.getTender() : null,
        in.hasBankTransfer() ? in.getBankTransfer() : null,
        call);
  }

  /** Makes the set-offs and the voucher that the entry has left due, as recovery would. */
  private SettleResponse outcome(Optional<BookingRecord> settled) {
    var tickets = new TicketTender(OrderReads.saga(call).log());
    settled.ifPresent(
        member -> await(tickets.refundToVouchers(await(tickets.makeSetOffs(member)))));
    read();
    // A repeated call finds the rest credited, or else credits it now.
    if (forgives() && balance().toSettle() == rest().minor()) {
      var credited = ApiErrors.readBack(() -> rest().credit(members(), call));
      if (!Exchanges.handBacks(credited, RefundRecord.State.STATE_DUE).isEmpty()) {
        await(tickets.refund(credited));
      }
      read();
    }
    var response = answer(balance());
    settled.stream()
        .flatMap(member -> member.getRefundsList().stream())
        .filter(
            refund -> refund.getPayoutId().equals(requestId) && !refund.getVoucherId().isEmpty())
        .forEach(refund ->
            reads
                .read(
                    call,
                    mapper -> mapper.view().voucher(refund.getVoucherId()).map(mapper::withCode))
                .ifPresent(response::setVoucher));
    return response.build();
  }
}
