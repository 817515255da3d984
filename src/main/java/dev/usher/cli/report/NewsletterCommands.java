package dev.usher.cli.report;

import com.google.protobuf.Empty;
import dev.usher.api.newsletter.v1.Consent;
import dev.usher.api.newsletter.v1.GetConsentRequest;
import dev.usher.api.newsletter.v1.NewsletterServiceGrpc;
import dev.usher.api.newsletter.v1.WithdrawConsentRequest;
import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.term.Table;
import dev.usher.document.sheet.ConsentRows;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher newsletter} */
public final class NewsletterCommands {
  private NewsletterCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "newsletter",
        "Export, show and withdraw consents to the newsletter.",
        new Export(),
        new Show(),
        new Withdraw());
  }

  @Command(
      name = "export",
      header = "Print all consents and withdrawals as CSV, for a mailing tool.",
      description = {"", "Requires the role box-office."},
      footer = {"", "Example:", "  usher newsletter export --excel de"})
  static final class Export extends ApiCommand {
    @Mixin final ExportOptions options = new ExportOptions();

    @Override
    protected int run(UsherClient client) {
      options.refuseJson(common);
      var request = ExportReportRequest.newBuilder().setNewsletter(Empty.getDefaultInstance());
      return options.export(client, request, cli.terminal());
    }
  }

  abstract static class OfAddress extends ApiCommand {
    @Parameters(
        paramLabel = "EMAIL",
        description = "The email address. Requires the role box-office or operator.")
    String email = "";

    abstract Consent send(UsherClient client);

    @Override
    protected int run(UsherClient client) {
      // To the API, no address means the caller's own.
      if (email.isEmpty()) {
        throw CliException.usage("EMAIL is empty");
      }
      var consent = send(client);
      var cells = ConsentRows.row(consent, "");
      var table = Table.of("NAME", "VALUE");
      for (int i = 0; i < cells.size(); i++) {
        table.row(ConsentRows.COLUMNS.get(i), cells.get(i));
      }
      return print(
          consent, () -> consent.getEmailSha256().isEmpty() ? "No consent." : table.render());
    }
  }

  @Command(
      name = "show",
      header = "Show when an address consented to the newsletter, and to which text.")
  static final class Show extends OfAddress {
    @Override
    Consent send(UsherClient client) {
      return client.call(
          NewsletterServiceGrpc.getGetConsentMethod(),
          GetConsentRequest.newBuilder().setEmail(email).build());
    }
  }

  @Command(name = "withdraw", header = "Withdraw a consent. Only its owner can give it again.")
  static final class Withdraw extends OfAddress {
    @Option(names = "--erase", description = "Also erase the address and the proof of consent.")
    boolean erase;

    @Override
    Consent send(UsherClient client) {
      var request = WithdrawConsentRequest.newBuilder().setEmail(email).setErase(erase);
      return client.call(
          NewsletterServiceGrpc.getWithdrawConsentMethod(),
          request.setRequestId(newRequestId()).build());
    }
  }
}
