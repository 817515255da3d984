package dev.usher.grpc.order;

import com.google.protobuf.Empty;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.order.v1.CancelOrderRequest;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.GetOrderRequest;
import dev.usher.api.order.v1.ListOrdersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.OrderServiceGrpc;
import dev.usher.api.order.v1.QuoteOrderRequest;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.BookingOrder;
import dev.usher.booking.BookingRefusals;
import dev.usher.booking.BookingSaga;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.order.Basket;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.booking.BuyerRules;
import dev.usher.grpc.payment.PaymentChoice;
import dev.usher.payment.HouseWays;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ExpectedAmount;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.WayToPay;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The orders of buyers. */
public final class OrderRpcHandler {
  /** A minute longer than a saga waits for its buyer. */
  private static final Duration TTL =
      BookingSaga.SagaSettings.DEFAULT.authenticationTimeout().plusMinutes(1);

  private static final int MAX_LISTED = 100;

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
    var vouchers = new OwnVoucherRpcHandler(bookings, reads, buyers.access(), environment);
    rpcs.unaryAsync(OrderServiceGrpc.getQuoteOrderMethod(), this::quote);
    rpcs.unaryAsync(OrderServiceGrpc.getCreateOrderMethod(), this::create);
    rpcs.unaryAsync(OrderServiceGrpc.getGetOrderMethod(), this::get);
    rpcs.unaryAsync(OrderServiceGrpc.getListOrdersMethod(), (in, call) -> list(call));
    rpcs.unaryAsync(OrderServiceGrpc.getCancelOrderMethod(), this::cancel);
    rpcs.unaryAsync(OrderServiceGrpc.getCheckVoucherMethod(), vouchers::check);
    rpcs.unaryAsync(OrderServiceGrpc.getListCreditMethod(), vouchers::listCredit);
    rpcs.unaryAsync(OrderServiceGrpc.getTakeCreditMethod(), vouchers::takeCredit);
    rpcs.unaryAsync(OrderServiceGrpc.getReturnVoucherMethod(), vouchers::returnGift);
  }

  private CompletionStage<Order> get(GetOrderRequest in, CallContext call) {
    return OrderReads.find(in.getName(), call)
        .thenCompose(
            order -> {
              var email =
                  call.user()
                      .filter(
                          user ->
                              user.userId().equals(order.record().getUserId())
                                  && !call.principal().sessionId().isEmpty())
                      .map(buyer -> buyer.addressOf(BookingName.ORDERS, order.id()).getEmail())
                      .orElse("");
              return reads
                  .show(order, call)
                  .thenApply(shown -> shown.toBuilder().setEmail(email).build());
            });
  }

  private CompletionStage<Order> quote(QuoteOrderRequest in, CallContext call) {
    var way = PaymentChoice.parseWay(in.getWayToPay(), call);
    return BasketRequest.parse(in.getItems(), "quote", call.fields())
        .resolve(
            call.userId(),
            Empty.getDefaultInstance(),
            ExpectedAmount.getDefaultInstance(),
            TTL,
            reads.vouchers(),
            call)
        .thenCompose(basket -> reads.quote(basket, call))
        .thenApply(quote -> requirePayable(quote, way, call));
  }

  private Order requirePayable(Order quote, WayToPay way, CallContext call) {
    var why =
        MoneyCodec.parse(quote.getMoney(), "items", call.fields())
            .filter(money -> money.minor() > 0)
            .flatMap(money -> ways.whyNot(way, money.minor(), money.currency()));
    if (why.isPresent()) {
      throw ApiErrors.refusal(BookingRefusals.wayUnavailable(why.get()));
    }
    return quote;
  }

  private CompletionStage<Order> create(CreateOrderRequest in, CallContext call) {
    var id =
        ResourceIds.orderId(
            call.userId(),
            call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH));
    var items = BasketRequest.parse(in.getItems(), id, call.fields());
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
            .build();
    var payment = parsePayment(how, id, call);
    var withoutCodes =
        in.toBuilder()
            .clearInteractive()
            .setItems(in.getItems().toBuilder().clearVoucherCodes())
            .build();
    return items
        .resolve(call.userId(), withoutCodes, expected.build(), TTL, reads.vouchers(), call)
        .thenCompose(
            basket -> buyers.order(how, payment.order(), call, () -> place(basket, payment, call)))
        .thenCompose(result -> answer(id, result, call))
        .exceptionallyCompose(call::stepFailed);
  }

  /** The request with which the saga pays the open order. */
  private static BookingCoordinator.BookingRequest parsePayment(
      CreateBookingRequest how, String orderId, CallContext call) {
    var choice =
        PaymentChoice.parse(
            how.getWayToPay(),
            how.getPaymentMethod(),
            how.getProviderPaymentMethod(),
            how.getSavePaymentMethod(),
            call);
    var order =
        new BookingOrder(
            call.userId(),
            orderId,
            BookingName.ORDERS,
            List.of(),
            "",
            choice.paymentMethodId(),
            OptionalLong.empty(),
            "");
    return new BookingCoordinator.BookingRequest(
        order, how.getInteractive(), BookingRecord.State.STATE_CONFIRMED, choice.cardUse());
  }

  private CompletionStage<BookingCoordinator.Result> place(
      Basket basket, BookingCoordinator.BookingRequest payment, CallContext call) {
    return reads
        .price(basket, call)
        .thenCompose(priced -> OrderReads.saga(call).begin(basket.orderId(), priced))
        .thenCompose(
            order ->
                order.isUndecided()
                    // The rest of the time is for the delivery.
                    ? bookings.book(payment, call.timeout().multipliedBy(3).dividedBy(4))
                    : CompletableFuture.completedStage(
                        OrderProtoMapper.refusalOf(order)
                            .<BookingCoordinator.Result>map(BookingCoordinator.Refused::new)
                            .orElseGet(() -> new BookingCoordinator.Booked(order.record()))));
  }

  /**
   * The log does not hear of a card that is declined at once, but an order's holds wait for that.
   */
  private CompletionStage<Order> answer(
      String id, BookingCoordinator.Result result, CallContext call) {
    if (result instanceof BookingCoordinator.Unavailable(var reason, var message)) {
      throw ApiErrors.ofReasonName(reason, message, ApiErrors.RETRY_DELAY);
    }
    var saga = OrderReads.saga(call);
    var current =
        result instanceof BookingCoordinator.Refused(var refusal)
            ? saga.refuse(id, refusal)
            : ApiErrors.readBack(saga.read(id)).thenApply(Optional::orElseThrow);
    return current.thenCompose(order -> reads.outcome(order, call));
  }

  private CompletionStage<Order> cancel(CancelOrderRequest in, CallContext call) {
    var cancelled = BookingRefusals.orderCancelled(in.getName());
    return OrderReads.find(in.getName(), call)
        .thenCompose(order -> stopPayment(order, call))
        .thenCompose(order -> OrderReads.saga(call).refuse(order.id(), cancelled))
        .thenCompose(
            order ->
                environment
                    .orElseAfter(
                        bookings.refund(order.record()),
                        call.timeout().dividedBy(2),
                        order.record())
                    .thenApply(voided -> new StoredOrder(voided, order.attempt(), order.refusal())))
        .thenCompose(order -> reads.finish(order, call))
        .exceptionallyCompose(call::stepFailed);
  }

  private CompletionStage<StoredOrder> stopPayment(StoredOrder order, CallContext call) {
    return order
        .attempt()
        .map(
            open ->
                environment.orElseAfter(
                    bookings.stopPayment(open), call.timeout().dividedBy(2), false))
        .orElse(CompletableFuture.completedFuture(true))
        .thenApply(
            isDecided -> {
              if (!isDecided) {
                throw ApiErrors.of(
                    ErrorReason.PROVIDER_UNAVAILABLE,
                    "The payment may still go through, so the order stays open; try again.");
              }
              return order;
            });
  }

  private CompletionStage<ListOrdersResponse> list(CallContext call) {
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
    return call.readAsync(
            BookingName.ORDERS, view -> query.apply(view, call.user().orElseThrow()).toList())
        .thenCombine(
            buyers
                .access()
                .ofGuests(
                    query, each -> Orders.ref(each.order().id()), openFirst, MAX_LISTED, call),
            (own, ofGuests) ->
                Stream.concat(own.stream(), ofGuests.stream()).sorted(openFirst).toList())
        .thenCompose(
            orders ->
                orders.isEmpty()
                    ? CompletableFuture.completedStage(List.<Order>of())
                    : reads.read(
                        call,
                        mapper ->
                            orders.stream()
                                .map(each -> mapper.readBy(each.buyer()).order(each.order()))
                                .toList()))
        .thenApply(orders -> ListOrdersResponse.newBuilder().addAllOrders(orders).build());
  }
}
