package dev.usher.chat.aftersale;

import dev.usher.seats.EventSeatList;
import dev.usher.seats.PreferredSeatChooser;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.proto.SeatAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds free seats beside those of a booking. */
public final class NeighbourSeats {
  private NeighbourSeats() {}

  /** Ordinary seats that continue the own ones in their row; empty if there are too few. */
  public static List<Seat> find(EventSeatList plan, List<Seat> own, int count) {
    var layout = new PreferredSeatChooser(plan);
    var candidates =
        new ArrayList<>(
            plan.stream()
                .filter(
                    seat ->
                        seat.state() == SeatState.FREE
                            && seat.access() == SeatAccess.SEAT_ACCESS_UNSPECIFIED)
                .filter(
                    seat ->
                        own.stream()
                            .anyMatch(
                                mine ->
                                    mine.section().equals(seat.section())
                                        && mine.row().equals(seat.row())))
                .toList());
    var party = new ArrayList<>(own);
    while (party.size() < own.size() + count) {
      var next =
          candidates.stream()
              .filter(
                  seat ->
                      party.stream().anyMatch(taken -> layout.areAdjacent(List.of(taken, seat))))
              .findFirst();
      if (next.isEmpty()) {
        return List.of();
      }
      candidates.remove(next.get());
      party.add(next.get());
    }
    return party.stream().skip(own.size()).sorted(Comparator.comparingInt(Seat::position)).toList();
  }
}
