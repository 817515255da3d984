package dev.usher.seats.promo;

import dev.usher.error.ErrorReason;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.PromoCodeRecord;
import dev.usher.seats.proto.PromoCodeStatus;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import java.time.Instant;
import java.util.Optional;

/** Whether a promo code is well formed and can be used, as pure functions. */
public final class PromoCodeRules {
  public static final int MAX_SPELLING_LENGTH = 40;

  /** Upper case can be longer than what was typed. */
  public static final int MAX_KEY_LENGTH = 3 * MAX_SPELLING_LENGTH;

  private PromoCodeRules() {}

  /** It does not repeat the code, which is any text that a visitor has typed. */
  public static Refusal unknown() {
    return refusal(ErrorReason.PROMO_CODE_UNKNOWN, "This event has no such promo code.");
  }

  /** Tickets that the code is still good for; {@link Integer#MAX_VALUE} without a limit. */
  public static int left(PromoCodeStatus status) {
    int limit = status.getCode().getTicketLimit();
    return limit == 0 ? Integer.MAX_VALUE : limit - uses(status);
  }

  public static String etag(PromoCodeRecord code) {
    return ContentEtag.of(code.toBuilder().clearSoldCount().build());
  }

  public static int uses(PromoCodeStatus status) {
    return status.getCode().getSoldCount() + status.getHeldCount();
  }

  /** Empty if the code is good for this many more tickets at {@code timeMs}. */
  public static Optional<Refusal> checkUse(PromoCodeStatus status, long timeMs, int tickets) {
    var code = status.getCode();
    var subject = "The promo code " + code.getTerms().getSpelling();
    if (timeMs < code.getStartTimeMillis()) {
      return notNow(subject + " is valid from ", "startTime", code.getStartTimeMillis());
    }
    if (code.getEndTimeMillis() > 0 && timeMs >= code.getEndTimeMillis()) {
      return notNow(subject + " was valid until ", "endTime", code.getEndTimeMillis());
    }
    int left = left(status);
    if (tickets <= left) {
      return Optional.empty();
    }
    var problem =
        left == 0
            ? " is used up."
            : " is good for only " + left + (left == 1 ? " more ticket." : " more tickets.");
    return Optional.of(
        refusal(ErrorReason.PROMO_CODE_USED_UP, subject + problem, "left", Integer.toString(left)));
  }

  private static Optional<Refusal> notNow(String message, String key, long timeMs) {
    var time = Instant.ofEpochMilli(timeMs).toString();
    return Optional.of(
        refusal(ErrorReason.PROMO_CODE_NOT_VALID_NOW, message + time + ".", key, time));
  }

  /** A refusal names the field of the public PromoCode. */
  static Optional<Refusal> checkFields(PromoCodeRecord code, long timeMs) {
    var terms = code.getTerms();
    int rate = terms.getDiscountRate();
    long amount = terms.getDiscountMinor();
    if (terms.getKey().isEmpty()
        || terms.getKey().length() > MAX_KEY_LENGTH
        || terms.getSpelling().isEmpty()
        || terms.getSpelling().length() > 2 * MAX_SPELLING_LENGTH) {
      return invalid("code", "must be 3 to " + MAX_SPELLING_LENGTH + " characters");
    }
    if (rate < 0 || rate > TicketPrice.WHOLE) {
      return invalid("discount.percent", "must be above 0 and at most 100");
    }
    if (amount < 0 || amount > SeatLimits.MAX_PRICE_MINOR) {
      return invalid(
          "discount.amount", "must be 1 to " + SeatLimits.MAX_PRICE_MINOR + " minor units");
    }
    if (rate > 0 && amount > 0) {
      return invalid("discount", "must be a percentage or an amount, not both");
    }
    if (rate == 0 && amount == 0 && !terms.getOpensPresale() && terms.getBlock().isEmpty()) {
      return invalid("discount", "is required unless the code opens the presale or a block");
    }
    if (code.getTicketLimit() < 0) {
      return invalid("ticket_limit", "must not be negative");
    }
    long endMs = code.getEndTimeMillis();
    return endMs != 0 && endMs <= Math.max(timeMs, code.getStartTimeMillis())
        ? invalid("end_time", "must be in the future, and after the code's start")
        : Optional.empty();
  }

  public static Optional<Refusal> invalid(String field, String problem) {
    return Optional.of(refusal(ErrorReason.FIELD_INVALID, problem, "field", "promo_code." + field));
  }

  /**
   * @param details alternating keys and values
   */
  static Refusal refusal(ErrorReason reason, String message, String... details) {
    var refusal = Refusal.newBuilder().setReason(reason.name()).setMessage(message);
    for (int i = 0; i < details.length; i += 2) {
      refusal.addDetails(RefusalDetail.newBuilder().setKey(details[i]).setValue(details[i + 1]));
    }
    return refusal.build();
  }
}
