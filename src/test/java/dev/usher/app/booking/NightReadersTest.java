package dev.usher.app.booking;

import static dev.usher.app.testing.PurchaseScene.cashPayout;
import static dev.usher.app.testing.PurchaseScene.eur;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Booking.Status;
import dev.usher.api.booking.v1.BookingExchange;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.exchange.v1.ExchangeTicketsResponse;
import dev.usher.api.gate.v1.GateBooking;
import dev.usher.api.gate.v1.ListGateTicketsResponse;
import dev.usher.api.mail.v1.MessageHoldersResponse;
import dev.usher.api.order.v1.Subscription;
import dev.usher.api.report.v1.FoundBooking;
import dev.usher.api.report.v1.SearchBookingsResponse;
import dev.usher.api.report.v1.SearchVisitorsResponse;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.Interruption;
import dev.usher.app.testing.Interruption.Fault;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.booking.recovery.ExchangeRecovery;
import dev.usher.document.TestPdfs;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.mail.transport.Mail;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the gate, exchanges, lists and mails make of a night of two bookings at 40.00 a seat: {@code
 * $it} has two seats, and {@code $more} one. At the counter these are.
 */
class NightReadersTest {
  private static final String CHANGE =
      "name: '$it' whole_night: true new_event: '$next' pay_later: true request_id: 'change$n' ";

  @AutoClose private final StaffScene house = new StaffScene();
  private final TestOutbox outbox = new TestOutbox(house.edge);

  /**
   * @param shape as in {@link PurchaseScene#buy}
   * @param how the payment of the added ticket; empty to leave it open
   */
  private PurchaseScene night(String shape, String how) {
    return withAddition(new PurchaseScene(house, outbox).buy(shape), how);
  }

  private static PurchaseScene withAddition(PurchaseScene scene, String how) {
    scene.things.put(
        "$more",
        scene.act(
            "clerk",
            "ExchangeTickets new_booking.name",
            "name: '$it' new_event: '$event' add: true " + best(1) + how));
    scene.mails();
    return scene;
  }

  private static String best(int count) {
    return "choice { best_available { count: " + count + " } } ";
  }

  private static Booking read(PurchaseScene scene, String caller, String name) {
    return scene.things.call(
        Booking.class, caller, "GetBooking", "name: '" + name + "' include_night: true");
  }

  private static List<String> seatsOf(PurchaseScene scene) {
    return read(scene, "clerk", "$it").getWholeNight().getSeatsList();
  }

  private static ExchangeTicketsResponse exchange(PurchaseScene scene, String request) {
    return scene.things.call(ExchangeTicketsResponse.class, "clerk", "ExchangeTickets", request);
  }

  private static List<String> files(Mail mail, String prefix) {
    return mail.attachments().stream()
        .filter(file -> file.fileName().startsWith(prefix))
        .map(file -> TestPdfs.text(file.content()))
        .toList();
  }

  private static ListGateTicketsResponse gateList(PurchaseScene scene, String token) {
    return scene.things.call(
        ListGateTicketsResponse.class,
        "GATE",
        "ListGateTickets",
        "parent: '$event' sync_token: '" + token + "'");
  }

  @ParameterizedTest
  @CsvSource({
    // first, added, new price, new seats, tender, payment, refund, off invoice, left to settle
    "cash, $cash, 40, 3, '', 0, 0, 0, 0",
    "cash, $cash, 50, 3, $cash, 30, 0, 0, 0",
    "cash, $cash, 50, 3, '', 30, 0, 0, 30",
    "cash, $cash, 30, 3, '', 0, 30, 0, -30",
    "cash, $cash, 40, 2, '', 0, 40, 0, -40",
    "cash, $cash, 40, 4, $cash, 40, 0, 0, 0",
    "cash, $cash, 50, 2, '', 10, 30, 0, -20",
    "cash, '', 30, 3, '', 0, 20, 10, 10",
    "card, $cash, 30, 3, '', 0, 30, 0, -10",
    "invoiced, '', 30, 3, '', 0, 0, 30, 90",
    "invoiced, '', 50, 3, '', 30, 0, 0, 150"
  })
  void anExchangeTakesTheWholeNightWithOneSumAndOneMail(
      String shape,
      String added,
      int price,
      int count,
      String tender,
      long payment,
      long refund,
      long offInvoice,
      long toSettle) {
    var scene = night(shape, added);
    scene.things.put("$next", scene.show(price));
    var request = CHANGE + best(count) + tender;
    var oldSeats = seatsOf(scene).stream().map(name -> name.replaceAll(".*/A-", "Seat ")).toList();

    var preview = exchange(scene, request + " validate_only: true");
    request += " expected_difference" + eur((long) price * count - 120);
    var done = exchange(scene, request);

    for (var sums :
        List.of(preview.getSums(), done.getSums(), exchange(scene, request).getSums())) {
      assertThat(
              List.of(
                  sums.getOldValue(), sums.getPayment(), sums.getRefund(), sums.getOffInvoice()))
          .map(Money::getUnits)
          .containsExactly(120L, payment, refund, offInvoice);
    }
    var moved = read(scene, "clerk", done.getNewBooking().getName());
    assertThat(done.getNewBooking().getNightList()).hasSize(1);
    assertThat(
            scene
                .things
                .call(ListBookingsResponse.class, "owner", "ListBookings", "parent: '$next'")
                .getBookingsList())
        .hasSize(2);
    assertThat(moved.getWholeNight().getTicketsList()).hasSize(count);
    assertThat(moved.getBalance().getToSettle().getUnits()).isEqualTo(toSettle);
    assertThat(preview.getPayable().getUnits()).isEqualTo(Math.max(0, -toSettle));
    assertThat(read(scene, "clerk", "$more").getStatus()).isEqualTo(Status.STATUS_EXCHANGED);
    var mail = Iterables.getOnlyElement(scene.mails());
    assertThat(mail.text()).contains("Your " + count + " tickets");
    assertThat(mail.text().substring(mail.text().indexOf("Your old tickets"))).contains(oldSeats);
    assertThat(files(mail, "credit-note-")).hasSize(2);
  }

  @Test
  void eachNewTicketGoesToTheBookingOfItsKindAndASplitTenderIsShared() {
    var scene = new PurchaseScene(house, outbox).buy("cash");
    scene.act(
        "clerk",
        "ExchangeTickets",
        "name: '$it' new_event: '$event' add: true $cash choice { seats: '$event/seats/A-3'"
            + " kind_ids: 'child' }");
    scene.things.put("$next", scene.show(50));
    var tender =
        "tender { method: METHOD_TERMINAL shift: '$shift' slip_number: '7' cash_part"
            + eur(25)
            + "}";

    var sold = exchange(scene, CHANGE + best(3) + tender).getNewBooking();

    assertThat(sold.getTotal().getUnits()).isEqualTo(100);
    assertThat(sold.getNight(0).getLines(0).getSold().getKindId()).isEqualTo("child");
    assertThat(sold.getBalance().getPaid().getUnits()).isEqualTo(140);
    assertThat(sold.getBalance().hasToSettle()).isFalse();
  }

  @Test
  void aSubscribersTicketsChangeForFreeAndTheAddedOnePaysTheDifference() {
    var scene = night("subscription", "$cash");
    scene.things.put("$next", scene.show(40));
    for (var event : List.of("$event", "$next")) {
      scene.things.call("ORGANIZER", "UpdateEvent", "event { name: '" + event + "' run: 'run$n' }");
    }

    var done = exchange(scene, CHANGE + best(3));

    assertThat(done.getSums().getDifference().getUnits()).isZero();
    assertThat(done.getNewBooking().getSeries()).isNotEmpty();
    assertThat(done.getNewBooking().getNight(0).getSeries()).isEmpty();
    var subscription =
        scene.things.call(Subscription.class, "clerk", "GetSubscription", "name: '$it'");
    assertThat(subscription.getDatesList())
        .flatMap(Subscription.Date::getNightsList)
        .map(Subscription.DateBooking::getSeatsCount)
        .containsExactlyInAnyOrder(3, 2);
    assertThat(subscription.getBookingsToPrintList())
        .hasSize(3)
        .contains(done.getNewBooking().getNight(0).getName());
  }

  @Test
  void aRefusedExchangeLeavesAllOldTicketsValid() {
    var scene = night("cash", "$cash");
    scene.things.put("$next", scene.show(40));
    var change = "name: '$it' whole_night: true new_event: '$next' ";

    assertThat(
            scene.things.reason(
                "clerk", "ExchangeTickets", change + "request_id: 'few$n' " + best(1)))
        .isEqualTo("FIELD_INVALID");
    assertThat(
            scene.things.reason(
                "clerk", "ExchangeTickets", change + "request_id: 'unpaid$n' " + best(4)))
        .isEqualTo("EXCHANGE_UNPAID");
    scene.things.call(
        "GATE",
        "ScanTicket",
        "parent: '$event' scan { scan_id: 's$n' ticket: '$more/tickets/A-4' }");
    assertThat(scene.things.reason("clerk", "ExchangeTickets", CHANGE + best(3)))
        .isEqualTo("TICKET_ALREADY_REDEEMED");

    assertThat(scene.booking("clerk").getExchangesList()).isEmpty();
    assertThat(read(scene, "clerk", "$it").getWholeNight().getTicketsList()).hasSize(3);
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void anExchangeThatBreaksOffIsFinishedByItsRepetition(Fault fault) {
    Interruption.atEachStep(
        fault,
        at -> {
          var scene = night("cash", "$cash");
          scene.things.put("$next", scene.show(30));
          var request = CHANGE + best(3) + cashPayout(30);

          at.breakOff(
              house.edge.groups(), () -> scene.things.reason("clerk", "ExchangeTickets", request));
          var done = exchange(scene, request);

          assertThat(done.getSums().getNewPricesList()).hasSize(3);
          assertThat(done.getNewBooking().getBalance().getPaidBack().getUnits()).isEqualTo(30);
          assertThat(Iterables.getOnlyElement(scene.mails()).text())
              .containsOnlyOnce("We have refunded €30.00");
        });
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void recoveryLeavesAnExchangeThatBreaksOffWholeOrAbsent(Fault fault) {
    var outcomes = new HashSet<List<Status>>();
    var recovery = new ExchangeRecovery(house.edge.seats);
    Interruption.atEachStep(
        fault,
        at -> {
          var scene = night("cash", "$cash");
          scene.things.put("$next", scene.show(40));

          at.breakOff(
              house.edge.groups(),
              () -> scene.things.reason("clerk", "ExchangeTickets", CHANGE + best(3)));
          for (var lock : EdgeFixture.await(recovery.find(Set.of()).toCompletableFuture())) {
            EdgeFixture.await(recovery.complete(lock).toCompletableFuture());
          }

          var olds = List.of(read(scene, "clerk", "$it"), read(scene, "clerk", "$more"));
          outcomes.add(olds.stream().map(Booking::getStatus).toList());
          assertThat(olds).flatMap(Booking::getExchangesList).noneMatch(BookingExchange::getLocked);
          assertThat(olds.getFirst().getBalance().getValue().getUnits()).isEqualTo(120);
        });
    assertThat(outcomes)
        .containsExactlyInAnyOrder(
            List.of(Status.STATUS_CONFIRMED, Status.STATUS_CONFIRMED),
            List.of(Status.STATUS_EXCHANGED, Status.STATUS_EXCHANGED));
  }

  @Test
  void newSeatsAreProposedForTheWholeNight() {
    var scene = night("cash", "$cash");
    var follows =
        "follows { booking: '$it' seats: ['%s'] }".formatted(String.join("', '", seatsOf(scene)));

    var quote =
        scene.things.call(
            Hold.class, "clerk", "QuoteSeats", "parent: '" + scene.show(40) + "' " + follows);

    assertThat(quote.getSeatsList()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cash", "order", "exchanged"})
  void theGatesListSaysWhichBookingsBelongTogether(String shape) {
    var scene = new PurchaseScene(house, outbox).buy(shape);
    scene.atCounter("SellTickets", "$event", 1, "$cash");
    var before = gateList(scene, "");

    withAddition(scene, "$cash");

    assertThat(before.getBookingsList()).map(GateBooking::getNight).containsExactly("", "");
    assertThat(gateList(scene, before.getNextSyncToken()).getBookingsList())
        .map(GateBooking::getNight)
        .containsExactly(scene.things.get("$it"));
    assertThat(gateList(scene, "").getBookingsList())
        .map(GateBooking::getNight)
        .containsExactlyInAnyOrder("", "", scene.things.get("$it"));
  }

  @Test
  void aNameAtTheGateFindsThatPersonsTicketsInTheWholeNight() {
    var scene = night("cash", "$cash");
    scene.act(
        "owner",
        "TransferTicket",
        "name: '$it' email: 'friend@example.org' seats: '$event/seats/A-5'");

    var found =
        scene.things.call(
            SearchVisitorsResponse.class,
            "GATE",
            "SearchVisitors",
            "parent: '$event' query: '$email' whole_night: true");

    assertThat(Iterables.getOnlyElement(found.getVisitorsList()).getTicketsList())
        .containsExactly(
            scene.things.fill("$it/tickets/A-6"), scene.things.fill("$more/tickets/A-4"));
    assertThat(
            scene
                .things
                .call(
                    SearchVisitorsResponse.class,
                    "GATE",
                    "SearchVisitors",
                    "parent: '$event' query: '$email'")
                .getVisitorsList())
        .hasSize(2)
        .allSatisfy(each -> {
          assertThat(each.getSeatIdsList()).hasSize(1);
          assertThat(each.getTicketsList()).isEqualTo(found.getVisitors(0).getTicketsList());
        });
  }

  @Test
  void theGatesListFollowsAReservationFromItsBeginningToItsEnd() {
    var scene = new PurchaseScene(house, outbox);
    var empty = gateList(scene, "");

    scene.buy("reserved");
    var reserved = gateList(scene, empty.getNextSyncToken());
    var unchanged = gateList(scene, reserved.getNextSyncToken());
    scene.act("clerk", "ReturnTickets", "name: '$it' reason: 'Ill'");
    var ended = gateList(scene, unchanged.getNextSyncToken());

    assertThat(reserved.getRestart()).isFalse();
    assertThat(reserved.getBookingsList()).map(GateBooking::getReserved).containsExactly(true);
    assertThat(unchanged.getBookingsList()).isEmpty();
    assertThat(ended.getBookingsList()).map(GateBooking::getReserved).containsExactly(false);
  }

  @Test
  void theBuyersListSaysWhatTheNightHas() {
    var scene = night("cash", "$cash");

    var listed =
        scene.things.call(ListBookingsResponse.class, "owner", "ListBookings", "parent: '$event'");

    assertThat(listed.getBookingsList())
        .hasSize(2)
        .map(Booking::getNightSummary)
        .allSatisfy(summary -> {
          assertThat(summary.getTicketCount()).isEqualTo(3);
          assertThat(summary.getValue().getUnits()).isEqualTo(120);
          assertThat(summary.getBookings(1).getName()).isEqualTo(scene.things.get("$more"));
        });
  }

  @Test
  void aBookingWithoutTicketsShowsThoseOfItsNight() {
    var scene = night("cash", "$cash");
    scene.act("clerk", "ReturnTickets", "name: '$it' reason: 'Ill'");

    var whole = read(scene, "clerk", "$it").getWholeNight();

    assertThat(whole.getBookingsList())
        .containsExactly(scene.things.get("$it"), scene.things.get("$more"));
    assertThat(whole.getStatus()).isEqualTo(Status.STATUS_CONFIRMED);
    assertThat(whole.getSeatsList()).hasSize(1);
    assertThat(whole.getLinesList()).hasSize(3);
    assertThat(whole.getTotal().getUnits()).isEqualTo(120);
  }

  @Test
  void theSearchCountsAllTicketsOfASubscription() {
    var scene = night("subscription", "$cash");

    var found =
        scene.things.call(
            SearchBookingsResponse.class,
            "clerk",
            "SearchBookings",
            "query: '$email' whole_night: true");

    assertThat(found.getBookingsList())
        .map(FoundBooking::getSubscriptionTicketCount)
        .containsExactly(5, 5);
  }

  @Test
  void aCancelledShowSendsOneMailForANight() {
    var scene = night("cash", "$cash");

    scene.undergo("cancelled");

    var mail = Iterables.getOnlyElement(scene.mails());
    assertThat(mail.text()).contains("€120.00", "The 2 credit notes");
    assertThat(files(mail, "credit-note-")).hasSize(2);
  }

  @Test
  void aMovedShowSendsOneMailForANight() {
    var scene = night("cash", "$cash");
    var start = scene.things.field("clerk", "GetEvent start_time.seconds", "name: '$event'");

    scene.things.call(
        "ORGANIZER",
        "UpdateEvent",
        "event { name: '$event' start_time { seconds: %d } }"
            .formatted(Long.parseLong(start) + 3600));

    var mail = Iterables.getOnlyElement(scene.mails());
    assertThat(Iterables.getOnlyElement(files(mail, "tickets-"))).contains("Ticket 3 of 3");
    assertThat(mail.attachments()).filteredOn(file -> file.fileName().endsWith(".ics")).hasSize(2);
  }

  @Test
  void aMessageCountsAndReachesANightOnce() {
    var scene = night("cash", "$cash");

    var counts =
        scene.things.call(
            MessageHoldersResponse.class,
            "ORGANIZER",
            "MessageHolders",
            "name: '$event' subject: 'Side door' text: 'Please use it.'");

    assertThat(counts.getRecipientCount()).isOne();
    assertThat(scene.mails()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"$it", "$order"})
  void aCorrectedAddressResendsAnOrderWithItsAddedTickets(String named) {
    var scene = new PurchaseScene(house, outbox);
    var hold = scene.act("clerk", "HoldSeats name", "parent: '$event' " + best(2));
    var sale = "items { holds: '" + hold + "' } customer { email: 'typo$n@example.org' } $cash";
    scene.things.put("$it", scene.act("clerk", "SellOrder parts.booking", sale));
    scene.things.put("$order", scene.booking("clerk").getOrder());
    withAddition(scene, "$cash");

    scene.act("clerk", "RedirectBooking", "name: '" + named + "' email: '$email'");

    assertThat(read(scene, "clerk", "$it").getWholeNight().getTicketsList())
        .map(Ticket::getIssue)
        .containsExactly(1, 1, 1);
    assertThat(Iterables.getOnlyElement(scene.mails()).text())
        .contains("Seat 4", "Seat 5", "Seat 6");
  }
}
