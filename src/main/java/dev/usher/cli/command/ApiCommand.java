package dev.usher.cli.command;

import com.google.protobuf.Message;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.ProtoJson;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that calls the cluster, with an API key or the saved session if there is one. */
public abstract class ApiCommand implements Callable<Integer> {
  private static final int MAX_TIMEOUT_SECONDS = 86_400;

  @Mixin protected final CommonOptions common = new CommonOptions();

  @Option(
      names = "--nodes",
      paramLabel = "HOST:PORT,…",
      description =
          "Nodes to call, tried in this order (default: $USHER_NODES, or the local cluster).",
      order = 101)
  Optional<String> nodes = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = DurationOption.Seconds.class,
      description = "Time limit of a call, including retries (default: ${DEFAULT-VALUE}).",
      order = 102)
  protected int timeoutSeconds = 30;

  @Spec @Nullable CommandSpec ownSpec;

  @Mixin final TlsOptions tls = new TlsOptions();

  @Mixin final ApiKeyOption apiKey = new ApiKeyOption();

  /** Set before {@link #run}, like the options. */
  @SuppressWarnings("NullAway.Init")
  protected CliContext cli;

  /** Executes the command and returns its exit code. */
  protected abstract int run(UsherClient client);

  /** Whether the command makes calls for each date of a run, which may reach a rate limit. */
  protected boolean actsOnRun() {
    return false;
  }

  public final void setContext(CliContext context) {
    cli = context;
  }

  @Override
  public final Integer call() {
    if (timeoutSeconds < 1 || timeoutSeconds > MAX_TIMEOUT_SECONDS) {
      throw CliException.usage("--timeout must be 1 to " + MAX_TIMEOUT_SECONDS + " seconds");
    }
    try (var channels = channels()) {
      var client =
          UsherClient.of(channels, Duration.ofSeconds(timeoutSeconds), cli.clock())
              .withDiagnosis(this::printNotice);
      var loggedIn =
          apiKey
              .key(cli.environment())
              .or(() -> cli.sessions().load().map(SessionStore.SavedSession::token))
              .map(client::withToken)
              .orElse(client);
      try {
        return run(actsOnRun() ? loggedIn.waitingAtRateLimit() : loggedIn);
      } catch (CallFailedException e) {
        throw CatalogLookup.withExisting(loggedIn, e);
      }
    }
  }

  /**
   * For a method with {@code EFFECT_LONG_WRITE}. Another node would start again, so the first one
   * gets all of --timeout, or a day if that is not given. A dead or silent node is still left.
   */
  protected UsherClient forLongCall(UsherClient client) {
    boolean isGiven =
        Objects.requireNonNull(ownSpec)
            .commandLine()
            .getParseResult()
            .hasMatchedOption("--timeout");
    return client.withAttemptTimeout(
        isGiven ? Duration.ofSeconds(timeoutSeconds) : UsherClient.WHILE_IT_WORKS);
  }

  /** With {@code -o json}, standard error stays one JSON object. */
  private void printNotice(String lines) {
    if (!common.json()) {
      new ProgressDisplay(cli.terminal(), cli.terminal().err()).clear();
      cli.terminal().err().print(lines);
      cli.terminal().err().flush();
    }
  }

  private NodeChannels channels() {
    String list = nodes.orElseGet(() -> cli.environment().getOrDefault("USHER_NODES", ""));
    try {
      return NodeChannels.withOwnThread(
          list.isEmpty() ? NodeAddress.DEFAULTS : NodeAddress.parseList(list),
          tls.settings(cli.environment()));
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  /** Prints a response as JSON or as text, depending on {@code --output}. */
  protected int print(Message response, Supplier<String> text) {
    return print(() -> ProtoJson.of(response), text);
  }

  protected int print(List<? extends Message> responses, Supplier<String> text) {
    return print(() -> ProtoJson.of(responses), text);
  }

  private int print(Supplier<String> json, Supplier<String> text) {
    cli.terminal().out().println(common.json() ? json.get() : text.get().stripTrailing());
    return ExitCode.OK;
  }

  protected static String newRequestId() {
    return UUID.randomUUID().toString();
  }
}
