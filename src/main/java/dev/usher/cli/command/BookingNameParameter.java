package dev.usher.cli.command;

import dev.usher.cli.client.UsherClient;
import picocli.CommandLine.Parameters;

/** The booking that a command acts on, in any form that {@link BookingLookup} takes. */
public final class BookingNameParameter {
  @Parameters(
      index = "0",
      paramLabel = "BOOKING",
      description = "The booking's number, id or full name, as `usher bookings` shows them.")
  private String typed = "";

  /** Returns the booking's full name. */
  public String name(UsherClient client) {
    return BookingLookup.booking(client, typed);
  }

  /** As {@link #name}, but also takes an order. */
  public String orOrder(UsherClient client) {
    return BookingLookup.bookingOrOrder(client, typed);
  }
}
