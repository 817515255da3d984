package dev.usher.seats.outbox;

import dev.usher.seats.proto.FailedMail;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailNotice;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The mails that were given up, by booking and reader, with what it takes to send them again. */
final class MailFailures {
  /** Of one row. The oldest are kept, since the first has the tickets. */
  private static final int MAX_EARLIER = 7;

  private final RowTable<String, FailedMail> rows;
  private final RowTable<String, FailedMail>.Deadlines byAge;
  private final RowTable<Long, MailNotice> messages;
  private final RowTable<Long, MailNotice>.Deadlines messagesByAge;

  MailFailures(Tables tables) {
    rows =
        tables.declare(
            "mail_failures",
            FailedMail.parser(),
            row -> MailTables.bookingOf(row.getJob()),
            Tables.Limit.ofRows(MailTables.MAX_FAILURES));
    byAge = rows.deadlines(FailedMail::getTimeMillis);
    messages =
        tables.declare(
            "mail_failed_messages",
            MailNotice.parser(),
            row -> row.getJob().getRevision(),
            Tables.Limit.ofRows(MailTables.MAX_MESSAGES));
    messagesByAge = messages.deadlines(MailNotice::getTimeMillis);
  }

  /** Forgets the reader's earlier failures, as before cluster version 6. */
  void replace(FailedMail failure) {
    rows.put(failure);
    byAge.removeExcess();
  }

  /**
   * @param notice that of its job
   */
  void add(FailedMail failure, Optional<MailNotice> notice) {
    var earlier = others(failure.getJob()).stream().limit(MAX_EARLIER).toList();
    replace(failure.toBuilder().addAllEarlier(earlier).build());
    notice.filter(found -> !found.getText().isEmpty()).ifPresent(messages::put);
    messagesByAge.removeExcess();
  }

  void remove(MailJob job) {
    var key = MailTables.bookingOf(job);
    var others = others(job);
    if (others.isEmpty()) {
      rows.remove(key);
    } else {
      var row = rows.get(key).toBuilder().setJob(others.getLast()).clearEarlier();
      rows.put(row.addAllEarlier(others.subList(0, others.size() - 1)).build());
    }
  }

  void removeAll(String key) {
    rows.remove(key);
  }

  private List<MailJob> others(MailJob job) {
    return find(MailTables.bookingOf(job)).stream()
        .flatMap(MailFailures::jobs)
        .filter(other -> !other.equals(job))
        .toList();
  }

  static Stream<MailJob> jobs(FailedMail row) {
    return Stream.concat(row.getEarlierList().stream(), Stream.of(row.getJob()));
  }

  Optional<FailedMail> find(String key) {
    return rows.find(key);
  }

  Optional<MailNotice> message(long revision) {
    return messages.find(revision);
  }

  Stream<FailedMail> newestFirst() {
    return byAge.inOrder().reversed().stream();
  }
}
