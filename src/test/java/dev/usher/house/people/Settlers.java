package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.euros;
import static dev.usher.house.people.SimulatedHouse.untilRefused;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.PurchaseBalance;
import dev.usher.api.counter.v1.CorrectMethodRequest;
import dev.usher.api.counter.v1.RecordBankTransferRequest;
import dev.usher.api.counter.v1.ReserveTicketsRequest;
import dev.usher.api.mail.v1.SendInvoiceRequest;
import dev.usher.api.order.v1.PayOrderRequest;
import dev.usher.api.order.v1.SettleRequest;
import dev.usher.api.order.v1.SettleResponse;
import dev.usher.api.report.v1.GetOwedReportRequest;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelPayer;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelTicket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Clerks and finance clear the balances of purchases with Settle. */
record Settlers(SimulatedHouse house, Clerks clerks, OrderClerks counter) {
  private static final int MAX_RECALL_SECONDS = 180;

  /** A school changes some of its tickets before it pays, and may return one afterwards. */
  void serveASchool() {
    var sold = new ArrayList<ModelBooking>();
    counter.patrons().atTheCounter(0, visitor -> sold.add(clerks.sellOnInvoice(visitor)));
    house.withBooking(
        sold::contains,
        (old, errand) -> {
          changeAndSettle(old, house.chance(35));
          if (!old.mail().buyer().isEmpty() && old.total() > 0) {
            counter.clerk().call(SendInvoiceRequest.newBuilder().setName(old.name()));
            old.invoiceSentAgain();
          }
        });
  }

  void serveACaller() {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (old, errand) -> changeAndSettle(old, old.isOnline() && house.chance(35)));
  }

  private void changeAndSettle(ModelBooking old, boolean adds) {
    var next =
        adds ? clerks.addATicket(old) : clerks.exchange(old, house.someOf(old.ticketsLeft()), true);
    if (house.chance(60)) {
      house.together(Collections.nCopies(house.upTo(2), () -> settle(next)));
    }
    if (SimulatedHouse.hasTickets(old) && house.chance(60)) {
      clerks.takeBack(old, house.someOf(old.ticketsLeft()));
    }
    if (house.chance(50)) {
      settle(old);
    }
  }

  /** One payment settles two invoices of a school, and turns out to be somebody else's. */
  void takeAJointPaymentBack() {
    counter
        .patrons()
        .atTheCounter(
            0,
            visitor -> {
              var first = clerks.sellOnInvoice(visitor);
              try (var errand = first.take()) {
                if (!visitor.user().isEmpty()) {
                  payAndTakeBack(first, clerks.sellOnInvoice(visitor));
                } else if (first.tickets().size() > 1) {
                  payAndTakeBack(
                      first, clerks.exchange(first, first.tickets().subList(0, 1), true));
                } else {
                  payAndTakeBack(first, clerks.addATicket(first));
                }
              }
            });
  }

  private void payAndTakeBack(ModelBooking first, ModelBooking second) {
    try (var errand = second.take()) {
      var both = List.of(first, second);
      var before = unpaid(both);
      if (before.contains(0L)) {
        return;
      }
      long amount = before.getFirst() + before.getLast();
      var request =
          SettleRequest.newBuilder()
              .setName(first.name())
              .addOtherNames(second.name())
              .setExpectedBalance(euros(amount));
      both.forEach(each -> each.mayBeSettledWith(first));
      move(first, request, house.chance(50));
      house.hesitate();
      if (request.getTender().hasCashPart()) {
        return;
      }
      takeBack(first, request, amount);
      // Recovery goes on with a recall that a fault has broken off.
      for (int seconds = 0; !unpaid(both).equals(before); seconds++) {
        if (both.stream()
            .anyMatch(each -> house.circumstances.mayHaveOtherMoney(each, request.build()))) {
          return;
        }
        Expect.that(
            seconds < MAX_RECALL_SECONDS,
            "%s and %s do not have %s open again",
            first.name(),
            second.name(),
            before);
        house.sleep(Duration.ofSeconds(1));
      }
      house.count(
          house.model.chainOf(first).anyMatch(second::equals)
              ? Reached.PAYMENT_FOR_TWO_MEMBERS_IS_TAKEN_BACK
              : Reached.PAYMENT_FOR_TWO_PURCHASES_IS_TAKEN_BACK);
    }
  }

  private List<Long> unpaid(List<ModelBooking> bookings) {
    var open = new OpenItems(counter.clerk()).invoices();
    return bookings.stream().map(each -> open.getOrDefault(each.name(), 0L)).toList();
  }

  private void takeBack(ModelBooking payer, SettleRequest.Builder wrong, long amount) {
    Booking paid = counter.clerk().call(GetBookingRequest.newBuilder().setName(payer.name()));
    int number =
        1
            + paid.getCounter().getPaymentsList().stream()
                .map(each -> cents(each.getAmount()))
                .toList()
                .indexOf(amount);
    Expect.that(number > 0, "%s lacks the joint payment of %d", payer.name(), amount);
    if (wrong.hasTender()) {
      counter.till().takeBack(payer, number, wrong.getTender(), amount);
      return;
    }
    counter
        .finance()
        .call(
            house.chance(50)
                ? CorrectMethodRequest.newBuilder()
                    .setName(payer.name())
                    .setNumber(number)
                    .setNotPaid(true)
                    .setReason("wrong buyer")
                : RecordBankTransferRequest.newBuilder()
                    .setName(payer.name())
                    .setKind(RecordBankTransferRequest.Kind.KIND_CORRECTION)
                    .setAmount(euros(amount)));
    payer.paymentTakenBack(amount);
    house.model.took("bank_transfer", -amount);
  }

  /** A transfer arrives after its reservation has lapsed. */
  void findALateTransfer() {
    var visitor = counter.patrons().newVisitor();
    var show = house.anyShow();
    var purchase = house.model.begin(show, Channel.COUNTER, "", visitor.address());
    var request =
        ReserveTicketsRequest.newBuilder()
            .setParent(show.name())
            .setChoice(clerks.choose(show, house.upTo(2)))
            .setCustomer(visitor.customer())
            .setPayByTime(house.in(Duration.ofSeconds(4)));
    var reservation = house.sold(purchase, counter.clerk().call(request));
    reservation.reserved(Timestamps.toMillis(request.getPayByTime()));
    try (var errand = reservation.take()) {
      house.sleep(Duration.ofSeconds(6));
      Booking told =
          counter.clerk().call(GetBookingRequest.newBuilder().setName(reservation.name()));
      if (told.getStatus() == Booking.Status.STATUS_LAPSED && reservation.total() > 0) {
        settleLapsed(reservation);
      }
    }
  }

  private void settleLapsed(ModelBooking lapsed) {
    var choice = new ModelOrder.Choice();
    choice.purchases.add(
        house
            .model
            .begin(lapsed.show(), Channel.COUNTER, "", lapsed.mail().buyer())
            .atPricesOf(lapsed));
    long amount = house.chance(50) ? lapsed.total() : house.upTo(2 * (int) lapsed.total());
    var request =
        SettleRequest.newBuilder()
            .setName(lapsed.name())
            .addAllSeats(SimulatedHouse.seatNames(lapsed, lapsed.tickets()))
            .setExpectedBalance(euros(lapsed.total()))
            .setReceived(euros(amount))
            .setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance());
    SettleResponse done = counter.finance().call(request);
    counter.enter(done.getOrder(), lapsed.mail().buyer(), choice, request);
    house.count(Reached.LAPSED_RESERVATION_IS_SETTLED);
  }

  /** Fewer people come than a caller has reserved for. */
  void sellTheCollectedSeats() {
    var visitor = counter.patrons().newVisitor();
    var show = house.anyShow();
    var purchase = house.model.begin(show, Channel.COUNTER, "", visitor.address());
    var request =
        ReserveTicketsRequest.newBuilder()
            .setParent(show.name())
            .setChoice(clerks.choose(show, 3))
            .setCustomer(visitor.customer())
            .setPayByTime(house.in(Duration.ofHours(2)));
    var reservation = house.sold(purchase, counter.clerk().call(request));
    reservation.reserved(Timestamps.toMillis(request.getPayByTime()));
    try (var errand = reservation.take()) {
      var collected = reservation.tickets().stream().skip(1).toList();
      long amount = collected.stream().mapToLong(ModelTicket::value).sum();
      if (amount == 0) {
        return;
      }
      var sale =
          SettleRequest.newBuilder()
              .setName(reservation.name())
              .addAllSeats(SimulatedHouse.seatNames(reservation, collected))
              .setExpectedBalance(euros(amount))
              .setReceived(euros(amount))
              .setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance());
      SettleResponse done = counter.finance().call(sale);
      reservation.collected(collected);
      var choice = new ModelOrder.Choice();
      choice.customer = reservation.user();
      choice.reservations.add(reservation);
      counter.enter(done.getOrder(), reservation.mail().buyer(), choice, sale);
      house.count(Reached.SOME_RESERVED_SEATS_ARE_COLLECTED);
    }
  }

  void payWhatIsOwed() {
    OwedReport owed = counter.finance().call(GetOwedReportRequest.newBuilder());
    house
        .any(
            owed.getItemsList().stream()
                .flatMap(item -> house.model.payer(item.getBooking()).stream())
                .filter(ModelPayer::isPaid))
        .ifPresent(this::settle);
  }

  /** Money arrives for a purchase that usually has nothing open. */
  void findATransfer() {
    house.withBooking(
        each -> each.isPaid() && each.total() > 0 && !each.isImported() && each.hasPlainMoney(),
        (booking, errand) -> {
          booking.mayShareDebt();
          var request = SettleRequest.newBuilder().setName(booking.name());
          move(
              booking,
              request
                  .setExpectedBalance(euros(toSettle(request)))
                  .setReceived(euros(house.upTo(3_000))),
              true);
        });
  }

  /** Settles half of what is open in the evening, and leaves the rest to the older methods. */
  void settleSome(List<PurchaseBalance> all) {
    all.stream()
        .filter(each -> each.hasToSettle() && house.chance(50))
        .flatMap(each -> house.model.payer(each.getPurchase()).stream())
        .filter(ModelPayer::isPaid)
        .toList()
        .forEach(payer -> untilRefused(() -> settle(payer)));
  }

  private SettleResponse preview(SettleRequest.Builder request) {
    return counter
        .clerk()
        .call(
            SettleRequest.newBuilder()
                .setName(request.getName())
                .addAllOtherNames(request.getOtherNamesList())
                .setValidateOnly(true));
  }

  private long toSettle(SettleRequest.Builder request) {
    return cents(preview(request).getBalance().getToSettle());
  }

  private void settle(ModelPayer payer) {
    var request = SettleRequest.newBuilder().setName(payer.name());
    var shown = preview(request);
    var all = new ArrayList<>(List.of(payer));
    // By day, a colleague may undo the merge that has given the purchases one customer.
    if (!house.isBusy() && shown.hasOwedElsewhere()) {
      shown.getOwingPurchasesList().forEach(name -> all.add(house.model.payer(name).orElseThrow()));
      request.addAllOtherNames(shown.getOwingPurchasesList());
      shown = preview(request);
    }
    var balance = shown.getBalance();
    if (!balance.hasToSettle()) {
      return;
    }
    long seen = cents(balance.getToSettle());
    request.setExpectedBalance(balance.getToSettle());
    all.forEach(each -> each.mayBeSettledWith(payer));

    if (seen > 0 && house.chance(50)) {
      request.setReceived(euros(house.upTo(2 * (int) seen)));
    }
    if (seen == 0) {
      call(counter.clerk(), request);
    } else if (seen < 0 && house.chance(25)) {
      all.forEach(ModelPayer::askForCredit);
      var voucher = call(counter.clerk(), request.setAsVoucher(true)).getVoucher();
      Expect.that(!voucher.getName().isEmpty(), "%s is settled without a voucher", payer.name());
      counter.book().keep(voucher);
    } else {
      move(payer, request, house.chance(40));
    }
    if (all.size() > 1) {
      house.count(Reached.SEVERAL_PURCHASES_ARE_SETTLED);
    }
    if (balance.hasOwedAfterFailure()) {
      house.count(Reached.FAILED_REFUND_IS_SETTLED);
    }
  }

  /** The model gets the amount that staff have typed or seen, and none from the answer. */
  private void move(ModelPayer payer, SettleRequest.Builder request, boolean isTransfer) {
    long amount =
        cents(request.hasReceived() ? request.getReceived() : request.getExpectedBalance());
    if (isTransfer) {
      call(
          counter.finance(),
          request.setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance()));
      house.model.took("bank_transfer", amount);
    } else {
      moveAtTheTill(request, amount);
    }
    if (amount > 0) {
      payer.settled(amount);
    } else {
      payer.settledByPayout(-amount);
    }
    if (request.hasReceived()) {
      house.count(Reached.OTHER_AMOUNT_IS_SETTLED);
    }
  }

  private void moveAtTheTill(SettleRequest.Builder request, long amount) {
    var till = counter.till();
    var tender = till.anyTender().toBuilder();
    if (cents(tender.getCashPart()) >= Math.abs(amount)) {
      tender.clearCashPart();
    }
    // A closed shift takes at most what is to pay.
    boolean mayBeLate = amount > 0 && amount <= cents(request.getExpectedBalance());
    var closed = till.anyClosedShift().filter(any -> mayBeLate && house.chance(30));
    if (closed.isPresent()) {
      call(
          counter.clerk(),
          request.setTender(tender.setShift(closed.get())).setLateReason("forgotten"));
      till.book(request.getTender(), amount);
      house.count(Reached.CLOSED_SHIFT_GETS_A_PAYMENT);
    } else {
      call(counter.clerk(), request.setTender(tender));
      till.take(request.getTender(), amount);
    }
  }

  /** A refusal is right if the balance is then another. */
  private SettleResponse call(ApiCaller staff, SettleRequest.Builder request) {
    return staff.callExpecting(
        request,
        refused ->
            refused.reason.equals("PRICE_CHANGED")
                && toSettle(request) != cents(request.getExpectedBalance()));
  }
}
