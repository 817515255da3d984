package dev.usher.raft.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.raft.HistoryId;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The identity of the history that a data directory belongs to. The log has it too; this copy is
 * available when the log is damaged, and before it is read. Safe for any thread.
 */
public final class HistoryIdFile {
  static final String NAME = "history-id";

  private final Disk disk;
  private final Path file;
  private volatile HistoryId id;
  private boolean isClosed;

  private HistoryIdFile(Disk disk, Path file, HistoryId id) {
    this.disk = disk;
    this.file = file;
    this.id = id;
  }

  /** Reads the file. Until {@link #save}, the id of a directory without one is unknown. */
  public static HistoryIdFile open(Disk disk, Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    String text = disk.read(file).map(bytes -> new String(bytes, US_ASCII).strip()).orElse("");
    return new HistoryIdFile(disk, file, new HistoryId(text));
  }

  public HistoryId id() {
    return id;
  }

  /** Writes the id durably, before {@link #id} returns it. Does nothing after {@link #close}. */
  public synchronized void save(HistoryId committed) throws IOException {
    if (isClosed) {
      return;
    }
    disk.writeAtomically(file, (committed.value() + "\n").getBytes(US_ASCII));
    id = committed;
  }

  /** Waits for a {@link #save} in progress. Nothing writes to the directory afterwards. */
  public synchronized void close() {
    isClosed = true;
  }
}
