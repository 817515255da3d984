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
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Plays seasons, lives, properties, races and ordinary tests with fresh seeds, for {@code
 * bin/search-faults}.
 */
public final class FaultSearch {
  private static final long FRESH_SEEDS = 1L << 40;
  private static final Path REPORTS = Path.of("target", "search");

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

  /** When a search starts no further run. */
  sealed interface Limit {
    boolean isReached(Duration elapsed, long runs);

    /** Returns how far the search has come. */
    String progress(Duration elapsed, long runs);

    record Time(long minutes) implements Limit {
      @Override
      public boolean isReached(Duration elapsed, long runs) {
        return elapsed.toMinutes() >= minutes;
      }

      @Override
      public String progress(Duration elapsed, long runs) {
        return "%s of %d:00".formatted(minutesAndSeconds(elapsed), minutes);
      }
    }

    record Rounds(long count) implements Limit {
      @Override
      public boolean isReached(Duration elapsed, long runs) {
        return runs >= count;
      }

      @Override
      public String progress(Duration elapsed, long runs) {
        return "%s  %d of %d".formatted(minutesAndSeconds(elapsed), runs, count);
      }
    }
  }

  /**
   * The arguments are the commit's name, "minutes" or "rounds", their number, the kinds with commas
   * between them, and the classes for the kind "tests".
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var out = System.out;
    // What a failed test prints would bury the progress. Its command prints it again.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    long number = Long.parseLong(arguments[2]);
    Limit limit = arguments[1].equals("rounds") ? new Limit.Rounds(number) : new Limit.Time(number);
    var classes = List.of(arguments).subList(4, arguments.length);
    var kinds = Stream.of(arguments[3].split(",", -1)).map(name -> kind(name, classes)).toList();
    var search = new FaultSearch(kinds, REPORTS, InstantSource.system(), out);
    // A shutdown hook also prints the summary after Ctrl-C.
    Runnable end =
        () -> {
          out.print(search.summary(arguments[0]));
          ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(end));
    System.exit(search.run(limit, ThreadLocalRandom.current().nextLong(FRESH_SEEDS)) ? 0 : 1);
  }

  /** A new kind also needs its name in {@code bin/search-faults}. */
  private static Kind kind(String name, List<String> classes) {
    return switch (name) {
      case "seasons" -> new Kind("seasons", List.of(new SeededRun.OfSeason()));
      case "lives" -> new Kind("rounds of five lives", List.of(new SeededRun.OfLives()));
      case "properties" -> {
        var tests = new ArrayList<>(SeededRun.OfTest.propertiesAndRacesIn("dev.usher"));
        // Short searches would otherwise all try the same few tests.
        Collections.shuffle(tests);
        yield new Kind("runs of " + tests.size() + " properties and races", tests);
      }
      case "tests" -> {
        var tests = classes.isEmpty() ? "all fast tests" : classes.size() + " test classes";
        yield new Kind("rounds of " + tests, List.of(new TestRound(classes, REPORTS)));
      }
      default -> throw new IllegalArgumentException("There is no kind " + name + ".");
    };
  }

  /** Starts runs until the limit is reached. Returns whether all of them passed. */
  boolean run(Limit limit, long firstSeed) throws IOException, InterruptedException {
    long startMs = clock.millis();
    var elapsed = Duration.ZERO;
    for (long runs = 0; !limit.isReached(elapsed, runs); runs++) {
      long seed = firstSeed + runs;
      var kind = Collections.min(kinds, Comparator.comparingLong(each -> each.spentMs));
      var run = kind.runs.get(kind.played.get() % kind.runs.size());
      long beforeMs = clock.millis();
      var failures = play(run, seed);
      kind.spentMs += clock.millis() - beforeMs;
      kind.played.incrementAndGet();
      for (var failure : failures) {
        results.add(seed, failure);
      }
      elapsed = Duration.ofMillis(clock.millis() - startMs);
      out.printf(
          "%s  %-6s  seed %d  %s%n",
          limit.progress(elapsed, runs + 1),
          failures.isEmpty() ? "ok" : "FAILED",
          seed,
          run.name());
    }
    return results.count() == 0;
  }

  private static String minutesAndSeconds(Duration time) {
    return "%3d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
  }

  private List<Failure> play(SeededRun run, long seed) throws IOException, InterruptedException {
    unfinished = run.command(seed);
    try {
      return run.play(seed);
    } catch (RuntimeException | AssertionError e) {
      return List.of(Failure.of(run.name(), run.command(seed), e));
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
