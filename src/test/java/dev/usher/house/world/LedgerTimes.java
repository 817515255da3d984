package dev.usher.house.world;

import dev.usher.seats.SeatGroupView;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * When the ledgers' records were committed. A record's own time comes from a clock that may be
 * wrong.
 */
public final class LedgerTimes {
  /** The times by the id of a booking or order, and then by its revision. */
  private final Map<String, NavigableMap<Long, Long>> timesMs = new HashMap<>();

  public LedgerTimes(SimulatedCluster cluster) {
    for (var group : cluster.seats()) {
      var last = new AtomicLong();
      group.watch(
          view -> add(view, last.getAndSet(view.ledger().lastNumber()), cluster.loop().millis()));
    }
  }

  private void add(SeatGroupView view, long after, long nowMs) {
    if (view.ledger().lastNumber() > after) {
      view.ledger()
          .range(after + 1, view.ledger().lastNumber())
          .forEach(
              record ->
                  timesMs
                      .computeIfAbsent(record.getBookingId(), any -> new TreeMap<>())
                      .put(record.getRevision(), nowMs));
    }
  }

  /**
   * Returns the time of a booking's or order's last record up to a revision, or 0 if it has none.
   */
  public long lastMs(String id, long revision) {
    var last = timesMs.getOrDefault(id, Collections.emptyNavigableMap()).floorEntry(revision);
    return last == null ? 0 : last.getValue();
  }
}
