package dev.usher.seats;

import dev.usher.seats.proto.FailedMail;
import dev.usher.seats.proto.MailCursor;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailNotice;
import dev.usher.seats.proto.WaitingMail;
import java.util.List;
import java.util.Optional;

/** Read access to {@code MailTables}. Use it only inside a query of a {@code Replica}. */
public interface MailView {
  /** Empty until mail is switched on for the first time. */
  Optional<MailCursor> cursor();

  /** Oldest first. */
  List<MailNotice> notices();

  Optional<MailNotice> notice(long revision);

  /** Includes the quarantined ones. */
  int waitingCount();

  int quarantinedCount();

  /** How often leaders have recorded its beginning, and no outcome. */
  int timesBegun(MailJob job);

  /** The waiting mails whose next try is due, the longest due first. */
  List<WaitingMail> due(long timeMs, int limit);

  /** The booking's oldest mail that the relay has deferred. */
  Optional<WaitingMail> deferred(String eventId, String bookingId);

  Optional<FailedMail> failure(String eventId, String bookingId);

  /** Newest first. */
  List<FailedMail> failures(int limit);

  int failureCountSince(long timeMs);
}
