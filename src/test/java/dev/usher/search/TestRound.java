package dev.usher.search;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.TestSeeds;
import dev.usher.TestSelection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs ordinary tests once, with the ids and in the order of a seed. Each round has a JVM of its
 * own, because a test class closes its static fixtures.
 *
 * @param classes full names of classes, which run with their slow tests; none for all fast tests
 * @param logs keeps the output of a round that has failed
 */
record TestRound(List<String> classes, Path logs) implements SeededRun {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Override
  public String name() {
    return "tests";
  }

  @Override
  public String command(long seed) {
    var names = classes.stream().map(name -> name.replaceFirst(".*\\.", "")).toList();
    return classes.isEmpty()
        ? "mvn -B -ntp test -D%s=%d".formatted(TestSeeds.PROPERTY, seed)
        : new TestSelection(String.join(",", names), "").command(seed);
  }

  @Override
  public List<Failure> play(long seed) throws IOException, InterruptedException {
    var log = Files.createDirectories(logs).resolve("tests-" + seed + ".log");
    var found = Files.createTempFile("usher-failures-", ".jsonl");
    try {
      int exitCode = start(seed, found, log).waitFor();
      var failures = new ArrayList<Failure>();
      for (var line : Files.readAllLines(found)) {
        failures.add(JSON.readValue(line, Failure.class));
      }
      if (exitCode != 0) {
        var message = "The tests' JVM ended with exit code %d; see %s.".formatted(exitCode, log);
        failures.add(Failure.of(name(), command(seed), new IllegalStateException(message)));
      }
      if (failures.isEmpty()) {
        Files.delete(log);
      }
      return failures;
    } finally {
      Files.delete(found);
    }
  }

  private Process start(long seed, Path found, Path log) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    // As in the build: tests end before the optimizing compiler has paid for itself.
    command.add("-XX:TieredStopAtLevel=1");
    command.add("-D%s=%d".formatted(TestSeeds.PROPERTY, seed));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(TestRound.class.getName(), found.toString()));
    command.addAll(classes);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  /** The arguments are the file that gets a line for each failure, and the classes. */
  public static void main(String[] arguments) {
    var classes = List.of(arguments).subList(1, arguments.length);
    var request = LauncherDiscoveryRequestBuilder.request();
    if (classes.isEmpty()) {
      request.selectors(selectPackage("dev.usher")).filters(TEST_CLASSES, withoutTags("slow"));
    }
    classes.forEach(name -> request.selectors(selectClass(name)));
    request.filters(withoutTags("release-.*"));
    try (var session = LauncherFactory.openSession()) {
      var plan = session.getLauncher().discover(request.build());
      if (!plan.containsTests()) {
        throw new IllegalStateException("No test was selected.");
      }
      session.getLauncher().execute(plan, new FailureWriter(plan, Path.of(arguments[0])));
    }
    // Threads that tests have left behind would keep the JVM alive.
    System.exit(0);
  }

  private static PostDiscoveryFilter withoutTags(String pattern) {
    return test ->
        FilterResult.includedIf(
            test.getTags().stream().map(TestTag::getName).noneMatch(tag -> tag.matches(pattern)));
  }

  /** Writes each failure at once, so that it is kept if a later test ends the JVM. */
  private record FailureWriter(TestPlan plan, Path file) implements TestExecutionListener {
    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
      if (result.getStatus() != TestExecutionResult.Status.FAILED) {
        return;
      }
      var selection = TestSelection.of(test, plan).orElse(new TestSelection("*", ""));
      // The whole class repeats the failure also if it depends on the tests before it.
      var command = selection.wholeClass().command(TestSeeds.current());
      var failure = Failure.of(selection.toString(), command, result.getThrowable().orElseThrow());
      try {
        Files.write(file, List.of(JSON.writeValueAsString(failure)), APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
