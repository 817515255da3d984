package dev.usher.cli.counter;

import dev.usher.api.counter.v1.Customer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The event, the seats and the customer of a sale or reservation at the counter. */
final class CounterSaleOptions {
  @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
  String event = "";

  @Mixin final SeatChoiceOptions seats = new SeatChoiceOptions();

  @Option(names = "--name", paramLabel = "TEXT", description = "The customer's name.", order = 16)
  String name = "";

  @Option(
      names = "--email",
      paramLabel = "ADDRESS",
      description = "Gets the tickets once they are paid.",
      order = 17)
  String email = "";

  @Option(
      names = "--account",
      description = "With --email: put the booking into the account with that address.",
      order = 18)
  boolean account;

  Customer customer() {
    return Customer.newBuilder().setDisplayName(name).setEmail(email).setAccount(account).build();
  }
}
