package dev.usher.seats.imports;

import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.SeatAssignment;
import dev.usher.seats.proto.OldTicket;
import dev.usher.seats.proto.OldTicket.Fate;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;

/** Gives the new tickets of one import their seats, one after the other. Changes no state. */
final class ImportSeating {
  private final EventTable.LiveEvent event;
  private final BitSet given = new BitSet();
  private final Map<String, PrimitiveIterator.OfInt> placesByArea = new HashMap<>();
  private final Map<String, String> seatByKey = new HashMap<>();

  ImportSeating(EventTable.LiveEvent event) {
    this.event = event;
  }

  Fate seat(OldTicket ticket) {
    return ticket.getStanding() ? giveStandingPlace(ticket) : giveNamedSeat(ticket);
  }

  /** Empty unless the ticket was seated. */
  Optional<String> seatOf(OldTicket ticket) {
    return Optional.ofNullable(seatByKey.get(ticket.getKey()));
  }

  int count() {
    return seatByKey.size();
  }

  private Fate giveNamedSeat(OldTicket ticket) {
    var position = event.plan().position(ticket.getPlaceId());
    if (position == null) {
      return Fate.FATE_SEAT_UNKNOWN;
    }
    if (given.get(position)) {
      return Fate.FATE_SEAT_TWICE;
    }
    return event.seats().isFree(position) || event.seats().isBlocked(position)
        ? give(ticket, position)
        : Fate.FATE_SEAT_TAKEN;
  }

  private Fate giveStandingPlace(OldTicket ticket) {
    var area = event.plan().standingArea(ticket.getPlaceId()).orElse(null);
    if (area == null) {
      return Fate.FATE_SEAT_UNKNOWN;
    }
    var places =
        placesByArea.computeIfAbsent(
            area.getAreaId(), id -> SeatAssignment.places(area).iterator());
    while (places.hasNext()) {
      int position = places.nextInt();
      if (event.seats().isFree(position) && !given.get(position)) {
        return give(ticket, position);
      }
    }
    return Fate.FATE_AREA_FULL;
  }

  private Fate give(OldTicket ticket, int position) {
    given.set(position);
    seatByKey.put(ticket.getKey(), event.plan().seat(position).getSeatId());
    return Fate.FATE_NEW;
  }
}
