package dev.usher.setup;

import dev.usher.cli.command.CliException;
import dev.usher.cli.term.Terminal;
import dev.usher.error.FailureText;
import dev.usher.node.settings.NodeSettings;
import dev.usher.text.Characters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Takes each answer from its flag, or else from the terminal, or else keeps the current value. */
final class Prompter {
  private static final int MAX_ATTEMPTS = 5;

  private final Terminal terminal;
  private final Map<String, String> flags;
  private final boolean asksAgain;

  /**
   * The typed answers by flag. A repeated step offers them, so that only the wrong one is retyped.
   */
  private final Map<String, String> typed = new HashMap<>();

  private boolean wasAsked;

  /** Asks some questions and tries the answers. */
  interface Step {
    void run() throws IOException;
  }

  /**
   * @param flags the answers that were given, by the name of their flag
   * @param asksAgain whether to ask even if the setting already has a value
   */
  Prompter(Terminal terminal, Map<String, String> flags, boolean asksAgain) {
    this.terminal = terminal;
    this.flags = flags;
    this.asksAgain = asksAgain;
  }

  /**
   * Runs a step. If it fails after a question on the terminal, repeats it, up to five runs in all.
   */
  void untilItWorks(String subject, Step step) {
    for (int attempt = 1; ; attempt++) {
      wasAsked = false;
      try {
        step.run();
        return;
      } catch (IOException
          | UncheckedIOException
          | IllegalArgumentException
          | NodeSettings.ConfigurationException e) {
        var problem = subject + ": " + FailureText.describe(e);
        if (!wasAsked || attempt == MAX_ATTEMPTS) {
          throw CliException.usage(problem + "\nNothing was changed.");
        }
        terminal.err().println("  " + problem);
      }
    }
  }

  /**
   * @param present the answer so far, or a suggestion; empty if there is none
   */
  String ask(String flag, String prompt, String present) {
    return answer(flag, prompt, present, false);
  }

  String askSecret(String flag, String prompt, String present) {
    return answer(flag, prompt, present, true);
  }

  /** Fails unless the flag is given, or the answer is yes. */
  void requireConsent(String flag, String question) {
    if (flags.getOrDefault(flag, "false").equals("false") && !terminal.confirm(question)) {
      throw CliException.usage(
          question + "\nNothing was changed. To agree, answer yes or give " + flag + ".");
    }
  }

  void tell(String text) {
    terminal.err().println("  " + text);
  }

  private String answer(String flag, String prompt, String present, boolean isSecret) {
    var given = flags.get(flag);
    if (given != null) {
      return Characters.trim(given);
    }
    var answer = typed.getOrDefault(flag, present);
    if (terminal.inputInteractive() && (asksAgain || present.isEmpty())) {
      wasAsked = true;
      var offer = answer.isEmpty() ? "" : " [" + (isSecret ? "as before" : answer) + "]";
      answer = read(prompt + offer + ": ", isSecret).map(Characters::trim).orElse(answer);
      typed.put(flag, answer);
    }
    if (answer.isEmpty()) {
      throw new IllegalArgumentException(
          terminal.inputInteractive() ? "this needs an answer" : "missing " + flag);
    }
    return answer;
  }

  private Optional<String> read(String prompt, boolean isSecret) {
    return isSecret && Boolean.getBoolean("usher.tty.out")
        ? terminal.askSecret(prompt)
        : terminal.ask(prompt);
  }
}
