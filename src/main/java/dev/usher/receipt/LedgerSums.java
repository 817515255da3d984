package dev.usher.receipt;

import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds up records of one currency, in minor units. Opening records count only in {@link
 * #openingMinor}, since their tickets were sold and paid at an earlier time. For one thread.
 */
public final class LedgerSums {
  private final Map<Integer, VatTotal> byRate = new TreeMap<>();
  private final Map<Method, Long> byMethod = new EnumMap<>(Method.class);
  private long ticketCount;
  private long receiptCount;
  private long creditNoteCount;
  private long openingMinor;

  public void add(LedgerRecord record) {
    var lines = record.getLinesList();
    if (record.getType() == LedgerRecord.Type.TYPE_OPENING) {
      openingMinor += TicketLines.gross(lines);
      return;
    }
    for (var total : VatTotal.of(lines)) {
      byRate.merge(total.rate().orElse(-1), total, VatTotal::plus);
    }
    for (var money : record.getMoneyList()) {
      byMethod.merge(money.getMethod(), money.getAmountMinor(), Long::sum);
    }
    ticketCount += lines.stream().mapToLong(LedgerLine::getCount).sum();
    if (record.hasReceipt() && TicketLines.gross(lines) < 0) {
      creditNoteCount++;
    } else if (record.hasReceipt()) {
      receiptCount++;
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

  /** Received less paid back. */
  public Map<Method, Long> money() {
    return Collections.unmodifiableMap(byMethod);
  }

  /** Sold less returned. */
  public long ticketCount() {
    return ticketCount;
  }

  public long receiptCount() {
    return receiptCount;
  }

  public long creditNoteCount() {
    return creditNoteCount;
  }

  public long openingMinor() {
    return openingMinor;
  }
}
