package dev.usher.document;

import dev.usher.directory.HouseTranslations;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.Bidi;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The sentences of mails and documents in one language, from {@code document/words-*.properties},
 * and its way to write times and amounts.
 */
public final class Wording {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");
  private static final Pattern BREAKS = Pattern.compile("[\\p{Cc}\\u2028\\u2029]+");
  private static final int FIRST_STRONG_ISOLATE = 0x2068;
  private static final int END_OF_ISOLATE = 0x2069;

  public static final Wording ENGLISH = new Wording(Locale.UK);
  public static final List<Wording> ALL = List.of(ENGLISH, new Wording(Locale.GERMANY));

  private final Locale locale;
  private final Map<String, String> words;
  private final HouseTranslations translations;

  private Wording(Wording plain, HouseTranslations translations) {
    this.locale = plain.locale;
    this.words = plain.words;
    this.translations = translations;
  }

  private Wording(Locale locale) {
    this.translations = HouseTranslations.NONE;
    this.locale = locale;
    var name = "/document/words-" + locale.getLanguage() + ".properties";
    var file = new Properties();
    try (var in = Objects.requireNonNull(Wording.class.getResourceAsStream(name), name)) {
      file.load(new InputStreamReader(in, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.words =
        file.stringPropertyNames().stream()
            .collect(Collectors.toUnmodifiableMap(key -> key, file::getProperty));
  }

  /** For a BCP 47 tag such as {@code de-AT}. */
  public static Optional<Wording> find(String languageTag) {
    var language = Locale.forLanguageTag(languageTag).getLanguage();
    return ALL.stream().filter(each -> each.language().equals(language)).findAny();
  }

  public String language() {
    return locale.getLanguage();
  }

  public Wording with(HouseTranslations ofHouse) {
    return new Wording(this, ofHouse);
  }

  /** A text that the house has written, in this language if the house has translated it. */
  public String translated(String original) {
    return translations.find(language(), original).orElse(original);
  }

  Set<String> keys() {
    return words.keySet();
  }

  /**
   * The sentence with {@code {0}}, {@code {1}} … replaced.
   *
   * @throws IllegalArgumentException if there is no such key
   */
  public String say(String key, Object... values) {
    var sentence = words.get(key);
    if (sentence == null) {
      throw new IllegalArgumentException("no words for " + key + " in " + language());
    }
    return PLACEHOLDER
        .matcher(sentence)
        .replaceAll(
            match -> Matcher.quoteReplacement(values[Integer.parseInt(match.group(1))].toString()));
  }

  /** The sentence {@code KEY.one} or {@code KEY.many}, in which {@code {0}} is the count. */
  public String count(String key, long count) {
    return say(key + (count == 1 ? ".one" : ".many"), count);
  }

  /** Such as "Friday, 5 March 2027". */
  public String day(ZonedDateTime time) {
    return format("format.day", time);
  }

  /** Such as "5 March 2027". */
  public String date(ZonedDateTime time) {
    return format("format.date", time);
  }

  /** Such as "19:30 CET". */
  public String time(ZonedDateTime time) {
    return format("format.time", time);
  }

  public String dayAndTime(ZonedDateTime time) {
    return day(time) + ", " + time(time);
  }

  /** Such as "Fri 5 Mar 2027, 19:30". */
  public String shortDayAndTime(ZonedDateTime time) {
    return format("format.short", time);
  }

  private String format(String key, ZonedDateTime time) {
    return DateTimeFormatter.ofPattern(say(key), locale).format(time);
  }

  public String duration(Duration duration) {
    if (duration.toDays() > 1 && duration.toHoursPart() == 0) {
      return count("days", duration.toDays());
    }
    var minutes = count("minutes", duration.toMinutesPart());
    if (duration.toHours() == 0) {
      return minutes;
    }
    var hours = count("hours", duration.toHours());
    return duration.toMinutesPart() == 0 ? hours : hours + " " + minutes;
  }

  /** An amount in the minor units of an ISO 4217 currency. */
  public String money(long minor, String currencyCode) {
    var currency = Currency.getInstance(currencyCode);
    int digits = Math.max(0, currency.getDefaultFractionDigits());
    var format = NumberFormat.getCurrencyInstance(locale);
    format.setCurrency(currency);
    format.setMinimumFractionDigits(digits);
    format.setMaximumFractionDigits(digits);
    return format.format(BigDecimal.valueOf(minor, digits));
  }

  /** A rate in hundredths of a percent. */
  public String percent(int hundredths) {
    var format = NumberFormat.getPercentInstance(locale);
    format.setMaximumFractionDigits(2);
    return format.format(BigDecimal.valueOf(hundredths, 4));
  }

  /** A user's text that cannot reorder what follows it, even if it is written right to left. */
  public static String isolated(String text) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length())
        ? Character.toString(FIRST_STRONG_ISOLATE) + text + Character.toString(END_OF_ISOLATE)
        : text;
  }

  /** A user's text without line breaks and other control characters. */
  public static String oneLine(String text) {
    return BREAKS.matcher(text).replaceAll(" ").strip();
  }
}
