package dev.usher.raft.core;

import dev.usher.raft.LogEntry;
import dev.usher.raft.Output;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what this node has written and what its disk has confirmed. The writes of one step become
 * one {@link Output.Persist}.
 *
 * <p>The disk confirms sequence numbers, not indexes: an index can be written, truncated and
 * written again before the first confirmation arrives. Truncated entries stop counting as durable
 * immediately, even in writes that are not confirmed yet.
 */
final class DurabilityTracker {
  /** An unconfirmed write; {@code lastIndex} is 0 if it has no entries and no snapshot. */
  static final class Write {
    final long sequence;
    final long requestedAtMs;
    long lastIndex;

    Write(long sequence, long requestedAtMs, long lastIndex) {
      this.sequence = sequence;
      this.requestedAtMs = requestedAtMs;
      this.lastIndex = lastIndex;
    }
  }

  private final RaftLog log;
  private final ArrayDeque<Write> unconfirmed = new ArrayDeque<>();
  private long requestedSequence;
  private long confirmedSequence;
  private long hardStateSequence;
  private long durableIndex;
  private boolean failed;
  private long lastWriteMs;

  // The write of the current step.
  private RecoveredState.@Nullable HardState newHardState;
  private long newTruncateFrom;
  private long newEntriesFrom;
  private @Nullable SnapshotMeta newSnapshot;

  DurabilityTracker(RaftLog log) {
    this.log = log;
    durableIndex = log.lastIndex();
  }

  /** The log is durable up to this index. */
  long durableIndex() {
    return durableIndex;
  }

  /** True if the current term and vote are durable. Responses in the term wait for this (§5.1). */
  boolean isHardStateDurable() {
    return newHardState == null && hardStateSequence <= confirmedSequence;
  }

  /** How long the last confirmed write took, measured from its request. */
  long lastWriteMs() {
    return lastWriteMs;
  }

  /** The oldest unconfirmed write that makes entries durable, or null. */
  @Nullable Write oldestWithEntries() {
    for (Write write : unconfirmed) {
      if (write.lastIndex > durableIndex) {
        return write;
      }
    }
    return null;
  }

  boolean hasFailed() {
    return failed;
  }

  /** True if the disk failed, or has not confirmed the oldest write for {@code limitMs}. */
  boolean isStuck(long nowMs, long limitMs) {
    Write oldest = unconfirmed.peekFirst();
    return failed || (oldest != null && nowMs - oldest.requestedAtMs >= limitMs);
  }

  void failed() {
    failed = true;
  }

  /** Records this snapshot as the starting point for a restart. */
  void compacted(SnapshotMeta snapshot) {
    newSnapshot = snapshot;
  }

  void saveHardState(RecoveredState.HardState state) {
    newHardState = state;
  }

  /** Call before {@link RaftLog#truncateFrom}. */
  void truncateFrom(long index) {
    Invariant.check(newEntriesFrom == 0, "a step truncates before it appends");
    newTruncateFrom = index;
    durableIndex = Math.min(durableIndex, index - 1);
    for (Write write : unconfirmed) {
      write.lastIndex = Math.min(write.lastIndex, index - 1);
    }
  }

  /**
   * The log is replaced by a snapshot. The entries on disk may conflict with it, so nothing is
   * durable until the compaction is.
   */
  void replaceLog() {
    durableIndex = 0;
    for (Write write : unconfirmed) {
      write.lastIndex = 0;
    }
  }

  /** An entry was appended to the log at {@code index}. */
  void appended(long index) {
    if (newEntriesFrom == 0) {
      newEntriesFrom = index;
    }
  }

  /** The write of the current step, or null if there is nothing to write. */
  Output.@Nullable Persist flush(long nowMs, long commitIndex) {
    if (newHardState == null
        && newTruncateFrom == 0
        && newEntriesFrom == 0
        && newSnapshot == null) {
      return null;
    }
    long lastIndex = newEntriesFrom == 0 ? 0 : log.lastIndex();
    if (newSnapshot != null) {
      lastIndex = Math.max(lastIndex, newSnapshot.lastIndex());
    }
    List<LogEntry> entries =
        newEntriesFrom == 0 ? List.of() : log.slice(newEntriesFrom, log.lastIndex());
    requestedSequence++;
    if (newHardState != null) {
      hardStateSequence = requestedSequence;
    }
    Output.Persist persist =
        new Output.Persist(
            requestedSequence,
            Optional.ofNullable(newHardState),
            newTruncateFrom == 0 ? OptionalLong.empty() : OptionalLong.of(newTruncateFrom),
            Optional.ofNullable(newSnapshot).map(Output.Compaction::new),
            entries,
            commitIndex);
    unconfirmed.addLast(new Write(requestedSequence, nowMs, lastIndex));
    newHardState = null;
    newTruncateFrom = 0;
    newEntriesFrom = 0;
    newSnapshot = null;
    return persist;
  }

  /** Writes up to {@code sequence} are durable. Old and repeated confirmations have no effect. */
  void confirmed(long sequence, long nowMs) {
    Invariant.check(
        sequence <= requestedSequence,
        "the disk confirms only requested writes (sequence, requested)",
        sequence,
        requestedSequence);
    confirmedSequence = Math.max(confirmedSequence, sequence);
    for (Write write = unconfirmed.peekFirst();
        write != null && write.sequence <= confirmedSequence;
        write = unconfirmed.peekFirst()) {
      unconfirmed.removeFirst();
      lastWriteMs = nowMs - write.requestedAtMs;
      durableIndex = Math.max(durableIndex, write.lastIndex);
    }
    Invariant.check(
        durableIndex <= log.lastIndex(),
        "durable entries are in the log (durable, last index)",
        durableIndex,
        log.lastIndex());
  }
}
