package dev.usher.search;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Plays seasons, properties and races with fresh seeds, for {@code bin/search-faults}. */
public final class FaultSearch {
  private static final long FRESH_SEEDS = 1L << 40;

  private final List<Kind> kinds;
  private final SearchResults results;
  private final InstantSource clock;
  private final PrintStream out;

  /** The command that repeats the run in progress, or empty between runs. */
  private volatile String unfinished = "";

  /** Runs that take turns. Each kind gets the same share of the time. */
  static final class Kind {
    private final String name;
    private final List<SeededRun> runs;
    private final AtomicInteger played = new AtomicInteger();
    private long spentMs;

    Kind(String name, List<SeededRun> runs) {
      this.name = name;
      this.runs = runs;
    }
  }

  FaultSearch(List<Kind> kinds, Path reports, InstantSource clock, PrintStream out) {
    this.kinds = kinds;
    this.results = new SearchResults(reports);
    this.clock = clock;
    this.out = out;
  }

  /** The arguments are the minutes, "seasons", "properties" or "all", and the commit's name. */
  public static void main(String[] arguments) throws IOException {
    var out = System.out;
    // What a failed test prints would bury the progress. Its command prints it again.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    var kinds = new ArrayList<Kind>();
    if (!arguments[1].equals("properties")) {
      kinds.add(new Kind("seasons", List.of(new SeededRun.OfSeason())));
    }
    if (!arguments[1].equals("seasons")) {
      var tests = new ArrayList<>(SeededRun.OfTest.allIn("dev.usher"));
      // Short searches would otherwise all try the same few tests.
      Collections.shuffle(tests);
      kinds.add(new Kind("runs of " + tests.size() + " properties and races", tests));
    }
    var search = new FaultSearch(kinds, Path.of("target", "search"), InstantSource.system(), out);
    // A shutdown hook also prints the summary after Ctrl-C.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> out.print(search.summary(arguments[2]))));
    var time = Duration.ofMinutes(Long.parseLong(arguments[0]));
    System.exit(search.run(time, ThreadLocalRandom.current().nextLong(FRESH_SEEDS)) ? 0 : 1);
  }

  /** Starts runs until the time has passed. Returns whether all of them passed. */
  boolean run(Duration time, long firstSeed) throws IOException {
    long startMs = clock.millis();
    for (long seed = firstSeed; clock.millis() - startMs < time.toMillis(); seed++) {
      var kind = Collections.min(kinds, Comparator.comparingLong(each -> each.spentMs));
      var run = kind.runs.get(kind.played.get() % kind.runs.size());
      long beforeMs = clock.millis();
      var failure = play(run, seed);
      kind.spentMs += clock.millis() - beforeMs;
      kind.played.incrementAndGet();
      if (failure.isPresent()) {
        results.add(run, seed, failure.get());
      }
      var elapsed = Duration.ofMillis(clock.millis() - startMs);
      out.printf(
          "%3d:%02d of %d:00  %-6s  seed %d  %s%n",
          elapsed.toMinutes(),
          elapsed.toSecondsPart(),
          time.toMinutes(),
          failure.isPresent() ? "FAILED" : "ok",
          seed,
          run.name());
    }
    return results.count() == 0;
  }

  private Optional<SeededRun.Failure> play(SeededRun run, long seed) {
    unfinished = run.command(seed);
    try {
      return run.play(seed);
    } catch (RuntimeException | AssertionError e) {
      return Optional.of(new SeededRun.Failure(e));
    } finally {
      unfinished = "";
    }
  }

  String summary(String commit) {
    var played = kinds.stream().map(kind -> kind.played + " " + kind.name).collect(joining(", "));
    var command = unfinished;
    return "%nPlayed on %s: %s. %d failed.%n%s".formatted(commit, played, results.count(), results)
        + (command.isEmpty() ? "" : "%nThis run did not end: %s%n".formatted(command));
  }
}
