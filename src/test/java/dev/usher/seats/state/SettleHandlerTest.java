package dev.usher.seats.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.exchange.TestExchanges;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.ReversalRecord.State;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SettleBooking;
import dev.usher.seats.purchase.SetOffPlan;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Settles a booking of two seats whose money also moves at the provider. */
class SettleHandlerTest {
  private final SeatGroupStateFixture group = new SeatGroupStateFixture().with(TestPrices.event());

  @BeforeEach
  void payByCard() {
    group.confirmed("card", "ann", "a-1", "a-2");
  }

  private void refundAtProvider(int number, State state, long minor) {
    group.done(
        SeatGroupStateFixture.reversed(
            "card",
            SeatGroupStateFixture.reversal("re_" + number, state, minor).toBuilder()
                .setNumber(number)
                .build()));
  }

  private String reasonFor(SettleBooking.Builder settle) {
    settle.setStaffUserId(TestCounter.CLERK).setRequestId("r" + group.index());
    return group
        .propose(SeatCommand.newBuilder().setSettleBooking(settle))
        .getRefusal()
        .getReason();
  }

  private SettleBooking.Builder transfer(String id, long minor) {
    return SetOffPlan.receiving(List.of(group.booking(id)), minor)
        .addPayments(TestCounter.money(Method.METHOD_BANK_TRANSFER, 0));
  }

  @Test
  void theRestOfAFailedRefundIsNotOwedOnceStaffHaveRefundedIt() {
    var invoice = group.done(TestCounter.invoice("school", "a-3")).getBooking();
    var refund = group.done(TestCredits.giveBack("card", "ann")).getBooking().getRefunds(0);
    refundAtProvider(refund.getNumber(), State.STATE_REFUND_FAILED, refund.getAmountMinor());
    assertThat(
            reasonFor(
                SetOffPlan.againstInvoices(List.of(group.booking("card"), invoice))
                    .getFirst()
                    .toBuilder()))
        .isEmpty();
    long rest = refund.getAmountMinor() - invoice.getTotalMinor();
    assertThat(CounterMoney.payableMinor(group.booking("card"))).isEqualTo(rest).isPositive();

    refundAtProvider(0, State.STATE_REFUND_SUCCEEDED, rest);

    assertThat(CounterMoney.payableMinor(group.booking("card"))).isZero();
  }

  @Test
  void aVoucherHasAllThatIsOwedAlsoAfterARefundByStaff() {
    assertThat(reasonFor(transfer("card", 500))).isEmpty();
    refundAtProvider(0, State.STATE_REFUND_SUCCEEDED, 200);

    assertThat(reasonFor(SetOffPlan.commandFor(group.booking("card")).setAsVoucher(true)))
        .isEmpty();
    assertThat(group.booking("card").getRefundsList().getLast().getAmountMinor()).isEqualTo(500);
  }

  @Test
  void allOfASurchargeIsLeftOpenAlsoAfterARefundByStaff() {
    refundAtProvider(0, State.STATE_REFUND_SUCCEEDED, 200);
    group.done(TestCounter.correctKind("card", "down", 1, "reduced", "a-1"));
    var dearer = TestCounter.correctKind("card", "up", 1, "", "a-1");
    dearer.getCorrectKindBuilder().clearPayments().setPayLater(true);

    long before = group.booking("card").getTotalMinor();
    var after = group.done(dearer).getBooking();

    assertThat(Invoices.open(after)).isEqualTo(after.getTotalMinor() - before);
  }

  @Test
  void aPurchaseThatHasFailedTakesNoMoney() {
    long total = SeatGroupStateFixture.total("a-3");
    group.done(
        SeatGroupStateFixture.commitOf("late", "bob", total, order -> order.addSeatIds("a-3")));
    group.done(SeatGroupStateFixture.release("late"));
    group.done(SeatGroupStateFixture.captured("late", total));

    assertThat(reasonFor(transfer("late", 500))).isEqualTo("NOT_RESERVED");
  }

  @Test
  void aRefundThatOldTicketsMayHaveTakenOverIsNotWrittenOff() {
    var order =
        TestExchanges.order(
            BookingRefs.of(group.booking("card")),
            List.of("a-1"),
            BookingRefs.of(SeatGroupStateFixture.EVENT, "new"),
            List.of("a-3"));
    var locked = group.done(SeatCommand.newBuilder().setExchange(order.lock())).getBooking();
    group.done(SeatCommand.newBuilder().setSellTickets(order.sale(locked)));
    group.done(TestCredits.takeBack("new", false, "a-3"));

    assertThat(group.propose(SeatGroupStateFixture.writtenOff("new")).getRefusal().getReason())
        .isEqualTo("SETTLEMENT_NOT_PENDING");
  }
}
