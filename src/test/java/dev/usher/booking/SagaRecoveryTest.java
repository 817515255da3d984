package dev.usher.booking;

import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.booking.FakePaymentProvider.ProviderOperation;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.proto.BookingRecord.State;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a saga persists, how it continues after a crash, and what it leaves in the journal. */
@Tag("slow")
class SagaRecoveryTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();
  private static final String BOOKING = ResourceIds.bookingId("ann", "r1");

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final BookingTestNode node = fixture.node();

  @Test
  void aBuyerIsSentToTheCardIssuerWhenTheSagaIsInTheJournal() {
    fixture.card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
    fixture.directoryLog.setAvailable(false);
    var request =
        BookingFixture.interactive(
            paying("ann", "r1", FakePaymentProvider.THREE_D_SECURE_CARD, "", "a-1"));
    var waiting = node.book(request, BookingFixture.TIMEOUT);
    awaitAuthorizations(1);
    assertThat(waiting.toCompletableFuture()).isNotDone();

    fixture.directoryLog.setAvailable(true);

    assertThat(BookingFixture.await(waiting)).isInstanceOf(BookingCoordinator.Authorizing.class);
    assertThat(fixture.pendingBookingIds()).containsExactly(BOOKING);
  }

  @Test
  void aSagaIsContinuedByTheNodeThatStartedItOrByAnotherWhenThatIsDead() {
    fixture.card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
    node.book(
        BookingFixture.interactive(
            paying("ann", "r1", FakePaymentProvider.THREE_D_SECURE_CARD, "", "a-1")));
    var other = fixture.node();

    assertThat(node.interruptedSagas("node-1", "node-1", "node-2")).as("it runs").isEmpty();
    assertThat(other.interruptedSagas("node-2", "node-1", "node-2")).isEmpty();
    node.crash();

    assertThat(node.interruptedSagas("node-1", "node-1", "node-2")).containsExactly(BOOKING);
    assertThat(other.interruptedSagas("node-2", "node-2")).containsExactly(BOOKING);
    assertThat(other.interruptedSagas("node-2")).as("without a majority").isEmpty();
  }

  /** Row 5: the saga was not saved, because the card answers at once. */
  @Test
  void row5AClientThatAsksAgainGetsTheBookingThatADeadNodeHadAuthorized() {
    fixture.fakeProvider.answerAuthorizationsTogether(2);
    node.book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);
    awaitAuthorizations(1);
    node.crash();

    assertThat(stateOf(fixture.node().book(order("ann", "r1", "a-1"))))
        .isEqualTo(State.STATE_CONFIRMED);

    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }

  @Test
  void aNodesSagasRecoverFromItsOwnCopyOfTheJournal() {
    assertThat(
            ConfigFactory.parseResources("usher-cluster.conf")
                .getStringList("usher.journal.local-recovery"))
        .containsExactly(PendingSagaReader.PERSISTENCE_ID_PREFIX);
  }

  @Test
  void anEndedSagaLeavesNothingInTheJournal() {
    node.book(order("ann", "r1", "a-1"));
    node.book(order("bob", "r1", "a-1"));

    awaitNothingPending();
    assertThat(journalBytes()).isZero();
  }

  @Test
  void row2ASavedSagaGoesOnElsewhereWithoutItsClient() {
    crashWhileAuthorizing(FakePaymentProvider.ProviderFault.NOT_DONE);

    fixture.node().resume(BOOKING);

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.payments()).hasSize(1);
    awaitNothingPending();
  }

  @Test
  void row5AnAuthorizationFromBeforeTheCrashIsFoundAndBooked() {
    crashWhileAuthorizing(FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);

    fixture.node().resume(BOOKING);

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.count(ProviderOperation.AUTHORIZE)).isOne();
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isOne();
  }

  @Test
  void row5OrVoidedWhenTheSeatsAreGone() {
    crashWhileAuthorizing(FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);
    assertThat(stateOf(fixture.node().book(order("bob", "r1", "a-1"))))
        .isEqualTo(State.STATE_CONFIRMED);

    var result = fixture.node().book(order("ann", "r1", "a-1"));

    assertThat(reasonOf(result)).isEqualTo("SEAT_UNAVAILABLE");
    await(() -> assertThat(fixture.fakeProvider.count(PaymentState.VOIDED)).isOne());
    assertThat(fixture.fakeProvider.count(PaymentState.AUTHORIZED)).isZero();
  }

  @Test
  void aClientThatAsksAgainElsewhereWaitsForTheSameSaga() {
    crashWhileAuthorizing(FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);

    var other = fixture.node();
    other.resume(BOOKING);

    assertThat(stateOf(other.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }

  @Test
  void resumingAnUnknownBookingHasNoEffect() {
    var other = fixture.node();
    other.resume(BOOKING);

    assertThat(stateOf(other.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);
  }

  /** One that the provider would not repeat. */
  @Test
  void aDeclineAfterAuthenticationIsRememberedWithoutTheJournal() {
    fixture.card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
    var request =
        BookingFixture.interactive(
            paying("ann", "r1", FakePaymentProvider.THREE_D_SECURE_CARD, "", "a-1"));
    node.book(request);
    fixture.fakeProvider.authenticate(false);
    await(() -> assertThat(fixture.pendingBookingIds()).isEmpty());
    var declined = node.book(request);
    assertThat(reasonOf(declined)).isEqualTo("PAYMENT_DECLINED");
    // An authorization that turns up later is an orphan.
    assertThat(BookingFixture.await(fixture.pendingSagas.isPending(BOOKING))).isFalse();
    // Another buyer gets the seat; the result stays the same.
    node.book(order("bob", "r1", "a-1"));

    fixture.seatLog.advanceTime(Duration.ofHours(24));
    assertThat(fixture.node().book(request)).isEqualTo(declined);
    assertThat(fixture.fakeProvider.count(ProviderOperation.AUTHORIZE)).isEqualTo(2);

    awaitNothingPending();
    assertThat(journalBytes()).isZero();
  }

  @Test
  void aBuyerWhoAuthenticatedInTimeIsBookedAlthoughTheProvidersSearchLags() {
    fixture.card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
    node.book(
        BookingFixture.interactive(
            paying("ann", "r1", FakePaymentProvider.THREE_D_SECURE_CARD, "", "a-1")));
    node.crash();
    fixture.fakeProvider.freezeSearch();
    fixture.fakeProvider.authenticate(true);
    fixture.nowMs.addAndGet(Duration.ofMinutes(16).toMillis());

    fixture.node().resume(BOOKING);

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
  }

  @Test
  void theSameRequestWithOtherSeatsIsRefusedWhileTheFirstIsPending() {
    crashWhileAuthorizing(FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);

    assertThat(reasonOf(fixture.node().book(order("ann", "r1", "a-2"))))
        .isEqualTo("REQUEST_ID_REUSED");
    fixture.node().resume(BOOKING);
    fixture.awaitRecord("ann", "r1", booking -> booking.getSeatIdsList().equals(List.of("a-1")));
  }

  /** The node crashes while a saga, which is in the journal, waits for the provider. */
  private void crashWhileAuthorizing(FakePaymentProvider.ProviderFault fault) {
    fixture.fakeProvider.failNext(ProviderOperation.AUTHORIZE, fault);
    fixture.fakeProvider.holdBackLookups(true);
    node.book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);
    await(() -> assertThat(fixture.pendingBookingIds()).containsExactly(BOOKING));
    node.crash();
    fixture.fakeProvider.holdBackLookups(false);
  }

  private void awaitAuthorizations(int count) {
    await(
        () -> assertThat(fixture.fakeProvider.count(ProviderOperation.AUTHORIZE)).isEqualTo(count));
  }

  private void awaitNothingPending() {
    await(() -> assertThat(fixture.pendingBookingIds()).isEmpty());
  }

  private long journalBytes() {
    return BookingFixture.await(fixture.directoryLog.readStale(view -> view.journal().bytes()));
  }

  private static void await(Runnable assertion) {
    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertion.run();
              return true;
            });
  }
}
