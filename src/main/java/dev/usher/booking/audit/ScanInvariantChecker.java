package dev.usher.booking.audit;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.gate.ScanTable;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.KeptScan;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks that each scan in the ledger is a redemption, undone, or a listed conflict (G21). */
final class ScanInvariantChecker {
  private record Admission(String seatId, long revision) {}

  private final Map<Long, KeptScan> listed = new TreeMap<>();
  private final long timeMs;
  private final Consumer<Difference> report;

  /**
   * Creates the checker for one group.
   *
   * @param conflicts the group's listed conflicts, as they were at the end of its ledger
   * @param timeMs the log time of that state
   */
  ScanInvariantChecker(List<KeptScan> conflicts, long timeMs, Consumer<Difference> report) {
    conflicts.forEach(conflict -> listed.put(conflict.getRecordNumber(), conflict));
    this.timeMs = timeMs;
    this.report = report;
  }

  void add(LedgerRecord record) {
    if (record.getType() == Type.TYPE_SCAN_CONFLICT
        && listed.remove(record.getNumber()) == null
        && record.getTimeMillis() + ScanTable.RETENTION.toMillis() > timeMs) {
      report(record.getEvent().getEventId(), "conflict " + record.getNumber() + " is not listed");
    }
  }

  void end() {
    listed.forEach(
        (number, scan) -> report(scan.getEventId(), "conflict " + number + " has no record"));
  }

  private void report(String eventId, String problem) {
    report.accept(new Difference(Promise.EVERY_SCAN_ENDS_ONCE, "events/" + eventId, problem));
  }

  /**
   * Checks the scans of one booking.
   *
   * @param records the booking's records, oldest first; they must include all that are about a scan
   */
  static List<Difference> check(BookingRecord booking, List<LedgerRecord> records) {
    var problems = new ArrayList<String>();
    var scanned = new HashSet<Admission>();
    var undone = new HashSet<Admission>();
    var endTimes = new HashMap<String, Long>();
    for (var record : records.stream().filter(LedgerRecord::hasScan).toList()) {
      var scan = record.getScan();
      if (record.getType() == Type.TYPE_REDEMPTION_UNDONE) {
        undone.add(new Admission(record.getLines(0).getSeatId(), scan.getUndoneRevision()));
        continue;
      }
      if (record.getType() == Type.TYPE_REDEMPTION) {
        scanned.add(new Admission(record.getLines(0).getSeatId(), record.getRevision()));
      }
      var earlierMs = endTimes.put(scan.getScanId(), record.getTimeMillis());
      if (earlierMs != null && !mayBeForgotten(earlierMs, record)) {
        problems.add("scan " + scan.getScanId() + " has ended twice");
      }
    }
    Set<Admission> redeemed =
        booking.getRedemptionsList().stream()
            .map(each -> new Admission(each.getSeatId(), each.getRevision()))
            .collect(Collectors.toSet());
    scanned.stream()
        .filter(each -> !undone.contains(each) && !redeemed.contains(each))
        .forEach(each -> problems.add("scanned, but not redeemed: seat " + each.seatId()));
    undone.stream()
        .filter(redeemed::contains)
        .forEach(each -> problems.add("undone, but still redeemed: seat " + each.seatId()));
    var name = BookingInvariantChecker.bookingName(booking);
    return problems.stream()
        .sorted()
        .map(problem -> new Difference(Promise.EVERY_SCAN_ENDS_ONCE, name, problem))
        .toList();
  }

  /**
   * Whether the group may have forgotten a scan's id before it was repeated. It keeps the id only
   * until the table drops it, or the event is archived.
   */
  private static boolean mayBeForgotten(long earlierMs, LedgerRecord repeat) {
    long archiveMs = repeat.getEvent().getStartTimeMillis() + SeatLimits.ARCHIVE_DELAY.toMillis();
    return repeat.getTimeMillis()
        >= Math.min(archiveMs, earlierMs + ScanTable.RETENTION.toMillis());
  }
}
