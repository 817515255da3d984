package dev.usher;

import java.io.PrintStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints a line after each twentieth of the classes in a run of all fast tests. Maven's two lines
 * for each class are switched off there.
 *
 * <p>Registered for every test run in {@code META-INF/services}.
 */
public final class TestProgress implements TestExecutionListener {
  /** Whether Maven runs all fast tests, and not some that were named. */
  static final boolean IS_ALL_FAST_TESTS =
      "fast tests".equals(System.getProperty("usher.phase")) && System.getProperty("test") == null;

  private static final int LINES = 20;

  private final PrintStream out = System.out;
  private final long startNanos = System.nanoTime();
  private final Set<TestIdentifier> waiting = new HashSet<>();
  private int classes;
  private int passed;
  private int failed;
  private int skipped;

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan plan) {
    plan.getRoots().forEach(engine -> waiting.addAll(plan.getChildren(engine)));
    classes = waiting.size();
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, String reason) {
    skipped++;
    countClass(test);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      failed++;
    } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      skipped++;
    } else if (test.isTest()) {
      passed++;
    }
    countClass(test);
  }

  private void countClass(TestIdentifier test) {
    if (!waiting.remove(test) || !IS_ALL_FAST_TESTS) {
      return;
    }
    int done = classes - waiting.size();
    if (done * LINES / classes > (done - 1) * LINES / classes) {
      var time = Duration.ofNanos(System.nanoTime() - startNanos);
      out.printf(
          "%3d:%02d  %3d of %d classes, %d tests passed, %d failed, %d skipped%n",
          time.toMinutes(), time.toSecondsPart(), done, classes, passed, failed, skipped);
    }
  }
}
