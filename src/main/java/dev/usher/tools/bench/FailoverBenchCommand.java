package dev.usher.tools.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.DurationOption;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.Table;
import dev.usher.tools.scenario.BookingOutcome;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.LocalClusterOptions;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.SeatSupply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "bench-failover",
    header = "Measure how long buyers wait when a leader dies.",
    description = {
      "",
      "Starts a temporary cluster. While buyers book, kills the leader of the seats with SIGKILL."
          + " From then on a new hold is requested every 5 ms at each remaining node. Reports the"
          + " time from the signal to the first success of a request that was sent after the"
          + " process had exited. Then restarts the node and repeats.",
    },
    footer = {"", "Example:", "  usher bench-failover --times 10"})
public final class FailoverBenchCommand implements Callable<Integer> {
  private static final String SEAT_GROUP = "groups/seats-0";
  private static final String SYSTEM_GROUP = "groups/system";
  private static final int MAX_TIMES = 1000;
  private static final int BUYERS = 8;
  private static final int FREE_SEATS = 20_000;
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);
  private static final int MAX_ATTEMPTS = 32;
  private static final Duration ATTEMPT_INTERVAL = Duration.ofMillis(5);
  private static final Duration MAX_OUTAGE = Duration.ofSeconds(60);

  @Mixin final CommonOptions common = new CommonOptions();
  @Mixin final LocalClusterOptions clusterOptions = new LocalClusterOptions();

  @Option(
      names = "--times",
      paramLabel = "N",
      description = "Leaders to kill (default: ${DEFAULT-VALUE}).")
  int times = 5;

  @Option(
      names = "--warm-up",
      converter = DurationOption.Seconds.class,
      paramLabel = "N",
      description = "Seconds of load before the first kill (default: ${DEFAULT-VALUE}).")
  int warmUpSeconds = 20;

  @Option(
      names = "--pause",
      converter = DurationOption.Seconds.class,
      paramLabel = "N",
      description =
          "Seconds of load between a node's return and the next kill (default: ${DEFAULT-VALUE}).")
  int pauseSeconds = 5;

  private final CliContext cli;

  public FailoverBenchCommand(CliContext cli) {
    this.cli = cli;
  }

  /**
   * One killed leader.
   *
   * @param ledAll it led the other group too
   * @param exitMs until its process had exited
   * @param outageMs until the first success
   */
  private record Failover(String node, boolean ledAll, long exitMs, long outageMs) {}

  @Override
  public Integer call() {
    if (times < 1 || times > MAX_TIMES || warmUpSeconds < 0 || pauseSeconds < 0) {
      throw CliException.usage(
          "--times must be 1 to " + MAX_TIMES + ", --warm-up and --pause not negative");
    }
    var progress = new ProgressDisplay(cli.terminal(), cli.terminal().err());
    try (var temporary = clusterOptions.open("bench-failover", progress)) {
      temporary.start();
      try (var run = new Run(temporary.cluster())) {
        pause(warmUpSeconds);
        var failovers = new ArrayList<Failover>();
        for (int i = 1; i <= times; i++) {
          progress.begin("Killing leader " + i + " of " + times);
          Failover failover = run.killLeader();
          failovers.add(failover);
          progress.done(
              "First hold %d ms after killing %s".formatted(failover.outageMs(), failover.node()));
          if (i < times) {
            run.restart(failover, progress);
            pause(pauseSeconds);
          }
        }
        cli.terminal().out().println(common.json() ? json(failovers) : text(failovers));
        temporary.markSucceeded();
        return ExitCode.OK;
      }
    }
  }

  private static void pause(int seconds) {
    UsherClient.ClientClock.system().sleep(Duration.ofSeconds(seconds));
  }

  private static LongStream sorted(List<Failover> failovers) {
    return failovers.stream().mapToLong(Failover::outageMs).sorted();
  }

  private static long median(List<Failover> failovers) {
    return sorted(failovers).skip(failovers.size() / 2).findFirst().orElse(0);
  }

  private static String text(List<Failover> failovers) {
    var table = Table.of("KILLED", "LED ALL", "ENDED AFTER MS", "FIRST HOLD AFTER MS");
    failovers.forEach(
        each ->
            table.row(each.node(), each.ledAll() ? "yes" : "no", each.exitMs(), each.outageMs()));
    return table.render()
        + "Median %d ms, longest %d ms"
            .formatted(median(failovers), sorted(failovers).max().orElse(0));
  }

  private static String json(List<Failover> failovers) {
    var root = new ObjectMapper().createObjectNode();
    root.put("medianMs", median(failovers)).put("maxMs", sorted(failovers).max().orElse(0));
    var array = root.putArray("failovers");
    failovers.forEach(
        each ->
            array
                .addObject()
                .put("node", each.node())
                .put("ledAll", each.ledAll())
                .put("endedAfterMs", each.exitMs())
                .put("firstHoldAfterMs", each.outageMs()));
    return root.toPrettyString();
  }

  /** Buyers who book all the time, and one with a connection to each node for the attempts. */
  private static final class Run implements AutoCloseable {
    private final LocalCluster cluster;
    private final NodeChannels channels;
    private final UsherClient operator;
    private final SeatSupply seats;
    private final List<NodeChannels> nodeChannels;
    private final List<Buyer> probes;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean stopped;

    Run(LocalCluster cluster) {
      this.cluster = cluster;
      var layout = cluster.layout();
      channels = new NodeChannels(layout.clientAddresses());
      var anonymous = UsherClient.of(channels, CALL_TIMEOUT).withAttemptTimeout(ATTEMPT_TIMEOUT);
      operator =
          Buyer.logInOnceCreated(anonymous, layout.operatorEmail(), layout.operatorPassword());
      seats =
          SeatSupply.open(new OrganizerClient(operator), Amounts.parse("10", "EUR"), FREE_SEATS);
      nodeChannels =
          layout.clientAddresses().stream().map(node -> new NodeChannels(List.of(node))).toList();
      probes = nodeChannels.stream().map(Run::probe).toList();
      var buyers = Buyer.createAll(anonymous, "failover", BUYERS, 2, TestCard.OK.card());
      buyers.forEach(buyer -> threads.execute(() -> bookUntilStopped(buyer)));
    }

    /** A buyer who calls this node only. */
    private static Buyer probe(NodeChannels node) {
      var client = UsherClient.of(node, CALL_TIMEOUT);
      var buyer = Buyer.createAll(client, "probe", 1, 1, TestCard.OK.card()).getFirst();
      return new Buyer(
          buyer.email(), buyer.client().withDeadline(ATTEMPT_TIMEOUT), buyer.paymentMethod());
    }

    private void bookUntilStopped(Buyer buyer) {
      while (!stopped) {
        var target = seats.next();
        try {
          buyer.book(target.event(), target.seat());
        } catch (CallFailedException | IllegalStateException duringTheOutage) {
          // Its seat is lost for this run, which does not matter here.
        }
      }
    }

    Failover killLeader() {
      ClusterStatus status =
          operator.call(
              ClusterServiceGrpc.getGetClusterStatusMethod(),
              GetClusterStatusRequest.getDefaultInstance());
      String leader =
          LeaderLookup.find(status, SEAT_GROUP)
              .orElseThrow(() -> new IllegalStateException("no leader of " + SEAT_GROUP))
              .id();
      boolean ledAll =
          LeaderLookup.find(status, SYSTEM_GROUP).filter(it -> it.id().equals(leader)).isPresent();
      ProcessSpec node = cluster.layout().node(leader).orElseThrow();
      int killed = cluster.layout().memberNodes().indexOf(node);
      // Opens the connections that real clients would have.
      IntStream.range(0, probes.size()).forEach(this::hold);
      long begin = System.nanoTime();
      cluster.kill(node);
      long ended = System.nanoTime();
      return new Failover(
          node.name(), ledAll, millis(begin, ended), millis(begin, firstSuccess(killed)));
    }

    private static long millis(long fromNanos, long toNanos) {
      return TimeUnit.NANOSECONDS.toMillis(toNanos - fromNanos);
    }

    /**
     * Returns when a hold succeeded. Does not wait for one attempt before it starts the next, up to
     * a limit: on a busy machine the attempts alone would overload the nodes.
     */
    private long firstSuccess(int killed) {
      var first = new CompletableFuture<Long>();
      var permits = new Semaphore(MAX_ATTEMPTS);
      long end = System.nanoTime() + MAX_OUTAGE.toNanos();
      while (!first.isDone()) {
        if (System.nanoTime() > end) {
          throw new CliException(
              ExitCode.FAILED, "no hold succeeded within " + MAX_OUTAGE.toSeconds() + " s");
        }
        for (int i = 0; i < probes.size(); i++) {
          int node = i;
          if (node != killed && permits.tryAcquire()) {
            threads.execute(
                () -> {
                  if (hold(node)) {
                    first.complete(System.nanoTime());
                  }
                  permits.release();
                });
          }
        }
        try {
          first.get(ATTEMPT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException next) {
          // Starts the next attempts.
        } catch (Exception e) {
          throw new IllegalStateException(e);
        }
      }
      return first.join();
    }

    /** A refusal is a success too: the log decides that a buyer holds too many seats. */
    private boolean hold(int node) {
      var target = seats.next();
      try {
        probes.get(node).hold(target.event(), target.seat());
        return true;
      } catch (CallFailedException e) {
        return BookingOutcome.of(e) instanceof BookingOutcome.Refused;
      }
    }

    void restart(Failover failover, ProgressDisplay progress) {
      progress.begin("Restarting " + failover.node());
      cluster.restart(cluster.layout().node(failover.node()).orElseThrow(), progress::update);
    }

    @Override
    public void close() {
      stopped = true;
      threads.shutdownNow();
      seats.close();
      nodeChannels.forEach(NodeChannels::close);
      channels.close();
    }
  }
}
