package dev.usher.tools.statebench;

import dev.usher.api.report.v1.DayRange;
import dev.usher.api.report.v1.GetDoorListRequest;
import dev.usher.api.report.v1.GetSalesReportRequest;
import dev.usher.api.report.v1.GetSalesReportRequest.Grouping;
import dev.usher.api.report.v1.SearchBookingsRequest;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryState;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.CreateUser;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.environment.Environment;
import dev.usher.grpc.BoundedPool;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.grpc.report.BookingSearch;
import dev.usher.grpc.report.DoorLists;
import dev.usher.grpc.report.ReportSources;
import dev.usher.grpc.report.SalesReports;
import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroups;
import dev.usher.ticket.BookingNumber;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Runs a node's searches and reports on the state that a {@link BenchReplica} has built. */
final class ReportBench {
  private static final List<String> GIVEN_NAMES =
      List.of("Anna", "Ben", "Chloé", "David", "Emma", "Jürgen", "Maria", "Noah", "Priya", "Tom");
  private static final List<String> FAMILY_NAMES =
      List.of("Smith", "Müller", "de Vries", "Nowak", "Rossi", "Khan", "Jansen", "Weber", "Chen");

  /**
   * @param cpu of the second run
   * @param longestQuery the longest time for which a state machine could apply no entry
   */
  record Timing(String what, int rows, Duration cpu, Duration longestQuery) {}

  private final BenchReplica replica;
  private final BoundedPool thread = new BoundedPool(Environment.system(), "bench", 1, 1);
  private final BookingSearch search;
  private final ReportSources sources;
  private long longestQueryNanos;

  /** Creates an account for each buyer. */
  ReportBench(BenchReplica replica) {
    this.replica = replica;
    var seats = new SeatGroups(List.of(new DirectReads<>("seats-0", replica.host().view())));
    var directory =
        new AccountDirectoryClient(new DirectReads<>("system", buyers(replica.buyerCount())));
    this.sources = new ReportSources(seats, directory, ZoneOffset.UTC);
    this.search =
        new BookingSearch(sources, new TicketCodeService(directory, seats, new SecureRandom()));
  }

  private static AccountDirectoryView buyers(int count) {
    var state = new AccountDirectoryState();
    state.clusterVersion(ClusterVersion.NEWEST);
    for (int i = 0; i < count; i++) {
      var user =
          CreateUser.newBuilder()
              .setUserId(BenchReplica.id('u', i))
              .setEmail("buyer" + i + "@example.org")
              .setDisplayName(
                  GIVEN_NAMES.get(i % GIVEN_NAMES.size())
                      + " "
                      + FAMILY_NAMES.get(i % FAMILY_NAMES.size()))
              .setPasswordHash("none");
      var command = DirectoryCommand.newBuilder().setCreateUser(user).build();
      if (state.isRefusal(
          state.apply(i + 1, BenchReplica.START_MS, Bytes.wrap(command.toByteArray())))) {
        throw new IllegalStateException("refused: " + command);
      }
    }
    return state.view();
  }

  /**
   * @param lastEvent the last one that was played
   */
  List<Timing> measure(int lastEvent) {
    var now = Instant.ofEpochMilli(replica.host().view().timeMs());
    var today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    var eventId = BenchReplica.eventId(lastEvent);
    var event = "events/" + eventId;
    var booking = replica.host().view().soldBookings(eventId).findFirst().orElseThrow();
    var door = GetDoorListRequest.newBuilder().setName(event).build();
    return List.of(
        search("search: a common name", "anna muller"),
        search("search: an address", "buyer1@"),
        search("search: a receipt", "A-1"),
        search("search: a booking number", BookingNumber.of(eventId, booking.bookingId())),
        search("search: a number that no booking has", "0000-0000"),
        report("a day by hour", by(Grouping.GROUPING_HOUR).setSaleDays(since(today))),
        report("a year by day", by(Grouping.GROUPING_DAY).setSaleDays(since(today.minusYears(1)))),
        report("an event by category", by(Grouping.GROUPING_CATEGORY).setEvent(event)),
        report("all years by event", by(Grouping.GROUPING_EVENT)),
        time("door list", call -> new DoorLists(sources).list(door, call).getPartiesCount()));
  }

  private static GetSalesReportRequest.Builder by(Grouping grouping) {
    return GetSalesReportRequest.newBuilder().setGrouping(grouping);
  }

  private static DayRange since(LocalDate day) {
    return DayRange.newBuilder().setFirstDay(day.toString()).build();
  }

  private Timing search(String what, String query) {
    var request = SearchBookingsRequest.newBuilder().setQuery(query).build();
    return time(what, call -> search.search(request, call).getBookingsCount());
  }

  private Timing report(String what, GetSalesReportRequest.Builder request) {
    return time(
        "report: " + what,
        call ->
            new SalesReports(sources)
                .report(request.build(), call).getCurrenciesList().stream()
                    .mapToInt(currency -> currency.getRowsCount())
                    .sum());
  }

  /** A report waits for its reads, so it needs the thread of a pool. */
  private Timing time(String what, ToIntFunction<CallContext> work) {
    return thread.run(() -> measure(what, work)).toCompletableFuture().join();
  }

  private Timing measure(String what, ToIntFunction<CallContext> work) {
    var unused = work.applyAsInt(CallContext.ofStep(() -> false));
    longestQueryNanos = 0;
    long startNanos = StateBenchCommand.cpuNanos();
    int rows = work.applyAsInt(CallContext.ofStep(() -> false));
    return new Timing(
        what,
        rows,
        Duration.ofNanos(StateBenchCommand.cpuNanos() - startNanos),
        Duration.ofNanos(longestQueryNanos));
  }

  /** Runs queries on the caller's thread, and measures them. */
  private final class DirectReads<V> implements Replica<V> {
    private final GroupId group;
    private final V view;

    DirectReads(String group, V view) {
      this.group = new GroupId(group);
      this.view = view;
    }

    @Override
    public GroupId group() {
      return group;
    }

    @Override
    public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
      throw new UnsupportedOperationException("reports only read");
    }

    @Override
    public <R> CompletionStage<R> read(Function<V, R> query, Duration timeout) {
      return readStale(query);
    }

    @Override
    public <R> CompletionStage<R> readStale(Function<V, R> query) {
      long startNanos = StateBenchCommand.cpuNanos();
      var result = query.apply(view);
      longestQueryNanos = Math.max(longestQueryNanos, StateBenchCommand.cpuNanos() - startNanos);
      return CompletableFuture.completedStage(result);
    }

    @Override
    public int clusterVersion() {
      return ClusterVersion.NEWEST;
    }

    @Override
    public boolean isLeader() {
      return true;
    }

    @Override
    public Optional<NodeId> leader() {
      return Optional.empty();
    }
  }
}
