package dev.usher.booking.order;

import dev.usher.seats.proto.ExpectedAmount;
import dev.usher.seats.proto.OpenOrder;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.Refusal;
import java.time.Duration;
import java.util.List;

/**
 * What somebody orders.
 *
 * @param wanted the terms without what the log says: parts and old tickets have no amounts
 * @param currency of the gifts and the donation; empty without them
 * @param voucherIds in the order in which they are spent
 * @param expected what is to be paid in money
 * @param ttl how long the order can stay unpaid
 * @param keptExtras whether it is to get the gifts and donations that were kept with its
 *     reservations
 */
public record Basket(
    String orderId,
    String userId,
    OrderTerms wanted,
    String currency,
    List<String> voucherIds,
    ExpectedAmount expected,
    Duration ttl,
    boolean keptExtras) {
  /**
   * Returns a basket with only the holds of these terms: it has no vouchers, and accepts any price.
   */
  public static Basket ofHolds(String orderId, String userId, OrderTerms wanted, Duration ttl) {
    return new Basket(
        orderId, userId, wanted, "", List.of(), ExpectedAmount.getDefaultInstance(), ttl, false);
  }

  public Basket with(OrderTerms terms) {
    return new Basket(orderId, userId, terms, currency, voucherIds, expected, ttl, keptExtras);
  }

  public boolean isOnline() {
    return wanted.getStaffUserId().isEmpty();
  }

  OpenOrder.Builder draft() {
    return OpenOrder.newBuilder()
        .setUserId(userId)
        .setCurrency(currency)
        .setTerms(wanted)
        .setTtlMillis(ttl.toMillis());
  }

  public OpenOrder refused(Refusal refusal) {
    return draft()
        .setTerms(
            OrderTerms.newBuilder()
                .setRequestDigest(wanted.getRequestDigest())
                .setStaffUserId(wanted.getStaffUserId()))
        .setRefusal(refusal)
        .build();
  }
}
