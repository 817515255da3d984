package dev.usher.cli.counter;

import dev.usher.api.booking.v1.PurchaseBalance;
import dev.usher.api.order.v1.CounterOrderServiceGrpc;
import dev.usher.api.order.v1.SettleRequest;
import dev.usher.api.order.v1.SettleResponse;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.command.SeatLookup;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.BalanceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher settle}. */
@Command(
    name = "settle",
    header = "Show the balance of a purchase, take money for it, or pay out what it owes.",
    description = {
      "",
      "Without a way to pay, the command only shows the balance. A till requires the role"
          + " box-office, and a transfer the role finance."
    },
    footer = {
      "",
      "Examples:",
      "  usher settle BOOKING",
      "  usher settle BOOKING --cash",
      "  usher settle RESERVATION --seats 'Stalls A 5-6' --cash",
      "  usher settle BOOKING --transfer --amount 135,00"
    })
public final class SettleCommand extends ApiCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "NAME",
      description = "Bookings or orders of one customer, each by its number, id or full name.")
  List<String> names = List.of();

  @Option(
      names = "--seats",
      split = ",",
      paramLabel = "SEAT",
      description =
          "The reserved seats that are collected; the others are released (default: all). With"
              + " reservations of several events, give each seat by its full name.",
      order = 0)
  List<String> seats = List.of();

  @Mixin final CounterCommands.TenderOptions atTill = new CounterCommands.TenderOptions();

  @Option(names = "--transfer", description = "The money is paid by bank transfer.", order = 12)
  boolean byTransfer;

  @Option(
      names = "--reference",
      paramLabel = "TEXT",
      description = "The bank transfer's reference. It is kept for good, so name no person.",
      order = 13)
  String reference = "";

  @Option(names = "--voucher", description = "Pay what is owed as a voucher.", order = 14)
  boolean asVoucher;

  @Option(
      names = "--amount",
      paramLabel = "AMOUNT",
      description = "The amount that has arrived (default: all that is to pay).",
      order = 15)
  Optional<String> amount = Optional.empty();

  @Option(
      names = "--late",
      paramLabel = "REASON",
      description = "Record money that the till's last shift took before it was closed.",
      order = 21)
  String lateReason = "";

  @Mixin final RequestIdOption requestId = new RequestIdOption();

  @Override
  protected int run(UsherClient client) {
    long ways = Stream.of(atTill.method.isGiven(), byTransfer, asVoucher).filter(is -> is).count();
    checkOptions(ways);
    var all = names.stream().map(typed -> NameResolver.bookingOrOrder(client, typed)).toList();
    var named =
        SettleRequest.newBuilder()
            .setName(all.getFirst())
            .addAllOtherNames(all.subList(1, all.size()))
            .addAllSeats(new SeatLookup(client, all.getFirst()).seats(seats))
            .build();
    var method = CounterOrderServiceGrpc.getSettleMethod();
    var preview = named.toBuilder().setValidateOnly(true);
    if (!seats.isEmpty()) {
      // By the request id, a repetition may name the seats of a reservation that it has sold.
      preview.setRequestId(requestId.id());
    }
    var before = client.call(method, preview.build());
    if (ways == 0) {
      return print(before, () -> text(before, client));
    }
    var request = withMoney(named.toBuilder(), before.getBalance(), client);
    var after = requestId.call(cli, client, method, request);
    boolean hasMoved = !after.getBalance().equals(before.getBalance());
    return print(
        after,
        () ->
            (hasMoved ? moved(request) : "Nothing new was recorded.") + "\n" + text(after, client));
  }

  private void checkOptions(long ways) {
    if (ways > 1) {
      throw CliException.usage(
          "give only one of --cash, --terminal SLIP, --transfer and --voucher");
    }
    if (amount.isPresent() && (ways == 0 || asVoucher)) {
      throw CliException.usage("--amount needs --cash, --terminal SLIP or --transfer");
    }
    if (!reference.isEmpty() && !byTransfer) {
      throw CliException.usage("--reference needs --transfer");
    }
    if (!lateReason.isEmpty() && !atTill.method.isGiven()) {
      throw CliException.usage("--late needs --cash or --terminal SLIP");
    }
  }

  private SettleRequest withMoney(
      SettleRequest.Builder request, PurchaseBalance balance, UsherClient client) {
    var currency = balance.getValue().getCurrencyCode();
    var expected = balance.getToSettle().toBuilder().setCurrencyCode(currency);
    // Whoever names an amount while money is owed may mean a payout, which must not count as
    // received.
    if (amount.isPresent() && Amounts.minor(expected.build()) < 0) {
      if (!requestId.isGiven()) {
        throw CliException.usage(
            "--amount is for money that arrives, but the buyer is owed money;"
                + " leave it out to pay all of that");
      }
      // The node answers a repetition whatever it expects, and refuses a new request.
      expected.clearUnits().clearNanos();
    }
    amount.ifPresent(
        typed -> request.setReceived(ShiftCommands.amount("--amount", typed, currency)));
    if (byTransfer) {
      request.getBankTransferBuilder().setReference(reference);
    } else if (!asVoucher) {
      request.setTender(atTill.tender(client));
    }
    return request
        .setExpectedBalance(expected)
        .setAsVoucher(asVoucher)
        .setLateReason(lateReason)
        .setRequestId(requestId.id())
        .build();
  }

  private static String moved(SettleRequest request) {
    var money = request.hasReceived() ? request.getReceived() : request.getExpectedBalance();
    return "%s %s %s."
        .formatted(
            Amounts.minor(money) < 0 ? "Paid out" : "Received",
            Amounts.decimal(money).abs().toPlainString(),
            money.getCurrencyCode());
  }

  private static String text(SettleResponse response, UsherClient client) {
    var lines = new ArrayList<String>();
    lines.add(BalanceText.line(response.getBalance()));
    lines.add(BalanceText.next(response.getBalance(), () -> EventClock.houseZone(client)));
    if (response.hasOrder()) {
      lines.add("The tickets are issued: usher order show " + response.getOrder().getName());
    }
    if (response.hasVoucher()) {
      lines.add("Voucher code: " + response.getVoucher().getCode());
    }
    if (response.hasOwedElsewhere()) {
      lines.add(
          "The customer is also owed %s: %s"
              .formatted(
                  Amounts.text(response.getOwedElsewhere()),
                  String.join(" ", response.getOwingPurchasesList())));
    }
    return String.join("\n", lines);
  }
}
