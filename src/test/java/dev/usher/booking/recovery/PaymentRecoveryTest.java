package dev.usher.booking.recovery;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static dev.usher.booking.BookingFixture.PRICE;
import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.auth.TestPrincipal;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.BookingFixture;
import dev.usher.booking.BookingFixtureExtension;
import dev.usher.booking.BookingTerms;
import dev.usher.booking.BookingTestData;
import dev.usher.booking.BookingTestNode;
import dev.usher.booking.FakePaymentProvider;
import dev.usher.booking.FakePaymentProvider.ProviderOperation;
import dev.usher.booking.PendingSettlementExecutor;
import dev.usher.booking.ResourceIds;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.raft.NodeId;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupStateFixture;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Bookings whose saga crashed or could not settle the payment. */
public class PaymentRecoveryTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final BookingTestNode node = fixture.node();

  @Test
  void row5AnAuthorizationThatNoCommitFollowedIsFencedAndVoided() {
    authorizeAndCrash("ann", "r1", "a-1");

    var recovery = fixture.startPaymentRecovery();

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_FENCED);
    awaitNothingPending();
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isZero();
    fixtures.kit.stop(recovery);
  }

  @Test
  void aCaptureComesBeforeTheOlderRefundsOfACancelledEvent() {
    var other = BookingFixture.OTHER_GROUPS_EVENT;
    BookingTestData.openSale(fixture.seats, other);
    node.book(order("ann", "r1", "a-1"));
    var cancel = SeatGroupStateFixture.cancelEvent(BookingFixture.EVENT).build();
    BookingTestData.propose(fixture.seats, "cancel", cancel);
    BookingTestData.propose(fixture.seats, "the next entry ends the walk", cancel);
    fixture.fakeProvider.failNext(
        ProviderOperation.CAPTURE, FakePaymentProvider.ProviderFault.NOT_DONE);
    node.book(BookingFixture.at(other, order("bob", "r1", "a-1")));

    var recovery =
        new SettlementRecovery(
            fixture.seats,
            fixture.settlements,
            fixture.orphans.timing(),
            new NodeId("node-1"),
            Set::of);

    assertThat(BookingFixture.await(recovery.find(Set.of())))
        .extracting(BookingRecord::getEventId)
        .containsExactly(other, BookingFixture.EVENT);
  }

  @Test
  void theLeaderTakesOverARefundOfAnotherNodeUnlessItWasWrittenOffSince() {
    node.book(order("ann", "r1", "a-1"));
    fixture.fakeProvider.failNext(
        ProviderOperation.REFUND, FakePaymentProvider.ProviderFault.NOT_DONE);
    node.cancel("ann", "r1");
    var recovery =
        new SettlementRecovery(
            fixture.seats,
            fixture.settlements,
            fixture.orphans.timing(),
            new NodeId("node-1"),
            () -> Set.of(new NodeId("node-2")));

    var found = BookingFixture.await(recovery.find(Set.of())).getFirst();
    assertThat(recovery.grace(found)).isEqualTo(recovery.timing().grace().plusMinutes(1));

    var writeOff = SeatCommand.newBuilder();
    writeOff
        .getWriteOffSettlementBuilder()
        .setEventId(found.getEventId())
        .setBookingId(found.getBookingId())
        .getStaffBuilder()
        .setReason("paid in cash");
    BookingTestData.propose(fixture.seats, "", writeOff.build());
    assertThat(BookingFixture.await(recovery.complete(found))).isTrue();
    assertThat(fixture.fakeProvider.payments().getFirst().refundedMinor()).isZero();
  }

  @Test
  void anIdleClusterDoesNotAskTheProviderUntilANodeIsLost() {
    var nowMs = new AtomicLong();
    var lostLinks = new AtomicLong();
    var orphans =
        new OrphanAuthorizationCleanup(
            fixture.backend,
            fixture.pendingSagas,
            fixture.orphans.timing(),
            Duration.ZERO,
            System::currentTimeMillis,
            new OrphanSearchSchedule(Duration.ZERO, () -> List.of(lostLinks.get()), nowMs::get));
    assertThat(orphans.find(Set.of()).toCompletableFuture().join()).isEmpty();
    nowMs.set(Duration.ofMinutes(30).toMillis());
    authorizeAndCrash("ann", "r1", "a-1");

    assertThat(orphans.find(Set.of()).toCompletableFuture().join()).isEmpty();
    lostLinks.incrementAndGet();
    assertThat(orphans.find(Set.of()).toCompletableFuture().join()).hasSize(1);
  }

  @Test
  void authorizationsOfAnotherClusterWithTheSameAccountAreLeftAlone() {
    authorizeAndCrash("bob", "r1", "a-2");
    fixture.fakeProvider.changeCluster();
    authorizeAndCrash("ann", "r1", "a-1");

    var recovery = fixture.startPaymentRecovery();

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_FENCED);
    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertThat(fixture.fakeProvider.count(PaymentState.VOIDED)).isOne();
              return true;
            });
    assertThat(fixture.fakeProvider.payments().getFirst().state())
        .isEqualTo(PaymentState.AUTHORIZED);
    fixtures.kit.stop(recovery);
  }

  @Test
  void row15ACommitThatComesAfterTheFenceIsRefusedAndTheSeatStaysFree() {
    authorizeAndCrash("ann", "r1", "a-1");
    var recovery = fixture.startPaymentRecovery();
    awaitNothingPending();
    // With these settings it would void the authorization of bob's running saga as well.
    fixtures.kit.stop(recovery);

    assertThat(reasonOf(node.book(order("ann", "r1", "a-1")))).isEqualTo("BOOKING_FENCED");
    assertThat(stateOf(node.book(order("bob", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isOne();
  }

  @Test
  void row9ACommittedBookingWhoseSagaCrashedIsCapturedAndNotVoided() {
    var order = authorizeAndCrash("ann", "r1", "a-1");
    commit(order);

    var recovery = fixture.startPaymentRecovery();

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isOne();
    assertThat(fixture.fakeProvider.count(ProviderOperation.VOID)).isZero();
    fixtures.kit.stop(recovery);
  }

  @Test
  void row8ARejectedBookingWhoseSagaCrashedIsVoided() {
    node.book(order("bob", "r1", "a-2"));
    var order = authorizeAndCrash("ann", "r1", "a-2");
    commit(order);
    assertThat(fixture.record("ann", "r1").orElseThrow().getVoidPending()).isTrue();

    var recovery = fixture.startPaymentRecovery();

    fixture.awaitRecord("ann", "r1", booking -> !booking.getVoidPending());
    assertThat(fixture.fakeProvider.count(PaymentState.VOIDED)).isOne();
    fixtures.kit.stop(recovery);
  }

  @Test
  void row17ASettlementStaysPendingUntilTheProviderAnswersAgain() {
    fixture.fakeProvider.failNext(
        ProviderOperation.CAPTURE,
        new FakePaymentProvider.ProviderFault[] {
          FakePaymentProvider.ProviderFault.NOT_DONE, FakePaymentProvider.ProviderFault.NOT_DONE
        });
    fixture.fakeProvider.failNext(
        ProviderOperation.CAPTURE,
        FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED,
        FakePaymentProvider.ProviderFault.NOT_DONE);
    node.book(order("ann", "r1", "a-1"));

    var recovery = fixture.startPaymentRecovery();

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.count(ProviderOperation.CAPTURE)).isEqualTo(5);
    fixtures.kit.stop(recovery);
  }

  /** For example with the key of another account; the money may still be reserved. */
  @Test
  void aBookingKeepsItsSeatsWhenTheProviderDoesNotKnowItsPayment() {
    commit(authorizeAndCrash("ann", "r1", "a-1"));
    fixture.fakeProvider.forgetPayments();
    var booking = fixture.record("ann", "r1").orElseThrow();
    var settlements = new PendingSettlementExecutor(fixture.backend);

    var result = BookingFixture.await(settlements.settle(booking));

    assertThat(result).isEmpty();
    assertThat(fixture.record("ann", "r1")).hasValue(booking);
  }

  @Test
  void cancellingRefundsOnce() {
    node.book(order("ann", "r1", "a-1"));

    var first = node.cancel("ann", "r1");
    var second = node.cancel("ann", "r1");

    assertThat(stateOf(first)).isEqualTo(State.STATE_CANCELLED);
    assertThat(stateOf(second)).isEqualTo(State.STATE_CANCELLED);
    assertThat(fixture.record("ann", "r1").orElseThrow().getRefundedMinor()).isEqualTo(PRICE);
    assertThat(fixture.fakeProvider.payments().getFirst().refundedMinor()).isEqualTo(PRICE);
    assertThat(stateOf(node.book(order("bob", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void aRefundThatIsNotAnsweredIsPaidLater() {
    node.book(order("ann", "r1", "a-1"));
    fixture.fakeProvider.failNext(
        ProviderOperation.REFUND, FakePaymentProvider.ProviderFault.NOT_DONE);

    assertThat(stateOf(node.cancel("ann", "r1"))).isEqualTo(State.STATE_CANCELLED);
    assertThat(fixture.record("ann", "r1").orElseThrow().getRefundPending()).isTrue();

    var recovery = fixture.startPaymentRecovery();
    fixture.awaitRecord("ann", "r1", booking -> booking.getRefundedMinor() == PRICE);
    fixtures.kit.stop(recovery);
  }

  @Test
  void aRefundThatTheBankReturnsIsOwedAgainUntilFinanceWritesItOff() {
    node.book(order("ann", "r1", "a-1"));
    node.cancel("ann", "r1");
    fixture.fakeProvider.returnRefunds();
    var search = new ReversalRecovery(fixture.backend, System::currentTimeMillis);
    BookingFixture.await(search.sweepIfDue());

    var found = BookingFixture.await(search.find(Set.of()));
    found.forEach(payment -> assertThat(BookingFixture.await(search.complete(payment))).isTrue());

    var owed = fixture.record("ann", "r1").orElseThrow();
    assertThat(owed.getRefundPending()).isTrue();
    assertThat(owed.getRefundedMinor()).isZero();
    // The provider cannot make it, so it is not asked again.
    int calls = fixture.fakeProvider.count(ProviderOperation.REFUND);
    assertThat(BookingFixture.await(fixture.settlements.settle(owed))).isEmpty();
    assertThat(fixture.fakeProvider.count(ProviderOperation.REFUND)).isEqualTo(calls);

    var writeOff = SeatCommand.newBuilder();
    writeOff
        .getWriteOffSettlementBuilder()
        .setEventId(BookingFixture.EVENT)
        .setBookingId(owed.getBookingId())
        .getStaffBuilder()
        .setReason("paid by bank transfer");
    BookingTestData.propose(fixture.seats, "", writeOff.build());

    var written = fixture.record("ann", "r1").orElseThrow();
    assertThat(written.getRefundPending()).isFalse();
    assertThat(written.getWrittenOffMinor()).isEqualTo(PRICE);
    // Found again by the next search: nothing is owed.
    BookingFixture.await(search.complete(found.getFirst()));
    assertThat(fixture.record("ann", "r1")).hasValue(written);
  }

  @Test
  void cancellingBeforeTheCaptureIsRecordedStillGivesTheMoneyBack() {
    fixture.fakeProvider.failNext(
        ProviderOperation.CAPTURE, FakePaymentProvider.ProviderFault.DONE_BUT_UNANSWERED);
    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_COMMITTED);

    assertThat(stateOf(node.cancel("ann", "r1"))).isEqualTo(State.STATE_CANCELLED);

    // The void is rejected, so the capture is recorded and then refunded.
    var recovery = fixture.startPaymentRecovery();
    fixture.awaitRecord("ann", "r1", booking -> booking.getRefundedMinor() == PRICE);
    assertThat(fixture.fakeProvider.count(PaymentState.REFUNDED)).isOne();
    fixtures.kit.stop(recovery);
  }

  @Test
  void aCancellationBeforeTheBookingDoesNotPreventALaterOne() {
    var id = ResourceIds.bookingId("ann", "r1");
    var early =
        new BookingCoordinator.CancellationRequest(
            TestPrincipal.customer("ann"), "e", BookingFixture.EVENT, id);
    assertThat(reasonOf(BookingFixture.await(node.cancel(early, BookingFixture.TIMEOUT))))
        .isEqualTo("RESOURCE_NOT_FOUND");

    node.book(order("ann", "r1", "a-1"));

    assertThat(stateOf(node.cancel("ann", "r1"))).isEqualTo(State.STATE_CANCELLED);
  }

  @Test
  void aCancellationWithLongNamesIsRefusedLikeAnyOther() {
    var unknown =
        new BookingCoordinator.CancellationRequest(
            TestPrincipal.customer("ann"), "r".repeat(128), BookingFixture.EVENT, "b".repeat(200));

    assertThat(reasonOf(BookingFixture.await(node.cancel(unknown, BookingFixture.TIMEOUT))))
        .isEqualTo("RESOURCE_NOT_FOUND");
  }

  @Test
  void aBookingIsNotConfirmedWithThePaymentOfAnother() {
    node.book(order("bob", "r1", "a-2"));
    var order = order("ann", "r1", "a-1").order();
    var payment = fixture.fakeProvider.payments().getFirst();
    node.commit(order, payment.paymentId());

    node.book(order("ann", "r1", "a-1"));

    assertThat(fixture.record("ann", "r1").orElseThrow().getState())
        .isEqualTo(State.STATE_COMMITTED);
  }

  @Test
  void aBookingWhoseTicketWasRedeemedIsNotCancelledAndItsMoneyStays() {
    node.book(order("ann", "r1", "a-1"));
    var redeem = SeatCommand.newBuilder();
    redeem
        .getRedeemTicketBuilder()
        .setEventId(BookingFixture.EVENT)
        .setBookingId(ResourceIds.bookingId("ann", "r1"))
        .setSeatId("a-1")
        .setRedemptionId("r1");
    BookingTestData.propose(fixture.seats, "gate", redeem.build());

    assertThat(reasonOf(node.cancel("ann", "r1"))).isEqualTo("TICKET_ALREADY_REDEEMED");
    assertThat(fixture.fakeProvider.count(ProviderOperation.REFUND)).isZero();
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isOne();
  }

  @Test
  void onlyTheOwnerCancels() {
    node.book(order("ann", "r1", "a-1"));
    var id = ResourceIds.bookingId("ann", "r1");
    var bobs =
        new BookingCoordinator.CancellationRequest(
            TestPrincipal.customer("bob"), "c", BookingFixture.EVENT, id);

    assertThat(reasonOf(BookingFixture.await(node.cancel(bobs, BookingFixture.TIMEOUT))))
        .isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(stateOf(node.cancel("ann", "r1"))).isEqualTo(State.STATE_CANCELLED);
  }

  /** Leaves an authorization as a saga does that crashes between T3 and T4. */
  private BookingTerms authorizeAndCrash(String name, String requestId, String seatId) {
    var order = order(name, requestId, seatId).order();
    assertThat(BookingFixture.await(fixture.authorize(order))).isInstanceOf(Authorized.class);
    return order;
  }

  private void commit(BookingTerms order) {
    var payment =
        fixture.fakeProvider.payments().stream()
            .filter(held -> held.bookingId().equals(order.bookingId()))
            .collect(onlyElement());
    node.commit(order, payment.paymentId());
  }

  private void awaitNothingPending() {
    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertThat(fixture.fakeProvider.count(PaymentState.AUTHORIZED)).isZero();
              return true;
            });
  }
}
