package dev.usher;

import dev.usher.tools.load.LoadRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Fails a phase of the build whose tests start too many nodes or open too many browser windows.
 *
 * <p>Registered for every test run in {@code META-INF/services}.
 */
public final class TestBudget implements LauncherSessionListener, TestExecutionListener {
  /** Do not raise a limit: make a test cheaper, or move an old one to a later command. */
  private static final Map<String, Cost> LIMITS =
      Map.of(
          "fast tests",
          new Cost(8, 0),
          "slow tests",
          new Cost(0, 0),
          "end-to-end tests",
          new Cost(32, 170));

  private static final AtomicInteger BROWSER_WINDOWS = new AtomicInteger();

  private final @Nullable Cost limit = LIMITS.get(System.getProperty("usher.phase", ""));
  private @Nullable Recording processes;
  private volatile boolean hasFailure;

  record Cost(int nodeStarts, int browserWindows) {
    /** Returns a line with this cost and its limit, or throws if the limit is exceeded. */
    String requireWithin(Cost limit) {
      var used =
          "The tests used %d of %d node starts and %d of %d browser windows."
              .formatted(nodeStarts, limit.nodeStarts, browserWindows, limit.browserWindows);
      if (nodeStarts > limit.nodeStarts || browserWindows > limit.browserWindows) {
        throw new IllegalStateException(
            used + " Make a test cheaper, or move one to a later command.");
      }
      return used;
    }
  }

  public static void countBrowserWindow() {
    BROWSER_WINDOWS.incrementAndGet();
  }

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    // Tests that are selected by name have no budget.
    if (limit != null && System.getProperty("test", System.getProperty("it.test")) == null) {
      session.getLauncher().registerTestExecutionListeners(this);
      processes = new Recording();
      processes.enable("jdk.ProcessStart").withStackTrace();
      processes.start();
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      hasFailure = true;
    }
  }

  /** JUnit ignores what other callbacks throw. */
  @Override
  public void launcherSessionClosed(LauncherSession session) {
    // After a failure the shared nodes are replaced, which costs further starts.
    if (limit != null && processes != null && !hasFailure) {
      var used = new Cost(nodeStarts(processes).size(), BROWSER_WINDOWS.get());
      System.out.println(used.requireWithin(limit));
    }
  }

  /** Ends the recording of the processes that this JVM starts. */
  private static List<RecordedEvent> nodeStarts(Recording processes) {
    try (processes) {
      var file = Files.createTempFile("usher-processes-", ".jfr");
      processes.dump(file);
      var starts = RecordingFile.readAllEvents(file);
      Files.delete(file);
      return starts.stream().filter(TestBudget::isNodeStart).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A load kills leaders by the clock, so its restarts depend on the machine and do not count. */
  private static boolean isNodeStart(RecordedEvent start) {
    return start.hasField("command")
        && start.getString("command").contains(" node --config ")
        && start.getStackTrace().getFrames().stream()
            .map(frame -> frame.getMethod().getType().getName())
            .noneMatch(type -> type.startsWith(LoadRun.class.getPackageName()));
  }
}
