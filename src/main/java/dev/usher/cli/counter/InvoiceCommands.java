package dev.usher.cli.counter;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.counter.v1.ListOpenInvoicesRequest;
import dev.usher.api.counter.v1.ListOpenInvoicesResponse;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.counter.v1.RecordBankTransferRequest;
import dev.usher.api.counter.v1.RecordBankTransferRequest.Kind;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.BookingNameParameter;
import dev.usher.cli.command.CatalogLookup;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.BalanceText;
import dev.usher.cli.term.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher invoice}. */
public final class InvoiceCommands {
  private InvoiceCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "invoice",
        "Invoice reservations, and record bank transfers.",
        new CreateInvoice(),
        new ListInvoices(),
        new RecordTransfer());
  }

  private static String balance(Booking booking) {
    return BalanceText.next(BalanceText.sumsOf(booking));
  }

  @Command(
      name = "create",
      header = "Give a reservation its tickets now, to be paid by bank transfer.",
      footer = {
        "",
        "Example:",
        "  usher invoice create BOOKING --to 'Hill School' --address '1 Hill Rd' --address Leeds"
      })
  static final class CreateInvoice extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Option(
        names = "--to",
        required = true,
        paramLabel = "NAME",
        description = "Name of the payer.")
    String buyer = "";

    @Option(
        names = "--address",
        required = true,
        paramLabel = "LINE",
        description = "The payer's postal address. Repeat the option for each line.")
    List<String> address = new ArrayList<>();

    @Option(
        names = "--days",
        paramLabel = "N",
        description = "Days until the invoice is due (default: 14).")
    Optional<Integer> days = Optional.empty();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      if (days.orElse(1) < 1) {
        throw CliException.usage("--days: must be at least 1");
      }
      var request =
          PayBookingRequest.newBuilder().setName(booking.name(client)).setRequestId(requestId.id());
      request
          .getInvoiceBuilder()
          .setBuyerDisplayName(buyer)
          .setBuyerPostalAddress(String.join("\n", address))
          .setDays(days.orElse(0));
      var sold =
          requestId.call(cli, client, CounterServiceGrpc.getPayBookingMethod(), request.build());
      return print(
          sold,
          () ->
              "Confirmed %s. %s\n→ Print tickets and invoice: usher tickets %s --pdf"
                  .formatted(sold.getNumber(), balance(sold), sold.getName()));
    }
  }

  @Command(name = "list", header = "List the open invoices, the earliest due first.")
  static final class ListInvoices extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "EVENT", description = "Only invoices of this event.")
    Optional<String> event = Optional.empty();

    @Override
    protected int run(UsherClient client) {
      var request =
          ListOpenInvoicesRequest.newBuilder()
              .setParent(CatalogLookup.event(client, event.orElse("-")));
      var method = CounterServiceGrpc.getListOpenInvoicesMethod();
      var found =
          new ArrayList<>(
              PageFetcher.all(
                  page -> client.call(method, request.setPageToken(page).build()),
                  ListOpenInvoicesResponse::getBookingsList,
                  ListOpenInvoicesResponse::getNextPageToken));
      found.sort(
          Comparator.comparingLong(
              each -> each.getBooking().getCounter().getInvoiceDueTime().getSeconds()));
      var clock = new EventClock(client);
      var table = Table.of("INVOICE", "BUYER", "OPEN", "DUE", "BOOKING");
      var listed = new HashSet<String>();
      for (var each : found) {
        var booking = each.getBooking();
        var sums = BalanceText.sumsOf(booking);
        if (!listed.add(sums.getPurchase())) {
          continue;
        }
        table.row(
            booking.getReceiptsCount() == 0
                ? booking.getNumber()
                : booking.getReceipts(0).getNumber(),
            each.getBuyerDisplayName().isEmpty()
                ? each.getCustomerDisplayName()
                : each.getBuyerDisplayName(),
            Amounts.text(sums.getToPay()),
            clock.text(booking.getCounter().getInvoiceDueTime(), booking.getName())
                + (each.getOverdue() ? ", overdue" : ""),
            booking.getName());
      }
      return print(found, () -> found.isEmpty() ? "None." : table.render());
    }
  }

  @Command(
      name = "record",
      header = "Record a bank transfer for a booking or an order.",
      footer = {
        "",
        "Example:",
        "  usher invoice record BOOKING --amount 513,00 --reference 2041/41"
      })
  static final class RecordTransfer extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Option(
        names = "--amount",
        required = true,
        paramLabel = "AMOUNT",
        description = "Amount of the bank transfer.")
    String amount = "";

    @Option(
        names = "--reference",
        paramLabel = "TEXT",
        description =
            "The transfer's reference, such as the bank statement's number. It is kept for good, so"
                + " name no person.")
    String reference = "";

    @Option(
        names = "--correction",
        description = "Take back an amount that was recorded by mistake.")
    boolean isCorrection;

    @Option(
        names = "--paid-back",
        description =
            "Record that the house has transferred all that it owes the buyer at the counter.")
    boolean isPaidBack;

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      if (isCorrection && isPaidBack) {
        throw CliException.usage("give either --correction or --paid-back");
      }
      var name = booking.orOrder(client);
      var incoming = isCorrection ? Kind.KIND_CORRECTION : Kind.KIND_RECEIVED;
      var request =
          RecordBankTransferRequest.newBuilder()
              .setName(name)
              .setKind(isPaidBack ? Kind.KIND_PAID_BACK : incoming)
              .setAmount(
                  ShiftCommands.amount("--amount", amount, OrderCommands.currencyOf(client, name)))
              .setReference(reference)
              .setRequestId(requestId.id())
              .build();
      var after =
          requestId.call(cli, client, CounterServiceGrpc.getRecordBankTransferMethod(), request);
      return print(after, () -> "Recorded. " + balance(after));
    }
  }
}
