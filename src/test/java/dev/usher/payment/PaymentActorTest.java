package dev.usher.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.environment.Environment;
import dev.usher.house.world.EventLoop;
import dev.usher.house.world.SimulatedActors;
import dev.usher.house.world.SimulatedProcess;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.Lookup;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.NotSent;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.PaymentProvider.SettlementOutcome;
import dev.usher.payment.sandbox.SandboxFixture;
import dev.usher.payment.stripe.HttpStripeTransport;
import dev.usher.payment.stripe.StripeProvider;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, unit = TimeUnit.SECONDS)
class PaymentActorTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(20);

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
  }

  /** Accepts connections and never answers. */
  private static final class SilentServer implements AutoCloseable {
    final ServerSocket server;
    final StripeProvider provider;

    SilentServer() throws IOException {
      server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      var url = URI.create("http://127.0.0.1:" + server.getLocalPort());
      provider =
          new StripeProvider(
              new StripeProvider.StripeSettings(
                  url,
                  SandboxFixture.SECRET,
                  SandboxFixture.CLUSTER,
                  SandboxFixture.RETURN_URL,
                  TIMEOUT,
                  List.of()));
    }

    @Override
    public void close() throws IOException {
      provider.close();
      server.close();
    }
  }

  /** Records the calls and answers none of them until told to. */
  private static final class HeldProvider {
    final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    final Queue<CompletableFuture<Object>> answers = new ConcurrentLinkedQueue<>();
    final PaymentProvider provider =
        (PaymentProvider)
            Proxy.newProxyInstance(
                PaymentProvider.class.getClassLoader(),
                new Class<?>[] {PaymentProvider.class},
                (proxy, method, arguments) -> {
                  var answer = new CompletableFuture<Object>();
                  answers.add(answer);
                  calls.add(method.getName());
                  return answer;
                });

    String nextCall() throws InterruptedException {
      return calls.take();
    }

    void answerOne() {
      answers.remove().complete(new OutcomeUnknown("held"));
    }
  }

  private static TestProbe<PaymentProvider.AuthorizeOutcome> authorize(
      ActorRef<PaymentActor.Request> payments, Duration timeout) {
    TestProbe<PaymentProvider.AuthorizeOutcome> probe = KIT.createTestProbe();
    payments.tell(
        new PaymentActor.Authorize(
            SandboxFixture.authorization("b1", 1, "pm_1"), timeout, probe.getRef()));
    return probe;
  }

  private static TestProbe<SettlementOutcome> capture(
      ActorRef<PaymentActor.Request> payments, String id, Duration timeout) {
    TestProbe<SettlementOutcome> probe = KIT.createTestProbe();
    payments.tell(
        new PaymentActor.Capture(id, "b-" + id, OptionalLong.empty(), timeout, probe.getRef()));
    return probe;
  }

  @Test
  void itAnswersWithTheProvidersOwnOutcomes(@TempDir Path dir) {
    try (var sandbox = SandboxFixture.open(dir)) {
      var payments = KIT.spawn(PaymentActor.create(sandbox.provider));
      TestProbe<PaymentProvider.AuthorizeOutcome> authorized = KIT.createTestProbe();
      payments.tell(
          new PaymentActor.Authorize(
              SandboxFixture.authorization("b1", 1, sandbox.method()),
              TIMEOUT,
              authorized.getRef()));
      var id = ((Authorized) authorized.receiveMessage(TIMEOUT)).paymentId();
      TestProbe<SettlementOutcome> settled = KIT.createTestProbe();
      payments.tell(
          new PaymentActor.Capture(id, "b1", OptionalLong.empty(), TIMEOUT, settled.getRef()));
      var captured = ((Settled) settled.receiveMessage(TIMEOUT)).payment();
      TestProbe<Lookup<List<Payment>>> found = KIT.createTestProbe();
      payments.tell(new PaymentActor.FindByBooking("b1", TIMEOUT, found.getRef()));

      assertThat(captured.state()).isEqualTo(PaymentState.CAPTURED);
      assertThat(found.receiveMessage(TIMEOUT)).isEqualTo(new Found<>(List.of(captured)));
    }
  }

  @Test
  void aCallToAHungProviderTimesOut() throws IOException {
    try (var hung = new SilentServer()) {
      var payments = KIT.spawn(PaymentActor.create(hung.provider));
      var outcome = capture(payments, "pi_1", SHORT_TIMEOUT).receiveMessage(TIMEOUT);
      TestProbe<Lookup<Optional<Payment>>> found = KIT.createTestProbe();
      payments.tell(new PaymentActor.Find("pi_1", SHORT_TIMEOUT, found.getRef()));

      assertThat(outcome)
          .isEqualTo(new OutcomeUnknown("the payment provider did not answer in time"));
      assertThat(found.receiveMessage(TIMEOUT)).isInstanceOf(LookupFailed.class);
    }
  }

  @Test
  void aHungProviderGetsNoFurtherCalls() throws IOException {
    try (var hung = new SilentServer()) {
      var payments =
          KIT.spawn(PaymentActor.create(hung.provider, new PaymentActor.Limits(1, 1, 0)));
      capture(payments, "pi_1", SHORT_TIMEOUT).receiveMessage(TIMEOUT);
      var waiting = capture(payments, "pi_2", TIMEOUT);
      var tooMany = capture(payments, "pi_3", TIMEOUT).receiveMessage(TIMEOUT);

      assertThat(tooMany).isEqualTo(new OutcomeUnknown("too many payment requests are queued"));
      // The first is still in flight after its caller timed out, so the second was not sent yet.
      hung.server.accept().close();
      hung.server.accept().close();
      assertThat(waiting.receiveMessage(TIMEOUT)).isInstanceOf(OutcomeUnknown.class);
    }
  }

  @Test
  void aQueuedCallThatTimesOutLeavesTheQueue() throws IOException {
    try (var hung = new SilentServer()) {
      var payments =
          KIT.spawn(PaymentActor.create(hung.provider, new PaymentActor.Limits(1, 1, 0)));
      capture(payments, "pi_1", TIMEOUT);
      capture(payments, "pi_2", SHORT_TIMEOUT).receiveMessage(TIMEOUT);
      capture(payments, "pi_3", SHORT_TIMEOUT).receiveMessage(TIMEOUT);
      var last = capture(payments, "pi_4", SHORT_TIMEOUT).receiveMessage(TIMEOUT);

      assertThat(last).isEqualTo(new OutcomeUnknown("the payment provider did not answer in time"));
      try (Socket only = hung.server.accept()) {
        assertThat(only.isConnected()).isTrue();
      }
    }
  }

  @Test
  void anAuthorizationThatCannotBeSentMayBeRepeatedWithoutALookup() throws Exception {
    var held = new HeldProvider();
    var payments = KIT.spawn(PaymentActor.create(held.provider, new PaymentActor.Limits(1, 1, 0)));
    capture(payments, "pi_1", TIMEOUT);

    assertThat(authorize(payments, SHORT_TIMEOUT).receiveMessage(TIMEOUT))
        .as("timed out while it waited")
        .isInstanceOf(NotSent.class);
    capture(payments, "pi_2", TIMEOUT);
    assertThat(authorize(payments, TIMEOUT).receiveMessage(TIMEOUT))
        .as("too many are waiting")
        .isInstanceOf(NotSent.class);
    assertThat(held.calls).containsExactly("capture");
  }

  @Test
  void queriesLeaveRoomInTheQueueForAuthorizations() throws Exception {
    var held = new HeldProvider();
    var payments = KIT.spawn(PaymentActor.create(held.provider, new PaymentActor.Limits(1, 2, 0)));
    capture(payments, "pi_1", TIMEOUT);
    for (int i = 0; i < 2; i++) {
      payments.tell(new PaymentActor.Find("pi_1", TIMEOUT, KIT.system().ignoreRef()));
    }
    authorize(payments, TIMEOUT);
    assertThat(held.nextCall()).isEqualTo("capture");
    held.answerOne();

    assertThat(held.nextCall()).isEqualTo("authorize");
  }

  @Test
  void capturesYieldToAuthorizations() throws Exception {
    var held = new HeldProvider();
    var payments = KIT.spawn(PaymentActor.create(held.provider, new PaymentActor.Limits(1, 9, 0)));
    capture(payments, "pi_1", TIMEOUT);
    capture(payments, "pi_2", TIMEOUT);
    authorize(payments, TIMEOUT);
    assertThat(held.nextCall()).isEqualTo("capture");
    held.answerOne();

    assertThat(held.nextCall()).isEqualTo("authorize");
    held.answerOne();
    assertThat(held.nextCall()).isEqualTo("capture");
  }

  @Test
  void callsAreSpacedToTheRateOfTheirEndpoint() throws Exception {
    var held = new HeldProvider();
    var payments = KIT.spawn(PaymentActor.create(held.provider, PaymentActor.Limits.ofRate(20)));
    long start = System.nanoTime();
    for (int i = 0; i < 10; i++) {
      authorize(payments, TIMEOUT);
    }
    for (int i = 0; i < 10; i++) {
      assertThat(held.nextCall()).isEqualTo("authorize");
    }

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(350));
  }

  @Test
  void theWaitOfAuthorizationsCountsOnlyThoseThatAreNotSent() throws Exception {
    var held = new HeldProvider();
    var budget = RequestBudget.unlimited();
    var payments =
        KIT.spawn(
            PaymentActor.create(
                held.provider, new PaymentActor.Limits(1, 1, 0), budget, Environment.system()));
    authorize(payments, TIMEOUT);
    held.nextCall();
    assertThat(budget.authorizationWait()).isZero();

    authorize(payments, SHORT_TIMEOUT).receiveMessage(TIMEOUT);
    KIT.createTestProbe()
        .awaitAssert(TIMEOUT, () -> assertThat(budget.authorizationWait()).isZero());

    authorize(payments, TIMEOUT);
    // Refused because the queue is full, so the one before it waits.
    authorize(payments, TIMEOUT).receiveMessage(TIMEOUT);
    assertThat(budget.authorizationWait()).isPositive();
  }

  @Test
  void aQueueOfAuthorizationsCountsAsWaitBeforeAnyTimeHasPassed() throws Exception {
    long startNanos = System.nanoTime();
    var budget = new RequestBudget(0, () -> startNanos);
    var limits = new PaymentActor.Limits(1, 8, 2);
    var payments =
        KIT.spawn(
            PaymentActor.create(new HeldProvider().provider, limits, budget, Environment.system()));
    for (int i = 0; i < 9; i++) {
      authorize(payments, TIMEOUT);
    }
    // Refused because the queue is full.
    authorize(payments, TIMEOUT).receiveMessage(TIMEOUT);

    assertThat(budget.authorizationWait()).hasSeconds(4);
  }

  @Test
  void capturesGetEveryFourthTurnWhileAuthorizationsWait() throws Exception {
    var held = new HeldProvider();
    var payments = KIT.spawn(PaymentActor.create(held.provider, new PaymentActor.Limits(1, 11, 0)));
    for (int i = 0; i < 3; i++) {
      capture(payments, "pi_" + i, TIMEOUT);
    }
    for (int i = 0; i < 9; i++) {
      authorize(payments, TIMEOUT);
    }
    // Refused because the queue is full, so all calls before it have arrived.
    authorize(payments, TIMEOUT).receiveMessage(TIMEOUT);
    var order = new StringBuilder();
    for (int i = 0; i < 9; i++) {
      order.append(held.nextCall().charAt(0));
      held.answerOne();
    }

    assertThat(order).hasToString("caaacaaac");
  }

  @Test
  void threeHundredWaitingBuyersDelayNeitherAPaymentNorAWebhooksRead() throws Exception {
    var held = new HeldProvider();
    var actor =
        KIT.spawn(
            PaymentActor.create(
                held.provider,
                PaymentActor.Limits.ofRate(6),
                new RequestBudget(6),
                Environment.system()));
    var payments = new PaymentClient(actor, KIT.scheduler(), TIMEOUT);
    var failedPolls = new CountDownLatch(280);
    for (int i = 0; i < 300; i++) {
      payments.poll("pi_" + i).thenRun(failedPolls::countDown);
    }
    payments.find("pi_approved");
    payments.authorize(SandboxFixture.authorization("b1", 1, "pm_1"));
    var sent = new ArrayList<String>();
    while (!sent.containsAll(List.of("find", "authorize"))) {
      sent.add(held.nextCall());
    }

    assertThat(sent).as("a queue of polls would be 300 long").hasSizeLessThan(15);
    assertThat(failedPolls.await(30, TimeUnit.SECONDS)).as("polls do not wait").isTrue();
  }

  @Test
  void refundsCountAsTwoReadsAndDoNotHoldUpACapture() throws Exception {
    var held = new HeldProvider();
    var actor = KIT.spawn(PaymentActor.create(held.provider, PaymentActor.Limits.ofRate(10)));
    var payments = new PaymentClient(actor, KIT.scheduler(), TIMEOUT);
    long start = System.nanoTime();
    for (int i = 0; i < 6; i++) {
      payments.refund("pi_" + i, "b" + i, 100, 1);
    }
    payments.capture("pi_6", "b6");
    var sent = new ArrayList<String>();
    while (sent.size() < 7) {
      sent.add(held.nextCall());
    }

    assertThat(sent.getLast()).isEqualTo("refund");
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(900));
  }

  @Test
  void pollsGoAheadOfRefundsButDoNotStopThem() throws Exception {
    var loop = new EventLoop(1);
    var node = new SimulatedProcess(loop, "node");
    var held = new HeldProvider();
    loop.run(
        node,
        () -> {
          var system = SimulatedActors.startWithoutStreams(node, null);
          var actor =
              PaymentActor.create(
                  held.provider,
                  PaymentActor.Limits.ofRate(6),
                  new RequestBudget(6, node::nanoTime),
                  node);
          var payments =
              new PaymentClient(
                  system.systemActorOf(actor, "payment", Props.empty()),
                  system.scheduler(),
                  TIMEOUT);
          for (int i = 0; i < 100; i++) {
            payments.poll("pi_waiting");
            payments.refund("pi_" + i, "b" + i, 100, 1);
            node.sleep(Duration.ofMillis(100));
          }
        });

    assertThat(held.calls.stream().map(call -> call.substring(0, 1)).collect(Collectors.joining()))
        .matches("(p{20}r){2}p+");
  }

  @Test
  void aPollIsSentWhenNothingElseWaits() throws Exception {
    var held = new HeldProvider();
    var actor =
        KIT.spawn(
            PaymentActor.create(
                held.provider,
                PaymentActor.Limits.ofRate(6),
                new RequestBudget(6),
                Environment.system()));
    new PaymentClient(actor, KIT.scheduler(), TIMEOUT).poll("pi_1");

    assertThat(held.nextCall()).isEqualTo("poll");
  }

  /** Saving a card takes two requests, and a refund four. */
  @Test
  void everyRequestOfEveryEndpointTakesASlotOfOneBudget(@TempDir Path dir) {
    var budget = new RequestBudget(10);
    try (var sandbox = SandboxFixture.open(dir);
        var provider =
            new StripeProvider(
                StripeProvider.StripeSettings.of(
                    URI.create(sandbox.sandbox.baseUrl()),
                    SandboxFixture.SECRET,
                    SandboxFixture.CLUSTER,
                    SandboxFixture.RETURN_URL),
                Environment.system(),
                new SimpleMeterRegistry(),
                budget,
                new HttpStripeTransport(URI.create(sandbox.sandbox.baseUrl()), TIMEOUT))) {
      var id = sandbox.authorized("b1");
      SandboxFixture.await(sandbox.provider.capture(id, "b1"));
      var actor =
          KIT.spawn(
              PaymentActor.create(
                  provider, PaymentActor.Limits.DEFAULT, budget, Environment.system()));
      var payments = new PaymentClient(actor, KIT.scheduler(), TIMEOUT);
      long start = System.nanoTime();
      var calls = new ArrayList<CompletionStage<?>>();
      for (int i = 1; i <= 2; i++) {
        calls.add(payments.refund(id, "b1", 100, i));
        calls.add(payments.find(id));
        var card = SandboxFixture.card(SandboxFixture.GOOD_CARD);
        calls.add(payments.createPaymentMethod(card, "ann", "k" + i));
      }
      calls.forEach(SandboxFixture::await);

      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .as("14 requests in 6 calls")
          .isGreaterThan(Duration.ofMillis(1_000));
    }
  }

  @Test
  void anAuthorizationWithAnUnknownOutcomeIsReported() throws Exception {
    var held = new HeldProvider();
    var reported = new CountDownLatch(1);
    var actor = KIT.spawn(PaymentActor.create(held.provider));
    new PaymentClient(actor, KIT.scheduler(), TIMEOUT, reported::countDown)
        .withTimeout(TIMEOUT)
        .authorize(SandboxFixture.authorization("b1", 1, "pm_1"));
    held.nextCall();
    held.answerOne();

    assertThat(reported.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aClosedPortIsAnUnknownOutcome() throws IOException {
    var hung = new SilentServer();
    hung.server.close();
    var payments = KIT.spawn(PaymentActor.create(hung.provider));
    var outcome = (OutcomeUnknown) capture(payments, "pi_1", TIMEOUT).receiveMessage(TIMEOUT);

    assertThat(outcome.message())
        .startsWith("cannot connect to the payment provider at http://127.0.0.1:")
        .doesNotContain(SandboxFixture.SECRET);
    hung.close();
  }
}
