package dev.usher.node.operations;

import com.sun.management.ThreadMXBean;
import dev.usher.environment.TimedWait;
import dev.usher.node.groups.ReplicatedGroups;
import dev.usher.raft.GroupId;
import dev.usher.replica.NodeStatus;
import dev.usher.replica.Replica;
import dev.usher.replica.cluster.ReplicaNode;
import dev.usher.seats.SeatGroupView.SettlementBacklog;
import dev.usher.seats.SeatGroupView.SettlementKind;
import dev.usher.seats.proto.SalesCount;
import dev.usher.tls.TlsCredentials;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of one process in the Prometheus text format; docs/operating/monitoring.md lists
 * most. JVM, disk and requests are recorded as they happen, the state of the replicas is read at
 * each scrape.
 */
public final class Metrics implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Metrics.class);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration SCRAPER_IDLE = Duration.ofSeconds(10);
  private static final int MAX_WAITING_SCRAPES = 8;
  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private static final Duration[] DISK_FORCE_BUCKETS =
      LongStream.of(100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 1_000_000)
          .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
          .toArray(Duration[]::new);

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics gc = new JvmGcMetrics();
  private final Map<String, MultiGauge> gauges = new HashMap<>();
  private final SalesMetrics sales = new SalesMetrics(registry);
  private final ExecutorService scraper =
      new ThreadPoolExecutor(
          0,
          1,
          SCRAPER_IDLE.toSeconds(),
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING_SCRAPES),
          Thread.ofPlatform().name("metrics").daemon().factory());
  // Fields, because the registry has only weak references to the objects it observes.
  private LongSupplier bytesWritten = () -> 0;
  private LongSupplier uptimeSeconds = () -> 0;
  private BooleanSupplier ready = () -> false;
  private @Nullable Runnable sampler;

  public Metrics() {
    gc.bindTo(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    FunctionCounter.builder(
            "usher.heap.allocated", THREADS, ThreadMXBean::getTotalThreadAllocatedBytes)
        .description("Bytes allocated on the heap.")
        .baseUnit("bytes")
        .register(registry);
  }

  /** For metrics of other components. */
  public MeterRegistry registry() {
    return registry;
  }

  /** Adds bytes written and the duration of forces (fsync). */
  public synchronized void observeDisk(ReplicaNode node) {
    bytesWritten = () -> node.diskUsage().bytesWritten();
    FunctionCounter.builder("usher.disk.written", this, m -> m.bytesWritten.getAsLong())
        .description("Bytes written to log, votes and snapshots.")
        .baseUnit("bytes")
        .register(registry);
    var forces =
        Timer.builder("usher.disk.force")
            .description("Duration of disk forces (fsync).")
            .serviceLevelObjectives(DISK_FORCE_BUCKETS)
            .register(registry);
    node.onDiskForce(nanos -> forces.record(nanos, TimeUnit.NANOSECONDS));
  }

  /** Adds the time until a certificate expires. */
  public void observeCertificate(TlsCredentials certificate) {
    Gauge.builder(
            "usher.certificate.remaining",
            certificate,
            c -> Duration.between(Instant.now(), c.expiry()).toSeconds())
        .description("Time until the node's certificate expires.")
        .baseUnit("seconds")
        .register(registry);
  }

  /** Adds size and free space of the file system with the data directory. */
  public void observeDiskSpace(Path dataDir) {
    new DiskSpaceMetrics(dataDir.toFile()).bindTo(registry);
  }

  public synchronized void observeReadiness(BooleanSupplier isReady) {
    ready = isReady;
    Gauge.builder("usher.ready", this, m -> m.ready.getAsBoolean() ? 1 : 0)
        .description("1 while this node serves clients, as /ready.")
        .register(registry);
  }

  /**
   * Adds uptime, Raft groups, links, tables and pending settlements.
   *
   * @param uptime seconds
   * @param wallClock milliseconds since 1970
   */
  public synchronized void observe(
      ReplicatedGroups replication, LongSupplier uptime, LongSupplier wallClock) {
    uptimeSeconds = uptime;
    Gauge.builder("usher.uptime", this, m -> m.uptimeSeconds.getAsLong())
        .description("Time since this process started.")
        .baseUnit("seconds")
        .register(registry);
    FunctionCounter.builder(
            "usher.peer.messages", replication, groups -> groups.node().sentMessages())
        .description("Messages that the Raft groups have sent to other nodes.")
        .register(registry);
    sampler = () -> sample(replication, wallClock.getAsLong());
  }

  /** All metrics as of now. If a replica does not answer within 1 s, sampled ones are left out. */
  public synchronized String scrape() {
    if (sampler != null) {
      try {
        sampler.run();
      } catch (IllegalStateException e) {
        log.warn("metrics incomplete: cause={}", e.getMessage());
        gauges.values().forEach(gauge -> gauge.register(List.of(), true));
        sales.show(Map.of());
      }
    }
    return registry.scrape();
  }

  /**
   * {@link #scrape} on a thread of its own.
   *
   * @throws java.util.concurrent.RejectedExecutionException if 8 other scrapes are waiting
   */
  public CompletionStage<String> scrapeLater() {
    return CompletableFuture.supplyAsync(this::scrape, scraper);
  }

  private void sample(ReplicatedGroups replication, long nowMs) {
    var groups = await(replication.status(), "this node's status").groups();
    perGroup(
        groups,
        "usher.raft.leader",
        "1 while this node leads the group.",
        group -> group.leader().filter(replication.self()::equals).isPresent() ? 1 : 0);
    perGroup(groups, "usher.raft.term", "Current term.", NodeStatus.GroupStatus::term);
    perGroup(groups, "usher.raft.last_index", "Last log index.", NodeStatus.GroupStatus::lastIndex);
    perGroup(
        groups, "usher.raft.commit_index", "Commit index.", NodeStatus.GroupStatus::commitIndex);
    perGroup(
        groups, "usher.raft.applied_index", "Applied index.", NodeStatus.GroupStatus::appliedIndex);
    perGroup(
        groups,
        "usher.raft.apply_lag",
        "Committed entries that this node has not applied yet.",
        group -> group.commitIndex() - group.appliedIndex());
    perGroup(
        groups,
        "usher.cluster.version",
        "Cluster version of the group.",
        NodeStatus.GroupStatus::clusterVersion);
    gauge(
        "usher.log",
        "bytes",
        "Size of the log directory: segments and snapshots.",
        List.of(row(Tags.empty(), replication.logBytes())));
    gauge(
        "usher.peer.connected",
        null,
        "1 while the link to the peer is up.",
        replication.peers().stream()
            .map(peer -> row(Tags.of("peer", peer.value()), replication.isConnected(peer) ? 1 : 0))
            .toList());
    sampleTables(replication);
    sampleSettlements(replication, nowMs);
    sampleSales(replication);
  }

  /** A node that replays its log has lower counts than before, which would look like new sales. */
  private void sampleSales(ReplicatedGroups replication) {
    var counts = new HashMap<GroupId, List<SalesCount>>();
    if (ready.getAsBoolean()) {
      for (var seats : replication.seats()) {
        counts.put(seats.group(), await(seats.readStale(view -> view.salesCounts()), "sales"));
      }
    }
    sales.show(counts);
  }

  private void sampleTables(ReplicatedGroups replication) {
    var rows = new ArrayList<MultiGauge.Row<?>>();
    var bytes = new ArrayList<MultiGauge.Row<?>>();
    var archives = new ArrayList<MultiGauge.Row<?>>();
    for (var seats : replication.seats()) {
      archives.add(
          row(
              Tags.of("group", seats.group().value()),
              await(seats.readStale(view -> view.archiveDiskBytes()), "archive size")));
      addTables(rows, seats, await(seats.readStale(view -> view.tableSizes()), "table sizes"));
      addTables(bytes, seats, await(seats.readStale(view -> view.tableBytes()), "table sizes"));
    }
    var directory = replication.directory();
    addTables(
        rows, directory, await(directory.readStale(view -> view.tableSizes()), "table sizes"));
    addTables(
        bytes, directory, await(directory.readStale(view -> view.tableBytes()), "table sizes"));
    gauge("usher.table.rows", null, "Rows of a table in this node's replica.", rows);
    gauge("usher.table", "bytes", "Estimated memory of a table.", bytes);
    gauge("usher.archive", "bytes", "Disk space of archived bookings and their indexes.", archives);
    gauge(
        "usher.request.table",
        "bytes",
        "Memory for the results kept for repeated requests.",
        replication.node().requestTableBytes().entrySet().stream()
            .map(group -> row(Tags.of("group", group.getKey().value()), group.getValue()))
            .toList());
    var journalBytes = await(directory.readStale(view -> view.journal().bytes()), "journal size");
    gauge(
        "usher.journal",
        "bytes",
        "Memory for events and snapshots of persistent actors.",
        List.of(row(Tags.empty(), journalBytes)));
  }

  private static void addTables(
      List<MultiGauge.Row<?>> rows, Replica<?> replica, Map<String, ? extends Number> sizes) {
    var group = replica.group().value();
    sizes.forEach((table, size) -> rows.add(row(Tags.of("group", group, "table", table), size)));
  }

  private void sampleSettlements(ReplicatedGroups replication, long nowMs) {
    var backlogs = new HashMap<GroupId, Map<SettlementKind, SettlementBacklog>>();
    for (var seats : replication.seats()) {
      var backlog = await(seats.readStale(view -> view.settlementBacklog()), "settlements");
      backlogs.put(seats.group(), backlog);
    }
    setPendingSettlements(backlogs, nowMs);
  }

  /**
   * @param nowMs this node's clock. The backlog has log time, from the leader's clock, so ages are
   *     accurate only as far as the clocks agree
   */
  void setPendingSettlements(
      Map<GroupId, Map<SettlementKind, SettlementBacklog>> backlogs, long nowMs) {
    var counts = new ArrayList<MultiGauge.Row<?>>();
    var ages = new ArrayList<MultiGauge.Row<?>>();
    backlogs.forEach((group, backlog) -> {
      for (var kind : SettlementKind.values()) {
        var tags = Tags.of("group", group.value(), "kind", kind.name().toLowerCase(Locale.ROOT));
        var pending = backlog.getOrDefault(kind, new SettlementBacklog(0, nowMs));
        counts.add(row(tags, pending.count()));
        ages.add(row(tags, Math.max(0, nowMs - pending.oldestSinceMs()) / 1000));
      }
    });
    gauge(
        "usher.pending.settlements", null, "Captures, voids and refunds still to be made.", counts);
    gauge(
        "usher.pending.settlement.age",
        "seconds",
        "Age of the oldest pending settlement; 0 without one.",
        ages);
  }

  private void perGroup(
      List<NodeStatus.GroupStatus> groups,
      String name,
      String description,
      ToDoubleFunction<NodeStatus.GroupStatus> value) {
    var rows = new ArrayList<MultiGauge.Row<?>>();
    for (var group : groups) {
      rows.add(row(Tags.of("group", group.group().value()), value.applyAsDouble(group)));
    }
    gauge(name, null, description, rows);
  }

  private void gauge(
      String name,
      @Nullable String unit,
      String description,
      List<? extends MultiGauge.Row<?>> rows) {
    gauges
        .computeIfAbsent(
            name,
            unknown ->
                MultiGauge.builder(name).baseUnit(unit).description(description).register(registry))
        .register(List.copyOf(rows), true);
  }

  private static MultiGauge.Row<?> row(Tags tags, Number value) {
    return MultiGauge.Row.of(tags, value);
  }

  private static <T> T await(CompletionStage<T> stage, String what) {
    return TimedWait.await(stage, READ_TIMEOUT, what);
  }

  @Override
  public void close() {
    scraper.shutdownNow();
    gc.close();
    registry.close();
  }
}
