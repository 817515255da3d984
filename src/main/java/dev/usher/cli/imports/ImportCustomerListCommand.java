package dev.usher.cli.imports;

import dev.usher.api.imports.v1.ImportCustomerListRequest;
import dev.usher.api.imports.v1.ImportCustomerListResponse;
import dev.usher.api.imports.v1.ImportServiceGrpc;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.AnswerOption;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.Table;
import dev.usher.upload.table.TableFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher customer import}. */
@Command(
    name = "import",
    header = "Save the people of an address file as customers.",
    description = {
      "",
      "Reads a CSV or xlsx file with one line for each person: name, email address, postal address,"
          + " telephone number, language and note. Of a person whom the house knows it only fills"
          + " empty fields, so repeating the command adds nothing. It makes no account, records no"
          + " consent and sends no mail. Requires the role box-office or operator."
    },
    footer = {
      "",
      "Examples:",
      "  usher customer import addresses.csv --dry-run",
      "  usher customer import addresses.xlsx --answer use.H=note"
    })
public final class ImportCustomerListCommand extends ApiCommand {
  @Parameters(paramLabel = "FILE", description = "A table with up to 50,000 lines.")
  Path file = Path.of("");

  @Option(names = "--dry-run", description = "Show what would be imported, and change nothing.")
  boolean dryRun;

  @Option(
      names = "--skip-faulty",
      description = "Import the file without the lines that cannot be taken.")
  boolean skipFaulty;

  @Mixin final AnswerOption answers = new AnswerOption();

  public ImportCustomerListCommand() {
    timeoutSeconds = 60;
  }

  @Override
  protected int run(UsherClient client) {
    var request =
        ImportCustomerListRequest.newBuilder()
            .setFile(
                answers.read(
                    file,
                    TableFiles.MAX_FILE_BYTES,
                    (bytes, given) -> ImportTicketsCommand.packed(bytes)))
            .setAttended(cli.terminal().inputInteractive())
            .setValidateOnly(dryRun)
            .setSkipFaulty(skipFaulty);
    while (true) {
      var result =
          client
              .forUploads()
              .call(
                  ImportServiceGrpc.getImportCustomerListMethod(),
                  request.putAllAnswers(answers.toMap()).build());
      if (result.getQuestionsCount() == 0) {
        print(result, () -> text(result));
        return skipFaulty || result.getFaultyCount() == 0 ? ExitCode.OK : ExitCode.REFUSED;
      }
      answers.ask(cli.terminal(), file, result.getQuestionsList());
    }
  }

  private String text(ImportCustomerListResponse result) {
    var text = new ArrayList<String>();
    text.add(ImportText.columns(result.getColumnsMap()).strip());
    ImportText.unused(result.getUnusedColumnsList())
        .ifPresent(line -> text.add(line + " To read one, add for example --answer use.H=note."));
    var samples = Table.of("NAME", "EMAIL", "POSTAL ADDRESS", "TELEPHONE");
    for (var each : result.getSamplesList()) {
      var address = each.getPostalAddress().replace("\n", ", ");
      samples.row(each.getDisplayName(), each.getEmail(), address, each.getTelephone());
    }
    text.add("\nThe first lines are read so:\n" + samples.render().stripTrailing() + "\n");
    result.getProblemsList().forEach(each -> text.add(ImportText.problem(each)));
    if (result.getProblemCount() > result.getProblemsCount()) {
      text.add("Further problems: " + (result.getProblemCount() - result.getProblemsCount()) + ".");
    }
    text.add(
        "%s New customers: %s. Completed: %s. Already here: %s. Faulty lines: %s. Lines with totals: %s."
            .formatted(
                result.getImported() ? "Imported." : "Nothing was changed.",
                result.getNewCount(),
                result.getCompletedCount(),
                result.getKnownCount(),
                result.getFaultyCount(),
                result.getSkippedCount()));
    if (result.getFaultyCount() > 0 && !skipFaulty) {
      text.add("→ Correct the faulty lines, or leave them out with --skip-faulty.");
    }
    return String.join("\n", text);
  }
}
