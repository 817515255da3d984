package dev.usher.seats.gate;

import dev.usher.seats.ScanView;
import dev.usher.seats.proto.KeptScan;
import dev.usher.seats.proto.ScanEnd;
import dev.usher.seats.proto.UnlistedScans;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The scans that have ended without being a ticket's redemption now: conflicts, and those that
 * staff have undone. A device may upload either again. Conflicts for which there is no room are
 * counted by event, until the last of them is as old as the retention.
 */
public final class ScanTable implements ScanView {
  public static final int MAX_PER_EVENT = 5_000;
  public static final int MAX_PER_GROUP = 20_000;
  public static final Duration RETENTION = Duration.ofDays(60);

  /** Keeps the count of all conflicts an int. */
  private static final int MAX_UNLISTED = Integer.MAX_VALUE - MAX_PER_EVENT;

  private final RowTable<String, KeptScan> rows;
  private final RowTable<String, KeptScan>.Index<String> byEvent;
  private final RowTable<String, KeptScan>.Sums<String> conflictCounts;
  private final RowTable<String, KeptScan>.Deadlines ends;
  private final RowTable<String, UnlistedScans> unlisted;
  private final RowTable<String, UnlistedScans>.Deadlines unlistedEnds;

  public ScanTable(Tables tables) {
    rows =
        tables.declare(
            "scans",
            KeptScan.parser(),
            row -> key(row.getEventId(), row.getScanId()),
            Tables.Limit.ofRows(MAX_PER_GROUP));
    byEvent = rows.index(KeptScan::getEventId);
    conflictCounts = rows.sums(KeptScan::getEventId, row -> isConflict(row) ? 1 : 0);
    ends = rows.deadlines(row -> row.getEntry().getTimeMillis() + RETENTION.toMillis());
    unlisted =
        tables.declare(
            "unlisted_scans",
            UnlistedScans.parser(),
            UnlistedScans::getEventId,
            Tables.Limit.ofRows(MAX_PER_GROUP));
    unlistedEnds = unlisted.deadlines(row -> row.getLastTimeMillis() + RETENTION.toMillis());
  }

  private static String key(String eventId, String scanId) {
    return eventId + "/" + scanId;
  }

  private static boolean isConflict(KeptScan row) {
    return row.getEnd().getKind() == ScanEnd.Kind.KIND_CONFLICT;
  }

  Optional<KeptScan> find(String eventId, String scanId) {
    return rows.find(key(eventId, scanId));
  }

  void put(KeptScan row) {
    rows.put(row);
  }

  void countUnlisted(String eventId, long timeMs) {
    unlisted.put(
        UnlistedScans.newBuilder()
            .setEventId(eventId)
            .setCount(Math.min(unlistedCount(eventId) + 1, MAX_UNLISTED))
            .setLastTimeMillis(timeMs)
            .build());
    unlistedEnds.removeExcess();
  }

  public void expire(long timeMs) {
    ends.removeDue(timeMs);
    unlistedEnds.removeDue(timeMs);
  }

  @Override
  public List<KeptScan> conflicts(String eventId) {
    return byEvent.find(eventId).filter(ScanTable::isConflict).toList();
  }

  @Override
  public List<KeptScan> conflicts() {
    return rows.all().stream().filter(ScanTable::isConflict).toList();
  }

  @Override
  public int conflictCount(String eventId) {
    return conflictCounts.of(eventId) + unlistedCount(eventId);
  }

  @Override
  public int unlistedCount(String eventId) {
    return unlisted.find(eventId).map(UnlistedScans::getCount).orElse(0);
  }

  @Override
  public boolean isFull(String eventId) {
    return byEvent.count(eventId) >= MAX_PER_EVENT || rows.size() >= MAX_PER_GROUP;
  }
}
