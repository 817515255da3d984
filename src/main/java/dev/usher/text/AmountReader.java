package dev.usher.text;

import static java.util.Map.entry;

import com.google.type.Money;
import java.math.BigDecimal;
import java.text.Normalizer.Form;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads amounts and percentages as people write them: {@code 45.50}, {@code 1.234,50 €}, {@code CHF
 * 1'200.-}, {@code ₹1,20,000}. The machine's locale plays no part.
 */
public final class AmountReader {
  private static final int MAX_LENGTH = 60;
  private static final int MAX_DIGITS = 15;
  private static final int NANOS_DIGITS = 9;

  /** A sign or word, a number, a dash for "no cents", a sign or word, and cents as in 45€50. */
  private static final Pattern AMOUNT =
      Pattern.compile(
          "(?<before>[\\p{L}\\p{Sc}]+\\.?)? ?\\+?(?<number>[.,]?[0-9](?:[0-9.,' ]*[0-9])?)"
              + "(?<whole>[.,:](?:-{1,2}|=)?)? ?"
              + "(?:(?<after>[\\p{L}\\p{Sc}]+\\.?)(?<cents>(?<=[€$£])[0-9]{2})?)?");

  /** Groups of three, or of two before the last as in India, with one kind of separator. */
  private static final Pattern GROUPED =
      Pattern.compile(
          "[0-9]+|[1-9][0-9]{0,2}([.,' ])[0-9]{3}(\\1[0-9]{3})*|[1-9][0-9]?(,[0-9]{2})+,[0-9]{3}");

  private static final Pattern THOUSANDS_OR_DECIMALS = Pattern.compile("[1-9][0-9]*[.,][0-9]{3}");
  private static final Pattern PERCENT =
      Pattern.compile("%? ?([0-9]{1,3}(?:[.,][0-9]{1,2}0?)?) ?(?:%|percent|per cent|prozent)?");
  private static final Set<String> FREE = Set.of("free", "frei", "gratis", "kostenlos");

  /** ISO 4217 gives them decimals, but prices have none. */
  private static final Set<String> WITHOUT_COINS = Set.of("COP", "HUF", "IDR", "TWD");

  /** Where these are paid, a comma never begins the decimals. */
  private static final Set<String> COMMA_FOR_THOUSANDS =
      Set.of("AUD CNY GBP HKD ILS INR MXN MYR NZD PHP SGD THB USD".split(" "));

  /** Signs and words in lower case, by the currencies that they can mean. */
  private static final Map<String, String> SIGNS =
      Map.ofEntries(
          entry("EUR", "€ euro euros"),
          entry("GBP", "£ pound pounds pfund"),
          entry("USD CAD AUD NZD SGD HKD MXN ARS CLP COP TWD BRL UYU", "$ dollar dollars"),
          entry("USD", "us$"),
          entry("CAD", "c$ ca$"),
          entry("AUD", "a$ au$"),
          entry("NZD", "nz$"),
          entry("HKD", "hk$"),
          entry("SGD", "s$"),
          entry("TWD", "nt$"),
          entry("MXN", "mx$"),
          entry("BRL", "r$"),
          entry("CHF", "fr sfr franken"),
          entry("DKK NOK SEK ISK", "kr kronen kroner kronor"),
          entry("JPY CNY", "¥"),
          entry("JPY", "円 yen"),
          entry("CNY", "元 yuan rmb"),
          entry("INR", "₹"),
          entry("INR LKR NPR PKR", "rs"),
          entry("IDR", "rp"),
          entry("KRW", "₩ 원"),
          entry("PLN", "zł zl"),
          entry("CZK", "kč kc"),
          entry("HUF", "ft"),
          entry("RON", "lei"),
          entry("TRY", "₺ tl"),
          entry("ILS", "₪"),
          entry("UAH", "₴ грн"),
          entry("RUB", "₽ руб"),
          entry("THB", "฿"),
          entry("VND", "₫ đ"),
          entry("PHP", "₱"),
          entry("NGN", "₦"),
          entry("MYR", "rm"),
          entry("ZAR", "r"));

  private AmountReader() {}

  /**
   * An amount of 0 or more.
   *
   * @param currency as for {@link #currency}
   * @throws InvalidTextException if the text is no amount, has two meanings, names another currency
   *     or has more decimals than the currency
   */
  public static Money read(String text, String currency) {
    var code = currency(currency);
    int decimals = Currency.getInstance(code).getDefaultFractionDigits();
    var plain = plain(text);
    var value = FREE.contains(plain) ? BigDecimal.ZERO : value(text, plain, code, decimals);
    if (value.stripTrailingZeros().scale() > decimals) {
      throw invalid(text, code + " has " + (decimals == 0 ? "no" : decimals) + " decimals");
    }
    if (value.precision() - value.scale() > MAX_DIGITS) {
      throw invalid(text, "it is too large");
    }
    return Money.newBuilder()
        .setCurrencyCode(code)
        .setUnits(value.longValue())
        .setNanos(value.remainder(BigDecimal.ONE).movePointRight(NANOS_DIGITS).intValue())
        .build();
  }

  /** The ISO 4217 code for a code in any case, or for a sign with one meaning. */
  public static String currency(String text) {
    var codes = currencies(plain(text));
    if (codes.size() != 1) {
      throw new InvalidTextException(
          "unknown currency " + Characters.quote(text) + "; expected an ISO 4217 code such as EUR");
    }
    return codes.getFirst();
  }

  /** The currency that an amount names beyond doubt, as {@code 45 CHF} does. */
  public static Optional<String> currencyOf(String amount) {
    var parts = AMOUNT.matcher(plain(amount));
    return parts.matches()
        ? signs(parts).stream()
            .map(AmountReader::currencies)
            .filter(codes -> codes.size() == 1)
            .map(List::getFirst)
            .findFirst()
        : Optional.empty();
  }

  /** A rate of 0 to 100 with at most two decimals, such as {@code 7} or {@code 8,1 %}. */
  public static BigDecimal percent(String text) {
    var plain = plain(text);
    var parts = PERCENT.matcher(plain);
    var rate = parts.matches() ? new BigDecimal(parts.group(1).replace(',', '.')) : null;
    if (rate == null || rate.compareTo(BigDecimal.valueOf(100)) > 0) {
      throw new InvalidTextException(
          "invalid percentage %s; it must be 0 to 100 with at most two decimals, such as 7 or 8.1"
              .formatted(Characters.quote(text)));
    }
    if (rate.signum() > 0 && rate.compareTo(BigDecimal.ONE) < 0 && plain.matches("[0-9.,]+")) {
      throw new InvalidTextException(
          "%s can mean %s%% or %s%%; write one of these"
              .formatted(Characters.quote(text), digits(rate.movePointRight(2)), digits(rate)));
    }
    return new BigDecimal(digits(rate));
  }

  /** Lower case, with ASCII digits and separators. Empty if it cannot be an amount. */
  private static String plain(String text) {
    // NFKC would turn 45² into 452.
    if (text.length() > MAX_LENGTH
        || text.codePoints().anyMatch(c -> Character.getType(c) == Character.OTHER_NUMBER)) {
      return "";
    }
    var marks = text.replaceAll("[’‘ʼ´`٬]", "'").replace('٫', '.').replace('٪', '%');
    return Characters.asciiDigits(Characters.singleSpaced(Characters.normalize(marks, Form.NFKC)))
        .replaceAll("[\\p{Pd}−]", "-")
        .toLowerCase(Locale.ROOT);
  }

  private static BigDecimal value(String text, String plain, String code, int decimals) {
    var parts = AMOUNT.matcher(plain);
    if (!parts.matches()) {
      throw plain.matches("[^0-9]*-[^0-9]*[0-9].*")
          ? invalid(text, "it must not be negative")
          : notANumber(text);
    }
    for (var sign : signs(parts)) {
      var codes = currencies(sign);
      if (codes.isEmpty()) {
        throw notANumber(text);
      }
      if (!codes.contains(code)) {
        throw invalid(text, "the currency is " + code + ", and amounts are not converted");
      }
    }
    var number = parts.group("number");
    if (parts.group("cents") != null) {
      return number(text, number, parts.group("cents"));
    }
    var whole = parts.group("whole");
    if (whole != null && (whole.length() > 1 || !number.matches(".*[.,].*"))) {
      return number(text, number, "0");
    }
    if (THOUSANDS_OR_DECIMALS.matcher(number).matches()) {
      return thousandsOrDecimals(text, number, code, decimals);
    }
    int mark = Math.max(number.lastIndexOf('.'), number.lastIndexOf(','));
    return mark < 0 || number.indexOf(number.charAt(mark)) < mark
        ? number(text, number, "0")
        : number(text, mark == 0 ? "0" : number.substring(0, mark), number.substring(mark + 1));
  }

  private static BigDecimal number(String text, String whole, String fraction) {
    if (!GROUPED.matcher(whole).matches() || !fraction.matches("[0-9]+")) {
      throw notANumber(text);
    }
    return new BigDecimal(whole.replaceAll("[^0-9]", "") + "." + fraction);
  }

  /** One separator before three digits. Only the currency can tell what it means. */
  private static BigDecimal thousandsOrDecimals(
      String text, String number, String code, int decimals) {
    var asThousands = new BigDecimal(number.replaceAll("[.,]", ""));
    var asDecimals = asThousands.movePointLeft(3);
    boolean comma = number.contains(",");
    boolean grouped = GROUPED.matcher(number).matches();
    if (decimals >= 3 && (!comma || !grouped)) {
      return asDecimals;
    }
    if (grouped
        && (decimals == 0
            || WITHOUT_COINS.contains(code)
            || (comma && COMMA_FOR_THOUSANDS.contains(code)))) {
      return asThousands;
    }
    var small = asDecimals.stripTrailingZeros();
    throw new InvalidTextException(
        "%s can mean %s %s or %s %s; write it without a thousands separator, and with %s"
            .formatted(
                Characters.quote(text),
                asThousands,
                code,
                small.setScale(Math.max(small.scale(), decimals)).toPlainString(),
                code,
                decimals >= 3 ? "a point before decimals" : "at most " + decimals + " decimals"));
  }

  private static List<String> signs(Matcher parts) {
    return List.of("before", "after").stream()
        .flatMap(group -> Optional.ofNullable(parts.group(group)).stream())
        .toList();
  }

  private static List<String> currencies(String sign) {
    var word = sign.replaceFirst("\\.$", "");
    for (var known : SIGNS.entrySet()) {
      if (List.of(known.getValue().split(" ")).contains(word)) {
        return List.of(known.getKey().split(" "));
      }
    }
    try {
      var currency = Currency.getInstance(word.toUpperCase(Locale.ROOT));
      // Gold and test codes have no minor unit.
      return currency.getDefaultFractionDigits() < 0
          ? List.of()
          : List.of(currency.getCurrencyCode());
    } catch (IllegalArgumentException unknown) {
      return List.of();
    }
  }

  private static String digits(BigDecimal value) {
    return value.stripTrailingZeros().toPlainString();
  }

  private static InvalidTextException notANumber(String text) {
    return invalid(text, "expected a number such as 45.50");
  }

  private static InvalidTextException invalid(String text, String cause) {
    return new InvalidTextException("invalid amount " + Characters.quote(text) + "; " + cause);
  }
}
