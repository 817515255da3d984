package dev.usher.booking.audit;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.directory.proto.ShiftRecord;
import dev.usher.directory.till.ShiftTable;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.counter.ShiftTotalsTable;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ShiftTotals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the money of the counter: that of each booking (G3, G9), and that of closed shifts against
 * the records of all seat groups (G17). Amounts in the descriptions are in minor units.
 */
final class CounterInvariantChecker {
  private final List<ShiftRecord> closed;
  private final Map<String, ShiftTotals> recorded = new HashMap<>();

  /**
   * @param shifts read before the records
   */
  CounterInvariantChecker(List<ShiftRecord> shifts) {
    this.closed = shifts.stream().filter(ShiftRecord::hasEnd).toList();
  }

  static List<Difference> check(BookingRecord booking) {
    var name = BookingInvariantChecker.bookingName(booking);
    var differences = new ArrayList<Difference>();
    long paid = CounterMoney.sum(BookingPayments.of(booking));
    boolean isConfirmed = booking.getState() == BookingRecord.State.STATE_CONFIRMED;
    if (paid != BookingPayments.taken(booking)
        || (isConfirmed && !Invoices.has(booking) && paid < BookingMoney.value(booking))) {
      var description =
          "worth %s, recorded %s, paid at the counter %s"
              .formatted(BookingMoney.value(booking), BookingPayments.taken(booking), paid);
      differences.add(new Difference(Promise.CONFIRMED_MEANS_PAID, name, description));
    }
    if (booking.getCounter().hasSuccessor() && (paid != 0 || BookingStatus.hasSeats(booking))) {
      differences.add(
          new Difference(
              Promise.ONE_CHARGE, name, "replaced by another booking, but has seats or money"));
    }
    long paidBack =
        booking.getRefundsList().stream()
            .filter(refund -> refund.getState() == RefundRecord.State.STATE_MADE)
            .mapToLong(RefundRecord::getAmountMinor)
            .sum();
    if (paidBack != BookingMoney.refunded(booking) || BookingMoney.surplus(booking) < 0) {
      var description =
          "paid %s, worth %s, due %s, paid back %s, recorded as refunded %s"
              .formatted(
                  paid,
                  BookingMoney.value(booking),
                  BookingMoney.due(booking),
                  paidBack,
                  BookingMoney.refunded(booking));
      differences.add(new Difference(Promise.MONEY_ADDS_UP, name, description));
    }
    return differences;
  }

  void add(LedgerRecord record) {
    for (var money : record.getMoneyList()) {
      if (CounterMoney.isAtTill(money.getMethod()) && !record.getAfterClose()) {
        var name = ShiftTable.name(money.getTillId(), money.getShiftNumber());
        recorded.put(name, ShiftTotalsTable.plus(totalsOf(name), money));
      }
    }
  }

  private ShiftTotals totalsOf(String name) {
    return recorded.getOrDefault(name, ShiftTotals.getDefaultInstance());
  }

  /**
   * Compares the closed shifts with the records. Call it after the last record of the last group.
   */
  List<Difference> end() {
    var differences = new ArrayList<Difference>();
    for (var shift : closed) {
      var sums = shift.getEnd().getSums();
      var totals = totalsOf(ShiftTable.name(shift));
      var stored =
          List.of(
              sums.getCashInMinor(),
              sums.getCashOutMinor(),
              sums.getTerminalInMinor(),
              sums.getTerminalOutMinor());
      var inLedger =
          List.of(
              totals.getCashInMinor(),
              totals.getCashOutMinor(),
              totals.getTerminalInMinor(),
              totals.getTerminalOutMinor());
      if (!stored.equals(inLedger)) {
        var description =
            "cash and terminal, in and out: closed with %s, in the ledger %s"
                .formatted(stored, inLedger);
        differences.add(new Difference(Promise.SHIFTS_ADD_UP, ShiftTable.name(shift), description));
      }
    }
    return differences;
  }
}
