package dev.usher.seats.imports;

import dev.usher.seats.proto.ImportedTicket;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds imported tickets by their keys, until their event is archived. */
public final class ImportedTicketTable {
  static final int MAX_TICKETS = 150_000;

  private final RowTable<String, ImportedTicket> rows;
  private final RowTable<String, ImportedTicket>.Index<String> byEvent;

  ImportedTicketTable(Tables tables) {
    rows =
        tables.declare(
            "imported_tickets",
            ImportedTicket.parser(),
            ImportedTicketTable::position,
            Tables.Limit.ofRows(MAX_TICKETS));
    byEvent = rows.index(ImportedTicket::getEventId);
  }

  private static String position(ImportedTicket row) {
    return position(row.getEventId(), row.getKey());
  }

  /** Makes the rows with one key neighbours. */
  private static String position(String eventId, String key) {
    return key + "/" + eventId;
  }

  Optional<ImportedTicket> find(String eventId, String key) {
    return rows.find(position(eventId, key));
  }

  List<ImportedTicket> find(String key) {
    return Stream.iterate(
            rows.pageAfter(position("", key), 1),
            next -> !next.isEmpty() && next.getFirst().getKey().equals(key),
            last -> rows.pageAfter(position(last.getFirst()), 1))
        .map(List::getFirst)
        .toList();
  }

  boolean hasRoomFor(int count) {
    return rows.size() + count <= MAX_TICKETS;
  }

  void put(ImportedTicket row) {
    rows.put(row);
  }

  Collection<ImportedTicket> all() {
    return rows.all();
  }

  Stream<ImportedTicket> ofEvent(String eventId) {
    return byEvent.find(eventId);
  }

  void remove(ImportedTicket row) {
    rows.remove(position(row));
  }

  public void removeAll(String eventId) {
    ofEvent(eventId).toList().forEach(this::remove);
  }
}
