package dev.usher.tools.demo;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.cli.client.CallFailedException;
import dev.usher.tools.scenario.BookingOutcome;
import dev.usher.tools.scenario.Buyer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records buyers' requests and the responses they received. Thread-safe. */
final class BuyerRequestTracker {
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final int MAX_WAITS = 1_000;

  /** Seats whose bookings were acknowledged to their buyers. */
  private final Set<String> sold = ConcurrentHashMap.newKeySet();

  /** Number of requests under way for a seat. */
  private final Map<String, Integer> asked = new ConcurrentHashMap<>();

  private final LongSupplier nanoTime;

  // All fields below are guarded by this.
  /** When each request that is under way began, the oldest first. */
  private final List<Long> openSinceNanos = new ArrayList<>();

  private final Deque<Wait> waits = new ArrayDeque<>();
  private int errors;
  private String lastError = "";
  private long killNanos;
  private OptionalLong firstAfterKillMillis = OptionalLong.empty();

  /**
   * The answer to a request for a seat.
   *
   * @param refused whether the cluster decided against the buyer; otherwise a missing booking is an
   *     error
   * @param message why there is no booking
   * @param details metadata of the refusal
   */
  record Answer(
      Optional<Booking> booking,
      boolean refused,
      String message,
      Map<String, String> details,
      long waitMillis) {}

  /** Time until an answer, and when it came. */
  private record Wait(long millis, long answeredNanos) {}

  /**
   * Waiting times of the last minute, and all errors.
   *
   * @param longestWaitMillis also counts the requests that have no answer yet
   * @param typicalWaitMillis the median of the answered requests
   * @param lastError empty if there was none
   */
  record Service(long longestWaitMillis, long typicalWaitMillis, int errors, String lastError) {}

  BuyerRequestTracker() {
    this(System::nanoTime);
  }

  BuyerRequestTracker(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Books for a buyer and records the answer. */
  Answer book(String seat, Supplier<Booking> request) {
    long begin = begin(seat);
    try {
      var booking = request.get();
      sold.add(seat);
      return new Answer(Optional.of(booking), false, "", Map.of(), answered(begin, true));
    } catch (CallFailedException e) {
      boolean refused = BookingOutcome.of(e) instanceof BookingOutcome.Refused;
      if (!refused) {
        error(e.getMessage());
      }
      return new Answer(
          Optional.empty(),
          refused,
          String.valueOf(e.getMessage()),
          e.metadata(),
          answered(begin, false));
    } catch (IllegalStateException undecided) {
      error(undecided.getMessage());
      return new Answer(
          Optional.empty(),
          false,
          String.valueOf(undecided.getMessage()),
          Map.of(),
          answered(begin, false));
    } finally {
      end(seat, begin);
    }
  }

  /** Returns a ticket. Empty if that failed. */
  OptionalLong cancel(Buyer buyer, Booking booking) {
    String seat = booking.getSeats(0);
    long begin = begin(seat);
    try {
      buyer
          .client()
          .call(
              BookingServiceGrpc.getCancelBookingMethod(),
              CancelBookingRequest.newBuilder()
                  .setName(booking.getName())
                  .setRequestId(UUID.randomUUID().toString())
                  .build());
      sold.remove(seat);
      return OptionalLong.of(answered(begin, false));
    } catch (CallFailedException e) {
      error(e.getMessage());
      return OptionalLong.empty();
    } finally {
      end(seat, begin);
    }
  }

  private synchronized long begin(String seat) {
    asked.merge(seat, 1, Integer::sum);
    long now = nanoTime.getAsLong();
    openSinceNanos.add(now);
    return now;
  }

  private synchronized void end(String seat, long begin) {
    asked.computeIfPresent(seat, (name, count) -> count == 1 ? null : count - 1);
    openSinceNanos.remove(Long.valueOf(begin));
  }

  private synchronized long answered(long begin, boolean booked) {
    long now = nanoTime.getAsLong();
    long wait = TimeUnit.NANOSECONDS.toMillis(now - begin);
    waits.add(new Wait(wait, now));
    if (waits.size() > MAX_WAITS) {
      waits.remove();
    }
    if (booked && killNanos != 0 && begin - killNanos >= 0) {
      firstAfterKillMillis = OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(now - killNanos));
      killNanos = 0;
    }
    return wait;
  }

  /** A buyer saw an error. */
  synchronized void error(@Nullable String message) {
    errors++;
    lastError = String.valueOf(message);
  }

  /** A node has just been killed. */
  synchronized void killed() {
    killNanos = nanoTime.getAsLong();
    firstAfterKillMillis = OptionalLong.empty();
  }

  /** Time from the latest kill to the first booking requested after it; returned only once. */
  synchronized OptionalLong takeFirstAfterKill() {
    var first = firstAfterKillMillis;
    firstAfterKillMillis = OptionalLong.empty();
    return first;
  }

  synchronized Service service() {
    long now = nanoTime.getAsLong();
    long oldest = now - WINDOW.toNanos();
    waits.removeIf(wait -> wait.answeredNanos() - oldest < 0);
    var sorted = waits.stream().mapToLong(Wait::millis).sorted().toArray();
    long open =
        openSinceNanos.isEmpty()
            ? 0
            : TimeUnit.NANOSECONDS.toMillis(now - openSinceNanos.getFirst());
    return sorted.length == 0
        ? new Service(open, 0, errors, lastError)
        : new Service(
            Math.max(open, sorted[sorted.length - 1]),
            sorted[sorted.length / 2],
            errors,
            lastError);
  }

  /** Seats whose bookings were acknowledged to their buyers. */
  Set<String> sold() {
    return Set.copyOf(sold);
  }

  /** Whether a request for the seat is under way. */
  boolean isAsked(String seat) {
    return asked.containsKey(seat);
  }
}
