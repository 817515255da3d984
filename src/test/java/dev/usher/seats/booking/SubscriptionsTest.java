package dev.usher.seats.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BookingRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
  @Test
  void centsGoToTheLargestRemaindersAndThenToTheEarlierDate() {
    assertThat(Subscriptions.split(8900, List.of(3350L, 4650L, 2800L)))
        .containsExactly(2761L, 3832L, 2307L);
    assertThat(Subscriptions.split(101, List.of(0L, 0L, 0L))).containsExactly(34L, 34L, 33L);
    assertThat(
            Subscriptions.split(
                SeatLimits.MAX_PRICE_MINOR, List.of(0L, SeatLimits.MAX_PRICE_MINOR)))
        .containsExactly(0L, SeatLimits.MAX_PRICE_MINOR);
  }

  @Test
  void aSubscriberKeepsTheSeatsOfMostDates() {
    var exchanged =
        at("d", "a-1").toBuilder().setState(BookingRecord.State.STATE_CANCELLED).build();

    assertThat(
            Subscriptions.seatsOf(
                List.of(at("a", "a-1"), at("b", "c-9"), at("c", "a-1"), exchanged)))
        .containsExactly("a-1");
    assertThat(Subscriptions.seatsOf(List.of(exchanged))).isEmpty();
  }

  private static BookingRecord at(String eventId, String seatId) {
    return BookingRecord.newBuilder()
        .setEventId(eventId)
        .addSeatIds(seatId)
        .setState(BookingRecord.State.STATE_CONFIRMED)
        .build();
  }
}
