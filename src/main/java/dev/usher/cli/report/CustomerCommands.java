package dev.usher.cli.report;

import com.google.protobuf.Empty;
import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.imports.ImportCustomerListCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code usher customer} */
public final class CustomerCommands {
  private CustomerCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "customer",
        "Import and export the address file, and explain a buyer's refusals.",
        new ImportCustomerListCommand(),
        new Export(),
        new RefusalsCommand());
  }

  @Command(
      name = "export",
      header = "Print all customers as CSV, with consent, last visit, subscriptions and donations.",
      description = {"", "Requires the role box-office or finance."},
      footer = {"", "Example:", "  usher customer export --xlsx customers.xlsx"})
  static final class Export extends ApiCommand {
    @Mixin final ExportOptions options = new ExportOptions();

    @Override
    protected int run(UsherClient client) {
      options.refuseJson(common);
      var request = ExportReportRequest.newBuilder().setCustomers(Empty.getDefaultInstance());
      return options.export(client, request, cli.terminal());
    }
  }
}
