package dev.usher.webhook;

import static dev.usher.webhook.WebhookDispatcher.TIMEOUT;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.WebhookCommand;
import dev.usher.directory.proto.WebhookState;
import dev.usher.environment.Environment;
import dev.usher.raft.Bytes;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.proto.WebhookCursorCommand;
import dev.usher.seats.purchase.PurchaseReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deliveries of one seat group to one endpoint, one after the other. As with mail, a batch is
 * sent first and recorded afterwards, so a leader's death repeats it. One thread at a time.
 */
final class WebhookLane {
  /** Messages that are sent before they are recorded, and so may be repeated. */
  static final int BATCH = 20;

  /** The first failure after this time switches the endpoint off. */
  static final Duration MAX_FAILING = Duration.ofDays(3);

  /** Records read for one batch. Those of other types are passed over. */
  private static final int MAX_RECORDS = 500;

  /** A slow receiver gets shorter batches, so that a change of its endpoint counts soon. */
  private static final Duration MAX_BATCH_TIME = Duration.ofSeconds(1);

  private static final Logger log = LoggerFactory.getLogger(WebhookLane.class);

  /** Makes one try. Returns the problem, if there was one. */
  interface Courier {
    Optional<String> deliver(WebhookState endpoint, WebhookMessage message);
  }

  private final String endpointId;
  private final int groupNumber;
  private final SeatGroups seats;
  private final Replica<SeatGroupView> group;
  private final AccountDirectoryClient directory;
  private final Courier courier;
  private final Environment environment;

  /** The cursor after a batch that was sent, and whose record may not be in the log. */
  private @Nullable WebhookCursor unrecorded;

  WebhookLane(
      String endpointId,
      int groupNumber,
      SeatGroups seats,
      AccountDirectoryClient directory,
      Courier courier,
      Environment environment) {
    this.endpointId = endpointId;
    this.groupNumber = groupNumber;
    this.seats = seats;
    this.group = seats.all().get(groupNumber);
    this.directory = directory;
    this.courier = courier;
    this.environment = environment;
  }

  /** A query: whether a turn would do anything. */
  static boolean isDue(WebhookState endpoint, int group, SeatGroupView view, long nowMs) {
    var cursor = WebhookProgress.cursor(endpoint, group, view);
    return !endpoint.getSwitchedOff()
        && (cursor.getStep() == 0
            || (cursor.getLedgerNumber() < view.ledger().lastNumber()
                && isPauseOver(cursor, nowMs)));
  }

  /** A failure that lies in the future was timed by a wrong clock, and must not stop the lane. */
  private static boolean isPauseOver(WebhookCursor cursor, long nowMs) {
    return WebhookProgress.nextTryMs(cursor) <= nowMs || cursor.getLastErrorMillis() > nowMs;
  }

  /**
   * Sends and records one batch.
   *
   * @return whether the batch had to leave records for the next
   */
  boolean takeTurn() {
    if (unrecorded != null) {
      record(unrecorded);
    }
    // Both reads are linearizable: a deletion counts at once, and so does the old leader's batch.
    var found = await(directory.read(view -> view.webhookEndpoint(endpointId), TIMEOUT));
    if (found.isEmpty()) {
      return false;
    }
    var endpoint = found.get();
    long nowMs = environment.millis();
    var due =
        await(
            group.read(
                view ->
                    Optional.of(WebhookProgress.cursor(endpoint, groupNumber, view))
                        .filter(cursor -> isDue(endpoint, groupNumber, view, nowMs)),
                TIMEOUT));
    return due.isPresent() && sendBatch(endpoint, due.get());
  }

  private boolean sendBatch(WebhookState endpoint, WebhookCursor from) {
    long done = from.getLedgerNumber();
    var records =
        await(group.readStale(view -> view.ledger().range(done + 1, done + MAX_RECORDS))).toList();
    var cursor = from.toBuilder().setStep(from.getStep() + 1);
    boolean isCutShort = send(endpoint, records, cursor);
    record(cursor.build());
    if (cursor.getFailures() > 0
        && cursor.getLastErrorMillis() - cursor.getFailingSinceMillis() >= MAX_FAILING.toMillis()) {
      switchOff(cursor.getRun());
    }
    return isCutShort;
  }

  /** Moves the cursor over what it sends or passes over. True if more can be sent at once. */
  private boolean send(
      WebhookState endpoint, List<LedgerRecord> records, WebhookCursor.Builder cursor) {

    var series = ReceiptNumbers.firstSeries(groupNumber);
    long endMs = environment.millis() + MAX_BATCH_TIME.toMillis();
    int sent = 0;
    for (var record : records) {
      if (WebhookMessage.isWanted(endpoint, record)) {
        if (sent++ == BATCH || environment.millis() > endMs || !group.isLeader()) {
          return true;
        }
        var message = WebhookMessage.of(group.group().value(), series, record, orderNumber(record));
        var problem = courier.deliver(endpoint, message);
        if (problem.isPresent()) {
          noteFailure(cursor, problem.get());
          return false;
        }
        cursor.setDeliveredCount(cursor.getDeliveredCount() + 1);
      }
      cursor.setLedgerNumber(record.getNumber()).clearFailures().clearFailingSinceMillis();
    }
    return records.size() == MAX_RECORDS;
  }

  /** Only the first member of a purchase stores the number, and staff can correct it there. */
  private String orderNumber(LedgerRecord record) {
    var eventId = record.getEvent().getEventId();
    return await(group.readStale(view -> view.booking(eventId, record.getBookingId())))
        .map(member -> await(PurchaseReader.read(member, seats, TIMEOUT)).buyerOrderNumber())
        .orElse("");
  }

  private void noteFailure(WebhookCursor.Builder cursor, String problem) {
    long nowMs = environment.millis();
    if (cursor.getFailures() == 0) {
      log.warn("webhook fails: endpoint={} group={} cause={}", endpointId, group.group(), problem);
      cursor.setFailingSinceMillis(nowMs);
    }
    cursor.setFailures(cursor.getFailures() + 1).setLastError(problem).setLastErrorMillis(nowMs);
  }

  /** If this is lost, the next failure repeats it. */
  private void switchOff(long run) {
    log.warn("switching webhook off: endpoint={} group={}", endpointId, group.group());
    var command =
        DirectoryCommand.newBuilder()
            .setWebhook(WebhookCommand.newBuilder().setEndpointId(endpointId).setSwitchOffRun(run));
    await(directory.propose("", Bytes.EMPTY, command.build(), TIMEOUT));
  }

  private void record(WebhookCursor cursor) {
    unrecorded = cursor;
    await(propose(group, WebhookCursorCommand.newBuilder().setPut(cursor)));
    unrecorded = null;
  }

  /** Fails unless the change is applied. */
  static CompletionStage<Void> propose(
      Replica<SeatGroupView> group, WebhookCursorCommand.Builder change) {
    var command = SeatCommand.newBuilder().setWebhookCursor(change).build();
    return SeatGroups.propose(group, "", command, TIMEOUT)
        .thenAccept(outcome -> {
          if (!(outcome instanceof SeatOutcome.Applied)) {
            throw new IllegalStateException("not recorded in " + group.group() + ": " + outcome);
          }
        });
  }

  private <T> T await(CompletionStage<T> stage) {
    return environment.await(stage, TIMEOUT.multipliedBy(2));
  }
}
