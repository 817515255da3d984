package dev.usher;

import com.sun.management.ThreadMXBean;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.usher.tools.load.LoadRun;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Fails a phase of the build whose tests cost more than {@code src/test/budget.conf} allows. */
public final class TestBudget implements TestExecutionListener {
  private static final String FILE = "src/test/budget.conf";
  private static final String ALLOCATION = "allocation-per-method";
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final Config limits;
  private final Map<TestIdentifier, Long> allocatedAtStart = new ConcurrentHashMap<>();
  private final AtomicReference<Allocation> largest = new AtomicReference<>(new Allocation("", 0));
  private final Queue<String> excesses = new ConcurrentLinkedQueue<>();

  private record Allocation(String method, long bytes) {}

  /** Registered for every test run in {@code META-INF/services}. */
  public static final class OfPhase implements LauncherSessionListener {
    private @Nullable TestBudget budget;
    private @Nullable Recording processes;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
      // Only Maven names a phase. Tests that are selected by name have no budget.
      var phase = System.getProperty("usher.phase");
      if (phase != null && System.getProperty("test", System.getProperty("it.test")) == null) {
        budget = new TestBudget(ConfigFactory.parseFile(new File(FILE)).getConfig(phase));
        session.getLauncher().registerTestExecutionListeners(budget);
        processes = new Recording();
        processes.enable("jdk.ProcessStart").withStackTrace();
        processes.start();
      }
    }

    /** JUnit ignores what other callbacks throw. */
    @Override
    public void launcherSessionClosed(LauncherSession session) {
      if (budget != null && processes != null) {
        nodeStarts(processes).forEach(start -> TestCost.NODE_STARTS.add());
        System.out.println(budget.check(TestCost::count));
      }
    }

    /** Ends the recording of the processes that this JVM starts. */
    private static List<RecordedEvent> nodeStarts(Recording processes) {
      try (processes) {
        var file = Files.createTempFile("usher-processes-", ".jfr");
        processes.dump(file);
        var starts = RecordingFile.readAllEvents(file);
        Files.delete(file);
        return starts.stream().filter(OfPhase::isNodeStart).toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /**
     * A load kills leaders by the clock, so its restarts depend on the machine and do not count.
     */
    private static boolean isNodeStart(RecordedEvent start) {
      return start.hasField("command")
          && start.getString("command").contains(" node --config ")
          && start.getStackTrace().getFrames().stream()
              .map(frame -> frame.getMethod().getType().getName())
              .noneMatch(type -> type.startsWith(LoadRun.class.getPackageName()));
    }
  }

  TestBudget(Config limits) {
    this.limits = limits;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    allocatedAtStart.put(test, THREADS.getCurrentThreadAllocatedBytes());
    if (test.getSource().orElse(null) instanceof ClassSource) {
      TestCost.CLASSES.add();
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    long bytes =
        THREADS.getCurrentThreadAllocatedBytes()
            - Objects.requireNonNull(allocatedAtStart.remove(test));
    if (test.getSource().orElse(null) instanceof MethodSource method) {
      allocated(method.getJavaClass().getSimpleName() + "#" + method.getMethodName(), bytes);
    }
  }

  void allocated(String method, long bytes) {
    largest.updateAndGet(known -> bytes > known.bytes() ? new Allocation(method, bytes) : known);
    if (limits.hasPath(ALLOCATION) && bytes > limits.getBytes(ALLOCATION)) {
      excesses.add(
          method
              + " allocates "
              + (bytes >> 20)
              + " of "
              + (limits.getBytes(ALLOCATION) >> 20)
              + " MiB");
    }
  }

  /**
   * Returns a line with what was used.
   *
   * @throws IllegalStateException if that is too much
   */
  String check(ToLongFunction<TestCost> counts) {
    var used = new StringJoiner(", ", "Budget: ", ".");
    for (var cost : TestCost.values()) {
      var key = cost.name().toLowerCase(Locale.ROOT).replace('_', '-');
      long count = counts.applyAsLong(cost);
      var text = count + " of " + limits.getLong(key) + " " + key;
      used.add(text);
      if (count > limits.getLong(key)) {
        excesses.add(text);
      }
    }
    if (limits.hasPath(ALLOCATION)) {
      long limit = limits.getBytes(ALLOCATION);
      var most = Objects.requireNonNull(largest.get());
      used.add("%d of %d MiB in %s".formatted(most.bytes() >> 20, limit >> 20, most.method()));
    }
    if (!excesses.isEmpty()) {
      throw new IllegalStateException(
          "The tests exceed %s: %s. Make a test cheaper, or move one to a later command."
              .formatted(FILE, String.join("; ", excesses)));
    }
    return used.toString();
  }
}
