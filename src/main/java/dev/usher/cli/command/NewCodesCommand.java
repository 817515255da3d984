package dev.usher.cli.command;

import dev.usher.cli.client.UsherClient;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that gives some tickets of a booking new codes. */
public abstract class NewCodesCommand extends ApiCommand {
  @Mixin final BookingNameParameter booking = new BookingNameParameter();

  @Parameters(
      index = "1..*",
      arity = "1..*",
      split = ",",
      paramLabel = "SEAT",
      hideParamSyntax = true,
      description = "The seats of the tickets.")
  List<String> typedSeats = List.of();

  @Mixin protected final RequestIdOption requestId = new RequestIdOption();

  /**
   * The tickets that the command names.
   *
   * @param booking its resource name
   * @param seats resource names
   */
  public record NamedTickets(String booking, List<String> seats, SeatLookup lookup) {
    public String seatsText() {
      return lookup.text(seats);
    }

    /** For staff: what was done, and how to see the new codes. */
    public String report(String done) {
      return "%s. The old codes no longer admit.%nShow the new ones: usher tickets %s"
          .formatted(done, booking);
    }
  }

  protected abstract int run(UsherClient client, NamedTickets tickets);

  @Override
  protected final int run(UsherClient client) {
    var name = booking.name(client);
    var lookup = new SeatLookup(client, name);
    return run(client, new NamedTickets(name, lookup.seats(typedSeats), lookup));
  }
}
