package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.Booking.Action;
import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.api.order.v1.CounterOrderServiceGrpc;
import dev.usher.api.order.v1.OrderServiceGrpc;
import dev.usher.api.order.v1.SeriesServiceGrpc;
import dev.usher.auth.Role;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.Corrections;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Purchase;
import io.grpc.MethodDescriptor;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What a caller can do with an order or a subscription. An action is offered if it is possible now,
 * and the caller has a role for its method. {@link HolderViews} does that for a booking's tickets.
 */
public final class OfferedActions {
  private final Set<Action> actions = EnumSet.noneOf(Action.class);
  private final CallContext call;

  private OfferedActions(CallContext call) {
    this.call = call;
  }

  public static Set<Action> ofOrder(StoredOrder order, CallContext call) {
    var record = order.record();
    var share = Balance.shareOf(order);
    boolean isSold = order.isPaid() && order.terms().getDelivered();
    boolean owes = share.get(Balance.Line.OWED_AT_COUNTER) > 0;
    var offer = new OfferedActions(call);
    offer.add(
        Action.ACTION_CANCEL, OrderServiceGrpc.getCancelOrderMethod(), order.attempt().isPresent());
    offer.add(
        Action.ACTION_PRINT,
        OrderServiceGrpc.getGetOrderPdfMethod(),
        isSold || order.waitsAtCounter());
    offer.add(Action.ACTION_RESEND, MailServiceGrpc.getResendTicketsMethod(), isSold);
    offer.add(
        Action.ACTION_CREDIT,
        CounterOrderServiceGrpc.getCreditOrderMethod(),
        isSold && Orders.donationMinor(order.terms()) > 0);
    offer.add(
        Action.ACTION_PAY,
        CounterServiceGrpc.getPayBookingMethod(),
        order.waitsAtCounter() || share.unpaid() > 0);
    offer.add(Action.ACTION_PAY_OUT, CounterServiceGrpc.getRecordPayoutMethod(), owes);
    offer.add(
        Action.ACTION_BANK_TRANSFER,
        CounterServiceGrpc.getRecordBankTransferMethod(),
        order.waitsAtCounter() || owes || Invoices.has(record));
    offer.add(
        Action.ACTION_TAKE_CREDIT,
        OrderServiceGrpc.getTakeCreditMethod(),
        !BookingMoney.creditable(record).isEmpty());
    offer.add(
        Action.ACTION_CORRECT_METHOD,
        CounterServiceGrpc.getCorrectMethodMethod(),
        Corrections.allowsMethod(record));
    return offer.actions;
  }

  /** Takes the bookings of the dates to come, and the purchases of all dates. */
  public static Set<Action> ofSubscription(
      List<BookingRecord> dates, List<Purchase> purchases, CallContext call) {
    boolean canChange = !dates.isEmpty() && dates.stream().noneMatch(BookingRecord::hasLock);
    var offer = new OfferedActions(call);
    offer.add(Action.ACTION_EXCHANGE, SeriesServiceGrpc.getChangeSubscriptionMethod(), canChange);
    offer.add(Action.ACTION_TAKE_BACK, SeriesServiceGrpc.getDeclineSubscriptionMethod(), canChange);
    // Finance may call GetBookingsPdf too, but only the box office hands out tickets and pay links.
    offer.add(
        Action.ACTION_PRINT,
        CounterOrderServiceGrpc.getGetBookingsPdfMethod(),
        !dates.isEmpty() && call.has(Role.BOX_OFFICE));
    offer.add(
        Action.ACTION_PAY,
        CounterOrderServiceGrpc.getSellOrderMethod(),
        canChange && Reservations.isOpen(dates.getFirst()));
    offer.add(
        Action.ACTION_PAY_OUT,
        CounterServiceGrpc.getRecordPayoutMethod(),
        purchases.stream().anyMatch(each -> each.balance().get(Balance.Line.OWED_AT_COUNTER) > 0));
    return offer.actions;
  }

  private void add(Action action, MethodDescriptor<?, ?> method, boolean isPossible) {
    if (isPossible
        && MethodPolicy.find(method.getFullMethodName()).orElseThrow().roles().stream()
            .anyMatch(call::has)) {
      actions.add(action);
    }
  }
}
