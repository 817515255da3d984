package dev.usher.seats.state;

import static dev.usher.error.ErrorReason.QUEUE_TURN_REQUIRED;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An event with a waiting room. */
class TurnRuleTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  TurnRuleTest() {
    group.done(setRoom("gala", false));
  }

  static SeatCommand.Builder setRoom(String roomId, boolean release) {
    var command = SeatCommand.newBuilder();
    command.getSetEventRoomBuilder().setEventId(EVENT).setRoomId(roomId).setRelease(release);
    return command;
  }

  static SeatCommand.Builder withTurn(SeatCommand.Builder command) {
    if (command.hasCreateHold()) {
      command.getCreateHoldBuilder().setHasTurn(true);
    } else {
      command.getCommitBookingBuilder().setHasTurn(true);
    }
    return command;
  }

  @Test
  void unmarkedHoldsBookingsAndAttemptsAreRefusedAlsoAfterARestart() {
    group.restart();

    var refusal = group.refused(QUEUE_TURN_REQUIRED, hold("h1", "ann", "a-1"));
    group.refused(QUEUE_TURN_REQUIRED, GuestHoldsTest.asGuest(hold("h2", "guest", "a-1")));
    group.refused(QUEUE_TURN_REQUIRED, commit("b1", "ann", STALLS_PRICE, "a-1"));
    var attempted =
        group.done(attempt(commit("b2", "ann", STALLS_PRICE, "a-1"), Duration.ofMinutes(1)));

    assertThat(SeatGroupStateFixture.details(refusal)).containsEntry("room", "rooms/gala");
    assertThat(attempted.getRefusal().getReason()).isEqualTo(QUEUE_TURN_REQUIRED.name());
    assertThat(group.booking("b1").getVoidPending()).isTrue();
    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
  }

  @Test
  void markedCommandsAndThoseOfStaffPassAndAHoldIsBookedWithoutAMark() {
    var atCounter = commit("b3", "clerk", STALLS_PRICE, "a-3");
    atCounter.getCommitBookingBuilder().setByStaff(true);

    group.done(withTurn(hold("h1", "ann", "a-1")));
    group.done(commitHold("b1", "ann", STALLS_PRICE, "h1"));
    group.done(withTurn(commit("b2", "bob", STALLS_PRICE, "a-2")));
    group.done(atCounter);

    assertThat(group.view().seatMap(EVENT).orElseThrow().booked().cardinality()).isEqualTo(3);
  }

  @Test
  void onlyItsOwnRoomReleasesAnEvent() {
    group.done(setRoom("earlier", true));
    group.refused(QUEUE_TURN_REQUIRED, hold("h1", "ann", "a-1"));

    group.done(setRoom("gala", true));

    group.done(hold("h1", "ann", "a-1"));
  }
}
