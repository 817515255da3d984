package dev.usher.tools.bench;

import com.google.type.Money;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.SeatSupply;
import dev.usher.tools.scenario.Shopper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Measures bookings of one cluster. Every booking takes another seat. */
final class BookingBench implements AutoCloseable {
  /**
   * Load and duration of a benchmark.
   *
   * @param clients concurrent bookings in a closed loop
   * @param ratePerSecond uses an open loop with this rate instead
   * @param measured length of the measurement
   * @param warmUp minimum length of the warm-up
   * @param warmUpBookings minimum number of bookings in the warm-up. With a time limit alone, a
   *     slower cluster would also be measured with colder code.
   * @param accounts number of buyers, shared by the clients
   * @param soldShare share of requests for a seat that is already booked, 0 to 1
   * @param watchers open streams of seat changes, see {@link SeatMapLoadGenerator}; 0: maps are not
   *     loaded either
   */
  record BenchSettings(
      int clients,
      OptionalInt ratePerSecond,
      Duration measured,
      Duration warmUp,
      int warmUpBookings,
      int accounts,
      double soldShare,
      int watchers) {
    /**
     * A node accepts 10,000 streams, and there are twice as many while the watchers move to the
     * next event.
     */
    private static final int MAX_WATCHERS = 5_000;

    BenchSettings {
      require(clients >= 1 && clients <= 10_000, "--clients must be 1 to 10000");
      require(
          ratePerSecond.isEmpty()
              || (ratePerSecond.getAsInt() >= 1 && ratePerSecond.getAsInt() <= 1_000_000),
          "--rate must be 1 to 1000000");
      require(
          measured.compareTo(Duration.ofSeconds(1)) >= 0
              && measured.compareTo(Duration.ofHours(1)) <= 0,
          "--seconds must be 1 to 3600");
      require(
          !warmUp.isNegative() && warmUp.compareTo(Duration.ofHours(1)) <= 0,
          "--warm-up must be 0 to 3600");
      require(
          warmUpBookings >= 0 && warmUpBookings <= 1_000_000,
          "--warm-up-bookings must be 0 to 1000000");
      require(accounts >= 1 && accounts <= 1000, "--accounts must be 1 to 1000");
      require(soldShare >= 0 && soldShare <= 1, "--sold-share must be 0 to 1");
      require(watchers >= 0 && watchers <= MAX_WATCHERS, "--watchers must be 0 to " + MAX_WATCHERS);
    }

    private static void require(boolean condition, String message) {
      if (!condition) {
        throw new IllegalArgumentException(message);
      }
    }

    String mode() {
      return ratePerSecond.isPresent()
          ? "open, " + ratePerSecond.getAsInt() + "/s"
          : "closed, " + clients + " clients";
    }
  }

  private static final Money PRICE = Amounts.parse("10", "EUR");
  private static final int CONCURRENT_SIGN_UPS = 4;
  private static final int MIN_FREE_SEATS = 10_000;

  /** Lets bookings of the warm-up finish before the measurement. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

  /** Reserved for the end: bookings in flight, the report, and stopping the cluster. */
  private static final Duration STOP_TIME = Duration.ofSeconds(30);

  /** The warm-up checks its number of bookings this often. */
  private static final Duration WARM_UP_SLICE = Duration.ofSeconds(5);

  private final BenchSettings settings;
  private final List<? extends Shopper> buyers;
  private final SeatSupply seats;
  private final Optional<LocalCluster> cluster;
  private final LoadGenerator.LatencyRecorder latencies;
  private final Optional<SeatMapLoadGenerator> seatMaps;

  private BookingBench(
      BenchSettings settings,
      List<? extends Shopper> buyers,
      SeatSupply seats,
      Optional<LocalCluster> cluster,
      LoadGenerator.LatencyRecorder latencies,
      Optional<SeatMapLoadGenerator> seatMaps) {
    this.settings = settings;
    this.buyers = buyers;
    this.seats = seats;
    this.cluster = cluster;
    this.latencies = latencies;
    this.seatMaps = seatMaps;
  }

  /** Creates accounts that pay by card. */
  static List<Buyer> cardBuyers(BenchSettings settings, UsherClient anonymous) {
    return Buyer.createAll(
        anonymous, "bench", settings.accounts(), CONCURRENT_SIGN_UPS, TestCard.OK.card());
  }

  /**
   * Puts events on sale.
   *
   * @param anonymous calls without a session
   * @param nodes addresses for the watchers, which have connections of their own
   * @param cluster whose work is measured; empty if the nodes run on other machines
   */
  static BookingBench open(
      BenchSettings settings,
      List<? extends Shopper> buyers,
      UsherClient anonymous,
      List<NodeAddress> nodes,
      OrganizerClient organizer,
      Optional<LocalCluster> cluster) {
    int freeSeats = Math.max(MIN_FREE_SEATS, settings.ratePerSecond().orElse(0) * 4);
    var seats = SeatSupply.open(organizer, PRICE, freeSeats);
    var latencies = new LoadGenerator.LatencyRecorder();
    Optional<SeatMapLoadGenerator> seatMaps =
        settings.watchers() == 0
            ? Optional.empty()
            : Optional.of(
                SeatMapLoadGenerator.start(
                    settings.watchers(), nodes, anonymous, seats, latencies::failed));
    return new BookingBench(settings, buyers, seats, cluster, latencies, seatMaps);
  }

  /**
   * Warms up, then measures once.
   *
   * @param endNanos when the cluster has to be stopped, on {@link System#nanoTime}. If that is
   *     early, first the warm-up is shortened, then the measurement
   */
  BenchReport run(long endNanos, ProgressDisplay progress) {
    long loadEndNanos = endNanos - STOP_TIME.toNanos();
    progress.begin(
        "Warming up for %d s and %d bookings"
            .formatted(settings.warmUp().toSeconds(), settings.warmUpBookings()));
    warmUp(loadEndNanos - SETTLE_TIME.plus(settings.measured()).toNanos());
    var measured = atMost(settings.measured(), loadEndNanos - SETTLE_TIME.toNanos());
    progress.begin(
        "Measuring for %d s after %d bookings".formatted(measured.toSeconds(), seats.soldCount()));
    var window = windowAfter(SETTLE_TIME, measured);
    var before = usageAt(window.fromNanos());
    var after = usageAt(window.toNanos());
    generateLoad(window);
    var report = report(before.join(), after.join(), measured);
    progress.done(
        "Measured %d bookings, %.0f/s%s"
            .formatted(
                report.booked(),
                report.bookedPerSecond(),
                report
                    .cpu()
                    .map(each -> ", %.2f ms CPU each without JIT compilers".formatted(each.warm()))
                    .orElse("")));
    return report;
  }

  private void warmUp(long endNanos) {
    generateLoad(windowAfter(atMost(settings.warmUp(), endNanos), Duration.ZERO));
    // Stops if sales have stalled; the measurement then reports the errors.
    for (long before = -1;
        seats.soldCount() < settings.warmUpBookings()
            && seats.soldCount() > before
            && endNanos - System.nanoTime() > WARM_UP_SLICE.toNanos(); ) {
      before = seats.soldCount();
      generateLoad(windowAfter(WARM_UP_SLICE, Duration.ZERO));
    }
  }

  /** The duration, or the time until {@code endNanos} if that is shorter; at least a second. */
  private static Duration atMost(Duration duration, long endNanos) {
    long left = Math.max(endNanos - System.nanoTime(), TimeUnit.SECONDS.toNanos(1));
    return duration.toNanos() <= left ? duration : Duration.ofNanos(left);
  }

  private static LoadGenerator.Window windowAfter(Duration unrecorded, Duration recorded) {
    long from = System.nanoTime() + unrecorded.toNanos();
    return new LoadGenerator.Window(from, from + recorded.toNanos());
  }

  /** Books from now until the window's end, and records only what lies in the window. */
  private void generateLoad(LoadGenerator.Window window) {
    seatMaps.ifPresent(maps -> maps.measure(window));
    var load =
        new LoadGenerator(
            buyers,
            seats,
            settings.soldShare(),
            latencies,
            window,
            target -> seatMaps.ifPresent(maps -> maps.booked(target)));
    if (settings.ratePerSecond().isPresent()) {
      load.runOpenLoop(settings.ratePerSecond().getAsInt(), System.nanoTime());
    } else {
      load.runClosedLoop(settings.clients());
    }
  }

  private CompletableFuture<Optional<Usage>> usageAt(long nanos) {
    return CompletableFuture.supplyAsync(
        () -> cluster.map(Usage::of),
        CompletableFuture.delayedExecutor(
            Math.max(0, nanos - System.nanoTime()), TimeUnit.NANOSECONDS));
  }

  /** What the nodes have used since their start. */
  private record Usage(BenchReport.CpuTime cpu, Optional<WorkCounts> counts) {
    static Usage of(LocalCluster cluster) {
      return new Usage(
          BenchReport.CpuTime.of(cluster.nodesCpu(), cluster.nodesThreadCpu()),
          WorkCounts.of(cluster));
    }
  }

  private BenchReport report(Optional<Usage> before, Optional<Usage> after, Duration measured) {
    long booked = latencies.bookedCount();
    double seconds = measured.toNanos() / 1e9;
    var begin = before.filter(usage -> booked > 0);
    return new BenchReport(
        settings.mode(),
        seconds,
        booked,
        latencies.refusedCount(),
        latencies.failureCounts(),
        latencies.percentileMs(50),
        latencies.percentileMs(99),
        latencies.percentileMs(99.9),
        latencies.maxMs(),
        begin.flatMap(from -> after.map(to -> to.cpu().perBooking(from.cpu(), booked))),
        begin
            .flatMap(Usage::counts)
            .flatMap(from -> after.flatMap(Usage::counts).map(to -> to.perBooking(from, booked))),
        seats.waits(),
        seatMaps.map(maps -> maps.report(seconds)));
  }

  @Override
  public void close() {
    seatMaps.ifPresent(SeatMapLoadGenerator::close);
    seats.close();
  }
}
