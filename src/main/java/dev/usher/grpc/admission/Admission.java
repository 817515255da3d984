package dev.usher.grpc.admission;

import dev.usher.api.policy.v1.Policy;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.limit.Visits;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * A node's lines: for the processors, for password hashes and for the payment provider. Calls start
 * in the order of their callers' {@link Visits}, so a buyer who has begun is ahead of all who came
 * later, at every step. Payments take their room from those who choose seats, and those from the
 * people who have just arrived.
 *
 * <p>The wait in these lines is the node's one sign of load. Thread-safe.
 */
public final class Admission {
  /**
   * Enough to keep a core busy while some wait for the log. With more, the port accepts connections
   * too slowly, and a crowd waits in front of blank pages instead of in line.
   */
  static final int ENTRY_CALLS_PER_CORE = 3;

  /**
   * The room while a node keeps up and no payment is in progress, as when a site takes the money.
   * More holds then share each round of the log. On a node that is slow, this room would delay a
   * crowd's first tickets.
   */
  static final int QUICK_ENTRY_CALLS_PER_CORE = 8;

  /** A node keeps up once {@link #QUICK_STREAK} entry calls in a row have ended in this time. */
  static final Duration QUICK_CALL = Duration.ofMillis(100);

  static final int QUICK_STREAK = 100;

  /** A hash takes a tenth of a second. The spare calls read and write the log meanwhile. */
  static final int PASSWORD_CALLS_PER_THREAD = 4;

  static final int MAX_PAYMENT_CALLS = 128;
  static final int MIN_PAYMENT_CALLS = 8;

  /** Their calls are cheap, and share the rounds of the log. */
  static final int ARRIVAL_CALLS_PER_CORE = 8;

  /** Each hold or payment in progress takes the room of this many arrivals. */
  static final int ARRIVALS_PER_BUYER = 2;

  /** Nobody has waited for this long: the rush is over. */
  static final Duration CALM_AFTER = Duration.ofSeconds(2);

  /** A line. A method's policy names one of the first three. */
  public enum LineName {
    PAYMENT,
    PASSWORD,
    ENTRY,
    /** For the calls that the proxy has let in as {@link ProxyLane#ARRIVAL}. */
    ARRIVAL;

    /** Empty for a call that does not wait. */
    public static Optional<LineName> of(Policy.Line declared, ProxyLane lane) {
      boolean hasJustArrived = lane == ProxyLane.ARRIVAL;
      return switch (declared) {
        case LINE_PAYMENT -> Optional.of(PAYMENT);
        case LINE_PASSWORD -> Optional.of(PASSWORD);
        case LINE_ENTRY -> Optional.of(hasJustArrived ? ARRIVAL : ENTRY);
        case LINE_UNSPECIFIED, UNRECOGNIZED ->
            hasJustArrived ? Optional.of(ARRIVAL) : Optional.empty();
      };
    }

    /** As metrics and errors write it. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What became of a call that asked to start. */
  public sealed interface Answer {}

  /** The call may start. Run {@code end} when it has its response. */
  public record Admitted(Runnable end) implements Answer {}

  /**
   * The call has left the line without starting. Its repetition gets the same place or a better
   * one.
   *
   * @param place from 1
   */
  public record StillWaiting(int place) implements Answer {}

  /** Runs a task later, unless the returned action is run first. */
  @FunctionalInterface
  public interface Alarm {
    Runnable after(Duration delay, Runnable task);
  }

  private final Map<LineName, Line> lines = new EnumMap<>(LineName.class);
  private final Line payments;
  private final Line entry;
  private final Visits visits;
  private final Alarm alarm;
  private final Executor executor;
  private final LongSupplier nanoTime;
  private long calls;
  private int quickEntryCalls;
  private volatile long rushUntilNanos;

  /**
   * @param providerRate the requests a second that this node may make; 0 for no limit
   * @param executor continues the calls that have waited
   */
  public Admission(
      int cores,
      int hashThreads,
      int providerRate,
      Visits visits,
      Alarm alarm,
      Executor executor,
      LongSupplier nanoTime) {
    // A payment makes two to five requests, so those in progress end within a few seconds.
    int paymentCalls =
        providerRate == 0
            ? MAX_PAYMENT_CALLS
            : Math.clamp(providerRate, MIN_PAYMENT_CALLS, MAX_PAYMENT_CALLS);
    this.payments = new Line(() -> paymentCalls, Duration.ofSeconds(10));
    this.entry = new Line(() -> entryCapacity(cores), Duration.ofSeconds(2));
    lines.put(LineName.PAYMENT, payments);
    lines.put(LineName.ENTRY, entry);
    lines.put(
        LineName.PASSWORD,
        new Line(() -> hashThreads * PASSWORD_CALLS_PER_THREAD, Duration.ofSeconds(10)));
    // One call is left to them, since another room may close meanwhile.
    lines.put(
        LineName.ARRIVAL,
        new Line(
            () ->
                entry.length() > 0
                    ? 1
                    : Math.max(
                        1,
                        cores * ARRIVAL_CALLS_PER_CORE
                            - ARRIVALS_PER_BUYER * (entry.active() + payments.active())),
            Duration.ofSeconds(2)));
    this.visits = visits;
    this.alarm = alarm;
    this.executor = executor;
    this.nanoTime = nanoTime;
    this.rushUntilNanos = nanoTime.getAsLong();
  }

  private int entryCapacity(int cores) {
    if (quickEntryCalls == QUICK_STREAK && payments.active() == 0) {
      return cores * QUICK_ENTRY_CALLS_PER_CORE;
    }
    // One call for each core is left to newcomers, so that a slow provider does not hide the shop.
    return Math.max(cores, cores * ENTRY_CALLS_PER_CORE - payments.active());
  }

  public void observe(MeterRegistry registry) {
    lines.forEach((name, line) ->
        Gauge.builder("usher.line.waiting", () -> length(line))
            .description("Calls that wait to be admitted.")
            .tag("line", name.label())
            .register(registry));
  }

  private synchronized int length(Line line) {
    return line.length();
  }

  /** How long a buyer's hold and payment wait now. Further buyers would only add to that. */
  public synchronized Duration buyersWait() {
    long nowNanos = nanoTime.getAsLong();
    return entry.longestWait(nowNanos).plus(payments.longestWait(nowNanos));
  }

  /** Whether calls have to wait, so that work which can be put off should be. */
  public boolean isRush() {
    return rushUntilNanos - nanoTime.getAsLong() > 0;
  }

  /**
   * @param patience how long the call may wait; after that its caller may be gone
   * @param hangUp takes the call out of the line
   */
  public CompletionStage<Answer> enter(
      LineName name, ClientAddress client, Duration patience, CompletionStage<?> hangUp) {
    var line = Objects.requireNonNull(lines.get(name));
    long visit = visits.numberOf(client);
    Line.Waiter waiter;
    Line.Waiter surplus;
    synchronized (this) {
      if (line.tryStart()) {
        return CompletableFuture.completedStage(turn(line));
      }
      waiter = new Line.Waiter(visit, calls++, nanoTime.getAsLong(), new CompletableFuture<>());
      line.add(waiter);
      surplus = line.length() > Line.MAX_WAITING ? line.last() : null;
    }
    noteRush();
    if (surplus != null) {
      leave(line, surplus);
    }
    var cancel = alarm.after(patience, () -> leave(line, waiter));
    hangUp.thenRun(() -> leave(line, waiter));
    return waiter
        .answer()
        .whenCompleteAsync(
            (answer, failure) -> {
              cancel.run();
              if (answer instanceof Admitted) {
                visits.served(client);
              }
            },
            executor);
  }

  private void noteRush() {
    rushUntilNanos = nanoTime.getAsLong() + CALM_AFTER.toNanos();
  }

  private void leave(Line line, Line.Waiter waiter) {
    int place;
    synchronized (this) {
      place = line.remove(waiter);
    }
    if (place > 0) {
      waiter.answer().complete(new StillWaiting(place));
    }
  }

  private Admitted turn(Line line) {
    var ended = new AtomicBoolean();
    long startNanos = nanoTime.getAsLong();
    Runnable end =
        () -> {
          if (ended.compareAndSet(false, true)) {
            end(line, nanoTime.getAsLong() - startNanos);
          }
        };
    var cancel = alarm.after(line.longestTurn(), end);
    return new Admitted(() -> {
      cancel.run();
      end.run();
    });
  }

  private void end(Line ended, long tookNanos) {
    var starts = new ArrayList<Runnable>();
    synchronized (this) {
      ended.end();
      if (ended == entry) {
        boolean wasQuick = tookNanos <= QUICK_CALL.toNanos();
        quickEntryCalls = wasQuick ? Math.min(quickEntryCalls + 1, QUICK_STREAK) : 0;
      }
      for (var line : lines.values()) {
        for (var waiter : line.startNext()) {
          starts.add(() -> waiter.answer().complete(turn(line)));
        }
      }
    }
    if (!starts.isEmpty()) {
      noteRush();
      starts.forEach(Runnable::run);
    }
  }
}
