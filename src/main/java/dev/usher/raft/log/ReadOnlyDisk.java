package dev.usher.raft.log;

import static java.nio.file.StandardOpenOption.READ;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A read-only view of the real file system: writes, renames and deletions do nothing. So the log
 * and the snapshots of a stopped node, or of a backup, can be read by the same code that a node
 * uses.
 */
public final class ReadOnlyDisk implements Disk {
  private final FileDisk disk = new FileDisk();

  @Override
  public void createDirectories(Path directory) {}

  @Override
  public List<String> list(Path directory) throws IOException {
    return disk.list(directory);
  }

  @Override
  public Optional<byte[]> read(Path file) throws IOException {
    return disk.read(file);
  }

  @Override
  public void writeAtomically(Path file, byte[] content) {}

  @Override
  public DiskFile allocate(Path file, long size, byte[] header) {
    return new ReadOnlyFile(Optional.empty());
  }

  @Override
  public DiskFile create(Path file) {
    return new ReadOnlyFile(Optional.empty());
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return new ReadOnlyFile(Optional.of(FileChannel.open(file, READ)));
  }

  @Override
  public void rename(Path from, Path to) {}

  @Override
  public void delete(Path file) {}

  /** Conflicts with the lock of a running node, but not with that of another reader. */
  @Override
  public Closeable lock(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, READ);
    try {
      if (channel.tryLock(0, Long.MAX_VALUE, true) != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      // This process holds the lock.
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    channel.close();
    throw new DirectoryInUseException(file.resolveSibling(""));
  }

  /**
   * @param channel empty for a file that exists only for its writer
   */
  private record ReadOnlyFile(Optional<FileChannel> channel) implements DiskFile {
    @Override
    public long size() throws IOException {
      return channel.isPresent() ? channel.get().size() : 0;
    }

    @Override
    public ByteBuffer readAll() throws IOException {
      ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(size()));
      read(content, 0);
      return content.flip();
    }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      long at = position;
      while (target.hasRemaining()) {
        int bytes = channel.isPresent() ? channel.get().read(target, at) : -1;
        if (bytes < 0) {
          throw new EOFException("file ends after " + size() + " bytes");
        }
        at += bytes;
      }
    }

    @Override
    public void write(ByteBuffer source, long position) {
      source.position(source.limit());
    }

    @Override
    public void force() {}

    @Override
    public void close() throws IOException {
      if (channel.isPresent()) {
        channel.get().close();
      }
    }
  }
}
