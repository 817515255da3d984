package dev.usher.upgrade;

import com.google.protobuf.ByteString;
import dev.usher.api.cluster.v1.ExportSnapshotResponse;
import dev.usher.api.cluster.v1.SnapshotHeader;
import dev.usher.raft.log.UnsupportedFormatException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A backup as one file, as the first release wrote it and as its scripts expect it. Big-endian:
 *
 * <pre>
 *   start    u64 magic, u32 format version
 *   record   u32 length, u32 CRC32C of (u64 offset of the record, content), content: one
 *            ExportSnapshotResponse. Header, chunks and end of one group after the other
 *   end      a record without content
 * </pre>
 */
public final class FirstReleaseBackup {
  private static final long MAGIC = 0x5553484552_42414bL; // "USHERBAK"
  private static final int FORMAT_VERSION = 1;
  private static final int START_BYTES = 12;
  private static final int RECORD_HEADER_BYTES = 8;
  private static final int MAX_RECORD_BYTES = 1 << 20;

  private FirstReleaseBackup() {}

  /**
   * One group's snapshot.
   *
   * @param offset of the record after its header
   * @param bytes of its content
   * @param checksum CRC32C of its content
   */
  public record Group(Path file, SnapshotHeader header, long offset, long bytes, int checksum) {
    /** Opens the content. Checksums are verified again while it is read. */
    public InputStream content() throws IOException {
      return new Content(new RecordReader(file, offset));
    }
  }

  /**
   * Reads a whole file and verifies all checksums.
   *
   * @throws IOException that names the first damage
   * @throws UnsupportedFormatException if a newer release wrote it
   */
  public static List<Group> readAll(Path file) throws IOException {
    try (var reader = new RecordReader(file, 0)) {
      reader.readStart();
      List<Group> groups = new ArrayList<>();
      for (var part = reader.next(); part.isPresent(); part = reader.next()) {
        if (!part.get().hasHeader()) {
          throw reader.damaged("a snapshot has no header");
        }
        groups.add(readGroup(reader, part.get().getHeader()));
      }
      reader.requireEnd();
      return List.copyOf(groups);
    }
  }

  private static Group readGroup(RecordReader reader, SnapshotHeader header) throws IOException {
    long offset = reader.offset;
    long bytes = 0;
    var crc = new CRC32C();
    var part = reader.nextInGroup();
    for (; part.hasChunk(); part = reader.nextInGroup()) {
      bytes += part.getChunk().getData().size();
      crc.update(part.getChunk().getData().asReadOnlyByteBuffer());
    }
    int checksum = (int) crc.getValue();
    if (!part.hasEnd()
        || part.getEnd().getBytes() != bytes
        || part.getEnd().getChecksum() != checksum) {
      throw reader.damaged("wrong length or checksum of " + header.getGroup());
    }
    return new Group(reader.file, header, offset, bytes, checksum);
  }

  private static int checksum(long offset, byte[] content) {
    var crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(offset).flip());
    crc.update(content);
    return (int) crc.getValue();
  }

  /**
   * Writes a file that only its owner can read. It appears when {@link #finish} succeeds; a writer
   * that is closed earlier leaves nothing behind.
   */
  public static final class FileWriter implements Closeable {
    private final Path file;
    private final Path unfinished;
    private final FileChannel channel;

    /** Where the last complete snapshot ends. */
    private long completeBytes = START_BYTES;

    /**
     * @param replace whether an existing file may be replaced; a directory never is
     */
    public FileWriter(Path file, boolean replace) throws IOException {
      if (Files.isDirectory(file) || (Files.exists(file) && !replace)) {
        throw new FileAlreadyExistsException(file.toString());
      }
      this.file = file;
      this.unfinished = Files.createTempFile(directory(), file.getFileName() + ".", ".new");
      this.channel = FileChannel.open(unfinished, StandardOpenOption.WRITE);
    }

    private Path directory() {
      return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    /** Writes the next part. A header may follow an incomplete snapshot, which is then dropped. */
    public void write(ExportSnapshotResponse part) throws IOException {
      if (part.hasHeader()) {
        channel.truncate(completeBytes).position(completeBytes);
      }
      writeRecord(part.toByteArray());
      if (part.hasEnd()) {
        completeBytes = channel.position();
      }
    }

    private void writeRecord(byte[] content) throws IOException {
      var record = ByteBuffer.allocate(RECORD_HEADER_BYTES + content.length);
      record.putInt(content.length).putInt(checksum(channel.position(), content)).put(content);
      writeFully(record.flip());
    }

    private void writeFully(ByteBuffer bytes) throws IOException {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
    }

    /** Verifies the backup, and makes it durable under its final name. */
    public void finish() throws IOException {
      writeRecord(new byte[0]);
      channel.position(0);
      writeFully(ByteBuffer.allocate(START_BYTES).putLong(MAGIC).putInt(FORMAT_VERSION).flip());
      channel.force(true);
      readAll(unfinished);
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      try (var directory = FileChannel.open(directory())) {
        directory.force(true);
      }
    }

    /** Bytes written so far. */
    public long bytes() throws IOException {
      return channel.size();
    }

    @Override
    public void close() throws IOException {
      channel.close();
      Files.deleteIfExists(unfinished);
    }
  }

  private static final class RecordReader implements Closeable {
    private final Path file;
    private final FileChannel channel;

    /** Of the next record. */
    private long offset;

    RecordReader(Path file, long offset) throws IOException {
      this.file = file;
      this.channel = FileChannel.open(file).position(offset);
      this.offset = offset;
    }

    void readStart() throws IOException {
      ByteBuffer start = read((int) Math.min(START_BYTES, channel.size()));
      if (start.limit() < START_BYTES || start.getLong() != MAGIC) {
        throw new IOException(file + " is not a backup");
      }
      int version = start.getInt();
      if (version != FORMAT_VERSION) {
        throw new UnsupportedFormatException(file, version, FORMAT_VERSION);
      }
      offset = START_BYTES;
    }

    /** Empty for the last record. */
    Optional<ExportSnapshotResponse> next() throws IOException {
      ByteBuffer header = read(RECORD_HEADER_BYTES);
      int length = header.getInt();
      if (length < 0 || length > MAX_RECORD_BYTES) {
        throw damaged("invalid record length " + length);
      }
      byte[] content = read(length).array();
      if (header.getInt() != checksum(offset, content)) {
        throw damaged("checksum does not match");
      }
      offset += RECORD_HEADER_BYTES + length;
      return length == 0
          ? Optional.empty()
          : Optional.of(ExportSnapshotResponse.parseFrom(content));
    }

    ExportSnapshotResponse nextInGroup() throws IOException {
      return next().orElseThrow(() -> damaged("a snapshot has no end"));
    }

    void requireEnd() throws IOException {
      if (offset < channel.size()) {
        throw damaged("data follows the end");
      }
    }

    private ByteBuffer read(int length) throws IOException {
      var bytes = ByteBuffer.allocate(length);
      while (bytes.hasRemaining()) {
        if (channel.read(bytes) < 0) {
          throw damaged("the file is truncated");
        }
      }
      return bytes.flip();
    }

    IOException damaged(String cause) {
      return new IOException(file + " is damaged at byte " + offset + ": " + cause);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  /** The chunks of one snapshot as a stream. */
  private static final class Content extends InputStream {
    private final RecordReader reader;
    private InputStream chunk = ByteString.EMPTY.newInput();
    private boolean hasEnded;

    Content(RecordReader reader) {
      this.reader = reader;
    }

    private InputStream chunk() throws IOException {
      while (chunk.available() == 0 && !hasEnded) {
        var part = reader.nextInGroup();
        hasEnded = !part.hasChunk();
        chunk = part.getChunk().getData().newInput();
      }
      return chunk;
    }

    @Override
    public int read() throws IOException {
      return chunk().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      return length == 0 ? 0 : chunk().read(target, offset, length);
    }

    @Override
    public void close() throws IOException {
      reader.close();
    }
  }
}
