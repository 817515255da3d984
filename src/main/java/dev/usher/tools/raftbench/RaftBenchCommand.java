package dev.usher.tools.raftbench;

import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.DurationOption;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.tools.scenario.LocalClusterOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "bench-raft",
    header = "Measure the Raft implementation without the booking application.",
    description = {
      "",
      "Starts three nodes that only replicate a log, with fsync. One client keeps a fixed number of"
          + " commands in flight at the leader. Also measures the disk and the loopback network for"
          + " comparison.",
    },
    footer = {
      "",
      "Examples:",
      "  usher bench-raft --in-flight 1,16,64,256 --seconds 10",
      "  usher bench-raft --grow 10000000"
    })
public final class RaftBenchCommand implements Callable<Integer> {
  private static final int MAX_IN_FLIGHT = 1024;
  private static final int MAX_COMMAND_BYTES = 1 << 20;
  private static final int MAX_SECONDS = 3600;
  private static final long MIN_GROWTH_COMMANDS = 1_000;
  private static final long MAX_GROWTH_COMMANDS = 1_000_000_000;

  @Mixin final CommonOptions common = new CommonOptions();
  @Mixin final LocalClusterOptions clusterOptions = new LocalClusterOptions();

  @Option(
      names = "--in-flight",
      paramLabel = "N,…",
      split = ",",
      description = "Commands in flight, one measurement each (default: 1,16,64,256).")
  List<Integer> inFlight = List.of(1, 16, 64, 256);

  @Option(
      names = "--seconds",
      converter = DurationOption.Seconds.class,
      paramLabel = "N",
      description = "Seconds of each measurement (default: ${DEFAULT-VALUE}).")
  int seconds = 10;

  @Option(
      names = "--warm-up",
      converter = DurationOption.Seconds.class,
      paramLabel = "N",
      description = "Seconds of load before each measurement (default: ${DEFAULT-VALUE}).")
  int warmUpSeconds = 20;

  @Option(
      names = "--bytes",
      paramLabel = "N",
      description = "Size of a command in bytes (default: ${DEFAULT-VALUE}).")
  int bytes = 128;

  @Option(
      names = "--grow",
      paramLabel = "N",
      description =
          "Instead of the usual run, measure at every power of ten up to N commands in the log.")
  long grow;

  private final CliContext cli;

  public RaftBenchCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    inFlight.forEach(level -> requireRange("--in-flight", level, 1, MAX_IN_FLIGHT));
    requireRange("--seconds", seconds, 1, MAX_SECONDS);
    requireRange("--warm-up", warmUpSeconds, 0, MAX_SECONDS);
    requireRange("--bytes", bytes, 0, MAX_COMMAND_BYTES);
    if (grow != 0 && (grow < MIN_GROWTH_COMMANDS || grow > MAX_GROWTH_COMMANDS)) {
      throw CliException.usage(
          "--grow must be " + MIN_GROWTH_COMMANDS + " to " + MAX_GROWTH_COMMANDS);
    }
    var progress = new ProgressDisplay(cli.terminal(), cli.terminal().err());
    try (var temporary = clusterOptions.open("bench-raft", benchNodes(), progress)) {
      progress.begin("Starting three nodes");
      temporary.cluster().startNodes(progress::update);
      progress.done("Started three nodes");
      var bench = new RaftBench(temporary.cluster(), bytes, progress);
      cli.terminal().out().println(grow > 0 ? growth(bench) : levels(bench));
      temporary.markSucceeded();
      return ExitCode.OK;
    } catch (RaftBench.RaftBenchException e) {
      throw new CliException(ExitCode.FAILED, String.valueOf(e.getMessage()));
    }
  }

  private String levels(RaftBench bench) {
    RaftBenchReport report =
        bench.run(inFlight, Duration.ofSeconds(warmUpSeconds), Duration.ofSeconds(seconds));
    return common.json() ? report.json() : report.text().stripTrailing();
  }

  private String growth(RaftBench bench) {
    LogGrowthReport report = bench.grow(grow, inFlight.getLast());
    return common.json() ? report.json() : report.text().stripTrailing();
  }

  private static ProcessLauncher benchNodes() {
    return ProcessLauncher.ofRunningJar().withNodeProgram("bench-node");
  }

  private static void requireRange(String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw CliException.usage(option + " must be " + min + " to " + max);
    }
  }
}
