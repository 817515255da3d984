package dev.usher.raft.core;

import dev.usher.raft.Bytes;
import dev.usher.raft.Input;
import dev.usher.raft.Message;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.SnapshotMeta;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Takes snapshots, installs those received from the leader, and compacts the log (§7). {@link
 * ChunkSender} and {@link ChunkReceiver} transfer snapshots.
 *
 * <p>Taking and installing must not interleave (lerna#111, lerna#113): no snapshot is started
 * during an install, and one that was started before it is discarded.
 */
final class Snapshotter {
  /** A transfer delays the next snapshot until the log has grown to this many intervals. */
  private static final int MAX_DELAYED_INTERVALS = 2;

  /**
   * While a delayed snapshot is written, the log may grow by this many times the bytes in flight.
   */
  private static final int MAX_WINDOWS_WHILE_TAKING = 4;

  /** Pause after a snapshot that failed or had to replace a damaged one. */
  private static final long RETRY_DELAY_MS = 10_000;

  /** A starting node replays this much log in less than a second. */
  static final long MIN_SAVED_BYTES = 1 << 20;

  /** Replaying a byte of log takes about as long as writing this many bytes of a snapshot. */
  static final int REPLAY_COST = 32;

  private final RaftState state;
  private @Nullable SnapshotMeta current;
  private @Nullable SnapshotMeta installing;
  private boolean taking;
  private boolean requested;

  /** The last attempt to take a snapshot has failed. */
  private boolean hasFailed;

  /** The snapshot that is being taken keeps no trailing entries, because memory is short. */
  private boolean isReleasing;

  /** The file of {@link #current} cannot be read. */
  private boolean damaged;

  private long notBeforeMs;
  private long bytesSinceLast;

  Snapshotter(RaftState state, @Nullable SnapshotMeta recovered) {
    this.state = state;
    current = recovered;
    bytesSinceLast = recovered == null ? headStartBytes(null) : 0;
  }

  /**
   * Nodes apply the same log and would all take their snapshots at the same entry, which slows all
   * disks at once. So each one begins its count at a different point in the interval, by its
   * position among the members.
   *
   * @param origin the node whose snapshot this one continues, null for the first member
   */
  private long headStartBytes(@Nullable NodeId origin) {
    List<NodeId> members = List.copyOf(state.configurations.current().members().keySet());
    int position = members.indexOf(state.self());
    if (position < 0) {
      return 0;
    }
    int distance = position - (origin == null ? 0 : Math.max(0, members.indexOf(origin)));
    return state.settings.snapshots().intervalBytes()
        / members.size()
        * Math.floorMod(distance, members.size());
  }

  /** The snapshot that a restart begins with, or null. */
  @Nullable SnapshotMeta current() {
    return current;
  }

  boolean isInstalling() {
    return installing != null;
  }

  boolean isTaking() {
    return taking;
  }

  /**
   * True if the log has outgrown its limit, so that this node accepts no entries until it has a new
   * snapshot. Only committed entries count, because this node can compact them without help.
   * Uncommitted entries could need one more entry, a new leader's no-op, to be committed.
   */
  boolean isLogFull() {
    long beyondWindows =
        state.log.memoryBytes(coveredIndex(), state.commitIndex())
            - MAX_WINDOWS_WHILE_TAKING * state.settings.maxInFlightBytes();
    return beyondWindows / MAX_DELAYED_INTERVALS >= state.settings.snapshots().intervalBytes();
  }

  /** True if the log is full, and may stay so because this node cannot write a snapshot. */
  boolean isStuck() {
    return hasFailed && isLogFull();
  }

  private long coveredIndex() {
    return current == null ? 0 : current.lastIndex();
  }

  /** The entries after index {@code after}, up to {@code to}, were applied. */
  void applied(long after, long to) {
    bytesSinceLast += state.log.memoryBytes(after, to);
  }

  // ---- taking a snapshot ----

  void request() {
    requested = true;
    notBeforeMs = 0;
  }

  /** Starts a snapshot if writing it costs less than the replay that it saves. */
  void shortenRestart() {
    if (!state.role().isSendingSnapshot()) {
      startIfWorthIt();
    }
  }

  /**
   * Frees memory: removes the trailing entries, and starts a snapshot that keeps none. A short log
   * stays, so that a node whose heap remains full does not write its state again and again.
   */
  void releaseLog() {
    state.log.compactTo(coveredIndex());
    startIfWorthIt();
    isReleasing = taking;
  }

  private void startIfWorthIt() {
    long worthBytes =
        Math.max(MIN_SAVED_BYTES, current == null ? 0 : current.bytes() / REPLAY_COST);
    if (!taking
        && !isInstalling()
        && state.log.memoryBytes(coveredIndex(), state.appliedIndex()) >= worthBytes) {
      start();
      // All nodes of a quiet cluster do this at the same entry, so they need their distance again.
      bytesSinceLast = headStartBytes(null);
    }
  }

  /**
   * Replaces the current snapshot, whose file cannot be read, even if nothing was applied since:
   * the state machine still has its state.
   */
  void replaceDamaged() {
    damaged = true;
    requested = true;
  }

  /** Called at the end of every step, after {@link RaftState#applyCommitted}. */
  void startIfDue() {
    boolean due =
        requested || bytesSinceLast >= state.settings.snapshots().intervalBytes() || isLogFull();
    if (!due
        || taking
        || isInstalling()
        || state.timeoutClockMs() < notBeforeMs
        || isDelayedByTransfer()) {
      return;
    }
    requested = false;
    long index = state.appliedIndex();
    long covered = coveredIndex();
    if (index < covered || (index == covered && !damaged)) {
      return;
    }
    start();
  }

  private void start() {
    long index = state.appliedIndex();
    taking = true;
    isReleasing = false;
    notBeforeMs = damaged ? state.timeoutClockMs() + RETRY_DELAY_MS : 0;
    bytesSinceLast = 0;
    state.emit(
        new Output.StartSnapshot(
            index, state.log.term(index), state.log.timeMs(index), state.configurations.at(index)));
  }

  /**
   * A follower that installs a snapshot needs the log after it, so the next one waits. Not forever:
   * the follower may be unable to finish, and the log fills this node's memory.
   */
  private boolean isDelayedByTransfer() {
    return !requested
        && !isLogFull()
        && state.role().isSendingSnapshot()
        && bytesSinceLast / MAX_DELAYED_INTERVALS < state.settings.snapshots().intervalBytes();
  }

  /** Tries again after a while. The log grows meanwhile, until it is full. */
  void takeFailed() {
    taking = false;
    hasFailed = true;
    requested = true;
    notBeforeMs = state.timeoutClockMs() + RETRY_DELAY_MS;
  }

  /** The snapshot is durable. Compacts the log, but keeps some entries for slow followers. */
  void taken(SnapshotMeta snapshot) {
    taking = false;
    long covered = coveredIndex();
    if (snapshot.lastIndex() < covered || isInstalling()) {
      // A replacement has the same file name as the current snapshot, so it must stay.
      if (snapshot.lastIndex() != covered) {
        state.emit(new Output.DiscardSnapshot(snapshot));
      }
      return;
    }
    Invariant.check(
        snapshot.lastIndex() <= state.appliedIndex(),
        "a snapshot has only applied entries (last index, applied)",
        snapshot.lastIndex(),
        state.appliedIndex());
    compactTo(snapshot);
  }

  // ---- installing a snapshot ----

  /** Installs a completely received snapshot. Returns false if the log has caught up with it. */
  boolean install(SnapshotMeta snapshot) {
    if (isInstalling() || snapshot.lastIndex() <= state.appliedIndex()) {
      return false;
    }
    installing = snapshot;
    state.emit(new Output.InstallSnapshot(snapshot));
    return true;
  }

  /**
   * The state machine has the snapshot's state. Adjusts the log, the configuration and the commit
   * index. Entries after the snapshot are kept only if the log agrees with it (§7).
   */
  boolean installed(SnapshotMeta snapshot) {
    if (!snapshot.equals(installing)) {
      return false;
    }
    installing = null;
    RaftLog log = state.log;
    if (!log.matches(snapshot.lastIndex(), snapshot.lastTerm())) {
      Invariant.check(
          state.role().role() != RaftStatus.Role.LEADER,
          "a leader has every committed entry (snapshot, last index)",
          snapshot.lastIndex(),
          log.lastIndex());
      if (log.lastIndex() >= snapshot.lastIndex()) {
        state.truncateFrom(snapshot.lastIndex());
      }
      state.durability.replaceLog();
      log.resetTo(snapshot);
      // The configurations of the replaced log are void too (openraft#1808).
      state.configurations.truncatedFrom(0);
    }
    compactTo(snapshot);
    state.resetTo(snapshot);
    bytesSinceLast = headStartBytes(state.role().leader());
    return true;
  }

  void installFailed(SnapshotMeta snapshot) {
    if (snapshot.equals(installing)) {
      installing = null;
    }
  }

  private void compactTo(SnapshotMeta snapshot) {
    current = snapshot;
    damaged = false;
    hasFailed = false;
    state.log.compactTo(isReleasing ? snapshot.lastIndex() : baseOfTrailingEntries(snapshot));
    state.configurations.resetTo(snapshot);
    state.durability.compacted(snapshot);
  }

  /** The index after which the snapshot's last entries are within both limits, count and bytes. */
  private long baseOfTrailingEntries(SnapshotMeta snapshot) {
    RaftSettings.SnapshotSettings limits = state.settings.snapshots();
    long last = snapshot.lastIndex();
    long base = Math.max(state.log.baseIndex(), last - limits.trailingEntries());
    while (state.log.memoryBytes(base, last) > limits.trailingBytes()) {
      base++;
    }
    return base;
  }

  /**
   * The leader's side of a transfer to one follower: reads a chunk, sends it and waits for the
   * response, which says where to continue. Sends a chunk again after the longest election timeout.
   * The transfer ends when the follower confirms the installed snapshot with {@link
   * Message.AppendSucceeded}.
   */
  static final class ChunkSender {
    private final RaftState state;
    private final NodeId to;
    private SnapshotMeta snapshot;
    private long offset;
    private boolean reading;

    /** The follower has received the whole snapshot once. */
    private boolean sentAll;

    private long lastActionMs;

    ChunkSender(RaftState state, NodeId to) {
      this.state = state;
      this.to = to;
      snapshot = currentSnapshot(state);
      read(0);
    }

    SnapshotMeta snapshot() {
      return snapshot;
    }

    void chunkRead(Input.ChunkRead chunk) {
      if (reading && chunk.snapshot().equals(snapshot) && chunk.offset() == offset) {
        reading = false;
        lastActionMs = state.timeoutClockMs();
        state.send(
            to,
            new Message.SnapshotChunk(
                state.term(),
                snapshot,
                offset,
                chunk.data(),
                ChunkReceiver.checksum(chunk.data())));
      }
    }

    /** Continues with the latest snapshot, or with a new one if this is the latest. */
    void unreadable(SnapshotMeta unreadable) {
      if (unreadable.equals(snapshot) && !restartWithNewer()) {
        state.snapshotter.replaceDamaged();
      }
    }

    /**
     * The follower expects the chunk at {@code nextOffset}. If that one is in flight, the response
     * is a duplicate: following it would send every later chunk twice.
     */
    void acknowledged(long snapshotIndex, long nextOffset) {
      boolean isCurrent = snapshotIndex == snapshot.lastIndex() && nextOffset <= snapshot.bytes();
      if (!isCurrent || reading || nextOffset == offset) {
        return;
      }
      if (nextOffset == snapshot.bytes()) {
        sentAll = true;
        offset = nextOffset;
        lastActionMs = state.timeoutClockMs();
      } else if (!sentAll || !restartWithNewer()) {
        read(nextOffset);
      }
    }

    /**
     * Repeats what was not acknowledged. After the last chunk the follower may still be installing.
     * It then ignores the first chunk of the same snapshot, but accepts it if it must start again.
     */
    void tick() {
      if (state.timeoutClockMs() - lastActionMs >= state.settings.electionTimeoutMaxMs()) {
        read(offset == snapshot.bytes() ? 0 : offset);
      }
    }

    private boolean restartWithNewer() {
      SnapshotMeta latest = currentSnapshot(state);
      if (latest.equals(snapshot)) {
        return false;
      }
      snapshot = latest;
      sentAll = false;
      read(0);
      return true;
    }

    private void read(long from) {
      offset = from;
      reading = true;
      lastActionMs = state.timeoutClockMs();
      state.emit(
          new Output.ReadChunk(to, snapshot, offset, state.settings.snapshots().chunkBytes()));
    }

    private static SnapshotMeta currentSnapshot(RaftState state) {
      @Nullable SnapshotMeta current = state.snapshotter.current();
      if (current == null) {
        throw new Invariant.ViolationException(
            "broken invariant: a compacted log has a snapshot (base "
                + state.log.baseIndex()
                + ")");
      }
      return current;
    }
  }

  /**
   * The follower's side of a transfer, for one leader. Writes the chunks in order and responds with
   * the next offset that it expects. That also handles lost, repeated and late chunks.
   */
  static final class ChunkReceiver {
    private final RaftState state;
    private final Follower.AppendHandler appendHandler;
    private @Nullable SnapshotMeta receiving;
    private long writtenBytes;

    /** The end of the chunk that is being written, or -1. */
    private long writingTo = -1;

    ChunkReceiver(RaftState state, Follower.AppendHandler appendHandler) {
      this.state = state;
      this.appendHandler = appendHandler;
    }

    void chunk(NodeId leader, Message.SnapshotChunk chunk) {
      SnapshotMeta snapshot = chunk.snapshot();
      if (snapshot.lastIndex() <= state.appliedIndex()) {
        appendHandler.acknowledgeCommitted(leader, snapshot.lastIndex());
        return;
      }
      if (state.snapshotter.isInstalling() || !isValid(chunk)) {
        return;
      }
      if (!snapshot.equals(receiving)) {
        receiving = snapshot;
        writtenBytes = 0;
        writingTo = -1;
      }
      if (writingTo >= 0) {
        return;
      }
      if (chunk.offset() != writtenBytes) {
        acknowledge(leader);
        return;
      }
      writingTo = chunk.offset() + chunk.data().size();
      state.emit(new Output.WriteChunk(snapshot, chunk.offset(), chunk.data()));
    }

    void written(NodeId leader, Input.ChunkWritten chunk) {
      if (!chunk.snapshot().equals(receiving) || chunk.nextOffset() != writingTo) {
        return;
      }
      writtenBytes = writingTo;
      writingTo = -1;
      SnapshotMeta snapshot = chunk.snapshot();
      acknowledge(leader);
      if (writtenBytes == snapshot.bytes()) {
        receiving = null;
        if (!state.snapshotter.install(snapshot)) {
          appendHandler.acknowledgeCommitted(
              leader, Math.min(snapshot.lastIndex(), state.appliedIndex()));
        }
      }
    }

    /** A chunk could not be written or the snapshot not be installed. The transfer starts again. */
    void failed(SnapshotMeta snapshot) {
      if (snapshot.equals(receiving)) {
        receiving = null;
        writingTo = -1;
      }
    }

    private void acknowledge(NodeId leader) {
      SnapshotMeta snapshot = receiving;
      if (snapshot != null) {
        state.send(
            leader,
            new Message.SnapshotChunkResponse(state.term(), snapshot.lastIndex(), writtenBytes));
      }
    }

    static int checksum(Bytes data) {
      CRC32C crc = new CRC32C();
      crc.update(data.unsafeArray());
      return (int) crc.getValue();
    }

    /** True if the chunk is undamaged, within the file, and not empty unless the file is. */
    private static boolean isValid(Message.SnapshotChunk chunk) {
      int size = chunk.data().size();
      long bytes = chunk.snapshot().bytes();
      return chunk.offset() >= 0
          && size <= bytes - chunk.offset()
          && (size > 0 || bytes == 0)
          && checksum(chunk.data()) == chunk.checksum();
    }
  }
}
