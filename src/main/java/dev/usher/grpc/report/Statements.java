package dev.usher.grpc.report;

import static dev.usher.grpc.report.ReportSources.read;
import static dev.usher.grpc.report.ReportSources.readAgain;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.usher.api.ledger.v1.LedgerPosition;
import dev.usher.api.report.v1.GetStatementRequest;
import dev.usher.api.report.v1.Statement;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.HouseSettings;
import dev.usher.document.Wording;
import dev.usher.document.sheet.SheetWriter;
import dev.usher.document.sheet.StatementRows;
import dev.usher.document.statement.AccountNumbers;
import dev.usher.document.statement.LedgerAccount;
import dev.usher.document.statement.Posting;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Violations;
import dev.usher.grpc.report.SalesQuery.Days;
import dev.usher.ticket.BookingName;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes statements and their postings. Like a sales report, they follow from their ends (G20). The
 * books at the end of recent months are kept, so a statement reads only the records since then.
 * Safe for any thread.
 */
public final class Statements {
  static final int MAX_POSTINGS = 100_000;

  /** Of a group, at one time; about 75 MB. Ten cancelled stadiums have fewer. */
  private static final int MAX_UNSETTLED_BOOKINGS = 500_000;

  /**
   * The limit for the events, vouchers and open amounts of all kept books together: about 25 MB.
   */
  private static final int MAX_KEPT_ENTRIES = 100_000;

  /** Kept books count as at least this many entries, which limits their number. */
  private static final int MIN_ENTRIES = 500;

  private static final Logger log = LoggerFactory.getLogger(Statements.class);

  /** All that a group's books depend on, besides its records. */
  private record Basis(String group, ZoneId zone, LedgerAccount.Kind deferring) {}

  private record MonthEnd(Basis basis, long lastNumber) {}

  /**
   * A valid request, and the house as it is now.
   *
   * @param days has a last day
   */
  private record Scope(
      Days days,
      ZoneId zone,
      Map<String, Long> ends,
      HouseSettings house,
      Map<LedgerAccount, String> tillNames) {
    LocalDate lastDay() {
      return days.last().orElseThrow();
    }

    AccountNumbers numbers() {
      return AccountNumbers.read(house.current().getAccountNumbers());
    }

    StatementRows rows(SheetWriter sheet) {
      var words = Wording.find(house.languageCode()).orElse(Wording.ENGLISH);
      return new StatementRows(numbers(), tillNames, words, sheet);
    }
  }

  private final ReportSources sources;
  private final InstantSource clock;

  /** Guava's cache evicts the oldest entry first. Caffeine would prefer it to a new one. */
  private final Cache<MonthEnd, GroupBooks> monthEnds =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(MAX_KEPT_ENTRIES)
          .<MonthEnd, GroupBooks>weigher((end, books) -> Math.max(MIN_ENTRIES, books.size()))
          .build();

  private volatile @Nullable YearMonth prepared;

  public Statements(ReportSources sources, InstantSource clock) {
    this.sources = sources;
    this.clock = clock;
  }

  Statement statement(GetStatementRequest in, CallContext call) {
    return statement(scope(in, call), call);
  }

  void writeBalances(GetStatementRequest in, SheetWriter sheet, CallContext call) {
    var scope = scope(in, call);
    scope.rows(sheet).balances(statement(scope, call));
  }

  void writePostings(GetStatementRequest in, SheetWriter sheet, CallContext call) {
    var scope = scope(in, call);
    var sums = new HashMap<Posting.Key, Posting>();
    Consumer<Posting> add =
        posting -> {
          sums.merge(posting.key(), posting, Posting::plus);
          if (sums.size() > MAX_POSTINGS) {
            throw tooMany("gives more than " + MAX_POSTINGS + " rows; choose fewer days");
          }
        };
    var ends = scan(scope, add, new HashMap<>(), call);
    scope.rows(sheet).postings(sums.values(), ends);
  }

  /**
   * Reads the earlier months ahead of the first statement that needs them. Does nothing if that was
   * done this month.
   *
   * @param isBusy ends the work early; the next call goes on from the last month that was read
   */
  public void prepare(BooleanSupplier isBusy) {
    var call = CallContext.ofStep(isBusy);
    try {
      var month = YearMonth.from(clock.instant().atZone(sources.houseZone(call)));
      var request = GetStatementRequest.newBuilder();
      request.getDaysBuilder().setFirstDay(month.atDay(1).toString());
      if (!month.equals(prepared)) {
        var unused = statement(request.build(), call);
        prepared = month;
      }
    } catch (RuntimeException e) {
      // The statement itself will read what is missing, or report the error to its caller.
      log.debug("statement=unprepared cause={}", e.toString());
    }
  }

  private Statement statement(Scope scope, CallContext call) {
    var tables = new TreeMap<String, StatementTable>();
    long endMs = scope.days().endMs(scope.zone());
    var expired =
        read(
            sources.seats().groupOf(BookingName.ORDERS),
            view -> view.orders().expiredVoucherIds(endMs),
            call);
    var ends = scan(scope, posting -> {}, tables, call);
    var statement = Statement.newBuilder().setTimeZone(scope.zone().getId()).addAllEnds(ends);
    statement
        .getDaysBuilder()
        .setFirstDay(scope.days().first().map(LocalDate::toString).orElse(""))
        .setLastDay(scope.lastDay().toString());
    var numbers = scope.numbers();
    tables
        .values()
        .forEach(
            each -> statement.addCurrencies(each.toProto(numbers, scope.tillNames(), expired)));
    return statement.build();
  }

  /**
   * Reads every group up to the last day, adds its balances to the tables, and returns the ends.
   *
   * @param postings gets the postings of the period
   */
  private List<LedgerPosition> scan(
      Scope scope,
      Consumer<Posting> postings,
      Map<String, StatementTable> tables,
      CallContext call) {
    var ends = new ArrayList<LedgerPosition>();
    long endMs = scope.days().endMs(scope.zone());
    var firstDay = scope.days().first().orElse(LocalDate.MIN);
    for (var group : sources.seats().all()) {
      var name = group.group().value();
      long last = read(group, view -> view.ledger().lastNumber(), call);
      long end = SalesQuery.end(scope.ends(), name, last);
      var basis = new Basis(name, scope.zone(), scope.numbers().deferring());
      var books = new GroupBooks(latestBefore(basis, firstDay, end), firstDay, postings);
      long first = books.lastNumber() + 1;
      SalesReports.forEach(
          readAgain(
              group,
              view ->
                  view.ledger().range(first, Math.min(end, view.ledger().firstNumberAt(endMs) - 1)),
              call),
          call,
          record -> {
            if (books.endsEarlierMonth(record) && books.size() <= MAX_KEPT_ENTRIES) {
              monthEnds.put(
                  new MonthEnd(basis, books.lastNumber()),
                  new GroupBooks(books, LocalDate.MAX, posting -> {}));
            }
            books.add(record);
            if (books.unsettledCount() > MAX_UNSETTLED_BOOKINGS) {
              throw tooMany("follows a day with too many bookings that were owed money");
            }
          });
      books.finish(scope.lastDay());
      books.addTo(tables);
      ends.add(LedgerPosition.newBuilder().setGroup(name).setNumber(end).build());
    }
    return ends;
  }

  /** Returns the latest books that are kept from before a day and a record, or else empty books. */
  private GroupBooks latestBefore(Basis basis, LocalDate day, long end) {
    return monthEnds.asMap().entrySet().stream()
        .filter(each -> each.getKey().basis().equals(basis))
        .map(Map.Entry::getValue)
        .filter(books -> books.endsBefore(day) && books.lastNumber() <= end)
        .max(Comparator.comparingLong(GroupBooks::lastNumber))
        .orElseGet(() -> new GroupBooks(basis.zone(), basis.deferring()));
  }

  private static RuntimeException tooMany(String problem) {
    return ApiErrors.invalidField(ErrorReason.FIELD_INVALID, "days", problem);
  }

  private Scope scope(GetStatementRequest in, CallContext call) {
    var violations = new Violations();
    var days = SalesQuery.days("days", in.getDays(), violations);
    var given = SalesQuery.zone(in.getTimeZone(), violations);
    var ends = SalesQuery.ends(in.getEndsList(), sources.seats(), violations);
    violations.check();
    var directory = sources.directory().replica();
    var house = read(directory, AccountDirectoryView::house, call);
    var zone = given.orElseGet(() -> house.zone(sources.clusterZone()));
    var lastDay = days.last().orElseGet(() -> LocalDate.ofInstant(clock.instant(), zone));
    if (days.first().filter(lastDay::isBefore).isPresent()) {
      violations.add(
          "days.last_day",
          "is required for a period that begins after today",
          ViolationCode.REQUIRED);
    }
    violations.check();
    var names = new HashMap<LedgerAccount, String>();
    for (var shift : readAgain(directory, view -> view.shifts().newest(), call)) {
      names.put(
          new LedgerAccount(LedgerAccount.Kind.CASH, shift.getStart().getTillId()),
          shift.getStart().getTillDisplayName());
    }
    return new Scope(new Days(days.first(), Optional.of(lastDay)), zone, ends, house, names);
  }
}
