package dev.usher.seats.refund;

import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.ExchangeLock;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.List;

/** The exchanges under way whose old tickets are in this group. */
public final class ExchangeLocks {
  /** In a group. Further exchanges are refused. */
  public static final int MAX_LOCKS = 1000;

  private final RowTable<String, ExchangeLock> rows;
  private final RowTable<String, ExchangeLock>.Index<String> byEvent;

  public ExchangeLocks(Tables tables) {
    rows =
        tables.declare(
            "exchange_locks",
            ExchangeLock.parser(),
            lock -> key(lock.getOldBooking(), lock.getNewBooking()),
            Tables.Limit.ofRows(MAX_LOCKS));
    byEvent = rows.index(lock -> lock.getOldBooking().getEventId());
  }

  public static String key(BookingRef oldBooking, BookingRef newBooking) {
    return BookingRefs.name(oldBooking) + " " + BookingRefs.name(newBooking);
  }

  public boolean isFull() {
    return rows.size() >= MAX_LOCKS;
  }

  public void add(BookingRef oldBooking, BookingRef newBooking, long timeMs) {
    rows.put(
        ExchangeLock.newBuilder()
            .setOldBooking(oldBooking)
            .setNewBooking(newBooking)
            .setTimeMillis(timeMs)
            .build());
  }

  public void remove(BookingRef oldBooking, BookingRef newBooking) {
    rows.remove(key(oldBooking, newBooking));
  }

  /** Whether tickets of this event are locked. */
  public boolean hasAny(String eventId) {
    return byEvent.count(eventId) > 0;
  }

  public List<ExchangeLock> all() {
    return List.copyOf(rows.all());
  }
}
