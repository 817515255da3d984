package dev.usher.raft;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of one group that a node recovers from its disk at startup.
 *
 * @param hardState always intact; a node that lost its term or vote must not start
 * @param snapshot the one named by the last {@link Output.Compaction}, complete and intact
 * @param entries contiguous, starting after the snapshot, or at index 1 without one
 * @param damagedUntil present if durable entries after {@code entries}, up to this index, are lost;
 *     {@code Long.MAX_VALUE} if it is not known how many. The node then does not campaign until
 *     {@link Output.RepairCompleted}. The log must record the damage before it overwrites it, and
 *     report it at every start until then.
 * @param damagedTerm the term of the entry at {@code damagedUntil}, by which the node votes until
 *     then; 0 if unknown: it does not vote
 * @param behindDamage intact entries after the damage, perhaps with gaps
 * @param commitIndex entries up to here were committed, perhaps more
 */
public record RecoveredState(
    HardState hardState,
    Optional<SnapshotMeta> snapshot,
    List<LogEntry> entries,
    OptionalLong damagedUntil,
    long damagedTerm,
    List<LogEntry> behindDamage,
    long commitIndex) {
  /**
   * The persistent state of figure 2, except for the log.
   *
   * @param term the current term, 0 in a new group
   * @param vote the candidate that received this node's vote in {@code term}
   */
  public record HardState(long term, Optional<NodeId> vote) {
    public static final HardState INITIAL = new HardState(0, Optional.empty());
  }

  public static final RecoveredState EMPTY = new RecoveredState(HardState.INITIAL, List.of());

  public RecoveredState {
    entries = List.copyOf(entries);
    behindDamage = List.copyOf(behindDamage);
  }

  /** Without a known commit index, and without a known term if the log is damaged. */
  public RecoveredState(
      HardState hardState,
      Optional<SnapshotMeta> snapshot,
      List<LogEntry> entries,
      OptionalLong damagedUntil) {
    this(hardState, snapshot, entries, damagedUntil, 0, List.of(), 0);
  }

  /** An intact log that starts at index 1. */
  public RecoveredState(HardState hardState, List<LogEntry> entries) {
    this(hardState, Optional.empty(), entries, OptionalLong.empty());
  }
}
