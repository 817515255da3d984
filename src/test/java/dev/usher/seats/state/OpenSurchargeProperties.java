package dev.usher.seats.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.ReversalRecord.State;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.purchase.SetOffPlan;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;

/**
 * A booking that a card has paid has a surcharge open, while its money also moves at the provider.
 */
@Tag("slow")
class OpenSurchargeProperties {
  private static final String ID = "card";

  enum Step {
    DEARER,
    CHEAPER,
    SMALL_CREDIT,
    LARGE_CREDIT,
    RETURN,
    PAYMENT,
    VOUCHER,
    WRITE_OFF,
    REFUND_ARRIVES,
    REFUND_FAILS,
    STAFF_REFUND,
    STAFF_REFUND_FAILS,
    DISPUTE_LOST,
    DISPUTE_WON
  }

  @Property(tries = 5000)
  void onlyADearerKindRaisesTheInvoiceAndTheLedgerKnowsIt(
      @ForAll @Size(max = 10) List<Step> steps) {
    play(steps);
  }

  @Example
  void aWriteOffThatADisputeHasCutShortRaisesNoSurcharge() {
    play(
        List.of(
            Step.LARGE_CREDIT, Step.DISPUTE_LOST, Step.WRITE_OFF, Step.DISPUTE_WON, Step.DEARER));
  }

  @Example
  void aSecondWriteOffDoesNotMakeUpForTheFirst() {
    play(
        List.of(
            Step.LARGE_CREDIT,
            Step.DEARER,
            Step.DISPUTE_LOST,
            Step.WRITE_OFF,
            Step.DISPUTE_WON,
            Step.STAFF_REFUND_FAILS,
            Step.WRITE_OFF));
  }

  private static void play(List<Step> steps) {
    var group = new SeatGroupStateFixture().with(TestPrices.event());
    group.confirmed(ID, "ann", "a-1", "a-2");
    group.done(command(Step.CHEAPER, group));

    for (var step : steps) {
      var before = group.booking(ID);
      group.propose(command(step, group));
      var after = group.booking(ID);

      long rise = Invoices.open(after) - Invoices.open(before);
      long surcharge = after.getTotalMinor() - before.getTotalMinor();
      // A payout that is due pays the surcharge if it is enough.
      if (surcharge > CounterMoney.payoutDue(before)) {
        assertThat(rise).as("rise").isEqualTo(surcharge);
      } else {
        assertThat(rise).as("rise").isNotPositive();
      }
      assertThat(BookingMoney.surplus(after)).as("surplus").isNotPositive();
      assertThat(
              group.view().ledger().ofBooking(after.getEventId(), ID).stream()
                  .mapToLong(LedgerRecord::getUnpaidChangeMinor)
                  .sum())
          .as("ledger")
          .isEqualTo(Invoices.open(after));
    }
  }

  private static SeatCommand.Builder command(Step step, SeatGroupStateFixture group) {
    var requestId = "r" + group.index();
    var booking = group.booking(ID);
    var settle =
        SetOffPlan.commandFor(booking).setStaffUserId(TestCounter.CLERK).setRequestId(requestId);
    return switch (step) {
      case DEARER -> {
        var dearer = TestCounter.correctKind(ID, requestId, 1, "", "a-1");
        dearer.getCorrectKindBuilder().clearPayments().setPayLater(true);
        yield dearer;
      }
      case CHEAPER -> TestCounter.correctKind(ID, requestId, 1, "reduced", "a-1");
      case SMALL_CREDIT -> TestCredits.credit(ID, 300, "a-2");
      case LARGE_CREDIT -> TestCredits.credit(ID, 0, "a-2");
      case RETURN -> TestCredits.takeBack(ID, false, "a-1");
      case PAYMENT ->
          SeatCommand.newBuilder()
              .setSettleBooking(
                  settle
                      .setReceivedMinor(700)
                      .addPayments(TestCounter.money(Method.METHOD_BANK_TRANSFER, 0)));
      case VOUCHER -> SeatCommand.newBuilder().setSettleBooking(settle.setAsVoucher(true));
      case WRITE_OFF -> SeatGroupStateFixture.writtenOff(ID);
      case REFUND_ARRIVES -> firstRefund(booking, State.STATE_REFUND_SUCCEEDED);
      case REFUND_FAILS -> firstRefund(booking, State.STATE_REFUND_FAILED);
      case STAFF_REFUND -> reversed("staff", 0, State.STATE_REFUND_SUCCEEDED, 500);
      case STAFF_REFUND_FAILS -> reversed("staff", 0, State.STATE_REFUND_FAILED, 500);
      case DISPUTE_LOST -> reversed("dispute", 0, State.STATE_DISPUTE_LOST, 2000);
      case DISPUTE_WON -> reversed("dispute", 0, State.STATE_DISPUTE_WON, 2000);
    };
  }

  private static SeatCommand.Builder firstRefund(BookingRecord booking, State state) {
    var refund = booking.getRefunds(0);
    return reversed("own", refund.getNumber(), state, refund.getAmountMinor());
  }

  private static SeatCommand.Builder reversed(String id, int number, State state, long minor) {
    return SeatGroupStateFixture.reversed(
        ID, SeatGroupStateFixture.reversal(id, state, minor).toBuilder().setNumber(number).build());
  }
}
