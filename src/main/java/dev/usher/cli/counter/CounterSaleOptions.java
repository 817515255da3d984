package dev.usher.cli.counter;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The event, the seats and the customer of a sale or reservation at the counter. */
final class CounterSaleOptions {
  @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
  String event = "";

  @Mixin final SeatChoiceOptions seats = new SeatChoiceOptions();

  @Mixin final CustomerOptions buyer = new CustomerOptions();
}
