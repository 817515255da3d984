package dev.usher.raft;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** An action requested by {@code RaftCore}. Outputs must be carried out in order. */
public sealed interface Output {
  // ---- disk and network ----

  /**
   * Makes this durable, in the order of {@code sequence}, and answers {@link Input.Persisted}.
   * Within one write the order is hard state, truncation, compaction, entries: a crash may leave
   * any prefix of that. Messages that depend on the write are sent only after the answer.
   *
   * @param truncateFrom delete the entries from this index on; they conflict with the leader's
   * @param compaction the group has a new snapshot
   * @param commitIndex entries up to here are committed. A change of this alone causes no write
   */
  record Persist(
      long sequence,
      Optional<RecoveredState.HardState> hardState,
      OptionalLong truncateFrom,
      Optional<Compaction> compaction,
      List<LogEntry> entries,
      long commitIndex)
      implements Output {
    public Persist {
      entries = List.copyOf(entries);
    }

    /** Without a new commit index. */
    public Persist(
        long sequence,
        Optional<RecoveredState.HardState> hardState,
        OptionalLong truncateFrom,
        Optional<Compaction> compaction,
        List<LogEntry> entries) {
      this(sequence, hardState, truncateFrom, compaction, entries, 0);
    }

    /** Without a compaction. */
    public Persist(
        long sequence,
        Optional<RecoveredState.HardState> hardState,
        OptionalLong truncateFrom,
        List<LogEntry> entries) {
      this(sequence, hardState, truncateFrom, Optional.empty(), entries);
    }
  }

  /**
   * A restart begins with this snapshot from now on; its file is already durable. Once the
   * compaction is durable too, older snapshots and all entries up to {@code snapshot.lastIndex()}
   * may be deleted. If the log ends before that index, it continues right after it.
   */
  record Compaction(SnapshotMeta snapshot) {}

  record Send(NodeId to, Message message) implements Output {}

  // ---- state machine and clients ----

  /** Applies committed entries. Between two restarts each index is applied once and in order. */
  record Apply(List<LogEntry> entries) implements Output {
    public Apply {
      entries = List.copyOf(entries);
    }
  }

  /**
   * The proposal is in the leader's log at (term, index). It succeeded if that entry is applied,
   * and failed if an entry of another term is applied at {@code index}.
   */
  record ProposalAccepted(long proposalId, long term, long index) implements Output {}

  /** The proposal is in no log and never will be. */
  record ProposalRejected(long proposalId, RejectReason reason) implements Output {}

  enum RejectReason {
    NOT_LEADER,
    /** Too many proposals or bytes are in flight, or the log waits for a snapshot. */
    OVERLOADED,
    /** Too few voters have space on their disks. */
    DISK_FULL,
    /** A leadership transfer is pending. */
    TRANSFERRING
  }

  /** Serve the read once {@code index} has been applied on this node. */
  record ReadReady(long readId, long index) implements Output {}

  /** There is no leader, or leadership changed. The read may be tried again. */
  record ReadRejected(long readId) implements Output {}

  // ---- status ----

  /** The role, the term or the known leader changed. */
  record StateChanged(RaftStatus.Role role, long term, Optional<NodeId> leader) implements Output {}

  /** The target did not take over within an election timeout. This node still leads. */
  record TransferAborted() implements Output {}

  /** The configuration in effect on this node changed. It need not be committed. */
  record ConfigurationChanged(Configuration configuration) implements Output {}

  record MembershipChangeResult(long changeId, MembershipChange.Outcome outcome)
      implements Output {}

  /** The damaged part of the log was restored from the leader. The mark on disk may be deleted. */
  record RepairCompleted() implements Output {}

  // ---- snapshots ----

  /**
   * Writes a snapshot of the state after all entries applied so far, while later entries are
   * applied. Answers {@link Input.SnapshotTaken} with these values, or {@link
   * Input.SnapshotFailed}.
   */
  record StartSnapshot(long lastIndex, long lastTerm, long lastTimeMs, Configuration configuration)
      implements Output {}

  /** Deletes a snapshot that was taken, but is older than the current one. */
  record DiscardSnapshot(SnapshotMeta snapshot) implements Output {}

  /**
   * Reads a chunk of this node's snapshot to send to a follower. Answers {@link Input.ChunkRead}.
   */
  record ReadChunk(NodeId to, SnapshotMeta snapshot, long offset, int maxBytes) implements Output {}

  /**
   * Writes a chunk of a received snapshot. Answers {@link Input.ChunkWritten}. Offset 0 starts a
   * new file and discards a partial one.
   */
  record WriteChunk(SnapshotMeta snapshot, long offset, Bytes data) implements Output {}

  /**
   * All chunks are written. Verifies the length and checksum of the file, makes it durable, and
   * replaces the state machine's state after all entries applied so far. Answers {@link
   * Input.SnapshotInstalled} or {@link Input.InstallFailed}.
   *
   * <p>No {@link Apply} follows before the answer, and the next one continues after the snapshot. A
   * restart uses the previous snapshot until the {@link Compaction} is durable.
   */
  record InstallSnapshot(SnapshotMeta snapshot) implements Output {}
}
