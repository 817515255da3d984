package dev.usher.booking;

import static dev.usher.booking.BookingFixture.await;
import static dev.usher.booking.BookingFixture.interactive;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.stateOf;
import static dev.usher.replica.statemachine.LocalReplica.START_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Authorizing;
import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.SagaStep.StepKind;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.sandbox.SandboxFixture;
import dev.usher.payment.stripe.StripeProvider;
import dev.usher.seats.proto.BookingRecord.State;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node's wall clock jumps. Log time and the provider's clock are right. */
class ClockJumpTest {
  private static final ActorTestKit kit = ActorTestKit.create();
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  @TempDir Path dir;
  private final AtomicLong providerMs = new AtomicLong(START_MS);
  private SandboxFixture sandbox;
  private StripeProvider stripe;
  private BookingFixture fixture;
  private BookingTestNode node;

  @AfterAll
  static void shutdown() {
    kit.shutdownTestKit();
  }

  @BeforeEach
  void open() {
    sandbox = SandboxFixture.open(dir, () -> Instant.ofEpochMilli(providerMs.get()));
    stripe =
        new StripeProvider(
            StripeProvider.StripeSettings.of(
                URI.create(sandbox.sandbox.baseUrl()),
                SandboxFixture.SECRET,
                SandboxFixture.CLUSTER,
                SandboxFixture.RETURN_URL),
            () -> Instant.ofEpochMilli(fixture.nowMs.get()));
    fixture =
        new BookingFixture(kit, BookingFixture.FAST_SETTINGS, Optional.of(stripe)).buyer("ann");
    node = fixture.node();
  }

  @AfterEach
  void close() {
    node.crash();
    fixture.close();
    stripe.close();
    sandbox.close();
  }

  /** The clock goes wrong, or one that was behind is corrected. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aFreshPaymentIsMadeOnceWhenTheClockJumpsADayAhead(int daysBehind) {
    long beforeMs = START_MS - daysBehind * DAY_MS;
    fixture.nowMs.set(beforeMs);
    node.before(StepKind.AUTHORIZE, () -> fixture.nowMs.set(beforeMs + DAY_MS));

    assertThat(stateOf(node.book(order(SandboxFixture.GOOD_CARD))))
        .isEqualTo(State.STATE_CONFIRMED);
    assertThat(payments()).extracting(Payment::state).containsExactly(PaymentState.CAPTURED);
  }

  /** Also if the clock was wrong at the first request, and is right afterwards. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aMachineThatWasSuspendedForTwoDaysSendsNothing(int daysAhead) {
    fixture.nowMs.set(START_MS + daysAhead * DAY_MS);
    node.before(
        StepKind.AUTHORIZE,
        () -> {
          fixture.nowMs.set(START_MS + 2 * DAY_MS);
          fixture.seatLog.setTime(START_MS + 2 * DAY_MS);
        });

    assertThat(node.book(order(SandboxFixture.GOOD_CARD)))
        .isInstanceOfSatisfying(
            Refused.class, no -> assertThat(no.refusal().toString()).contains("attempt_too_old"));
    assertThat(payments()).isEmpty();
  }

  @Test
  void aBuyerCanStillAuthenticateAfterAJump() throws InterruptedException {
    var waiting = (Authorizing) node.book(interactive(order("4000000000003220")));
    var polls = new Semaphore(0);

    fixture.nowMs.addAndGet(DAY_MS);
    node.before(StepKind.AWAIT_BUYER, polls::release);

    assertThat(polls.tryAcquire(2, 30, TimeUnit.SECONDS)).isTrue();
    sandbox.answerAtBank(waiting.nextActionUri(), true);
    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
  }

  @Test
  void aFreshAuthorizationIsNoOrphanForAClockThatIsAhead() {
    var orphans = fixture.orphans(Duration.ofMinutes(1), () -> START_MS + DAY_MS);
    authorize();

    assertThat(await(orphans.find(Set.of()))).isEmpty();

    providerMs.addAndGet(120_000);
    fixture.seatLog.setTime(providerMs.get());
    fixture.hold("ann", "h1", "a-2");
    assertThat(await(orphans.find(Set.of()))).hasSize(1);
  }

  @Test
  void inAQuietLogAnAuthorizationWaitsOutItsAgeWhateverTheClockSays() {
    var age = Duration.ofMinutes(1);
    var orphans = fixture.orphans(age, () -> START_MS + DAY_MS);
    authorize();
    await(orphans.find(Set.of()));

    var found = await(orphans.find(Set.of())).getFirst();

    for (int seconds : List.of(0, 1, 59, 60, 61)) {
      fixture.seatLog.setTime(found.createTimeMs() + 1_000L * seconds);
      // Any entry brings the time into the log.
      BookingTestData.propose(
          fixture.seats, "hold/h1", BookingFixture.holdCommand("ann", "h1", "a-2"));
      await(orphans.find(Set.of()));
      assertThat(orphans.grace(found).minus(orphans.timing().grace()))
          .isEqualTo(age.minusSeconds(Math.min(60, seconds)));
    }
  }

  private void authorize() {
    await(
        stripe.authorize(
            SagaFlow.authorizationRequest(
                new BookingTerms.BookingIntent(
                    order(SandboxFixture.GOOD_CARD).order(),
                    new BookingTerms.Price(BookingFixture.PRICE, "EUR"),
                    START_MS,
                    false,
                    0,
                    CardUse.SAVED))));
  }

  private BookingRequest order(String cardNumber) {
    var card = sandbox.method(cardNumber);
    fixture.card("ann", card);
    return paying("ann", "r1", card, "", "a-1");
  }

  private List<Payment> payments() {
    return SandboxFixture.found(stripe.list(Optional.empty(), 100, "")).payments();
  }
}
