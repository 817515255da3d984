package dev.usher;

import static java.util.stream.Collectors.joining;

import dev.usher.cli.TestCli;
import dev.usher.cli.local.Installation;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The help texts of all commands as Markdown. */
final class CommandReference {
  private CommandReference() {}

  static CommandLine allCommands() {
    var checkout = Path.of("");
    return new TestCli(checkout).withTools(Main.tools(new Installation(checkout))).parser();
  }

  static Stream<CommandSpec> withSubcommands(CommandSpec command) {
    return Stream.concat(
        Stream.of(command),
        command.subcommands().values().stream()
            .distinct()
            .flatMap(sub -> withSubcommands(sub.getCommandSpec())));
  }

  static String text() {
    var root = allCommands().getCommandSpec();
    var commands =
        withSubcommands(root).skip(1).filter(each -> !each.usageMessage().hidden()).toList();
    var all = commands.stream().flatMap(CommandReference::arguments).toList();
    var common =
        all.stream()
            .distinct()
            .filter(line -> Collections.frequency(all, line) > commands.size() / 2)
            .toList();
    return "\n```text"
        + String.join("\n", root.usageMessage().footer())
        + "\n```\n"
        + "\nCommands that call a cluster also take these options:\n\n"
        + String.join("", common)
        + commands.stream().map(command -> section(command, common)).collect(joining());
  }

  private static String section(CommandSpec command, List<String> common) {
    var usage = command.usageMessage();
    var own = arguments(command).filter(line -> !common.contains(line)).collect(joining());
    return (command.parent().parent() == null ? "\n## " : "\n### ")
        + command.qualifiedName()
        + "\n\n"
        + (prose(usage.header()) + " " + prose(usage.description())).strip()
        + "\n"
        + (own.isEmpty() ? "" : "\n" + own);
  }

  private static Stream<String> arguments(CommandSpec command) {
    return Stream.<ArgSpec>concat(
            command.positionalParameters().stream(), command.options().stream())
        .filter(argument -> !argument.hidden())
        .map(CommandReference::item);
  }

  private static String item(ArgSpec argument) {
    var name = argument.arity().max() == 0 ? "" : argument.paramLabel();
    if (argument instanceof OptionSpec option) {
      name = (String.join(", ", option.names()) + " " + name).strip();
    }
    return ("- `"
                + name
                + (argument.isMultiValue() && !name.endsWith("…") ? "…` " : "` ")
                + (argument.required() && argument.group() == null ? "(required) " : "")
                + prose(argument.description()))
            .strip()
        + "\n";
  }

  /** Help texts are format strings. */
  private static String prose(String[] lines) {
    return String.join(" ", lines)
        .replace("%n", " ")
        .replace("%%", "%")
        .replaceAll("\\s+", " ")
        .strip();
  }
}
