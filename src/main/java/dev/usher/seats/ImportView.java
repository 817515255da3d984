package dev.usher.seats;

import dev.usher.seats.booking.ImportPart;
import dev.usher.seats.proto.ImportBookings;
import dev.usher.seats.proto.ImportedTicket;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.TakeBackImport;
import dev.usher.seats.proto.TicketLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Read access to imported tickets. Use it only inside a query of a {@code Replica}. */
public interface ImportView {
  /** A ticket with its current seat. */
  record Found(String eventId, String bookingId, String seatId, boolean isReturned) {}

  /**
   * A ticket as it was imported, with the user of its booking.
   *
   * @param seriesId empty unless it was imported for a subscriber
   * @param line the ticket as its booking has it now
   * @param order the other system's number of the order; absent for a booking that was free
   */
  record Stored(
      ImportedTicket row, String userId, String seriesId, TicketLine line, Optional<String> order) {
    public boolean isReturned() {
      return line.getReturned();
    }
  }

  /** The fate of each ticket, or why the event takes none. Changes nothing. */
  SeatResult preview(ImportBookings command, long timeMs);

  Optional<Found> find(String eventId, String key);

  /** At all events of the group: a season ticket has one barcode for many. */
  List<Found> find(String key);

  /** By key, the places of an import's valid tickets at an event. */
  Map<String, String> places(String eventId, String importId);

  /** The tickets of all imports at an event. */
  List<Stored> stored(String eventId);

  /** Of all imports that have a name. */
  List<ImportPart> parts();

  Optional<Refusal> checkTakeBack(TakeBackImport command);
}
