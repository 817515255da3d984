package dev.usher.cli.operations;

import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.GroupMailStatus;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.api.mail.v1.MailStatus;
import dev.usher.api.mail.v1.ReleaseQuarantinedMailRequest;
import dev.usher.api.mail.v1.ResendFailedMailRequest;
import dev.usher.api.mail.v1.SendTestMailRequest;
import dev.usher.api.mail.v1.SkipMailBacklogRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.Times;
import dev.usher.text.Characters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher mail}. */
public final class MailCommands {
  private MailCommands() {}

  /**
   * @param resend the command that sends a booking's tickets again
   * @param invoice the command that sends an invoice again
   */
  public static CommandGroup group(ApiCommand resend, ApiCommand invoice) {
    return CommandGroup.of(
        "mail",
        "Show the status of mail, test the mail server, and send tickets or invoices again.",
        new Status(),
        new SendTest(),
        resend,
        invoice,
        new ResendFailed(),
        new Release(),
        new Skip());
  }

  private static MailStatus status(UsherClient client) {
    return client.call(
        MailServiceGrpc.getGetMailStatusMethod(), GetMailStatusRequest.getDefaultInstance());
  }

  private static String text(MailStatus status) {
    var lines = new ArrayList<String>();
    lines.add(
        status.getDestination().isEmpty()
            ? "Mail is off on " + status.getNode() + "; see usher.mail in conf/usher.conf."
            : status.getNode() + " sends mail to " + status.getDestination() + ".");
    if (!status.getProblem().isEmpty()) {
      lines.add("Mail has stopped: " + Characters.printable(status.getProblem()));
    }
    status.getGroupsList().forEach(group -> lines.add("\n" + text(group)));
    int quarantined =
        status.getGroupsList().stream().mapToInt(GroupMailStatus::getQuarantinedCount).sum();
    if (quarantined > 0) {
      lines.add(
          "\nQuarantined, since nodes died while sending them: "
              + quarantined
              + ". Remove the cause, then run usher mail release.");
    }
    if (status.getDeferralsCount() > 0) {
      lines.add("\nTo be tried again:");
      status
          .getDeferralsList()
          .forEach(mail -> lines.add("  " + mail.getBooking() + "  " + mail.getStatus()));
      lines.add(
          "→ If an address is wrong, with the role box-office: usher mail resend BOOKING --to"
              + " EMAIL");
    }
    if (status.getFailuresCount() > 0) {
      lines.add("\nNot delivered, newest first:");
      for (var failure : status.getFailuresList()) {
        lines.add(
            "  %s  %s  %s"
                .formatted(
                    Times.text(failure.getFailTime()), failure.getBooking(), failure.getStatus()));
      }
      lines.add(
          "→ Correct the address, with the role box-office: usher mail resend BOOKING --to EMAIL");
      lines.add("→ If the mail server was the cause: usher mail resend-failed");
    }
    if (status.getGroupsList().stream().anyMatch(GroupMailStatus::hasBacklogTime)) {
      lines.add("\n→ If the backlog does not shrink, find the cause with: usher mail test ADDRESS");
    }
    return String.join("\n", lines);
  }

  private static String text(GroupMailStatus group) {
    if (!group.getStarted()) {
      return group.getGroup() + ": mail has never been on.";
    }
    return """
    %s, sent by %s
      Backlog: %s
      Notices being sent: %s
      Set aside: %s
      So far: %s accepted, %s failed, %s without a recipient\
    """
        .formatted(
            group.getGroup(),
            group.getLeader(),
            group.hasBacklogTime()
                ? group.getBacklogCount()
                    + " in the ledger, since "
                    + Times.text(group.getBacklogTime())
                : "none",
            group.getNoticeCount(),
            group.getWaitingCount(),
            group.getAcceptedCount(),
            group.getFailedCount(),
            group.getNoRecipientCount());
  }

  @Command(
      name = "status",
      header = "Show the progress of outgoing mail, and the failed mails.",
      description = {"", "Requires the role operator or box-office."},
      footer = {"", "Example:", "  usher mail status"})
  static final class Status extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var status = status(client);
      return print(status, () -> text(status));
    }
  }

  @Command(
      name = "test",
      header = "Send a test mail, and show the mail server's answer.",
      description = {"", "The answering node sends the mail. Requires the role operator."},
      footer = {"", "Example:", "  usher mail test me@example.org"})
  static final class SendTest extends ApiCommand {
    @Parameters(paramLabel = "ADDRESS", description = "The recipient's email address.")
    String address = "";

    @Override
    protected int run(UsherClient client) {
      var result =
          client.call(
              MailServiceGrpc.getSendTestMailMethod(),
              SendTestMailRequest.newBuilder().setEmail(address).build());
      boolean isSent = result.getProblem().isEmpty();
      print(
          result,
          () ->
              isSent
                  ? "%s has handed the mail to %s."
                      .formatted(result.getNode(), result.getDestination())
                  : "%s could not send it: %s"
                      .formatted(result.getNode(), Characters.printable(result.getProblem())));
      return isSent ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  @Command(
      name = "resend-failed",
      header = "Send all mails again that were given up.",
      description = {"", "Requires the role operator or box-office."},
      footer = {"", "Example:", "  usher mail resend-failed"})
  static final class ResendFailed extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var status =
          client.call(
              MailServiceGrpc.getResendFailedMailMethod(),
              ResendFailedMailRequest.newBuilder().setRequestId(newRequestId()).build());
      return print(status, () -> text(status));
    }
  }

  @Command(
      name = "release",
      header = "Send the quarantined mails again.",
      description = {
        "",
        "Nodes died while sending these mails, and will die again unless the cause is gone."
            + " Requires the role operator."
      },
      footer = {"", "Example:", "  usher mail release"})
  static final class Release extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var status =
          client.call(
              MailServiceGrpc.getReleaseQuarantinedMailMethod(),
              ReleaseQuarantinedMailRequest.newBuilder().setRequestId(newRequestId()).build());
      return print(status, () -> text(status));
    }
  }

  @Command(
      name = "skip",
      header = "Drop all mail that has not been sent yet.",
      description = {
        "",
        "For a cluster whose mail was off for long. Buyers never get these mails. Requires the"
            + " role operator."
      },
      footer = {"", "Example:", "  usher mail skip"})
  static final class Skip extends ApiCommand {
    @Option(names = "--yes", description = "Do not ask for confirmation.")
    boolean yes;

    @Override
    protected int run(UsherClient client) {
      if (!yes) {
        cli.terminal().err().println(text(status(client)));
        var answer = cli.terminal().ask("Drop all mail that is not sent yet? [y/N] ").orElse("");
        if (!List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
          throw CliException.usage("nothing was changed; answer yes, or give --yes");
        }
      }
      var status =
          client.call(
              MailServiceGrpc.getSkipMailBacklogMethod(),
              SkipMailBacklogRequest.newBuilder().setRequestId(newRequestId()).build());
      return print(status, () -> text(status));
    }
  }
}
