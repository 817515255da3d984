package dev.usher.auth.audit;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends records to files of JSON lines. Each line has the SHA-256 of the line before it, so a
 * changed or missing line is detected ({@link AuditLogVerification}).
 *
 * <p>No record is dropped: callers {@linkplain #reserve reserve} a place before they act, and are
 * refused when there is none, or when the disk cannot be written. A writer thread appends the
 * records and forces them in batches. Records that cannot be written stay in memory and are
 * retried. Only a process that ends in this state loses records, and its log says how many. Safe
 * for any thread.
 */
public final class AuditLog implements AuditSink, AutoCloseable {
  /** Limit of records waiting to be written, each at most about 2 KiB. */
  static final int MAX_PENDING = 4096;

  /** Maximum characters in a value; longer values are truncated. */
  private static final int MAX_VALUE_LENGTH = 300;

  /** The log's size is divided into this many files. The oldest are deleted to make room. */
  static final int MAX_FILES = 16;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(AuditLog.class);

  /** In ASCII, so that one byte is one character. */
  private static final ObjectMapper MAPPER =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  /**
   * One audited action.
   *
   * @param actor resource name of the caller; empty if unknown
   * @param action the API method
   * @param subject the target of the action; empty if there is none to name
   * @param clientAddress where the call came from
   * @param outcome OK or an error reason
   */
  public record AuditRecord(
      Instant time,
      String actor,
      String action,
      String subject,
      String clientAddress,
      String outcome) {
    private String json(String previousSha256) throws IOException {
      return MAPPER.writeValueAsString(
          MAPPER
              .createObjectNode()
              .put("time", time.truncatedTo(ChronoUnit.MILLIS).toString())
              .put("actor", cut(actor))
              .put("action", cut(action))
              .put("subject", cut(subject))
              .put("clientAddress", cut(clientAddress))
              .put("outcome", cut(outcome))
              .put("previousSha256", previousSha256));
    }

    private static String cut(String value) {
      return value.length() <= MAX_VALUE_LENGTH ? value : value.substring(0, MAX_VALUE_LENGTH);
    }
  }

  /**
   * @param maxBytes size of all files together
   * @param maxAge records are deleted within a day after it; zero for no limit
   */
  public record Limits(long maxBytes, Duration maxAge) {}

  private record Pending(AuditRecord record, CompletableFuture<Void> written) {}

  /** Ends the writer's wait when the log is closed. It is not written. */
  private static final Pending WAKE_UP =
      new Pending(new AuditRecord(Instant.EPOCH, "", "", "", "", ""), new CompletableFuture<>());

  private final AuditFiles files;
  private final long maxFileBytes;
  private final Duration maxAge;
  private final InstantSource clock;
  private final Semaphore places = new Semaphore(MAX_PENDING);
  private final LinkedBlockingQueue<Pending> queue = new LinkedBlockingQueue<>();
  private final Thread writer;
  private volatile boolean isFailing;
  private volatile boolean isClosed;

  /** Only the writer uses it. */
  private Instant expiredOnDay = Instant.MIN;

  private AuditLog(AuditFiles files, Limits limits, InstantSource clock) {
    this.files = files;
    this.maxFileBytes = limits.maxBytes() / MAX_FILES;
    this.maxAge = limits.maxAge();
    this.clock = clock;
    var name = files.directory().getFileName();
    this.writer = Thread.ofPlatform().name("audit-" + name).daemon().unstarted(this::write);
  }

  /** Continues the log in a directory, or creates it. */
  public static AuditLog open(Path directory, Limits limits, InstantSource clock)
      throws IOException {
    var log = new AuditLog(AuditFiles.open(directory), limits, clock);
    log.writer.start();
    return log;
  }

  @Override
  public boolean reserve() {
    return !isFailing && !isClosed && places.tryAcquire();
  }

  @Override
  public CompletionStage<Void> append(AuditRecord record) {
    var pending = new Pending(record, new CompletableFuture<>());
    queue.add(pending);
    return pending.written();
  }

  private void write() {
    List<Pending> batch = new ArrayList<>();
    try {
      while (!isClosed || !queue.isEmpty()) {
        var first = queue.poll(1, TimeUnit.SECONDS);
        expireOnceADay();
        if (first != null) {
          batch.add(first);
          queue.drainTo(batch);
          batch.remove(WAKE_UP);
          writeUntilDone(batch);
          places.release(batch.size());
          batch.forEach(pending -> pending.written().complete(null));
          batch.clear();
        }
      }
    } catch (InterruptedException e) {
      queue.remove(WAKE_UP);
      int lost = batch.size() + queue.size();
      log.error("audit records lost count={} directory={}", lost, files.directory());
    }
  }

  private void expireOnceADay() {
    var today = clock.instant().truncatedTo(ChronoUnit.DAYS);
    if (maxAge.isPositive() && !today.equals(expiredOnDay)) {
      expiredOnDay = today;
      try {
        files.expire(today, maxAge, maxFileBytes);
      } catch (IOException e) {
        log.warn(
            "cannot delete old audit records directory={} cause={}",
            files.directory(),
            e.toString());
      }
    }
  }

  private void writeUntilDone(List<Pending> batch) throws InterruptedException {
    while (true) {
      try {
        for (int from = 0; from < batch.size(); ) {
          from += files.append(batch.subList(from, batch.size()), maxFileBytes);
        }
        if (isFailing) {
          log.info("audit log continues directory={}", files.directory());
        }
        isFailing = false;
        return;
      } catch (IOException e) {
        if (!isFailing) {
          log.error(
              "cannot write the audit log; logins and changes by staff are refused on this node"
                  + " directory={} cause={} advice=\"free disk space\"",
              files.directory(),
              e.toString());
        }
        isFailing = true;
        Thread.sleep(RETRY_DELAY);
      }
    }
  }

  boolean isFailing() {
    return isFailing;
  }

  /** Writes the pending records, unless the disk cannot be written. */
  @Override
  public void close() {
    isClosed = true;
    queue.add(WAKE_UP);
    try {
      if (isFailing || !writer.join(CLOSE_TIMEOUT)) {
        writer.interrupt();
        writer.join();
      }
      files.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      log.warn("cannot close the audit log cause={}", e.toString());
    }
  }

  /** The files of one log, {@code 00000001.jsonl} and so on. Not thread-safe. */
  static final class AuditFiles {
    private static final String SUFFIX = ".jsonl";

    private final Path directory;
    private int number;
    private FileChannel file;

    /** Position after the last durable line. */
    private long bytes;

    private String previousSha256;

    private AuditFiles(Path directory, int number) throws IOException {
      this.directory = directory;
      this.number = number;
      this.file = openFile(number);
      this.previousSha256 = "";
    }

    static AuditFiles open(Path directory) throws IOException {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      var existing = list(directory);
      var files = new AuditFiles(directory, existing.isEmpty() ? 1 : number(existing.getLast()));
      // The last line is in an earlier file if the process ended right after a new one began.
      for (int i = existing.size() - 1; i >= 0 && files.previousSha256.isEmpty(); i--) {
        var lines = completeLines(existing.get(i));
        if (i == existing.size() - 1) {
          files.bytes = lines.length();
        }
        if (!lines.isEmpty()) {
          int start = lines.lastIndexOf('\n', lines.length() - 2) + 1;
          files.previousSha256 =
              AuditLogVerification.sha256(lines.substring(start, lines.length() - 1));
        }
      }
      // A line that was cut off by a crash was never acknowledged.
      files.file.truncate(files.bytes);
      return files;
    }

    /** Omits the last line if it has no terminator. One byte is one character. */
    static String completeLines(Path path) throws IOException {
      var content = Files.readString(path, StandardCharsets.ISO_8859_1);
      return content.substring(0, content.lastIndexOf('\n') + 1);
    }

    /** In the order in which they were written. */
    static List<Path> list(Path directory) throws IOException {
      try (var paths = Files.list(directory)) {
        return paths.filter(path -> path.toString().endsWith(SUFFIX)).sorted().toList();
      }
    }

    private static int number(Path path) {
      return Integer.parseInt(String.valueOf(path.getFileName()).replace(SUFFIX, ""));
    }

    private Path path(int fileNumber) {
      return directory.resolve("%08d%s".formatted(fileNumber, SUFFIX));
    }

    private FileChannel openFile(int fileNumber) throws IOException {
      return FileChannel.open(
          path(fileNumber),
          Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    Path directory() {
      return directory;
    }

    /**
     * Appends the first records, up to the end of the file, and forces them to the disk.
     *
     * @return the number of records appended. After a failure none of them is in the file
     */
    private int append(List<Pending> records, long maxBytes) throws IOException {
      if (bytes >= maxBytes) {
        startNextFile(maxBytes);
      }
      var text = new StringBuilder();
      var previous = previousSha256;
      int count = 0;
      while (count < records.size() && bytes + text.length() < maxBytes) {
        var line = records.get(count).record().json(previous);
        text.append(line).append('\n');
        previous = AuditLogVerification.sha256(line);
        count++;
      }
      var encoded = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.ISO_8859_1));
      long end = bytes;
      try {
        while (encoded.hasRemaining()) {
          end += file.write(encoded, end);
        }
        file.force(false);
      } catch (IOException e) {
        file.truncate(bytes);
        throw e;
      }
      bytes = end;
      previousSha256 = previous;
      return count;
    }

    /** Gives each day a file of its own, so that deleting whole files keeps the chain intact. */
    private void expire(Instant today, Duration maxAge, long maxBytes) throws IOException {
      if (bytes > 0 && lastWrite(path(number)).isBefore(today)) {
        startNextFile(maxBytes);
      }
      for (var path : list(directory)) {
        if (number(path) == number || !lastWrite(path).isBefore(today.minus(maxAge))) {
          return;
        }
        Files.delete(path);
      }
    }

    private static Instant lastWrite(Path path) throws IOException {
      return Files.getLastModifiedTime(path).toInstant();
    }

    private void startNextFile(long maxBytes) throws IOException {
      var next = openFile(number + 1);
      file.close();
      file = next;
      number++;
      bytes = 0;
      // By size, because the limit may have been lower or higher before.
      long total = maxBytes;
      for (var path : list(directory).reversed()) {
        total += Files.size(path);
        if (total > maxBytes * MAX_FILES) {
          Files.delete(path);
        }
      }
    }

    void close() throws IOException {
      file.close();
    }
  }
}
