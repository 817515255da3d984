package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.TestCounter.bankTransfer;
import static dev.usher.seats.state.TestCounter.cash;
import static dev.usher.seats.state.TestCounter.fence;
import static dev.usher.seats.state.TestCounter.invoice;
import static dev.usher.seats.state.TestCounter.pay;
import static dev.usher.seats.state.TestCounter.payOut;
import static dev.usher.seats.state.TestCounter.sale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.CounterView.Page;
import dev.usher.seats.booking.Corrections;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.counter.CounterItems;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The invoice is for two seats of 25.00. No booking stays in the heap. */
class InvoiceHandlerTest {
  private final SeatGroupStateFixture group =
      new SeatGroupStateFixture(
              ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 0)
          .with(SeatGroupStateFixture.event(EVENT));

  @BeforeEach
  void sell() {
    group.done(invoice("b1", "a-1", "a-2"));
  }

  @Test
  void itIsASaleWithAReceiptAndWithoutMoney() {
    var sale = group.view().ledger().ofBooking(EVENT, "b1").getFirst();

    assertThat(booking().getState()).isEqualTo(State.STATE_CONFIRMED);
    assertThat(sale.hasReceipt()).isTrue();
    assertThat(sale.getInvoiceDueMillis() - sale.getTimeMillis())
        .isEqualTo(Duration.ofDays(14).toMillis());
    assertThat(
            Purchase.alone(booking())
                .orElseThrow()
                .balance()
                .isOverdue(sale.getInvoiceDueMillis() + 1))
        .isFalse();
    assertOpenOwedAndKept(5000, 0, 0);
  }

  @Test
  void partsAreCountedOnceAndATillTakesTheRest() {
    group.done(bankTransfer("b1", "t1", 2000));
    group.done(bankTransfer("b1", "t1", 2000));
    assertOpenOwedAndKept(3000, 0, 2000);

    group.done(pay("b1", "p1", 1));
    group.done(pay("b1", "p1", 1));
    group.refused(ErrorReason.NOT_RESERVED, pay("b1", "p2", 1));
    assertOpenOwedAndKept(0, 0, 5000);
    assertThat(group.done(fence(1)).getShift().getCashInMinor()).isEqualTo(3000);
    group.refused(ErrorReason.BANK_TRANSFER_REFUSED, bankTransfer("b1", "t2", -2001));
  }

  @Test
  void aTransferThatIsTakenBackInPartIsNotOfferedForCorrection() {
    group.done(bankTransfer("b1", "t1", 4000));
    assertThat(Corrections.allowsMethod(booking())).isTrue();

    group.done(bankTransfer("b1", "t2", -1500));

    assertThat(Corrections.allowsMethod(booking())).isFalse();
  }

  @Test
  void aReturnLowersWhatIsOpenBeforeAnythingIsOwed() {
    group.done(bankTransfer("b1", "t1", 1000));
    group.done(TestCredits.takeBack("b1", false, "a-1"));
    assertOpenOwedAndKept(1500, 0, 1000);

    group.done(TestCredits.takeBack("b1", false, "a-2"));
    assertOpenOwedAndKept(0, 1000, 1000);
  }

  @Test
  void moneyThatArrivesForACancelledShowIsOwed() {
    group.done(SeatGroupStateFixture.cancelEvent(EVENT));
    group.idle();
    assertOpenOwedAndKept(0, 0, 0);

    group.done(bankTransfer("b1", "t1", 5000));
    assertOpenOwedAndKept(0, 5000, 5000);
  }

  @Test
  void aSlipIsCorrectedAlsoAfterMoneyHasGoneBack() {
    group.done(bankTransfer("b1", "t1", 50_000));
    group.done(bankTransfer("b1", "t2", -44_000));
    assertOpenOwedAndKept(0, 1000, 6000);

    group.done(payOut("b1", "p1", 1));
    assertOpenOwedAndKept(0, 0, 5000);
    group.done(bankTransfer("b1", "t3", -1500));
    assertOpenOwedAndKept(1500, 0, 3500);
  }

  @Test
  void belowVersion8PaymentsAreFinalOnceMoneyHasGoneBack() {
    var old = new SeatGroupStateFixture(ClusterVersion.V7).with(SeatGroupStateFixture.event(EVENT));
    old.done(invoice("b1", "a-1", "a-2"));
    old.done(bankTransfer("b1", "t1", 50_000));
    old.done(bankTransfer("b1", "t2", -44_000));
    old.done(payOut("b1", "p1", 1));

    old.refused(ErrorReason.BANK_TRANSFER_REFUSED, bankTransfer("b1", "t3", -1500));
  }

  @Test
  void onlyPaidTicketsAreExchanged() {
    group.done(bankTransfer("b1", "t1", 4999));
    group.refused(ErrorReason.INVOICE_OPEN, ExchangeHandlerTest.lock("b1", "a-1", "new"));

    group.done(bankTransfer("b1", "t2", 1));
    group.done(ExchangeHandlerTest.lock("b1", "a-1", "new"));
    group.done(bankTransfer("b1", "t3", -1));
    assertOpenOwedAndKept(1, 0, 4999);
  }

  @Test
  void atTheLimitOfPaymentsAndLongAfterTheShowItCanStillBePaid() {
    group.after(Duration.ofDays(300));
    for (int i = 0; i < Invoices.MAX_PAYMENTS; i++) {
      group.done(bankTransfer("b1", "t" + i, 1));
    }
    assertThat(Purchase.alone(booking()).orElseThrow().balance().isOverdue(group.timeMs()))
        .isTrue();

    group.refused(ErrorReason.BANK_TRANSFER_REFUSED, bankTransfer("b1", "more", 1));
    group.done(bankTransfer("b1", "rest", 5000 - Invoices.MAX_PAYMENTS));
    group.refused(ErrorReason.BANK_TRANSFER_REFUSED, bankTransfer("b1", "more", 1));
    assertOpenOwedAndKept(0, 0, 5000);
  }

  @Test
  @Tag("slow")
  void aGroupWithTheMostOpenInvoicesIssuesTheNextOnceOneIsPaid() {
    var event = SeatGroupStateFixture.event("arena");
    var plan = event.getCreateEventBuilder().getPlanBuilder();
    var seat = plan.getSeats(0).toBuilder();
    plan.clearSeats();
    for (int i = 0; i < CounterItems.MAX_OPEN_INVOICES; i++) {
      plan.addSeats(
          seat.setSeatId("s" + i)
              .setRow("R" + i / 100)
              .setNumber("" + i)
              .setCategory(plan.getCategories(i % 2))
              .setX(i % 100)
              .setY(Math.floorDiv(i, 100) + 50));
    }
    var full = SeatGroupStateFixture.withEvent();
    full.done(event);
    full.done(SeatGroupStateFixture.publish("arena"));
    full.done(invoice("b0", "a-2"));
    for (int i = 1; i < CounterItems.MAX_OPEN_INVOICES; i++) {
      var sale = invoice("b" + i, "s" + i);
      sale.getSellTicketsBuilder().getSeatsBuilder().setEventId("arena");
      full.done(sale);
    }

    full.refused(ErrorReason.GROUP_FULL, invoice("refused", "a-1"));
    full.done(bankTransfer("b0", "paid", 2500));
    full.done(invoice("next", "a-1"));
    full.done(bankTransfer("b0", "corrected", -2500));
    full.restart();

    assertThat(full.view().counter().openInvoices(new Page("", "", 30_000)))
        .hasSize(CounterItems.MAX_OPEN_INVOICES + 1);
  }

  @Test
  void aSaleForCashTakesNoTransfer() {
    group.done(cash("b2", "a-3"));

    group.refused(ErrorReason.BANK_TRANSFER_REFUSED, bankTransfer("b2", "t1", 2500));
  }

  private BookingRecord booking() {
    return group.booking("b1");
  }

  private void assertOpenOwedAndKept(long open, long owed, long kept) {
    group.restart();
    long inLedger =
        group.view().ledger().ofBooking(EVENT, "b1").stream()
            .mapToLong(record -> CounterMoney.sum(record.getMoneyList()))
            .sum();
    assertThat(List.of(Invoices.open(booking()), CounterMoney.payoutDue(booking()), inLedger))
        .containsExactly(open, owed, kept);
    assertThat(group.view().counter().openInvoices(new Page("", "", 10)))
        .hasSize(Long.signum(open));
  }
}
