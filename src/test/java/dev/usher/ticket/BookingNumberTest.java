package dev.usher.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BookingNumberTest {
  /** Numbers are printed on tickets, so the function must never change. */
  @Test
  void aNumberIsTheStartOfTheHashOfEventAndBooking() {
    assertThat(BookingNumber.of("hamlet", "b1")).isEqualTo("CMV2-MMSA");
    assertThat(BookingNumber.hashOf("CMV2-MMSA")).isEqualTo(BookingNumber.hashOf("hamlet", "b1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"70Q1-M1XD", "7oqi mlxd", " #70Q1–M1XD\n", "70\u00a0Q1\u200bM1-XD"})
  void aTypedNumberIsForgiven(String typed) {
    assertThat(BookingNumber.parse(typed)).contains("70Q1-M1XD");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "70Q1-M1X", "70Q1-M1XDD", "70Q1-M1XU", "A-000128"})
  void otherTextIsNoNumber(String typed) {
    assertThat(BookingNumber.parse(typed)).isEmpty();
  }
}
