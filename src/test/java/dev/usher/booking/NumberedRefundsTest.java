package dev.usher.booking;

import static dev.usher.booking.BookingFixture.EVENT;
import static dev.usher.booking.BookingFixture.PRICE;
import static dev.usher.booking.BookingFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.cli.local.SandboxClient;
import dev.usher.payment.sandbox.SandboxFixture;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
