package dev.usher.house.model;

import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelPurchase.Told;
import dev.usher.house.model.ModelShow.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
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

  /** The money of a change of paid tickets. */
  public record Sums(long payment, long refund) {}

  /** What the one mail says is given back for these bookings. */
  record Refund(long amount, List<ModelBooking> dates) {
    boolean isPlain() {
      return dates.stream()
          .allMatch(
              each ->
                  each.hasPlainMoney() && !isInvoiced(each) && !each.show.wasAsked(Kind.CANCEL));
    }
  }

  private final HouseModel house;
  private final List<ModelBooking> dates;
  private final List<ModelShow> seriesShows;
  private final int datesSold;

  /** All that the holder has bought of a series is one subscription. */
  private final List<ModelAgreement> agreements;

  private final SortedMap<String, String> agreed = new TreeMap<>();

  /** For each show, to know which prices it has had since. */
  private final Map<ModelShow, ModelPurchase> priceLists;

  /** The shares that new tickets have got. */
  private final List<Long> shares = new ArrayList<>();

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
    this.agreements =
        house.agreements(own.series).stream()
            .filter(
                each ->
                    each.equals(own)
                        || (dates.getFirst().isPaid
                            && each.isSold()
                            && !own.holder().isEmpty()
                            && each.holder().equals(own.holder())))
            .toList();
    this.priceLists =
        house.shows().stream()
            .collect(
                Collectors.toMap(
                    show -> show, show -> house.begin(show, Channel.EXCHANGE, "", "")));
  }

  /**
   * Compares the seats that Usher shows with the agreed ones. A subscriber who has other seats at
   * each date is shown those of one date.
   */
  public void isShownWith(Map<String, String> shown) {
    agreements.stream()
        .filter(each -> each.counts(shown::containsKey))
        .forEach(each -> agreed.putAll(each.seats));
    if (agreed.isEmpty() || agreements.stream().anyMatch(each -> each.seats.isEmpty())) {
      agreed.clear();
      agreed.putAll(shown);
    }
    Expect.equal(shown, agreed, "what is agreed for %s", dates.getFirst().name);
  }

  /** One agreement takes the place of all that the subscription had. */
  private void agree(Wish wish) {
    var shows = agreements.stream().flatMap(each -> each.shows.stream()).distinct().toList();
    var next = new ModelAgreement(house, agreements.getFirst().series, shows, agreed);
    next.seats.remove(wish.oldSeat());
    if (!wish.newSeat().isEmpty()) {
      next.seats.put(wish.newSeat(), wish.kind());
    }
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

  /** Whether each date is one booking, of which it is clear which ticket a wish means. */
  public boolean isRegular() {
    return dates.stream().map(ModelBooking::show).distinct().count() == dates.size()
        && dates.stream()
            .allMatch(
                date -> {
                  long others = standIns(date).count();
                  long missing = agreed.size() - (date.ticketsLeft().size() - others);
                  return (others == 0 || missing == 0 || (others == 1 && missing == 1))
                      && date.ticketsLeft().stream()
                          .noneMatch(each -> each.seat.startsWith("yard"));
                });
  }

  public boolean hadOneTariff() {
    return priceLists.values().stream().allMatch(ModelPurchase::hadOneTariff);
  }

  private Stream<ModelTicket> standIns(ModelBooking date) {
    return date.ticketsLeft().stream().filter(each -> !agreed.containsKey(each.seat));
  }

  private Optional<ModelTicket> meant(ModelBooking date, Wish wish) {
    return Stream.concat(
            date.ticketsLeft().stream().filter(each -> each.seat.equals(wish.oldSeat())),
            standIns(date))
        .findFirst()
        .filter(any -> !wish.oldSeat().isEmpty());
  }

  /** A seat that replaces another follows its tickets. A further one comes once for an evening. */
  private SortedMap<String, String> kindsAfter(ModelBooking date, Wish wish) {
    var kinds = date.kindsBySeat();
    var old = meant(date, wish);
    old.ifPresent(ticket -> kinds.remove(ticket.seat));
    if (wish.newSeat().equals(wish.oldSeat())) {
      old.ifPresent(ticket -> kinds.put(ticket.seat, wish.kind()));
    } else if (wish.oldSeat().isEmpty()
        ? !isSecondNight(date)
        : old.isPresent() && !wish.newSeat().isEmpty()) {
      kinds.put(wish.newSeat(), wish.kind());
    }
    return kinds;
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
   * @param read gives the booking that has a date's tickets after the change
   */
  public Sums changed(
      Wish wish, ToLongFunction<String> seriesPrice, Function<ModelBooking, Outcome> read) {
    var outcomes = new LinkedHashMap<ModelBooking, Outcome>();
    var ended = new ArrayList<ModelBooking>();
    var directions = new HashSet<Boolean>();
    long price = seriesPrice.applyAsLong(wish.kind()) * evenings().size() / datesSold;
    for (var date : dates) {
      var wanted = kindsAfter(date, wish);
      if (wanted.isEmpty()) {
        ended.add(date);
      } else if (!wanted.equals(date.kindsBySeat())) {
        var outcome = read.apply(date);
        Expect.equal(
            outcome.tickets().stream().collect(Collectors.toMap(Told::seat, Told::kind)),
            wanted,
            "G24: the tickets that replace those of %s",
            date.name);
        long more =
            outcome.tickets().stream().mapToLong(Told::price).sum()
                - date.ticketsLeft().stream().mapToLong(ModelTicket::value).sum();
        outcome.tickets().forEach(told -> checkPrice(date, wish, told, price, more));
        if (date.isPaid && more != 0) {
          directions.add(more > 0);
        }
        outcomes.put(date, outcome);
      }
    }
    Expect.that(directions.size() < 2, "G27: %s costs more at one date and less at another", wish);
    if (shares.size() == evenings().size() && dates.stream().noneMatch(this::isSecondNight)) {
      Expect.equal(ModelPayer.sum(shares), price, "G27: the sum of the new shares for %s", wish);
    }
    long refund = ended.stream().mapToLong(ModelSubscription::end).sum();
    long payment = 0;
    var last = ended.isEmpty() ? null : ended.getLast();
    for (var each : outcomes.entrySet()) {
      var date = each.getKey();
      long value = date.ticketsLeft().stream().mapToLong(ModelTicket::value).sum();
      last = date.isPaid ? replace(date, each.getValue()) : reseat(date, each.getValue());
      if (date.isPaid) {
        payment += last.paidAtCounter;
        refund += Math.max(0, value - last.total());
      }
    }
    agree(wish);
    if (last != null) {
      expectMail(last, refund);
    }
    return new Sums(payment, refund);
  }

  /**
   * A ticket that keeps its category and kind keeps its price, and any other gets its share. The
   * share of a paid date may shift towards what that date cost before, but never past it.
   *
   * @param more what the date costs beyond its old tickets
   */
  private void checkPrice(ModelBooking date, Wish wish, Told told, long price, long more) {
    var old =
        date.ticketsLeft().stream()
            .filter(each -> each.seat.equals(told.seat()))
            .findFirst()
            .or(() -> meant(date, wish))
            .filter(each -> each.kind.equals(told.kind()))
            .filter(
                each -> ModelShow.categoryOf(each.seat).equals(ModelShow.categoryOf(told.seat())));
    if (old.isPresent()) {
      Expect.equal(told.price(), old.get().value(), "the kept price of %s for %s", told, date.name);
      return;
    }
    var listed =
        evenings().stream()
            .map(show -> priceLists.get(show).prices(told.kind(), told.seat()))
            .toList();
    var own = listed.get(evenings().indexOf(eveningOf(date)));
    long least = price * own.getMin() / listed.stream().mapToLong(each -> each.getMax()).sum();
    long most =
        Math.ceilDiv(price * own.getMax(), listed.stream().mapToLong(each -> each.getMin()).sum());
    boolean mayShift = date.isPaid && dates.size() > 1;
    Expect.that(
        told.fee() == 0
            && (told.price() >= least || (mayShift && more >= 0))
            && (told.price() <= most || (mayShift && more <= 0)),
        "G27: %s for %s is no share of %d at %s",
        told,
        date.name,
        price,
        listed);
    shares.add(told.price());
  }

  /** The shows over which the price is split: those of the dates, then those that are gone. */
  private List<ModelShow> evenings() {
    var own = dates.stream().map(this::eveningOf).distinct().toList();
    return Stream.of(
            own.stream(),
            seriesShows.stream()
                .filter(show -> agreements.stream().anyMatch(each -> each.shows.contains(show))),
            seriesShows.stream())
        .flatMap(Function.identity())
        .distinct()
        .limit(Math.max(datesSold, own.size()))
        .toList();
  }

  /** Another night of a production stands for the series' night, if possible one that was left. */
  private ModelShow eveningOf(ModelBooking date) {
    var run = seriesShows.contains(date.show) ? "" : ModelShow.runOf(date.show.name());
    return seriesShows.stream()
        .filter(show -> !run.isEmpty() && ModelShow.runOf(show.name()).equals(run))
        .min(Comparator.comparing(this::hasDateAt))
        .orElse(date.show);
  }

  /** Whether a part of the party goes to this night, and the rest to the series' own. */
  private boolean isSecondNight(ModelBooking date) {
    return !eveningOf(date).equals(date.show) && hasDateAt(eveningOf(date));
  }

  private boolean hasDateAt(ModelShow show) {
    return dates.stream().anyMatch(date -> date.show.equals(show));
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
}
