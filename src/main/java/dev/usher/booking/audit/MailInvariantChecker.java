package dev.usher.booking.audit;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MailCursor;
import java.util.List;

/**
 * Checks G19 by counting: the records behind a group's cursor call for as many mails as it has
 * dealt with. The log does not say what the relay received, or whom the walk of a notice has
 * reached.
 */
final class MailInvariantChecker {
  private final MailCursor cursor;
  private final int waiting;
  private long calledFor;

  MailInvariantChecker(MailCursor cursor, int waiting) {
    this.cursor = cursor;
    this.waiting = waiting;
  }

  void add(LedgerRecord record) {
    if (record.getNumber() > cursor.getStartNumber()
        && record.getNumber() <= cursor.getLedgerNumber()
        && MailRules.job(record).isPresent()) {
      calledFor++;
    }
  }

  /** Compares the counts. Call it after all records of the group. */
  List<Difference> end(String group, long lastNumber) {
    long known =
        cursor.getAcceptedCount()
            + cursor.getFailedCount()
            + cursor.getNoRecipientCount()
            + waiting;
    if (cursor.getLedgerNumber() <= lastNumber
        && cursor.getLedgerMailCount() == calledFor
        && known >= calledFor) {
      return List.of();
    }
    var text =
        "the records up to %s of %s call for %s mails; %s were dealt with, and %s have an outcome"
            .formatted(
                cursor.getLedgerNumber(),
                lastNumber,
                calledFor,
                cursor.getLedgerMailCount(),
                known);
    return List.of(new Difference(Promise.NO_MAIL_IS_LOST, group, text));
  }
}
