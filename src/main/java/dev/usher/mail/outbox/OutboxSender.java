package dev.usher.mail.outbox;

import dev.usher.environment.BackgroundLoop;
import dev.usher.environment.Backoff;
import dev.usher.environment.Environment;
import dev.usher.mail.transport.Mail;
import dev.usher.mail.transport.MailTransport;
import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.RelayException;
import dev.usher.replica.Replica;
import dev.usher.room.TurnReminders;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailOutcome;
import dev.usher.seats.proto.MailOutcome.Result;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the mail of the seat groups that this node leads. One thread writes it, and rests so that
 * it takes at most half a processor, or a third while buyers wait. While the relay is down, nothing
 * advances. During a {@link RelayPause}, each queue tries one mail in a turn, and another one in
 * the next.
 */
public final class OutboxSender implements AutoCloseable {
  /** Mails that are sent before they are recorded, and so may be repeated. */
  public static final int BATCH = 20;

  /** The status of a mail that a fault in Usher kept from being written. It is tried again. */
  static final String NOT_WRITTEN = "not written";

  /** The status of a mail whose connection failed while later mails got through. */
  static final String NOT_SENT = "no connection";

  private static final Logger log = LoggerFactory.getLogger(OutboxSender.class);
  private static final Duration IDLE_PAUSE = Duration.ofMillis(500);
  private static final Backoff RELAY_PAUSE =
      new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));
  private static final Backoff PROBE_PAUSE =
      new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /** A low rate makes batches smaller, so that the queues still take turns. */
  private static final Duration MAX_BATCH_TIME = Duration.ofSeconds(10);

  /** Fewer mails, or a lower rate, are not worth more than one connection. */
  private static final int MIN_BACKLOG = 2 * RelayConnections.MAX_CONNECTIONS;

  private static final Duration MAX_BACKLOG_SPACING = Duration.ofMillis(200);

  private static final int REST_PER_WORK_IN_RUSH = 2;

  /** The first mail loads many classes; that is no reason to hold the second back for long. */
  private static final Duration MAX_REST = Duration.ofSeconds(1);

  private final List<GroupOutbox> groups;
  private final RelayConnections relay;
  private final JobMailer mailer;
  private final BackgroundLoop loop;
  private final SeatGroups seats;
  private final Environment environment;
  private final int maxPerMinute;
  private final RelayPause pause;
  private final RushPause rush;
  private final RunningLogTime logTime;
  private volatile BooleanSupplier isRush = () -> false;
  private volatile String problem = "";
  private volatile String refusal = "";

  /** Whether this turn had a full batch of a backlog, so that the next needs its connections. */
  private boolean isBehind;

  /** Why the relay has failed in this turn; else empty. */
  private String outage = "";

  private int relayFailures;
  private long restedAtCpuNanos;

  /**
   * @param maxPerMinute of the whole cluster; 0 for no limit
   */
  public OutboxSender(
      SeatGroups seats,
      MailTransport transport,
      JobMailer mailer,
      int maxPerMinute,
      Environment environment) {
    this.seats = seats;
    this.environment = environment;
    this.maxPerMinute = maxPerMinute;
    this.pause = new RelayPause(environment);
    this.rush = new RushPause(() -> isRush.getAsBoolean(), environment::nanoTime);
    this.logTime = new RunningLogTime(environment);
    this.loop = new BackgroundLoop(environment, "mail");
    this.relay = new RelayConnections(transport, environment);
    this.mailer = mailer;
    this.groups =
        seats.all().stream()
            .map(group -> new GroupOutbox(seats, group, this::send, environment))
            .toList();
  }

  public void start(TurnReminders reminders) {
    loop.start(() -> work(reminders));
  }

  /** See {@link RushPause}. The mails of a waiting room's turns do not wait. */
  public void giveWayTo(BooleanSupplier buyersWait) {
    isRush = buyersWait;
  }

  /** Why the relay takes no mail from this node; else empty. */
  public String problem() {
    return problem;
  }

  /** Reads this node's replicas, and blocks. A sender that was closed has no problems. */
  public MailProblems problems() {
    if (loop.isClosed()) {
      return MailProblems.NONE;
    }
    long nowMs = environment.millis();
    long sinceMs = nowMs - MailProblems.FAILURE_WINDOW.toMillis();
    var progress = readEach(MailProgress::of);
    return new MailProblems(
        problem,
        progress.stream().anyMatch(group -> group.waiting() > group.quarantined()) ? refusal : "",
        progress.stream().anyMatch(group -> group.isDelayed(nowMs)),
        readEach(view -> view.mail().failureCountSince(sinceMs)).stream().reduce(0, Integer::sum),
        progress.stream().mapToInt(MailProgress::quarantined).sum());
  }

  private <R> List<R> readEach(Function<SeatGroupView, R> query) {
    return seats.all().stream()
        .map(group -> environment.await(group.readStale(query), JobMailer.TIMEOUT))
        .toList();
  }

  /** Returns the pause before the next turn. */
  private Duration work(TurnReminders reminders) {
    restedAtCpuNanos = cpuNanos();
    boolean hasWorked = rush.unlessPaused(this::takeTurn);
    if (!hasWorked) {
      relay.close();
    }
    if (problem.isEmpty()) {
      relayFailures = 0;
      hasWorked |= remind(reminders);
    } else if (!outage.isEmpty()) {
      return RELAY_PAUSE.after(++relayFailures);
    } else if (hasWorked) {
      return PROBE_PAUSE.after(++relayFailures);
    }
    return hasWorked ? earnedRest() : IDLE_PAUSE;
  }

  /** One batch from each queue of each group. False if nothing was done. */
  boolean takeTurn() {
    outage = "";
    isBehind = false;
    boolean hasWorked = false;
    for (var group : groups) {
      try {
        hasWorked |= group.takeTurn();
      } catch (RuntimeException e) {
        if (!loop.isClosed()) {
          log.info("mail waits: cause={}", e.toString());
        }
      }
    }
    if (!isBehind || !relay.takesSeveral()) {
      relay.close();
    }
    refusal = pause.lastingRefusal();
    report(outage.isEmpty() ? pause.problem() : outage);
    return hasWorked;
  }

  /** One batch. A turn is soon over, so its mail is tried once. False if none was due. */
  boolean remind(TurnReminders reminders) {
    var letters = new TurnMailer(seats, mailer);
    int taken = 0;
    try {
      while (taken < BATCH && maySend(taken) && pause.problem().isEmpty()) {
        var next = reminders.take();
        if (next.isEmpty()) {
          break;
        }
        taken++;
        var mail = letters.write(next.get());
        if (mail.isPresent()) {
          transmit(mail.get());
          rest();
        }
      }
    } catch (RelayException | RuntimeException e) {
      log.info("mail=turn not sent: cause={}", e.toString());
      return false;
    } finally {
      if (!isBehind) {
        relay.close();
      }
    }
    return taken > 0;
  }

  private void report(String current) {
    if (current.isEmpty() && !problem.isEmpty()) {
      log.info("mail no longer waits for the relay");
    } else if (!current.equals(problem)) {
      log.warn("mail has stopped: {}", current);
    }
    problem = current;
  }

  /**
   * The least time between two mails. A node has the share of the rate that it has of the groups.
   */
  Duration spacing() {
    if (maxPerMinute == 0) {
      return Duration.ZERO;
    }
    long led = Math.max(1, seats.all().stream().filter(Replica::isLeader).count());
    return Duration.ofMinutes(groups.size()).dividedBy(led * maxPerMinute);
  }

  private boolean maySend(int sentInBatch) {
    return outage.isEmpty()
        && !loop.isClosed()
        && spacing().multipliedBy(sentInBatch).compareTo(MAX_BATCH_TIME) < 0;
  }

  private void rest() {
    loop.pause(Collections.max(List.of(earnedRest(), spacing())));
  }

  /** A mail that travels beside others, and its place among the outcomes. */
  private record UnderWay(int index, String to, CompletableFuture<Optional<Delivery>> answer) {}

  private interface Transmission {
    MailOutcome.Builder of(Mail mail) throws RelayException;
  }

  private List<MailOutcome> send(
      Replica<SeatGroupView> group, List<MailJob> jobs, CrashGuard guard) {
    var outcomes = new ArrayList<MailOutcome>();
    var underWay = new ArrayList<UnderWay>();
    var recipients = mailer.recipients(group, jobs);
    boolean isSideBySide =
        recipients.stream().filter(Optional::isPresent).count() >= MIN_BACKLOG
            && !guard.isCareful()
            && problem.isEmpty()
            && spacing().compareTo(MAX_BACKLOG_SPACING) <= 0
            && relay.takesSeveral();
    int sent = 0;
    try {
      for (var job : jobs) {
        var to = recipients.get(outcomes.size());
        if (to.isEmpty()) {
          outcomes.add(outcome(job, Result.RESULT_NO_RECIPIENT, ""));
          continue;
        }
        if (sent >= guard.batchSize()
            || (isSideBySide && !relay.awaitRoom(to.get().userId()))
            || !maySend(sent)
            || !group.isLeader()
            || new OrderMailer(mailer, seats, job).isEarly(() -> logTime.millis(group))) {
          break;
        }
        if (underWay.isEmpty()) {
          relay.open();
        }
        Transmission start =
            mail -> {
              var answer = relay.start(to.get().userId(), mail);
              underWay.add(new UnderWay(outcomes.size(), mail.to(), answer));
              return outcome(job, Result.RESULT_POSTPONED, NOT_SENT).toBuilder();
            };
        Transmission way = isSideBySide ? start : this::transmit;
        var outcome =
            guard.run(job, () -> deliver(job, mailer.prepare(seats, group, job, to.get()), way));
        outcomes.add(outcome);
        sent++;
        rest();
        if (!isSideBySide && outcome.getResult() == Result.RESULT_POSTPONED) {
          break;
        }
      }
    } catch (RelayException e) {
      outage = e.reason();
    } catch (RuntimeException e) {
      // Those that were sent are still recorded.
      log.info("mail waits: cause={}", e.toString());
    }
    isBehind |= isSideBySide && sent == BATCH;
    awaitAnswers(underWay, outcomes);
    return List.copyOf(outcomes);
  }

  /**
   * A mail that was not sent stays in its queue. If a later one was sent, it is set aside instead,
   * so that the later one is recorded and not repeated.
   */
  private void awaitAnswers(List<UnderWay> underWay, List<MailOutcome> outcomes) {
    for (var mail : underWay) {
      var answer = mail.answer().join();
      if (answer.isPresent()) {
        var job = outcomes.get(mail.index()).getJob();
        outcomes.set(mail.index(), answered(mail.to(), answer.get()).setJob(job).build());
      }
    }
    while (!outcomes.isEmpty() && outcomes.getLast().getStatus().equals(NOT_SENT)) {
      outcomes.removeLast();
    }
  }

  private MailOutcome deliver(MailJob job, Supplier<Optional<Mail>> writer, Transmission way)
      throws RelayException {
    try {
      var mail = writer.get();
      if (mail.isEmpty()) {
        return outcome(job, Result.RESULT_NO_RECIPIENT, "");
      }
      if (loop.isClosed()) {
        // The node has stopped meanwhile. It could not record this mail, so it would be sent twice.
        return outcome(job, Result.RESULT_POSTPONED, NOT_SENT);
      }
      return way.of(mail.get()).setJob(job).build();
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      // One mail must not hold up all that follow.
      log.error("mail={} booking={} not written", job.getKind(), job.getBookingId(), e);
      return outcome(job, Result.RESULT_DEFERRED, NOT_WRITTEN);
    }
  }

  private MailOutcome.Builder transmit(Mail mail) throws RelayException {
    return answered(mail.to(), relay.send(mail));
  }

  private MailOutcome.Builder answered(String address, Delivery delivery) {
    return MailOutcome.newBuilder()
        .setResult(pause.resultOf(address, delivery))
        .setStatus(delivery.status());
  }

  static MailOutcome outcome(MailJob job, Result result, String status) {
    return MailOutcome.newBuilder().setJob(job).setResult(result).setStatus(status).build();
  }

  private Duration earnedRest() {
    long nowNanos = cpuNanos();
    long restNanos =
        (nowNanos - restedAtCpuNanos) * (isRush.getAsBoolean() ? REST_PER_WORK_IN_RUSH : 1);
    restedAtCpuNanos = nowNanos;
    return Duration.ofNanos(Math.min(restNanos, MAX_REST.toNanos()));
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** Waits briefly for the batch in progress to be recorded, so that a restart repeats no mail. */
  @Override
  public void close() {
    loop.close();
  }
}
