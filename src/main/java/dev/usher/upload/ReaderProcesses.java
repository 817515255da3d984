package dev.usher.upload;

import dev.usher.upload.Uploads.CrashException;
import dev.usher.upload.Uploads.UnavailableException;
import dev.usher.upload.proto.UploadJob;
import dev.usher.upload.proto.UploadResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link ReaderMain} for one job after the other, with this process's Java and class path, and
 * kills it when it exceeds its budget. The idle thread ends, so nothing needs closing.
 */
final class ReaderProcesses {
  /**
   * @param residentMib all memory of the process, since decoders also allocate outside the heap;
   *     checked on Linux
   * @param cpu processor time, so that a busy machine refuses no more files than an idle one
   * @param wall after it the file is not refused, but the reader counts as unavailable
   */
  record Budget(int heapMib, int residentMib, Duration cpu, Duration wall) {
    static final Budget DEFAULT =
        new Budget(384, 512, Duration.ofSeconds(20), Duration.ofMinutes(3));
  }

  /** Each holds a file of up to 8 MiB. */
  static final int MAX_WAITING = 16;

  /** 50,000 sold tickets of 300 bytes, and their other columns. */
  private static final int MAX_RESULT_BYTES = 24 << 20;

  /** The dates of a run get the same picture, and a plan is previewed before it is stored. */
  private static final int MAX_REMEMBERED = 2;

  private static final long CHECK_INTERVAL_MS = 25;
  private static final int EXIT_OUT_OF_MEMORY = 3;
  private static final int EXIT_CRASHED = 134;

  /** Linux kills the reader when the machine runs out of memory. */
  private static final int EXIT_KILLED = 137;

  /** systemd terminates the reader when it stops the node. */
  private static final int EXIT_TERMINATED = 143;

  /** Java decodes the paths of its class path by the locale. */
  private static final Set<String> INHERITED_VARIABLES = Set.of("LANG", "LC_ALL", "LC_CTYPE");

  private static final Pattern RESIDENT_KIB = Pattern.compile("RssAnon:\\s*(\\d+) kB");
  private static final Logger log = LoggerFactory.getLogger(ReaderProcesses.class);

  private final Budget budget;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(MAX_WAITING),
          Thread.ofPlatform().name("usher-upload").daemon().factory());

  /** Only {@link #thread} uses it. */
  private final SequencedMap<UploadJob, UploadResult> latest = new LinkedHashMap<>();

  ReaderProcesses(Budget budget) {
    this.budget = budget;
  }

  CompletionStage<UploadResult> read(UploadJob job) {
    try {
      return CompletableFuture.supplyAsync(() -> rememberedOrRun(job), thread);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedStage(new UnavailableException("too many files wait"));
    }
  }

  private UploadResult rememberedOrRun(UploadJob job) {
    var result = latest.computeIfAbsent(job, this::run);
    if (latest.size() > MAX_REMEMBERED) {
      latest.pollFirstEntry();
    }
    return result;
  }

  private UploadResult run(UploadJob job) {
    try {
      var process = command().start();
      try {
        var result = supervise(process, job);
        if (!result.getException().isEmpty()) {
          log.warn("the reader of an upload failed: cause={}", result.getException());
        }
        return result;
      } finally {
        process.destroyForcibly().waitFor();
      }
    } catch (IOException | ExecutionException | InterruptedException e) {
      log.warn("cannot read an upload: cause={}", e.toString());
      throw new UnavailableException("the reader did not run: " + e.getMessage());
    }
  }

  ProcessBuilder command() {
    var command =
        new ProcessBuilder(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + budget.heapMib() + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                // It writes no file, and only its result to standard output.
                "-XX:-UsePerfData",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:+SuppressFatalErrorMessage",
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Djava.awt.headless=true",
                "-cp",
                System.getProperty("java.class.path"),
                ReaderMain.class.getName()));
    command.environment().keySet().retainAll(INHERITED_VARIABLES);
    return command.redirectError(ProcessBuilder.Redirect.DISCARD);
  }

  private UploadResult supervise(Process process, UploadJob job)
      throws IOException, ExecutionException, InterruptedException {
    // The pipes block, so another thread serves them.
    var output = new FutureTask<>(() -> exchange(process, job));
    Thread.ofPlatform().name("usher-upload-pipes").daemon().start(output);
    long startNanos = System.nanoTime();
    while (!process.waitFor(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
      if (residentMib(process).orElse(0L) > budget.residentMib()) {
        return tooMuchMemory();
      }
      if (process.info().totalCpuDuration().orElse(Duration.ZERO).compareTo(budget.cpu()) > 0) {
        return overBudget(budget.cpu().toSeconds() + " s of processor time");
      }
      if (System.nanoTime() - startNanos > budget.wall().toNanos()) {
        throw new IOException("no result after " + budget.wall().toSeconds() + " s");
      }
    }
    return switch (process.exitValue()) {
      case 0 -> parse(output.get());
      case EXIT_OUT_OF_MEMORY -> tooMuchMemory();
      case EXIT_CRASHED -> ReaderMain.unreadable("a crash in native code");
      case EXIT_KILLED, EXIT_TERMINATED ->
          throw new IOException("exit code " + process.exitValue());
      case ReaderMain.EXIT_LIBRARY_MISSING ->
          throw new CrashException(
              "the reader lacks a library: " + new String(output.get(), StandardCharsets.UTF_8));
      default -> throw new CrashException("the reader ended with exit code " + process.exitValue());
    };
  }

  /** Leaves the input open: its end tells the reader that this process has died. */
  private static byte[] exchange(Process process, UploadJob job) throws IOException {
    job.writeDelimitedTo(process.getOutputStream());
    process.getOutputStream().flush();
    try (var output = process.getInputStream()) {
      return output.readNBytes(MAX_RESULT_BYTES + 1);
    }
  }

  private UploadResult parse(byte[] output) throws IOException {
    return output.length > MAX_RESULT_BYTES ? tooMuchMemory() : UploadResult.parseFrom(output);
  }

  private static Optional<Long> residentMib(Process process) {
    try {
      var status = Path.of("/proc", Long.toString(process.pid()), "status");
      var kib = RESIDENT_KIB.matcher(Files.readString(status, StandardCharsets.ISO_8859_1));
      return kib.find() ? Optional.of(Long.parseLong(kib.group(1)) >> 10) : Optional.empty();
    } catch (IOException endedOrNotLinux) {
      return Optional.empty();
    }
  }

  private UploadResult tooMuchMemory() {
    return overBudget(budget.heapMib() + " MiB of memory");
  }

  private static UploadResult overBudget(String limit) {
    log.info("an upload was refused: it needs more than {}", limit);
    return ReaderMain.refusal(
        "needs more than " + limit + " to be read; save it again, smaller or in another format");
  }
}
