package dev.usher.cli.books;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.house.v1.GetHouseRequest;
import dev.usher.api.house.v1.HouseServiceGrpc;
import dev.usher.api.ledger.v1.LedgerFilter;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.LedgerSummary;
import dev.usher.api.ledger.v1.ListLedgerRecordsRequest;
import dev.usher.api.ledger.v1.ListLedgerRecordsResponse;
import dev.usher.api.ledger.v1.SummarizeLedgerRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CsvOptions;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.term.ProtoJson;
import dev.usher.cli.term.Times;
import dev.usher.document.sheet.LedgerRows;
import dev.usher.text.TimeReader;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "ledger",
    header = "List sales, returns and refunds, with totals by VAT rate.",
    description = {
      "",
      "Days and times are in the house's time zone. CSV has one row for each ticket and each"
          + " movement of money. Requires the role finance."
    },
    footer = {
      "",
      "Examples:",
      "  usher ledger hamlet",
      "  usher ledger --from 2027-03-01 --to 2027-03-31 --totals",
      "  usher ledger --from 2027-03-01 --to 2027-03-31 --csv > march.csv"
    })
public final class LedgerCommand extends ApiCommand {
  private static final int PAGE_SIZE = 1000;

  /** A table is kept in memory to align it. CSV and JSON are not. */
  private static final int MAX_TABLE_RECORDS = 20_000;

  @Parameters(arity = "0..1", paramLabel = "EVENT", description = "Only records of this event.")
  Optional<String> event = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "DAY",
      description = "Records from this day on, such as 2027-03-01, or from a time.")
  Optional<String> from = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = "DAY",
      description = "Records up to and including this day, or before a time.")
  Optional<String> to = Optional.empty();

  @Option(
      names = "--booking",
      paramLabel = "BOOKING",
      description = "Only records of this booking, by its number, id or full name.")
  String booking = "";

  @Option(
      names = "--type",
      split = ",",
      hideParamSyntax = true,
      paramLabel = "TYPE,…",
      description = "Only records of these types, such as sale,return,credit.")
  List<String> types = List.of();

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "Only records of this seat group, such as seats-0.")
  String group = "";

  @Option(
      names = "--first",
      paramLabel = "N",
      description = "Records from this number on. Each seat group numbers its own.")
  long firstNumber;

  @Option(names = "--totals", description = "Show only the totals.")
  boolean totalsOnly;

  @Mixin final CsvOptions csv = new CsvOptions();

  @Override
  protected int run(UsherClient client) {
    boolean isCsv = csv.isWanted(common);
    var house = GetHouseRequest.newBuilder().setOmitTexts(true).build();
    var zone = ZoneId.of(client.call(HouseServiceGrpc.getGetHouseMethod(), house).getTimeZone());
    var filter = filter(client, zone);
    var summary =
        client
            .withAttemptTimeout(Duration.ofSeconds(timeoutSeconds))
            .call(
                LedgerServiceGrpc.getSummarizeLedgerMethod(),
                SummarizeLedgerRequest.newBuilder().setFilter(filter).build());
    // Records that are written meanwhile are left out, so the list agrees with the totals.
    var fixed = filter.addAllEnds(summary.getEndsList()).build();
    var out = cli.terminal().out();
    if (totalsOnly && isCsv) {
      LedgerRows.totals(summary, csv.writer(out));
    } else if (totalsOnly) {
      print(summary, () -> LedgerText.totals(summary));
    } else if (isCsv) {
      forEachPage(client, fixed, new LedgerRows(zone, csv.writer(out))::write);
    } else if (common.json()) {
      printJson(client, fixed);
    } else {
      out.println(table(client, fixed, summary, zone) + LedgerText.totals(summary));
    }
    return ExitCode.OK;
  }

  private LedgerFilter.Builder filter(UsherClient client, ZoneId zone) {
    var filter =
        LedgerFilter.newBuilder()
            .setGroup(NameKind.GROUP.id(group))
            .setFirstNumber(firstNumber)
            .setBooking(booking.isBlank() ? "" : NameResolver.bookingOrOrder(client, booking));
    event.ifPresent(id -> filter.setEvent(NameResolver.event(client, id)));
    from.ifPresent(text -> filter.setStartTime(time("--from", text, 0, zone)));
    to.ifPresent(text -> filter.setEndTime(time("--to", text, 1, zone)));
    if (filter.hasEndTime()
        && Timestamps.compare(filter.getStartTime(), filter.getEndTime()) >= 0) {
      throw CliException.usage("--to is before --from");
    }
    types.forEach(
        type -> filter.addTypes(type.strip().toLowerCase(Locale.ROOT).replaceAll("[- ]", "_")));
    return filter;
  }

  /** A time, or the start of the day that is {@code daysLater} after the given one. */
  private static Timestamp time(String option, String text, int daysLater, ZoneId zone) {
    try {
      if (text.contains(":")) {
        return Times.parse(text, zone);
      }
      var start = TimeReader.date(text).plusDays(daysLater).atStartOfDay(zone);
      return Timestamp.newBuilder().setSeconds(start.toEpochSecond()).build();
    } catch (IllegalArgumentException e) {
      throw CliException.usage(option + ": " + e.getMessage());
    }
  }

  private static void forEach(UsherClient client, LedgerFilter filter, Consumer<LedgerRecord> use) {
    forEachPage(client, filter, page -> page.getRecordsList().forEach(use));
  }

  private static void forEachPage(
      UsherClient client, LedgerFilter filter, Consumer<ListLedgerRecordsResponse> use) {
    var request = ListLedgerRecordsRequest.newBuilder().setFilter(filter).setPageSize(PAGE_SIZE);
    do {
      var page = client.call(LedgerServiceGrpc.getListLedgerRecordsMethod(), request.build());
      use.accept(page);
      request.setPageToken(page.getNextPageToken());
    } while (!request.getPageToken().isEmpty());
  }

  /** An array with one record on each line. */
  private void printJson(UsherClient client, LedgerFilter filter) {
    var out = cli.terminal().out();
    var isFirst = new AtomicBoolean(true);
    out.print("[");
    forEach(
        client,
        filter,
        record -> out.print((isFirst.getAndSet(false) ? "\n" : ",\n") + ProtoJson.line(record)));
    out.println("\n]");
  }

  private static String table(
      UsherClient client, LedgerFilter filter, LedgerSummary summary, ZoneId zone) {
    if (summary.getRecordCount() > MAX_TABLE_RECORDS) {
      return "Too many records for a table. Choose an event or some days, or use --csv.\n\n";
    }
    var records = new ArrayList<LedgerRecord>();
    forEach(client, filter, records::add);
    return records.isEmpty() ? "" : LedgerText.table(records, zone) + "\n";
  }
}
