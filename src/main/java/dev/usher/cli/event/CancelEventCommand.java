package dev.usher.cli.event;

import com.google.type.Money;
import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ProgressDisplay;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher event cancel}. */
@Command(
    name = "cancel",
    header = "Call an event off and refund all its bookings.",
    description = {
      "",
      "Shows the sums, asks, and waits until every booking is credited. This cannot be undone, and"
          + " goes on if the command is interrupted. Requires the role organizer."
    },
    footer = {
      "",
      "Examples:",
      "  usher event cancel hamlet --reason 'Storm warning' --dry-run",
      "  usher event cancel hamlet --reason 'Storm warning'"
    })
final class CancelEventCommand extends ApiCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
  String event = "";

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      required = true,
      description = "Reason, shown to buyers and kept for good. Name no person.")
  String reason = "";

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  boolean yes;

  @Option(names = "--dry-run", description = "Only show the sums.")
  boolean dryRun;

  @Override
  protected int run(UsherClient client) {
    var name = NameResolver.event(client, event);
    var request = CancelEventRequest.newBuilder().setName(name).setReason(reason).build();
    var preview = call(client, request.toBuilder().setValidateOnly(true));
    var ways = Optional.of(preview);
    if (dryRun) {
      var printed =
          preview.toBuilder().clearDestinations().clearOffInvoices().clearProgress().build();
      return print(printed, () -> sums(preview, ways) + "\nNothing was changed.");
    }
    if (!preview.getEvent().hasCancellation()) {
      cli.terminal().err().println(sums(preview, ways));
      confirm(name);
      call(client, request.toBuilder().setEtag(preview.getEvent().getEtag()));
    }
    awaitCredits(client, name, preview.getBookingCount());
    // A repeated call changes nothing, and has the final sums.
    var result = call(client, request.toBuilder());
    return print(
        result,
        () ->
            "%s is cancelled.\n%s\n→ Refunds are sent in the background. Those that are left: usher settlement list"
                .formatted(name, sums(result, ways.filter(any -> hasSameSums(preview, result)))));
  }

  private static CancelEventResponse call(UsherClient client, CancelEventRequest.Builder request) {
    return client.call(
        CatalogServiceGrpc.getCancelEventMethod(), request.setRequestId(newRequestId()).build());
  }

  private void confirm(String name) {
    if (!yes && !cli.terminal().confirm("Cancel " + name + " for good?")) {
      throw CliException.usage("nothing was changed; answer yes, or give --yes");
    }
  }

  private void awaitCredits(UsherClient client, String name, int expected) {
    var progress = new ProgressDisplay(cli.terminal(), cli.terminal().err());
    progress.begin("Crediting bookings");
    var request = GetEventRequest.newBuilder().setName(name).build();
    try {
      while (true) {
        var state = client.call(CatalogServiceGrpc.getGetEventMethod(), request).getCancellation();
        if (state.getComplete()) {
          return;
        }
        int done = state.getBookingCount();
        progress.update(done + " of " + Math.max(done, expected));
        cli.clock().sleep(POLL_INTERVAL);
      }
    } finally {
      progress.clear();
    }
  }

  private static boolean hasSameSums(CancelEventResponse one, CancelEventResponse other) {
    return one.getRefund().equals(other.getRefund()) && one.getPayout().equals(other.getPayout());
  }

  private static String line(String label, Money amount) {
    return Amounts.minor(amount) == 0 ? "" : "\n" + label + ": " + Amounts.text(amount);
  }

  private static String destinations(CancelEventResponse preview) {
    var to = preview.getDestinations();
    return line("Refunds of online payments", to.getCards())
        + line("Refunds by your own site", to.getSites())
        + line("Refunds to vouchers", to.getVouchers())
        + line("Owed at the counter", to.getCounter())
        + line("Owed for payments too old for the provider", to.getOutside())
        + line("Taken off open invoices", preview.getOffInvoices())
        + line("Refunds that have failed", preview.getProgress().getFailed());
  }

  private static String sums(CancelEventResponse sums, Optional<CancelEventResponse> ways) {
    var text =
        "Bookings: %s\nTickets: %s".formatted(sums.getBookingCount(), sums.getTicketCount())
            + ways.map(CancelEventCommand::destinations)
                .orElseGet(() ->
                    line("Refunds of online payments, orders and exchanges", sums.getRefund())
                        + line("Owed at the counter", sums.getPayout()));
    return Amounts.minor(sums.getVoided()) == 0
        ? text
        : text + "\nVoided before capture: " + Amounts.text(sums.getVoided());
  }
}
