package dev.usher.grpc.report;

import static dev.usher.grpc.report.ReportSources.read;
import static dev.usher.grpc.report.ReportSources.readAgain;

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
import dev.usher.document.statement.PostingRules;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Violations;
import dev.usher.grpc.report.SalesQuery.Days;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.ticket.BookingName;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Makes statements and their postings. Like a sales report, they follow from their ends (G20). */
record Statements(ReportSources sources, InstantSource clock) {
  static final int MAX_POSTINGS = 100_000;

  /** Of a group, at one time; about 75 MB. Ten cancelled stadiums have fewer. */
  private static final int MAX_UNSETTLED_BOOKINGS = 500_000;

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
          if (scope.days().contains(posting.key().day())) {
            sums.merge(posting.key(), posting, Posting::plus);
          }
          if (sums.size() > MAX_POSTINGS) {
            throw tooMany("gives more than " + MAX_POSTINGS + " rows; choose fewer days");
          }
        };
    var ends = scan(scope, add, record -> {}, call);
    scope.rows(sheet).postings(sums.values(), ends);
  }

  private Statement statement(Scope scope, CallContext call) {
    var tables = new TreeMap<String, StatementTable>();
    Function<String, StatementTable> table =
        currency -> tables.computeIfAbsent(currency, StatementTable::new);
    long endMs = scope.days().endMs(scope.zone());
    var expired =
        read(
            sources.seats().groupOf(BookingName.ORDERS),
            view -> view.orders().expiredVoucherIds(endMs),
            call);
    var ends =
        scan(
            scope,
            posting ->
                table
                    .apply(posting.key().currency())
                    .add(posting, !scope.days().contains(posting.key().day())),
            record -> {
              if (record.hasRefund()) {
                table.apply(record.getEvent().getCurrency()).follow(record);
              }
              if (record.getVoucherChangeMinor() != 0 && expired.contains(record.getBookingId())) {
                table
                    .apply(record.getEvent().getCurrency())
                    .addExpired(record.getVoucherChangeMinor());
              }
            },
            call);
    var statement = Statement.newBuilder().setTimeZone(scope.zone().getId()).addAllEnds(ends);
    statement
        .getDaysBuilder()
        .setFirstDay(scope.days().first().map(LocalDate::toString).orElse(""))
        .setLastDay(scope.lastDay().toString());
    var numbers = scope.numbers();
    tables
        .values()
        .forEach(each -> statement.addCurrencies(each.toProto(numbers, scope.tillNames())));
    return statement.build();
  }

  /** Reads every group from its first record to the last day, and returns the ends. */
  private List<LedgerPosition> scan(
      Scope scope, Consumer<Posting> postings, Consumer<LedgerRecord> records, CallContext call) {
    var ends = new ArrayList<LedgerPosition>();
    long endMs = scope.days().endMs(scope.zone());
    for (var group : sources.seats().all()) {
      var name = group.group().value();
      long last = read(group, view -> view.ledger().lastNumber(), call);
      long end = SalesQuery.end(scope.ends(), name, last);
      var rules = new PostingRules(scope.zone(), scope.numbers().deferring(), postings);
      SalesReports.forEach(
          readAgain(
              group,
              view -> view.ledger().range(1, Math.min(end, view.ledger().firstNumberAt(endMs) - 1)),
              call),
          call,
          record -> {
            rules.add(record);
            records.accept(record);
            if (rules.unsettledCount() > MAX_UNSETTLED_BOOKINGS) {
              throw tooMany("follows a day with too many bookings that were owed money");
            }
          });
      rules.finish(scope.lastDay());
      ends.add(LedgerPosition.newBuilder().setGroup(name).setNumber(end).build());
    }
    return ends;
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
