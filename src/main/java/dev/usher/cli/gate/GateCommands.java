package dev.usher.cli.gate;

import dev.usher.api.gate.v1.GateServiceGrpc;
import dev.usher.api.gate.v1.GateTicket;
import dev.usher.api.gate.v1.GetAttendanceRequest;
import dev.usher.api.gate.v1.ListScanConflictsRequest;
import dev.usher.api.gate.v1.ListScanConflictsResponse;
import dev.usher.api.gate.v1.RecordScansRequest;
import dev.usher.api.gate.v1.Scan;
import dev.usher.api.gate.v1.ScanConflict;
import dev.usher.api.gate.v1.ScanResult;
import dev.usher.api.gate.v1.ScanTicketRequest;
import dev.usher.api.gate.v1.UndoScanRequest;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.BookingNameParameter;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher gate scan}, {@code record}, {@code undo}, {@code status} and {@code conflicts}. */
public final class GateCommands {
  private static final int SCANS_PER_UPLOAD = 500;

  private GateCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "gate",
        "Scan tickets, count the people inside, and list conflicts.",
        new ScanCodes(),
        new RecordCodes(),
        new UndoAdmission(),
        new ShowAttendance(),
        new ListConflicts());
  }

  abstract static class GateCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    @Override
    protected final int run(UsherClient client) {
      return run(client, NameResolver.event(client, event));
    }

    abstract int run(UsherClient client, String eventName);
  }

  abstract static class ScanningCommand extends GateCommand {
    @Parameters(
        index = "1..*",
        paramLabel = "CODE",
        description = "Ticket codes. Default: one on each line of standard input.")
    List<String> codes = List.of();

    @Option(
        names = "--gate",
        paramLabel = "NAME",
        description = "Name of the entrance. Name no person.")
    String gate = "";

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    private int count;

    /** Reads a line only when its code is needed. */
    Iterator<String> codes() {
      var lines =
          codes.isEmpty()
              ? Stream.generate(cli.terminal()::readLine)
                  .takeWhile(Optional::isPresent)
                  .map(Optional::get)
              : codes.stream();
      // Editors on Windows start a file with a byte order mark.
      return lines
          .map(line -> line.replace("\uFEFF", ""))
          .filter(line -> !line.isBlank())
          .iterator();
    }

    Scan scan(String code) {
      return Scan.newBuilder()
          .setScanId(requestId.id() + "/" + ++count)
          .setCode(code)
          .setGate(gate)
          .build();
    }
  }

  @Command(
      name = "scan",
      header = "Admit or refuse tickets, each as soon as it is scanned.",
      description = {
        "",
        "Goes on after a refusal, and then ends with the exit code 3. Requires the role gate or"
            + " box-office."
      },
      footer = {"", "Example:", "  usher gate scan hamlet --gate 'North door'"})
  static final class ScanCodes extends ScanningCommand {
    @Override
    int run(UsherClient client, String eventName) {
      boolean admitsAll = true;
      for (var scanned = codes(); scanned.hasNext(); ) {
        var request =
            ScanTicketRequest.newBuilder().setParent(eventName).setScan(scan(scanned.next()));
        var result =
            requestId.call(cli, client, GateServiceGrpc.getScanTicketMethod(), request.build());
        print(result, () -> text(result));
        cli.terminal().out().flush();
        admitsAll &= result.getOutcome() == ScanResult.Outcome.OUTCOME_ADMITTED;
      }
      return admitsAll ? ExitCode.OK : ExitCode.REFUSED;
    }
  }

  @Command(
      name = "record",
      header = "Record the codes of people who were let in without a network.",
      description = {
        "",
        "Each code redeems its ticket, or becomes a conflict. To send the same codes again, give"
            + " the same --request-id. Requires the role gate or box-office."
      },
      footer = {"", "Example:", "  usher gate record hamlet --request-id north-1 < codes.txt"})
  static final class RecordCodes extends ScanningCommand {
    @Override
    int run(UsherClient client, String eventName) {
      var results = new ArrayList<ScanResult>();
      for (var scanned = codes(); scanned.hasNext(); ) {
        var request = RecordScansRequest.newBuilder().setParent(eventName);
        while (request.getScansCount() < SCANS_PER_UPLOAD && scanned.hasNext()) {
          request.addScans(scan(scanned.next()));
        }
        results.addAll(
            requestId
                .call(cli, client, GateServiceGrpc.getRecordScansMethod(), request.build())
                .getResultsList());
      }
      if (results.isEmpty()) {
        throw CliException.usage("no codes: give them as arguments, or one on each line of input");
      }
      return print(
          results,
          () -> results.stream().map(GateCommands::text).collect(Collectors.joining("\n")));
    }
  }

  @Command(
      name = "undo",
      header = "Take a scan back, so that its ticket admits again.",
      description = {"", "Requires the role gate or box-office."},
      footer = {"", "Example:", "  usher gate undo events/hamlet/bookings/b52… stalls-a-1"})
  static final class UndoAdmission extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "SEAT",
        description =
            "The ticket's seat. Leave it out if you give the ticket's full name for BOOKING.")
    Optional<String> seat = Optional.empty();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var tickets = booking.tickets(client, seat.stream().toList());
      if (tickets.size() != 1) {
        throw CliException.usage("SEAT must be one seat");
      }
      var seatId = ShortNames.id(tickets.getFirst());
      var request =
          UndoScanRequest.newBuilder().setName(tickets.getFirst()).setRequestId(requestId.id());
      return print(
          requestId.call(cli, client, GateServiceGrpc.getUndoScanMethod(), request.build()),
          () -> seatId + " is not redeemed now.");
    }
  }

  @Command(
      name = "status",
      header = "Count the people inside.",
      description = {"", "Requires the role gate, box-office or organizer."},
      footer = {"", "Example:", "  usher gate status hamlet"})
  static final class ShowAttendance extends GateCommand {
    @Override
    int run(UsherClient client, String eventName) {
      var request = GetAttendanceRequest.newBuilder().setParent(eventName).build();
      var counts = client.call(GateServiceGrpc.getGetAttendanceMethod(), request);
      int unlisted = counts.getUnlistedConflictCount();
      return print(
          counts,
          () ->
              "Inside: %s of %s. Conflicts: %s%s."
                  .formatted(
                      counts.getInsideCount(),
                      counts.getTicketCount(),
                      counts.getConflictCount(),
                      unlisted == 0 ? "" : ", " + unlisted + " of them not listed"));
    }
  }

  @Command(
      name = "conflicts",
      header = "List the scans that were wrongly admitted without a network.",
      description = {"", "Requires the role gate, box-office or organizer."},
      footer = {"", "Example:", "  usher gate conflicts hamlet"})
  static final class ListConflicts extends GateCommand {
    @Override
    int run(UsherClient client, String eventName) {
      var request = ListScanConflictsRequest.newBuilder().setParent(eventName).setPageSize(1000);
      var conflicts =
          PageFetcher.all(
              token ->
                  client.call(
                      GateServiceGrpc.getListScanConflictsMethod(),
                      request.setPageToken(token).build()),
              ListScanConflictsResponse::getConflictsList,
              this::nextToken);
      return print(
          conflicts, () -> conflicts.isEmpty() ? "No conflicts are listed." : table(conflicts));
    }

    private String nextToken(ListScanConflictsResponse page) {
      if (!page.getNextPageToken().isEmpty()) {
        return page.getNextPageToken();
      }
      if (page.getFull()) {
        cli.terminal().err().println("The list is full: further conflicts are only counted.");
      }
      if (page.getUnlistedCount() > 0) {
        cli.terminal().err().println("Conflicts that are not listed: " + page.getUnlistedCount());
      }
      return "";
    }

    private static String table(List<ScanConflict> conflicts) {
      var table = Table.of("TIME", "GATE", "BOOKING", "SEAT", "PROBLEM");
      for (var conflict : conflicts) {
        table.row(
            Times.text(conflict.getAdmission().getTime()),
            conflict.getAdmission().getGate(),
            conflict.getBookingNumber(),
            ShortNames.id(conflict.getTicket().getName()),
            problem(conflict.getReason(), conflict.getTicket()));
      }
      return table.render();
    }
  }

  /** For example {@code admitted a-1: Student, check the proof}. */
  private static String text(ScanResult result) {
    var ticket = result.getTicket();
    var details =
        result.getReason().isEmpty()
            ? ticket.getKindDisplayName() + (ticket.getNeedsProof() ? ", check the proof" : "")
            : problem(result.getReason(), ticket);
    return Table.oneLine(
        (ShortNames.label(result.getOutcome()) + " " + ShortNames.id(ticket.getName())).strip()
            + (details.isEmpty() ? "" : ": " + details));
  }

  private static String problem(String reason, GateTicket ticket) {
    var first = ticket.getAdmission();
    return switch (reason) {
      case "TICKET_ALREADY_REDEEMED" ->
          "came in at "
              + Times.text(first.getTime())
              + (first.getGate().isEmpty() ? "" : ", " + first.getGate());
      case "RESOURCE_NOT_FOUND" -> "no such ticket";
      default -> reason.toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }
}
