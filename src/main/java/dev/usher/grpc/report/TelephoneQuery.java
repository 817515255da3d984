package dev.usher.grpc.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A telephone number or a part of one, with or without its country's code and any punctuation.
 *
 * @param nationals what the digits would be without a country's code
 */
public record TelephoneQuery(String digits, List<String> nationals) {
  private static final int MIN_DIGITS = 4;
  private static final int MIN_NATIONAL_DIGITS = 6;
  private static final int MAX_COUNTRY_DIGITS = 3;

  /** Empty if the text has letters, or too few digits. */
  public static Optional<TelephoneQuery> parse(String typed) {
    boolean hasLetters =
        typed.replaceFirst("(?i)^tel", "").codePoints().anyMatch(Character::isLetter);
    var digits = digitsOf(typed);
    if (hasLetters || digits.length() < MIN_DIGITS) {
      return Optional.empty();
    }
    boolean hasCountry = typed.contains("+") || typed.strip().startsWith("00");
    var nationals =
        IntStream.rangeClosed(1, MAX_COUNTRY_DIGITS)
            .mapToObj(country -> digitsOf(digits.substring(country)))
            .filter(rest -> rest.length() >= (hasCountry ? MIN_DIGITS : MIN_NATIONAL_DIGITS));
    return Optional.of(new TelephoneQuery(digits, nationals.toList()));
  }

  public boolean matches(String telephone) {
    var stored = digitsOf(telephone);
    return stored.contains(digits) || nationals.stream().anyMatch(stored::startsWith);
  }

  /** Without the zeros that are dialled before a country or an area. */
  private static String digitsOf(String text) {
    var digits = new StringBuilder();
    for (char c : text.replace("(0)", "").toCharArray()) {
      int digit = Character.digit(c, 10);
      if (digit > 0 || (digit == 0 && !digits.isEmpty())) {
        digits.append((char) ('0' + digit));
      }
    }
    return digits.toString();
  }
}
