package dev.usher.grpc.report;

import java.util.Optional;
import java.util.stream.IntStream;

/** A telephone number or a part of one, with or without its country's code and any punctuation. */
record TelephoneQuery(String digits) {
  private static final int MIN_DIGITS = 4;
  private static final int MIN_NATIONAL_DIGITS = 6;
  private static final int MAX_COUNTRY_DIGITS = 3;

  /** Empty if the text has letters, or too few digits. */
  static Optional<TelephoneQuery> parse(String typed) {
    boolean hasLetters =
        typed.replaceFirst("(?i)^tel", "").codePoints().anyMatch(Character::isLetter);
    return Optional.of(digitsOf(typed))
        .filter(digits -> !hasLetters && digits.length() >= MIN_DIGITS)
        .map(TelephoneQuery::new);
  }

  boolean matches(String telephone) {
    var stored = digitsOf(telephone);
    return stored.contains(digits)
        || IntStream.rangeClosed(1, MAX_COUNTRY_DIGITS)
            .mapToObj(country -> digitsOf(digits.substring(country)))
            .anyMatch(
                national ->
                    national.length() >= MIN_NATIONAL_DIGITS && stored.startsWith(national));
  }

  /** Without the zeros that are dialled before a country or an area. */
  private static String digitsOf(String text) {
    var digits = new StringBuilder();
    text.replace("(0)", "")
        .codePoints()
        .filter(Character::isDigit)
        .map(Character::getNumericValue)
        .dropWhile(digit -> digit == 0)
        .forEach(digits::append);
    return digits.toString();
  }
}
