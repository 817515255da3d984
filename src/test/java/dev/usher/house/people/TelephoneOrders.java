package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.told;
import static dev.usher.house.people.SimulatedHouse.untilRefused;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.PayReservationRequest;
import dev.usher.api.counter.v1.QuoteSeatsRequest;
import dev.usher.api.counter.v1.UpdateReservationRequest;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.GetBookingHistoryRequest;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelPurchase;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Customers who ring again about their reservation, or pay it by its link. */
record TelephoneOrders(
    SimulatedHouse house, Clerks clerks, CustomerClerks customers, ApiCaller clerk) {
  static final String NUMBER = "0113 496 0000";

  /** A customer reserves first if nobody has. A subscription's dates are not changed one by one. */
  private void withReservation(Predicate<ModelBooking> wanted, Consumer<ModelBooking> errand) {
    var fits =
        wanted.and(
            each -> each.isReserved() && each.series().isEmpty() && !each.ticketsLeft().isEmpty());
    if (house.model.bookings().stream().noneMatch(fits.and(ModelBooking::isOpen))) {
      clerks.reserve();
    }
    boolean mayHaveLapsed = house.chance(20);
    house.withBooking(
        fits.and(each -> mayHaveLapsed || each.isOpen()),
        (booking, taken) -> errand.accept(booking));
  }

  private Booking read(String name) {
    return clerk.call(GetBookingRequest.newBuilder().setName(name));
  }

  private UpdateReservationRequest.Builder update(Booking old) {
    return UpdateReservationRequest.newBuilder()
        .setName(old.getName())
        .setEtag(old.getCounter().getEtag())
        .setPayByTime(house.in(Duration.ofHours(30)));
  }

  void change() {
    withReservation(any -> true, this::change);
  }

  private void change(ModelBooking booking) {
    var old = read(booking.name());
    var choice = clerks.choose(booking.show(), 1);
    for (var line : house.someOf(old.getLinesList())) {
      if (!choice.getSeatsList().contains(line.getSold().getSeat())) {
        choice.addSeats(line.getSold().getSeat()).addKindIds(line.getSold().getKindId());
      }
    }
    var purchase = house.model.begin(booking.show(), Channel.COUNTER, "", "");
    var request = update(old).setChoice(choice);
    if (!house.model.isErased(booking.user())) {
      request.setNote("Rang again");
    }
    var quote =
        clerk.<Hold>attempt(
            QuoteSeatsRequest.newBuilder()
                .setParent(booking.show().name())
                .setReservation(booking.name())
                .setChoice(choice));
    Booking changed = clerk.call(request);
    quote
        .filter(any -> purchase.hadOneTariff())
        .ifPresent(shown -> Clerks.compareQuote(shown, changed));
    Expect.equal(
        changed.getSeatsList(),
        List.copyOf(choice.getSeatsList()),
        "the seats of %s",
        booking.name());
    booking.reseated(purchase, told(changed));
    booking.reserved(Timestamps.toMillis(request.getPayByTime()));
    house.count(Reached.RESERVATION_IS_CHANGED);
  }

  /** The guest had given a wrong address and number. */
  void correctContact() {
    withReservation(
        each -> each.user().isEmpty() && each.bill().isEmpty(),
        booking -> {
          var address = customers.patrons().newAddress();
          var link = read(booking.name()).getCounter().getPaymentLink();
          var request =
              UpdateReservationRequest.newBuilder()
                  .setName(booking.name())
                  .setEmail(address)
                  .setTelephone("0113 496 0001");
          house.circumstances.noteEndedLinks(booking);
          clerk.call(request);
          booking.telephone = request.getTelephone();
          booking.readdressedReservation(address);
          new ApiCaller(house, "thief")
              .withLink(link)
              .expectRefusal(GetBookingRequest.newBuilder().setName(booking.name()));
          house.count(Reached.CONTACT_OF_A_RESERVATION_IS_CORRECTED);
        });
  }

  void move() {
    withReservation(any -> true, this::move);
  }

  private void move(ModelBooking old) {
    move(old, house.anyShow());
  }

  /** A date of a subscription keeps its series, and its deadline if that is before the start. */
  void move(ModelBooking old, ModelShow show) {
    if (show.equals(old.show())) {
      return;
    }
    var before = read(old.name());
    if (before.getState() != Booking.State.STATE_RESERVED) {
      return;
    }
    var request =
        update(before).setNewEvent(show.name()).setChoice(clerks.choose(show, house.upTo(2)));
    var purchase = house.model.begin(show, Channel.COUNTER, old.user(), old.mail().buyer());
    long payByMs =
        old.series().isEmpty() ? Timestamps.toMillis(request.getPayByTime()) : old.payByMs();
    if (!old.series().isEmpty()) {
      request.clearPayByTime();
      purchase.replaces(old);
    }
    // If the old one ends meanwhile, the new one is made and cancelled.
    house.model.leaveOpen(purchase);
    Booking moved = clerk.call(request);
    house.model.close(purchase);
    // The new date may lack the code, or have used it up.
    Expect.that(
        moved.getPromoCode().isEmpty() || old.promoCode().equals(Optional.of(moved.getPromoCode())),
        "%s has a code that %s did not have",
        moved.getName(),
        old.name());
    purchase.useCode(moved.getPromoCode());
    var next = house.sold(purchase, moved);
    old.movedTo(next);
    house.circumstances.noteMove(old, next);
    long toldMs = Timestamps.toMillis(moved.getCounter().getPayByTime());
    if (!old.series().isEmpty() && show.earliestMs(ModelShow.Deadline.START, 0) <= payByMs) {
      payByMs = Math.min(payByMs, toldMs);
    }
    next.reserved(payByMs);
    if (!old.series().isEmpty() && moved.getState() == Booking.State.STATE_RESERVED) {
      Expect.equal(
          List.of(moved.getSeries(), toldMs),
          List.of(old.series(), payByMs),
          "the series and the deadline of %s",
          moved.getName());
      house.count(Reached.RESERVED_DATE_CHANGES_NIGHT);
    }
    try (var errand = next.take()) {
      BookingHistory history =
          clerk.call(GetBookingHistoryRequest.newBuilder().setName(moved.getName()));
      var number =
          old.user().isEmpty() || old.hasTelephone(history.getTelephone())
              ? old.telephone
              : history.getBuyerTelephone();
      Expect.equal(
          history.getTelephone(),
          house.model.isErased(old.user()) ? "" : number,
          "the number of %s",
          moved.getName());
    }
    house.count(Reached.RESERVATION_IS_MOVED);
  }

  /** Staff change, move, cancel or sell a reservation whose payment waits at the bank. */
  private void interfere(ModelBooking reservation) {
    house.count(Reached.STAFF_ACT_WHILE_A_PAYMENT_WAITS);
    switch (house.upTo(reservation.series().isEmpty() ? 4 : 2)) {
      case 1 -> clerks.cancel(reservation);
      case 2 -> clerks.takePayment(reservation);
      case 3 -> change(reservation);
      default -> move(reservation);
    }
  }

  /** The payment has locked these reservations, but not their customer. */
  void interfereWithBill(List<ModelBooking> reservations) {
    if (house.chance(60)) {
      customers.interfere(reservations);
    }
    interfere(house.loop.anyOf(reservations));
  }

  /** In one tab or two, and now and then while somebody pays at the counter. */
  void payByLink() {
    withReservation(
        reservation -> reservation.bill().isEmpty(),
        reservation -> {
          var link = read(reservation.name()).getCounter().getPaymentLink();
          if (link.isEmpty()) {
            return;
          }
          var purchase =
              house.model.begin(
                  reservation.show(), Channel.LINK, reservation.user(), reservation.mail().buyer());
          var booked = new ArrayList<String>();
          boolean isAlone = house.chance(60);
          var payers =
              new ArrayList<Runnable>(
                  Collections.nCopies(
                      isAlone ? 1 : house.upTo(2),
                      () -> booked.add(pay(reservation, link, isAlone).getName())));
          if (!isAlone && house.chance(50)) {
            payers.add(() -> {
              house.hesitate();
              clerks.takePayment(reservation);
            });
          }
          house.together(payers);

          var successor = read(reservation.name()).getCounter().getSuccessor();
          Expect.that(
              booked.stream().allMatch(successor::equals),
              "%s was paid by %s, and names '%s'",
              reservation.name(),
              booked,
              successor);
          // The model has the successor already if staff have moved the reservation.
          if (!successor.isEmpty() && house.model.booking(successor).isEmpty()) {
            receive(reservation, purchase, successor);
          }
        });
  }

  private Booking pay(ModelBooking reservation, String link, boolean isAlone) {
    var tab = new ApiCaller(house, "caller" + house.nextNumber()).withLink(link);
    var order =
        PayReservationRequest.newBuilder()
            .setName(reservation.name())
            .setInteractive(true)
            .setProviderPaymentMethod(
                house.enterCard(
                    house.loop.anyOf(
                        List.of(
                            "visa",
                            "threeDSecure2Required",
                            "threeDSecure2Required",
                            "chargeCustomerFail"))));
    Booking answer = tab.call(order);
    if (isAlone && !answer.getNextActionUri().isEmpty()) {
      untilRefused(() -> interfere(reservation));
    }
    while (Shoppers.isUnfinished(answer)) {
      if (!answer.getNextActionUri().isEmpty()) {
        house.cluster.provider().call("POST", answer.getNextActionUri(), "answer=approve");
      }
      house.sleep(Duration.ofSeconds(3));
      answer = tab.call(order);
    }
    return answer;
  }

  private void receive(ModelBooking reservation, ModelPurchase purchase, String name) {
    var told = read(name);
    while (told.getState() == Booking.State.STATE_COMMITTED) {
      house.sleep(Duration.ofSeconds(1));
      told = read(name);
    }
    var booking = house.sold(purchase, told);
    reservation.replacedBy(booking);
    if (Shoppers.wasPaid(told)) {
      booking.paid();
      house.count(Reached.RESERVATION_IS_PAID_BY_LINK);
    } else {
      booking.endedUnpaid();
    }
  }
}
