package dev.usher.raft.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.Output;
import dev.usher.raft.RecoveredState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of a node, shared by all its groups. Everything that the groups append
 * between two calls of {@link #sync} costs one fsync.
 *
 * <p>Guarantees:
 *
 * <ul>
 *   <li>When {@link #sync} returns, everything appended before is durable.
 *   <li>After a crash, {@link #open} recovers a prefix of what was appended, with at least
 *       everything that was synced.
 *   <li>If durable records are damaged, {@link #open} recovers the intact entries before them and
 *       reports how far the group's log had reached, also for the last batch. It deletes nothing.
 *       Terms and votes have a second copy ({@link VoteFile}).
 *   <li>After a failed write or fsync the log is closed and every later call throws.
 * </ul>
 *
 * <p>The log is a chain of segment files. A segment is deleted when every group has a snapshot that
 * covers its entries there. Not thread-safe.
 */
public final class WriteAheadLog implements Closeable {
  /**
   * The settings of a log.
   *
   * @param segmentBytes size of a segment file, 4 KiB to 1 GiB. An entry must fit into one segment
   * @param allocator creates and deletes segments in the background
   * @param isJoiner a directory created now belongs to a node that waits to be added to the
   *     cluster; see {@link DataDirectoryId}
   */
  public record LogSettings(int segmentBytes, Executor allocator, boolean isJoiner) {
    public static final int DEFAULT_SEGMENT_BYTES = 64 << 20;

    private static final int MIN_SEGMENT_BYTES = 4 << 10;
    private static final int MAX_SEGMENT_BYTES = 1 << 30;

    public LogSettings {
      if (segmentBytes < MIN_SEGMENT_BYTES || segmentBytes > MAX_SEGMENT_BYTES) {
        throw new IllegalArgumentException(
            "invalid size of a log segment: "
                + segmentBytes
                + " bytes, need "
                + MIN_SEGMENT_BYTES
                + " to "
                + MAX_SEGMENT_BYTES);
      }
    }

    /** For a founding node. */
    public LogSettings(int segmentBytes, Executor allocator) {
      this(segmentBytes, allocator, false);
    }

    public static LogSettings defaults(Executor allocator) {
      return new LogSettings(DEFAULT_SEGMENT_BYTES, allocator);
    }
  }

  private static final String LOCK_FILE = "lock";
  private static final String DIRECTORY_ID_FILE = "directory-id";

  private final Closeable lock;
  private final DataDirectoryId directoryId;
  private final SegmentChain chain;
  private final VoteFile votes;
  private final boolean hasHoles;
  private final Map<GroupId, RecoveredState> recovered = new HashMap<>();
  private final Map<GroupId, GroupWriter> groups = new TreeMap<>();
  private final SegmentChain.RecordBuffer pending = new SegmentChain.RecordBuffer();
  private boolean votesChanged;
  private boolean hasNewSnapshot;
  private @Nullable LogFailedException failure;

  private WriteAheadLog(
      Closeable lock,
      DataDirectoryId directoryId,
      SegmentChain chain,
      VoteFile votes,
      LogRecovery recovery) {
    this.lock = lock;
    this.directoryId = directoryId;
    this.chain = chain;
    this.votes = votes;
    this.hasHoles = recovery.hasHoles();
    recovery.groups().forEach((group, image) -> recovered.put(group, image.recovered()));
    recovered.forEach((group, found) -> groups.put(group, new GroupWriter(group, found)));
  }

  /**
   * Opens the log in a directory, or creates it.
   *
   * @throws Disk.DirectoryInUseException if another process uses the directory
   * @throws CorruptLogException if a vote may be lost, or the records contradict each other
   * @throws UnsupportedFormatException if a newer version of this program wrote the log
   * @throws DiskFullException if there is no space for the first segment
   */
  public static WriteAheadLog open(Disk disk, Path directory, LogSettings settings)
      throws IOException {
    disk.createDirectories(directory);
    Closeable lock = disk.lock(directory.resolve(LOCK_FILE));
    try {
      DataDirectoryId directoryId =
          directoryId(disk, directory.resolve(DIRECTORY_ID_FILE), settings.isJoiner());
      LogRecovery recovery = new LogRecovery(disk, directory, settings);
      Segment current = recovery.recover();
      VoteFile votes = openVotes(disk, directory, settings);
      recovery.addVotes(votes);
      SegmentChain chain = new SegmentChain(disk, directory, settings, recovery, current);
      WriteAheadLog log = new WriteAheadLog(lock, directoryId, chain, votes, recovery);
      if (recovery.hasHoles()) {
        // A torn write right after the damage would hide it.
        log.writeReached();
      }
      if (!log.hardStates().equals(votes.states())) {
        // A crash occurred between writing the log and the copy. The vote counts from now on, so
        // both must have it.
        votes.write(log.hardStates());
      }
      return log;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Reads the log of a stopped node. Terms and votes may be missing: it also reads a log with which
   * a node must not start.
   *
   * @param disk not changed if it is a {@link ReadOnlyDisk}
   * @throws Disk.DirectoryInUseException if the node runs
   */
  public static SortedMap<GroupId, RecoveredState> read(Disk disk, Path directory)
      throws IOException {
    try (Closeable whileReading = disk.lock(directory.resolve(LOCK_FILE))) {
      LogRecovery recovery =
          new LogRecovery(
              disk, directory, new LogSettings(LogSettings.MIN_SEGMENT_BYTES, Runnable::run));
      recovery.recover().close();
      SortedMap<GroupId, RecoveredState> groups = new TreeMap<>();
      recovery.groups().forEach((group, image) -> groups.put(group, image.recovered()));
      return groups;
    }
  }

  private static VoteFile openVotes(Disk disk, Path directory, LogSettings settings)
      throws IOException {
    try {
      return VoteFile.open(disk, directory);
    } catch (CorruptLogException | UnsupportedFormatException e) {
      throw e;
    } catch (IOException e) {
      throw new DiskFullException(directory, settings.segmentBytes(), e);
    }
  }

  private static DataDirectoryId directoryId(Disk disk, Path file, boolean isJoiner)
      throws IOException {
    Optional<byte[]> existing = disk.read(file);
    if (existing.isPresent()) {
      return new DataDirectoryId(new String(existing.get(), US_ASCII).strip());
    }
    String unique = UUID.randomUUID().toString();
    DataDirectoryId created =
        isJoiner ? DataDirectoryId.ofJoiner(unique) : DataDirectoryId.ofFounder(unique);
    disk.writeAtomically(file, (created + "\n").getBytes(US_ASCII));
    return created;
  }

  public DataDirectoryId directoryId() {
    return directoryId;
  }

  /** The groups that have records in the log. */
  public Set<GroupId> groups() {
    return new TreeSet<>(groups.keySet());
  }

  /** The state recovered for a group by {@link #open}. Call once: the log then releases it. */
  public RecoveredState takeRecovered(GroupId group) {
    writer(group);
    RecoveredState state = recovered.remove(group);
    return state == null ? emptyState() : state;
  }

  /** The snapshot named by {@link #takeRecovered} is damaged. Returns the state without it. */
  public RecoveredState snapshotLost(GroupId group) {
    return writer(group).snapshotLost();
  }

  /** A group without records is new, unless its records may have been in a damaged part. */
  private RecoveredState emptyState() {
    return hasHoles
        ? new RecoveredState(
            RecoveredState.HardState.INITIAL,
            Optional.empty(),
            List.of(),
            OptionalLong.of(Long.MAX_VALUE))
        : RecoveredState.EMPTY;
  }

  private GroupWriter writer(GroupId group) {
    return groups.computeIfAbsent(group, id -> new GroupWriter(id, emptyState()));
  }

  /**
   * Appends a group's next write. It is durable after {@link #sync}.
   *
   * @throws IllegalArgumentException if it does not continue the group's log, or an entry does not
   *     fit into a segment
   */
  public void append(GroupId group, Output.Persist persist) throws LogFailedException {
    checkNotFailed();
    writer(group).write(persist, pending, chain.maxRecordBytes());
    votesChanged |= persist.hardState().isPresent();
    hasNewSnapshot |= persist.compaction().isPresent();
  }

  /** Deletes the mark that a group's log is damaged. Durable after {@link #sync}. */
  public void repaired(GroupId group) throws LogFailedException {
    checkNotFailed();
    writer(group).repaired(pending);
  }

  /**
   * Makes everything appended so far durable. Needs one fsync, and more only at the end of a
   * segment, after a change of a term or vote, and when old segments are deleted.
   *
   * @throws LogFailedException if a write or fsync fails. The log is then closed
   */
  public void sync() throws LogFailedException {
    checkNotFailed();
    Path file = chain.file();
    try {
      writePending();
      if (votesChanged) {
        file = votes.file();
        votes.write(hardStates());
        votesChanged = false;
      }
      if (hasNewSnapshot) {
        file = chain.file();
        deleteOldSegments();
        hasNewSnapshot = false;
      }
    } catch (LogFailedException e) {
      throw fail(e);
    } catch (IOException | RuntimeException e) {
      throw fail(
          new LogFailedException(
              "cannot write to the log: file="
                  + file
                  + " ("
                  + e.getMessage()
                  + "): check the disk, then restart the node",
              e));
    }
  }

  /**
   * Begins a new segment if there is space for one. The older ones can be deleted as soon as every
   * group has a snapshot of everything it has appended so far.
   */
  public void startNextSegment() throws LogFailedException {
    sync();
    try {
      chain.rollEarly();
    } catch (IOException | RuntimeException e) {
      throw fail(
          new LogFailedException(
              "cannot begin a new log segment after " + chain.file() + " (" + e.getMessage() + ")",
              e));
    }
  }

  private void writePending() throws IOException {
    if (pending.count() > 0) {
      writeReached();
    }
  }

  /** Writes the pending records, and how far each group's log has reached. */
  private void writeReached() throws IOException {
    groups.values().forEach(group -> group.reached(pending));
    chain.write(pending);
  }

  private Map<GroupId, RecoveredState.HardState> hardStates() {
    Map<GroupId, RecoveredState.HardState> states = new TreeMap<>();
    groups.forEach((group, state) -> states.put(group, state.hardState()));
    return states;
  }

  private void deleteOldSegments() throws IOException {
    int count = chain.countDeletable(this::baseIndex);
    if (count > 0) {
      groups.values().forEach(group -> group.carryForward(pending));
      writePending();
      chain.deleteOldest(count);
    }
  }

  private long baseIndex(GroupId group) {
    return writer(group).baseIndex();
  }

  /** The segment that is being written. */
  public Path file() {
    return chain.file();
  }

  /**
   * The groups that need a snapshot so that the oldest segment can be deleted. Empty while there
   * are at most {@code maxSegments} old segments.
   */
  public Set<GroupId> groupsNeedingSnapshot(int maxSegments) {
    return chain.groupsNeedingSnapshot(maxSegments, this::baseIndex);
  }

  /**
   * True if there is no disk space for another segment and the current one is half full. The rest
   * is for terms, votes and writes in flight, so no new entries should be accepted.
   */
  public boolean isLowOnSpace() {
    return chain.isLowOnSpace();
  }

  /** Tries again to allocate the next segment, in the background. */
  public void retryAllocation() {
    chain.retrySpare();
  }

  private LogFailedException fail(LogFailedException cause) {
    failure = cause;
    closeQuietly();
    return cause;
  }

  private void checkNotFailed() throws LogFailedException {
    if (failure != null) {
      throw new LogFailedException("the log is closed: " + failure.getMessage(), failure);
    }
  }

  private void closeQuietly() {
    try {
      close();
    } catch (IOException e) {
      if (failure != null) {
        failure.addSuppressed(e);
      }
    }
  }

  /** Closes the files and unlocks the directory. Appends since the last sync are lost. */
  @Override
  public void close() throws IOException {
    if (failure == null) {
      failure = new LogFailedException("close() was called", null);
    }
    try (VoteFile closedLast = votes) {
      chain.close();
    } finally {
      lock.close();
    }
  }

  /**
   * Durable records are damaged, and terms or votes may be lost. The node must not start with this
   * log. Nothing was changed on disk.
   */
  static final class CorruptLogException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * @param offset of the damaged record, in bytes from the start of the file
     * @param position of the damage in the log, as far as it is known
     * @param problem what is wrong with the record
     */
    public CorruptLogException(Path file, long offset, String position, String problem) {
      super(
          "log damaged: file="
              + file
              + " offset="
              + offset
              + " "
              + position
              + ": "
              + problem
              + "; nothing was changed. Restore the data directory from a backup, or remove the"
              + " node from the cluster and add it again with an empty one");
    }
  }

  /**
   * A write or fsync failed. It is unknown what is on disk until the node restarts: repeating the
   * fsync could succeed although data was lost.
   */
  public static class LogFailedException extends IOException {
    private static final long serialVersionUID = 1;

    public LogFailedException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  static final class DiskFullException extends LogFailedException {
    private static final long serialVersionUID = 1;

    public DiskFullException(Path directory, long segmentBytes, IOException cause) {
      super(
          "no disk space for a log segment of "
              + segmentBytes
              + " bytes in "
              + directory
              + " ("
              + cause.getMessage()
              + "): free disk space, then restart the node",
          cause);
    }
  }
}
