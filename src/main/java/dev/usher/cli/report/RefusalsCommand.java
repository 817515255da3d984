package dev.usher.cli.report;

import dev.usher.api.customer.v1.CustomerRecord;
import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.api.customer.v1.ListRefusalsRequest;
import dev.usher.api.customer.v1.ListRefusalsResponse;
import dev.usher.api.customer.v1.RefusedPurchase;
import dev.usher.api.customer.v1.SearchCustomersRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import dev.usher.ticket.BookingNumber;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "refusals",
    header = "Show what a buyer has tried to buy in vain, why, and whether money moved.",
    description = {
      "",
      "Lists declined, refused and unfinished payments, and holds that ended without a purchase."
          + " Requires the role box-office or finance."
    },
    footer = {"", "Example:", "  usher customer refusals anna@example.org"})
final class RefusalsCommand extends ApiCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "BUYER",
      description =
          "The buyer's email address, name, telephone number or user, or the number of a refused"
              + " purchase.")
  List<String> words = List.of();

  @Override
  protected int run(UsherClient client) {
    var patient = client.withAttemptTimeout(Duration.ofSeconds(timeoutSeconds));
    var typed = String.join(" ", words).strip();
    // A name such as Hoffmann can be read as a number too.
    var response =
        BookingNumber.parse(typed)
            .map(number -> list(patient, ListRefusalsRequest.newBuilder().setNumber(number)))
            .filter(found -> found.getRefusalsCount() > 0)
            .orElseGet(() ->
                list(patient, ListRefusalsRequest.newBuilder().setParent(buyer(patient, typed))));
    return print(response, () -> text(response));
  }

  private static ListRefusalsResponse list(
      UsherClient client, ListRefusalsRequest.Builder request) {
    return client.call(CustomerServiceGrpc.getListRefusalsMethod(), request.build());
  }

  /** The records at one address have the same refusals, so any of them will do. */
  private static String buyer(UsherClient client, String typed) {
    if (NameResolver.is(NameKind.USER, typed)) {
      return NameKind.USER.fullName(typed);
    }
    NameKind.USER.refuseOthers(typed);
    var found =
        client
            .call(
                CustomerServiceGrpc.getSearchCustomersMethod(),
                SearchCustomersRequest.newBuilder().setQuery(typed).build())
            .getCustomersList();
    if (found.isEmpty()) {
      throw new CliException(
          ExitCode.REFUSED,
          "Nobody matches '%s'. Try the email address. A guest who has bought nothing is erased after a day."
              .formatted(typed));
    }
    return found.stream()
        .filter(each -> each.getEmail().equalsIgnoreCase(typed))
        .findFirst()
        .orElseGet(() -> only(found))
        .getName();
  }

  private static CustomerRecord only(List<CustomerRecord> found) {
    var email = found.getFirst().getEmail();
    if (found.size() == 1
        || (!email.isEmpty() && found.stream().allMatch(each -> each.getEmail().equals(email)))) {
      return found.getFirst();
    }
    var table = Table.of("NAME", "EMAIL", "USER");
    found.forEach(each -> table.row(each.getDisplayName(), each.getEmail(), each.getName()));
    throw new CliException(
        ExitCode.REFUSED, "Several people match. Give an address or a user:\n" + table.render());
  }

  private static String text(ListRefusalsResponse response) {
    var table = Table.of("TIME", "SHOW", "SEATS", "TOTAL", "REASON", "MONEY", "NUMBER");
    for (var row : response.getRefusalsList()) {
      var shows = row.getShowsList().iterator();
      var first = shows.hasNext() ? shows.next() : RefusedPurchase.Show.getDefaultInstance();
      table.row(
          Times.text(row.getRefuseTime()),
          title(first),
          seats(first),
          row.hasTotal() ? Amounts.text(row.getTotal()) : "",
          reason(row),
          money(row) + (row.hasVoucherAmount() ? ", voucher not used" : ""),
          row.getNumber());
      shows.forEachRemaining(show -> table.row("", title(show), seats(show), "", "", "", ""));
    }
    return (response.getRefusalsCount() == 0
            ? "No refusal is known. Seats that could not be held leave no trace.\n"
            : table.render())
        + (response.getIncomplete() ? "Older refusals are left out.\n" : "")
        + (response.getProviderUnavailable()
            ? "The payment provider did not answer, so declined cards may be missing.\n"
            : "");
  }

  private static String title(RefusedPurchase.Show show) {
    var event = show.getEvent();
    return event.hasStartTime()
        ? event.getDisplayName() + ", " + ReportText.start(event)
        : event.getName();
  }

  private static String seats(RefusedPurchase.Show show) {
    return show.getSeatsList().stream().map(ShortNames::id).collect(Collectors.joining(","));
  }

  private static String reason(RefusedPurchase row) {
    var details = row.getRefusal().getMetadataMap();
    var code = details.getOrDefault("declineCode", details.getOrDefault("code", ""));
    return row.getRefusal().getReason() + (code.isEmpty() ? "" : " (" + code + ")");
  }

  private static String money(RefusedPurchase row) {
    return switch (row.getCharge()) {
      case CHARGE_UNSPECIFIED, UNRECOGNIZED -> "";
      case CHARGE_NONE -> "not charged";
      case CHARGE_RELEASING -> "not charged, being released";
      case CHARGE_RELEASED -> "not charged, released";
      case CHARGE_REFUND_DUE -> "paid too late, refund under way";
      case CHARGE_REFUNDED -> "paid too late, refunded";
      case CHARGE_AT_SITE -> "paid at your own site, which has to give it back";
      case CHARGE_UNFINISHED -> "not charged yet, open until " + Times.text(row.getExpireTime());
    };
  }
}
