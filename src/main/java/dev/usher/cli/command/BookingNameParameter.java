package dev.usher.cli.command;

import dev.usher.cli.client.UsherClient;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Parameters;

/** The booking that a command acts on, in any form that {@link NameResolver} takes. */
public final class BookingNameParameter {
  @Parameters(
      index = "0",
      paramLabel = "BOOKING",
      description = "The booking's number, id or full name, as `usher bookings` shows them.")
  private String typed = "";

  /** Returns the booking's full name. */
  public String name(UsherClient client) {
    return NameResolver.booking(client, typed);
  }

  /**
   * Returns the full names of the tickets for these seats. With none, a ticket's name may be given.
   */
  public List<String> tickets(UsherClient client, List<String> seats) {
    return NameResolver.tickets(client, Stream.concat(Stream.of(typed), seats.stream()).toList());
  }

  /** As {@link #name}, but also takes an order. */
  public String orOrder(UsherClient client) {
    return NameResolver.bookingOrOrder(client, typed);
  }
}
