package dev.usher.booking;

import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Authorizing;
import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.FakePaymentProvider.ProviderOperation;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A hold lives as long as its payment can still succeed (docs/internals/bookings.md). */
class HoldExtensionTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  /** Longer than the ten minutes of {@link BookingFixture#hold}, shorter than a buyer may take. */
  private static final Duration LATER = Duration.ofMinutes(12);

  private final BookingFixture fixture =
      fixtures
          .open()
          .buyer("ann")
          .buyer("bob")
          .card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
  private final BookingTestNode node = fixture.node();

  @Test
  void whileTheBuyerAuthenticatesNobodyElseGetsTheHeldSeat() {
    fixture.hold("ann", "h1", "a-1");
    assertThat(node.book(interactive())).isInstanceOf(Authorizing.class);
    fixture.seatLog.advanceTime(LATER);
    assertThat(reasonOf(node.book(BookingFixture.order("bob", "r1", "a-1"))))
        .isEqualTo("SEAT_UNAVAILABLE");

    fixture.fakeProvider.authenticate(true);

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    assertThat(Collections.frequency(fixture.commands(), CommandCase.RECORD_ATTEMPT)).isOne();
  }

  @Test
  void aHoldIsKeptForAPaymentWhoseAnswerWasLost() {
    fixture.hold("ann", "h1", "a-1");
    fixture.fakeProvider.failNext(
        ProviderOperation.AUTHORIZE,
        FakePaymentProvider.ProviderFault.NOT_DONE,
        FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);

    assertThat(stateOf(node.book(paying("ann", "r1", "pm-ann", "h1"))))
        .isEqualTo(State.STATE_CONFIRMED);

    assertThat(fixture.commands())
        .containsSubsequence(CommandCase.RECORD_ATTEMPT, CommandCase.COMMIT_BOOKING);
    assertThat(Collections.frequency(fixture.commands(), CommandCase.RECORD_ATTEMPT)).isOne();
  }

  @Test
  void aPaymentThatIsAnsweredAtOnceAndOneWithoutAHoldCostNoEntry() {
    fixture.hold("ann", "h1", "a-1");
    node.book(paying("ann", "r1", "pm-ann", "h1"));
    fixture.fakeProvider.failNext(
        ProviderOperation.AUTHORIZE, FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);
    node.book(BookingFixture.order("ann", "r2", "a-2"));

    assertThat(fixture.commands()).doesNotContain(CommandCase.EXTEND_HOLD);
  }

  @Test
  void aHoldThatEndsWithinAMinuteIsExtendedBeforeThePayment() {
    fixture.hold("ann", "h1", "a-1");
    fixture.nowMs.addAndGet(Duration.ofMinutes(9).plusSeconds(30).toMillis());

    node.book(paying("ann", "r1", "pm-ann", "h1"));

    assertThat(fixture.commands())
        .containsSubsequence(CommandCase.EXTEND_HOLD, CommandCase.COMMIT_BOOKING);
  }

  @Test
  void aDeclineAfterALostAnswerGivesTheHoldItsOldEndBack() {
    fixture.card("ann", FakePaymentProvider.DECLINED_CARD).hold("ann", "h1", "a-1");
    fixture.fakeProvider.failNext(
        ProviderOperation.AUTHORIZE, FakePaymentProvider.ProviderFault.NOT_DONE);

    assertThat(reasonOf(node.book(paying("ann", "r1", FakePaymentProvider.DECLINED_CARD, "h1"))))
        .isEqualTo("PAYMENT_DECLINED");

    fixture.seatLog.advanceTime(Duration.ofMinutes(10));
    assertThat(stateOf(node.book(BookingFixture.order("bob", "r1", "a-1"))))
        .isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void aBuyerWhoFailsToAuthenticateKeepsTheHoldOnlyAsLongAsBefore() {
    fixture.hold("ann", "h1", "a-1");
    assertThat(node.book(interactive())).isInstanceOf(Authorizing.class);

    fixture.fakeProvider.authenticate(false);

    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertThat(fixture.pendingBookingIds()).isEmpty();
              return true;
            });
    assertThat(reasonOf(node.book(interactive()))).isEqualTo("PAYMENT_DECLINED");
    fixture.seatLog.advanceTime(Duration.ofMinutes(10));
    assertThat(stateOf(node.book(BookingFixture.order("bob", "r1", "a-1"))))
        .isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void theBuyerIsSentToTheirPageWhenTheHoldIsSafeHoweverOftenThatIsAskedFor() {
    fixture.hold("ann", "h1", "a-1");
    fixture.lossySeatLog.failNext(
        CommandCase.RECORD_ATTEMPT,
        LossyReplica.ReplicaFault.LOST,
        LossyReplica.ReplicaFault.NO_LEADER,
        LossyReplica.ReplicaFault.APPLIED_BUT_UNANSWERED);

    assertThat(node.book(interactive())).isInstanceOf(Authorizing.class);

    assertThat(
            BookingFixture.await(fixture.seatLog.readStale(view -> view.attemptsOf("ann").size()))
                .intValue())
        .isOne();
    fixture.seatLog.advanceTime(LATER);
    assertThat(reasonOf(node.book(BookingFixture.order("bob", "r1", "a-1"))))
        .isEqualTo("SEAT_UNAVAILABLE");
  }

  @Test
  void row14AHoldThatIsOverBeforeItCouldBeKeptEndsItsPayment() {
    assertThat(reasonOf(expireWhileAuthorizing())).isEqualTo("HOLD_EXPIRED");

    fixture.awaitRecord(
        "ann", "r1", b -> b.getState() == State.STATE_REJECTED && !b.getVoidPending());
    assertThat(fixture.fakeProvider.count(PaymentState.REQUIRES_ACTION)).isZero();
    assertThat(fixture.fakeProvider.count(PaymentState.VOIDED)).isOne();
  }

  /** The hold expires before the provider answers that the buyer has to authenticate. */
  private BookingCoordinator.Result expireWhileAuthorizing() {
    fixture.hold("ann", "h1", "a-1");
    fixture.fakeProvider.answerAuthorizationsTogether(2);
    var pending = node.book(interactive(), BookingFixture.TIMEOUT);
    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertThat(fixture.fakeProvider.count(ProviderOperation.AUTHORIZE)).isOne();
              return true;
            });
    fixture.seatLog.advanceTime(LATER);
    node.book(BookingFixture.order("bob", "r1", "a-2"));
    return BookingFixture.await(pending);
  }

  private static BookingRequest interactive() {
    return BookingFixture.interactive(
        paying("ann", "r1", FakePaymentProvider.THREE_D_SECURE_CARD, "h1"));
  }
}
