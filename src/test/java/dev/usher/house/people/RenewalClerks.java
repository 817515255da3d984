package dev.usher.house.people;

import static dev.usher.house.people.SeriesBuyers.FIRST;
import static dev.usher.house.people.SeriesBuyers.NEXT;
import static dev.usher.house.people.SimulatedHouse.idOf;

import com.google.common.collect.Lists;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ListBlocksRequest;
import dev.usher.api.booking.v1.ListBlocksResponse;
import dev.usher.api.ledger.v1.ListEventBookingsRequest;
import dev.usher.api.ledger.v1.ListEventBookingsResponse;
import dev.usher.api.order.v1.ListSubscribersRequest;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.RenewSeriesResponse;
import dev.usher.api.order.v1.Subscriber;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelAgreement;
import dev.usher.house.model.ModelBill;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelPurchase;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Deadline;
import dev.usher.house.model.ModelSubscribers;
import dev.usher.house.model.ModelTicket;
import dev.usher.house.world.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The box office reserves the subscribers' seats in the next series, and invites them to pay. */
final class RenewalClerks {
  /** A deadline that outlasts the crowd of the last day. */
  private static final Duration LATE_END = Duration.ofDays(6).plusHours(2);

  /** How long the block may last beyond a deadline. */
  private static final Duration GRACE = Duration.ofDays(7);

  private final SimulatedHouse house;
  private final ApiCaller clerk;
  private final ApiCaller finance;
  private final ModelSubscribers old;
  private final ModelSubscribers next;
  private final List<ModelShow> dates;

  /** One for each date, from the start of the last renewal. */
  private List<ModelPurchase> purchases = List.of();

  /** The deadline of the last renewal. */
  private long endMs;

  private final Set<Long> deadlinesMs = new HashSet<>();

  /** By user: the deadlines of the renewals after which the model could not yet enter them. */
  private final Map<String, Set<Long>> missedDeadlinesMs = new HashMap<>();

  /** The users who were erased before the last renewal began. */
  private List<String> erased = List.of();

  /** The seats and kinds, at that start, of the subscribers whose bookings nobody was changing. */
  private final Map<String, Map<String, String>> seatsBefore = new HashMap<>();

  /** By saved customer, from the start of the first renewal that may have invited it. */
  private final Map<String, Before> customersBefore = new HashMap<>();

  /**
   * @param merges how often it had been merged or separated
   */
  private record Before(int merges, String address) {}

  RenewalClerks(SimulatedHouse house, ApiCaller clerk, ApiCaller finance) {
    this.house = house;
    this.clerk = clerk;
    this.finance = finance;
    this.dates = SeriesBuyers.showsOf(house, NEXT);
    this.old = new ModelSubscribers(house.model, FIRST, SeriesBuyers.showsOf(house, FIRST));
    this.next = new ModelSubscribers(house.model, NEXT, dates);
  }

  /**
   * Now and then the clerk repeats it, with the same deadline or another. No organizer changes the
   * dates meanwhile, since the request for a cancelled date would be invalid.
   */
  void invite() {
    if (house.model.isRenewing
        || dates.stream().anyMatch(show -> show.isEdited || show.isCancelled())
        || house.model.customers().stream().anyMatch(each -> each.isChanging)) {
      return;
    }
    house.model.isRenewing = true;
    dates.forEach(show -> show.isEdited = true);
    try {
      do {
        renew();
      } while (house.chance(35));
    } finally {
      dates.forEach(show -> show.isEdited = false);
      house.model.isRenewing = false;
    }
  }

  private void renew() {
    long nowMs = house.loop.millis();
    endMs =
        house
            .any(
                Stream.of(
                        nowMs + Duration.ofHours(1).toMillis(),
                        nowMs + Duration.ofHours(30).toMillis(),
                        EventLoop.START_MS + LATE_END.toMillis())
                    .filter(timeMs ->
                        dates.stream().allMatch(show -> timeMs < show.latestMs(Deadline.START))))
            .orElseThrow();
    deadlinesMs.add(endMs);
    purchases =
        dates.stream()
            .map(show -> house.model.begin(show, Channel.COUNTER, "", "").inSeries(NEXT))
            .toList();
    erased =
        house.model.customers().stream()
            .filter(each -> each.isErased)
            .map(each -> each.user)
            .toList();
    for (var each : house.model.customers()) {
      if (!missedDeadlinesMs.containsKey(each.user)) {
        customersBefore.put(each.user, new Before(each.buyers.size() - 1, each.address));
      }
    }
    var earlierSeats = Map.copyOf(seatsBefore);
    seatsBefore.clear();
    old.users().stream()
        .filter(this::isQuiet)
        .forEach(user -> seatsBefore.put(user, old.toRenew(user, any -> true)));
    var before = subscribers();
    // A late copy of an earlier call may have invited somebody since the model last looked.
    before.forEach((user, listed) -> {
      if (listed.getRenewal() == Subscriber.Renewal.RENEWAL_OPEN
          && house.model.booking(listed.getRenewalBooking()).isEmpty()) {
        missedDeadlinesMs.computeIfAbsent(user, any -> new TreeSet<>()).addAll(deadlinesMs);
      }
    });
    // An invitation that the model has missed is for the seats of an earlier renewal.
    missedDeadlinesMs.keySet().stream()
        .filter(user -> !old.toRenew(user, any -> true).equals(earlierSeats.get(user)))
        .forEach(seatsBefore::remove);
    var early = invited().filter(each -> each.isOpen() && each.payByMs() < endMs).toList();
    early.forEach(each -> each.mayBeBilled(endMs));
    var request =
        RenewSeriesRequest.newBuilder()
            .setName(NEXT)
            .setRenewedSeries(FIRST)
            .setRenewEndTime(Timestamps.fromMillis(endMs))
            .setReserve(true);
    house
        .any(before.values().stream().filter(Subscriber::getCanReserveAgain))
        .filter(each -> isQuiet(each.getUser()) && house.chance(40))
        .ifPresent(one -> request.setSubscriber(one.getUser()));
    RenewSeriesResponse answer = clerk.call(request);
    catchUp();
    if (answer.getProblemsCount() > 0 || !request.getSubscriber().isEmpty()) {
      return;
    }
    subscribers()
        .forEach((user, now) -> {
          boolean isUnchanged =
              now.equals(before.get(user))
                  && isQuiet(user)
                  && !house.model.isErased(user)
                  && hasSameSeats(user);
          Expect.that(
              !isUnchanged
                  || (now.getRenewal() != Subscriber.Renewal.RENEWAL_NOT_INVITED
                      && !now.getCanReserveAgain())
                  || !Collections.disjoint(
                      now.getLapsed() ? now.getRenewalSeatIdsList() : now.getSeatIdsList(),
                      answer.getTakenSeatIdsList()),
              "the renewal has passed over %s",
              user);
          Expect.that(
              !isUnchanged
                  || next.invitationsOf(user).stream()
                      .noneMatch(each ->
                          early.contains(each)
                              && each.isOpen()
                              && !each.isTaken()
                              && each.payByMs() < endMs),
              "the renewal has not extended the reservations of %s",
              user);
        });
  }

  private boolean hasSameSeats(String user) {
    return old.toRenew(user, any -> true).equals(seatsBefore.get(user));
  }

  /** A subscriber who has left an order may have more seats than the model knows. */
  private boolean isQuiet(String user) {
    return !house.circumstances.mayBeBuying(user)
        && old.datesOf(user).stream()
            .noneMatch(each -> each.isTaken() || each.show().wasAsked(ModelShow.Kind.CANCEL));
  }

  private Stream<ModelBooking> invited() {
    return house.model.bookings().stream()
        .filter(each -> each.bill().filter(bill -> bill.isRenewal).isPresent());
  }

  private Map<String, Subscriber> subscribers() {
    ListSubscribersResponse listed =
        clerk.call(ListSubscribersRequest.newBuilder().setName(FIRST).setRenewingSeries(NEXT));
    var byUser = new TreeMap<String, Subscriber>();
    listed.getSubscribersList().forEach(each -> byUser.put(each.getUser(), each));
    return byUser;
  }

  /**
   * Enters what renewals have made and extended. Recovery and late copies of a call may do so after
   * its answer, so the evening does this too.
   */
  void catchUp() {
    var made = new TreeMap<String, List<Booking>>();
    for (var listed : listBookings()) {
      var known = house.model.booking(listed.getName()).orElse(null);
      if (known != null) {
        known.isListedFor(listed.getUser());
        noteExtension(known, listed);
      } else if (listed.getSeries().equals(NEXT)
          && listed.hasCounter()
          && listed.getExchangedFrom().isEmpty()) {
        made.computeIfAbsent(subscriberOf(listed), any -> new ArrayList<>()).add(listed);
      }
    }
    made.forEach((user, own) -> {
      if (!house.isBusy() || (own.size() % dates.size() == 0 && hadASeat(user, own.getFirst()))) {
        // An invitation that the model has missed may have lapsed, and have a successor.
        own.sort(Comparator.comparing(Booking::getCreateTime, Timestamps.comparator()));
        Lists.partition(own, dates.size()).forEach(each -> enter(user, each));
      } else {
        Stream.concat(Stream.of(user), mergedInto(own.getFirst().getUser()))
            .forEach(
                each -> missedDeadlinesMs.computeIfAbsent(each, any -> new TreeSet<>()).add(endMs));
      }
    });
  }

  /** A merged subscriber's renewal is its customer's, so only the seats tell whose it is. */
  private String subscriberOf(Booking listed) {
    return mergedInto(listed.getUser())
        .filter(user -> hadASeat(user, listed))
        .max(
            Comparator.comparing(
                user -> !Collections.disjoint(old.agreedWith(user).keySet(), seatsOf(listed))))
        .orElse(listed.getUser());
  }

  /** The saved customers for whom this buyer may be invited, with itself. */
  private Stream<String> mergedInto(String buyer) {
    return house.model.customers().stream()
        .filter(each -> each.buyers.contains(buyer))
        .map(each -> each.user);
  }

  /** It is false while the model has not yet entered the sale that an invitation renews. */
  private boolean hadASeat(String user, Booking invitation) {
    return old.datesOf(user).stream()
        .flatMap(date -> date.tickets().stream())
        .anyMatch(ticket -> seatsOf(invitation).contains(ticket.seat()));
  }

  private static List<String> seatsOf(Booking listed) {
    return listed.getLinesList().stream().map(line -> idOf(line.getSold().getSeat())).toList();
  }

  private List<Booking> listBookings() {
    var all = new ArrayList<Booking>();
    var request = ListEventBookingsRequest.newBuilder().setParent("events/-").setPageSize(200);
    do {
      ListEventBookingsResponse page = finance.call(request);
      page.getBookingsList().forEach(each -> all.add(each.getBooking()));
      request.setPageToken(page.getNextPageToken());
    } while (!request.getPageToken().isEmpty());
    return all;
  }

  private void noteExtension(ModelBooking known, Booking listed) {
    if (known.series().equals(NEXT)
        && known.isOpen()
        && known.payByMs() < endMs
        && Timestamps.toMillis(listed.getCounter().getPayByTime()) == endMs) {
      known.kept(endMs);
      if (known.show().equals(dates.getLast())) {
        known.mail().requireAllowed("reservation", known::isOpen);
      }
      house.count(Reached.RENEWAL_IS_EXTENDED);
    }
  }

  private void enter(String user, List<Booking> made) {
    Expect.that(!old.datesOf(user).isEmpty(), "%s is invited without a subscription", user);
    var earlier =
        next.invitationsOf(user).stream().filter(each -> each.bill().isPresent()).toList();
    var lapsed =
        earlier.stream()
            .filter(each -> each.hasLapsed() && each.bill().equals(earlier.getLast().bill()))
            .map(RenewalClerks::kindsOf)
            .toList();
    Expect.equal(
        lapsed.isEmpty(), earlier.isEmpty(), "whether %s is invited without a lapse", user);
    Expect.that(
        !old.hasGivenNotice(user, any -> true) || !isQuiet(user) || !hasSameSeats(user),
        "%s is invited after giving notice",
        user);
    Expect.that(!erased.contains(user), "the erased %s is invited", user);
    Expect.equal(made.size(), dates.size(), "the number of dates to which %s is invited", user);
    var buyer = made.getFirst().getUser();
    var before = Optional.ofNullable(customersBefore.get(user));
    var buyers =
        house
            .model
            .customer(user)
            .map(saved ->
                saved.buyers.subList(before.map(Before::merges).orElse(0), saved.buyers.size()))
            .orElse(List.of(user));
    Expect.that(buyers.contains(buyer), "the renewal of %s is for %s, not %s", user, buyer, buyers);
    var address =
        house
            .model
            .customer(buyer)
            .map(saved -> saved.address)
            .orElseGet(() -> old.addressOf(user));
    var reservations = new ArrayList<ModelBooking>();
    for (var purchase : purchases) {
      var listed =
          house
              .any(
                  made.stream()
                      .filter(each -> each.getName().startsWith(purchase.show().name() + "/")))
              .orElseThrow();
      var reservation = house.sold(purchase.forSubscriber(buyer, address), listed);
      // A renewal that the model enters late shows no deadline if it has lapsed or is cancelled.
      Collection<Long> possibleMs =
          listed.getCounter().getLapsed()
              ? deadlinesMs
              : missedDeadlinesMs.getOrDefault(user, Set.of());
      long payByMs =
          listed.getCounter().hasPayByTime()
              ? Timestamps.toMillis(listed.getCounter().getPayByTime())
              : possibleMs.stream()
                  .filter(timeMs -> timeMs <= house.loop.millis())
                  .reduce(Math::max)
                  .orElse(endMs);
      Expect.that(
          deadlinesMs.contains(payByMs), "%s has a deadline that nobody chose", listed.getName());
      reservation.kept(payByMs);
      missedDeadlinesMs.getOrDefault(user, Set.of()).stream()
          .filter(earlierMs -> earlierMs < payByMs || !listed.getCounter().hasPayByTime())
          .forEach(reservation::mayBeBilled);
      reservations.add(reservation);
    }
    ModelBill.keep(reservations, List.of(), 0, true);
    ModelAgreement.of(house.model, reservations).invited.add(user);
    reservations.getLast().billed();
    // Staff may have changed that customer's address while the renewal ran.
    Optional.ofNullable(customersBefore.get(buyer))
        .filter(any ->
            house.model.customer(buyer).orElseThrow().mergedInto.isEmpty() || buyers.size() > 1)
        .ifPresent(was -> reservations.forEach(each -> each.mail().mayHaveGoneTo(was.address())));
    if (missedDeadlinesMs.containsKey(user)) {
      reservations.forEach(
          each -> each.mail().mayHaveGoneToBuyersOf(old.datesOf(user).getFirst().mail()));
    }
    var kinds = kindsOf(reservations.getFirst());
    if (!lapsed.isEmpty()) {
      Expect.that(lapsed.contains(kinds), "%s is invited again to %s, not %s", user, kinds, lapsed);
      house.count(Reached.LAPSED_SUBSCRIBER_IS_INVITED_AGAIN);
    } else if (isQuiet(user) && hasSameSeats(user)) {
      Expect.equal(
          kinds,
          old.toRenew(user, kinds::containsKey),
          "the seats and kinds that are renewed for %s",
          user);
    }
    Expect.equal(
        reservations.stream().mapToLong(ModelBooking::total).sum(),
        kinds.values().stream().mapToLong(kind -> SeriesBuyers.price(NEXT, kind)).sum(),
        "G27: the price of the renewal of %s",
        user);
    house.count(Reached.SUBSCRIBER_IS_INVITED);
  }

  private static Map<String, String> kindsOf(ModelBooking date) {
    return date.tickets().stream().collect(Collectors.toMap(ModelTicket::seat, ModelTicket::kind));
  }

  /** When all is quiet, and until the first show. */
  void compare() {
    if (house.loop.millis() >= house.model.shows().getFirst().latestMs(Deadline.START)) {
      return;
    }
    dates.stream().filter(show -> !show.isCancelled()).forEach(this::requireReleasedInTime);
    var listed = subscribers();
    Expect.equal(listed.keySet(), old.users(), "the subscribers of %s", FIRST);
    listed.forEach(this::compare);
  }

  /** Which state the list gives a renewal after which history is left to the product's tests. */
  private void compare(String user, Subscriber told) {
    var seats = old.agreedWith(user, told.getSeatIdsList()::contains).keySet();
    Expect.equal(told.getSeatIdsList(), List.copyOf(seats), "the seats of the subscriber %s", user);
    Expect.equal(
        told.getNotice(), old.hasGivenNotice(user, seats::contains), "the notice of %s", user);
    Expect.that(
        !told.getNotice()
            || told.getRenewal() == Subscriber.Renewal.RENEWAL_ENDED
            || !told.getRenewalBooking().isEmpty(),
        "%s has given notice, and is listed as %s",
        user,
        told.getRenewal());
    var address =
        house
            .model
            .customer(user)
            .map(saved -> saved.renewsAs(saved.root()).address)
            .orElseGet(() -> old.addressOf(user));
    Expect.equal(
        told.getEmail(),
        house.model.isErased(user) ? "" : address,
        "the address of the subscriber %s",
        user);
    var own = next.invitationsOf(user);
    var named = told.getRenewalBooking();
    Expect.that(
        named.isEmpty()
            ? own.isEmpty()
            : invited().noneMatch(each -> each.name().equals(named) && !own.contains(each)),
        "%s has %d invited dates, and is listed with '%s'",
        user,
        own.size(),
        named);
    if (told.getRenewal() == Subscriber.Renewal.RENEWAL_ENDED) {
      house.count(Reached.RENEWAL_HAS_ENDED_UNPAID);
    }
  }

  private void requireReleasedInTime(ModelShow date) {
    long lastMs =
        deadlinesMs.stream().reduce(Math::max).map(ms -> ms + GRACE.toMillis()).orElse(0L);
    ListBlocksResponse listed = clerk.call(ListBlocksRequest.newBuilder().setParent(date.name()));
    Expect.that(
        listed.getBlocksList().stream()
            .filter(block -> block.getLabel().equals("Renewal " + idOf(NEXT)))
            .map(block -> Timestamps.toMillis(block.getReleaseTime()))
            .allMatch(releaseMs -> house.loop.millis() <= releaseMs && releaseMs <= lastMs),
        "%s keeps seats for the renewal after its end",
        date.name());
  }
}
