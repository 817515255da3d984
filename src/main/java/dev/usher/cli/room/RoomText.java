package dev.usher.cli.room;

import com.google.protobuf.Timestamp;
import dev.usher.api.room.v1.BeaconRound;
import dev.usher.api.room.v1.Room;
import dev.usher.api.room.v1.RoomEntry;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import java.util.List;
import java.util.stream.Collectors;

/** Rooms and entries as text. */
final class RoomText {
  private RoomText() {}

  static String table(List<Room> rooms, EventClock clock) {
    if (rooms.isEmpty()) {
      return "No waiting rooms. To announce one: usher room announce --help";
    }
    var table = Table.of("ROOM", "EVENTS", "CLOSE", "ENTRIES", "TURNS", "STATE");
    for (var room : rooms) {
      table.row(
          ShortNames.id(room.getName()),
          events(room),
          time(room.getCloseTime(), room, clock),
          room.getEntryCount(),
          room.getAdmittedCount(),
          state(room));
    }
    return table.render();
  }

  static String details(Room room, EventClock clock) {
    return """
    %s: %s
    Events:   %s
    Close:    %s
    Draw:     %s
    Entries:  %d%s
    Turns:    %d so far, %d a minute
    """
        .formatted(
            room.getName(),
            state(room),
            events(room),
            time(room.getCloseTime(), room, clock),
            room.hasBeacon()
                ? round(room.getBeacon())
                    + ", due "
                    + time(room.getBeacon().getDueTime(), room, clock)
                : "by the cluster's leader, which nobody can check (usher.rooms.beacon-url)",
            room.getEntryCount(),
            room.hasSeal() ? ", of which " + room.getSeal().getCount() + " in the draw" : "",
            room.getAdmittedCount(),
            room.getTurnsPerMinute());
  }

  static String round(BeaconRound beacon) {
    return "round " + beacon.getRound() + " of drand's chain " + beacon.getChainHash();
  }

  private static String events(Room room) {
    return room.getEventsList().stream().map(ShortNames::id).collect(Collectors.joining(", "));
  }

  private static String time(Timestamp time, Room room, EventClock clock) {
    return clock.text(time, room.getEvents(0));
  }

  private static String state(Room room) {
    return switch (room.getState()) {
      case STATE_OPEN -> "open for entries";
      case STATE_SEALED -> "sealed, waiting for the draw";
      case STATE_DRAWN -> pace(room);
      case STATE_ENDED -> "ended";
      case STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  private static String pace(Room room) {
    return switch (room.getPace()) {
      case PACE_MOVING ->
          room.getAdmittedCount() < room.getEntryCount() ? "giving turns" : "nobody is waiting";
      case PACE_SALE_CLOSED -> "drawn, but no event is on sale";
      case PACE_PAYMENTS_BUSY -> "waiting for the payments under way";
      case PACE_SEATS_CLAIMED -> "waiting for those who are choosing or paying";
      case PACE_SOLD_OUT -> "sold out, giving turns for the waiting list";
      case PACE_UNSPECIFIED, UNRECOGNIZED -> "drawn";
    };
  }

  static String entry(RoomEntry entry, Room room, EventClock clock) {
    return "You have entry %d of %s%s.%n%s"
        .formatted(
            entry.getNumber(),
            room.getName(),
            entry.getLate() ? ", made after its close" : "",
            next(entry, room, clock));
  }

  private static String next(RoomEntry entry, Room room, EventClock clock) {
    if (room.getState() == Room.State.STATE_ENDED) {
      return "The room has ended; its events need no turn.";
    }
    return switch (entry.getState()) {
      case STATE_TURN -> "It is your turn until " + time(entry.getTurnEndTime(), room, clock) + ".";
      case STATE_TURN_OVER ->
          "Your turn is over. You can still pay a hold, or join a waiting list.";
      case STATE_WAITING, STATE_UNSPECIFIED, UNRECOGNIZED ->
          entry.getPlace() == 0
              ? "The order is drawn after " + time(room.getCloseTime(), room, clock) + "."
              : "Your place is %d, with %d ahead of you (%s)."
                  .formatted(
                      entry.getPlace(),
                      Math.max(0, entry.getPlace() - room.getAdmittedCount() - 1),
                      state(room));
    };
  }
}
