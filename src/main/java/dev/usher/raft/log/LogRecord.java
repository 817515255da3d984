package dev.usher.raft.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/** A record in the log. */
sealed interface LogRecord {
  sealed interface GroupRecord extends LogRecord {
    GroupId group();
  }

  record Appended(GroupId group, LogEntry entry) implements GroupRecord {}

  record Voted(GroupId group, RecoveredState.HardState hardState) implements GroupRecord {}

  /** The group's entries from this index on are deleted. */
  record Truncated(GroupId group, long fromIndex) implements GroupRecord {}

  /** The group has this snapshot. Its entries up to there may be missing. */
  record Compacted(SnapshotMeta snapshot) implements GroupRecord {
    @Override
    public GroupId group() {
      return snapshot.group();
    }
  }

  /**
   * Durable entries from {@code fromIndex} to {@code until} were found damaged. Earlier records of
   * them do not count.
   *
   * @param termBefore the term of the entry before {@code fromIndex}, or {@link #UNKNOWN_TERM}. By
   *     the Log Matching Property (§5.3), it identifies the whole intact part of the log
   */
  record Damaged(GroupId group, long fromIndex, long termBefore, LogEnd until)
      implements GroupRecord {
    /** Used after a truncation. */
    static final long UNKNOWN_TERM = -1;
  }

  /** The damaged entries were restored. */
  record Repaired(GroupId group) implements GroupRecord {}

  /**
   * How far the group's log had reached. Ends every batch, for each group, so that damage before it
   * is known exactly: by the Log Matching Property, a group that still has its last entry has lost
   * nothing.
   *
   * @param end of the log; during a repair, at least its end before the damage
   * @param commitIndex entries up to here are committed
   */
  record Reached(GroupId group, LogEnd end, long commitIndex) implements GroupRecord {}

  /**
   * The last entry of a log.
   *
   * @param term {@link #UNKNOWN_TERM} if only the index is known
   */
  record LogEnd(long index, long term) {
    static final long UNKNOWN_TERM = 0;
    static final LogEnd UNKNOWN = new LogEnd(Long.MAX_VALUE, UNKNOWN_TERM);

    /** The more up-to-date of two logs (§5.4.1), or what both may have reached if it is unknown. */
    LogEnd later(LogEnd other) {
      if (isKnown() && other.isKnown()) {
        boolean isLater = term > other.term || (term == other.term && index > other.index);
        return isLater ? this : other;
      }
      return new LogEnd(Math.max(index, other.index), UNKNOWN_TERM);
    }

    boolean isKnown() {
      return term != UNKNOWN_TERM || index == 0;
    }
  }

  /** The last record of a segment. The log continues in the next one. */
  record Sealed() implements LogRecord {}

  /**
   * The format of a record, big-endian and aligned to 8 bytes:
   *
   * <pre>
   *   0  u32  length of the body, which starts at 8
   *   4  u32  CRC32C of (segment number, offset of the record, body)
   *   8  u32  offset of the first record in this record's batch
   *  12  u8   type: 1 entry, 2 hard state, 3 truncation, 4 seal, 5 compaction, 6 damage, 7 repair,
   *               8 reached
   *  13  u8   length of the group id, then the group id (not in a seal)
   *  then     entry: u64 term, u64 index, i64 time in ms, u8 kind, payload
   *           hard state: u64 term, u8 length of the vote's node id, node id
   *           truncation: u64 first index
   *           compaction: metadata as in {@link SnapshotFormat}
   *           damage: u64 first index, u64 last index, i64 term before, u64 last term (not in format
   *           version 1)
   *           reached: u64 last index, u64 last term, u64 commit index
   * </pre>
   *
   * <p>The checksum covers the record's position, so that a misplaced record is not valid. The
   * start of the batch distinguishes a torn tail from damage; see {@link Segment.RecordScanner}.
   */
  final class RecordCodec {
    static final int ALIGNMENT = 8;
    static final int HEADER_BYTES = 8;
    static final int SEAL_BYTES = 16;

    private static final int MIN_BODY_BYTES = 6;
    private static final byte ENTRY = 1;
    private static final byte HARD_STATE = 2;
    private static final byte TRUNCATION = 3;
    private static final byte SEAL = 4;
    private static final byte COMPACTION = 5;
    private static final byte DAMAGE = 6;
    private static final byte REPAIR = 7;
    private static final byte REACHED = 8;

    private RecordCodec() {}

    /** An upper bound for the encoded size. */
    static int maxBytes(LogRecord record) {
      return switch (record) {
        case LogRecord.Appended appended -> 128 + appended.entry().payload().size();
        case LogRecord.Voted voted -> 192;
        case LogRecord.Truncated truncated -> 128;
        case LogRecord.Compacted compacted ->
            128 + SnapshotFormat.encodeMeta(compacted.snapshot()).length;
        case LogRecord.Damaged damaged -> 128;
        case LogRecord.Repaired repaired -> 128;
        case LogRecord.Reached reached -> 128;
        case LogRecord.Sealed sealed -> SEAL_BYTES;
      };
    }

    /** Appends the record. {@link #place} fills in its position and checksum later. */
    static void encode(LogRecord record, ByteBuffer target) {
      int start = target.position();
      target.putInt(0).putInt(0).putInt(0);
      switch (record) {
        case LogRecord.Appended(GroupId group, LogEntry entry) -> {
          name(target.put(ENTRY), group.value());
          target.putLong(entry.term()).putLong(entry.index()).putLong(entry.timeMs());
          target.put(kind(entry.kind())).put(entry.payload().unsafeArray());
        }
        case LogRecord.Voted(GroupId group, RecoveredState.HardState hardState) -> {
          name(target.put(HARD_STATE), group.value());
          name(target.putLong(hardState.term()), hardState.vote().map(NodeId::value).orElse(""));
        }
        case LogRecord.Truncated(GroupId group, long fromIndex) -> {
          name(target.put(TRUNCATION), group.value());
          target.putLong(fromIndex);
        }
        case LogRecord.Compacted(SnapshotMeta snapshot) -> {
          name(target.put(COMPACTION), snapshot.group().value());
          target.put(SnapshotFormat.encodeMeta(snapshot));
        }
        case LogRecord.Damaged damaged -> {
          name(target.put(DAMAGE), damaged.group().value());
          target.putLong(damaged.fromIndex()).putLong(damaged.until().index());
          target.putLong(damaged.termBefore()).putLong(damaged.until().term());
        }
        case LogRecord.Repaired(GroupId group) -> name(target.put(REPAIR), group.value());
        case LogRecord.Reached(GroupId group, LogEnd end, long commitIndex) -> {
          name(target.put(REACHED), group.value());
          target.putLong(end.index()).putLong(end.term()).putLong(commitIndex);
        }
        case LogRecord.Sealed sealed -> target.put(SEAL).put((byte) 0);
      }
      target.putInt(start, target.position() - start - HEADER_BYTES);
      while (target.position() % ALIGNMENT != 0) {
        target.put((byte) 0);
      }
    }

    /** The length of the record at {@code start}, with padding. */
    static int paddedBytes(ByteBuffer buffer, int start) {
      return align(HEADER_BYTES + buffer.getInt(start));
    }

    /** Fills in the position and checksum of the record at {@code start} of the buffer. */
    static void place(ByteBuffer buffer, int start, long segment, int offset, int batchStart) {
      buffer.putInt(start + HEADER_BYTES, batchStart);
      buffer.putInt(start + 4, checksum(buffer, start, buffer.getInt(start), segment, offset));
    }

    /** True if there is a valid record at {@code offset} of the segment. */
    static boolean isValid(ByteBuffer content, int offset, long segment) {
      if (content.limit() - offset < HEADER_BYTES) {
        return false;
      }
      int length = content.getInt(offset);
      return length >= MIN_BODY_BYTES
          && length <= content.limit() - offset - HEADER_BYTES
          && content.get(offset + 12) >= ENTRY
          && content.get(offset + 12) <= REACHED
          && content.getInt(offset + 4) == checksum(content, offset, length, segment, offset);
    }

    static int batchStart(ByteBuffer content, int offset) {
      return content.getInt(offset + HEADER_BYTES);
    }

    /** Reads the record at {@code offset}, which must be valid. */
    static LogRecord decode(ByteBuffer content, int offset) {
      ByteBuffer body = content.slice(offset + HEADER_BYTES, content.getInt(offset)).position(4);
      byte type = body.get();
      if (type == SEAL) {
        return new LogRecord.Sealed();
      }
      GroupId group = new GroupId(name(body));
      return switch (type) {
        case ENTRY -> new LogRecord.Appended(group, entry(body));
        case HARD_STATE -> new LogRecord.Voted(group, hardState(body));
        case TRUNCATION -> new LogRecord.Truncated(group, body.getLong());
        case COMPACTION -> new LogRecord.Compacted(SnapshotFormat.decodeMeta(group, body));
        case DAMAGE -> damaged(group, body);
        case REPAIR -> new LogRecord.Repaired(group);
        case REACHED ->
            new LogRecord.Reached(
                group, new LogEnd(body.getLong(), body.getLong()), body.getLong());
        default -> throw new IllegalArgumentException("unknown record type " + type);
      };
    }

    static int align(int bytes) {
      return (bytes + ALIGNMENT - 1) & -ALIGNMENT;
    }

    private static int checksum(
        ByteBuffer buffer, int start, int length, long segment, int offset) {
      CRC32C crc = new CRC32C();
      crc.update(ByteBuffer.allocate(12).putLong(segment).putInt(offset).flip());
      crc.update(buffer.slice(start + HEADER_BYTES, length));
      return (int) crc.getValue();
    }

    private static LogRecord damaged(GroupId group, ByteBuffer body) {
      long fromIndex = body.getLong();
      long untilIndex = body.getLong();
      long termBefore = body.getLong();
      long untilTerm = body.hasRemaining() ? body.getLong() : LogEnd.UNKNOWN_TERM;
      return new LogRecord.Damaged(group, fromIndex, termBefore, new LogEnd(untilIndex, untilTerm));
    }

    private static LogEntry entry(ByteBuffer body) {
      long term = body.getLong();
      long index = body.getLong();
      long timeMs = body.getLong();
      LogEntry.Kind kind = kind(body.get());
      byte[] payload = new byte[body.remaining()];
      body.get(payload);
      return new LogEntry(term, index, timeMs, kind, Bytes.wrap(payload));
    }

    private static RecoveredState.HardState hardState(ByteBuffer body) {
      long term = body.getLong();
      String vote = name(body);
      return new RecoveredState.HardState(
          term, vote.isEmpty() ? Optional.empty() : Optional.of(new NodeId(vote)));
    }

    private static byte kind(LogEntry.Kind kind) {
      return switch (kind) {
        case NO_OP -> 1;
        case COMMAND -> 2;
        case CONFIGURATION -> 3;
      };
    }

    private static LogEntry.Kind kind(byte code) {
      return switch (code) {
        case 1 -> LogEntry.Kind.NO_OP;
        case 2 -> LogEntry.Kind.COMMAND;
        case 3 -> LogEntry.Kind.CONFIGURATION;
        default -> throw new IllegalArgumentException("unknown entry kind " + code);
      };
    }

    private static void name(ByteBuffer target, String name) {
      byte[] ascii = name.getBytes(US_ASCII);
      target.put((byte) ascii.length).put(ascii);
    }

    private static String name(ByteBuffer body) {
      byte[] ascii = new byte[Byte.toUnsignedInt(body.get())];
      body.get(ascii);
      return new String(ascii, US_ASCII);
    }
  }
}
