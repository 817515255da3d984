package dev.usher.raft.log;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.condition.OS;

/**
 * Faults of a process's disk and clock, which can change while it runs. Start the process with
 * {@link #environment}. Linux only.
 */
public final class FaultInjection {
  private static final Path SOURCE = Path.of("src", "test", "c", "faults.c");

  // Offsets in the file; see faults.c.
  private static final int FORCE_DELAY_MS = 0;
  private static final int FORCE_ERROR = 4;
  private static final int WRITE_ERROR = 8;
  private static final int CLOCK_AHEAD_S = 12;
  private static final int FILE_BYTES = 16;

  private static final int EIO = 5;
  private static final int ENOSPC = 28;

  private final Path library;
  private final Path file;

  /**
   * @param library as built by {@link #buildLibrary}
   * @param file configures the process; created by this constructor
   */
  public FaultInjection(Path library, Path file) throws IOException {
    this.library = library;
    this.file = file;
    heal();
  }

  /** Compiles the library that intercepts system calls. Skips the test without a C compiler. */
  public static Path buildLibrary(Path directory) throws IOException, InterruptedException {
    assumeTrue(OS.LINUX.isCurrentOs(), "needs LD_PRELOAD, which only Linux has");
    Path library = directory.resolve("faults.so").toAbsolutePath();
    try {
      Process gcc =
          new ProcessBuilder(
                  "gcc", "-shared", "-fPIC", "-o", library.toString(), SOURCE.toString(), "-ldl")
              .redirectErrorStream(true)
              .start();
      String messages = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assumeTrue(gcc.waitFor() == 0, "cannot build " + SOURCE + ": " + messages);
    } catch (IOException e) {
      abort("no C compiler: " + e.getMessage());
    }
    return library;
  }

  public Map<String, String> environment() {
    return Map.of("LD_PRELOAD", library.toString(), "FAULTS", file.toAbsolutePath().toString());
  }

  /** Every fsync takes this much longer. */
  public void delayForces(Duration delay) throws IOException {
    set(FORCE_DELAY_MS, Math.toIntExact(delay.toMillis()));
  }

  /** Every fsync fails with an I/O error. */
  public void failForces() throws IOException {
    set(FORCE_ERROR, EIO);
  }

  /** Every write to the log fails because there is no space. */
  public void failWrites() throws IOException {
    set(WRITE_ERROR, ENOSPC);
  }

  /** The process sees another time of day. Its monotonic clock stays right. */
  public void setClockAhead(Duration ahead) throws IOException {
    set(CLOCK_AHEAD_S, Math.toIntExact(ahead.toSeconds()));
  }

  /** Ends all faults. */
  public void heal() throws IOException {
    write(0, ByteBuffer.allocate(FILE_BYTES));
  }

  private void set(int offset, int value) throws IOException {
    write(offset, ByteBuffer.allocate(4).order(ByteOrder.nativeOrder()).putInt(value).flip());
  }

  private void write(int offset, ByteBuffer bytes) throws IOException {
    try (var channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(bytes, offset);
    }
  }
}
