package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.seatNames;
import static dev.usher.house.people.SimulatedHouse.told;
import static dev.usher.house.people.SimulatedHouse.untilRefused;

import com.google.protobuf.Message;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.counter.v1.UpdateReservationRequest;
import dev.usher.api.order.v1.ChangeSubscriptionRequest;
import dev.usher.api.order.v1.DeclineSubscriptionRequest;
import dev.usher.api.order.v1.GetSubscriptionRequest;
import dev.usher.api.order.v1.GiveNoticeRequest;
import dev.usher.api.order.v1.Subscription;
import dev.usher.api.order.v1.SubscriptionChange;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelSubscription;
import dev.usher.house.model.ModelSubscription.Answer;
import dev.usher.house.model.ModelSubscription.Outcome;
import dev.usher.house.model.ModelSubscription.Sums;
import dev.usher.house.model.ModelSubscription.Wish;
import dev.usher.house.model.ModelTicket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The box office changes and ends whole subscriptions, and moves their reserved dates. */
record SubscriptionClerks(
    SimulatedHouse house,
    OrderClerks counter,
    SeriesBuyers subscribers,
    BillPayers bills,
    TelephoneOrders telephone,
    Clerks clerks) {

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
      if (house.chance(40)) {
        untilRefused(() -> changeSomeTickets(isOwn));
      }
      boolean declines = i == 2 && house.chance(60);
      untilRefused(() -> serve(isOwn, declines));
    }
  }

  /** Some of the party get other seats or another night. */
  private void changeSomeTickets(Predicate<ModelBooking> isOwn) {
    house.withBooking(
        isOwn.and(SimulatedHouse::hasTickets),
        (date, errand) -> {
          if (house.chance(25)) {
            clerks.moveSeats(date);
          } else {
            clerks.exchange(date, house.someOf(date.ticketsLeft()));
          }
        });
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
            .filter(each ->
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
    } else if (first.isPaid()
        && house.chance(shown.getRenewalOpen() || shown.getNotice() ? 40 : 8)) {
      giveNotice(subscription, dates, shown);
    } else {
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
      var invited = invitationOf(now);
      if (invited.isEmpty()) {
        counter.clerk().callExpecting(request.setAllowEnded(!now.getRenewalOpen()), isOutdated);
      } else if (endInvitation(request.setAllowEnded(true), isOutdated, invited)) {
        house.count(Reached.DECLINE_ENDS_AN_INVITATION);
      }
    } finally {
      house.model.isRenewing = false;
    }
  }

  /** A subscriber gives notice or takes it back. No renewal runs meanwhile. */
  private void giveNotice(
      ModelSubscription subscription, List<ModelBooking> dates, Subscription shown) {
    var name = dates.getFirst().name();
    Expect.equal(shown.getNotice(), subscription.hasNotice(), "the notice of %s", name);
    if (house.model.isRenewing) {
      return;
    }
    var request =
        GiveNoticeRequest.newBuilder()
            .setName(name)
            .setEtag(shown.getEtag())
            .setWithdraw(shown.getNotice());
    Predicate<CallRefused> isExpected =
        refused ->
            isOutdated(refused, name, shown)
                || (refused.reason.equals("NOT_RESERVED") && isRenewed(read(name)));
    house.model.isRenewing = true;
    try {
      var now = read(name);
      var invited = invitationOf(now);
      if (request.getWithdraw() || !now.getRenewalOpen()) {
        counter.clerk().callExpecting(request, isExpected);
      } else if (invited.isEmpty()) {
        return;
      } else if (endInvitation(request, isExpected, invited)) {
        house.count(Reached.NOTICE_ENDS_AN_INVITATION);
      }
      subscription.noticeIsGiven(!request.getWithdraw());
      house.count(Reached.NOTICE_IS_GIVEN);
    } finally {
      house.model.isRenewing = false;
    }
  }

  private static boolean isRenewed(Subscription subscription) {
    return !subscription.getRenewalBooking().isEmpty() && !subscription.getRenewalOpen();
  }

  /** Returns the open invitation's dates; none unless the model has all, and nobody changes one. */
  private List<ModelBooking> invitationOf(Subscription subscription) {
    if (!subscription.getRenewalOpen()) {
      return List.of();
    }
    var next = read(subscription.getRenewalBooking());
    var invited =
        next.getBookingsList().stream()
            .flatMap(each -> house.model.booking(each.getName()).stream())
            .filter(each -> each.isOpen() && !each.isTaken())
            .toList();
    return invited.size() < next.getBookingsCount() ? List.of() : invited;
  }

  /** Returns whether the request has declined the invitation, which may also have ended before. */
  private boolean endInvitation(
      Message.Builder request, Predicate<CallRefused> isOutdated, List<ModelBooking> invited) {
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
        return true;
      }
      Expect.that(invited.stream().anyMatch(mayHaveEnded), "%s has left an invitation", request);
      return false;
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
  private Wish anyWish(
      ModelSubscription subscription, Map<String, String> usual, List<ModelBooking> dates) {
    var seat = house.loop.anyOf(List.copyOf(usual.keySet()));
    var wishes = new ArrayList<Wish>(List.of(new Wish(seat, seat, otherKind(usual.get(seat)))));
    if (usual.size() > 1) {
      wishes.add(new Wish(seat, "", "full"));
    }
    anyNewSeat(subscription, usual, dates)
        .ifPresent(free -> {
          wishes.addAll(Collections.nCopies(2, new Wish(seat, free, usual.get(seat))));
          if (usual.size() < ModelShow.SEATS_PER_BOOKING) {
            wishes.add(new Wish("", free, house.chance(70) ? "full" : "reduced"));
          }
        });
    return house.loop.anyOf(wishes);
  }

  /** It is free at the agreed dates. Some prefer one that is taken at a changed night. */
  private Optional<String> anyNewSeat(
      ModelSubscription subscription, Map<String, String> usual, List<ModelBooking> dates) {
    var byIsAgreed =
        dates.stream()
            .map(ModelBooking::show)
            .collect(Collectors.partitioningBy(subscription.agreedShows()::contains));
    var taken = soldSeats(byIsAgreed.get(true));
    var takenElsewhere = soldSeats(byIsAgreed.get(false));
    var free =
        house.freeSeats(counter.clerk(), dates.getFirst().show(), 16, false).stream()
            .map(seat -> SimulatedHouse.idOf(seat.getName()))
            .filter(id -> !taken.contains(id));
    boolean prefersTaken = house.chance(50);
    var seats =
        Stream.concat(free, subscription.seatsOfTickets(false).stream())
            .filter(id -> ModelShow.categoryOf(id).equals("Standard") && !usual.containsKey(id))
            .toList();
    return house
        .any(seats.stream().filter(id -> takenElsewhere.contains(id) == prefersTaken))
        .or(() -> house.any(seats.stream()));
  }

  private List<String> soldSeats(List<ModelShow> shows) {
    return shows.stream()
        .flatMap(show -> house.model.bookingsOf(show).stream())
        .flatMap(each -> each.seated(house.loop.millis()).stream())
        .map(ModelTicket::seat)
        .toList();
  }

  private void change(
      ModelSubscription subscription,
      List<ModelBooking> dates,
      Subscription shown,
      Map<String, String> usual) {
    var first = dates.getFirst();
    var wish = anyWish(subscription, usual, dates);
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
    wanted.forEach((seat, kind) ->
        request.getChoiceBuilder().addSeats(shown.getEvent() + "/seats/" + seat).addKindIds(kind));
    long begunMs = house.loop.millis();
    long begunAt = house.model.nextMoment();
    // A changed night does without a seat that is taken there, which alters the total.
    Predicate<ModelShow> lacksTheSeat =
        show -> house.circumstances.wasOutOfReach(show, wish.newSeat(), begunMs);
    Predicate<CallRefused> isExpected =
        refused ->
            isOutdated(refused, first.name(), shown)
                || (refused.reason.equals("SEAT_UNAVAILABLE")
                    && !usual.containsKey(wish.newSeat())
                    && house.model.isAgreed(first.markedSeries(), List.of(wish.newSeat())))
                || (refused.reason.equals("SEAT_UNAVAILABLE")
                    && !usual.containsKey(wish.newSeat())
                    && isTakenAtAnotherDate(subscription, dates, wish.newSeat(), begunMs))
                || (refused.reason.equals("PRICE_CHANGED") && !subscription.hadOneTariff())
                || (refused.reason.equals("PRICE_CHANGED")
                    && subscription.changedNights().stream().anyMatch(lacksTheSeat))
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
    SubscriptionChange done = counter.clerk().callExpecting(request, isExpected);
    var changed = new HashSet<String>();
    var sums =
        subscription.changed(
            wish,
            answerOf(done, first, wanted.size(), begunAt),
            kind -> SeriesBuyers.price(first.markedSeries(), kind),
            lacksTheSeat,
            date -> {
              var outcome = outcome(date);
              if (!outcome.name().equals(date.name())) {
                changed.add(outcome.name());
              }
              return outcome;
            });
    if (subscription.hadOneTariff()) {
      Expect.equal(
          new Sums(cents(preview.getPayment()), cents(preview.getRefund())),
          sums,
          "the preview of the change of %s",
          first.name());
    }
    if (done.getKeptNightsCount() > 0) {
      house.count(Reached.CHANGED_NIGHT_KEEPS_ITS_SEATS);
    } else if (dates.stream().anyMatch(each -> !subscription.agreedShows().contains(each.show()))) {
      house.count(Reached.CHANGE_FOLLOWS_A_CHANGED_NIGHT);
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

  /** The judge passes over a seat that the party has itself at any of its dates. */
  private boolean isTakenAtAnotherDate(
      ModelSubscription subscription, List<ModelBooking> dates, String seat, long sinceMs) {
    var ownShows =
        dates.stream()
            .filter(date -> date.ticketsLeft().stream().anyMatch(it -> it.seat().equals(seat)))
            .map(ModelBooking::show)
            .toList();
    return subscription.seatsOfTickets(true).contains(seat)
        || (!ownShows.isEmpty()
            && dates.stream()
                .map(ModelBooking::show)
                .filter(show -> !ownShows.contains(show))
                .anyMatch(show -> house.circumstances.wasOutOfReach(show, seat, sinceMs)));
  }

  /** A new subscription joins a sold one, and replaces one that has lapsed. */
  private Answer answerOf(SubscriptionChange done, ModelBooking date, int seats, long begunAt) {
    var now = done.getSubscription();
    boolean mayBeAnother =
        date.isPaid()
            ? now.getTicketsCount() != seats
                && house.circumstances.mayHaveBoughtSince(date.owner(), begunAt)
            : now.getDatesCount() == 0 && house.circumstances.mayBePast(date.payByMs());
    var shares =
        now.getDatesList().stream()
            .collect(Collectors.toMap(Subscription.Date::getEvent, each -> cents(each.getShare())));
    return new Answer(Optional.of(shares).filter(any -> !mayBeAnother), done.getKeptNightsList());
  }

  /** A paid booking has changed if it has an exchange that the model does not know. */
  private Outcome outcome(ModelBooking date) {
    Booking after = counter.clerk().call(GetBookingRequest.newBuilder().setName(date.name()));
    var next =
        after.getExchangesList().stream()
            .map(each -> each.getNewBooking())
            .filter(name -> name.startsWith(date.show().name() + "/"))
            .filter(name -> house.model.booking(name).isEmpty())
            .findFirst();
    if (next.isPresent()) {
      after = counter.clerk().call(GetBookingRequest.newBuilder().setName(next.get()));
      return new Outcome(after.getName(), told(after));
    }
    var left = date.ticketsLeft().stream().map(ModelTicket::seat).toList();
    return new Outcome(
        date.name(),
        told(after).stream().filter(each -> !date.isPaid() || left.contains(each.seat())).toList());
  }
}
