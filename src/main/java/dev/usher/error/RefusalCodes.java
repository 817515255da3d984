package dev.usher.error;

import static java.util.Map.entry;

import java.util.Map;

/**
 * The codes of the fields that a state machine refuses. A log must give the same results in every
 * release, so these refusals cannot gain a code, and their texts cannot change.
 */
public final class RefusalCodes {
  /** Only beginnings count, because the rest can be a user's text. */
  static final Map<String, ViolationCode> BY_BEGINNING =
      Map.ofEntries(
          entry("is required unless the code opens", ViolationCode.DISCOUNT_MISSING),
          entry("must not be negative", ViolationCode.NEGATIVE),
          entry("must have a price for", ViolationCode.PRICE_MISSING),
          entry("is part of the price", ViolationCode.FEE_ABOVE_PRICE),
          entry("is in the past", ViolationCode.NOT_IN_FUTURE),
          entry("The release time is in the past", ViolationCode.NOT_IN_FUTURE),
          entry("must be in the future, and after the code", ViolationCode.CODE_ENDS_TOO_EARLY),
          entry("The time to pay by must be", ViolationCode.PAY_BY_OUT_OF_RANGE),
          entry("An order must be due", ViolationCode.ORDER_DUE_OUT_OF_RANGE),
          entry("A closed shift takes at most", ViolationCode.AMOUNT_TOO_HIGH),
          entry("The key's expiry has passed", ViolationCode.EXPIRY_PASSED),
          entry("is more than 100 years ahead", ViolationCode.CENTURY_AHEAD),
          entry("is after the start", ViolationCode.AFTER_START),
          entry("is more than a day before the start", ViolationCode.DAY_BEFORE_START),
          entry("is more than a year before the start", ViolationCode.YEAR_BEFORE_START),
          entry("is more than a year after the start", ViolationCode.YEAR_AFTER_START),
          entry("is not before the end of the sale", ViolationCode.NOT_BEFORE_SALE_END),
          entry("is not after the start of the sale", ViolationCode.NOT_AFTER_SALE_START),
          entry("Usher uses the label", ViolationCode.LABEL_RESERVED));

  private RefusalCodes() {}

  /**
   * @param message of a refusal with the reason FIELD_INVALID
   */
  public static ViolationCode of(String message) {
    if (message.matches("must be [01] to [0-9]+ minor units")) {
      return ViolationCode.AMOUNT_TOO_HIGH;
    }
    return BY_BEGINNING.entrySet().stream()
        .filter(known -> message.startsWith(known.getKey()))
        .map(Map.Entry::getValue)
        .findAny()
        .orElse(ViolationCode.INVALID);
  }
}
