package dev.usher.seats.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.seats.proto.ExchangeOffer;
import dev.usher.seats.proto.TicketLine;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExchangePriceTest {
  private static final TicketLine STANDARD =
      TicketLine.newBuilder().setPriceMinor(3350).setFeeMinor(150).setFeeVatRate(1900).build();

  private static ExchangePrice price(List<TicketLine> old, boolean waive, long... atCounter) {
    return ExchangePrice.of(
        Arrays.stream(atCounter)
            .mapToObj(minor -> TicketLine.newBuilder().setPriceMinor(minor).build())
            .toList(),
        ExchangeOffer.newBuilder().addAllLines(old).setWaive(waive).build());
  }

  @Test
  void eachFeeMovesToOneTicketThatIsNotFree() {
    var price = price(List.of(STANDARD), false, 0, 4500, 4500);

    assertThat(price.lines())
        .extracting(TicketLine::getPriceMinor, TicketLine::getFeeMinor, TicketLine::getFeeVatRate)
        .containsExactly(tuple(0L, 0L, 0), tuple(4650L, 150L, 1900), tuple(4500L, 0L, 0));
    assertThat(price.paymentMinor()).isEqualTo(5800);
  }

  @Test
  void aFeeWithoutANewTicketIsRefunded() {
    var price = price(List.of(STANDARD, STANDARD), true, 3200);

    assertThat(price.refundMinor()).isEqualTo(3350);
    assertThat(price.waivedMinor()).isZero();
  }

  @Test
  void aCreditedTicketBringsOnlyWhatIsLeft() {
    var price = price(List.of(STANDARD.toBuilder().setCreditedMinor(3250).build()), false, 3200);

    assertThat(price.lines().getFirst().getFeeMinor()).isEqualTo(100);
    assertThat(price.paymentMinor()).isEqualTo(3200);
  }

  @Test
  void aWaiverIsSharedEquallyAsFarAsThePricesAllow() {
    assertThat(price(List.of(STANDARD, STANDARD), true, 4500, 4501).lines())
        .extracting(TicketLine::getPriceMinor)
        .containsExactly(3350L, 3350L);
    assertThat(price(List.of(STANDARD), true, 9000, 100, 100).lines())
        .extracting(TicketLine::getPriceMinor)
        .containsExactly(3350L, 0L, 0L);
    assertThat(price(List.of(STANDARD), true, 100, 9000).lines())
        .extracting(TicketLine::getPriceMinor)
        .containsExactly(150L, 3200L);
  }
}
