package dev.usher.cli.command;

import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.Terminal;
import java.util.Map;

/**
 * The process environment that every command receives.
 *
 * @param environment the environment variables
 * @param clock times calls and retries
 */
public record CliContext(
    Terminal terminal, Map<String, String> environment, UsherClient.ClientClock clock) {
  public SessionStore sessions() {
    return new SessionStore(environment);
  }
}
