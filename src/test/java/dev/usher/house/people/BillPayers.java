package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.euros;
import static dev.usher.house.people.SimulatedHouse.idOf;
import static dev.usher.house.people.SimulatedHouse.untilRefused;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.GetUserRequest;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.GetBookingPdfRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.order.v1.Bill;
import dev.usher.api.order.v1.CancelOrderRequest;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.GetBillRequest;
import dev.usher.api.order.v1.GetBookingsPdfRequest;
import dev.usher.api.order.v1.GetOrderRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.PayOrderRequest;
import dev.usher.api.order.v1.QuoteOrderRequest;
import dev.usher.api.order.v1.ReserveOrderRequest;
import dev.usher.api.order.v1.SellOrderRequest;
import dev.usher.api.order.v1.SettleRequest;
import dev.usher.api.order.v1.SettleResponse;
import dev.usher.api.order.v1.UpdateBillRequest;
import dev.usher.booking.ResourceIds;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelAgreement;
import dev.usher.house.model.ModelBill;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelShow;
import dev.usher.house.people.Patrons.Visitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Callers whose basket the counter keeps, and who settle it in any way, or in several at once. */
record BillPayers(
    SimulatedHouse house,
    OrderClerks counter,
    SeriesBuyers subscribers,
    TelephoneOrders telephone) {
  private static final List<String> WAYS = List.of("", "", "paypal", "ideal");

  /**
   * Open reservations of one bill.
   *
   * @param name the name by which the link opens the bill
   * @param link empty if the customer is erased
   */
  private record Kept(String name, String user, String link, List<ModelBooking> reservations) {
    ModelBill bill() {
      return reservations.getFirst().bill().orElseThrow();
    }

    String address() {
      return reservations.getFirst().mail().buyer();
    }
  }

  void keepAndSettle() {
    var made = new ArrayList<ModelBooking>();
    counter
        .patrons()
        .atTheCounter(
            0,
            visitor -> {
              var cart =
                  house.chance(25) ? subscribers.holdAtTheCounter(visitor) : counter.fill(visitor);
              if (!cart.choice().purchases.isEmpty()) {
                // Some lapse while they are being paid.
                var time = house.chance(25) ? Duration.ofSeconds(10) : Duration.ofHours(30);
                made.addAll(keep(cart, visitor, time));
              }
            });
    made.stream().findFirst().flatMap(ModelBooking::bill).ifPresent(this::settle);
  }

  /** A customer comes back for a bill, or a subscriber answers an invitation. */
  void settleLater(boolean isRenewal) {
    house
        .any(
            house.model.bookings().stream()
                .filter(ModelBooking::isOpen)
                .flatMap(each -> each.bill().stream())
                .filter(bill -> bill.isRenewal == isRenewal))
        .ifPresent(this::settle);
  }

  private void settle(ModelBill bill) {
    var open =
        house.model.bookings().stream()
            .filter(each -> each.isOpen() && each.bill().equals(Optional.of(bill)))
            .toList();
    if (open.isEmpty() || open.stream().anyMatch(ModelBooking::isTaken)) {
      return;
    }
    var errands = open.stream().map(ModelBooking::take).toList();
    try {
      settle(find(open));
    } finally {
      errands.forEach(ModelBooking.Errand::close);
    }
  }

  /** Customers use the link of their mail, or else that of the letter which the counter prints. */
  private Kept find(List<ModelBooking> open) {
    var anchor = open.getLast();
    Bill bill = counter.clerk().call(GetBillRequest.newBuilder().setName(anchor.name() + "/bill"));
    var path = anchor.name().replace("events/", "/pay/").replace("/bookings", "");
    var link =
        house.mailboxes.links(anchor.mail().buyer(), path).stream()
            .findFirst()
            .orElse(bill.getLink());
    var name = link.replaceFirst("/pay/([^/]+)/([^#]+)#.*", "events/$1/bookings/$2/bill");
    return new Kept(link.isEmpty() ? bill.getName() : name, bill.getUser(), link, open);
  }

  /** A school reserves, and asks for an invoice at once. */
  void keepAndInvoice() {
    var visitor = counter.patrons().newVisitor();
    var held = counter.fill(visitor);
    if (held.choice().purchases.isEmpty()) {
      return;
    }
    var open = keep(held, visitor, Duration.ofHours(30));
    var errands = open.stream().map(ModelBooking::take).toList();
    var cart = new Cart();
    cart.choice().reservations.addAll(open);
    open.forEach(each -> cart.items().addReservations(each.name()));
    try {
      invoice(find(open), false, cart);
    } finally {
      errands.forEach(ModelBooking.Errand::close);
    }
  }

  /** Until the evening of the shows, so that a reminder is due unless the customer comes back. */
  void keepForDays() {
    var visitor = counter.patrons().newVisitor();
    var cart = counter.fill(visitor);
    if (!cart.choice().purchases.isEmpty()) {
      keep(cart, visitor, Duration.ofDays(6).plusHours(6));
    }
  }

  List<ModelBooking> keep(Cart cart, Visitor visitor, Duration time) {
    var payBy = house.in(time);
    long payByMs = Timestamps.toMillis(payBy);
    var request =
        ReserveOrderRequest.newBuilder()
            .setItems(cart.items())
            .setPayByTime(payBy)
            .setRequestId("r" + house.nextNumber())
            .setWithoutMail(house.chance(20))
            .setCustomer(visitor.customer());
    counter.clerk().call(request);

    // The answer lacks those that have lapsed, or whose show was cancelled.
    User clerk = counter.clerk().call(GetUserRequest.newBuilder().setName("users/me"));
    var orderId = ResourceIds.orderId(idOf(clerk.getName()), request.getRequestId());
    var listed = new ArrayList<Booking>();
    for (var purchase : cart.choice().purchases) {
      var show = purchase.show().name();
      Booking told =
          counter
              .clerk()
              .call(
                  GetBookingRequest.newBuilder()
                      .setName(show + "/bookings/" + ResourceIds.partId(orderId, idOf(show))));
      listed.add(told);
    }
    var reservations = new ArrayList<ModelBooking>();
    for (var told : listed) {
      reservations.add(house.sold(cart.choice().purchases.get(reservations.size()), told));
      reservations.getLast().kept(payByMs);
    }
    ModelBill.keep(reservations, cart.choice().gifts, cart.choice().donation, false);
    if (!request.getWithoutMail()) {
      reservations.getLast().billed();
    }
    if (cart.choice().seriesPrice > 0) {
      Expect.equal(
          reservations.stream().mapToLong(ModelBooking::total).sum(),
          cart.choice().seriesPrice * reservations.getFirst().tickets().size(),
          "G27: the reserved shares of %s",
          orderId);
      ModelAgreement.of(house.model, reservations);
    }
    return reservations;
  }

  private void settle(Kept kept) {
    if (!kept.bill().isRenewal && house.chance(25)) {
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
    int count = house.loop.anyOf(List.of(0, 1, 1, 1, 1, 2, 2, 3));
    var payers = new ArrayList<Runnable>();
    for (int i = 0; i < count; i++) {
      Consumer<Boolean> way =
          house.loop.anyOf(
              List.<Consumer<Boolean>>of(
                  rivals -> payByLink(kept, rivals),
                  rivals -> payByLink(kept, rivals),
                  rivals -> payByLink(kept, rivals),
                  rivals -> sell(kept, rivals),
                  rivals -> sell(kept, rivals),
                  rivals -> payOneDate(kept, rivals)));
      payers.add(() -> {
        house.hesitate();
        way.accept(count > 1);
      });
    }
    house.together(payers);
  }

  /** Only while no reservation can lapse in between, since the model has to know every deadline. */
  private void extend(Kept kept) {
    long soonMs = house.loop.millis() + Duration.ofHours(1).toMillis();
    var chosen = house.someOf(kept.reservations());
    var payBy = house.in(Duration.ofHours(31));
    long payByMs = Timestamps.toMillis(payBy);
    if (chosen.stream().anyMatch(each -> each.payByMs() < soonMs)) {
      return;
    }
    var request = UpdateBillRequest.newBuilder().setName(kept.name()).setPayByTime(payBy);
    // Without names it is about the whole bill, which for a saved customer may have more.
    if (chosen.size() < kept.reservations().size() || !chosen.getFirst().user().isEmpty()) {
      chosen.forEach(each -> request.addReservations(each.name()));
    }
    chosen.forEach(each -> each.mayBeBilled(payByMs));
    try {
      call(counter.clerk(), kept, false, request);
      chosen.forEach(each -> each.kept(payByMs));
    } catch (CallRefused refused) {
      // The show of one was cancelled after the others had got the deadline.
      chosen.stream()
          .filter(each -> deadlineOf(each) == payByMs)
          .forEach(each -> each.kept(payByMs));
    }
    for (var each : kept.reservations()) {
      long toldMs = deadlineOf(each);
      // The cancellation of its show takes a reservation's deadline away.
      Expect.that(
          toldMs == each.payByMs() || (toldMs == 0 && each.show().wasAsked(ModelShow.Kind.CANCEL)),
          "the deadline of %s is %d, but should be %d",
          each.name(),
          toldMs,
          each.payByMs());
    }
  }

  private long deadlineOf(ModelBooking reservation) {
    Booking told = counter.clerk().call(GetBookingRequest.newBuilder().setName(reservation.name()));
    return Timestamps.toMillis(told.getCounter().getPayByTime());
  }

  private <R> R call(ApiCaller caller, Kept kept, boolean hasRivals, Message.Builder request) {
    return caller.callExpecting(
        request,
        refused ->
            refused.reason.matches("NOT_RESERVED|HOLD_PAYING")
                && (hasRivals || mayHaveEnded(kept)));
  }

  private boolean mayHaveEnded(Kept kept) {
    return kept.reservations().stream()
        .anyMatch(each ->
            !each.isOpen()
                || house.circumstances.mayBePast(each.payByMs())
                || each.show().wasAsked(ModelShow.Kind.CANCEL));
  }

  /** A payer without rivals may leave some for later, but no date of a subscription. */
  private Cart cartOf(Kept kept, boolean hasRivals) {
    var cart = new Cart();
    boolean paysAll =
        hasRivals || !kept.reservations().getFirst().series().isEmpty() || house.chance(60);
    cart.choice().customer = kept.reservations().getFirst().user();
    cart.choice()
        .reservations
        .addAll(paysAll ? kept.reservations() : house.someOf(kept.reservations()));
    cart.choice().reservations.forEach(each -> cart.items().addReservations(each.name()));
    cart.items().setKeptExtras(house.chance(80));
    if (cart.items().getKeptExtras() && kept.bill().hasExtrasLeft()) {
      cart.choice().extrasOf = Optional.of(kept.bill());
      cart.choice().gifts.addAll(kept.bill().gifts);
      cart.choice().donation = kept.bill().donation;
    }
    counter.book().maybeSpendVouchers(cart);
    return cart;
  }

  private void payByLink(Kept kept, boolean hasRivals) {
    if (kept.link().isEmpty()) {
      return;
    }
    var tab = new ApiCaller(house, "caller" + house.nextNumber()).withLink(kept.link());
    tab.call(GetBillRequest.newBuilder().setName(kept.name()));
    if (!hasRivals
        && kept.reservations().size() > 1
        && !kept.reservations().getFirst().series().isEmpty()) {
      askForOneDate(tab, kept);
    }
    var cart = cartOf(kept, hasRivals);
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
            + ResourceIds.billPaymentId(idOf(kept.user()), kept.name(), request.getRequestId());
    var order = counter.book().placeByLink(name, kept.address(), cart, way);
    // The link may end meanwhile, and then only the clerk learns the outcome.
    Supplier<Optional<Order>> ask =
        () -> {
          try {
            return Optional.of(call(tab, kept, hasRivals, request));
          } catch (CallRefused refused) {
            return counter
                .clerk()
                .<Order>find(GetOrderRequest.newBuilder().setName(name))
                .filter(any -> refused.deniesAccess());
          }
        };
    var answer = ask.get();
    for (int tries = 0; answer.filter(OrderBuyers::isUnfinished).isPresent(); tries++) {
      var bank = answer.get().getNextActionUri();
      if (tries > 4) {
        house.circumstances.noteCancelledOrder(request.build());
        counter.clerk().find(CancelOrderRequest.newBuilder().setName(name));
      } else if (!bank.isEmpty()) {
        if (tries == 0 && !hasRivals) {
          untilRefused(() -> telephone.interfereWithBill(cart.choice().reservations));
        }
        house.answerAtTheBank(tab, bank, 85);
      }
      house.sleep(Duration.ofSeconds(3));
      answer = ask.get();
    }
    answer.ifPresentOrElse(
        told -> counter.book().await(order, told, counter.clerk()), order::endedUnpaid);
    if (order.isPaid()) {
      house.count(
          kept.bill().isRenewal ? Reached.RENEWAL_IS_PAID_BY_LINK : Reached.BILL_IS_PAID_BY_LINK);
    }
  }

  /** One date of a subscription would be too cheap without the others. */
  private void askForOneDate(ApiCaller tab, Kept kept) {
    var request = QuoteOrderRequest.newBuilder().setBill(kept.name());
    request.getItemsBuilder().addReservations(kept.reservations().getFirst().name());
    try {
      tab.callExpecting(
          request,
          refused -> refused.reason.equals("SUBSCRIPTION_INCOMPLETE") || mayHaveEnded(kept));
      Expect.that(mayHaveEnded(kept), "G27: one date of %s is offered alone", kept.name());
    } catch (CallRefused refused) {
      house.count(Reached.ONE_DATE_OF_A_SUBSCRIPTION_IS_REFUSED);
    }
  }

  /** Finance finds a little more or less than the price of the seats on the bank's statement. */
  private void transferAnotherAmount(Kept kept) {
    var cart = new Cart();
    cart.choice().customer = kept.reservations().getFirst().user();
    cart.choice().reservations.addAll(kept.reservations());
    long price = kept.reservations().stream().mapToLong(ModelBooking::total).sum();
    long amount = Math.max(1, price - 500 + house.upTo(1_000));
    var request =
        SettleRequest.newBuilder()
            .setName(kept.reservations().getFirst().name())
            .setExpectedBalance(euros(price))
            .setReceived(euros(amount))
            .setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance());
    kept.reservations().stream().skip(1).forEach(each -> request.addOtherNames(each.name()));
    SettleResponse done =
        counter
            .finance()
            .callExpecting(
                request,
                refused ->
                    refused.reason.matches("NOT_RESERVED|PRICE_CHANGED") && mayHaveEnded(kept));
    counter.enter(done.getOrder(), kept.address(), cart.choice(), request);
    house.count(Reached.OTHER_AMOUNT_PAYS_A_BILL);
  }

  private void sell(Kept kept, boolean hasRivals) {
    // Settle would sell lapsed reservations as new bookings, which the model does not follow.
    long soonMs = house.loop.millis() + Duration.ofHours(1).toMillis();
    boolean mayLapse = kept.reservations().stream().anyMatch(each -> each.payByMs() < soonMs);
    if (!hasRivals && house.chance(50) && !mayLapse) {
      transferAnotherAmount(kept);
      return;
    }
    var cart = cartOf(kept, hasRivals);
    var sale = SellOrderRequest.newBuilder().setItems(cart.items());
    if (cart.choice().gifts.isEmpty() && house.chance(40)) {
      invoice(kept, hasRivals, cart);
      return;
    }
    Order told =
        house.chance(70)
            ? call(counter.clerk(), kept, hasRivals, sale.setTender(counter.till().anyTender()))
            : call(
                counter.finance(),
                kept,
                hasRivals,
                sale.setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance()));
    counter.enter(told, kept.address(), cart.choice(), sale);
    house.count(Reached.BILL_IS_PAID_AT_THE_COUNTER);
  }

  private void invoice(Kept kept, boolean hasRivals, Cart cart) {
    var sale = SellOrderRequest.newBuilder().setItems(cart.items()).setInvoice(Clerks.SCHOOL);
    Order told = call(counter.clerk(), kept, hasRivals, sale);
    // Nobody pays the invoice before the model has its order.
    if (told.getState() == Booking.State.STATE_CONFIRMED
        && told.hasPaymentDue()
        && !kept.link().isEmpty()) {
      untilRefused(() -> expectInvoiced(kept, cart.choice().reservations));
    }
    counter.enter(told, kept.address(), cart.choice(), sale);
  }

  private void expectInvoiced(Kept kept, List<ModelBooking> sold) {
    Bill bill =
        new ApiCaller(house, "caller" + house.nextNumber())
            .withLink(kept.link())
            .call(GetBillRequest.newBuilder().setName(kept.name()));
    if (sold.stream().noneMatch(each -> each.show().wasAsked(ModelShow.Kind.CANCEL))) {
      var invoiced =
          bill.getClosedList().stream()
              .filter(each -> each.getOutcome() == Bill.Closed.Outcome.OUTCOME_INVOICED)
              .map(Bill.Closed::getEvent)
              .toList();
      Expect.that(
          sold.stream().allMatch(each -> invoiced.contains(each.show().name())),
          "%s is invoiced, and says %s",
          kept.name(),
          bill.getClosedList());
      house.count(Reached.BILL_SAYS_THAT_IT_IS_INVOICED);
    }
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
