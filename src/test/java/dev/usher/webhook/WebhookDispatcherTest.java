package dev.usher.webhook;

import static dev.usher.app.testing.BooksFixture.FIRST_EVENT;
import static dev.usher.app.testing.BooksFixture.SECOND_EVENT;
import static dev.usher.app.testing.TestAccounts.ALICE;
import static dev.usher.app.testing.TestAccounts.BOX_OFFICE;
import static dev.usher.app.testing.TestAccounts.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.TestRandom;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.webhook.v1.ListWebhookEndpointsRequest;
import dev.usher.api.webhook.v1.ListWebhookEndpointsResponse;
import dev.usher.api.webhook.v1.WebhookEndpoint;
import dev.usher.api.webhook.v1.WebhookService;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.BooksFixture;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.cli.TestCli;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.integration.WebhookTable;
import dev.usher.directory.state.AccountDirectoryState;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.webhook.TestWebhookReceiver.Delivery;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real state machines, services and command line, with a dispatcher that the test runs. */
class WebhookDispatcherTest {
  private static final AddressRule LOOPBACK = AddressRule.listing(List.of("127.0.0.1"));

  @AutoClose private final BooksFixture books = new BooksFixture();
  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();

  /** The verifier wants the real time in a signature. Pauses follow the log's clock. */
  @AutoClose
  private final WebhookPoster poster = new WebhookPoster(LOOPBACK, InstantSource.system());

  private final EdgeFixture edge = books.edge;
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  @AutoClose private final WebhookDispatcher node = newNode(poster);
  @TempDir Path home;
  private int seat;
  private volatile Duration clockError = Duration.ZERO;

  @BeforeEach
  void open() throws IOException {
    Files.writeString(home.resolve("session.json"), "{\"token\": \"" + OPERATOR + "\"}");
    edge.system.setTime(System.currentTimeMillis());
    edge.accounts.logInAgain();
    books.open(FIRST_EVENT);
  }

  private WebhookDispatcher newNode(WebhookPoster itsPoster) {
    return new WebhookDispatcher(
        edge.seats,
        new AccountDirectoryClient(edge.system),
        itsPoster,
        TestRandom.environment(
            "webhooks", () -> Instant.ofEpochMilli(edge.first.time()).plus(clockError)),
        metrics);
  }

  private TestCli.Result run(String line) {
    return new TestCli(home)
        .withEnvironment("USHER_NODES", "127.0.0.1:" + edge.server.address().getPort())
        .run("", ("webhook " + line).split(" "));
  }

  private String usher(String line) {
    var result = run(line);
    assertThat(result.code()).as(result.err()).isZero();
    return result.out().strip();
  }

  private String subscribe(String options) {
    var secret = usher("create " + receiver.uri() + " --name CRM" + options);
    receiver.verifyWith(secret);
    return secret;
  }

  private Booking sell() {
    return books.book(ALICE, FIRST_EVENT, ++seat);
  }

  private static void deliver(WebhookDispatcher dispatcher) {
    dispatcher.dispatch().forEach(CompletableFuture::join);
  }

  private WebhookEndpoint status() {
    return edge.client
        .call(
            WebhookService.name + "/ListWebhookEndpoints",
            ListWebhookEndpointsRequest.getDefaultInstance(),
            ListWebhookEndpointsResponse.getDefaultInstance(),
            OPERATOR)
        .getWebhookEndpoints(0);
  }

  private long lastNumber() {
    return edge.first.readStale(view -> view.ledger().lastNumber()).toCompletableFuture().join();
  }

  @Test
  void anEndpointGetsTheNewRecordsOfItsTypesFromEveryGroupWithoutPersonalData() {
    books.open(SECOND_EVENT);
    sell();
    subscribe(" --type Sale,return");
    var booking = sell();
    books.update(Event.newBuilder().setName("events/" + FIRST_EVENT).setDisplayName("Lear"));
    books.giveBack(BOX_OFFICE, booking, "Mrs Smith is ill");
    deliver(node);
    var other = books.book(ALICE, SECOND_EVENT, 1);
    deliver(node);

    assertThat(receiver.messages())
        .extracting(each -> each.id().charAt(0) + " " + each.type() + " " + each.name())
        .containsExactly(
            "A sale " + booking.getName(),
            "A return " + booking.getName(),
            "B sale " + other.getName());
    assertThat(receiver.requests())
        .hasSize(3)
        .allSatisfy(each -> assertThat(each.body()).doesNotContain(ALICE, BOX_OFFICE, "Smith"));
    assertThat(usher("list")).contains("seats-0: 2 delivered, 0 waiting");
  }

  @Test
  void aSiteHearsOfItsRefundsWithItsOrderNumberAndOfItsErasedBuyers() {
    ApiScene.prepare(edge);
    var scene = new ApiScene(edge);
    subscribe(" --type sale,site_refund_due,buyer_erased");
    var buyer = scene.get("$siteBuyer");
    var exchange =
        "name: '$siteBooking' new_event: '$event' choice { best_available { count: 1 } }"
            + " seats: '$event/seats/A-10' request_id: 'x'";
    var exchanged = scene.field("clerk", "ExchangeTickets new_booking.name", exchange);
    scene.get("$siteReturn");
    deliver(node);
    var erasure = SeatCommand.newBuilder();
    erasure.getRecordErasedBuyersBuilder().addUserIds(buyer.substring("users/".length()));
    SeatGroups.propose(edge.first, "", erasure.build(), EdgeFixture.TIMEOUT)
        .toCompletableFuture()
        .join();
    deliver(node);

    assertThat(receiver.messages())
        .extracting(each ->
            String.join(
                " ", each.type(), each.name(), each.json().at("/data/buyer_order_number").asText()))
        .containsExactly(
            scene.fill("sale $siteBooking SHOP-$n"),
            scene.fill("sale " + exchanged + " SHOP-$n"),
            scene.fill("site_refund_due $siteBooking SHOP-$n"),
            "buyer_erased " + buyer + " ");
  }

  @Test
  void aNewLeaderRepeatsAtMostOneBatchUnderTheSameIds() throws InterruptedException {
    subscribe("");
    long first = lastNumber() + 1;
    for (int i = 0; i < 2 * WebhookLane.BATCH + 5; i++) {
      books.update(Event.newBuilder().setName("events/" + FIRST_EVENT).setDisplayName("Act " + i));
    }
    receiver.stopAnswering();
    var work = node.dispatch();
    receiver.await(each -> true);

    edge.first.setAvailable(false);
    receiver.answerAgain();
    work.forEach(CompletableFuture::join);
    edge.first.setAvailable(true);
    edge.first.reinstall(new SeatGroupState(0, ScratchFile.Factory.inTemporaryDirectory()));
    edge.system.reinstall(new AccountDirectoryState());
    try (var successor = newNode(poster)) {
      deliver(successor);
    }
    sell();
    deliver(node);

    assertThat(receiver.messages())
        .extracting(Delivery::number)
        .isEqualTo(LongStream.rangeClosed(first, lastNumber()).boxed().toList());
    assertThat(receiver.requests()).hasSize(receiver.messages().size() + 1);
  }

  @Test
  void aFailureThatAClockADayAheadHasTimedDelaysNothing() {
    subscribe("");
    sell();
    receiver.answerWith(503);
    clockError = Duration.ofDays(1);
    deliver(node);
    clockError = Duration.ZERO;
    receiver.answerWith(200);

    deliver(node);

    assertThat(receiver.requests()).hasSize(2);
    assertThat(status().getState()).isNotEqualTo(WebhookEndpoint.State.STATE_FAILING);
  }

  @Test
  void aFailingEndpointIsTriedAtLeastHourlyAndSwitchedOffAfterThreeDays() {
    subscribe("");
    var booking = sell();
    sell();
    receiver.answerWith(503);
    deliver(node);
    deliver(node);
    assertThat(receiver.requests()).hasSize(1);
    assertThat(usher("list")).contains("failing", "HTTP 503", "2 waiting", "Next try");

    for (int hours = 1; hours <= WebhookLane.MAX_FAILING.toHours(); hours++) {
      assertThat(metrics.get("usher.webhook.switched.off").gauge().value()).isZero();
      assertThat(metrics.get("usher.webhook.delay").gauge().value()).isEqualTo(3600 * (hours - 1));
      assertThat(node.problems().behind()).hasSize(hours == 1 ? 0 : 1);
      books.advanceTime(Duration.ofHours(1));
      deliver(node);
    }
    receiver.answerWith(200);
    books.advanceTime(Duration.ofHours(1));
    deliver(node);

    assertThat(receiver.requests())
        .hasSize(73)
        .extracting(Delivery::name)
        .containsOnly(booking.getName());
    assertThat(status().getState()).isEqualTo(WebhookEndpoint.State.STATE_SWITCHED_OFF);
    assertThat(metrics.get("usher.webhook.switched.off").gauge().value()).isOne();
    assertThat(node.problems().switchedOff()).hasSize(1);

    usher("resume CRM");
    deliver(node);
    assertThat(node.problems()).isEqualTo(WebhookDispatcher.WebhookProblems.NONE);
    assertThat(receiver.messages()).hasSize(2);
    assertThat(status().getState()).isEqualTo(WebhookEndpoint.State.STATE_ACTIVE);
  }

  @Test
  void anEndpointResumesFromAnyRecord() {
    subscribe("");
    sell();
    sell();
    deliver(node);
    var sent = receiver.requests().getLast();

    usher("resume CRM --group seats-0 --first " + sent.number());
    deliver(node);
    assertThat(receiver.requests())
        .hasSize(3)
        .last()
        .matches(again -> again.body().equals(sent.body()));

    sell();
    usher("resume CRM --from 2099-01-01T00:00");
    var next = sell();
    deliver(node);
    assertThat(receiver.requests())
        .hasSize(4)
        .last()
        .matches(each -> each.name().equals(next.getName()));
    assertThat(run("resume CRM --group seats-0 --first 99").err()).contains("must be 1 to");
    assertThat(run("resume CRM --first 1").err()).contains("seats-0, seats-1");
  }

  @Test
  void aSilentReceiverDelaysNeitherSalesNorOtherEndpoints() throws InterruptedException {
    subscribe("");
    try (var silent = new TestWebhookReceiver()) {
      silent.verifyWith(usher("create " + silent.uri()));
      silent.stopAnswering();
      var booking = sell();
      var work = node.dispatch();
      silent.await(each -> true);

      receiver.await(each -> each.name().equals(booking.getName()));
      sell();
      assertThat(work).anyMatch(lane -> !lane.isDone());
      silent.answerAgain();
      work.forEach(CompletableFuture::join);
    }
  }

  @Test
  void aTryEndsAtItsTimeoutAndFollowsNoRedirect() {
    subscribe("");
    receiver.answerWith(307);
    assertThat(run("test CRM").out()).contains("HTTP 307; redirects are not followed");
    assertThat(receiver.requests()).singleElement().matches(each -> each.type().equals("test"));

    receiver.stopAnswering();
    var endpoint =
        edge.system.readStale(AccountDirectoryView::webhookEndpoints).toCompletableFuture().join();
    var message = WebhookMessage.test("", Instant.now());
    assertThat(poster.post(endpoint.getFirst(), message, Duration.ofMillis(100)))
        .contains("no answer in time");
  }

  @Test
  @Tag("slow")
  void aMessageGoesByHttpsOnlyOnceTheNodeTrustsTheReceiver() throws Exception {
    var authority = new TestAuthority();
    var certificate = authority.server("127.0.0.1", Instant.now().plus(Duration.ofDays(1)));
    try (var secure = new TestWebhookReceiver(Optional.of(certificate));
        var trusting = new WebhookPoster(LOOPBACK, InstantSource.system(), authority.trust());
        var restarted = newNode(trusting)) {
      secure.verifyWith(usher("create " + secure.uri()));
      var booking = sell();

      deliver(node);
      assertThat(secure.requests()).isEmpty();
      assertThat(usher("list")).contains("failing", "certificate is not trusted");

      books.advanceTime(Duration.ofSeconds(10));
      deliver(restarted);
      assertThat(secure.messages()).extracting(Delivery::name).containsExactly(booking.getName());
      assertThat(status().getState()).isEqualTo(WebhookEndpoint.State.STATE_ACTIVE);
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.2, 1, is for another host", "127.0.0.1, -1, has expired"})
  void aTrustedAuthorityDoesNotMakeUpForAWrongCertificate(String host, int daysLeft, String cause)
      throws Exception {
    var authority = new TestAuthority();
    var certificate = authority.server(host, Instant.now().plus(Duration.ofDays(daysLeft)));
    try (var secure = new TestWebhookReceiver(Optional.of(certificate));
        var trusting = new WebhookPoster(LOOPBACK, InstantSource.system(), authority.trust());
        var sender = newNode(trusting)) {
      secure.verifyWith(usher("create " + secure.uri()));
      sell();

      deliver(sender);

      assertThat(secure.requests()).isEmpty();
      assertThat(usher("list")).contains("failing", "certificate " + cause);
    }
  }

  @Test
  void theOldSecretSignsForADayAfterARotationAndNeitherIsShownAgain() throws IOException {
    var oldSecret = subscribe("");
    var newSecret = usher("rotate CRM");
    usher("test CRM");

    var delivery = receiver.requests().getFirst();
    assertThat(List.of(oldSecret, newSecret))
        .doesNotHaveDuplicates()
        .allMatch(delivery::isSignedWith);
    var endpoint =
        edge.system.readStale(AccountDirectoryView::webhookEndpoints).toCompletableFuture().join();
    var dayLater = Instant.ofEpochMilli(edge.system.time()).plus(Duration.ofDays(1));
    assertThat(WebhookMessage.test("", dayLater).headers(endpoint.getFirst(), dayLater))
        .hasEntrySatisfying("webhook-signature", text -> assertThat(text).doesNotContain(" "));
    assertThat(usher("list -o json") + usher("update CRM --type sale -o json") + edge.auditLog())
        .contains("RotateWebhookSecret")
        .doesNotContain(oldSecret.substring(6), newSecret.substring(6), "whsec_");
  }

  @Test
  void aDeletedEndpointGetsNothingAndLeavesNoCursor() {
    subscribe("");
    deliver(node);
    sell();
    usher("delete " + receiver.uri());
    deliver(node);

    assertThat(receiver.requests()).isEmpty();
    assertThat(edge.first.readStale(SeatGroupView::webhookCursors)).isCompletedWithValue(List.of());
  }

  @Test
  void thereAreAtMostSixteenEndpointsOfKnownTypes() {
    assertThat(run("create " + receiver.uri() + " --type sold").err()).contains("sale, return");
    for (int i = 0; i < WebhookTable.MAX_ENDPOINTS; i++) {
      usher("create " + receiver.uri());
    }
    assertThat(run("create " + receiver.uri()).err()).contains("16 webhook endpoints");
  }
}
