package dev.usher.cli.counter;

import dev.usher.api.exchange.v1.ExchangeServiceGrpc;
import dev.usher.api.exchange.v1.MoveTicketRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.BookingNameParameter;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.command.SeatLookup;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher ticket move}. */
@Command(
    name = "move",
    header = "Give tickets other seats of the same event.",
    description = {
      "",
      "No money moves, whatever the new seats cost. The old codes stop working, and the holder gets"
          + " the new ones by mail. Requires the role box-office."
    },
    footer = {
      "",
      "Example:",
      "  usher ticket move events/hamlet/bookings/b52… 'Stalls A 1-2' --to 'Stalls C 5-6'"
    })
public final class MoveTicketCommand extends ApiCommand {
  @Mixin final BookingNameParameter booking = new BookingNameParameter();

  @Parameters(
      index = "1..*",
      arity = "1..*",
      split = ",",
      paramLabel = "SEAT",
      hideParamSyntax = true,
      description = "Where the tickets are now.")
  List<String> seats = List.of();

  @Option(
      names = "--to",
      required = true,
      split = ",",
      paramLabel = "SEAT",
      description = "The new seats, in the same order. They may be blocked.")
  List<String> newSeats = List.of();

  @Option(
      names = "--companion-alone",
      description = "Allow a companion seat without its wheelchair space.")
  boolean companionAlone;

  @Mixin final RequestIdOption requestId = new RequestIdOption();

  public MoveTicketCommand(CliContext cli) {
    super(cli);
  }

  @Override
  protected int run(UsherClient client) {
    var name = booking.validated();
    var lookup = new SeatLookup(client, name);
    var request =
        MoveTicketRequest.newBuilder()
            .setName(name)
            .addAllSeats(lookup.seats(seats))
            .addAllNewSeats(lookup.seats(newSeats))
            .setAllowCompanionAlone(companionAlone)
            .setRequestId(requestId.id())
            .build();
    return print(
        requestId.call(cli, client, ExchangeServiceGrpc.getMoveTicketMethod(), request),
        () ->
            "Moved %s to %s. The old codes no longer admit.%nShow the new ones: usher tickets %s"
                .formatted(
                    lookup.text(request.getSeatsList()),
                    lookup.text(request.getNewSeatsList()),
                    name));
  }
}
