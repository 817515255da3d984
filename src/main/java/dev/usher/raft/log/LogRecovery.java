package dev.usher.raft.log;

import dev.usher.raft.GroupId;
import dev.usher.raft.RecoveredState;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all segments of a log and recovers its groups. Deletes a torn tail, which a crash leaves
 * behind. Continues after damaged records, and reports them to every group that they may have
 * belonged to; see {@link GroupRecovery}.
 */
final class LogRecovery {
  private static final Logger log = LoggerFactory.getLogger(LogRecovery.class);

  private final Disk disk;
  private final Path directory;
  private final WriteAheadLog.LogSettings settings;
  private final Map<GroupId, GroupRecovery> groups = new TreeMap<>();
  private final List<Segment.LastIndexes> sealed = new ArrayList<>();
  private Segment.LastIndexes current = new Segment.LastIndexes(0);
  private boolean lacksOldSegments;
  private boolean hasHoles;

  /** The position in the log, for messages. */
  private String lastIntact = "before the first record";

  LogRecovery(Disk disk, Path directory, WriteAheadLog.LogSettings settings) {
    this.disk = disk;
    this.directory = directory;
    this.settings = settings;
  }

  /** Reads all segments and returns the one to continue in. */
  Segment recover() throws IOException {
    List<Long> numbers = segmentNumbers();
    if (numbers.isEmpty()) {
      return allocate(1);
    }
    lacksOldSegments = numbers.getFirst() > 1;
    int last = lastWithRecords(numbers);
    for (int i = 0; i < last; i++) {
      checkForGap(numbers, i);
      readWhole(numbers.get(i));
    }
    checkForGap(numbers, last);
    return resume(Segment.open(disk, directory, numbers.get(last)));
  }

  Map<GroupId, GroupRecovery> groups() {
    return groups;
  }

  /** The last indexes of the older segments, oldest first. */
  List<Segment.LastIndexes> sealed() {
    return sealed;
  }

  /** The last indexes of the segment in which the log continues. */
  Segment.LastIndexes current() {
    return current;
  }

  /** True if durable records are damaged. A group without records may have had some. */
  boolean hasHoles() {
    return hasHoles;
  }

  private Segment allocate(long number) throws IOException {
    try {
      current = new Segment.LastIndexes(number);
      return Segment.allocate(disk, directory, number, settings.segmentBytes());
    } catch (IOException e) {
      throw new WriteAheadLog.DiskFullException(directory, settings.segmentBytes(), e);
    }
  }

  private List<Long> segmentNumbers() throws IOException {
    return disk.list(directory).stream()
        .map(Segment::numberOf)
        .filter(OptionalLong::isPresent)
        .map(OptionalLong::getAsLong)
        .sorted()
        .toList();
  }

  /** Later segments are empty: they are allocated in advance. */
  private int lastWithRecords(List<Long> numbers) throws IOException {
    for (int i = numbers.size() - 1; i > 0; i--) {
      try (Segment segment = Segment.open(disk, directory, numbers.get(i))) {
        ByteBuffer content = segment.readAll();
        if (segment.isHeaderIntact(content)
            && LogRecord.RecordCodec.isValid(content, Segment.HEADER_BYTES, segment.number())) {
          return i;
        }
        boolean[] found = new boolean[1];
        new Segment.RecordScanner(content, segment.number())
            .scan(
                new Segment.RecordScanner.Visitor() {
                  @Override
                  public void record(int offset, LogRecord.GroupRecord record) {
                    found[0] = true;
                  }

                  @Override
                  public void hole(int from, int to) {
                    found[0] = true;
                  }
                });
        if (found[0]) {
          return i;
        }
      }
    }
    return 0;
  }

  private void checkForGap(List<Long> numbers, int i) {
    if (i > 0 && numbers.get(i) != numbers.get(i - 1) + 1) {
      long missing = numbers.get(i - 1) + 1;
      hole(directory.resolve(Segment.name(missing)), 0, "the file is missing");
    }
  }

  private void readWhole(long number) throws IOException {
    try (Segment segment = Segment.open(disk, directory, number)) {
      Segment.RecordScanner.Result result = scan(segment, segment.readAll());
      if (result.ending() != Segment.RecordScanner.Ending.SEALED) {
        hole(segment.file(), result.end(), "segment ends early, but later segments have records");
      }
      sealed.add(current);
    }
  }

  private Segment resume(Segment segment) throws IOException {
    ByteBuffer content = segment.readAll();
    Segment.RecordScanner.Result result = scan(segment, content);
    if (result.ending() == Segment.RecordScanner.Ending.SEALED) {
      segment.close();
      sealed.add(current);
      return allocate(segment.number() + 1);
    }
    segment.upgradeFormat();
    segment.continueAt(result.end());
    if (result.ending() == Segment.RecordScanner.Ending.TORN) {
      log.warn(
          "removed incomplete records of a crash: file={} offset={} bytes={} {}; they were never"
              + " acknowledged",
          segment.file(),
          result.end(),
          result.used() - result.end(),
          lastIntact);
      // Otherwise valid records among them could be read as a continuation later.
      segment.clearTail(result.used());
    }
    return segment;
  }

  private Segment.RecordScanner.Result scan(Segment segment, ByteBuffer content)
      throws IOException {
    current = new Segment.LastIndexes(segment.number());
    if (!segment.isHeaderIntact(content)) {
      log.error(
          "log damaged: file={} offset=0 segment header; the records are still read",
          segment.file());
    }
    int[] intact = {Segment.HEADER_BYTES};
    try {
      return new Segment.RecordScanner(content, segment.number())
          .scan(
              new Segment.RecordScanner.Visitor() {
                @Override
                public void record(int offset, LogRecord.GroupRecord record)
                    throws WriteAheadLog.CorruptLogException {
                  intact[0] = offset;
                  add(segment.file(), offset, record);
                }

                @Override
                public void hole(int from, int to) {
                  LogRecovery.this.hole(segment.file(), from, to - from + " bytes");
                }
              });
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new WriteAheadLog.CorruptLogException(
          segment.file(), intact[0], lastIntact, "invalid record (" + e.getMessage() + ")");
    }
  }

  private void add(Path file, int offset, LogRecord.GroupRecord record)
      throws WriteAheadLog.CorruptLogException {
    GroupId group = record.group();
    GroupRecovery image =
        groups.computeIfAbsent(group, name -> new GroupRecovery(lacksOldSegments, hasHoles));
    try {
      image.add(record);
    } catch (IllegalStateException e) {
      throw new WriteAheadLog.CorruptLogException(
          file, offset, "group=" + group, String.valueOf(e.getMessage()));
    }
    current.add(record);
    lastIntact = "after group=" + group + " index=" + image.lastIndex();
  }

  private void hole(Path file, long offset, String problem) {
    hasHoles = true;
    groups.values().forEach(GroupRecovery::hole);
    log.error(
        "log damaged: file={} offset={} {}: {}; the node fetches what it lacks from its peers",
        file,
        offset,
        lastIntact,
        problem);
  }

  /**
   * Adds the terms and votes that the log lacks.
   *
   * @throws WriteAheadLog.CorruptLogException if a vote may be lost, or the copies contradict each
   *     other
   */
  void addVotes(VoteFile votes) throws WriteAheadLog.CorruptLogException {
    if (hasHoles && !votes.isComplete()) {
      throw new WriteAheadLog.CorruptLogException(
          votes.file(), 0, lastIntact, "both the log and the copy of the votes are damaged");
    }
    for (Map.Entry<GroupId, RecoveredState.HardState> copy : votes.states().entrySet()) {
      GroupRecovery image =
          groups.computeIfAbsent(
              copy.getKey(), name -> new GroupRecovery(lacksOldSegments, hasHoles));
      if (!image.addVote(copy.getValue())) {
        throw new WriteAheadLog.CorruptLogException(
            votes.file(),
            0,
            "group=" + copy.getKey() + " term=" + copy.getValue().term(),
            "two votes in one term");
      }
    }
  }
}
