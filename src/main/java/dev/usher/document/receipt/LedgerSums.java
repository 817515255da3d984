package dev.usher.document.receipt;

import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.ReceiptNumber;
import dev.usher.seats.proto.TaxedAmount;
import dev.usher.ticket.WayToPay;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Adds up records of one currency, in minor units. Opening records count only in {@link
 * #openingMinor}, since their tickets were sold and paid at an earlier time. So do imported tickets
 * in {@link #importedMinor}, and money that moves elsewhere not at all. For one thread.
 */
public final class LedgerSums {
  /**
   * The money of one method. The amounts are usually not negative.
   *
   * @param refundCount less the refunds that failed after they were made
   * @param disputedMinor lost less won back
   */
  public record MethodSums(
      long paymentCount,
      long receivedMinor,
      long refundCount,
      long refundedMinor,
      long disputedMinor) {
    static MethodSums of(LedgerRecord.Type type, long minor) {
      if (type == LedgerRecord.Type.TYPE_DISPUTE_LOST
          || type == LedgerRecord.Type.TYPE_DISPUTE_WON) {
        return new MethodSums(0, 0, 0, 0, -minor);
      }
      if (type == LedgerRecord.Type.TYPE_INVOICE_PAYMENT) {
        return new MethodSums(minor > 0 ? 1 : 0, minor, 0, 0, 0);
      }
      return minor < 0 || type == LedgerRecord.Type.TYPE_REFUND_FAILED
          ? new MethodSums(0, 0, -Long.signum(minor), -minor, 0)
          : new MethodSums(1, minor, 0, 0, 0);
    }

    /** A counter-entry lowers the figures that its wrong entry has raised. */
    static MethodSums ofCounterEntry(long minor) {
      return minor < 0 ? new MethodSums(-1, minor, 0, 0, 0) : new MethodSums(0, 0, -1, -minor, 0);
    }

    MethodSums plus(MethodSums other) {
      return new MethodSums(
          paymentCount + other.paymentCount,
          receivedMinor + other.receivedMinor,
          refundCount + other.refundCount,
          refundedMinor + other.refundedMinor,
          disputedMinor + other.disputedMinor);
    }

    /** Received less paid back. */
    public long keptMinor() {
      return receivedMinor - refundedMinor - disputedMinor;
    }
  }

  /** Why the balance of a voucher changes. */
  public enum VoucherFlow {
    SOLD,
    REFUNDED,
    ISSUED,
    IMPORTED,
    SPENT;

    static VoucherFlow of(LedgerRecord record, long growthMinor) {
      return switch (record.getType()) {
        case TYPE_ORDER -> growthMinor > 0 ? SOLD : SPENT;
        case TYPE_HAND_BACK -> SOLD;
        case TYPE_VOUCHER_TAKEN_BACK -> IMPORTED;
        case TYPE_VOUCHER ->
            record.getMoney(0).getMethod() == Method.METHOD_ELSEWHERE ? IMPORTED : ISSUED;
        default -> REFUNDED;
      };
    }
  }

  /** The receipts and credit notes of one series. */
  public record SeriesSums(
      ReceiptNumber first, ReceiptNumber last, long receiptCount, long creditNoteCount) {
    SeriesSums followedBy(SeriesSums later) {
      return new SeriesSums(
          first,
          later.last,
          receiptCount + later.receiptCount,
          creditNoteCount + later.creditNoteCount);
    }

    SeriesSums plus(SeriesSums other) {
      return new SeriesSums(
          first.getNumber() <= other.first.getNumber() ? first : other.first,
          last.getNumber() >= other.last.getNumber() ? last : other.last,
          receiptCount + other.receiptCount,
          creditNoteCount + other.creditNoteCount);
    }
  }

  private final Map<Integer, VatTotal> byRate = new TreeMap<>();
  private final Map<Method, MethodSums> byMethod = new EnumMap<>(Method.class);
  private final Map<WayToPay, MethodSums> byWay = new EnumMap<>(WayToPay.class);
  private final Map<String, SeriesSums> bySeries = new TreeMap<>();
  private final Map<VoucherFlow, Long> vouchers = new EnumMap<>(VoucherFlow.class);
  private long donationsMinor;
  private long soldCount;
  private long returnedCount;
  private long paidCount;
  private long freeCount;
  private long exchangedInCount;
  private long exchangedOutCount;
  private long feesMinor;
  private long discountsMinor;
  private long netDiscountsMinor;
  private long unpaidMinor;
  private long openingMinor;
  private long importedCount;
  private long importedMinor;

  /** Whether a record has a price or money, unlike a redemption or a change of an event. */
  public static boolean counts(LedgerRecord record) {
    return record.getMoneyCount() > 0
        || record.getDonationMinor() != 0
        || record.getUnpaidChangeMinor() != 0
        || record.getLinesList().stream().anyMatch(LedgerLine::hasTicket);
  }

  /** Takes the records of each group in their order. */
  public void add(LedgerRecord record) {
    var lines = record.getLinesList();
    if (record.getType() == LedgerRecord.Type.TYPE_OPENING) {
      openingMinor += TicketLines.gross(lines);
      return;
    }
    lines.forEach(line -> add(record, line));
    donationsMinor += record.getDonationMinor();
    unpaidMinor += record.getUnpaidChangeMinor();
    for (var money : record.getMoneyList()) {
      if (money.getMethod() == Method.METHOD_VOUCHER) {
        vouchers.merge(
            VoucherFlow.of(record, -money.getAmountMinor()), -money.getAmountMinor(), Long::sum);
      } else if (money.getMethod() != Method.METHOD_ELSEWHERE
          && record.getType() != LedgerRecord.Type.TYPE_VOUCHER) {
        var sums =
            money.getCounterEntry()
                ? MethodSums.ofCounterEntry(money.getAmountMinor())
                : MethodSums.of(record.getType(), money.getAmountMinor());
        byMethod.merge(money.getMethod(), sums, MethodSums::plus);
        if (money.getMethod() == Method.METHOD_CARD) {
          byWay.merge(WayToPay.ofField(money.getWayToPay()), sums, MethodSums::plus);
        }
      }
    }
    if (record.hasReceipt()) {
      var number = record.getReceipt();
      int notes = TicketLines.gross(lines) < 0 ? 1 : 0;
      var sums = new SeriesSums(number, number, 1 - notes, notes);
      bySeries.merge(number.getSeries(), sums, SeriesSums::followedBy);
    }
  }

  /**
   * Adds a line of a record that is no opening. A ticket that leaves its seat or its kind is not
   * returned.
   */
  public void add(LedgerRecord record, LedgerLine line) {
    if (record.getImported()) {
      importedCount += line.getCount();
      importedMinor += line.getTicket().getGrossMinor();
      return;
    }
    add(line.getTicket());
    add(line.getFee());
    int count = line.getCount();
    int exchanged = record.getExchangeBooking().isEmpty() ? 0 : count;
    if (count > 0
        || record.getType() == LedgerRecord.Type.TYPE_SEAT_MOVE
        || record.getType() == LedgerRecord.Type.TYPE_KIND_CORRECTION) {
      soldCount += count;
      exchangedInCount += exchanged;
    } else {
      returnedCount -= count;
      exchangedOutCount -= exchanged;
    }
    if (line.getTicket().getGrossMinor() != 0 || line.getFullyCredited()) {
      paidCount += count;
    } else {
      freeCount += count;
    }
    feesMinor += line.getFee().getGrossMinor();
    discountsMinor += line.getDiscountMinor();
    netDiscountsMinor += line.getDiscountMinor() + line.getDiscountChangeMinor();
  }

  /** Adds the sums of other records. */
  public void addAll(LedgerSums other) {
    other.byRate.forEach((rate, total) -> byRate.merge(rate, total, VatTotal::plus));
    other.byMethod.forEach((method, sums) -> byMethod.merge(method, sums, MethodSums::plus));
    other.byWay.forEach((way, sums) -> byWay.merge(way, sums, MethodSums::plus));
    other.bySeries.forEach((series, sums) -> bySeries.merge(series, sums, SeriesSums::plus));
    other.vouchers.forEach((flow, minor) -> vouchers.merge(flow, minor, Long::sum));
    donationsMinor += other.donationsMinor;
    soldCount += other.soldCount;
    returnedCount += other.returnedCount;
    paidCount += other.paidCount;
    freeCount += other.freeCount;
    exchangedInCount += other.exchangedInCount;
    exchangedOutCount += other.exchangedOutCount;
    feesMinor += other.feesMinor;
    discountsMinor += other.discountsMinor;
    netDiscountsMinor += other.netDiscountsMinor;
    unpaidMinor += other.unpaidMinor;
    openingMinor += other.openingMinor;
    importedCount += other.importedCount;
    importedMinor += other.importedMinor;
  }

  private void add(TaxedAmount amount) {
    if (amount.getGrossMinor() != 0) {
      var total = VatTotal.of(amount);
      byRate.merge(total.rate().orElse(-1), total, VatTotal::plus);
    }
  }

  /** Sales less returns and credits, with fees. */
  public long salesMinor() {
    return byRate.values().stream().mapToLong(VatTotal::grossMinor).sum();
  }

  /** Ordered as in {@link VatTotal#of}. */
  public List<VatTotal> vatTotals() {
    return List.copyOf(byRate.values());
  }

  public Map<Method, MethodSums> methods() {
    return Collections.unmodifiableMap(byMethod);
  }

  /** Divides the money at the provider. Empty for another method, and if all is by card. */
  public Map<WayToPay, MethodSums> waysOf(Method method) {
    return method != Method.METHOD_CARD || byWay.keySet().equals(Set.of(WayToPay.CARD))
        ? Map.of()
        : Collections.unmodifiableMap(byWay);
  }

  /** Ordered by series. */
  public List<SeriesSums> series() {
    return List.copyOf(bySeries.values());
  }

  public long soldCount() {
    return soldCount;
  }

  public long returnedCount() {
    return returnedCount;
  }

  public long paidCount() {
    return paidCount;
  }

  public long freeCount() {
    return freeCount;
  }

  public long exchangedInCount() {
    return exchangedInCount;
  }

  public long exchangedOutCount() {
    return exchangedOutCount;
  }

  public long feesMinor() {
    return feesMinor;
  }

  public long discountsMinor() {
    return discountsMinor;
  }

  public long netDiscountsMinor() {
    return netDiscountsMinor;
  }

  /** Invoiced, less what was paid or taken off invoices. */
  public long unpaidMinor() {
    return unpaidMinor;
  }

  public long openingMinor() {
    return openingMinor;
  }

  public long importedCount() {
    return importedCount;
  }

  public long importedMinor() {
    return importedMinor;
  }

  public long donationsMinor() {
    return donationsMinor;
  }

  /** By how much the balances have grown. */
  public Map<VoucherFlow, Long> vouchers() {
    return Collections.unmodifiableMap(vouchers);
  }
}
