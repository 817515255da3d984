package dev.usher.raft.core;

import dev.usher.raft.LogEntry;
import dev.usher.raft.SnapshotMeta;
import java.util.Arrays;
import java.util.List;

/**
 * The log of one group in memory (§5.3). {@link DurabilityTracker} knows how much of it is on disk.
 *
 * <pre>
 *   compacted | baseIndex | firstIndex … lastIndex
 *   (snapshot)  term only   entries
 * </pre>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Indexes are contiguous: firstIndex = baseIndex + 1.
 *   <li>Terms and log times never decrease from one entry to the next.
 *   <li>The base is the last compacted entry, of which only index, term and time are kept (§7), or
 *       index 0 with term 0. It is committed, so it is the same in every log of the group.
 *   <li>Two logs with the same term at an index are equal up to that index (Log Matching, §5.3).
 *       This class cannot check that; the simulator does.
 * </ul>
 */
final class RaftLog {
  /** Approximate size of an entry without its payload. */
  static final int ENTRY_OVERHEAD_BYTES = 64;

  private long baseIndex;
  private long baseTerm;
  private long baseTimeMs;
  private LogEntry[] entries;
  private int size;

  /**
   * Running totals of the payloads, so that the size of a range needs no scan. Element 0 is the
   * total up to the base, and element n the total up to the n-th entry.
   */
  private long[] totalBytes;

  RaftLog(List<LogEntry> recovered) {
    this(0, 0, 0, recovered);
  }

  RaftLog(long baseIndex, long baseTerm, long baseTimeMs, List<LogEntry> recovered) {
    this.baseIndex = baseIndex;
    this.baseTerm = baseTerm;
    this.baseTimeMs = baseTimeMs;
    entries = new LogEntry[Math.max(16, recovered.size() * 2)];
    totalBytes = new long[entries.length + 1];
    for (LogEntry entry : recovered) {
      append(entry);
    }
  }

  long firstIndex() {
    return baseIndex + 1;
  }

  long baseIndex() {
    return baseIndex;
  }

  long lastIndex() {
    return baseIndex + size;
  }

  long lastTerm() {
    return size == 0 ? baseTerm : entries[size - 1].term();
  }

  /** The log time of the last entry, 0 in a new log. */
  long lastTimeMs() {
    return size == 0 ? baseTimeMs : entries[size - 1].timeMs();
  }

  /** The term at {@code index}, which is the base or later. */
  long term(long index) {
    return index == baseIndex ? baseTerm : get(index).term();
  }

  /** The log time at {@code index}, which is the base or later. */
  long timeMs(long index) {
    return index == baseIndex ? baseTimeMs : get(index).timeMs();
  }

  LogEntry get(long index) {
    Invariant.check(
        index > baseIndex && index <= lastIndex(),
        "entries are read within the log (index, last index)",
        index,
        lastIndex());
    return entries[slot(index)];
  }

  /** The consistency check of AppendEntries (§5.3). */
  boolean matches(long index, long term) {
    return index >= baseIndex && index <= lastIndex() && term(index) == term;
  }

  /** True if a log that ends with this entry is at least as up-to-date as this one (§5.4.1). */
  boolean isUpToDate(long otherLastIndex, long otherLastTerm) {
    return isUpToDate(otherLastIndex, otherLastTerm, lastIndex(), lastTerm());
  }

  /** True if a log with the first end is at least as up-to-date as one with the second (§5.4.1). */
  static boolean isUpToDate(long lastIndex, long lastTerm, long thanIndex, long thanTerm) {
    return lastTerm > thanTerm || (lastTerm == thanTerm && lastIndex >= thanIndex);
  }

  void append(LogEntry entry) {
    Invariant.check(
        entry.index() == lastIndex() + 1,
        "the log is contiguous (index, expected)",
        entry.index(),
        lastIndex() + 1);
    Invariant.check(
        entry.term() >= lastTerm(),
        "terms never decrease along the log (term, last term)",
        entry.term(),
        lastTerm());
    Invariant.check(
        entry.timeMs() >= lastTimeMs(),
        "log time never decreases (time, last time)",
        entry.timeMs(),
        lastTimeMs());
    if (size == entries.length) {
      entries = Arrays.copyOf(entries, size * 2);
      totalBytes = Arrays.copyOf(totalBytes, entries.length + 1);
    }
    totalBytes[size + 1] = totalBytes[size] + entry.payload().size();
    entries[size++] = entry;
  }

  /** Removes the entries from this index on. */
  void truncateFrom(long from) {
    Invariant.check(
        from > baseIndex && from <= lastIndex(),
        "entries are truncated within the log (from, last index)",
        from,
        lastIndex());
    int keep = slot(from);
    Arrays.fill(entries, keep, size, null);
    size = keep;
  }

  /** Removes the entries up to {@code index}, which becomes the base (§7). */
  void compactTo(long index) {
    if (index <= baseIndex) {
      return;
    }
    LogEntry last = get(index);
    int left = (int) (lastIndex() - index);
    LogEntry[] kept = new LogEntry[Math.max(16, left * 2)];
    System.arraycopy(entries, size - left, kept, 0, left);
    entries = kept;
    totalBytes = Arrays.copyOfRange(totalBytes, size - left, size - left + kept.length + 1);
    size = left;
    baseIndex = index;
    baseTerm = last.term();
    baseTimeMs = last.timeMs();
  }

  /** Removes all entries. The log continues after the snapshot (§7). */
  void resetTo(SnapshotMeta snapshot) {
    entries = new LogEntry[16];
    totalBytes = new long[entries.length + 1];
    size = 0;
    baseIndex = snapshot.lastIndex();
    baseTerm = snapshot.lastTerm();
    baseTimeMs = snapshot.lastTimeMs();
  }

  /**
   * The last index up to {@code limit} whose term is at most {@code term}. If another log's term at
   * {@code limit} is at most {@code term}, the two logs can agree only up to this index.
   */
  long lastIndexWithTermAtMost(long limit, long term) {
    long low = baseIndex;
    long high = Math.min(limit, lastIndex());
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      if (term(middle) <= term) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** The entries from {@code from} to {@code to}, both inclusive. */
  List<LogEntry> slice(long from, long to) {
    if (from > to) {
      return List.of();
    }
    if (from == to) {
      return List.of(get(from));
    }
    Invariant.check(
        from > baseIndex && to <= lastIndex(), "slices are within the log (from, to)", from, to);
    return Arrays.asList(entries).subList(slot(from), slot(to) + 1);
  }

  /** The last index of a batch that starts at {@code from}. It has at least one entry. */
  long endOfBatch(long from, int maxEntries, int maxBytes) {
    long last = Math.min(lastIndex(), from + maxEntries - 1);
    long bytes = 0;
    for (long index = from; index <= last; index++) {
      bytes += get(index).payload().size();
      if (bytes > maxBytes && index > from) {
        return index - 1;
      }
    }
    return last;
  }

  /** The size of the payloads from {@code from} to {@code to}, both inclusive. */
  long bytes(long from, long to) {
    if (from > to) {
      return 0;
    }
    Invariant.check(
        from > baseIndex && to <= lastIndex(),
        "sizes are of ranges within the log (from, to)",
        from,
        to);
    return totalBytes[slot(to) + 1] - totalBytes[slot(from)];
  }

  /** The approximate memory of the entries after index {@code after}, up to {@code to}. */
  long memoryBytes(long after, long to) {
    return bytes(after + 1, to) + (to - after) * ENTRY_OVERHEAD_BYTES;
  }

  private int slot(long index) {
    return (int) (index - baseIndex - 1);
  }
}
