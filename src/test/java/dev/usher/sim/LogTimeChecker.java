package dev.usher.sim;

import static dev.usher.sim.SimulationFailure.check;

import dev.usher.raft.LogEntry;
import java.util.HashMap;
import java.util.Map;

/** Compares the log time of one cluster with a right clock. */
final class LogTimeChecker {
  /** Clocks are compared by messages, which take up to this long, and timers drift. */
  static final long TOLERANCE_MS = 2_000;

  private record Position(long term, long index) {}

  /** How far log time was behind when a leader appended each entry that is not committed yet. */
  private final Map<Position, Long> lagsMs = new HashMap<>();

  private long greatestLagMs;
  private long excusedMs;

  /**
   * @param rightMs what a right clock shows
   */
  void appended(SimulatedNode leader, LogEntry entry, long rightMs) {
    check(entry.timeMs() <= rightMs + TOLERANCE_MS, "log time is not ahead", leader.id, entry);
    lagsMs.put(new Position(entry.term(), entry.index()), rightMs - entry.timeMs());
  }

  /** A lifetime may begin at any entry. It is cut short by as much as log time catches up later. */
  void committed(LogEntry entry) {
    long lagMs = lagsMs.remove(new Position(entry.term(), entry.index()));
    greatestLagMs = Math.max(greatestLagMs, lagMs);
    long lostMs = greatestLagMs - lagMs;
    check(
        lostMs <= TOLERANCE_MS + excusedMs,
        "a lifetime lasts its time",
        lostMs + " ms early at",
        entry);
  }

  /**
   * The one case that is not promised: a leader that has restarted, and whose latest news of log
   * time is nearer to a clock that is behind than to a right one, may follow that clock.
   *
   * @param behindMs how far the latest wrong clock is or was behind; negative if ahead
   */
  void elected(SimulatedNode leader, long behindMs) {
    if (behindMs > 0 && 2 * leader.missedMs > behindMs - TOLERANCE_MS) {
      excusedMs = Math.max(excusedMs, behindMs);
    }
  }
}
