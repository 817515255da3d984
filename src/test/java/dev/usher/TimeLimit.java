package dev.usher;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Limits the time of every test, property and set-up of a class. At the limit it prints where the
 * test stands, and ends the JVM. JUnit's own timeout would not do: it misses properties, and it
 * only interrupts, which {@code CompletableFuture.join} ignores.
 *
 * <p>Registered for every test run in {@code META-INF/services}.
 */
public final class TimeLimit implements LauncherSessionListener, TestExecutionListener {
  private static final Duration DEFAULT =
      Duration.ofMinutes(Long.getLong("usher.test.minutes", 10));

  private final BiFunction<Duration, Runnable, Future<?>> timers;
  private final Consumer<Throwable> onLimit;
  private final Map<String, Running> running = new ConcurrentHashMap<>();

  public TimeLimit() {
    this(TimeLimit::startTimer, printAndExit(System.err));
  }

  TimeLimit(BiFunction<Duration, Runnable, Future<?>> timers, Consumer<Throwable> onLimit) {
    this.timers = timers;
    this.onLimit = onLimit;
  }

  private static Future<?> startTimer(Duration time, Runnable action) {
    // The action gets a new thread, since a test that hangs may have filled the common pool.
    var later =
        CompletableFuture.delayedExecutor(
            Debugger.extend(time).toMillis(), MILLISECONDS, Runnable::run);
    return CompletableFuture.runAsync(() -> Thread.ofPlatform().start(action), later);
  }

  private static Consumer<Throwable> printAndExit(PrintStream err) {
    return place -> {
      place.printStackTrace(err);
      err.flush();
      Runtime.getRuntime().exit(1);
    };
  }

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    session.getLauncher().registerTestExecutionListeners(this);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    parent(test).ifPresent(parent -> parent.countChildren(1));
    // An engine has no parent, and only waits for its classes. A tool takes as long as it is told.
    if (test.getParentId().isPresent() && test.getSource().flatMap(Tool.Filter::toolOf).isEmpty()) {
      var started = new Running(test);
      running.put(test.getUniqueId(), started);
      started.countChildren(0);
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Optional.ofNullable(running.remove(test.getUniqueId())).ifPresent(Running::stopTimer);
    parent(test).ifPresent(parent -> parent.countChildren(-1));
  }

  private Optional<Running> parent(TestIdentifier test) {
    return test.getParentId().map(running::get);
  }

  /** A limit only finds hangs, so it leaves room for a machine that is several times slower. */
  private static Duration limitOf(TestIdentifier test) {
    var tags = test.getTags().stream().map(TestTag::getName).toList();
    if (TestSeeds.IS_EXHAUSTIVE || tags.stream().anyMatch(tag -> tag.startsWith("release-"))) {
      return DEFAULT.multipliedBy(6);
    }
    return DEFAULT.multipliedBy(
        tags.contains("slow") || test.getUniqueId().contains("IT]") ? 3 : 1);
  }

  /** A test or a container. A container's timer runs only while none of its tests does. */
  private final class Running {
    private final TestIdentifier test;
    private final Thread thread = Thread.currentThread();
    private final Duration limit;
    private Future<?> timer = new CompletableFuture<>();
    private int children;

    Running(TestIdentifier test) {
      this.test = test;
      this.limit = limitOf(test);
    }

    synchronized void countChildren(int change) {
      stopTimer();
      children += change;
      if (children == 0) {
        timer = timers.apply(limit, this::report);
      }
    }

    synchronized void stopTimer() {
      timer.cancel(false);
    }

    private void report() {
      var place =
          new AssertionError(
              "%s has not ended after %d minutes (-Dusher.test.minutes). It stands here:"
                  .formatted(test.getUniqueId(), limit.toMinutes()));
      place.setStackTrace(thread.getStackTrace());
      onLimit.accept(place);
    }
  }
}
