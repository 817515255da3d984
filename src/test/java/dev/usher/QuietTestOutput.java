package dev.usher;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import com.google.common.base.Throwables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Buffers the output of tests and shows it only if a test fails, with the commands that repeat the
 * test. The output is the last 256 KiB since its class started, with that of classes that run at
 * the same time. In a run of all fast tests nearly all of it is from other classes, so it goes to a
 * file. {@code -Dusher.test.output=true} prints everything immediately.
 *
 * <p>Registered for every test run in {@code META-INF/services}.
 */
public final class QuietTestOutput implements TestExecutionListener {
  private static final int LIMIT = 256 << 10;
  private static final Path REPORTS = Path.of("target", "failed-tests");

  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final Tail tail = new Tail();
  private final Set<Path> saved = new HashSet<>();
  private int runningClasses;
  private @Nullable TestPlan plan;

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan plan) {
    this.plan = plan;
    if (!Boolean.getBoolean("usher.test.output")) {
      var quiet = new PrintStream(tail, true, StandardCharsets.UTF_8);
      System.setOut(quiet);
      System.setErr(quiet);
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    System.setOut(out);
    System.setErr(err);
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    if (isClass(test) && runningClasses++ == 0) {
      tail.take();
    }
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.FAILED && plan != null) {
      TestSelection.of(test, plan).ifPresent(failed -> report(failed, test, result));
    }
    if (isClass(test)) {
      runningClasses--;
    }
  }

  private void report(TestSelection failed, TestIdentifier test, TestExecutionResult result) {
    var output = tail.take().strip();
    var text = new StringBuilder();
    if (!TestProgress.IS_ALL_FAST_TESTS && !output.isEmpty()) {
      text.append(
          "--- Output until %s failed:%n%s%n---%n".formatted(test.getDisplayName(), output));
    }
    long seed = TestSeeds.current();
    text.append("FAILED %s%n".formatted(failed));
    if (!failed.method().isEmpty()) {
      text.append("  repeat it alone: %s%n".formatted(failed.command(seed)));
    }
    text.append(
        "  repeat its class in this order: %s%n".formatted(failed.wholeClass().command(seed)));
    if (TestProgress.IS_ALL_FAST_TESTS) {
      var trace = result.getThrowable().map(Throwables::getStackTraceAsString).orElse("");
      var file = save(failed, "%s%n%s%n%s%n".formatted(test.getDisplayName(), trace, output));
      text.append("  stack trace and output: %s%n".formatted(file));
    }
    out.print(text);
  }

  /**
   * Each case of a parameterized test adds to the file that its first failure in this run began.
   */
  private Path save(TestSelection failed, String report) {
    var file = REPORTS.resolve(failed.toString().replace('#', '.') + ".txt");
    try {
      Files.createDirectories(REPORTS);
      return Files.writeString(file, report, CREATE, saved.add(file) ? TRUNCATE_EXISTING : APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isClass(TestIdentifier test) {
    return test.getSource().filter(ClassSource.class::isInstance).isPresent();
  }

  /** The last bytes written, at least {@link #LIMIT} of them. */
  private static final class Tail extends OutputStream {
    private ByteArrayOutputStream older = new ByteArrayOutputStream();
    private ByteArrayOutputStream newer = new ByteArrayOutputStream();

    @Override
    public void write(int b) {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
      if (newer.size() >= LIMIT) {
        older = newer;
        newer = new ByteArrayOutputStream();
      }
      newer.write(bytes, offset, length);
    }

    synchronized String take() {
      String text = older.toString(StandardCharsets.UTF_8) + newer.toString(StandardCharsets.UTF_8);
      older = new ByteArrayOutputStream();
      newer = new ByteArrayOutputStream();
      return text;
    }
  }
}
