package dev.usher.booking;

import static dev.usher.booking.BookingFixture.await;
import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Authorizing;
import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.FakePaymentProvider.ProviderFault;
import dev.usher.booking.FakePaymentProvider.ProviderOperation;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.Voided;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** After a final refusal nothing is booked or charged, whatever other nodes are doing (G7). */
class FinalRefusalTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture =
      fixtures
          .open()
          .buyer("ann")
          .buyer("bob")
          .card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
  private final FakePaymentProvider provider = fixture.fakeProvider;
  private final BookingTestNode node = fixture.node();

  private void eventually(Runnable assertion) {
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

  private void giveBack(String name, String holdId) {
    var command = SeatCommand.newBuilder();
    command
        .getDeleteHoldBuilder()
        .setEventId(BookingFixture.EVENT)
        .setHoldId(holdId)
        .setUserId(name);
    BookingTestData.propose(fixture.seats, "delete/" + holdId, command.build());
  }

  @Test
  void anAttemptThatWaitsIsVoidedAfterAnotherNodeHasRefusedItsRequest() {
    provider.answerAuthorizationsTogether(2);
    var first = node.book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);
    eventually(() -> assertThat(provider.count(ProviderOperation.AUTHORIZE)).isOne());
    fixture.hold("bob", "h1", "a-1");
    var refused = (Refused) fixture.node().book(order("ann", "r1", "a-1"));
    giveBack("bob", "h1");

    node.book(order("bob", "r1", "a-2"));

    assertThat(refused.isOutcome()).isTrue();
    assertThat(await(first)).isEqualTo(refused);
    assertThat(provider.count(PaymentState.VOIDED)).isOne();
    assertThat(fixture.node().book(order("ann", "r1", "a-1"))).isEqualTo(refused);
  }

  @Test
  void aRepetitionThatFindsItsPaymentVoidedLearnsThatTheSeatIsTaken() {
    var answer = provider.answerNextAuthorization();
    var repetition = node.book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);
    eventually(() -> assertThat(provider.count(ProviderOperation.AUTHORIZE)).isOne());
    provider.answerAuthorizationsTogether(2);
    var first = fixture.node().book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);
    eventually(() -> assertThat(provider.count(ProviderOperation.AUTHORIZE)).isEqualTo(2));
    fixture.hold("bob", "h1", "a-1");
    node.book(order("bob", "r1", "a-2"));
    assertThat(reasonOf(await(first))).isEqualTo("SEAT_UNAVAILABLE");
    eventually(() -> assertThat(provider.count(PaymentState.VOIDED)).isOne());

    answer.complete(new Voided(provider.payments().getFirst().paymentId()));

    assertThat(reasonOf(await(repetition))).isEqualTo("SEAT_UNAVAILABLE");
  }

  @Test
  void aRefusedRequestIsWrittenOnceAndCannotBeUsedForOtherSeats() {
    fixture.hold("bob", "h1", "a-1");
    node.book(order("ann", "r1", "a-1"));
    node.book(order("ann", "r1", "a-1"));

    var other = (Refused) node.book(order("ann", "r1", "a-2"));

    assertThat(reasonOf(other)).isEqualTo("REQUEST_ID_REUSED");
    assertThat(other.isOutcome()).isFalse();
    assertThat(fixture.commands()).containsOnlyOnce(CommandCase.REFUSE_BOOKING);
  }

  @Test
  void aBookingWithoutTroubleCostsTwoEntries() {
    int before = fixture.commands().size();

    node.book(order("ann", "r1", "a-1"));

    assertThat(fixture.commands().stream().skip(before))
        .containsExactly(CommandCase.COMMIT_BOOKING, CommandCase.RECORD_CAPTURE);
  }

  @Test
  void theLimitOfDeclinesIsNotTheOutcomeOfAnOrder() {
    assertThat(new Refused(BookingRefusals.tooManyDeclines(Duration.ofMinutes(5))).isOutcome())
        .isFalse();
  }

  @Test
  void aPaymentThatNeverReachedTheProviderIsNotSentAgainAfterItsHoldHasEnded() {
    fixture.hold("ann", "h1", "a-1");
    provider.failNext(ProviderOperation.AUTHORIZE, ProviderFault.NOT_DONE);
    provider.holdBackLookups(true);
    var hanging = node.book(paying("ann", "r1", "pm-ann", "h1"), BookingFixture.TIMEOUT);
    eventually(() -> assertThat(provider.heldLookups()).isOne());

    fixture.seatLog.advanceTime(Duration.ofMinutes(17));
    provider.holdBackLookups(false);

    assertThat(reasonOf(await(hanging))).isEqualTo("PAYMENT_TIMED_OUT");
    eventually(() -> assertThat(fixture.pendingBookingIds()).isEmpty());
    assertThat(provider.count(ProviderOperation.AUTHORIZE)).isOne();
    assertThat(provider.payments()).isEmpty();
  }

  @Test
  void aHoldThatHasEndedIsNotPaid() {
    fixture.hold("ann", "h1", "a-1");
    fixture.seatLog.advanceTime(Duration.ofMinutes(10));

    assertThat(reasonOf(node.book(paying("ann", "r1", "pm-ann", "h1")))).isEqualTo("HOLD_EXPIRED");
    assertThat(provider.calls()).isEmpty();
  }

  @Test
  void aCancelledPaymentIsNotChargedWhenItsBuyerApprovesItLater() {
    fixture.hold("ann", "h1", "a-1");
    var request =
        BookingFixture.interactive(
            paying("ann", "r1", FakePaymentProvider.THREE_D_SECURE_CARD, "h1"));
    assertThat(node.book(request)).isInstanceOf(Authorizing.class);

    fixture.node().cancel("ann", "r1");
    provider.authenticate(true);

    assertThat(reasonOf(node.book(request))).isEqualTo("PAYMENT_CANCELLED");
    assertThat(stateOf(node.book(paying("ann", "r2", "pm-ann", "h1"))))
        .isEqualTo(State.STATE_CONFIRMED);
    assertThat(provider.payments())
        .extracting(payment -> payment.state())
        .containsExactly(PaymentState.VOIDED, PaymentState.CAPTURED);
  }

  @Test
  void aNewCardIsKeptOnlyIfItsBuyerAsks() {
    node.book(withNewCard(paying("ann", "r1", "pm_once", "", "a-1"), CardUse.ONCE));
    node.book(withNewCard(paying("ann", "r2", "pm_kept", "", "a-2"), CardUse.SAVE));

    eventually(() -> assertThat(owns("pm_kept")).isTrue());
    assertThat(owns("pm_once")).isFalse();
    assertThat(provider.count(PaymentState.CAPTURED)).isEqualTo(2);
  }

  private boolean owns(String card) {
    return await(fixture.directoryLog.readStale(view -> view.ownsPaymentMethod("ann", card)));
  }

  private static BookingRequest withNewCard(BookingRequest r, CardUse use) {
    return new BookingRequest(
        new BookingTerms(
            r.order().userId(),
            r.order().bookingId(),
            r.order().eventId(),
            r.order().seatIds(),
            r.order().holdId(),
            r.order().paymentMethodId(),
            r.order().expectedTotalMinor(),
            r.order().expectedCurrency(),
            List.of(),
            false,
            List.of(),
            "",
            "",
            0,
            BookingTerms.SiteTerms.NONE),
        r.interactive(),
        r.waitFor(),
        use);
  }
}
