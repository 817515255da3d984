package dev.usher.backup;

import com.google.protobuf.util.JsonFormat;
import dev.usher.api.cluster.v1.ExportSnapshotResponse;
import dev.usher.api.cluster.v1.SnapshotEnd;
import dev.usher.api.cluster.v1.SnapshotHeader;
import dev.usher.environment.Directories;
import dev.usher.raft.SnapshotMeta;
import dev.usher.raft.log.FileDisk;
import dev.usher.raft.log.SnapshotStore;
import dev.usher.raft.log.SnapshotWriter;
import dev.usher.seats.storage.ScratchFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link SavedSnapshot backup}, readable by its owner only. The directory appears when
 * {@link #finish} succeeds; a writer that is closed earlier leaves nothing behind.
 */
public final class BackupWriter implements Closeable {
  private final FileDisk disk = new FileDisk();
  private final Path directory;
  private final Path unfinished;
  private final SnapshotStore snapshots;
  private final StringBuilder manifest = new StringBuilder();
  private SnapshotHeader header = SnapshotHeader.getDefaultInstance();
  private @Nullable SnapshotWriter content;

  /**
   * @throws FileAlreadyExistsException if the directory exists
   */
  public BackupWriter(Path directory) throws IOException {
    if (Files.exists(directory)) {
      throw new FileAlreadyExistsException(directory.toString());
    }
    this.directory = directory;
    this.unfinished = unfinishedSibling(directory);
    Files.createDirectory(
        unfinished,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    this.snapshots = SnapshotStore.open(disk, unfinished);
  }

  static Path unfinishedSibling(Path directory) {
    return directory.resolveSibling(directory.getFileName() + "." + UUID.randomUUID() + ".new");
  }

  /**
   * Writes the next part. A header may follow an incomplete snapshot, which is then dropped.
   *
   * @throws IOException also if the snapshot is damaged or of a newer version
   */
  public void write(ExportSnapshotResponse part) throws IOException {
    switch (part.getPartCase()) {
      case HEADER -> {
        closeContent();
        header = part.getHeader();
        content = snapshots.write(SavedSnapshot.meta(header));
      }
      case CHUNK -> openContent().write(part.getChunk().getData().asReadOnlyByteBuffer());
      case END -> finish(part.getEnd());
      case PART_NOT_SET ->
          throw new IOException(
              "it was sent by a node with a newer version: use that version of usher");
    }
  }

  private void finish(SnapshotEnd end) throws IOException {
    SnapshotMeta written = openContent().finish();
    content = null;
    if (written.bytes() != end.getBytes() || written.checksum() != end.getChecksum()) {
      throw new IOException("wrong length or checksum of " + header.getGroup() + ": save it again");
    }
    manifest
        .append(JsonFormat.printer().omittingInsignificantWhitespace().print(header))
        .append('\n');
  }

  private SnapshotWriter openContent() throws IOException {
    if (content == null) {
      throw new IOException("a part of a snapshot arrived before its header: save it again");
    }
    return content;
  }

  /** Makes the backup durable under its final name. */
  public void finish() throws IOException {
    if (content != null) {
      throw new IOException("the snapshot of " + header.getGroup() + " has no end: save it again");
    }
    disk.writeAtomically(
        unfinished.resolve(SavedSnapshot.MANIFEST),
        manifest.toString().getBytes(StandardCharsets.UTF_8));
    disk.rename(unfinished, directory);
  }

  /** Returns a factory of scratch files on the disk that holds the backup. */
  ScratchFile.Factory scratchFiles() {
    return ScratchFile.Factory.in(unfinished);
  }

  /** Bytes written so far. */
  public long bytes() {
    return disk.usage().bytesWritten();
  }

  private void closeContent() throws IOException {
    if (content != null) {
      content.close();
      content = null;
    }
  }

  @Override
  public void close() throws IOException {
    closeContent();
    Directories.delete(unfinished);
  }
}
