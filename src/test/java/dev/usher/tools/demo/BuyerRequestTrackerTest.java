package dev.usher.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.cli.client.CallFailedException;
import io.grpc.Status;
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
