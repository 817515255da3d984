package dev.usher.cli;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import com.google.type.Money;
import dev.usher.api.payment.v1.CancelPaymentRequest;
import dev.usher.api.payment.v1.CapturePaymentRequest;
import dev.usher.api.payment.v1.CreatePaymentRequest;
import dev.usher.api.payment.v1.CreateRefundRequest;
import dev.usher.api.payment.v1.DeletePaymentMethodRequest;
import dev.usher.api.payment.v1.ListPaymentMethodsRequest;
import dev.usher.api.payment.v1.ListPaymentMethodsResponse;
import dev.usher.api.payment.v1.ListPaymentsRequest;
import dev.usher.api.payment.v1.ListPaymentsResponse;
import dev.usher.api.payment.v1.ListPendingSettlementsRequest;
import dev.usher.api.payment.v1.Payment;
import dev.usher.api.payment.v1.PaymentMethod;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.api.payment.v1.PendingSettlement;
import dev.usher.api.payment.v1.ReconcilePaymentsRequest;
import dev.usher.api.payment.v1.ReconcilePaymentsResponse;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.BookingNameParameter;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.DurationOption;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher payments}, {@code payment …}, {@code payment-methods} and {@code reconcile}. */
final class PaymentCommands {
  private PaymentCommands() {}

  static CommandGroup paymentGroup() {
    return CommandGroup.of(
        "payment",
        "Check the payment set-up, and manage payments without a booking.",
        new PaymentCheckCommand(),
        new CreatePayment(),
        new CapturePayment(),
        new CancelPayment(),
        new RefundPayment());
  }

  static CommandGroup methodGroup() {
    return CommandGroup.of("payment-method", "Delete a saved card.", new DeleteMethod());
  }

  /** The caller's payment methods. */
  static List<PaymentMethod> paymentMethods(UsherClient client) {
    return PageFetcher.all(
        page ->
            client.call(
                PaymentServiceGrpc.getListPaymentMethodsMethod(),
                ListPaymentMethodsRequest.newBuilder().setPageToken(page).build()),
        ListPaymentMethodsResponse::getPaymentMethodsList,
        ListPaymentMethodsResponse::getNextPageToken);
  }

  /** A command that returns the payment it changed. */
  abstract static class PaymentChange extends ApiCommand {
    @Mixin final RequestIdOption requestId = new RequestIdOption();

    String id() {
      return requestId.id();
    }

    <Q extends Message> int change(
        UsherClient client, MethodDescriptor<Q, Payment> rpc, Q request) {
      Payment payment = requestId.call(cli, client, rpc, request);
      return print(payment, () -> text(payment));
    }

    private static String text(Payment payment) {
      var line =
          "%s: %s, %s, captured %s, refunded %s"
              .formatted(
                  ShortNames.label(payment.getState()),
                  payment.getName(),
                  Amounts.text(payment.getAmount()),
                  Amounts.text(payment.getCaptured()),
                  Amounts.text(payment.getRefunded()));
      return payment.getNextActionUri().isEmpty()
          ? line
          : line + "\n→ The cardholder must authenticate at " + payment.getNextActionUri();
    }

    static Money parseAmount(String amount, String currency) {
      try {
        return Amounts.parse(amount, currency);
      } catch (IllegalArgumentException e) {
        throw CliException.usage(String.valueOf(e.getMessage()));
      }
    }
  }

  @Command(
      name = "create",
      header = "Authorize a payment, to be captured or cancelled later.",
      footer = {"", "Example:", "  usher payment create 45.00 --test-card ok"})
  static final class CreatePayment extends PaymentChange {
    @Parameters(paramLabel = "AMOUNT", description = "Amount to authorize, for example 45.00.")
    String amount = "";

    @Option(
        names = "--currency",
        paramLabel = "CODE",
        description = "Currency, ISO 4217 (default: ${DEFAULT-VALUE}).")
    String currency = "EUR";

    @Mixin PaymentOptions payment = new PaymentOptions();

    @Override
    protected int run(UsherClient client) {
      var wanted = Payment.newBuilder().setAmount(parseAmount(amount, currency));
      return change(
          client,
          PaymentServiceGrpc.getCreatePaymentMethod(),
          CreatePaymentRequest.newBuilder()
              .setPayment(wanted)
              .setPaymentMethod(payment.resolve(cli, client, id()))
              .setRequestId(id())
              .build());
    }
  }

  @Command(name = "capture", header = "Capture an authorized payment.")
  static final class CapturePayment extends PaymentChange {
    @Parameters(paramLabel = "PAYMENT", description = "Payment, as listed by `usher payments`.")
    String payment = "";

    @Option(
        names = "--amount",
        paramLabel = "AMOUNT",
        description = "Capture only this amount and release the rest (default: all).")
    Optional<String> amount = Optional.empty();

    @Option(
        names = "--currency",
        paramLabel = "CODE",
        description = "Currency, ISO 4217 (default: ${DEFAULT-VALUE}).")
    String currency = "EUR";

    @Override
    protected int run(UsherClient client) {
      var request =
          CapturePaymentRequest.newBuilder()
              .setName(NameKind.PAYMENT.fullName(payment))
              .setRequestId(id());
      amount.ifPresent(part -> request.setAmount(parseAmount(part, currency)));
      return change(client, PaymentServiceGrpc.getCapturePaymentMethod(), request.build());
    }
  }

  @Command(name = "cancel", header = "Release an authorized payment.")
  static final class CancelPayment extends PaymentChange {
    @Parameters(paramLabel = "PAYMENT", description = "Payment, as listed by `usher payments`.")
    String payment = "";

    @Override
    protected int run(UsherClient client) {
      return change(
          client,
          PaymentServiceGrpc.getCancelPaymentMethod(),
          CancelPaymentRequest.newBuilder()
              .setName(NameKind.PAYMENT.fullName(payment))
              .setRequestId(id())
              .build());
    }
  }

  @Command(
      name = "refund",
      header = "Refund a captured payment. To refund a booking, use `usher cancel`.")
  static final class RefundPayment extends PaymentChange {
    @Parameters(
        index = "0",
        paramLabel = "PAYMENT",
        description = "Payment, as listed by `usher payments`.")
    String payment = "";

    @Parameters(
        index = "1",
        paramLabel = "AMOUNT",
        description = "Amount to refund, for example 12.00.")
    String amount = "";

    @Option(
        names = "--currency",
        paramLabel = "CODE",
        description = "Currency, ISO 4217 (default: ${DEFAULT-VALUE}).")
    String currency = "EUR";

    @Override
    protected int run(UsherClient client) {
      return change(
          client,
          PaymentServiceGrpc.getCreateRefundMethod(),
          CreateRefundRequest.newBuilder()
              .setParent(NameKind.PAYMENT.fullName(payment))
              .setAmount(parseAmount(amount, currency))
              .setRequestId(id())
              .build());
    }
  }

  @Command(name = "payments", header = "List your payments, newest first.")
  static final class ListPayments extends ApiCommand {
    @Option(
        names = "--all",
        description = "List the payments of all users. Requires the role finance.")
    boolean all;

    @Option(
        names = "--limit",
        paramLabel = "N",
        description = "Maximum number of payments (default: ${DEFAULT-VALUE}).")
    int limit = 100;

    @Override
    protected int run(UsherClient client) {
      var user = all ? "users/-" : "users/me";
      List<Payment> payments =
          PageFetcher.first(
              limit,
              page ->
                  client.call(
                      PaymentServiceGrpc.getListPaymentsMethod(),
                      ListPaymentsRequest.newBuilder().setUser(user).setPageToken(page).build()),
              ListPaymentsResponse::getPaymentsList,
              ListPaymentsResponse::getNextPageToken);
      return print(payments, () -> text(payments));
    }

    private String text(List<Payment> payments) {
      if (payments.isEmpty()) {
        return all ? "No payments." : "You have no payments. Finance lists everybody's with --all.";
      }
      var table =
          Table.of("PAYMENT", "BOOKING", "AMOUNT", "CAPTURED", "REFUNDED", "CREATED", "STATE");
      for (Payment payment : payments) {
        table.row(
            payment.getName(),
            payment.getBooking().isEmpty() ? "-" : payment.getBooking(),
            Amounts.text(payment.getAmount()),
            Amounts.text(payment.getCaptured()),
            Amounts.text(payment.getRefunded()),
            Times.text(payment.getCreateTime()),
            state(payment));
      }
      return table.render();
    }

    private static String state(Payment payment) {
      var state = ShortNames.label(payment.getState());
      return payment.getDeclineCode().isEmpty() ? state : state + ": " + payment.getDeclineCode();
    }
  }

  static CommandGroup settlementGroup() {
    return CommandGroup.of(
        "settlement",
        "Manage pending captures, voids and refunds of bookings.",
        new ListSettlements(),
        new WriteOffSettlement());
  }

  @Command(
      name = "list",
      header = "List pending settlements, oldest first.",
      description = {
        "",
        "Settlements run automatically, except failed refunds: send those again under Money owed in"
            + " the office, or pay another way and write them off. Also lists refunds and disputes"
            + " at the payment provider that are undecided or need a decision.",
        "",
        "Requires the role finance or operator."
      })
  static final class ListSettlements extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var settlements =
          client
              .call(
                  PaymentServiceGrpc.getListPendingSettlementsMethod(),
                  ListPendingSettlementsRequest.getDefaultInstance())
              .getSettlementsList();
      return print(settlements, () -> text(settlements));
    }

    private static String text(List<PendingSettlement> settlements) {
      if (settlements.isEmpty()) {
        return "No pending settlements.";
      }
      var table = Table.of("BOOKING", "KIND", "AMOUNT", "PAYMENT", "REFUND");
      for (var settlement : settlements) {
        table.row(
            settlement.getBooking(),
            ShortNames.label(settlement.getKind()) + failure(settlement),
            Amounts.text(settlement.getAmount()),
            settlement.getPayment(),
            settlement.getRefundNumber() == 0
                ? "-"
                : Integer.toString(settlement.getRefundNumber()));
      }
      // A message is long, and the same for all settlements of a kind.
      return table.render()
          + settlements.stream()
              .filter(settlement -> !settlement.getProviderMessage().isEmpty())
              .map(each ->
                  "\n\nA "
                      + ShortNames.label(each.getKind())
                      + " is refused: "
                      + each.getProviderMessage())
              .distinct()
              .collect(Collectors.joining());
    }

    private static String failure(PendingSettlement refund) {
      if (!refund.getSite().isEmpty()) {
        return ", owed by " + refund.getSite();
      }
      if (!refund.getRefundFailed()) {
        return refund.getProviderMessage().isEmpty() ? "" : ", refused";
      }
      var reason = refund.getFailureReason();
      return reason.isEmpty() || reason.endsWith("_card")
          ? ", returned by the bank"
          : ", failed: " + reason;
    }
  }

  @Command(
      name = "write-off",
      header = "Write off a void or refund that cannot be made, a lost dispute, or an invoice.",
      description = {
        "",
        "Also accepts a refund that staff made at the payment provider for a booking that stays"
            + " valid.",
        "",
        "Moves no money. Requires the role finance."
      },
      footer = {
        "",
        "Example:",
        "  usher settlement write-off events/hamlet/bookings/b52… --reason 'paid by bank transfer'"
      })
  static final class WriteOffSettlement extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Option(
        names = "--reason",
        paramLabel = "TEXT",
        required = true,
        description = "Reason for the write-off; stored with the booking.")
    String reason = "";

    @Option(
        names = "--refund",
        paramLabel = "N",
        description = "Only this refund, as numbered by usher settlement list.")
    int refund;

    @Option(
        names = "--keep-payouts",
        description = "Deprecated, and without effect. What waits at the counter stays owed.")
    boolean keepPayouts;

    @Option(
        names = "--invoice",
        description = "Only what the buyer has left to pay for the purchase, as a bad debt.")
    boolean invoice;

    @Override
    protected int run(UsherClient client) {
      var name = booking.orOrder(client);
      var response =
          client.call(
              PaymentServiceGrpc.getWriteOffSettlementMethod(),
              WriteOffSettlementRequest.newBuilder()
                  .setBooking(name)
                  .setReason(reason)
                  .setRefundNumber(refund)
                  .setInvoice(invoice)
                  .build());
      return print(response, () -> "Written off: " + name);
    }
  }

  @Command(
      name = "payment-methods",
      header = "List your saved cards.",
      footer = {"", "To delete a card: usher payment-method delete NAME"})
  static final class ListMethods extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var methods = PaymentCommands.paymentMethods(client);
      return print(methods, () -> text(methods));
    }

    private static String text(List<PaymentMethod> methods) {
      if (methods.isEmpty()) {
        return "No payment methods.";
      }
      var table = Table.of("PAYMENT METHOD", "BRAND", "LAST 4", "EXPIRES");
      for (PaymentMethod method : methods) {
        table.row(method.getName(), method.getBrand(), method.getLast4(), expiry(method));
      }
      return table.render();
    }

    private static String expiry(PaymentMethod method) {
      return method.getExpMonth() == 0
          ? "-"
          : "%02d/%d".formatted(method.getExpMonth(), method.getExpYear());
    }
  }

  @Command(
      name = "delete",
      header = "Delete a saved card.",
      description = {
        "",
        "Also deletes it at the payment provider. Earlier payments can still be refunded."
      },
      footer = {"", "Example:", "  usher payment-method delete pm_1N8…"})
  static final class DeleteMethod extends ApiCommand {
    @Parameters(paramLabel = "NAME", description = "Card, as listed by `usher payment-methods`.")
    String method = "";

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      String name = NameKind.PAYMENT_METHOD.fullName(method);
      var request =
          DeletePaymentMethodRequest.newBuilder()
              .setName(name)
              .setRequestId(requestId.id())
              .build();
      var response =
          requestId.call(cli, client, PaymentServiceGrpc.getDeletePaymentMethodMethod(), request);
      return print(response, () -> "Deleted " + name);
    }
  }

  @Command(
      name = "reconcile",
      header = "Check that payments, bookings and seats agree.",
      description = {
        "",
        "Compares the payment provider's records with all bookings and seats, and lists every"
            + " difference. Bookings and settlements still in progress are not reported.",
        "",
        "Requires the role finance or operator. Exit code 3: there are differences."
      })
  static final class Reconcile extends ApiCommand {
    @Option(
        names = "--repair",
        description =
            "Release authorizations that no booking needs, record refunds and disputes made at the"
                + " provider, then check again.")
    boolean repair;

    @Option(
        names = "--days",
        converter = DurationOption.Days.class,
        paramLabel = "N",
        description =
            "Compare only payments and bookings of the last N days (default: all, which can take"
                + " hours). Only --timeout limits the time.")
    int days;

    @Override
    protected int run(UsherClient client) {

      var report =
          forLongCall(client).call(PaymentServiceGrpc.getReconcilePaymentsMethod(), request());
      print(report, () -> text(report));
      return differenceCount(report) == 0 ? ExitCode.OK : ExitCode.REFUSED;
    }

    private static int differenceCount(ReconcilePaymentsResponse report) {
      return report.getDifferencesCount() + report.getOmittedDifferenceCount();
    }

    private ReconcilePaymentsRequest request() {
      var request = ReconcilePaymentsRequest.newBuilder().setRepair(repair);
      if (days < 0) {
        throw CliException.usage("--days: must not be negative");
      }
      if (days > 0) {
        request.setStartTime(
            Timestamps.fromMillis(System.currentTimeMillis() - Duration.ofDays(days).toMillis()));
      }
      return request.build();
    }

    private static String text(ReconcilePaymentsResponse report) {
      var text =
          new StringBuilder(
              "%d payments, %d bookings, %d booked seats; pending: %d settlements, %d sagas%n"
                  .formatted(
                      report.getPaymentCount(),
                      report.hasMadeBookingCount()
                          ? report.getMadeBookingCount()
                          : report.getBookingCount(),
                      report.getBookedSeatCount(),
                      report.getPendingSettlementCount(),
                      report.getPendingSagaCount()));
      if (report.getSiteRefundCount() > 0) {
        text.append(
            "Bookings whose refund a site has yet to confirm: %d%n"
                .formatted(report.getSiteRefundCount()));
      }
      for (var difference : report.getDifferencesList()) {
        text.append(
            "%s%n  %s%n  %s%n"
                .formatted(
                    difference.getName(), difference.getMeaning(), difference.getDescription()));
      }
      text.append(
          differenceCount(report) == 0
              ? "No differences."
              : differenceCount(report) == 1
                  ? "1 difference."
                  : differenceCount(report) + " differences.");
      if (report.getOmittedDifferenceCount() > 0) {
        text.append(" The first %d are listed.".formatted(report.getDifferencesCount()));
      }
      return text.toString();
    }
  }
}
