package dev.usher.setup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.usher.auth.OperatorRecovery;
import dev.usher.cli.UsherCli;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.ExitCode;
import dev.usher.environment.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "recover-operator",
    header = "Reset an operator's password and second factor, as root on a node's machine.",
    description = {
      "",
      "Needs no login and no mail, and works while the cluster is closed after a restore. The node"
          + " must run. Prints a temporary password, ends the account's sessions, and writes to"
          + " the audit log."
    },
    footer = {"", "Example:", "  usher recover-operator ada@example.org"})
public final class RecoverOperatorCommand implements Callable<Integer>, UsherCli.ForOperators {
  @Parameters(
      arity = "0..1",
      paramLabel = "EMAIL",
      description =
          "The operator's email address. Without it, the command only lists the operators.")
  String email = "";

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The node's data directory (default: ${DEFAULT-VALUE}).",
      order = 1)
  Path data = Path.of("/var/lib/usher/data");

  @Mixin final CommonOptions common = new CommonOptions();

  private final CliContext cli;

  public RecoverOperatorCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    if (!Files.isWritable(data) || !Files.isDirectory(data.resolve("audit"))) {
      throw CliException.usage(
          "cannot write to a node's data in " + data + "; run this as root, or give --data");
    }
    OperatorRecovery.Reply reply;
    try {
      reply = OperatorRecovery.request(data, email, Environment.system());
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, String.valueOf(e.getMessage()));
    }
    if (!reply.problem().isEmpty()) {
      throw new CliException(ExitCode.REFUSED, reply.problem());
    }
    var json =
        JsonNodeFactory.instance.objectNode().put("temporaryPassword", reply.temporaryPassword());
    var text =
        """
        Temporary password: %s
        The account has no second factor any more.
        → Choose a password: usher user change-password --email %s
        → Then log in: usher login --email %2$s\
        """
            .formatted(reply.temporaryPassword(), email);
    cli.terminal().out().println(common.json() ? json.toPrettyString() : text);
    return ExitCode.OK;
  }
}
