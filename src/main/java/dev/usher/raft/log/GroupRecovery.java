package dev.usher.raft.log;

import dev.usher.raft.LogEntry;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the state of one group from its log records, added in order.
 *
 * <p>After a hole in the log (damaged records), it is unknown whether entries or truncations of
 * this group are missing. The group is then <b>in doubt</b> until a record shows that its last
 * entry is still the one before the hole, or an entry follows that has the next index and the same
 * term. By the Log Matching Property (§5.3), nothing of the group is missing then. Other entries
 * are recovered only as entries after the damage.
 */
final class GroupRecovery {
  private RecoveredState.HardState hardState = RecoveredState.HardState.INITIAL;
  private @Nullable SnapshotMeta snapshot;
  private final List<LogEntry> entries = new ArrayList<>();
  // The entry before the first one in `entries`.
  private long baseIndex;
  private long baseTerm;
  // Older segments were deleted. Until the group's first entry is read, it may have any index, if a
  // later snapshot covers the entries before it.
  private boolean isBaseUnknown;

  private boolean inDoubt;
  private boolean hasHoleAfterLastEntry;
  // How far the log had reached, judged by the records after the hole.
  private LogRecord.LogEnd reachedInDoubt = LogRecord.LogEnd.UNKNOWN;
  private LogRecord.@Nullable LogEnd damagedUntil;
  private final NavigableMap<Long, LogEntry> behindDamage = new TreeMap<>();
  private long commitIndex;

  /**
   * @param isBaseUnknown older segments were deleted
   * @param inDoubt there is a hole before the group's first record
   */
  GroupRecovery(boolean isBaseUnknown, boolean inDoubt) {
    this.isBaseUnknown = isBaseUnknown;
    this.inDoubt = inDoubt;
  }

  /**
   * @throws IllegalStateException if the record contradicts the ones before it
   */
  void add(LogRecord.GroupRecord record) {
    switch (record) {
      case LogRecord.Appended appended -> append(appended.entry());
      case LogRecord.Voted voted -> vote(voted.hardState());
      case LogRecord.Truncated truncated -> truncate(truncated.fromIndex());
      case LogRecord.Compacted compacted -> compact(compacted.snapshot());
      case LogRecord.Damaged mark -> markDamaged(mark);
      case LogRecord.Repaired repaired -> {
        damagedUntil = null;
        behindDamage.clear();
      }
      case LogRecord.Reached reached -> reached(reached);
    }
  }

  /** Durable records are damaged here. They may have belonged to this group. */
  void hole() {
    inDoubt = true;
    hasHoleAfterLastEntry = true;
    reachedInDoubt = LogRecord.LogEnd.UNKNOWN;
  }

  long lastIndex() {
    return baseIndex + entries.size();
  }

  /** Adds the term and vote from the {@link VoteFile}. Returns false if they contradict the log. */
  boolean addVote(RecoveredState.HardState copy) {
    boolean isNewer =
        copy.term() > hardState.term()
            || (copy.term() == hardState.term() && hardState.vote().isEmpty());
    if (isNewer) {
      hardState = copy;
    }
    return copy.term() < hardState.term()
        || copy.vote().isEmpty()
        || copy.vote().equals(hardState.vote());
  }

  /** The state after the last record. */
  RecoveredState recovered() {
    LogRecord.LogEnd damaged = damagedUntil;
    boolean lacksBeginning = baseIndex > snapshotIndex();
    if (inDoubt || lacksBeginning) {
      LogRecord.LogEnd reached = inDoubt ? reachedInDoubt : end();
      damaged = damaged == null ? reached : reached.later(damaged);
    }
    return new RecoveredState(
        hardState,
        Optional.ofNullable(snapshot),
        lacksBeginning ? List.of() : entries,
        damaged == null ? OptionalLong.empty() : OptionalLong.of(damaged.index()),
        damaged == null ? LogRecord.LogEnd.UNKNOWN_TERM : damaged.term(),
        damaged == null
            ? List.of()
            : List.copyOf(behindDamage.tailMap(lastIndex(), false).values()),
        commitIndex);
  }

  private void reached(LogRecord.Reached reached) {
    commitIndex = Math.max(commitIndex, reached.commitIndex());
    if (inDoubt) {
      // If the log ends with its snapshot, it does not matter where it began.
      boolean isEndKnown =
          isLastIndexKnown() || (snapshot != null && lastIndex() == snapshotIndex());
      inDoubt = !(isEndKnown && reached.end().isKnown() && reached.end().equals(end()));
      reachedInDoubt = reached.end();
    }
  }

  private void append(LogEntry entry) {
    if (hasHoleAfterLastEntry && !entries.isEmpty() && entry.index() <= lastIndex()) {
      // A Damaged record that cut the log was lost in the hole. The Reached records after it
      // name the end before the cut, so they did not prove that the log is intact.
      inDoubt = true;
    }

    if (inDoubt && !continuesLog(entry)) {
      cut(entry.index());
      reachedInDoubt = new LogRecord.LogEnd(entry.index(), entry.term());
      behindDamage.tailMap(entry.index(), true).clear();
      behindDamage.put(entry.index(), entry);
      return;
    }
    inDoubt = false;
    if (isBaseUnknown && entries.isEmpty() && entry.index() > snapshotIndex()) {
      baseIndex = entry.index() - 1;
      isBaseUnknown = baseIndex > snapshotIndex();
    }
    if (entry.index() != lastIndex() + 1) {
      throw new IllegalStateException(
          "index " + entry.index() + " cannot follow index " + lastIndex());
    }
    entries.add(entry);
    hasHoleAfterLastEntry = false;
  }

  private boolean continuesLog(LogEntry entry) {
    return isLastIndexKnown()
        && entry.index() == lastIndex() + 1
        && (lastIndex() == 0 || entry.term() == lastTerm());
  }

  private boolean isLastIndexKnown() {
    return !isBaseUnknown || !entries.isEmpty();
  }

  private LogRecord.LogEnd end() {
    return new LogRecord.LogEnd(lastIndex(), Math.max(lastTerm(), LogRecord.LogEnd.UNKNOWN_TERM));
  }

  private long snapshotIndex() {
    return snapshot == null ? 0 : snapshot.lastIndex();
  }

  private long lastTerm() {
    return entries.isEmpty() ? baseTerm : entries.getLast().term();
  }

  private void vote(RecoveredState.HardState next) {
    if (next.term() < hardState.term()) {
      throw new IllegalStateException(
          "term " + next.term() + " cannot follow term " + hardState.term());
    }
    hardState = next;
  }

  private void truncate(long fromIndex) {
    if (inDoubt) {
      reachedInDoubt = new LogRecord.LogEnd(fromIndex - 1, LogRecord.LogEnd.UNKNOWN_TERM);
      behindDamage.tailMap(fromIndex, true).clear();
    } else if (!isBaseUnknown && (fromIndex <= baseIndex || fromIndex > lastIndex() + 1)) {
      throw new IllegalStateException(
          "cannot truncate from index "
              + fromIndex
              + ", the log has "
              + (baseIndex + 1)
              + " to "
              + lastIndex());
    }
    cut(fromIndex);
  }

  private void markDamaged(LogRecord.Damaged mark) {
    damagedUntil = mark.until();
    if (mark.fromIndex() <= snapshotIndex()) {
      // The snapshot was damaged too.
      snapshot = null;
    }
    if (mark.fromIndex() <= baseIndex || (isBaseUnknown && entries.isEmpty())) {
      // The entries before the damage were in segments that are deleted. Either a later snapshot
      // covers them, or they are missing. The entries after this record are certain.
      inDoubt = false;
      entries.clear();
      baseIndex = mark.fromIndex() - 1;
      baseTerm = mark.termBefore();
      isBaseUnknown = baseIndex > snapshotIndex();
    } else {
      cut(mark.fromIndex());
      // Entries that were intact when this was written may have been damaged since.
      inDoubt = inDoubt && !isIntactBefore(mark);
      reachedInDoubt = mark.until();
    }
  }

  /** True if the log still has every entry that it had when the damage was recorded. */
  private boolean isIntactBefore(LogRecord.Damaged mark) {
    return lastIndex() == mark.fromIndex() - 1
        && (mark.termBefore() == LogRecord.Damaged.UNKNOWN_TERM || mark.termBefore() == lastTerm());
  }

  private void cut(long fromIndex) {
    if (fromIndex <= baseIndex && fromIndex > snapshotIndex()) {
      baseIndex = fromIndex - 1;
      entries.clear();
    } else if (fromIndex <= lastIndex()) {
      entries.subList((int) Math.max(0, fromIndex - 1 - baseIndex), entries.size()).clear();
    }
  }

  private void compact(SnapshotMeta next) {
    if (next.lastIndex() < snapshotIndex()) {
      throw new IllegalStateException(
          "snapshot at index " + next.lastIndex() + " cannot follow the one at " + snapshotIndex());
    }
    boolean isBehindGap = !entries.isEmpty() && baseIndex > next.lastIndex();
    isBaseUnknown = isBaseUnknown && (entries.isEmpty() || isBehindGap);
    snapshot = next;
    if (!isBehindGap) {
      int covered = (int) Math.clamp(next.lastIndex() - baseIndex, 0, entries.size());
      entries.subList(0, covered).clear();
      baseIndex = next.lastIndex();
      baseTerm = next.lastTerm();
    }
  }
}
