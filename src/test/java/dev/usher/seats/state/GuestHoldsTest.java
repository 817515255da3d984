package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.total;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.AdoptHolds;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The hall has ten seats, and guests may hold 80 percent. */
class GuestHoldsTest {
  private static final String[] FOUR_STALLS = {"a-1", "a-2", "a-3", "a-4"};

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  static SeatCommand.Builder asGuest(SeatCommand.Builder hold) {
    hold.getCreateHoldBuilder().setGuestSharePercent(80);
    return hold;
  }

  static SeatCommand.Builder adopt(String guestId, String userId) {
    return SeatCommand.newBuilder()
        .setAdoptHolds(
            AdoptHolds.newBuilder().setEventId(EVENT).setGuestId(guestId).setUserId(userId));
  }

  private static SeatCommand.Builder guest(String id, String... seats) {
    return asGuest(hold(id, id, seats));
  }

  private void fillShare() {
    group.done(guest("g1", FOUR_STALLS));
    group.done(guest("g2", "b-1", "b-2", "b-3", "b-4"));
  }

  @Test
  void guestsHoldTheirShareAndAccountsTheRestAlsoAfterARestart() {
    fillShare();
    group.restart();

    group.refused(ErrorReason.GUEST_HOLD_LIMIT, guest("g3", "a-5"));
    group.done(guest("g1", FOUR_STALLS));
    group.done(hold("h", "ann", "a-5", "b-5"));
    group.refused(ErrorReason.SEAT_UNAVAILABLE, guest("g3", "a-5"));
  }

  @Test
  void seatsThatAreBeingPaidForOrSoldDoNotCount() {
    fillShare();

    group.done(attempt(commitHold("b", "g1", total(FOUR_STALLS), "g1"), Duration.ofMinutes(5)));
    group.done(guest("g3", "a-5"));
    group.refused(ErrorReason.GUEST_HOLD_LIMIT, guest("g4", "b-5"));

    group.done(commitHold("b2", "g2", total("b-1", "b-2", "b-3", "b-4"), "g2"));
    group.done(guest("g4", "b-5"));
    assertThat(group.free()).isZero();
  }

  @Test
  void freeSeatsNeedAnAccountUnlessTheyAreAllForCompanions() {
    withFreeSeats(1).done(guest("g", "a-1", "a-2"));
    withFreeSeats(1, 2).refused(ErrorReason.ACCOUNT_REQUIRED, guest("g", "b-1"));
  }

  /** The seat at position 1 is a companion's. */
  private static SeatGroupStateFixture withFreeSeats(int... positions) {
    var plan = TestSeats.accessiblePlan().toBuilder();
    plan.addCategories("Free");
    for (int position : positions) {
      plan.getSeatsBuilder(position).setCategory("Free");
    }
    var event = TestSeats.event(plan.build());
    event.getCreateEventBuilder().addPricesBuilder().setCategory("Free");
    return SeatGroupStateFixture.withEvent(event);
  }

  @Test
  void expiredHoldsDoNotCount() {
    fillShare();

    group.after(Duration.ofMinutes(16)).done(guest("g3", "a-5"));
    group.done(guest("g4", FOUR_STALLS));
  }

  @Test
  void onePartyCanTakeTheLastSeats() {
    group.confirmed("b", "ann", FOUR_STALLS);

    group.done(guest("g1", "a-5", "b-1", "b-2", "b-3", "b-4", "b-5"));

    assertThat(group.free()).isZero();
  }

  @Test
  void anAccountAdoptsAHoldWhichThenLeavesTheShare() {
    fillShare();

    group.done(adopt("g1", "ann"));

    assertThat(group.view().holdsOf("g1")).isEmpty();
    group.done(guest("g3", "a-5"));
    group.done(commitHold("b", "ann", total(FOUR_STALLS), "g1"));
  }

  @Test
  void aHoldThatIsBeingPaidForOrIsAnAccountsIsNotAdopted() {
    group.done(guest("g1", "a-1"));
    group.done(attempt(commitHold("b", "g1", total("a-1"), "g1"), Duration.ofMinutes(5)));
    group.done(hold("h", "bob", "a-2"));

    group.done(adopt("g1", "ann"));
    group.done(adopt("bob", "ann"));

    assertThat(group.view().holdsOf("ann")).isEmpty();
  }

  @Test
  void aHoldThatWouldTakeTheAccountOverItsLimitIsFreed() {
    var event = SeatGroupStateFixture.event(EVENT);
    event.getCreateEventBuilder().setSeatLimitPerBooking(1);
    var small = SeatGroupStateFixture.withEvent(event);
    for (int i = 1; i <= SeatLimits.HELD_SEATS_FACTOR; i++) {
      small.done(hold("h" + i, "ann", "a-" + i));
    }
    small.done(guest("g1", "b-1"));

    small.done(adopt("g1", "ann"));

    assertThat(small.state("b-1")).isEqualTo(SeatGroupView.SeatState.FREE);
  }
}
