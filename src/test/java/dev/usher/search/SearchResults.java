package dev.usher.search;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import dev.usher.house.model.Expect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The failures of a search, grouped by the rule that each broke. Safe for any thread. */
final class SearchResults {
  private static final int MAX_MESSAGE_LENGTH = 200;

  private final Path directory;
  private final Map<String, List<String>> byRule = new TreeMap<>();

  /**
   * @param directory gets a file with the whole report of each failure
   */
  SearchResults(Path directory) {
    this.directory = directory;
  }

  synchronized void add(SeededRun run, long seed, SeededRun.Failure failure) throws IOException {
    var file =
        Files.createDirectories(directory)
            .resolve(run.name().replace('#', '.') + "-" + seed + ".txt");
    Files.writeString(file, run.command(seed) + "\n\n" + failure.report());
    var message = String.valueOf(failure.cause().getMessage()).replaceAll("\\s+", " ").strip();
    byRule
        .computeIfAbsent(rule(failure.cause()), first -> new ArrayList<>())
        .add(
            "  %s%n    repeat: %s%n    report: %s%n"
                .formatted(
                    Ascii.truncate(message, MAX_MESSAGE_LENGTH, "..."), run.command(seed), file));
  }

  /** A rule is known by the line that checks it, since messages differ in their ids and amounts. */
  private static String rule(Throwable failure) {
    return Throwables.getCausalChain(failure).reversed().stream()
        .flatMap(cause -> Stream.of(cause.getStackTrace()))
        .filter(frame -> frame.getClassName().startsWith("dev.usher."))
        .filter(frame -> !frame.getClassName().equals(Expect.class.getName()))
        .findFirst()
        .map(
            frame ->
                "%s:%d (%s)"
                    .formatted(frame.getFileName(), frame.getLineNumber(), frame.getMethodName()))
        .orElse(failure.getClass().getName());
  }

  synchronized int count() {
    return byRule.values().stream().mapToInt(List::size).sum();
  }

  @Override
  public synchronized String toString() {
    var text = new StringBuilder();
    byRule.forEach(
        (rule, failures) ->
            text.append(
                "%n%d failed at %s%n%s"
                    .formatted(failures.size(), rule, String.join("", failures))));
    return text.toString();
  }
}
