package dev.usher.payment;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One node's share of the provider's rate limit for all requests, as evenly spaced slots. {@link
 * PaymentActor} takes a slot for each call that it starts, and so decides their order. A call can
 * make several requests: the provider's client takes the further slots. Safe for any thread.
 */
public final class RequestBudget {
  /** Slots missed by this much are made up for, because timers are late. */
  private static final long MAX_TIMER_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final int requestsPerSecond;
  private final long intervalNanos;
  private final LongSupplier nanoTime;
  private long nextNanos;

  /** Slots of calls that have not made their first request yet. */
  private int prepaid;

  /** When the oldest authorization that is not sent yet arrived. */
  private volatile OptionalLong waitingSinceNanos = OptionalLong.empty();

  /** How long it takes to send all authorizations that wait. */
  private volatile long backlogNanos;

  /**
   * @param requestsPerSecond 0 for no limit
   */
  public RequestBudget(int requestsPerSecond) {
    this(requestsPerSecond, System::nanoTime);
  }

  public RequestBudget(int requestsPerSecond, LongSupplier nanoTime) {
    this.requestsPerSecond = requestsPerSecond;
    this.intervalNanos =
        requestsPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / requestsPerSecond;
    this.nanoTime = nanoTime;
    this.nextNanos = nanoTime.getAsLong();
  }

  public static RequestBudget unlimited() {
    return new RequestBudget(0);
  }

  /**
   * The time until a call may start; 0 or less if it may start now.
   *
   * @param early whether it may start one slot early, ahead of those that may not
   */
  synchronized long waitNanos(boolean early) {
    return intervalNanos == 0 ? 0 : nextNanos - nanoTime.getAsLong() - (early ? intervalNanos : 0);
  }

  synchronized void startCall() {
    takeSlot();
    // Some calls end without a request; their slots must not add up to a burst.
    prepaid = Math.min(prepaid + 1, 2 + requestsPerSecond / 10);
  }

  /** Takes a slot for a request, and returns the nanoseconds to wait before sending it. */
  public synchronized long startRequest() {
    if (prepaid > 0) {
      prepaid--;
      return 0;
    }
    long waitNanos = Math.max(0, waitNanos(false));
    takeSlot();
    return waitNanos;
  }

  void authorizationsWait(OptionalLong sinceNanos, int count, RequestBudget endpoint) {
    waitingSinceNanos = sinceNanos;
    backlogNanos = count * Math.max(intervalNanos, endpoint.intervalNanos);
  }

  /**
   * How long the oldest authorization has waited to be sent or, if that is longer, the newest will
   * wait. Zero if none waits.
   */
  public Duration authorizationWait() {
    long nowNanos = nanoTime.getAsLong();
    return Duration.ofNanos(Math.max(backlogNanos, nowNanos - waitingSinceNanos.orElse(nowNanos)));
  }

  private void takeSlot() {
    nextNanos = Math.max(nextNanos, nanoTime.getAsLong() - MAX_TIMER_DELAY_NANOS) + intervalNanos;
  }
}
