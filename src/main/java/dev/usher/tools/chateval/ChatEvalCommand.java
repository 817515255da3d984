package dev.usher.tools.chateval;

import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.model.IntentModel;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "chat-eval",
    header = "Measure how well the assistant understands messages.",
    description = {
      "",
      "Evaluates the assistant on a directory of labeled utterances and writes a report with"
          + " accuracy, calibration, errors and latency. Needs no running cluster.",
      "",
      "With --predict, writes the assistant's interpretation of every row of a TSV file with the"
          + " columns id, utterance and context.",
    },
    footer = {
      "",
      "Examples:",
      "  usher chat-eval --data utterances --out report",
      "  usher chat-eval --predict questions.tsv answers.tsv",
    })
public final class ChatEvalCommand implements Callable<Integer> {
  @Mixin final CommonOptions common = new CommonOptions();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Directory with the labeled utterances.")
  @Nullable Path data;

  @Option(
      names = "--part",
      paramLabel = "PART",
      description = "Part of the data: dev or train (default: ${DEFAULT-VALUE}).")
  String part = "dev";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Directory for report.md and CSV files (default: ${DEFAULT-VALUE}).")
  Path out = Path.of("target", "chat-eval");

  @Option(
      names = "--predict",
      arity = "2",
      paramLabel = "FILE",
      description =
          "Interpret the rows of the first TSV file, and write the results to the second.")
  List<Path> predict = List.of();

  private final CliContext cli;

  public ChatEvalCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    if (data == null && predict.isEmpty()) {
      throw CliException.usage("missing --data DIR or --predict INPUT OUTPUT");
    }
    var evaluation =
        new ChatEvaluation(LanguageReader.loadBundled("en"), IntentModel.loadBundled("en"));
    try {
      if (!predict.isEmpty()) {
        int rows = evaluation.predict(predict.get(0), predict.get(1));
        cli.terminal().out().println("Wrote " + rows + " rows to " + predict.get(1));
      } else if (data != null) {
        cli.terminal().out().print(evaluation.report(data, part, out));
      }
      return ExitCode.OK;
    } catch (ChatEvaluation.EvaluationException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, "cannot write the results: " + e.getMessage());
    }
  }
}
