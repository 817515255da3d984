package dev.usher.seats.state;

import static dev.usher.seats.proto.ReversalRecord.State.STATE_DISPUTE_LOST;
import static dev.usher.seats.proto.ReversalRecord.State.STATE_DISPUTE_OPEN;
import static dev.usher.seats.proto.ReversalRecord.State.STATE_DISPUTE_WON;
import static dev.usher.seats.proto.ReversalRecord.State.STATE_REFUND_FAILED;
import static dev.usher.seats.proto.ReversalRecord.State.STATE_REFUND_PENDING;
import static dev.usher.seats.proto.ReversalRecord.State.STATE_REFUND_SUCCEEDED;
import static dev.usher.seats.proto.ReversalRecord.State.STATE_UNSPECIFIED;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.redeem;
import static dev.usher.seats.state.SeatGroupStateFixture.refunded;
import static dev.usher.seats.state.SeatGroupStateFixture.reversal;
import static dev.usher.seats.state.SeatGroupStateFixture.reversed;
import static dev.usher.seats.state.SeatGroupStateFixture.writtenOff;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReversalHandlerTest {
  private static final long TOTAL = 2 * STALLS_PRICE;

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @BeforeEach
  void book() {
    group.confirmed("b1", "ann", "a-1", "a-2");
  }

  private BookingRecord record(String id, ReversalRecord.State state, long amount) {
    return group.done(reversed("b1", reversal(id, state, amount))).getBooking();
  }

  @Test
  void ticketsAdmitUntilAllIsRefunded() {
    record("re_1", STATE_REFUND_SUCCEEDED, 1_000);
    group.done(redeem("b1", "a-1", "r1"));

    record("re_2", STATE_REFUND_PENDING, TOTAL - 1_000);

    group.refused(ErrorReason.TICKET_REFUNDED, redeem("b1", "a-2", "r2"));
    assertThat(group.booking("b1").getRefundedMinor()).isEqualTo(1_000);
  }

  @Test
  void aDisputeStopsTheTicketsUntilItIsWon() {
    record("du_1", STATE_DISPUTE_OPEN, TOTAL);
    group.refused(ErrorReason.TICKET_DISPUTED, redeem("b1", "a-1", "r1"));
    record("du_1", STATE_DISPUTE_LOST, TOTAL);
    group.refused(ErrorReason.TICKET_DISPUTED, redeem("b1", "a-1", "r2"));

    record("du_1", STATE_DISPUTE_WON, TOTAL);

    group.done(redeem("b1", "a-1", "r3"));
    assertThat(group.view().withOpenReversals(10)).isEmpty();
  }

  @Test
  void whatALostDisputeTookIsNotRefundedAgain() {
    record("du_1", STATE_DISPUTE_LOST, TOTAL - 1_000);

    var returned = group.done(TestCredits.takeBack("b1", false)).getBooking();

    assertThat(returned.getRefundsList())
        .extracting(RefundRecord::getAmountMinor)
        .containsExactly(1_000L);
  }

  @Test
  void whatComesBackOfALostDisputeIsBookedOnce() {
    record("du_1", STATE_DISPUTE_LOST, TOTAL);
    var corrected = record("du_1", STATE_DISPUTE_LOST, TOTAL - 1_000);

    assertThat(record("du_1", STATE_DISPUTE_LOST, TOTAL)).isEqualTo(corrected);
    record("du_1", STATE_DISPUTE_WON, TOTAL);
    assertThat(group.view().ledger().ofBooking(corrected.getEventId(), "b1"))
        .flatMap(each -> each.getMoneyList())
        .map(MoneyMovement::getAmountMinor)
        .containsExactly(TOTAL, -TOTAL, 1_000L, TOTAL - 1_000);
  }

  @Test
  void beforeVersion6ADisputeKeepsItsFirstAmount() {
    var old =
        new SeatGroupStateFixture(ClusterVersion.V5)
            .with(SeatGroupStateFixture.event(SeatGroupStateFixture.EVENT));
    old.confirmed("b1", "ann", "a-1", "a-2");
    old.done(reversed("b1", reversal("du_1", STATE_DISPUTE_OPEN, TOTAL)));
    old.done(reversed("b1", reversal("du_1", STATE_DISPUTE_LOST, 1_000)));

    assertThat(old.booking("b1").getReversals(0).getAmountMinor()).isEqualTo(TOTAL);
  }

  @Test
  void aStaleReadChangesNothing() {
    record("re_1", STATE_REFUND_FAILED, TOTAL);
    var current = record("du_1", STATE_DISPUTE_WON, TOTAL);

    assertThat(record("re_1", STATE_REFUND_SUCCEEDED, TOTAL)).isEqualTo(current);
    assertThat(record("du_1", STATE_DISPUTE_OPEN, TOTAL)).isEqualTo(current);
    assertThat(group.done(reversed("b1")).getBooking()).isEqualTo(current);
  }

  @Test
  void aReadFromBeforeARefundThatWasRecordedAsASumChangesNothing() {
    group.done(cancel("b1", "ann"));
    var current = group.done(refunded("b1", TOTAL)).getBooking();

    assertThat(record("re_1", STATE_REFUND_SUCCEEDED, 1_000)).isEqualTo(current);
  }

  @Test
  void aCancellationOwesTheSameBeforeOrAfterARefundIsRecorded() {
    group.confirmed("b2", "ann", "a-3", "a-4");
    record("re_1", STATE_REFUND_SUCCEEDED, 1_000);
    group.done(cancel("b1", "ann"));
    group.done(cancel("b2", "ann"));
    group.done(reversed("b2", reversal("re_2", STATE_REFUND_SUCCEEDED, 1_000)));

    assertThat(group.view().pendingSettlements(10))
        .map(BookingMoney::owed)
        .containsExactly(TOTAL - 1_000, TOTAL - 1_000);
  }

  @Test
  void aFailedRefundOfAKeptBookingIsOwedUntilItIsMadeAgain() {
    assertThat(BookingMoney.owed(record("re_1", STATE_REFUND_FAILED, 1_000))).isEqualTo(1_000);

    assertThat(BookingMoney.owed(record("re_2", STATE_REFUND_SUCCEEDED, 1_000))).isZero();
  }

  @Test
  void moneyThatWasPaidAnotherWayIsNotRefundedAgain() {
    record("re_1", STATE_REFUND_FAILED, TOTAL);

    group.done(writtenOff("b1"));

    group.refused(ErrorReason.TICKET_REFUNDED, redeem("b1", "a-1", "r1"));
    assertThat(group.done(cancel("b1", "ann")).getBooking().getRefundPending()).isFalse();
  }

  @Test
  void anUndecidedDisputeCannotBeWrittenOff() {
    record("du_1", STATE_DISPUTE_OPEN, TOTAL);

    group.refused(ErrorReason.SETTLEMENT_NOT_PENDING, writtenOff("b1"));
  }

  @Test
  void anArchivedBookingIsDisputedAndStaysListedAfterARestart() {
    record("re_1", STATE_REFUND_SUCCEEDED, 1_000);
    group.archive();
    group.restart();
    assertThat(group.view().withOpenReversals(10)).hasSize(1);

    var disputed = record("du_1", STATE_DISPUTE_LOST, TOTAL - 1_000);
    group.restart();
    assertThat(disputed.getReversalsCount()).isEqualTo(2);
    assertThat(group.view().withOpenReversals(10)).containsExactly(disputed);

    group.done(writtenOff("b1"));
    group.restart();
    assertThat(group.view().withOpenReversals(10)).isEmpty();
  }

  @Test
  void impossibleReversalsAreRefusedWhole() {
    var before = group.booking("b1");
    var good = reversal("re_1", STATE_REFUND_SUCCEEDED, 1_000);
    var many =
        IntStream.rangeClosed(0, SeatLimits.MAX_REVERSALS)
            .mapToObj(i -> reversal("re_" + i, STATE_REFUND_FAILED, 1))
            .toArray(ReversalRecord[]::new);
    group.committed("b2", "ann", "a-3");

    group.refused(
        ErrorReason.REFUND_EXCEEDS_CAPTURE,
        reversed("b1", good, reversal("re_2", STATE_REFUND_PENDING, TOTAL)));
    group.refused(
        ErrorReason.MALFORMED_COMMAND,
        reversed("b1", good, reversal("re_2", STATE_UNSPECIFIED, 1)));
    group.refused(ErrorReason.MALFORMED_COMMAND, reversed("b1", many));
    group.refused(ErrorReason.PAYMENT_MISMATCH, reversed("b2", good));
    assertThat(group.booking("b1")).isEqualTo(before);
  }
}
