package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.redeem;
import static dev.usher.seats.state.SeatGroupStateFixture.reversal;
import static dev.usher.seats.state.SeatGroupStateFixture.reversed;
import static dev.usher.seats.state.SeatGroupStateFixture.writtenOff;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.ticket.BookingName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tries the rules about money and admission in every state of a reversal, a refund and a booking.
 * The switches have no default, so a new state does not compile until each rule has its answer.
 */
class MoneyStatesTest {
  private static final long TOTAL = 2 * STALLS_PRICE;
  private static final long SOME = 1_000;
  private static final String OK = "";

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  static Stream<ReversalRecord.State> reversals() {
    return stored(ReversalRecord.State.values());
  }

  static Stream<RefundRecord.State> refunds() {
    return stored(RefundRecord.State.values());
  }

  static Stream<BookingRecord.State> bookings() {
    return stored(BookingRecord.State.values());
  }

  private static <E extends Enum<E>> Stream<E> stored(E[] states) {
    return Stream.of(states)
        .filter(state -> !List.of("STATE_UNSPECIFIED", "UNRECOGNIZED").contains(state.name()));
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void ticketsAreAdmittedSentAndExchangedOnlyWhileTheHouseHasTheirMoney(
      ReversalRecord.State state) {
    bookAndReverse(state, TOTAL);

    var expected =
        switch (state) {
          case STATE_REFUND_PENDING, STATE_REFUND_SUCCEEDED -> "TICKET_REFUNDED";
          case STATE_DISPUTE_OPEN, STATE_DISPUTE_LOST -> "TICKET_DISPUTED";
          case STATE_REFUND_FAILED, STATE_DISPUTE_WON -> OK;
          case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
        };
    assertThat(answer(ExchangeHandlerTest.lock("b", "a-2", "new"))).isEqualTo(expected);
    assertThat(answer(TestTransfers.transfer("b", "ann", "sam", "a-1"))).isEqualTo(expected);
    var byName = redeem("b", "a-1", "r1");
    byName.getRedeemTicketBuilder().setByName(true);
    assertThat(answer(byName)).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void onlyADisputeBlocksTicketsAndCreditForAPartOfTheMoney(ReversalRecord.State state) {
    bookAndReverse(state, SOME);

    assertThat(answer(redeem("b", "a-1", "r1")))
        .isEqualTo(isDisputed(state) ? "TICKET_DISPUTED" : OK);
    assertThat(Orders.blocksVouchers(group.booking("b"))).isEqualTo(isDisputed(state));
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void aGiftPaysOnlyWhileTheHouseHasItsMoney(ReversalRecord.State state) {
    buyGiftAndReverse(state, TOTAL);

    assertThat(spendGift())
        .isEqualTo(isDisputed(state) || hasGoneBack(state) ? "VOUCHER_BLOCKED" : OK);
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void onlyADisputeBlocksAGiftThatTheRestOfTheMoneyCovers(ReversalRecord.State state) {
    buyGiftAndReverse(state, SOME);

    assertThat(spendGift()).isEqualTo(isDisputed(state) ? "VOUCHER_BLOCKED" : OK);
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void aReturnRefundsOnlyWhatHasNotGoneBack(ReversalRecord.State state) {
    bookAndReverse(state, SOME);

    var returned = group.done(TestCredits.takeBack("b", false)).getBooking();

    long left = hasGoneBack(state) ? TOTAL - SOME : TOTAL;
    assertThat(returned.getRefundsList()).map(RefundRecord::getAmountMinor).containsExactly(left);
    assertThat(BookingMoney.leftAtProvider(returned)).isEqualTo(left);
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void aReturnGivesCreditForWhatIsLeftUnlessADisputeIsOpen(ReversalRecord.State state) {
    bookAndReverse(state, SOME);
    var command = TestCredits.giveBack("b", "ann");
    command.getReturnTicketsBuilder().setAsCredit(true);

    var refund = group.done(command).getBooking().getRefunds(0);

    assertThat(refund.getAmountMinor()).isEqualTo(hasGoneBack(state) ? TOTAL - SOME : TOTAL);
    assertThat(refund.getMethod() == Method.METHOD_VOUCHER)
        .isEqualTo(state != ReversalRecord.State.STATE_DISPUTE_OPEN);
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void aFailedRefundBecomesCreditOnlyWhileTheHouseHasItsMoney(ReversalRecord.State state) {
    refundIn(RefundRecord.State.STATE_FAILED);
    group.done(reversed("b", reversal("other", state, TOTAL)));

    assertThat(answer(takeCredit()))
        .isEqualTo(isDisputed(state) || hasGoneBack(state) ? "NO_PAYOUT_DUE" : OK);
  }

  @ParameterizedTest
  @MethodSource("reversals")
  void financeSeesAReversalUntilItIsWonOrDecidedAndWrittenOff(ReversalRecord.State state) {
    bookAndReverse(state, SOME);
    boolean isWon = state == ReversalRecord.State.STATE_DISPUTE_WON;
    boolean isDecided =
        switch (state) {
          case STATE_REFUND_PENDING, STATE_DISPUTE_OPEN -> false;
          case STATE_REFUND_SUCCEEDED, STATE_REFUND_FAILED, STATE_DISPUTE_LOST, STATE_DISPUTE_WON ->
              true;
          case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
        };

    assertThat(group.view().withOpenReversals(10)).hasSize(isWon ? 0 : 1);
    assertThat(answer(writtenOff("b")))
        .isEqualTo(isDecided && !isWon ? OK : "SETTLEMENT_NOT_PENDING");
    assertThat(group.view().withOpenReversals(10)).hasSize(isDecided ? 0 : 1);
  }

  @ParameterizedTest
  @MethodSource("refunds")
  void onlyARefundThatHasFailedOrWaitsAtTheCounterBecomesCredit(RefundRecord.State state) {
    refundIn(state);

    var expected =
        switch (state) {
          case STATE_FAILED, STATE_AT_COUNTER -> OK;
          case STATE_DUE, STATE_PENDING, STATE_MADE, STATE_WRITTEN_OFF, STATE_REPLACED ->
              "NO_PAYOUT_DUE";
          case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
        };
    assertThat(answer(takeCredit())).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("refunds")
  void aTillPaysOutOnlyARefundThatWaitsAtTheCounter(RefundRecord.State state) {
    refundIn(state);

    assertThat(answer(TestCounter.payOut("b", "p1", 1)))
        .isEqualTo(state == RefundRecord.State.STATE_AT_COUNTER ? OK : "NO_PAYOUT_DUE");
  }

  @ParameterizedTest
  @MethodSource("refunds")
  void aRefundIsWrittenOffOnceAndNotAfterItsMoneyHasLeft(RefundRecord.State state) {
    var command = writtenOff("b");
    command.getWriteOffSettlementBuilder().setRefundNumber(refundIn(state).getNumber());

    boolean isAccepted =
        switch (state) {
          case STATE_DUE, STATE_FAILED, STATE_AT_COUNTER, STATE_WRITTEN_OFF -> true;
          case STATE_PENDING, STATE_MADE, STATE_REPLACED -> false;
          case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
        };
    assertThat(answer(command)).isEqualTo(isAccepted ? OK : "SETTLEMENT_NOT_PENDING");
    assertThat(group.booking("b").getWrittenOffMinor()).isEqualTo(isAccepted ? TOTAL : 0);
  }

  @ParameterizedTest
  @MethodSource("refunds")
  void aRefundIsDueUntilTheBuyerHasTheMoney(RefundRecord.State state) {
    var refund = refundIn(state);

    boolean isDue =
        switch (state) {
          case STATE_DUE, STATE_PENDING, STATE_FAILED, STATE_AT_COUNTER -> true;
          case STATE_MADE, STATE_WRITTEN_OFF, STATE_REPLACED -> false;
          case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
        };
    assertThat(BookingMoney.due(group.booking("b"))).isEqualTo(isDue ? TOTAL : 0);
    assertThat(new RefundTrail.Share(group.booking("b"), refund, TOTAL).isDue()).isEqualTo(isDue);
  }

  @ParameterizedTest
  @MethodSource("bookings")
  void onlyTheTicketsOfAPaidBookingAreAdmittedAndSent(BookingRecord.State state) {
    bookingIn(state);

    var expected =
        switch (state) {
          case STATE_CONFIRMED -> OK;
          case STATE_COMMITTED, STATE_RESERVED -> "TICKET_UNPAID";
          case STATE_CANCELLED -> "TICKET_CANCELLED";
          case STATE_FENCED, STATE_REJECTED, STATE_RELEASED -> "RESOURCE_NOT_FOUND";
          case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
        };
    assertThat(answer(redeem("b", "a-1", "r1"))).isEqualTo(expected);
    var buyer =
        state == BookingRecord.State.STATE_RESERVED ? group.booking("b").getUserId() : "ann";
    assertThat(answer(TestTransfers.transfer("b", buyer, "sam", "a-2")))
        .isEqualTo(state == BookingRecord.State.STATE_RELEASED ? "TICKET_CANCELLED" : expected);
  }

  private static boolean isDisputed(ReversalRecord.State state) {
    return switch (state) {
      case STATE_DISPUTE_OPEN, STATE_DISPUTE_LOST -> true;
      case STATE_DISPUTE_WON, STATE_REFUND_PENDING, STATE_REFUND_SUCCEEDED, STATE_REFUND_FAILED ->
          false;
      case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
    };
  }

  private static boolean hasGoneBack(ReversalRecord.State state) {
    return switch (state) {
      case STATE_REFUND_PENDING, STATE_REFUND_SUCCEEDED, STATE_DISPUTE_LOST -> true;
      case STATE_REFUND_FAILED, STATE_DISPUTE_OPEN, STATE_DISPUTE_WON -> false;
      case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
    };
  }

  private String answer(SeatCommand.Builder command) {
    return group.propose(command).getRefusal().getReason();
  }

  private void bookAndReverse(ReversalRecord.State state, long minor) {
    bookingIn(BookingRecord.State.STATE_CONFIRMED);
    group.done(reversed("b", reversal("r", state, minor)));
  }

  private void bookingIn(BookingRecord.State state) {
    switch (state) {
      case STATE_COMMITTED -> group.committed("b", "ann", "a-1", "a-2");
      case STATE_CONFIRMED -> group.confirmed("b", "ann", "a-1", "a-2");
      case STATE_RESERVED ->
          group.done(TestCounter.reserve("b", group.timeMs() + 3_600_000, "a-1", "a-2"));
      case STATE_CANCELLED -> {
        bookingIn(BookingRecord.State.STATE_CONFIRMED);
        group.done(cancel("b", "ann"));
      }
      case STATE_RELEASED -> {
        bookingIn(BookingRecord.State.STATE_COMMITTED);
        group.done(SeatGroupStateFixture.release("b"));
      }
      case STATE_REJECTED -> {
        group.confirmed("earlier", "bob", "a-1");
        group.propose(SeatGroupStateFixture.commit("b", "ann", TOTAL, "a-1", "a-2"));
      }
      case STATE_FENCED -> group.done(SeatGroupStateFixture.fence("b"));
      case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
    }
    assertThat(group.booking("b").getState()).isEqualTo(state);
  }

  /** Sells two tickets, takes them back, and brings their refund into a state. */
  private RefundRecord refundIn(RefundRecord.State state) {
    if (state == RefundRecord.State.STATE_AT_COUNTER) {
      group.done(TestCounter.cash("b", "a-1", "a-2"));
    } else {
      bookingIn(BookingRecord.State.STATE_CONFIRMED);
    }
    group.done(TestCredits.takeBack("b", false));
    switch (state) {
      case STATE_DUE, STATE_AT_COUNTER -> {}
      case STATE_PENDING -> reportRefund(ReversalRecord.State.STATE_REFUND_PENDING);
      case STATE_MADE -> reportRefund(ReversalRecord.State.STATE_REFUND_SUCCEEDED);
      case STATE_FAILED -> reportRefund(ReversalRecord.State.STATE_REFUND_FAILED);
      case STATE_WRITTEN_OFF -> group.done(writtenOff("b"));
      case STATE_REPLACED ->
          group.done(reversed("b", reversal("du", ReversalRecord.State.STATE_DISPUTE_LOST, TOTAL)));
      case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(state);
    }
    var refund = group.booking("b").getRefunds(0);
    assertThat(refund.getState()).isEqualTo(state);
    return refund;
  }

  private void reportRefund(ReversalRecord.State state) {
    int number = group.booking("b").getRefunds(0).getNumber();
    group.done(reversed("b", reversal("re", state, TOTAL).toBuilder().setNumber(number).build()));
  }

  private static SeatCommand.Builder takeCredit() {
    var command = SeatCommand.newBuilder();
    command.getTakeCreditBuilder().setBooking(BookingRefs.of(EVENT, "b"));
    return command;
  }

  /** The order pays {@link #TOTAL}: {@link #SOME} for the gift, and the rest as a donation. */
  private void buyGiftAndReverse(ReversalRecord.State state, long minor) {
    var terms = OrderTerms.newBuilder().setDonationMinor(TOTAL - SOME);
    terms.addGiftsBuilder().setVoucherId("gift").setAmountMinor(SOME);
    group.done(open("o1", terms));
    var due = group.view().orders().find("o1").orElseThrow().attempt().orElseThrow().getOrder();
    group.done(SeatCommand.newBuilder().setCommitBooking(due.toBuilder().setPaymentId("pi")));
    var capture = SeatGroupStateFixture.captured("o1", TOTAL);
    capture.getRecordCaptureBuilder().setEventId(BookingName.ORDERS);
    group.done(capture);
    var report = reversed("o1", reversal("r", state, minor));
    report.getRecordReversalsBuilder().setEventId(BookingName.ORDERS).setPaymentId("pi");
    group.done(report);
  }

  private String spendGift() {
    var terms = OrderTerms.newBuilder();
    terms.addPartsBuilder().setAmountMinor(SOME).setBooking(BookingRefs.of(EVENT, "part"));
    terms
        .addPrepaidBuilder()
        .setMethod(Method.METHOD_VOUCHER)
        .setReference("gift")
        .setAmountMinor(SOME);
    group.propose(open("o2", terms));
    return group
        .view()
        .orders()
        .find("o2")
        .orElseThrow()
        .refusal()
        .map(Refusal::getReason)
        .orElse(OK);
  }

  private static SeatCommand.Builder open(String orderId, OrderTerms.Builder terms) {
    var command = SeatCommand.newBuilder();
    command
        .getOrderBuilder()
        .setEventId(BookingName.ORDERS)
        .setOrderId(orderId)
        .getOpenBuilder()
        .setUserId("ann")
        .setCurrency("EUR")
        .setTtlMillis(60_000)
        .setTerms(terms);
    return command;
  }
}
