package dev.usher.cli;

import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ReissueTicketRequest;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.BookingNameParameter;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.command.SeatLookup;
import dev.usher.text.Characters;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher transfer} and {@code ticket reissue}. */
final class TransferCommands {
  private TransferCommands() {}

  @Command(
      name = "transfer",
      header = "Send tickets to a friend.",
      description = {
        "",
        "The friend gets a mail with new codes. Yours stop working, and you can no longer return"
            + " these tickets. Only the box office can undo it."
      },
      footer = {
        "",
        "Example:",
        "  usher transfer events/hamlet/bookings/b52… stalls-a-2 --to sam@example.org"
      })
  static final class Transfer extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Parameters(
        index = "1..*",
        arity = "1..*",
        split = ",",
        paramLabel = "SEAT",
        hideParamSyntax = true,
        description = "Seats to send.")
    List<String> seats = List.of();

    @Option(
        names = "--to",
        paramLabel = "EMAIL",
        required = true,
        description = "The friend's address.")
    String email = "";

    @Option(
        names = "--language",
        paramLabel = "en|de",
        description = "Of the friend's mails. Default: yours.")
    String language = "";

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    Transfer(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      var name = booking.validated();
      var lookup = new SeatLookup(client, name);
      var request =
          TransferTicketRequest.newBuilder()
              .setName(name)
              .addAllSeats(lookup.seats(seats))
              .setEmail(email)
              .setLanguage(language)
              .setRequestId(requestId.id())
              .build();
      return print(
          requestId.call(cli, client, BookingServiceGrpc.getTransferTicketMethod(), request),
          () ->
              "Sent to %s: %s. The old codes no longer admit."
                  .formatted(
                      Characters.printable(email.strip()), lookup.text(request.getSeatsList())));
    }
  }

  @Command(
      name = "reissue",
      header = "Give lost tickets new codes, or undo a transfer.",
      description = {
        "",
        "The old codes stop working, and the holder gets the new ones by mail. Requires the role"
            + " box-office."
      },
      footer = {
        "",
        "Examples:",
        "  usher ticket reissue events/hamlet/bookings/b52… stalls-a-2",
        "  usher ticket reissue events/hamlet/bookings/b52… stalls-a-2 --to-buyer"
      })
  static final class Reissue extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Parameters(
        index = "1..*",
        arity = "1..*",
        split = ",",
        paramLabel = "SEAT",
        hideParamSyntax = true,
        description = "Seats that get new codes.")
    List<String> seats = List.of();

    @Option(names = "--to-buyer", description = "Undo transfers: the buyer gets the tickets back.")
    boolean toBuyer;

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    Reissue(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      var name = booking.validated();
      var lookup = new SeatLookup(client, name);
      var request =
          ReissueTicketRequest.newBuilder()
              .setName(name)
              .addAllSeats(lookup.seats(seats))
              .setToBuyer(toBuyer)
              .setRequestId(requestId.id())
              .build();
      return print(
          requestId.call(cli, client, BookingServiceGrpc.getReissueTicketMethod(), request),
          () ->
              "%s: %s. The old codes no longer admit.%nShow the new ones: usher tickets %s"
                  .formatted(
                      toBuyer ? "Back with the buyer" : "Reissued",
                      lookup.text(request.getSeatsList()),
                      name));
    }
  }
}
