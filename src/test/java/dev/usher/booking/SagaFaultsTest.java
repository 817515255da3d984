package dev.usher.booking;

import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.PaymentUnknown;
import dev.usher.booking.BookingCoordinator.Unavailable;
import dev.usher.booking.FakePaymentProvider.ProviderOperation;
import dev.usher.environment.Backoff;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rows of the crash matrix (docs/internals/bookings.md) in which the saga's node keeps running. */
@Tag("slow")
class SagaFaultsTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final BookingTestNode node = fixture.node();

  @Test
  void row3AnAuthorizationThatWasLostIsMadeOnce() {
    fixture.fakeProvider.failNext(
        ProviderOperation.AUTHORIZE,
        FakePaymentProvider.ProviderFault.NOT_DONE,
        FakePaymentProvider.ProviderFault.NOT_DONE);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }

  @Test
  void anAuthorizationThatWasNotSentIsRepeatedWithoutALookup() {
    fixture.fakeProvider.holdBackLookups(true);
    fixture.fakeProvider.failNext(
        ProviderOperation.AUTHORIZE,
        FakePaymentProvider.ProviderFault.NOT_SENT,
        FakePaymentProvider.ProviderFault.NOT_SENT);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    assertThat(fixture.fakeProvider.heldLookups()).isZero();
  }

  @Test
  void row4AnAuthorizationWhoseAnswerWasLostIsFoundAndNotMadeAgain() {
    fixture.fakeProvider.failNext(
        ProviderOperation.AUTHORIZE, FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    assertThat(fixture.fakeProvider.payments()).hasSize(1);
    assertThat(fixture.fakeProvider.count(ProviderOperation.AUTHORIZE)).isOne();
  }

  @Test
  void aDeclineWhoseAnswerWasLostIsADeclineWithItsCode() {
    fixture.card("ann", FakePaymentProvider.DECLINED_CARD);
    fixture.fakeProvider.failNext(
        ProviderOperation.AUTHORIZE, FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);

    var result = node.book(paying("ann", "r1", FakePaymentProvider.DECLINED_CARD, "", "a-1"));

    assertThat(reasonOf(result)).isEqualTo("PAYMENT_DECLINED");
    assertThat(result.toString()).contains("insufficient_funds");
    assertThat(fixture.commands()).doesNotContain(CommandCase.COMMIT_BOOKING);
  }

  @Test
  void aCallerThatTimesOutGetsPaymentUnknownWhileTheSagaContinues() {
    fixture.fakeProvider.answerAuthorizationsTogether(2);

    var inTime = node.book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);
    awaitAuthorizations(1);
    var named = new PaymentUnknown(BookingFixture.EVENT, ResourceIds.bookingId("ann", "r1"));
    // On a busy machine a call may end before the attempt is recorded.
    fixture
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () ->
                assertThat(
                        BookingFixture.await(
                            node.book(order("ann", "r1", "a-1"), Duration.ofMillis(300))))
                    .isEqualTo(named));
    assertThat(fixture.commands()).contains(CommandCase.RECORD_ATTEMPT);

    // With the second authorization the provider answers both.
    node.book(order("bob", "r1", "a-2"));
    assertThat(stateOf(BookingFixture.await(inTime))).isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void aSagaRefusesCallersAboveItsLimitAndAnswersTheOthers() {
    fixture.fakeProvider.answerAuthorizationsTogether(2);
    var request = order("ann", "r1", "a-1");
    var waiting =
        Stream.generate(() -> node.book(request, BookingFixture.TIMEOUT))
            .limit(BookingSaga.MAX_CALLERS)
            .toList();

    assertThat(node.book(request))
        .isInstanceOfSatisfying(
            Unavailable.class, refused -> assertThat(refused.reason()).isEqualTo("OVERLOADED"));

    // With the second authorization the provider answers both.
    node.book(order("bob", "r1", "a-2"));
    assertThat(waiting)
        .extracting(result -> stateOf(BookingFixture.await(result)))
        .containsOnly(State.STATE_CONFIRMED);
  }

  @Test
  void row7ACommitWhoseAnswerWasLostIsAskedForAgainAndIsTheSame() {
    fixture.lossySeatLog.failNext(
        CommandCase.COMMIT_BOOKING, LossyReplica.ReplicaFault.APPLIED_BUT_UNANSWERED);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    assertThat(Collections.frequency(fixture.commands(), CommandCase.COMMIT_BOOKING)).isEqualTo(2);
    assertThat(fixture.seatLog.readStale(view -> view.bookingsAfter("", "", 9)))
        .isCompletedWithValueMatching(bookings -> bookings.size() == 1);
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isOne();
  }

  @Test
  void row6ACommitThatWasLostIsProposedAgain() {
    fixture.lossySeatLog.failNext(
        CommandCase.COMMIT_BOOKING,
        LossyReplica.ReplicaFault.LOST,
        LossyReplica.ReplicaFault.NO_LEADER);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    assertThat(Collections.frequency(fixture.commands(), CommandCase.COMMIT_BOOKING)).isOne();
  }

  @Test
  void row9AnUnansweredCaptureLeavesTheSeatsWithTheBuyerAndIsPaidOnce() {
    fixture.fakeProvider.failNext(
        ProviderOperation.CAPTURE, FakePaymentProvider.ProviderFault.NOT_DONE);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_COMMITTED);
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isZero();

    var recovery = fixture.startPaymentRecovery();
    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isOne();
    fixtures.kit.stop(recovery);
  }

  @Test
  void row10ACaptureWhoseAnswerWasLostIsNotMadeTwice() {
    fixture.fakeProvider.failNext(
        ProviderOperation.CAPTURE, FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_COMMITTED);
    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    assertThat(fixture.fakeProvider.payments().getFirst().capturedMinor())
        .isEqualTo(BookingFixture.PRICE);
  }

  @Test
  void row11ACaptureThatFailsForGoodFreesTheSeats() {
    fixture.fakeProvider.failNext(
        ProviderOperation.CAPTURE, FakePaymentProvider.ProviderFault.NOT_DONE);
    node.book(order("ann", "r1", "a-1"));
    fixture.fakeProvider.expireAuthorizations();

    assertThat(reasonOf(node.book(order("ann", "r1", "a-1")))).isEqualTo("PAYMENT_DECLINED");

    assertThat(fixture.record("ann", "r1").orElseThrow().getState())
        .isEqualTo(State.STATE_RELEASED);
    assertThat(stateOf(node.book(order("bob", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void row14APaymentThatOutlastsItsHoldIsVoided() {
    fixture.hold("ann", "h1", "a-1");
    fixture.fakeProvider.answerAuthorizationsTogether(2);
    var late = node.book(paying("ann", "r1", "pm-ann", "h1"), BookingFixture.TIMEOUT);
    awaitAuthorizations(1);

    fixture.seatLog.advanceTime(Duration.ofHours(1));
    node.book(order("bob", "r1", "a-2"));

    assertThat(reasonOf(BookingFixture.await(late))).isEqualTo("HOLD_EXPIRED");
    assertThat(fixture.fakeProvider.count(PaymentState.VOIDED)).isOne();
  }

  @Test
  void aSagaThatIsSuspendedBeforeItsAttemptIsRecordedGivesNoName() {
    var other =
        fixtures
            .open(
                new BookingSaga.SagaSettings(
                    new Backoff(Duration.ofMillis(1), Duration.ofMillis(5)),
                    Duration.ofMillis(200),
                    Duration.ofMillis(5),
                    Duration.ofMinutes(15)),
                Optional.empty())
            .buyer("ann");
    other.fakeProvider.answerAuthorizationsTogether(2);
    var otherNode = other.node();

    var result = otherNode.book(order("ann", "r1", "a-1"));

    assertThat(result).isEqualTo(SagaFlow.OUTCOME_UNKNOWN);
    assertThat(otherNode.isRunning(ResourceIds.bookingId("ann", "r1"))).isFalse();
  }

  @Test
  void withoutASeatLeaderThePaymentIsAuthorizedAndTheCommitWaits() {
    fixture.seatLog.setAvailable(false);
    var pending = node.book(order("ann", "r1", "a-1"), Duration.ofMillis(300));

    assertThat(BookingFixture.await(pending)).isInstanceOf(Unavailable.class);

    fixture.seatLog.setAvailable(true);
    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
  }

  private void awaitAuthorizations(int count) {
    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertThat(fixture.fakeProvider.count(ProviderOperation.AUTHORIZE)).isEqualTo(count);
              return true;
            });
  }
}
