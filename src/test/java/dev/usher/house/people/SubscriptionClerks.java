package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.seatNames;
import static dev.usher.house.people.SimulatedHouse.told;
import static dev.usher.house.people.SimulatedHouse.untilRefused;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.counter.v1.UpdateReservationRequest;
import dev.usher.api.order.v1.ChangeSubscriptionRequest;
import dev.usher.api.order.v1.DeclineSubscriptionRequest;
import dev.usher.api.order.v1.GetSubscriptionRequest;
import dev.usher.api.order.v1.Subscription;
import dev.usher.api.order.v1.SubscriptionChange;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelSubscription;
import dev.usher.house.model.ModelSubscription.Outcome;
import dev.usher.house.model.ModelSubscription.Sums;
import dev.usher.house.model.ModelSubscription.Wish;
import dev.usher.house.model.ModelTicket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The box office changes and declines whole subscriptions, and moves their reserved dates. */
record SubscriptionClerks(
    SimulatedHouse house,
    OrderClerks counter,
    SeriesBuyers subscribers,
    BillPayers bills,
    TelephoneOrders telephone) {

  /** A new subscriber has second thoughts, several times. */
  void sellAndServe() {
    var made = new ArrayList<ModelBooking>();
    counter
        .patrons()
        .atTheCounter(
            0,
            visitor -> {
              var cart = subscribers.holdAtTheCounter(visitor);
              // Some reservations lapse while they are being changed.
              var time = house.chance(20) ? Duration.ofSeconds(5) : Duration.ofHours(30);
              made.addAll(
                  house.chance(40)
                      ? bills.keep(cart, visitor, time)
                      : counter.sellNow(cart, visitor, house.chance(50)).partsAtItsAddress());
            });
    Predicate<ModelBooking> isOwn =
        each -> made.stream().anyMatch(date -> ModelSubscription.belongTogether(date, each));
    for (int i = 0; i < 3; i++) {
      house.hesitate();
      boolean declines = i == 2 && house.chance(60);
      untilRefused(() -> serve(isOwn, declines));
    }
  }

  void serve() {
    serve(any -> true, house.chance(20));
  }

  private boolean isDate(ModelBooking booking) {
    return !booking.markedSeries().isEmpty()
        && (booking.isOpen() || SimulatedHouse.hasTickets(booking));
  }

  private void serve(Predicate<ModelBooking> fits, boolean declines) {
    var named =
        house.any(house.model.bookings().stream().filter(fits.and(this::isDate))).orElse(null);
    if (named == null) {
      return;
    }
    var related =
        house.model.bookings().stream()
            .filter(each -> isDate(each) && each.markedSeries().equals(named.markedSeries()))
            .filter(
                each ->
                    ModelSubscription.belongTogether(named, each)
                        || (!named.owner().isEmpty() && named.owner().equals(each.owner())))
            .toList();
    if (related.stream().anyMatch(ModelBooking::isTaken)) {
      return;
    }
    var errands = related.stream().map(ModelBooking::take).toList();
    try {
      if (!declines && named.isOpen() && house.chance(40)) {
        changeOneDate(named, related);
      } else {
        serve(named, related, declines);
      }
    } finally {
      errands.forEach(ModelBooking.Errand::close);
    }
  }

  /** Another kind is refused. Another night is not, if the subscriber has no date there. */
  private void changeOneDate(ModelBooking date, List<ModelBooking> related) {
    var tickets = date.ticketsLeft();
    if (tickets.stream().allMatch(SubscriptionClerks::isInTheSeriesPrices)) {
      var request = UpdateReservationRequest.newBuilder().setName(date.name());
      var choice = request.getChoiceBuilder().addAllSeats(seatNames(date, tickets));
      tickets.forEach(ticket -> choice.addKindIds(ticket.kind()));
      choice.setKindIds(0, otherKind(choice.getKindIds(0)));
      counter.clerk().expectRefusal(request, "SUBSCRIPTION_INCOMPLETE");
      house.count(Reached.OTHER_KIND_AT_ONE_DATE_IS_REFUSED);
    }
    // The renewal's clerks would take a new reservation of their series for an invitation.
    if (date.series().equals(SeriesBuyers.FIRST)) {
      house
          .any(
              SeriesBuyers.showsOf(house, SeriesBuyers.NEXT).stream()
                  .filter(show -> related.stream().noneMatch(each -> each.show().equals(show))))
          .ifPresent(show -> telephone.move(date, show));
    }
  }

  private static boolean isInTheSeriesPrices(ModelTicket ticket) {
    return ModelShow.categoryOf(ticket.seat()).equals("Standard")
        && !ticket.kind().equals(ModelShow.STAFF_KIND);
  }

  private static String otherKind(String kind) {
    return kind.equals("full") ? "reduced" : "full";
  }

  private Subscription read(String name) {
    return counter.clerk().call(GetSubscriptionRequest.newBuilder().setName(name));
  }

  private void serve(ModelBooking named, List<ModelBooking> related, boolean declines) {
    var shown = read(named.name());
    var names = shown.getBookingsList().stream().map(Booking::getName).toList();
    for (var each : related) {
      Expect.that(
          names.contains(each.name())
              || !ModelSubscription.belongTogether(named, each)
              || each.wasVisitedSince(0)
              || each.show().wasAsked(ModelShow.Kind.CANCEL)
              || (each.isReserved() && house.circumstances.mayBePast(each.payByMs())),
          "the subscription of %s lacks %s",
          named.name(),
          each.name());
    }
    var dates =
        names.stream()
            .flatMap(name -> related.stream().filter(each -> each.name().equals(name)))
            .toList();
    // A purchase that the model has not got yet may have added dates, or so far only seats.
    if (dates.isEmpty()
        || dates.size() < names.size()
        || house.circumstances.mayBeBuying(named.owner())) {
      return;
    }
    house.circumstances.noteSubscription(shown.getEtag(), dates);
    var usual = new LinkedHashMap<String, String>();
    shown.getTicketsList().forEach(each -> usual.put(each.getSeat().getSeatId(), each.getKindId()));
    var subscription =
        new ModelSubscription(
            house.model,
            dates,
            SeriesBuyers.showsOf(house, named.markedSeries()),
            SeriesBuyers.dateCount(house, named.markedSeries()));
    subscription.isShownWith(usual);
    var first = dates.getFirst();
    var state =
        first.isPaid() ? ModelSubscription.isInvoiced(first) ? "INVOICED" : "PAID" : "RESERVED";
    if (declines) {
      decline(named.name(), shown);
      subscription.declined(true);
      house.count(Reached.valueOf(state + "_SUBSCRIPTION_IS_DECLINED"));
    } else if (subscription.isRegular()) {
      change(subscription, dates, shown, usual);
      house.count(Reached.valueOf(state + "_SUBSCRIPTION_IS_CHANGED"));
    }
  }

  /** With {@code allow_ended} it also ends an open invitation, so no renewal runs meanwhile. */
  private void decline(String name, Subscription shown) {
    var request = DeclineSubscriptionRequest.newBuilder().setName(name).setEtag(shown.getEtag());
    Predicate<CallRefused> isOutdated = refused -> isOutdated(refused, name, shown);
    if (house.model.isRenewing || !house.chance(shown.getRenewalOpen() ? 80 : 30)) {
      counter.clerk().callExpecting(request, isOutdated);
      return;
    }
    house.model.isRenewing = true;
    try {
      var now = read(name);
      var next =
          now.getRenewalOpen() ? read(now.getRenewalBooking()) : Subscription.getDefaultInstance();
      var invited =
          next.getBookingsList().stream()
              .flatMap(each -> house.model.booking(each.getName()).stream())
              .filter(each -> each.isOpen() && !each.isTaken())
              .toList();
      if (invited.isEmpty() || invited.size() < next.getBookingsCount()) {
        counter.clerk().callExpecting(request.setAllowEnded(!now.getRenewalOpen()), isOutdated);
      } else {
        declineBoth(request.setAllowEnded(true), isOutdated, invited);
      }
    } finally {
      house.model.isRenewing = false;
    }
  }

  private void declineBoth(
      DeclineSubscriptionRequest.Builder request,
      Predicate<CallRefused> isOutdated,
      List<ModelBooking> invited) {
    Predicate<ModelBooking> mayHaveEnded =
        each ->
            house.circumstances.mayBePast(each.payByMs())
                || each.show().wasAsked(ModelShow.Kind.CANCEL);
    Predicate<ModelBooking> mayHaveMoved = each -> each.show().wasAsked(ModelShow.Kind.MOVE);
    var errands = invited.stream().map(ModelBooking::take).toList();
    try {
      counter
          .clerk()
          .callExpecting(request, isOutdated.or(any -> invited.stream().anyMatch(mayHaveEnded)));
      if (read(invited.getFirst().name()).getState() == Subscription.State.STATE_DECLINED) {
        new ModelSubscription(house.model, invited, List.of(), invited.size())
            .declined(invited.stream().noneMatch(mayHaveEnded.or(mayHaveMoved)));
        house.count(Reached.DECLINE_ENDS_AN_INVITATION);
      } else {
        Expect.that(invited.stream().anyMatch(mayHaveEnded), "%s has left an invitation", request);
      }
    } finally {
      errands.forEach(ModelBooking.Errand::close);
    }
  }

  /** Money that moves at a date during the call gives it another revision, but keeps the etag. */
  private boolean isOutdated(CallRefused refused, String name, Subscription shown) {
    if (!refused.reason.equals("ETAG_MISMATCH")) {
      return false;
    }
    var now = read(name);
    return !now.getEtag().equals(shown.getEtag()) || !moneyOf(now).equals(moneyOf(shown));
  }

  private static List<?> moneyOf(Subscription subscription) {
    return subscription.getBookingsList().stream()
        .map(date -> List.of(date.getPaymentsList(), date.getRefundsList()))
        .toList();
  }

  /** Another seat, one more, one fewer, or another kind. */
  private Wish anyWish(Map<String, String> usual, List<ModelBooking> dates) {
    var seat = house.loop.anyOf(List.copyOf(usual.keySet()));
    var wishes = new ArrayList<Wish>(List.of(new Wish(seat, seat, otherKind(usual.get(seat)))));
    if (usual.size() > 1) {
      wishes.add(new Wish(seat, "", "full"));
    }
    var taken =
        house.model.bookings().stream()
            .filter(each -> dates.stream().anyMatch(date -> date.show().equals(each.show())))
            .flatMap(each -> each.seated(house.loop.millis()).stream())
            .map(ModelTicket::seat)
            .toList();
    house
        .any(
            house.freeSeats(counter.clerk(), dates.getFirst().show(), 16, false).stream()
                .filter(each -> each.getCategory().equals("Standard"))
                .map(Seat::getName)
                .map(SimulatedHouse::idOf)
                .filter(id -> !taken.contains(id) && !usual.containsKey(id)))
        .ifPresent(
            free -> {
              wishes.add(new Wish(seat, free, usual.get(seat)));
              if (usual.size() < ModelShow.SEATS_PER_BOOKING) {
                wishes.add(new Wish("", free, house.chance(70) ? "full" : "reduced"));
              }
            });
    return house.loop.anyOf(wishes);
  }

  private void change(
      ModelSubscription subscription,
      List<ModelBooking> dates,
      Subscription shown,
      Map<String, String> usual) {
    var first = dates.getFirst();
    var wish = anyWish(usual, dates);
    var wanted = new LinkedHashMap<>(usual);
    wanted.remove(wish.oldSeat());
    if (!wish.newSeat().isEmpty()) {
      wanted.put(wish.newSeat(), wish.kind());
    }
    var request =
        ChangeSubscriptionRequest.newBuilder()
            .setName(first.name())
            .setEtag(shown.getEtag())
            .setAllowEnded(house.chance(30));
    if (first.isPaid() && house.chance(60)) {
      request.setPayLater(true);
      dates.forEach(ModelBooking::mayShareDebt);
    }
    wanted.forEach(
        (seat, kind) ->
            request
                .getChoiceBuilder()
                .addSeats(first.show().name() + "/seats/" + seat)
                .addKindIds(kind));
    Predicate<CallRefused> isExpected =
        refused ->
            isOutdated(refused, first.name(), shown)
                || (refused.reason.equals("SEAT_UNAVAILABLE")
                    && request.getAllowEnded()
                    && !usual.containsKey(wish.newSeat())
                    && house.model.isAgreed(first.markedSeries(), List.of(wish.newSeat())))
                || (refused.reason.equals("PRICE_CHANGED") && !subscription.hadOneTariff())
                || (refused.reason.equals("KIND_NOT_SOLD")
                    && !dates.stream()
                        .flatMap(date -> date.ticketsLeft().stream())
                        .allMatch(SubscriptionClerks::isInTheSeriesPrices));
    SubscriptionChange preview =
        counter.clerk().callExpecting(request.clone().setValidateOnly(true), isExpected);
    var tender = counter.till().anyTender();
    request
        .setExpectedTotal(preview.getNewTotal())
        .setTender(
            cents(tender.getCashPart()) < cents(preview.getPayment())
                ? tender
                : tender.toBuilder().clearCashPart().build());
    if (request.getPayLater() && house.chance(70)) {
      request.clearTender();
    }
    counter.clerk().callExpecting(request, isExpected);
    var changed = new HashSet<String>();
    var sums =
        subscription.changed(
            wish,
            kind -> SeriesBuyers.price(first.markedSeries(), kind),
            date -> {
              var outcome = outcome(date);
              changed.add(outcome.name());
              return outcome;
            });
    if (subscription.hadOneTariff()) {
      Expect.equal(
          new Sums(cents(preview.getPayment()), cents(preview.getRefund())),
          sums,
          "the preview of the change of %s",
          first.name());
    }
    if (request.getPayLater()) {
      changed.stream()
          .flatMap(name -> house.model.booking(name).stream())
          .filter(ModelBooking::isPaid)
          .forEach(next -> next.leftOpen(request.hasTender()));
    }
    if (sums.payment() > 0 && !request.hasTender()) {
      house.count(Reached.CHANGE_OF_A_SUBSCRIPTION_IS_LEFT_OPEN);
    } else if (sums.payment() > 0) {
      counter.till().take(request.getTender(), sums.payment());
      house.count(Reached.CHANGE_OF_A_SUBSCRIPTION_COSTS_MORE);
    }
    if (sums.refund() > 0) {
      house.count(Reached.CHANGE_OF_A_SUBSCRIPTION_IS_REFUNDED);
    }
  }

  private Outcome outcome(ModelBooking date) {
    Booking after = counter.clerk().call(GetBookingRequest.newBuilder().setName(date.name()));
    if (date.isPaid()) {
      Expect.that(after.getExchangesCount() > 0, "G24: the change has left %s out", date.name());
      var next = after.getExchangesList().getLast().getNewBooking();
      after = counter.clerk().call(GetBookingRequest.newBuilder().setName(next));
    }
    return new Outcome(after.getName(), told(after));
  }
}
