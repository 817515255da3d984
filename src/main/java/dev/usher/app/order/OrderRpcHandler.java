package dev.usher.app.order;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitOrElse;

import com.google.protobuf.Empty;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.order.v1.CancelOrderRequest;
import dev.usher.api.order.v1.CounterOrderServiceGrpc;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.GetOrderRequest;
import dev.usher.api.order.v1.ListOrdersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.OrderItems;
import dev.usher.api.order.v1.OrderServiceGrpc;
import dev.usher.api.order.v1.QuoteOrderRequest;
import dev.usher.app.MoneyCodec;
import dev.usher.app.booking.BuyerRules;
import dev.usher.app.booking.HolderViews;
import dev.usher.app.booking.MakeUps;
import dev.usher.app.booking.Nights;
import dev.usher.app.booking.OfferedActions;
import dev.usher.app.counter.NewInvoice;
import dev.usher.app.party.Successor;
import dev.usher.app.payment.PaymentChoice;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.BookingRefusals;
import dev.usher.booking.BookingSaga;
import dev.usher.booking.BookingTerms;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.Basket;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.Contact;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.RpcRegistry;
import dev.usher.payment.HouseWays;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.plan.PlanHistory;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.ExpectedAmount;
import dev.usher.seats.proto.OldTickets;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.PayOrderAtCounter;
import dev.usher.seats.proto.TicketLine;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Quotes, creates, lists and cancels the orders that buyers make online. */
public final class OrderRpcHandler {
  /** How long an online order stays open: a minute longer than a saga waits for its buyer. */
  private static final Duration TTL =
      BookingSaga.SagaSettings.DEFAULT.authenticationTimeout().plusMinutes(1);

  private static final int MAX_LISTED = 100;

  /** What has led to an order. */
  public enum Origin {
    /** A checkout shows the buyer's address, so all tickets go there. */
    CHECKOUT,
    /** A subscriber's free change asks for no address, so it keeps that of the old tickets. */
    FREE_CHANGE,
    /** A free change that makes up for a cancelled night, whose refund is owed and pays for it. */
    SET_OFF
  }

  private final BookingCoordinator bookings;
  private final BuyerRules buyers;
  private final OrderReads reads;
  private final Environment environment;
  private final HouseWays ways;

  public OrderRpcHandler(
      BookingCoordinator bookings,
      BuyerRules buyers,
      VoucherLookup vouchers,
      Environment environment,
      HouseWays ways) {
    this.ways = ways;
    this.bookings = bookings;
    this.buyers = buyers;
    this.reads = new OrderReads(vouchers, environment);
    this.environment = environment;
  }

  public void register(RpcRegistry rpcs) {
    var credits = new OrderCreditRpcHandler(bookings, reads, environment);
    rpcs.unary(OrderServiceGrpc.getQuoteOrderMethod(), this::quote);
    rpcs.unary(OrderServiceGrpc.getCreateOrderMethod(), this::create);
    rpcs.unary(OrderServiceGrpc.getGetOrderMethod(), this::get);
    rpcs.unary(OrderServiceGrpc.getListOrdersMethod(), (in, call) -> list(call));
    rpcs.unary(OrderServiceGrpc.getCancelOrderMethod(), this::cancel);
    rpcs.unary(OrderServiceGrpc.getReturnVoucherMethod(), credits::returnGift);
    rpcs.unary(CounterOrderServiceGrpc.getCreditOrderMethod(), credits::credit);
  }

  private Order get(GetOrderRequest in, CallContext call) {
    var order = OrderReads.find(in.getName(), call);
    var email =
        call.user()
            .filter(user ->
                user.userId().equals(order.record().getUserId())
                    && !call.principal().sessionId().isEmpty())
            .flatMap(buyer ->
                call.readDirectory(
                    view -> view.contactOf(buyer.userId(), BookingName.ORDERS, order.id())))
            .map(Contact::email)
            .orElse("");
    var shown = reads.show(order, call).toBuilder().setEmail(email);
    shown.addAllActions(OfferedActions.ofOrder(order, call));
    if (order.terms().getDelivered()) {
      addStatuses(shown, order.terms(), call);
    }
    return shown.build();
  }

  /**
   * Adds the status and the seats of each part's booking. A part whose group does not answer gets
   * none.
   */
  private static void addStatuses(Order.Builder order, OrderTerms terms, CallContext call) {
    record Fate(BookingStatus status, PlanHistory plan, long timeMs) {}
    var statuses =
        terms.getPartsList().stream()
            .map(OrderPart::getBooking)
            .map(ref ->
                call.seats()
                    .groupOf(ref.getEventId())
                    .read(
                        view ->
                            view.booking(ref.getEventId(), ref.getBookingId())
                                .map(view::status)
                                .flatMap(status ->
                                    view.planOfEvent(ref.getEventId())
                                        .map(plan ->
                                            new Fate(status, plan.history(), view.timeMs()))),
                        call.timeout().dividedBy(4)))
            .toList();
    for (int i = 0; i < statuses.size(); i++) {
      var part = order.getPartsBuilder(i);
      var fate = awaitOrElse(statuses.get(i), Optional.<Fate>empty()).orElse(null);
      if (fate == null) {
        continue;
      }
      var booking = fate.status().booking();
      part.setStatus(fate.status().status());
      if (OrderReads.isStaff(call)) {
        part.addAllActions(HolderViews.actions(fate.status(), call, fate.timeMs()));
      }
      if (BookingStatus.hasTickets(booking)) {
        part.setRemainingTicketCount(booking.getSeatIdsCount())
            .addAllSeats(OrderProtoMapper.seats(booking, fate.status().event(), fate.plan()));
      }
    }
  }

  /**
   * Parses an order's items. With a bill they must be reservations of that bill, since a bill's
   * link must reach nothing else that its user has.
   */
  private BasketRequest parse(OrderItems in, String bill, String id, CallContext call) {
    var items = BasketRequest.parse(in, id, call.fields());
    if (in.getReservationsCount() > 0
        && (in.getHoldsCount() > 0 || items.wanted().hasOldTickets())) {
      call.fields()
          .add(
              "items.reservations",
              "cannot be combined with items.holds or items.exchange; pay the reservations in an"
                  + " order of their own");
    }
    if (items.wanted().hasOldTickets()) {
      // An account also pays with the tickets that it reaches by its confirmed address.
      var owner = await(buyers.access().identify(call, "", in.getExchange()));
      var ownerId = owner.userId();
      var old = items.wanted().getOldTicketsBuilder();
      old.setOwnerId(ownerId.equals(call.userId()) ? "" : ownerId);
      if (!in.getMakeUp() && old.getSeatIdsCount() > 0) {
        call.check();
        old.setBooking(bookingWithSeats(old.build(), owner));
      }
      if (in.getMakeUp()) {
        call.check();
        MakeUps.require(items.wanted().getOldTickets().getBooking(), ownerId, call);
      }
    }
    if (bill.isEmpty()) {
      return items;
    }
    if (in.getReservationsCount() == 0 || in.getGiftsCount() > 0) {
      call.fields()
          .add(
              "items",
              "must have reservations of the bill, and no new gifts; kept_extras adds the gifts"
                  + " kept with them");
    }
    var anchor = Bills.anchor(bill, "bill", call);
    if (call.isByLink()) {
      items.wanted().setPayLink(BookingRefs.of(anchor));
    }
    for (var reservation : items.reservations()) {
      if (call.readBooking(reservation)
          .filter(found -> Bills.isOnBill(call.user().orElseThrow(), anchor, found, call))
          .isEmpty()) {
        throw ApiErrors.notFound(BookingRefs.name(reservation));
      }
    }
    return items;
  }

  /**
   * Returns the booking of the night that has the named seats. An order hands its refunds back to
   * one payer, so it cannot take tickets of several bookings.
   */
  private static BookingRef bookingWithSeats(OldTickets old, CallContext owner) {
    var seatIds = old.getSeatIdsList();
    var named =
        owner
            .readBooking(old.getBooking())
            .filter(booking -> booking.getUserId().equals(owner.userId()))
            .filter(booking -> Nights.mayBeElsewhere(seatIds, booking));
    if (named.isEmpty()) {
      return old.getBooking();
    }
    var night = Nights.read(named.get(), owner);
    // A repeated call finds its tickets returned.
    var whole =
        night.withEnded().stream()
            .filter(each ->
                each.getLinesList().stream()
                    .map(TicketLine::getSeatId)
                    .toList()
                    .containsAll(seatIds))
            .findFirst();
    if (whole.isEmpty()
        && night.others().stream()
            .anyMatch(each -> each.getSeatIdsList().stream().anyMatch(seatIds::contains))) {
      owner
          .fields()
          .add("items.exchange_seats", "must be of one booking; place an order for each booking");
      owner.check();
    }
    return whole.map(BookingRefs::of).orElse(old.getBooking());
  }

  private Order quote(QuoteOrderRequest in, CallContext call) {
    var way = PaymentChoice.parseWay(in.getWayToPay(), call);
    var basket =
        parse(in.getItems(), in.getBill(), "quote", call)
            .resolve(
                call.userId(),
                Empty.getDefaultInstance(),
                ExpectedAmount.getDefaultInstance(),
                TTL,
                reads.vouchers(),
                call);
    var quote = reads.quote(basket, call);
    var why =
        MoneyCodec.parse(quote.getMoney(), "items", call.fields())
            .filter(money -> money.minor() > 0)
            .flatMap(money -> ways.whyNot(way, money.minor(), money.currency()));
    if (why.isPresent()) {
      throw ApiErrors.refusal(BookingRefusals.wayUnavailable(why.get()));
    }
    return quote;
  }

  private Order create(CreateOrderRequest in, CallContext call) {
    return create(in, Origin.CHECKOUT, call);
  }

  /** Places an order, and answers as CreateOrder does. */
  public Order create(CreateOrderRequest in, Origin origin, CallContext call) {
    var requestId =
        call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
    var id =
        in.getBill().isEmpty()
            ? ResourceIds.orderId(call.userId(), requestId)
            : ResourceIds.billPaymentId(call.userId(), in.getBill(), requestId);
    if (call.isByLink() && (!in.getPaymentMethod().isEmpty() || in.getSavePaymentMethod())) {
      call.fields()
          .add(
              "payment_method",
              "needs a login to use or save a card; with a link, pay by a new card or in another"
                  + " way");
    }
    var items = parse(in.getItems(), in.getBill(), id, call);
    items.expectStarts(in.getExpectedStartTimesMap(), call);
    var expected = ExpectedAmount.newBuilder();
    if (in.hasExpectedMoney()) {
      MoneyCodec.parse(in.getExpectedMoney(), "expected_money", call.fields())
          .ifPresent(amount -> expected.setMinor(amount.minor()).setCurrency(amount.currency()));
    }
    var how =
        CreateBookingRequest.newBuilder()
            .setPaymentMethod(in.getPaymentMethod())
            .setProviderPaymentMethod(in.getProviderPaymentMethod())
            .setSavePaymentMethod(in.getSavePaymentMethod())
            .setWayToPay(in.getWayToPay())
            .setInteractive(in.getInteractive())
            .setBuyerOrderNumber(in.getBuyerOrderNumber())
            .setWithoutMail(in.getWithoutMail())
            .setReturnUri(in.getReturnUri())
            .build();
    var site = buyers.sites().parse(how, "items.holds", in.getItems().getHoldsList(), call);
    // Old tickets belong to a purchase that has its terms already.
    if (!items.wanted().hasOldTickets()) {
      site.purchase().ifPresent(items.wanted()::setPurchase);
    }
    var payment = parsePayment(how, id, site.returnUri(), call);
    var withoutCodes =
        in.toBuilder()
            .clearInteractive()
            // A map has no fixed order, so it would change the digest.
            .clearExpectedStartTimes()
            .setItems(in.getItems().toBuilder().clearVoucherCodes())
            .build();
    var basket =
        items.resolve(call.userId(), withoutCodes, expected.build(), TTL, reads.vouchers(), call);
    if (!items.reservations().isEmpty()) {
      Bills.passAddressOn(call.user().orElseThrow(), items, call);
    }
    var result =
        buyers.order(
            how,
            payment.order(),
            call,
            () -> {
              Bills.giveAddress(in.getEmail(), basket, call);
              passOnFromOldTickets(basket, origin, call);
              return place(basket, payment, origin == Origin.SET_OFF, call);
            });
    var order = answer(id, result, call);
    return call.isByLink() || basket.wanted().hasOldTickets()
        ? ApiErrors.readBack(() -> withNewAddress(id, call))
        : order;
  }

  /** The saga has not checked yet whose the old tickets are, so a stranger may have named them. */
  private static void passOnFromOldTickets(Basket basket, Origin origin, CallContext call) {
    var terms = basket.wanted();
    if (!terms.hasOldTickets()) {
      return;
    }
    var old = terms.getOldTickets();
    var ownerId = old.getOwnerId().isEmpty() ? call.userId() : old.getOwnerId();
    var next = new ArrayList<>(List.of(Orders.ref(basket.orderId())));
    terms.getPartsList().forEach(part -> next.add(part.getBooking()));
    call.readBooking(old.getBooking())
        .filter(booking -> booking.getUserId().equals(ownerId))
        .map(booking -> new Successor(booking, call))
        .ifPresent(successor -> successor.passOn(call.userId(), next, origin != Origin.CHECKOUT));
  }

  /**
   * Returns the order's message with the buyer's record read anew. The order may have got the
   * address of its reservations or old tickets since the call first read that record.
   */
  private Order withNewAddress(String id, CallContext call) {
    var stored = await(OrderReads.saga(call).read(id)).orElseThrow();
    var buyer =
        call.readDirectory(view -> view.user(call.userId())).orElse(call.user().orElseThrow());
    return reads.read(call, mapper -> mapper.readBy(buyer).order(stored));
  }

  /** The request with which the saga pays the open order. */
  private static BookingCoordinator.BookingRequest parsePayment(
      CreateBookingRequest how, String orderId, String returnUri, CallContext call) {
    var choice =
        PaymentChoice.parse(
            how.getWayToPay(),
            how.getPaymentMethod(),
            how.getProviderPaymentMethod(),
            how.getSavePaymentMethod(),
            call);
    var order =
        new BookingTerms(
            call.userId(),
            orderId,
            BookingName.ORDERS,
            List.of(),
            "",
            choice.paymentMethodId(),
            OptionalLong.empty(),
            "");
    return new BookingCoordinator.BookingRequest(
        order.returningTo(returnUri),
        how.getInteractive(),
        BookingRecord.State.STATE_CONFIRMED,
        choice.cardUse());
  }

  private static PayOrderAtCounter setOffOf(StoredOrder order, CallContext call) {
    var setOff = PayOrderAtCounter.newBuilder().setBySetOff(true);
    if (order.isOpen()) {
      NewInvoice.dueOf(order.terms().getOldTickets().getBooking(), call).ifPresent(setOff::setDue);
    }
    return setOff.build();
  }

  private BookingCoordinator.Result place(
      Basket basket,
      BookingCoordinator.BookingRequest payment,
      boolean bySetOff,
      CallContext call) {
    var saga = OrderReads.saga(call);
    var begun = await(saga.begin(basket.orderId(), reads.price(basket, call)));
    var order = bySetOff ? await(saga.payOrEnd(begun, setOffOf(begun, call))) : begun;
    if (order.isUndecided()) {
      // The rest of the time is for the delivery.
      return await(bookings.book(payment, call.timeout().multipliedBy(3).dividedBy(4)));
    }
    return OrderProtoMapper.refusalOf(order)
        .<BookingCoordinator.Result>map(BookingCoordinator.Refused::new)
        .orElseGet(() -> new BookingCoordinator.Booked(order.record()));
  }

  /**
   * Turns the saga's result into the answer. A refusal is written to the order first: the saga
   * records no card that is declined at once, and the order's holds stay locked until the order
   * ends.
   */
  private Order answer(String id, BookingCoordinator.Result result, CallContext call) {
    if (result instanceof BookingCoordinator.Unavailable(var reason, var message)) {
      throw ApiErrors.ofReasonName(reason, message, ApiErrors.RETRY_DELAY);
    }
    var saga = OrderReads.saga(call);
    var order =
        result instanceof BookingCoordinator.Refused(var refusal)
            ? await(saga.refuse(id, refusal))
            : ApiErrors.readBack(() -> await(saga.read(id))).orElseThrow();
    return reads.outcome(order, call);
  }

  private Order cancel(CancelOrderRequest in, CallContext call) {
    var cancelled = BookingRefusals.orderCancelled(in.getName());
    var order = OrderReads.find(in.getName(), call);
    if (order.attempt().isPresent()
        && !inHalfTheTime(bookings.stopPayment(order.attempt().get()), false, call)) {
      throw ApiErrors.of(
          ErrorReason.PROVIDER_UNAVAILABLE,
          "The payment may still go through, so the order stays open; try again.");
    }
    var ended = await(OrderReads.saga(call).refuse(order.id(), cancelled));
    var voided = inHalfTheTime(bookings.refund(ended.record()), ended.record(), call);
    return reads.finish(new StoredOrder(voided, ended.attempt(), ended.refusal()), call);
  }

  private <T> T inHalfTheTime(CompletionStage<T> step, T ifLate, CallContext call) {
    return await(environment.orElseAfter(step, call.timeout().dividedBy(2), ifLate));
  }

  private ListOrdersResponse list(CallContext call) {
    record Listed(User buyer, StoredOrder order) {}
    var newest = UserBookingsQuery.newestOrders(call.userId(), MAX_LISTED);
    BiFunction<SeatGroupView, User, Stream<Listed>> query =
        (view, user) ->
            Stream.concat(
                    view.orders().openOf(user.userId()).stream().limit(MAX_LISTED),
                    view.bookingsOf(newest.ofUser(user.userId(), MAX_LISTED)).stream()
                        .map(StoredOrder::ofSold))
                .map(order -> new Listed(user, order));
    var openFirst =
        Comparator.<Listed, Boolean>comparing(each -> !each.order().isOpen())
            .thenComparing(each -> each.order().record(), newest.order());
    var caller = call.user().orElseThrow();
    var group = call.seats().groupOf(BookingName.ORDERS);
    var own = group.read(view -> query.apply(view, caller).toList(), call.timeout());
    var ofGuests =
        buyers
            .access()
            .ofGuests(query, each -> Orders.ref(each.order().id()), openFirst, MAX_LISTED, call);
    var all = Stream.concat(await(own).stream(), ofGuests.stream()).sorted(openFirst).toList();
    if (all.isEmpty()) {
      return ListOrdersResponse.getDefaultInstance();
    }
    var orders =
        reads.read(
            call,
            mapper ->
                all.stream().map(each -> mapper.readBy(each.buyer()).order(each.order())).toList());
    return ListOrdersResponse.newBuilder().addAllOrders(orders).build();
  }
}
