package dev.usher.tools.bench;

import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.DurationOption;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.TlsOptions;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.LocalClusterOptions;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.SiteShopper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "bench",
    header = "Measure bookings per second, latency and CPU time.",
    description = {
      "",
      "Every booking takes another seat and is paid. By default each client sends its next booking"
          + " after the previous one is answered (closed loop). With --rate, bookings start at"
          + " fixed times and latency counts from these times, which avoids coordinated omission"
          + " (open loop).",
      "",
      "Starts a temporary cluster, and prints what a booking costs its nodes: CPU time, allocated"
          + " bytes, context switches and messages between them. With --nodes, uses a running"
          + " cluster instead, without these costs; log in with the role organizer first."
    },
    footer = {
      "",
      "Examples:",
      "  usher bench --clients 64 --seconds 20",
      "  usher bench --rate 500 --seconds 30 -o json",
      "  usher bench --rate 100 --watchers 1000"
    })
public final class BenchCommand implements Callable<Integer> {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final int DEFAULT_EXTRA_SECONDS = 300;
  private static final int MIN_TIME_LIMIT_SECONDS = 60;

  @Mixin final CommonOptions common = new CommonOptions();
  @Mixin final LocalClusterOptions clusterOptions = new LocalClusterOptions();

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Clients in the closed loop (default: ${DEFAULT-VALUE}).")
  int clients = 64;

  @Option(
      names = "--rate",
      paramLabel = "R",
      description = "Use an open loop with R bookings per second.")
  Optional<Integer> rate = Optional.empty();

  @Option(
      names = "--seconds",
      converter = DurationOption.Seconds.class,
      paramLabel = "N",
      description = "Seconds of measurement (default: ${DEFAULT-VALUE}).")
  int seconds = 20;

  @Option(
      names = "--warm-up",
      converter = DurationOption.Seconds.class,
      paramLabel = "N",
      description = "Seconds of load before the measurement (default: ${DEFAULT-VALUE}).")
  int warmUpSeconds = 60;

  @Option(
      names = "--warm-up-bookings",
      paramLabel = "N",
      description = "Minimum bookings before the measurement (default: ${DEFAULT-VALUE}).")
  int warmUpBookings;

  @Option(
      names = "--time-limit",
      converter = DurationOption.Seconds.class,
      paramLabel = "N",
      description =
          "Time limit in seconds; shortens the warm-up and measurement if necessary (default:"
              + " five minutes more than --warm-up and --seconds).")
  Optional<Integer> timeLimit = Optional.empty();

  @Option(
      names = "--accounts",
      paramLabel = "N",
      description = "Accounts shared by the clients (default: ${DEFAULT-VALUE}).")
  int accounts = 16;

  @Option(
      names = "--sold-share",
      paramLabel = "F",
      description =
          "Share of requests for an already booked seat, 0 to 1 (default: ${DEFAULT-VALUE}).")
  double soldShare;

  @Option(
      names = "--watchers",
      paramLabel = "N",
      description =
          "Clients that watch the seat map of the event on sale, spread over the nodes. The map is"
              + " also loaded "
              + SeatMapLoadGenerator.LOADS_PER_SECOND
              + " times per second (default: ${DEFAULT-VALUE}, without loads).")
  int watchers;

  @Option(
      names = "--site",
      description =
          "Sell as a company's own site does: each buyer holds a seat, and the site books that hold"
              + " with its own payment. With --nodes, this also needs the role operator.")
  boolean atSite;

  @Option(names = "--nodes", paramLabel = "HOST:PORT,…", description = "Use this running cluster.")
  Optional<String> nodes = Optional.empty();

  @Option(
      names = "--rehearse",
      description =
          "Let the nodes rehearse first, as idle nodes do. The time limit counts from then.")
  boolean rehearse;

  @Mixin final TlsOptions tls = new TlsOptions();

  private final CliContext cli;
  private long startedNanos = System.nanoTime();

  public BenchCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    var progress = new ProgressDisplay(cli.terminal(), cli.terminal().err());
    try {
      var settings =
          new BookingBench.BenchSettings(
              clients,
              rate.map(OptionalInt::of).orElse(OptionalInt.empty()),
              Duration.ofSeconds(seconds),
              Duration.ofSeconds(warmUpSeconds),
              warmUpBookings,
              accounts,
              soldShare,
              watchers);
      timeLimit();
      BenchReport report =
          nodes.isPresent()
              ? measureRunning(settings, NodeAddress.parseList(nodes.get()), progress)
              : measureTemporary(settings, progress);
      cli.terminal().out().println(common.json() ? report.json() : report.text().stripTrailing());
      return report.failed() == 0 && report.booked() > 0 ? ExitCode.OK : ExitCode.FAILED;
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  private Duration timeLimit() {
    int limit = timeLimit.orElse(warmUpSeconds + seconds + DEFAULT_EXTRA_SECONDS);
    if (limit < MIN_TIME_LIMIT_SECONDS) {
      throw new IllegalArgumentException("--time-limit must be at least " + MIN_TIME_LIMIT_SECONDS);
    }
    return Duration.ofSeconds(limit);
  }

  private BenchReport measureTemporary(
      BookingBench.BenchSettings settings, ProgressDisplay progress) {
    try (var temporary =
        clusterOptions.open(
            "bench",
            ProcessLauncher.ofRunningJar(),
            progress,
            rehearse ? layout -> layout : LocalClusterOptions::withoutRehearsal)) {
      temporary.start();
      if (rehearse) {
        temporary.awaitRehearsals();
        startedNanos = System.nanoTime();
      }
      LocalCluster cluster = temporary.cluster();
      var layout = cluster.layout();
      try (var channels = new NodeChannels(layout.clientAddresses())) {
        var operator =
            Buyer.logInOnceCreated(
                client(channels), layout.operatorEmail(), layout.operatorPassword());
        var report = measure(settings, channels, operator, Optional.of(cluster), progress);
        temporary.markSucceeded();
        return report;
      }
    }
  }

  private BenchReport measureRunning(
      BookingBench.BenchSettings settings, List<NodeAddress> addresses, ProgressDisplay progress) {
    try (var channels = new NodeChannels(addresses, tls.settings(cli.environment()))) {
      var session =
          cli.sessions()
              .load()
              .orElseThrow(() ->
                  new CliException(
                      ExitCode.AUTH, "not logged in; log in as an organizer: usher login"));
      return measure(
          settings,
          channels,
          client(channels).withToken(session.token()),
          Optional.empty(),
          progress);
    }
  }

  private BenchReport measure(
      BookingBench.BenchSettings settings,
      NodeChannels channels,
      UsherClient organizer,
      Optional<LocalCluster> cluster,
      ProgressDisplay progress) {
    progress.begin("Creating " + settings.accounts() + " accounts and events");
    try (var site = atSite ? SiteShopper.Site.create(organizer) : null;
        var bench =
            BookingBench.open(
                settings,
                site == null
                    ? BookingBench.cardBuyers(settings, client(channels))
                    : site.shoppers(settings.accounts()),
                client(channels),
                channels.nodes(),
                new OrganizerClient(organizer),
                cluster)) {
      progress.done("Created " + settings.accounts() + " accounts and events");
      return bench.run(startedNanos + timeLimit().toNanos(), progress);
    }
  }

  /** Without retries at other nodes, so that slow answers are measured. */
  private static UsherClient client(NodeChannels channels) {
    return UsherClient.of(channels, CALL_TIMEOUT).withAttemptTimeout(CALL_TIMEOUT);
  }
}
