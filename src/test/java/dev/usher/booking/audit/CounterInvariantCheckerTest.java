package dev.usher.booking.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.directory.proto.ShiftRecord;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.TicketLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class CounterInvariantCheckerTest {
  private static final MoneyMovement CASH =
      MoneyMovement.newBuilder()
          .setMethod(MoneyMovement.Method.METHOD_CASH)
          .setAmountMinor(1800)
          .setTillId("main")
          .setShiftNumber(1)
          .build();

  @Test
  void aSaleThatItsClosedShiftHasNotCountedBreaksG17() {
    var shift = ShiftRecord.newBuilder().setNumber(1);
    shift.getStartBuilder().setTillId("main");
    shift.getEndBuilder().getSumsBuilder().setCashInMinor(1800);
    var checker = new CounterInvariantChecker(List.of(shift.build()));
    var sale = LedgerRecord.newBuilder().addMoney(CASH).build();
    checker.add(sale);
    assertThat(checker.end()).isEmpty();

    checker.add(sale);

    assertThat(checker.end()).extracting(Difference::name).containsExactly("tills/main/shifts/1");
  }

  @Test
  void aTicketWithoutItsPaymentBreaksG3AndAPayoutWithoutItsRefundG9() {
    var booking =
        BookingRecord.newBuilder()
            .setState(BookingRecord.State.STATE_CONFIRMED)
            .addLines(TicketLine.newBuilder().setPriceMinor(1800));
    assertThat(broken(booking)).containsExactly(Promise.CONFIRMED_MEANS_PAID);
    booking.setCapturedMinor(1800).getCounterBuilder().addPayments(CASH);
    assertThat(broken(booking)).isEmpty();
    assertThat(broken(booking.setRefundedMinor(500))).containsExactly(Promise.MONEY_ADDS_UP);
  }

  private static List<Promise> broken(BookingRecord.Builder booking) {
    return CounterInvariantChecker.check(booking.build()).stream()
        .map(Difference::promise)
        .toList();
  }
}
