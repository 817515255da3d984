package dev.usher.grpc.order;

import com.google.protobuf.Empty;
import dev.usher.api.counter.v1.Tender;
import dev.usher.api.order.v1.CounterOrderServiceGrpc;
import dev.usher.api.order.v1.ListOpenOrdersRequest;
import dev.usher.api.order.v1.ListOpenOrdersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.OrderItems;
import dev.usher.api.order.v1.PayOrderRequest;
import dev.usher.api.order.v1.QuoteCounterOrderRequest;
import dev.usher.api.order.v1.SellOrderRequest;
import dev.usher.auth.Role;
import dev.usher.booking.BookingOrder;
import dev.usher.booking.BookingRefusals;
import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.counter.CounterCustomer;
import dev.usher.grpc.counter.ReservationFields;
import dev.usher.grpc.counter.TillPayment;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.ExpectedAmount;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.PayOrderAtCounter;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The orders that staff sell. */
public final class CounterOrderRpcHandler {
  /** How long a sale that was interrupted waits for its repeated request. */
  private static final Duration TTL = SeatLimits.DEFAULT_HOLD_TTL;

  private static final Paginator PAGES = new Paginator("ListOpenOrders", 100, 200);

  private final OrderReads reads;
  private final Predicate<User> isUnproved;

  public CounterOrderRpcHandler(
      VoucherLookup vouchers, Predicate<User> isUnproved, InstantSource clock) {
    this.reads = new OrderReads(vouchers, clock);
    this.isUnproved = isUnproved;
  }

  public void register(RpcRegistry rpcs) {
    rpcs.unaryAsync(CounterOrderServiceGrpc.getQuoteCounterOrderMethod(), this::quote);
    rpcs.unaryAsync(CounterOrderServiceGrpc.getSellOrderMethod(), this::sell);
    rpcs.unaryAsync(CounterOrderServiceGrpc.getPayOrderMethod(), this::pay);
    rpcs.unaryAsync(CounterOrderServiceGrpc.getListOpenOrdersMethod(), this::listOpen);
  }

  private static BasketRequest parse(OrderItems in, String id, CallContext call) {
    var items = BasketRequest.parse(in, id, call.fields());
    if (items.wanted().hasOldTickets()) {
      call.fields().add("items.exchange", "is for buyers; the counter calls ExchangeTickets");
    }
    items.wanted().setStaffUserId(call.userId());
    return items;
  }

  private CompletionStage<Order> quote(QuoteCounterOrderRequest in, CallContext call) {
    return parse(in.getItems(), "quote", call)
        .resolve(
            call.userId(),
            Empty.getDefaultInstance(),
            ExpectedAmount.getDefaultInstance(),
            TTL,
            reads.vouchers(),
            call)
        .thenCompose(basket -> reads.quote(basket, call));
  }

  private CompletionStage<Order> sell(SellOrderRequest in, CallContext call) {
    var payment = newPayment(in.getRequestId(), call);
    var id = ResourceIds.orderId(call.userId(), in.getRequestId());
    var items = parse(in.getItems(), id, call);
    var customer = CounterCustomer.parse(in.getCustomer(), id, call);
    items.wanted().setNoCustomer(customer.isNobody());
    var expected = TillPayment.expected(in.getExpectedMoney(), "expected_money", call.fields());
    long payByMs =
        in.hasPayByTime() ? ReservationFields.deadlineMs(in.getPayByTime(), call.fields()) : 0;
    if (in.hasTender() == in.hasPayByTime()) {
      call.fields().add("tender", "give either tender or pay_by_time");
    }
    var withoutCodes =
        in.toBuilder().setItems(in.getItems().toBuilder().clearVoucherCodes()).build();
    ApiErrors.requireSupported(ClusterFeature.ORDERS.isOn(call.seats().all()));
    var checked =
        in.hasTender()
            ? addTender(in.getTender(), payment, call)
            : requireBeforeStart(payByMs, items.wanted().getPartsList(), call);
    return checked
        .thenCompose(valid -> customer.resolve(isUnproved, call))
        .thenCompose(
            userId -> items.resolve(userId, withoutCodes, expected, TTL, reads.vouchers(), call))
        .thenCompose(basket -> reads.price(basket, call))
        .thenCompose(
            priced ->
                OrderReads.saga(call).begin(id, priced.toBuilder().setPayByMillis(payByMs).build()))
        .thenCompose(
            order ->
                in.hasTender()
                    ? OrderReads.saga(call).payOrEnd(order, payment.build())
                    : CompletableFuture.completedStage(order))
        .thenCompose(order -> reads.outcome(order, call))
        .thenCompose(order -> withGiftCodes(order, call))
        .exceptionallyCompose(call::stepFailed);
  }

  private static CompletionStage<Void> requireBeforeStart(
      long payByMs, List<OrderPart> parts, CallContext call) {
    return call.readAllAsync(
            view ->
                parts.stream()
                    .flatMap(part -> view.event(part.getBooking().getEventId()).stream())
                    .toList(),
            Comparator.comparingLong(SeatGroupView.Event::startTimeMs))
        .thenAccept(
            events -> {
              if (!events.isEmpty() && payByMs > events.getFirst().startTimeMs()) {
                call.fields()
                    .add(
                        "pay_by_time",
                        "is after the start of " + ResourceNames.event(events.getFirst().eventId()),
                        ViolationCode.ORDER_DUE_OUT_OF_RANGE);
              }
              call.check();
            });
  }

  private CompletionStage<Order> pay(PayOrderRequest in, CallContext call) {
    var payment = newPayment(in.getRequestId(), call);
    var expected = TillPayment.expected(in.getExpectedMoney(), "expected_money", call.fields());
    return addMoney(in, payment, call)
        .thenCompose(added -> OrderReads.find(in.getName(), call))
        .thenApply(order -> requirePayable(order, expected))
        .thenCompose(order -> OrderReads.saga(call).lockAll(order))
        .thenCompose(order -> OrderReads.saga(call).pay(order, payment.build()))
        .thenCompose(order -> reads.finish(order, call))
        .thenCompose(
            order -> {
              if (order.hasRefusal()) {
                throw notReserved(order.getName(), "has ended unpaid");
              }
              return withGiftCodes(order, call);
            })
        .exceptionallyCompose(call::stepFailed);
  }

  /** The amount of an order never changes, so the log need not check it again. */
  private static StoredOrder requirePayable(StoredOrder order, ExpectedAmount expected) {
    if (order.terms().getStaffUserId().isEmpty()) {
      throw notReserved(Orders.name(order.id()), "is no order of the counter");
    }
    var due = new BookingOrder.Price(order.record().getTotalMinor(), order.record().getCurrency());
    if (order.isOpen()
        && !expected.getCurrency().isEmpty()
        && !due.equals(new BookingOrder.Price(expected.getMinor(), expected.getCurrency()))) {
      throw ApiErrors.refusal(BookingRefusals.priceChanged(due));
    }
    return order;
  }

  private static ApiErrors.CallException notReserved(String name, String why) {
    return ApiErrors.of(
        ErrorReason.NOT_RESERVED, name + " " + why + "; take no money.", Map.of("name", name));
  }

  private static PayOrderAtCounter.Builder newPayment(String requestId, CallContext call) {
    call.fields().required("request_id", requestId, RequestIds.MAX_ID_LENGTH);
    return PayOrderAtCounter.newBuilder()
        .setStaffUserId(call.userId())
        .setRequestId(ResourceIds.counterRequestId(call.userId(), requestId));
  }

  private static CompletionStage<Void> addMoney(
      PayOrderRequest in, PayOrderAtCounter.Builder payment, CallContext call) {
    if (in.hasTender() == in.hasBankTransfer()) {
      call.fields().add("tender", "give either tender or bank_transfer");
    }
    call.check();
    var role = in.hasTender() ? Role.BOX_OFFICE : Role.FINANCE;
    if (!call.has(role)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "The box office takes money at a till, and finance records bank transfers.",
          Map.of("roles", role.name()));
    }
    if (in.hasTender()) {
      return addTender(in.getTender(), payment, call);
    }
    var reference =
        call.fields()
            .optionalName(
                "bank_transfer.reference",
                in.getBankTransfer().getReference(),
                TillPayment.MAX_REFERENCE_LENGTH);
    payment
        .addPaymentsBuilder()
        .setMethod(MoneyMovement.Method.METHOD_BANK_TRANSFER)
        .setReference(reference);
    return CompletableFuture.completedStage(null);
  }

  private static CompletionStage<Void> addTender(
      Tender tender, PayOrderAtCounter.Builder payment, CallContext call) {
    var till = TillPayment.parse(tender, call.fields());
    return till.findShift(call).thenAccept(payment.addAllPayments(till.payments())::setShift);
  }

  /** The seller hands them to the customer. */
  private CompletionStage<Order> withGiftCodes(Order order, CallContext call) {
    if (order.getGiftsCount() == 0) {
      return CompletableFuture.completedStage(order);
    }
    return ApiErrors.readBack(
        reads.read(
            call,
            mapper -> {
              var shown = order.toBuilder();
              for (var gift : shown.getGiftsBuilderList()) {
                mapper
                    .view()
                    .voucher(gift.getVoucher().getNumber())
                    .map(mapper::withCode)
                    .ifPresent(gift::setVoucher);
              }
              return shown.build();
            }));
  }

  private CompletionStage<ListOpenOrdersResponse> listOpen(
      ListOpenOrdersRequest in, CallContext call) {
    var window = PAGES.window(in.getPageSize(), in.getPageToken(), call.fields());
    return call.readAsync(BookingName.ORDERS, view -> view.orders().open())
        .thenCompose(
            open -> {
              var sorted = new TreeMap<String, StoredOrder>();
              open.stream()
                  .filter(StoredOrder::waitsAtCounter)
                  .forEach(order -> sorted.put(position(order), order));
              var page =
                  PAGES.pageOfNext(
                      List.copyOf(sorted.tailMap(window.after(), false).values()),
                      window,
                      CounterOrderRpcHandler::position);
              return page.items().isEmpty()
                  ? CompletableFuture.completedStage(ListOpenOrdersResponse.getDefaultInstance())
                  : reads
                      .read(call, mapper -> page.items().stream().map(mapper::order).toList())
                      .thenCompose(
                          orders ->
                              call.readDirectoryAsync(view -> withCustomers(page, orders, view)));
            });
  }

  private static String position(StoredOrder open) {
    return HexFormat.of().toHexDigits(open.attempt().orElseThrow().getExpireTimeMillis())
        + open.id();
  }

  private static ListOpenOrdersResponse withCustomers(
      Paginator.Page<StoredOrder> page, List<Order> orders, AccountDirectoryView view) {
    var response = ListOpenOrdersResponse.newBuilder().setNextPageToken(page.nextToken());
    for (int i = 0; i < orders.size(); i++) {
      var order = page.items().get(i);
      var row = response.addOrdersBuilder().setOrder(orders.get(i));
      view.user(order.record().getUserId())
          .ifPresent(
              user ->
                  row.setCustomerDisplayName(user.displayName())
                      .setCustomerEmail(user.addressOf(BookingName.ORDERS, order.id()).getEmail()));
    }
    return response.build();
  }
}
