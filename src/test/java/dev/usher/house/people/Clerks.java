package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.euros;
import static dev.usher.house.people.SimulatedHouse.hasTickets;
import static dev.usher.house.people.SimulatedHouse.idOf;
import static dev.usher.house.people.SimulatedHouse.seatNames;
import static dev.usher.house.people.SimulatedHouse.told;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ReissueTicketRequest;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.ReturnTicketsResponse;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.booking.v1.TicketPrice;
import dev.usher.api.counter.v1.HoldSeatsRequest;
import dev.usher.api.counter.v1.InvoiceTerms;
import dev.usher.api.counter.v1.ListOpenInvoicesRequest;
import dev.usher.api.counter.v1.ListOpenInvoicesResponse;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.counter.v1.QuoteSeatsRequest;
import dev.usher.api.counter.v1.RecordPayoutRequest;
import dev.usher.api.counter.v1.ReleaseSeatsRequest;
import dev.usher.api.counter.v1.ReserveTicketsRequest;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.counter.v1.SellTicketsRequest;
import dev.usher.api.counter.v1.Tender;
import dev.usher.api.exchange.v1.ExchangeSums;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.exchange.v1.ExchangeTicketsResponse;
import dev.usher.api.exchange.v1.MoveTicketRequest;
import dev.usher.api.mail.v1.ResendTicketsRequest;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.DoorList;
import dev.usher.api.report.v1.GetBookingHistoryRequest;
import dev.usher.api.report.v1.GetDoorListRequest;
import dev.usher.api.report.v1.SearchBookingsRequest;
import dev.usher.api.report.v1.SearchBookingsResponse;
import dev.usher.api.report.v1.SearchVisitorsRequest;
import dev.usher.api.report.v1.SearchVisitorsResponse;
import dev.usher.api.waitlist.v1.ListWaitlistRequest;
import dev.usher.api.waitlist.v1.ListWaitlistResponse;
import dev.usher.api.waitlist.v1.RemoveWishRequest;
import dev.usher.house.model.Expect;
import dev.usher.house.model.HouseModel;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelPayer;
import dev.usher.house.model.ModelPurchase;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelTicket;
import dev.usher.house.people.Patrons.Visitor;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The box office. */
final class Clerks {

  private static final String REASON = "as agreed";
  static final InvoiceTerms SCHOOL =
      InvoiceTerms.newBuilder()
          .setBuyerDisplayName("School")
          .setBuyerPostalAddress("Leeds")
          .build();

  private final SimulatedHouse house;
  private final Patrons patrons;
  private final ApiCaller clerk;

  private final Till till;

  Clerks(SimulatedHouse house, Patrons patrons, ApiCaller clerk, Till till) {
    this.house = house;
    this.patrons = patrons;
    this.clerk = clerk;
    this.till = till;
  }

  static void maybeUseCode(
      SimulatedHouse house, SeatChoice.Builder choice, ModelPurchase purchase) {
    if (house.chance(20)) {
      choice.setPromoCode(house.loop.anyOf(List.copyOf(purchase.show().promos().keySet())));
      purchase.useCode(choice.getPromoCode());
    }
  }

  SeatChoice.Builder choose(ModelShow show, int count) {
    var choice = SeatChoice.newBuilder();
    for (var seat : house.freeSeats(clerk, show, count, house.chance(30))) {
      choice
          .addSeats(seat.getName())
          .addKindIds(
              seat.getCategory().equals("Standard")
                  ? house.loop.anyOf(List.of("full", "full", "reduced", ModelShow.STAFF_KIND))
                  : "full");
    }
    return choice;
  }

  void sell() {
    patrons.atTheCounter(40, this::sell);
  }

  private void sell(Visitor visitor) {
    var show = house.anyShow();
    var choice = choose(show, house.upTo(3));

    boolean isFree = house.chance(15);
    var purchase =
        house.model.begin(
            show, isFree ? Channel.FREE : Channel.COUNTER, visitor.user(), visitor.address());
    if (!isFree) {
      maybeUseCode(house, choice, purchase);
    }
    var sale =
        SellTicketsRequest.newBuilder().setParent(show.name()).setCustomer(visitor.customer());
    var quote =
        clerk
            .<Hold>attempt(QuoteSeatsRequest.newBuilder().setParent(show.name()).setChoice(choice))
            .filter(any -> !isFree);
    if (house.chance(40)) {
      Hold hold =
          clerk.call(HoldSeatsRequest.newBuilder().setParent(show.name()).setChoice(choice));
      purchase.gotSeats();
      house.hesitate();
      if (house.chance(20)) {
        clerk.call(ReleaseSeatsRequest.newBuilder().setName(hold.getName()));
        return;
      }
      sale.setHold(hold.getName());
    } else {
      sale.setChoice(choice);
    }
    Booking sold =
        clerk.call(isFree ? sale.setFreeReason("press") : sale.setTender(till.anyTender()));
    var booking = house.sold(purchase, sold);
    quote.filter(any -> purchase.hadOneTariff()).ifPresent(shown -> compareQuote(shown, sold));
    booking.paidAtCounter(isFree ? 0 : till.takeSale(sale.getTender(), booking));
    house.count(isFree ? Reached.TICKETS_ARE_GIVEN_AWAY : Reached.TICKETS_ARE_SOLD_AT_THE_COUNTER);
  }

  static void compareQuote(Hold quote, Booking sold) {
    Expect.equal(told(quote.getTicketPricesList()), told(sold), "the quote for %s", sold.getName());
    Expect.equal(
        cents(quote.getTotal()), cents(sold.getTotal()), "the quoted total of %s", sold.getName());
  }

  void sellOnInvoice() {
    patrons.atTheCounter(0, visitor -> sellOnInvoice(visitor));
  }

  ModelBooking sellOnInvoice(Visitor visitor) {
    var show = house.anyShow();
    var choice = choose(show, house.upTo(4));
    var purchase = house.model.begin(show, Channel.COUNTER, visitor.user(), visitor.address());
    maybeUseCode(house, choice, purchase);
    var sale =
        SellTicketsRequest.newBuilder()
            .setParent(show.name())
            .setChoice(choice)
            .setCustomer(visitor.customer())
            .setInvoice(SCHOOL);
    var booking = house.sold(purchase, clerk.call(sale));
    booking.invoiced();
    return booking;
  }

  void takeTheRestOfAnInvoice() {
    ListOpenInvoicesResponse open =
        clerk.call(ListOpenInvoicesRequest.newBuilder().setParent("events/-").setPageSize(1));
    for (var invoice : open.getBookingsList()) {
      var due = invoice.getBooking().getCounter().getPaymentDue();
      var tender = till.anyTender();
      house
          .model
          .payer(invoice.getBooking().getName())
          .ifPresent(booking -> {
            clerk.callExpecting(
                PayBookingRequest.newBuilder()
                    .setName(booking.name())
                    .setTender(tender)
                    .setExpectedTotal(due),
                refused ->
                    booking.setsOff()
                        && new OpenItems(clerk)
                            .hasOtherInvoice(refused, booking.name(), cents(due)));
            booking.paidLater(till.take(tender, cents(due)));
          });
    }
  }

  /** It lapses within the day, or in the night. */
  void reserve() {
    patrons.atTheCounter(0, this::reserve);
  }

  private void reserve(Visitor visitor) {
    var show = house.anyShow();
    var choice = choose(show, house.upTo(3));
    var purchase = house.model.begin(show, Channel.COUNTER, visitor.user(), visitor.address());
    maybeUseCode(house, choice, purchase);
    var payBy = house.in(house.chance(50) ? Duration.ofSeconds(30) : Duration.ofHours(30));
    // A saved customer has a number already.
    var telephone = visitor.user().isEmpty() ? TelephoneOrders.NUMBER : "";
    Booking reserved =
        clerk.call(
            ReserveTicketsRequest.newBuilder()
                .setParent(show.name())
                .setChoice(choice)
                .setCustomer(visitor.customer())
                .setTelephone(telephone)
                .setPayByTime(payBy));
    var booking = house.sold(purchase, reserved);
    booking.telephone = telephone;
    booking.reserved(Timestamps.toMillis(payBy));
  }

  void serveReservation() {
    house.withBooking(
        booking -> booking.isReserved() && !booking.ticketsLeft().isEmpty(),
        (booking, errand) -> {
          if (house.chance(20)) {
            house
                .loop
                .anyOf(List.<Consumer<ModelBooking>>of(this::cancel, this::release))
                .accept(booking);
            return;
          }
          if (house.chance(25)) {
            clerk.call(PayBookingRequest.newBuilder().setName(booking.name()).setInvoice(SCHOOL));
            booking.invoiced();
            return;
          }
          takePayment(booking);
        });
  }

  void cancel(ModelBooking reservation) {
    clerk.call(CancelBookingRequest.newBuilder().setName(reservation.name()).setReason(REASON));
    reservation.endedUnpaid();
  }

  /** A return needs no reason for a reservation, and tells its customer. */
  private void release(ModelBooking reservation) {
    clerk.call(ReturnTicketsRequest.newBuilder().setName(reservation.name()).setWholeNight(true));
    reservation.mail().expect("released", reservation.mail().buyer());
    reservation.endedUnpaid();
  }

  void takePayment(ModelBooking booking) {
    var tender = till.anyTender();
    clerk.call(
        PayBookingRequest.newBuilder()
            .setName(booking.name())
            .setTender(tender)
            .setExpectedTotal(euros(booking.total())));
    Expect.that(!booking.isPaid(), "G24: %s is paid a second time", booking.name());
    booking.paidAtCounter(till.take(tender, booking.total()));
    house.count(Reached.RESERVATION_IS_PAID);
  }

  void takeBack() {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (booking, errand) -> takeBack(booking, house.someOf(booking.ticketsLeft())));
  }

  void takeBack(ModelBooking booking, List<ModelTicket> tickets) {
    var request =
        ReturnTicketsRequest.newBuilder()
            .setName(booking.name())
            .addAllSeats(seatNames(booking, tickets))
            .setReason(REASON)
            .setKeepFee(house.chance(30));
    booking.returned(tickets, request.getKeepFee(), Preview.credit(clerk, request, booking));
    house.count(Reached.STAFF_RETURN_TICKETS);
  }

  /** A party grows by a ticket, which then comes back together with some of its first ones. */
  void takeBackNight() {
    house.withBooking(
        SimulatedHouse::hasTickets, (old, errand) -> takeBackNight(old, addATicket(old)));
  }

  private void takeBackNight(ModelBooking old, ModelBooking added) {
    var own = house.someOf(old.ticketsLeft());
    if (added.isTaken()
        || !hasTickets(added)
        || Stream.concat(own.stream(), added.ticketsLeft().stream())
            .anyMatch(ticket -> !old.mail().holderOf(ticket).equals(old.mail().buyer()))) {
      return;
    }
    try (var errand = added.take()) {
      var request =
          ReturnTicketsRequest.newBuilder()
              .setName(old.name())
              .addAllSeats(seatNames(old, own))
              .addAllSeats(seatNames(added, added.ticketsLeft()))
              .setWholeNight(true)
              .setReason(REASON);
      old.returnedWith(
          own,
          added,
          () ->
              cents(
                  Preview.<ReturnTicketsResponse>of(clerk, request)
                      .act(
                          answer -> answer.getCredit().getAmount(),
                          () -> !old.show().wasAsked(ModelShow.Kind.CANCEL))
                      .getCredit()
                      .getAmount()));
      house.count(Reached.WHOLE_NIGHT_IS_RETURNED);
    }
  }

  /** Pays all that is owed at the counter. Returns whether there was anything. */
  boolean payOut() {
    var due = new OpenItems(clerk).payouts();
    due.forEach((name, amount) ->
        house
            .model
            .payer(name)
            .ifPresent(payer -> SimulatedHouse.untilRefused(() -> payOut(payer, amount))));
    return !due.isEmpty();
  }

  private void payOut(ModelPayer payer, long amount) {
    var imported =
        house.model.booking(payer.name()).filter(each -> each.isImported() && house.chance(50));
    var tender =
        imported.isPresent()
            ? Tender.newBuilder().setMethod(Tender.Method.METHOD_ELSEWHERE).build()
            : till.anyTender();
    clerk.callExpecting(
        RecordPayoutRequest.newBuilder()
            .setName(payer.name())
            .setTender(tender)
            .setExpectedTotal(euros(amount)),
        refused -> new OpenItems(clerk).hasOtherPayout(refused, payer.name(), amount));
    imported.ifPresentOrElse(
        booking -> booking.paidBackElsewhere(amount),
        () -> payer.paidBackOtherwise(-till.take(tender, -amount)));
  }

  void moveSeats() {
    house.withBooking(SimulatedHouse::hasTickets, (booking, errand) -> moveSeats(booking));
  }

  void moveSeats(ModelBooking booking) {
    var tickets = house.someOf(booking.ticketsLeft());
    var seats =
        house.freeSeats(clerk, booking.show(), tickets.size(), false).stream()
            .map(Seat::getName)
            .toList();
    var moved = tickets.subList(0, seats.size());
    if (seats.equals(seatNames(booking, moved))) {
      // Its own seats are free, so the show was cancelled meanwhile.
      return;
    }
    readCodes(booking);
    clerk.call(
        MoveTicketRequest.newBuilder()
            .setName(booking.name())
            .addAllSeats(seatNames(booking, moved))
            .addAllNewSeats(seats));
    booking.moved(moved, seats.stream().map(SimulatedHouse::idOf).toList());
  }

  void exchange() {
    boolean wantsACode = house.chance(25);
    house.withBooking(
        old -> hasTickets(old) && (!wantsACode || old.promoCode().isPresent()),
        (old, errand) -> exchange(old, house.someOf(old.ticketsLeft())));
  }

  void exchange(ModelBooking old, List<ModelTicket> wanted) {
    exchange(old, wanted, house.chance(25));
  }

  ModelBooking exchange(ModelBooking old, List<ModelTicket> wanted, boolean paysLater) {
    var show = house.anyShow();
    boolean keepsTerms = house.chance(old.promoCode().isPresent() ? 70 : 25);
    var choice = choose(show, wanted.size());
    var tickets = wanted.subList(0, choice.getSeatsCount());
    var purchase = house.model.begin(show, Channel.EXCHANGE, old.user(), old.mail().buyer());
    var request =
        ExchangeTicketsRequest.newBuilder()
            .setName(old.name())
            .addAllSeats(seatNames(old, tickets))
            .setNewEvent(show.name())
            .setPayLater(paysLater)
            .setChoice(keepsTerms ? choice.clearKindIds() : choice);
    if (!keepsTerms) {
      request.setKeepTerms(false);
    }
    if (house.chance(25)) {
      request.setWaive(true).setReason(REASON);
    } else if (!paysLater || house.chance(30)) {
      request.setTender(till.anyTender());
    }
    if (paysLater) {
      old.mayShareDebt();
    }
    long value = tickets.stream().mapToLong(ModelTicket::value).sum();
    var preview = Preview.<ExchangeTicketsResponse>of(clerk, request);
    // Another clerk may have paid the surplus out, or taken money for the invoice.
    var done =
        preview.act(
            answer ->
                answer.getSums().toBuilder()
                    .clearPayout()
                    .clearFreeChange()
                    .clearPaidByRefund()
                    .clearLeftToPay()
                    .setRefund(euros(lowering(answer.getSums())))
                    .clearOffInvoice()
                    .build(),
            purchase::hadOneTariff);
    Expect.that(
        preview.shown().filter(shown -> shown.getSums().getFreeChange()).isEmpty()
            || (old.hasFreeChange() && !ModelShow.runOf(show.name()).isEmpty()),
        "the exchange of %s for %s is said to be free",
        old.name(),
        show.name());
    preview
        .shown()
        .map(ExchangeTicketsResponse::getSums)
        .ifPresent(sums -> checkSums(sums, old, value));
    Expect.equal(
        told(done.getSums().getNewPricesList()),
        told(done.getNewBooking()),
        "the new prices for %s",
        old.name());
    long paid = cents(done.getSums().getPayment());
    if (paid > 0 && request.hasTender()) {
      till.take(request.getTender(), paid);
    }
    var next =
        house.model.exchanged(
            old,
            tickets,
            purchase,
            done.getNewBooking().getName(),
            told(done.getNewBooking()),
            new HouseModel.Deal(request.getWaive(), keepsTerms, paid));
    if (paysLater) {
      next.leftOpen(request.hasTender());
    }
    if (done.getNewBooking().getCounter().hasPaymentDue()) {
      house.count(
          old.isOnInvoice()
              ? Reached.UNPAID_TICKETS_ARE_EXCHANGED
              : Reached.SURCHARGE_IS_LEFT_OPEN);
    }
    if (done.getSums().getNewPricesList().stream().anyMatch(TicketPrice::hasDiscount)) {
      house.count(Reached.EXCHANGE_KEEPS_A_DISCOUNT);
    }

    house.count(paid > 0 ? Reached.EXCHANGE_COSTS_MORE : Reached.EXCHANGE_COSTS_NO_MORE);
    return next;
  }

  /** The old tickets stay as they are, and one more joins their purchase. */
  ModelBooking addATicket(ModelBooking old) {
    var purchase = house.model.begin(old.show(), Channel.COUNTER, old.user(), old.mail().buyer());
    var request =
        ExchangeTicketsRequest.newBuilder()
            .setName(old.name())
            .setNewEvent(old.show().name())
            .setChoice(choose(old.show(), 1))
            .setAdd(true);
    if (house.chance(30)) {
      request.setTender(till.anyTender());
    }
    old.mayShareDebt();
    var done =
        Preview.<ExchangeTicketsResponse>of(clerk, request)
            .act(
                answer -> answer.getSums().toBuilder().clearPaidByRefund().clearLeftToPay().build(),
                purchase::hadOneTariff);
    var added = house.sold(purchase, done.getNewBooking());
    Expect.equal(
        cents(done.getSums().getPayment()), added.total(), "the price of %s", added.name());
    added.addedTo(old);
    if (request.hasTender() && added.total() > 0) {
      added.paidAtCounter(till.take(request.getTender(), added.total()));
    } else {
      added.invoiced();
    }
    house.count(Reached.TICKET_IS_ADDED_TO_A_PURCHASE);
    return added;
  }

  private static long lowering(ExchangeSums sums) {
    return cents(sums.getRefund()) + cents(sums.getOffInvoice());
  }

  private static void checkSums(ExchangeSums sums, ModelBooking old, long value) {
    long total = sums.getNewPricesList().stream().mapToLong(each -> cents(each.getPrice())).sum();
    Expect.equal(
        Stream.of(sums.getOldValue(), sums.getNewTotal(), sums.getDifference())
            .map(SimulatedHouse::cents)
            .toList(),
        List.of(value, total, total + cents(sums.getWaived()) - value),
        "old value, new total and difference for %s",
        old.name());
    Expect.equal(
        lowering(sums), Math.max(0, value - total), "what %s gets for cheaper tickets", old.name());
    old.checkRefund(Math.max(0, value - total), cents(sums.getRefund()), cents(sums.getPayout()));
  }

  void reissue() {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (booking, errand) -> house.reportTheft(booking, List.of(booking), () -> reissue(booking)));
  }

  private void reissue(ModelBooking booking) {
    var tickets = house.someOf(booking.ticketsLeft());
    boolean toBuyer = house.chance(40);
    var checks =
        tickets.stream()
            .map(ticket -> toBuyer ? booking.mail().buyer() : booking.mail().holderOf(ticket))
            .distinct()
            .map(holder -> house.linksToEnd(booking, holder))
            .toList();
    readCodes(booking);
    clerk.call(
        ReissueTicketRequest.newBuilder()
            .setName(booking.name())
            .addAllSeats(seatNames(booking, tickets))
            .setToBuyer(toBuyer));
    booking.reissued(tickets, toBuyer);
    checks.forEach(Runnable::run);
    var buyer = house.customers.get(booking.user());
    if (buyer != null
        && buyer.isGuest
        && tickets.stream().anyMatch(each -> each.friend().isEmpty())) {
      buyer.caller.expectRefusal(GetBookingRequest.newBuilder().setName(booking.name()));
    }
  }

  /** As when the tickets are printed. Only while the booking is taken. */
  void readCodes(ModelBooking booking) {
    Booking told = clerk.call(GetBookingRequest.newBuilder().setName(booking.name()));
    for (var ticket : booking.ticketsLeft()) {
      told.getTicketsList().stream()
          .filter(each -> idOf(each.getName()).equals(ticket.seat()) && !each.getCode().isEmpty())
          .forEach(each -> ticket.showsCode(each.getCode()));
    }
  }

  void answerTheTelephone() {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (booking, errand) -> {
          BookingHistory history =
              clerk.call(GetBookingHistoryRequest.newBuilder().setName(booking.name()));
          SearchBookingsResponse found =
              clerk.call(
                  SearchBookingsRequest.newBuilder().setQuery(history.getBooking().getNumber()));
          Expect.that(
              found.getBookingsList().stream()
                  .anyMatch(each -> each.getBooking().getName().equals(booking.name())),
              "the search does not find %s",
              booking.name());
          lookUpAtTheDoor(booking);
          clerk.call(ResendTicketsRequest.newBuilder().setName(booking.name()));
          booking.mail().resendTickets();
        });
  }

  private void lookUpAtTheDoor(ModelBooking booking) {
    var event = booking.show().name();
    DoorList list = clerk.call(GetDoorListRequest.newBuilder().setName(event));
    for (var party : list.getPartiesList()) {
      var email = party.getHolder().getEmail();
      if (party.getBooking().equals(booking.name()) && !email.isEmpty()) {
        SearchVisitorsResponse found =
            clerk.call(SearchVisitorsRequest.newBuilder().setParent(event).setQuery(email));
        Expect.that(
            found.getVisitorsList().stream()
                .allMatch(each -> each.getBooking().startsWith(event + "/")),
            "the gate of %s finds a visitor of another event",
            event);
      }
    }
  }

  void tidyWaitlist() {
    ListWaitlistResponse list =
        clerk.call(ListWaitlistRequest.newBuilder().setParent(house.anyShow().name()));
    list.getWishesList().stream()
        .findFirst()
        .ifPresent(wish -> clerk.find(RemoveWishRequest.newBuilder().setName(wish.getName())));
  }
}
