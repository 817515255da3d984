package dev.usher.tools.load;

import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.DurationOption;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.LocalClusterOptions;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "load",
    header = "Sell thousands of seats while nodes and payments fail, and check the result.",
    description = {
      "",
      "Starts a temporary cluster and sends bookings from many clients. Meanwhile some cards are"
          + " declined, some buyers compete for the same seat, the payment provider leaves calls"
          + " unanswered, and leaders are killed with SIGKILL and restarted.",
      "",
      "Afterwards compares the buyers' results with seats, bookings and payments, and repeats"
          + " some requests to check that they return the same result.",
      "",
      "Exit code 3: a check failed. The nodes' data and logs are kept."
    },
    footer = {
      "",
      "Examples:",
      "  usher load",
      "  usher load --bookings 300 --clients 16 --kill-every 5"
    })
public final class LoadCommand implements Callable<Integer> {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

  @Mixin final CommonOptions common = new CommonOptions();
  @Mixin final LocalClusterOptions clusterOptions = new LocalClusterOptions();

  @Option(
      names = "--bookings",
      paramLabel = "N",
      description = "Total number of bookings (default: ${DEFAULT-VALUE}).")
  int bookings = 10_000;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Concurrent bookings (default: ${DEFAULT-VALUE}).")
  int clients = 64;

  @Option(
      names = "--declined",
      paramLabel = "F",
      description = "Share paid with a declined card, 0 to 1 (default: ${DEFAULT-VALUE}).")
  double declined = 0.05;

  @Option(
      names = "--provider-timeouts",
      paramLabel = "F",
      description =
          "Unanswered calls to the payment provider, as a share of the bookings (default:"
              + " ${DEFAULT-VALUE}).")
  double providerTimeouts = 0.05;

  @Option(
      names = "--rivals",
      paramLabel = "F",
      description =
          "Share that competes with another booking for its seat, 0 to 1 (default:"
              + " ${DEFAULT-VALUE}).")
  double rivals = 0.05;

  @Option(
      names = "--kill-every",
      converter = DurationOption.Seconds.class,
      paramLabel = "SECONDS",
      description = "Interval between killed leaders; 0 kills none (default: ${DEFAULT-VALUE}).")
  int killEverySeconds = 20;

  private final CliContext cli;

  public LoadCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    var to = common.json() ? cli.terminal().err() : cli.terminal().out();
    try {
      var settings =
          new LoadRun.LoadSettings(
              bookings,
              clients,
              declined,
              providerTimeouts,
              rivals,
              Duration.ofSeconds(killEverySeconds));
      LoadReport report = run(settings, new ProgressDisplay(cli.terminal(), to));
      cli.terminal().out().println(common.json() ? report.json() : report.text().stripTrailing());
      return report.passed() ? ExitCode.OK : ExitCode.REFUSED;
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  private LoadReport run(LoadRun.LoadSettings settings, ProgressDisplay progress) {
    try (var temporary = clusterOptions.open("load", progress)) {
      temporary.start();
      var layout = temporary.cluster().layout();
      try (var channels = new NodeChannels(layout.clientAddresses())) {
        var anonymous = UsherClient.of(channels, CALL_TIMEOUT);
        var operator =
            Buyer.logInOnceCreated(anonymous, layout.operatorEmail(), layout.operatorPassword());
        var report =
            new LoadRun(settings, temporary.cluster(), anonymous, operator, progress)
                .run(Amounts.parse("10", "EUR"), TestCard.OK.card(), TestCard.DECLINED.card());
        if (report.passed()) {
          temporary.markSucceeded();
        }
        return report;
      }
    }
  }
}
