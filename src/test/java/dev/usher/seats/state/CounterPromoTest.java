package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.TestCounter.cash;
import static dev.usher.seats.state.TestCounter.correctKind;
import static dev.usher.seats.state.TestCounter.invoice;
import static dev.usher.seats.state.TestCounter.pay;
import static dev.usher.seats.state.TestCounter.reserve;
import static dev.usher.seats.state.TestCounter.sale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A seat costs 23.50 at the counter. The code takes 20 % off three tickets. */
class CounterPromoTest {
  private final SeatGroupStateFixture group = new SeatGroupStateFixture().with(TestPrices.event());

  @BeforeEach
  void createTheCode() {
    group.done(TestPromoCodes.create(TestPromoCodes.code("SPRING", 2000, 3)));
  }

  @Test
  void salesAndInvoicesUseItUpForGood() {
    var sold = group.done(coded(cash("b1", "a-1", "a-2"))).getBooking();
    group.done(coded(cash("b1", "a-1", "a-2")));
    group.done(coded(invoice("b2", "a-3")));
    group.done(TestCredits.takeBack("b1", false));

    assertThat(sold.getTotalMinor()).isEqualTo(2 * 1880);
    assertSoldAndHeld(3, 0);
    group.refused(ErrorReason.PROMO_CODE_USED_UP, coded(cash("b3", "a-1")));
  }

  @Test
  void aReservationKeepsItsUsesAndSellsOnlyThoseThatArePaid() {
    group.done(coded(reserve("b1", 0, "a-1", "a-2", "a-3")));
    group.restart();
    group.refused(ErrorReason.PROMO_CODE_USED_UP, coded(cash("b2", "a-4")));
    group.done(TestCredits.takeBack("b1", false, "a-3"));
    assertSoldAndHeld(0, 2);

    group.done(pay("b1", "p1", 1));
    assertSoldAndHeld(2, 0);
  }

  @Test
  void lapsedCancelledAndFreeTicketsUseNothing() {
    group.done(coded(reserve("b1", group.timeMs() + 60_000, "a-1")));
    group.done(coded(reserve("b2", 0, "a-2")));
    group.done(coded(sale("b3", terms -> terms.setFreeReason("Press"), "a-3")));
    group.advanceTime(Duration.ofMinutes(2));
    group.done(TestCredits.takeBack("b2", false));

    assertSoldAndHeld(0, 0);
  }

  @Test
  void aCorrectedKindHasThePricesAndTheCodeOfItsSale() {
    group.done(coded(cash("b1", "a-1")));
    group.done(TestPromoCodes.delete("SPRING"));
    group.done(TestPrices.reprice(9000, TestPrices.terms().setFeeMinor(0)));

    assertThat(
            group.done(correctKind("b1", "c1", 1, "reduced", "a-1")).getBooking().getTotalMinor())
        .isEqualTo(1080);
  }

  private static SeatCommand.Builder coded(SeatCommand.Builder sale) {
    return TestPromoCodes.with("SPRING", sale);
  }

  private void assertSoldAndHeld(int sold, int held) {
    var status = group.view().promoCode(EVENT, "SPRING").orElseThrow();
    assertThat(List.of(status.getCode().getSoldCount(), status.getHeldCount()))
        .containsExactly(sold, held);
  }
}
