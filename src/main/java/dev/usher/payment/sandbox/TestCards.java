package dev.usher.payment.sandbox;

import java.util.Map;
import java.util.Optional;

/** Stripe's published test cards (docs.stripe.com/testing). */
final class TestCards {
  private static final Map<String, CardOutcome> OUTCOMES =
      Map.ofEntries(
          Map.entry("4242424242424242", CardOutcome.APPROVED),
          Map.entry("4000056655665556", CardOutcome.APPROVED),
          Map.entry("5555555555554444", CardOutcome.APPROVED),
          Map.entry("2223003122003222", CardOutcome.APPROVED),
          Map.entry("5200828282828210", CardOutcome.APPROVED),
          Map.entry("5105105105105100", CardOutcome.APPROVED),
          Map.entry("378282246310005", CardOutcome.APPROVED),
          Map.entry("371449635398431", CardOutcome.APPROVED),
          Map.entry("6011111111111117", CardOutcome.APPROVED),
          Map.entry("3056930009020004", CardOutcome.APPROVED),
          Map.entry("3566002020360505", CardOutcome.APPROVED),
          Map.entry("6200000000000005", CardOutcome.APPROVED),
          Map.entry("4000000000000002", CardOutcome.GENERIC_DECLINE),
          Map.entry("4000000000009995", CardOutcome.INSUFFICIENT_FUNDS),
          Map.entry("4000000000009987", CardOutcome.LOST_CARD),
          Map.entry("4000000000009979", CardOutcome.STOLEN_CARD),
          Map.entry("4000000000000069", CardOutcome.EXPIRED_CARD),
          Map.entry("4000000000000127", CardOutcome.INCORRECT_CVC),
          Map.entry("4000000000000119", CardOutcome.PROCESSING_ERROR),
          Map.entry("4000000000000341", CardOutcome.DECLINE_AFTER_ATTACHING),
          Map.entry("4000000000000259", CardOutcome.DISPUTED),
          Map.entry("4000000000007726", CardOutcome.REFUND_PENDING),
          Map.entry("4000000000005126", CardOutcome.REFUND_FAILS),
          Map.entry("4000000000003220", CardOutcome.AUTHENTICATE),
          Map.entry("4000002760003184", CardOutcome.AUTHENTICATE),
          Map.entry("4000002500003155", CardOutcome.AUTHENTICATE),
          Map.entry("4000008400001629", CardOutcome.AUTHENTICATE_THEN_DECLINE));

  /** The cards for which Stripe has an id, by the id without {@code pm_card_} or {@code tok_}. */
  private static final Map<String, String> NUMBERS =
      Map.ofEntries(
          Map.entry("visa", "4242424242424242"),
          Map.entry("visa_debit", "4000056655665556"),
          Map.entry("mastercard", "5555555555554444"),
          Map.entry("mastercard_debit", "5200828282828210"),
          Map.entry("mastercard_prepaid", "5105105105105100"),
          Map.entry("amex", "378282246310005"),
          Map.entry("discover", "6011111111111117"),
          Map.entry("diners", "3056930009020004"),
          Map.entry("jcb", "3566002020360505"),
          Map.entry("unionpay", "6200000000000005"),
          Map.entry("chargeDeclined", "4000000000000002"),
          Map.entry("chargeDeclinedInsufficientFunds", "4000000000009995"),
          Map.entry("chargeDeclinedLostCard", "4000000000009987"),
          Map.entry("chargeDeclinedStolenCard", "4000000000009979"),
          Map.entry("chargeDeclinedExpiredCard", "4000000000000069"),
          Map.entry("chargeDeclinedIncorrectCvc", "4000000000000127"),
          Map.entry("chargeDeclinedProcessingError", "4000000000000119"),
          Map.entry("chargeCustomerFail", "4000000000000341"),
          Map.entry("createDispute", "4000000000000259"),
          Map.entry("pendingRefund", "4000000000007726"),
          Map.entry("refundFail", "4000000000005126"),
          Map.entry("threeDSecure2Required", "4000000000003220"),
          Map.entry("threeDSecureRequired", "4000000000003220"),
          Map.entry("threeDSecureRequiredChargeDeclined", "4000008400001629"),
          Map.entry("authenticationRequired", "4000002760003184"),
          Map.entry("authenticationRequiredOnSetup", "4000002500003155"));

  private TestCards() {}

  /**
   * The number for an id such as {@code pm_card_visa} or {@code pm_card_visa_chargeDeclined}.
   *
   * @param prefix {@code pm_card_} or {@code tok_}
   */
  static Optional<String> number(String prefix, String id) {
    return id.startsWith(prefix)
        ? Optional.ofNullable(
            NUMBERS.get(id.substring(prefix.length()).replace("visa_charge", "charge")))
        : Optional.empty();
  }

  /** Returns what a payment with this card does; empty if the number is not a test card. */
  static Optional<CardOutcome> outcome(String number) {
    return Optional.ofNullable(OUTCOMES.get(number));
  }

  /** Checks the Luhn digit (ISO/IEC 7812-1). */
  static boolean hasValidCheckDigit(String digits) {
    int sum = 0;
    for (int i = 0; i < digits.length(); i++) {
      int digit = digits.charAt(digits.length() - 1 - i) - '0';
      int doubled = i % 2 == 0 ? digit : 2 * digit;
      sum += doubled > 9 ? doubled - 9 : doubled;
    }
    return sum % 10 == 0;
  }

  static String brand(String digits) {
    return switch (digits.charAt(0)) {
      case '4' -> "visa";
      case '2', '5' -> "mastercard";
      case '3' ->
          switch (digits.charAt(1)) {
            case '4', '7' -> "amex";
            case '5' -> "jcb";
            default -> "diners";
          };
      case '6' -> digits.startsWith("62") ? "unionpay" : "discover";
      default -> "unknown";
    };
  }

  /** The result of a payment with a card. Stored in the ledger in place of the card number. */
  enum CardOutcome {
    APPROVED("", "", ""),
    GENERIC_DECLINE("card_declined", "generic_decline", "Your card was declined."),
    INSUFFICIENT_FUNDS("card_declined", "insufficient_funds", "Your card has insufficient funds."),
    LOST_CARD("card_declined", "lost_card", "Your card was declined."),
    STOLEN_CARD("card_declined", "stolen_card", "Your card was declined."),
    EXPIRED_CARD("expired_card", "expired_card", "Your card has expired."),
    INCORRECT_CVC("incorrect_cvc", "incorrect_cvc", "Your card's security code is incorrect."),
    PROCESSING_ERROR(
        "processing_error", "processing_error", "An error occurred while processing your card."),
    /** Can be attached to a customer, unlike the other cards that are declined at once. */
    DECLINE_AFTER_ATTACHING("card_declined", "generic_decline", "Your card was declined."),
    /** Approved, and disputed when it is captured. */
    DISPUTED("", "", ""),
    /** Approved; refunds are pending for a while. */
    REFUND_PENDING("", "", ""),
    /** Approved; refunds succeed, and fail after a while. */
    REFUND_FAILS("", "", ""),
    /** Requires 3-D Secure, then approved. */
    AUTHENTICATE("", "", ""),
    /** Requires 3-D Secure, then declined. */
    AUTHENTICATE_THEN_DECLINE("card_declined", "generic_decline", "Your card was declined.");

    private final String code;
    private final String declineCode;
    private final String message;

    CardOutcome(String code, String declineCode, String message) {
      this.code = code;
      this.declineCode = declineCode;
      this.message = message;
    }

    boolean requiresAuthentication() {
      return this == AUTHENTICATE || this == AUTHENTICATE_THEN_DECLINE;
    }

    /** The decline when the card is attached to a customer. */
    Optional<StripeApiError> attachError() {
      return this == DECLINE_AFTER_ATTACHING || requiresAuthentication()
          ? Optional.empty()
          : declineError();
    }

    /** The decline, after any authentication; empty if the card is approved. */
    Optional<StripeApiError> declineError() {
      return code.isEmpty()
          ? Optional.empty()
          : Optional.of(StripeApiError.card(code, declineCode, message, null));
    }
  }
}
