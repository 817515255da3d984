package dev.usher.tools.statebench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.Table;
import dev.usher.replica.statemachine.SnapshotContent;
import dev.usher.replica.statemachine.StateMachineHost;
import dev.usher.seats.state.SeatGroupState;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "bench-state",
    header = "Measure memory, cost of a booking, restart and reports after ten years of sales.",
    description = {
      "",
      "Applies the log of a theatre with 250 events of 1,500 seats a year to one replica in this"
          + " process, which has the heap of a node. The log has subscriptions, orders, vouchers,"
          + " reservations, invoices and exchanges. Then writes a snapshot and restores it, as a"
          + " node does when it starts, and times the calls of the pages. Last come an organizer's"
          + " changes to a run of 30 dates with 900 seats, and to one of 300 dates with 9,000"
          + " seats. Needs about 1,500 bytes per booking in the temporary directory.",
    })
public final class StateBenchCommand implements Callable<Integer> {
  /** More would exceed the events that a group can have, with the organizer's run. */
  private static final int MAX_YEARS = 38;

  private static final int MAX_HOURS = 85;
  private static final int MIN_BOOKINGS_AN_EVENT = 80;
  private static final long MIB = 1 << 20;

  @Mixin final CommonOptions common = new CommonOptions();

  @Option(
      names = "--years",
      paramLabel = "N",
      description = "Years of sales, 200,000 bookings each (default: 10).")
  @Nullable Integer years;

  @Option(
      names = "--bookings",
      paramLabel = "N",
      description = "Bookings of each event, for a smaller house (default: 800).")
  @Nullable Integer bookings;

  @Option(
      names = "--hours",
      paramLabel = "N",
      description = "Instead of --years: hours of a sale at full speed, 2.3 million bookings each.")
  @Nullable Integer hours;

  /**
   * Measurements for one year or hour.
   *
   * @param cpuMicros for a booking with its tickets, and for making the commands
   * @param heapBytes after a collection at its end
   */
  private record Measurement(
      int period,
      long bookings,
      long cpuMicros,
      long slowestEntryMillis,
      long heapBytes,
      long archiveBytes) {}

  /** A snapshot, and the CPU time for writing and restoring it. */
  private record Restart(long snapshotBytes, Duration write, Duration restore) {}

  /** The same changes of an organizer at two sizes. */
  private record Changes(List<ReportBench.Timing> usual, List<ReportBench.Timing> tenfold) {}

  private final CliContext cli;

  public StateBenchCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws IOException {
    var replica = new BenchReplica();
    if (hours == null) {
      int count = bookings == null ? VenueHistory.MAX_BOOKINGS_AN_EVENT : bookings;
      if (count < MIN_BOOKINGS_AN_EVENT || count > VenueHistory.MAX_BOOKINGS_AN_EVENT) {
        throw CliException.usage(
            "--bookings must be %d to %d"
                .formatted(MIN_BOOKINGS_AN_EVENT, VenueHistory.MAX_BOOKINGS_AN_EVENT));
      }
      return run(new VenueHistory(replica, count), replica, years == null ? 10 : years, MAX_YEARS);
    }
    if (years != null || bookings != null) {
      throw CliException.usage("use either --years and --bookings, or --hours");
    }
    return run(new Workload.FullSpeed(replica), replica, hours, MAX_HOURS);
  }

  private int run(Workload workload, BenchReplica replica, int periods, int maxPeriods)
      throws IOException {
    var unit = workload.period();
    if (periods < 1 || periods > maxPeriods) {
      throw CliException.usage("--" + unit + "s must be 1 to " + maxPeriods);
    }
    var progress = new ProgressDisplay(cli.terminal(), cli.terminal().err());
    var measured = new ArrayList<Measurement>();
    List<ReportBench.Timing> young = List.of();
    for (int period = 1; period <= periods; period++) {
      progress.begin("Selling " + unit + " " + period);
      measured.add(sell(period, workload, replica, progress));
      if (period == 1) {
        progress.begin("Timing the calls of the pages");
        young = new ReportBench(replica).measure(workload.eventsPerPeriod() - 1);
      }
    }
    progress.done("Made " + replica.bookings() + " bookings");
    progress.begin("Writing and restoring a snapshot");
    var restart = restart(replica.host());
    progress.done("Restored a snapshot");
    progress.begin("Searching and making reports");
    var reports =
        periods == 1
            ? young
            : new ReportBench(replica).measure(periods * workload.eventsPerPeriod() - 1);
    progress.done("Timed searches and reports");
    progress.begin("Making an organizer's changes");
    var bench = new ReportBench(replica);
    var changes =
        new Changes(
            bench.measureChanges(OrganizerChanges.Size.USUAL),
            bench.measureChanges(OrganizerChanges.Size.TENFOLD));
    progress.done("Timed an organizer's changes");
    cli.terminal()
        .out()
        .print(
            common.json()
                ? json(unit, measured, restart, young, reports, changes)
                : String.join(
                    "\n",
                    text(unit, measured, restart),
                    text(unit, young, reports),
                    text(changes)));
    return ExitCode.OK;
  }

  private static Measurement sell(
      int period, Workload workload, BenchReplica replica, ProgressDisplay progress) {
    long startNanos = cpuNanos();
    long bookingsBefore = replica.bookings();
    for (int i = 0; i < workload.eventsPerPeriod(); i++) {
      workload.sell((period - 1) * workload.eventsPerPeriod() + i);
      progress.update("event " + (i + 1));
    }
    long cpuMicros = (cpuNanos() - startNanos) / 1_000 / (replica.bookings() - bookingsBefore);
    System.gc();
    return new Measurement(
        period,
        replica.bookings(),
        cpuMicros,
        replica.resetSlowestEntry().toMillis(),
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
        replica.host().view().archiveDiskBytes());
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static Restart restart(StateMachineHost<?> replica) throws IOException {
    Path file = Files.createTempFile("bench-state", ".snap");
    try {
      long startNanos = cpuNanos();
      try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
        for (var pieces = replica.snapshot(); pieces.hasNext(); ) {
          out.write(SnapshotContent.lengthPrefixed(pieces.next()).array());
        }
      }
      long writtenNanos = cpuNanos();
      var restored = new StateMachineHost<>(new SeatGroupState());
      try (var in = new BufferedInputStream(Files.newInputStream(file))) {
        restored.restore(SnapshotContent.readPieces(in));
      }
      long restoredNanos = cpuNanos();
      if (!restored.digest().equals(replica.digest())) {
        throw new IllegalStateException("the restored state differs");
      }
      return new Restart(
          Files.size(file),
          Duration.ofNanos(writtenNanos - startNanos),
          Duration.ofNanos(restoredNanos - writtenNanos));
    } finally {
      Files.delete(file);
    }
  }

  private static String text(String unit, List<Measurement> measured, Restart restart) {
    var table =
        Table.of(
            unit.toUpperCase(Locale.ROOT),
            "BOOKINGS",
            "CPU PER BOOKING (µs)",
            "SLOWEST ENTRY (ms)",
            "HEAP (MiB)",
            "ARCHIVE (MiB)");
    for (var row : measured) {
      table.row(
          row.period(),
          row.bookings(),
          row.cpuMicros(),
          row.slowestEntryMillis(),
          row.heapBytes() / MIB,
          row.archiveBytes() / MIB);
    }
    return "%sSnapshot: %d MiB, written with %.1f s of CPU, restored with %.1f s.%n"
        .formatted(
            table.render(),
            restart.snapshotBytes() / MIB,
            restart.write().toMillis() / 1e3,
            restart.restore().toMillis() / 1e3);
  }

  private static String text(
      String unit, List<ReportBench.Timing> young, List<ReportBench.Timing> reports) {
    var table =
        Table.of(
            "QUESTION",
            "ROWS",
            "CPU (ms)",
            "LONGEST PAUSE OF THE SALE (ms)",
            "CPU OF THE FIRST CALL (ms)",
            "CPU IN " + unit.toUpperCase(Locale.ROOT) + " 1 (ms)");
    for (int i = 0; i < reports.size(); i++) {
      var timing = reports.get(i);
      table.row(
          timing.what(),
          timing.rows(),
          timing.cpu().toMillis(),
          String.format(Locale.ROOT, "%.1f", timing.longestQuery().toNanos() / 1e6),
          timing.first().toMillis(),
          young.get(i).cpu().toMillis());
    }
    return table.render();
  }

  private static String text(Changes changes) {
    var table =
        Table.of("CHANGE", "CPU (ms)", "CPU AT TEN TIMES (ms)", "LONGEST PAUSE OF THE SALE (ms)");
    for (int i = 0; i < changes.usual().size(); i++) {
      var large = changes.tenfold().get(i);
      table.row(
          large.what(),
          changes.usual().get(i).cpu().toMillis(),
          large.cpu().toMillis(),
          large.longestQuery().toMillis());
    }
    return table.render();
  }

  private static String json(
      String unit,
      List<Measurement> measured,
      Restart restart,
      List<ReportBench.Timing> young,
      List<ReportBench.Timing> reports,
      Changes changes) {
    var root = new ObjectMapper().createObjectNode();
    var all = root.putArray(unit + "s");
    for (var row : measured) {
      all.addObject()
          .put(unit, row.period())
          .put("bookings", row.bookings())
          .put("cpuMicros", row.cpuMicros())
          .put("slowestEntryMillis", row.slowestEntryMillis())
          .put("heapBytes", row.heapBytes())
          .put("archiveBytes", row.archiveBytes());
    }
    root.putObject("snapshot")
        .put("bytes", restart.snapshotBytes())
        .put("writeMillis", restart.write().toMillis())
        .put("restoreMillis", restart.restore().toMillis());
    var timings = root.putArray("reports");
    for (int i = 0; i < reports.size(); i++) {
      var timing = reports.get(i);
      timings
          .addObject()
          .put("question", timing.what())
          .put("rows", timing.rows())
          .put("cpuMillis", timing.cpu().toMillis())
          .put("firstCallCpuMillis", timing.first().toMillis())
          .put("firstPeriodCpuMillis", young.get(i).cpu().toMillis())
          .put("longestQueryMicros", timing.longestQuery().toNanos() / 1_000);
    }
    var changed = root.putArray("changes");
    for (int i = 0; i < changes.usual().size(); i++) {
      var large = changes.tenfold().get(i);
      changed
          .addObject()
          .put("change", large.what())
          .put("cpuMillis", changes.usual().get(i).cpu().toMillis())
          .put("tenfoldCpuMillis", large.cpu().toMillis())
          .put("longestPauseMicros", large.longestQuery().toNanos() / 1_000);
    }
    return root.toPrettyString() + "\n";
  }
}
