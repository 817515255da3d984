package dev.usher.raft.log;

import dev.usher.raft.SnapshotMeta;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Writes a snapshot block by block, without holding its content in memory. The file gets its final
 * name in {@link #finish}, when it is complete and durable. Closing the writer before that deletes
 * it. Not thread-safe.
 */
public final class SnapshotWriter implements Closeable {
  /**
   * Bytes written between two forces. One force of a large file at the end would hold up the log,
   * which is on the same disk.
   */
  static final int FORCE_INTERVAL_BYTES = 4 << 20;

  private static final String UNFINISHED = ".new";

  private final Disk disk;
  private final Path file;
  private final Path unfinished;
  private final SnapshotMeta meta;
  private final Disk.DiskFile target;
  private final ByteBuffer block =
      ByteBuffer.allocateDirect(SnapshotFormat.BLOCK_BYTES + SnapshotFormat.CHECKSUM_BYTES)
          .limit(SnapshotFormat.BLOCK_BYTES);
  private final CRC32C contentCrc = new CRC32C();
  private long position;
  private long forcedPosition;
  private long blocks;
  private long contentBytes;
  private boolean closed;

  SnapshotWriter(Disk disk, Path file, SnapshotMeta meta) throws IOException {
    this.disk = disk;
    this.file = file;
    this.unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
    this.meta = meta;
    this.target = disk.create(unfinished);
    try {
      append(ByteBuffer.wrap(SnapshotFormat.encodeHeader(meta)));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  static boolean isUnfinished(String fileName) {
    return fileName.endsWith(SnapshotStore.SUFFIX + UNFINISHED);
  }

  /** The length of the content so far. */
  public long contentBytes() {
    return contentBytes;
  }

  /** Appends all remaining bytes of the source. */
  public void write(ByteBuffer source) throws IOException {
    contentBytes += source.remaining();
    contentCrc.update(source.duplicate());
    while (source.hasRemaining()) {
      int bytes = Math.min(source.remaining(), block.remaining());
      block.put(source.slice(source.position(), bytes));
      source.position(source.position() + bytes);
      if (!block.hasRemaining()) {
        endBlock();
      }
    }
  }

  /**
   * Completes the snapshot and makes it durable.
   *
   * @return its metadata with the length and checksum of the content
   */
  public SnapshotMeta finish() throws IOException {
    if (block.position() > 0) {
      endBlock();
    }
    append(ByteBuffer.wrap(SnapshotFormat.encodeFooter(contentBytes, (int) contentCrc.getValue())));
    target.force();
    target.close();
    disk.rename(unfinished, file);
    closed = true;
    return meta.withContent(contentBytes, (int) contentCrc.getValue());
  }

  private void endBlock() throws IOException {
    block.flip();
    int checksum = SnapshotFormat.blockChecksum(blocks++, block);
    append(
        block
            .limit(block.limit() + SnapshotFormat.CHECKSUM_BYTES)
            .putInt(block.limit() - 4, checksum));
    block.clear().limit(SnapshotFormat.BLOCK_BYTES);
  }

  private void append(ByteBuffer bytes) throws IOException {
    int count = bytes.remaining();
    target.write(bytes, position);
    position += count;
    if (position - forcedPosition >= FORCE_INTERVAL_BYTES) {
      target.force();
      forcedPosition = position;
    }
  }

  /** Deletes the file unless {@link #finish} has completed it. */
  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      try (Disk.DiskFile closedLast = target) {
        disk.delete(unfinished);
      }
    }
  }
}
