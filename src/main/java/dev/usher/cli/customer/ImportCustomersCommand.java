package dev.usher.cli.customer;

import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.api.customer.v1.ImportCustomersRequest;
import dev.usher.api.customer.v1.ImportedCustomer;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TextFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher user import}. */
@Command(
    name = "import",
    header = "Create accounts for the customers of an earlier system.",
    description = {
      "",
      "Reads the email addresses in a text or CSV file of up to 50,000 lines. They count as"
          + " confirmed, and get no mail; their owners choose a password by the link for a"
          + " forgotten one. Accounts that exist stay as they are. Requires the role operator."
    },
    footer = {
      "",
      "Examples:",
      "  usher user import customers.csv --dry-run",
      "  usher user import customers.csv --column 'E-Mail'"
    })
public final class ImportCustomersCommand extends ApiCommand {
  private static final int MAX_FILE_BYTES = 32 << 20;
  private static final int ADDRESSES_PER_CALL = 200;
  private static final int MAX_NAMED_LINES = 10;

  @Parameters(paramLabel = "FILE", description = "A list of addresses, or a table that has them.")
  Path file = Path.of("");

  @Option(
      names = "--column",
      paramLabel = "HEADING",
      description = "Or its letter. Needed if several columns have addresses.")
  Optional<String> column = Optional.empty();

  @Option(
      names = "--skip-invalid",
      description = "Leave invalid addresses out instead of stopping.")
  boolean skipInvalid;

  @Option(names = "--dry-run", description = "Only print the addresses.")
  boolean dryRun;

  @Override
  protected int run(UsherClient client) {
    var list = read();
    if (!list.invalid().isEmpty() && !skipInvalid) {
      throw CliException.usage(
          "%s has invalid addresses: %s; correct them, or give --skip-invalid. Nothing was imported."
              .formatted(file, some(list.invalid())));
    }
    noteLeftOut("Invalid addresses", list.invalid());
    noteLeftOut("Lines without an address", list.linesWithout());
    var addresses = list.addresses();
    if (dryRun) {
      return print(
          addresses.stream()
              .map(each -> ImportedCustomer.newBuilder().setEmail(each).build())
              .toList(),
          () -> String.join("\n", addresses));
    }
    var created = create(client, addresses);
    return print(
        created,
        () ->
            "New accounts: %s. Addresses that had one: %s."
                .formatted(created.size(), addresses.size() - created.size()));
  }

  private AddressList read() {
    try {
      return AddressList.read(TextFiles.readBytes(file, MAX_FILE_BYTES), column);
    } catch (InvalidTextException e) {
      throw CliException.usage(file + " " + e.getMessage());
    } catch (IOException e) {
      var cause = e instanceof NoSuchFileException ? "no such file" : e.getMessage();
      throw CliException.usage("cannot read " + file + ": " + cause);
    }
  }

  private void noteLeftOut(String what, List<?> lines) {
    if (!lines.isEmpty()) {
      cli.terminal().err().println(what + " are left out: " + some(lines));
    }
  }

  private static String some(List<?> lines) {
    int rest = lines.size() - MAX_NAMED_LINES;
    return lines.stream()
        .limit(MAX_NAMED_LINES)
        .map(String::valueOf)
        .collect(Collectors.joining(", ", "", rest > 0 ? " and " + rest + " more" : ""));
  }

  private List<ImportedCustomer> create(UsherClient client, List<String> addresses) {
    var created = new ArrayList<ImportedCustomer>();
    for (int from = 0; from < addresses.size(); from += ADDRESSES_PER_CALL) {
      var part = addresses.subList(from, Math.min(addresses.size(), from + ADDRESSES_PER_CALL));
      var request = ImportCustomersRequest.newBuilder().addAllEmails(part).build();
      try {
        created.addAll(
            client
                .call(CustomerServiceGrpc.getImportCustomersMethod(), request)
                .getCustomersList());
      } catch (CallFailedException e) {
        if (from > 0) {
          cli.terminal()
              .err()
              .println("Stopped after " + from + " addresses. Repeat the command to go on.");
        }
        throw e;
      }
    }
    return created;
  }
}
