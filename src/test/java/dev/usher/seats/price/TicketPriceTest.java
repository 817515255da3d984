package dev.usher.seats.price;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TicketPriceTest {
  private static final PriceList LIST =
      PriceList.newBuilder()
          .addPrices(price("Stalls", 3350))
          .addPrices(price("Companion", 0))
          .addKinds(KindRecord.newBuilder().setKindId("reduced").addPrices(price("Stalls", 2350)))
          .setFeeMinor(150)
          .setVatRate(700)
          .build();

  private static PriceRecord price(String category, long minor) {
    return PriceRecord.newBuilder().setCategory(category).setPriceMinor(minor).build();
  }

  @Test
  void aKindIsSoldOnlyWhereItHasAPrice() {
    assertThat(TicketPrice.of(LIST, "Stalls", "reduced").orElseThrow().priceMinor())
        .isEqualTo(2350);
    assertThat(TicketPrice.of(LIST, "Companion", "reduced")).isEmpty();
    assertThat(TicketPrice.of(LIST, "Stalls", "child")).isEmpty();
  }

  @Test
  void aFreeTicketHasNoFeeAndAFeeHasTheTicketsVatByDefault() {
    assertThat(TicketPrice.of(LIST, "Companion", "").orElseThrow().feeMinor()).isZero();
    assertThat(TicketPrice.of(LIST, "Stalls", "").orElseThrow().feeVatRate()).hasValue(700);
  }

  @ParameterizedTest
  @CsvSource({"3200, 700, 209", "150, 1900, 24", "3, 2000, 1", "2, 2000, 0", "100, 0, 0"})
  void vatIsRoundedHalfUp(long gross, int rate, long vat) {
    assertThat(TicketPrice.vatInside(gross, rate)).isEqualTo(vat);
  }
}
