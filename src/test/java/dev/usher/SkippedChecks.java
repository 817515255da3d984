package dev.usher;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Collects the tests that were disabled or whose assumptions failed. With {@code CI=true} they fail
 * the build. Otherwise {@code mvn verify} names them in one line.
 *
 * <p>Registered for every test run in {@code META-INF/services}.
 */
public final class SkippedChecks implements LauncherSessionListener, TestExecutionListener {
  /**
   * A build runs its tests in several JVMs, one after another.
   *
   * @param id the same in all of them, and different in the next build
   * @param file where they leave what they skipped
   * @param isLastJvm true for the JVM of the end-to-end tests
   */
  record Build(boolean isCi, String id, Path file, boolean isLastJvm) {}

  private final Build build;
  private final Consumer<String> out;

  /** Each is a class's name, a tab, and the reason. */
  private final Set<String> skipped = new ConcurrentSkipListSet<>();

  public SkippedChecks() {
    this(
        new Build(
            "true".equals(System.getenv("CI")),
            System.getProperty("usher.build", Long.toString(ProcessHandle.current().pid())),
            Path.of("target", "skipped-checks.txt"),
            System.getProperty("usher.jar") != null),
        line -> System.out.println(line));
  }

  SkippedChecks(Build build, Consumer<String> out) {
    this.build = build;
    this.out = out;
  }

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    session.getLauncher().registerTestExecutionListeners(this);
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    add(test, reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      add(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
    }
  }

  private void add(TestIdentifier test, String reason) {
    var name =
        switch (test.getSource().orElse(null)) {
          case ClassSource source -> source.getJavaClass().getSimpleName();
          case MethodSource source -> source.getJavaClass().getSimpleName();
          case null, default -> test.getDisplayName();
        };
    // JUnit puts its own words before the reason that a test gives.
    var own = reason.replaceFirst("^Assumption failed: |^.* ==> ", "");
    skipped.add(name + "\t" + own.lines().findFirst().orElse(""));
  }

  /** JUnit ignores what other callbacks throw. */
  @Override
  public void launcherSessionClosed(LauncherSession session) {
    if (build.isCi() && !skipped.isEmpty()) {
      throw new IllegalStateException("CI must skip nothing, but skipped " + describe(skipped));
    }
    var all = withEarlierJvms();
    if (build.isLastJvm() && !all.isEmpty()) {
      out.accept("Skipped " + describe(all) + ".");
    }
  }

  private List<String> withEarlierJvms() {
    var prefix = build.id() + "\t";
    try {
      Files.write(build.file(), skipped.stream().map(prefix::concat).toList(), CREATE, APPEND);
      var lines = Files.readAllLines(build.file());
      if (build.isLastJvm()) {
        Files.delete(build.file());
      }
      return lines.stream()
          .filter(line -> line.startsWith(prefix))
          .map(line -> line.substring(prefix.length()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String describe(Collection<String> checks) {
    Map<String, Set<String>> byReason = new TreeMap<>();
    for (var check : checks) {
      var parts = check.split("\t", 2);
      byReason.computeIfAbsent(parts[1], reason -> new TreeSet<>()).add(parts[0]);
    }
    return byReason.entrySet().stream()
        .map(reason -> String.join(", ", reason.getValue()) + " (" + reason.getKey() + ")")
        .collect(joining("; "));
  }
}
