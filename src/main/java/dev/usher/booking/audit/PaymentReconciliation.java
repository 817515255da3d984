package dev.usher.booking.audit;

import dev.usher.booking.BookingDependencies;
import dev.usher.booking.PendingSagaReader;
import dev.usher.booking.audit.BookingInvariantChecker.AuditInput;
import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.booking.audit.BookingInvariantChecker.Report;
import dev.usher.booking.recovery.OrphanAuthorizationCleanup;
import dev.usher.booking.tender.ReversalRecorder;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.Reversal;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.KeptScan;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LostPaymentRecord;
import dev.usher.seats.proto.MailCursor;
import dev.usher.seats.proto.ReceiptNumber;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.ticket.BookingName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Reads payments, pending sagas, ledgers, bookings and seats page by page and compares them with
 * {@link BookingInvariantChecker} and {@link LedgerInvariantChecker}: the seats event by event, the
 * payments in the parts of an {@link ReconciliationSpillFile}. Only one event or part is in memory
 * at a time. Data may change while it is read, so a difference is reported only if a second run
 * finds it as well. A recent authorization counts as a pending saga: its saga may run on any node,
 * without a record in the journal. Safe for any thread.
 */
public final class PaymentReconciliation {

  /**
   * How many bookings one read returns. Each read scans all archived bookings of an event, so small
   * reads would repeat much work.
   */
  private static final int BOOKINGS_PER_READ = 2_000;

  /**
   * The position from which the bookings of events are read. Orders sort before all events, and are
   * too many to be read page by page in that way.
   */
  private static final BookingRecord AFTER_ORDERS =
      BookingRecord.newBuilder().setEventId(BookingName.ORDERS + '\0').build();

  private static final int RECORDS_PER_READ = 1_000;
  private static final int VOUCHERS_PER_READ = 200;

  private static final int MAX_SAGAS = 100_000;

  /**
   * The most differences that a report lists, which keeps it below the size limit of a response.
   * Further differences are only counted.
   */
  static final int MAX_DIFFERENCES = 5_000;

  private final SeatGroups seats;
  private final AccountDirectoryClient accounts;
  private final ProviderLists lists;
  private final Duration timeout;
  private final PendingSagaReader sagas;
  private final OrphanAuthorizationCleanup orphans;
  private final ReversalRecorder reversals;
  private final Path directory;
  private final Executor threads;

  /** A node runs one comparison at a time, because each reads everything. */
  private final Lock running = new ReentrantLock();

  /**
   * @param orphans makes the repairs
   * @param directory for a temporary file with the payments and bookings
   */
  public PaymentReconciliation(
      BookingDependencies backend,
      PendingSagaReader sagas,
      OrphanAuthorizationCleanup orphans,
      Path directory) {
    this.seats = backend.seats();
    this.accounts = backend.directory();

    this.timeout = backend.timeout();
    this.sagas = sagas;
    this.orphans = orphans;
    this.reversals = new ReversalRecorder(backend.payments(), backend.steps());
    this.lists = new ProviderLists(reversals);
    this.directory = directory;
    this.threads = backend.environment().virtualThreads();
  }

  /**
   * Compares payments, bookings and seats.
   *
   * @param sinceMs leaves out earlier payments, and does not compare earlier bookings with them;
   *     milliseconds since 1970
   * @param repair whether to void authorizations that no booking will use, and to record the
   *     reversals that the log lacks; nothing else is changed
   * @param isExpired whether the caller has stopped waiting for the report, which ends the
   *     comparison
   * @return fails with a {@link PaymentsUnavailableException} when the provider does not answer,
   *     and with the replica's exception when a group has no leader
   */
  public CompletionStage<Report> run(boolean repair, long sinceMs, BooleanSupplier isExpired) {
    return CompletableFuture.supplyAsync(
        () -> {
          running.lock();
          try {
            return compare(repair, sinceMs, isExpired);
          } finally {
            running.unlock();
          }
        },
        threads);
  }

  private Report compare(boolean repair, long sinceMs, BooleanSupplier isExpired) {
    if (repair) {
      // A reversal that cannot be recorded stays a difference.
      lists.readUnrecorded(
          sinceMs,
          isExpired,
          reversal ->
              await(
                  reversals
                      .record(reversal.paymentId())
                      .exceptionally(failure -> Optional.empty())));
    }
    var first = readAndCompare(sinceMs, isExpired);
    var report =
        first.differences().isEmpty()
            ? first
            : confirmedDifferences(first, readAndCompare(sinceMs, isExpired));
    return repair && repair(report, sinceMs, isExpired)
        ? readAndCompare(sinceMs, isExpired)
        : report;
  }

  private static Report confirmedDifferences(Report first, Report second) {
    var seenBefore = Set.copyOf(first.differences());
    return new Report(
        second.payments(),
        second.bookings(),
        second.madeBookings(),
        second.bookedSeats(),
        second.pendingSettlements(),
        second.pendingSagas(),
        second.differences().stream().filter(seenBefore::contains).toList(),
        Math.min(first.omittedDifferences(), second.omittedDifferences()));
  }

  /** Returns whether there was anything to repair. */
  private boolean repair(Report report, long sinceMs, BooleanSupplier isExpired) {
    var open =
        report.differences().stream()
            .filter(found -> found.promise() == Promise.NOTHING_LEFT_RESERVED)
            .map(Difference::name)
            .collect(Collectors.toSet());
    if (!open.isEmpty()) {
      lists.readPayments(
          sinceMs,
          isExpired,
          payment -> {
            if (payment.state() == PaymentState.AUTHORIZED
                && open.contains(payment.bookingName())) {
              await(orphans.complete(payment));
            }
          });
    }
    return !open.isEmpty();
  }

  private Report readAndCompare(long sinceMs, BooleanSupplier isExpired) {
    try (var file = ReconciliationSpillFile.create(directory)) {
      var comparison = new Comparison(file);
      lists.readPayments(sinceMs, isExpired, comparison::addPayment);
      lists.readReversals(sinceMs, isExpired, comparison::addReversals);
      var pending =
          await(sagas.list(MAX_SAGAS)).stream()
              .map(PendingSagaReader.PendingSaga::bookingId)
              .collect(Collectors.toSet());
      for (int number = 0; number < seats.all().size(); number++) {
        comparison.readGroup(number, isExpired);
      }
      return comparison.finish(pending, sinceMs);
    }
  }

  static void requireWaiting(BooleanSupplier isExpired) {
    if (isExpired.getAsBoolean()) {
      throw new CancellationException("the caller is no longer waiting for the report");
    }
  }

  /** One comparison of everything: counts what it reads, and collects the differences. */
  private final class Comparison {
    private final ReconciliationSpillFile file;
    private final List<Difference> differences = new ArrayList<>();
    private final CounterInvariantChecker shifts =
        new CounterInvariantChecker(await(accounts.read(view -> view.shifts().all(), timeout)));
    private final RoomInvariantChecker rooms =
        await(accounts.read(view -> RoomInvariantChecker.of(view.rooms()), timeout));

    /** Bookings with a recent authorization: their sagas may still run, on any node. */
    private final Set<String> runningSagas = new HashSet<>();

    /** Bookings with a listed reversal that the log lacks. It explains why their sums differ. */
    private final Set<String> unrecorded = new HashSet<>();

    /** Bookings that changed after their group's ledger was read. */
    private final Set<String> changed = new HashSet<>();

    private final ExchangeInvariantChecker exchanges = new ExchangeInvariantChecker();
    private final VoucherInvariantChecker vouchers = new VoucherInvariantChecker();
    private final LostPaymentChecker lostPayments = new LostPaymentChecker();
    private final Set<String> reversedLostPayments = new TreeSet<>();
    private final Set<BookingRef> locked = new HashSet<>();
    private int paymentCount;
    private int bookingCount;
    private int madeBookingCount;
    private int bookedSeatCount;
    private int pendingSettlementCount;
    private int omittedCount;

    Comparison(ReconciliationSpillFile file) {
      this.file = file;
    }

    void addPayment(Payment payment) {
      file.add(payment);
      paymentCount++;
      if (payment.state() == PaymentState.AUTHORIZED && orphans.isRecent(payment)) {
        runningSagas.add(payment.bookingId());
      }
    }

    void addReversals(ReversalRecorder.ComparedPage page) {
      page.unrecorded().forEach(this::addUnrecorded);
      var ids = page.withoutBooking().stream().map(Reversal::paymentId).toList();
      reversedLostPayments.addAll(
          await(
              seats
                  .groupOf(BookingName.ORDERS)
                  .readStale(view ->
                      ids.stream()
                          .filter(id -> view.restores().lostPayment(id).isPresent())
                          .toList())));
    }

    private void addUnrecorded(Reversal reversal) {
      if (differences.size() < MAX_DIFFERENCES) {
        unrecorded.add(reversal.bookingName());
      }
      var description =
          "%s at the provider, but not in the log: %d minor units, %s; record it with --repair"
              .formatted(
                  reversal.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                  reversal.amountMinor(),
                  reversal.id());
      addDifferences(
          List.of(
              Difference.unsettled(Promise.MONEY_ADDS_UP, reversal.bookingName(), description)));
    }

    private boolean isExplained(Difference difference) {
      return unrecorded.contains(difference.name())
          && (difference.promise() == Promise.MONEY_ADDS_UP
              || difference.promise() == Promise.REFUNDS_MATCH
              || difference.promise() == Promise.CONFIRMED_MEANS_PAID);
    }

    /** Reads the bookings, which are sorted by event, and compares each event's with its seats. */
    void readGroup(int number, BooleanSupplier isExpired) {
      var group = seats.all().get(number);
      long ledgerRevision = readLedger(group, number, isExpired);
      await(group.read(view -> view.orders().locks(), timeout))
          .forEach(lock -> locked.add(lock.getPart().getBooking()));
      readOrders(group, ledgerRevision, isExpired);
      var eventsWithoutBookings = new TreeSet<String>();
      var creditedEvents = new HashSet<String>();
      for (var event : await(group.read(SeatGroupView::events, timeout))) {
        eventsWithoutBookings.add(event.eventId());
        addDifferences(rooms.check(event.row()));
        if (event.row().getCancellation().getComplete()) {
          creditedEvents.add(event.eventId());
        }
      }
      var sold = new ArrayList<BookingRecord>();
      var promoUses = new HashMap<Long, Integer>();
      var last = AFTER_ORDERS;
      List<BookingRecord> page;
      do {
        requireWaiting(isExpired);
        page = readBookings(group, last);
        for (var booking : page) {
          if (!booking.getEventId().equals(last.getEventId())) {
            compareSeats(group, last.getEventId(), sold);
            sold.clear();
            comparePromoCodes(group, last.getEventId(), promoUses);
            promoUses.clear();
            eventsWithoutBookings.remove(booking.getEventId());
          }
          addBooking(booking, ledgerRevision);
          if (booking.getPromoId() != 0) {
            promoUses.merge(
                booking.getPromoId(), LedgerInvariantChecker.usesOf(booking), Integer::sum);
          }
          if (creditedEvents.contains(booking.getEventId())) {
            addDifferences(LedgerInvariantChecker.checkCredited(booking));
          }
          if (BookingStatus.hasSeats(booking)) {
            sold.add(booking);
          }
          last = booking;
        }
      } while (page.size() == BOOKINGS_PER_READ);
      compareSeats(group, last.getEventId(), sold);
      comparePromoCodes(group, last.getEventId(), promoUses);
      for (var eventId : eventsWithoutBookings) {
        compareSeats(group, eventId, List.of());
        comparePromoCodes(group, eventId, Map.of());
      }
    }

    /**
     * @param booked tickets by the id of their promo code
     */
    private void comparePromoCodes(
        Replica<SeatGroupView> group, String eventId, Map<Long, Integer> booked) {
      for (var status : await(group.read(view -> view.promoCodes(eventId), timeout))) {
        long id = status.getCode().getTerms().getId();
        addDifferences(LedgerInvariantChecker.checkUses(status, booked.getOrDefault(id, 0)));
      }
    }

    /** Returns the revision up to which the records were read. */
    private long readLedger(Replica<SeatGroupView> group, int number, BooleanSupplier isExpired) {
      var end = await(group.read(LedgerCounters::of, timeout));
      var numbering =
          new LedgerInvariantChecker.Numbering(
              "groups/" + group.group(), gap -> addDifferences(List.of(gap)));
      var mails = new MailInvariantChecker(end.mail(), end.waitingMails());
      var scans =
          new ScanInvariantChecker(
              end.conflicts(), end.timeMs(), each -> addDifferences(List.of(each)));
      var webhooks =
          WebhookInvariantChecker.of(
              await(accounts.read(view -> view.webhookEndpoints(), timeout)),
              end.webhooks(),
              number);
      for (long next = 1; next <= end.number(); next += RECORDS_PER_READ) {
        requireWaiting(isExpired);
        long first = next;
        long last = Math.min(end.number(), first + RECORDS_PER_READ - 1);
        List<LedgerRecord> page =
            await(group.read(view -> view.ledger().range(first, last).toList(), timeout));
        for (var record : page) {
          numbering.add(record);
          mails.add(record);
          webhooks.forEach(endpoint -> endpoint.add(record));
          scans.add(record);
          shifts.add(record);
          vouchers.add(record);
          if (!record.getBookingId().isEmpty()
              && (record.getType() != LedgerRecord.Type.TYPE_REDEMPTION
                  || record.hasScan()
                  || IssueInvariantChecker.hasLaterIssue(record))) {
            file.add(record);
          }
        }
      }
      numbering.end(end.number(), end.receipt());
      scans.end();
      addDifferences(mails.end("groups/" + group.group(), end.number()));
      webhooks.forEach(
          endpoint -> addDifferences(endpoint.end("groups/" + group.group(), end.number())));
      return end.revision();
    }

    /**
     * Reads the newest version of each order. The versions go through a temporary file of their
     * own, so that no set of all orders is in memory.
     */
    private void readOrders(
        Replica<SeatGroupView> group, long ledgerRevision, BooleanSupplier isExpired) {
      try (var versions = ReconciliationSpillFile.create(directory)) {
        await(group.read(view -> view.orders().closed(), timeout))
            .forEachOrdered(order -> {
              requireWaiting(isExpired);
              versions.add(order);
            });
        versions
            .parts()
            .forEach(part -> {
              var seen = new HashSet<String>();
              part.bookings().stream()
                  .filter(order -> seen.add(order.getBookingId()))
                  .forEachOrdered(order -> addBooking(order, ledgerRevision));
            });
      }
    }

    private List<BookingRecord> readBookings(Replica<SeatGroupView> group, BookingRecord after) {
      return await(
          group.read(
              view ->
                  view.bookingsAfter(after.getEventId(), after.getBookingId(), BOOKINGS_PER_READ),
              timeout));
    }

    private void addBooking(BookingRecord booking, long ledgerRevision) {
      if (booking.getRevision() > ledgerRevision) {
        changed.add(BookingInvariantChecker.bookingName(booking));
      }
      file.add(booking);
      exchanges.add(booking);
      vouchers.add(booking);
      lostPayments.add(booking);
      bookingCount++;
      if (BookingInvariantChecker.isMade(booking)) {
        madeBookingCount++;
      }
      if (BookingPayments.hasPendingSettlement(booking) && !SiteMoney.awaitsOnlySite(booking)) {
        pendingSettlementCount++;
      }
    }

    private void compareSeats(
        Replica<SeatGroupView> group, String eventId, List<BookingRecord> sold) {
      var read =
          await(
              group.read(
                  view ->
                      new EventSeats(
                          view.event(eventId),
                          view.seats(eventId),
                          view.heldSeatCount(eventId),
                          view.blocks(eventId)),
                  timeout));
      read.event()
          .ifPresent(event ->
              addDifferences(
                  LedgerInvariantChecker.checkCounts(
                      event, read.seats(), read.held(), read.blocks())));
      var booked =
          read.seats().stream()
              .filter(seat -> seat.state() == SeatState.BOOKED)
              .map(seat -> BookingInvariantChecker.seatName(eventId, seat.seatId()))
              .collect(Collectors.toSet());
      bookedSeatCount += booked.size();
      addDifferences(BookingInvariantChecker.checkSeats(sold, booked));
    }

    Report finish(Set<String> savedSagas, long sinceMs) {
      var pendingSagas = new HashSet<>(savedSagas);
      pendingSagas.addAll(runningSagas);
      addDifferences(shifts.end());
      addDifferences(rooms.checkSeals());
      addDifferences(exchanges.end());
      compareVouchers();
      for (var id : reversedLostPayments) {
        addDifferences(lostPayments.check(id, () -> lists.readLeftMinor(id)));
      }
      file.parts().forEach(part -> comparePart(part, pendingSagas, sinceMs));
      return new Report(
          paymentCount,
          bookingCount,
          madeBookingCount,
          bookedSeatCount,
          pendingSettlementCount,
          pendingSagas.size(),
          List.copyOf(differences),
          omittedCount);
    }

    private void compareVouchers() {
      var group = seats.groupOf(BookingName.ORDERS);
      for (int last = Integer.MAX_VALUE; last > 0; ) {
        int below = last;
        var page =
            await(
                group.read(view -> view.orders().vouchersBelow(below, VOUCHERS_PER_READ), timeout));
        page.forEach(voucher -> addDifferences(vouchers.check(voucher)));
        last = page.size() < VOUCHERS_PER_READ ? 0 : page.getLast().record().getNumber();
      }
      addDifferences(vouchers.end());
    }

    private void comparePart(
        ReconciliationSpillFile.Part part, Set<String> pendingSagas, long sinceMs) {
      var settled = new SettledLatePayments(part);
      var payments =
          withoutKept(part.payments()).stream().filter(each -> !settled.includes(each)).toList();
      var input = new AuditInput(payments, pendingSagas, part.bookings(), Set.of(), sinceMs);
      addDifferences(
          BookingInvariantChecker.checkRequests(input).stream()
              .filter(each -> !isExplained(each))
              .toList());
      addDifferences(LedgerInvariantChecker.checkRecords(part.bookings(), part.records(), changed));
      addDifferences(OrderInvariantChecker.check(part.bookings(), part.ofOrders(), locked));
    }

    /** Leaves out the lost payments whose buyers have got other tickets. */
    private List<Payment> withoutKept(List<Payment> payments) {
      return payments.isEmpty()
          ? payments
          : await(
              seats
                  .groupOf(BookingName.ORDERS)
                  .readStale(view ->
                      payments.stream()
                          .filter(payment ->
                              view.restores()
                                  .lostPayment(payment.paymentId())
                                  .filter(LostPaymentRecord::getKept)
                                  .isEmpty())
                          .toList()));
    }

    private void addDifferences(List<Difference> found) {
      int room = Math.min(found.size(), MAX_DIFFERENCES - differences.size());
      differences.addAll(found.subList(0, room));
      omittedCount += found.size() - room;
    }
  }

  private record EventSeats(
      Optional<SeatGroupView.Event> event,
      List<SeatGroupView.Seat> seats,
      int held,
      List<SeatGroupView.SeatBlock> blocks) {}

  /** The counters of a ledger at a revision. */
  private record LedgerCounters(
      long revision,
      long timeMs,
      List<KeptScan> conflicts,
      long number,
      ReceiptNumber receipt,
      MailCursor mail,
      int waitingMails,
      List<WebhookCursor> webhooks) {
    static LedgerCounters of(SeatGroupView view) {
      return new LedgerCounters(
          view.revision(),
          view.timeMs(),
          view.scans().conflicts(),
          view.ledger().lastNumber(),
          view.ledger().lastReceipt(),
          view.mail().cursor().orElse(MailCursor.getDefaultInstance()),
          view.mail().waitingCount(),
          view.webhookCursors());
    }
  }

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /** The provider's payments could not be read; try again. */
  public static final class PaymentsUnavailableException extends RuntimeException {
    PaymentsUnavailableException(String reason) {
      super("cannot read the provider's payments: " + reason);
    }
  }
}
