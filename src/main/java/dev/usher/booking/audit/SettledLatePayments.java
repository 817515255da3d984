package dev.usher.booking.audit;

import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;

/**
 * Finds late payments that went back to their buyers outside the provider: as a voucher, as a
 * payout, or by a write-off. The provider keeps such money for good. The log purges the refused
 * order after a while, and then only the ledger shows that nothing is owed.
 */
final class SettledLatePayments {
  /** What has gone back outside the provider, by the id of a purged booking or order. */
  private final Map<String, Long> returnedMinor = new HashMap<>();

  SettledLatePayments(ReconciliationSpillFile.Part part) {
    var purged = new HashSet<String>();
    part.records().stream()
        .filter(record -> record.getType() == LedgerRecord.Type.TYPE_LATE_PAYMENT)
        .forEach(record -> purged.add(record.getBookingId()));
    part.bookings().forEach(booking -> purged.remove(booking.getBookingId()));
    for (var record : part.records()) {
      if (purged.contains(record.getBookingId())) {
        record.getMoneyList().stream()
            .filter(money -> money.getMethod() != MoneyMovement.Method.METHOD_CARD)
            .forEach(money ->
                returnedMinor.merge(record.getBookingId(), -money.getAmountMinor(), Long::sum));
      }
    }
  }

  /** Whether all that the provider still has of this payment has gone back in another way. */
  boolean includes(Payment payment) {
    Long returned = returnedMinor.get(payment.bookingId());
    return returned != null && returned == payment.capturedMinor() - payment.refundedMinor();
  }
}
