package dev.usher.seats.outbox;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.MailView;
import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.ledger.LedgerView;
import dev.usher.seats.proto.AdvanceMail;
import dev.usher.seats.proto.BegunMail;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.FailedMail;
import dev.usher.seats.proto.MailCommand;
import dev.usher.seats.proto.MailCursor;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailNotice;
import dev.usher.seats.proto.MailOutcome;
import dev.usher.seats.proto.QueueMessage;
import dev.usher.seats.proto.QueueTickets;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.WaitingMail;
import dev.usher.seats.proto.WishRecord;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The cursor on the ledger, the walks of notices, and the mails that wait or have failed (G19).
 * Mails ahead of the cursor or of a walk have no row, so a backlog costs nothing here.
 */
public final class MailTables implements MailView {
  /** While this many wait, the cursor stands still. */
  public static final int MAX_WAITING = 10_000;

  /** Mails that are queued in bulk leave room for those that the relay defers. */
  static final int MAX_QUEUED = MAX_WAITING - 1_000;

  /** The oldest is forgotten first. */
  public static final int MAX_FAILURES = 10_000;

  /** While there are this many, the cursor stands before a record that calls for another. */
  public static final int MAX_NOTICES = 1_000;

  /** No message is accepted while there are this many notices. */
  public static final int MAX_MESSAGES = 100;

  /** These two in characters. */
  public static final int MAX_SUBJECT_LENGTH = 150;

  public static final int MAX_TEXT_LENGTH = 5_000;

  /** A deferred mail fails with its first try after this time. */
  public static final Duration MAX_WAIT = Duration.ofDays(3);

  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

  /** So the longest pause is about two hours. */
  private static final int MAX_DOUBLINGS = 7;

  /** A leader has one at a time, and it goes with its outcome. */
  private static final int MAX_BEGUN = 100;

  private static final int MAX_ID_LENGTH = 128;
  private static final int MAX_STATUS_LENGTH = 32;

  /** An entry that corrects the plan of several events causes a notice for each. */
  private record NoticeKey(long revision, String eventId) implements Comparable<NoticeKey> {
    private static final Comparator<NoticeKey> ORDER =
        Comparator.comparingLong(NoticeKey::revision).thenComparing(NoticeKey::eventId);

    static NoticeKey of(MailNotice notice) {
      return new NoticeKey(notice.getJob().getRevision(), notice.getJob().getEventId());
    }

    @Override
    public int compareTo(NoticeKey other) {
      return ORDER.compare(this, other);
    }
  }

  private final GroupVersion version;
  private final LedgerView ledger;
  private final RowTable<String, MailCursor> cursor;
  private final RowTable<NoticeKey, MailNotice> notices;
  private final RowTable<NoticeKey, MailNotice>.Index<Long> noticesByRevision;
  private final RowTable<String, WaitingMail> waiting;
  private final RowTable<String, WaitingMail>.Index<String> waitingByBooking;
  private final RowTable<String, WaitingMail>.Index<Long> waitingByRevision;
  private final RowTable<String, WaitingMail>.Index<Boolean> waitingByQuarantine;
  private final RowTable<String, WaitingMail>.Deadlines nextTries;
  private final RowTable<String, BegunMail> begun;
  private final RowTable<String, BegunMail>.Deadlines begunByRevision;
  private final MailFailures failures;

  public MailTables(Tables tables, LedgerView ledger, GroupVersion version) {
    this.version = version;
    this.ledger = ledger;
    cursor = tables.declare("mail_cursor", MailCursor.parser(), row -> "", Tables.Limit.ofRows(1));
    notices =
        tables.declare(
            "mail_notices", MailNotice.parser(), NoticeKey::of, Tables.Limit.ofRows(MAX_NOTICES));
    noticesByRevision = notices.index(row -> row.getJob().getRevision());
    waiting =
        tables.declare(
            "mail_waiting",
            WaitingMail.parser(),
            row -> keyOf(row.getJob()),
            Tables.Limit.ofRows(MAX_WAITING));
    waitingByBooking = waiting.index(row -> bookingOf(row.getJob()));
    waitingByRevision = waiting.index(row -> row.getJob().getRevision());
    waitingByQuarantine = waiting.index(WaitingMail::getQuarantined);
    nextTries = waiting.deadlines(WaitingMail::getNextTryMillis);
    begun =
        tables.declare(
            "mail_begun",
            BegunMail.parser(),
            row -> keyOf(row.getJob()),
            Tables.Limit.ofRows(MAX_BEGUN));
    begunByRevision = begun.deadlines(row -> row.getJob().getRevision());
    failures = new MailFailures(tables);
  }

  private static String keyOf(MailJob job) {
    return bookingOf(job) + "/" + job.getRevision() + "/" + job.getKindValue();
  }

  static String bookingOf(MailJob job) {
    // A mail that does not reach a friend is no problem of the buyer's address.
    var booking = bookingKey(job.getEventId(), job.getBookingId());
    return job.getIssue() == 0 ? booking : booking + "/" + job.getIssue();
  }

  private static String bookingKey(String eventId, String bookingId) {
    return eventId + "/" + bookingId;
  }

  /** Empty if the command was accepted. Its event and booking need not exist. */
  public Optional<Refusal> apply(long index, long timeMs, MailCommand command) {
    if (!isWellFormed(command)) {
      return refusal(ErrorReason.MALFORMED_COMMAND, "A mail command is empty or too large.");
    }
    if (cursor().isEmpty()) {
      if (!command.hasStart()) {
        return refusal(ErrorReason.NOT_READY, "Mail has not started yet; try again.");
      }
      startBehind(Math.clamp(command.getStart().getLedgerNumber(), 0, ledger.lastNumber()));
    }
    switch (command.getCommandCase()) {
      case ADVANCE -> advance(timeMs, command.getAdvance());
      case BEGIN -> begin(command.getBegin());
      case RELEASE -> release(timeMs);
      case RETRY_FAILED -> retryFailed(timeMs);
      case SKIP -> skip();
      case QUEUE_TICKETS -> {
        return queue(index, timeMs, command.getQueueTickets());
      }
      case QUEUE_MESSAGE -> {
        return queue(index, timeMs, command.getQueueMessage());
      }
      case START, COMMAND_NOT_SET -> {}
    }
    return Optional.empty();
  }

  private static boolean isWellFormed(MailCommand command) {
    var message = command.getQueueMessage();
    var advance = command.getAdvance();
    return command.getCommandCase() != MailCommand.CommandCase.COMMAND_NOT_SET
        && areIds(command.getQueueTickets().getEventId(), command.getQueueTickets().getBookingId())
        && areIds(message.getEventId(), advance.getNotice().getToBookingId())
        && areIds(
            command.getBegin().getJob().getEventId(), command.getBegin().getJob().getBookingId())
        && message.getSubject().codePoints().count() <= MAX_SUBJECT_LENGTH
        && message.getText().codePoints().count() <= MAX_TEXT_LENGTH
        && advance.getLedger().getNoticesList().stream()
            .allMatch(notice -> notice.getSerializedSize() <= 2 * MAX_ID_LENGTH)
        && advance.getOutcomesList().stream()
            .allMatch(outcome ->
                outcome.getStatus().length() <= MAX_STATUS_LENGTH
                    && areIds(outcome.getJob().getEventId(), outcome.getJob().getBookingId()));
  }

  private static boolean areIds(String first, String second) {
    return Math.max(first.length(), second.length()) <= MAX_ID_LENGTH;
  }

  private static Optional<Refusal> refusal(ErrorReason reason, String message) {
    return Optional.of(Refusal.newBuilder().setReason(reason.name()).setMessage(message).build());
  }

  private void startBehind(long number) {
    update(row -> row.setLedgerNumber(number).setStartNumber(number).clearLedgerMailCount());
  }

  private void update(UnaryOperator<MailCursor.Builder> change) {
    cursor.put(change.apply(cursor().orElse(MailCursor.getDefaultInstance()).toBuilder()).build());
  }

  private void begin(BegunMail mail) {
    if (mail.getCount() > 0) {
      begun.put(mail);
      begunByRevision.removeExcess();
    } else {
      begun.remove(keyOf(mail.getJob()));
    }
  }

  private void release(long timeMs) {
    for (var mail : waitingByQuarantine.find(true).toList()) {
      waiting.put(
          mail.toBuilder().clearQuarantined().clearNextTryMillis().setSinceMillis(timeMs).build());
      failures.remove(mail.getJob());
    }
  }

  /** Those that find no room stay failed. A quarantined mail waits already. */
  private void retryFailed(long timeMs) {
    for (var job : failures.newestFirst().flatMap(MailFailures::jobs).toList()) {
      if (waiting.size() < MAX_QUEUED && waiting.find(keyOf(job)).isEmpty()) {
        failures.remove(job);
        putDue(timeMs, job);
      }
    }
  }

  /** Whether {@link #queueAll} has an effect. */
  public boolean takesJobs() {
    return version.has(ClusterFeature.MAIL_TO_ALL_CONCERNED) && cursor().isPresent();
  }

  /** For other commands, which a full table must not stop: a mail fails then, and can be resent. */
  public void queueAll(long timeMs, List<MailJob> jobs) {
    if (!takesJobs()) {
      return;
    }
    for (var job : jobs) {
      if (waiting.size() < MAX_QUEUED) {
        putDue(timeMs, job);
      } else {
        fail(timeMs, MailOutcome.newBuilder().setJob(job).setStatus("too many mails wait").build());
      }
    }
  }

  /** Queues a mail about a booking or order, unless it was sold without a customer. */
  public void tellBuyer(long timeMs, BookingRecord booking, Function<BookingRecord, MailJob> job) {
    if (!booking.getCounter().getNoCustomer()) {
      queueAll(timeMs, List.of(job.apply(booking)));
    }
  }

  /** Mails the codes of a booking's or order's credit again. */
  public void queueCredit(long timeMs, BookingRecord booking) {
    queueAll(
        timeMs,
        ledger.ofBooking(booking.getEventId(), booking.getBookingId()).stream()
            .flatMap(record -> MailRules.job(record).stream())
            .filter(job -> job.getKind() == MailJob.Kind.KIND_CREDIT)
            .map(job ->
                job.toBuilder().setAgain(version.has(ClusterFeature.ONE_MAIL_PER_ACT)).build())
            .toList());
  }

  /**
   * Whether the mail of a wish's offer has still to go out.
   *
   * @param orDeferred also if the relay takes other mail
   */
  public boolean isOfferUnsent(WishRecord wish, boolean orDeferred) {
    return takesJobs()
        && (wish.getOfferNumber() > cursor.get("").getLedgerNumber()
            || waitingByBooking
                .find(bookingKey(wish.getEventId(), wish.getWishId()))
                .filter(mail -> mail.getJob().getKind() == MailJob.Kind.KIND_OFFER)
                .anyMatch(mail -> orDeferred || mail.getPostponed()));
  }

  private void putDue(long timeMs, MailJob job) {
    waiting.put(WaitingMail.newBuilder().setJob(job).setSinceMillis(timeMs).build());
  }

  private void skip() {
    startBehind(ledger.lastNumber());
    notices().forEach(notice -> notices.remove(NoticeKey.of(notice)));
    List.copyOf(waiting.all()).forEach(mail -> waiting.remove(keyOf(mail.getJob())));
  }

  /**
   * Takes the place of the same mail if that waits for the booking. Tickets also clear its
   * failures.
   */
  private Optional<Refusal> queue(long index, long timeMs, QueueTickets command) {
    var ofSeats =
        command.getReservation() ? MailJob.Kind.KIND_RESERVATION : MailJob.Kind.KIND_TICKETS;
    var job =
        MailJob.newBuilder()
            .setKind(command.getInvoice() ? MailJob.Kind.KIND_INVOICE : ofSeats)
            .setRevision(index)
            .setEventId(command.getEventId())
            .setBookingId(command.getBookingId())
            .setWholeNight(command.getWholeNight())
            .build();
    waitingByBooking
        .find(bookingOf(job))
        .filter(mail -> mail.getJob().getKind() == job.getKind())
        .toList()
        .forEach(mail -> waiting.remove(keyOf(mail.getJob())));
    if (waiting.size() >= MAX_WAITING) {
      return refusal(ErrorReason.OVERLOADED, "Too many mails wait; see usher mail status.");
    }
    if (!command.getInvoice()) {
      failures.removeAll(bookingOf(job));
    }
    putDue(timeMs, job);
    return Optional.empty();
  }

  private Optional<Refusal> queue(long index, long timeMs, QueueMessage command) {
    if (notices.size() >= MAX_MESSAGES) {
      return refusal(
          ErrorReason.OVERLOADED, "Too many notices are being sent; see usher mail status.");
    }
    add(
        MailNotice.newBuilder()
            .setJob(
                MailJob.newBuilder()
                    .setKind(MailJob.Kind.KIND_MESSAGE)
                    .setRevision(index)
                    .setEventId(command.getEventId()))
            .setTimeMillis(timeMs)
            .setSubject(command.getSubject())
            .setText(command.getText())
            .build());
    return Optional.empty();
  }

  private void advance(long timeMs, AdvanceMail command) {
    switch (command.getStepCase()) {
      case LEDGER -> advanceCursor(timeMs, command.getLedger(), command.getOutcomesList());
      case NOTICE -> advanceWalk(timeMs, command.getNotice(), command.getOutcomesList());
      case STEP_NOT_SET -> command.getOutcomesList().forEach(outcome -> retried(timeMs, outcome));
    }
  }

  private void advanceCursor(long timeMs, AdvanceMail.LedgerStep step, List<MailOutcome> outcomes) {
    if (step.getFromNumber() != cursor.get("").getLedgerNumber()
        || step.getToNumber() <= step.getFromNumber()
        || step.getToNumber() > ledger.lastNumber()
        || notices.size() + step.getNoticesCount() > MAX_NOTICES) {
      return;
    }
    update(row ->
        row.setLedgerNumber(step.getToNumber())
            .setLedgerMailCount(row.getLedgerMailCount() + outcomes.size()));
    step.getNoticesList().forEach(this::add);
    outcomes.forEach(outcome -> record(timeMs, outcome, timeMs));
  }

  /** Before plans were shared, a notice replaced any other of its revision. */
  private void add(MailNotice notice) {
    if (!version.has(ClusterFeature.SHARED_PLANS)) {
      firstNotice(notice.getJob().getRevision()).map(NoticeKey::of).ifPresent(notices::remove);
    }
    notices.put(notice);
  }

  private Optional<MailNotice> firstNotice(long revision) {
    return noticesByRevision.find(revision).findFirst();
  }

  private void advanceWalk(long timeMs, AdvanceMail.NoticeStep step, List<MailOutcome> outcomes) {
    var found =
        step.getEventId().isEmpty()
            ? firstNotice(step.getRevision())
            : notices.find(new NoticeKey(step.getRevision(), step.getEventId()));
    var notice = found.orElse(null);
    if (notice == null
        || notice.getComplete()
        || !notice.getAfterBookingId().equals(step.getFromBookingId())) {
      return;
    }
    outcomes.forEach(outcome -> record(timeMs, outcome, timeMs));
    notices.put(
        notice.toBuilder()
            .setAfterBookingId(step.getToBookingId())
            .setComplete(step.getToBookingId().isEmpty())
            .build());
    removeIfUnused(step.getRevision());
  }

  private void retried(long timeMs, MailOutcome outcome) {
    var key = keyOf(outcome.getJob());
    var mail = waiting.find(key).orElse(null);
    if (mail != null && mail.getTries() == outcome.getTries()) {
      waiting.remove(key);
      record(timeMs, outcome, mail.getSinceMillis());
      removeIfUnused(outcome.getJob().getRevision());
    }
  }

  private void removeIfUnused(long revision) {
    noticesByRevision
        .find(revision)
        .filter(MailNotice::getComplete)
        .filter(notice -> notice.getText().isEmpty() || waitingByRevision.count(revision) == 0)
        .map(NoticeKey::of)
        .toList()
        .forEach(notices::remove);
  }

  /**
   * @param sinceMs log time of the first try
   */
  private void record(long timeMs, MailOutcome outcome, long sinceMs) {
    begun.remove(keyOf(outcome.getJob()));
    switch (outcome.getResult()) {
      case RESULT_ACCEPTED -> update(row -> row.setAcceptedCount(row.getAcceptedCount() + 1));
      case RESULT_NO_RECIPIENT, RESULT_UNSPECIFIED, UNRECOGNIZED ->
          update(row -> row.setNoRecipientCount(row.getNoRecipientCount() + 1));
      case RESULT_FAILED -> fail(timeMs, outcome);
      case RESULT_DEFERRED -> defer(timeMs, outcome, sinceMs);
      case RESULT_POSTPONED -> defer(timeMs, outcome, timeMs);
      case RESULT_QUARANTINED -> quarantine(timeMs, outcome);
    }
  }

  /** It waits without a time, so that it keeps its job and the text of its notice. */
  private void quarantine(long timeMs, MailOutcome outcome) {
    fail(timeMs, outcome);
    if (waiting.size() < MAX_WAITING) {
      waiting.put(
          WaitingMail.newBuilder()
              .setJob(outcome.getJob())
              .setNextTryMillis(Long.MAX_VALUE)
              .setQuarantined(true)
              .build());
    }
  }

  private void defer(long timeMs, MailOutcome outcome, long sinceMs) {
    if (timeMs - sinceMs >= MAX_WAIT.toMillis() || waiting.size() >= MAX_WAITING) {
      fail(timeMs, outcome);
      return;
    }
    boolean isPostponed = outcome.getResult() == MailOutcome.Result.RESULT_POSTPONED;
    int doublings = isPostponed ? 0 : Math.clamp(outcome.getTries(), 0, MAX_DOUBLINGS);
    long pauseMs = FIRST_PAUSE.toMillis() << doublings;
    waiting.put(
        WaitingMail.newBuilder()
            .setJob(outcome.getJob())
            .setSinceMillis(sinceMs)
            .setNextTryMillis(timeMs + pauseMs)
            .setTries(outcome.getTries() + 1)
            .setPostponed(isPostponed)
            .setStatus(outcome.getStatus())
            .build());
  }

  private void fail(long timeMs, MailOutcome outcome) {
    update(row -> row.setFailedCount(row.getFailedCount() + 1));
    var failure =
        FailedMail.newBuilder()
            .setJob(outcome.getJob())
            .setTimeMillis(timeMs)
            .setStatus(outcome.getStatus())
            .build();
    if (version.has(ClusterFeature.MAIL_RETRIES)) {
      failures.add(failure, firstNotice(outcome.getJob().getRevision()));
    } else {
      failures.replace(failure);
    }
  }

  @Override
  public Optional<MailCursor> cursor() {
    return cursor.find("");
  }

  @Override
  public List<MailNotice> notices() {
    return List.copyOf(notices.all());
  }

  @Override
  public Optional<MailNotice> notice(long revision) {
    return firstNotice(revision).or(() -> failures.message(revision));
  }

  @Override
  public int waitingCount() {
    return waiting.size();
  }

  @Override
  public int quarantinedCount() {
    return waitingByQuarantine.count(true);
  }

  @Override
  public int timesBegun(MailJob job) {
    return begun.find(keyOf(job)).map(BegunMail::getCount).orElse(0);
  }

  @Override
  public List<WaitingMail> due(long timeMs, int limit) {
    return nextTries.firstDue(timeMs).isEmpty()
        ? List.of()
        : nextTries.inOrder().stream()
            .limit(limit)
            .filter(mail -> mail.getNextTryMillis() <= timeMs)
            .toList();
  }

  @Override
  public Optional<WaitingMail> deferred(String eventId, String bookingId) {
    return waitingByBooking
        .find(bookingKey(eventId, bookingId))
        .filter(mail -> mail.getTries() > 0)
        .min(Comparator.comparingLong(mail -> mail.getJob().getRevision()));
  }

  @Override
  public Optional<FailedMail> failure(String eventId, String bookingId) {
    return failures.find(bookingKey(eventId, bookingId));
  }

  @Override
  public List<FailedMail> failures(int limit) {
    return failures.newestFirst().limit(limit).toList();
  }

  @Override
  public int failureCountSince(long timeMs) {
    return (int) failures.newestFirst().takeWhile(row -> row.getTimeMillis() >= timeMs).count();
  }
}
