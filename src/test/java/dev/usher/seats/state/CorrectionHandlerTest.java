package dev.usher.seats.state;

import static dev.usher.seats.state.TestCounter.cash;
import static dev.usher.seats.state.TestCounter.correctKind;
import static dev.usher.seats.state.TestCounter.correctMethod;
import static dev.usher.seats.state.TestCounter.fence;
import static dev.usher.seats.state.TestCounter.invoice;
import static dev.usher.seats.state.TestCounter.money;
import static dev.usher.seats.state.TestCounter.payOut;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.document.receipt.LedgerSums;
import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.booking.Corrections;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.proto.BookingReceipt;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.storage.ScratchFile;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A seat costs 23.50 at the counter, or 13.50 reduced. No booking stays in the heap. */
class CorrectionHandlerTest {
  private static final MoneyMovement CASH = money(Method.METHOD_CASH, 0);
  private static final MoneyMovement TERMINAL = money(Method.METHOD_TERMINAL, 0);

  private final SeatGroupStateFixture group =
      new SeatGroupStateFixture(
              ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 0)
          .with(TestPrices.event());

  @BeforeEach
  void sell() {
    group.done(cash("b1", "a-1", "a-2"));
  }

  @Test
  void aWrongMethodLeavesNeitherAPaymentNorARefundBehind() {
    group.done(correctMethod("b1", "c1", false, 0, TERMINAL));
    group.done(correctMethod("b1", "c1", false, 0, TERMINAL));
    group.refused(ErrorReason.CORRECTION_REFUSED, correctMethod("b1", "c2", false, 0, TERMINAL));

    assertThat(shift(1)).containsExactly(0L, 0L, 4700L, 0L);
    assertThat(sums().methods().values())
        .containsExactly(
            new LedgerSums.MethodSums(0, 0, 0, 0, 0), new LedgerSums.MethodSums(1, 4700, 0, 0, 0));
    assertThat(group.done(TestCredits.takeBack("b1", false)).getBooking().getRefunds(0).getMethod())
        .isEqualTo(Method.METHOD_TERMINAL);
  }

  @Test
  void afterTheCloseItChangesTheBooksAndNoShift() {
    group.done(fence(1));
    group.refused(
        ErrorReason.CORRECTION_REFUSED,
        correctMethod("b1", "c1", false, 0, money(Method.METHOD_CASH, 4701), TERMINAL));
    group.done(correctMethod("b1", "c1", false, 0, money(Method.METHOD_CASH, 700), TERMINAL));
    group.refused(ErrorReason.CORRECTION_REFUSED, correctMethod("b1", "c2", false, 0, TERMINAL));

    assertThat(shift(1)).containsExactly(4700L, 0L, 0L, 0L);
    assertThat(shift(2)).containsOnly(0L);
    assertThat(sums().methods().values())
        .extracting(LedgerSums.MethodSums::keptMinor)
        .containsExactly(700L, 4000L);
  }

  @Test
  void aPayoutIsSplitOverItsRefundsAndCorrectedToo() {
    group.done(TestCredits.takeBack("b1", false, "a-1"));
    group.done(TestCredits.takeBack("b1", false, "a-2"));
    var payout = payOut("b1", "p1", 1);
    payout.getRecordPayoutBuilder().setMoney(TERMINAL).setCashPartMinor(4701);
    group.refused(ErrorReason.PRICE_CHANGED, payout);
    payout.getRecordPayoutBuilder().setCashPartMinor(3000);
    group.done(payout);
    assertThat(shift(1)).containsExactly(4700L, 3000L, 0L, 1700L);

    var corrected = group.done(correctMethod("b1", "c1", true, 3, CASH)).getBooking();
    assertThat(shift(1)).containsExactly(4700L, 4700L, 0L, 0L);
    assertThat(corrected.getRefundsList())
        .extracting(RefundRecord::getMethod)
        .containsOnly(Method.METHOD_CASH);
    assertThat(sums().methods())
        .containsEntry(Method.METHOD_TERMINAL, new LedgerSums.MethodSums(0, 0, 0, 0, 0));
  }

  @Test
  void aCheaperKindIsOwedADearerOneIsTakenAndNoTicketIsSoldOrReturned() {
    var cheaper = group.done(correctKind("b1", "c1", 1, "reduced", "a-1", "a-2")).getBooking();
    assertThat(CounterMoney.payoutDue(cheaper)).isEqualTo(2000);
    group.done(payOut("b1", "p1", 1));
    group.done(fence(1));
    group.refused(ErrorReason.SHIFT_CLOSED, correctKind("b1", "c2", 1, "", "a-1"));
    var dearer = group.done(correctKind("b1", "c2", 2, "", "a-1")).getBooking();

    assertThat(dearer.getReceiptsList())
        .extracting(BookingReceipt::getAmountMinor)
        .containsExactly(4700L, -2000L, 1000L);
    assertThat(shift(2)).containsExactly(1000L, 0L, 0L, 0L);
    assertThat(List.of(sums().soldCount(), sums().returnedCount(), sums().salesMinor()))
        .containsExactly(2L, 0L, 3700L);
    assertThat(CounterMoney.payoutDue(group.done(TestCredits.takeBack("b1", false)).getBooking()))
        .isEqualTo(3700);
  }

  @Test
  void anOpenInvoiceFollowsTheKindWithoutMoney() {
    group.done(invoice("b2", "a-3"));
    group.done(correctKind("b2", "c1", 1, "reduced", "a-3"));
    assertThat(sums().unpaidMinor()).isEqualTo(1350);
    group.done(correctKind("b2", "c2", 1, "", "a-3"));

    assertThat(sums().unpaidMinor()).isEqualTo(2350);
    assertThat(shift(1)).containsExactly(4700L, 0L, 0L, 0L);
  }

  @Test
  void aCreditedTicketAndEndlessCorrectionsAreRefused() {
    group.done(TestCredits.credit("b1", 100, "a-1"));
    group.refused(
        ErrorReason.CORRECTION_REFUSED, correctKind("b1", "k", 1, "reduced", "a-1", "a-2"));
    for (int i = 0; i < Corrections.MAX_CORRECTIONS; i++) {
      group.done(correctMethod("b1", "c" + i, false, 1, i % 2 == 0 ? TERMINAL : CASH));
    }
    group.refused(ErrorReason.CORRECTION_REFUSED, correctMethod("b1", "more", false, 1, TERMINAL));
  }

  /** Cash in and out, then the terminal's. */
  private List<Long> shift(long number) {
    var totals = group.view().counter().shift(TestCounter.TILL, number);
    return List.of(
        totals.getCashInMinor(),
        totals.getCashOutMinor(),
        totals.getTerminalInMinor(),
        totals.getTerminalOutMinor());
  }

  private LedgerSums sums() {
    var sums = new LedgerSums();
    var ledger = group.view().ledger();
    ledger.range(1, ledger.lastNumber()).forEach(sums::add);
    return sums;
  }
}
