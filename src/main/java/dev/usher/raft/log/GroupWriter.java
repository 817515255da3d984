package dev.usher.raft.log;

import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Output;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Turns the writes of one group into log records, and checks that they continue its log. */
final class GroupWriter {
  private final GroupId group;
  private RecoveredState.HardState hardState;
  private @Nullable SnapshotMeta snapshot;
  private long lastIndex;
  private long lastTerm;
  private long commitIndex;

  /** How far the log had reached before it was damaged; null if it is intact. */
  private LogRecord.@Nullable LogEnd damagedUntil;

  private boolean isDamageMarked;

  GroupWriter(GroupId group, RecoveredState recovered) {
    this.group = group;
    this.hardState = recovered.hardState();
    this.snapshot = recovered.snapshot().orElse(null);
    this.lastIndex = baseIndex() + recovered.entries().size();
    this.lastTerm =
        recovered.entries().isEmpty() ? baseTerm() : recovered.entries().getLast().term();
    this.commitIndex = recovered.commitIndex();
    this.damagedUntil =
        recovered.damagedUntil().isPresent()
            ? new LogRecord.LogEnd(recovered.damagedUntil().getAsLong(), recovered.damagedTerm())
            : null;
  }

  RecoveredState.HardState hardState() {
    return hardState;
  }

  /** The last index of the group's snapshot. The log need not have entries up to there. */
  long baseIndex() {
    return snapshot == null ? 0 : snapshot.lastIndex();
  }

  private long baseTerm() {
    return snapshot == null ? 0 : snapshot.lastTerm();
  }

  /**
   * @throws IllegalArgumentException if the write does not continue the log, or an entry needs more
   *     than {@code maxRecordBytes}
   */
  void write(Output.Persist persist, SegmentChain.RecordBuffer target, int maxRecordBytes) {
    markDamage(target);
    if (persist.hardState().isPresent()) {
      hardState = persist.hardState().get();
      target.add(new LogRecord.Voted(group, hardState));
    }
    if (persist.truncateFrom().isPresent()) {
      truncate(persist.truncateFrom().getAsLong(), target);
    }
    if (persist.compaction().isPresent()) {
      compact(persist.compaction().get().snapshot(), target);
    }
    for (LogEntry entry : persist.entries()) {
      append(entry, target, maxRecordBytes);
    }
    commitIndex = Math.max(commitIndex, persist.commitIndex());
  }

  /** Ends a batch. */
  void reached(SegmentChain.RecordBuffer target) {
    target.add(new LogRecord.Reached(group, end(), commitIndex));
  }

  /** The end of the log, or its end before the damage if that was later. */
  private LogRecord.LogEnd end() {
    var end = new LogRecord.LogEnd(lastIndex, Math.max(lastTerm, LogRecord.LogEnd.UNKNOWN_TERM));
    return damagedUntil == null ? end : end.later(damagedUntil);
  }

  /** Records the damage in the log before anything is written over it. */
  private void markDamage(SegmentChain.RecordBuffer target) {
    if (damagedUntil != null && !isDamageMarked) {
      isDamageMarked = true;
      target.add(new LogRecord.Damaged(group, lastIndex + 1, lastTerm, damagedUntil));
    }
  }

  private void truncate(long from, SegmentChain.RecordBuffer target) {
    if (from <= baseIndex() || from > lastIndex + 1) {
      throw new IllegalArgumentException(
          "group="
              + group
              + ": cannot truncate from index "
              + from
              + ", the log has "
              + (baseIndex() + 1)
              + " to "
              + lastIndex);
    }
    target.add(new LogRecord.Truncated(group, from));
    lastIndex = from - 1;
    lastTerm = lastIndex == baseIndex() ? baseTerm() : LogRecord.Damaged.UNKNOWN_TERM;
  }

  private void compact(SnapshotMeta next, SegmentChain.RecordBuffer target) {
    if (!next.group().equals(group) || next.lastIndex() < baseIndex()) {
      throw new IllegalArgumentException(
          "group="
              + group
              + ": snapshot at index "
              + next.lastIndex()
              + " cannot follow the one at "
              + baseIndex());
    }
    target.add(new LogRecord.Compacted(next));
    snapshot = next;
    if (lastIndex <= next.lastIndex()) {
      lastIndex = next.lastIndex();
      lastTerm = next.lastTerm();
    }
  }

  private void append(LogEntry entry, SegmentChain.RecordBuffer target, int maxRecordBytes) {
    if (entry.index() != lastIndex + 1) {
      throw new IllegalArgumentException(
          "group=" + group + ": index " + entry.index() + " cannot follow index " + lastIndex);
    }
    LogRecord record = new LogRecord.Appended(group, entry);
    if (LogRecord.RecordCodec.maxBytes(record) > maxRecordBytes) {
      throw new IllegalArgumentException(
          "group="
              + group
              + ": entry "
              + entry.index()
              + " has "
              + entry.payload().size()
              + " bytes, more than fit into a log segment");
    }
    target.add(record);
    lastIndex = entry.index();
    lastTerm = entry.term();
  }

  void repaired(SegmentChain.RecordBuffer target) {
    if (damagedUntil != null) {
      damagedUntil = null;
      target.add(new LogRecord.Repaired(group));
    }
  }

  /** The group's snapshot is damaged, so nothing of its state is left but the term and vote. */
  RecoveredState snapshotLost() {
    LogRecord.LogEnd end = end();
    damagedUntil = end;
    isDamageMarked = false;
    snapshot = null;
    lastIndex = 0;
    lastTerm = 0;
    return new RecoveredState(
        hardState,
        Optional.empty(),
        List.of(),
        OptionalLong.of(end.index()),
        end.term(),
        List.of(),
        commitIndex);
  }

  /** Repeats the records that are still needed when the segments before are deleted. */
  void carryForward(SegmentChain.RecordBuffer target) {
    if (!hardState.equals(RecoveredState.HardState.INITIAL)) {
      target.add(new LogRecord.Voted(group, hardState));
    }
    if (snapshot != null) {
      target.add(new LogRecord.Compacted(snapshot));
    }
    isDamageMarked = false;
    markDamage(target);
  }
}
