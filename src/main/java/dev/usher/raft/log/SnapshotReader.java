package dev.usher.raft.log;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.SnapshotMeta;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Reads a snapshot from any offset, and verifies every block it reads. Not thread-safe. */
public final class SnapshotReader implements Closeable {
  private final Path file;
  private final Disk.DiskFile source;
  private final SnapshotMeta meta;
  private final long contentStart;
  // The last block that was read, with its checksum.
  private final ByteBuffer block;
  private long blockNumber = -1;

  private SnapshotReader(
      Path file, Disk.DiskFile source, SnapshotMeta meta, long contentStart, ByteBuffer footer) {
    this.file = file;
    this.source = source;
    this.meta = meta.withContent(footer.getLong(0), footer.getInt(8));
    this.contentStart = contentStart;
    int blockBytes = (int) Math.min(SnapshotFormat.BLOCK_BYTES, this.meta.bytes());
    this.block = ByteBuffer.allocate(blockBytes + SnapshotFormat.CHECKSUM_BYTES);
  }

  /**
   * Opens a snapshot and verifies its header and footer.
   *
   * @throws CorruptSnapshotException if they are damaged
   * @throws UnsupportedFormatException if a newer version of this program wrote it
   */
  static SnapshotReader open(Disk disk, Path file, GroupId group) throws IOException {
    Disk.DiskFile source = disk.open(file);
    try {
      return open(file, source, group);
    } catch (IOException | RuntimeException e) {
      source.close();
      throw e;
    }
  }

  private static SnapshotReader open(Path file, Disk.DiskFile source, GroupId group)
      throws IOException {
    long size = source.size();
    if (size < SnapshotFormat.PREAMBLE_BYTES + SnapshotFormat.FOOTER_BYTES) {
      throw new CorruptSnapshotException(file, 0, "file too short: " + size + " bytes");
    }
    ByteBuffer preamble = ByteBuffer.allocate(SnapshotFormat.PREAMBLE_BYTES);
    source.read(preamble, 0);
    int start = SnapshotFormat.PREAMBLE_BYTES + SnapshotFormat.remainingHeaderBytes(file, preamble);
    if (start > size - SnapshotFormat.FOOTER_BYTES) {
      throw new CorruptSnapshotException(file, 0, "file too short: " + size + " bytes");
    }
    ByteBuffer header = ByteBuffer.allocate(start);
    source.read(header, 0);
    SnapshotMeta meta = SnapshotFormat.decodeHeader(file, header.flip(), group);
    ByteBuffer footer = ByteBuffer.allocate(SnapshotFormat.FOOTER_BYTES);
    source.read(footer, size - SnapshotFormat.FOOTER_BYTES);
    long content = footer.getLong(0);
    boolean isComplete =
        SnapshotFormat.isFooterValid(footer)
            && content >= 0
            && content <= size
            && size
                == start
                    + content
                    + SnapshotFormat.CHECKSUM_BYTES * SnapshotFormat.blocks(content)
                    + SnapshotFormat.FOOTER_BYTES;
    if (!isComplete) {
      throw new CorruptSnapshotException(
          file, size - SnapshotFormat.FOOTER_BYTES, "footer damaged or missing");
    }
    return new SnapshotReader(file, source, meta, start, footer);
  }

  public SnapshotMeta meta() {
    return meta;
  }

  /**
   * Reads up to {@code maxBytes} of content from this offset. Returns fewer only at the end.
   *
   * @throws CorruptSnapshotException if a block is damaged
   */
  public Bytes read(long offset, int maxBytes) throws IOException {
    if (offset < 0 || offset > meta.bytes()) {
      throw new IllegalArgumentException(
          "offset " + offset + " is not within the " + meta.bytes() + " bytes of the snapshot");
    }
    byte[] bytes = new byte[(int) Math.min(maxBytes, meta.bytes() - offset)];
    for (int done = 0; done < bytes.length; ) {
      done += copy(offset + done, bytes, done, bytes.length - done);
    }
    return Bytes.wrap(bytes);
  }

  private int copy(long offset, byte[] target, int at, int maxBytes) throws IOException {
    load(offset / SnapshotFormat.BLOCK_BYTES);
    int within = (int) (offset % SnapshotFormat.BLOCK_BYTES);
    int bytes = Math.min(maxBytes, block.limit() - within);
    block.get(within, target, at, bytes);
    return bytes;
  }

  private void load(long number) throws IOException {
    if (number == blockNumber) {
      return;
    }
    blockNumber = -1;
    int bytes =
        (int)
            Math.min(
                SnapshotFormat.BLOCK_BYTES, meta.bytes() - number * SnapshotFormat.BLOCK_BYTES);
    long position =
        contentStart + number * (SnapshotFormat.BLOCK_BYTES + SnapshotFormat.CHECKSUM_BYTES);
    source.read(block.clear().limit(bytes + SnapshotFormat.CHECKSUM_BYTES), position);
    block.flip().limit(bytes);
    int checksum = block.duplicate().limit(bytes + SnapshotFormat.CHECKSUM_BYTES).getInt(bytes);
    if (checksum != SnapshotFormat.blockChecksum(number, block)) {
      throw new CorruptSnapshotException(
          file, position, "checksum of block " + number + " does not match");
    }
    blockNumber = number;
  }

  /**
   * Reads and verifies the whole content.
   *
   * @throws CorruptSnapshotException if it is damaged
   */
  public void verify() throws IOException {
    CRC32C crc = new CRC32C();
    for (long number = 0; number < SnapshotFormat.blocks(meta.bytes()); number++) {
      load(number);
      crc.update(block.duplicate());
    }
    if ((int) crc.getValue() != meta.checksum()) {
      throw new CorruptSnapshotException(
          file, contentStart, "checksum of the content does not match");
    }
  }

  /** The whole content, read block by block. */
  public InputStream content() {
    return new InputStream() {
      private long offset;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] target, int at, int maxBytes) throws IOException {
        if (maxBytes == 0) {
          return 0;
        }
        if (offset == meta.bytes()) {
          return -1;
        }
        int bytes = copy(offset, target, at, maxBytes);
        offset += bytes;
        return bytes;
      }
    };
  }

  @Override
  public void close() throws IOException {
    source.close();
  }

  /** A snapshot is damaged and must not be used. */
  public static final class CorruptSnapshotException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * @param offset of the damaged part, in bytes from the start of the file
     */
    CorruptSnapshotException(Path file, long offset, String problem) {
      super("snapshot damaged: file=" + file + " offset=" + offset + ": " + problem);
    }
  }
}
