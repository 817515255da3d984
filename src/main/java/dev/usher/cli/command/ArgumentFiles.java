package dev.usher.cli.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Replaces {@code @FILE} by the arguments in that file. The value of an option stays as it is, so
 * that a name such as {@code @home} reads no file.
 */
public final class ArgumentFiles {
  private ArgumentFiles() {}

  /**
   * @param commands asked only if an argument begins with {@code @}, because building them is slow
   */
  public static String[] expand(String[] args, Supplier<CommandLine> commands) {
    if (Arrays.stream(args).noneMatch(arg -> arg.startsWith("@"))) {
      return args;
    }
    var command = commands.get();
    var expanded = new ArrayList<String>();
    boolean isValue = false;
    for (var arg : args) {
      for (var word : isValue || !arg.startsWith("@") ? List.of(arg) : read(arg)) {
        expanded.add(word);
        command = isValue ? command : command.getSubcommands().getOrDefault(word, command);
        var option = command.getCommandSpec().optionsMap().get(word);
        isValue = option != null && option.arity().max() > 0;
      }
    }
    return expanded.toArray(String[]::new);
  }

  /** With picocli's quotes and comments. What names no readable file stays as it is. */
  private static List<String> read(String arg) {
    try {
      return new CommandLine(CommandLine.Model.CommandSpec.create())
          .setUnmatchedArgumentsAllowed(true)
          .parseArgs(arg)
          .expandedArgs();
    } catch (CommandLine.PicocliException unreadable) {
      return List.of(arg);
    }
  }
}
