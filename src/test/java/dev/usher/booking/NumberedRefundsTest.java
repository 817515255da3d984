package dev.usher.booking;

import static dev.usher.booking.BookingFixture.EVENT;
import static dev.usher.booking.BookingFixture.PRICE;
import static dev.usher.booking.BookingFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.booking.tender.ReversalRecorder;
import dev.usher.cli.local.SandboxClient;
import dev.usher.payment.sandbox.SandboxFixture;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann has three tickets and returns two, one after the other. The provider is the sandbox. */
class NumberedRefundsTest {
  private static final ActorTestKit kit = ActorTestKit.create();

  @TempDir Path dir;
  private SandboxFixture sandbox;
  private SandboxClient dashboard;
  private BookingFixture fixture;

  @AfterAll
  static void shutdown() {
    kit.shutdownTestKit();
  }

  @BeforeEach
  void book() {
    sandbox =
        SandboxFixture.open(
            dir, () -> fixture == null ? Instant.now() : Instant.ofEpochMilli(fixture.nowMs.get()));
    dashboard = new SandboxClient(sandbox.sandbox.baseUrl(), SandboxFixture.SECRET);
    fixture =
        new BookingFixture(kit, BookingFixture.FAST_SETTINGS, Optional.of(sandbox.provider))
            .buyer("ann");
    fixture.nowMs.set(System.currentTimeMillis());
    var card = sandbox.method(SandboxFixture.GOOD_CARD);
    fixture.card("ann", card);
    fixture.node().book(BookingFixture.paying("ann", "r1", card, "", "a-1", "a-2", "a-3"));
  }

  @AfterEach
  void close() {
    dashboard.close();
    fixture.close();
    sandbox.close();
  }

  private BookingRecord booking() {
    return fixture.record("ann", "r1").orElseThrow();
  }

  private BookingRecord giveBack(String seatId) {
    var command = SeatCommand.newBuilder();
    command
        .getReturnTicketsBuilder()
        .setEventId(EVENT)
        .setBookingId(booking().getBookingId())
        .setUserId("ann")
        .addSeatIds(seatId);
    BookingTestData.propose(fixture.seats, seatId, command.build());
    return booking();
  }

  private Optional<BookingRecord> settle(BookingRecord booking) {
    return await(fixture.settlements.settle(booking));
  }

  private void assertRefundedOnceEach() throws Exception {
    assertThat(booking().getRefundsList())
        .extracting(RefundRecord::getNumber, RefundRecord::getState)
        .containsExactly(
            tuple(3, RefundRecord.State.STATE_MADE), tuple(4, RefundRecord.State.STATE_MADE));
    assertThat(sandbox.payment(booking().getPaymentId()).refundedMinor()).isEqualTo(2 * PRICE);
    assertThat(dashboard.ledgerTotals("EUR").refunds()).isEqualTo(2);
    var reconciliation =
        new PaymentReconciliation(fixture.backend, fixture.pendingSagas, fixture.orphans, dir);
    assertThat(await(reconciliation.run(false, 0, () -> false)).differences()).isEmpty();
  }

  @Test
  void twoRefundsWaitSideBySideWhileTheProviderIsDown() throws Exception {
    dashboard.enableFault("down", Map.of("times", "1000"));
    assertThat(settle(giveBack("a-1"))).isEmpty();
    assertThat(settle(giveBack("a-2"))).isEmpty();

    dashboard.enableFault("none", Map.of());
    fixture.startPaymentRecovery();
    fixture.awaitRecord("ann", "r1", booking -> !booking.getRefundPending());

    assertRefundedOnceEach();
  }

  @Test
  void row26ARefundThatAnOldLeaderMadeButCouldNotRecordIsNotMadeAgain() throws Exception {
    fixture.lossySeatLog.failNext(
        SeatCommand.CommandCase.RECORD_REVERSALS, LossyReplica.ReplicaFault.LOST);
    var atOldLeader = giveBack("a-1");
    assertThat(settle(atOldLeader)).isEmpty();
    assertThat(booking().getRefundedMinor()).isZero();

    fixture.seatLog.reinstall(new SeatGroupState());
    // The provider has forgotten the first key by then.
    fixture.nowMs.addAndGet(Duration.ofHours(25).toMillis());
    settle(giveBack("a-2"));
    settle(atOldLeader);

    assertRefundedOnceEach();
  }

  private BookingRecord resend(int number) {
    var command = SeatCommand.newBuilder();
    command
        .getResendRefundsBuilder()
        .setStaffUserId("finance")
        .addRefundsBuilder()
        .setEventId(EVENT)
        .setBookingId(booking().getBookingId())
        .setNumber(number);
    await(SeatGroups.propose(fixture.seatLog, "", command.build(), Duration.ofSeconds(30)));
    return booking();
  }

  /** Returns the booking as it was before its refund 3 was sent. */
  private BookingRecord failForLowBalance(String fault) throws Exception {
    dashboard.enableFault(fault, Map.of("times", "1", "millis", "0"));
    var due = giveBack("a-1");
    settle(due);
    var recorder = new ReversalRecorder(sandbox.provider, fixture.backend.steps());
    kit.createTestProbe()
        .awaitAssert(
            Duration.ofSeconds(30),
            () -> {
              await(recorder.record(due.getPaymentId()));
              return assertThat(booking().getRefundFailed()).isTrue();
            });
    return due;
  }

  private long refundedAtProvider() {
    return sandbox.payment(booking().getPaymentId()).refundedMinor();
  }

  @ParameterizedTest
  @CsvSource({"low-balance, insufficient_funds", "low-balance-error, balance_insufficient"})
  void aRefundThatFailsSaysWhyAndIsSentAgainOnceWhateverIsLostOrLate(String fault, String reason)
      throws Exception {
    var atStaleNode = failForLowBalance(fault);
    assertThat(booking().getRefunds(0).getFailureReason()).isEqualTo(reason);

    var resent = resend(3);
    assertThat(resend(3)).isEqualTo(resent);
    for (var step :
        List.of(SeatCommand.CommandCase.CLEAR_REFUND, SeatCommand.CommandCase.RECORD_REVERSALS)) {
      fixture.lossySeatLog.failNext(step, LossyReplica.ReplicaFault.LOST);
      assertThat(settle(resent)).isEmpty();
    }
    fixture.seatLog.reinstall(new SeatGroupState());
    settle(atStaleNode);
    settle(resent);
    settle(resend(3));

    assertThat(booking().getRefundsList())
        .extracting(RefundRecord::getNumber, RefundRecord::getState)
        .containsExactly(
            tuple(3, RefundRecord.State.STATE_REPLACED), tuple(4, RefundRecord.State.STATE_MADE));
    assertThat(refundedAtProvider()).isEqualTo(PRICE);
    assertThat(booking().getRefundPending()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, PRICE})
  void whatStaffHaveRefundedUnnoticedIsNotSentAgain(long minor) throws Exception {
    failForLowBalance("low-balance-error");
    await(sandbox.provider.refund(booking().getPaymentId(), "dashboard", minor, 0));

    settle(resend(3));

    assertThat(refundedAtProvider()).isEqualTo(PRICE);
    assertThat(booking().getRefundPending()).isFalse();
  }

  @Test
  void theRestOfAFailedRefundKeepsItsReasonWhenStaffRefundAPart() throws Exception {
    var paymentId = failForLowBalance("low-balance-error").getPaymentId();
    await(sandbox.provider.refund(paymentId, "dashboard", 1, 0));

    await(new ReversalRecorder(sandbox.provider, fixture.backend.steps()).record(paymentId));

    assertThat(booking().getRefundsList().getLast())
        .extracting(RefundRecord::getAmountMinor, RefundRecord::getFailureReason)
        .containsExactly(PRICE - 1, "balance_insufficient");
  }

  @Test
  void aRefusedRefundThatALateRequestHasMadeIsNotSentAgain() throws Exception {
    var atFrozenNode = failForLowBalance("low-balance-error");
    // The provider has forgotten its refusal by then.
    fixture.nowMs.addAndGet(Duration.ofHours(25).toMillis());
    await(sandbox.provider.refund(booking().getPaymentId(), atFrozenNode.getBookingId(), PRICE, 3));

    settle(resend(3));

    assertThat(refundedAtProvider()).isEqualTo(PRICE);
    assertThat(booking().getRefundedMinor()).isEqualTo(PRICE);
  }

  @Test
  void aCardThatHasReturnedARefundGetsNoOtherAndBothKeepItsReason() throws Exception {
    var paymentId = failForLowBalance("low-balance-error").getPaymentId();
    settle(giveBack("a-2"));
    assertThat(FailedRefunds.resendable(booking(), fixture.nowMs.get())).hasSize(1);
    dashboard.finishRefund(paymentId, "failed");
    await(new ReversalRecorder(sandbox.provider, fixture.backend.steps()).record(paymentId));
    assertThat(FailedRefunds.resendable(booking(), fixture.nowMs.get())).isEmpty();

    // Older releases have proposed this, and their logs must replay.
    settle(resend(4));

    assertThat(FailedRefunds.of(booking()))
        .extracting(RefundRecord::getNumber, RefundRecord::getFailureReason)
        .containsExactly(tuple(3, "balance_insufficient"), tuple(5, "invalid_request_error"));
    assertThat(FailedRefunds.reasons(booking())).containsExactly("expired_or_canceled_card");
    assertThat(refundedAtProvider()).isZero();
  }

  @Test
  void aResendThatIsRefusedKeepsTheFirstReasonAndMailsNobody() throws Exception {
    failForLowBalance("low-balance");
    var resent = resend(3);
    dashboard.enableFault("refund-too-old", Map.of());
    int mailCount = waitingMailCount();

    settle(resent);

    assertThat(FailedRefunds.reasons(booking())).containsExactly("insufficient_funds");
    assertThat(FailedRefunds.resendable(booking(), fixture.nowMs.get())).isEmpty();
    assertThat(waitingMailCount()).isEqualTo(mailCount);
    var failure = LedgerRecord.newBuilder().setType(LedgerRecord.Type.TYPE_REFUND_FAILED).build();
    assertThat(MailRules.aboutFailure(failure, resent, booking(), new GroupVersion()))
        .as("in an old log")
        .hasSize(1);
  }

  private int waitingMailCount() {
    return await(fixture.seatLog.readStale(view -> view.mail().waitingCount()));
  }
}
