package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.START_MS;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.api.booking.v1.BookingPayment.State;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.storage.ScratchFile;
import java.util.List;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Two seats of 25.00 are sold for 10.00 in cash and 40.00 by card. What is settled is archived at
 * once.
 */
class MixedPaymentsTest {
  private final SeatCore core = SeatCore.create(0, ScratchFile.Factory.inTemporaryDirectory());
  private final SeatModules modules = new SeatModules(core, 0);
  private long index;

  @BeforeEach
  void sell() {
    core.setVersion(ClusterVersion.NEWEST);
    apply(SeatGroupStateFixture.event(EVENT));
    apply(SeatGroupStateFixture.publish(EVENT));
    var order = SeatGroupStateFixture.commit("b1", "ada", 5000, "a-1", "a-2").getCommitBooking();
    core.events().get(EVENT).seats().book(order.getSeatIdsList(), "b1", ++index);
    core.books()
        .sell(
            index,
            START_MS,
            BookingTable.newRecord(index, START_MS, order).addAllSeatIds(order.getSeatIdsList()),
            List.of(
                TestCounter.money(Method.METHOD_CASH, 1000),
                BookingPayments.byCard(4000, order.getPaymentId())),
            Bookkeeper.byBuyer());
  }

  @AfterEach
  void theBookingIsTheSumOfItsRecords() {
    assertThat(CounterMoney.sum(money())).isEqualTo(BookingMoney.kept(booking()));
    assertThat(BookingMoney.surplus(booking())).isZero();
  }

  @Test
  void theCaptureOfTheCardsShareTakesBoth() {
    assertStates(State.STATE_RESERVED, State.STATE_RESERVED);
    assertThat(apply(captured("b1", 5000)).getRefusal().getReason()).isEqualTo("CAPTURE_MISMATCH");

    apply(captured("b1", 4000));
    apply(captured("b1", 4000));

    assertThat(core.bookings().size()).isZero();
    assertStates(State.STATE_TAKEN, State.STATE_TAKEN);
    assertThat(money())
        .extracting(MoneyMovement::getMethod, MoneyMovement::getAmountMinor)
        .containsExactly(tuple(Method.METHOD_CASH, 1000L), tuple(Method.METHOD_CARD, 4000L));
  }

  @Test
  void eachWayGetsBackWhatItHasPaid() {
    apply(captured("b1", 4000));
    apply(TestCredits.giveBack("b1", "ada", "a-1"));
    apply(TestCounter.payOut("b1", "r1", 1));
    var made =
        SeatGroupStateFixture.reversal("re_1", ReversalRecord.State.STATE_REFUND_SUCCEEDED, 1500);
    apply(SeatGroupStateFixture.reversed("b1", made.toBuilder().setNumber(4).build()));
    apply(cancel("b1", "ada"));

    assertRefunds(
        tuple(Method.METHOD_CASH, 1000L),
        tuple(Method.METHOD_CARD, 1500L),
        tuple(Method.METHOD_CARD, 2500L));
    assertThat(BookingMoney.refunded(booking())).isEqualTo(2500);
    assertThat(BookingMoney.leftAtProvider(booking())).isEqualTo(2500);
  }

  @Test
  void aCaptureAfterTheCancellationTakesAndRefundsOnlyTheCard() {
    apply(cancel("b1", "ada"));
    assertStates(State.STATE_RELEASED, State.STATE_RELEASING);

    apply(captured("b1", 4000));

    assertStates(State.STATE_RELEASED, State.STATE_TAKEN);
    assertRefunds(tuple(Method.METHOD_CARD, 4000L));
  }

  @Test
  void aFailedCaptureReleasesBoth() {
    apply(SeatGroupStateFixture.release("b1"));

    assertStates(State.STATE_RELEASED, State.STATE_RELEASED);
    assertThat(money()).isEmpty();
  }

  @Test
  void afterALostDisputeOnlyTheCashIsOwed() {
    apply(captured("b1", 4000));
    apply(
        SeatGroupStateFixture.reversed(
            "b1",
            SeatGroupStateFixture.reversal("dp_1", ReversalRecord.State.STATE_DISPUTE_LOST, 4000)));
    apply(cancel("b1", "ada"));

    assertRefunds(tuple(Method.METHOD_CASH, 1000L));
  }

  private void assertStates(State cash, State card) {
    assertThat(BookingPayments.rows(booking()))
        .extracting(BookingPayments.Row::state)
        .containsExactly(cash, card);
  }

  private void assertRefunds(Tuple... expected) {
    assertThat(booking().getRefundsList())
        .extracting(BookingPayments::methodOf, RefundRecord::getAmountMinor)
        .containsExactly(expected);
  }

  private SeatResult apply(SeatCommand.Builder command) {
    modules.handlers.advance(++index, START_MS);
    return modules.handlers.apply(index, START_MS, command.build());
  }

  private BookingRecord booking() {
    return core.bookings().get(new ResourceKey(EVENT, "b1"));
  }

  private List<MoneyMovement> money() {
    return core.ledger().ofBooking(EVENT, "b1").stream()
        .flatMap(record -> record.getMoneyList().stream())
        .toList();
  }
}
