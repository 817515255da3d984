package dev.usher.tools.onsale;

import dev.usher.tools.onsale.BrowserConnection.Received;
import java.io.IOException;
import java.net.SocketTimeoutException;

/**
 * Repeats a visitor's requests as repetition.js and load.js do; repetitions.csv tests both.
 * Thread-safe.
 */
final class PageRepetition {
  private static final long MIN_PAUSE_MS = 200;
  private static final long GROWTH = 4;
  private static final long MAX_PAUSE_MS = 8_000;
  private static final long MAX_IDLE_PAUSE_MS = 30_000;
  private static final long MAX_NAMED_PAUSE_MS = 120_000;
  private static final long FORGET_MS = 60_000;
  private static final long MS_PER_PLACE = 20;
  private static final long MAX_MORE_MS = 40_000;
  private static final long MIN_ATTEMPT_MS = 2_000;

  /** What the page knows about the house, and the limits that follow. */
  private enum Load {
    CALM(8_000, 500, 30_000),
    LATE(20_000, 5_000, 30_000),
    BUSY(20_000, 5_000, 120_000);

    final long attemptMs;
    final long graceMs;
    final long timeoutMs;

    Load(long attemptMs, long graceMs, long timeoutMs) {
      this.attemptMs = attemptMs;
      this.graceMs = graceMs;
      this.timeoutMs = timeoutMs;
    }
  }

  /** Who asks, and how. */
  enum RequestKind {
    CALL,
    /** A call of a page on which nobody has pressed anything lately. */
    IDLE_CALL,
    READ,
    /** A read of an idle page, which is made once. */
    POLL;

    boolean isCall() {
      return this == CALL || this == IDLE_CALL;
    }

    boolean isAwaited() {
      return this == CALL || this == READ;
    }
  }

  /** The device on which the page runs. */
  interface Device {
    long nowMs();

    void sleep(long ms) throws InterruptedException;

    /** From 0 to 1. */
    double random();

    /** The attempt has failed, and the next one goes to another node. */
    void leaveNode(RequestKind kind);
  }

  @FunctionalInterface
  interface Attempt {
    /**
     * @param limitMs the time that the node has
     * @param hangUpMs after this time it throws a {@link SocketTimeoutException}
     */
    Received make(long limitMs, long hangUpMs) throws IOException;
  }

  /** The failures since the last answer. */
  private final class Failures {
    private long firstMs;
    private long forgetMs = Long.MIN_VALUE;

    /** Returns the pause before the next request. */
    synchronized long add(ShownError error, boolean isAwaited) {
      long nowMs = device.nowMs();
      if (nowMs > forgetMs) {
        firstMs = nowMs;
      }
      long maxMs = isAwaited && !error.mustWait() ? MAX_PAUSE_MS : MAX_IDLE_PAUSE_MS;
      long ownMs = Math.clamp(GROWTH * (nowMs - firstMs), MIN_PAUSE_MS, maxMs);
      long namedMs = Math.min(error.retryMs(), MAX_NAMED_PAUSE_MS);
      long pauseMs = Math.round(Math.max(ownMs / 2.0, (double) namedMs) * (1 + device.random()));
      forgetMs = nowMs + pauseMs + FORGET_MS;
      return pauseMs;
    }

    synchronized void end() {
      forgetMs = Long.MIN_VALUE;
    }
  }

  private final Device device;
  private final RushTally tally;
  private final Failures failedCalls = new Failures();
  private final Failures failedReads = new Failures();
  private volatile Load load = Load.CALM;

  PageRepetition(Device device, RushTally tally) {
    this.device = device;
    this.tally = tally;
  }

  /** Only a calm house is asked for its health. */
  boolean isCalm() {
    return load == Load.CALM;
  }

  /**
   * @param isOwn the response answers a call of this page
   */
  void noteLoad(Received response, boolean isOwn) {
    var reported = response.headers().get("usher-load");
    if ("crowd".equals(reported) || "rush".equals(reported)) {
      load = Load.BUSY;
    } else if (isOwn && (reported != null || response.status() == 200)) {
      load = Load.CALM;
    }
  }

  /** Returns the first response that is a success. */
  Received repeat(RequestKind kind, Attempt attempt) throws ShownError, InterruptedException {
    var failures = kind.isCall() ? failedCalls : failedReads;
    long sinceMs = device.nowMs();
    long moreMs = 0;
    while (true) {
      long startMs = device.nowMs();
      long leftMs = sinceMs + load.timeoutMs + moreMs - startMs;
      try {
        var answer = make(kind, attempt, Math.clamp(leftMs, 1, load.attemptMs + moreMs));
        failures.end();
        return answer;
      } catch (ShownError error) {
        if (!error.isTemporary()) {
          failures.end();
          if (error.place() == 0) {
            throw error;
          }
          tally.placeShown();
          moreMs = Math.min(MAX_MORE_MS, error.place() * MS_PER_PLACE);
          device.sleep(Math.max(0, startMs + MIN_ATTEMPT_MS - device.nowMs()));
          sinceMs = device.nowMs();
          continue;
        }
        long pauseMs = failures.add(error, kind.isAwaited());
        if (error.mustWait()) {
          sinceMs = device.nowMs() + pauseMs;
        } else {
          device.leaveNode(kind);
        }
        if (kind == RequestKind.POLL
            || pauseMs >= sinceMs + load.timeoutMs + moreMs - device.nowMs()) {
          throw error.retryAfter(pauseMs);
        }
        if (error.mustWait()) {
          tally.placeShown();
        }
        device.sleep(pauseMs);
      }
    }
  }

  private Received make(RequestKind kind, Attempt attempt, long limitMs)
      throws ShownError, InterruptedException {
    Received response;
    try {
      response = attempt.make(limitMs, limitMs + load.graceMs);
    } catch (IOException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (e instanceof SocketTimeoutException) {
        tally.hungUp();
        load = isCalm() ? Load.LATE : load;
      }
      throw ShownError.noAnswer();
    }
    noteLoad(response, kind.isCall());
    if (response.status() != 200) {
      throw ShownError.of(response);
    }
    return response;
  }
}
