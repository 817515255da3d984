package dev.usher.tools.bench;

import dev.usher.api.booking.v1.Booking;
import dev.usher.cli.client.CallFailedException;
import dev.usher.tools.scenario.BookingOutcome;
import dev.usher.tools.scenario.SeatSupply;
import dev.usher.tools.scenario.Shopper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Sends bookings in a closed or an open loop and records those inside a time window. */
final class LoadGenerator {
  /** Further bookings of an open loop wait; their latency includes the wait. */
  private static final int MAX_OPEN_LOOP_IN_FLIGHT = 5_000;

  /** How long bookings may take after the window. */
  private static final Duration MAX_LATE = Duration.ofSeconds(10);

  private final List<Shopper> buyers;
  private final SeatSupply seats;
  private final double soldShare;
  private final LatencyRecorder latencies;
  private final Window window;
  private final Consumer<SeatSupply.Target> onBooked;

  /**
   * A time span in {@link System#nanoTime}.
   *
   * @param toNanos exclusive
   */
  record Window(long fromNanos, long toNanos) {
    static final Window NONE = new Window(0, 0);

    boolean contains(long nanos) {
      return nanos - fromNanos >= 0 && nanos - toNanos < 0;
    }
  }

  /**
   * @param soldShare share of requests for an already booked seat, 0 to 1
   * @param window what is recorded; the load ends with it
   * @param onBooked called after each successful booking, on its thread
   */
  LoadGenerator(
      List<? extends Shopper> buyers,
      SeatSupply seats,
      double soldShare,
      LatencyRecorder latencies,
      Window window,
      Consumer<SeatSupply.Target> onBooked) {
    this.buyers = List.copyOf(buyers);
    this.seats = seats;
    this.soldShare = soldShare;
    this.latencies = latencies;
    this.window = window;
    this.onBooked = onBooked;
  }

  /** Each client books one seat after another. Records bookings that end inside the window. */
  void runClosedLoop(int clients) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int client = 0; client < clients; client++) {
        Shopper buyer = buyers.get(client % buyers.size()).startingAt(client);
        threads.execute(() -> {
          while (!isOver()) {
            book(buyer, System.nanoTime(), false);
          }
        });
      }
      finish(threads);
    }
  }

  private boolean isOver() {
    return System.nanoTime() - window.toNanos() >= 0;
  }

  /** Waits for the end of the window, then for bookings in flight, and cancels those that hang. */
  private void finish(ExecutorService threads) {
    threads.shutdown();
    try {
      long left = window.toNanos() - System.nanoTime() + MAX_LATE.toNanos();
      if (!threads.awaitTermination(left, TimeUnit.NANOSECONDS)) {
        threads.shutdownNow();
      }
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Starts bookings at a fixed rate and measures latency from the scheduled start. A stall
   * therefore counts for every booking that it delays (no coordinated omission).
   */
  void runOpenLoop(int ratePerSecond, long beginNanos) {
    var inFlight = new Semaphore(MAX_OPEN_LOOP_IN_FLIGHT);
    double intervalNanos = Duration.ofSeconds(1).toNanos() / (double) ratePerSecond;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (long i = 0; ; i++) {
        long due = beginNanos + (long) (i * intervalNanos);
        if (due - window.toNanos() >= 0 || !acquireInTime(inFlight, due)) {
          finish(threads);
          return;
        }
        Shopper buyer = buyers.get((int) (i % buyers.size()));
        threads.execute(() -> {
          try {
            book(buyer, due, true);
          } finally {
            inFlight.release();
          }
        });
      }
    }
  }

  /** Waits until then, and for a permit; false if none is available before the window ends. */
  private boolean acquireInTime(Semaphore permits, long nanos) {
    long left = nanos - System.nanoTime();
    while (left > 0) {
      LockSupport.parkNanos(left);
      left = nanos - System.nanoTime();
    }
    try {
      return permits.tryAcquire(window.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Books one seat and records the outcome.
   *
   * @param due scheduled start
   * @param byDue whether the start or the end must be inside the window
   */
  private void book(Shopper buyer, long due, boolean byDue) {
    BookingOutcome outcome = attempt(buyer);
    long end = System.nanoTime();
    if (!window.contains(byDue ? due : end)) {
      return;
    }
    switch (outcome) {
      case BookingOutcome.Booked booked -> latencies.booked(end - due);
      case BookingOutcome.Refused refused -> latencies.refused(end - due);
      case BookingOutcome.Failed failed -> latencies.failed(failed.cause());
    }
  }

  private BookingOutcome attempt(Shopper buyer) {
    Optional<SeatSupply.Target> sold =
        soldShare > 0 && ThreadLocalRandom.current().nextDouble() < soldShare
            ? seats.anySold()
            : Optional.empty();
    try {
      SeatSupply.Target target = sold.isPresent() ? sold.get() : seats.next();
      Booking booking = buyer.book(target.event(), target.seat());
      onBooked.accept(target);
      seats.markSold(target);
      return new BookingOutcome.Booked(booking.getName());
    } catch (CallFailedException e) {
      return BookingOutcome.of(e);
    } catch (IllegalStateException e) {
      return new BookingOutcome.Failed(String.valueOf(e.getMessage()));
    }
  }

  /** Counts outcomes and their latencies. Thread-safe. */
  static final class LatencyRecorder {
    private static final long MAX_LATENCY_US = TimeUnit.MINUTES.toMicros(5);
    private static final int DIGITS = 3;

    private final Histogram latencyUs = new ConcurrentHistogram(MAX_LATENCY_US, DIGITS);
    private final LongAdder booked = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final Map<String, LongAdder> failures = new ConcurrentHashMap<>();

    void booked(long nanos) {
      booked.increment();
      record(nanos);
    }

    void refused(long nanos) {
      refused.increment();
      record(nanos);
    }

    void failed(String reason) {
      failures.computeIfAbsent(reason, r -> new LongAdder()).increment();
    }

    void record(long nanos) {
      latencyUs.recordValue(Math.clamp(TimeUnit.NANOSECONDS.toMicros(nanos), 0, MAX_LATENCY_US));
    }

    /** Number of recorded latencies. */
    long count() {
      return latencyUs.getTotalCount();
    }

    long bookedCount() {
      return booked.sum();
    }

    long refusedCount() {
      return refused.sum();
    }

    Map<String, Long> failureCounts() {
      Map<String, Long> counts = new TreeMap<>();
      failures.forEach((reason, count) -> counts.put(reason, count.sum()));
      return counts;
    }

    double percentileMs(double percentile) {
      return latencyUs.getValueAtPercentile(percentile) / 1000.0;
    }

    double maxMs() {
      return latencyUs.getMaxValue() / 1000.0;
    }
  }
}
