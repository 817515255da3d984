package dev.usher.raft.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file system operations that the log needs. An interface, so that tests and the simulator can
 * inject disk faults.
 */
public interface Disk {
  interface DiskFile extends Closeable {
    long size() throws IOException;

    ByteBuffer readAll() throws IOException;

    /**
     * Fills the target from this position on.
     *
     * @throws java.io.EOFException if the file is too short
     */
    void read(ByteBuffer target, long position) throws IOException;

    /** Writes all remaining bytes at this position. They are durable only after {@link #force}. */
    void write(ByteBuffer source, long position) throws IOException;

    /**
     * Makes everything written before durable (fsync). If this fails, the file must no longer be
     * used: a second call may succeed although the operating system has dropped the data.
     */
    void force() throws IOException;
  }

  /** Creates the directory and its missing parents, durably. */
  void createDirectories(Path directory) throws IOException;

  /** The names of the files in a directory, sorted. */
  List<String> list(Path directory) throws IOException;

  /** Reads a small file. Empty if it does not exist. */
  Optional<byte[]> read(Path file) throws IOException;

  /** Writes a small file. After a crash it is complete or does not exist. */
  void writeAtomically(Path file, byte[] content) throws IOException;

  /**
   * Creates a file that has {@code header} and is filled with zeros up to {@code size}. After a
   * crash it is complete or does not exist. The zeros are really written, so that a later fsync
   * need not allocate blocks.
   */
  DiskFile allocate(Path file, long size, byte[] header) throws IOException;

  /**
   * Creates an empty file or truncates an existing one. It may be missing after a crash until it is
   * renamed.
   */
  DiskFile create(Path file) throws IOException;

  /** Opens an existing file for reading and writing. */
  DiskFile open(Path file) throws IOException;

  /** Renames a file atomically and durably. Replaces an existing file. */
  void rename(Path from, Path to) throws IOException;

  /** Deletes a file durably, if it exists. */
  void delete(Path file) throws IOException;

  /**
   * Locks a file against other processes until the result is closed.
   *
   * @throws DirectoryInUseException if it is locked already
   */
  Closeable lock(Path file) throws IOException;

  final class DirectoryInUseException extends IOException {
    private static final long serialVersionUID = 1;

    public DirectoryInUseException(Path directory) {
      super(
          "data directory "
              + directory
              + " is in use by another process: stop that process, or configure another directory"
              + " for this node");
    }
  }
}
