package dev.usher.seats.event;

import dev.usher.error.ErrorReason;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SetEventRoom;
import java.util.Optional;

/**
 * An event with a waiting room takes only commands that their proposer has marked (G22). The turns
 * themselves are in the system group.
 */
public final class TurnRule {
  private TurnRule() {}

  /**
   * @param mayPass whether the command is marked or exempt
   */
  public static Optional<Refusal> check(EventRecord event, boolean mayPass) {
    if (mayPass || event.getRoomId().isEmpty()) {
      return Optional.empty();
    }
    var name = "events/" + event.getEventId();
    var room = "rooms/" + event.getRoomId();
    return Optional.of(
        Refusal.newBuilder()
            .setReason(ErrorReason.QUEUE_TURN_REQUIRED.name())
            .setMessage(
                name + " is sold through the waiting room " + room + ", and it is not your turn.")
            .addDetails(RefusalDetail.newBuilder().setKey("name").setValue(name))
            .addDetails(RefusalDetail.newBuilder().setKey("room").setValue(room))
            .build());
  }

  /** A hold or a waiting-list entry, with or without the mark. */
  public static SeatCommand withMark(SeatCommand command, boolean hasTurn) {
    var changed = command.toBuilder();
    if (command.hasCreateHold()) {
      changed.getCreateHoldBuilder().setHasTurn(hasTurn);
    } else {
      changed.getJoinWaitlistBuilder().setHasTurn(hasTurn);
    }
    return changed.build();
  }

  public static boolean isRefusal(Refusal refusal) {
    return refusal.getReason().equals(ErrorReason.QUEUE_TURN_REQUIRED.name());
  }

  /** The event's row after the command; empty if it stays. A room releases only its own events. */
  public static Optional<EventRecord> change(EventRecord event, SetEventRoom command) {
    boolean isInRoom = event.getRoomId().equals(command.getRoomId());
    return isInRoom == command.getRelease()
        ? Optional.of(event.toBuilder().setRoomId(isInRoom ? "" : command.getRoomId()).build())
        : Optional.empty();
  }
}
