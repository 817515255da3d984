package dev.usher.grpc.order;

import dev.usher.api.order.v1.CheckVoucherRequest;
import dev.usher.api.order.v1.ListCreditRequest;
import dev.usher.api.order.v1.ListCreditResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.ReturnVoucherRequest;
import dev.usher.api.order.v1.TakeCreditRequest;
import dev.usher.api.order.v1.Voucher;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.tender.TicketTender;
import dev.usher.environment.Environment;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.grpc.booking.CreditRpcHandler;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.OrderCommand;
import dev.usher.seats.proto.ReturnGift;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.ticket.BookingName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What buyers do with vouchers, apart from buying and spending them. */
record OwnVoucherRpcHandler(
    BookingCoordinator bookings, OrderReads reads, BookingAccess access, Environment environment) {
  private static final int MAX_LISTED = 100;

  CompletionStage<Voucher> check(CheckVoucherRequest in, CallContext call) {
    var code = call.fields().required("code", in.getCode(), VoucherLookup.MAX_CODE_LENGTH);
    return reads
        .vouchers()
        .find(List.of(code), call)
        .thenCompose(found -> OrderReads.withDisputes(found, call))
        .thenApply(
            found -> OrderProtoMapper.voucher(found.getFirst(), environment.millis()).build());
  }

  CompletionStage<ListCreditResponse> listCredit(ListCreditRequest in, CallContext call) {
    return in.getName().isEmpty()
        ? list(each -> each.record().getBalanceMinor() > 0, call)
        : OrderReads.givenBy(in.getName(), "name", call)
            .thenCompose(isGiven -> list(isGiven, call));
  }

  private CompletionStage<ListCreditResponse> list(
      Predicate<VoucherStatus> isWanted, CallContext call) {
    var byNumber = Comparator.<VoucherStatus>comparingInt(each -> each.record().getNumber());
    return access
        .ofGuests(
            (view, guest) -> view.orders().vouchersOf(guest.userId()).filter(isWanted),
            each -> each.record().getSource(),
            byNumber,
            MAX_LISTED,
            call)
        .thenCompose(
            ofGuests ->
                call.readAsync(
                    BookingName.ORDERS,
                    view ->
                        Stream.concat(
                                view.orders().vouchersOf(call.userId()).filter(isWanted),
                                ofGuests.stream())
                            .limit(MAX_LISTED)
                            .sorted(byNumber)
                            .toList()))
        .thenCompose(found -> OrderReads.withDisputes(found, call))
        .thenCompose(
            found -> reads.read(call, mapper -> found.stream().map(mapper::withCode).toList()))
        .thenApply(found -> ListCreditResponse.newBuilder().addAllVouchers(found).build());
  }

  /** Staff get the code too, which they hand to the customer. */
  CompletionStage<Voucher> takeCredit(TakeCreditRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    call.checkWithRequestId();
    var command = SeatCommand.newBuilder();
    command
        .getTakeCreditBuilder()
        .setBooking(Exchanges.ref(name.eventId(), name.id()))
        .setUserId(OrderReads.isStaff(call) ? "" : call.userId());
    return CreditRpcHandler.requireRoomForCredit(call)
        .thenCompose(room -> call.proposeAsync(command.build()))
        .thenApply(Done::getBooking)
        .thenCompose(
            changed ->
                ApiErrors.readBack(
                    new TicketTender(OrderReads.saga(call).log())
                        .refundToVouchers(changed)
                        .exceptionally(
                            failure -> {
                              throw ApiErrors.outcomeUnknown();
                            })
                        .thenCompose(
                            made ->
                                reads.read(
                                    call,
                                    mapper ->
                                        mapper
                                            .view()
                                            .voucher(
                                                changed.getRefundsList().getLast().getVoucherId())
                                            .map(mapper::withCode)))))
        .thenApply(Optional::orElseThrow);
  }

  CompletionStage<Order> returnGift(ReturnVoucherRequest in, CallContext call) {
    var id = ResourceNames.parse(in.getName(), "orders", "name", call.fields());
    var command =
        ReturnGift.newBuilder()
            .setVoucherId(
                ResourceNames.parse(in.getVoucher(), "vouchers", "voucher", call.fields()))
            .setUserId(call.userId())
            .setStaffUserId(OrderReads.isStaff(call) ? call.userId() : "");
    return OrderReads.saga(call)
        .change(id, OrderCommand.newBuilder().setReturnGift(command))
        .thenCompose(
            order ->
                environment.orElseAfter(
                    bookings.refund(order.record()), call.timeout().dividedBy(2), order.record()))
        .thenCompose(refunded -> reads.finish(StoredOrder.ofSold(refunded), call))
        .exceptionallyCompose(call::stepFailed);
  }
}
