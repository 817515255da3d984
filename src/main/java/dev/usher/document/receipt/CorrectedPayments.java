package dev.usher.document.receipt;

import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a receipt was really paid, once staff have corrected the method that it was issued with.
 *
 * @param timeMs of the last correction
 * @param payments empty while nothing is paid
 */
public record CorrectedPayments(long timeMs, List<MoneyMovement> payments) {
  private record Entry(MoneyMovement money, boolean isOfReceipt) {}

  /** Empty if no payment of this receipt was corrected. */
  static Optional<CorrectedPayments> of(LedgerRecord receipt, List<LedgerRecord> ofBooking) {
    var entries = new ArrayList<Entry>();
    long timeMs = 0;
    boolean wasUnpaid = false;
    for (var record : ofBooking) {
      var money = record.getMoneyList();
      boolean isOfReceipt =
          record.getNumber() == receipt.getNumber()
              || (wasUnpaid && record.getType() == LedgerRecord.Type.TYPE_INVOICE_PAYMENT);
      if (record.getType() == LedgerRecord.Type.TYPE_METHOD_CORRECTION) {
        var wrong = entries.stream().filter(each -> undoes(record, each.money())).findFirst();
        wrong.ifPresent(entries::remove);
        money = money.subList(1, money.size());
        isOfReceipt = wrong.filter(Entry::isOfReceipt).isPresent();
        timeMs = isOfReceipt ? record.getTimeMillis() : timeMs;
        wasUnpaid |= isOfReceipt && money.isEmpty();
      }
      for (var each : money) {
        entries.add(new Entry(each, isOfReceipt));
      }
    }
    var payments = entries.stream().filter(Entry::isOfReceipt).map(Entry::money).toList();
    return timeMs == 0 ? Optional.empty() : Optional.of(new CorrectedPayments(timeMs, payments));
  }

  /** A correction begins with the counter-entry of the wrong payment. */
  private static boolean undoes(LedgerRecord correction, MoneyMovement payment) {
    var counterEntry =
        payment.toBuilder().setAmountMinor(-payment.getAmountMinor()).setCounterEntry(true);
    return correction.getMoney(0).equals(counterEntry.build());
  }
}
