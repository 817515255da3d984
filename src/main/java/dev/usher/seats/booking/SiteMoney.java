package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import java.util.List;
import java.util.Optional;

/**
 * Money that a company's own site takes and refunds at its own provider. The site's refund is DUE
 * until the site confirms it. Like any refund that is due it may have been made already, so it is
 * never paid out, set off or turned into credit.
 */
public final class SiteMoney {
  private SiteMoney() {}

  /** Returns a payment, or with a negative amount a refund. */
  public static MoneyMovement movement(String siteId, long minor, String reference) {
    return MoneyMovement.newBuilder()
        .setMethod(Method.METHOD_SITE)
        .setAmountMinor(minor)
        .setReference(reference)
        .setSiteId(siteId)
        .build();
  }

  /** Returns the payment that a site has taken for a booking. A booking has at most one. */
  public static Optional<MoneyMovement> payment(BookingRecordOrBuilder booking) {
    return booking.getPaymentsList().stream()
        .filter(payment -> payment.getMethod() == Method.METHOD_SITE)
        .findFirst();
  }

  /** Returns the id of the site that has taken a booking's payment; empty if none has. */
  public static String siteId(BookingRecordOrBuilder booking) {
    return payment(booking).map(MoneyMovement::getSiteId).orElse("");
  }

  /** Returns the refunds that the site has yet to confirm. */
  public static List<RefundRecord> due(BookingRecordOrBuilder booking) {
    return booking.getRefundsCount() == 0
        ? List.of()
        : BookingPayments.refunds(booking, Method.METHOD_SITE, RefundRecord.State.STATE_DUE);
  }

  /** Whether the booking waits for its site, and Usher itself has no refund to make. */
  public static boolean awaitsOnlySite(BookingRecordOrBuilder booking) {
    return !due(booking).isEmpty()
        && booking.getRefundsList().stream()
            .filter(refund -> refund.getState() == RefundRecord.State.STATE_DUE)
            .allMatch(refund -> refund.getMethod() == Method.METHOD_SITE);
  }
}
