package dev.usher.payment.sandbox;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.usher.payment.sandbox.PaymentSandbox.SandboxException;
import dev.usher.payment.sandbox.SandboxLedger.LedgerEntry;
import dev.usher.payment.sandbox.SandboxSettings.WebhookEndpoint;
import dev.usher.upgrade.FirstReleaseLedger;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.hc.core5.io.Closer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The append-only file {@code ledger.jsonl}. Each line is a batch of entries that was written with
 * one fsync: eight hex digits of its CRC-32C, a space, and a JSON array of {@link LedgerEntry}.
 *
 * <p>The next batch is written only after the fsync, so a crash can damage only the last line. It
 * was not answered yet and is truncated. If an earlier line is damaged, the sandbox refuses to
 * start.
 */
final class LedgerFile implements SandboxLedger.LedgerStorage {
  private static final Logger LOG = LoggerFactory.getLogger(LedgerFile.class);
  private static final ObjectMapper MAPPER = JsonMapper.builder().build();
  private static final TypeReference<List<LedgerEntry>> BATCH = new TypeReference<>() {};
  private static final String FILE_NAME = "ledger.jsonl";
  private static final int CRC_DIGITS = 8;
  private static final int COPY_BATCH_SIZE = 256;
  private static final int MAX_LINE_BYTES = 64 << 20;

  private final Path file;
  private final long compactFromBytes;

  /** Locked until it is closed. */
  private FileChannel channel;

  /** The size after the last compaction. */
  private long compactedBytes;

  private LedgerFile(Path file, FileChannel channel, long compactFromBytes) {
    this.file = file;
    this.channel = channel;
    this.compactFromBytes = compactFromBytes;
  }

  /**
   * Opens or creates the ledger in a directory and reads all entries in order.
   *
   * @param compactFromBytes size from which the file is compacted
   * @throws SandboxException if it is in use, damaged or cannot be read
   */
  static LedgerFile open(Path dir, long compactFromBytes, Consumer<LedgerEntry> entries) {
    var file = dir.resolve(FILE_NAME);
    try {
      Files.createDirectories(dir);
      var channel =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      if (lock(channel) == null) {
        channel.close();
        throw new SandboxException("another payment sandbox is using " + file);
      }
      var ledger = new LedgerFile(file, channel, compactFromBytes);
      try {
        ledger.recover(entries);
        syncDirectory(dir);
        return ledger;
      } catch (IOException | RuntimeException e) {
        channel.close();
        throw e;
      }
    } catch (IOException e) {
      throw new SandboxException("cannot open the payment ledger " + file + ": " + e, e);
    }
  }

  private static @Nullable FileLock lock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  private static void syncDirectory(Path dir) throws IOException {
    try (var directory = FileChannel.open(dir, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  private void recover(Consumer<LedgerEntry> entries) throws IOException {
    long intactEnd = 0;
    long position = 0;
    boolean damaged = false;
    try (var in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
      for (byte[] line = readLine(in); line.length > 0; line = readLine(in)) {
        position += line.length;
        if (!isIntact(line)) {
          damaged = true;
        } else if (damaged) {
          throw new SandboxException(
              "the payment ledger "
                  + file
                  + " is damaged at byte "
                  + intactEnd
                  + ": restore it from a copy or start with a new data directory");
        } else {
          parse(line).forEach(entries);
          intactEnd = position;
        }
      }
    }
    if (damaged) {
      LOG.warn(
          "ledger=truncated file={} size={} removed-bytes={}",
          file,
          intactEnd,
          position - intactEnd);
      channel.truncate(intactEnd);
      channel.force(true);
    }
    channel.position(intactEnd);
  }

  private byte[] readLine(InputStream in) throws IOException {
    var line = new ByteArrayOutputStream(512);
    for (int b = in.read(); b >= 0; b = in.read()) {
      line.write(b);
      if (b == '\n') {
        break;
      }
      if (line.size() > MAX_LINE_BYTES) {
        throw new SandboxException(
            "the payment ledger " + file + " has a line longer than " + MAX_LINE_BYTES + " bytes");
      }
    }
    return line.toByteArray();
  }

  private static boolean isIntact(byte[] line) {
    int end = line.length - 1;
    if (line[end] != '\n' || end <= CRC_DIGITS || line[CRC_DIGITS] != ' ') {
      return false;
    }
    var json = Arrays.copyOfRange(line, CRC_DIGITS + 1, end);
    var expected = new String(line, 0, CRC_DIGITS, StandardCharsets.US_ASCII);
    return expected.equals(checksum(json));
  }

  private List<LedgerEntry> parse(byte[] line) throws IOException {
    byte[] json = Arrays.copyOfRange(line, CRC_DIGITS + 1, line.length - 1);
    try {
      return MAPPER.readValue(FirstReleaseLedger.upgrade(json), BATCH);
    } catch (UnrecognizedPropertyException | InvalidTypeIdException | InvalidFormatException e) {
      // The checksum is right, so this is not damage.
      throw new SandboxException(
          "the payment ledger " + file + " was written by a newer release: start that one", e);
    }
  }

  private static String checksum(byte[] json) {
    var crc = new CRC32C();
    crc.update(json);
    return String.format("%08x", crc.getValue());
  }

  /**
   * Whether the file has grown enough to be compacted. It must have doubled, so that a large state
   * is not written again and again.
   */
  @Override
  public boolean isDueForCompaction() throws IOException {
    return channel.size() >= Math.max(compactFromBytes, 2 * compactedBytes);
  }

  /**
   * Replaces the file with these entries. After a crash either the old or the new file is there,
   * complete.
   */
  @Override
  public void replace(Stream<LedgerEntry> entries) throws IOException {
    long before = channel.size();
    var fresh = file.resolveSibling(FILE_NAME + ".new");
    var out =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING);
    try {
      out.lock();
      var batch = new ArrayList<LedgerEntry>(COPY_BATCH_SIZE);
      for (var each = entries.iterator(); each.hasNext(); ) {
        batch.add(each.next());
        if (batch.size() == COPY_BATCH_SIZE || !each.hasNext()) {
          write(out, batch);
          batch.clear();
        }
      }
      out.force(true);
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      syncDirectory(file.resolveSibling("."));
    } catch (IOException | RuntimeException e) {
      out.close();
      throw e;
    }
    channel.close();
    channel = out;
    compactedBytes = out.size();
    LOG.info("ledger=compacted old-bytes={} bytes={}", before, compactedBytes);
  }

  @Override
  public void append(List<LedgerEntry> batch) throws IOException {
    write(channel, batch);
    channel.force(false);
  }

  private static void write(FileChannel channel, List<LedgerEntry> batch) throws IOException {
    byte[] json = MAPPER.writerFor(BATCH).writeValueAsBytes(batch);
    var line = ByteBuffer.allocate(CRC_DIGITS + json.length + 2);
    line.put(checksum(json).getBytes(StandardCharsets.US_ASCII));
    line.put((byte) ' ').put(json).put((byte) '\n').flip();
    while (line.hasRemaining()) {
      channel.write(line);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /**
   * The ledger after startup: its state and its file. A long file is compacted first, to one entry
   * for each object and for each idempotency key that has not expired.
   */
  record RecoveredLedger(LedgerState state, LedgerFile file) {
    static final long COMPACTION_THRESHOLD_BYTES = 64L << 20;

    /**
     * @param compactFromBytes size from which the file is compacted
     * @param nowMs milliseconds since 1970, for the expiry of idempotency keys
     */
    static RecoveredLedger open(
        Path dir, List<WebhookEndpoint> endpoints, long compactFromBytes, long nowMs) {
      var state = new LedgerState(endpoints);
      var file = LedgerFile.open(dir, compactFromBytes, state::apply);
      try {
        if (file.isDueForCompaction()) {
          file.replace(state.compacted(nowMs));
        }
        return new RecoveredLedger(state, file);
      } catch (IOException e) {
        Closer.closeQuietly(file.channel);
        throw new SandboxException("cannot compact the payment ledger in " + dir + ": " + e, e);
      }
    }
  }
}
