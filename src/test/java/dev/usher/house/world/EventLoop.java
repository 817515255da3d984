package dev.usher.house.world;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.usher.Debugger;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The one thread and the virtual clock of a simulation. Tasks run in the order of their times, and
 * all chance comes from the seed, so a seed always gives the same run.
 */
public final class EventLoop {
  /** Monday, 2 March 2026, 09:00 UTC. */
  public static final long START_MS = 1_772_442_000_000L;

  /** Set on the loop's thread while it runs, and on the virtual threads that it carries. */
  static final ThreadLocal<EventLoop> CURRENT = new ThreadLocal<>();

  /** Tasks that are ready together run in an order that the seed decides. */
  private static final int MAX_SCHEDULING_DELAY_NANOS = 100_000;

  /** A season takes seconds of real time, so a run that reaches this limit hangs. */
  private static final Duration MAX_REAL_TIME = Debugger.extend(Duration.ofMinutes(9));

  /** A task that has not run yet. */
  public static final class Task implements Comparable<Task> {
    private final long order;
    private final SimulatedProcess owner;
    private long dueNanos;
    private Runnable action;

    private Task(long dueNanos, long order, SimulatedProcess owner, Runnable action) {
      this.dueNanos = dueNanos;
      this.order = order;
      this.owner = owner;
      this.action = action;
    }

    /** False if it has run, or was cancelled before. */
    public boolean cancel() {
      boolean wasPending = action != null;
      action = null;
      return wasPending;
    }

    @Override
    public int compareTo(Task other) {
      int byTime = Long.compare(dueNanos, other.dueNanos);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  private final PriorityQueue<Task> tasks = new PriorityQueue<>();
  private final Queue<Task> interjected = new ConcurrentLinkedQueue<>();
  private final SplittableRandom random;
  private final long startMs;
  private final Story story = new Story(this::millis);
  private final AtomicReference<Throwable> failure = new AtomicReference<>();

  /** The virtual thread that the loop is carrying, or null. */
  volatile Thread carried;

  private SimulatedProcess running;
  private long nowNanos;
  private long skippedToNanos;
  private long scheduled;
  private long fingerprint;

  public EventLoop(long seed) {
    this(seed, START_MS);
  }

  public EventLoop(long seed, long startMs) {
    this.startMs = startMs;
    this.random = new SplittableRandom(seed);
    SimulatedLogs.install();
  }

  public SplittableRandom random() {
    return random;
  }

  public Story story() {
    return story;
  }

  /** The right time, in milliseconds since 1970. */
  public long millis() {
    return startMs + nowNanos / 1_000_000;
  }

  long nanos() {
    return nowNanos;
  }

  /** Differs between two runs whose tasks ran at different times. */
  public long fingerprint() {
    return fingerprint;
  }

  public boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  public <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  public Duration between(Duration shortest, Duration longest) {
    return Duration.ofNanos(random.nextLong(shortest.toNanos(), longest.toNanos() + 1));
  }

  /** Ends the run; the first failure counts. Safe for any thread. */
  public void fail(Throwable cause) {
    failure.compareAndSet(null, cause);
  }

  /** Lets time pass as if all machines were suspended. Timers that are overdue then fire. */
  public void skip(Duration time) {
    nowNanos += time.toNanos();
    skippedToNanos = nowNanos;
  }

  long skippedToNanos() {
    return skippedToNanos;
  }

  /** The process whose task is running. */
  SimulatedProcess running() {
    return running;
  }

  Task schedule(SimulatedProcess owner, long delayNanos, Runnable action) {
    if (!equals(CURRENT.get())) {
      var escaped = new AssertionError(Thread.currentThread() + " is not part of the simulation");
      fail(escaped);
      throw escaped;
    }
    long dueNanos = nowNanos + Math.max(0, delayNanos) + random.nextInt(MAX_SCHEDULING_DELAY_NANOS);
    var task = new Task(dueNanos, ++scheduled, owner, action);
    tasks.add(task);
    return task;
  }

  /**
   * Runs the action before the next task, and takes neither time nor chance. Safe for any thread.
   */
  void interject(SimulatedProcess owner, Runnable action) {
    interjected.add(new Task(0, 0, owner, action));
  }

  /**
   * Runs the script on a virtual thread of the process, and all else until the script ends.
   *
   * @throws AssertionError if the script, a task or a thread failed, or if the run hangs
   */
  public void run(SimulatedProcess process, Runnable script) {
    var thread =
        Thread.ofPlatform()
            .daemon()
            .name("simulator")
            .uncaughtExceptionHandler((self, cause) -> fail(cause))
            .start(() -> runTasks(process, script));
    try {
      if (!thread.join(MAX_REAL_TIME)) {
        failAsHanging(thread);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failAsHanging(thread);
    }
    if (failure.get() != null) {
      throw failure.get() instanceof AssertionError found
          ? found
          : new AssertionError(failure.get());
    }
  }

  private void runTasks(SimulatedProcess process, Runnable script) {
    CURRENT.set(this);
    var ended = process.start(script);
    while (!ended.isDone() && failure.get() == null) {
      runNext();
    }
  }

  private void failAsHanging(Thread own) {
    var thread = Objects.requireNonNullElse(carried, own);
    var place = new Exception(thread.getName() + " stood here");
    place.setStackTrace(thread.getStackTrace());
    fail(new AssertionError("the simulation did not end in time", place));
    // A loop that still runs tasks must stop before its story is read.
    Uninterruptibles.joinUninterruptibly(own, Duration.ofSeconds(1));
  }

  private void runNext() {
    var first = interjected.poll();
    if (first != null) {
      if (first.owner.isAlive()) {
        running = first.owner;
        first.action.run();
      }
      return;
    }
    var task = tasks.poll();
    if (task == null) {
      throw new AssertionError("the script waits for something that nobody does");
    }
    if (task.action == null || !task.owner.isAlive()) {
      return;
    }
    nowNanos = Math.max(nowNanos, task.dueNanos);
    if (task.owner.isPaused()) {
      task.dueNanos = task.owner.resumesAtNanos();
      tasks.add(task);
      return;
    }
    var action = task.action;
    task.action = null;
    running = task.owner;
    fingerprint = 31 * fingerprint + nowNanos;
    action.run();
  }
}
