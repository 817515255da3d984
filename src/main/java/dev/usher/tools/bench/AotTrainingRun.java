package dev.usher.tools.bench;

import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.Terminal;
import dev.usher.node.Node;
import dev.usher.node.NodeSettings;
import dev.usher.node.SandboxProcess;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.Organizer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Runs a whole cluster and a short benchmark in this JVM. The build does this with {@code
 * -XX:AOTCacheOutput}; with the resulting cache a node needs much less CPU time to start (JEP 483,
 * 514, 515; figures in docs/benchmarks.md).
 */
public final class AotTrainingRun {
  /** Avoids elections while three nodes share one cold JVM. */
  private static final double TIME_SCALE = 8;

  private static final BookingBench.BenchSettings BENCH =
      new BookingBench.BenchSettings(
          8, OptionalInt.empty(), Duration.ofSeconds(8), Duration.ZERO, 0, 8, 0, 0);

  private static final Duration MAX_DURATION = Duration.ofMinutes(5);

  /** The first call waits until the cluster is ready. */
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

  private final ClusterLayout layout;
  private final Deque<Runnable> stops = new ArrayDeque<>();

  private AotTrainingRun(ClusterLayout layout) {
    this.layout = layout;
  }

  /** Exits the process if the run fails; the JVM then writes no cache. */
  public static void run() {
    try {
      var layout = ClusterLayoutWriter.write(Files.createTempDirectory("usher-train-"), TIME_SCALE);
      layout.ensureSecrets();
      var run = new AotTrainingRun(layout);
      try {
        System.out.println(run.runCluster().text());
      } finally {
        run.stops.forEach(Runnable::run);
        ClusterLayoutWriter.delete(layout);
      }
    } catch (IOException | RuntimeException e) {
      System.err.println("usher train: no AOT cache written, nodes will start slower: " + e);
      Runtime.getRuntime().halt(Node.EXIT_FAILED);
    }
  }

  private BenchReport runCluster() {
    var sandbox = SandboxProcess.start(layout.sandbox().config());
    stops.push(sandbox::close);
    for (ProcessSpec spec : layout.nodes()) {
      var node = Node.start(NodeSettings.load(spec.config()), AotTrainingRun::abort);
      stops.push(node::stop);
    }
    try (var channels = new NodeChannels(layout.clientAddresses())) {
      return runBench(UsherClient.of(channels, CALL_TIMEOUT));
    }
  }

  private BenchReport runBench(UsherClient anonymous) {
    var organizer =
        new Organizer(
            Buyer.logInOnceCreated(anonymous, layout.operatorEmail(), layout.operatorPassword()));
    try (var bench =
        BookingBench.open(
            BENCH, anonymous, layout.clientAddresses(), organizer, Optional.empty())) {
      return bench.run(
          System.nanoTime() + MAX_DURATION.toNanos(),
          new ProgressDisplay(Terminal.ofProcess(), System.err));
    }
  }

  private static void abort(Throwable cause) {
    System.err.println("usher train: a node failed: " + cause);
    Runtime.getRuntime().halt(Node.EXIT_HALTED);
  }
}
