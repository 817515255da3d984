package dev.usher.cli.client;

import dev.usher.api.payment.v1.Card;
import dev.usher.api.payment.v1.PaymentMethod;

/** Test cards of the payment sandbox, named after their outcome (docs/payments.md). */
public enum TestCard {
  OK("4242424242424242"),
  /** Can be saved, and its payments are declined. The next six are declined when they are saved. */
  DECLINED("4000000000000341"),
  INSUFFICIENT_FUNDS("4000000000009995"),
  LOST("4000000000009987"),
  STOLEN("4000000000009979"),
  EXPIRED("4000000000000069"),
  WRONG_CVC("4000000000000127"),
  PROCESSING_ERROR("4000000000000119"),
  THREE_D_SECURE("4000002500003155"),
  THREE_D_SECURE_DECLINED("4000008400001629"),
  DISPUTED("4000000000000259"),
  REFUND_PENDING("4000000000007726"),
  REFUND_FAILS("4000000000005126");

  private static final int EXPIRY_YEAR = 2040;

  private final String number;

  TestCard(String number) {
    this.number = number;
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
