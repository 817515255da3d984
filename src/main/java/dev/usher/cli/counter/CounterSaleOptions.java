package dev.usher.cli.counter;

import dev.usher.api.counter.v1.Customer;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.SeatLookup;
import dev.usher.cli.seat.BestSeatsOptions;
import dev.usher.cli.seat.KindOption;
import dev.usher.cli.seat.NamedSeatsOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The event, the seats and the customer of a sale or reservation at the counter. */
final class CounterSaleOptions {
  @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
  String event = "";

  @ArgGroup(exclusive = false)
  @Nullable NamedSeatsOptions named;

  @ArgGroup(exclusive = false)
  @Nullable BestSeatsOptions best;

  @Mixin final KindOption kinds = new KindOption();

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

  SeatChoice choice(SeatLookup lookup) {
    var choice = SeatChoice.newBuilder();
    if (named != null && best == null) {
      var wanted = named.resolve(lookup);
      choice.addAllSeats(wanted.seats()).addAllStanding(wanted.standing());
      return choice.addAllKindIds(kinds.forSeats(wanted.count())).build();
    }
    if (best == null || named != null) {
      throw CliException.usage("give either --best, or --seats and --standing");
    }
    choice.setBestAvailable(best.toProto(lookup));
    return choice.addAllKindIds(kinds.forSeats(choice.getBestAvailable().getCount())).build();
  }

  Customer customer() {
    return Customer.newBuilder().setDisplayName(name).setEmail(email).setAccount(account).build();
  }
}
