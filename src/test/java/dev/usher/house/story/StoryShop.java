package dev.usher.house.story;

import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import com.google.type.Money;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.catalog.v1.CategoryPrice;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.PublishEventRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.house.v1.House;
import dev.usher.api.house.v1.UpdateHouseRequest;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.GetOrderRequest;
import dev.usher.api.order.v1.HoldSeriesRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.OrderItems;
import dev.usher.api.order.v1.SaveSeriesRequest;
import dev.usher.api.order.v1.Series;
import dev.usher.cli.term.Amounts;
import dev.usher.house.story.Stage.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The shows of the story, and how people buy for them. Every purchase gets seats of its own. */
final class StoryShop {
  static final String LEAR = "events/lear";

  /** It alone is in the second seat group. */
  static final String TOSCA = "events/tosca";

  static final String SWANS = "events/swans";
  static final String VISA = "pm_card_visa";

  private static final String SERIES = "series/classics";
  private static final String PASSWORD = "a long and unusual password";

  private final Stage stage;
  private final String mailbox;
  private int lastSeat;
  private int accounts;

  StoryShop(Stage stage, String mailbox) {
    this.stage = stage;
    this.mailbox = mailbox;
  }

  Client account(Role role) {
    var request = CreateUserRequest.newBuilder().setPassword(PASSWORD);
    request.getUserBuilder().setEmail(mailbox + ++accounts + "@example.org").addRoles(role);
    stage.operator().call(request);
    return stage.logIn(request.getUser().getEmail(), PASSWORD);
  }

  void open(Client organizer) {
    stage
        .operator()
        .call(
            UpdateHouseRequest.newBuilder()
                .setHouse(House.newBuilder().setGiftLimit("100 EUR").setDonationPurpose("The roof"))
                .setUpdateMask(
                    FieldMask.newBuilder().addPaths("gift_limit").addPaths("donation_purpose")));
    var plan =
        IntStream.rangeClosed(1, 60)
            .mapToObj("Floor,A,%d,stalls\n"::formatted)
            .collect(Collectors.joining("", "section,row,seat,category\n", ""));
    organizer.call(
        CreateVenueRequest.newBuilder()
            .setVenueId("opera")
            .setVenue(Venue.newBuilder().setDisplayName("Opera"))
            .setSeatingPlan(ByteString.copyFromUtf8(plan)));
    publish(organizer, LEAR, "33.50", 30);
    publish(organizer, TOSCA, "46.50", 31);
    publish(organizer, SWANS, "28.00", 32);
    var series =
        Series.newBuilder()
            .setName(SERIES)
            .setDisplayName("Classics")
            .setSameSeat(true)
            .setPublished(true)
            .addAllEvents(List.of(LEAR, TOSCA, SWANS))
            .addPrices(Series.Price.newBuilder().setCategory("stalls").setPrice(eur("89.00")));
    organizer.call(SaveSeriesRequest.newBuilder().setSeries(series));
  }

  private void publish(Client organizer, String name, String price, int days) {
    var terms = Event.newBuilder().setStartTime(in(Duration.ofDays(days)));
    publish(organizer, name, price, terms.setFee(eur("1.50")).setFeeVatPercent("19"));
  }

  static void publish(Client organizer, String name, String price, Event.Builder event) {
    var id = name.substring("events/".length());
    event
        .setDisplayName(id)
        .setVenue("venues/opera")
        .addPrices(CategoryPrice.newBuilder().setCategory("stalls").setPrice(eur(price)))
        .setVatPercent("7");
    organizer.call(CreateEventRequest.newBuilder().setEventId(id).setEvent(event));
    organizer.call(PublishEventRequest.newBuilder().setName(name));
  }

  private List<String> seats(String event, int count) {
    return Stream.generate(() -> event + "/seats/floor-a-" + ++lastSeat).limit(count).toList();
  }

  String hold(Client buyer, String event, int count) {
    var hold = Hold.newBuilder().addAllSeats(seats(event, count));
    return buyer
        .<Hold>call(CreateHoldRequest.newBuilder().setParent(event).setHold(hold))
        .getName();
  }

  HoldSeriesRequest.Builder twoSeatsAtAllDates() {
    return HoldSeriesRequest.newBuilder()
        .setName(SERIES)
        .addChoices(SeatChoice.newBuilder().addAllSeats(seats(LEAR, 2)));
  }

  static OrderItems.Builder items(String... holds) {
    return OrderItems.newBuilder().addAllHolds(List.of(holds));
  }

  static OrderItems.Builder itemsOf(Order quote) {
    return items(quote.getPartsList().stream().map(Order.Part::getHold).toArray(String[]::new));
  }

  /** It is refused unless it takes exactly that money. */
  static CreateOrderRequest.Builder order(OrderItems.Builder items, String money, String way) {
    var request =
        CreateOrderRequest.newBuilder()
            .setItems(items)
            .setExpectedMoney(eur(money))
            .setInteractive(true);
    return way.equals("card") ? request.setProviderPaymentMethod(VISA) : request.setWayToPay(way);
  }

  Order buy(Client buyer, CreateOrderRequest.Builder request) {
    if (request.getWayToPay().isEmpty()) {
      return confirmed(buyer, buyer.call(request));
    }
    var order = goToTheBank(buyer, request);
    approve(order);
    return confirmed(buyer, order);
  }

  Order goToTheBank(Client buyer, CreateOrderRequest.Builder request) {
    return await(buyer, buyer.call(request), order -> !order.getNextActionUri().isEmpty());
  }

  void approve(Order order) {
    stage.postToProvider(order.getNextActionUri(), "answer=approve");
  }

  Order confirmed(Client reader, Order order) {
    return await(reader, order, each -> each.getState() == Booking.State.STATE_CONFIRMED);
  }

  Order await(Client reader, Order order, Predicate<Order> condition) {
    var read = GetOrderRequest.newBuilder().setName(order.getName());
    stage.await("a change of " + order.getName(), () -> condition.test(reader.call(read)));
    return reader.call(read);
  }

  /** The provider does what the cause leads to, and is silent about it. */
  void killBeforeTheAnswer(int node, String operation, String count, Runnable cause) {
    long before = stage.providerSummary().at(count).asLong();
    stage.postToProvider("/usher/faults", "name=timeout-after&millis=10000&on=" + operation);
    cause.run();
    stage.await("the " + operation, () -> stage.providerSummary().at(count).asLong() > before);
    stage.kill(node);
  }

  Timestamp in(Duration time) {
    return Timestamps.fromMillis(stage.millis() + time.toMillis());
  }

  static Money eur(String amount) {
    return Amounts.parse(amount, "EUR");
  }
}
