package dev.usher.seats.state;

import dev.usher.error.ErrorReason;
import dev.usher.seats.plan.SeatChooser.Chosen;
import dev.usher.seats.plan.SeatChooser.Insufficient;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.Refusal;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the seats of a new hold: the named ones if they are free, or the best free ones. Chosen
 * while the entry is applied, so no other request can take them in between (docs/booking.md §2).
 */
final class SeatAssignment {
  private SeatAssignment() {}

  sealed interface Result {}

  record Found(List<String> seatIds) implements Result {}

  /** The named seats that are not free. */
  record Taken(List<String> seatIds) implements Result {}

  record Unavailable(Refusal refusal) implements Result {}

  static Result select(EventTable.LiveEvent event, CreateHold command) {
    if (command.hasBest() && command.getSeatIdsCount() > 0) {
      return new Unavailable(
          SeatResults.malformed("best", "exactly one of seat_ids and best is needed"));
    }
    return command.hasBest()
        ? best(event, command.getBest())
        : named(event, command.getSeatIdsList());
  }

  private static Result named(EventTable.LiveEvent event, List<String> seatIds) {
    var invalid = event.checkSeats(seatIds);
    if (invalid.isPresent()) {
      return new Unavailable(invalid.get());
    }
    var taken = event.seats().taken(seatIds);
    return taken.isEmpty() ? new Found(seatIds) : new Taken(taken);
  }

  private static Result best(EventTable.LiveEvent event, BestSeats request) {
    if (request.getCount() < 1) {
      return new Unavailable(SeatResults.malformed("best.count", "at least one seat is needed"));
    }
    if (request.getCount() > event.seatLimit()) {
      return new Unavailable(SeatResults.seatLimit(event.seatLimit()));
    }
    return switch (event.seats().best(request)) {
      case Chosen chosen -> new Found(event.seats().ids(chosen.ranks()));
      case Insufficient found -> new Unavailable(insufficient(event, request, found));
    };
  }

  private static Refusal insufficient(
      EventTable.LiveEvent event, BestSeats request, Insufficient found) {
    var name = SeatResourceName.event(event.id());
    if (found.free() == 0 && !event.seats().hasMatch(request)) {
      return SeatResults.refusal(
          ErrorReason.RESOURCE_NOT_FOUND,
          name + " has no seat" + describeScope(request) + ".",
          "name",
          name);
    }
    var details =
        new String[] {
          "name", name,
          "count", Integer.toString(request.getCount()),
          "free", Integer.toString(found.free()),
          "adjacent", Integer.toString(found.adjacent()),
          "event_free", Integer.toString(event.seats().freeCount())
        };
    if (found.free() == 0) {
      return SeatResults.refusal(
          ErrorReason.SOLD_OUT, name + " has no free seat" + describeScope(request) + ".", details);
    }
    boolean apart = found.free() >= request.getCount();
    return SeatResults.refusal(
        ErrorReason.NOT_ENOUGH_ADJACENT_SEATS,
        "Seats free%s%s: %d; ask for fewer%s."
            .formatted(
                describeScope(request),
                apart ? ", side by side" : "",
                apart ? found.adjacent() : found.free(),
                apart && !request.getAccessible() ? ", or with allow_split" : ""),
        details);
  }

  /** For example {@code in section 'Stalls', row 'A'}, or nothing. */
  private static String describeScope(BestSeats request) {
    var parts = new ArrayList<String>();
    add(parts, "section", request.getSection());
    add(parts, "row", request.getRow());
    add(parts, "category", request.getCategory());
    return (request.getAccessible() ? " for a wheelchair" : "")
        + (parts.isEmpty() ? "" : " in " + String.join(", ", parts));
  }

  private static void add(List<String> parts, String what, String name) {
    if (!name.isEmpty()) {
      parts.add(what + " '" + name + "'");
    }
  }
}
