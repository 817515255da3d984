package dev.usher.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountReaderTest {
  private static BigDecimal read(String text, String currency) {
    var money = AmountReader.read(text, currency);
    return BigDecimal.valueOf(money.getUnits()).add(BigDecimal.valueOf(money.getNanos(), 9));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          45,50 | EUR | 45.5
          €45 | eur | 45
          45 EUR | € | 45
          45,- € | EUR | 45
          1.200,– Euro | EUR | 1200
          45€50 | EUR | 45.5
          1.234,50 | EUR | 1234.5
          1,234.50 | EUR | 1234.5
          1 200 | EUR | 1200
          1.200.000 | EUR | 1200000
          .5 | EUR | 0.5
          0.500 | EUR | 0.5
          45.5000 | EUR | 45.5
          gratis | EUR | 0
          Fr. 1’200.– | CHF | 1200
          $1,200 | USD | 1200
          ₹1,20,000.50 | INR | 120000.5
          Rp150.000 | IDR | 150000
          4.500 Ft | HUF | 4500
          5.000 | JPY | 5000
          ５，０００円 | JPY | 5000
          12.500 | KWD | 12.5
          ١٢٫٥٠٠ | KWD | 12.5
          250:- | SEK | 250
          """)
  void anAmountWithOneMeaningIsRead(String text, String currency, BigDecimal value) {
    assertThat(read(text, currency)).isEqualByComparingTo(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.200 | EUR | 1200 EUR or 1.20 EUR
          1,200 | EUR | 1200 EUR or 1.20 EUR
          19.999 | USD | 19999 USD or 19.999 USD
          1500.000 | IDR | 1500000 IDR or 1500.00 IDR
          12,500 | KWD | 12500 KWD or 12.500 KWD
          $45 | EUR | the currency is EUR
          45 CHF | EUR | the currency is EUR
          −5 | EUR | negative
          4.5 | JPY | no decimals
          45.5012 | EUR | 2 decimals
          45 50 | EUR | expected a number
          1.20.0 | EUR | expected a number
          45,50,- | EUR | expected a number
          20-45 | EUR | expected a number
          45² | EUR | expected a number
          5k | EUR | expected a number
          1e999999999 | EUR | expected a number
          99999999999999999999 | EUR | too large
          1 | $ | unknown currency
          1 | XAU | unknown currency
          """)
  void anythingElseIsRefusedWithItsCause(String text, String currency, String cause) {
    assertThatThrownBy(() -> read(text, currency))
        .isInstanceOf(InvalidTextException.class)
        .hasMessageContaining(cause);
  }

  @Provide
  Arbitrary<Locale> countries() {
    return Arbitraries.of(
            "de-DE de-AT de-CH en-US en-GB en-IN en-IE fr-FR nl-NL sv-SE pl-PL pt-BR ja-JP"
                .split(" "))
        .map(Locale::forLanguageTag);
  }

  @Property(tries = 500)
  void aPriceInTheFormatOfItsCountryIsRead(
      @ForAll("countries") Locale country, @ForAll @LongRange(max = 99_999_999_999L) long minor) {
    var currency = Currency.getInstance(country);
    var value = BigDecimal.valueOf(minor, currency.getDefaultFractionDigits());
    var text = NumberFormat.getCurrencyInstance(country).format(value);
    assertThat(read(text, currency.getCurrencyCode())).isEqualByComparingTo(value);
  }

  @Property(tries = 500)
  void aThousandsSeparatorNeverDividesThePrice(
      @ForAll("countries") Locale writer,
      @ForAll("countries") Locale country,
      @ForAll @IntRange(min = 1_000, max = 2_000_000) int units) {
    var text = NumberFormat.getIntegerInstance(writer).format(units);
    try {
      assertThat(read(text, Currency.getInstance(country).getCurrencyCode()))
          .isEqualByComparingTo(BigDecimal.valueOf(units));
    } catch (InvalidTextException e) {
      assertThat(e).hasMessageContaining("can mean " + units);
    }
  }

  @Property(tries = 2_000)
  void noTextLosesADigitOrCrashesTheReader(
      @ForAll @Chars({'0', '1', '5', '.', ',', ' ', '\'', '-', '€'}) @StringLength(max = 9)
          String text) {
    try {
      var digits = read(text, "EUR").toPlainString().replaceAll("[^1-9]", "");
      assertThat(digits).isEqualTo(text.replaceAll("[^1-9]", ""));
    } catch (InvalidTextException e) {
      assertThat(e).hasMessageContaining(text);
    }
  }

  @Test
  void aPercentageMayHaveACommaAndASignButIsNoFraction() {
    assertThat(AmountReader.percent("8,10\u00a0%")).hasToString("8.1");
    assertThat(AmountReader.percent("20")).hasToString("20");
    assertThat(AmountReader.percent("0.5%")).hasToString("0.5");
    assertThatThrownBy(() -> AmountReader.percent("0.19")).hasMessageContaining("19% or 0.19%");
    assertThatThrownBy(() -> AmountReader.percent("101")).hasMessageContaining("0 to 100");
  }
}
