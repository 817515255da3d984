package dev.usher.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.cli.client.CallFailedException;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BuyerRequestTrackerTest {
  private static final String SEAT = "events/hamlet/seats/a-1";

  private final BuyerRequestTracker record = new BuyerRequestTracker();

  @Test
  void aBookedSeatIsSold() {
    var booking = Booking.newBuilder().addSeats(SEAT).build();

    var answer =
        record.book(
            SEAT,
            () -> {
              assertThat(record.isAsked(SEAT)).isTrue();
              return booking;
            });

    assertThat(answer.booking()).contains(booking);
    assertThat(record.sold()).containsExactly(SEAT);
    assertThat(record.isAsked(SEAT)).isFalse();
    assertThat(record.service().errors()).isZero();
  }

  @Test
  void theLongestWaitCountsABuyerWhoStillWaits() {
    var nanos = new AtomicLong();
    var tracker = new BuyerRequestTracker(nanos::get);

    tracker.book(
        SEAT,
        () -> {
          nanos.addAndGet(Duration.ofSeconds(27).toNanos());
          tracker.book(SEAT, Booking::getDefaultInstance);
          assertThat(tracker.service().longestWaitMillis()).isEqualTo(27_000);
          return Booking.getDefaultInstance();
        });

    nanos.addAndGet(Duration.ofMinutes(2).toNanos());
    assertThat(tracker.service().longestWaitMillis()).isZero();
  }

  @Test
  void aFailedCallIsAnErrorThatTheBuyerSaw() {
    var answer =
        record.book(
            SEAT,
            () -> {
              throw CallFailedException.of(
                  Status.UNAVAILABLE.withDescription("no node").asRuntimeException());
            });

    assertThat(answer.refused()).isFalse();
    assertThat(record.sold()).isEmpty();
    assertThat(record.service().errors()).isEqualTo(1);
    assertThat(record.service().lastError()).isEqualTo("no node");
  }

  @Test
  void theFirstBookingAfterAKillIsReportedOnce() {
    record.book(SEAT, Booking::getDefaultInstance);
    assertThat(record.takeFirstAfterKill()).isEmpty();

    record.killed();
    record.book(SEAT, Booking::getDefaultInstance);

    assertThat(record.takeFirstAfterKill()).isPresent();
    assertThat(record.takeFirstAfterKill()).isEmpty();
  }
}
