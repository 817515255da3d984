package dev.usher.seats.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.booking.Corrections;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.purchase.SetOffPlan;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One transfer pays two invoices and is taken back, again and again until that is refused. */
class SetOffRecallTest {
  private static final int MAX_RECORD_BYTES = 8 << 10;

  private final SeatGroupStateFixture group = new SeatGroupStateFixture().with(TestPrices.event());

  @BeforeEach
  void sellOnTwoInvoices() {
    group.done(TestCounter.invoice("first", "a-1"));
    group.done(TestCounter.invoice("second", "a-2", "a-3"));
  }

  @Test
  void theLimitOfCorrectionsEndsTheCycles() {
    assertThat(cycles(any -> notPaid(), "CORRECTION_REFUSED"))
        .isEqualTo(Corrections.MAX_CORRECTIONS);
  }

  @Test
  void theLimitOfPaymentsEndsTheCyclesWithCounterEntries() {
    // Each cycle adds the transfer, its counter-entry and the set-off that comes back.
    assertThat(
            cycles(
                minor -> TestCounter.bankTransfer("first", requestId(), -minor),
                "BANK_TRANSFER_REFUSED"))
        .isEqualTo(Math.ceilDiv(Invoices.MAX_PAYMENTS - 1, 3));
  }

  /** Returns how many payments were taken back. Both invoices end paid, and take no more money. */
  private int cycles(LongFunction<SeatCommand.Builder> takeBack, String lastReason) {
    var prices = both().stream().map(BookingRecord::getTotalMinor).toList();
    long total = prices.getFirst() + prices.getLast();
    for (int cycles = 0; ; cycles++) {
      group.done(transfer(total));
      makeSetOffs("first");
      assertOpen(List.of(0L, 0L));
      var result = group.propose(takeBack.apply(total));
      if (result.hasRefusal()) {
        assertThat(result.getRefusal().getReason()).isEqualTo(lastReason);
        assertThat(group.propose(transfer(total)).getRefusal().getReason())
            .isEqualTo("BANK_TRANSFER_REFUSED");
        assertThat(group.booking("first").getRefundsList()).hasSize(cycles + 1);
        assertThat(group.booking("second").getRefundsList()).hasSize(cycles);
        assertThat(group.booking("second").getPaymentsList()).hasSize(cycles + 1);
        return cycles;
      }
      Exchanges.recalls(group.booking("first"))
          .forEach(recall -> twice(SeatCommand.newBuilder().setAcceptSetOff(recall)));
      makeSetOffs("second");
      assertOpen(prices);
    }
  }

  private void assertOpen(List<Long> amounts) {
    assertThat(both().stream().map(Invoices::open)).isEqualTo(amounts);
    for (var booking : both()) {
      assertThat(Exchanges.recalls(booking)).isEmpty();
      assertThat(CounterMoney.payableMinor(booking)).isZero();
      assertThat(booking.getSerializedSize()).isLessThan(MAX_RECORD_BYTES);
    }
  }

  private List<BookingRecord> both() {
    return List.of(group.booking("first"), group.booking("second"));
  }

  private String requestId() {
    return "r" + group.index();
  }

  private SeatCommand.Builder transfer(long minor) {
    return SeatCommand.newBuilder()
        .setSettleBooking(
            SetOffPlan.receiving(both(), minor)
                .setStaffUserId(TestCounter.CLERK)
                .setRequestId(requestId())
                .addPayments(TestCounter.money(Method.METHOD_BANK_TRANSFER, 0)));
  }

  private SeatCommand.Builder notPaid() {
    var command = TestCounter.byFinance(TestCounter.correctMethod("first", requestId(), false, 0));
    command.getCorrectMethodBuilder().setInvoiceDays(Invoices.DEFAULT_DAYS);
    return command;
  }

  private void makeSetOffs(String from) {
    for (var setOff : Exchanges.setOffs(group.booking(from), RefundRecord.State.STATE_DUE)) {
      twice(SeatCommand.newBuilder().setAcceptSetOff(setOff));
      var made = SeatCommand.newBuilder();
      made.getExchangeBuilder()
          .setBooking(setOff.getFrom())
          .getRecordHandBackBuilder()
          .setRefundNumber(setOff.getRefundNumber());
      twice(made);
    }
  }

  /** The call and recovery may both make a step. */
  private void twice(SeatCommand.Builder step) {
    group.done(step);
    group.done(step);
  }
}
