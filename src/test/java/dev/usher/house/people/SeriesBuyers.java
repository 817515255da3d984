package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.euros;
import static dev.usher.house.people.SimulatedHouse.idOf;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.order.v1.DeleteSeriesRequest;
import dev.usher.api.order.v1.GetSeriesSeatsRequest;
import dev.usher.api.order.v1.HoldSeriesRequest;
import dev.usher.api.order.v1.ListSeriesRequest;
import dev.usher.api.order.v1.ListSeriesResponse;
import dev.usher.api.order.v1.ListSubscribersRequest;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.SaveSeriesRequest;
import dev.usher.api.order.v1.Series;
import dev.usher.api.order.v1.SeriesSeats;
import dev.usher.api.order.v1.Subscriber;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelTicket;
import dev.usher.house.people.Patrons.Visitor;
import dev.usher.house.world.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Subscribers. The first series has four to six shows, and the one that renews it four others. A
 * third has any four of all shows.
 */
record SeriesBuyers(
    SimulatedHouse house, Patrons patrons, OrderBuyers online, OrderClerks counter) {
  static final String FIRST = "series/first";
  static final String NEXT = "series/next";
  private static final String CHOICE = ModelShow.SERIES_WITHOUT_FREE_CHANGE;

  /** Between the second and the third day. */
  private static final long CHOICE_END_MS = EventLoop.START_MS + Duration.ofDays(5).toMillis();

  /** What a standard seat costs at all dates. */
  static long price(String series, String kind) {
    return (series.equals(NEXT) ? 5_999L : 4_999L) - (kind.equals("reduced") ? 1_500 : 0);
  }

  static void setUp(SimulatedHouse house, ApiCaller organizer) {
    for (var name : List.of(FIRST, NEXT, CHOICE, "series/mistake")) {
      var series =
          Series.newBuilder()
              .setName(name)
              .setDisplayName(idOf(name))
              .setSameSeat(true)
              .setPublished(true)
              .addAllEvents(showsOf(house, name).stream().map(ModelShow::name).toList())
              .addPrices(
                  Series.Price.newBuilder()
                      .setCategory("Standard")
                      .setPrice(euros(price(name, "full"))))
              .addPrices(
                  Series.Price.newBuilder()
                      .setCategory("Standard")
                      .setKindId("reduced")
                      .setPrice(euros(price(name, "reduced"))));
      if (name.equals(CHOICE)) {
        series
            .setSameSeat(false)
            .setChoiceCount(dateCount(house, name))
            .setFreeChange(false)
            .setSaleEndTime(Timestamps.fromMillis(CHOICE_END_MS));
      }
      Series saved = organizer.call(SaveSeriesRequest.newBuilder().setSeries(series));
      // A script that does not know the switch leaves it as it is.
      organizer.call(SaveSeriesRequest.newBuilder().setSeries(saved.toBuilder().clearFreeChange()));
    }
    organizer.call(DeleteSeriesRequest.newBuilder().setName("series/mistake"));
    ListSeriesResponse listed = organizer.call(ListSeriesRequest.newBuilder());
    Expect.equal(listed.getSeriesCount(), 3, "the number of series");
  }

  static List<ModelShow> showsOf(SimulatedHouse house, String series) {
    var all = house.model.shows();
    return switch (series) {
      case FIRST -> Stream.concat(all.stream().limit(2), all.stream().skip(6)).toList();
      case NEXT -> all.subList(2, 6);
      default -> all;
    };
  }

  static int dateCount(SimulatedHouse house, String series) {
    return series.equals(CHOICE) ? 4 : showsOf(house, series).size();
  }

  void subscribe(Patron buyer) {
    if (online.pay(buyer, hold(buyer, FIRST, anySeats(house, buyer.caller))).isPaid()) {
      house.count(Reached.SUBSCRIPTION_IS_PAID);
    }
  }

  void chooseDates(Patron buyer) {
    if (online.pay(buyer, hold(buyer, CHOICE, List.of())).isPaid()) {
      house.count(Reached.SUBSCRIBER_CHOOSES_DATES);
    }
  }

  void subscribeAtTheCounter() {
    patrons.atTheCounter(0, visitor -> counter.sell(holdAtTheCounter(visitor), visitor));
  }

  Cart holdAtTheCounter(Visitor visitor) {
    return hold(
        counter.clerk(),
        Channel.COUNTER,
        visitor.user(),
        visitor.address(),
        FIRST,
        anySeats(house, counter.clerk()));
  }

  /** They are free at the first date, and if possible sold at no other show. */
  static List<String> anySeats(SimulatedHouse house, ApiCaller caller) {
    var sold =
        house.model.bookings().stream()
            .flatMap(each -> each.seated(house.loop.millis()).stream())
            .map(ModelTicket::seat)
            .collect(Collectors.toSet());
    return house.freeSeats(caller, showsOf(house, FIRST).getFirst(), 16, false).stream()
        .sorted(
            Comparator.comparing((Seat seat) -> !seat.getCategory().equals("Standard"))
                .thenComparing(seat -> sold.contains(idOf(seat.getName()))))
        .limit(house.upTo(2))
        .map(seat -> idOf(seat.getName()))
        .toList();
  }

  private Cart hold(Patron buyer, String series, List<String> seats) {
    return hold(buyer.caller, Channel.ONLINE, buyer.user, buyer.email, series, seats);
  }

  /**
   * @param seats none for the best at each date
   */
  private Cart hold(
      ApiCaller caller,
      Channel channel,
      String user,
      String address,
      String series,
      List<String> seats) {
    var shows = new ArrayList<>(showsOf(house, series));
    while (shows.size() > dateCount(house, series)) {
      shows.remove(house.loop.anyOf(shows));
    }
    // At the counter, a subscriber can join for the dates that are not cancelled.
    boolean isLate = channel == Channel.COUNTER && shows.removeIf(ModelShow::isCancelled);
    var kind = series.equals(FIRST) && house.chance(30) ? "reduced" : "full";
    long price = price(series, kind);
    var purchases =
        shows.stream()
            .collect(
                Collectors.toMap(
                    ModelShow::name,
                    show -> house.model.begin(show, channel, user, address).inSeries(series)));
    var choice = SeatChoice.newBuilder();
    seats.forEach(
        seat -> choice.addSeats(shows.getFirst().name() + "/seats/" + seat).addKindIds(kind));
    if (seats.isEmpty()) {
      choice.getBestAvailableBuilder().setCount(1).setCategory("Standard");
    }
    boolean hasEnded = series.equals(CHOICE) && house.loop.millis() >= CHOICE_END_MS;
    Order quote =
        caller.callExpecting(
            HoldSeriesRequest.newBuilder()
                .setName(series)
                .setAtCounter(channel == Channel.COUNTER)
                .setDatesLeft(isLate)
                .addChoices(choice)
                .addAllEvents(shows.stream().map(ModelShow::name).toList()),
            refused ->
                switch (refused.reason) {
                  case "SALE_ENDED" -> hasEnded;
                  case "SEAT_UNAVAILABLE" -> isLate && house.model.isAgreed(series, seats);
                  default -> false;
                });
    Expect.that(!hasEnded, "%s is sold after its end", series);
    long each = cents(quote.getTotal()) / Math.max(1, seats.size());
    Expect.that(
        isLate
            ? 0 < each && each < price
            : cents(quote.getTotal()) == price * Math.max(1, seats.size()),
        "a seat of %s is quoted at %d, and all dates cost %d",
        series,
        each,
        price);
    Expect.equal(quote.getPartsCount(), shows.size(), "the number of held dates of %s", series);
    var cart = new Cart();
    cart.choice().seriesPrice = each;
    cart.choice().kind = kind;
    cart.choice().hasSameSeats = !seats.isEmpty();
    quote.getPartsList().forEach(part -> cart.add(purchases.get(part.getEvent()), part.getHold()));
    return cart;
  }

  void renew() {
    counter
        .clerk()
        .call(
            RenewSeriesRequest.newBuilder()
                .setName(NEXT)
                .setRenewedSeries(FIRST)
                .setRenewEndTime(house.in(Duration.ofHours(1))));
    ListSubscribersResponse listed =
        counter.clerk().call(ListSubscribersRequest.newBuilder().setName(FIRST));
    var users = listed.getSubscribersList().stream().map(Subscriber::getUser).toList();
    patrons.with(
        buyer -> users.contains(buyer.user),
        buyer -> {
          SeriesSeats seats = buyer.caller.call(GetSeriesSeatsRequest.newBuilder().setName(NEXT));
          if (seats.getKeptSeatIdsCount() > 0
              && online.pay(buyer, hold(buyer, NEXT, seats.getKeptSeatIdsList())).isPaid()) {
            house.count(Reached.SUBSCRIPTION_IS_RENEWED);
          }
        });
  }
}
