package dev.usher.seats.storage;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.usher.raft.Bytes;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checksummed records in a file that ends with the process. It replaces memory, not the log: it is
 * never forced to disk or recovered, because a node rebuilds it from its snapshot and log.
 *
 * <p>While the disk is full, records wait in the heap. That takes little memory, since the log
 * accepts no entries then. A damaged record throws, and so does {@link #requireIntact} from then
 * on.
 *
 * <p>For one thread, except for the iterator of {@link #records}.
 */
public final class ScratchFile implements AutoCloseable {
  /** Creates empty files that are deleted when they are closed. */
  @FunctionalInterface
  public interface Factory {
    FileChannel create() throws IOException;

    /** On Unix the files are unlinked immediately, so a crash leaves nothing behind. */
    static Factory in(Path directory) {
      return () ->
          FileChannel.open(
              Files.createTempFile(directory, "scratch", null), READ, WRITE, DELETE_ON_CLOSE);
    }

    static Factory inTemporaryDirectory() {
      return in(Path.of(System.getProperty("java.io.tmpdir")));
    }
  }

  /** Length and checksum. */
  static final int HEADER_BYTES = 8;

  static final int MAX_RECORD_BYTES = 8 << 20;
  static final long MAX_UNWRITTEN_BYTES = 128 << 20;

  /** An address counts these units, so a file has at most 256 GiB. */
  private static final int UNIT_BYTES = 128;

  private static final Logger LOG = LoggerFactory.getLogger(ScratchFile.class);

  private final Factory factory;
  private final ConcurrentSkipListMap<Integer, Bytes> unwritten = new ConcurrentSkipListMap<>();
  private long unwrittenBytes;
  private int endAddress;
  private volatile @Nullable FileChannel channel;
  private volatile @Nullable UncheckedIOException damage;

  /** The file is created for the first record. */
  public ScratchFile(Factory factory) {
    this.factory = factory;
  }

  /**
   * Adds a record.
   *
   * @return its address, which is larger than those of all earlier records
   * @throws UncheckedIOException if more than {@link #MAX_UNWRITTEN_BYTES} wait for the disk
   */
  public int append(Bytes record) {
    if (record.size() > MAX_RECORD_BYTES) {
      throw new IllegalArgumentException("a record of " + record.size() + " bytes");
    }
    int address = endAddress;
    endAddress = addressAfter(address, record);
    replace(address, record);
    return address;
  }

  private static int addressAfter(int address, Bytes record) {
    return Math.addExact(address, Math.ceilDiv(HEADER_BYTES + record.size(), UNIT_BYTES));
  }

  /** Replaces a record with one of the same size. */
  void replace(int address, Bytes record) {
    boolean wasFailing = !unwritten.isEmpty();
    if (unwritten.put(address, record) == null) {
      unwrittenBytes += record.size();
    }
    try {
      for (var next = unwritten.firstEntry(); next != null; next = unwritten.firstEntry()) {
        write(next.getKey(), next.getValue());
        unwritten.remove(next.getKey());
        unwrittenBytes -= next.getValue().size();
      }
    } catch (IOException e) {
      if (unwrittenBytes > MAX_UNWRITTEN_BYTES) {
        throw new UncheckedIOException(
            "cannot write a scratch file (" + e + "): free disk space and start again", e);
      }
      if (!wasFailing) {
        LOG.warn("cannot write scratch file: cause={}; using memory meanwhile", e.toString());
      }
    }
  }

  private void write(int address, Bytes record) throws IOException {
    var file = channel;
    if (file == null) {
      file = factory.create();
      channel = file;
    }
    var buffer =
        ByteBuffer.allocate(HEADER_BYTES + record.size())
            .putInt(record.size())
            .putInt(checksum(address, record))
            .put(record.unsafeArray())
            .flip();
    while (buffer.hasRemaining()) {
      file.write(buffer, position(address) + buffer.position());
    }
  }

  /** Throws {@link UncheckedIOException} if the record is damaged or the file is closed. */
  public Bytes read(int address) {
    var waiting = unwritten.get(address);
    if (waiting != null) {
      return waiting;
    }
    try {
      var header = readFully(position(address), HEADER_BYTES);
      int size = header.getInt();
      if (size < 0 || size > MAX_RECORD_BYTES) {
        throw new IOException("wrong length");
      }
      var record = Bytes.wrap(readFully(position(address) + HEADER_BYTES, size).array());
      if (header.getInt() != checksum(address, record)) {
        throw new IOException("wrong checksum");
      }
      return record;
    } catch (IOException e) {
      throw markDamaged(address, e);
    }
  }

  private ByteBuffer readFully(long position, int size) throws IOException {
    var buffer = ByteBuffer.allocate(size);
    while (buffer.hasRemaining()) {
      if (Objects.requireNonNull(channel).read(buffer, position + buffer.position()) < 0) {
        throw new EOFException();
      }
    }
    return buffer.flip();
  }

  /**
   * Includes the address, to detect a misplaced record. The checksum of zeroed space is never zero.
   */
  static int checksum(int address, Bytes record) {
    var crc = new CRC32C();
    crc.update(record.unsafeArray());
    return (int) crc.getValue() ^ ~address;
  }

  private static long position(int address) {
    return (long) address * UNIT_BYTES;
  }

  UncheckedIOException markDamaged(int address, IOException cause) {
    var failure =
        new UncheckedIOException(
            "cannot read a scratch file at byte %d (%s): check the disk; a restart rebuilds the file"
                .formatted(position(address), cause),
            cause);
    damage = failure;
    return failure;
  }

  /** Throws if a read has failed, on any thread. */
  public void requireIntact() {
    var failure = damage;
    if (failure != null) {
      throw failure;
    }
  }

  /** The records appended so far. Another thread may iterate while more are appended. */
  public Iterator<Bytes> records() {
    int end = endAddress;
    return new Iterator<>() {
      private int address;

      @Override
      public boolean hasNext() {
        return address < end;
      }

      @Override
      public Bytes next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        var record = read(address);
        address = addressAfter(address, record);
        return record;
      }
    };
  }

  public long diskBytes() {
    return position(endAddress);
  }

  /** Size of the records that are not written yet. */
  public long heapBytes() {
    return unwrittenBytes;
  }

  /** Frees the disk space now. Otherwise the garbage collector or the end of the process does. */
  @Override
  public void close() {
    var file = channel;
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      LOG.warn("cannot close scratch file: cause={}", e.toString());
    }
  }
}
