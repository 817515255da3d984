package dev.usher.ticket;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a buyer pays through the provider, with the terms from docs.stripe.com/payments. All but a
 * card send the buyer to a page of their own.
 */
public enum WayToPay {
  CARD("Card", 0, ""),
  PAYPAL("PayPal", 180, "AUD CAD CHF CZK DKK EUR GBP HKD NOK NZD PLN SEK SGD USD"),
  KLARNA("Klarna", 180, "AUD CAD CHF CZK DKK EUR GBP NOK NZD PLN RON SEK USD"),
  IDEAL("iDEAL | Wero", 180, "EUR"),
  BANCONTACT("Bancontact", 730, "EUR"),
  TWINT("TWINT", 180, "CHF");

  /** No id of a card has a slash. */
  private static final String METHOD_PREFIX = "ways/";

  private final String displayName;
  private final int refundDays;
  private final String currencies;

  WayToPay(String displayName, int refundDays, String currencies) {
    this.displayName = displayName;
    this.refundDays = refundDays;
    this.currencies = currencies;
  }

  public static Optional<WayToPay> parse(String id) {
    return Arrays.stream(values()).filter(way -> way.id().equals(id)).findFirst();
  }

  /** The reverse of {@link #field}. */
  public static WayToPay ofField(String field) {
    return field.isEmpty() ? CARD : parse(field).orElse(CARD);
  }

  /** The reverse of {@link #paymentMethodId}. */
  public static WayToPay ofPaymentMethod(String id) {
    return id.startsWith(METHOD_PREFIX) ? ofField(id.substring(METHOD_PREFIX.length())) : CARD;
  }

  /** In settings and requests, and at the provider. */
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** As {@code way_to_pay} is stored and answered: empty for a card. */
  public String field() {
    return this == CARD ? "" : id();
  }

  /** What an order has in place of a card's id. */
  public String paymentMethodId() {
    return METHOD_PREFIX + id();
  }

  public String displayName() {
    return displayName;
  }

  /** Whether the money is taken as soon as the buyer agrees. The other ways reserve it. */
  public boolean paysFirst() {
    return this == IDEAL || this == BANCONTACT || this == TWINT;
  }

  /** How long the provider refunds a payment; 0 for no limit. */
  public Duration refundPeriod() {
    return Duration.ofDays(refundDays);
  }

  /** Empty for all that the provider takes. */
  public List<String> currencies() {
    return this == CARD ? List.of() : List.of(currencies.split(" "));
  }

  /** Klarna's limits depend on the buyer, so its own page applies them. */
  public OptionalLong maxMinor() {
    return this == TWINT ? OptionalLong.of(500_000) : OptionalLong.empty();
  }

  /** Empty if it can pay this amount. */
  public Optional<String> whyNot(long minor, String currency) {
    if (this != CARD && !currencies().contains(currency)) {
      return Optional.of(displayName + " takes no payments in " + currency + ".");
    }
    long max = maxMinor().orElse(Long.MAX_VALUE);
    return minor > max
        ? Optional.of(displayName + " takes at most " + max / 100 + " " + currency + ".")
        : Optional.empty();
  }
}
