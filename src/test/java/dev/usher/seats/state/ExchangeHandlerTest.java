package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.cancelEvent;
import static dev.usher.seats.state.SeatGroupStateFixture.reversal;
import static dev.usher.seats.state.SeatGroupStateFixture.reversed;
import static dev.usher.seats.state.TestCredits.credit;
import static dev.usher.seats.state.TestCredits.giveBack;
import static dev.usher.seats.state.TestCredits.takeBack;
import static dev.usher.seats.state.TestTransfers.move;
import static dev.usher.seats.state.TestTransfers.reissue;
import static dev.usher.seats.state.TestTransfers.scan;
import static dev.usher.seats.state.TestTransfers.transfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.booking.exchange.ExchangeOrder;
import dev.usher.booking.exchange.TestExchanges;
import dev.usher.error.ErrorReason;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.EventCancellationRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.refund.ExchangeLocks;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ann has paid a-1 and a-2 by card: 2500 each, with a fee of 150. The balcony costs 1000. */
class ExchangeHandlerTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent(TestPrices.event());

  @BeforeEach
  void book() {
    group.confirmed("old", "ann", "a-1", "a-2");
  }

  private static ExchangeOrder order(
      String oldId, String seatId, String newId, String... newSeats) {
    return TestExchanges.order(
        BookingRefs.of(EVENT, oldId),
        List.of(seatId),
        BookingRefs.of(EVENT, newId),
        List.of(newSeats));
  }

  static SeatCommand.Builder lock(String oldId, String seatId, String newId) {
    return SeatCommand.newBuilder().setExchange(order(oldId, seatId, newId).lock());
  }

  /** Makes the exchange's first two steps. */
  private BookingRecord sell(ExchangeOrder order) {
    var locked = group.done(SeatCommand.newBuilder().setExchange(order.lock())).getBooking();
    return group.done(SeatCommand.newBuilder().setSellTickets(order.sale(locked))).getBooking();
  }

  static SeatCommand.Builder unlock(String oldId, String newId) {
    var command = SeatCommand.newBuilder();
    command
        .getExchangeBuilder()
        .setBooking(BookingRefs.of(EVENT, oldId))
        .getEndLockBuilder()
        .setNewBooking(BookingRefs.of(EVENT, newId));
    return command;
  }

  private BookingRecord endAfter(BookingRecord sold) {
    var end =
        unlock(sold.getCounter().getOrigin().getOldBooking().getBookingId(), sold.getBookingId());
    end.getExchangeBuilder().getEndLockBuilder().setCarriedMinor(Exchanges.carriedIn(sold));
    return group.done(end).getBooking();
  }

  private static SeatCommand.Builder handBack(int number, long minor) {
    var command = SeatCommand.newBuilder();
    command
        .getExchangeBuilder()
        .setBooking(BookingRefs.of(EVENT, "old"))
        .getAcceptHandBackBuilder()
        .setNewBooking(BookingRefs.of(EVENT, "new"))
        .setRefundNumber(number)
        .setAmountMinor(minor);
    return command;
  }

  private EventCancellationRecord cancellation() {
    return group.view().event(EVENT).orElseThrow().row().getCancellation();
  }

  @Test
  void aLockedTicketCanOnlyBeExchangedOrUnlocked() {
    group.done(lock("old", "a-1", "new"));
    group.restart();

    for (var command :
        List.of(
            scan("old", "a-1", 0),
            giveBack("old", "ann", "a-1"),
            takeBack("old", false, "a-1"),
            cancel("old", "ann"),
            credit("old", 100, "a-1"),
            transfer("old", "ann", "sam", "a-1"),
            reissue("old", false, "a-1"),
            move("old", "a-1", "b-1"),
            lock("old", "a-1", "other"))) {
      group.refused(ErrorReason.TICKET_LOCKED, command);
    }
    group.done(scan("old", "a-2", 0));
    group.done(unlock("old", "new"));
    group.done(scan("old", "a-1", 0));
    assertThat(group.view().exchanges().locks()).isEmpty();
  }

  @Test
  void onlyAValidTicketOfTheBuyerIsLocked() {
    group.confirmed("b", "bob", "a-3", "a-4", "a-5");
    group.committed("unpaid", "bob", "b-1");
    group.done(scan("b", "a-3", 0));
    group.done(giveBack("b", "bob", "a-4"));
    group.done(transfer("b", "bob", "sam", "a-5"));

    group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, lock("b", "a-3", "new"));
    group.refused(ErrorReason.TICKET_CANCELLED, lock("b", "a-4", "new"));
    group.refused(ErrorReason.TICKET_TRANSFERRED, lock("b", "a-5", "new"));
    group.refused(ErrorReason.TICKET_UNPAID, lock("unpaid", "b-1", "new"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, lock("b", "a-1", "new"));
    group.done(cancelEvent(EVENT));
    group.refused(ErrorReason.TICKET_CANCELLED, lock("old", "a-1", "new"));
  }

  @Test
  void moneyThatWentBackAtTheProviderIsNotCarried() {
    group.done(reversed("old", reversal("re_1", ReversalRecord.State.STATE_REFUND_SUCCEEDED, 400)));
    group.refused(ErrorReason.TICKET_REFUNDED, lock("old", "a-1", "new"));

    group.done(credit("old", 400, "a-1"));
    var sold = sell(order("old", "a-1", "new", "a-3"));

    assertThat(Exchanges.carriedIn(sold)).isEqualTo(2100);
  }

  @Test
  void aRefundByStaffThatHasFailedLeavesTheMoneyOfTwoPaymentsToBeCarried() {
    group.done(TestCounter.correctKind("old", "cheaper", 1, "reduced", "a-1"));
    group.done(
        reversed(
            "old",
            reversal("re_1", ReversalRecord.State.STATE_REFUND_SUCCEEDED, 1000).toBuilder()
                .setNumber(3)
                .build()));
    group.done(TestCounter.correctKind("old", "dearer", 1, "", "a-1"));
    group.done(reversed("old", reversal("re_2", ReversalRecord.State.STATE_REFUND_FAILED, 4000)));

    var sold = sell(order("old", "a-2", "new", "a-3"));

    assertThat(Exchanges.carriedIn(sold)).isEqualTo(2500);
  }

  @Test
  void financeSeesARefundAtTheProviderOfMoneyThatNewTicketsHave() {
    group.done(giveBack("old", "ann", "a-2"));
    endAfter(sell(order("old", "a-1", "new", "a-3")));

    group.done(
        reversed("old", reversal("re_1", ReversalRecord.State.STATE_REFUND_SUCCEEDED, 5000)));

    assertThat(group.view().withOpenReversals(10)).containsExactly(group.booking("old"));
  }

  @Test
  void anEvenExchangeMovesNoMoneyAndMailsOnlyTheNewTickets() {
    long before = group.view().ledger().lastNumber();
    var sold = sell(order("old", "a-1", "new", "a-3"));
    var old = endAfter(sold);

    assertThat(sold.getUserId()).isEqualTo("ann");
    assertThat(sold.getLines(0).getFeeMinor()).isEqualTo(150);
    assertThat(old.getSeatIdsList()).containsExactly("a-2");
    assertThat(old.getRefundsList()).isEmpty();
    assertThat(group.view().ledger().range(before + 1, Long.MAX_VALUE))
        .extracting(
            record -> record.getReceipt().getNumber(),
            record -> record.getMoney(0).getMethod(),
            record -> record.getMoney(0).getAmountMinor(),
            record -> MailRules.job(record).isPresent())
        .containsExactly(
            tuple(2L, Method.METHOD_EXCHANGE, 2500L, true),
            tuple(3L, Method.METHOD_EXCHANGE, -2500L, false));
  }

  @Test
  void aSurplusIsRefundedByTheOldBooking() {
    var old = endAfter(sell(order("old", "a-1", "new", "b-1")));

    assertThat(BookingMoney.due(old)).isEqualTo(1500);
    assertThat(MailRules.job(group.view().ledger().ofBooking(EVENT, "old").getLast())).isPresent();
  }

  @Test
  void aRefundTakesTheMoneyOfTheOldTicketsFirst() {
    endAfter(sell(order("old", "a-1", "new", "a-3", "a-4")));
    group.done(takeBack("new", false, "a-4"));

    assertThat(group.done(takeBack("new", false, "a-3")).getBooking().getRefundsList())
        .extracting(RefundRecord::getMethod, RefundRecord::getAmountMinor, RefundRecord::getState)
        .containsExactly(
            tuple(Method.METHOD_EXCHANGE, 2350L, RefundRecord.State.STATE_DUE),
            tuple(Method.METHOD_EXCHANGE, 150L, RefundRecord.State.STATE_DUE),
            tuple(Method.METHOD_CASH, 2350L, RefundRecord.State.STATE_AT_COUNTER));
  }

  @Test
  void noMoreIsHandedBackThanWasCarriedAndFinancePaysWhatExceedsThePageOfRefunds() {
    endAfter(sell(order("old", "a-1", "new", "a-3")));
    group.refused(ErrorReason.MALFORMED_COMMAND, handBack(3, 2501));

    for (int number = 3; number < BookingStatus.MAX_PARTIAL_REFUNDS + 3; number++) {
      assertThat(group.done(handBack(number, 1)).getBooking().getRefundFailed()).isFalse();
    }
    var old = group.done(handBack(200, 1)).getBooking();

    assertThat(old.getRefundsList().getLast().getState())
        .isEqualTo(RefundRecord.State.STATE_FAILED);
    assertThat(BookingMoney.due(old)).isEqualTo(BookingStatus.MAX_PARTIAL_REFUNDS + 1);
  }

  @Test
  void aCancellationWaitsForALockAndThenCreditsWhatIsLeft() {
    group.done(lock("old", "a-1", "new"));
    group.done(cancelEvent(EVENT));
    group.idle();
    assertThat(cancellation().getComplete()).isFalse();
    assertThat(group.booking("old").getRefundsList()).isEmpty();
    group.restart();

    var old = group.done(unlock("old", "new")).getBooking();

    assertThat(BookingMoney.due(old)).isEqualTo(5000);
    assertThat(old.getStaffActions(0).getUserId()).isEqualTo("olga");
    assertThat(cancellation().getComplete()).isTrue();
    assertThat(cancellation().getSums().getRefundMinor()).isEqualTo(5000);
  }

  @Test
  void aCancellationDoesNotRefundTicketsThatHavePaidForNewOnes() {
    var sold = sell(order("old", "a-1", "new", "a-3"));
    group.done(cancelEvent(EVENT));
    group.idle();

    assertThat(BookingMoney.due(endAfter(sold))).isEqualTo(2500);
    assertThat(cancellation().getComplete()).isTrue();
  }

  @Test
  void aGroupHasAThousandLocks() {
    var yard = SeatGroupStateFixture.withEvent(TestSeats.withYard(ExchangeLocks.MAX_LOCKS + 1));
    for (int i = 0; i <= ExchangeLocks.MAX_LOCKS; i++) {
      var sale = TestCounter.cash("b" + i);
      sale.getSellTicketsBuilder().getSeatsBuilder().addStanding(TestSeats.places(1));
      var lock = lock("b" + i, yard.done(sale).getBooking().getSeatIds(0), "new" + i);
      if (i < ExchangeLocks.MAX_LOCKS) {
        yard.done(lock);
      } else {
        yard.refused(ErrorReason.GROUP_FULL, lock);
      }
    }
  }
}
