package dev.usher;

import dev.usher.cli.UsherCli;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.local.Installation;
import dev.usher.node.Node;
import dev.usher.node.SandboxProcess;
import dev.usher.setup.InviteCommand;
import dev.usher.setup.RecoverOperatorCommand;
import dev.usher.setup.SetupCommand;
import dev.usher.tools.bench.AotTrainingRun;
import dev.usher.tools.bench.BenchCommand;
import dev.usher.tools.bench.CommandTrainingRun;
import dev.usher.tools.bench.FailoverBenchCommand;
import dev.usher.tools.chateval.ChatEvalCommand;
import dev.usher.tools.demo.DemoCommand;
import dev.usher.tools.demo.DemoProgrammeCommand;
import dev.usher.tools.load.LoadCommand;
import dev.usher.tools.onsale.OnSaleBenchCommand;
import dev.usher.tools.raftbench.RaftBenchCommand;
import dev.usher.tools.raftbench.RaftBenchNode;
import dev.usher.tools.rehearsal.RehearsalKeeper;
import dev.usher.tools.simulate.SimulateCommand;
import dev.usher.tools.statebench.StateBenchCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Main class of {@code usher.jar}: starts a server process or the command line. */
public final class Main {
  private static final int EXIT_USAGE = 2;
  private static final int MIN_CARRIERS = 4;

  private Main() {}

  public static void main(String[] args) throws IOException {
    // A virtual thread keeps its carrier while it computes. With one carrier for each core, a draw
    // or a reconciliation would hold up all calls of a small machine.
    int carriers = Math.max(MIN_CARRIERS, Runtime.getRuntime().availableProcessors());
    System.getProperties().putIfAbsent("jdk.virtualThreadScheduler.parallelism", "" + carriers);

    var rest = args.length == 0 ? args : Arrays.copyOfRange(args, 1, args.length);
    switch (args.length == 0 ? "" : args[0]) {
      case "node" -> Node.run(configFile("node", rest), RehearsalKeeper::start);
      case "sandbox" -> {
        // `sandbox --config FILE` is the server, `sandbox fault` a command.
        if (rest.length == 0 || !rest[0].equals("--config")) {
          System.exit(UsherCli.run(args, tools(Installation.current())));
        }
        SandboxProcess.run(configFile("sandbox", rest));
      }
      case "bench-node" -> RaftBenchNode.run(configFile("bench-node", rest));
      case "train" -> AotTrainingRun.run();
      case "train-commands" -> {
        UsherCli.silenceLibraryLogging();
        System.out.println(CommandTrainingRun.run(tools(Installation.current())));
        System.exit(0);
      }
      default -> System.exit(UsherCli.run(args, tools(Installation.current())));
    }
  }

  /** Commands of packages that {@code dev.usher.cli} does not depend on. */
  static List<Function<CliContext, Object>> tools(Installation installation) {
    var tools =
        new ArrayList<Function<CliContext, Object>>(
            List.of(
                SetupCommand::new,
                cli -> new InviteCommand(),
                RecoverOperatorCommand::new,
                DemoCommand::new,
                cli -> new DemoProgrammeCommand(),
                LoadCommand::new,
                BenchCommand::new,
                OnSaleBenchCommand::new,
                FailoverBenchCommand::new,
                RaftBenchCommand::new,
                StateBenchCommand::new));
    // The simulator is test code, which the package does not contain.
    if (!installation.isPackage()) {
      tools.add(SimulateCommand::new);
    }
    tools.add(ChatEvalCommand::new);
    return tools;
  }

  private static Path configFile(String process, String[] args) {
    if (args.length == 2 && args[0].equals("--config")) {
      return Path.of(args[1]);
    }
    System.err.printf(
        "Usage: java -jar usher.jar %s --config FILE%n"
            + "To start a local cluster, run `usher nodes start` instead.%n",
        process);
    System.exit(EXIT_USAGE);
    throw new IllegalStateException("exit returned");
  }
}
