package dev.usher.tools.scenario;

import com.google.common.base.Stopwatch;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.Installation;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.NextSteps;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** Options of commands that run in a temporary cluster. */
public final class LocalClusterOptions {
  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "New or empty directory for the cluster's files (default: a temporary one).",
      order = 1)
  Optional<Path> dir = Optional.empty();

  @Option(names = "--keep", description = "Keep the cluster running after the command.", order = 2)
  boolean keep;

  @Option(
      names = "--time-scale",
      paramLabel = "FACTOR",
      description =
          "Factor for election and heartbeat times; above 1 for busy machines (default:"
              + " ${DEFAULT-VALUE}).",
      order = 3)
  double timeScale = 1.0;

  /**
   * Writes the configuration of a new cluster, without starting it.
   *
   * @param name part of the temporary directory's name
   */
  public TemporaryCluster open(String name, ProgressDisplay progress) {
    return open(name, ProcessLauncher.ofRunningJar(), progress);
  }

  public TemporaryCluster open(String name, ProcessLauncher launcher, ProgressDisplay progress) {
    return open(name, launcher, progress, LocalClusterOptions::withoutRehearsal);
  }

  public static ClusterLayout withoutRehearsal(ClusterLayout layout) {
    return ClusterLayoutWriter.withSettings(layout, "usher.rehearsal.enabled = off");
  }

  public TemporaryCluster open(
      String name,
      ProcessLauncher launcher,
      ProgressDisplay progress,
      UnaryOperator<ClusterLayout> settings) {
    return open(name, 3, launcher, progress, settings);
  }

  public TemporaryCluster open(
      String name,
      int nodes,
      ProcessLauncher launcher,
      ProgressDisplay progress,
      UnaryOperator<ClusterLayout> settings) {
    if (!(timeScale >= 0.1 && timeScale <= 100)) {
      throw CliException.usage("--time-scale must be 0.1 to 100");
    }
    ClusterLayout layout =
        settings.apply(ClusterLayoutWriter.write(directory(name), timeScale, nodes, 0));
    var temporary =
        new TemporaryCluster(
            new LocalCluster(layout, launcher, LocalCluster.START_TIMEOUT),
            keep,
            dir.isEmpty(),
            progress);
    Runtime.getRuntime().addShutdownHook(temporary.hook);
    return temporary;
  }

  private Path directory(String name) {
    try {
      return dir.isPresent()
          ? dir.get().toAbsolutePath().normalize()
          : Files.createTempDirectory("usher-" + name + "-");
    } catch (IOException e) {
      throw new CliException(
          ExitCode.FAILED, "cannot create a temporary directory (" + e + "); set one with --dir");
    }
  }

  /** A cluster that is stopped and deleted when it is closed or the process is interrupted. */
  public static final class TemporaryCluster implements AutoCloseable {
    private final LocalCluster cluster;
    private final boolean keep;
    private final boolean deleteDirectory;
    private final ProgressDisplay progress;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Thread hook = new Thread(this::onInterrupt, "stop-local-cluster");
    private boolean succeeded;

    private TemporaryCluster(
        LocalCluster cluster, boolean keep, boolean deleteDirectory, ProgressDisplay progress) {
      this.cluster = cluster;
      this.keep = keep;
      this.deleteDirectory = deleteDirectory;
      this.progress = progress;
    }

    public LocalCluster cluster() {
      return cluster;
    }

    /** Starts the nodes and the payment sandbox, and waits until they are ready. */
    public void start() {
      var nodes = cluster.layout().nodes().size() == 1 ? "one node" : "three nodes";
      progress.beginLong("Starting " + nodes + " and the payment sandbox");
      var waited = Stopwatch.createStarted();
      cluster.start(reason -> progress.update(waited.elapsed().toSeconds() + " s; " + reason));
      progress.done("Started " + nodes + " and the payment sandbox");
    }

    /** Waits for the nodes that rehearse, but not for long: on a busy machine they do not. */
    public void awaitRehearsals() {
      var nodes = cluster.layout().nodes();
      if (!NodeSettings.load(nodes.getFirst().config()).rehearses()) {
        return;
      }
      progress.begin("Letting the nodes rehearse, for a few minutes");
      boolean haveEnded =
          waitFor(
                  Duration.ofMinutes(1),
                  () -> nodes.stream().anyMatch(node -> hasLogged(node, "rehearsal=began")))
              && waitFor(
                  Duration.ofMinutes(10),
                  () -> nodes.stream().allMatch(node -> hasLogged(node, "rehearsal=ended")));
      progress.done(
          haveEnded
              ? "The nodes have rehearsed"
              : "The machine is too busy for the nodes to rehearse");
    }

    private static boolean waitFor(Duration time, BooleanSupplier condition) {
      return Poll.until(time, () -> Optional.of(condition).filter(BooleanSupplier::getAsBoolean))
          .isPresent();
    }

    private static boolean hasLogged(ProcessSpec node, String text) {
      try {
        return Files.readString(node.log()).contains(text);
      } catch (IOException beingRotated) {
        return false;
      }
    }

    /** Allows {@link #close} to delete data and logs. They are kept after a failure. */
    public void markSucceeded() {
      succeeded = true;
    }

    /** Ctrl-C stops the cluster even with {@code --keep}. */
    private void onInterrupt() {
      if (closed.compareAndSet(false, true)) {
        progress.println("Interrupted. Stopping the nodes");
        cluster.close();
        delete();
      }
    }

    private void delete() {
      if (deleteDirectory) {
        ClusterLayoutWriter.delete(cluster.layout());
      }
    }

    @Override
    public void close() {
      if (!closed.compareAndSet(false, true)) {
        return;
      }
      ClusterLayout layout = cluster.layout();
      if (keep) {
        var steps = new NextSteps(Installation.current(), layout, System.getenv());
        progress.println(
            "The cluster is still running. To use it:\n"
                + NextSteps.indent(steps.logIn())
                + "  "
                + steps.nodes("stop"));
      } else {
        progress.begin("Stopping the cluster");
        if (succeeded && deleteDirectory) {
          // The nodes need not hand over their work, since their data is deleted.
          cluster.killAll();
        }
        cluster.close();
        if (succeeded) {
          delete();
        }
        progress.done(
            "Stopped the cluster"
                + (succeeded ? "" : ". Its data and logs are in " + layout.workDir()));
      }
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException shuttingDown) {
        // The hook is already running and does nothing.
      }
    }
  }
}
