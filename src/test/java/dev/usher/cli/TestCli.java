package dev.usher.cli;

import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.JumpingClock;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.term.TestTerminal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;

/** Runs command lines in this JVM, with a terminal and an environment of the test. */
public final class TestCli {
  public record Result(int code, String out, String err) {}

  private final Map<String, String> environment = new HashMap<>();
  private List<Function<CliContext, Object>> tools = List.of();

  /**
   * @param home directory of the login session
   * @param nodes the cluster; without nodes, all calls fail
   */
  public TestCli(Path home, FakeNode... nodes) {
    environment.put("USHER_HOME", home.toString());
    environment.put(
        "USHER_NODES",
        nodes.length == 0
            ? "127.0.0.1:1"
            : NodeAddress.join(Arrays.stream(nodes).map(FakeNode::address).toList()));
  }

  public TestCli withTools(List<Function<CliContext, Object>> commands) {
    tools = commands;
    return this;
  }

  public TestCli withEnvironment(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Runs a command with this text on standard input. */
  public Result run(String input, String... args) {
    var terminal = TestTerminal.piped(input);
    int code = run(terminal, args);
    return new Result(code, terminal.out(), terminal.err());
  }

  public int run(TestTerminal terminal, String... args) {
    return UsherCli.run(args, tools, context(terminal));
  }

  public CommandLine parser() {
    return UsherCli.parser(context(TestTerminal.piped("")), tools);
  }

  private CliContext context(TestTerminal terminal) {
    return new CliContext(terminal.terminal(), Map.copyOf(environment), new JumpingClock());
  }
}
