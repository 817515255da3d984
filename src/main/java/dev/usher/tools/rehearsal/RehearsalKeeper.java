package dev.usher.tools.rehearsal;

import com.sun.management.OperatingSystemMXBean;
import dev.usher.environment.BackgroundLoop;
import dev.usher.environment.Environment;
import dev.usher.node.RunningNode;
import dev.usher.seats.SeatGroupView;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays a {@link Rehearsal} when one is due. Each round waits until the node has had no request and
 * no log entry for a while, and the machine has processors to spare.
 */
public final class RehearsalKeeper {

  /** Above the 1,000 calls after which the JVM optimizes a method (conf/jvm.options). */
  private static final int BUYERS = 1_600;

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final Duration AFTER_REAL_WORK = Duration.ofSeconds(2);
  private static final Duration LOAD_SAMPLE = Duration.ofMillis(100);
  private static final double MAX_MACHINE_LOAD = 0.6;
  private static final long MIN_FREE_HEAP_BYTES = 384L << 20;
  private static final long MIN_FREE_DISK_BYTES = 1L << 30;
  private static final Logger log = LoggerFactory.getLogger(RehearsalKeeper.class);

  private final RunningNode node;
  private final Environment environment;
  private final DoubleSupplier machineLoad;
  private final BackgroundLoop loop;
  private final RehearsalSchedule schedule = new RehearsalSchedule();
  private long realWork = -1;

  /**
   * @param machineLoad since it was last asked, from 0 to 1
   */
  RehearsalKeeper(RunningNode node, DoubleSupplier machineLoad) {
    this.node = node;
    this.machineLoad = machineLoad;
    this.environment = node.outside().environment();
    this.loop = new BackgroundLoop(environment, "rehearsal");
  }

  /** Returns what stops it. */
  public static Runnable start(RunningNode node) {
    var keeper =
        new RehearsalKeeper(
            node, ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)::getCpuLoad);
    keeper.loop.start(keeper::check);
    return keeper.loop::close;
  }

  private Duration check() {
    try {
      var end = schedule.due(environment.instant(), saleStarts());
      if (end.isEmpty()) {
        return Duration.ofMinutes(1);
      }
      if (hasRoom() && isIdle() && machineIsIdle()) {
        schedule.began(environment.instant());
        rehearse(BUYERS, end.get());
      }
    } catch (CompletionException replicaIsBusy) {
      log.debug("rehearsal waits: cause={}", replicaIsBusy.toString());
    }
    return CHECK_INTERVAL;
  }

  /** Returns how many buyers got their tickets. A failure ends the rehearsal, and nothing else. */
  int rehearse(int buyers, Instant end) {
    log.info("rehearsal=began");
    long startMs = environment.monotonicMillis();
    int served = 0;
    try (var muted = new MutedLog();
        var rehearsal = Rehearsal.open(node)) {
      while (served < buyers && !loop.isClosed() && environment.instant().isBefore(end)) {
        if (!isIdle()) {
          loop.pause(AFTER_REAL_WORK);
        } else if (machineIsIdle()) {
          served += rehearsal.playRound();
        }
      }
    } catch (IOException | RuntimeException e) {
      if (!loop.isClosed()) {
        log.warn("rehearsal failed, so the first sale may be slower: cause={}", e.toString());
      }
    }
    log.info(
        "rehearsal=ended buyers={} seconds={}",
        served,
        (environment.monotonicMillis() - startMs) / 1_000);
    return served;
  }

  /** Since it was last asked. */
  boolean isIdle() {
    long before = realWork;
    realWork =
        node.requests().getAsLong()
            + read(SeatGroupView::revision).mapToLong(Long::longValue).sum();
    return realWork == before && node.isReady().getAsBoolean();
  }

  /** Also waits for the compiler, and for other nodes on this machine. */
  private boolean machineIsIdle() {
    var unusedUntilNow = machineLoad.getAsDouble();
    loop.pause(LOAD_SAMPLE);
    return !(machineLoad.getAsDouble() > MAX_MACHINE_LOAD);
  }

  private boolean hasRoom() {
    var heap = Runtime.getRuntime();
    return heap.maxMemory() - heap.totalMemory() + heap.freeMemory() >= MIN_FREE_HEAP_BYTES
        && node.settings().dataDir().toFile().getUsableSpace() >= MIN_FREE_DISK_BYTES;
  }

  private List<Instant> saleStarts() {
    return read(SeatGroupView::events)
        .flatMap(List::stream)
        .filter(SeatGroupView.Event::published)
        .map(event -> Instant.ofEpochMilli(event.row().getSaleStartTimeMillis()))
        .toList();
  }

  private <T> Stream<T> read(Function<SeatGroupView, T> query) {
    return node.seats().stream()
        .map(group -> environment.await(group.readStale(query), CHECK_INTERVAL));
  }
}
