package dev.usher.e2e;

import static dev.usher.api.booking.v1.Booking.State.STATE_COMMITTED;
import static dev.usher.api.booking.v1.Booking.State.STATE_CONFIRMED;
import static dev.usher.api.payment.v1.PendingSettlement.Kind.KIND_CAPTURE;
import static dev.usher.api.payment.v1.PendingSettlement.Kind.KIND_VOID;
import static dev.usher.e2e.EndToEndFixture.LONG_TIMEOUT;
import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.DrainMemberRequest;
import dev.usher.api.cluster.v1.UndrainMemberRequest;
import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.api.payment.v1.CheckPaymentSetupRequest;
import dev.usher.api.payment.v1.CheckPaymentSetupResponse.Finding;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.api.webhook.v1.DeleteWebhookEndpointRequest;
import dev.usher.api.webhook.v1.WebhookServiceGrpc;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.Terminal;
import dev.usher.document.TestPdfs;
import dev.usher.e2e.InterruptedPurchases.Payment;
import dev.usher.mail.TestInbox;
import dev.usher.tools.load.LoadRun;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.CheckList.Check;
import dev.usher.tools.scenario.Parallel;
import dev.usher.tools.scenario.Poll;
import dev.usher.webhook.TestWebhookReceiver;
import dev.usher.webhook.TestWebhookReceiver.Delivery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster sells through every kind of kill: of its leader, of a node with sagas or pages, and of
 * all nodes. Several checks share a kill, because a restart takes longer than they do. Each test
 * also runs alone. Rows are those of the crash matrix in docs/internals/bookings.md.
 */
@OnThreeNodes
@Order(Integer.MAX_VALUE) // Its last tests change a setting.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutageSeasonIT {
  private static final String EARLY_CLEANUP = "usher.booking.orphan-authorization-age = 5 s";

  /** Time for the test to act, well below the cluster's election timeout. */
  private static final Duration BRIEFLY = Duration.ofSeconds(2);

  private static LeaderKills leaders;

  private final EndToEndFixture fixture;

  OutageSeasonIT(EndToEndFixture fixture) {
    this.fixture = fixture;
  }

  @BeforeAll
  static void watchLeaders(EndToEndFixture fixture) {
    leaders = new LeaderKills(fixture);
  }

  /** The sandbox sends an event to one node, so some of these checks get it from another. */
  @Test
  @Order(0)
  void theSetUpCheckPassesOnEveryNode() {
    var request = CheckPaymentSetupRequest.newBuilder().setAmount(fixture.sale().price()).build();
    for (int node = 0; node < 3; node++) {
      var report =
          fixture
              .sale()
              .operator()
              .startingAt(node)
              .withAttemptTimeout(EndToEndFixture.TIMEOUT)
              .call(PaymentServiceGrpc.getCheckPaymentSetupMethod(), request);

      assertThat(report.getFindingsList())
          .anyMatch(finding -> finding.getSubject().equals("webhook"))
          .allMatch(finding -> finding.getStatus() == Finding.Status.STATUS_OK);
    }
    fixture.assertSeatsAndMoneyAgree();
  }

  @Test
  @Order(1)
  void failoverLetsBookingsContinueAndTheOldLeaderCatchUp() throws Exception {
    var buyers = fixture.sharedBuyers(2);
    var seats = Stream.generate(fixture::freshSeat).limit(3).toList();
    var before = buyers.getFirst().book(fixture.event(), seats.get(0));
    var old = leaders.current();
    // A client of the killed node only sees a delay.
    var atTheLeader = buyers.getLast().startingAt(fixture.indexOf(old.id()));
    var inFlight = new FutureTask<>(() -> atTheLeader.book(fixture.event(), seats.get(1)));
    Thread.startVirtualThread(inFlight);

    var next = leaders.kill(old);

    assertThat(inFlight.get().getSeatsList()).containsExactly(seats.get(1));
    var after =
        buyers.getLast().startingAt(fixture.indexOf(next.id())).book(fixture.event(), seats.get(2));
    assertThat(after.getSeatsList()).containsExactly(seats.get(2));
    assertThat(fixture.bookedSeats()).containsExactlyInAnyOrderElementsOf(seats);
    fixture.confirmed(buyers.getFirst(), before);
    fixture.confirmed(buyers.getLast(), after);
    awaitPayments(0, 3);
    leaders.assertReturnsAsFollower(old, next);
  }

  /** G19 and G23. */
  @Test
  @Order(2)
  void mailAndWebhooksThatWaitAreDeliveredByTheNextLeader() throws Exception {
    var operator = fixture.sale().operator();
    var buyer =
        Buyer.create(
            fixture.sale().anonymous(), "outage@example.org", "A buyer", TestCard.OK.card());
    var other = fixture.sharedBuyers(1).getFirst();
    try (var receiver = new TestWebhookReceiver()) {
      var endpoint = receiver.subscribe(operator, "sale");
      receiver.stopAnswering();
      fixture.mail().stop();
      var sold = new ArrayList<>(List.of(buy(buyer), buy(other)));
      var unanswered = receiver.await(each -> true);
      var mailStatus =
          operator.call(
              MailServiceGrpc.getGetMailStatusMethod(), GetMailStatusRequest.getDefaultInstance());
      assertThat(mailStatus.getGroups(0).getBacklogCount()).isPositive();
      var old = leaders.current();

      var next = leaders.kill(old);
      receiver.answerAgain();
      fixture.mail().start();

      assertTicketsArrive(buyer, sold.getFirst(), fixture.node(next.id()));
      sold.add(buy(other));
      receiver.await(each -> each.name().equals(sold.getLast().getName()));
      operator.call(
          WebhookServiceGrpc.getDeleteWebhookEndpointMethod(),
          DeleteWebhookEndpointRequest.newBuilder()
              .setName(endpoint.getName())
              .setRequestId(sold.getLast().getName())
              .build());
      assertThat(receiver.messages())
          .map(Delivery::name)
          .isEqualTo(sold.stream().map(Booking::getName).toList());
      assertThat(receiver.requests())
          .filteredOn(each -> each.id().equals(unanswered.id()))
          .hasSizeGreaterThan(1);
      leaders.assertReturnsAsFollower(old, next);
    }
    for (var node : nodes()) {
      assertThat(node.runDir().resolve("node.log")).content(UTF_8).doesNotContain("whsec_", "usk_");
    }
    fixture.assertSeatsAndMoneyAgree();
  }

  private void assertTicketsArrive(Buyer buyer, Booking booking, ProcessSpec node)
      throws Exception {
    var mail = fixture.mail().await(buyer.email(), "tickets");
    var pdf = TestPdfs.attachment(mail, ".pdf");
    assertThat(TestPdfs.qrCodes(pdf))
        .isEqualTo(booking.getTicketsList().stream().map(Ticket::getCode).toList());
    assertThat(TestPdfs.text(pdf))
        .contains(booking.getNumber(), booking.getReceipts(0).getNumber());
    // As a page does that was opened by the mail's link.
    var method = "/usher.booking.v1.BookingService/GetBookingPdf";
    var download =
        HttpRequest.newBuilder(URI.create("http://" + node.clientAddress() + method))
            .header("Content-Type", "application/json")
            .header("usher-link", URI.create(TestInbox.links(mail.text()).getFirst()).getFragment())
            .POST(HttpRequest.BodyPublishers.ofString("{\"name\": \"" + booking.getName() + "\"}"));
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      assertThat(http.send(download.build(), HttpResponse.BodyHandlers.ofString()).body())
          .contains("tickets-" + booking.getNumber() + ".pdf");
    }
  }

  /**
   * The clients of docs/examples book through a drain, a frozen leader and a killed one. That is
   * the third killed leader in a row, and the terms of all three are checked.
   */
  @Test
  @Order(3)
  void electionsGiveEveryTermOneLeaderAndTheExamplesPayOnce(@TempDir Path logs) throws Exception {
    try (var examples = new ExampleBuyers(fixture, logs)) {
      examples.raceForOneSeat();

      bookWhileANodeIsDrained(examples);
      bookWhileTheLeaderIsFrozen(examples);
      bookWhileTheLeaderIsKilled(examples);

      examples.assertRepeatedOrdersGetTheSameBookings();
      examples.assertAnInvalidRequestIsNotRepeated();
      assertThat(fixture.bookedSeats())
          .containsExactlyInAnyOrderElementsOf(examples.confirmedSeats());
      awaitPayments(0, examples.confirmedSeats().size());
    }
    fixture.assertSeatsAndMoneyAgree();
    leaders.assertEveryTermHadOneLeader();
    ExampleClient.assumeAllLanguagesRan();
  }

  /** An example calls the nodes in turn, so one of its three orders meets the drained node. */
  private void bookWhileANodeIsDrained(ExampleBuyers examples) {
    var operator = fixture.sale().operator().withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT);
    var name = "nodes/" + aFollower().name();
    operator.call(
        ClusterServiceGrpc.getDrainMemberMethod(),
        DrainMemberRequest.newBuilder().setName(name).build());
    try {
      examples.order(3);
      examples.awaitConfirmations();
    } finally {
      operator.call(
          ClusterServiceGrpc.getUndrainMemberMethod(),
          UndrainMemberRequest.newBuilder().setName(name).build());
    }
  }

  /** When the node resumes, it reads requests that the examples have since repeated elsewhere. */
  private void bookWhileTheLeaderIsFrozen(ExampleBuyers examples) {
    var leader = fixture.node(leaders.current().id());
    fixture.cluster().freeze(leader);
    try {
      examples.order(3);
      examples.awaitConfirmations();
    } finally {
      fixture.cluster().resume(leader);
    }
    leaders.awaitAgreement();
    await("the node serves again", () -> fixture.cluster().notReadyReason(leader).isEmpty());
  }

  /** The provider has authorized each payment, and answers after the examples' deadline of 10 s. */
  private void bookWhileTheLeaderIsKilled(ExampleBuyers examples) throws Exception {
    try (var sagas = new StalledSagas(fixture, aFollower())) {
      sagas.enable("slow", "authorize", ExampleClient.LANGUAGES.size(), Duration.ofSeconds(12));
      examples.order(2);
      sagas.awaitUsedUp("slow");
    }
    var old = leaders.current();
    var next = leaders.kill(old);
    examples.awaitConfirmations();
    leaders.assertReturnsAsFollower(old, next);
  }

  /** Rows 3 to 5 and 8 to 10. All include row 7: the client gets no response. */
  @Test
  @Order(4)
  void aNodeDiesWithASagaAtEveryStepOfItsMoney() throws Exception {
    var buyers = fixture.sharedBuyers(7);
    var home = aFollower();
    try (var sagas = new StalledSagas(fixture, home)) {
      var row3 = sagas.stall(buyers.get(0), "timeout-before", "authorize", TIMEOUT);
      awaitPayments(0, 0);
      var row4 = sagas.stall(buyers.get(1), "timeout-after", "authorize", TIMEOUT);
      awaitPayments(1, 0);
      var row5 = sagas.stall(buyers.get(2), "slow", "authorize", TIMEOUT);
      awaitPayments(2, 0);
      var row10 = sagas.stall(buyers.get(3), "timeout-after", "capture", TIMEOUT);
      awaitPayments(2, 1);
      // From here on, the leader cannot settle in a saga's place either.
      sagas.enable("timeout-before", "capture,cancel", 1000, TIMEOUT);
      var row9 = sagas.start(buyers.get(4), fixture.freshSeat());
      awaitPayments(3, 1);
      var row8 = sagas.stall(buyers.get(5), "slow", "authorize", BRIEFLY);
      var rivalsHold = buyers.get(6).hold(fixture.event(), row8.seat());
      await("the void is in the log", () -> fixture.pendingSettlements().contains(KIND_VOID));

      sagas.hangUp();
      fixture.cluster().kill(home);

      assertThat(payments()).as("payments at the kill").isEqualTo(new Payments(4, 1));
      assertThat(fixture.bookedSeats()).containsExactlyInAnyOrder(row9.seat(), row10.seat());
      assertThat(fixture.pendingSettlements())
          .containsExactlyInAnyOrder(KIND_VOID, KIND_CAPTURE, KIND_CAPTURE);
      fixture.sale().sandbox().enableFault("none", Map.of());
      for (var order : List.of(row3, row4, row5, row9, row10)) {
        assertThat(sagas.repeat(order).getState()).isIn(STATE_COMMITTED, STATE_CONFIRMED);
      }
      assertThatExceptionOfType(CallFailedException.class)
          .isThrownBy(() -> sagas.repeat(row8))
          .matches(refusal -> refusal.reason().equals("SEAT_UNAVAILABLE"));
      buyers.get(6).bookHold(rivalsHold);
    }
    awaitPayments(0, 6);
    fixture.assertSeatsAndMoneyAgree();
  }

  /** Row 15: the coordinator is suspended, and resumes after another node has finished its saga. */
  @Test
  @Order(5)
  void aCoordinatorThatWasStoppedComesTooLate() throws Exception {
    var buyer = fixture.sharedBuyers(1).getFirst();
    var home = aFollower();
    try (var sagas = new StalledSagas(fixture, home)) {
      var order = sagas.stall(buyer, "slow", "authorize", BRIEFLY);
      awaitPayments(1, 0);

      fixture.cluster().freeze(home);
      try {
        sagas.hangUp();
        assertThat(fixture.stateOf(order.seat())).isEqualTo(Seat.State.STATE_FREE);
        assertThat(sagas.repeat(order).getSeatsList()).containsExactly(order.seat());
        awaitPayments(0, 1);
      } finally {
        fixture.cluster().resume(home);
      }
    }

    fixture.startAll();
    fixture.assertSeatsAndMoneyAgree();
    assertThat(payments()).isEqualTo(new Payments(0, 1));
  }

  @Test
  @Order(6)
  @Tag("more-cases")
  void aHoldAndPaymentsOutliveTheNodeThatServedTheirPages() throws Exception {
    var page = fixture.browser().open(fixture.site() + "/" + fixture.event());
    BrowserBuyer.click(page, "Find the best seats");
    BrowserBuyer.click(page, "Reserve 2 seats");
    page.frameLocator(".card-form").locator("#number").waitFor();
    page.getByText("Your seats are reserved").first().waitFor();

    InterruptedPurchases.playAcross(
        fixture,
        Payment.PLAIN,
        () -> {
          fixture.cluster().kill(nodes().getLast());
          page.getByText("Another server has taken over").waitFor();
          BrowserBuyer.pay(page, BrowserBuyer.GOOD_CARD);
          page.locator(".ticket").first().waitFor();
          assertThat(page.locator(".ticket").count()).isEqualTo(2);
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"THREE_D_SECURE", "SILENT_PROVIDER"})
  @Order(7)
  @Tag("release-long")
  void unfinishedPaymentsOutliveTheNodeThatServedTheirPages(Payment payment) throws Exception {
    InterruptedPurchases.playAcross(
        fixture, payment, () -> fixture.cluster().kill(nodes().getLast()));
  }

  /** A short {@code usher load}. */
  @Test
  @Order(8)
  void seatsAndMoneyAgreeAfterALoadWithDeclinesSilencesAndKilledLeaders() {
    var settings = new LoadRun.LoadSettings(300, 32, 0.05, 0.05, 0.05, Duration.ofSeconds(4));
    var terminal = Terminal.ofProcess();
    var sale = fixture.sale();

    var report =
        new LoadRun(
                settings,
                fixture.cluster(),
                sale.anonymous(),
                sale.operator(),
                new ProgressDisplay(terminal, System.err))
            .run(sale.price(), TestCard.OK.card(), TestCard.DECLINED.card());

    assertThat(report.checks())
        .isNotEmpty()
        .allSatisfy(check -> assertThat(check).matches(Check::passed));
    assertThat(report.outages()).isNotEmpty();
    assertThat(report.providerTimeouts()).isEqualTo(15);
    assertThat(report.outcomes())
        .containsOnlyKeys("booked", "refused: PAYMENT_DECLINED", "refused: SEAT_UNAVAILABLE")
        .containsEntry("refused: PAYMENT_DECLINED", 15L)
        .containsEntry("refused: SEAT_UNAVAILABLE", 15L);
  }

  /** With row 6: the followers die first, so only the leader gets the last command into its log. */
  @Test
  @Order(9)
  void acknowledgedBookingsAndACommitThatNoMajorityHasOutliveAllNodes() throws Exception {
    var buyers = fixture.sharedBuyers(4);
    var seats = Stream.generate(fixture::freshSeat).limit(20).toList();
    List<Booking> bookings =
        Parallel.map(20, 4, i -> buyers.get(i % 4).book(fixture.event(), seats.get(i)));
    awaitPayments(0, 20);
    var leader = fixture.node(leaders.lasting().id());
    var followers = nodes().stream().filter(node -> !node.equals(leader)).toList();
    try (var sagas = new StalledSagas(fixture, leader)) {
      var last = sagas.stall(buyers.getFirst(), "slow", "authorize", BRIEFLY);
      followers.forEach(fixture.cluster()::kill);
      awaitPayments(1, 20);
      var payment = new ProviderAccount(fixture.cluster().layout()).newestPayment();
      await("the commit is in the leader's log", () -> logNames(leader, payment));

      sagas.hangUp();
      fixture.cluster().kill(leader);

      assertThat(followers).noneMatch(follower -> logNames(follower, payment));
      ClusterLayoutWriter.withSettings(fixture.cluster().layout(), EARLY_CLEANUP);
      // Of these two only the old leader can win, so its entry is committed before any cleanup.
      fixture.cluster().restartWithoutWaiting(followers.getFirst());
      fixture.cluster().restart(leader, progress -> {});
      // Sessions are replicated too, so the buyers continue without a new login.
      assertThat(sagas.repeat(last).getSeatsList()).containsExactly(last.seat());
      fixture.startAll();
      assertThat(fixture.bookedSeats()).containsAll(seats).contains(last.seat()).hasSize(21);
    }
    for (int i = 0; i < seats.size(); i++) {
      assertThat(fixture.confirmed(buyers.get(i % 4), bookings.get(i)).getSeatsList())
          .containsExactly(seats.get(i));
    }
    buy(buyers.getFirst());
    awaitPayments(0, 22);
    fixture.assertSeatsAndMoneyAgree();
  }

  private static boolean logNames(ProcessSpec node, String payment) {
    try (var files = Files.list(node.dataDir().resolve("log"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(payment)) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Rows 5 to 10, for clients that never ask again. At least three are at row 5. */
  @Test
  @Order(10)
  void otherNodesSettleThePaymentsOfAKilledNode() throws Exception {
    fixture.require(EARLY_CLEANUP);
    var buyers = fixture.sharedBuyers(12);
    var seats = Stream.generate(fixture::freshSeat).limit(buyers.size()).toList();
    var home = aFollower();
    try (var sagas = new StalledSagas(fixture, home)) {
      sagas.enable("slow", "authorize", 3, TIMEOUT);
      for (int i = 0; i < buyers.size(); i++) {
        sagas.start(buyers.get(i), seats.get(i));
      }
      await("a saga gets past the three", () -> payments().open() + payments().captured() > 3);
    }

    fixture.cluster().kill(home);

    assertThat(payments().open()).isGreaterThanOrEqualTo(3);
    await(
        "every authorization is captured for a booked seat or voided",
        () -> payments().equals(new Payments(0, fixture.bookedSeats().size())));
  }

  private Booking buy(Buyer buyer) {
    var seat = fixture.freshSeat();
    var booking = fixture.confirmed(buyer, buyer.book(fixture.event(), seat));
    assertThat(booking.getSeatsList()).containsExactly(seat);
    return booking;
  }

  private List<ProcessSpec> nodes() {
    return fixture.cluster().layout().nodes();
  }

  private ProcessSpec aFollower() {
    return nodes().get((fixture.indexOf(leaders.current().id()) + 1) % 3);
  }

  /** Those at the provider for this test's event. */
  private record Payments(int open, int captured) {}

  private Payments payments() {
    var totals = fixture.sale().sandbox().ledgerTotals("EUR", fixture.event());
    return new Payments(totals.openAuthorizations(), totals.captures());
  }

  private void awaitPayments(int open, int captured) {
    var expected = new Payments(open, captured);
    Poll.untilTrue(LONG_TIMEOUT, () -> payments().equals(expected));
    assertThat(payments()).isEqualTo(expected);
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Poll.untilTrue(LONG_TIMEOUT, condition)).as(what).isTrue();
  }
}
