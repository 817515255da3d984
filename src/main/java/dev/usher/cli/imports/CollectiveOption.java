package dev.usher.cli.imports;

import dev.usher.api.table.v1.CollectiveNumbers;
import dev.usher.api.table.v1.ImportMapping;
import dev.usher.api.table.v1.SharedNumbers;
import dev.usher.cli.command.CliException;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Terminal;
import dev.usher.text.Characters;
import dev.usher.upload.table.Questions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** {@code --collective-number}, for the imports of tickets and of customers. */
final class CollectiveOption {
  private static final String NONE = "none";

  @Option(
      names = "--collective-number",
      paramLabel = "NUMBER",
      description =
          "A customer number under which the old system keeps several buyers, or 'none'. It counts"
              + " as no number, and every other number is one customer. Implies"
              + " --by-customer-number. Repeatable. Asked for on a terminal.")
  List<String> numbers = new ArrayList<>();

  /** Empty for a script without the option, which keeps the results of earlier releases. */
  Optional<CollectiveNumbers> value(Terminal terminal) {
    return Optional.of(CollectiveNumbers.newBuilder().addAllNumbers(numbers).build())
        .filter(any -> !numbers.isEmpty() || terminal.inputInteractive());
  }

  /**
   * Prints the numbers that may be collective, and asks a person who has not said which are.
   * Returns whether the file must be read again.
   */
  boolean asks(Terminal terminal, boolean isJson, ImportMapping mapping) {
    if (!numbers.isEmpty() && !mapping.hasSharedNumbers()) {
      throw CliException.usage(
          "the node does not know --collective-number; upgrade it. Nothing was imported.");
    }
    var shared = mapping.getSharedNumbers();
    if (shared.getTotalCount() == 0) {
      return false;
    }
    if (!isJson || terminal.inputInteractive()) {
      terminal.err().println(table(shared));
    }
    if (shared.getTotalCount() > shared.getNumbersCount()) {
      terminal
          .err()
          .println(
              "Warning: %s customer numbers have different buyers. Only the %s with the most are listed."
                  .formatted(shared.getTotalCount(), shared.getNumbersCount()));
    }
    if (!numbers.isEmpty()) {
      return false;
    } else if (!terminal.inputInteractive()) {
      terminal
          .err()
          .println(
              "Warning: Some customer numbers have different buyers, so a buyer may get the tickets"
                  + " of others. Add --collective-number NUMBER for each that is not one customer,"
                  + " or --collective-number none.");
      return false;
    }
    var prompt = "A number that is not one customer, or nothing to go on: ";
    for (var typed = terminal.ask(prompt); typed.isPresent(); typed = terminal.ask(prompt)) {
      numbers.add(typed.get());
    }
    var options =
        (numbers.isEmpty() ? List.of(NONE) : numbers)
            .stream()
                .map(
                    number ->
                        "--collective-number '"
                            + Characters.printable(number).replace("'", "'\\''")
                            + "'");
    terminal.err().println("To say this in a script: " + options.collect(Collectors.joining(" ")));
    return !numbers.isEmpty();
  }

  private static String table(SharedNumbers shared) {
    var table = Table.of("NUMBER", "LINES", "COLLECTIVE", "BUYERS");
    for (var each : shared.getNumbersList()) {
      var buyers =
          each.getBuyersList().stream()
              .map(buyer -> buyer.isEmpty() ? "nobody" : "'" + buyer + "'");
      table.row(
          Characters.printable(each.getNumber()),
          each.getLineCount(),
          each.getCollective() ? "yes" : "",
          Questions.some(buyers.toList(), each.getBuyerCount()));
    }
    return "Customer numbers with different buyers:\n" + table.render();
  }
}
