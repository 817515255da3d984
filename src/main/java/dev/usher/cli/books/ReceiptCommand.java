package dev.usher.cli.books;

import com.google.protobuf.Timestamp;
import dev.usher.api.ledger.v1.GetReceiptRequest;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.ListReceiptsRequest;
import dev.usher.api.ledger.v1.Receipt;
import dev.usher.api.ledger.v1.Seller;
import dev.usher.api.ledger.v1.SetReceiptBuyerRequest;
import dev.usher.api.ledger.v1.TaxedAmount;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import io.grpc.Status;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "receipt",
    header = "Show a receipt or credit note as it was issued.",
    description = {"", "Box office and finance can read every buyer's receipts."},
    footer = {
      "",
      "Examples:",
      "  usher receipt A-000128",
      "  usher receipt events/hamlet/bookings/b52…",
      "  usher receipt A-000128 --buyer 'Hill School' --address '2 Hill Road' --address York"
    })
public final class ReceiptCommand extends ApiCommand {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm VV", Locale.ENGLISH);

  @Parameters(
      paramLabel = "NUMBER|BOOKING",
      description =
          "A receipt's number, or a booking's number, id or full name for all its documents.")
  String name = "";

  @Option(
      names = "--buyer",
      paramLabel = "NAME",
      description =
          "Set the buyer's name on all documents of the booking before showing them; `none` removes"
              + " it.")
  Optional<String> buyer = Optional.empty();

  @Option(
      names = "--address",
      paramLabel = "LINE",
      description = "The buyer's postal address. Repeat the option for each line.")
  List<String> address = List.of();

  @Mixin final RequestIdOption requestId = new RequestIdOption();

  @Override
  protected int run(UsherClient client) {
    var booking = booking(client);
    if (buyer.isPresent() || !address.isEmpty()) {
      var change =
          SetReceiptBuyerRequest.newBuilder()
              .setParent(booking.orElseGet(() -> get(client).getBooking()))
              .setBuyerDisplayName(buyer.filter(given -> !given.equals("none")).orElse(""))
              .setBuyerPostalAddress(String.join("\n", address).replace("\\n", "\n"))
              .setRequestId(requestId.id());
      requestId.call(cli, client, LedgerServiceGrpc.getSetReceiptBuyerMethod(), change.build());
    }
    if (booking.isEmpty()) {
      var receipt = get(client);
      return print(receipt, () -> text(receipt));
    }
    var request = ListReceiptsRequest.newBuilder().setParent(booking.get()).build();
    var all = client.call(LedgerServiceGrpc.getListReceiptsMethod(), request).getReceiptsList();
    return print(
        all,
        () ->
            all.isEmpty()
                ? "This booking has no receipt: it is free, unpaid, or older than the ledger."
                : all.stream()
                    .map(ReceiptCommand::text)
                    .collect(Collectors.joining("\n\n" + "-".repeat(60) + "\n\n")));
  }

  /** Empty if a receipt is meant. A number such as AB-000128 can be either; the receipt wins. */
  private Optional<String> booking(UsherClient client) {
    if (NameKind.BOOKING.matches(name.strip()) || NameKind.ORDER.matches(name.strip())) {
      return Optional.of(NameResolver.booking(client, name));
    }
    if (!NameResolver.isIdOrNumber(name)) {
      return Optional.empty();
    }
    try {
      get(client);
      return Optional.empty();
    } catch (CallFailedException e) {
      if (e.code() == Status.Code.UNAVAILABLE) {
        throw e;
      }
      var found = NameResolver.findBookingOrOrder(client, name).orElseThrow(() -> e);
      return Optional.of(NameResolver.booking(client, found));
    }
  }

  private Receipt get(UsherClient client) {
    var request = GetReceiptRequest.newBuilder().setName(NameKind.RECEIPT.fullName(name));
    return client.call(LedgerServiceGrpc.getGetReceiptMethod(), request.build());
  }

  private static String text(Receipt receipt) {
    var event = receipt.getEvent();
    var zone = ZoneId.of(event.getTimeZone());
    var lines = new ArrayList<>(seller(receipt.getSeller()));
    var sale = receipt.hasDueTime() ? "Invoice " : "Receipt ";
    lines.add(
        (receipt.getCreditNote() ? "Credit note " : sale)
            + receipt.getNumber()
            + (receipt.getCorrectedNumber().isEmpty()
                ? ""
                : " for receipt " + receipt.getCorrectedNumber()));
    if (!receipt.getBuyerDisplayName().isEmpty()) {
      lines.add("Buyer:   " + receipt.getBuyerDisplayName());
      receipt.getBuyerPostalAddress().lines().forEach(line -> lines.add("         " + line));
    }
    lines.add("Date:    " + time(receipt.getCreateTime(), zone));
    if (event.getName().isEmpty()) {
      lines.add("Order:   " + receipt.getBookingNumber());
    } else {
      lines.add("Booking: " + receipt.getBookingNumber());
      lines.add("Event:   " + event.getDisplayName() + ", " + time(event.getStartTime(), zone));
      lines.add("Venue:   " + event.getVenueDisplayName());
    }
    lines.add("");
    if (receipt.getLinesCount() == 0) {
      lines.add("Total: " + Amounts.text(receipt.getTotal()));
    } else {
      lines.addAll(items(receipt).lines().toList());
      lines.add("Total: " + Amounts.text(receipt.getTotal()));
      lines.add("");
      lines.addAll(vatTable(receipt.getVatTotalsList()).lines().toList());
    }
    if (!receipt.getTaxExemption().isEmpty()) {
      lines.add("At 0 %: " + receipt.getTaxExemption());
    }
    boolean isCorrected = receipt.hasPaymentCorrectTime();
    if (isCorrected) {
      lines.add("The payment was corrected on " + time(receipt.getPaymentCorrectTime(), zone));
    }
    for (var payment :
        isCorrected ? receipt.getCorrectedPaymentsList() : receipt.getPaymentsList()) {
      lines.add("Paid by " + ShortNames.method(payment) + ": " + Amounts.text(payment.getAmount()));
    }
    if (receipt.hasDueTime()) {
      lines.add(
          "Issued as payable by "
              + Times.instant(receipt.getDueTime()).atZone(zone).toLocalDate()
              + " to "
              + receipt.getBankAccount());
    }
    if (receipt.hasRefund()) {
      lines.add("Refund: " + Amounts.text(receipt.getRefund()));
    }
    return lines.stream().map(Table::oneLine).collect(Collectors.joining("\n"));
  }

  /** Ends with an empty line, unless the house has no settings. */
  private static List<String> seller(Seller seller) {
    var lines =
        Stream.of(
                seller.getDisplayName().equals(seller.getLegalName())
                    ? ""
                    : seller.getDisplayName(),
                seller.getLegalName(),
                seller.getPostalAddress(),
                seller.getVatId().isEmpty() ? "" : "VAT ID: " + seller.getVatId(),
                seller.getContactEmail(),
                seller.getTelephone(),
                seller.getWebsiteUri())
            .flatMap(String::lines)
            .toList();
    return lines.isEmpty() ? lines : Stream.concat(lines.stream(), Stream.of("")).toList();
  }

  private static String time(Timestamp time, ZoneId zone) {
    return TIME.format(Times.instant(time).atZone(zone));
  }

  private static String items(Receipt receipt) {
    var table = Table.of("SEAT", "ITEM", "VAT %", "AMOUNT");
    for (var line : receipt.getLinesList()) {
      var seat = ShortNames.id(line.getSeat());
      var kind = line.getKindDisplayName().isEmpty() ? "" : ", " + line.getKindDisplayName();
      var discount =
          line.hasDiscount()
              ? ", after %s off with %s"
                  .formatted(Amounts.text(line.getDiscount()), line.getPromoCode())
              : "";
      if (Amounts.minor(line.getTicket().getGross()) != 0 || !line.hasFee() || line.hasDiscount()) {
        addItem(table, seat, "Ticket, " + line.getCategory() + kind + discount, line.getTicket());
      }
      if (line.hasFee()) {
        addItem(table, seat, "Fee", line.getFee());
      }
    }
    return table.render();
  }

  private static void addItem(Table table, String seat, String item, TaxedAmount amount) {
    var rate = amount.getVatPercent().isEmpty() ? "-" : amount.getVatPercent();
    table.row(seat, item, rate, Amounts.text(amount.getGross()));
  }

  static String vatTable(List<TaxedAmount> totals) {
    var table = Table.of("VAT RATE", "NET", "VAT", "GROSS");
    for (var total : totals) {
      var gross = total.getGross();
      table.row(
          total.hasVat() ? total.getVatPercent() + " %" : "not stated",
          total.hasVat()
              ? Amounts.decimal(gross).subtract(Amounts.decimal(total.getVat())).toPlainString()
                  + " "
                  + gross.getCurrencyCode()
              : "-",
          Amounts.text(total.getVat()),
          Amounts.text(gross));
    }
    return table.render();
  }
}
