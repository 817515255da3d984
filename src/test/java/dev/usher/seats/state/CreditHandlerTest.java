package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.START_MS;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.redeem;
import static dev.usher.seats.state.SeatGroupStateFixture.reversal;
import static dev.usher.seats.state.SeatGroupStateFixture.reversed;
import static dev.usher.seats.state.TestCredits.credit;
import static dev.usher.seats.state.TestCredits.giveBack;
import static dev.usher.seats.state.TestCredits.keepingFees;
import static dev.usher.seats.state.TestCredits.takeBack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A ticket costs 2500: a fee of 150 with 19 % VAT, and 2350 with 7 %. */
class CreditHandlerTest {
  private SeatGroupStateFixture group = SeatGroupStateFixture.withEvent(TestPrices.event());

  private List<LedgerRecord> records(String bookingId) {
    return group.view().ledger().ofBooking(EVENT, bookingId);
  }

  private List<LedgerRecord> all() {
    return group.view().ledger().range(1, Long.MAX_VALUE).toList();
  }

  private static List<Long> figures(LedgerLine line) {
    return List.of(
        line.getTicket().getGrossMinor(),
        line.getTicket().getVatMinor(),
        line.getFee().getGrossMinor(),
        line.getFee().getVatMinor());
  }

  private List<String> refunds() {
    return group.booking("b1").getRefundsList().stream()
        .map(r -> r.getNumber() + " " + r.getAmountMinor() + " " + r.getState().name().substring(6))
        .toList();
  }

  private void atProvider(String id, ReversalRecord.State state, long minor, int number) {
    group.done(reversed("b1", reversal(id, state, minor).toBuilder().setNumber(number).build()));
  }

  private void refunded(long minor, int number) {
    atProvider("re_" + number + minor, ReversalRecord.State.STATE_REFUND_SUCCEEDED, minor, number);
  }

  @Test
  void aSumThatIsNotTheDueRefundIsRefused() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.done(TestCredits.credit("b1", 250, "a-1"));

    for (long sum : List.of(100L, 2500L)) {
      assertThat(group.propose(SeatGroupStateFixture.refunded("b1", sum)).getRefusal().getReason())
          .isEqualTo("REFUND_NOT_OWED");
    }
    group.done(SeatGroupStateFixture.refunded("b1", 250));

    assertThat(refunds()).containsExactly("3 250 MADE");
  }

  @Test
  void theEntryThatConfirmsASaleGivesItsRecordAndReceipt() {
    group.committed("b1", "ann", "a-1");
    assertThat(all()).isEmpty();
    group.confirmed("b2", "bob", "a-2");
    group.done(captured("b1", 2500));
    group.done(captured("b1", 2500));

    assertThat(all())
        .extracting(LedgerRecord::getBookingId, r -> ReceiptNumbers.format(r.getReceipt()))
        .containsExactly(tuple("b2", "A-000001"), tuple("b1", "A-000002"));
    assertThat(figures(all().getLast().getLines(0))).containsExactly(2350L, 154L, 150L, 24L);
    assertThat(all().getLast().getMoney(0).getAmountMinor()).isEqualTo(2500);
  }

  @Test
  void aFreeBookingHasRecordsButNoReceipt() {
    var free = TestPrices.ofKinds(commit("b1", "ann", 0, "a-1"), "press");
    free.getCommitBookingBuilder().setByStaff(true);
    group.done(free);
    group.done(cancel("b1", "ann"));

    assertThat(all())
        .extracting(LedgerRecord::getType, LedgerRecord::hasReceipt)
        .containsExactly(tuple(Type.TYPE_SALE, false), tuple(Type.TYPE_RETURN, false));
  }

  @Test
  void aReturnFreesOneSeatAndLeavesTheOtherTicketValid() {
    group.confirmed("b1", "ann", "a-1", "a-2");

    group.done(giveBack("b1", "ann", "a-2"));

    assertThat(group.state("a-2")).isEqualTo(SeatState.FREE);
    group.confirmed("b2", "bob", "a-2");
    group.refused(ErrorReason.TICKET_CANCELLED, redeem("b1", "a-2", "r1"));
    group.refused(ErrorReason.TICKET_CANCELLED, giveBack("b1", "ann", "a-1", "a-2"));
    assertThat(group.booking("b1").getSeatIdsList()).containsExactly("a-1");
    group.done(cancel("b1", "ann"));
    assertThat(group.state("a-2")).isEqualTo(SeatState.BOOKED);
    assertThat(refunds()).containsExactly("3 2500 DUE", "4 2500 DUE");
  }

  @Test
  void theLimitPerUserCountsWhatIsLeft() {
    var event = TestPrices.event();
    event.getCreateEventBuilder().setSeatLimitPerUser(2);
    group = SeatGroupStateFixture.withEvent(event);
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.refused(ErrorReason.SEAT_LIMIT_PER_USER, commit("b2", "ann", 2500, "a-3"));

    group.done(giveBack("b1", "ann", "a-1"));

    assertThat(group.confirmed("b3", "ann", "a-3").getState()).isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void buyersLoseTheFeeIfTheEventSaysSoAndStaffDecide() {
    group.done(keepingFees());
    group.confirmed("b1", "ann", "a-1", "a-2", "a-3", "a-4");

    var own = group.done(giveBack("b1", "ann", "a-1")).getCredit();
    group.done(takeBack("b1", false, "a-2"));
    group.done(takeBack("b1", true, "a-3"));
    group.done(cancel("b1", "ann"));
    group.done(credit("b1", 0, "a-1"));

    assertThat(own.getKeptFeeMinor()).isEqualTo(150);
    assertThat(group.booking("b1").getRefundsList())
        .extracting(RefundRecord::getAmountMinor)
        .containsExactly(2350L, 2500L, 2350L, 2350L, 150L);
    assertThat(figures(records("b1").get(1).getLines(0))).containsExactly(-2350L, -154L, 0L, 0L);
    assertThat(figures(records("b1").getLast().getLines(0))).containsExactly(0L, 0L, -150L, -24L);
  }

  @Test
  void afterAMoveEarlierBuyersGetTheFeeBackEvenIfReturnsHaveEnded() {
    group.done(keepingFees());
    group.confirmed("b1", "ann", "a-1", "a-2");
    var move = SeatCommand.newBuilder();
    move.getUpdateEventBuilder()
        .setEventId(EVENT)
        .addAllFields(List.of("start_time", "refund_end_time", "move_return_end_time"))
        .getValuesBuilder()
        .setStartTimeMillis(START_MS + Duration.ofDays(37).toMillis())
        .setRefundEndTimeMillis(START_MS + Duration.ofDays(2).toMillis())
        .setMoveReturnEndTimeMillis(START_MS + Duration.ofDays(5).toMillis());
    group.after(Duration.ofHours(1)).done(move);
    group.after(Duration.ofHours(1)).confirmed("b2", "bob", "a-3", "a-4");
    assertThat(group.done(giveBack("b2", "bob", "a-3")).getCredit().getRefundMinor())
        .isEqualTo(2350);

    group.after(Duration.ofDays(3)).refused(ErrorReason.REFUND_WINDOW_CLOSED, cancel("b2", "bob"));
    assertThat(group.done(giveBack("b1", "ann", "a-1")).getCredit().getRefundMinor())
        .isEqualTo(2500);

    group.after(Duration.ofDays(3)).refused(ErrorReason.REFUND_WINDOW_CLOSED, cancel("b1", "ann"));
  }

  @Test
  void onlyStaffReturnARedeemedTicketAndTheArchiveKeepsItsRedemption() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.done(redeem("b1", "a-1", "r1"));
    group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, giveBack("b1", "ann", "a-1"));

    group.done(takeBack("b1", false, "a-1"));
    refunded(2500, 3);
    var before = group.booking("b1");
    group.archive();
    group.restart();

    assertThat(group.view().tableSizes()).containsEntry("archived_bookings", 1);
    assertThat(group.booking("b1").getLinesList()).isEqualTo(before.getLinesList());
    assertThat(group.booking("b1").getReceiptsList()).isEqualTo(before.getReceiptsList());
    assertThat(group.booking("b1").getRedemptions(0).getSeatId()).isEqualTo("a-1");
    group.refused(ErrorReason.REFUND_WINDOW_CLOSED, takeBack("b1", false, "a-2"));
    group.done(credit("b1", 100));
    assertThat(refunds()).containsExactly("3 2500 MADE", "4 100 DUE");
  }

  @Test
  void anUnpaidBookingIsOnlyCancelledAsAWholeAndALateCaptureGoesBackWithItsFee() {
    group.done(keepingFees());
    group.committed("b1", "ann", "a-1", "a-2");
    group.refused(ErrorReason.TICKET_UNPAID, giveBack("b1", "ann", "a-1"));
    group.refused(ErrorReason.TICKET_UNPAID, credit("b1", 100));

    assertThat(group.done(giveBack("b1", "ann")).getBooking().getVoidPending()).isTrue();
    group.done(captured("b1", 5000));

    assertThat(refunds()).containsExactly("3 5000 DUE");
    assertThat(records("b1"))
        .extracting(LedgerRecord::getType, LedgerRecord::hasReceipt)
        .containsExactly(tuple(Type.TYPE_LATE_PAYMENT, false));
  }

  @Test
  void aTicketThatIsCreditedInFullHasNoVatAndStillAdmits() {
    group.confirmed("b1", "ann", "a-1");
    IntStream.range(0, 7).forEach(i -> group.done(credit("b1", 7)));
    group.refused(ErrorReason.CREDIT_EXCEEDS_PRICE, credit("b1", 2452));
    group.done(credit("b1", 0));
    group.booking("b1").getRefundsList().forEach(r -> refunded(r.getAmountMinor(), r.getNumber()));

    assertThat(
            records("b1").stream()
                .flatMap(record -> record.getLinesList().stream())
                .mapToLong(line -> line.getTicket().getVatMinor() + line.getFee().getVatMinor())
                .sum())
        .isZero();
    group.refused(ErrorReason.CREDIT_EXCEEDS_PRICE, credit("b1", 0));
    assertThat(BookingMoney.open(group.booking("b1"))).isEmpty();
    group.done(redeem("b1", "a-1", "r1"));
  }

  @Test
  void afterNinetyEightRefundsABookingCanStillBeCancelled() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    IntStream.range(0, 98).forEach(i -> group.done(credit("b1", 1)));

    group.refused(ErrorReason.REFUND_LIMIT, credit("b1", 1));
    group.refused(ErrorReason.REFUND_LIMIT, giveBack("b1", "ann", "a-1"));
    assertThat(group.done(cancel("b1", "ann")).getBooking().getRefundsCount()).isEqualTo(99);
  }

  @Test
  void whatStaffRefundedAtTheProviderIsNotRefundedAgain() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    refunded(1000, 0);
    assertThat(BookingMoney.open(group.booking("b1"))).hasSize(1);

    var credit = group.done(giveBack("b1", "ann", "a-1")).getCredit();

    assertThat(credit.getAmountMinor()).isEqualTo(2500);
    assertThat(credit.getRefundMinor()).isEqualTo(1500);
    assertThat(BookingMoney.open(group.booking("b1"))).isEmpty();
  }

  @Test
  void aRefundThatMayHaveBeenSentIsReplacedOnlyOnceThePaymentCannotCoverIt() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.done(giveBack("b1", "ann", "a-1"));
    group.done(giveBack("b1", "ann", "a-2"));

    refunded(1000, 0);
    assertThat(refunds()).containsExactly("3 2500 DUE", "4 2500 DUE");

    refunded(2500, 4);
    assertThat(refunds()).containsExactly("3 2500 REPLACED", "4 2500 MADE", "5 1500 DUE");
  }

  @Test
  void oneRefundFailsAndIsWrittenOffWhileAnotherStaysDue() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.done(credit("b1", 100, "a-1"));
    group.done(giveBack("b1", "ann", "a-2"));
    atProvider("re_3", ReversalRecord.State.STATE_REFUND_FAILED, 100, 3);
    assertThat(refunds()).containsExactly("3 100 FAILED", "4 2500 DUE");

    var writeOff = SeatGroupStateFixture.writtenOff("b1");
    writeOff.getWriteOffSettlementBuilder().setRefundNumber(3);
    group.done(writeOff);
    group.done(writeOff);

    assertThat(refunds()).containsExactly("3 100 WRITTEN_OFF", "4 2500 DUE");
    assertThat(group.booking("b1").getWrittenOffMinor()).isEqualTo(100);
    writeOff.getWriteOffSettlementBuilder().setRefundNumber(5);
    group.refused(ErrorReason.SETTLEMENT_NOT_PENDING, writeOff);
  }

  @Test
  void aNumberThatTheProviderHasFromBeforeARestoreIsNotUsedAgain() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.done(giveBack("b1", "ann", "a-1"));

    refunded(300, 3);
    refunded(200, 7);
    group.done(credit("b1", 1000));

    assertThat(refunds()).containsExactly("3 2500 REPLACED", "4 2200 DUE", "8 800 DUE");
  }

  @Test
  void anOldBookingIsOpenedWhenItFirstChangesAndItsPendingRefundKeepsItsKey() {
    group = new SeatGroupStateFixture(ClusterVersion.V4).with(SeatGroupStateFixture.event(EVENT));
    group.confirmed("b1", "ann", "a-1");
    group.confirmed("b2", "bob", "a-2", "b-1");
    assertThat(group.done(cancel("b1", "ann")).getBooking().getLinesList()).isEmpty();
    group.refused(ErrorReason.NOT_READY, giveBack("b2", "bob", "a-2"));

    group.model.clusterVersion(ClusterVersion.V5);
    assertThat(refunds()).containsExactly("1 2500 DUE");
    assertThat(group.booking("b2").getLinesCount()).isEqualTo(2);
    assertThat(all()).isEmpty();
    refunded(2500, 1);
    group.done(giveBack("b2", "bob", "b-1"));

    assertThat(refunds()).containsExactly("1 2500 MADE");
    assertThat(all())
        .extracting(
            LedgerRecord::getType,
            record -> TicketLines.gross(record.getLinesList()),
            LedgerRecord::hasReceipt)
        .containsExactly(
            tuple(Type.TYPE_OPENING, 0L, false),
            tuple(Type.TYPE_REFUND_MADE, 0L, false),
            tuple(Type.TYPE_OPENING, 3500L, false),
            tuple(Type.TYPE_RETURN, -1000L, true));
    assertThat(all().getLast().getLines(0).getTicket().hasVatRate()).isFalse();
  }

  /** 104 seats for 33.50 or, reduced, 23.50. Two of 52 buyers give both their tickets back. */
  @Test
  void aSoldOutCategoryAndItsReturnsAddUp() {
    var plan = Plan.newBuilder().addCategories("Stalls");
    IntStream.range(0, 104)
        .forEach(
            i -> plan.addSeats(PlanSeat.newBuilder().setSeatId("s" + i).setCategory("Stalls")));
    var event = TestPrices.event();
    event
        .getCreateEventBuilder()
        .setPlan(plan)
        .clearPrices()
        .addPrices(TestPrices.price("Stalls", 3350))
        .setPriceTerms(TestPrices.terms().clearKinds().addKinds(TestPrices.kind("reduced", 2350)));
    group = SeatGroupStateFixture.withEvent(event);
    group.done(keepingFees());
    for (int i = 0; i < 52; i++) {
      long total = i < 40 ? 6700 : 5700;
      var commit = commit("b" + i, "u" + i, total, "s" + 2 * i, "s" + (2 * i + 1));
      group.done(i < 40 ? commit : TestPrices.ofKinds(commit, "", "reduced"));
      group.done(captured("b" + i, total));
    }
    assertThat(sums()).containsExactly(336_400L, 92 * 209L + 12 * 144L, 104 * 24L);

    group.done(giveBack("b1", "u1", "s2"));
    group.done(giveBack("b1", "u1", "s3"));
    group.done(cancel("b2", "u2"));

    assertThat(sums()).containsExactly(336_400L - 12_800, 88 * 209L + 12 * 144L, 104 * 24L);
    assertThat(refunds()).containsExactly("3 3200 DUE", "4 3200 DUE");
    assertThat(ReceiptNumbers.format(group.view().ledger().lastReceipt())).isEqualTo("A-000055");
  }

  /** Sales, the VAT in tickets, and the VAT in fees. */
  private List<Long> sums() {
    var lines = all().stream().flatMap(record -> record.getLinesList().stream()).toList();
    return List.of(
        TicketLines.gross(lines),
        lines.stream().mapToLong(line -> line.getTicket().getVatMinor()).sum(),
        lines.stream().mapToLong(line -> line.getFee().getVatMinor()).sum());
  }
}
