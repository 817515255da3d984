package dev.usher.seats.ledger;

import dev.usher.seats.proto.LedgerRecord;
import java.util.OptionalLong;

/**
 * The records ahead of a cursor on the ledger, such as that of mail or of a webhook endpoint.
 *
 * @param sinceMs log time of the first of them
 */
public record LedgerBacklog(long count, OptionalLong sinceMs) {
  /**
   * Returns the backlog after a cursor. Call it inside a query.
   *
   * @param cursor the number of the last record that has been dealt with
   */
  public static LedgerBacklog after(long cursor, LedgerView ledger) {
    long count = ledger.lastNumber() - cursor;
    return new LedgerBacklog(
        count,
        count == 0
            ? OptionalLong.empty()
            : ledger.range(cursor + 1, cursor + 1).mapToLong(LedgerRecord::getTimeMillis).min());
  }
}
