package dev.usher.cli.counter;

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

/** The seats that the counter sells, and their kinds. */
final class SeatChoiceOptions {
  @ArgGroup(exclusive = false)
  @Nullable NamedSeatsOptions named;

  @ArgGroup(exclusive = false)
  @Nullable BestSeatsOptions best;

  @Mixin final KindOption kinds = new KindOption();

  @Option(names = "--code", paramLabel = "CODE", description = "A promo code.", order = 16)
  String code = "";

  SeatChoice choice(SeatLookup lookup) {
    var choice = SeatChoice.newBuilder().setPromoCode(code);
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

  boolean namesSeats() {
    return named != null || best != null;
  }
}
