package dev.usher.upgrade;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Options and values of earlier releases that the command line accepts but does not list. */
public final class OldArguments {
  /** By command: old options or values, and what they are called today. */
  private static final Map<String, Map<String, String>> RENAMED =
      Map.of(
          "load",
          Map.of("--silences", "--provider-timeouts"),
          "simulate",
          Map.of(
              "TAKES_A_HEARTBEAT_FOR_THE_ANSWER", "REPAIRS_UP_TO_A_HEARTBEAT",
              "HEALS_UP_TO_THE_COMMIT_INDEX", "REPAIRS_UP_TO_THE_COMMIT_INDEX",
              "NEVER_REFUSES", "NEVER_REJECTS",
              "TAKES_PURGED_FOR_CONFLICT", "TREATS_COMPACTED_AS_CONFLICT"));

  private static final Set<String> JOURNAL_COMPARISON =
      Set.of("--compare-journal", "--memory-first");

  private OldArguments() {}

  /**
   * The arguments in today's words.
   *
   * @param notes gets a sentence for each option that has no effect
   */
  public static String[] upgrade(String[] args, Consumer<String> notes) {
    String command = command(args);
    Map<String, String> renamed = RENAMED.getOrDefault(command, Map.of());
    List<String> upgraded = new ArrayList<>();
    for (String arg : args) {
      List<String> nameAndValue = List.of(arg.split("=", 2));
      if (command.equals("bench") && JOURNAL_COMPARISON.contains(nameAndValue.getFirst())) {
        notes.accept(
            nameAndValue.getFirst() + " has no effect: the replicated journal is the only one");
      } else {
        upgraded.add(
            String.join("=", nameAndValue.stream().map(word -> rename(word, renamed)).toList()));
      }
    }
    return upgraded.toArray(String[]::new);
  }

  private static String rename(String word, Map<String, String> renamed) {
    String constant = word.toUpperCase(Locale.ROOT).replace('-', '_');
    return renamed.getOrDefault(word, renamed.getOrDefault(constant, word));
  }

  /** Only the output format can stand before the command. */
  private static String command(String[] args) {
    for (int i = 0; i < args.length; i++) {
      if (args[i].equals("-o") || args[i].equals("--output")) {
        i++;
      } else if (!args[i].startsWith("-")) {
        return args[i];
      }
    }
    return "";
  }
}
