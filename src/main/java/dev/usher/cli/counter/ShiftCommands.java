package dev.usher.cli.counter;

import com.google.protobuf.util.Timestamps;
import com.google.type.Money;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.counter.v1.AddShiftEntryRequest;
import dev.usher.api.counter.v1.CloseShiftRequest;
import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.counter.v1.GetShiftRequest;
import dev.usher.api.counter.v1.ListShiftsRequest;
import dev.usher.api.counter.v1.ListShiftsResponse;
import dev.usher.api.counter.v1.OpenShiftRequest;
import dev.usher.api.counter.v1.Shift;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.ListShiftRecordsRequest;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import dev.usher.text.AmountReader;
import dev.usher.text.Characters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher shift}. */
public final class ShiftCommands {
  private ShiftCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "shift",
        "Open and close the shifts of tills.",
        new OpenTill(),
        new ShowTill(),
        new ListTills(),
        new ListSales(),
        new AddEntry(),
        new CloseTill());
  }

  /**
   * @param advice the error if they have none or several
   */
  static String currencyOfEvents(UsherClient client, String advice) {
    var currencies =
        client
            .call(CatalogServiceGrpc.getListEventsMethod(), ListEventsRequest.getDefaultInstance())
            .getEventsList()
            .stream()
            .flatMap(event -> event.getPricesList().stream())
            .map(price -> price.getPrice().getCurrencyCode())
            .distinct()
            .toList();
    if (currencies.size() != 1) {
      throw CliException.usage(advice);
    }
    return currencies.getFirst();
  }

  /** In the currency that it names, or else in that of the events. */
  static Money amount(String option, String typed, UsherClient client) {
    return amount(
        option,
        typed,
        AmountReader.currencyOf(typed)
            .orElseGet(
                () -> currencyOfEvents(client, option + ": name the currency, such as '100 EUR'")));
  }

  static Money amount(String option, String typed, String currency) {
    try {
      return Amounts.parse(typed, currency);
    } catch (IllegalArgumentException e) {
      throw CliException.usage(option + ": " + e.getMessage());
    }
  }

  @Command(
      name = "open",
      header = "Open the next shift of a till.",
      footer = {"", "Example:", "  usher shift open main --float 100"})
  static final class OpenTill extends ApiCommand {
    @Parameters(paramLabel = "TILL", description = "Name of the till. A new name creates a till.")
    String till = "";

    @Option(
        names = "--float",
        required = true,
        paramLabel = "AMOUNT",
        description =
            "Cash in the till at the start, such as 100 or '100 CHF' (default currency: the"
                + " events').")
    String cash = "";

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var request =
          OpenShiftRequest.newBuilder()
              .setParent(TillOption.nameOf(till))
              .setTillDisplayName(TillOption.displayNameOf(till))
              .setOpeningFloat(amount("--float", cash, client))
              .setRequestId(requestId.id())
              .build();
      var shift = requestId.call(cli, client, CounterServiceGrpc.getOpenShiftMethod(), request);
      return print(
          shift,
          () -> "Opened " + shift.getName() + " with " + Amounts.text(shift.getOpeningFloat()));
    }
  }

  @Command(name = "show", header = "Show the money of a till's newest shift.")
  static final class ShowTill extends ApiCommand {
    @Mixin final TillOption till = new TillOption();

    @Override
    protected int run(UsherClient client) {
      var request = GetShiftRequest.newBuilder().setName(till.shift(client).getName()).build();
      var shift = client.call(CounterServiceGrpc.getGetShiftMethod(), request);
      return print(shift, () -> text(shift));
    }
  }

  @Command(
      name = "list",
      header = "List the newest shift of every till, or all shifts of one till.")
  static final class ListTills extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "TILL", description = "List all shifts of this till.")
    Optional<String> till = Optional.empty();

    @Override
    protected int run(UsherClient client) {
      var request =
          ListShiftsRequest.newBuilder().setParent(till.map(TillOption::nameOf).orElse("tills/-"));
      List<Shift> shifts =
          PageFetcher.all(
              page ->
                  client.call(
                      CounterServiceGrpc.getListShiftsMethod(), request.setPageToken(page).build()),
              ListShiftsResponse::getShiftsList,
              ListShiftsResponse::getNextPageToken);
      if (shifts.isEmpty()) {
        till.ifPresent(NameKind.TILL::refuseOthers);
      }
      var table =
          Table.of(
              "TILL",
              "SHIFT",
              "STATE",
              "OPENED",
              "EXPECTED",
              "COUNTED",
              "DIFFERENCE",
              "AFTER LATE ENTRIES");
      for (var shift : shifts) {
        table.row(
            TillOption.idOf(shift),
            ShortNames.id(shift.getName()),
            ShortNames.label(shift.getState()),
            Times.text(shift.getOpenTime()),
            Amounts.text(shift.getExpectedCash()),
            Amounts.text(shift.getCountedCash()),
            Amounts.text(shift.getDifference()),
            shift.hasLateCash() ? Amounts.text(shift.getRemainingDifference()) : "");
      }
      return print(shifts, () -> shifts.isEmpty() ? "No shifts." : table.render());
    }
  }

  @Command(name = "sales", header = "List the payments and payouts of a shift.")
  static final class ListSales extends ApiCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "SHIFT",
        description = "Number or full name of the shift (default: the newest).")
    Optional<String> shift = Optional.empty();

    @Mixin final TillOption till = new TillOption();

    private String name(UsherClient client) {
      if (shift.isEmpty()) {
        return till.shift(client).getName();
      }
      if (NameKind.SHIFT.matches(shift.get())) {
        return shift.get();
      }
      long number;
      try {
        number = Long.parseLong(NameKind.SHIFT.id(shift.get()));
      } catch (NumberFormatException e) {
        throw CliException.usage(
            "invalid shift %s; give its number or tills/TILL/shifts/NUMBER"
                .formatted(Characters.quote(shift.get())));
      }
      return NameKind.SHIFT.fullName(
          NameKind.parentOf(till.shift(client).getName()), Long.toString(number));
    }

    @Override
    protected int run(UsherClient client) {
      var name = name(client);
      var request = ListShiftRecordsRequest.newBuilder().setParent(name);
      var records = new ArrayList<LedgerRecord>();
      var names = new HashMap<String, String>();
      do {
        var page = client.call(LedgerServiceGrpc.getListShiftRecordsMethod(), request.build());
        records.addAll(page.getRecordsList());
        names.putAll(page.getDisplayNamesMap());
        request.setPageToken(page.getNextPageToken());
      } while (!request.getPageToken().isEmpty());
      records.sort(Comparator.comparing(LedgerRecord::getCreateTime, Timestamps.comparator()));
      var table = Table.of("TIME", "BOOKING", "TYPE", "METHOD", "AMOUNT", "SLIP", "CLERK");
      for (var record : records) {
        for (var money : record.getMoneyList()) {
          if (money.getShift().equals(name)) {
            table.row(
                Times.text(record.getCreateTime()),
                record.getBookingNumber(),
                record.getType() + (record.getAfterClose() ? " after the close" : ""),
                money.getMethod(),
                Amounts.text(money.getAmount()),
                money.getReference(),
                names.getOrDefault(record.getStaffUser(), ""));
          }
        }
      }
      return print(records, () -> records.isEmpty() ? "None." : table.render());
    }
  }

  @Command(
      name = "add",
      header = "Record cash moved to or from the safe, or a note, in a till's newest shift.",
      footer = {"", "Example:", "  usher shift add --to-safe 500 --note 'bag 17'"})
  static final class AddEntry extends ApiCommand {
    @Option(
        names = "--to-safe",
        paramLabel = "AMOUNT",
        description = "Cash moved from the till to the safe.")
    Optional<String> toSafe = Optional.empty();

    @Option(
        names = "--from-safe",
        paramLabel = "AMOUNT",
        description = "Cash moved from the safe to the till.")
    Optional<String> fromSafe = Optional.empty();

    @Option(
        names = "--note",
        paramLabel = "TEXT",
        description = "A note on the shift, even a closed one. Name no person.")
    String note = "";

    @Mixin final TillOption till = new TillOption();
    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      if (toSafe.isPresent() && fromSafe.isPresent()) {
        throw CliException.usage("give either --to-safe or --from-safe");
      }
      var shift = till.shift(client);
      var currency = shift.getOpeningFloat().getCurrencyCode();
      var request =
          AddShiftEntryRequest.newBuilder()
              .setName(shift.getName())
              .setNote(note)
              .setRequestId(requestId.id());
      toSafe.map(typed -> amount("--to-safe", typed, currency)).ifPresent(request::setCashToSafe);
      fromSafe
          .map(typed -> amount("--from-safe", typed, currency))
          .map(cash -> cash.toBuilder().setUnits(-cash.getUnits()).setNanos(-cash.getNanos()))
          .ifPresent(request::setCashToSafe);
      var amended =
          requestId.call(cli, client, CounterServiceGrpc.getAddShiftEntryMethod(), request.build());
      return print(amended, () -> "Recorded in " + amended.getName());
    }
  }

  @Command(
      name = "close",
      header = "Close a till's shift with its cash count.",
      description = {"", "The count is final. If the command fails, repeat it."},
      footer = {"", "Example:", "  usher shift close --counted 563,00"})
  static final class CloseTill extends ApiCommand {
    @Option(
        names = "--counted",
        required = true,
        paramLabel = "AMOUNT",
        description = "All cash in the till, with the float.")
    String counted = "";

    @Mixin final TillOption till = new TillOption();

    @Override
    protected int run(UsherClient client) {
      var open = till.shift(client);
      var request =
          CloseShiftRequest.newBuilder()
              .setName(open.getName())
              .setCountedCash(
                  amount("--counted", counted, open.getOpeningFloat().getCurrencyCode()))
              .build();
      var closed = client.call(CounterServiceGrpc.getCloseShiftMethod(), request);
      return print(closed, () -> text(closed));
    }
  }

  private static String text(Shift shift) {
    var sums =
        String.join(
            "\n",
            shift.getName() + ": " + ShortNames.label(shift.getState()),
            "Terminal: " + inAndOut(shift.getTerminalIn(), shift.getTerminalOut()),
            "Float: " + Amounts.text(shift.getOpeningFloat()),
            "Cash: " + inAndOut(shift.getCashIn(), shift.getCashOut()) + entries(shift),
            "Expected: " + Amounts.text(shift.getExpectedCash()));
    return !shift.hasCountedCash()
        ? sums
        : "%s\nCounted: %s\nDifference: %s%s"
            .formatted(
                sums,
                Amounts.text(shift.getCountedCash()),
                Amounts.text(shift.getDifference()),
                lateEntries(shift));
  }

  private static String lateEntries(Shift shift) {
    return shift.hasLateCash()
        ? "\nCash entered after the count: %s\nDifference after late entries: %s"
            .formatted(
                Amounts.text(shift.getLateCash()), Amounts.text(shift.getRemainingDifference()))
        : "";
  }

  private static String inAndOut(Money in, Money out) {
    return Amounts.text(in) + " in, " + Amounts.text(out) + " out";
  }

  private static String entries(Shift shift) {
    var text = new StringBuilder();
    for (var entry : shift.getEntriesList()) {
      text.append(
          entry.hasCashToSafe() ? "\nTo the safe: " + Amounts.text(entry.getCashToSafe()) : "");
      text.append(entry.getNote().isEmpty() ? "" : "\nNote: " + entry.getNote());
    }
    return text.toString();
  }
}
