package dev.usher.house.model;

import dev.usher.house.model.ModelNight.Change;
import dev.usher.house.model.ModelNight.Place;
import dev.usher.house.model.ModelNight.Ticket;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelPurchase.Told;
import dev.usher.house.model.ModelSeat.Claim;
import dev.usher.house.model.ModelShow.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One change of all the dates of a subscription, from before its request. */
public final class ModelSubscription {
  /**
   * What becomes of one of the agreed seats.
   *
   * @param oldSeat empty for one ticket more
   * @param newSeat empty for one ticket fewer
   */
  public record Wish(String oldSeat, String newSeat, String kind) {}

  /** A booking as Usher lists it after the change. */
  public record Outcome(String name, List<Told> tickets) {}

  /**
   * What Usher says that it has done.
   *
   * @param shares the sum of the agreed seats' shares, by the name of the agreed show. Empty if the
   *     customer has subscribed again before the answer, which then shows something else.
   * @param keptNights the names of the shows that keep their seats
   */
  public record Answer(Optional<Map<String, Long>> shares, List<String> keptNights) {}

  /** The money of a change of paid tickets. */
  public record Sums(long payment, long refund) {}

  /** What the one mail says is given back for these bookings. */
  record Refund(long amount, List<ModelBooking> dates) {
    boolean isPlain() {
      return dates.stream()
          .allMatch(each ->
              each.hasPlainMoney() && !isInvoiced(each) && !each.show.wasAsked(Kind.CANCEL));
    }
  }

  private final HouseModel house;
  private final List<ModelBooking> dates;
  private final List<ModelShow> seriesShows;
  private final int datesSold;

  /** All that the holder has bought of a series is one subscription. */
  private final List<ModelAgreement> agreements;

  /** Whether the dates are unpaid, and what was agreed for them has been joined with more. */
  private final boolean hasOnlyTickets;

  private final SortedMap<String, String> agreed = new TreeMap<>();

  /** For each show, to know which prices it has had since. */
  private final Map<ModelShow, ModelPurchase> priceLists;

  /** The agreed seats as Usher shows them. */
  private final Map<ModelSeat, Place> party = new LinkedHashMap<>();

  /** Those of the agreements that Usher has shown. */
  private List<ModelAgreement> shownAgreements = List.of();

  /**
   * @param dates by their start
   * @param datesSold how many dates the series sells for its price
   */
  public ModelSubscription(
      HouseModel house, List<ModelBooking> dates, List<ModelShow> seriesShows, int datesSold) {
    this.house = house;
    this.dates = dates;
    this.seriesShows = seriesShows;
    this.datesSold = datesSold;
    var own = dates.getFirst().agreement.orElseThrow();
    this.hasOnlyTickets = own.isJoined && !dates.getFirst().isPaid;
    this.agreements = hasOnlyTickets ? List.of(own.restOf(dates)) : allWith(own);
    this.priceLists =
        house.shows().stream()
            .collect(
                Collectors.toMap(
                    show -> show, show -> house.begin(show, Channel.EXCHANGE, "", "")));
  }

  private List<ModelAgreement> allWith(ModelAgreement own) {
    return house.agreements(own.series).stream()
        .filter(each ->
            each.equals(own)
                || (dates.getFirst().isPaid
                    && each.isSold()
                    && !own.holder().isEmpty()
                    && each.holder().equals(own.holder())))
        .toList();
  }

  /**
   * Compares the seats that Usher shows with the agreed ones. A subscriber who has other seats at
   * each date is shown those of one date.
   */
  public void isShownWith(Map<String, String> shown) {
    shownAgreements = agreements.stream().filter(each -> each.counts(shown::containsKey)).toList();
    if (shownAgreements.isEmpty()) {
      // It has lapsed or lost its last show since Usher read it.
      shownAgreements = agreements;
    }
    shownAgreements.forEach(each -> agreed.putAll(each.seats));
    if (hasOnlyTickets || holders().stream().anyMatch(each -> each.seat.isEmpty())) {
      nights().stream()
          .sorted(Comparator.comparing(night -> ticketsOf(night).size() != holders().size()))
          .map(this::partyAt)
          .filter(there -> kindsBySeat(there.values()).equals(shown))
          .findFirst()
          .ifPresent(party::putAll);
      agreed.clear();
      agreed.putAll(kindsBySeat(party.values()));
    } else {
      for (var each : shownAgreements) {
        each.party.stream()
            .filter(holder -> each.seats.containsKey(holder.seat))
            .forEach(holder -> party.put(holder, new Place(holder.seat, holder.kind)));
      }
    }
    Expect.equal(shown, agreed, "what is agreed for %s", dates.getFirst().name);
  }

  private List<ModelSeat> holders() {
    return shownAgreements.stream().flatMap(each -> each.party.stream()).toList();
  }

  private Map<ModelSeat, Place> partyAt(List<ModelBooking> night) {
    var there = new LinkedHashMap<ModelSeat, Place>();
    ticketsOf(night).stream()
        .filter(each -> each.isOfAnyOf(holders()))
        .forEach(each -> there.putIfAbsent(each.claim().orElseThrow().holder(), each.place()));
    return there;
  }

  private static Map<String, String> kindsBySeat(Collection<Place> places) {
    return places.stream().collect(Collectors.toMap(Place::seat, Place::kind));
  }

  /** Returns the bookings of each show. */
  private Collection<List<ModelBooking>> nights() {
    return dates.stream()
        .collect(Collectors.groupingBy(ModelBooking::show, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private static List<Ticket> ticketsOf(List<ModelBooking> night) {
    return night.stream().flatMap(each -> ModelNight.ticketsOf(each).stream()).toList();
  }

  /** Returns the agreed dates, also those that are over or cancelled. */
  public List<ModelShow> agreedShows() {
    return shownAgreements.stream().flatMap(each -> each.shows.stream()).distinct().toList();
  }

  /** Returns the seats of the tickets that stand for an agreed seat, or of the further tickets. */
  public List<String> seatsOfTickets(boolean areAgreed) {
    return ticketsOf(dates).stream()
        .filter(each -> each.isOfAnyOf(List.copyOf(party.keySet())) == areAgreed)
        .map(each -> each.place().seat())
        .toList();
  }

  public boolean hasNotice() {
    return shownAgreements.stream().allMatch(each -> each.hasNotice);
  }

  public void noticeIsGiven(boolean isGiven) {
    agreements.forEach(each -> each.hasNotice = isGiven);
  }

  /** One agreement takes the place of all that the subscription had. */
  private void agree(Map<ModelSeat, Place> seats, ModelShares shares) {
    var kinds = new TreeMap<>(kindsBySeat(seats.values()));
    var next = new ModelAgreement(house, agreements.getFirst().series, agreedShows(), kinds);
    next.hasNotice = hasNotice();
    var parts = agreements.stream().filter(each -> !each.party.isEmpty()).toList();
    next.isJoined = parts.size() > 1 || parts.stream().anyMatch(each -> each.isJoined);
    next.isRest = agreements.getFirst().isRest;
    var newShares =
        mapOf(seats.keySet(), holder -> shares.at(holder, seats.get(holder), next.shows));
    seats.forEach((holder, place) -> {
      holder.seat = place.seat();
      holder.category = ModelShow.categoryOf(place.seat());
      holder.kind = place.kind();
      holder.shares = newShares.get(holder);
      next.party.add(holder);
    });
    for (var old : agreements) {
      old.bookings.forEach(next::add);
      next.invited.addAll(old.invited);
    }
    next.takeSeats();
  }

  /** Whether they were bought or reserved together, as dates of one series. */
  public static boolean belongTogether(ModelBooking one, ModelBooking other) {
    return one.markedSeries.equals(other.markedSeries)
        && one.isPaid == other.isPaid
        && (one.origin.equals(other.origin)
            || (one.bill.isPresent() && one.bill.equals(other.bill)));
  }

  public static boolean isInvoiced(ModelBooking date) {
    return date.isOnInvoice
        || (date.origin instanceof ModelOrder order && order.isOnInvoice())
        || (date.origin instanceof ModelBooking first && first.isOnInvoice);
  }

  /** Returns the shows at which a ticket stands for another agreed date. */
  public List<ModelShow> changedNights() {
    return ticketsOf(dates).stream()
        .filter(ticket -> !ticket.date().equals(ticket.booking().show))
        .map(ticket -> ticket.booking().show)
        .toList();
  }

  public boolean hadOneTariff() {
    return priceLists.values().stream().allMatch(ModelPurchase::hadOneTariff);
  }

  /** All dates end. The last has the mail; without an etag, its show may no longer be the last. */
  public void declined(boolean isLastKnown) {
    agreements.forEach(each -> each.isDeclined = true);
    long refund = dates.stream().mapToLong(ModelSubscription::end).sum();
    if (isLastKnown) {
      expectMail(dates.getLast(), refund);
    } else {
      dates.forEach(date -> date.mail.allow("subscription", date.mail.buyer()));
      dates.forEach(date -> date.mail.sums.subscriptionRefunds.add(new Refund(refund, dates)));
    }
  }

  private static long end(ModelBooking date) {
    if (!date.isPaid) {
      date.endedUnpaid();
      return 0;
    }
    date.tellFriendsOfTheEnd();
    long refund = 0;
    for (var ticket : date.ticketsLeft()) {
      refund += ticket.value();
      ticket.credited = ticket.price;
      ticket.isReturned = true;
    }
    date.mail.sums.credited(refund);
    return refund;
  }

  private void expectMail(ModelBooking last, long refund) {
    if (last.isOpen()) {
      last.billed();
    } else if (last.isPaid || last.ticketsLeft().isEmpty()) {
      last.mail.expect("subscription", last.mail.buyer());
      last.mail.sums.subscriptionRefunds.add(new Refund(refund, dates));
    } else {
      // It has lapsed, or its show was cancelled, perhaps before the change was complete.
      last.mail.allow("reservation", last.mail.buyer());
      last.mail.allow("subscription", last.mail.buyer());
    }
  }

  /**
   * All dates have changed.
   *
   * @param seriesPrice of a seat at all dates, by the kind
   * @param mayKeepSeats whether a changed night may keep its seats, since the new one was taken
   * @param read gives the booking that has a date's tickets after the change
   */
  public Sums changed(
      Wish wish,
      Answer answer,
      ToLongFunction<String> seriesPrice,
      Predicate<ModelShow> mayKeepSeats,
      Function<ModelBooking, Outcome> read) {
    if (hasOnlyTickets) {
      var joined = dates.getFirst().agreement.orElseThrow();
      holders().stream().filter(each -> !joined.isFor(each)).forEach(each -> each.shares.clear());
      joined.release(party.keySet());
    }
    var change = changeFor(wish);
    var seats = new LinkedHashMap<ModelSeat, Place>();
    party.forEach((holder, place) -> seats.putIfAbsent(firstOn(place.seat()), place));
    seats.remove(change.holders().getFirst());
    change.after().ifPresent(place -> seats.put(change.holders().getFirst(), place));
    var shares = compareShares(seats, answer, seriesPrice);
    var outcomes = mapOf(dates, read::apply);
    var wanted = new ArrayList<Ticket>();
    var kept = new HashSet<String>();
    for (var bookings : nights()) {
      var night = plan(bookings, change, false, shares);
      boolean lacksTheSeat =
          bookings.stream()
              .flatMap(each -> outcomes.get(each).tickets().stream())
              .noneMatch(told -> told.seat().equals(wish.newSeat()));
      boolean isTaken =
          lacksTheSeat && night.on(wish.newSeat()).isPresent() && mayKeepSeats.test(night.show);
      if (isTaken || night.isBlocked) {
        night = plan(bookings, change, true, shares);
      }
      wanted.addAll(night.tickets);
      if (night.keepsSeats) {
        kept.add(night.show.name());
      }
    }
    var changes = new LinkedHashMap<ModelBooking, List<Ticket>>();
    for (var date : dates) {
      var next = wanted.stream().filter(each -> each.booking().equals(date)).toList();
      if (usesOf(next).equals(usesOf(ModelNight.ticketsOf(date)))) {
        Expect.equal(outcomes.get(date).name(), date.name, "what %s has left alone", wish);
        compareSeats(wish, date, next, outcomes.get(date));
      } else {
        changes.put(date, next);
      }
    }
    Expect.equal(Set.copyOf(answer.keptNights()), kept, "the nights that %s leaves out", wish);
    var replaced = only(changes, next -> !next.isEmpty());
    replaced.forEach((date, next) -> compareSeats(wish, date, next, outcomes.get(date)));
    if (shares.areKnown()) {
      comparePrices(wish, replaced, outcomes);
    }
    var sums = enter(changes, outcomes);
    agree(seats, shares);
    return sums;
  }

  private ModelSeat firstOn(String seat) {
    return holdersOf(seat).getFirst();
  }

  private List<ModelSeat> holdersOf(String seat) {
    return List.copyOf(only(party, place -> place.seat().equals(seat)).keySet());
  }

  private Change changeFor(Wish wish) {
    var after =
        Optional.of(new Place(wish.newSeat(), wish.kind())).filter(it -> !it.seat().isEmpty());
    if (wish.oldSeat().isEmpty()) {
      return new Change(List.of(new ModelSeat("", "", "")), Optional.empty(), after);
    }
    var holders = holdersOf(wish.oldSeat());
    return new Change(holders, Optional.of(party.get(holders.getFirst())), after);
  }

  /** The price is split over the agreed dates, and for a late joiner also over those missed. */
  private ModelShares compareShares(
      Map<ModelSeat, Place> seats, Answer answer, ToLongFunction<String> seriesPrice) {
    var shows = agreedShows();
    int count = Math.max(datesSold, shows.size());
    var evenings = Stream.concat(shows.stream(), seriesShows.stream()).distinct().limit(count);
    var shares =
        new ModelShares(
            holders(),
            evenings.map(priceLists::get).toList(),
            kind -> seriesPrice.applyAsLong(kind) * count / datesSold);
    if (answer.shares().isPresent()) {
      var sums = new HashMap<>(answer.shares().get());
      // A night that has only further tickets follows the agreed dates, with a share of 0.
      ticketsOf(dates).stream()
          .filter(ticket -> ticket.claim().isEmpty() && !shows.contains(ticket.booking().show))
          .forEach(ticket -> sums.remove(ticket.booking().show.name(), 0L));
      Expect.equal(
          sums.keySet(),
          shows.stream().map(ModelShow::name).collect(Collectors.toSet()),
          "the agreed dates of %s",
          dates.getFirst().name);
      shares.compare(seats, mapOf(shows, show -> sums.get(show.name())));
    }
    return shares;
  }

  private ModelNight plan(
      List<ModelBooking> bookings, Change change, boolean visitorsStay, ModelShares shares) {
    var holder = change.holders().getFirst();
    var everybody = Stream.concat(party.keySet().stream(), Stream.of(holder)).toList();
    var night =
        new ModelNight(
            bookings, everybody, visitorsStay, (place, date) -> shares.of(holder, place, date));
    if (change.before().isPresent()) {
      night.follow(change);
      return night;
    }
    var tickets = ticketsOf(bookings);
    tickets.stream()
        .map(Ticket::date)
        .distinct()
        .filter(date -> agreedShows().contains(date) && growsAt(date).equals(night.show))
        .sorted(Comparator.comparing(date -> !date.equals(night.show)))
        .forEach(date ->
            night.grow(
                change,
                date,
                tickets.stream().filter(it -> it.date().equals(date) && isAsAgreed(it)).toList()));
    return night;
  }

  /** A party grows at the agreed show if some of it still go there, or else at its first night. */
  private ModelShow growsAt(ModelShow date) {
    var shows =
        ticketsOf(dates).stream()
            .filter(each -> each.date().equals(date))
            .map(each -> each.booking().show)
            .toList();
    return shows.contains(date) ? date : shows.getFirst();
  }

  private boolean isAsAgreed(Ticket ticket) {
    return ticket
        .claim()
        .map(claim -> party.get(claim.holder()))
        .filter(ticket.place()::isPricedLike)
        .isPresent();
  }

  /** Returns who sits where with which kind of ticket. */
  private static Map<Place, Optional<ModelSeat>> usesOf(List<Ticket> tickets) {
    return tickets.stream()
        .collect(Collectors.toMap(Ticket::place, each -> each.claim().map(Claim::holder)));
  }

  private static void compareSeats(
      Wish wish, ModelBooking date, List<Ticket> wanted, Outcome outcome) {
    Expect.equal(
        outcome.tickets().stream().collect(Collectors.toMap(Told::seat, Told::kind)),
        kindsBySeat(wanted.stream().map(Ticket::place).toList()),
        "G24: the tickets that %s leaves of %s",
        wish,
        date.name);
  }

  /**
   * Each ticket has its exact price, unless one paid date would cost more and another less. The
   * price of each may then shift towards what it cost before, but never past it.
   */
  private static void comparePrices(
      Wish wish, Map<ModelBooking, List<Ticket>> changes, Map<ModelBooking, Outcome> outcomes) {
    var due = new LinkedHashMap<ModelBooking, Long>();
    var asked = new LinkedHashMap<ModelBooking, Long>();
    changes.forEach((date, wanted) -> {
      var outcome = outcomes.get(date);
      if (date.isPaid) {
        long value = date.ticketsLeft().stream().mapToLong(ModelTicket::value).sum();
        due.put(date, wanted.stream().mapToLong(Ticket::price).sum() - value);
        asked.put(date, outcome.tickets().stream().mapToLong(Told::price).sum() - value);
      }
    });
    Expect.that(!isMixed(asked), "G27: %s costs more at one date and less at another", wish);
    Expect.equal(
        ModelPayer.sum(asked.values()), ModelPayer.sum(due.values()), "G27: the cost of %s", wish);
    changes.forEach((date, wanted) -> {
      var told = outcomes.get(date).tickets();
      if (date.isPaid && isMixed(due)) {
        long more = asked.get(date);
        Expect.that(
            Math.min(0, due.get(date)) <= more && more <= Math.max(0, due.get(date)),
            "G27: %s costs %d at %s, where %d are due",
            wish,
            more,
            date.name,
            due.get(date));
      } else {
        Expect.equal(
            told.stream().collect(Collectors.toMap(Told::seat, Told::price)),
            wanted.stream().collect(Collectors.toMap(it -> it.place().seat(), Ticket::price)),
            "G27: the prices that %s gives %s",
            wish,
            date.name);
      }
      Expect.that(
          told.stream().mapToLong(Told::fee).sum()
              <= date.ticketsLeft().stream().mapToLong(ModelTicket::feeLeft).sum(),
          "%s adds a fee to %s",
          wish,
          date.name);
    });
  }

  private static boolean isMixed(Map<ModelBooking, Long> amounts) {
    return amounts.values().stream().anyMatch(each -> each > 0)
        && amounts.values().stream().anyMatch(each -> each < 0);
  }

  private Sums enter(Map<ModelBooking, List<Ticket>> changes, Map<ModelBooking, Outcome> outcomes) {
    var ended = List.copyOf(only(changes, List::isEmpty).keySet());
    long refund = ended.stream().mapToLong(ModelSubscription::end).sum();
    long payment = 0;
    var last = ended.isEmpty() ? null : ended.getLast();
    for (var each : only(changes, next -> !next.isEmpty()).entrySet()) {
      var date = each.getKey();
      long value = date.ticketsLeft().stream().mapToLong(ModelTicket::value).sum();
      last = date.isPaid ? replace(date, outcomes.get(date)) : reseat(date, outcomes.get(date));
      var claims = new HashMap<String, Optional<Claim>>();
      each.getValue().forEach(ticket -> claims.put(ticket.place().seat(), ticket.claim()));
      last.tickets.forEach(ticket -> ticket.claim = claims.get(ticket.seat));
      if (date.isPaid) {
        payment += last.paidAtCounter;
        refund += Math.max(0, value - last.total());
      }
    }
    if (last != null) {
      expectMail(last, refund);
    }
    return new Sums(payment, refund);
  }

  private static ModelBooking reseat(ModelBooking date, Outcome outcome) {
    Expect.equal(outcome.name(), date.name, "the changed reservation");
    date.tickets = outcome.tickets().stream().map(ModelTicket::new).toList();
    date.kept(date.payByMs);
    return date;
  }

  /** The new booking takes the surcharge, and the old one refunds the surplus. */
  private ModelBooking replace(ModelBooking old, Outcome outcome) {
    var given = old.ticketsLeft();
    long value = old.exchanged(given, true);
    var purchase = priceLists.get(old.show).forSubscriber(old.user(), old.mail.buyer());
    var next = house.sold(purchase.inSeries(old.markedSeries), outcome.name(), outcome.tickets());
    next.isListedFor(old.owner());
    next.follows(old);
    next.payer = Optional.of(old);
    next.origin = old.origin;
    next.paidAtCounter = Math.max(0, next.total() - value);
    next.handOut();
    old.mail.sums.credited(Math.max(0, value - next.total()));
    if (house.isErased(old.owner())) {
      next.mail.mayBeMissing();
    }
    return next;
  }

  private static <K, V> Map<K, V> mapOf(Collection<K> keys, Function<K, V> value) {
    var map = new LinkedHashMap<K, V>();
    keys.forEach(key -> map.put(key, value.apply(key)));
    return map;
  }

  private static <K, V> Map<K, V> only(Map<K, V> all, Predicate<V> fits) {
    var some = new LinkedHashMap<>(all);
    some.values().removeIf(fits.negate());
    return some;
  }
}
