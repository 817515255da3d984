package dev.usher.payment;

import dev.usher.ticket.WayToPay;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ways to pay that the house takes.
 *
 * @param offered in the order in which buyers see them
 * @param refundPeriods in place of {@link WayToPay#refundPeriod}
 */
public record HouseWays(List<WayToPay> offered, Map<WayToPay, Duration> refundPeriods) {
  public static final HouseWays CARD_ONLY = new HouseWays(List.of(WayToPay.CARD), Map.of());

  /**
   * How long before the provider's limit new refunds stop going there. It leaves time to send a
   * refund that becomes due at the last moment.
   */
  private static final Duration REFUND_MARGIN = Duration.ofDays(5);

  /** Returns why the house does not take this payment; empty if it does. */
  public Optional<String> whyNot(WayToPay way, long minor, String currency) {
    return offered.contains(way)
        ? way.whyNot(minor, currency)
        : Optional.of("This shop does not take " + way.displayName() + ".");
  }

  public List<WayToPay> besidesCard() {
    return offered.stream().filter(way -> way != WayToPay.CARD).toList();
  }

  /** How long after a capture new refunds go to the provider; 0 for no limit. */
  public Duration timeForRefunds(WayToPay way) {
    var period = refundPeriods.getOrDefault(way, way.refundPeriod());
    return Collections.max(List.of(period.minus(REFUND_MARGIN), period.dividedBy(2)));
  }
}
