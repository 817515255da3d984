package dev.usher.seats.counter;

import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.ShiftRef;
import dev.usher.seats.proto.ShiftTotals;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.Comparator;
import java.util.List;

/**
 * The money that each till's newest shifts have moved in this group, and whether they are fenced
 * (G17). A till opens a shift only after the one before is closed, so every shift before its newest
 * counts as fenced, also one that is forgotten.
 */
public final class ShiftTotalsTable {
  /**
   * How many shifts of each till are kept. More than the newest is needed, because after a restore
   * the system group may be a shift behind this group.
   */
  private static final int KEPT_SHIFTS = 3;

  /**
   * The most rows in the table. The system group allows 50 tills, but a restore can leave rows of
   * others.
   */
  private static final int MAX_ROWS = 1000;

  private final RowTable<String, ShiftTotals> rows;
  private final RowTable<String, ShiftTotals>.Index<String> byTill;

  public ShiftTotalsTable(Tables tables) {
    rows =
        tables.declare(
            "shift_totals",
            ShiftTotals.parser(),
            row -> key(row.getTillId(), row.getNumber()),
            Tables.Limit.ofRows(MAX_ROWS));
    byTill = rows.index(ShiftTotals::getTillId);
  }

  private static String key(String tillId, long number) {
    return tillId + "/" + number;
  }

  public ShiftTotals get(String tillId, long number) {
    var totals =
        rows.find(key(tillId, number))
            .map(ShiftTotals::toBuilder)
            .orElseGet(() -> ShiftTotals.newBuilder().setTillId(tillId).setNumber(number));
    if (byTill.find(tillId).anyMatch(row -> row.getNumber() > number)) {
      totals.setFenced(true);
    }
    return totals.build();
  }

  private ShiftTotals get(ShiftRef shift) {
    return get(shift.getTillId(), shift.getNumber());
  }

  public boolean isOpen(ShiftRef shift) {
    return !shift.getClosed() && !get(shift).getFenced() && rows.hasRoomFor(get(shift));
  }

  public ShiftTotals fence(ShiftRef shift) {
    var fenced = get(shift).toBuilder().setFenced(true).build();
    if (!get(shift).getFenced() && rows.hasRoomFor(fenced)) {
      put(fenced);
    }
    return fenced;
  }

  /**
   * Counts money in a shift that {@linkplain #isOpen is open}.
   *
   * @return the same money, with the shift set where it belongs to one
   */
  public List<MoneyMovement> count(ShiftRef shift, List<MoneyMovement> money) {
    return money.stream()
        .map(each -> CounterMoney.isAtTill(each.getMethod()) ? count(shift, each) : each)
        .toList();
  }

  private MoneyMovement count(ShiftRef shift, MoneyMovement money) {
    put(plus(get(shift), money));
    return money.toBuilder().setTillId(shift.getTillId()).setShiftNumber(shift.getNumber()).build();
  }

  /**
   * @param money cash or terminal
   */
  public static ShiftTotals plus(ShiftTotals totals, MoneyMovement money) {
    boolean isIn = (money.getAmountMinor() > 0) != money.getCounterEntry();
    long in = isIn ? money.getAmountMinor() : 0;
    long out = isIn ? 0 : -money.getAmountMinor();
    var sum = totals.toBuilder();
    return money.getMethod() == MoneyMovement.Method.METHOD_CASH
        ? sum.setCashInMinor(sum.getCashInMinor() + in)
            .setCashOutMinor(sum.getCashOutMinor() + out)
            .build()
        : sum.setTerminalInMinor(sum.getTerminalInMinor() + in)
            .setTerminalOutMinor(sum.getTerminalOutMinor() + out)
            .build();
  }

  private void put(ShiftTotals totals) {
    rows.put(totals);
    byTill
        .find(totals.getTillId())
        .sorted(Comparator.comparingLong(ShiftTotals::getNumber).reversed())
        .skip(KEPT_SHIFTS)
        .toList()
        .forEach(old -> rows.remove(key(old.getTillId(), old.getNumber())));
  }
}
