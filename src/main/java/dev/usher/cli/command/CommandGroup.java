package dev.usher.cli.command;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that only has subcommands, such as {@code usher cluster}. */
@Command
public final class CommandGroup {
  @Mixin final CommonOptions common = new CommonOptions();

  private final String name;
  private final String header;
  private final List<Object> commands;

  private CommandGroup(String name, String header, List<Object> commands) {
    this.name = name;
    this.header = header;
    this.commands = commands;
  }

  public static CommandGroup of(String name, String header, Object... commands) {
    return new CommandGroup(name, header, List.of(commands));
  }

  public String name() {
    return name;
  }

  public CommandLine toCommandLine() {
    var group = new CommandLine(this);
    group.getCommandSpec().name(name).usageMessage().header(header);
    commands.forEach(group::addSubcommand);
    return group;
  }
}
