package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.hasTickets;
import static dev.usher.house.people.SimulatedHouse.idOf;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.order.v1.ChangeNightRequest;
import dev.usher.api.order.v1.ListNightsRequest;
import dev.usher.api.order.v1.ListNightsResponse;
import dev.usher.api.order.v1.Night;
import dev.usher.api.order.v1.Order;
import dev.usher.booking.ResourceIds;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Subscribers who change to another night for nothing. */
record NightChangers(
    SimulatedHouse house, Patrons patrons, SeriesBuyers subscribers, OrderClerks counter) {
  /** An account subscribes unless it has done so, sometimes to the series without a free change. */
  void changeOwn(Patron buyer) {
    Predicate<ModelBooking> isOwn =
        each -> hasTickets(each) && each.isExchangeOnly() && each.user().equals(buyer.user);
    if (house.model.bookings().stream().noneMatch(isOwn)) {
      house
          .loop
          .<Consumer<Patron>>anyOf(List.of(subscribers::subscribe, subscribers::chooseDates))
          .accept(buyer);
    }
    house.withBooking(
        isOwn.and(each -> !ModelShow.runOf(each.show().name()).isEmpty()),
        (old, errand) -> change(buyer.caller, old, Reached.SUBSCRIBER_CHANGES_NIGHT));
  }

  /** A guest subscribes at the counter, and then makes an account with the same address. */
  void changeByAddress() {
    var visitor = patrons.newVisitor();
    counter.sell(subscribers.holdAtTheCounter(visitor), visitor);
    var account = patrons.signUp(visitor.address());
    // The second change is often that of a ticket which the first has made.
    for (int i = 0; i < 2 && account.isConfirmed; i++) {
      house.withBooking(
          each ->
              hasTickets(each)
                  && each.hasFreeChange()
                  && each.mail().buyer().equals(visitor.address()),
          (old, errand) -> change(account.caller, old, Reached.NIGHT_IS_CHANGED_BY_ADDRESS));
    }
  }

  private void change(ApiCaller caller, ModelBooking old, Reached reached) {
    Booking before = counter.clerk().call(GetBookingRequest.newBuilder().setName(old.name()));
    ListNightsResponse listed = caller.call(ListNightsRequest.newBuilder().setName(old.name()));
    if (!old.hasFreeChange()) {
      Expect.equal(listed.getNightsList(), List.of(), "the nights for %s", old.name());
      if (old.markedSeries().equals(ModelShow.SERIES_WITHOUT_FREE_CHANGE)) {
        house.count(Reached.FREE_CHANGE_IS_SWITCHED_OFF);
      }
    }
    var night =
        house.any(listed.getNightsList().stream().filter(each -> each.getTicketsCount() > 0));
    if (night.isEmpty()) {
      return;
    }
    var request =
        ChangeNightRequest.newBuilder()
            .setName(old.name())
            .setNight(night.get())
            .setRequestId("r" + house.nextNumber());
    var order = place(old, before.getUser(), night.get(), request.getRequestId());
    if (house.chance(15)) {
      caller.sendAndLeave(request);
    }
    caller
        .<Order>attempt(request)
        .ifPresentOrElse(
            told -> counter.book().await(order, told, counter.clerk()), order::endedUnpaid);
    if (order.isPaid()) {
      order.checkFreeChange();
      var made = order.partsAtItsAddress().getFirst().name();
      Booking after = counter.clerk().call(GetBookingRequest.newBuilder().setName(made));
      Expect.equal(
          List.of(after.getUser(), after.getSeries()),
          List.of(before.getUser(), old.markedSeries()),
          "the user and the series of %s",
          made);
      house.count(reached);
    }
  }

  private ModelOrder place(ModelBooking old, String owner, Night night, String requestId) {
    var show =
        house.model.shows().stream()
            .filter(each -> each.name().equals(night.getEvent()))
            .findFirst()
            .orElseThrow();
    var choice = new ModelOrder.Choice();
    choice.purchases.add(house.model.begin(show, Channel.ONLINE, old.user(), old.mail().buyer()));
    choice.customer = owner;
    choice.oldBooking = Optional.of(old);
    var seats = night.getTicketsList().stream().map(Night.Ticket::getOldSeatId).toList();
    choice.oldTickets =
        old.ticketsLeft().stream().filter(each -> seats.contains(each.seat())).toList();
    var name = "orders/" + ResourceIds.orderId(idOf(owner), requestId);
    return house.model.add(new ModelOrder(name, old.user(), old.mail().buyer(), choice, ""));
  }
}
