package dev.usher.upload;

import dev.usher.upload.Uploads.CrashException;
import dev.usher.upload.Uploads.UnavailableException;
import dev.usher.upload.proto.UploadJob;
import dev.usher.upload.proto.UploadResult;
import java.io.DataInputStream;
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
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link ReaderMain} for one job after the other, with this process's Java and class path, and
 * kills it when a job exceeds its budget. There is at most one process.
 *
 * <p>A process that has read a table or a plan without a fault waits for the next job, and ends
 * with the idle thread. A picture gets a process of its own, because its decoders run native code.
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

  /** Somebody who imports a file answers the next question within this time. */
  static final Duration IDLE = Duration.ofMinutes(1);

  /** The dates of a run get the same picture, and a plan is previewed before it is stored. */
  private static final int MAX_REMEMBERED = 2;

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(25);
  private static final int MAX_ERROR_BYTES = 4096;
  private static final int EXIT_WAIT_SECONDS = 30;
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
  private final ThreadPoolExecutor thread;

  /** Only {@link #thread} uses it. */
  private final SequencedMap<UploadJob, UploadResult> latest = new LinkedHashMap<>();

  /** A new thread may begin its first job while the idle one ends the process. */
  private final ReentrantLock lock = new ReentrantLock();

  /** The process that waits for a job. It changes only under {@link #lock}. */
  private volatile @Nullable Process ready;

  ReaderProcesses(Budget budget, Duration idle) {
    this.budget = budget;
    var threads = Thread.ofPlatform().name("usher-upload").daemon().factory();
    this.thread =
        new ThreadPoolExecutor(
            0,
            1,
            idle.toMillis(),
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            work -> threads.newThread(() -> workThenEndReady(work)));
  }

  private void workThenEndReady(Runnable work) {
    try {
      work.run();
    } finally {
      lock.lock();
      try {
        endReady();
      } finally {
        lock.unlock();
      }
    }
  }

  /** Ends the process soon. Jobs that run or wait fail as unavailable. */
  void close() {
    thread.shutdown();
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
    lock.lock();
    try {
      requireOpen();
      var kept = takeReady(job);
      var cpuBefore = kept.map(ReaderProcesses::cpuOf).orElse(Duration.ZERO);
      var process = kept.isPresent() ? kept.get() : command().start();
      boolean isKept = false;
      try {
        var result = supervise(process, job, cpuBefore);
        if (!result.getException().isEmpty()) {
          log.warn("the reader of an upload failed: cause={}", result.getException());
        }
        // A process that has grown would leave the next file less than its budget.
        isKept =
            !isPicture(job)
                && result.getFaultsCount() == 0
                && residentMib(process).orElse(0L) <= budget.residentMib() / 2;
        return result;
      } finally {
        if (isKept) {
          ready = process;
        } else {
          end(process);
        }
      }
    } catch (IOException | ExecutionException | InterruptedException e) {
      log.warn("cannot read an upload: cause={}", e.toString());
      throw new UnavailableException("the reader did not run: " + e.getMessage());
    } finally {
      lock.unlock();
    }
  }

  private void requireOpen() throws IOException {
    if (thread.isShutdown()) {
      throw new IOException("the node is stopping");
    }
  }

  private static boolean isPicture(UploadJob job) {
    return job.getKindCase() == UploadJob.KindCase.PICTURE_USE;
  }

  private Optional<Process> takeReady(UploadJob job) {
    var taken = Optional.ofNullable(ready).filter(process -> process.isAlive() && !isPicture(job));
    if (taken.isEmpty()) {
      endReady();
    }
    ready = null;
    return taken;
  }

  Optional<ProcessHandle> ready() {
    return Optional.ofNullable(ready).map(Process::toHandle);
  }

  private void endReady() {
    Optional.ofNullable(ready).ifPresent(ReaderProcesses::end);
    ready = null;
  }

  private static void end(Process process) {
    process.destroyForcibly().onExit().join();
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

  private UploadResult supervise(Process process, UploadJob job, Duration cpuBefore)
      throws IOException, ExecutionException, InterruptedException {
    // The pipes block, so another thread serves them.
    var output = new FutureTask<>(() -> exchange(process, job));
    var pipes = Thread.ofPlatform().name("usher-upload-pipes").daemon().start(output);
    long startNanos = System.nanoTime();
    while (!pipes.join(CHECK_INTERVAL)) {
      requireOpen();
      if (residentMib(process).orElse(0L) > budget.residentMib()) {
        return overBudget(job, budget.residentMib() + " MiB of memory");
      }
      if (cpuOf(process).minus(cpuBefore).compareTo(budget.cpu()) > 0) {
        return overBudget(job, budget.cpu().toSeconds() + " s of processor time");
      }
      if (System.nanoTime() - startNanos > budget.wall().toNanos()) {
        throw new IOException("no result after " + budget.wall().toSeconds() + " s");
      }
    }
    if (output.state() == Future.State.FAILED
        && output.exceptionNow() instanceof CrashException crash) {
      throw crash;
    }
    var result = output.get();
    return result.isPresent() ? result.get() : causeOfDeath(process, job);
  }

  private UploadResult causeOfDeath(Process process, UploadJob job)
      throws IOException, InterruptedException {
    if (!process.waitFor(EXIT_WAIT_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("its pipes are broken");
    }
    return switch (process.exitValue()) {
      case EXIT_OUT_OF_MEMORY -> overBudget(job, budget.heapMib() + " MiB of memory");
      case EXIT_CRASHED -> ReaderMain.unreadable("a crash in native code");
      case EXIT_KILLED, EXIT_TERMINATED ->
          throw new IOException("exit code " + process.exitValue());
      default -> throw new CrashException("the reader ended with exit code " + process.exitValue());
    };
  }

  /**
   * Leaves the input open: its end tells the reader that this process has died.
   *
   * @return empty if the reader has ended without a whole result
   */
  private static Optional<UploadResult> exchange(Process process, UploadJob job) {
    try {
      job.writeDelimitedTo(process.getOutputStream());
      process.getOutputStream().flush();
      var output = new DataInputStream(process.getInputStream());
      int length = output.readInt();
      if (length == ReaderMain.LIBRARY_MISSING) {
        var error = new String(output.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
        throw new CrashException("the reader lacks a library: " + error);
      }
      if (length < 0 || length > ReaderMain.MAX_RESULT_BYTES) {
        throw new CrashException("the reader has written something that is no result");
      }
      var result = new byte[length];
      output.readFully(result);
      return Optional.of(UploadResult.parseFrom(result));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }

  private static Duration cpuOf(Process process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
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

  private static UploadResult overBudget(UploadJob job, String limit) {
    log.info("an upload was refused: it needs more than {}", limit);
    var advice =
        switch (job.getKindCase()) {
          case PICTURE_USE, KIND_NOT_SET -> "save it smaller, as JPEG or PNG";
          case PLAN -> "remove what the plan does not need, or save only its seats as CSV";
          case TICKETS, VOUCHERS, CUSTOMERS, CODES ->
              "split the file, or save only the list as CSV";
        };
    return ReaderMain.refusal("needs more than " + limit + " to be read; " + advice);
  }
}
