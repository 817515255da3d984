package dev.usher.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.cli.client.NodeAddress;
import dev.usher.node.operations.OperationsServer;
import dev.usher.node.operations.Readiness;
import dev.usher.node.settings.PortSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterTest {
  @TempDir Path dir;
  private ClusterLayout layout;

  @BeforeEach
  void writeFiles() {
    layout = ClusterLayoutWriter.write(dir.resolve("cluster"), 1.0);
  }

  /** Its processes exit immediately, because there is no jar. */
  private LocalCluster withoutJar() {
    return withoutJar(Duration.ofSeconds(60));
  }

  private LocalCluster withoutJar(Duration startTimeout) {
    var launcher =
        new ProcessLauncher(
            Path.of(System.getProperty("java.home"), "bin", "java"),
            dir.resolve("no-such.jar"),
            Optional.empty(),
            Optional.empty(),
            "node");
    return new LocalCluster(layout, launcher, startTimeout);
  }

  @Test
  void startsNothingIfAPortIsInUse() throws IOException {
    int port = layout.nodes().get(2).clientPort();
    try (var busy = new ServerSocket()) {
      busy.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      assertThatThrownBy(() -> withoutJar().start(progress -> {}))
          .isInstanceOf(LocalCluster.LocalClusterException.class)
          .hasMessageContaining("port " + port)
          .hasMessageContaining("client-port of node-3")
          .hasMessageFindingMatch("bin/usher'? nodes stop");
    }
    assertThat(layout.sandbox().log()).doesNotExist();
    assertThat(layout.sandbox().pidFile()).doesNotExist();
  }

  @Test
  void rejectsTwoProcessesOnOnePort() throws IOException {
    Path conf = layout.sandbox().config();
    Files.writeString(
        conf,
        Files.readString(conf)
            .replaceAll("port = [0-9]+", "port = " + layout.nodes().getFirst().operationsPort()));
    var clashing = ClusterLayout.read(layout.workDir().resolve("conf"), layout.workDir());
    assertThatThrownBy(() -> StartupCheck.check(clashing.processes()))
        .isInstanceOf(LocalCluster.LocalClusterException.class)
        .hasMessageContaining("operations-port of node-1")
        .hasMessageContaining("port of sandbox");
  }

  @Test
  void namesADataDirectoryThatIsAFile() throws IOException {
    Files.createDirectories(layout.workDir().resolve("data"));
    Files.writeString(layout.workDir().resolve("data/node-2"), "in the way");
    assertThatThrownBy(() -> StartupCheck.check(layout.processes()))
        .isInstanceOf(LocalCluster.LocalClusterException.class)
        .hasMessageContaining("node-2")
        .hasMessageContaining("cannot write");
  }

  @Test
  void reportsMissingDiskSpaceInMebibytes() {
    long little = 100L * 1024 * 1024;
    assertThatThrownBy(() -> StartupCheck.requireSpace(dir, little, 4))
        .isInstanceOf(LocalCluster.LocalClusterException.class)
        .hasMessageContaining("100 MiB free but needs 800 MiB");
    assertThatCode(() -> StartupCheck.requireSpace(dir, 8 * little, 4)).doesNotThrowAnyException();
  }

  @Test
  void reportsTheLogOfAProcessThatExitsAndStopsTheOthers() {
    var cluster = withoutJar();
    assertThatThrownBy(() -> cluster.start(progress -> {}))
        .isInstanceOf(LocalCluster.LocalClusterException.class)
        .hasMessageContaining("sandbox exited during startup")
        .hasMessageContaining("no-such.jar");
    for (ProcessSpec process : layout.processes()) {
      assertThat(cluster.running(process)).isEmpty();
      assertThat(process.pidFile()).doesNotExist();
    }
  }

  @Test
  void aStartStopsARemovedNodeAndDoesNotWaitForIt() throws Exception {
    var node = layout.memberNodes().getFirst();
    var process = new ProcessBuilder("sleep", "600").start();
    var address = new PortSettings.Address(node.host(), node.operationsPort());
    var pages =
        OperationsServer.start(
            address,
            Optional.empty(),
            () -> Optional.of(Readiness.REMOVED),
            () -> Readiness.ShopState.NEVER_AGAIN,
            () -> "");
    try {
      Files.createDirectories(node.runDir());
      LocalCluster.PidFile.write(node.pidFile(), process.toHandle());

      withoutJar().restart(node, progress -> {});

      assertThat(process.onExit()).succeedsWithin(Duration.ofSeconds(60));
    } finally {
      pages.close();
      process.destroyForcibly();
    }
  }

  @Test
  void aStartHasTimeWhileItMakesProgressButNotWhileItGoesBackAndForth() {
    var deadline = new StartDeadline(Duration.ofNanos(90));
    assertThat(deadline.hasPassed("no leader", 0, 0)).isFalse();
    assertThat(deadline.hasPassed("at entry 1024", 0, 80)).isFalse();
    assertThat(deadline.hasPassed("at entry 2048", 0, 160)).isFalse();
    assertThat(deadline.hasPassed("no leader", 0, 249)).isFalse();
    assertThat(deadline.hasPassed("at entry 2048", 0, 250)).isTrue();
  }

  @Test
  void aSilentNodeHasTimeWhileItsLogFileGrows() {
    var deadline = new StartDeadline(Duration.ofNanos(90));
    for (int now = 0; now <= 400; now += 80) {
      assertThat(deadline.hasPassed("not answering", now, now)).isFalse();
    }
    assertThat(deadline.hasPassed("not answering", 400, 489)).isFalse();
    assertThat(deadline.hasPassed("not answering", 400, 490)).isTrue();
  }

  @Test
  void aStuckNodeThatKeepsWritingEndsTheStartToo() {
    var deadline = new StartDeadline(Duration.ofNanos(90));
    int end = 90 * StartDeadline.MAX_TIMEOUTS_PER_REASON;
    for (int now = 0; now < end; now++) {
      assertThat(deadline.hasPassed("no leader", now, now)).isFalse();
    }
    assertThat(deadline.hasPassed("no leader", end, end)).isTrue();
  }

  @Test
  void theHighestTimeScaleStretchesTheLimitAndNoneShortensIt() throws IOException {
    layout = ClusterLayoutWriter.write(dir.resolve("quick"), 0.5);
    assertThat(withoutJar().startTimeout()).hasSeconds(60);

    var conf = layout.nodes().getLast().config();
    Files.writeString(conf, Files.readString(conf) + "\nusher.raft.time-scale = 3\n");
    assertThat(withoutJar().startTimeout()).hasSeconds(180);
  }

  @Test
  void aStuckNodeEndsTheStartWithItsReason() throws Exception {
    var node = layout.memberNodes().getFirst();
    var process = new ProcessBuilder("sleep", "600").start();
    try {
      Files.createDirectories(node.runDir());
      Files.writeString(node.log(), "its last words");
      LocalCluster.PidFile.write(node.pidFile(), process.toHandle());

      assertThatThrownBy(() -> withoutJar(Duration.ZERO).restart(node, progress -> {}))
          .hasMessageContainingAll(
              "node-1 was not ready", "is not answering yet", "its last words");
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void aSandboxThatHasOnlyBoundItsPortIsNotReady() throws IOException {
    try (var bound =
        new ServerSocket(layout.sandbox().clientPort(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(ProcessProbe.notReadyReason(layout.sandbox(), ProcessProbe.HealthLevel.READY))
          .contains("port " + bound.getLocalPort() + " is not answering yet");
    }
  }

  @Test
  void createsSecretsOnceAndReadableByTheOwnerOnly() throws IOException {
    Path secret = dir.resolve("secrets/key");
    ClusterLayout.SecretFiles.ensure(secret, "sk_test_");
    String first = ClusterLayout.SecretFiles.read(secret);
    ClusterLayout.SecretFiles.ensure(secret, "sk_test_");
    assertThat(ClusterLayout.SecretFiles.read(secret))
        .isEqualTo(first)
        .startsWith("sk_test_")
        .hasSizeGreaterThan(40);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
        .isEqualTo("rw-------");
  }

  @Test
  void stopsTheProcessInThePidFile() throws Exception {
    Process sleeper = new ProcessBuilder("sleep", "600").start();
    try {
      ProcessSpec node = layout.nodes().getFirst();
      Files.createDirectories(node.runDir());
      LocalCluster.PidFile.write(node.pidFile(), sleeper.toHandle());
      assertThat(withoutJar().stop(List.of(node))).containsExactly("node-1");
      assertThat(sleeper.waitFor(10, TimeUnit.SECONDS)).isTrue();
      assertThat(node.pidFile()).doesNotExist();
    } finally {
      sleeper.destroyForcibly();
    }
  }

  @Test
  void aShellReadsTheSuggestedCommandsAsTheyAreMeant() throws Exception {
    var home = dir.resolve("Ann's $HOME (new)");
    var usher = Files.createDirectories(home.resolve("bin")).resolve("usher");
    Files.writeString(usher, "printf '[%s]' \"$USHER_NODES\" \"$@\"\n");
    Files.setPosixFilePermissions(usher, PosixFilePermissions.fromString("rwx------"));
    var conf = layout.workDir().resolve("conf");
    var moved = ClusterLayout.read(conf, home.resolve("my data"));
    var steps = new NextSteps(new Installation(home), moved, Map.of());
    var script = NextSteps.indent(steps.logIn()) + steps.importVenue() + "\n" + steps.nodes("stop");

    var shell = new ProcessBuilder("sh", "-ec", script).start();

    assertThat(shell.getInputStream())
        .asString(StandardCharsets.UTF_8)
        .contains(
            "[" + NodeAddress.join(moved.clientAddresses()) + "][login]",
            "[--password-file][" + moved.operatorPasswordFile() + "]",
            "[import][" + home.resolve("conf/venues/playhouse.json") + "]",
            "[nodes][stop][--conf][" + conf + "][--dir][" + moved.workDir() + "]");
  }

  @Test
  void aFrozenProcessIsStoppedLikeOthers() throws Exception {
    var node = layout.nodes().getFirst();
    Files.createDirectories(node.pidFile().getParent());
    Process process = new ProcessBuilder("sleep", "300").start();
    LocalCluster.PidFile.write(node.pidFile(), process.toHandle());
    var cluster = withoutJar();

    cluster.freeze(node);
    assertThat(cluster.isFrozen(node)).isTrue();

    assertThat(cluster.stop()).containsExactly("node-1");
    // 128 + SIGTERM: a process that is still frozen ends by SIGKILL only.
    assertThat(process.waitFor()).isEqualTo(143);
    assertThat(cluster.isFrozen(node)).isFalse();
  }

  @Test
  void doesNotStopAnotherProcessWithAReusedPid() throws Exception {
    Process sleeper = new ProcessBuilder("sleep", "600").start();
    try {
      ProcessSpec node = layout.nodes().getFirst();
      Files.createDirectories(node.runDir());
      long anHourEarlier = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
      Files.writeString(node.pidFile(), sleeper.pid() + " " + anHourEarlier);
      assertThat(withoutJar().running(node)).isEmpty();
      assertThat(withoutJar().stop(List.of(node))).isEmpty();
      assertThat(sleeper.isAlive()).isTrue();
    } finally {
      sleeper.destroyForcibly();
    }
  }

  @Test
  void startsNothingAfterClose() {
    var cluster = withoutJar();
    cluster.close();
    assertThatThrownBy(() -> cluster.start(progress -> {}))
        .isInstanceOf(LocalCluster.LocalClusterException.class)
        .hasMessageContaining("is stopping");
    assertThat(layout.sandbox().log()).doesNotExist();
  }
}
