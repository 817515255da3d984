package dev.usher.seats.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.Availability;
import dev.usher.seats.SeatGroupView;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AvailabilityTest {
  private static SeatGroupView.Event event(SeatPlanFixture hall) {
    return hall.group.view().event(SeatGroupStateFixture.EVENT).orElseThrow();
  }

  @Test
  void anEventWithOnlyWheelchairAndCompanionSeatsLeftIsSoldOut() {
    var event = event(SeatPlanFixture.of("wcwc", "SSSS"));

    assertThat(event.freeSeatCount()).isEqualTo(4);
    assertThat(event.availability()).isEqualTo(new Availability(0, 2, Set.of()));
  }

  @Test
  void thePricesAreThoseOfTheSeatsThatAreLeft() {
    var hall = SeatPlanFixture.of("sswc", "bB");
    var prices = event(hall).prices();
    assertThat(event(hall).availability().pricesMinor(prices)).containsExactly(1000L, 2500L);

    hall.group.done(SeatGroupStateFixture.hold("h", "ann", "B-1"));

    assertThat(event(hall).availability().seats()).isEqualTo(2);
    assertThat(event(hall).availability().pricesMinor(prices)).containsExactly(2500L);
  }

  @Test
  void aFreeCategoryCountsOnlyWhenNothingElseIsLeft() {
    var prices =
        List.of(new SeatGroupView.Price("Carer", 0), new SeatGroupView.Price("Stalls", 900));

    assertThat(new Availability(2, 0, Set.of("Carer", "Stalls")).pricesMinor(prices))
        .containsExactly(900L);
    assertThat(new Availability(1, 0, Set.of("Carer")).pricesMinor(prices)).containsExactly(0L);
  }
}
