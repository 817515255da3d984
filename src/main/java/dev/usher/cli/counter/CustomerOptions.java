package dev.usher.cli.counter;

import dev.usher.api.counter.v1.Customer;
import picocli.CommandLine.Option;

/** For whom the counter sells. */
final class CustomerOptions {
  @Option(names = "--name", paramLabel = "TEXT", description = "The buyer's name.", order = 16)
  String name = "";

  @Option(
      names = "--email",
      paramLabel = "ADDRESS",
      description = "The buyer's email address. It gets the tickets once they are paid.",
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
