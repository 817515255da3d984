package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.Amounts;
import dev.usher.raft.log.FaultInjection;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.Poll;
import dev.usher.tools.scenario.SaleClusterFixture;
import dev.usher.tools.scenario.SeatSupply;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Disks and clocks of real nodes fail while 30 buyers book. {@code bin/check-faults} runs this
 * test. Needs Linux, a C compiler and the right to mount, and is skipped without.
 */
@Order(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release-raft")
class FaultIT {
  private static final int BUYERS = 30;

  /** The machine is busy with the buyers. */
  private static final double TIME_SCALE = 3;

  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String GROUP = "groups/seats-0";

  /** So that a follower soon needs a snapshot to catch up. */
  private static final String SETTINGS =
      """

      usher.raft { snapshot-every = 64 KiB, snapshot-keep-entries = 16 }
      usher.log.segment-size = 8 MiB
      """;

  @TempDir static Path directory;
  private final Map<String, FaultInjection> faults = new HashMap<>();
  private final List<Path> mounts = new ArrayList<>();
  private ClusterLayout layout;
  private LocalCluster cluster;
  private SaleClusterFixture scenario;
  private UsherClient operator;

  @BeforeAll
  void open() throws IOException, InterruptedException {
    layout = ClusterLayoutWriter.write(directory.resolve("local"), TIME_SCALE);
    Path library = FaultInjection.buildLibrary(directory);
    for (ProcessSpec node : layout.nodes()) {
      faults.put(node.name(), new FaultInjection(library, directory.resolve(node.name())));
      Files.writeString(node.config(), SETTINGS, StandardOpenOption.APPEND);
      Files.createDirectories(node.dataDir());
      assumeTrue(
          succeeds("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", node.dataDir().toString()),
          "cannot mount small file systems");
      mounts.add(node.dataDir());
    }
    ProcessLauncher launcher = ProcessLauncher.ofRunningJar();
    cluster =
        new LocalCluster(
            layout,
            new ProcessLauncher(
                javaWithFaults(launcher.java(), library),
                launcher.jar(),
                launcher.jvmOptions(),
                launcher.setsid(),
                launcher.nodeProgram()),
            LIMIT);
    cluster.start(progress -> {});
    byte[] plan = Files.readAllBytes(Path.of("conf", "venues", "playhouse.json"));
    scenario = SaleClusterFixture.open(cluster, plan, Amounts.parse("45", "EUR"));
    operator = scenario.operator().withDeadline(LIMIT);
  }

  /** A program that starts java with the faults of the node whose configuration it is given. */
  private Path javaWithFaults(Path java, Path library) throws IOException {
    Path script = directory.resolve("java");
    Files.writeString(
        script,
        """
        #!/bin/sh
        for config; do :; done
        FAULTS=%s/$(basename "$config" .conf) LD_PRELOAD=%s exec %s "$@"
        """
            .formatted(directory, library, java));
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  @AfterAll
  void close() throws InterruptedException {
    if (scenario != null) {
      scenario.close();
    }
    if (cluster != null) {
      cluster.close();
    }
    for (Path mount : mounts) {
      succeeds("umount", mount.toString());
    }
  }

  private static boolean succeeds(String... command) throws InterruptedException {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getInputStream().readAllBytes();
      return process.waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  private interface Fault {
    void run(SteadySale sale) throws IOException;
  }

  /** Runs a fault while buyers book, and checks what they saw and what is left. */
  private void sellDuring(String name, Fault fault) throws IOException {
    try (var sale = new SteadySale(scenario, operator, BUYERS, LIMIT, Duration.ZERO)) {
      sale.awaitBookings(300);
      Duration before = sale.longestWait();
      int bookings = sale.bookings();
      long begin = System.nanoTime();
      fault.run(sale);
      long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
      bookings = sale.bookings() - bookings;
      sale.awaitBookings(300);
      layout.nodes().forEach(this::awaitCaughtUp);
      sale.stop();
      System.out.printf(
          "%s: %d bookings in %d s, %d errors, longest wait %d ms (before the fault %d ms)%n",
          name,
          bookings,
          seconds,
          sale.failures().size(),
          sale.longestWait().toMillis(),
          before.toMillis());
      assertThat(sale.failures()).isEmpty();
      sale.assertReplicasAgree();
      sale.assertSeatsAndMoneyAgree();
    }
  }

  @Test
  void leadershipLeavesANodeWhoseDiskIsFull() throws IOException {
    sellDuring(
        "full disk on the leader",
        sale -> {
          ProcessSpec leader = leader();
          Path filler = fillDisk(leader);
          useUpLogFile(() -> !leader().equals(leader));
          sale.awaitBookings(500);
          Files.delete(filler);
        });
  }

  @Test
  void aFollowerWithoutSpaceForASnapshotStopsNobodyAndCatchesUpLater() throws IOException {
    sellDuring(
        "a follower that cannot install a snapshot",
        sale -> {
          ProcessSpec follower =
              layout.nodes().stream()
                  .filter(node -> !node.equals(leader()))
                  .findAny()
                  .orElseThrow();
          Path filler = fillDisk(follower);
          cluster.freeze(follower);
          sale.awaitBookings(500);
          cluster.resume(follower);
          sale.awaitBookings(500);
          assertThat(appliedIndex(follower)).isLessThan(commitIndex() - 500);
          Files.delete(filler);
        });
  }

  @Test
  void slowDisksMakeSalesSlowerNotImpossible() throws IOException {
    sellDuring(
        "all disks at 150 ms a force",
        sale -> {
          for (FaultInjection node : faults.values()) {
            node.delayForces(Duration.ofMillis(150));
          }
          sale.awaitBookings(500);
          for (FaultInjection node : faults.values()) {
            node.heal();
          }
        });
  }

  @Test
  void noHoldEndsWhenTheLeadersClockIsADayAhead() throws IOException {
    sellDuring(
        "the leader's clock a day ahead",
        sale -> {
          Buyer buyer = scenario.buyers(1, TestCard.OK.card()).getFirst();
          SeatSupply.Target target = sale.nextSeat();
          var hold = buyer.hold(target.event(), target.seat());
          FaultInjection clock = faults.get(leader().name());
          clock.setClockAhead(Duration.ofDays(1));
          sale.awaitBookings(500);
          buyer.bookHold(hold);
          sale.sold(target.event(), List.of(target.seat()));
          clock.heal();
        });
  }

  /**
   * Log files are allocated ahead, so a node whose disk is full writes on until the next one is
   * due. Large seating plans get there soon.
   */
  private void useUpLogFile(BooleanSupplier until) {
    byte[] plan = SeatSupply.ArenaPlan.of(100, 50);
    var organizer = new OrganizerClient(operator);
    long end = System.nanoTime() + LIMIT.toNanos();
    for (int i = 0; !until.getAsBoolean(); i++) {
      assertThat(System.nanoTime()).as("another node leads in time").isLessThan(end);
      organizer.importVenue("large-" + i, plan);
    }
  }

  private static Path fillDisk(ProcessSpec node) throws IOException {
    Path filler = node.dataDir().resolve("filler");
    byte[] block = new byte[4096];
    try (OutputStream out = Files.newOutputStream(filler)) {
      while (true) {
        out.write(block);
      }
    } catch (IOException full) {
      return filler;
    }
  }

  private void awaitCaughtUp(ProcessSpec node) {
    long goal = commitIndex();
    assertThat(Poll.untilTrue(LIMIT, () -> appliedIndex(node) >= goal))
        .as("%s catches up", node.name())
        .isTrue();
  }

  private long appliedIndex(ProcessSpec node) {
    return LeaderLookup.groupStatus(status(), node.name(), GROUP)
        .map(group -> group.getAppliedIndex())
        .orElse(0L);
  }

  private long commitIndex() {
    return findLeader().commitIndex();
  }

  private ProcessSpec leader() {
    return layout.node(findLeader().id()).orElseThrow();
  }

  private LeaderLookup.GroupLeader findLeader() {
    return Poll.until(LIMIT, () -> LeaderLookup.find(status(), GROUP)).orElseThrow();
  }

  private ClusterStatus status() {
    return operator.call(
        ClusterServiceGrpc.getGetClusterStatusMethod(),
        GetClusterStatusRequest.getDefaultInstance());
  }
}
