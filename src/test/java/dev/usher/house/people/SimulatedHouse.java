package dev.usher.house.people;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import com.google.rpc.Code;
import com.google.type.Money;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingLine;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.booking.v1.TicketPrice;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.RequestMetrics;
import dev.usher.house.model.HouseModel;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelPayer;
import dev.usher.house.model.ModelPurchase;
import dev.usher.house.model.ModelPurchase.Told;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelTicket;
import dev.usher.house.world.EventLoop;
import dev.usher.house.world.PurchaseStates;
import dev.usher.house.world.SimulatedCluster;
import dev.usher.house.world.SimulatedProcess;
import dev.usher.house.world.Story;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What all people of a simulation share: the cluster, the model, the mailboxes and chance. */
final class SimulatedHouse {
  static final String PASSWORD = "a long and unusual password";

  final EventLoop loop;
  final Story story;
  final SimulatedProcess process;
  final SimulatedCluster cluster;
  final HouseFaults faults;
  final HouseModel model;
  final Circumstances circumstances;
  final RefusalJudge judge;
  final LimitJudge limits;
  final Mailboxes mailboxes;
  final ExceptionMapper errors;

  /** By their user's name, as in a booking. */
  final SequencedMap<String, Patron> customers = new LinkedHashMap<>();

  /** The users of the {@link OwnSite}, by the same name. They buy nowhere else. */
  final SequencedMap<String, Patron> siteBuyers = new LinkedHashMap<>();

  /**
   * When an opening blocked the seats of lost payments and ended their holds; 0 once they are free.
   */
  long holdsEndedMs;

  private int numbers;
  private boolean isBusy;

  SimulatedHouse(SimulatedProcess process, SimulatedCluster cluster, HouseFaults faults) {
    this.process = process;
    this.loop = process.loop();
    this.story = loop.story();
    this.cluster = cluster;
    this.faults = faults;
    this.model = new HouseModel(loop::millis);
    this.circumstances = new Circumstances(this);
    this.judge = new RefusalJudge(this);
    this.limits = new LimitJudge(loop);
    this.mailboxes = new Mailboxes(cluster.relay(), new PurchaseStates(cluster), process);
    this.errors =
        new ExceptionMapper(process.random(), new RequestMetrics(new CompositeMeterRegistry()));
  }

  /** Whether it is the time of day in which people come, and things go wrong. */
  boolean isBusy() {
    return isBusy;
  }

  void setBusy(boolean busy) {
    isBusy = busy;
  }

  int nextNumber() {
    return ++numbers;
  }

  void count(Reached effect) {
    story.count(effect.toString());
  }

  boolean chance(int percent) {
    return loop.chance(percent);
  }

  int upTo(int most) {
    return 1 + loop.random().nextInt(most);
  }

  void sleep(Duration time) {
    process.sleep(time);
  }

  /** As a person does between two steps. */
  void hesitate() {
    sleep(loop.between(Duration.ZERO, Duration.ofSeconds(2)));
  }

  <T> Optional<T> any(Stream<T> choices) {
    var all = choices.toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(loop.anyOf(all));
  }

  /** At least one. */
  <T> List<T> someOf(List<T> choices) {
    var some = choices.stream().filter(each -> chance(50)).toList();
    return some.isEmpty() ? List.of(loop.anyOf(choices)) : some;
  }

  /** Mostly the first four, so that people compete for seats. The others fill the series. */
  List<ModelShow> likelyShows() {
    return chance(20) ? model.shows() : model.shows().subList(0, 4);
  }

  /** Seldom a cancelled one. */
  ModelShow anyShow() {
    var show = loop.anyOf(likelyShows());
    return show.isCancelled() && chance(80) ? anyShow() : show;
  }

  /** Runs an errand with a booking that fits, if there is one that nobody else is changing. */
  void withBooking(
      Predicate<ModelBooking> fits, BiConsumer<ModelBooking, ModelBooking.Errand> errand) {
    var fitting =
        model.bookings().stream()
            .filter(booking -> !booking.isTaken() && fits.test(booking))
            .toList();
    // Most rules are about a booking to which something has happened before.
    any(fitting.stream().filter(ModelBooking::hasChanged))
        .filter(changed -> chance(25))
        .or(() -> any(fitting.stream()))
        .ifPresent(booking -> {
          try (var taken = booking.take()) {
            errand.accept(booking, taken);
          }
        });
  }

  /** Notes the links that a mailbox has for a booking. The result checks that they have ended. */
  Runnable linksToEnd(ModelBooking booking, String address) {
    circumstances.noteEndedLinks(booking);
    var links = mailboxes.linksTo(booking, address).stream().distinct().toList();
    return () -> {
      for (var link : links) {
        new ApiCaller(this, "thief")
            .withLink(link)
            .expectRefusal(GetBookingRequest.newBuilder().setName(booking.name()));
        count(Reached.ENDED_LINK_IS_REFUSED);
      }
    };
  }

  /**
   * Reports that the mail of a purchase is stolen, unless another errand uses a link that ends with
   * it: nobody would know the outcome of that errand's call.
   *
   * @param own bookings that the calling errand has taken
   */
  void reportTheft(ModelPayer stolen, List<ModelBooking> own, Runnable report) {
    reportTheft(stolen, own, Set.of(), report);
  }

  /** The same by the guest who has bought, whose session stays. */
  void reportOwnTheft(Patron guest, ModelPayer stolen, List<ModelBooking> own, Runnable report) {
    reportTheft(stolen, own, Set.of(guest), report);
  }

  private void reportTheft(
      ModelPayer stolen, List<ModelBooking> own, Set<Patron> callers, Runnable report) {
    var users = model.personOf(stolen);
    endLinks(
        users,
        model.withLinksOf(stolen),
        own,
        callers,
        () -> {
          if (users.isEmpty()) {
            circumstances.noteTheftFromUnknown(stolen);
          }
          report.run();
          // Staff may have merged the buyer with another customer in the meantime.
          circumstances.noteTheft(model.personOf(stolen));
        });
  }

  /**
   * Runs a call that gives new codes to these bookings, and to the orders at an address.
   *
   * @param to where the new codes are mailed; empty if they are not
   */
  void replaceCodes(List<ModelBooking> bookings, String from, String to, Runnable call) {
    var orders =
        model.orders().stream().filter(order -> !from.isEmpty() && order.isMailedTo(from)).toList();
    for (var booking : bookings) {
      circumstances.noteNewCodes(booking);
      booking.mail().allow("tickets", to);
    }
    for (var order : orders) {
      circumstances.noteNewCodes(order);
      order.mayBeMailedAgain();
    }
    long begunAt = model.nextMoment();
    call.run();
    bookings.forEach(booking -> booking.gotNewCodes(!booking.wasVisitedSince(begunAt)));
  }

  /**
   * Corrects an address of a guest, unless another errand uses a booking that moves.
   *
   * @param named the bookings for which the call itself tells the model
   * @param own bookings that the calling errand has taken
   */
  void correctGuest(
      String user,
      String wrong,
      String right,
      List<ModelBooking> named,
      List<ModelBooking> own,
      Runnable call) {
    var others =
        model.bookingsAt(user, wrong).stream().filter(each -> !named.contains(each)).toList();
    moveWith(
        others,
        wrong,
        right,
        own,
        () -> {
          call.run();
          model.readdress(user, wrong, right);
        });
  }

  /** The same for a call that takes just these other bookings along. */
  void moveWith(
      List<ModelBooking> others,
      String wrong,
      String right,
      List<ModelBooking> own,
      Runnable call) {
    var free = others.stream().filter(each -> !own.contains(each)).toList();
    if (free.stream().anyMatch(ModelBooking::isTaken)) {
      return;
    }
    var errands = free.stream().map(ModelBooking::take).toList();
    try {
      var checks = others.stream().map(each -> linksToEnd(each, wrong)).toList();
      replaceCodes(others, wrong, right, call);
      checks.forEach(Runnable::run);
    } finally {
      errands.forEach(ModelBooking.Errand::close);
    }
  }

  /** The same for a call that ends the links of these bookings, and these users' pay links. */
  void endLinks(
      List<String> users,
      List<ModelBooking> bookings,
      List<ModelBooking> own,
      Set<Patron> callers,
      Runnable end) {
    var others = bookings.stream().filter(each -> !own.contains(each)).toList();
    if (others.stream().anyMatch(ModelBooking::isTaken)
        || users.stream()
            .map(customers::get)
            .anyMatch(each ->
                each != null && each.isGuest && each.isOccupied && !callers.contains(each))) {
      return;
    }
    var errands = others.stream().map(ModelBooking::take).toList();
    bookings.forEach(circumstances::noteEndedLinks);
    circumstances.noteTheft(users);
    users.stream()
        .map(customers::get)
        .filter(each -> each != null && each.isGuest && !callers.contains(each))
        .forEach(guest -> guest.wasLoggedOut = true);
    try {
      end.run();
    } finally {
      errands.forEach(ModelBooking.Errand::close);
    }
  }

  static boolean hasTickets(ModelBooking booking) {
    return booking.isPaid() && !booking.ticketsLeft().isEmpty() && !booking.show().isCancelled();
  }

  /** Runs the errands side by side, and waits for all. */
  void together(List<Runnable> errands) {
    errands.stream()
        .map(errand -> process.start(() -> untilRefused(errand)))
        .toList()
        .forEach(CompletableFuture::join);
  }

  /** A person who is refused gives up. */
  static void untilRefused(Runnable errand) {
    try {
      errand.run();
    } catch (CallRefused refused) {
      // Its caller has judged the refusal.
    }
  }

  /** Logs in, now and whenever the session has ended. */
  ApiCaller account(String name, String email, Supplier<String> password) {
    var caller = new ApiCaller(this, name);
    caller.whenLoggedOut(() ->
        caller.setToken(
            new ApiCaller(this, name)
                .<Session>callExpecting(
                    CreateSessionRequest.newBuilder().setEmail(email).setPassword(password.get()),
                    judgedWithItsCall -> true)
                .getToken()));
    return caller;
  }

  /**
   * As the provider's card form does.
   *
   * @param testCard such as {@code visa}
   */
  String enterCard(String testCard) {
    var id =
        cluster
            .provider()
            .call("GET", "/v1/payment_methods/pm_card_" + testCard, "")
            .orElseThrow(
                () -> new CallRefused(Code.UNAVAILABLE, "CARD_FORM", "the card form fails"))
            .path("id")
            .asText();
    if (testCard.startsWith("threeDSecure") || testCard.equals("chargeCustomerFail")) {
      circumstances.noteBadCard(id);
    }
    return id;
  }

  void answerAtTheBank(ApiCaller buyer, String uri, int approvalPercent) {
    boolean approves = chance(approvalPercent);
    if (!approves) {
      circumstances.noteRefusalAtTheBank(buyer);
    }
    cluster.provider().call("POST", uri, approves ? "answer=approve" : "answer=fail");
  }

  ModelBooking sold(ModelPurchase purchase, Booking booking) {
    return model.sold(purchase, booking.getName(), told(booking));
  }

  static List<Told> told(Booking booking) {
    return told(prices(booking));
  }

  static List<TicketPrice> prices(Booking booking) {
    return booking.getLinesList().stream().map(BookingLine::getSold).toList();
  }

  static List<Told> told(List<TicketPrice> prices) {
    return prices.stream()
        .map(sold ->
            new Told(
                idOf(sold.getSeat()),
                sold.getKindId(),
                cents(sold.getPrice()),
                cents(sold.getFee()),
                cents(sold.getDiscount()),
                cents(sold.getVat().getAmount()),
                cents(sold.getFeeVat().getAmount())))
        .toList();
  }

  static long credited(Booking booking) {
    return booking.getLinesList().stream().mapToLong(line -> cents(line.getCredited())).sum();
  }

  static List<String> seatNames(ModelBooking booking, List<ModelTicket> tickets) {
    return tickets.stream()
        .map(ticket -> booking.show().name() + "/seats/" + ticket.seat())
        .toList();
  }

  static String idOf(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  static long cents(Money money) {
    return money.getUnits() * 100 + money.getNanos() / 10_000_000;
  }

  static Money euros(long cents) {
    return Money.newBuilder()
        .setCurrencyCode("EUR")
        .setUnits(cents / 100)
        .setNanos((int) (cents % 100) * 10_000_000)
        .build();
  }

  Timestamp in(Duration time) {
    return Timestamps.fromMillis(loop.millis() + time.toMillis());
  }

  /** Seats that were free a moment ago; with {@code blocked}, any that are not sold. */
  List<Seat> freeSeats(ApiCaller caller, ModelShow show, int count, boolean blocked) {
    ListSeatsResponse map =
        caller.call(ListSeatsRequest.newBuilder().setParent(show.name()).setAllowStale(chance(50)));
    var free = new ArrayList<>(map.getSeatsList());
    free.removeIf(seat ->
        seat.getState() == Seat.State.STATE_BOOKED
            || (seat.getState() == Seat.State.STATE_HELD
                && !(blocked && ModelShow.BLOCKED_SEATS.contains(idOf(seat.getName())))));
    Collections.shuffle(free, loop.random());
    if (free.isEmpty()) {
      throw new CallRefused(Code.FAILED_PRECONDITION, "SOLD_OUT", "the map has no free seat");
    }
    return free.subList(0, Math.min(count, free.size()));
  }
}
