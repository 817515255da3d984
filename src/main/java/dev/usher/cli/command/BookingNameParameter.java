package dev.usher.cli.command;

import picocli.CommandLine.Parameters;

/** A booking's full name; its id alone does not identify the event. */
public final class BookingNameParameter {
  @Parameters(
      index = "0",
      paramLabel = "BOOKING",
      description =
          "The booking's full name, events/EVENT/bookings/ID, as `usher bookings` shows it.")
  private String name = "";

  public String validated() {
    return validated(name);
  }

  /** Also takes {@code orders/ID}. */
  public String orOrder() {
    return orOrder(name);
  }

  public static String orOrder(String name) {
    return name.matches("orders/[^/]+") ? name : validated(name);
  }

  public static String validated(String name) {
    if (!name.matches("events/[^/]+/bookings/[^/]+")) {
      throw CliException.usage(
          "invalid booking '"
              + name
              + "'; expected events/EVENT/bookings/ID, as shown by usher bookings");
    }
    return name;
  }
}
