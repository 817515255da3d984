package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.idOf;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.GetUserRequest;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.GetBookingPdfRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.counter.v1.Customer;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.order.v1.Bill;
import dev.usher.api.order.v1.CancelOrderRequest;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.GetBillRequest;
import dev.usher.api.order.v1.GetBookingsPdfRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.PayOrderRequest;
import dev.usher.api.order.v1.ReserveOrderRequest;
import dev.usher.api.order.v1.SellOrderRequest;
import dev.usher.api.order.v1.UpdateBillRequest;
import dev.usher.booking.ResourceIds;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelShow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Callers whose basket the counter keeps, and who settle it in any way, or in several at once. */
record BillPayers(SimulatedHouse house, OrderClerks counter, SeriesBuyers subscribers) {
  private static final List<String> WAYS = List.of("", "", "", "paypal", "ideal");

  /**
   * @param extras has the gifts and the donation that were kept
   */
  private record Kept(
      Bill bill, String address, List<ModelBooking> reservations, ModelOrder.Choice extras) {
    long total() {
      return reservations.stream().mapToLong(ModelBooking::total).sum()
          + extras.donation
          + extras.gifts.stream().mapToLong(each -> each).sum();
    }

    /** The name by which its link opens it. */
    String name() {
      return bill.getReservations(0).getBooking().getName() + "/bill";
    }
  }

  void keepAndSettle() {
    var address = counter.patrons().newAddress();
    var cart = house.chance(25) ? subscribers.holdAtTheCounter(address) : counter.fill(address);
    if (cart.choice().purchases.isEmpty()) {
      return;
    }
    var kept = keep(cart, address);
    var errands = kept.reservations().stream().map(ModelBooking::take).toList();
    try {
      if (!kept.reservations().isEmpty()) {
        settle(kept);
      }
    } finally {
      errands.forEach(ModelBooking.Errand::close);
    }
  }

  /** Some lapse while they are being paid. */
  private Kept keep(Cart cart, String address) {
    var payBy = house.in(house.chance(25) ? Duration.ofSeconds(10) : Duration.ofHours(30));
    long payByMs = Timestamps.toMillis(payBy);
    var request =
        ReserveOrderRequest.newBuilder()
            .setItems(cart.items())
            .setPayByTime(payBy)
            .setRequestId("r" + house.nextNumber())
            .setCustomer(Customer.newBuilder().setEmail(address));
    Bill bill =
        counter
            .clerk()
            .callExpecting(
                request,
                refused ->
                    refused.reason.equals("FIELD_INVALID")
                        && house.circumstances.mayBePast(payByMs));

    // The answer lacks those that have lapsed, or whose show was cancelled.
    var orderId =
        bill.getReservationsList().stream()
            .map(Bill.Reservation::getKeeping)
            .findAny()
            .orElseGet(
                () ->
                    ResourceIds.orderId(
                        idOf(
                            counter
                                .clerk()
                                .<User>call(GetUserRequest.newBuilder().setName("users/me"))
                                .getName()),
                        request.getRequestId()));
    var reservations = new ArrayList<ModelBooking>();
    for (var purchase : cart.choice().purchases) {
      var show = purchase.show().name();
      Booking told =
          counter
              .clerk()
              .call(
                  GetBookingRequest.newBuilder()
                      .setName(show + "/bookings/" + ResourceIds.partId(orderId, idOf(show))));
      if (cart.choice().seriesPrice > 0) {
        purchase.getsAShare();
      }
      reservations.add(house.sold(purchase, told));
      reservations.getLast().kept(payByMs);
    }
    var kept = new Kept(bill, address, reservations, cart.choice());
    var last = cart.items().getHolds(cart.items().getHoldsCount() - 1);
    reservations.stream()
        .filter(each -> last.startsWith(each.show().name() + "/"))
        .forEach(each -> each.billed(kept.total(), payByMs));
    if (cart.choice().seriesPrice > 0) {
      Expect.equal(
          kept.total(),
          cart.choice().seriesPrice * reservations.getFirst().tickets().size(),
          "G27: the reserved shares of %s",
          orderId);
    }
    boolean isWhole =
        bill.getReservationsCount() == reservations.size()
            && reservations.stream().noneMatch(ModelBooking::isTaken);
    return isWhole ? kept : new Kept(bill, address, List.of(), cart.choice());
  }

  private void settle(Kept kept) {
    if (house.chance(25)) {
      extend(kept);
    }
    if (house.chance(10)) {
      call(
          counter.clerk(),
          kept,
          false,
          GetBookingsPdfRequest.newBuilder()
              .addBookings(kept.reservations().getFirst().name())
              .setContent(GetBookingPdfRequest.Content.CONTENT_RESERVATION));
    }
    int count = house.loop.anyOf(List.of(0, 1, 1, 1, 2, 2, 3));
    var payers = new ArrayList<Runnable>();
    for (int i = 0; i < count; i++) {
      Consumer<Boolean> way =
          house.loop.anyOf(
              List.<Consumer<Boolean>>of(
                  rivals -> payByLink(kept, rivals),
                  rivals -> payByLink(kept, rivals),
                  rivals -> sell(kept, rivals),
                  rivals -> payOneDate(kept, rivals)));
      payers.add(
          () -> {
            house.hesitate();
            way.accept(count > 1);
          });
    }
    house.together(payers);
  }

  /** Only while no reservation can lapse in between, since the model has to know every deadline. */
  private void extend(Kept kept) {
    if (kept.reservations().getFirst().payByMs() - house.loop.millis()
        < Duration.ofHours(1).toMillis()) {
      return;
    }
    var request =
        UpdateBillRequest.newBuilder()
            .setName(kept.name())
            .setPayByTime(house.in(Duration.ofHours(31)));
    long payByMs = Timestamps.toMillis(request.getPayByTime());
    for (var each : kept.reservations()) {
      each.mayBeBilled(kept.total(), payByMs);
    }
    Bill extended = counter.clerk().call(request);
    Expect.that(
        extended.getReservationsList().stream()
            .allMatch(
                each ->
                    each.getBooking().getCounter().getPayByTime().equals(request.getPayByTime())),
        "%s has not one deadline",
        kept.name());
    kept.reservations().forEach(each -> each.kept(payByMs));
  }

  private <R> R call(ApiCaller caller, Kept kept, boolean hasRivals, Message.Builder request) {
    return caller.callExpecting(
        request,
        refused ->
            refused.reason.matches("NOT_RESERVED|HOLD_PAYING")
                && (hasRivals
                    || house.circumstances.mayBePast(kept.reservations().getFirst().payByMs())
                    || kept.reservations().stream()
                        .anyMatch(each -> each.show().wasAsked(ModelShow.Kind.CANCEL))));
  }

  private Cart cartOf(Kept kept) {
    var cart = new Cart();
    cart.choice().reservations.addAll(kept.reservations());
    kept.reservations().forEach(each -> cart.items().addReservations(each.name()));
    if (house.chance(80)) {
      cart.items().setKeptExtras(true);
      cart.choice().gifts.addAll(kept.extras().gifts);
      cart.choice().donation = kept.extras().donation;
    }
    counter.book().maybeSpendVouchers(cart);
    return cart;
  }

  private void payByLink(Kept kept, boolean hasRivals) {
    var tab = new ApiCaller(house, "caller" + house.nextNumber()).withLink(kept.bill().getLink());
    tab.call(GetBillRequest.newBuilder().setName(kept.name()));
    var cart = cartOf(kept);
    var way = house.loop.anyOf(WAYS);
    var request =
        CreateOrderRequest.newBuilder()
            .setBill(kept.name())
            .setItems(cart.items())
            .setWayToPay(way)
            .setInteractive(true)
            .setRequestId("r" + house.nextNumber());
    if (way.isEmpty()) {
      request.setProviderPaymentMethod(house.enterCard(house.loop.anyOf(Shoppers.CARDS)));
    }
    var name =
        "orders/"
            + ResourceIds.billPaymentId(
                idOf(kept.bill().getUser()), kept.name(), request.getRequestId());
    var order = counter.book().placeByLink(name, kept.address(), cart, way);
    try {
      Order answer = call(tab, kept, hasRivals, request);
      for (int tries = 0; OrderBuyers.isUnfinished(answer); tries++) {
        if (tries > 4) {
          counter.clerk().find(CancelOrderRequest.newBuilder().setName(name));
        } else if (!answer.getNextActionUri().isEmpty()) {
          house
              .cluster
              .provider()
              .call(
                  "POST",
                  answer.getNextActionUri(),
                  house.chance(85) ? "answer=approve" : "answer=fail");
        }
        house.sleep(Duration.ofSeconds(3));
        answer = call(tab, kept, hasRivals, request);
      }
      counter.book().await(order, answer, counter.clerk());
    } catch (CallRefused refused) {
      order.endedUnpaid();
    }
    if (order.isPaid()) {
      house.count(Reached.BILL_IS_PAID_BY_LINK);
    }
  }

  private void sell(Kept kept, boolean hasRivals) {
    var cart = cartOf(kept);
    var sale = SellOrderRequest.newBuilder().setItems(cart.items());
    Order told =
        house.chance(70)
            ? call(counter.clerk(), kept, hasRivals, sale.setTender(counter.till().anyTender()))
            : call(
                counter.finance(),
                kept,
                hasRivals,
                sale.setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance()));
    var order =
        house.model.add(new ModelOrder(told.getName(), "", kept.address(), cart.choice(), ""));
    long amount = cents(told.getMoney());
    house.model.took("bank_transfer", sale.hasTender() ? 0 : amount);
    order.paidLater(sale.hasTender() ? counter.till().take(sale.getTender(), amount) : amount);
    counter.book().await(order, told, counter.clerk());
    house.count(Reached.BILL_IS_PAID_AT_THE_COUNTER);
  }

  private void payOneDate(Kept kept, boolean hasRivals) {
    var booking = house.loop.anyOf(kept.reservations());
    var tender = counter.till().anyTender();
    call(
        counter.clerk(),
        kept,
        hasRivals,
        PayBookingRequest.newBuilder().setName(booking.name()).setTender(tender));
    Expect.that(!booking.isPaid(), "G24: %s is paid a second time", booking.name());
    booking.paidAtCounter(counter.till().take(tender, booking.total()));
  }
}
