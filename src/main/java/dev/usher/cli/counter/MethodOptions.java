package dev.usher.cli.counter;

import dev.usher.api.counter.v1.Tender;
import dev.usher.cli.command.CliException;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Cash, the terminal, or both. */
final class MethodOptions {
  @Option(names = "--cash", description = "The money is paid in cash.", order = 10)
  boolean cash;

  @Option(
      names = "--terminal",
      paramLabel = "SLIP",
      description = "The money is paid by card terminal; SLIP is the number on its slip.",
      order = 11)
  Optional<String> slip = Optional.empty();

  @Option(
      names = "--part-in-cash",
      paramLabel = "AMOUNT",
      description = "With --terminal: this much in cash, and the rest by terminal.",
      order = 11)
  Optional<String> cashPart = Optional.empty();

  boolean isGiven() {
    return cash || slip.isPresent() || cashPart.isPresent();
  }

  /** Without a shift. */
  Tender.Builder tender(Supplier<String> currency) {
    if (cashPart.isPresent() && slip.isEmpty()) {
      throw CliException.usage("--part-in-cash needs --terminal SLIP for the rest");
    }
    if (cash == slip.isPresent()) {
      throw CliException.usage("give either --cash or --terminal SLIP");
    }
    var tender =
        Tender.newBuilder()
            .setMethod(cash ? Tender.Method.METHOD_CASH : Tender.Method.METHOD_TERMINAL)
            .setSlipNumber(slip.orElse(""));
    cashPart.ifPresent(
        typed -> tender.setCashPart(ShiftCommands.amount("--part-in-cash", typed, currency.get())));
    return tender;
  }
}
