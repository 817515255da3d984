package dev.usher.cli.client;

import dev.usher.api.payment.v1.Card;
import dev.usher.api.payment.v1.PaymentMethod;

/** Test cards of Stripe and the sandbox, named after their outcome (docs/reference/sandbox.md). */
public enum TestCard {
  OK("4242424242424242", "pm_card_visa"),
  /** Can be saved, and its payments are declined. The next six are declined when they are saved. */
  DECLINED("4000000000000341", "pm_card_chargeCustomerFail"),
  INSUFFICIENT_FUNDS("4000000000009995", "pm_card_visa_chargeDeclinedInsufficientFunds"),
  LOST("4000000000009987", "pm_card_visa_chargeDeclinedLostCard"),
  STOLEN("4000000000009979", "pm_card_visa_chargeDeclinedStolenCard"),
  EXPIRED("4000000000000069", "pm_card_chargeDeclinedExpiredCard"),
  WRONG_CVC("4000000000000127", "pm_card_chargeDeclinedIncorrectCvc"),
  PROCESSING_ERROR("4000000000000119", "pm_card_chargeDeclinedProcessingError"),
  THREE_D_SECURE("4000002500003155", "pm_card_authenticationRequiredOnSetup"),
  THREE_D_SECURE_DECLINED("4000008400001629", "pm_card_threeDSecureRequiredChargeDeclined"),
  DISPUTED("4000000000000259", "pm_card_createDispute"),
  REFUND_PENDING("4000000000007726", "pm_card_pendingRefund"),
  REFUND_FAILS("4000000000005126", "pm_card_refundFail");

  private static final int EXPIRY_YEAR = 2040;

  private final String number;
  private final String providerId;

  TestCard(String number, String providerId) {
    this.number = number;
    this.providerId = providerId;
  }

  /** Stands for the card in Stripe's test mode, which refuses card numbers. */
  public String providerId() {
    return providerId;
  }

  public Card card() {
    return Card.newBuilder()
        .setNumber(number)
        .setExpMonth(12)
        .setExpYear(EXPIRY_YEAR)
        .setCvc("123")
        .build();
  }

  /** Whether a payment method is probably this card. Only its last digits and expiry are known. */
  public boolean matches(PaymentMethod method) {
    var card = card();
    return number.endsWith(method.getLast4())
        && card.getExpMonth() == method.getExpMonth()
        && card.getExpYear() == method.getExpYear();
  }

  @Override
  public String toString() {
    return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
  }
}
