package dev.usher.error;

import java.util.List;

/**
 * What is wrong with a field: the {@code reason} of a {@code BadRequest.FieldViolation}. The names
 * are part of the API; docs/reference/errors.md explains them.
 */
public enum ViolationCode {
  REQUIRED,
  TOO_LONG("max"),
  TOO_SHORT("min"),
  TOO_MANY("max"),
  TOO_MANY_LINES("max"),
  OUT_OF_RANGE("min", "max"),
  DUPLICATE,
  LINE_BREAK,
  CONTROL_CHARACTER,
  BROKEN_CHARACTER,
  NOT_EMAIL,
  NOT_WEB_ADDRESS,
  NOT_BASE_ADDRESS,
  NOT_ID,
  NOT_PERCENT,
  NOT_TIME_ZONE,
  NEGATIVE,
  NOT_POSITIVE,
  AMOUNT_TOO_HIGH,
  CREDIT_IS_ZERO,
  NOT_CHARGEABLE,
  PRICE_MISSING,
  FEE_ABOVE_PRICE,
  DISCOUNT_MISSING,
  CODE_TOO_SHORT("min"),
  LABEL_RESERVED,
  YEAR_OUT_OF_RANGE,
  NOT_IN_FUTURE,
  EXPIRY_PASSED,
  CENTURY_AHEAD,
  AFTER_START,
  DAY_BEFORE_START,
  YEAR_BEFORE_START,
  YEAR_AFTER_START,
  NOT_BEFORE_SALE_END,
  ROOM_CLOSES_TOO_LATE,
  NOT_AFTER_SALE_START,
  END_BEFORE_START,
  CODE_ENDS_TOO_EARLY,
  PAY_BY_OUT_OF_RANGE,
  ORDER_DUE_OUT_OF_RANGE,
  EXPIRES_SOONER,
  TOO_MUCH_DATA,
  /** Any other fault; only the description says which. */
  INVALID;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> limits;

  ViolationCode(String... limits) {
    this.limits = List.of(limits);
  }

  /** The names of the numbers that come with this code. */
  public List<String> limits() {
    return limits;
  }
}
