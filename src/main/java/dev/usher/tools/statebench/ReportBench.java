package dev.usher.tools.statebench;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.CredentialFormat;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.state.AccountDirectoryState;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.ProposalOutcome;
import dev.usher.seats.CounterView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.BookingNumber;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Times what the pages of office, counter, gate and shop call, and an organizer's changes, on the
 * state that a {@link BenchReplica} has built.
 */
final class ReportBench {
  private static final List<String> GIVEN_NAMES =
      List.of("Anna", "Ben", "Chloé", "David", "Emma", "Jürgen", "Maria", "Noah", "Priya", "Tom");
  private static final List<String> FAMILY_NAMES =
      List.of("Smith", "Müller", "de Vries", "Nowak", "Rossi", "Khan", "Jansen", "Weber", "Chen");

  /**
   * Each line has a name, a method and its request. {@link #measure} replaces the words in
   * capitals, and leaves out a line if the house has no such thing.
   */
  private static final String CALLS =
      """
      search: a common name | SearchBookings | query: 'anna muller'
      search: an address | SearchBookings | query: 'buyer1@'
      search: a receipt | SearchBookings | query: 'A-1'
      search: a booking number | SearchBookings | query: '$NUMBER'
      search: a number that no booking has | SearchBookings | query: '0000-0000'
      report: a day by hour | GetSalesReport | grouping: GROUPING_HOUR sale_days { first_day: '$TODAY' }
      report: a year by day | GetSalesReport | grouping: GROUPING_DAY sale_days { first_day: '$YEAR_AGO' }
      report: an event by category | GetSalesReport | grouping: GROUPING_CATEGORY event: '$EVENT'
      report: all years by event | GetSalesReport | grouping: GROUPING_EVENT
      door list | GetDoorList | name: '$EVENT'
      statement: a month | GetStatement | days { first_day: '$MONTH_START' last_day: '$MONTH_END' }
      customers: a common name | SearchCustomers | query: 'anna muller'
      customers: a telephone number | SearchCustomers | query: '030 1000001'
      customers: duplicates of one | SearchCustomers | similar_to: '$USER'
      a customer | GetCustomer | name: '$USER'
      a buyer's own bookings | ListBookings | parent: 'events/-'
      a booking | GetBooking | name: '$BOOKING'
      a booking's history | GetBookingHistory | name: '$BOOKING'
      an event's bookings | ListEventBookings | parent: '$EVENT'
      an event's seat report | GetSeatReport | name: '$EVENT'
      an event's seat map | ListSeats | parent: '$EVENT' map_only: true
      the programme | ListEvents | order_by: 'start_time' starts_from { seconds: $NOW }
      events: the latest | ListEvents | order_by: 'start_time desc' page_size: 1
      gate: a visitor | SearchVisitors | parent: '$EVENT' query: 'anna'
      staff accounts | ListUsers | role: ROLE_FINANCE
      open: money that is owed | GetOwedReport |
      open: reservations | ListReservations | parent: 'events/-'
      open: invoices | ListOpenInvoices | parent: 'events/-'
      open: payouts | ListPayoutsDue | parent: 'events/-'
      open: invoices with totals | ListOpenInvoices | parent: 'events/-' include_totals: true
      open: orders | ListOpenOrders |
      report: all years by month | GetSalesReport | grouping: GROUPING_MONTH
      report: all years by day of performance | GetSalesReport | grouping: GROUPING_PERFORMANCE_DAY
      report: an event of the first year | GetSalesReport | grouping: GROUPING_DAY event: '$OLD_EVENT'
      statement: all years | GetStatement |
      a booking with its purchase | GetBookingHistory | name: '$BOOKING' include_purchase: true
      a buyer's own orders | ListOrders |
      a buyer's own vouchers | ListCredit |
      a reservation's bill | GetBill | name: '$RESERVATION/bill'
      an order | GetOrder | name: '$ORDER'
      an order with its purchase | GetBookingHistory | name: '$ORDER' include_purchase: true
      vouchers: the latest | ListVouchers |
      a voucher's history | GetVoucherHistory | name: '$VOUCHER'
      series | ListSeries |
      a series' seats | GetSeriesSeats | name: '$SERIES'
      a series' subscribers | ListSubscribers | name: '$SERIES'
      a series' renewals | ListSubscribers | name: '$EARLIER_SERIES' renewing_series: '$SERIES'
      a subscription | GetSubscription | name: '$SUBSCRIBED'
      a subscription's other nights | ListNights | name: '$SUBSCRIBED' with_differences: true
      a subscriber's file | GetCustomer | name: '$SUBSCRIBER'
      a subscriber's erasure, previewed | PreviewErasure | name: '$SUBSCRIBER'
      """;

  private static final int REPETITIONS = 2;
  private static final int OLD_EVENT = 200;

  /**
   * @param first the CPU time of the first call, which also pays for what later calls find prepared
   * @param cpu the least CPU time of the later calls
   * @param longestQuery the longest time in that call for which a state machine could apply no
   *     entry
   */
  record Timing(String what, int rows, Duration first, Duration cpu, Duration longestQuery) {}

  private final BenchReplica replica;
  private final DirectReplica<SeatGroupView> seats;
  private final DirectReplica<AccountDirectoryView> directory;

  /** Saves a customer for each buyer. */
  ReportBench(BenchReplica replica) {
    this.replica = replica;
    this.seats = replica.direct();
    long nowMs = replica.host().view().timeMs();
    var users = users(replica.buyerCount(), nowMs);
    // The first call that signs a link makes the key.
    this.directory =
        new DirectReplica<>(
            "system",
            users.view(),
            proposal -> {
              long index = users.view().revision() + 1;
              return new ProposalOutcome.Done(index, users.apply(index, nowMs, proposal.command()));
            });
  }

  private static AccountDirectoryState users(int count, long nowMs) {
    var state = new AccountDirectoryState();
    state.clusterVersion(ClusterVersion.NEWEST);
    Consumer<DirectoryCommand.Builder> apply =
        command -> {
          var bytes = Bytes.wrap(command.build().toByteArray());
          if (state.isRefusal(state.apply(state.view().revision() + 1, nowMs, bytes))) {
            throw new IllegalStateException("refused: " + command);
          }
        };
    var command = DirectoryCommand.newBuilder();
    command
        .getCreateUserBuilder()
        .setUserId(BenchReplica.STAFF)
        .setEmail("staff@example.org")
        .setPasswordHash("none")
        .addAllRoles(
            Arrays.stream(Role.values())
                .filter(role -> !role.isForKeysAlone())
                .map(Role::name)
                .toList());
    apply.accept(command);
    command
        .getCreateSessionBuilder()
        .setSessionId(BenchReplica.id('s', 0))
        .setUserId(BenchReplica.STAFF)
        .setTokenSha256(
            ByteString.copyFrom(CredentialFormat.digest(new Secret(BenchNode.TOKEN)).unsafeArray()))
        .setAbsoluteLifetimeMillis(Duration.ofHours(1).toMillis());
    apply.accept(command);
    for (int i = 1; i < count; i++) {
      command
          .getSaveCustomerBuilder()
          .setCreate(true)
          .setUserId(BenchReplica.id('u', i))
          .setEmail("buyer" + i + "@example.org")
          .setDisplayName(
              GIVEN_NAMES.get(i % GIVEN_NAMES.size())
                  + " "
                  + FAMILY_NAMES.get(i % FAMILY_NAMES.size()))
          .setPostalAddress("Hauptstraße " + i + "\n10115 Berlin")
          .setTelephone("030/" + (1_000_000 + i));
      apply.accept(command);
    }
    return state;
  }

  /**
   * @param lastEvent the last one that was played
   */
  List<Timing> measure(int lastEvent) throws IOException {
    var now = Instant.ofEpochMilli(replica.host().view().timeMs());
    var today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    var lastMonth = YearMonth.from(today).minusMonths(1);
    var eventId = BenchReplica.eventId(lastEvent);
    var bookingId =
        replica.host().view().soldBookings(eventId).findFirst().orElseThrow().bookingId();
    var calls =
        withPurchases(CALLS, BenchReplica.eventId(lastEvent + 1))
            .replace("$OLD_EVENT", "events/" + BenchReplica.eventId(Math.min(lastEvent, OLD_EVENT)))
            .replace("$NUMBER", BookingNumber.of(eventId, bookingId))
            .replace("$BOOKING", "$EVENT/bookings/" + bookingId)
            .replace("$EVENT", "events/" + eventId)
            .replace("$USER", "users/" + BenchReplica.id('u', 1))
            .replace("$TODAY", today.toString())
            .replace("$MONTH_START", lastMonth.atDay(1).toString())
            .replace("$MONTH_END", lastMonth.atEndOfMonth().toString())
            .replace("$YEAR_AGO", today.minusYears(1).toString())
            .replace("$NOW", Long.toString(now.getEpochSecond()));
    var timings = new ArrayList<Timing>();
    try (var node = new BenchNode(seats, directory, now)) {
      for (var line : calls.lines().filter(each -> !each.contains("$")).toList()) {
        var parts = Splitter.on('|').trimResults().splitToList(line);
        timings.add(time(node, parts.get(0), parts.get(1), parts.get(2)));
      }
    }
    return timings;
  }

  /** Names an open reservation, the first voucher, and the caller's subscription of an event. */
  private String withPurchases(String calls, String nextEventId) {
    var view = replica.host().view();
    var date =
        view.bookingsOf(UserBookingsQuery.newest(BenchReplica.STAFF, 1_000)).stream()
            .filter(each -> !each.getSeriesId().isEmpty())
            .filter(each -> each.getEventId().compareTo(nextEventId) >= 0)
            .min(Comparator.comparing(BookingRecord::getEventId))
            .orElse(null);
    if (date == null) {
      return calls;
    }
    var earlier = view.orders().series(date.getSeriesId()).orElseThrow().getRenewedSeriesId();
    var reservation = view.counter().reservations(new CounterView.Page("", "", 1)).getFirst();
    var voucher = view.orders().voucher(1).orElseThrow().record();
    return calls
        .replace("$RESERVATION", BookingRefs.nameOf(reservation))
        .replace("$VOUCHER", VoucherStatus.name(voucher.getVoucherId()))
        .replace("$ORDER", Orders.name(date.getOrderId()))
        .replace("$SERIES", Subscriptions.name(date.getSeriesId()))
        .replace(
            "$EARLIER_SERIES", Subscriptions.name(earlier.isEmpty() ? date.getSeriesId() : earlier))
        .replace("$SUBSCRIBED", BookingRefs.nameOf(date))
        .replace("$SUBSCRIBER", "users/" + BenchReplica.id('u', 2));
  }

  private Timing time(BenchNode node, String what, String method, String request)
      throws IOException {
    var runs = new ArrayList<Timing>();
    for (int run = 0; run <= REPETITIONS; run++) {
      var timing = timeOnce(node, what, method, List.of(request));
      var first = run == 0 ? timing : runs.getFirst();
      runs.add(new Timing(what, timing.rows(), first.cpu(), timing.cpu(), timing.longestQuery()));
    }
    return runs.stream().skip(1).min(Comparator.comparing(Timing::cpu)).orElseThrow();
  }

  private Timing timeOnce(BenchNode node, String what, String method, List<String> requests)
      throws IOException {
    var before = cpuNanosByThread();
    int rows = 0;
    for (var request : requests) {
      rows += rowsOf(node.call(method, request));
    }
    var used = cpuNanosByThread();
    used.replaceAll((thread, nanos) -> nanos - before.getOrDefault(thread, 0L));
    var cpu = Duration.ofNanos(used.values().stream().mapToLong(Long::longValue).sum());
    var pause = Collections.max(List.of(seats.resetLongestQuery(), directory.resetLongestQuery()));
    return new Timing(what, rows, cpu, cpu, pause);
  }

  /** Times the {@link OrganizerChanges}. They are made twice, and the first pass only warms up. */
  List<Timing> measureChanges(OrganizerChanges.Size size) throws IOException {
    var now = Instant.ofEpochMilli(replica.host().view().timeMs());
    var firstDay = LocalDate.ofInstant(now, ZoneOffset.UTC).plusMonths(1);
    var timings = new ArrayList<Timing>();
    try (var node = new BenchNode(seats, directory, now)) {
      for (int pass = 0; pass < 2; pass++) {
        timings.clear();
        var id = "run-" + replica.host().view().revision();
        for (var change : new OrganizerChanges(id, size, firstDay).calls()) {
          timings.add(timeOnce(node, change.what(), change.method(), change.requests()));
        }
      }
    }
    return timings;
  }

  /**
   * A call passes several threads. Those of the compilers and the collector are not among these.
   */
  private static Map<Long, Long> cpuNanosByThread() {
    var threads = ManagementFactory.getThreadMXBean();
    var nanos = new HashMap<Long, Long>();
    for (long id : threads.getAllThreadIds()) {
      nanos.put(id, threads.getThreadCpuTime(id));
    }
    nanos.values().removeIf(ended -> ended < 0);
    return nanos;
  }

  /** Returns the length of a response's longest list. A report has its rows in its currency. */
  private static int rowsOf(Message response) {
    int rows = 0;
    for (var field : response.getAllFields().entrySet()) {
      if (field.getValue() instanceof List<?> list) {
        boolean isByCurrency = field.getKey().getName().equals("currencies");
        rows = Math.max(rows, isByCurrency ? rowsOf((Message) list.getFirst()) : list.size());
      }
    }
    return rows;
  }
}
