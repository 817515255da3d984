package dev.usher.grpc.order;

import dev.usher.api.order.v1.Order;
import dev.usher.auth.Role;
import dev.usher.booking.order.Basket;
import dev.usher.booking.order.OrderQuote;
import dev.usher.booking.order.OrderSaga;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.booking.BookingRpcHandler;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.OpenOrder;
import dev.usher.ticket.BookingName;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads orders and vouchers for a caller. */
record OrderReads(VoucherLookup vouchers, InstantSource clock) {
  static OrderSaga saga(CallContext call) {
    return new OrderSaga(new SeatSteps(call.seats(), call.timeout()));
  }

  static boolean isStaff(CallContext call) {
    return call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE);
  }

  /** Fails with NOT_FOUND unless the order is the caller's, or the caller is staff. */
  static CompletionStage<StoredOrder> find(String name, CallContext call) {
    var id = ResourceNames.parse(name, "orders", "name", call.fields());
    return saga(call)
        .read(id)
        .thenApply(
            found ->
                found
                    .filter(
                        order -> isStaff(call) || order.record().getUserId().equals(call.userId()))
                    .orElseThrow(() -> ApiErrors.notFound(name)));
  }

  /** The vouchers that came out of a booking or order, also through what has paid for it. */
  static CompletionStage<Predicate<VoucherStatus>> givenBy(
      String name, String field, CallContext call) {
    var source = ResourceNames.parseBookingOrOrder(name, field, call.fields());
    return call.readAsync(source.eventId(), view -> view.booking(source.eventId(), source.id()))
        .thenCompose(
            found ->
                call.seats()
                    .refundsOf(found.orElse(BookingRecord.getDefaultInstance()), call.timeout()))
        .thenApply(
            trail -> {
              var credit =
                  trail.all().stream()
                      .filter(share -> share.destination() == RefundTrail.Destination.CREDIT)
                      .map(share -> share.refund().getVoucherId())
                      .toList();
              return each ->
                  credit.contains(each.record().getVoucherId())
                      || Exchanges.name(each.record().getSource()).equals(name);
            });
  }

  static CompletionStage<List<VoucherStatus>> withDisputes(
      List<VoucherStatus> found, CallContext call) {
    return SeriesRpcHandler.each(found, each -> call.seats().withDispute(each, call.timeout()));
  }

  /** Linearizable. */
  <T> CompletionStage<T> read(CallContext call, Function<OrderProtoMapper, T> query) {
    return vouchers
        .codes(call)
        .thenCompose(
            codes ->
                call.readAsync(
                    BookingName.ORDERS,
                    view ->
                        query.apply(
                            new OrderProtoMapper(
                                view.orders(),
                                codes,
                                call.user(),
                                Math.max(view.timeMs(), clock.millis())))));
  }

  CompletionStage<Order> show(StoredOrder order, CallContext call) {
    return read(call, mapper -> mapper.order(order));
  }

  /** Answers a write. What cannot be finished now is left to recovery. */
  CompletionStage<Order> finish(StoredOrder order, CallContext call) {
    return ApiErrors.readBack(
        new OrderSaga(new SeatSteps(call.seats(), call.timeout().dividedBy(2)))
            .finish(order)
            .exceptionally(failure -> order)
            .thenCompose(finished -> show(finished, call)));
  }

  /** The same, but an order that has ended fails with its refusal. */
  CompletionStage<Order> outcome(StoredOrder order, CallContext call) {
    return finish(order, call)
        .thenApply(
            message -> {
              OrderProtoMapper.refusalOf(order)
                  .ifPresent(
                      refusal -> {
                        throw ApiErrors.refusal(BookingRpcHandler.markedFinal(refusal));
                      });
              return message;
            });
  }

  /** A refusal goes through the log, so a repeated request still finds its order. */
  CompletionStage<OpenOrder> price(Basket basket, CallContext call) {
    if (!basket.isOnline() || basket.currency().isEmpty()) {
      return OrderQuote.of(basket, saga(call).log());
    }
    return call.readDirectoryAsync(view -> OnlineOffer.check(basket, view.house().current()))
        .thenCompose(
            refusal ->
                refusal.isPresent()
                    ? CompletableFuture.completedStage(basket.refused(refusal.get()))
                    : OrderQuote.of(basket, saga(call).log()));
  }

  CompletionStage<Order> quote(Basket basket, CallContext call) {
    return price(basket, call)
        .thenCompose(
            priced -> {
              if (priced.hasRefusal()) {
                throw ApiErrors.refusal(priced.getRefusal());
              }
              return read(
                  call, mapper -> mapper.quote(priced.getTerms(), priced.getCurrency()).build());
            });
  }
}
