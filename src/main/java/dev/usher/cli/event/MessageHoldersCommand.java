package dev.usher.cli.event;

import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.api.mail.v1.MessageHoldersRequest;
import dev.usher.api.mail.v1.MessageHoldersResponse;
import dev.usher.api.mail.v1.UnreachableBooking;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.term.Table;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher event message}. */
@Command(
    name = "message",
    header = "Mail a message to everybody who has seats for an event.",
    description = {
      "",
      "Shows the number of recipients and asks. Each booking gets one mail. Moves and cancellations"
          + " are mailed without this command. Requires the role organizer or box-office."
    },
    footer = {
      "",
      "Example:",
      "  usher event message hamlet --subject 'Side entrance' --text-file note.txt"
    })
final class MessageHoldersCommand extends ApiCommand {
  private static final int MAX_FILE_BYTES = 32 << 10;

  @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
  String event = "";

  @Option(
      names = "--subject",
      paramLabel = "TEXT",
      required = true,
      description = "Subject of the mail, on one line.")
  String subject = "";

  @Option(names = "--text", paramLabel = "TEXT", description = "The message, as plain text.")
  Optional<String> text = Optional.empty();

  @Option(names = "--text-file", paramLabel = "FILE", description = "Read the message from a file.")
  Optional<Path> textFile = Optional.empty();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  boolean yes;

  @Option(
      names = "--dry-run",
      description =
          "Only count the recipients, and list the holders that staff must contact themselves.")
  boolean dryRun;

  @Mixin final RequestIdOption requestId = new RequestIdOption();

  @Override
  protected int run(UsherClient client) {
    var request =
        MessageHoldersRequest.newBuilder()
            .setName(NameResolver.event(client, event))
            .setSubject(subject)
            .setText(message())
            .setRequestId(requestId.id())
            .build();
    var method = MailServiceGrpc.getMessageHoldersMethod();
    var preview = client.call(method, request.toBuilder().setValidateOnly(true).build());
    if (dryRun || preview.getRecipientCount() == 0) {
      return print(preview, () -> counts(preview) + "\nNothing was sent.");
    }
    if (!yes) {
      cli.terminal().err().println(counts(preview));
      var answer = cli.terminal().ask("Send the message? [y/N] ").orElse("");
      if (!List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
        throw CliException.usage("nothing was sent; answer yes, or give --yes");
      }
    }
    var result = requestId.call(cli, client, method, request);
    return print(
        result, () -> counts(result) + "\n→ The mails go out in the background: usher mail status");
  }

  private String message() {
    if (text.isPresent() == textFile.isPresent()) {
      throw CliException.usage("give the message with either --text or --text-file");
    }
    try {
      return text.isPresent() ? text.get() : TextFiles.read(textFile.get(), MAX_FILE_BYTES);
    } catch (IOException | InvalidTextException e) {
      throw CliException.usage("cannot read " + textFile.get() + ": " + e.getMessage());
    }
  }

  private static String counts(MessageHoldersResponse counts) {
    return "Recipients: "
        + counts.getRecipientCount()
        + (counts.getUnreachableCount() == 0
            ? ""
            : "\nBookings without an address: " + counts.getUnreachableCount())
        + (counts.getUnreachableBookingsCount() == 0 ? "" : "\nTo tell by hand:")
        + counts.getUnreachableBookingsList().stream()
            .map(booking -> "\n  " + line(booking))
            .collect(Collectors.joining())
        + (counts.getUnlistedCount() == 0
            ? ""
            : "\nFurther bookings that do not fit into this list: " + counts.getUnlistedCount());
  }

  private static String line(UnreachableBooking booking) {
    var contact = booking.getContact();
    var address = contact.getPostalAddress().replace("\n", ", ");
    return Stream.of(
            booking.getNumber(),
            booking.getName(),
            contact.getDisplayName(),
            contact.getTelephone(),
            address,
            contact.getEmail())
        .filter(text -> !text.isEmpty())
        .map(Table::oneLine)
        .collect(Collectors.joining("  "));
  }
}
