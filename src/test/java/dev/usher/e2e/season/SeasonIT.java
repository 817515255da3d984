package dev.usher.e2e.season;

import static dev.usher.api.waitlist.v1.Wish.State.STATE_OFFERED;
import static dev.usher.api.waitlist.v1.Wish.State.STATE_WAITING;
import static dev.usher.e2e.EndToEndFixture.LONG_TIMEOUT;
import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static dev.usher.e2e.season.SeasonCalls.CONCURRENT_CALLS;
import static dev.usher.e2e.season.SeasonCalls.await;
import static dev.usher.e2e.season.SeasonCalls.eur;
import static dev.usher.e2e.season.SeasonOutages.SERIES_A;
import static dev.usher.e2e.season.SeasonOutages.SERIES_B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.base.Throwables;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingExchange;
import dev.usher.api.booking.v1.PromoCode;
import dev.usher.api.booking.v1.Refund;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ReplicaDigest;
import dev.usher.api.cluster.v1.VerifyConsistencyRequest;
import dev.usher.api.gate.v1.Attendance;
import dev.usher.api.gate.v1.GateServiceGrpc;
import dev.usher.api.gate.v1.GetAttendanceRequest;
import dev.usher.api.gate.v1.ScanResult;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.local.SandboxClient;
import dev.usher.cli.term.ShortNames;
import dev.usher.e2e.EndToEndFixture;
import dev.usher.house.story.OrderStory;
import dev.usher.room.TestBeacon;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.Parallel;
import dev.usher.tools.scenario.Poll;
import dev.usher.webhook.TestWebhookReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A house plays a season through the public API, and its books add up to the cent. The cluster has
 * two seat groups: hamlet-1 and hamlet-2 are in the first, with the receipts of series A; hamlet-3
 * and the gala are in the second, with series B. The provider has Stripe's rate limits.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1) // Before the shared cluster starts.
@Tag("release-long")
class SeasonIT {
  private static final String HAMLET_1 = "events/hamlet-1";
  private static final String HAMLET_2 = "events/hamlet-2";
  private static final String HAMLET_3 = "events/hamlet-3";
  private static final String GALA = "events/gala";
  private static final String FRIEND = "friend@example.org";

  private static final String FIGURES =
      """
      sales 17210.42, money kept 17313.42
      hamlet-1: 4505.42 for 158 tickets
      hamlet-2: 2405.00 for 70 tickets
      hamlet-3: 0.00 for 0 tickets
      gala: 10300.00 for 200 tickets
      VAT 1086.94 in 16623.92 at 7 %
      VAT 93.84 in 586.50 at 19 %
      card: 352 payments of 20508.42, 59 refunds of 3813.00
      terminal: 5 payments of 150.00, 0 refunds of 0.00
      cash: 18 payments of 638.00, 5 refunds of 170.00
      exchange: 2 payments of 134.00, 2 refunds of 134.00
      till: terminal 150.00, cash 638.00 in, 170.00 out, 568.00 expected, 563.00 counted, \
      difference -5.00
      owed 103.00: 67.00 returned by the bank, 36.00 at the counter
      A-000001 to A-000128: 119 receipts, 9 credit notes
      B-000001 to B-000313: 256 receipts, 57 credit notes
      """;

  @AutoClose private static final TestBeacon BEACON = new TestBeacon(System::currentTimeMillis);
  @AutoClose private static final TestWebhookReceiver RECEIVER = new TestWebhookReceiver();
  @AutoClose private static EndToEndFixture fixture;
  private static SandboxClient provider;
  private static SeasonOffice office;
  private static SeasonShop shop;
  private static SeasonCounter counter;
  private static SeasonBooks books;
  private static SeasonMail mail;
  private static SeasonOutages outages;

  private final SoftAssertions softly = new SoftAssertions();

  /** Those of the first row, in the order of their seats. */
  private final List<CardSale> firstSales = new ArrayList<>();

  /** Every booking of hamlet-1 with the codes that it had when it was sold. */
  private final List<Booking> printed = new ArrayList<>();

  private final List<CardSale> movedSales = new ArrayList<>();
  private final List<CardSale> cancelledSales = new ArrayList<>();

  @TempDir Path cliHome;

  @BeforeAll
  static void openTheHouse() throws IOException {
    fixture =
        EndToEndFixture.open(
            3,
            "usher.groups.seats = 2",
            "usher.payment { ways = [card, paypal, ideal], refund-periods.ideal = 20 s }",
            // A node's share of Stripe's limit.
            "usher.payment.requests-per-second = 6",
            // Times the fixture's scale, this is how long row 7 has to kill its node.
            "usher.raft { election-timeout-min = 1500 ms, election-timeout-max = 2000 ms }",
            "usher.rooms { beacon-url = \"%s\", beacon-delay = 1 s }"
                .formatted(BEACON.client().chain()));
    provider = fixture.sale().sandbox();
    office = new SeasonOffice(fixture);
    shop = new SeasonShop(fixture);
    counter = new SeasonCounter(fixture);
    books = new SeasonBooks(fixture);
    mail = new SeasonMail(fixture);
    outages = new SeasonOutages(fixture);
  }

  /** First, so that its receipts are the first of their series. */
  @Test
  @Order(1)
  void aSeasonAddsUp() throws Exception {
    provider.enableFault("rate-limit", Map.of());
    RECEIVER.subscribe(fixture.sale().operator());
    Stream.of(HAMLET_1, HAMLET_2, HAMLET_3).forEach(office::openHamlet);
    office.openGala(GALA);

    row(1, "+3364.00", this::standardSellsOut);
    row(2, "+653.92", this::nineRaceForACode);
    row(3, "+510.00", this::theCounterSells);
    row(4, "+72.00", this::twoOfThreeReservationsArePaid);
    row(5, "-128.00", this::ticketsAreReturnedWhileTheProviderIsDown);
    row(6, "+100.50", this::theWaitingListBuys);
    row(7, "+26.00", this::anExchangeLosesItsNode);
    row(8, "+2740.00", this::thePriceRisesDuringAHold);
    row(9, "-335.00", this::aPerformanceMoves);
    row(10, "+3498.00", this::theThirdPerformanceSells);
    row(11, "-3591.00", this::itIsCancelledAndLosesItsLeader);
    row(12, "+10300.00", this::theGalaSellsThroughAWaitingRoom);
    row(13, "0", this::aTicketIsTransferredAndAGuestErased);
    row(14, "0", this::theDoorsOpen);
    counter.closeShift("563.00");

    checkTotals("at the end");
    outages.restartAllNodes();
    checkTotals("after the restart");
    // The refund that the bank has returned is a finding of reconcile until finance has paid it.
    books.writeOff(cancelledSales.getLast().name());
    softly.check(fixture::assertSeatsAndMoneyAgree);
    softly.assertAll();
  }

  private interface Scene {
    void play() throws Exception;
  }

  private void row(int number, String sales, Scene scene) throws Exception {
    var before = books.sales();
    try {
      scene.play();
    } catch (Exception | AssertionError e) {
      softly.fail("row " + number + " did not end: " + Throwables.getStackTraceAsString(e));
      softly.assertAll();
    }
    softly
        .assertThat(books.sales().subtract(before))
        .as("sales of row " + number)
        .isEqualByComparingTo(sales);
  }

  private void standardSellsOut() {
    var seats = office.seats(HAMLET_1, "Standard");
    firstSales.addAll(shop.sell(seats.subList(0, 40), 2));
    firstSales.addAll(shop.sellToGuests(seats.subList(40, 80)));
    firstSales.addAll(shop.sell(seats.subList(80, 92), 2, "full", "reduced"));
    firstSales.addAll(shop.sellToGuests(seats.subList(92, 104), "full", "reduced"));
    firstSales.forEach(sale -> printed.add(sale.booking()));
    shop.joinWaitlist(pair(), HAMLET_1, "Standard", 2);
    shop.joinWaitlist(single(), HAMLET_1, "Standard", 1);
    mail.awaitSent();
  }

  private static Buyer pair() {
    return shop.regular(14);
  }

  private static Buyer single() {
    return shop.regular(15);
  }

  private void nineRaceForACode() {
    office.createCode(HAMLET_1, "Spring", "12.5", 16);
    var seats = office.seats(HAMLET_1, "Premium");

    List<Optional<CardSale>> results =
        Parallel.map(
            9,
            9,
            i -> shop.buyWithCode(shop.regular(i), seats.subList(2 * i, 2 * i + 2), "SPRING"));

    var sold = results.stream().flatMap(Optional::stream).map(CardSale::booking).toList();
    softly
        .assertThat(sold.stream().flatMap(booking -> booking.getLinesList().stream()))
        .map(line -> line.getSold().getPrice())
        .hasSize(16)
        .containsOnly(eur("40.87"));
    softly.assertThat(office.codes(HAMLET_1)).map(PromoCode::getSoldCount).containsExactly(16);
    printed.addAll(sold);
  }

  private void theCounterSells() {
    counter.openShift("100.00");
    printed.addAll(counter.sellForCash(office.seats(HAMLET_1, "Economy").subList(0, 20)));
    for (int slip = 1; slip <= 5; slip++) {
      printed.add(counter.sellYardByTerminal(HAMLET_1, 3, "000" + slip));
    }
    printed.add(counter.giveAway(office.seats(HAMLET_1, "Premium").subList(22, 24)));
  }

  private void twoOfThreeReservationsArePaid() {
    var seats = office.seats(HAMLET_1, "Economy");
    var forgotten = counter.reserve(seats.subList(20, 22), Duration.ofSeconds(5));
    for (var party : List.of(seats.subList(22, 24), seats.subList(24, 26))) {
      printed.add(counter.takeCashFor(counter.reserve(party, Duration.ofDays(1))));
    }
    await("the reservation lapses", () -> counter.read(forgotten).getCounter().getLapsed());
  }

  private void ticketsAreReturnedWhileTheProviderIsDown() throws Exception {
    mail.awaitSent();
    var oneByOne = firstSales.get(0);
    provider.enableFault("down", Map.of());
    try {
      for (var seat : oneByOne.booking().getSeatsList()) {
        softly.assertThat(oneByOne.giveBack(seat)).isEqualTo(eur("32"));
      }
      softly.assertThat(shop.wish(single(), HAMLET_1).getState()).isEqualTo(STATE_OFFERED);
      softly.assertThat(shop.wish(pair(), HAMLET_1).getState()).isEqualTo(STATE_WAITING);
      softly.assertThat(firstSales.get(1).giveBack()).isEqualTo(eur("64"));
      softly
          .assertThat(oneByOne.read().getRefundsList())
          .map(Refund::getState)
          .containsExactly(Refund.State.STATE_PENDING, Refund.State.STATE_PENDING);
    } finally {
      provider.enableFault("down", Map.of("times", "0"));
    }
    fixture.awaitSettlements();
  }

  private void theWaitingListBuys() {
    var one = shop.takeOffer(single(), HAMLET_1).booking();
    var two = shop.takeOffer(pair(), HAMLET_1).booking();

    softly.assertThat(one.getSeatsList()).containsExactly(firstSales.get(0).booking().getSeats(0));
    softly
        .assertThat(two.getSeatsList())
        .containsExactlyInAnyOrderElementsOf(firstSales.get(1).booking().getSeatsList());
    printed.addAll(List.of(one, two));
  }

  private void anExchangeLosesItsNode() {
    var old = firstSales.get(2).name();
    var exchange = counter.exchangeOf(old, office.seats(HAMLET_3, "Premium").subList(0, 2));

    outages.killAfterLock(counter, exchange);

    softly
        .assertThat(counter.read(old).getExchangesList())
        .as("the lock outlives its node")
        .map(BookingExchange::getLocked)
        .containsExactly(true);
    softly.assertThat(counter.exchange(exchange).getSums().getPayment()).isEqualTo(eur("26"));
    await("the lock ends", () -> !counter.read(old).getExchanges(0).getLocked());
    outages.startNodes();
  }

  private void thePriceRisesDuringAHold() {
    var seats = office.seats(HAMLET_2, "Standard");
    movedSales.addAll(shop.sell(seats.subList(0, 58), 2));
    var hold = shop.hold(shop.regular(13), seats.subList(58, 60));
    office.setStandardPrice(HAMLET_2, "36.50");
    softly.assertThat(shop.pay(shop.regular(13), hold).booking().getTotal()).isEqualTo(eur("67"));
    shop.sell(seats.subList(60, 80), 2);
  }

  private void aPerformanceMoves() {
    office.moveByAWeek(HAMLET_2);
    mail.awaitSent();
    for (var sale : movedSales.subList(0, 5)) {
      softly.assertThat(sale.giveBack()).isEqualTo(eur("67"));
    }
  }

  private void theThirdPerformanceSells() {
    var seats = office.seats(HAMLET_3, "Standard");
    cancelledSales.addAll(shop.sell(seats.subList(0, 100), 2));
    counter.sellForCash(office.seats(HAMLET_3, "Economy").subList(0, 10));
    softly.assertThat(cancelledSales.getFirst().giveBack(seats.getFirst())).isEqualTo(eur("32"));
  }

  private void itIsCancelledAndLosesItsLeader() throws Exception {
    var preview = office.previewCancellation(HAMLET_3);
    softly.assertThat(preview.getRefund()).isEqualTo(eur("3385"));
    softly.assertThat(preview.getPayout()).isEqualTo(eur("206"));

    mail.withoutServer(() -> outages.cancelAndKillLeader(office, HAMLET_3, SERIES_B, () -> {}));
    fixture.assertSeatsAndMoneyAgree();

    softly.assertThat(firstSales.get(2).read().getRefunded()).isEqualTo(eur("67"));
    var unlucky = cancelledSales.getLast();
    provider.finishRefund(ShortNames.id(unlucky.booking().getPayment()), "failed");
    await("the bank returns the refund", () -> unlucky.read().getRefundFailed());
    var due = new ArrayList<>(counter.payoutsDue(HAMLET_3));
    var staysAway = due.stream().filter(name -> counter.read(name).getUser().isEmpty()).findAny();
    due.remove(staysAway.orElseThrow());
    due.forEach(counter::payOut);
  }

  private void theGalaSellsThroughAWaitingRoom() throws Exception {
    long refusedBefore = provider.tooManyRequests();
    var room = new SeasonRoom(fixture, shop, GALA);
    var queue = room.draw(office.client(), shop.importAccounts("fan", 300));

    softly
        .assertThatThrownBy(() -> room.holdAnyPlace(shop.regular(0)))
        .isInstanceOfSatisfying(
            CallFailedException.class,
            e -> assertThat(e.reason()).isEqualTo("QUEUE_TURN_REQUIRED"));
    softly.assertThat(room.buyInTurn(queue)).isEqualTo(queue.subList(0, 200));

    var verified = room.verify(cliHome);
    softly.assertThat(verified.code()).as(verified.out() + verified.err()).isZero();
    softly.assertThat(verified.out()).contains("entries 1 to 300");
    softly.assertThat(provider.tooManyRequests() - refusedBefore).as("answers with 429").isZero();
  }

  private void aTicketIsTransferredAndAGuestErased() {
    var sender = firstSales.get(20);
    sender.transfer(sender.booking().getSeats(0), FRIEND);
    softly.assertThat(sender.read().getTickets(0).getCode()).isEmpty();

    var erased = firstSales.get(21);
    var before = counter.read(erased.name());
    softly.assertThat(counter.search(erased.buyer().email())).containsExactly(erased.name());
    shop.erase(erased);
    await("the address is gone", () -> counter.search(erased.buyer().email()).isEmpty());
    softly.assertThat(counter.read(erased.name())).isEqualTo(before);
  }

  private void theDoorsOpen() {
    var north = SeasonGate.setUp(counter.client(), HAMLET_1, "North door");
    var south = SeasonGate.setUp(counter.client(), HAMLET_1, "South door");
    var returned = codes(printed.subList(0, 2));
    var exchanged = codes(printed.subList(2, 3));
    var replaced = codes(printed.subList(20, 21)).subList(0, 1);
    var valid = new ArrayList<>(mail.codesSentTo(FRIEND));
    valid.addAll(codes(printed));
    Stream.of(returned, exchanged, replaced).forEach(valid::removeAll);
    softly.assertThat(valid).hasSize(158);

    softly
        .assertThat(Stream.of(returned, exchanged).flatMap(codes -> north.scan(codes).stream()))
        .map(ScanResult::getReason)
        .containsOnly("TICKET_CANCELLED");
    softly
        .assertThat(north.scan(replaced))
        .map(ScanResult::getReason)
        .containsOnly("TICKET_REPLACED");
    softly
        .assertThat(north.scan(valid.subList(0, 154)))
        .map(ScanResult::getOutcome)
        .containsOnly(ScanResult.Outcome.OUTCOME_ADMITTED);
    softly
        .assertThat(List.of(north.upload(valid.getLast()), south.upload(valid.getLast())))
        .containsExactly(ScanResult.Outcome.OUTCOME_ADMITTED, ScanResult.Outcome.OUTCOME_CONFLICT);
  }

  private static List<String> codes(List<Booking> bookings) {
    return bookings.stream()
        .flatMap(booking -> booking.getTicketsList().stream())
        .map(Ticket::getCode)
        .toList();
  }

  private void checkTotals(String when) {
    var attendance = GetAttendanceRequest.newBuilder().setParent(HAMLET_1).build();
    for (int node = 0; node < 3; node++) {
      var where = "node-" + (node + 1) + " " + when;
      softly
          .assertThat(books.atNode(node).figures())
          .as(where)
          .containsExactlyInAnyOrderElementsOf(FIGURES.lines().toList());
      var clerk = counter.client().startingAt(node);
      softly
          .assertThat(clerk.call(GateServiceGrpc.getGetAttendanceMethod(), attendance))
          .as(where)
          .extracting(
              Attendance::getTicketCount, Attendance::getInsideCount, Attendance::getConflictCount)
          .containsExactly(158, 155, 1);
    }
    // The provider counts the refund that the bank has returned, but not its amount.
    softly
        .assertThat(fixture.sale().ledgerTotals())
        .as("the provider " + when)
        .isEqualTo(new SandboxClient.LedgerTotals(0, 352, 20508_42, 60, 3813_00));
    softly
        .assertThat(mail.counts())
        .as("mail " + when)
        .isEqualTo(
            Map.of(
                "tickets",
                353L,
                "refund",
                10L,
                "owed",
                1L,
                "wish",
                2L,
                "sent",
                1L,
                "moved",
                40L,
                "cancelled",
                51L,
                "offer",
                2L,
                "transfer",
                1L));
    softly
        .assertThat(fixture.reconcile().getDifferencesList())
        .as("reconcile " + when)
        .singleElement()
        .matches(found -> found.getName().equals(cancelledSales.getLast().name()))
        .matches(found -> found.getDescription().startsWith("the refund has failed: 6700"));
    checkWebhooks(when);
    checkReplicas(when);
  }

  private void checkWebhooks(String when) {
    var records =
        books.records().stream()
            .map(record -> tuple(record.getGroup(), record.getNumber(), record.getType()))
            .toList();
    Poll.untilTrue(LONG_TIMEOUT, () -> RECEIVER.messages().size() >= records.size());
    softly
        .assertThat(RECEIVER.messages())
        .as("webhooks " + when)
        .map(each -> tuple(each.json().at("/data/group").asText(), each.number(), each.type()))
        .containsExactlyInAnyOrderElementsOf(records);
  }

  /** As {@code usher cluster verify}: three groups on three nodes. */
  private void checkReplicas(String when) {
    var verdicts =
        Poll.until(
            TIMEOUT,
            () ->
                Optional.of(verdicts())
                    .filter(all -> !all.contains(ReplicaDigest.Verdict.VERDICT_NO_ANSWER)));
    softly
        .assertThat(verdicts)
        .as("cluster verify " + when)
        .contains(Collections.nCopies(9, ReplicaDigest.Verdict.VERDICT_SAME));
  }

  private static List<ReplicaDigest.Verdict> verdicts() {
    return fixture
        .sale()
        .operator()
        .call(
            ClusterServiceGrpc.getVerifyConsistencyMethod(),
            VerifyConsistencyRequest.getDefaultInstance())
        .getGroupsList()
        .stream()
        .flatMap(group -> group.getReplicasList().stream())
        .map(ReplicaDigest::getVerdict)
        .toList();
  }

  @Test
  @Order(2)
  void aSeasonOfOrdersAddsUp() {
    outages.startNodes();
    new OrderStory(new ProcessStage(fixture)).play();
    fixture.assertSeatsAndMoneyAgree();
  }

  @Test
  void twentyThousandTicketsAreRefundedOnceWhileTheLeaderDiesAndAnotherEventSells() {
    outages.startNodes();
    fixture.assertSeatsAndMoneyAgree();
    var before = fixture.sale().ledgerTotals();
    var show = "events/arena-show";
    office.openArena(show);
    var sales = shop.sell(office.seats(show, "Seat"), 100);
    office.openHamlet("events/hamlet-4");
    var others = office.seats("events/hamlet-4", "Standard").subList(0, 20);

    outages.cancelAndKillLeader(office, show, SERIES_A, () -> shop.sell(others, 2));
    fixture.assertSeatsAndMoneyAgree();

    var result = office.cancel(show);
    assertThat(result.getTicketCount()).isEqualTo(20_000);
    assertThat(result.getRefund()).isEqualTo(eur("200000"));
    assertThat(Parallel.map(sales.size(), CONCURRENT_CALLS, i -> sales.get(i).read()))
        .hasSize(200)
        .allSatisfy(
            booking -> {
              assertThat(booking.getState()).isEqualTo(Booking.State.STATE_CANCELLED);
              assertThat(booking.getRefundsList())
                  .extracting(Refund::getState)
                  .containsExactly(Refund.State.STATE_MADE);
            });
    assertThat(fixture.sale().ledgerTotals())
        .isEqualTo(
            new SandboxClient.LedgerTotals(
                0,
                before.captures() + 210,
                before.capturedMinor() + 200_670_00,
                before.refunds() + 200,
                before.refundedMinor() + 200_000_00));
  }
}
