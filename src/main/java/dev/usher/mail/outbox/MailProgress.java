package dev.usher.mail.outbox;

import dev.usher.seats.SeatGroupView;
import dev.usher.seats.ledger.LedgerBacklog;
import dev.usher.seats.proto.MailCursor;
import dev.usher.seats.proto.MailNotice;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * How far the mail of a seat group has got.
 *
 * @param cursor empty until mail is switched on for the first time
 * @param backlog records ahead of the cursor
 * @param backlogSinceMs log time of the first of them
 * @param walks notices that have not gone to all holders
 * @param walkSinceMs log time of the oldest of them
 */
public record MailProgress(
    Optional<MailCursor> cursor,
    long backlog,
    OptionalLong backlogSinceMs,
    int walks,
    OptionalLong walkSinceMs,
    int waiting,
    int quarantined) {

  /** A query. */
  public static MailProgress of(SeatGroupView view) {
    var cursor = view.mail().cursor();
    long last = view.ledger().lastNumber();
    var backlog =
        LedgerBacklog.after(cursor.map(MailCursor::getLedgerNumber).orElse(last), view.ledger());
    var walks = view.mail().notices().stream().filter(notice -> !notice.getComplete()).toList();
    return new MailProgress(
        cursor,
        backlog.count(),
        backlog.sinceMs(),
        walks.size(),
        walks.stream().mapToLong(MailNotice::getTimeMillis).min(),
        view.mail().waitingCount(),
        view.mail().quarantinedCount());
  }

  /** The age of the oldest mail that has not been tried yet. */
  public long delayMs(long nowMs) {
    return Math.max(
        0,
        nowMs
            - LongStream.concat(backlogSinceMs.stream(), walkSinceMs.stream()).min().orElse(nowMs));
  }

  boolean isDelayed(long nowMs) {
    return delayMs(nowMs) > MailProblems.MAX_DELAY.toMillis()
        || waiting > MailProblems.MAX_SET_ASIDE;
  }
}
