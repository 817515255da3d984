package dev.usher.payment.stripe;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Whether keys move real money. The modes share no objects, and have their own rate limits. */
public enum StripeMode {
  LIVE(100),
  TEST(25);

  /**
   * Requests a second to each endpoint, unless Stripe has raised it (docs.stripe.com/rate-limits).
   */
  public static final int ENDPOINT_LIMIT = 25;

  private final int totalLimit;

  StripeMode(int totalLimit) {
    this.totalLimit = totalLimit;
  }

  /**
   * Returns the mode of a key; empty if the text is neither a secret nor a restricted key of
   * Stripe.
   */
  public static Optional<StripeMode> ofSecretKey(String key) {
    return Arrays.stream(values()).filter(mode -> key.matches("[sr]k_" + mode + "_\\S+")).findAny();
  }

  /** Requests a second to all endpoints together, unless Stripe has raised it. */
  public int totalLimit() {
    return totalLimit;
  }

  public String publishablePrefix() {
    return "pk_" + this + "_";
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
