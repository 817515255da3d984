package dev.usher.house.model;

import dev.usher.house.model.ModelShow.Deadline;
import dev.usher.house.model.ModelShow.Kind;
import dev.usher.house.model.ModelShow.Promo;
import dev.usher.house.model.ModelShow.Tariff;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Somebody's attempt to get tickets, which may become a booking. It knows the rules of a sale. */
public final class ModelPurchase {
  /** Where it is made. */
  public enum Channel {
    ONLINE,
    /** Of the waiting list: at some earlier price, and whatever the state of the sale. */
    OFFER,
    COUNTER,
    FREE,
    /** A reservation that is paid by card, at its own prices. */
    LINK,
    EXCHANGE,
    /** By another system, at its own prices, and no sale of the house's books. */
    IMPORT
  }

  /** A ticket as the buyer was told it. */
  public record Told(
      String seat, String kind, long price, long fee, long discount, long vat, long feeVat) {}

  final ModelShow show;
  final Channel channel;
  final String user;
  final String address;
  final long begunAt;
  public final long begunMs;
  final LongSupplier clock;
  private final int firstTariff;
  private List<Tariff> tariffs = List.of();
  private boolean isPresale;
  private boolean isMove;
  boolean isLate;
  private boolean isBlockReleased;
  Optional<Promo> promo = Optional.empty();

  /** Empty unless it is a date of a subscription, whose prices are checked together. */
  String series = "";

  /** Whether old tickets pay for it. */
  boolean isExchange;

  boolean isWithoutMail;

  /** The old tickets that pass their value on to new ones of their category and kind. */
  private List<ModelTicket> freelyChanged = List.of();

  ModelPurchase(
      ModelShow show,
      Channel channel,
      String user,
      String address,
      long begunAt,
      LongSupplier clock) {
    this.show = show;
    this.channel = channel;
    this.isExchange = channel == Channel.EXCHANGE;
    this.user = user;
    this.address = address;
    this.begunAt = begunAt;
    this.clock = clock;
    this.begunMs = clock.getAsLong();
    this.firstTariff = channel == Channel.OFFER ? 0 : show.tariffInForce();
  }

  public ModelPurchase inSeries(String name) {
    series = name;
    return this;
  }

  /** A site delivers its tickets. */
  public void withoutMail() {
    isWithoutMail = true;
  }

  /** It sells the places of a lapsed reservation at the prices that were agreed. */
  public ModelPurchase atPricesOf(ModelBooking lapsed) {
    tariffs = lapsed.purchase.tariffs;
    isLate = true;
    return this;
  }

  void isPaidWith(ModelBooking old, List<ModelTicket> given) {
    isExchange = true;
    changesNight(old, given);
  }

  /** A reserved date stays in its series, and what the free change does not cover is a sale. */
  public void replaces(ModelBooking reservation) {
    series = reservation.series();
    isMove = true;
    changesNight(reservation, reservation.tickets);
  }

  private void changesNight(ModelBooking old, List<ModelTicket> given) {
    freelyChanged = changesFreely(old) ? old.inOrder(given) : List.of();
  }

  private boolean changesFreely(ModelBooking old) {
    return old.hasFreeChange() && !old.show.equals(show) && !ModelShow.runOf(show.name()).isEmpty();
  }

  private static Optional<ModelTicket> freeChangeFor(Told ticket, List<ModelTicket> unused) {
    return unused.stream()
        .filter(each -> each.kind.equals(ticket.kind()) && ticket.discount() == 0)
        .filter(each -> ModelShow.categoryOf(each.seat).equals(ModelShow.categoryOf(ticket.seat())))
        .findFirst();
  }

  /**
   * What the new tickets of an exchange at the counter may cost without their fees.
   *
   * @param values of the given tickets without their fees
   */
  List<Long> exchangeTotals(
      List<Told> tickets, ModelBooking old, Map<ModelTicket, Long> values, boolean keepsTerms) {
    var given = List.copyOf(values.keySet());
    var unused = new ArrayList<>(changesFreely(old) ? old.inOrder(given) : List.<ModelTicket>of());
    var others = new ArrayList<Told>();
    var free = new ArrayList<Long>();
    for (var ticket : tickets) {
      freeChangeFor(ticket, unused)
          .ifPresentOrElse(
              found -> {
                unused.remove(found);
                free.add(values.get(found));
              },
              () -> others.add(ticket));
    }
    return counterTotals(others, keepsTerms ? given : List.of()).stream()
        .map(total -> total + ModelPayer.sum(free))
        .toList();
  }

  /** Checks the prices of the tickets that are changed for nothing, and returns the others. */
  private List<Told> withoutFreeChanges(String booking, List<Told> tickets) {
    var unused = new ArrayList<>(freelyChanged);
    var others = new ArrayList<Told>();
    for (var ticket : tickets) {
      var old = freeChangeFor(ticket, unused);
      if (old.isPresent()) {
        unused.remove(old.get());
        Expect.equal(
            List.of(ticket.price(), ticket.fee()),
            List.of(old.get().value(), 0L),
            "the price and the fee of %s in %s",
            ticket,
            booking);
      } else {
        others.add(ticket);
      }
    }
    return others;
  }

  boolean isShare() {
    return !series.isEmpty();
  }

  /** The purchase of one subscriber in a renewal that began with this purchase. */
  public ModelPurchase forSubscriber(String subscriber, String email) {
    return new ModelPurchase(show, channel, subscriber, email, begunAt, clock).inSeries(series);
  }

  public ModelShow show() {
    return show;
  }

  public Optional<String> promoCode() {
    return promo.map(Promo::code);
  }

  public long begunAt() {
    return begunAt;
  }

  /**
   * @param code empty for none
   */
  public void useCode(String code) {
    promo = Optional.ofNullable(show.promos().get(code));
    Expect.that(code.isEmpty() || promo.isPresent(), "%s has no code %s", show.name(), code);
  }

  /** The seats are held or sold. Later prices do not count. */
  public void gotSeats() {
    if (!tariffs.isEmpty()) {
      return;
    }
    tariffs = show.tariffsFrom(firstTariff);
    isPresale = clock.getAsLong() < show.latestMs(Deadline.SALE_START);
    isBlockReleased = clock.getAsLong() >= show.latestMs(Deadline.RELEASE);
    Expect.that(
        channel != Channel.ONLINE || begunMs < show.latestMs(Deadline.SALE_END),
        "%s got seats of %s after the end of its sale",
        user,
        show.name());
    Expect.that(
        channel == Channel.OFFER || !show.wasDoneBefore(Kind.CANCEL, begunAt),
        "%s got seats of the cancelled %s",
        user,
        show.name());
    Expect.that(
        channel != Channel.ONLINE || !show.hasLastedSince(Kind.PAUSE, Kind.RESUME, begunAt),
        "%s got seats of the paused %s",
        user,
        show.name());
  }

  /** A quote or a hold follows the rules of a sale, though it may never become one. */
  public void checkQuote(List<Told> tickets) {
    var before = tariffs;
    checkNew("a quote for " + show.name(), tickets);
    tariffs = before;
  }

  /** Whether the show has had the same prices since it began. */
  public boolean hadOneTariff() {
    return tariffsSinceItBegan().size() == 1;
  }

  List<Tariff> tariffsSinceItBegan() {
    return show.tariffsFrom(firstTariff);
  }

  /** Unlike the change of a booking, it needs a code that has not ended. */
  void checkNew(String booking, List<Told> tickets) {
    Expect.that(
        !promoCode().equals(Optional.of(ModelShow.ENDING_CODE))
            || begunMs < show.latestMs(Deadline.CODE_END),
        "%s has a code that had ended",
        booking);
    check(booking, tickets);
  }

  void check(String booking, List<Told> tickets) {
    gotSeats();
    if (channel == Channel.IMPORT) {
      return;
    }
    for (var ticket : tickets) {
      Expect.equal(
          ticket.vat(),
          ModelShow.vatIn(ticket.price() - ticket.fee(), ModelShow.VAT_PERCENT),
          "the VAT of %s in %s",
          ticket,
          booking);
      Expect.equal(
          ticket.feeVat(),
          ModelShow.vatIn(ticket.fee(), ModelShow.FEE_VAT_PERCENT),
          "the fee's VAT of %s in %s",
          ticket,
          booking);
    }
    var listed = withoutFreeChanges(booking, tickets);
    Expect.that(
        channel == Channel.EXCHANGE
            || channel == Channel.LINK
            || (isShare() && !isMove && tickets.stream().allMatch(ticket -> ticket.fee() == 0))
            || tariffs.stream()
                .anyMatch(tariff -> listed.stream().allMatch(ticket -> costs(ticket, tariff))),
        "%s was sold (%s, %s) as %s, which fits none of %s",
        booking,
        channel,
        promo,
        tickets,
        tariffs);
    if (isOnline()) {
      checkOnline(booking, tickets);
    }
  }

  boolean isOnline() {
    return channel == Channel.ONLINE || channel == Channel.OFFER;
  }

  private void checkOnline(String booking, List<Told> tickets) {
    Expect.that(tickets.size() <= ModelShow.SEATS_PER_BOOKING, "%s has too many seats", booking);
    Expect.that(
        !isPresale || isShare() || promo.filter(Promo::opensPresale).isPresent(),
        "%s was sold before the sale began",
        booking);
    for (var ticket : tickets) {
      Expect.that(
          !ticket.kind().equals(ModelShow.STAFF_KIND), "%s has a ticket for staff only", booking);
      Expect.that(
          !ModelShow.BLOCKED_SEATS.contains(ticket.seat())
              || isBlockReleased
              || promo.filter(Promo::opensBlock).isPresent(),
          "%s has the blocked seat %s",
          booking,
          ticket.seat());
    }
  }

  private boolean costs(Told ticket, Tariff tariff) {
    long listed = listed(ticket, tariff);
    long discount = promo.map(code -> code.discountOn(listed, tariff.fee())).orElse(0L);
    return listed >= 0
        && ticket.discount() == discount
        && switch (channel) {
          case ONLINE, OFFER -> ticket.price() == listed - discount && ticket.fee() == tariff.fee();
          case IMPORT, COUNTER, LINK, EXCHANGE ->
              ticket.price() == listed - tariff.fee() - discount && ticket.fee() == 0;
          case FREE -> ticket.price() == 0 && ticket.fee() == 0;
        };
  }

  /** Negative if that kind is not sold there. */
  private static long listed(Told ticket, Tariff tariff) {
    return tariff
        .prices()
        .getOrDefault(ticket.kind() + "/" + ModelShow.categoryOf(ticket.seat()), -1L);
  }

  /** Those that were listed since it began. */
  LongSummaryStatistics prices(String kind, String seat) {
    return tariffsSinceItBegan().stream()
        .mapToLong(tariff -> tariff.prices().get(kind + "/" + ModelShow.categoryOf(seat)))
        .summaryStatistics();
  }

  /**
   * What the tickets may cost together at the counter.
   *
   * @param givers old tickets that pass their discounts on, the dearest to the dearest. None grows,
   *     as an amount or as a share.
   */
  List<Long> counterTotals(List<Told> tickets, List<ModelTicket> givers) {
    var discounted =
        givers.stream()
            .filter(old -> old.discount > 0)
            .sorted(Comparator.comparingLong(old -> -old.undiscounted()))
            .toList();
    var totals = new ArrayList<Long>();
    for (var tariff : tariffs) {
      var prices =
          tickets.stream()
              .map(ticket -> listed(ticket, tariff) - tariff.fee())
              .sorted(Comparator.reverseOrder())
              .toList();
      long total = ModelPayer.sum(prices);
      for (int i = 0; i < Math.min(prices.size(), discounted.size()); i++) {
        var old = discounted.get(i);
        total -= Math.min(old.discount, old.discount * prices.get(i) / old.undiscounted());
      }
      totals.add(total);
    }
    return totals;
  }
}
