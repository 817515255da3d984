package dev.usher.raft.log;

import dev.usher.raft.GroupId;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of a log: sealed ones, the current one, and a spare that is allocated in advance.
 */
final class SegmentChain implements Closeable {
  private static final Logger log = LoggerFactory.getLogger(SegmentChain.class);

  private final Disk disk;
  private final Path directory;
  private final WriteAheadLog.LogSettings settings;
  private final ArrayDeque<Segment.LastIndexes> sealed;
  private Segment current;
  private Segment.LastIndexes currentIndexes;
  private CompletableFuture<Segment> spare;
  private boolean isLowOnSpace;

  // Segments are deleted oldest first. Deletion stops after a failure, or the log would have a gap.
  private CompletableFuture<Void> deleting = CompletableFuture.completedFuture(null);

  /** Continues the recovered log in {@code current}. */
  SegmentChain(
      Disk disk,
      Path directory,
      WriteAheadLog.LogSettings settings,
      LogRecovery recovery,
      Segment current) {
    this.disk = disk;
    this.directory = directory;
    this.settings = settings;
    this.sealed = new ArrayDeque<>(recovery.sealed());
    this.currentIndexes = recovery.current();
    this.current = current;
    this.spare = prepareSpare();
  }

  int maxRecordBytes() {
    return settings.segmentBytes() - Segment.HEADER_BYTES - LogRecord.RecordCodec.SEAL_BYTES;
  }

  Path file() {
    return current.file();
  }

  /**
   * Writes the records durably, with one fsync per segment that they need.
   *
   * @param pending ends with a record that may be repeated
   */
  void write(RecordBuffer pending) throws IOException {
    int from = 0;
    while (from < pending.count()) {
      int records = pending.countFitting(from, current.freeBytes());
      if (records == 0) {
        roll();
      } else if (from + records == pending.count()
          && Segment.isAtSectorEnd(current.end() + pending.bytes(from, records))) {
        pending.repeatLast();
      } else {
        current.write(pending.batch(from, records, current.number(), current.end()));
        pending.addLastIndexes(from, records, currentIndexes);
        from += records;
      }
    }
    pending.clear();
  }

  /**
   * Starts the next segment before this one is full. Does nothing if this one is empty, or if the
   * next one is not allocated.
   */
  void rollEarly() throws IOException {
    if (current.end() > Segment.HEADER_BYTES
        && spare.isDone()
        && !spare.isCompletedExceptionally()) {
      roll();
    }
  }

  /** Starts the next segment. Its first record is written only when the seal is durable. */
  private void roll() throws IOException {
    RecordBuffer seal = new RecordBuffer();
    seal.add(new LogRecord.Sealed());
    current.write(seal.batch(0, 1, current.number(), current.end()));
    Segment next = takeSpare();
    current.close();
    sealed.addLast(currentIndexes);
    current = next;
    currentIndexes = new Segment.LastIndexes(next.number());
    spare = prepareSpare();
  }

  /** The number of oldest segments that no group still needs. */
  int countDeletable(ToLongFunction<GroupId> baseIndex) {
    int count = 0;
    for (Segment.LastIndexes segment : sealed) {
      if (!segment.neededBy(baseIndex).isEmpty()) {
        break;
      }
      count++;
    }
    return count;
  }

  /** Deletes the oldest segments in the background. */
  void deleteOldest(int count) {
    List<Path> files = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      files.add(directory.resolve(Segment.name(sealed.removeFirst().number())));
    }
    deleting = deleting.thenRunAsync(() -> files.forEach(this::delete), settings.allocator());
  }

  private void delete(Path file) {
    try {
      disk.delete(file);
    } catch (IOException e) {
      log.warn(
          "cannot delete an old log segment, will retry after a restart: file={} cause={}",
          file,
          e.getMessage());
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The groups that need the oldest segment, if there are more than {@code maxSegments} old ones.
   */
  Set<GroupId> groupsNeedingSnapshot(int maxSegments, ToLongFunction<GroupId> baseIndex) {
    return sealed.size() > maxSegments ? sealed.getFirst().neededBy(baseIndex) : Set.of();
  }

  /**
   * True from when the next segment cannot be allocated and the current one is half full, until the
   * next segment exists: an allocation in progress does not count as space.
   */
  boolean isLowOnSpace() {
    boolean hasFailed = spare.isCompletedExceptionally();
    isLowOnSpace =
        isLowOnSpace
            ? hasFailed || !spare.isDone()
            : hasFailed && current.freeBytes() < settings.segmentBytes() / 2;
    return isLowOnSpace;
  }

  /** Tries again to allocate the next segment, if that failed. */
  void retrySpare() {
    if (spare.isCompletedExceptionally()) {
      spare = prepareSpare();
    }
  }

  private CompletableFuture<Segment> prepareSpare() {
    long number = current.number() + 1;
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return openOrAllocate(number);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        settings.allocator());
  }

  /** Uses a spare segment from before a restart, if there is one. */
  private Segment openOrAllocate(long number) throws IOException {
    boolean exists =
        disk.list(directory).stream().anyMatch(name -> Segment.numberOf(name).orElse(0) == number);
    if (!exists) {
      return Segment.allocate(disk, directory, number, settings.segmentBytes());
    }
    Segment segment = Segment.open(disk, directory, number);
    segment.upgradeFormat();
    return segment;
  }

  private Segment takeSpare() throws WriteAheadLog.DiskFullException {
    try {
      return spare.join();
    } catch (CompletionException allocationFailed) {
      // Disk space may have been freed since.
      try {
        return openOrAllocate(current.number() + 1);
      } catch (IOException e) {
        throw new WriteAheadLog.DiskFullException(directory, settings.segmentBytes(), e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (Segment last = current) {
      spare.handle((segment, failure) -> segment).join();
      deleting.handle((done, failure) -> true).join();
    } finally {
      if (!spare.isCompletedExceptionally()) {
        spare.join().close();
      }
    }
  }

  /** Encoded records that wait for the next sync. */
  static final class RecordBuffer {
    private static final int INITIAL_BYTES = 1 << 16;
    private static final int MAX_RETAINED_BYTES = 8 << 20;

    private ByteBuffer buffer = ByteBuffer.allocateDirect(INITIAL_BYTES);
    private int[] starts = new int[1024];
    private final List<LogRecord> records = new ArrayList<>();
    private int count;

    void add(LogRecord record) {
      int needed = LogRecord.RecordCodec.maxBytes(record);
      if (buffer.remaining() < needed) {
        grow(needed);
      }
      if (count == starts.length) {
        starts = Arrays.copyOf(starts, 2 * count);
      }
      starts[count++] = buffer.position();
      records.add(record);
      LogRecord.RecordCodec.encode(record, buffer);
    }

    int count() {
      return count;
    }

    void repeatLast() {
      add(records.getLast());
    }

    int bytes(int from, int count) {
      return end(from + count - 1) - starts[from];
    }

    /** How many records, starting with {@code from}, fit into this many bytes. */
    int countFitting(int from, int bytes) {
      int to = from;
      while (to < count && end(to) - starts[from] <= bytes) {
        to++;
      }
      return to - from;
    }

    /** One batch of records, to be written at {@code offset} of a segment. */
    ByteBuffer batch(int from, int records, long segment, int offset) {
      int first = starts[from];
      for (int i = from; i < from + records; i++) {
        LogRecord.RecordCodec.place(buffer, starts[i], segment, offset + starts[i] - first, offset);
      }
      return buffer.slice(first, end(from + records - 1) - first);
    }

    void addLastIndexes(int from, int count, Segment.LastIndexes target) {
      records.subList(from, from + count).forEach(target::add);
    }

    void clear() {
      count = 0;
      records.clear();
      if (buffer.capacity() > MAX_RETAINED_BYTES) {
        buffer = ByteBuffer.allocateDirect(INITIAL_BYTES);
      }
      buffer.clear();
    }

    private int end(int record) {
      return record + 1 < count ? starts[record + 1] : buffer.position();
    }

    private void grow(int needed) {
      int wanted = Math.max(2 * buffer.capacity(), Math.addExact(buffer.position(), needed));
      buffer = ByteBuffer.allocateDirect(wanted).put(buffer.flip());
    }
  }
}
