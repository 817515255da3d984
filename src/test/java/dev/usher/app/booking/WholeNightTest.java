package dev.usher.app.booking;

import static dev.usher.app.testing.PurchaseScene.cashPayout;
import static dev.usher.app.testing.PurchaseScene.eur;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingPdf;
import dev.usher.api.booking.v1.CreditTicketsResponse;
import dev.usher.api.booking.v1.ReturnTicketsResponse;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.FoundBooking;
import dev.usher.api.report.v1.SearchBookingsResponse;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.Interruption;
import dev.usher.app.testing.Interruption.Fault;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.document.TestPdfs;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.mail.TestInbox;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.mail.transport.Mail;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.purchase.Night;
import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A night of two bookings at 40.00 a seat: {@code $it} has A-1 and A-2, and {@code $more} A-3 and
 * A-4.
 */
class WholeNightTest {
  private static final String NIGHT = "name: '$it' whole_night: true ";
  private static final String ACT = NIGHT + "request_id: 'act$n' ";
  private static final String ILL = ACT + "reason: 'Ill' ";

  @AutoClose private final StaffScene house = new StaffScene();
  private final TestOutbox outbox = new TestOutbox(house.edge);

  /**
   * @param first how the first booking is paid
   * @param second how the added tickets are paid; empty to leave them open
   */
  private PurchaseScene night(String first, String second) {
    return night(new PurchaseScene(house, outbox), first, second);
  }

  private static PurchaseScene night(PurchaseScene scene, String first, String second) {
    var sale = "parent: '$event' choice { " + seats("seats", 1, 2) + "} ";
    var buyer = first.contains("customer") ? "" : "$to ";
    scene.things.put("$it", scene.act("clerk", "SellTickets name", sale + buyer + first));
    scene.things.put("$more", add(scene, second, 3, 4));
    scene.mails();
    return scene;
  }

  private static String add(PurchaseScene scene, String how, int... numbers) {
    return scene.act(
        "clerk",
        "ExchangeTickets new_booking.name",
        "name: '$it' new_event: '$event' add: true choice { "
            + seats("seats", numbers)
            + "} "
            + how);
  }

  private static String seats(String field, int... numbers) {
    var text = new StringBuilder();
    for (int number : numbers) {
      text.append(field).append(": '$event/seats/A-").append(number).append("' ");
    }
    return text.toString();
  }

  private static Booking withNight(PurchaseScene scene, String caller, String booking) {
    return scene.things.call(
        Booking.class, caller, "GetBooking", "name: '" + booking + "' include_night: true");
  }

  private static List<Ticket> tickets(PurchaseScene scene) {
    var first = withNight(scene, "clerk", "$it");
    return Stream.concat(Stream.of(first), first.getNightList().stream())
        .flatMap(each -> each.getTicketsList().stream())
        .toList();
  }

  private static Mail onlyMail(PurchaseScene scene) {
    return Iterables.getOnlyElement(scene.mails());
  }

  private static List<String> files(Mail mail, String prefix) {
    return mail.attachments().stream()
        .filter(file -> file.fileName().startsWith(prefix))
        .map(file -> TestPdfs.text(file.content()))
        .toList();
  }

  private static void assertHasAllTickets(Mail mail) {
    assertThat(Iterables.getOnlyElement(files(mail, "tickets-")))
        .containsSubsequence("Ticket 1 of 4", "Ticket 4 of 4");
  }

  @Test
  void aBookingHasTheOthersOfItsNightAsTheyAreReadAlone() {
    var scene = night("$cash", "$cash");
    var third = add(scene, "$cash", 5);
    scene.act("clerk", "ReturnTickets", "name: '" + third + "' reason: 'Ill'");
    var otherNight =
        "name: '$it' seats: '$event/seats/A-1' choice { best_available { count: 1 } } new_event:"
            + " '%s'";
    scene.act("clerk", "ExchangeTickets", otherNight.formatted(scene.show(40)));

    for (var caller : List.of("clerk", "owner")) {
      assertThat(withNight(scene, caller, "$it").getNightList())
          .containsExactly(
              scene.things.call(
                  Booking.class, caller, "GetBooking", "name: '$more' include_night: false"));
    }
    assertThat(withNight(scene, "clerk", third).getNightList())
        .extracting(Booking::getName)
        .containsExactly(scene.things.get("$it"), scene.things.get("$more"));
    assertThat(scene.booking("clerk")).isEqualTo(withNight(scene, "clerk", "$it"));
  }

  @Test
  void aLinkReachesOnlyItsOwnBooking() throws InvalidProtocolBufferException {
    var scene = night("$cash", "$cash");
    var link = new Metadata();
    link.put(
        Metadata.Key.of(CallAuthorizer.LINK_HEADER, Metadata.ASCII_STRING_MARSHALLER),
        ApiScene.tokenOf(scene.booking("owner").getLink()));

    var read = scene.things.call(link, "GetBooking", "name: '$it' include_night: true");
    var printed = scene.things.call(link, "GetBookingPdf", NIGHT);
    var named =
        scene.things.reasonByLink(
            scene.booking("owner").getLink(), "ReturnTickets", NIGHT + seats("seats", 3));
    scene.things.call(link, "ReturnTickets", ACT);

    assertThat(Booking.parseFrom(read.toByteString()).getNightList()).isEmpty();
    assertThat(BookingPdf.parseFrom(printed.toByteString()).getTicketCount()).isEqualTo(2);
    assertThat(named).isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(tickets(scene)).hasSize(2);
  }

  @Test
  void aPlainCallWithoutSeatsActsOnOneBooking() {
    var scene = night("$cash", "$cash");

    scene.act("clerk", "ReturnTickets", "name: '$it' reason: 'Ill'");

    assertThat(tickets(scene)).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"CancelBooking", "ReturnTickets"})
  void theMailAboutOneCancelledBookingNamesWhatStays(String method) {
    var scene = night("$cash", "$cash");

    scene.act("clerk", method, "name: '$it' reason: 'Ill'");

    assertThat(onlyMail(scene).text())
        .containsSubsequence(
            "No longer valid", "Seat 1", "Seat 2", "Still valid", "Seat 3", "Seat 4");
  }

  @Test
  void aCancellationAnswersWithTheRestOfTheNightButNotToALink()
      throws InvalidProtocolBufferException {
    var scene = night("$cash", "$cash");
    var third = add(scene, "$cash", 5);
    var link = new Metadata();
    link.put(
        Metadata.Key.of(CallAuthorizer.LINK_HEADER, Metadata.ASCII_STRING_MARSHALLER),
        ApiScene.tokenOf(scene.booking("owner").getLink()));

    var byLink = scene.things.call(link, "CancelBooking", "name: '$it' request_id: 'link'");
    var byClerk =
        scene.things.call(
            Booking.class, "clerk", "CancelBooking", "name: '$more' reason: 'Ill' request_id: 'c'");

    assertThat(Booking.parseFrom(byLink.toByteString()).getNightList()).isEmpty();
    assertThat(byClerk.getNightList()).extracting(Booking::getName).containsExactly(third);
    assertThat(byClerk.getWholeNight().getTicketsCount()).isEqualTo(1);
  }

  @Test
  void aPlainCallTakesItsSeatsFromAnyBookingAndCanBeRepeated() {
    var scene = night("$cash", "$cash");
    var move = "name: '$it' request_id: 'move' " + seats("seats", 2, 3) + seats("new_seats", 7, 8);
    var back = "name: '$it' request_id: 'back' reason: 'Ill' " + seats("seats", 1, 4);

    for (int i = 0; i < 2; i++) {
      scene.things.call("clerk", "MoveTicket", move);
      scene.things.call("clerk", "ReturnTickets", back);
    }

    assertThat(tickets(scene))
        .extracting(ticket -> ticket.getName().replaceAll(".*/", ""))
        .containsExactly("A-7", "A-8");
    assertThat(scene.mails()).hasSize(2);
  }

  @Test
  void aPlainMoveCanBeRepeatedIfAnotherBookingOfTheNightOnceHadItsSeat() {
    var scene = night("$cash", "$cash");
    scene.act("clerk", "ReturnTickets", "name: '$more' reason: 'Ill' " + seats("seats", 3));
    scene.act("clerk", "MoveTicket", "name: '$it' " + seats("seats", 1) + seats("new_seats", 3));
    var move = "name: '$it' request_id: 'move' " + seats("seats", 3) + seats("new_seats", 7);
    scene.things.call("clerk", "MoveTicket", move);

    assertThat(scene.things.reason("clerk", "MoveTicket", move)).isEmpty();
  }

  @Test
  void aPlainCallLeavesASeatThatItsBookingHasReturnedToTheBookingThatHasItNow() {
    var scene = night("$cash", "$cash");
    var back = "name: '$it' reason: 'Ill' " + seats("seats", 1);
    scene.act("clerk", "ReturnTickets", back);
    add(scene, "$cash", 1);

    assertThat(scene.things.reason("clerk", "ReturnTickets", back)).isEqualTo("TICKET_CANCELLED");
  }

  @Test
  void anOnlineExchangeTakesNamedSeatsOfAnyOneBooking() {
    var scene = night("$cash", "$cash");
    var hold = "parent: '%s' best_available { count: 2 }".formatted(scene.show(40));
    scene.things.put("$new", scene.things.field("owner", "CreateHold name", hold));
    var order = "request_id: 'x' items { holds: '$new' exchange: '$it' %s }";

    assertThat(
            scene.things.reason(
                "owner", "CreateOrder", order.formatted(seats("exchange_seats", 2, 3))))
        .isEqualTo("FIELD_INVALID");
    for (int i = 0; i < 2; i++) {
      scene.things.call("owner", "CreateOrder", order.formatted(seats("exchange_seats", 3, 4)));
    }

    assertThat(tickets(scene))
        .extracting(ticket -> ticket.getName().replaceAll(".*/", ""))
        .containsExactly("A-1", "A-2");
  }

  @Test
  void anAccountReachesTheNightOfAGuestAsFarAsItIsMailedToItsAddress() {
    var scene = night("customer { email: '$email' } $cash", "$cash");
    var elsewhere = add(scene, "$cash", 5);
    scene.act(
        "clerk",
        "RedirectBooking",
        "name: '%s' email: 'friend@example.org' whole_night: false correct_guest: false"
            .formatted(elsewhere));

    assertThat(scene.booking("owner").getNightList())
        .extracting(Booking::getName)
        .containsExactly(scene.things.get("$more"));
    scene.things.call("owner", "ReturnTickets", ACT);

    assertThat(tickets(scene)).hasSize(1);
  }

  @Test
  void aBuyerReturnsAWheelchairSpaceTogetherWithTheCompanionSeatThatWasAdded() {
    var scene = new PurchaseScene(house, outbox);
    scene.things.call(
        "ORGANIZER",
        "CreateVenue",
        """
        venue_id: 'house' venue { display_name: 'House' } seating_plan:
        'Section,Row,Seat,Category,Access\\n'
        'Stalls,A,1,Stalls,wheelchair\\n'
        'Stalls,A,2,Stalls,companion\\n'
        """);
    var event =
        "event_id: 'lear' event { display_name: 'Lear' venue: 'venues/house' start_time { $later }"
            + " prices { category: 'Stalls' price %s } }".formatted(eur(40));
    scene.things.put("$event", scene.things.field("ORGANIZER", "CreateEvent name", event));
    scene.things.call("ORGANIZER", "PublishEvent", "name: '$event'");
    var space = "seats: '$event/seats/stalls-a-1' ";
    scene.things.put(
        "$it",
        scene.act(
            "clerk", "SellTickets name", "parent: '$event' $to $cash choice { " + space + "}"));
    scene.act(
        "clerk",
        "ExchangeTickets",
        "name: '$it' new_event: '$event' add: true choice { seats: '$event/seats/stalls-a-2' }"
            + " $cash");

    assertThat(scene.things.reason("owner", "ReturnTickets", NIGHT + space))
        .isEqualTo("COMPANION_NEEDS_SPACE");
    scene.things.call("owner", "ReturnTickets", NIGHT + "validate_only: true");
    scene.things.call("owner", "ReturnTickets", ACT);

    assertThat(tickets(scene)).isEmpty();
  }

  @Test
  @Tag("slow")
  void theLargestNightChangesInOneEntry() {
    var scene = new PurchaseScene(house, outbox);
    house.edge.publishNextMonth("large", Night.MAX_TICKETS + 1);
    scene.things.put("$event", "events/large");
    scene.things.call(
        "ORGANIZER",
        "UpdateEvent",
        "event { name: '$event' ticket_kinds { kind_id: 'child' display_name: 'Child'"
            + " prices { category: 'stalls' price %s } } }".formatted(eur(10)));
    var first = seats("seats", IntStream.rangeClosed(1, 20).toArray());
    scene.things.put(
        "$it",
        scene.act(
            "clerk", "SellTickets name", "parent: '$event' $to $cash choice { " + first + "}"));
    for (int seat = 21; seat <= Night.MAX_TICKETS; seat += 9) {
      add(scene, "$cash", IntStream.range(seat, seat + 9).toArray());
    }
    scene.mails();
    assertThat(scene.booking("clerk").getWholeNight().getBookingsList())
        .hasSize(Night.MAX_BOOKINGS);
    var along =
        seats("seats", IntStream.rangeClosed(1, Night.MAX_TICKETS).toArray())
            + seats("new_seats", IntStream.rangeClosed(2, Night.MAX_TICKETS + 1).toArray());
    var group = house.edge.seats.groupOf("large");

    for (var act :
        List.of(
            List.of("clerk", "MoveTicket", along),
            List.of("clerk", "ReissueTicket", ""),
            List.of("clerk", "CorrectKind", "reason: 'Young' kind_id: 'child' pay_later: true"),
            List.of("FINANCE", "CreditTickets", "reason: 'Late' amount" + eur(1)),
            List.of("owner", "ReturnTickets", ""))) {
      scene.act(act.get(0), act.get(1), NIGHT + act.get(2));

      var night =
          EdgeFixture.await(
              group
                  .readStale(view -> view.bookingsOf(UserBookingsQuery.newest(scene.userId, 100)))
                  .toCompletableFuture());
      assertThat(night).hasSize(Night.MAX_BOOKINGS);
      assertThat(night.stream().map(BookingRecord::getRevision).distinct())
          .as("the entries of %s", act.get(1))
          .hasSize(1);
      assertThat(scene.mails()).as("the mails of %s", act.get(1)).hasSize(1);
    }
    assertThat(tickets(scene)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "$cash, $cash, 160, 0",
    "$cash, '', 80, 80",
    "$school, $cash, 80, 80",
    "$school, '', 0, 160"
  })
  void aReturnIsPreviewedPaidOutAndMailedAsOne(
      String first, String second, long paid, long unpaid) {
    var scene = night(first, second);

    var preview =
        scene.things.call(
            ReturnTicketsResponse.class, "clerk", "ReturnTickets", ILL + "validate_only: true");
    var done =
        scene.things.call(
            ReturnTicketsResponse.class,
            "clerk",
            "ReturnTickets",
            ILL + (paid == 0 ? "" : cashPayout(paid)));

    assertThat(preview.getCredit().getAmount().getUnits()).isEqualTo(160);
    assertThat(preview.getCredit().getOffInvoice().getUnits()).isEqualTo(unpaid);
    assertThat(preview.getPayable().getUnits()).isEqualTo(paid);
    assertThat(done.getCredit().getSeatsList()).hasSize(4);
    assertThat(done.getCredit().getRefund().getUnits()).isEqualTo(paid);
    assertThat(done.getPaidOut().getUnits()).isEqualTo(paid);
    assertThat(done.getBooking().getBalance().hasToSettle()).isFalse();
    var mail = onlyMail(scene);
    assertThat(mail.subject()).startsWith(paid == 0 ? "Tickets returned" : "Your refund");
    assertThat(mail.text())
        .contains("Seat 1", "Seat 2", "Seat 3", "Seat 4")
        .doesNotContain("Still valid", "collect");
    assertThat(mail.text().contains("We have refunded €" + paid + ".00 in cash"))
        .isEqualTo(paid > 0);
    assertThat(mail.text().contains("€" + unpaid + ".00 comes off your invoice"))
        .isEqualTo(unpaid > 0);
    assertThat(files(mail, "credit-note-")).hasSize(2);
  }

  @Test
  void theMailOfAReturnNamesWhatStaysInTheOtherBooking() {
    var scene = night("$cash", "$cash");

    var done =
        scene.things.call(
            ReturnTicketsResponse.class, "clerk", "ReturnTickets", ILL + seats("seats", 3, 4));

    assertThat(done.getBooking().getName()).isEqualTo(scene.things.get("$it"));
    assertThat(onlyMail(scene).text())
        .containsSubsequence(
            "No longer valid", "Seat 3", "Seat 4", "Still valid", "Seat 1", "Seat 2");
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void aReturnThatBreaksOffIsFinishedByItsRepetition(Fault fault) {
    Interruption.atEachStep(
        fault,
        at -> {
          var scene = night("$cash", "$cash");
          var request =
              "name: '$more' whole_night: true request_id: 'act$n' reason: 'Ill'" + cashPayout(160);

          at.breakOff(
              house.edge.groups(), () -> scene.things.reason("clerk", "ReturnTickets", request));
          var done =
              scene.things.call(ReturnTicketsResponse.class, "clerk", "ReturnTickets", request);

          assertThat(done.getCredit().getAmount().getUnits()).isEqualTo(160);
          assertThat(done.getCredit().getCreditNote().split(", ", -1)).hasSize(2);
          assertThat(done.getBooking().getBalance().getPaidBack().getUnits()).isEqualTo(160);
          assertThat(onlyMail(scene).text()).containsOnlyOnce("We have refunded €160.00");
        });
  }

  /** Each row changes all four tickets. */
  static Stream<Arguments> acts() {
    return Stream.of(
        Arguments.of("clerk", "ReturnTickets", ILL),
        Arguments.of("clerk", "ReturnTickets", ILL + "as_credit: true"),
        Arguments.of("owner", "ReturnTickets", ACT),
        Arguments.of("FINANCE", "CreditTickets", ILL + "amount" + eur(5)),
        Arguments.of("clerk", "ReissueTicket", ACT),
        Arguments.of(
            "clerk",
            "MoveTicket",
            ACT + seats("seats", 1, 2, 3, 4) + seats("new_seats", 2, 3, 4, 5)),
        Arguments.of("clerk", "CorrectKind", ILL + "kind_id: 'child' pay_later: true"));
  }

  /** Counts the records that the calls for a whole night have written, for each booking. */
  private static List<Long> changes(StaffScene house, PurchaseScene scene) {
    return Stream.of("$it", "$more")
        .map(name -> scene.things.get(name).split("/", -1))
        .map(ids ->
            EdgeFixture.await(
                house
                    .edge
                    .seats
                    .groupOf(ids[1])
                    .readStale(view -> view.ledger().ofBooking(ids[1], ids[3]))
                    .toCompletableFuture()))
        .map(records -> records.stream().filter(LedgerRecord::hasAct).count())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("acts")
  void anActThatBreaksOffIsWholeOrAbsent(String caller, String method, String request) {
    Interruption.atEachStepWithEachFault(at -> {
      var scene = night("$cash", "$cash");

      at.breakOff(house.edge.groups(), () -> scene.things.reason(caller, method, request));
      assertThat(changes(house, scene)).isIn(List.of(0L, 0L), List.of(1L, 1L));

      scene.things.call(caller, method, request);
      assertThat(changes(house, scene)).containsExactly(1L, 1L);
    });
  }

  @Test
  void aRivalComesBeforeTheWholeActOrAfterIt() {
    var last = "name: '$more' reason: 'Ill' " + seats("seats", 4);
    Interruption.atEachStep(at -> {
      var scene = night("$cash", "$cash");

      var reasons =
          at.race(
              house.edge.groups(),
              () -> scene.things.reason("clerk", "ReturnTickets", ILL + seats("seats", 1, 4)),
              () -> scene.things.reason("clerk", "ReturnTickets", last));

      assertThat(reasons.hasOneWinner()).isTrue();
      assertThat(tickets(scene)).hasSize(reasons.procedure().isEmpty() ? 2 : 3);
    });
  }

  @ParameterizedTest
  @MethodSource("acts")
  void anActThatThePreviousVersionHasLeftHalfDoneIsFinished(
      String caller, String method, String request) {
    var states = new ArrayList<List<Long>>();
    Interruption.atEachStep(
        Fault.LOST_PROPOSAL,
        at -> {
          try (var old = new StaffScene(ClusterVersion.PREVIOUS)) {
            var scene = night(new PurchaseScene(old, new TestOutbox(old.edge)), "$cash", "$cash");
            at.breakOff(old.edge.groups(), () -> scene.things.reason(caller, method, request));
            states.add(changes(old, scene));

            old.upgradeTo(ClusterVersion.NEWEST);
            scene.things.call(caller, method, request);

            assertThat(changes(old, scene)).containsExactly(1L, 1L);
          }
        });
    assertThat(states).containsAnyOf(List.of(1L, 0L), List.of(0L, 1L));
  }

  @Test
  void nothingIsDoneIfOneBookingWouldRefuse() {
    var scene = night("$cash", "$cash");
    scene.act("clerk", "ReturnTickets", "name: '$more' reason: 'Ill' " + seats("seats", 4));

    assertThat(scene.things.reason("clerk", "ReturnTickets", ILL + seats("seats", 1, 4)))
        .isEqualTo("TICKET_CANCELLED");

    assertThat(tickets(scene)).hasSize(3);
  }

  @Test
  void aReturnForCreditHasAllVouchersInOneMail() {
    var scene = night("$cash", "$cash");

    scene.things.call("clerk", "ReturnTickets", ILL + "as_credit: true");

    var mail = onlyMail(scene);
    assertThat(mail.text()).contains("You get €160.00 as credit. Its code is below.");
    assertThat(files(mail, "voucher-")).hasSize(2);
  }

  @Test
  void aCreditIsMadeOnceAndItsIdServesNoOtherRequest() {
    var scene = night("$cash", "$cash");

    for (int i = 0; i < 2; i++) {
      var done =
          scene.things.call(
              CreditTicketsResponse.class, "FINANCE", "CreditTickets", ILL + "amount" + eur(5));
      assertThat(done.getCredit().getAmount().getUnits()).isEqualTo(20);
      assertThat(done.getBooking().getBalance().getOwed().getUnits()).isEqualTo(20);
    }

    assertThat(scene.things.reason("FINANCE", "CreditTickets", ILL + "amount" + eur(6)))
        .isEqualTo("REQUEST_ID_REUSED");
    assertThat(onlyMail(scene).text()).contains("You can collect €20.00", "The 2 credit notes");
  }

  @Test
  void aCreditPassesOverABookingThatHasNothingLeftToCredit() {
    var scene = night("$cash", "$cash");
    scene.act("FINANCE", "CreditTickets", "name: '$more' reason: 'Teachers'");

    assertThat(scene.things.field("FINANCE", "CreditTickets credit.amount.units", ILL))
        .isEqualTo("80");
  }

  @Test
  void aReissueRenewsAllCodesOnceAndMailsLinksThatWork() {
    var scene = night("$cash", "$cash");

    scene.things.call("clerk", "ReissueTicket", ACT);
    scene.things.call("clerk", "ReissueTicket", ACT);

    assertThat(tickets(scene)).extracting(Ticket::getIssue).containsExactly(1, 1, 1, 1);
    var mail = onlyMail(scene);
    assertHasAllTickets(mail);
    var links = TestInbox.links(mail.text()).stream().filter(link -> link.contains("#")).toList();
    assertThat(scene.things.reasonByLink(links.get(0), "GetBooking", "name: '$it'")).isEmpty();
    assertThat(scene.things.reasonByLink(links.get(1), "GetBooking", "name: '$more'")).isEmpty();
  }

  @Test
  void aFriendGetsOnlyTheTicketThatWasSentOn() {
    var scene = night("$cash", "$cash");
    scene.act(
        "owner", "TransferTicket", "name: '$it' email: 'friend@example.org' " + seats("seats", 1));
    scene.mails();
    house.edge.inbox.take("friend@example.org");

    scene.things.call("clerk", "ReissueTicket", ACT + seats("seats", 1, 3));

    assertThat(onlyMail(scene).text())
        .contains("Seat 2", "Seat 3", "Seat 4")
        .doesNotContain("Seat 1");
    assertThat(house.edge.inbox.take("friend@example.org").text())
        .contains("Seat 1")
        .doesNotContain("Seat 2", "Seat 3");
  }

  @Test
  void aPartyMovesAlongItsRowButTwoBookingsCannotSwap() {
    var scene = night("$cash", "$cash");

    assertThat(
            scene.things.reason(
                "clerk", "MoveTicket", NIGHT + seats("seats", 1, 3) + seats("new_seats", 3, 1)))
        .isEqualTo("SEAT_UNAVAILABLE");
    var along = ACT + seats("seats", 1, 2, 3, 4) + seats("new_seats", 2, 3, 4, 5);
    scene.things.call("clerk", "MoveTicket", along);
    scene.things.call("clerk", "MoveTicket", along);

    assertThat(tickets(scene))
        .extracting(ticket -> ticket.getName().replaceAll(".*/", ""))
        .containsExactly("A-2", "A-3", "A-4", "A-5");
    assertHasAllTickets(onlyMail(scene));
  }

  @Test
  void aKindIsCorrectedInBothBookings() {
    var scene = night("$school", "");
    var request = ILL + "kind_id: 'child' " + seats("seats", 2, 3, 4);

    var preview =
        scene.things.call(Booking.class, "clerk", "CorrectKind", request + "validate_only: true");
    var atOnce = scene.things.reason("clerk", "CorrectKind", request);
    var done =
        scene.things.call(Booking.class, "clerk", "CorrectKind", request + "pay_later: true");

    assertThat(preview.getPriceDifference().getUnits()).isEqualTo(-30);
    assertThat(preview.getNight(0).getTotal().getUnits()).isEqualTo(60);
    assertThat(atOnce).isEqualTo("FIELD_INVALID");
    assertThat(done.getBalance().getToPay().getUnits()).isEqualTo(130);
    assertThat(onlyMail(scene).text()).contains("costs €30.00 less", "Please transfer €130.00");
  }

  @Test
  void oneFileAndOneMailHaveAllTickets() {
    var scene = night("$cash", "$cash");

    var pdf = scene.things.call(BookingPdf.class, "clerk", "GetBookingPdf", NIGHT);
    scene.things.call("clerk", "ResendTickets", ACT);

    assertThat(pdf.getTicketCount()).isEqualTo(4);
    assertThat(TestPdfs.text(pdf.getContent()))
        .containsSubsequence("Ticket 4 of 4", "Receipt ", "Receipt ");
    var mail = onlyMail(scene);
    assertThat(mail.text()).contains("Your 4 tickets", "Paid: €160.00");
    assertHasAllTickets(mail);
  }

  @Test
  void theLetterOfAnInvoiceExplainsTheInvoicesThatFollowIt() {
    var scene = night("$school", "");

    var pdf =
        scene.things.call(
            BookingPdf.class, "clerk", "GetBookingPdf", NIGHT + "content: CONTENT_INVOICE");

    assertThat(TestPdfs.text(pdf.getContent()).replaceAll("\\s+", " "))
        .contains(
            "each step has an invoice with its own number", "Please do not pay them one by one.");
  }

  @Test
  void aCorrectedAddressTakesTheAddedTicketsAlong() {
    var scene = night("customer { email: 'typo@example.org' } $cash", "$cash");

    scene.things.call("clerk", "RedirectBooking", ACT + "email: '$email'");

    assertThat(scene.things.field("clerk", "GetBooking email", "name: '$more' include_email: true"))
        .isEqualTo(scene.things.get("$email"));
    assertThat(tickets(scene)).extracting(Ticket::getIssue).containsExactly(1, 1, 1, 1);
    assertHasAllTickets(onlyMail(scene));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void replacedCodesComeInOneMail(boolean isOrder) {
    var scene = new PurchaseScene(house, outbox);
    var guest = "customer { email: 'typo@example.org' } $cash";
    if (isOrder) {
      var hold = scene.act("clerk", "HoldSeats name", "parent: '$event' choice { $seats }");
      var sale = "items { holds: '" + hold + "' } " + guest;
      scene.things.put("$it", scene.act("clerk", "SellOrder parts.booking", sale));
      add(scene, "$cash", 3, 4);
      scene.mails();
    } else {
      night(scene, guest, "$cash");
    }

    scene.things.call(
        "clerk",
        "UpdateContact",
        "name: '%s' email: '$email'".formatted(scene.booking("clerk").getUser()));

    assertThat(tickets(scene)).extracting(Ticket::getIssue).containsExactly(1, 1, 1, 1);
    assertThat(onlyMail(scene).text()).contains("Seat 1", "Seat 2", "Seat 3", "Seat 4");
  }

  @Test
  void theHistoryHasAllBookingsInTheOrderOfTime() {
    var scene = night("$cash", "$cash");
    scene.act("clerk", "ReturnTickets", "name: '$more' reason: 'Ill'");
    scene.act("clerk", "ReissueTicket", "name: '$it' " + seats("seats", 1));

    var history =
        scene.things.call(
            BookingHistory.class, "clerk", "GetBookingHistory", NIGHT + "include_purchase: true");

    assertThat(
            history.getEntriesList().stream()
                .map(entry -> entry.getRecord().getType())
                .collect(Collectors.joining(" ")))
        .isEqualTo("sale sale return reissue");
  }

  private static List<FoundBooking> search(PurchaseScene scene, String request) {
    return scene
        .things
        .call(SearchBookingsResponse.class, "clerk", "SearchBookings", request)
        .getBookingsList();
  }

  @Test
  void theSearchHasOneLineForANight() {
    var scene = night("$cash", "$cash");
    var number = scene.things.field("clerk", "GetBooking number", "name: '$more'");

    var byName = Iterables.getOnlyElement(search(scene, "query: '$email' whole_night: true"));
    var byNumber =
        Iterables.getOnlyElement(search(scene, "query: '" + number + "' whole_night: true"));

    assertThat(search(scene, "query: '$email'")).hasSize(2);
    assertThat(byName.getBooking().getName()).isEqualTo(scene.things.get("$it"));
    assertThat(byNumber.getBooking().getName()).isEqualTo(scene.things.get("$more"));
    for (var line : List.of(byName, byNumber)) {
      assertThat(line.getNightTicketCount()).isEqualTo(4);
      assertThat(line.getNightTotal().getUnits()).isEqualTo(160);
    }
  }
}
