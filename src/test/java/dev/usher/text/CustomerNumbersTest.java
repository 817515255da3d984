package dev.usher.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CustomerNumbersTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0070310|70310",
        "70.310|70310",
        "70 310|70310",
        "70310.0|70310",
        "K-07|k-07",
        "0|''",
        "N/A|''"
      })
  void theSpellingsOfANumberHaveOneKey(String number, String key) {
    assertThat(CustomerNumbers.isValid(number)).isTrue();
    assertThat(CustomerNumbers.key(number)).isEqualTo(key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"7,03E+11", "#REF!", "#NAME?", "NaN"})
  void whatASpreadsheetHasSpoiltIsNoNumber(String cell) {
    assertThat(CustomerNumbers.isValid(cell)).isFalse();
  }
}
