package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.plan.StandingAreas;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.SeatAccess;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.proto.StandingRequest;
import java.util.List;

/** Commands for blocks, standing places and companion seats. */
final class TestSeats {
  private TestSeats() {}

  /** The usual seats, and the area "yard" at the balcony's price. */
  static SeatCommand.Builder withYard(int capacity) {
    return event(yard(SeatGroupStateFixture.plan(), capacity));
  }

  static Plan yard(Plan plan, int capacity) {
    return StandingAreas.add(plan, "Yard", "Balcony", capacity, List.of());
  }

  /** The usual seats, of which a-1 is a wheelchair space and a-2 its companion seat. */
  static Plan accessiblePlan() {
    var plan = SeatGroupStateFixture.plan().toBuilder();
    plan.getSeatsBuilder(0).setAccess(SeatAccess.SEAT_ACCESS_WHEELCHAIR);
    plan.getSeatsBuilder(1).setAccess(SeatAccess.SEAT_ACCESS_COMPANION);
    return plan.build();
  }

  static SeatCommand.Builder event(Plan plan) {
    return SeatCommand.newBuilder()
        .setCreateEvent(SeatGroupStateFixture.eventOf(EVENT).setPlan(plan));
  }

  static StandingRequest.Builder places(int count) {
    return StandingRequest.newBuilder().setAreaId("yard").setCount(count);
  }

  /** For a hold or a commit. */
  static SeatCommand.Builder standing(SeatCommand.Builder command, StandingRequest.Builder places) {
    if (command.hasCreateHold()) {
      command.getCreateHoldBuilder().addStanding(places);
    } else {
      command.getCommitBookingBuilder().addStanding(places);
    }
    return command;
  }

  /** For a hold or a commit. */
  static SeatCommand.Builder byStaff(SeatCommand.Builder command) {
    if (command.hasCreateHold()) {
      command.getCreateHoldBuilder().setByStaff(true);
    } else {
      command.getCommitBookingBuilder().setByStaff(true);
    }
    return command;
  }

  static SeatSelection.Builder named(String... seatIds) {
    return SeatSelection.newBuilder().addAllSeatIds(List.of(seatIds));
  }

  static SeatCommand.Builder block(String label, SeatSelection.Builder selection) {
    var command = SeatCommand.newBuilder();
    command.getBlockSeatsBuilder().setEventId(EVENT).setLabel(label).setSelection(selection);
    return command;
  }

  static SeatCommand.Builder until(SeatCommand.Builder block, long releaseMs) {
    block.getBlockSeatsBuilder().setReleaseTimeMillis(releaseMs);
    return block;
  }

  static SeatCommand.Builder unblock(String label, SeatSelection.Builder selection) {
    var command = SeatCommand.newBuilder();
    command.getUnblockSeatsBuilder().setEventId(EVENT).setLabel(label).setSelection(selection);
    return command;
  }
}
